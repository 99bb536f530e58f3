//! The form of a part.

use wasm_bindgen::JsCast;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::calls::{Calls, connect_from};
use super::editor::{Editor, HEADING, refusal};
use super::field::Field;
use super::settings::Settings;
use super::users;
use crate::player::design::{Edit, PartLine, Subject};
use crate::ui::components::button::IconButton;
use crate::ui::components::lanes::titles;
use crate::ui::hooks::browser;
use interleave_design::{Gap, IN, Kind, MAX, PATIENCE, READS, RETRIES, SYNC, Setting, TIMEOUT};

const NAME: &str = "design-name";

/// Properties of [`PartForm`].
#[derive(Properties, PartialEq)]
pub struct PartFormProps {
    pub editor: Editor,
    pub part: PartLine,
    /// The call whose arrow is selected on the stage.
    pub call: Option<usize>,
}

/// The form. On a phone it is a sheet below the stage.
#[component]
pub fn PartForm(props: &PartFormProps) -> Html {
    let PartFormProps { editor, part, call } = props;
    let (explains, renames) = (use_state_eq(|| false), use_state_eq(|| false));
    let refused = use_state_eq(|| None::<String>);
    let sheet = use_node_ref();
    use_effect_with((), {
        let sheet = sheet.clone();
        move |()| keep_stage_in_view(&sheet)
    });

    let name = &part.item.name;
    let close = {
        let editor = editor.clone();
        Callback::from(move |()| editor.open(None))
    };
    let onkeydown = {
        let close = close.clone();
        move |event: KeyboardEvent| {
            if event.key() == "Escape" {
                event.prevent_default();
                close.emit(());
            }
        }
    };
    let rename = {
        let renames = renames.clone();
        move |_| {
            renames.set(!*renames);
            browser::later(0.0, || {
                browser::focus(NAME);
                let field = browser::element(NAME).map(JsCast::unchecked_into);
                field.iter().for_each(HtmlInputElement::select);
            });
        }
    };
    let remove = {
        let (editor, refused) = (editor.clone(), refused.setter());
        let edit = Edit::Remove(Subject::Part(name.clone()));
        move |_| refused.set(editor.apply(&edit).err())
    };
    let explain = {
        let explains = explains.clone();
        move |_| explains.set(!*explains)
    };

    let subject = Subject::Part(name.clone());
    let settings =
        Settings { editor, id: "design".into(), subject, item: &part.item, caller: None };
    let fields = settings.fields(&part.kind.settings(), |setting| is_telling(part.kind, setting));
    let calls = html! { <Calls editor={editor.clone()} part={part.clone()} selected={*call} /> };
    let (old, is_called) = (name.clone(), editor.gap(name) != Some(Gap::NotCalled));
    html! {
        <section class={classes!("design-form", explains.then_some("explained"))} ref={sheet}
            aria-labelledby={HEADING} {onkeydown}>
            <header>
                <h2 id={HEADING} tabindex="-1">{name}</h2>
                <button type="button" class="link" aria-expanded={renames.to_string()} onclick={rename}>
                    {"Rename"}
                </button>
                if part.kind != Kind::Users {
                    <button type="button" class="link" onclick={remove}>{"Remove"}</button>
                }
                <IconButton icon="help" label="Explain the settings" expanded={*explains} onclick={explain} />
                <IconButton icon="close" label="Close the form" onclick={close.reform(|_| ())} />
            </header>
            if let Some(why) = &*refused {
                {refusal(None, why)}
            }
            if *renames {
                <Field id={NAME} label="Name" value={name.clone()}
                    oncommit={editor.on(move |new| Edit::RenamePart(old.clone(), new))} />
            }
            if editor.outline.is_paired {
                <p class="doc">{format!("In “{}”", titles(&editor.store)[editor.lane])}</p>
            }
            if !is_called {
                <div class="design-gap">
                    <p>{format!("No request reaches {name} yet.")}</p>
                    {connect_from(editor, part)}
                </div>
            }
            if part.kind == Kind::Users {
                {calls}
                if editor.challenge.is_none() {
                    {users::load(editor)}
                    {users::requests(editor)}
                }
                <h3>{"Patience"}</h3>
                {fields}
            } else {
                {fields}
                {calls}
                if is_called {
                    {connect_from(editor, part)}
                }
            }
        </section>
    }
}

/// Returns true for the settings that are not folded: those up to the regions, and a few more.
fn is_telling(kind: Kind, setting: &Setting) -> bool {
    let more: &[&Setting] = match kind {
        Kind::Users => return [PATIENCE, RETRIES].contains(&setting),
        Kind::Service => &[TIMEOUT, RETRIES, MAX],
        Kind::Database => &[READS, SYNC],
        _ => &[],
    };
    let first = kind.settings().into_iter().take_while(|other| *other != IN);
    first.chain([IN]).chain(more.iter().copied()).any(|other| other == setting)
}

/// Scrolls the stage into the part of the window that a sheet leaves free.
fn keep_stage_in_view(form: &NodeRef) {
    let (Some(window), Some(form)) = (browser::window(), form.cast::<web_sys::Element>()) else {
        return;
    };
    let style = window.get_computed_style(&form).ok().flatten();
    let is_sheet =
        style.is_some_and(|it| it.get_property_value("position").is_ok_and(|it| it == "fixed"));
    let Some(stage) = browser::element("stage").filter(|_| is_sheet) else { return };
    let (sheet, picture) = (form.get_bounding_client_rect(), stage.get_bounding_client_rect());
    if sheet.right() > picture.left() + 1.0 {
        stage.scroll_into_view();
    }
}
