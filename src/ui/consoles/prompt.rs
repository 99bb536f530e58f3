//! The field of one console, with its suggestions.

use interleave_sql::Refusal;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use super::dialog::point_at;
use super::editor::Editor;
use super::transcript::place;
use crate::ui::components::select::Select;
use crate::ui::components::unsent::use_unsent;
use crate::ui::hooks::browser;
use crate::ui::state::store::Command;
use crate::view::consoles::Console;

#[derive(Properties, PartialEq)]
pub struct PromptProps {
    pub editor: Editor,
    pub session: usize,
    pub console: Console,
    /// A narrow stage shows only the active field.
    pub is_active: bool,
}

#[component]
pub fn Prompt(PromptProps { editor, session, console, is_active }: &PromptProps) -> Html {
    let (field, refusal, name) = (use_node_ref(), use_state(|| None::<Refusal>), &console.name);
    let enter = {
        let (editor, name, refusal) = (editor.clone(), name.clone(), refusal.setter());
        move |text: &str| {
            let refused = editor.enter(&name, text).err();
            refusal.set(refused.clone());
            refused
        }
    };
    let (unsent, own) = (use_unsent(), format!("sql {name}"));
    let value = unsent.get(&own).unwrap_or_default();
    let oninput = {
        let (unsent, own, refusal) = (unsent.clone(), own.clone(), refusal.setter());
        move |event: InputEvent| {
            unsent.set(&own, &browser::event_value(&event));
            refusal.set(None);
        }
    };
    let (picked, typed) = (enter.clone(), field.clone());
    let store = editor.store.clone();
    let onkeydown = move |event: KeyboardEvent| {
        let Some(field) = typed.cast::<HtmlTextAreaElement>() else { return };
        if event.key() == "z" && (event.ctrl_key() || event.meta_key()) && field.value().is_empty()
        {
            event.prevent_default();
            store.send(Command::Undo);
        } else if event.key() == "Enter" && !event.shift_key() && !event.is_composing() {
            event.prevent_default();
            match enter(&field.value()) {
                Some(refusal) => point_at(&field, refusal.at),
                None => unsent.clear(&own),
            }
        }
    };
    let suggestions = console.suggestions.iter().map(|text| (text.clone(), text.clone()));
    let choices =
        Vec::from_iter([(String::new(), "Pick".to_string())].into_iter().chain(suggestions));
    html! {
        <div class="sql-prompt" style={place(*session)} data-active={is_active.to_string()}>
            if let Some(refusal) = &*refusal {
                <p class="sql-refusal" role="alert">{refusal.to_string()}</p>
            }
            <textarea ref={field} rows="1" aria-label={format!("SQL for {name}")} placeholder={format!("{name}> type SQL")}
                aria-invalid={refusal.is_some().then_some("true")} enterkeyhint="send" autocapitalize="off"
                autocomplete="off" autocorrect="off" spellcheck="false" {onkeydown} {value} {oninput} />
            <Select label={format!("Pick a statement for {name}")} {choices} value=""
                onchange={move |text: String| _ = picked(&text)} />
        </div>
    }
}
