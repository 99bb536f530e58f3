//! The texts between the host and the prelude.
//!
//! An *event* goes in as a JSON array: its kind, the two clocks, and its arguments. *Records* come
//! out one by one, each as three lines: its kind and two fields. The code can tamper with what the
//! prelude uses, so a record is checked like any input from outside.

use std::rc::Rc;

use serde_json::{Value, json};

use super::limits::{
    EFFECTS_PER_EVENT, JSON_BYTES, KIB, LABEL_CHARS, LOGS_PER_EVENT, MIB, SHOWN_ITEMS, TEXT_CHARS,
};
use super::program::{Program, Role};
use super::turn::{Boot, Clocks, Effect, Evidence, Fault, Input, News, Observation, Shown, Slip};

/// Of a longer record, this much shows that one of its fields is too long.
pub const RECORD_BYTES: usize = MIB + KIB;

/// The event that asks for the values of `node.show`.
pub fn look() -> String {
    format!("[\"look\",null,null,{SHOWN_ITEMS}]")
}

/// The event that precedes the code.
pub fn configure(Program { code, role }: &Program) -> String {
    let signs = ["class", "prototype", "PrototypeOf", "__proto__", "Object.create", "Symbol"];
    let settings = json!({
        "isStrict": !matches!(role, Role::Node { is_strict: false, .. }),
        "isObserver": *role == Role::Observer,
        "hasClasses": signs.iter().any(|sign| code.contains(sign)),
        "hasShow": code.contains("show"),
        "assertsArrow": code.replace(' ', "").contains("assert(()=>"),
    });
    format!("[\"configure\",null,null,{settings}]")
}

pub fn boot(Boot { id, ids, disk, seed, first_msg_id, clocks }: Boot) -> String {
    let Clocks { wall, monotonic } = clocks;
    let (id, ids) = (Value::from(id), Value::from(ids));
    let disk: Value = disk.map(|(key, value)| Value::from([key, value])).collect();
    let seed = Value::from([(seed >> 32) as u32, seed as u32]);
    format!("[\"boot\",{wall},{monotonic},[{id},{ids},{first_msg_id},{seed}],{disk}]")
}

pub fn event(input: Input, Clocks { wall, monotonic }: Clocks) -> String {
    match input {
        Input::Message { src, body } => {
            format!("[\"message\",{wall},{monotonic},{},{body}]", Value::from(src))
        }
        Input::Timer(id) => format!("[\"timer\",{wall},{monotonic},{id}]"),
    }
}

pub fn news(news: News) -> String {
    let update = |id, patch| format!("[\"update\",null,null,{},{patch}]", Value::from(id));
    match news {
        News::Invariant { name, source, line } => {
            let (name, source) = (Value::from(name), Value::from(source));
            format!("[\"adopt\",null,null,{name},[{source},{line}]]")
        }
        News::Values { id, changes } => update(id, changes),
        News::Gone { id } => update(id, "[0]"),
    }
}

/// The records of one event.
#[derive(Default)]
pub struct Output {
    pub effects: Vec<Effect>,
    pub shown: Vec<(String, Shown)>,
    /// How the shown values have changed.
    pub changes: Option<Rc<str>>,
    /// Whether the code has read its clocks as often as a busy wait does.
    pub watches_clock: bool,
    logs: usize,
    has_failed_assertion: bool,
}

impl Output {
    /// Adds a record, unless it reports a fault or is one. `line` finds the line that is running.
    pub fn add(&mut self, record: &str, line: impl FnOnce() -> Option<u32>) -> Result<(), Fault> {
        let (kind, fields) = record.split_once('\n').ok_or_else(tampered)?;
        let (first, second) = fields.split_once('\n').unwrap_or((fields, ""));
        let number = |field: &str| field.parse::<u64>().map_err(|_| tampered());
        let effect = match kind {
            "send" => {
                let body = limited("a message", first)?;
                Effect::Send { dest: cut(second, LABEL_CHARS).into(), body, line: line() }
            }
            "set" => Effect::SetTimer { id: number(first)?, after: number(second)? },
            "clear" => Effect::ClearTimer(number(first)?),
            "store" => {
                let key = limited("a key on the disk", first)?;
                let value = (!second.is_empty()).then(|| limited("a value on the disk", second));
                Effect::Store { key, value: value.transpose()? }
            }
            "log" => {
                self.logs += 1;
                Effect::Log { text: cut(second, TEXT_CHARS).into(), line: line() }
            }
            "show" if self.shown.len() < SHOWN_ITEMS => {
                let json = serde_json::from_str(first).map_err(|_| tampered())?;
                let value = shown(&json).ok_or_else(tampered)?;
                self.shown.push((cut(second, LABEL_CHARS), value));
                return Ok(());
            }
            // Only a node's first failure counts, but each invariant reports its own.
            "assert" if self.has_failed_assertion && first.is_empty() => return Ok(()),
            "assert" => {
                self.has_failed_assertion = true;
                let (invariant, text) = (cut(first, LABEL_CHARS), cut(second, TEXT_CHARS));
                let (invariant, text) = (invariant.into(), text.into());
                Effect::Observed(Observation::Assertion { invariant, text, line: line() })
            }
            "invariant" => {
                let (name, source) = (cut(first, LABEL_CHARS), limited("an invariant", second)?);
                Effect::Observed(Observation::Invariant { name: name.into(), source, line: line() })
            }
            "evidence" => {
                let is_within = first.ends_with(" within");
                let evidence = match first.split(' ').next() {
                    Some("declared") => Evidence::Declared,
                    Some("decided") => Evidence::Decided,
                    Some("vague") => Evidence::Vague,
                    Some("overlooked-items") => Evidence::Slip(Slip::OverlookedItems),
                    Some("no-return") => Evidence::Slip(Slip::NoReturn),
                    Some("lost-false") => Evidence::Slip(Slip::LostFalse),
                    Some("missed") => Evidence::Missed { is_within },
                    Some("lacked") => Evidence::Lacked { is_within },
                    Some("shown") => Evidence::Shown { is_within },
                    _ => return Err(tampered()),
                };
                Effect::Observed(Observation::Evidence(evidence, cut(second, LABEL_CHARS).into()))
            }
            "values" if first.len() > MIB => {
                return Err("its values change by more than 1 MiB".to_string().into());
            }
            "values" => {
                self.changes = Some(first.into());
                return Ok(());
            }
            "clock" => {
                self.watches_clock = true;
                return Ok(());
            }
            "fault" => return Err(fault(first, second)),
            _ => return Err(tampered()),
        };
        self.check_room()?;
        self.effects.push(effect);
        Ok(())
    }

    fn check_room(&self) -> Result<(), String> {
        let excess = if self.logs > LOGS_PER_EVENT {
            format!("logged more than {LOGS_PER_EVENT} lines")
        } else if self.effects.len() == EFFECTS_PER_EVENT {
            format!("had more than {EFFECTS_PER_EVENT} messages, timers and writes")
        } else {
            return Ok(());
        };
        Err(format!("it {excess} in one event"))
    }
}

fn tampered() -> Fault {
    Fault::from("it changed a built-in that the node's interface needs".to_string())
}

fn limited(what: &str, text: &str) -> Result<Rc<str>, String> {
    if text.len() > JSON_BYTES {
        return Err(format!("{what} is larger than {} KiB", JSON_BYTES / KIB));
    }
    Ok(text.into())
}

fn fault(place: &str, message: &str) -> Fault {
    let (line, column) = place.split_once(':').unwrap_or_default();
    let message = cut(message.trim_end_matches('.'), TEXT_CHARS);
    Fault { message, line: line.parse().ok(), column: column.parse().ok() }
}

fn shown(value: &Value) -> Option<Shown> {
    let text = |value: &Value| value.as_str().map(|text| cut(text, LABEL_CHARS));
    let items = |key| value[key].as_array().map(|items| items.iter().take(SHOWN_ITEMS));
    let Some(len) = value["len"].as_u64() else { return text(value).map(Shown::Text) };
    if let Some(last) = items("last") {
        return Some(Shown::List { last: last.map(text).collect::<Option<_>>()?, len });
    }
    let first = items("first")?.map(|pair| text(&pair[0]).zip(text(&pair[1])));
    Some(Shown::Map { first: first.collect::<Option<_>>()?, len })
}

/// Returns a text as one short line, without the characters that would control a terminal.
fn cut(text: &str, chars_max: usize) -> String {
    let mut chars = text.chars().map(|char| if char.is_control() { ' ' } else { char });
    let mut line: String = chars.by_ref().take(chars_max).collect();
    line.extend(chars.next().map(|_| '…'));
    line
}
