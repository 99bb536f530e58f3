//! *Set up*: all statements as one text, to edit or to paste over.

use interleave_exercise::sql;
use interleave_sql::{Position, Refusal};
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use super::editor::use_editor;
use crate::ui::components::modal::Modal;
use crate::ui::components::unsent::{UnsentHandle, use_unsent};
use crate::ui::hooks::sandbox::{self, Question};
use crate::ui::hooks::{browser, storage};
use crate::ui::state::store::Command;

/// The name of the field among the unsent texts.
const FIELD: &str = "sql";

/// The text that the user types in place of the running one. The tab keeps it, and so does the browser's
/// storage, unless the page is in a frame.
#[derive(Clone)]
struct Typing {
    unsent: UnsentHandle,
    running: String,
}

impl Typing {
    fn text(&self) -> Option<String> {
        let stored =
            || storage::read(|it| it.typed_sql(&self.running)).filter(|_| !browser::is_framed());
        self.unsent.get(FIELD).or_else(stored).filter(|text| *text != self.running)
    }

    fn keep(&self, text: Option<&str>) {
        let (text, before) = (text.filter(|text| *text != self.running), self.text());
        if !browser::is_framed() {
            storage::write(|keeper| keeper.save_sql(&self.running, text, before.as_deref()));
        }
        match text {
            Some(text) => self.unsent.set(FIELD, text),
            None => self.unsent.clear(FIELD),
        }
    }
}

#[component]
pub fn SqlDialog() -> Html {
    let (editor, field, refusal) = (use_editor(), use_node_ref(), use_state(|| None::<Refusal>));
    let (unsent, typed, refuse) = (use_unsent(), field.clone(), refusal.setter());
    let typing = Typing { unsent, running: editor.script.to_string() };
    let (shown, running) = (typing.text(), typing.running.clone());
    let is_edited = shown.is_some();
    let oninput = {
        let typing = typing.clone();
        move |event: InputEvent| typing.keep(Some(&browser::event_value(&event)))
    };
    let on_discard = {
        let (typing, refuse) = (typing.clone(), refuse.clone());
        move |_| {
            let (typing, refuse) = (typing.clone(), refuse.clone());
            let question = Question {
                title: "Discard your changes?",
                text: "You will lose what you have typed since you last pressed Run.",
                yes: "Discard",
                no: "Cancel",
            };
            sandbox::confirm(&question, move || {
                typing.keep(None);
                refuse.set(None);
                browser::focus("sql-text");
            });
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
        typing.keep(None);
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
                value={shown.unwrap_or(running)} {oninput} />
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
