//! *Set up*: all statements as one text, to edit or to paste over.

use interleave_exercise::sql;
use interleave_sql::{Position, Refusal};
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use super::editor::use_editor;
use crate::ui::components::modal::Modal;
use crate::ui::components::unsent::use_unsent;
use crate::ui::hooks::browser;
use crate::ui::state::store::Command;

/// The name of the field among the unsent texts.
const FIELD: &str = "sql";

#[component]
pub fn SqlDialog() -> Html {
    let (editor, field, refusal) = (use_editor(), use_node_ref(), use_state(|| None::<Refusal>));
    let (unsent, typed, refuse) = (use_unsent(), field.clone(), refusal.setter());
    let (running, edited) = (editor.script.to_string(), unsent.get(FIELD));
    let is_edited = edited.as_ref().is_some_and(|text| *text != running);
    let oninput = {
        let (unsent, running) = (unsent.clone(), running.clone());
        move |event: InputEvent| match browser::event_value(&event) {
            text if text == running => unsent.clear(FIELD),
            text => unsent.set(FIELD, &text),
        }
    };
    let on_discard = {
        let (unsent, refuse) = (unsent.clone(), refuse.clone());
        move |_| {
            unsent.clear(FIELD);
            refuse.set(None);
            browser::focus("sql-text");
        }
    };
    let read = {
        let script = editor.script.clone();
        move || {
            let field = typed.cast::<HtmlTextAreaElement>()?;
            let pasted =
                sql::pasted(&field.value(), &script).inspect_err(|it| point_at(&field, it.at));
            refuse.set(pasted.as_ref().err().cloned());
            pasted.ok()
        }
    };
    let exported = read.clone();
    let on_export = move |_| {
        if let Some(Ok(script)) = exported().map(|pasted| pasted.script.shell_script()) {
            browser::save("replay.sh", &script);
        }
    };
    let on_run = move |_| {
        let Some(pasted) = read() else { return };
        unsent.clear(FIELD);
        editor.store.send(Command::Dialog(None));
        editor.replace(&pasted.script, "New SQL");
        if let Some(number) = pasted.script.first_deadlock() {
            editor.seek(number);
        }
        editor.tell(&pasted.notes);
    };
    html! {
        <Modal title="Edit or paste SQL" wide=true>
            <p>
                {"A comment such as "}<code>{"-- T1"}</code>
                {", at the end of a line or above a block, names the session. The statements before the \
                  first one are the set-up. "}
                <a href="./docs/sql-reference/" target="_blank">{"The supported SQL"}</a>
            </p>
            <textarea class="sql-text" id="sql-text" ref={field} aria-label="SQL" wrap="off"
                autocapitalize="off" autocomplete="off" spellcheck="false"
                value={edited.unwrap_or(running)} {oninput} />
            if let Some(refusal) = &*refusal {
                <p class="sql-refusal" role="alert">{refusal.to_string()}</p>
            }
            <div class="actions">
                <button type="button" class="small primary" onclick={on_run}>{"Run"}</button>
                <button type="button" class="small" onclick={on_export}>{"Export for a real server"}</button>
                if is_edited {
                    <button type="button" class="small" onclick={on_discard}>{"Discard the changes"}</button>
                }
            </div>
        </Modal>
    }
}

/// Selects the word at a position of a field.
pub fn point_at(field: &HtmlTextAreaElement, at: Position) {
    let text = field.value();
    let mut lines = text.split_inclusive('\n');
    let above: usize =
        lines.by_ref().take(at.line as usize - 1).map(|line| line.encode_utf16().count()).sum();
    let mut letters = lines.next().unwrap_or_default().chars();
    let start =
        above + letters.by_ref().take(at.column as usize - 1).map(char::len_utf16).sum::<usize>();
    let length: usize =
        letters.take_while(|it| it.is_alphanumeric() || *it == '_').map(char::len_utf16).sum();
    let _ = field.set_selection_range(start as u32, (start + length) as u32);
    let _ = field.focus();
}
