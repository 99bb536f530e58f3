//! A map of limited size that evicts the least recently used key.

use super::table::Table;
use interleave_sim::chunks::Chunks;

/// The slot that closes the ring of all others. It holds no key.
const HEAD: u32 = 0;

/// The entries in a doubly linked ring, in the order of their use.
#[derive(Clone, Debug, Hash)]
pub struct Lru<T> {
    capacity: u32,
    /// The slot of each key, or [`HEAD`].
    slots: Table<u32>,
    links: Table<Link>,
    /// The value of slot `i + 1`.
    values: Chunks<T>,
    /// The slots whose keys were removed.
    free: Vec<u32>,
}

#[derive(Clone, Copy, Debug, Default, Hash)]
struct Link {
    key: u32,
    older: u32,
    newer: u32,
}

impl<T: Clone> Lru<T> {
    pub fn new(capacity: u32) -> Lru<T> {
        let (slots, links, values, free) = Default::default();
        Lru { capacity, slots, links, values, free }
    }

    /// The number of keys.
    pub fn len(&self) -> u64 {
        self.values.len() - self.free.len() as u64
    }

    /// The value of a key, which thereby is the most recently used.
    pub fn touch(&mut self, key: u32) -> Option<&T> {
        let slot = self.slot(key)?;
        self.unlink(slot);
        self.link(slot, key);
        self.values.get(u64::from(slot) - 1)
    }

    /// Stores a value. Returns the key that had to go for it.
    pub fn insert(&mut self, key: u32, value: T) -> Option<u32> {
        self.remove(key);
        let oldest = self.links.get(self.links.get(HEAD.into()).newer.into()).key;
        let evicted = (self.len() >= self.capacity.into()).then_some(oldest);
        evicted.inspect(|key| self.remove(*key));

        let slot = self.free.pop().unwrap_or(self.values.len() as u32 + 1);
        match self.values.get_mut(u64::from(slot) - 1) {
            Some(old) => *old = value,
            None => self.values.push(value),
        }
        *self.slots.get_mut(key.into()) = slot;
        self.link(slot, key);
        evicted
    }

    pub fn remove(&mut self, key: u32) {
        if let Some(slot) = self.slot(key) {
            self.unlink(slot);
            *self.slots.get_mut(key.into()) = HEAD;
            self.free.push(slot);
        }
    }

    fn slot(&self, key: u32) -> Option<u32> {
        Some(self.slots.get(key.into())).filter(|slot| *slot != HEAD)
    }

    fn unlink(&mut self, slot: u32) {
        let Link { older, newer, .. } = self.links.get(slot.into());
        self.links.get_mut(older.into()).newer = newer;
        self.links.get_mut(newer.into()).older = older;
    }

    /// Puts a slot between the most recently used one and the head.
    fn link(&mut self, slot: u32, key: u32) {
        let older = std::mem::replace(&mut self.links.get_mut(HEAD.into()).older, slot);
        self.links.get_mut(older.into()).newer = slot;
        *self.links.get_mut(slot.into()) = Link { key, older, newer: HEAD };
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use interleave_sim::rng::Rng;

    #[test]
    fn behaves_as_a_list_in_the_order_of_use() {
        let (mut lru, mut list, mut rng) = (Lru::new(5), Vec::<(u32, u64)>::new(), Rng::new(1));
        for value in 0..10_000 {
            let key = rng.below(12) as u32;
            let old = list.iter().position(|it| it.0 == key).map(|place| list.remove(place));
            match rng.below(3) {
                0 => lru.remove(key),
                1 => {
                    assert_eq!(lru.touch(key).copied(), old.map(|it| it.1));
                    list.extend(old);
                }
                _ => {
                    list.push((key, value));
                    assert_eq!(lru.insert(key, value), (list.len() > 5).then(|| list.remove(0).0));
                }
            }
            assert_eq!(lru.len(), list.len() as u64);
        }
    }
}
