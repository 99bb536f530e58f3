//! The event queue: a heap of 128-bit numbers.
//!
//! An entry consists of its time (64 bits), its order among entries of the same time (38 bits) and
//! its payload (26 bits), packed so that two entries compare as numbers. The queue is the hottest
//! part of the kernel, and packing makes it about twice as fast as a derived `Ord`.

use std::cmp::Reverse;
use std::collections::BinaryHeap;

use interleave_model::types::Time;

const DUE_BITS: u32 = 26;
const PAYLOAD_BITS: u32 = DUE_BITS - 2;

/// The number of message slots that an entry can address.
pub const MAX_SLOTS: usize = 1 << PAYLOAD_BITS;

/// The queue.
#[derive(Clone, Debug, Default)]
pub struct Queue {
    heap: BinaryHeap<Reverse<u128>>,
}

/// A scheduled event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Entry {
    /// The virtual time.
    pub at: Time,
    /// Its order among entries of the same time.
    pub order: u64,
    /// The payload.
    pub due: Due,
}

/// The payload of an entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Due {
    /// The message in that slot arrives.
    Message(u32),
    /// A node's timer fires.
    Timer(u8, u8),
    /// The pause of that number ends at that node. The number is counted modulo 65,536.
    Wake(u8, u16),
    /// A user wants to send a request.
    Arrival,
    /// That node has worked through the first message of its queue.
    Served(u8),
}

impl Queue {
    /// Inserts an entry.
    #[inline]
    pub fn push(&mut self, entry: Entry) {
        self.heap.push(Reverse(entry.pack()));
    }

    /// The number of entries, including those that are out of date.
    pub fn len(&self) -> usize {
        self.heap.len()
    }

    /// Keeps the entries for which `keep` returns true.
    pub fn retain(&mut self, mut keep: impl FnMut(Entry) -> bool) {
        self.heap.retain(|Reverse(packed)| keep(Entry::unpack(*packed)));
    }

    /// The earliest entry.
    #[inline(always)]
    pub fn peek(&self) -> Option<Entry> {
        self.heap.peek().map(|Reverse(packed)| Entry::unpack(*packed))
    }

    /// Removes the earliest entry.
    #[inline]
    pub fn pop(&mut self) -> Option<Entry> {
        self.heap.pop().map(|Reverse(packed)| Entry::unpack(packed))
    }
}

impl Entry {
    #[inline(always)]
    fn pack(self) -> u128 {
        let due = match self.due {
            Due::Message(slot) => u64::from(slot),
            Due::Timer(node, tag) => 1 << PAYLOAD_BITS | u64::from(node) << 8 | u64::from(tag),
            Due::Wake(node, pause) => 2 << PAYLOAD_BITS | u64::from(node) << 16 | u64::from(pause),
            Due::Arrival => 3 << PAYLOAD_BITS,
            Due::Served(node) => 3 << PAYLOAD_BITS | 1 << 8 | u64::from(node),
        };
        u128::from(self.at) << 64 | u128::from(self.order << DUE_BITS | due)
    }

    #[inline(always)]
    fn unpack(packed: u128) -> Entry {
        let (at, low) = ((packed >> 64) as Time, packed as u64);
        let payload = low as u32 & ((1 << PAYLOAD_BITS) - 1);
        let due = match low >> PAYLOAD_BITS & 3 {
            0 => Due::Message(payload),
            1 => Due::Timer((payload >> 8) as u8, payload as u8),
            2 => Due::Wake((payload >> 16) as u8, payload as u16),
            _ if payload == 0 => Due::Arrival,
            _ => Due::Served(payload as u8),
        };
        Entry { at, order: low >> DUE_BITS, due }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn entries_come_out_by_time_then_by_order_as_they_went_in() {
        let entry = |at, order, due| Entry { at, order, due };
        let sorted = [
            entry(0, 0, Due::Served(0)),
            entry(0, 3, Due::Arrival),
            entry(0, 7, Due::Wake(63, u16::MAX)),
            entry(5, 1, Due::Message(MAX_SLOTS as u32 - 1)),
            entry(5, 2, Due::Message(0)),
            entry(5, 1 << 37, Due::Timer(63, 255)),
            entry(u64::MAX - 1, 3, Due::Timer(0, 0)),
        ];
        let mut queue = Queue::default();
        for place in [3, 0, 6, 4, 2, 5, 1] {
            queue.push(sorted[place]);
        }
        assert_eq!(queue.peek(), Some(sorted[0]));
        let popped: Vec<Entry> = std::iter::from_fn(|| queue.pop()).collect();
        assert_eq!(popped, sorted);
    }

    #[test]
    fn the_heap_agrees_with_sorting() {
        let mut rng = crate::basics::rng::Rng::new(5);
        let mut queue = Queue::default();
        let mut kept: Vec<(Time, u64)> = Vec::new();
        for order in 1..=20_000 {
            let at = rng.below(500);
            queue.push(Entry { at, order, due: Due::Message(7) });
            kept.push((at, order));
            kept.sort_unstable_by(|a, b| b.cmp(a));
            for _ in 0..rng.below(if kept.len() > 60 { 4 } else { 2 }) {
                let popped = queue.pop().map(|entry| (entry.at, entry.order));
                assert_eq!(popped, kept.pop());
            }
        }
        assert!(kept.len() > 30);
    }
}
