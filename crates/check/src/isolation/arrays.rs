//! Arrays of numbers that share their equal parts.
//!
//! A search keeps millions of states with a value for each of thousands of keys, and each state
//! differs from another one in few values. Here an array is a tree whose nodes are stored once, so a
//! change takes a node for each level, and equal arrays have the same id.

use crate::search::{Places, hash};

/// The number of bits of an index that each level of the tree takes.
const BITS: u32 = 3;
const WIDTH: usize = 1 << BITS;

/// All arrays of one length.
pub(super) struct Arrays {
    /// Values at the lowest level, and ids of nodes above it.
    nodes: Vec<[u32; WIDTH]>,
    places: Places,
    levels: u32,
}

impl Arrays {
    /// The id of the array of zeros. Its node is also its own child.
    pub const ZEROS: u32 = 0;

    /// Starts with the array of `len` zeros.
    pub fn new(len: usize) -> Arrays {
        let levels = len.saturating_sub(1).max(1).ilog2() / BITS + 1;
        let mut arrays = Arrays { nodes: Vec::new(), places: Places::default(), levels };
        arrays.id([0; WIDTH]);
        arrays
    }

    /// The number of nodes that a change may add.
    pub fn levels(&self) -> u32 {
        self.levels
    }

    /// Returns a value of an array.
    pub fn get(&self, array: u32, index: usize) -> u32 {
        (0..self.levels).rev().fold(array, |id, level| self.nodes[id as usize][slot(index, level)])
    }

    /// Returns the array that differs from `array` by one value.
    pub fn set(&mut self, array: u32, index: usize, value: u32) -> u32 {
        self.set_below(array, self.levels - 1, index, value)
    }

    fn set_below(&mut self, id: u32, level: u32, index: usize, value: u32) -> u32 {
        let mut node = self.nodes[id as usize];
        let entry = &mut node[slot(index, level)];
        *entry = if level == 0 { value } else { self.set_below(*entry, level - 1, index, value) };
        self.id(node)
    }

    fn id(&mut self, node: [u32; WIDTH]) -> u32 {
        let hash = hash(&node);
        self.places.find(hash, |known| self.nodes[known] == node).unwrap_or_else(|| {
            self.nodes.push(node);
            self.places.add(hash)
        })
    }
}

fn slot(index: usize, level: u32) -> usize {
    (index >> (BITS * level)) % WIDTH
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    proptest! {
        #[test]
        fn ids_are_equal_exactly_if_the_values_are(
            len in 1..600usize,
            changes in prop::collection::vec((0..4usize, 0..3u32), 0..30),
        ) {
            let mut arrays = Arrays::new(len);
            let mut seen = vec![(Arrays::ZEROS, vec![0; len])];
            for (third, value) in changes {
                let (id, mut plain) = seen[seen.len() - 1].clone();
                let index = (len - 1) * third / 3;
                plain[index] = value;
                let id = arrays.set(id, index, value);
                prop_assert!((0..len).all(|index| arrays.get(id, index) == plain[index]));
                prop_assert!(seen.iter().all(|(other, values)| (*other == id) == (*values == plain)));
                seen.push((id, plain));
            }
        }
    }
}
