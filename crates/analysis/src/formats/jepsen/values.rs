//! The values of a recording. Each scalar is stored once, and threads can share them all.

use std::rc::Rc;

use rustc_hash::FxHashMap;

use super::syntax::{Sort, Value};

/// A scalar, by its number in [`Words`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Word(u32);

/// A field of an event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Datum {
    /// The event does not have the field.
    Missing,
    Nil,
    Word(Word),
    List(Box<[Datum]>),
    Map(Box<[(Datum, Datum)]>),
}

impl Datum {
    /// The scalar, unless it is nil.
    pub fn word(&self) -> Option<Word> {
        match self {
            Datum::Word(word) => Some(*word),
            _ => None,
        }
    }

    /// The value as a register holds it: a word or nothing. `None` for all other values.
    pub fn scalar(&self) -> Option<Option<Word>> {
        matches!(self, Datum::Nil | Datum::Word(_)).then(|| self.word())
    }

    /// The entries of a map.
    pub fn map(&self) -> Option<&[(Datum, Datum)]> {
        match self {
            Datum::Map(entries) => Some(entries),
            _ => None,
        }
    }

    /// The elements of a list.
    pub fn list(&self) -> Option<&[Datum]> {
        match self {
            Datum::List(list) => Some(list),
            _ => None,
        }
    }
}

/// All scalars of a recording.
#[derive(Debug, Default)]
pub(super) struct Words {
    words: Vec<(Sort, Box<str>)>,
    /// The words with the same letters, one for each [`Sort`].
    by_letters: FxHashMap<Box<str>, [Option<Word>; 3]>,
}

impl Words {
    /// Returns a word, and adds it if it is new.
    pub fn add(&mut self, sort: Sort, letters: &str) -> Word {
        if let Some(word) = self.by_letters.get(letters).and_then(|sorts| sorts[sort as usize]) {
            return word;
        }
        let word = Word(self.words.len() as u32);
        self.words.push((sort, letters.into()));
        self.by_letters.entry(letters.into()).or_default()[sort as usize] = Some(word);
        word
    }

    /// Stores a value.
    pub fn datum(&mut self, value: &Value<'_>) -> Datum {
        match value {
            Value::Nil => Datum::Nil,
            Value::Word(sort, letters) => Datum::Word(self.add(*sort, letters)),
            Value::List(items) => Datum::List(items.iter().map(|item| self.datum(item)).collect()),
            Value::Map(all) => {
                Datum::Map(all.iter().map(|(key, it)| (self.datum(key), self.datum(it))).collect())
            }
        }
    }

    /// The letters of a word, without quotes or a colon.
    pub fn letters(&self, word: Word) -> &str {
        &self.words[word.0 as usize].1
    }

    /// A value as a whole number, if it is one.
    pub fn integer(&self, datum: &Datum) -> Option<i64> {
        let (sort, letters) = &self.words[datum.word()?.0 as usize];
        letters.parse().ok().filter(|_| *sort == Sort::Plain)
    }

    /// Writes a value in EDN, so that equal values and no others have the same text.
    pub fn print(&self, datum: &Datum) -> String {
        match datum {
            Datum::Missing | Datum::Nil => "nil".to_string(),
            Datum::Word(word) => match &self.words[word.0 as usize] {
                (Sort::Plain, letters) => letters.to_string(),
                (Sort::Keyword, letters) => format!(":{letters}"),
                (Sort::Text, letters) => format!("{letters:?}"),
            },
            Datum::List(items) => {
                format!("[{}]", Vec::from_iter(items.iter().map(|it| self.print(it))).join(" "))
            }
            Datum::Map(entries) => {
                let print = |(key, it): &(_, _)| format!("{} {}", self.print(key), self.print(it));
                let mut entries = Vec::from_iter(entries.iter().map(print));
                entries.sort_unstable();
                format!("{{{}}}", entries.join(", "))
            }
        }
    }

    /// Returns true if [`Words::spell`] writes some word like this.
    pub fn has_spelling(&self, text: &str) -> bool {
        let namesakes = self.by_letters.get(text.trim_matches(['"', ':'])).into_iter().flatten();
        namesakes.flatten().any(|word| self.spell(*word) == text)
    }

    /// Writes a word so that it differs from all others: with its quotes or its colon only if
    /// another word, or nil, could be written the same.
    pub fn spell(&self, word: Word) -> String {
        let (sort, letters) = &self.words[word.0 as usize];
        let namesakes = self.by_letters[letters].iter().flatten().count();
        let is_nil = matches!(&**letters, "nil" | "absent");
        let is_unique = namesakes == 1 && !letters.starts_with(['"', ':']) && !is_nil;
        match sort {
            Sort::Keyword if !is_unique => format!(":{letters}"),
            Sort::Text if !is_unique => format!("{letters:?}"),
            _ => letters.to_string(),
        }
    }
}

/// Turns words into the texts that the checkers compare, each of them once.
pub(super) struct Speller<'a> {
    words: &'a Words,
    spelled: FxHashMap<Word, Rc<str>>,
}

impl<'a> Speller<'a> {
    /// Starts without any text.
    pub fn new(words: &'a Words) -> Speller<'a> {
        Speller { words, spelled: FxHashMap::default() }
    }

    /// Returns [`Words::spell`] of a word.
    pub fn spell(&mut self, word: Word) -> Rc<str> {
        self.spelled.entry(word).or_insert_with(|| self.words.spell(word).into()).clone()
    }

    /// Returns [`Words::letters`] of a word.
    pub fn letters(&self, word: Word) -> &'a str {
        self.words.letters(word)
    }
}
