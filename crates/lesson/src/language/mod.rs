//! The language of a lesson or a course: its tag, its direction, and its words for the frame.

pub mod words;

use serde::{Deserialize, Serialize};

use self::words::Word;
use interleave_scenario::diagnostic::{nearest, quote, words_of};

/// The language of the frame's own words, and of a file that names none.
pub const ENGLISH: &str = "en";

/// The languages whose usual script runs from right to left, and those scripts.
const RIGHT_TO_LEFT: [&str; 12] =
    ["ar", "arc", "ckb", "dv", "fa", "he", "ks", "ps", "sd", "ug", "ur", "yi"];
const RIGHT_TO_LEFT_SCRIPTS: [&str; 7] = ["adlm", "arab", "hebr", "nkoo", "rohg", "syrc", "thaa"];

/// The marks around a text that has its own direction (Unicode Standard Annex 9).
const ISOLATE: [&str; 2] = ["\u{2068}", "\u{2069}"];

/// What a file says about its language. The default is English.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Language {
    /// Empty if the file names none.
    tag: String,
    words: Vec<Translation>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct Translation {
    english: String,
    text: String,
    /// The tag of the course that it comes from. Empty for the file's own.
    tag: String,
}

impl Language {
    /// Its tag of BCP 47: `de`, `pt-BR`.
    pub fn tag(&self) -> &str {
        if self.tag.is_empty() { ENGLISH } else { &self.tag }
    }

    /// The direction of its text, as HTML names it.
    pub fn direction(&self) -> &'static str {
        direction(self.tag())
    }

    /// Takes the value of `lang:`.
    pub fn set_tag(&mut self, tag: &str) -> Result<(), String> {
        let written = tag.trim().replace('_', "-");
        let mut parts = written.split('-');
        let is_language = |part: &str| {
            (2..=3).contains(&part.len()) && part.bytes().all(|it| it.is_ascii_alphabetic())
        };
        let is_detail = |part: &str| {
            (1..=8).contains(&part.len()) && part.bytes().all(|it| it.is_ascii_alphanumeric())
        };
        if !(parts.next().is_some_and(is_language) && parts.all(is_detail)) {
            let tag = quote(tag);
            return Err(format!("{tag} is no language tag; expected one like `de` or `pt-BR`"));
        }
        self.tag = written;
        Ok(())
    }

    /// Takes a line of a `words` block: `Next = Weiter`. An empty line or a comment says nothing.
    pub fn translate(&mut self, line: &str) -> Result<(), String> {
        let line = line.trim();
        if line.is_empty() || line.starts_with('#') {
            return Ok(());
        }
        let parts = line.split_once('=').map(|(english, text)| (english.trim(), text.trim()));
        let (english, text) = parts
            .filter(|(_, text)| !text.is_empty())
            .ok_or("expected the English words, `=` and their translation: `Next = Weiter`")?;
        let Word(english) = find(english)?;
        if let Some(name) = names(english).find(|name| !text.contains(name)) {
            return Err(format!("the translation needs {}, which stands for a value", quote(name)));
        }
        if let Some(name) = names(text).find(|name| !english.contains(name)) {
            return Err(format!("{} has no value {}", quote(english), quote(name)));
        }
        if self.words.iter().any(|known| known.english == english) {
            return Err(format!("{} is translated twice", quote(english)));
        }
        if text != english {
            let (english, text) = (english.to_string(), text.to_string());
            self.words.push(Translation { english, text, tag: String::new() });
        }
        Ok(())
    }

    /// Takes from a course what a lesson's own file does not say.
    pub(super) fn inherit(&mut self, course: &Language) {
        if self.tag.is_empty() {
            self.tag.clone_from(&course.tag);
        }
        // The first translation of a word counts.
        let tag = course.tag();
        let inherited = course.words.iter().map(|it| Translation { tag: tag.into(), ..it.clone() });
        self.words.extend(inherited);
    }

    /// Returns a word in this language if it is translated, or else in English.
    pub fn say(&self, word: Word) -> &str {
        self.translation(word).map_or(word.0, |it| &it.text)
    }

    /// Like [`Language::say`], with values in the order in which the English text names them.
    pub fn fill(&self, word: Word, values: &[&str]) -> String {
        let is_mixed = self.direction() == "rtl" || direction(self.tag_of(word)) == "rtl";
        let [open, close] = if is_mixed { ISOLATE } else { ["", ""] };
        let (mut rest, mut filled) = (self.say(word), String::new());
        while let Some(name) = names(rest).next() {
            let (before, after) = rest.split_once(name).unwrap_or_default();
            let value = names(word.0).zip(values).find(|(known, _)| *known == name);
            filled.extend([before, open, value.map_or(name, |(_, value)| value), close]);
            rest = after;
        }
        filled + rest
    }

    /// The tag of the language in which [`Language::say`] returns a word.
    pub fn tag_of(&self, word: Word) -> &str {
        match self.translation(word) {
            Some(translation) if translation.tag.is_empty() => self.tag(),
            Some(translation) => &translation.tag,
            None => ENGLISH,
        }
    }

    /// Returns a plain text in which each id, such as `c1`, keeps its place among words that run from
    /// right to left. Two ids in a row would otherwise change places.
    pub fn with_ids_isolated(&self, text: &str) -> String {
        if self.direction() == "ltr" {
            return text.to_string();
        }
        let mut isolated = String::new();
        for piece in text.split_inclusive(|it: char| !it.is_ascii_alphanumeric()) {
            let word = piece.trim_end_matches(|it: char| !it.is_ascii_alphanumeric());
            let is_id = word.starts_with(|it: char| it.is_ascii_alphabetic())
                && word.ends_with(|it: char| it.is_ascii_digit());
            let [open, close] = if is_id { ISOLATE } else { ["", ""] };
            isolated.extend([open, word, close, &piece[word.len()..]]);
        }
        isolated
    }

    /// Names buttons that are pressed one after the other.
    pub fn sequence(&self, buttons: &[String]) -> String {
        let quoted = buttons.iter().map(|button| self.fill(words::QUOTED, &[button]));
        quoted
            .reduce(|first, second| self.fill(words::THEN, &[&first, &second]))
            .unwrap_or_default()
    }

    fn translation(&self, word: Word) -> Option<&Translation> {
        self.words.iter().find(|known| known.english == word.0)
    }
}

/// Returns a `words` block with every word, for an author to change: in German for that language, and
/// otherwise with the English words on both sides.
pub fn template(tag: &str) -> String {
    match tag.split(['-', '_']).next().is_some_and(|language| language.eq_ignore_ascii_case("de")) {
        true => include_str!("de.txt").to_string(),
        false => words::ALL.iter().flat_map(|word| [word.0, " = ", word.0, "\n"]).collect(),
    }
}

/// The direction of a language, as HTML names it. A script in the tag decides: `az-Arab`.
pub fn direction(tag: &str) -> &'static str {
    let tag = tag.to_ascii_lowercase();
    let mut parts = tag.split('-');
    let language = parts.next().unwrap_or_default();
    let is_right_to_left = match parts.next().filter(|script| script.len() == 4) {
        Some(script) => RIGHT_TO_LEFT_SCRIPTS.contains(&script),
        None => RIGHT_TO_LEFT.contains(&language),
    };
    if is_right_to_left { "rtl" } else { "ltr" }
}

/// Finds a word by its English text, whatever its capitals and punctuation are.
fn find(english: &str) -> Result<Word, String> {
    let letters = |text: &str| -> String {
        text.chars().filter(|it| it.is_alphanumeric()).map(|it| it.to_ascii_lowercase()).collect()
    };
    let wanted = letters(english);
    words::ALL.iter().copied().find(|word| letters(word.0) == wanted).ok_or_else(|| {
        let advice = match nearest(english, &words_of(words::ALL, |word| word.0)) {
            Some(word) => format!("did you mean `{word}`?"),
            None => "the manual lists them under “Another language”".to_string(),
        };
        format!("{} is not among the words of a lesson's frame; {advice}", quote(english))
    })
}

/// The names of values in a text, with their braces.
fn names(text: &str) -> impl Iterator<Item = &str> {
    text.split_inclusive('}').filter_map(|piece| {
        let name = &piece[piece.rfind('{')?..];
        name.ends_with('}').then_some(name)
    })
}
