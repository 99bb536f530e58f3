//! Rendezvous hashing, or highest random weight: every server bids for a key, and the highest bid wins.
//!
//! D. Thaler, C. Ravishankar: *Using Name-Based Mappings to Increase Hit Rates* (IEEE/ACM ToN
//! 1998). Copies go to the next lower bids. Weighted servers use the logarithmic method
//! of C. Schindelhauer, G. Schomaker: *Weighted Distributed Hash Tables* (SPAA 2005): the least
//! −ln(bid) / weight wins, so that each server's share is proportional to its weight.

use std::cmp::Reverse;

use super::{Placement, Server, hash};

/// The servers.
pub struct Rendezvous {
    servers: Vec<Server>,
    even: bool,
}

impl Rendezvous {
    /// Creates the scheme for these servers.
    pub fn new(servers: &[Server]) -> Rendezvous {
        let even = servers.windows(2).all(|pair| pair[0].weight == pair[1].weight);
        Rendezvous { servers: servers.to_vec(), even }
    }

    /// The distance of a server from a key: the nearest server owns the key.
    fn distance(&self, key: u64, server: &Server) -> (u64, Reverse<u64>, u32) {
        let bid = hash(&key.to_le_bytes(), u64::from(server.id));
        let distance = match self.even {
            true => 0,
            false => below_one(bid) / u64::from(server.weight),
        };
        (distance, Reverse(bid), server.id)
    }
}

impl Placement for Rendezvous {
    fn owner(&self, key: u64) -> u32 {
        let nearest = self.servers.iter().min_by_key(|server| self.distance(key, server));
        nearest.map_or(0, |server| server.id)
    }

    fn candidate(&self, key: u64, which: u32) -> u32 {
        self.owners(key, which + 1).last().copied().unwrap_or(0)
    }

    /// The nearest servers.
    fn owners(&self, key: u64, copies: u32) -> Vec<u32> {
        let copies = self.servers.len().min(copies as usize);
        let mut nearest = Vec::with_capacity(copies + 1);
        for server in &self.servers {
            let distance = self.distance(key, server);
            let place = nearest.iter().rposition(|it| *it <= distance).map_or(0, |at| at + 1);
            if place < copies {
                nearest.insert(place, distance);
                nearest.truncate(copies);
            }
        }
        nearest.into_iter().map(|(.., id)| id).collect()
    }

    fn candidates(&self) -> u32 {
        self.servers.len() as u32
    }

    fn bytes(&self) -> u64 {
        self.servers.len() as u64 * 8
    }
}

/// −log₂ of a hash as a fraction of 2⁶⁴, with 40 binary places.
fn below_one(hash: u64) -> u64 {
    let hash = hash.max(1);
    let zeros = hash.leading_zeros();
    let mut mantissa = hash << zeros >> 32;
    let mut fraction = 0;
    for _ in 0..40 {
        mantissa *= mantissa;
        let carry = mantissa >> 63;
        mantissa >>= 31 + carry;
        fraction = fraction << 1 | carry;
    }
    ((u64::from(zeros) + 1) << 40) - fraction
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_logarithm_is_one() {
        assert_eq!(below_one(1 << 63), 1 << 40);
        assert_eq!(below_one(1 << 60), 4 << 40);
        // log₂ 0.75 = −0.415037499…
        assert_eq!((below_one(3 << 62) * 1_000_000) >> 40, 415_037);
    }

    #[test]
    fn a_heavy_server_has_as_much_more() {
        let servers = [1, 2, 5].map(|weight| Server { id: weight, weight });
        let placement = Rendezvous::new(&servers);
        let mut counts = [0_u32; 6];
        for key in 0..80_000_u64 {
            counts[placement.owner(hash(&key.to_le_bytes(), 9)) as usize] += 1;
        }
        for (weight, expected) in [(1, 10_000), (2, 20_000), (5, 50_000)] {
            assert!(counts[weight].abs_diff(expected) < 500, "{counts:?}");
        }
    }

    /// The published cases of the Python package *clandestined* (its test_rendezvous_hash.py): the
    /// highest MurmurHash3 of `node-key` wins.
    #[test]
    fn the_highest_bid_wins_as_elsewhere() {
        let bid = |node: &str, key: &str| {
            let mut text = std::io::Cursor::new(format!("{node}-{key}"));
            murmur3::murmur3_32(&mut text, 0).expect("it is read")
        };
        let find = |nodes: &[&'static str], key| {
            *nodes.iter().max_by_key(|node| (bid(node, key), **node)).expect("a node")
        };
        let found = ["ok", "mykey", "wat", "lol"].map(|key| find(&["0", "1", "2"], key));
        assert_eq!(found, ["0", "1", "2", "2"]);
        let found = ["ok", "mykey", "wat", "lol"].map(|key| find(&["0", "1", "2", "3"], key));
        assert_eq!(found, ["0", "1", "2", "3"]);
        let found = ["ok", "mykey", "wat"].map(|key| find(&["0", "2"], key));
        assert_eq!(found, ["0", "0", "2"]);
    }
}
