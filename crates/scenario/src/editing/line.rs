//! A line of a text, whose words can be changed without touching its spaces and its comment.

use crate::syntax::lex::{Token, as_written, lex};
use crate::syntax::units::read_time;
use crate::{Document, LANES};
use interleave_design::{KEYWORDS, Kind};
use interleave_model::types::Time;
pub(super) use interleave_sim::region::same_name as same;

/// A line with its words. They keep their capitals, and do not include `first` or `second`.
#[derive(Clone, Debug)]
pub(super) struct Line {
    text: String,
    /// The run that it belongs to, unless it applies to all.
    pub lane: Option<usize>,
    words: Vec<Token<'static>>,
}

impl Line {
    pub fn new(text: impl Into<String>) -> Line {
        let text = text.into();
        let mut words = words(&text);
        let first = words.first().filter(|word| !word.quoted);
        let lane = LANES.iter().position(|lane| first.is_some_and(|it| same(&it.text, lane)));
        words.drain(..usize::from(lane.is_some()));
        Line { text, lane, words }
    }

    pub fn text(&self) -> &str {
        &self.text
    }

    /// The number of its words.
    pub fn len(&self) -> usize {
        self.words.len()
    }

    /// Returns a word; empty if it is missing or a quoted text.
    pub fn word(&self, nth: usize) -> &str {
        self.words.get(nth).filter(|word| !word.quoted).map_or("", |word| &word.text)
    }

    /// Returns the index of the word that begins at a column.
    pub fn word_at(&self, column: u32) -> Option<usize> {
        self.words.iter().position(|word| word.column == column)
    }

    /// Its words with single spaces, as messages quote it.
    pub fn quote(&self) -> String {
        self.words.iter().map(|word| &*word.text).collect::<Vec<_>>().join(" ")
    }

    /// Returns true if it begins with one of these words.
    pub fn is(&self, keywords: &[&str]) -> bool {
        keywords.iter().any(|keyword| same(self.word(0), keyword))
    }

    /// The kind of the part that it declares.
    pub fn kind(&self) -> Option<Kind> {
        Kind::ALL.into_iter().find(|kind| self.is(&[kind.word()]))
    }

    pub fn applies_to(&self, lane: usize) -> bool {
        self.lane.is_none_or(|own| own == lane)
    }

    /// Returns the same line for one run, or for all.
    pub fn for_lane(&self, lane: Option<usize>) -> Line {
        let start = self.words.first().map_or(0, |word| word.column as usize - 1);
        let rest: String = self.text.chars().skip(start).collect();
        Line::new(lane.map_or(String::new(), |lane| format!("{} ", LANES[lane])) + &rest)
    }

    /// Its settings: the words with a `=`.
    pub fn settings(&self) -> impl Iterator<Item = (&str, &str)> {
        (0..self.len()).filter_map(|nth| self.word(nth).split_once('='))
    }

    pub fn get(&self, name: &str) -> Option<&str> {
        self.settings().find(|(own, _)| same(own, name)).map(|(_, value)| value)
    }

    /// Replaces or adds a setting, or removes it if there is no value.
    pub fn set(&mut self, name: &str, value: Option<&str>) {
        let is_it = |word: &str| word.split_once('=').is_some_and(|(own, _)| same(own, name));
        match ((0..self.len()).find(|nth| is_it(self.word(*nth))), value) {
            (Some(nth), Some(value)) => self.replace(nth, &format!("{name}={value}")),
            (Some(nth), None) => self.remove(nth),
            (None, Some(value)) => self.push(&format!("{name}={value}")),
            (None, None) => {}
        }
    }

    /// Adds a word after the last one.
    pub fn push(&mut self, word: &str) {
        let end = self.end_of(self.len() - 1);
        self.splice(end, end, &format!(" {word}"));
    }

    pub fn replace(&mut self, nth: usize, by: &str) {
        self.splice(self.words[nth].column, self.end_of(nth), by);
    }

    /// Removes a word other than the first, and the spaces before it.
    pub fn remove(&mut self, nth: usize) {
        self.splice(self.end_of(nth - 1), self.end_of(nth), "");
    }

    /// What is left if the line is removed: its comment.
    pub fn comment(&self) -> Option<Line> {
        lex(&self.text).comment.map(Line::new)
    }

    fn end_of(&self, nth: usize) -> u32 {
        self.words[nth].column + self.words[nth].length
    }

    /// Replaces the characters from one column up to another.
    fn splice(&mut self, from: u32, to: u32, by: &str) {
        let head = self.text.chars().take(from as usize - 1);
        let tail = self.text.chars().skip(to as usize - 1);
        *self = Line::new(head.chain(by.chars()).chain(tail).collect::<String>());
    }
}

pub(super) fn lines_of(document: &Document) -> Vec<Line> {
    document.lines().iter().map(Line::new).collect()
}

pub(super) fn document_of(lines: &[Line]) -> Document {
    Document::from_lines(lines.iter().map(|line| line.text.clone()).collect())
}

/// Turns the captions into comments, with the expectations under them that check their claims
/// before the `end`. Returns true if there were any.
pub(super) fn silence_captions(lines: &mut [Line], end: Time) -> bool {
    let (mut said_at, mut had_any) = (None, false);
    for line in lines {
        let is_claim = line.is(&["expect"]) && read_time(line.word(2)).ok() == said_at;
        if line.is(&["say"]) {
            said_at = read_time(line.word(1)).ok();
            had_any = true;
        } else if !is_claim || said_at.is_none_or(|at| at == end && is_goal(line)) {
            continue;
        }
        *line = Line::new(format!("# {}", line.text()));
    }
    had_any
}

fn is_goal(line: &Line) -> bool {
    line.word(3).starts_with("load.")
}

/// Splits a line as the parser does, but keeps the capitals of names.
fn words(line: &str) -> Vec<Token<'static>> {
    let usual = lex(line).tokens;
    let keyword = usual.iter().find(|word| !LANES.contains(&&*word.text));
    let is_design = keyword.is_some_and(|word| KEYWORDS.contains(&&*word.text));
    let letters: Vec<char> = line.chars().collect();
    let with_capitals = |word: Token<'_>| {
        let written =
            String::from_iter(&letters[word.column as usize - 1..][..word.length as usize]);
        let text = if same(&written, &word.text) { written } else { word.text.into_owned() };
        Token { text: text.into(), quoted: word.quoted, column: word.column, length: word.length }
    };
    let words = if is_design { as_written(line).tokens } else { usual };
    words.into_iter().map(with_capitals).collect()
}
