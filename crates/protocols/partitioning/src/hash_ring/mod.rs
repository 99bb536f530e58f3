//! The hash ring that the store and the caches share: where its tokens and keys are.
//!
//! A ring is a circle of 2³² *angles*. One with a `size` has only that many positions, at equal
//! distances, and shows their numbers. The upper half of a key's hash is its angle.

mod given;
mod labels;
mod moves;
mod questions;
mod racks;
mod scale;
mod snapshot;

use std::cell::OnceCell;
use std::rc::Rc;

use given::Given;
pub use given::POSITIONS_MAX;
pub(crate) use questions::{HasRing, questions};
pub(crate) use racks::Racks;
use scale::{ByNumber, Scale};
pub(crate) use snapshot::Snapshot;

use interleave_blocks::placement::ring::{Ring, Token, place, position};
use interleave_blocks::placement::{Placement, Scheme, Server, hash};
use interleave_model::types::NodeId;
use interleave_sim::session::Setup;

/// The largest size of a ring.
pub const SIZE_MAX: u64 = 1 << 32;
/// The size of a ring with given positions, if the scenario states none.
pub(crate) const DEGREES: u64 = 360;

/// A key with its place.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[doc(hidden)]
pub struct Key {
    /// Its hash, which is its place on the circle.
    pub hash: u64,
    /// Its name.
    pub name: Rc<str>,
}

/// The positions of all tokens and keys, whether or not their servers are members.
#[derive(Clone, Debug)]
pub(crate) struct HashRing {
    pub racks: Racks,
    /// `None` for a ring without numbers.
    scale: Option<Scale>,
    servers: u32,
    /// The number of tokens of a server without given ones.
    tokens: u32,
    given: Rc<Given>,
    /// The tokens of all servers at weight 1, clockwise, if the ring has numbers.
    first_tokens: OnceCell<Rc<[Token]>>,
}

impl Key {
    /// Returns the key with the given name, at its hash.
    pub fn new(name: &str) -> Key {
        Key { hash: hash(name.as_bytes(), 0), name: name.into() }
    }

    fn moved_to(self, at: u32) -> Key {
        Key { hash: (u64::from(at) << 32) | (self.hash & 0xffff_ffff), ..self }
    }
}

impl HashRing {
    /// Creates a ring on which hashes decide all positions. One of size 0 has no numbers.
    pub fn new(size: u64, servers: u32, tokens: u32) -> HashRing {
        let scale = (size > 0).then_some(Scale { size, lowest: 0 });
        let (racks, given, first_tokens) = Default::default();
        HashRing { racks, scale, servers, tokens, given, first_tokens }
    }

    /// Takes over the `place` and `keys` lines of a scenario.
    pub fn read(&mut self, setup: &Setup) {
        let size = self.scale.map_or(DEGREES, |scale| scale.size);
        if let Some((scale, given)) = Given::read(setup, size) {
            (self.scale, self.given) = (Some(scale), Rc::new(given));
        }
    }

    /// Says what is wrong with a `given` line of that scenario.
    pub fn check(&self, node: NodeId, words: &[&str]) -> Result<(), String> {
        self.given.check(node, words)
    }

    /// Returns the key with a name.
    pub fn key(&self, name: &str) -> Key {
        if let Some(key) = self.given.keys.iter().find(|key| &*key.name == name) {
            return key.clone();
        }
        let key = Key::new(name);
        let Some(scale) = self.scale else { return key };
        let at = scale.round(position(key.hash));
        key.moved_to(at)
    }

    /// Returns key number `nth`, from 1: a given one, or else `k1`, `k2` and so on.
    pub fn nth_key(&self, nth: u64) -> Key {
        let given = self.given.keys.get(nth.saturating_sub(1) as usize).cloned();
        given.unwrap_or_else(|| self.key(&format!("k{nth}")))
    }

    /// The given keys, or else `count` numbered ones, clockwise.
    pub fn first_keys(&self, count: u64) -> Vec<Key> {
        let mut keys = self.given.keys.clone();
        if keys.is_empty() {
            keys.extend((1..=count).map(|nth| self.nth_key(nth)));
        }
        keys.sort_unstable();
        keys
    }

    /// Returns the placement of keys on some servers, at least one.
    pub fn place(&self, scheme: Scheme, servers: &[Server]) -> Rc<dyn Placement> {
        let placement: Rc<dyn Placement> = match (scheme, self.scale) {
            (Scheme::Ring, _) => Rc::new(self.of(servers)),
            (Scheme::Modulo, Some(scale)) => Rc::new(ByNumber::new(scale, servers)),
            _ => scheme.place(servers, self.tokens),
        };
        self.racks.spread(placement, servers)
    }

    /// Returns the tokens of some servers. Those that a weight adds are hashed.
    pub fn of(&self, servers: &[Server]) -> Ring {
        let Some(scale) = self.scale else { return Ring::of(servers, self.tokens) };
        let first = self.first_tokens.get_or_init(|| self.deal_tokens(scale).into());
        let mut tokens: Vec<Token> = Vec::new();
        for &Server { id, weight } in servers {
            let before = tokens.len();
            tokens.extend(first.iter().filter(|token| token.server == id));
            let count = (tokens.len() - before) as u32;
            for which in count..count * weight {
                let at = scale.round(place(id, which));
                if find(first, at).is_err() {
                    tokens.push(Token { at, server: id });
                }
            }
        }
        Ring::new(tokens)
    }

    /// Gives hashed tokens to the servers without given ones, in turn. A token takes the next free
    /// position. On a full ring, only a server's first token is placed, and shares its position.
    fn deal_tokens(&self, scale: Scale) -> Vec<Token> {
        let mut tokens = self.given.tokens.clone();
        let hashed = Vec::from_iter((0..self.servers).filter(|id| !self.given.places(*id)));
        for which in 0..self.tokens {
            for &server in &hashed {
                let is_full = tokens.len() as u64 >= scale.size;
                if is_full && which > 0 {
                    return tokens;
                }
                let mut at = scale.round(place(server, which));
                while !is_full && find(&tokens, at).is_ok() {
                    at = scale.angle(scale.number(at) + 1);
                }
                let (Ok(index) | Err(index)) = find(&tokens, at);
                tokens.insert(index, Token { at, server });
            }
        }
        tokens
    }

    /// The number that readers see for an angle.
    fn number(&self, at: u32) -> i64 {
        self.scale.unwrap_or(Scale::FULL).number(at)
    }
}

/// Warns of a ring that has fewer positions than servers.
pub(crate) fn unless_roomy(size: u64, servers: u32) -> Option<String> {
    let warning = "`size` should be at least `nodes`, or servers may share a position.";
    (1..u64::from(servers)).contains(&size).then(|| warning.to_string())
}

/// Searches tokens that are in clockwise order.
fn find(tokens: &[Token], at: u32) -> Result<usize, usize> {
    tokens.binary_search_by_key(&at, |token| token.at)
}
