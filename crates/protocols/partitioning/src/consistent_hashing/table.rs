//! The owners of keys among a set of servers.
//!
//! After each change of the membership, every server and the properties ask for the owners of every
//! key. So a table remembers its answers for the keys that exist from the start.

use std::cell::Cell;
use std::rc::Rc;

use super::first_keys::FirstKeys;
use interleave_blocks::placement::Placement;
use interleave_blocks::quorum::bit;
use interleave_model::types::NodeId;

/// A placement of all copies of keys.
#[doc(hidden)]
pub struct Table {
    placement: Rc<dyn Placement>,
    copies: u32,
    /// The flaw `copies_on_one_server`.
    next_tokens: bool,
    keys: Rc<FirstKeys>,
    /// For each of `keys`, a bit for every owner; 0 until the first question.
    sets: Vec<Cell<u64>>,
    /// For each of `keys` whose set is known, its first owner.
    firsts: Vec<Cell<u8>>,
}

impl Table {
    /// Creates a table that puts `copies` copies of each key on the servers of a placement.
    pub(crate) fn new(
        placement: Rc<dyn Placement>,
        copies: u32,
        next_tokens: bool,
        keys: Rc<FirstKeys>,
    ) -> Table {
        let count = keys.all().len();
        let (sets, firsts) = (vec![Cell::new(0); count], vec![Cell::new(0); count]);
        Table { placement, copies, next_tokens, keys, sets, firsts }
    }

    /// The owners of a key, in order.
    pub(crate) fn owners(&self, key: u64) -> Vec<NodeId> {
        if self.next_tokens {
            let candidate = |which| NodeId(self.placement.candidate(key, which));
            let mut servers: Vec<NodeId> = (0..self.copies).map(candidate).collect();
            servers.dedup();
            return servers;
        }
        self.placement.owners(key, self.copies).into_iter().map(NodeId).collect()
    }

    /// The first owner of a key.
    pub(crate) fn first(&self, key: u64) -> NodeId {
        self.look_up(key).0
    }

    /// A bit for every owner of a key.
    pub(crate) fn set(&self, key: u64) -> u64 {
        self.look_up(key).1
    }

    fn look_up(&self, key: u64) -> (NodeId, u64) {
        let place = self.keys.place(key);
        if let Some(place) = place.filter(|place| self.sets[*place].get() != 0) {
            return (NodeId(u32::from(self.firsts[place].get())), self.sets[place].get());
        }

        let owners = self.owners(key);
        let (first, set) = (owners[0], owners.iter().fold(0, |set, node| set | bit(*node)));
        if let Some(place) = place {
            self.firsts[place].set(first.0 as u8);
            self.sets[place].set(set);
        }
        (first, set)
    }
}
