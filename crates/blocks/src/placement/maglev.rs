//! Maglev hashing: the servers take turns to fill a lookup table, each by its own preferences.
//!
//! D. Eisenbud et al.: *Maglev: A Fast and Reliable Software Network Load Balancer* (NSDI 2016),
//! section 3.4. The table is nearly even for any hashes, and a lookup is a single access. The
//! price: a change moves slightly more keys than necessary. A server with a higher weight has more
//! turns, as the paper suggests.

use super::{Placement, Server, hash};

/// The size of the table that the paper uses most: a prime.
pub const PAPER: u32 = 65_537;
/// A prime more than 100 times as large as the largest cluster here, as section 3.4 requires.
pub const SMALL: u32 = 8_191;

/// The order in which a server prefers the entries of a table whose size is a prime.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Permutation {
    /// The first entry.
    pub offset: u32,
    /// The distance to the next one; not 0.
    pub skip: u32,
}

impl Permutation {
    /// The preferences of a server, from two hashes of its number.
    pub fn of(server: u32, size: u32) -> Permutation {
        let draw = |seed, below: u32| (hash(&server.to_le_bytes(), seed) % u64::from(below)) as u32;
        Permutation { offset: draw(1, size), skip: draw(2, size - 1) + 1 }
    }

    /// The entry at position `which` of the order.
    pub fn nth(self, which: u32, size: u32) -> u32 {
        let far = u64::from(self.offset) + u64::from(which) * u64::from(self.skip);
        (far % u64::from(size)) as u32
    }
}

/// Fills a table: the servers, given by their preferences and weights, take turns, and each takes
/// its first free entry. Returns the server of each entry.
pub fn populate(size: u32, servers: &[(Permutation, u32)]) -> Vec<u32> {
    const FREE: u32 = u32::MAX;
    let mut table = vec![FREE; size as usize];
    let mut next = vec![0; servers.len()];
    let mut filled = 0;
    while filled < size {
        for (server, (permutation, weight)) in servers.iter().enumerate() {
            for _ in 0..(*weight).min(size - filled) {
                let wanted = (next[server]..)
                    .find(|which| table[permutation.nth(*which, size) as usize] == FREE);
                let wanted = wanted.unwrap_or_default();
                table[permutation.nth(wanted, size) as usize] = server as u32;
                next[server] = wanted + 1;
                filled += 1;
            }
        }
    }
    table
}

/// The table.
pub struct Maglev {
    table: Vec<u32>,
    servers: u32,
}

impl Maglev {
    /// The table of these servers. Its size must be a prime.
    pub fn new(servers: &[Server], size: u32) -> Maglev {
        let preferences =
            servers.iter().map(|server| (Permutation::of(server.id, size), server.weight));
        let preferences: Vec<(Permutation, u32)> = preferences.collect();
        let table =
            populate(size, &preferences).into_iter().map(|place| servers[place as usize].id);
        Maglev { table: table.collect(), servers: servers.len() as u32 }
    }
}

impl Placement for Maglev {
    fn owner(&self, key: u64) -> u32 {
        self.candidate(key, 0)
    }

    /// Copies are on the next other servers in the table. The paper is about connections, which
    /// have no copies.
    fn candidate(&self, key: u64, which: u32) -> u32 {
        let size = self.table.len() as u64;
        self.table[((key % size + u64::from(which)) % size) as usize]
    }

    fn candidates(&self) -> u32 {
        self.table.len() as u32
    }

    fn servers(&self) -> u32 {
        self.servers
    }

    fn bytes(&self) -> u64 {
        self.table.len() as u64 * 4
    }
}
