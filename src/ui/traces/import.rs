//! The dialog that opens a log of another system.

use std::rc::Rc;

use gloo_timers::callback::Timeout;
use web_sys::{HtmlInputElement, HtmlSelectElement, HtmlTextAreaElement};
use yew::prelude::*;

use super::history::History;
use super::parse::{Drawable, ParsedLog, expression, fault, parse_log};
use super::{LogText, matcher, show};
use crate::formats::expression::{Expression, Source};
use crate::formats::jepsen::is_history;
use crate::ui::components::button::SmallButton;
use crate::ui::components::files::OpenFile;
use crate::ui::state::store::{Command, use_store};

/// The log is read when typing has paused for this long, in milliseconds.
const PAUSE_MS: u32 = 250;
/// A text field with more bytes than this would take the browser seconds to lay out.
const EDITABLE_MAX: usize = 256 * 1024;
/// The number of bytes that are shown of such a history.
const EXCERPT: usize = 4 * 1024;

/// The result of parsing a log.
#[derive(Clone)]
enum Outcome {
    Empty,
    Reading,
    Failed(String),
    Parsed(Rc<ParsedLog>),
}

/// Properties of [`Import`].
#[derive(Properties, PartialEq)]
pub struct ImportProps {
    /// The log.
    pub log: Rc<LogText>,
}

/// The text of the log, the expression for its events, and the result.
#[component]
pub fn Import(props: &ImportProps) -> Html {
    let ImportProps { log } = props;
    let store = use_store();
    let history = use_memo(log.text.clone(), |text| is_history(text));
    let known = use_memo(log.text.clone(), |text| Source::new(if *history { "" } else { text }));
    let is_excerpt = *history && log.text.len() > EDITABLE_MAX;
    let shown =
        if is_excerpt { &log.text[..log.text.floor_char_boundary(EXCERPT)] } else { &log.text };
    let (expression, format) = expression(log, &known);
    let outcome = use_outcome(log, &known, &expression);
    // The execution that is shown.
    let chosen = use_state(|| 0);
    {
        let chosen = chosen.setter();
        use_effect_with(log.clone(), move |_| chosen.set(0));
    }
    let edit = |change: fn(&mut LogText, String)| {
        let (store, log, expression) = (store.clone(), log.clone(), expression.clone());
        Callback::from(move |value: String| {
            let mut log = LogText { expression: expression.clone(), ..(*log).clone() };
            change(&mut log, value);
            store.send(Command::EditLog(log));
        })
    };
    let on_text = {
        let (store, log) = (store.clone(), log.clone());
        move |event: InputEvent| {
            let area: HtmlTextAreaElement = event.target_unchecked_into();
            store.send(Command::EditLog(LogText { text: area.value().into(), ..(*log).clone() }));
        }
    };
    let field = |id: &'static str, label, value: &str, change| {
        let change = edit(change);
        let oninput = move |event: InputEvent| {
            change.emit(event.target_unchecked_into::<HtmlInputElement>().value());
        };
        html! {
            <label>
                {label}
                <input type="text" {id} spellcheck="false" autocomplete="off"
                    value={value.to_string()} {oninput} />
            </label>
        }
    };
    let ready = match &outcome {
        Outcome::Parsed(parsed) => {
            parsed.executions.get(*chosen).and_then(|(_, log)| log.as_ref().ok())
        }
        _ => None,
    };
    let on_show = {
        let (store, log) = (store.clone(), ready.map(|ready| ready.log.clone()));
        move |_| {
            if let Some(log) = &log {
                show(&store, log.clone());
            }
        }
    };
    html! {
        <>
            <p class="doc">
                {"Opens logs with vector clocks, as ShiViz and GoVector write them, as a space-time \
                  diagram. Checks client histories of Jepsen, Elle and Porcupine. \
                  The file stays on this machine."}
            </p>
            <label class="sr" for="log-text">{"The log"}</label>
            <textarea id="log-text" spellcheck="false" autocomplete="off" wrap="off"
                rows={if *history { "4" } else { "10" }}
                placeholder="Paste a log here, or drop its file onto the page."
                value={shown.to_string()} readonly={is_excerpt} oninput={on_text} />
            if is_excerpt {
                <p class="doc">{"This is the start of a long history. All of it is checked."}</p>
            }
            if *history {
                <History key={log.opened} text={log.text.clone()} />
            } else {
                <div class="ask expression">
                    {field("log-event", "Event pattern (RegExp)", &expression.event,
                        |log, event| log.expression.event = event)}
                    {field("log-delimiter", "Execution delimiter (optional)", &expression.delimiter,
                        |log, delimiter| log.expression.delimiter = delimiter)}
                </div>
                <div role="status" class="found">
                    {match &outcome {
                        Outcome::Empty => Html::default(),
                        Outcome::Reading => html! { <p>{"Reading…"}</p> },
                        Outcome::Failed(why) => html! { <p class="faults">{why}</p> },
                        Outcome::Parsed(parsed) => found(parsed, format, &chosen),
                    }}
                </div>
            }
            <div class="actions">
                if !*history {
                    <SmallButton id="show-log" primary={true} disabled={ready.is_none()}
                        onclick={on_show}>
                        {"Show the diagram"}
                    </SmallButton>
                }
                <OpenFile />
            </div>
        </>
    }
}

/// Splits the log into events whenever it or the expression has changed.
#[hook]
fn use_outcome(log: &Rc<LogText>, source: &Rc<Source>, expression: &Expression) -> Outcome {
    let outcome = use_state(|| Outcome::Empty);
    let setter = outcome.setter();
    let source = source.clone();
    use_effect_with((log.clone(), expression.clone()), move |(log, expression)| {
        let (log, expression) = (log.clone(), expression.clone());
        let read = Timeout::new(PAUSE_MS, move || {
            if log.text.trim().is_empty() || is_history(&log.text) {
                return setter.set(Outcome::Empty);
            }
            if let Some(why) = fault(&log, &expression) {
                return setter.set(Outcome::Failed(why));
            }
            setter.set(Outcome::Reading);
            let done = {
                let expression = expression.clone();
                Callback::from(move |answer| {
                    setter.set(match parse_log(&log, &expression, answer) {
                        Ok(parsed) => Outcome::Parsed(Rc::new(parsed)),
                        Err(why) => Outcome::Failed(why),
                    });
                })
            };
            matcher::find(&source, &expression, done);
        });
        move || {
            drop(read);
            matcher::stop();
        }
    });
    (*outcome).clone()
}

/// What was found in a log, and in the chosen execution.
fn found(parsed: &ParsedLog, format: Option<&str>, chosen: &UseStateHandle<usize>) -> Html {
    let events = match parsed.events {
        1 => "One event matches.".to_string(),
        count => format!("{count} events match."),
    };
    let format = format.map(|format| format!(" The format is known: {format}."));
    let choose = {
        let chosen = chosen.clone();
        move |event: Event| {
            let list: HtmlSelectElement = event.target_unchecked_into();
            chosen.set(list.value().parse().unwrap_or_default());
        }
    };
    html! {
        <>
            <p>{events}{format}</p>
            if let Some((line, text, more)) = &parsed.unread {
                <p class="doc">
                    {format!("Line {line} belongs to no event: ")}<code>{text}</code>
                    if *more > 0 {
                        <br/>{format!("In all, {} lines are left out.", more + 1)}
                    }
                </p>
            }
            if parsed.executions.len() > 1 {
                <label>
                    {"Execution "}
                    <select id="log-execution" onchange={choose}>
                        for (place, (label, _)) in parsed.executions.iter().enumerate() {
                            <option value={place.to_string()} selected={place == **chosen}>
                                if label.is_empty() { {place + 1} } else { {label} }
                            </option>
                        }
                    </select>
                </label>
            }
            {match parsed.executions.get(**chosen) {
                Some((_, Ok(drawable))) => html! { <p>{summary(drawable)}</p> },
                Some((_, Err(faults))) => html! {
                    <>
                        <p>{"Cannot draw this log, because its clocks contradict each other:"}</p>
                        <ul class="faults">
                            for fault in faults {
                                <li>{fault}</li>
                            }
                        </ul>
                    </>
                },
                None => Html::default(),
            }}
        </>
    }
}

fn summary(drawable: &Drawable) -> String {
    let hosts: Vec<&str> = drawable.log.hosts.iter().map(|host| &*host.name).collect();
    let count = match hosts.len() {
        1 => "One host".to_string(),
        count => format!("{count} hosts"),
    };
    let [(ordered, are), (concurrent, are_too)] =
        <[u64; 2]>::from(drawable.pairs).map(|count| match count {
            1 => ("1 pair".to_string(), "is"),
            _ => (format!("{count} pairs"), "are"),
        });
    format!(
        "{count}: {}. {ordered} of events {are} causally ordered; {concurrent} {are_too} \
         concurrent.",
        hosts.join(", ")
    )
}
