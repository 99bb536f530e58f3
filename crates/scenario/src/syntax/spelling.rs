//! Gives the words of the language their usual spelling: `At 500 MS` becomes `at 500ms`.
//!
//! A line begins with words of the language and may end with the user's own: keys, values and the
//! arguments of commands. Those stay as they are, and so does quoted text. Every token keeps its
//! position in the line as it was written.

use super::token::Token;

/// The units of times and shares.
const UNITS: [&str; 7] = ["s", "ms", "us", "µs", "μs", "ppm", "%"];

/// The units of rates, factors and bandwidths.
const LOAD_UNITS: [&str; 7] = ["/s", "x", "×", "b/s", "kb/s", "mb/s", "gb/s"];

/// The first words of actions, apart from a client's name.
pub const VERBS: &[&str] = &[
    "crash",
    "restart",
    "pause",
    "resume",
    "partition",
    "isolate",
    "cut",
    "hold",
    "release",
    "heal",
    "link",
    "network",
    "drop",
    "duplicate",
    "delay",
    "deliver",
    "fire",
    "clock",
    "start",
    "wipe",
    "slow",
    "serve",
    "bandwidth",
    "load",
];

/// The actions that may name a kind of message.
const OF_MESSAGES: [&str; 4] = ["drop", "duplicate", "delay", "deliver"];

const COMPARISONS: [&str; 6] = ["=", "!=", "<", "<=", ">", ">="];

/// What the next word of a line can be.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Next {
    /// The first word of a line, or of an action.
    Start,
    /// The first word of a line of a design.
    DesignStart,
    /// A name or a setting of a design, like all that follow.
    Design,
    /// The time after `at`.
    Time,
    /// The node after `given`.
    Given,
    /// The name after `region`, which keeps its capitals.
    Region,
    /// The name of an operation or of a given state.
    Operation,
    /// A word of an action on messages.
    Message,
    /// A word of an expectation.
    Fact,
    /// A word of the language, like all that follow.
    Language,
    /// A word of the user, like all that follow.
    Own,
}

/// Respells the tokens of a line.
pub fn respell(tokens: Vec<Token<'_>>) -> Vec<Token<'_>> {
    walk(tokens, Next::Start).0
}

/// Respells the tokens of a line of a design, in which all but the first words keep their capitals.
pub fn respell_design(tokens: Vec<Token<'_>>) -> Vec<Token<'_>> {
    walk(tokens, Next::DesignStart).0
}

/// Returns true if a further word at the end of the line would be the user's own.
pub fn ends_in_own_words(tokens: Vec<Token<'_>>) -> bool {
    walk(tokens, Next::Start).1 == Next::Own
}

fn walk(tokens: Vec<Token<'_>>, mut next: Next) -> (Vec<Token<'_>>, Next) {
    let mut done: Vec<Token<'_>> = Vec::with_capacity(tokens.len());
    for mut token in tokens {
        // `given n1 Alice=10` sets a key.
        if next == Next::Operation && token.text.contains('=') {
            next = Next::Own;
        }
        if token.quoted || next == Next::Own {
            done.push(token);
            continue;
        }

        // Kinds of message have capitals. The parser compares them without regard to case.
        let is_kind = next == Next::Message
            && matches!(&done[..], [.., arrow, _] if arrow.text == ">")
            && token.text.starts_with(|first: char| first.is_ascii_alphabetic());
        if !is_kind
            && !matches!(next, Next::Region | Next::Design)
            && token.text.contains(|letter: char| letter.is_ascii_uppercase())
        {
            token.text.to_mut().make_ascii_lowercase();
        }

        match done.last_mut() {
            Some(last) if !last.quoted && continues(&last.text, &token.text, next) => {
                last.text.to_mut().push_str(&token.text);
                last.length = token.column + token.length - last.column;
            }
            _ => {
                next = after(next, &token.text);
                done.push(token);
            }
        }
    }
    (done, next)
}

fn after(now: Next, word: &str) -> Next {
    match (now, word) {
        (Next::Start, "first" | "second") | (Next::Time, _) => Next::Start,
        (Next::DesignStart, "first" | "second") => now,
        (Next::DesignStart, _) => Next::Design,
        (Next::Start, "at") => Next::Time,
        (Next::Start, "given") => Next::Given,
        (Next::Start, "region") => Next::Region,
        (Next::Region, _) | (Next::Start, "between") => Next::Language,
        (Next::Start, "expect") => Next::Fact,
        (Next::Start, "from") => Next::Message,
        (Next::Start, _) if OF_MESSAGES.contains(&word) => Next::Message,
        (Next::Start, _) if has_no_operation(word) => Next::Language,
        (Next::Start | Next::Given, _) => Next::Operation,
        (Next::Operation, _) | (Next::Fact, "key" | "shows") => Next::Own,
        (Next::Fact, _) if COMPARISONS.contains(&word) => Next::Own,
        _ => now,
    }
}

/// Returns true if every unquoted word after this first one belongs to the language.
fn has_no_operation(word: &str) -> bool {
    const HEAD: [&str; 9] =
        ["beside", "group", "seed", "clients", "stage", "poster", "flaw", "say", "until"];
    HEAD.contains(&word) || VERBS.contains(&word) || interleave_catalog::listing(word).is_some()
}

/// Returns true if only a space separates two parts of one word: `500 ms`, `5ms .. 20ms`,
/// `nodes = 3`.
fn continues(last: &str, word: &str, next: Next) -> bool {
    let unit = word.split(['.', '+', ')', '/']).next().unwrap_or_default();
    if UNITS.contains(&unit) {
        // The digit of `n1` is not a number.
        let before = last.trim_end_matches(|letter: char| letter.is_ascii_digit());
        return before.len() < last.len() && !before.ends_with(char::is_alphabetic);
    }
    if next == Next::Language && LOAD_UNITS.contains(&word) {
        return last.bytes().all(|byte| byte.is_ascii_digit() || b".,".contains(&byte));
    }
    let in_setting = last.contains('=') || word.starts_with('=');
    let joins = |sign: &&str| last.ends_with(sign) || word.starts_with(sign);
    matches!(next, Next::Language | Next::Design)
        && in_setting
        && ["=", "..", "+"].iter().any(joins)
}
