//! Finds out what is `not a function`.
//!
//! The interpreter gives the position of the last name that it has read before the call: the callee, or
//! one in the arguments. So nested calls can leave more than one suspect, and then all are named.

use super::tokens::{Kind, Source, Token};
use crate::turn::Fault;

const ENDINGS: [&str; 2] = ["not a function", "not a constructor"];
/// These are functions. A member that `node` lacks has a message of its own.
const FUNCTIONS: [&str; 16] = [
    "console.log",
    "console.assert",
    "JSON.stringify",
    "JSON.parse",
    "Math.max",
    "Math.min",
    "Math.floor",
    "Math.random",
    "Object.keys",
    "Object.values",
    "Object.entries",
    "Date.now",
    "String",
    "Number",
    "setTimeout",
    "setInterval",
];
/// The most calls that are looked at.
const CALLS_MAX: usize = 30;
/// The most tokens in the head of a function.
const HEAD_MAX: usize = 20;
/// The most callees in a message, and the most bytes of each.
const NAMED_MAX: usize = 3;
const CALLEE_MAX: usize = 50;

/// The places of a call's first token and of its `(`.
#[derive(Clone, Copy)]
struct Call {
    start: usize,
    open: usize,
}

/// Returns the message of a fault in that line with the callee, if it is about one.
pub fn with_callee(source: &Source, line: u32, fault: &Fault) -> Option<String> {
    let (head, ending) = fault.message.rsplit_once("TypeError: ")?;
    if !ENDINGS.contains(&ending) {
        return None;
    }
    let at = fault.column.and_then(|column| token_at(source, line, column));
    let mut callees = suspects(source, at.into_iter().flat_map(|place| around(source, place)));
    if callees.is_empty() {
        callees = suspects(source, source.in_line(line).filter_map(|open| call_at(source, open)));
    }
    let are_few = (1..=NAMED_MAX).contains(&callees.len());
    are_few.then(|| format!("{head}TypeError: {} is {ending}", callees.join(" or ")))
}

/// The callees of some calls, except those that are sure to be functions.
fn suspects(source: &Source, calls: impl Iterator<Item = Call>) -> Vec<String> {
    let mut callees = Vec::new();
    for callee in calls.take(CALLS_MAX).map(|call| callee(source, call)) {
        if !callees.contains(&callee) && !is_function(source, &callee) {
            callees.push(callee);
        }
    }
    callees
}

/// The column counts bytes, and may be one short of a name.
fn token_at(source: &Source, line: u32, column: u32) -> Option<usize> {
    let lines = source.code.split_inclusive('\n').take(line.saturating_sub(1) as usize);
    let at = lines.map(str::len).sum::<usize>().saturating_add(column.saturating_sub(1) as usize);
    let place = source.tokens.iter().position(|token| token.at + token.text.len() > at)?;
    let is_next = source.is_name(place + 1) && source.tokens[place + 1].at == at + 1;
    Some(place + usize::from(is_next))
}

/// The calls that can follow the token at a place without another name between them.
fn around(source: &Source, mut place: usize) -> Vec<Call> {
    let tokens = &source.tokens;
    let mut calls = Vec::new();
    // The names in a function are read only when it is called.
    if let Some(keyword) =
        (place.saturating_sub(HEAD_MAX)..=place).rfind(|it| has_in_head(source, *it, place))
    {
        place = keyword.saturating_sub(1);
    }
    let first = place;
    while let Some(token) = tokens.get(place + 1).filter(|_| calls.len() < CALLS_MAX) {
        place += 1;
        match token.kind {
            _ if ["=>", "function"].contains(&token.text) => {
                let is_end = |it: &Token| {
                    it.parent == token.parent && (it.kind == Kind::Close || it.text == ",")
                };
                let Some(length) = tokens[place..].iter().position(is_end) else { break };
                place += length - 1;
            }
            Kind::Word if !calls.is_empty() && has_position(source, place) => break,
            Kind::Close => {
                let Some(open) = token.parent else { break };
                if open < first && is_in_function(source, open, first) {
                    break;
                }
                calls.extend(call_at(source, open));
            }
            Kind::Sign if token.text == ";" => break,
            Kind::Word | Kind::Sign | Kind::Text | Kind::Open => {}
        }
    }
    calls
}

/// Returns true for the keyword of a function that has that place before its first statement.
fn has_in_head(source: &Source, keyword: usize, place: usize) -> bool {
    let open = if source.text(keyword + 1) == "(" { keyword + 1 } else { keyword + 2 };
    let end = source.tokens.get(open).and_then(|token| token.end);
    source.text(keyword) == "function" && end.is_some_and(|end| place <= end + 1)
}

/// Returns false for the words at which the interpreter notes no position: literals, keys and parameters.
fn has_position(source: &Source, place: usize) -> bool {
    let (word, parent) = (source.text(place), source.tokens[place].parent);
    let is_literal = ["true", "false", "null", "undefined", "this"].contains(&word)
        || word.starts_with(|first: char| first.is_ascii_digit());
    let is_key = parent.is_some_and(|open| source.text(open) == "{")
        && ["{", ","].contains(&source.before(place));
    let list_end = parent.and_then(|open| source.tokens[open].end);
    let is_parameter =
        source.text(place + 1) == "=>" || list_end.is_some_and(|end| source.text(end + 1) == "=>");
    source.is_name(place) && !is_literal && !is_key && !is_parameter
}

/// Returns true if the token at a place is in the body of a function that ends with that open bracket.
fn is_in_function(source: &Source, open: usize, place: usize) -> bool {
    let is_arrow = |it: usize| source.text(it) == "=>" && source.tokens[it].parent == Some(open);
    source.text(open) == "{" && [")", "=>"].contains(&source.before(open))
        || (open..place).any(is_arrow)
}

/// Returns the call whose arguments begin at a place, if any do.
fn call_at(source: &Source, open: usize) -> Option<Call> {
    let close = source.tokens[open].end.filter(|_| source.text(open) == "(")?;
    let mut start = open;
    while let Some(last) = start.checked_sub(1) {
        let token = &source.tokens[last];
        let follows_dot = [".", "?."].contains(&source.text(start));
        let takes_value = follows_dot || ["(", "["].contains(&source.text(start));
        start = match token.text {
            "." | "?." | "#" => last,
            ")" | "]" if takes_value => token.parent?,
            _ if takes_value && source.is_name(last) => last,
            _ if follows_dot && token.kind == Kind::Text => last,
            _ => break,
        };
    }
    let is_definition = ["{", "=>"].contains(&source.text(close + 1));
    (start < open && !is_definition).then_some(Call { start, open })
}

/// The text of a callee on one line, without the arguments of the calls within it.
fn callee(source: &Source, Call { start, open }: Call) -> String {
    let (mut text, mut place) = (String::new(), start);
    while place < open {
        text += source.text(place);
        place = match source.tokens[place].end {
            Some(end) if end > place + 1 && (source.text(place) == "(" || end > place + 4) => {
                text += "…";
                end
            }
            _ => place + 1,
        };
    }
    let cut = text.ceil_char_boundary(text.len().saturating_sub(CALLEE_MAX));
    if cut > 0 { format!("…{}", &text[cut..]) } else { text }
}

fn is_function(source: &Source, callee: &str) -> bool {
    let member = callee.strip_prefix("node.disk.").or(callee.strip_prefix("node."));
    let is_declared =
        |place: usize| source.text(place) == callee && source.before(place) == "function";
    FUNCTIONS.contains(&callee)
        || member.is_some_and(|name| name != "disk" && name.chars().all(char::is_alphabetic))
        || (0..source.tokens.len()).any(is_declared)
}
