//! Cards and views of nodes and messages, from what the code shows and sends.

use std::rc::Rc;

use serde_json::Value as Json;

use super::body::{Body, shortened};
use super::exact::Exact;
use super::node::{Life, Msg, State};
use super::tables::{INFO, STORE};
use interleave_model::view::{
    Card, CardLine, Chip, Field, Icon, MessageView, NodeView, Panel, Tone, Value,
};
use interleave_sandbox::{Fault, Shown};
use interleave_sim::info::RoleInfo;
use interleave_sim::kinds::NAMED;

/// The topic of all lines of a card.
pub const VALUES: &str = "values";
/// The field that says whether a program takes requests.
pub const READY: &str = "ready";
/// The shown value that is the role on the card.
const ROLE: &str = "role";
/// A value that the sandbox adds for the inspector.
const OPEN_RPCS: &str = "open rpcs";

/// The most characters of a name or a chip, of a line, and of a body in the inspector.
const CHIP_MAX: usize = 14;
const LINE_MAX: usize = 160;
const BODY_MAX: usize = 2_000;
/// The most keys of a disk or of the services that are listed.
const KEYS_MAX: usize = 50;
/// The titles of the tables with a program's log, and with its [lapses](super::lapses).
pub const LOG: &str = "standard error";
pub const LAPSES: &str = "Maelstrom would reject";
/// The number of a program's latest lines of log in the inspector, and once it has stopped.
const LOG_LINES: u64 = 10;
pub const LAST_LINES: u64 = 32;
/// A table would cut a row with more characters.
const LOG_ROW: usize = 60;

type Values = Rc<[(String, Shown)]>;

pub fn card(state: &State, is_program: bool) -> Card {
    let is_down = state.process.is_none() && state.lives > 0;
    let values = if is_down && !is_program { disk(state) } else { values(state) };
    let (word, tone) = match &*state.fault {
        Some(_) => ("stopped", Tone::Violated),
        None => (shown_role(&values).unwrap_or_default(), role(state, &values).tone),
    };
    let icon = if state.stores.is_some() { Icon::Store } else { Icon::Server };
    let mut card = Card::new(icon, shortened(word, CHIP_MAX), tone);
    let lines = values.iter().filter(|(name, _)| name != ROLE && name != OPEN_RPCS);
    for (name, value) in lines.take(Card::LINES_MAX) {
        let chips =
            items(value).into_iter().map(|it| Chip::new(shortened(&it, CHIP_MAX), Tone::Neutral));
        card.push(VALUES, CardLine::Named(shortened(name, CHIP_MAX), chips.collect()));
    }
    card.pins.lines = card.lines.len().min(1);
    card
}

pub fn view(state: &State, is_program: bool) -> NodeView {
    let values = values(state);
    let role = role(state, &values);
    let row = |key: &str, value: &str| (shortened(key, LINE_MAX), shortened(value, LINE_MAX));
    let rows = values.iter().map(|(name, value)| row(name, &items(value).join(" "))).collect();
    let mut panels = vec![Panel::Table { title: VALUES, rows, durable: state.stores.is_some() }];
    if state.stores.is_none() && is_program {
        let most = if state.fault.is_some() { LAST_LINES } else { LOG_LINES };
        let (all, first) = (state.log.len(), state.log.len().saturating_sub(most));
        let lines = (first + 1..).zip(state.log.range(first, all));
        let rows = lines.flat_map(|(number, text)| log_rows(number, text)).collect();
        panels.push(Panel::Table { title: LOG, rows, durable: true });
        if !state.lapses.is_empty() {
            let rows = state.lapses.iter().map(|(kind, it)| row(kind, it)).collect();
            panels.push(Panel::Table { title: LAPSES, rows, durable: true });
        }
    } else if state.stores.is_none() {
        let rows = state.disk.entries().take(KEYS_MAX).map(|(key, it)| row(unquoted(key), it));
        panels.push(Panel::Table { title: "disk", rows: rows.collect(), durable: true });
    }

    let mut fields = Vec::new();
    if is_program && state.stores.is_none() {
        let is_ready = matches!(&state.process, Some(Life::Program(it)) if it.owes.is_none());
        fields.push(field(READY, "has answered init", Value::Bool(is_ready)));
    }
    if let Some(Fault { message, line, .. }) = &*state.fault {
        fields.push(field("error", "stopped by", shortened(message, BODY_MAX).into()));
        fields.extend(line.map(|line| field("error_line", "at line", line.into())));
    }
    NodeView {
        role: role.id,
        letter: char::from(role.id.as_bytes()[0].to_ascii_uppercase()),
        tone: role.tone,
        generation: None,
        headline: String::new(),
        fields,
        panels,
        quorums: Vec::new(),
    }
}

pub fn message(msg: &Msg) -> MessageView {
    let body = Body::parse(&msg.body);
    let summary = [vec![body.kind().to_string()], body.contents()].concat().join(", ");
    let mut fields = vec![field("body", "JSON", shortened(&msg.body, BODY_MAX).into())];
    fields.extend(msg.store.map(|store| field("service", "src or dest", store.name().into())));
    MessageView {
        kind: NAMED,
        reply: body.get("in_reply_to").is_some_and(Json::is_number),
        refusal: body.kind() == "error",
        generation: None,
        summary: shortened(&summary, LINE_MAX),
        fields,
    }
}

/// What the running code shows, or what the services store.
fn values(state: &State) -> Values {
    let entry = |(key, value)| (unquoted(key).to_string(), Shown::Text(Exact::plain(value)));
    match (&state.process, &*state.stores) {
        (Some(Life::Code(process)), _) => process.shown(),
        (Some(Life::Program(hosted)), _) => {
            let owed = hosted.owes.map(|request| ("owes", format!("{request}_ok")));
            let shown = owed.or_else(|| Some(("answer", hosted.answered.clone()?)));
            shown.map(|(name, text)| (name.to_string(), Shown::Text(text))).into_iter().collect()
        }
        (None, Some(stores)) => stores.entries().take(KEYS_MAX).map(entry).collect(),
        (None, None) => Rc::new([]),
    }
}

/// A line of a log as rows, of which the first has its number.
fn log_rows(number: u64, text: &str) -> Vec<(String, String)> {
    let (letters, mut key) =
        (Vec::from_iter(shortened(text, BODY_MAX).chars()), number.to_string());
    letters.chunks(LOG_ROW).map(|row| (std::mem::take(&mut key), String::from_iter(row))).collect()
}

/// The disk as a single value.
fn disk(state: &State) -> Values {
    let entries = state.disk.entries();
    let len = entries.len() as u64;
    let first = entries.map(|(key, value)| (unquoted(key).into(), shortened(value, LINE_MAX)));
    Rc::new([("disk".to_string(), Shown::Map { first: first.take(KEYS_MAX).collect(), len })])
}

/// The parts of a value, with the number of those that are left out.
fn items(value: &Shown) -> Vec<String> {
    let more = |len: u64, listed: usize| {
        let more = len.saturating_sub(listed as u64);
        (more > 0).then(|| format!("+{more}"))
    };
    match value {
        Shown::Text(text) => vec![text.clone()],
        Shown::List { last, len } => {
            more(*len, last.len()).into_iter().chain(last.clone()).collect()
        }
        Shown::Map { first, len } => {
            let pairs = first.iter().map(|(key, value)| format!("{key}={value}"));
            pairs.chain(more(*len, first.len())).collect()
        }
    }
}

fn shown_role(values: &Values) -> Option<&str> {
    values.iter().find_map(|(name, value)| match value {
        Shown::Text(word) if name == ROLE => Some(word.as_str()),
        _ => None,
    })
}

fn role(state: &State, values: &Values) -> &'static RoleInfo {
    let word = if state.stores.is_some() { Some(STORE) } else { shown_role(values) };
    INFO.roles.iter().find(|role| Some(role.id) == word).unwrap_or(&INFO.roles[0])
}

fn unquoted(json: &str) -> &str {
    json.trim_matches('"')
}

fn field(name: &'static str, paper: &'static str, value: Value) -> Field {
    Field { name, paper, value, durable: false }
}
