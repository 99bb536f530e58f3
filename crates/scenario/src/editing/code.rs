//! Replaces the code or the program in a scenario's text.

use crate::syntax::lex::{bare_or_quoted, code_line, lex};
use crate::syntax::program;
use crate::{Document, LANES};

impl Document {
    /// Returns which line of the code a line of the text is, if it is one. Both count from 1.
    pub fn line_of_code(&self, line: u32) -> Option<u32> {
        let is_code = |line: &&String| lex(line).code().is_some();
        let lines = self.lines().get(..line as usize)?;
        lines.last().filter(is_code).map(|_| lines.iter().filter(is_code).count() as u32)
    }

    /// Returns the text with a module in place of the one with the hash `old`.
    #[doc(hidden)]
    pub fn with_program(&self, old: &str, file: &str, hash: &str) -> Document {
        let replaced = |line: &String| {
            let lexed = lex(line);
            let mut words = Vec::from_iter(lexed.tokens.iter().map(|token| &*token.text));
            let place = program::place_in(&lexed).filter(|it| words.get(it + 2) == Some(&old))?;
            words[place + 1..place + 3].copy_from_slice(&[file, hash]);
            Some(Vec::from_iter(words.into_iter().map(bare_or_quoted)).join(" "))
        };
        let lines = self.lines().iter().map(|line| replaced(line).unwrap_or_else(|| line.clone()));
        Document::from_lines(lines.collect())
    }

    /// Returns the text with other code: for all its runs, or for one of two. The code stays where it
    /// was, and new code goes to the end.
    pub fn with_code(&self, code: &str, lane: Option<usize>) -> Document {
        let other = lane.map(|lane| LANES[usize::from(lane == 0)]);
        let (mut lines, mut place) = (Vec::new(), None);
        for line in self.lines() {
            let lexed = lex(line);
            let (code, is_shared) = (lexed.code(), lexed.tokens.len() == 1);
            let Some(code) = code.filter(|_| other != Some(&lexed.tokens[0].text)) else {
                lines.push(line.clone());
                continue;
            };
            place.get_or_insert(lines.len());
            if let Some(other) = other.filter(|_| is_shared) {
                lines.push(format!("{other} {}", code_line(code)));
            }
        }

        let prefix = lane.map_or(String::new(), |lane| format!("{} ", LANES[lane]));
        let (place, code) = (place.unwrap_or(lines.len()), Document::parse(code));
        lines.splice(place..place, code.lines().iter().map(|it| prefix.clone() + &code_line(it)));
        Document::from_lines(lines)
    }
}
