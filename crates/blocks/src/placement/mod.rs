//! Placement of keys: consistent hashing and its alternatives, each a pure function of a key and
//! the servers.
//!
//! The store with moving keys uses these schemes, and `interleave placement` compares them. Each
//! file has one scheme with its paper. All of them use only integers, so the results are the same
//! natively and in the page.

pub mod bounded;
pub mod jump;
#[cfg(not(target_arch = "wasm32"))]
pub mod ketama;
pub mod maglev;
#[cfg(not(target_arch = "wasm32"))]
pub mod measure;
pub mod modulo;
pub mod rendezvous;
pub mod ring;

use std::rc::Rc;

/// A server that can hold keys.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Server {
    /// Its number, which does not change when other servers join or leave.
    pub id: u32,
    /// Its share of the keys relative to the others; at least 1.
    pub weight: u32,
}

/// A placement scheme for a given set of servers. Keys are hashes of 64 bits.
pub trait Placement {
    /// The server that owns a key.
    fn owner(&self, key: u64) -> u32;

    /// The candidate number `which` for a further copy. It may be a server that already has a copy;
    /// then the caller asks for the next one. All servers are among the candidates.
    fn candidate(&self, key: u64, which: u32) -> u32;

    /// The number of different candidates.
    fn candidates(&self) -> u32;

    /// The number of different servers, with which the search for owners ends. A scheme with few candidates
    /// can return their number.
    fn servers(&self) -> u32 {
        self.candidates()
    }

    /// How many bytes of memory the scheme needs for its tables.
    fn bytes(&self) -> u64;

    /// The owner and the servers of the other copies: `copies` different servers, or all if there
    /// are fewer.
    fn owners(&self, key: u64, copies: u32) -> Vec<u32> {
        first_different(self, copies, |which| self.candidate(key, which))
    }
}

/// Returns the first `copies` different servers among the candidates for a key.
fn first_different(
    placement: &(impl Placement + ?Sized),
    copies: u32,
    candidate: impl Fn(u32) -> u32,
) -> Vec<u32> {
    let copies = copies.min(placement.servers());
    let mut owners = Vec::with_capacity(copies as usize);
    for which in 0..placement.candidates() {
        let next = candidate(which);
        if !owners.contains(&next) {
            owners.push(next);
        }
        if owners.len() as u32 >= copies {
            break;
        }
    }
    owners
}

/// The schemes of the store.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scheme {
    /// Consistent hashing.
    Ring,
    /// The hash modulo the number of servers.
    Modulo,
    /// Highest random weight.
    Rendezvous,
    /// Jump consistent hash.
    Jump,
    /// Maglev's lookup table.
    Maglev,
    /// Consistent hashing with bounded loads.
    Bounded,
}

impl Scheme {
    /// Their names, in the order of the type.
    pub const WORDS: &'static [&'static str] =
        &["ring", "modulo", "rendezvous", "jump", "maglev", "bounded"];

    /// All of them.
    pub const ALL: [Scheme; 6] = [
        Scheme::Ring,
        Scheme::Modulo,
        Scheme::Rendezvous,
        Scheme::Jump,
        Scheme::Maglev,
        Scheme::Bounded,
    ];

    /// Returns the scheme with the given name.
    pub fn find(word: &str) -> Option<Scheme> {
        Self::WORDS.iter().position(|known| *known == word).map(|place| Self::ALL[place])
    }

    /// Its name.
    pub fn word(self) -> &'static str {
        Self::WORDS[self as usize]
    }

    /// Creates the scheme for these servers, at least one. `tokens` is the number of places that a
    /// server of weight 1 has on a ring.
    pub fn place(self, servers: &[Server], tokens: u32) -> Rc<dyn Placement> {
        match self {
            Scheme::Ring => Rc::new(ring::Ring::of(servers, tokens)),
            Scheme::Modulo => Rc::new(modulo::Modulo::new(servers)),
            Scheme::Rendezvous => Rc::new(rendezvous::Rendezvous::new(servers)),
            Scheme::Jump => Rc::new(jump::Jump::new(servers)),
            Scheme::Maglev => Rc::new(maglev::Maglev::new(servers, maglev::SMALL)),
            Scheme::Bounded => Rc::new(bounded::Parts::new(servers, tokens)),
        }
    }
}

/// The hash of a text or number, one function for each seed: XXH64.
pub fn hash(bytes: &[u8], seed: u64) -> u64 {
    xxhash_rust::xxh64::xxh64(bytes, seed)
}

/// Counts the different servers in a list.
fn count_servers(servers: impl Iterator<Item = u32>) -> u32 {
    let mut servers: Vec<u32> = servers.collect();
    // A list that is grouped by server leaves little to sort.
    servers.dedup();
    servers.sort_unstable();
    servers.dedup();
    servers.len() as u32
}

/// Repeats each server as often as its weight, for schemes without weights.
fn by_weight(servers: &[Server]) -> Rc<[u32]> {
    let places = servers.iter().flat_map(|server| (0..server.weight).map(|_| server.id));
    places.collect()
}
