//! Modulo placement: server number `hash mod n`.
//!
//! The simplest scheme. It spreads keys evenly and needs no tables. But when a server is added to n
//! others, only one key in n + 1 stays: those with the same remainder for both numbers.

use std::rc::Rc;

use super::{Placement, Server, by_weight};

/// The servers in order.
pub struct Modulo(Rc<[u32]>);

impl Modulo {
    /// Creates the scheme. A server counts as often as its weight.
    pub fn new(servers: &[Server]) -> Modulo {
        Modulo(by_weight(servers))
    }
}

impl Placement for Modulo {
    fn owner(&self, key: u64) -> u32 {
        self.candidate(key, 0)
    }

    fn candidate(&self, key: u64, which: u32) -> u32 {
        let count = self.0.len() as u64;
        self.0[((key % count + u64::from(which)) % count) as usize]
    }

    fn candidates(&self) -> u32 {
        self.0.len() as u32
    }

    fn bytes(&self) -> u64 {
        self.0.len() as u64 * 4
    }
}
