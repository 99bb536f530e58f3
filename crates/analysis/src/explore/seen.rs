//! The set of fingerprints that a search has seen.

/// Slots in a new set.
const LEAST: usize = 1 << 10;

/// A hash table with linear probing. A fingerprint is its own hash, and zero marks an empty slot.
pub struct Seen {
    prints: Vec<u64>,
    /// The number of the state in the same slot.
    states: Vec<u32>,
    len: usize,
}

impl Seen {
    /// An empty set.
    pub fn new() -> Seen {
        Seen { prints: vec![0; LEAST], states: vec![0; LEAST], len: 0 }
    }

    /// Returns the number of the state with a fingerprint.
    pub fn get(&self, print: u64) -> Option<u32> {
        self.find(print.max(1)).ok().map(|slot| self.states[slot])
    }

    /// Adds a state unless its fingerprint is known. The error is the number of the known one.
    pub fn insert(&mut self, print: u64, state: u32) -> Result<(), u32> {
        let print = print.max(1);
        let slot = match self.find(print) {
            Ok(slot) => return Err(self.states[slot]),
            Err(slot) => slot,
        };
        self.prints[slot] = print;
        self.states[slot] = state;
        self.len += 1;
        if self.len * 4 > self.prints.len() * 3 {
            self.grow();
        }
        Ok(())
    }

    /// Returns how much memory it takes.
    pub fn bytes(&self) -> usize {
        self.prints.len() * (size_of::<u64>() + size_of::<u32>())
    }

    /// Returns the slot of a fingerprint, or the slot where it belongs.
    fn find(&self, print: u64) -> Result<usize, usize> {
        let mask = self.prints.len() - 1;
        let mut slot = print as usize & mask;
        loop {
            match self.prints[slot] {
                0 => return Err(slot),
                other if other == print => return Ok(slot),
                _ => slot = (slot + 1) & mask,
            }
        }
    }

    fn grow(&mut self) {
        let larger = self.prints.len() * 2;
        let prints = std::mem::replace(&mut self.prints, vec![0; larger]);
        let states = std::mem::replace(&mut self.states, vec![0; larger]);
        for (print, state) in prints.into_iter().zip(states).filter(|(print, _)| *print != 0) {
            if let Err(slot) = self.find(print) {
                self.prints[slot] = print;
                self.states[slot] = state;
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use super::*;
    use interleave_sim::rng::Rng;

    #[test]
    fn the_set_contains_exactly_the_inserted_fingerprints() {
        let (mut seen, mut tree, mut rng) = (Seen::new(), BTreeMap::new(), Rng::new(3));
        for state in 0..20_000 {
            // Few different numbers with equal low bits: slots collide.
            let print = rng.below(9_000) << (rng.below(2) * 40);
            let known = tree.get(&print.max(1)).copied();
            assert_eq!(seen.get(print), known);
            assert_eq!(seen.insert(print, state).err(), known);
            tree.entry(print.max(1)).or_insert(state);
        }
        assert!(tree.len() > 9_000 && seen.len == tree.len());
    }
}
