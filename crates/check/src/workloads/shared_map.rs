//! A sorted map whose copies share their entries, because every keyframe of a run copies its checker.

use std::ops::{Index, IndexMut};
use std::rc::Rc;

/// A chunk is split when it exceeds this many entries.
const CHUNK_MAX: usize = 64;

type Chunk<K, V> = Rc<Vec<(K, V)>>;

/// A copy costs one increment, and a later change copies only the chunk that it changes.
#[derive(Clone)]
pub struct SharedMap<K, V> {
    /// There is at least one, and only that of an empty map is empty.
    chunks: Rc<Vec<Chunk<K, V>>>,
}

impl<K: Ord + Clone, V: Clone> SharedMap<K, V> {
    pub fn get(&self, key: &K) -> Option<&V> {
        let (chunk, place) = self.find(key);
        Some(&self.chunks[chunk][place.ok()?].1)
    }

    /// Returns the value of a key, which gets a new one if it has none.
    pub fn or_insert_with(&mut self, key: K, new: impl FnOnce() -> V) -> &mut V {
        if self.get(&key).is_none() {
            self.insert(key.clone(), new());
        }
        &mut self[key]
    }

    /// Returns the value that it replaces.
    pub fn insert(&mut self, key: K, value: V) -> Option<V> {
        let (chunk, place) = self.find(&key);
        let chunks = Rc::make_mut(&mut self.chunks);
        let entries = Rc::make_mut(&mut chunks[chunk]);
        match place {
            Ok(place) => return Some(std::mem::replace(&mut entries[place].1, value)),
            Err(place) => entries.insert(place, (key, value)),
        }
        if entries.len() > CHUNK_MAX {
            let upper = entries.split_off(CHUNK_MAX / 2);
            entries.shrink_to_fit();
            chunks.insert(chunk + 1, Rc::new(upper));
        }
        None
    }

    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &(K, V)> {
        self.chunks.iter().flat_map(|chunk| chunk.iter())
    }

    /// The entries of this key and all greater ones.
    pub fn iter_from(&self, key: K) -> impl Iterator<Item = &(K, V)> {
        let (chunk, Ok(place) | Err(place)) = self.find(&key);
        self.chunks[chunk..].iter().flat_map(|chunk| chunk.iter()).skip(place)
    }

    /// The chunk of a key, and the place there that it has or would get.
    fn find(&self, key: &K) -> (usize, Result<usize, usize>) {
        let chunk = self.chunks[1..].partition_point(|chunk| chunk[0].0 <= *key);
        (chunk, self.chunks[chunk].binary_search_by(|(known, _)| known.cmp(key)))
    }
}

impl<K, V> Default for SharedMap<K, V> {
    fn default() -> Self {
        SharedMap { chunks: Rc::new(vec![Rc::default()]) }
    }
}

impl<K: Ord + Clone, V: Clone> Index<K> for SharedMap<K, V> {
    type Output = V;

    fn index(&self, key: K) -> &V {
        self.get(&key).expect("the key was inserted")
    }
}

impl<K: Ord + Clone, V: Clone> IndexMut<K> for SharedMap<K, V> {
    fn index_mut(&mut self, key: K) -> &mut V {
        let (chunk, place) = self.find(&key);
        let entries = Rc::make_mut(&mut Rc::make_mut(&mut self.chunks)[chunk]);
        &mut entries[place.expect("the key was inserted")].1
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use super::*;
    use crate::rng::Rng;

    #[test]
    fn every_copy_stays_equal_to_a_copy_of_a_tree() {
        let (mut map, mut tree, mut rng) = (SharedMap::default(), BTreeMap::new(), Rng(1));
        let mut copies = Vec::new();
        for value in 0..500 {
            copies.push((map.clone(), tree.clone()));
            let [one, other] = [(); 2].map(|()| rng.below(700));
            assert_eq!(map.insert(one, value), tree.insert(one, value));
            *map.or_insert_with(other, || 0) += 1;
            *tree.entry(other).or_insert(0) += 1;
        }
        for (map, mut tree) in copies {
            let key = rng.below(700);
            assert!(map.iter().copied().eq(tree.clone()));
            assert!(map.iter_from(key).copied().eq(tree.split_off(&key)));
        }
    }
}
