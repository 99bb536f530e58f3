//! A table that keeps every entry, for things that are numbered without large gaps, such as
//! transactions. Copies share their entries, and a lookup takes constant time.

use std::hash::{Hash, Hasher};

use interleave_sim::chunks::Chunks;

/// Each multiple of this begins a series of numbers, before which a gap costs nothing.
pub const SERIES: u64 = 10_000_000;

/// Entries by their numbers. The table has a slot for every number up to the highest of each series.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Numbered<T> {
    first: Chunks<Option<T>>,
    later: Vec<Chunks<Option<T>>>,
}

impl<T> Default for Numbered<T> {
    fn default() -> Numbered<T> {
        Numbered { first: Chunks::new(), later: Vec::new() }
    }
}

impl<T: Hash> Hash for Numbered<T> {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.first.hash(hasher);
        self.later.iter().for_each(|series| series.hash(hasher));
    }
}

impl<T: Clone> Numbered<T> {
    /// The entry with that number.
    pub fn get(&self, number: u64) -> Option<&T> {
        let series = match (number / SERIES).checked_sub(1) {
            None => &self.first,
            Some(place) => self.later.get(place as usize)?,
        };
        series.get(number % SERIES)?.as_ref()
    }

    /// Returns a mutable reference to the entry with that number.
    pub fn get_mut(&mut self, number: u64) -> Option<&mut T> {
        self.get(number)?;
        self.series(number).get_mut(number % SERIES)?.as_mut()
    }

    /// Sets an entry, and returns the one that it replaces.
    pub fn insert(&mut self, number: u64, entry: T) -> Option<T> {
        let series = self.series(number);
        while series.len() <= number % SERIES {
            series.push(None);
        }
        series.get_mut(number % SERIES)?.replace(entry)
    }

    /// All entries, from the highest number down.
    pub fn latest(&self) -> impl Iterator<Item = &T> {
        let series = self.later.iter().rev().chain([&self.first]);
        series.flat_map(|it| (0..it.len()).rev().filter_map(|number| it.get(number)?.as_ref()))
    }

    fn series(&mut self, number: u64) -> &mut Chunks<Option<T>> {
        let Some(place) = (number / SERIES).checked_sub(1) else { return &mut self.first };
        self.later.resize_with(self.later.len().max(place as usize + 1), Chunks::new);
        &mut self.later[place as usize]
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

        table.insert(900 * SERIES + 3, 'd');
        assert_eq!(
            (table.get(SERIES + 3), table.latest().collect::<String>().as_str()),
            (None, "dac")
        );
    }
}
