//! The keys of logs and transactions: a few are in use, and each is replaced after so many writes.
//!
//! As in Elle, each place in the pool is used half as often as the one before. An operation knows only
//! its number, so the writes take the places in a fixed order, that of the marks on a ruler: 0 1 0 2 0 1 0 3.

use super::SHARED;
use interleave_sim::info::{ParamInfo, Params};
use interleave_sim::keys::Count;
use interleave_sim::rng::Rng;

const KEY_COUNT: Count = Count::new("key_count", SHARED);
const WRITES_MAX: Count = Count::new("max_writes_per_key", SHARED + 1);

#[derive(Clone, Copy)]
pub struct KeyPool {
    places: u64,
    writes_max: u64,
}

impl KeyPool {
    /// The first two settings of a workload with a pool.
    pub const KEY_COUNT: ParamInfo = ParamInfo::count(
        KEY_COUNT.name,
        10,
        1..=1_000,
        "How many keys a load and the fuzzer use at a time.",
    );
    pub const WRITES_MAX: ParamInfo = ParamInfo::count(
        WRITES_MAX.name,
        16,
        1..=10_000,
        "The most writes to a key, after which a new key takes its place.",
    );

    pub fn new(params: &Params) -> KeyPool {
        // No run is long enough to reach a later place.
        KeyPool { places: KEY_COUNT.get(params).min(32), writes_max: WRITES_MAX.get(params) }
    }

    /// The key and the value of a write, counted from 1. The values of each key count from 1 too.
    pub fn write(self, number: u64) -> (i64, i64) {
        self.last_write(self.place(number), number)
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

    /// The last of so many writes at a place, or else the first one to come there.
    fn last_write(self, place: u64, writes: u64) -> (i64, i64) {
        let further = if place + 1 < self.places { writes >> (place + 1) } else { 0 };
        let earlier = ((writes >> place) - further).saturating_sub(1);
        let key = earlier / self.writes_max * self.places + place;
        (key as i64, (earlier % self.writes_max + 1) as i64)
    }
}
