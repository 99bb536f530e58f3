//! Lines of the form `key: value`, as the front matter and the blocks have them.

use crate::problem::Problem;
use interleave_scenario::diagnostic::{nearest, quote};
use interleave_scenario::lex::{is_hidden, is_zero_width, lex};
use interleave_scenario::limits::MAX_DIAGNOSTICS;

/// The keys of which every line counts. Of another key, only the last line does.
const REPEATED: [&str; 17] = [
    "shared",
    "beat",
    "show",
    "hide",
    "fact",
    "choice",
    "why not",
    "and",
    "fails when",
    "without",
    "may change",
    "may add",
    "try",
    "tap",
    "wrong",
    "hint",
    "solution",
];

/// A line `key: value`.
pub struct Entry {
    pub line: usize,
    /// The known key, as the manual spells it.
    pub key: &'static str,
    pub value: String,
}

impl Entry {
    /// The value as the words of a scenario: without quotes, odd spaces and a comment.
    pub fn words(&self) -> String {
        let tokens = lex(&self.value).tokens;
        tokens.iter().map(|token| &*token.text).collect::<Vec<_>>().join(" ")
    }
}

/// The entries of a block.
pub struct Entries {
    pub all: Vec<Entry>,
    /// False if a line is left out because of an error.
    pub are_complete: bool,
}

/// Reads a block whose first line is `first`. An indented line continues the value above it.
///
/// A misspelt key is an error, and then stands for the nearest of the `known` ones. So it causes no
/// second error.
pub fn entries(
    block: &str,
    first: usize,
    known: &[&'static str],
    problems: &mut Vec<Problem>,
) -> Entries {
    let (mut all, mut are_complete) = (Vec::<Entry>::new(), true);
    let (mut indent_above, mut is_in_comment) = (usize::MAX, false);
    let most = problems.len() + MAX_DIAGNOSTICS;
    for (line, text) in (first..).zip(block.lines()) {
        let content = text.trim_start_matches(is_gap);
        if is_in_comment || content.starts_with("<!--") {
            let after = content.split_once("-->").map(|(_, after)| after.trim_matches(is_gap));
            is_in_comment = after.is_none();
            if after.is_some_and(|after| !after.is_empty()) {
                problems.push(Problem::error(line, "begin a new line after a comment"));
                are_complete = false;
            }
            continue;
        }
        if content.is_empty() || content.starts_with('#') {
            continue;
        }
        if problems.len() >= most {
            return Entries { all, are_complete: false };
        }

        let indent = text[..text.len() - content.len()].chars().count();
        let parts = split_key(content);
        let written = parts.as_ref().map_or("", |(key, _)| key);
        let exact = known.iter().copied().find(|key| *key == written);
        if let Some(above) = all.last_mut().filter(|_| exact.is_none())
            && (indent > indent_above
                || content.starts_with("- ") && matches!(above.key, "search" | "author"))
            && nearest(written, known).is_none()
        {
            above.value.extend([if above.value.is_empty() { "" } else { " " }, content.trim()]);
            continue;
        }

        indent_above = indent;
        if exact.is_none() {
            problems.push(Problem::error(
                line,
                match parts {
                    Some(_) => unknown(written, known),
                    None => {
                        "expected `key: value`; indent a line that continues the one above".into()
                    }
                },
            ));
        }
        match exact.or_else(|| meant(written, known)).zip(parts.as_ref()) {
            Some((key, (_, value))) => all.push(Entry { line, key, value: value.to_string() }),
            None => are_complete = false,
        }
    }
    if is_in_comment {
        problems.push(Problem::error(first - 1, "a comment in this block has no end: `-->`"));
        are_complete = false;
    }
    Entries { all: without_replaced(all, problems), are_complete }
}

/// Keeps the last line of each key that has only one value. Each beat has its own `play to`.
fn without_replaced(all: Vec<Entry>, advice: &mut Vec<Problem>) -> Vec<Entry> {
    let mut last: Vec<(&str, usize)> = Vec::new();
    let mut is_kept = |&Entry { line, key, .. }: &Entry| {
        if key == "beat" {
            last.retain(|(known, _)| *known != "play to");
        }
        let later = last.iter().find(|(known, _)| *known == key).map(|(_, line)| *line);
        match later {
            Some(later) => advice.push(replaced(line, key, later)),
            None if REPEATED.contains(&key) => {}
            None => last.push((key, line)),
        }
        later.is_none()
    };
    let mut kept: Vec<Entry> = all.into_iter().rev().filter(|entry| is_kept(entry)).collect();
    kept.reverse();
    kept
}

/// The advice on a line whose key a `later` one has again.
pub fn replaced(line: usize, key: &str, later: usize) -> Problem {
    Problem::advice(line, format!("this line is not used: line {later} has `{key}` again"))
}

/// Splits a line at its first colon, and respells the key: `Run_To` becomes `run to`.
pub fn split_key(line: &str) -> Option<(String, &str)> {
    let (key, value) = line.split_once([':', '：'])?;
    let words = key.split(|it: char| it.is_whitespace() || it == '_' || it == '-');
    let words = words.map(|word| word.replace(is_gap, "")).filter(|word| !word.is_empty());
    Some((words.collect::<Vec<_>>().join(" ").to_ascii_lowercase(), value.trim()))
}

/// Says that a word is none of the known ones, and names the nearest.
pub fn unknown(word: &str, known: &[&str]) -> String {
    let hint = hint(meant(word, known));
    format!("{} is not known here; expected {}{hint}", quote(word), known.join(", "))
}

/// The end of a message that suggests a word.
pub fn hint(word: Option<&str>) -> String {
    word.map(|word| format!("; did you mean {}?", quote(word))).unwrap_or_default()
}

/// Returns the known word that is nearest to this one, or else begins it: `lang` for `language`.
fn meant<'a>(word: &str, known: &[&'a str]) -> Option<&'a str> {
    let begins = |known: &&str| known.len() > 3 && word.starts_with(*known);
    nearest(word, known).or_else(|| known.iter().copied().find(begins))
}

/// Returns true for a space of any kind, and for a character that takes no room.
pub fn is_gap(letter: char) -> bool {
    letter.is_whitespace() || is_zero_width(letter) || is_hidden(letter)
}

/// Returns true for a line that begins a comment among entries. Two `#` begin a heading.
pub fn is_comment(line: &str) -> bool {
    let line = line.trim_start_matches(is_gap);
    line.starts_with("<!--") || (line.starts_with('#') && !line.starts_with("##"))
}
