//! The lines of a design as words, and what can be wrong with them.

/// A line of a design, without `first` or `second`.
#[derive(Clone, Debug)]
pub struct Line {
    /// Its number in the text.
    pub number: u32,
    /// Its words with their capitals. The first is a keyword, in small letters.
    pub words: Vec<String>,
}

/// An error in a line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Problem {
    /// The number of the line.
    pub line: u32,
    /// The index of the wrong word, or the number of words if one is missing.
    pub word: usize,
    /// How many characters at the start of that word are right.
    pub skip: usize,
    /// What is wrong, in a clause.
    pub message: String,
    /// The expected input. If it is empty, the `known` words are expected.
    pub expected: String,
    /// The words that are allowed there.
    pub known: Vec<String>,
}

impl Problem {
    pub(super) fn new(line: u32, word: usize, message: impl Into<String>) -> Problem {
        let (expected, known) = Default::default();
        Problem { line, word, skip: 0, message: message.into(), expected, known }
    }

    pub(super) fn expected(self, expected: impl Into<String>) -> Problem {
        Problem { expected: expected.into(), ..self }
    }

    pub(super) fn offering<T: ToString>(self, known: impl IntoIterator<Item = T>) -> Problem {
        Problem { known: known.into_iter().map(|word| word.to_string()).collect(), ..self }
    }
}

impl Line {
    /// The word at a place, or the problem that it is missing.
    pub(super) fn word(&self, place: usize, expected: &str) -> Result<&str, Problem> {
        let missing = || self.problem(place, "something is missing here").expected(expected);
        self.words.get(place).map(String::as_str).ok_or_else(missing)
    }

    pub(super) fn problem(&self, word: usize, message: impl Into<String>) -> Problem {
        Problem::new(self.number, word, message)
    }
}
