//! The editor for the scenario's text, which can be used while the run plays.
//!
//! The text itself is a plain `textarea`, so that undo, phone keyboards and screen readers work as
//! usual. Its letters are transparent, and the same text lies over it with colours and errors. Both
//! are as large as the text, and the element around them scrolls.

mod colours;
mod input;

use std::rc::Rc;

use yew::prelude::*;

use crate::player::describe;
use crate::scenario::Diagnostic;
use crate::types::Time;
use crate::ui::components::button::SmallButton;
use crate::ui::expectations::{Status, use_expectations};
use crate::ui::state::script::{Editor, Input, ParsedScript, Popup, TEXT, visible_right_edge};
use crate::ui::state::store::{Command, Store, View, use_store};
use colours::Line;

/// The maximum number of coloured lines, because typing must stay fast in longer texts.
const COLOURED: usize = 400;

/// Properties of [`Script`].
#[derive(Properties, PartialEq)]
pub struct ScriptProps {
    /// The run.
    pub view: View,
    /// The text that is shown.
    pub script: Rc<ParsedScript>,
    /// The state of the editor.
    pub editor: Editor,
}

/// The editor, with the errors of the text below it.
#[component]
pub fn Script(props: &ScriptProps) -> Html {
    let ScriptProps { view, script, editor } = props;
    let store = use_store();
    let running = store.read(|player| player.parsed_script());
    let expectations = use_expectations(running.text.clone());
    // The line that is being typed may be incomplete.
    let errors = script.errors.iter().filter(|error| editor.typing != Some(error.line));
    let errors: Vec<&Diagnostic> = errors.collect();
    let (last, next) = script.present(view.now, view.step > 0);
    let lines: Vec<LineState> = (0..script.times.len())
        .map(|place| LineState {
            present: last == Some(place),
            next: next == Some(place),
            fresh: editor.fresh.contains(&place),
            error: errors.iter().find(|error| error.line as usize == place + 1).copied(),
            // There are no results for a text that does not run.
            expectation: expectations
                .iter()
                .find(|one| one.line as usize == place + 1 && running.text == script.text)
                .map(|one| (one.status(view), one.failure(view))),
        })
        .collect();
    let coloured = lines.len() <= COLOURED;
    html! {
        <div class="script">
            <label class="sr" for={TEXT}>{"Scenario text"}</label>
            <div class="editor" id="script-editor">
                <ol class="gutter">
                    for (place, (line, at)) in lines.iter().zip(&script.times).enumerate() {
                        {gutter(&store, place, line, *at)}
                    }
                </ol>
                <div class="sheet">
                    <TextArea text={script.text.clone()} invalid={!errors.is_empty()}
                        popup={editor.popup.clone()} />
                    <pre aria-hidden="true">
                        for (line, text) in lines.iter().zip(script.text.split('\n')) {
                            <Line text={text.to_string()} class={line.class()} {coloured}
                                error={line.error.cloned()} remark={line.remark()} />
                        }
                    </pre>
                    if let Some(popup) = &editor.popup {
                        {suggestions(&store, popup)}
                    }
                </div>
            </div>
            <ul class="faults" id="script-faults">
                for error in &errors {
                    <li>
                        <button type="button" class="link" onclick={input::go_to(error)}>
                            {error.to_string()}
                        </button>
                    </li>
                }
            </ul>
            <div class="actions">
                <SmallButton id="say-here" onclick={input::say_here(&store)}>
                    {"Add a caption here"}
                </SmallButton>
                <a class="needs-site" href="docs/scenario-format/" target="_blank">{"Syntax reference"}</a>
            </div>
            <p class="empty">
                if errors.is_empty() {
                    {"Edits apply after a short pause, and every intervention adds a line. \
                      Ctrl+Space completes a word. Ctrl+Enter goes to the time of the line."}
                } else {
                    {"The run does not change until the errors are corrected."}
                }
            </p>
        </div>
    }
}

/// The state of a line.
struct LineState<'a> {
    /// True for the last line whose time has passed and the first one whose time has not.
    present: bool,
    next: bool,
    /// Whether an intervention has just written it.
    fresh: bool,
    error: Option<&'a Diagnostic>,
    /// The state of the expectation in it, and why that has failed.
    expectation: Option<(Status, Option<String>)>,
}

impl LineState<'_> {
    fn class(&self) -> Classes {
        classes!(
            "text-line",
            self.present.then_some("t-present"),
            self.next.then_some("t-next"),
            self.fresh.then_some("t-fresh"),
            self.error.map(|_| "t-fault"),
            self.expectation.as_ref().map(|(status, _)| format!("t-{}", status.word())),
        )
    }

    /// The remark behind the text: the error, or why the expectation failed.
    fn remark(&self) -> Option<String> {
        let failure = self.expectation.as_ref().and_then(|(_, failure)| failure.clone());
        self.error.map(Diagnostic::text).or(failure)
    }
}

/// The number of a line. A line with a time shows that instead, as a link to that time.
fn gutter(store: &Store, place: usize, line: &LineState<'_>, at: Option<Time>) -> Html {
    let number = place + 1;
    let Some(at) = at else {
        return html! {
            <li class={line.class()}>
                if let Some((status, _)) = &line.expectation {
                    <span class="status" aria-hidden="true">{status.sign()}</span>
                    <span class="sr">{format!("Expectation {}: line ", status.word())}</span>
                }
                {number}
            </li>
        };
    };
    let clock = describe::clock(at);
    let label = format!("Line {number}: go to {clock}");
    html! {
        <li class={line.class()}>
            <button type="button" tabindex="-1" aria-label={label.clone()} title={label}
                aria-current={line.present.then_some("time")}
                onclick={store.on(Command::Script(Input::Seek(at)))}>
                {clock.strip_suffix(" s").unwrap_or(&clock)}
            </button>
        </li>
    }
}

#[derive(Properties, PartialEq)]
struct TextAreaProps {
    text: Rc<str>,
    invalid: bool,
    popup: Option<Popup>,
}

/// The text that is typed.
#[component]
fn TextArea(props: &TextAreaProps) -> Html {
    let TextAreaProps { text, invalid, popup } = props;
    let store = use_store();
    let oninput = use_callback(store.clone(), |event, store| input::on_input(store, &event));
    let onkeydown = use_callback(store.clone(), |event, store| input::on_key(store, &event));
    let onkeyup = use_callback((), |event: KeyboardEvent, ()| input::show_caret(&event));
    html! {
        <textarea id={TEXT} spellcheck="false" autocomplete="off" autocapitalize="off" wrap="off"
            aria-describedby="script-faults" aria-autocomplete="list" aria-haspopup="listbox"
            aria-invalid={invalid.to_string()}
            aria-controls={popup.as_ref().map(|_| "script-words")}
            aria-activedescendant={popup.as_ref().map(|popup| suggestion_id(popup.active))}
            value={text.clone()} {oninput} {onkeydown} {onkeyup}
            onclick={store.on(Command::Script(Input::Close))}
            onblur={store.on(Command::Script(Input::Blur))} />
    }
}

fn suggestion_id(place: usize) -> String {
    format!("script-word-{place}")
}

/// The words that fit at the caret.
fn suggestions(store: &Store, popup: &Popup) -> Html {
    let (line, column) = (popup.line, popup.from - 1);
    let style = format!("--line:{line};--column:{column};--seen:{}", visible_right_edge().max(320));
    html! {
        <ul class="words" role="listbox" id="script-words" aria-label="Suggestions" {style}>
            for (place, candidate) in popup.words.iter().enumerate() {
                <li role="option" id={suggestion_id(place)}
                    aria-selected={(place == popup.active).to_string()}
                    onmousedown={input::on_pick(store, place)}>
                    <b>{&candidate.word}</b>
                    <span>{candidate.what}</span>
                </li>
            }
        </ul>
    }
}
