//! The ketama ring, which memcached's clients use: consistent hashing with MD5 and 160 tokens for a
//! server of average weight.
//!
//! R. Jones: *libketama: a consistent hashing algorithm for memcache clients* (2007). A server of
//! the weight w has ⌊w / total · 40 · servers⌋ groups of four tokens; each group is the MD5 of
//! `label-number`, read as four little-endian numbers. The library computes the number of groups in
//! single precision, which for some numbers of servers (61 is the first) makes one group less; here
//! the division is exact.

use md5::{Digest, Md5};

use super::ring::{Ring, Token};

/// How many groups of four tokens a server of average weight has.
const GROUPS: u64 = 40;

/// The ring of servers with these labels and weights. A server's number is its index in the list.
pub fn ring(servers: &[(&str, u32)]) -> Ring {
    let total: u64 = servers.iter().map(|(_, weight)| u64::from(*weight)).sum();
    let mut tokens = Vec::new();
    for (server, (label, weight)) in (0..).zip(servers) {
        let groups = u64::from(*weight) * GROUPS * servers.len() as u64 / total.max(1);
        for group in 0..groups {
            let digest = Md5::digest(format!("{label}-{group}"));
            let (places, _) = digest.as_chunks::<4>();
            tokens.extend(
                places.iter().map(|place| Token { at: u32::from_le_bytes(*place), server }),
            );
        }
    }
    Ring::new(tokens)
}

/// The hash of a key for [`super::Placement`].
pub fn key(key: &str) -> u64 {
    let digest = Md5::digest(key);
    u64::from(u32::from_le_bytes([digest[0], digest[1], digest[2], digest[3]])) << 32
}
