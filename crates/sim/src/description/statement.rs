//! Statements that people type into the consoles of a server: `Alice> COMMIT;`.
//!
//! A statement is a command, or a `given` entry, with a single word: its whole line. No other word of
//! a command has a space.

use super::action::{Action, Target};
use super::setup::Setup;
use interleave_model::types::NodeId;

/// The console whose statements run before the start.
pub const SETUP: &str = "setup";

/// Finds the first wrong one among the statements of a setup and a further one.
pub type Check = fn(&Setup, Option<&str>) -> Option<Mistake>;

#[derive(Debug)]
pub struct Mistake {
    /// An index into the `given` entries, followed by the script.
    pub place: usize,
    /// The number of characters before it in its line.
    pub offset: u32,
    pub message: String,
}

/// Splits a line into the name of its console and the rest, which begins with a space.
pub fn split(line: &str) -> Option<(&str, &str)> {
    let (name, rest) = line.split_at(line.find(|it: char| !it.is_alphanumeric() && it != '_')?);
    Some((name, rest.strip_prefix('>')?))
        .filter(|it| !name.is_empty() && it.1.starts_with(char::is_whitespace))
}

/// Returns the length of the statement that begins a list of actions, up to its `;`, or 0 if another
/// action comes first.
pub fn length(list: &str) -> usize {
    if split(list.trim_start()).is_none() {
        return 0;
    }
    // Only MySQL escapes a quote with a backslash, so the quotes decide between both readings.
    let (end, is_sound) = first_semicolon(list, true);
    if is_sound { end } else { first_semicolon(list, false).0 }
}

/// Returns the place of the first `;` outside quotes, or the end, and whether all quotes are closed
/// at the end of a word.
fn first_semicolon(text: &str, has_escapes: bool) -> (usize, bool) {
    let is_letter =
        |place: usize| text.as_bytes().get(place).is_some_and(u8::is_ascii_alphanumeric);
    let (mut end, mut quote, mut is_sound) = (text.len(), None, true);
    let mut bytes = text.bytes().enumerate();
    while let Some((place, byte)) = bytes.next() {
        match (quote, byte) {
            // Both readings agree up to here, so the later actions do not matter.
            (None, b';') if place < end && !text[..place].contains('\\') => return (place, true),
            (None, b';') => end = end.min(place),
            // An apostrophe in a later label.
            (None, b'\'') if place > end && text[..place].ends_with(char::is_alphanumeric) => {}
            (None, b'\'' | b'"' | b'`') => quote = Some(byte),
            (Some(_), b'\\') if has_escapes => _ = bytes.next(),
            (Some(open), _) if open == byte => {
                is_sound &= !is_letter(place + 1);
                quote = None;
            }
            _ => {}
        }
    }
    (end, is_sound && quote.is_none())
}

pub fn is_setup(console: &str) -> bool {
    console.eq_ignore_ascii_case(SETUP)
}

/// Returns the line, if these are the words of a statement.
pub fn in_words(words: &[String]) -> Option<&str> {
    let [line] = words else { return None };
    split(line).map(|_| line.as_str())
}

pub fn in_action(action: &Action) -> Option<&str> {
    let Action::Command { words, .. } = action else { return None };
    in_words(words)
}

pub fn action(line: String) -> Action {
    Action::Command { target: Target::Node(NodeId(0)), words: vec![line] }
}
