//! A sort that is compiled once, and a sort and a map that releases have made public.

#![allow(deprecated, reason = "the deprecated type is defined here")]

use std::borrow::Borrow;
use std::cmp::Ordering;

/// Sorts short lists with one instance of the standard library's sort.
///
/// Each call of `sort_by_key` compiles about 5 KB of code of its own, which counts for the build time
/// and the download. It is faster, so the checkers use it for long histories.
pub trait SortShort<T> {
    /// Gives the same result as [`slice::sort_by_key`].
    fn sort_short_by_key<K: Ord>(&mut self, key: impl Fn(&T) -> K);
}

impl<T> SortShort<T> for [T] {
    fn sort_short_by_key<K: Ord>(&mut self, key: impl Fn(&T) -> K) {
        let swaps = swaps(self.len(), &|one, other| key(&self[one]).cmp(&key(&self[other])));
        for (place, other) in swaps.into_iter().enumerate() {
            self.swap(place, other);
        }
    }
}

/// Returns for each place of a list the place to swap it with. The swaps sort the list, in turn.
#[inline(never)]
fn swaps(len: usize, compare: &dyn Fn(usize, usize) -> Ordering) -> Vec<usize> {
    let mut sources: Vec<usize> = (0..len).collect();
    sources.sort_by(|one, other| compare(*one, *other));
    for place in 0..len {
        // An earlier swap has moved the item away.
        while sources[place] < place {
            sources[place] = sources[sources[place]];
        }
    }
    sources
}

/// A key: compared from left to right.
pub type Key = [u64; 3];

/// Sorts by a numeric key. The sort is stable.
#[deprecated = "use `slice::sort_by_key`"]
pub fn sort_by_key<T>(items: &mut [T], key: impl Fn(&T) -> Key) {
    items.sort_by_key(key);
}

/// A map in the order of its keys, for a few hundred entries: a sorted list.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[deprecated = "use `BTreeMap`"]
pub struct SortedMap<K, V>(Vec<(K, V)>);

impl<K, V> Default for SortedMap<K, V> {
    fn default() -> SortedMap<K, V> {
        SortedMap(Vec::new())
    }
}

impl<K: Ord, V> SortedMap<K, V> {
    /// The value of a key.
    pub fn get<Q: Ord + ?Sized>(&self, key: &Q) -> Option<&V>
    where
        K: Borrow<Q>,
    {
        self.place(key).ok().map(|place| &self.0[place].1)
    }

    /// Sets the value of a key, and returns the old one.
    pub fn insert(&mut self, key: K, value: V) -> Option<V> {
        match self.place(&key) {
            Ok(place) => Some(std::mem::replace(&mut self.0[place].1, value)),
            Err(place) => {
                self.0.insert(place, (key, value));
                None
            }
        }
    }

    /// Returns the value of a key, inserting one if it is missing.
    pub fn or_insert_with(&mut self, key: K, value: impl FnOnce() -> V) -> &mut V {
        let place = self.place(&key).unwrap_or_else(|place| {
            self.0.insert(place, (key, value()));
            place
        });
        &mut self.0[place].1
    }

    /// Removes a key and returns its value.
    pub fn remove<Q: Ord + ?Sized>(&mut self, key: &Q) -> Option<V>
    where
        K: Borrow<Q>,
    {
        self.place(key).ok().map(|place| self.0.remove(place).1)
    }

    /// The entries up to and including a key.
    pub fn up_to_mut(&mut self, key: &K) -> &mut [(K, V)] {
        let place = self.0.partition_point(|(known, _)| known <= key);
        &mut self.0[..place]
    }

    /// The entries after a key.
    pub fn after(&self, key: &K) -> &[(K, V)] {
        &self.0[self.0.partition_point(|(known, _)| known <= key)..]
    }

    /// All entries.
    pub fn entries(&self) -> &[(K, V)] {
        &self.0
    }

    /// Removes all entries.
    pub fn clear(&mut self) {
        self.0.clear();
    }

    fn place<Q: Ord + ?Sized>(&self, key: &Q) -> Result<usize, usize>
    where
        K: Borrow<Q>,
    {
        self.0.binary_search_by(|(known, _)| known.borrow().cmp(key))
    }
}

#[cfg(test)]
mod tests {
    use super::SortShort;
    use std::collections::BTreeMap;

    use proptest::prelude::*;

    use super::SortedMap;

    proptest! {
        #[test]
        fn a_map_answers_as_a_tree_does(
            steps in prop::collection::vec((0..3u8, 0..12u64, 0..9u64), 0..60),
        ) {
            let (mut map, mut tree) = (SortedMap::default(), BTreeMap::new());
            for (what, key, value) in steps {
                match what {
                    0 => prop_assert_eq!(map.insert(key, value), tree.insert(key, value)),
                    1 => prop_assert_eq!(map.remove(&key), tree.remove(&key)),
                    _ => prop_assert_eq!(
                        map.or_insert_with(key, || value),
                        tree.entry(key).or_insert(value)
                    ),
                }
                prop_assert_eq!(map.get(&value), tree.get(&value));
                let beyond: Vec<(u64, u64)> = tree.range(key + 1..).map(|(k, v)| (*k, *v)).collect();
                prop_assert_eq!(map.after(&key), beyond.as_slice());
            }
            let all: Vec<(u64, u64)> = tree.into_iter().collect();
            prop_assert_eq!(map.entries(), all.as_slice());
        }
    }

    proptest::proptest! {
        #[test]
        fn short_sort_matches_the_standard_library(mut items: Vec<(u8, u32)>) {
            let mut expected = items.clone();
            expected.sort_by_key(|(key, _)| key % 8);
            items.sort_short_by_key(|(key, _)| key % 8);
            assert_eq!(items, expected);
        }
    }
}
