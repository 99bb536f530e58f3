//! A sorted table whose copies share their pages, so that a state stays cheap to clone.

use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// A page with more entries than this is split.
const PAGE_MAX: usize = 64;

/// Values by their keys. No page is empty.
#[derive(Clone, Debug)]
#[doc(hidden)]
pub struct Table<K, V> {
    pages: Vec<Rc<Vec<(K, V)>>>,
}

impl<K, V> Default for Table<K, V> {
    fn default() -> Table<K, V> {
        Table { pages: Vec::new() }
    }
}

/// The division into pages depends on the order of the writes, and is no part of the state.
impl<K: Hash, V: Hash> Hash for Table<K, V> {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.len().hash(hasher);
        self.iter().for_each(|entry| entry.hash(hasher));
    }
}

impl<K, V> Table<K, V> {
    pub fn len(&self) -> u64 {
        self.pages.iter().map(|page| page.len() as u64).sum()
    }

    pub fn iter(&self) -> impl Iterator<Item = &(K, V)> {
        self.pages.iter().flat_map(|page| page.iter())
    }
}

impl<K: Ord + Clone, V: Clone> Table<K, V> {
    pub fn get(&self, key: &K) -> Option<&V> {
        let (page, at) = self.find(key);
        at.ok().map(|at| &self.pages[page][at].1)
    }

    /// The entries from that key on.
    pub fn starting_at<'a>(&'a self, key: &K) -> impl Iterator<Item = &'a (K, V)> + use<'a, K, V> {
        let (page, Ok(at) | Err(at)) = self.find(key);
        self.pages[page..].iter().flat_map(|page| page.iter()).skip(at)
    }

    pub fn insert(&mut self, key: K, value: V) {
        let (page, at) = self.find(&key);
        if self.pages.is_empty() {
            self.pages.push(Rc::default());
        }
        let entries = Rc::make_mut(&mut self.pages[page]);
        match at {
            Ok(at) => entries[at].1 = value,
            Err(at) => entries.insert(at, (key, value)),
        }
        if entries.len() > PAGE_MAX {
            let upper = entries.split_off(PAGE_MAX / 2);
            self.pages.insert(page + 1, Rc::new(upper));
        }
    }

    /// Removes the entries whose keys fail the test.
    pub fn retain(&mut self, keeps: impl Fn(&K) -> bool) {
        for page in self.pages.iter_mut().filter(|page| !page.iter().all(|(key, _)| keeps(key))) {
            Rc::make_mut(page).retain(|(key, _)| keeps(key));
        }
        self.pages.retain(|page| !page.is_empty());
    }

    /// Returns the page of a key, and the position in it that the key has or would get.
    fn find(&self, key: &K) -> (usize, Result<usize, usize>) {
        let page = self.pages.partition_point(|page| page[0].0 <= *key).saturating_sub(1);
        let search = |page: &Rc<Vec<(K, V)>>| page.binary_search_by(|(other, _)| other.cmp(key));
        (page, self.pages.get(page).map_or(Err(0), search))
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use super::*;
    use interleave_sim::rng::Rng;

    #[test]
    fn behaves_like_a_btree_map_and_leaves_its_copies_alone() {
        let (mut table, mut model, mut rng) = (Table::default(), BTreeMap::new(), Rng::new(1));
        for step in 0..2_000 {
            let (key, copy, before) = (rng.below(500), table.clone(), model.clone());
            if step % 400 == 399 {
                table.retain(|other| *other < key);
                model.retain(|other, _| *other < key);
            } else {
                table.insert(key, step);
                model.insert(key, step);
            }
            let from = rng.below(500);
            assert_eq!(table.get(&from), model.get(&from));
            assert!(table.starting_at(&from).map(|(k, v)| (k, v)).eq(model.range(from..)));
            assert!(copy.iter().copied().eq(before));
        }
    }
}
