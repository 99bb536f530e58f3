//! Consistent hashing: servers and keys have positions on a circle, and a key belongs to the first
//! server at or after its position.
//!
//! D. Karger, E. Lehman, T. Leighton, R. Panigrahy, M. Levine, D. Lewin: *Consistent Hashing and
//! Random Trees* (STOC 1997), section 4. A server has several positions on the circle, its tokens.
//! More tokens even out the arcs, and a server with a higher weight has more (G. DeCandia et al.:
//! *Dynamo* (SOSP 2007), section 4.2). Copies go to the next servers clockwise, without tokens of
//! servers that already have one (section 4.3).

use super::{Placement, Server, count_servers, first_different, hash};

/// A position of a server on the circle of 2³².
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Token {
    /// The position. The token owns the keys after the previous token, up to here.
    pub at: u32,
    /// The server.
    pub server: u32,
}

/// The circle.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Ring {
    tokens: Vec<Token>,
    servers: u32,
}

impl Ring {
    /// Creates a circle with these tokens. If two have the same position, the one of the server
    /// with the lower number comes first, so that the result does not depend on their order.
    pub fn new(mut tokens: Vec<Token>) -> Ring {
        let servers = count_servers(tokens.iter().map(|token| token.server));
        tokens.sort_unstable_by_key(|token| u64::from(token.at) << 32 | u64::from(token.server));
        Ring { tokens, servers }
    }

    /// Creates the circle of these servers, with `tokens` tokens for each unit of weight.
    pub fn of(servers: &[Server], tokens: u32) -> Ring {
        let count = |server: &Server| server.weight * tokens;
        let all = servers.iter().flat_map(|server| {
            (0..count(server)).map(|which| Token { at: place(server.id, which), server: server.id })
        });
        Ring::new(all.collect())
    }

    /// All tokens, clockwise.
    pub fn tokens(&self) -> &[Token] {
        &self.tokens
    }

    /// The index of the first token at or after a position.
    pub fn successor(&self, at: u32) -> usize {
        match self.tokens.partition_point(|token| token.at < at) {
            place if place == self.tokens.len() => 0,
            place => place,
        }
    }
}

impl Placement for Ring {
    fn owner(&self, key: u64) -> u32 {
        self.tokens[self.successor(position(key))].server
    }

    fn candidate(&self, key: u64, which: u32) -> u32 {
        let first = self.successor(position(key));
        self.tokens[(first + which as usize) % self.tokens.len()].server
    }

    fn owners(&self, key: u64, copies: u32) -> Vec<u32> {
        let (tokens, first) = (&self.tokens[..], self.successor(position(key)));
        first_different(self, copies, |which| {
            tokens[(first + which as usize) % tokens.len()].server
        })
    }

    fn candidates(&self) -> u32 {
        self.tokens.len() as u32
    }

    fn servers(&self) -> u32 {
        self.servers
    }

    fn bytes(&self) -> u64 {
        self.tokens.len() as u64 * 8
    }
}

/// The position of a key on the circle.
pub fn position(key: u64) -> u32 {
    (key >> 32) as u32
}

/// The position of a token: the hash of its server's number and its own.
pub fn place(server: u32, which: u32) -> u32 {
    position(hash(&which.to_le_bytes(), u64::from(server) + 1))
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    /// The definition: the server at the least distance clockwise.
    fn nearest(tokens: &[Token], at: u32) -> u32 {
        let distance = |token: &&Token| (token.at.wrapping_sub(at), token.server);
        tokens.iter().min_by_key(distance).expect("some token").server
    }

    proptest! {
        #[test]
        fn a_key_belongs_to_the_nearest_token_clockwise(
            places in prop::collection::vec((0..200u32, 0..9u32), 1..40),
            key in 0..220u32,
        ) {
            let tokens = places.into_iter().map(|(at, server)| Token { at, server });
            let ring = Ring::new(tokens.collect());
            prop_assert_eq!(ring.owner(u64::from(key) << 32), nearest(ring.tokens(), key));
        }

        #[test]
        fn only_the_new_server_gains_keys(
            count in 1..12u32, new in 100..200u32, key: u64,
        ) {
            let server = |id| Server { id, weight: 1 };
            let mut servers: Vec<Server> = (0..count).map(server).collect();
            let before = Ring::of(&servers, 8).owner(key);
            servers.push(server(new));
            let after = Ring::of(&servers, 8).owner(key);
            prop_assert!(after == before || after == new);
        }
    }

    #[test]
    fn copies_are_on_different_servers() {
        let servers: Vec<Server> = (0..5).map(|id| Server { id, weight: 1 + id }).collect();
        let ring = Ring::of(&servers, 8);
        assert_eq!(ring.tokens().len(), 8 * 15);
        for key in 0..1_000 {
            let owners = ring.owners(hash(&u64::to_le_bytes(key), 0), 3);
            let mut distinct = owners.clone();
            distinct.sort_unstable();
            distinct.dedup();
            assert_eq!((owners.len(), distinct.len()), (3, 3));
        }
        assert_eq!(ring.owners(7, 9).len(), 5);
    }
}
