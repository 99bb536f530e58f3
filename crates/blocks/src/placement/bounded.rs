//! Consistent hashing with bounded loads: no server holds more than 1.25 times its share.
//!
//! V. Mirrokni, M. Thorup, M. Zadimoghaddam: *Consistent Hashing with Bounded Loads* (SODA 2018).
//! With m keys, n servers and a balance c = 1 + ε, a server holds at most ⌈c·m/n⌉ keys.
//! If a key's server is full, the key goes to the next server clockwise that is not. Keys are
//! placed in a fixed order, so that their placement depends only on the present servers and not on
//! the history.
//!
//! This requires that all keys are known. In the store, servers know only the bounds, so it places
//! parts instead: the circle is divided into equal parts, which are placed like keys, and a key
//! belongs to the server of its part.

use super::ring::{Ring, position};
use super::{Placement, Server};

/// The balance c in quarters: 1.25.
const BALANCE: (u64, u64) = (5, 4);

/// The number of parts of the circle: 64 servers have 16 each.
const PARTS: u32 = 1_024;

/// The maximum number of keys on a server of weight `weight`, given the total weight of all servers.
pub fn capacity(keys: u64, weight: u32, total: u64) -> u64 {
    (keys * u64::from(weight) * BALANCE.0).div_ceil(total * BALANCE.1)
}

/// Places keys in the given order. Returns for each the index of its token on the ring.
pub fn assign(
    ring: &Ring,
    servers: &[Server],
    keys: impl ExactSizeIterator<Item = u64>,
) -> Vec<u32> {
    let total = servers.iter().map(|server| u64::from(server.weight)).sum();
    let count = keys.len() as u64;
    let most = servers.iter().map(|server| server.id).max().unwrap_or_default();
    let mut room = vec![0; most as usize + 1];
    for server in servers {
        room[server.id as usize] = capacity(count, server.weight, total);
    }
    let tokens = ring.tokens();
    let place = |key| {
        let mut at = ring.successor(position(key));
        while room[tokens[at].server as usize] == 0 {
            at = (at + 1) % tokens.len();
        }
        room[tokens[at].server as usize] -= 1;
        at as u32
    };
    keys.map(place).collect()
}

/// The ring with the placement of its parts.
pub struct Parts {
    ring: Ring,
    /// For each part, the index of its token on the ring.
    parts: Vec<u32>,
}

impl Parts {
    /// Places the parts of the circle on the ring of these servers.
    pub fn new(servers: &[Server], tokens: u32) -> Parts {
        let ring = Ring::of(servers, tokens);
        let parts = assign(&ring, servers, (0..PARTS).map(middle));
        Parts { ring, parts }
    }
}

/// A key in the middle of a part.
fn middle(part: u32) -> u64 {
    (2 * u64::from(part) + 1) << (63 - PARTS.ilog2())
}

impl Placement for Parts {
    fn owner(&self, key: u64) -> u32 {
        self.candidate(key, 0)
    }

    fn candidate(&self, key: u64, which: u32) -> u32 {
        let first = self.parts[(key >> (64 - PARTS.ilog2())) as usize];
        let tokens = self.ring.tokens();
        tokens[(first + which) as usize % tokens.len()].server
    }

    fn candidates(&self) -> u32 {
        self.ring.candidates()
    }

    fn servers(&self) -> u32 {
        self.ring.servers()
    }

    fn bytes(&self) -> u64 {
        self.ring.bytes() + self.parts.len() as u64 * 4
    }
}
