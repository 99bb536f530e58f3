//! A view: is there an order of some operations in which every read finds what was written last?

use super::history::{Value, Write};
use super::order::Order;
use crate::check::bits::Bits;
use crate::check::search::{Places, hash};
use crate::check::turns::end_turn;

/// How many configurations a turn of the search tries.
const TURN: u32 = 64;

/// An operation of a view.
#[derive(Clone, Debug)]
pub(super) struct Item {
    /// Its place in the history.
    pub call: usize,
    /// The place of its key.
    pub key: usize,
    /// The value that it must read.
    pub read: Option<Value>,
    /// What it writes.
    pub write: Option<Write>,
    /// True if the view has to contain it.
    pub required: bool,
}

/// Operations, and the order that they have to keep.
#[derive(Clone, Debug)]
pub(super) struct View {
    /// The operations.
    pub items: Vec<Item>,
    /// Their order.
    pub order: Order,
    /// The number of keys.
    pub keys: usize,
}

/// The state of a search for a view.
#[derive(Clone)]
struct Place {
    values: Vec<Value>,
    placed: Bits,
}

impl View {
    /// Returns true if there is such an order, and `None` if the work ran out first.
    pub async fn exists(&self, budget: &mut u64) -> Option<bool> {
        let mut order = self.order.clone();
        self.complete_order(&mut order, budget).await?;
        if !order.cycle().is_empty() {
            return Some(false);
        }
        let mut here = Place { values: vec![None; self.keys], placed: Bits::new(self.items.len()) };
        let mut seen = Seen::default();
        let mut stack: Vec<(Place, usize)> = Vec::new();
        let (mut next, mut tried) = (0, 0u32);
        loop {
            if next == 0 {
                self.place_harmless(&order, &mut here);
                if self.is_complete(&here) {
                    return Some(true);
                }
            }
            let hopeless = next == 0 && (self.is_stuck(&here) || !seen.admit(&here));
            let end = self.items.len();
            let found = (next..end).find(|&at| !hopeless && self.may_write(&order, &here, at));
            match found {
                Some(at) => {
                    *budget = budget.checked_sub(1)?;
                    stack.push((here.clone(), at + 1));
                    self.place(&mut here, at);
                    next = 0;
                }
                None => match stack.pop() {
                    Some(before) => (here, next) = before,
                    None => return Some(false),
                },
            }
            tried = tried.wrapping_add(1);
            if tried.is_multiple_of(TURN) {
                end_turn().await;
            }
        }
    }

    /// Adds what follows from reads that can have returned only one write: another write of the key
    /// comes before that write or after the read.
    async fn complete_order(&self, order: &mut Order, budget: &mut u64) -> Option<()> {
        let sources: Vec<(usize, Option<usize>)> =
            (0..self.items.len()).filter_map(|read| Some((read, self.source(read)?))).collect();
        loop {
            let mut grown = false;
            for &(read, source) in &sources {
                if let Some(source) = source {
                    grown |= order.add(source, read);
                }
                for other in self.writes(self.items[read].key) {
                    if other == read || Some(other) == source || !self.items[other].required {
                        continue;
                    }
                    match source {
                        Some(source) if order.has(other, read) => grown |= order.add(other, source),
                        Some(source) if order.has(source, other) => grown |= order.add(read, other),
                        Some(_) => {}
                        None => grown |= order.add(read, other),
                    }
                }
                *budget = budget.checked_sub(1)?;
            }
            if !grown || !order.cycle().is_empty() {
                return Some(());
            }
            end_turn().await;
        }
    }

    /// Returns the write that a read must have returned, if there is only one candidate;
    /// `Some(None)` stands for the initial value.
    fn source(&self, read: usize) -> Option<Option<usize>> {
        let value = self.items[read].read.as_ref()?;
        let leaves = |&at: &usize| {
            let write = self.items[at].write.as_ref();
            at != read && write.is_some_and(|write| write.may_leave(value))
        };
        let mut writes = self.writes(self.items[read].key).filter(leaves);
        match (writes.next(), writes.next(), value) {
            (None, _, None) => Some(None),
            (Some(write), None, Some(_)) => Some(Some(write)),
            _ => None,
        }
    }

    fn writes(&self, key: usize) -> impl Iterator<Item = usize> {
        let items = self.items.iter().enumerate();
        items.filter(move |(_, item)| item.key == key && item.write.is_some()).map(|(at, _)| at)
    }

    /// Places operations that cannot block others: reads that find their value, and writes of keys
    /// that no remaining call reads.
    fn place_harmless(&self, order: &Order, here: &mut Place) {
        loop {
            let mut placed = false;
            for (at, item) in self.items.iter().enumerate() {
                let free = !here.placed.has(at) && order.before(at).within(&here.placed);
                if !free || !item.required || !self.fits(here, at) {
                    continue;
                }
                let asked = |other: usize| {
                    let it = &self.items[other];
                    other != at
                        && it.key == item.key
                        && it.read.is_some()
                        && !here.placed.has(other)
                };
                if item.write.is_none() || !(0..self.items.len()).any(asked) {
                    self.place(here, at);
                    placed = true;
                }
            }
            if !placed {
                return;
            }
        }
    }

    fn fits(&self, here: &Place, at: usize) -> bool {
        let Item { key, read, .. } = &self.items[at];
        read.as_ref().is_none_or(|value| here.values[*key] == *value)
    }

    fn may_write(&self, order: &Order, here: &Place, at: usize) -> bool {
        let free = !here.placed.has(at) && order.before(at).within(&here.placed);
        free && self.items[at].write.is_some() && self.fits(here, at)
    }

    fn place(&self, here: &mut Place, at: usize) {
        let Item { key, write, .. } = &self.items[at];
        here.placed.set(at, true);
        if let Some(write) = write {
            here.values[*key] = write.after(&here.values[*key]);
        }
    }

    fn is_complete(&self, here: &Place) -> bool {
        let mut items = self.items.iter().enumerate();
        items.all(|(at, item)| !item.required || here.placed.has(at))
    }

    /// Returns true if some read can never find its value any more.
    fn is_stuck(&self, here: &Place) -> bool {
        self.items.iter().enumerate().any(|(read, item)| {
            let Some(value) = item.read.as_ref().filter(|_| !here.placed.has(read)) else {
                return false;
            };
            let leaves = |at: usize| {
                let write = self.items[at].write.as_ref();
                at != read && !here.placed.has(at) && write.is_some_and(|it| it.may_leave(value))
            };
            here.values[item.key] != *value && !self.writes(item.key).any(leaves)
        })
    }
}

/// The visited configurations.
#[derive(Default)]
struct Seen {
    places: Places,
    known: Vec<Place>,
}

impl Seen {
    /// Remembers a configuration. Returns true if it is new.
    fn admit(&mut self, here: &Place) -> bool {
        let hash = hash(&(&here.values, &here.placed));
        let same = |at: usize| {
            let known: &Place = &self.known[at];
            known.placed == here.placed && known.values == here.values
        };
        if self.places.find(hash, same).is_some() {
            return false;
        }
        self.places.add(hash);
        self.known.push(here.clone());
        true
    }
}
