//! Problems for practice, each made from a kind, a level and a seed.
//!
//! A generator only sets the scene. It may work out the answer in order to reject a dull problem, but the
//! engine alone says what is right. Lessons and result links name a problem by those three values, so
//! the scenario and the question of a published kind never change: add a kind instead.

mod blank;
mod clocks;
mod dice;
mod paxos;
mod raft;
mod ring;
mod sql;

use std::fmt;

use serde::{Deserialize, Serialize};

pub use self::blank::{Blank, Form, Item};
use self::dice::Dice;
use interleave_model::types::Time;
use interleave_scenario::diagnostic::{nearest, quote, words_of};

/// The number of levels. The first is the easiest.
pub const LEVELS: u8 = 3;

/// A subject with its kinds of problem.
pub struct Subject {
    pub id: &'static str,
    pub title: &'static str,
    /// The id of its protocol.
    pub about: &'static str,
    pub kinds: &'static [Kind],
}

/// A kind of problem.
pub struct Kind {
    pub id: &'static str,
    pub title: &'static str,
    /// Returns `None` if the dice have given a dull problem.
    attempt: fn(&mut Dice, u8) -> Option<Problem>,
}

pub const SUBJECTS: &[Subject] = &[
    Subject { id: "raft", title: "Raft", about: "raft", kinds: raft::KINDS },
    Subject { id: "paxos", title: "Paxos", about: "paxos", kinds: paxos::KINDS },
    Subject { id: "clocks", title: "Logical clocks", about: "clocks", kinds: clocks::KINDS },
    Subject {
        id: "hashing",
        title: "Consistent hashing",
        about: "consistent_hashing",
        kinds: ring::KINDS,
    },
    Subject { id: "mvcc", title: "MVCC", about: "sql", kinds: sql::KINDS },
];

/// Every kind of every subject.
pub fn kinds() -> impl Iterator<Item = &'static Kind> {
    SUBJECTS.iter().flat_map(|subject| subject.kinds)
}

/// A question about a run.
#[derive(Clone, Debug, PartialEq)]
pub struct Problem {
    pub scenario: String,
    /// The things of the picture to show, to hide, and to hide until the answer.
    pub shown: &'static str,
    pub hidden: &'static str,
    pub withheld: &'static str,
    /// The question and the rule behind its answer, in the Markdown of lessons.
    pub question: String,
    pub why: String,
    /// The time at which the question is asked, and that up to which the run then plays.
    pub asked_at: Time,
    pub until: Time,
    pub blank: Blank,
    pub proof: Proof,
}

/// What is played after an answer.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Proof {
    /// The time from which the run plays.
    pub from: Time,
    /// For each item of the blank, the run that decides on it. Empty if one run decides on all.
    pub trials: Vec<Trial>,
}

/// The run that decides on one item.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Trial {
    /// Further lines of the scenario.
    pub lines: String,
    /// What happens in that run, in plain text.
    pub story: String,
}

/// The name of a problem: `raft-winners level 2 seed 17`.
#[derive(Clone, Copy)]
pub struct Recipe {
    pub kind: &'static Kind,
    pub level: u8,
    pub seed: u64,
}

impl Recipe {
    /// Reads a name. Without them, the level and the seed are 1.
    pub fn read(text: &str) -> Result<Recipe, String> {
        let text = text.to_ascii_lowercase();
        let mut words = text.split([' ', ',', '=']).filter(|word| !word.is_empty());
        let id = words.next().unwrap_or_default();
        let kind = kinds().find(|kind| kind.id == id).ok_or_else(|| unknown(id))?;
        let mut recipe = Recipe { kind, level: 1, seed: 1 };
        while let Some(word) = words.next() {
            let value = words.next().unwrap_or_default();
            match word {
                "level" => {
                    let level = value.parse().ok().filter(|level| (1..=LEVELS).contains(level));
                    recipe.level = level.ok_or(format!("`level` needs 1 to {LEVELS}"))?;
                }
                "seed" => recipe.seed = value.parse().map_err(|_| "`seed` needs a whole number")?,
                _ => return Err(format!("expected `level` or `seed`, found {}", quote(word))),
            }
        }
        Ok(recipe)
    }

    pub fn problem(self) -> Problem {
        let mut dice = Dice::new(&self.to_string());
        loop {
            if let Some(problem) = (self.kind.attempt)(&mut dice, self.level) {
                return problem;
            }
        }
    }
}

impl fmt::Display for Recipe {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{} level {} seed {}", self.kind.id, self.level, self.seed)
    }
}

fn unknown(id: &str) -> String {
    let all = Vec::from_iter(kinds());
    let known = words_of(&all, |kind| kind.id);
    match nearest(id, &known) {
        Some(near) => format!("there is no kind of problem {}; did you mean `{near}`?", quote(id)),
        None => format!("there is no kind of problem {}; expected {}", quote(id), known.join(", ")),
    }
}

/// Joins words as in a sentence: `X, Y and Z`.
fn listed(words: &[impl AsRef<str>]) -> String {
    match &Vec::from_iter(words.iter().map(AsRef::as_ref))[..] {
        [first @ .., last] if !first.is_empty() => format!("{} and {last}", first.join(", ")),
        few => few.concat(),
    }
}

/// A mark on some words of the stage.
fn mark(words: &str, texts: &[impl AsRef<str>]) -> String {
    format!("[{words}](see: \"{}\")", Vec::from_iter(texts.iter().map(AsRef::as_ref)).join("|"))
}

fn spaced(numbers: &[u64]) -> String {
    Vec::from_iter(numbers.iter().map(u64::to_string)).join(" ")
}
