//! Recognizes the usual forms of TypeScript.

use super::Slip;
use super::tokens::{Kind, Source};

const NOT_JAVASCRIPT: &str = "is TypeScript, but nodes run plain JavaScript";
const DECLARATIONS: [&str; 6] = ["interface", "enum", "type", "namespace", "declare", "abstract"];
const MODIFIERS: [&str; 5] = ["private", "public", "protected", "readonly", "override"];
const OPERATORS: [&str; 3] = ["as", "satisfies", "implements"];
const TYPES: [&str; 6] = ["string", "number", "boolean", "any", "unknown", "object"];
/// Some checks read the whole line for each of its tokens.
const TOKENS_MAX: usize = 500;

/// Looks for a form in the line at which the interpreter has given up.
pub fn syntax(source: &Source, line: u32) -> Option<Slip> {
    let mut has_condition = false;
    for place in source.in_line(line).take(TOKENS_MAX) {
        has_condition |= source.text(place) == "?" && source.text(place + 1) != ":";
        let form = match source.text(place) {
            ":" if !has_condition && is_annotation(source, place) => "a type after `:`".to_string(),
            "<" if is_generic(source, place) => "a type in `<…>`".to_string(),
            "!" if is_assertion(source, place) => "a `!` after a value".to_string(),
            word if is_keyword(source, place) => format!("`{word}`"),
            _ => continue,
        };
        let message = format!("{form} {NOT_JAVASCRIPT}");
        return Some(Slip { from_line: line, at: source.tokens[place].at, message });
    }
    None
}

/// JavaScript reads `new Set<string>(ids)` as two comparisons, and misses a variable when it runs them.
pub fn as_value(source: &Source, line: u32, message: &str) -> Option<String> {
    let name = message.strip_prefix("ReferenceError: ")?.strip_suffix(" is not defined")?;
    let is_type = |place: usize| {
        source.text(place) == "<" && source.text(place + 1) == name && is_generic(source, place)
    };
    source.in_line(line).any(is_type).then(|| format!("{message}; `<{name}>` {NOT_JAVASCRIPT}"))
}

fn is_keyword(source: &Source, place: usize) -> bool {
    let (word, next) = (source.text(place), source.text(place + 1));
    let is_in_line = |other: usize| {
        source.tokens.get(other).map(|it| it.line) == Some(source.tokens[place].line)
    };
    let precedes_word = is_in_line(place + 1) && source.tokens[place + 1].kind == Kind::Word;
    if source.before(place) == "." {
        return false;
    }
    if OPERATORS.contains(&word) {
        return ends_value(source, place) && (precedes_word || ["{", "["].contains(&next));
    }
    let is_declared = ["=", "<"].contains(&source.text(place + 2));
    (DECLARATIONS.contains(&word) || MODIFIERS.contains(&word))
        && precedes_word
        && !["in", "of", "instanceof"].contains(&next)
        && (word != "type" || is_declared)
}

/// Returns true for the colon after a variable, a parameter, a list of parameters, or a field of a class.
fn is_annotation(source: &Source, colon: usize) -> bool {
    let Some(last) = colon.checked_sub(1) else { return false };
    let token = &source.tokens[last];
    let first = token.parent.filter(|_| token.kind == Kind::Close).unwrap_or(last);
    if ["?", "!"].contains(&token.text) || ["let", "const", "var"].contains(&source.before(first)) {
        return true;
    }
    if token.text == ")" {
        let rest = source.in_line(token.line).filter(|it| *it > colon);
        let is_case = source.in_line(token.line).any(|it| source.text(it) == "case");
        return !is_case && { rest }.any(|it| ["{", "=>"].contains(&source.text(it)));
    }
    let Some(parent) = source.tokens[colon].parent else { return false };
    match source.text(parent) {
        "(" => source.tokens[parent]
            .end
            .is_some_and(|it| ["=>", "{", ":"].contains(&source.text(it + 1))),
        "{" => (parent.saturating_sub(4)..parent).any(|it| source.text(it) == "class"),
        _ => false,
    }
}

/// Returns true for `<` before a list of types, and `>(` or `> {` behind it.
fn is_generic(source: &Source, place: usize) -> bool {
    let first = source.text(place + 1);
    if !TYPES.contains(&first) && !first.starts_with(char::is_uppercase) {
        return false;
    }
    let is_of_type = |it: &usize| {
        source.is_name(*it) || ["<", ">", ",", "|", "[", "]"].contains(&source.text(*it))
    };
    let last = (place + 1..place + 40).take_while(is_of_type).last().unwrap_or(place);
    source.text(last) == ">" && ["(", "{", ";"].contains(&source.text(last + 1))
}

fn is_assertion(source: &Source, place: usize) -> bool {
    ends_value(source, place)
        && [".", ")", "]", ";", ",", "[", "}"].contains(&source.text(place + 1))
}

/// Returns true if a value ends before that token, in the same line.
fn ends_value(source: &Source, place: usize) -> bool {
    let Some(last) = place.checked_sub(1) else { return false };
    let token = &source.tokens[last];
    token.line == source.tokens[place].line
        && (source.is_name(last) || [Kind::Close, Kind::Text].contains(&token.kind))
}
