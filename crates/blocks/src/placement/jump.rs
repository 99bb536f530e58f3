//! Jump consistent hash: no tables, and as even as a hash can be.
//!
//! J. Lamping, E. Veach: *A Fast, Minimal Memory, Consistent Hash Algorithm* (2014). When the n-th
//! bucket is added, a key jumps to it with probability 1/n. The function computes the next jump
//! directly, and stops at the number of buckets. The price: buckets are numbered from
//! 0, and only the last one can be removed. If another server leaves, all later ones move up.
//!
//! The paper computes in double precision. Here integers give exactly the same numbers, including
//! the rounding.

use std::rc::Rc;

use super::{Placement, Server, by_weight, first_different};

/// The servers in the order of their buckets.
pub struct Jump(Rc<[u32]>);

impl Jump {
    /// Creates buckets for these servers, in order, as many for each as its weight.
    pub fn new(servers: &[Server]) -> Jump {
        Jump(by_weight(servers))
    }
}

impl Placement for Jump {
    fn owner(&self, key: u64) -> u32 {
        self.candidate(key, 0)
    }

    /// Copies are in the buckets after that of the key. The paper does not cover copies.
    fn candidate(&self, key: u64, which: u32) -> u32 {
        let count = self.0.len() as u32;
        self.0[((bucket(key, count) + which) % count) as usize]
    }

    fn owners(&self, key: u64, copies: u32) -> Vec<u32> {
        let count = self.0.len() as u32;
        let first = bucket(key, count);
        first_different(self, copies, |which| self.0[((first + which) % count) as usize])
    }

    fn candidates(&self) -> u32 {
        self.0.len() as u32
    }

    fn bytes(&self) -> u64 {
        self.0.len() as u64 * 4
    }
}

/// The bucket of a key among `buckets` buckets, of which there must be at least one.
pub fn bucket(key: u64, buckets: u32) -> u32 {
    let (mut key, mut bucket, mut next) = (key, 0, 0);
    while next < u64::from(buckets) {
        bucket = next as u32;
        key = key.wrapping_mul(2_862_933_555_777_941_757).wrapping_add(1);
        next = scaled(next + 1, (key >> 33) + 1);
    }
    bucket
}

/// `factor · (2³¹ / divisor)` without its fraction, computed as in double precision: the quotient
/// and the product are each rounded to 53 bits. The factor is at most 2³², the divisor at most 2³¹.
pub fn scaled(factor: u64, divisor: u64) -> u64 {
    // The quotient as an integer of 53 bits and a power of two: 2³¹ / divisor = quotient / 2^shift.
    let length = u64::BITS - divisor.leading_zeros();
    let exact = divisor.is_power_of_two();
    let shift = if exact { 52 + length - 1 - 31 } else { 52 + length - 31 };
    let dividend = 1_u128 << (31 + shift);
    let (whole, rest) = (dividend / u128::from(divisor), dividend % u128::from(divisor));
    // A tie is impossible: it would take a divisor of more than 53 bits.
    let quotient = whole + u128::from(2 * rest > u128::from(divisor));
    let product = u128::from(factor) * quotient;
    // Round to 53 bits, ties to even.
    let extra = (u128::BITS - product.leading_zeros()).saturating_sub(53);
    let half = (1_u128 << extra) >> 1;
    let odd = product >> extra & 1;
    let rounded = match extra {
        0 => product,
        _ => (product + half - 1 + odd) >> extra << extra,
    };
    (rounded >> shift) as u64
}

#[cfg(test)]
mod tests {
    use super::*;
    use interleave_sim::rng::Rng;

    #[test]
    fn growing_moves_keys_to_the_new_bucket_alone() {
        let mut rng = Rng::new(1);
        for _ in 0..200 {
            let key = rng.below(u64::MAX);
            for buckets in 1..300 {
                let (before, after) = (bucket(key, buckets), bucket(key, buckets + 1));
                assert!(after == before || after == buckets, "{key} from {buckets}");
            }
        }
    }
}
