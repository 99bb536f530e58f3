//! The front matter: lines `key: value` between two lines of `---`, with the quotes and lists of YAML.

use super::entries::{Entry, entries, is_gap};
use crate::problem::Problem;

/// The quotes that may enclose a value, as keyboards and word processors write them.
const QUOTES: [(char, char); 10] = [
    ('"', '"'),
    ('\'', '\''),
    ('“', '”'),
    ('”', '”'),
    ('„', '“'),
    ('„', '”'),
    ('‘', '’'),
    ('‚', '‘'),
    ('«', '»'),
    ('»', '«'),
];

/// A file, split after its front matter.
pub struct Front<'a> {
    /// The entries, without quotes around their values.
    pub entries: Vec<Entry>,
    /// The line of the first `---`.
    pub line: usize,
    /// The rest of the file.
    pub body: &'a str,
    /// The line at which that begins.
    pub body_line: usize,
}

impl<'a> Front<'a> {
    /// Splits a [tidy](super::tidy()) text. Returns `None` after an error that leaves no front matter.
    pub fn split(
        text: &'a str,
        known: &[&'static str],
        problems: &mut Vec<Problem>,
    ) -> Option<Front<'a>> {
        let mut end = 0;
        let mut lines = (1..).zip(text.split_inclusive('\n')).map(|(number, line)| {
            end += line.len();
            (number, line.trim_matches(is_gap), end - line.len()..end)
        });
        let opening = lines.find(|(_, line, _)| !line.is_empty());
        let Some((line, _, opening)) = opening.filter(|(_, line, _)| is_rule(line)) else {
            problems.push(Problem::error(1, "expected `---` and the front matter"));
            return None;
        };
        let closing = lines.find(|(_, line, _)| is_rule(line) || *line == "...");
        let Some((last, _, closing)) = closing else {
            problems.push(Problem::error(line, "the front matter has no end: `---`"));
            return None;
        };

        let mut entries = entries(&text[opening.end..closing.start], line + 1, known, problems).all;
        for entry in &mut entries {
            entry.value = scalar(&entry.value);
        }
        Some(Front { entries, line, body: &text[closing.end..], body_line: last + 1 })
    }
}

/// Returns true for `---`, also as the dash that a word processor makes of it.
#[doc(hidden)]
pub fn is_rule(line: &str) -> bool {
    line.chars().all(|it| matches!(it, '-' | '–' | '—')) && line.len() >= 3
}

/// Returns the items of `a, b`, of `[a, b]`, or of lines that begin with `-`.
pub fn list(value: &str) -> Vec<String> {
    let inner = value.strip_prefix('[').and_then(|rest| rest.strip_suffix(']')).unwrap_or(value);
    let items = match inner.strip_prefix("- ") {
        Some(rest) => rest.split(" - "),
        None => inner.split(","),
    };
    items.map(|item| scalar(item.trim())).collect()
}

/// Returns a value without the quotes around all of it, or the sign before a value of several lines.
#[doc(hidden)]
pub fn scalar(value: &str) -> String {
    let unquoted = QUOTES.iter().find_map(|&(opening, closing)| {
        let inner = value.strip_prefix(opening)?.strip_suffix(closing)?;
        let escaped = if closing == '\'' { "''".to_string() } else { format!("\\{closing}") };
        let is_one_text = !inner.replace(&escaped, "").contains(closing);
        is_one_text.then(|| inner.replace(&escaped, &closing.to_string()).trim().to_string())
    });
    let folded = [">- ", "|- ", "> ", "| "].iter().find_map(|sign| value.strip_prefix(sign));
    unquoted.unwrap_or_else(|| folded.unwrap_or(value).to_string())
}
