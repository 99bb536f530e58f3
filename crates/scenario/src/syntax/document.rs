//! The text as a person wrote it: every line with its spaces, comments and order.
//!
//! [`Document::parse`] and `to_string` are inverse up to line ends (`\r\n` and `\r` become `\n`,
//! the last line ends with one, a byte order mark goes). [`Document::tidy`] is the normal spacing: one
//! space between words, two before a comment. What a person does to a run is written in with
//! [`Document::with_script`], which leaves everything else as it stands.

use std::fmt;

use super::lex::lex;

/// A text, line by line.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Document {
    lines: Vec<String>,
}

impl Document {
    /// Splits any text into lines. [`crate::parse`] checks whether it is a valid scenario.
    pub fn parse(text: &str) -> Document {
        let text = text.strip_prefix('\u{feff}').unwrap_or(text);
        let lines = text.split('\n').flat_map(|line| line.trim_end_matches('\r').split('\r'));
        let mut lines: Vec<String> = lines.map(str::to_string).collect();
        if lines.last().is_some_and(String::is_empty) {
            lines.pop();
        }
        Document { lines }
    }

    /// A document of these lines.
    pub(crate) fn from_lines(lines: Vec<String>) -> Document {
        Document { lines }
    }

    /// The lines without their ends.
    pub fn lines(&self) -> &[String] {
        &self.lines
    }

    /// The same document in normal spacing. Words, comments, blank lines and order stay.
    pub fn tidy(&self) -> Document {
        Document { lines: self.lines.iter().map(|line| tidy_line(line)).collect() }
    }
}

impl fmt::Display for Document {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for line in &self.lines {
            writeln!(f, "{line}")?;
        }
        Ok(())
    }
}

fn tidy_line(line: &str) -> String {
    let lexed = lex(line);
    if lexed.fault.is_some() {
        return line.to_string();
    }
    let letters: Vec<char> = line.chars().collect();
    let words = lexed.tokens.iter().map(|token| {
        letters[token.column as usize - 1..][..token.length as usize].iter().collect::<String>()
    });
    let words = words.collect::<Vec<_>>().join(" ");
    match lexed.comment {
        Some(comment) if words.is_empty() => comment.to_string(),
        Some(comment) => format!("{words}  {comment}"),
        None => words,
    }
}
