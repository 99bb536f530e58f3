//! What an exercise gives: the names of events, start values, and how fast Lamport clocks advance.

use interleave_blocks::clocks::vector::Vector;
use interleave_model::types::{MILLISECOND, NodeId, Time};
use interleave_sim::session::Setup;

/// A clock with a rate advances once in this time, which also lies between two actions by hand.
pub(super) const TICK: Time = 10 * MILLISECOND;

const NUMBER_MAX: u64 = 1_000_000;
pub const NAMES_MAX: usize = 40;
pub const LETTERS_MAX: usize = 6;

const EXPECTED: &str =
    "expected `events a b c`, `cut b`, `lamport 5`, `vector [1,0,0]`, `increment 2` or `rate 6`";

/// The `given` lines of one process.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Given {
    /// The names of its first events.
    pub events: Vec<String>,
    /// The name of its last event inside the cut that the diagram draws.
    cut: Option<String>,
    pub lamport: u64,
    vector: Vec<u64>,
    /// What each event adds to the Lamport clock.
    pub increment: Option<u64>,
    /// What each [`TICK`] adds to it.
    pub rate: Option<u64>,
}

impl Given {
    /// Reads the lines of all processes. It skips wrong ones, which [`check`] then refuses.
    pub fn all(setup: &Setup) -> Vec<Given> {
        let processes = setup.params.servers as usize;
        let mut all = vec![Given::default(); processes];
        for (node, words) in &setup.given {
            if let Some(given) = all.get_mut(node.index()) {
                _ = given.read(&Vec::from_iter(words.iter().map(String::as_str)), processes);
            }
        }
        all
    }

    /// The vector clock before the first event. Missing entries are 0.
    pub fn vector(&self) -> Vector {
        Vector(self.vector.clone())
    }

    /// Returns true if the cut crosses the process just after its event of this number.
    pub fn is_cut_after(&self, number: u64) -> bool {
        self.cut.is_some() && self.events.get(number as usize - 1) == self.cut.as_ref()
    }

    fn read(&mut self, words: &[&str], processes: usize) -> Result<(), String> {
        match words {
            ["events", names @ ..] => self.events = read_names(names)?,
            ["cut", name] => self.cut = Some(name.to_string()),
            ["lamport", word] => self.lamport = read_number(word, 0)?,
            ["vector", words @ ..] => self.vector = read_vector(words, processes)?,
            ["increment", word] => self.increment = Some(read_number(word, 1)?),
            ["rate", word] => self.rate = Some(read_number(word, 1)?),
            _ => return Err(EXPECTED.to_string()),
        }
        Ok(())
    }
}

/// Refuses a line of a process that is wrong, or that contradicts another line.
pub(super) fn check(all: &[Given], me: NodeId, words: &[&str]) -> Result<(), String> {
    let mut own = all[me.index()].clone();
    own.read(words, all.len())?;
    if own != all[me.index()] {
        return Err(format!("a later line gives `{}` again", words[0]));
    }
    match words[0] {
        "events" => check_names(all, &own),
        "cut" if !own.events.iter().any(|name| name == words[1]) => {
            Err(format!("`{}` is not among the `events` of this process", words[1]))
        }
        "vector" => check_vector(all, &own),
        "rate" if own.increment.is_some() => {
            Err("a clock has either a `rate` or an `increment`".to_string())
        }
        _ => Ok(()),
    }
}

fn check_names(all: &[Given], own: &Given) -> Result<(), String> {
    for name in &own.events {
        if all.iter().flat_map(|it| &it.events).filter(|it| *it == name).count() > 1 {
            return Err(format!("two events are called `{name}`"));
        }
    }
    Ok(())
}

fn check_vector(all: &[Given], own: &Given) -> Result<(), String> {
    for (place, (known, other)) in own.vector.iter().zip(all).enumerate() {
        let (counted, id) = (other.vector.get(place).unwrap_or(&0), place + 1);
        if known > counted {
            return Err(format!(
                "this vector has {known} for n{id}, but n{id} itself has counted only to {counted}"
            ));
        }
    }
    Ok(())
}

fn read_names(names: &[&str]) -> Result<Vec<String>, String> {
    if !(1..=NAMES_MAX).contains(&names.len()) {
        return Err(format!("a process has 1 to {NAMES_MAX} named events"));
    }
    for name in names {
        let is_plain = name.chars().all(|it| it.is_alphanumeric() || matches!(it, '_' | '\''));
        if !is_plain || !(1..=LETTERS_MAX).contains(&name.chars().count()) || *name == "none" {
            return Err(format!(
                "`{name}` cannot name an event: expected up to {LETTERS_MAX} letters and digits"
            ));
        }
    }
    Ok(names.iter().map(|name| name.to_string()).collect())
}

fn read_vector(words: &[&str], processes: usize) -> Result<Vec<u64>, String> {
    let mut entries = Vec::new();
    for word in words.join(",").split(['[', '(', ',', ')', ']']).filter(|it| !it.is_empty()) {
        entries.push(read_number(word, 0)?);
    }
    if entries.len() != processes {
        return Err(format!("a vector has {processes} entries, one for each process"));
    }
    Ok(entries)
}

fn read_number(word: &str, min: u64) -> Result<u64, String> {
    let number = word.parse().ok().filter(|number| (min..=NUMBER_MAX).contains(number));
    number.ok_or_else(|| format!("`{word}` is not a whole number from {min} to {NUMBER_MAX}"))
}
