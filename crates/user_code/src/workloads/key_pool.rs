//! The keys of logs and transactions: a few are in use, and each is replaced after so many writes.
//!
//! As in Elle, each place in the pool is used half as often as the one before. An operation knows only
//! its number, so the writes take the places in a fixed order, that of the marks on a ruler: 0 1 0 2 0 1 0 3.
//! Two writes in a row would then never race for a key, so with `strict` each block of writes is shuffled.

use super::SHARED;
use crate::tables::Param;
use interleave_sim::info::{ParamInfo, Params};
use interleave_sim::keys::Count;
use interleave_sim::rng::Rng;

const KEY_COUNT: Count = Count::new("key_count", SHARED);
const WRITES_MAX: Count = Count::new("max_writes_per_key", SHARED + 1);
/// The number of writes in a block.
const BLOCK: usize = 16;

#[derive(Clone, Copy)]
pub struct KeyPool {
    places: u64,
    writes_max: u64,
    is_shuffled: bool,
}

impl KeyPool {
    /// The first two settings of a workload with a pool.
    pub const KEY_COUNT: ParamInfo = ParamInfo::count(
        KEY_COUNT.name,
        10,
        1..=1_000,
        "How many keys random requests use at a time.",
    );
    pub const WRITES_MAX: ParamInfo = ParamInfo::count(
        WRITES_MAX.name,
        16,
        1..=10_000,
        "After this many writes to a key, random requests use a new key instead.",
    );

    pub fn new(params: &Params) -> KeyPool {
        KeyPool {
            // No run is long enough to reach a later place.
            places: KEY_COUNT.get(params).min(32),
            writes_max: WRITES_MAX.get(params),
            is_shuffled: Param::STRICT.get(params),
        }
    }

    /// The key and the value of a write, counted from 1. The values of each key count from 1 too.
    pub fn write(self, number: u64) -> (i64, i64) {
        let (block, within) = ((number - 1) / BLOCK as u64, (number - 1) as usize % BLOCK);
        self.last_write(self.places_in(block)[within], number)
    }

    /// The key at a random place after so many writes.
    pub fn random_key(self, writes: u64, rng: &mut Rng) -> i64 {
        self.last_write(self.place(rng.next_u64()), writes).0
    }

    /// The keys of the last of so many writes, or else the first key.
    pub fn recent_keys(self, writes: u64, most: usize) -> Vec<i64> {
        let mut keys = Vec::new();
        for (key, _) in (1..=writes.max(1)).rev().take(4 * most).map(|it| self.write(it)) {
            if keys.len() < most && !keys.contains(&key) {
                keys.push(key);
            }
        }
        keys
    }

    fn place(self, number: u64) -> u64 {
        u64::from(number.trailing_zeros()).min(self.places - 1)
    }

    /// The places of the writes in a block, counted from 0.
    fn places_in(self, block: u64) -> [u64; BLOCK] {
        let mut places = std::array::from_fn(|it| self.place(block * BLOCK as u64 + it as u64 + 1));
        if self.is_shuffled {
            let mut rng = Rng::new(block);
            for last in 1..BLOCK {
                places.swap(last, rng.below(last as u64 + 1) as usize);
            }
        }
        places
    }

    /// The last of so many writes at a place, or else the first one to come there.
    fn last_write(self, place: u64, writes: u64) -> (i64, i64) {
        let (block, within) = (writes / BLOCK as u64, writes as usize % BLOCK);
        let whole = block * BLOCK as u64;
        let further = if place + 1 < self.places { whole >> (place + 1) } else { 0 };
        let in_block = self.places_in(block)[..within].iter().filter(|it| **it == place).count();
        let earlier = ((whole >> place) - further + in_block as u64).saturating_sub(1);
        let key = earlier / self.writes_max * self.places + place;
        (key as i64, (earlier % self.writes_max + 1) as i64)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeMap;

    #[test]
    fn without_strict_the_places_are_the_marks_of_a_ruler() {
        let pool = KeyPool { places: 10, writes_max: 100, is_shuffled: false };
        let first = [(0, 1), (1, 1), (0, 2), (2, 1), (0, 3), (1, 2), (0, 4), (3, 1)];
        assert_eq!(Vec::from_iter((1..=8).map(|it| pool.write(it))), first);
        assert_eq!([32, 33].map(|it| pool.write(it)), [(5, 1), (0, 17)]);
    }

    /// Two independent draws of 1/2, 1/4, 1/8, … agree with a probability of 1/3. Within a block, it is
    /// (8·7 + 4·3 + 2·1) / (16·15), or 0.29.
    #[test]
    fn writes_in_a_row_share_a_key_nearly_as_often_as_by_chance_and_count_on() {
        let pool = KeyPool { places: 10, writes_max: 10_000, is_shuffled: true };
        let writes = Vec::from_iter((1..=4_000).map(|it| pool.write(it)));
        let shared = writes.windows(2).filter(|pair| pair[0].0 == pair[1].0).count();
        assert!((1_080..1_280).contains(&shared), "{shared}");
        let mut last = BTreeMap::new();
        for (key, value) in writes {
            assert_eq!(last.insert(key, value).unwrap_or(0), value - 1);
        }
        assert_eq!([last[&0], last[&1], last[&2]], [2_000, 1_000, 500]);
    }
}
