//! Hash trees over ranges of keys: two replicas find their differences without sending all their data.
//!
//! Merkle, *A Digital Signature Based on a Conventional Encryption Function*, 1987; for replicas as in
//! DeCandia et al., *Dynamo*, 2007, section 4.7. A leaf is a range of hashed keys; every other node is the
//! hash of its two children.

use super::placement::hash;

/// A tree of hashes. Level 0 is the root, and level `n` has 2ⁿ nodes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tree(Vec<Vec<u64>>);

/// The leaf of a hashed key in a tree with `depth` levels below its root.
pub fn leaf(key: u64, depth: u32) -> u32 {
    if depth == 0 { 0 } else { (key >> (64 - depth)) as u32 }
}

impl Tree {
    /// Builds the tree from hashed keys and the hashes of their values, in any order.
    pub fn new(depth: u32, keys: impl Iterator<Item = (u64, u64)>) -> Tree {
        let mut leaves = vec![0_u64; 1 << depth];
        for (key, held) in keys {
            // A sum does not depend on the order.
            let both = [key.to_le_bytes(), held.to_le_bytes()].concat();
            let place = &mut leaves[leaf(key, depth) as usize];
            *place = place.wrapping_add(hash(&both, 0));
        }
        let mut levels = vec![leaves];
        while let Some(level) = levels.last().filter(|level| level.len() > 1) {
            let node = |pair: &[u64]| match pair {
                // Ranges without keys keep the hash 0.
                [0, 0] => 0,
                pair => hash(&[pair[0].to_le_bytes(), pair[1].to_le_bytes()].concat(), 1),
            };
            let above = level.chunks(2).map(node).collect();
            levels.push(above);
        }
        levels.reverse();
        Tree(levels)
    }

    /// The hash of a node, given its level and its index there.
    pub fn hash(&self, level: u32, place: u32) -> u64 {
        self.0.get(level as usize).and_then(|level| level.get(place as usize)).copied().unwrap_or(0)
    }

    /// Returns those of the given nodes of a level whose hashes differ here.
    pub fn differing(&self, level: u32, nodes: &[(u32, u64)]) -> Vec<u32> {
        let other = nodes.iter().filter(|(place, hash)| self.hash(level, *place) != *hash);
        other.map(|(place, _)| *place).collect()
    }

    /// The children of some nodes of a level, with their hashes.
    pub fn children(&self, level: u32, nodes: &[u32]) -> Vec<(u32, u64)> {
        let places = nodes.iter().flat_map(|place| [2 * place, 2 * place + 1]);
        places.map(|place| (place, self.hash(level + 1, place))).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Descends to the leaves that differ, and counts the hashes that are sent.
    fn compare(one: &Tree, other: &Tree, depth: u32) -> (Vec<u32>, usize) {
        let mut nodes = vec![(0, one.hash(0, 0))];
        let mut sent = 0;
        for level in 0..=depth {
            sent += nodes.len();
            let differing = other.differing(level, &nodes);
            if level == depth {
                return (differing, sent);
            }
            nodes = one.children(level, &differing);
        }
        unreachable!("the loop ends at the leaves")
    }

    /// Anti-entropy costs as many hashes as there are differences, times the depth of the tree.
    #[test]
    fn differing_keys_are_found_with_few_hashes() {
        for (keys, depth) in [(1 << 8, 8), (1 << 12, 12), (1 << 16, 16)] {
            let key = |number: u64| hash(&number.to_le_bytes(), 7);
            let one = Tree::new(depth, (0..keys).map(|number| (key(number), 1)));
            assert_eq!(compare(&one, &one.clone(), depth), (Vec::new(), 1));
            for differing in [1, 5, 20] {
                let held = |number| if number < differing { 2 } else { 1 };
                let other = Tree::new(depth, (0..keys).map(|number| (key(number), held(number))));
                let (found, sent) = compare(&one, &other, depth);
                let mut leaves: Vec<u32> = (0..differing).map(|it| leaf(key(it), depth)).collect();
                leaves.sort_unstable();
                leaves.dedup();
                assert_eq!(found, leaves);
                let most = 1 + 2 * differing as usize * depth as usize;
                assert!(sent <= most, "{sent} hashes for {differing} of {keys} keys");
            }
        }
    }

    #[test]
    fn the_order_of_keys_does_not_show_and_their_content_does() {
        let keys = [(1 << 63, 5), (7, 5), (9, 6)];
        let tree = Tree::new(3, keys.into_iter());
        assert_eq!(tree, Tree::new(3, keys.into_iter().rev()));
        assert_ne!(tree, Tree::new(3, keys.into_iter().take(2)));
        assert_eq!(tree.hash(1, 0), Tree::new(3, keys.into_iter().skip(1)).hash(1, 0));
        assert_eq!(leaf(u64::MAX, 3), 7);
    }
}
