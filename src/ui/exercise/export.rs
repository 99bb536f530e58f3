//! The dialog that saves an exercise as a question with blanks, and as its solution.

use interleave_exercise::Paper;
use yew::prelude::*;

use super::editor::Editor;
use crate::draw::{Area, Drawing, Theme, fixed, svg};
use crate::formats::picture;
use crate::ui::components::canvas::Canvas;
use crate::ui::components::modal::Modal;
use crate::ui::components::public_address;
use crate::ui::components::unsent::use_unsent;
use crate::ui::figure::Figure;
use crate::ui::hooks::browser;

#[derive(Properties, PartialEq)]
pub struct ExportProps {
    pub editor: Editor,
}

#[component]
pub fn Export(ExportProps { editor }: &ExportProps) -> Html {
    let moment = use_memo(editor.clone(), |editor| {
        editor.store.read(|run| {
            let link = run.share(true).map(|shared| public_address::site() + &shared.fragment);
            (Paper::of(&editor.scenario, run.session()), link.ok())
        })
    });
    // The places of the values belong to one picture.
    let field = format!("blanks {:x}", editor.store.scene().digest.unwrap_or_default());
    let (unsent, values) = (use_unsent(), moment.0.values());
    let chosen = unsent.get(&field).unwrap_or_default();
    let blanks = chosen.split(' ').filter_map(|place| place.parse().ok());
    let blanks: Vec<usize> = blanks.filter(|place| *place < values.len()).collect();
    let question = moment.0.question(&blanks);
    let set = |new: Vec<usize>| {
        let (unsent, field) = (unsent.clone(), field.clone());
        move |_: MouseEvent| {
            unsent.set(&field, &Vec::from_iter(new.iter().map(usize::to_string)).join(" "))
        }
    };
    let toggled =
        |place| (0..values.len()).filter(|it| blanks.contains(it) != (*it == place)).collect();
    let (what, usual) = moment.0.usual_blanks();
    let on_save = |name: &'static str| {
        let (moment, blanks) = (moment.clone(), blanks.clone());
        move |_: MouseEvent| match name.starts_with("question") {
            // A link to the run would give the answers away.
            true => save(name, &moment.0.question(&blanks), None),
            false => save(name, &moment.0.solution(), moment.1.as_deref()),
        }
    };
    html! {
        <Modal title="Export as a question" wide=true>
            <div class="actions">
                <p>{"Tap the values that students should fill in."}</p>
                if !usual.is_empty() {
                    <button type="button" class="small" onclick={set(usual)}>{"All "}{what}</button>
                }
                <button type="button" class="small" onclick={set(Vec::new())}>{"None"}</button>
            </div>
            <div class="blanks">
                <Figure drawing={question.clone()} names={editor.scenario.names()} />
                for (place, (value, area)) in values.iter().enumerate() {
                    <button type="button" aria-label={format!("Blank out {value}")} style={position(*area)}
                        aria-pressed={blanks.contains(&place).to_string()} onclick={set(toggled(place))} />
                }
            </div>
            <div class="actions">
                for name in ["question.png", "solution.png", "question.svg", "solution.svg"] {
                    <button type="button" class="small" onclick={on_save(name)}>{"Save "}{name}</button>
                }
            </div>
        </Modal>
    }
}

fn position(text: Area) -> String {
    let Area { at, width, height } =
        Area::around(text.middle(), text.width + 8.0, text.height + 8.0);
    let [left, top, width, height] = [at.x, at.y, width, height].map(fixed);
    format!("left:{left}px;top:{top}px;width:{width}px;height:{height}px")
}

fn save(name: &str, drawing: &Drawing, link: Option<&str>) {
    if name.ends_with(".svg") {
        let file = svg::write(drawing, Theme::Light);
        browser::save(name, &link.map(|link| picture::into_svg(&file, link)).unwrap_or(file));
    } else if let Some(file) = Canvas::file(drawing, Theme::Light, 2.0) {
        browser::save_bytes(name, &link.map(|link| picture::into_png(&file, link)).unwrap_or(file));
    }
}
