//! The buttons above the stage: one for each kind of part, one for regions, and *Compare*.

use yew::prelude::*;

use super::comparison::COMPARISON;
use super::editor::{Editor, HEADING, refusal, use_editor};
use crate::player::design::Edit;
use crate::player::panes::{Dialog, Tab};
use crate::ui::hooks::{browser, storage};
use crate::ui::state::store::{Command, View};
use interleave_design::Kind;

const KINDS: [Kind; 5] = [Kind::Service, Kind::Balancer, Kind::Cache, Kind::Database, Kind::Queue];
/// Properties of [`Bar`].
#[derive(Properties, PartialEq)]
pub struct BarProps {
    /// The run.
    pub view: View,
}

/// The bar. It brings the style sheet of the whole editor, and keeps each changed design.
#[component]
pub fn Bar(props: &BarProps) -> Html {
    let editor = use_editor();
    use_saving(&editor);
    let refused = use_state(|| None::<(Editor, String)>);
    let on = |press: fn(&Editor, usize, &MouseEvent) -> Result<(), String>, nth: usize| {
        let (editor, refused) = (editor.clone(), refused.setter());
        move |event| refused.set(press(&editor, nth, &event).err().map(|why| (editor.clone(), why)))
    };
    let label = |title: &'static str| html! { <><span aria-hidden="true">{"+"}</span>{title}</> };
    let may_add = |kind: Kind| editor.challenge.as_ref().is_none_or(|it| it.may_add(kind));
    html! {
        <section class="design-bar" aria-label="Add to the design">
            <style>{include_str!("design.css")}</style>
            for (nth, kind) in KINDS.into_iter().enumerate().filter(|(_, kind)| may_add(*kind)) {
                <button type="button" class="chip"
                    aria-label={format!("Add {}", kind.title())} onclick={on(add, nth)}>
                    {label(kind.title())}
                </button>
            }
            if props.view.passage.is_none() {
                <button type="button" class="chip" aria-label="Add Region" aria-haspopup="dialog"
                    onclick={editor.store.on(Command::Dialog(Some(Dialog::Regions)))}>
                    {label("Region")}
                </button>
                <button type="button" class="chip" id="design-compare" onclick={on(compare, 0)}
                    title="Keep this design, and edit a copy beside it">
                    <span aria-hidden="true">{"◫"}</span>{"Compare"}
                </button>
            }
            if let Some((_, why)) = refused.as_ref().filter(|(of, _)| *of == editor) {
                {refusal(None, why)}
            }
        </section>
    }
}

/// Saves each changed design in place of its last version.
#[hook]
fn use_saving(editor: &Editor) {
    // The text with which the design was opened, and its last one.
    let last = use_mut_ref(<(String, String)>::default);
    use_effect_with(editor.clone(), move |editor| {
        let (opened, text, is_work) = editor.store.read(|run| {
            let opened = run.earlier_designs().pop().map_or_else(|| run.text(), |(_, text)| text);
            (opened, run.text(), run.is_changed() && run.passage().is_none())
        });
        let (opened_before, before) = last.replace((opened.clone(), text.clone()));
        if is_work && !browser::is_framed() {
            let title = if editor.title.is_empty() { "Design" } else { &editor.title };
            let before = if opened == opened_before { &before } else { "" };
            storage::write(|keeper| keeper.save_design(title, &text, before));
        }
    });
}

fn add(editor: &Editor, nth: usize, event: &MouseEvent) -> Result<(), String> {
    editor.apply(&Edit::AddPart(KINDS[nth]))?;
    // A key counts as no click. For the Tab key, the whole stage lies between here and the form.
    if event.detail() == 0 {
        browser::later(0.0, || browser::focus_in_place(HEADING));
    }
    editor.store.send(Command::Tab(Tab::Design));
    Ok(())
}

/// Starts a comparison, or shows the controls of the present one.
fn compare(editor: &Editor, _: usize, _: &MouseEvent) -> Result<(), String> {
    let store = &editor.store;
    if editor.outline.is_paired {
        browser::later(0.0, || browser::focus(COMPARISON));
    } else {
        editor.apply(&Edit::Compare(None))?;
        // On a phone the copy is below the original.
        browser::later(0.0, || {
            let heads = ["lane-first", "lane-second"].map(browser::element);
            if let [Some(first), Some(second)] = heads
                && second.get_bounding_client_rect().top()
                    > first.get_bounding_client_rect().bottom()
            {
                second.scroll_into_view();
            }
        });
    }
    editor.select(None);
    store.send(Command::Tab(Tab::Design));
    Ok(())
}
