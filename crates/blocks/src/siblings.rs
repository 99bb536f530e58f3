//! Values that record which writes they replace, for stores that accept concurrent writes.
//!
//! Each write has a *dot*: the server that took it, and a number. A write replaces exactly the
//! values that its writer had read. Values that no write has replaced are siblings. Preguiça et
//! al., *Dotted Version Vectors*, 2010, in the compact form of Almeida, Shoker and Baquero, *Delta
//! State Replicated Data Types*, 2018: the remaining values, and the set of all known writes.

use std::hash::{Hash, Hasher};

use super::clocks::vector::Vector;
use interleave_model::types::NodeId;

/// The name of a write: the server that took it, and its number there.
pub type Dot = (NodeId, u64);

/// A set of writes: for each server all up to a number, and some later ones.
#[derive(Clone, Debug, Default)]
pub struct Seen {
    upto: Vector,
    beyond: Vec<Dot>,
}

impl Seen {
    /// Returns true if a write is in the set.
    pub fn has(&self, dot: Dot) -> bool {
        dot.1 <= self.upto.get(dot.0) || self.beyond.binary_search(&dot).is_ok()
    }

    /// Adds a write.
    pub fn add(&mut self, dot: Dot) {
        if let (false, Err(place)) = (self.has(dot), self.beyond.binary_search(&dot)) {
            self.beyond.insert(place, dot);
            self.close();
        }
    }

    /// Adds every write of another set.
    pub fn join(&mut self, other: &Seen) {
        self.upto.merge(&other.upto);
        for dot in &other.beyond {
            self.add(*dot);
        }
        self.close();
    }

    /// Returns the set without the writes that follow a gap.
    #[must_use]
    pub fn without_gaps(&self) -> Seen {
        Seen { upto: self.upto.clone(), beyond: Vec::new() }
    }

    /// Moves later writes into the counters where they follow without a gap.
    fn close(&mut self) {
        let upto = &mut self.upto;
        self.beyond.retain(|&(server, number)| {
            if number == upto.get(server) + 1 {
                upto.raise(server, number);
            }
            number > upto.get(server)
        });
    }

    /// The number of the next write of a server.
    pub fn next(&self, server: NodeId) -> u64 {
        let beyond = self.beyond.iter().filter(|dot| dot.0 == server).map(|dot| dot.1);
        1 + beyond.max().unwrap_or(0).max(self.upto.get(server))
    }

    /// Writes the set as numbers, for a token.
    pub fn to_words(&self) -> Vec<u64> {
        let mut words = vec![self.upto.0.len() as u64];
        words.extend(&self.upto.0);
        words.extend(self.beyond.iter().flat_map(|&(server, number)| [server.0.into(), number]));
        words
    }

    /// Parses the output of [`Seen::to_words`]. Invalid input gives an empty set.
    pub fn from_words(words: &[u64]) -> Seen {
        let Some((&count, rest)) = words.split_first() else { return Seen::default() };
        let Some((upto, beyond)) = rest.split_at_checked(count as usize) else {
            return Seen::default();
        };
        let dots =
            beyond.as_chunks::<2>().0.iter().map(|&[node, count]| (NodeId(node as u32), count));
        Seen { upto: Vector(upto.to_vec()), beyond: dots.collect() }
    }

    /// `[2,0,1]`, with a plus if there are later writes.
    pub fn show(&self) -> String {
        let more = if self.beyond.is_empty() { "" } else { "+" };
        format!("{}{more}", self.upto.show())
    }
}

/// Two sets are equal if they contain the same writes.
impl PartialEq for Seen {
    fn eq(&self, other: &Seen) -> bool {
        self.beyond == other.beyond
            && self.upto.compare(&other.upto) == Some(std::cmp::Ordering::Equal)
    }
}

impl Eq for Seen {}

/// The last counter is never 0, so that equal sets have equal hashes.
impl Hash for Seen {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        (&self.upto, &self.beyond).hash(hasher);
    }
}

/// The siblings of a key: the values that no write has replaced.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Siblings<T> {
    /// The values with their writes, in order.
    pub values: Vec<(Dot, T)>,
    /// Every known write, replaced or not.
    pub seen: Seen,
}

impl<T> Default for Siblings<T> {
    fn default() -> Siblings<T> {
        Siblings { values: Vec::new(), seen: Seen::default() }
    }
}

impl<T: Clone> Siblings<T> {
    /// Adds a value, which replaces the values that its writer had read.
    pub fn write(&mut self, dot: Dot, value: T, past: &Seen) {
        self.values.retain(|(other, _)| !past.has(*other));
        let place = self.values.partition_point(|(other, _)| *other < dot);
        self.values.insert(place, (dot, value));
        self.seen.join(past);
        self.seen.add(dot);
    }

    /// Merges another copy. Returns true if anything changed.
    ///
    /// If only one copy has a value and the other copy knows its write, the other copy has replaced it.
    pub fn merge(&mut self, other: &Siblings<T>) -> bool {
        let count = self.values.len();
        let has = |values: &[(Dot, T)], dot| values.iter().any(|(known, _)| *known == dot);
        self.values.retain(|(dot, _)| has(&other.values, *dot) || !other.seen.has(*dot));
        let mut news = self.values.len() < count;
        for (dot, value) in &other.values {
            if !self.seen.has(*dot) {
                let place = self.values.partition_point(|(known, _)| known < dot);
                self.values.insert(place, (*dot, value.clone()));
                news = true;
            }
        }
        let before = self.seen.clone();
        self.seen.join(&other.seen);
        news || before != self.seen
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    const A: NodeId = NodeId(0);
    const B: NodeId = NodeId(1);

    fn values(siblings: &Siblings<&'static str>) -> Vec<&'static str> {
        siblings.values.iter().map(|(_, value)| *value).collect()
    }

    #[test]
    fn a_write_replaces_what_its_writer_had_seen_and_nothing_else() {
        let mut copy = Siblings::default();
        copy.write((A, 1), "one", &Seen::default());
        let read = copy.seen.clone();
        copy.write((A, 2), "two", &read);
        copy.write((A, 3), "three", &read);
        assert_eq!(values(&copy), ["two", "three"], "both replace the first, neither the other");
        copy.write((B, 1), "four", &copy.seen.clone());
        assert_eq!(values(&copy), ["four"]);
    }

    #[test]
    fn a_replaced_value_does_not_come_back() {
        let mut old = Siblings::default();
        old.write((A, 1), "one", &Seen::default());
        let mut new = old.clone();
        new.write((B, 1), "two", &old.seen);
        assert!(!new.merge(&old));
        assert_eq!(values(&new), ["two"]);
        assert!(old.merge(&new));
        assert_eq!(old, new);
    }

    proptest! {
        #[test]
        fn a_set_contains_what_was_added(dots in prop::collection::vec((0..3u32, 1..6u64), 0..20)) {
            let mut seen = Seen::default();
            dots.iter().for_each(|&(server, number)| seen.add((NodeId(server), number)));
            for server in 0..3 {
                for number in 1..7 {
                    let added = dots.contains(&(server, number));
                    prop_assert_eq!(seen.has((NodeId(server), number)), added);
                }
                let most = dots.iter().filter(|dot| dot.0 == server).map(|dot| dot.1).max();
                prop_assert_eq!(seen.next(NodeId(server)), 1 + most.unwrap_or(0));
            }
            prop_assert_eq!(Seen::from_words(&seen.to_words()), seen);
        }

        #[test]
        fn copies_that_know_the_same_writes_are_equal_in_whatever_order_they_came(
            steps in prop::collection::vec((0..3usize, 0..3usize), 1..30),
        ) {
            let mut copies = vec![Siblings::default(); 3];
            for (step, (at, from)) in steps.into_iter().enumerate() {
                if at == from {
                    let server = NodeId(at as u32);
                    let (dot, past) = ((server, copies[at].seen.next(server)), copies[at].seen.clone());
                    let past = if step % 2 == 0 { past } else { Seen::default() };
                    copies[at].write(dot, step, &past);
                } else {
                    let other = copies[from].clone();
                    copies[at].merge(&other);
                }
            }
            let [a, b, c] = &copies[..] else { unreachable!("three copies") };
            let merged = |order: [&Siblings<usize>; 3]| {
                let mut all = Siblings::default();
                for copy in order {
                    all.merge(copy);
                }
                all
            };
            let all = merged([a, b, c]);
            prop_assert_eq!(&merged([c, a, b]), &all);
            prop_assert_eq!(&merged([b, b, c]).merge(a), &(merged([b, c, c]) != all));
            let mut again = all.clone();
            prop_assert!(!again.merge(&all), "merging twice changes nothing");
        }
    }
}
