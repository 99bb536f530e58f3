//! A table that keeps every entry, for things that are numbered without large gaps, such as
//! transactions. Copies share their entries, and a lookup takes constant time.

use crate::sim::chunks::Chunks;

/// Entries by their numbers. The table has a slot for every number up to the highest.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Numbered<T>(Chunks<Option<T>>);

impl<T> Default for Numbered<T> {
    fn default() -> Numbered<T> {
        Numbered(Chunks::new())
    }
}

impl<T: Clone> Numbered<T> {
    /// The entry with that number.
    pub fn get(&self, number: u64) -> Option<&T> {
        self.0.get(number)?.as_ref()
    }

    /// Returns a mutable reference to the entry with that number.
    pub fn get_mut(&mut self, number: u64) -> Option<&mut T> {
        self.0.get_mut(number)?.as_mut()
    }

    /// Sets an entry, and returns the one that it replaces.
    pub fn insert(&mut self, number: u64, entry: T) -> Option<T> {
        while self.0.len() <= number {
            self.0.push(None);
        }
        self.0.get_mut(number)?.replace(entry)
    }

    /// All entries, from the highest number down.
    pub fn latest(&self) -> impl Iterator<Item = &T> {
        (0..self.0.len()).rev().filter_map(|number| self.get(number))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn entries_are_found_in_any_order_and_copies_stay_apart() {
        let mut table = Numbered::default();
        assert_eq!((table.insert(200, 'a'), table.insert(3, 'b')), (None, None));
        let copy = table.clone();
        assert_eq!(table.insert(3, 'c'), Some('b'));
        assert_eq!([3, 4, 201].map(|number| table.get(number)), [Some(&'c'), None, None]);
        assert_eq!(copy.latest().collect::<String>(), "ab");
    }
}
