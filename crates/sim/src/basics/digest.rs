//! A stable hash: the same value natively and in Wasm, in every version.
//!
//! It implements `std::hash::Hasher`, so that states and messages can derive `Hash`. That passes
//! lengths and discriminants as `usize` and `isize`. Both are widened to 64 bits first, because a
//! `usize` has 32 bits in Wasm.

use std::hash::{Hash, Hasher};

use super::rng::mix;

/// A running digest over words of 64 bits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Digest(u64);

impl Default for Digest {
    fn default() -> Digest {
        Digest(0x1a7e_51ea_0e1e_a1ed)
    }
}

impl Digest {
    /// Adds one word.
    #[inline(always)]
    pub fn word(&mut self, word: u64) {
        self.0 = (self.0.rotate_left(26) ^ word).wrapping_mul(0x9fb2_1c65_1e98_df25);
        self.0 ^= self.0 >> 32;
    }

    /// The digest of all words so far.
    pub fn value(self) -> u64 {
        mix(self.0)
    }

    /// The digest of one value.
    pub fn of(value: &impl Hash) -> u64 {
        let mut digest = Digest::default();
        value.hash(&mut digest);
        digest.value()
    }
}

impl Hasher for Digest {
    fn finish(&self) -> u64 {
        self.value()
    }

    fn write(&mut self, bytes: &[u8]) {
        let (words, rest) = bytes.as_chunks::<8>();
        for word in words {
            self.word(u64::from_le_bytes(*word));
        }
        // A copy of variable length is a call of the host in Wasm, which costs more than this loop.
        if !rest.is_empty() {
            self.word(rest.iter().rfold(0, |word, byte| word << 8 | u64::from(*byte)));
        }
        self.word(bytes.len() as u64);
    }

    fn write_u8(&mut self, number: u8) {
        self.word(u64::from(number));
    }

    fn write_u16(&mut self, number: u16) {
        self.word(u64::from(number));
    }

    fn write_u32(&mut self, number: u32) {
        self.word(u64::from(number));
    }

    fn write_u64(&mut self, number: u64) {
        self.word(number);
    }

    fn write_usize(&mut self, number: usize) {
        self.word(number as u64);
    }

    fn write_i8(&mut self, number: i8) {
        self.word(number as u64);
    }

    fn write_i16(&mut self, number: i16) {
        self.word(number as u64);
    }

    fn write_i32(&mut self, number: i32) {
        self.word(number as u64);
    }

    fn write_i64(&mut self, number: i64) {
        self.word(number as u64);
    }

    fn write_isize(&mut self, number: isize) {
        self.word(number as i64 as u64);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn width_of_usize_does_not_matter() {
        let mut wide = Digest::default();
        let mut narrow = Digest::default();
        wide.write_usize(5);
        narrow.write_u64(5);
        assert_eq!(wide, narrow);
    }

    #[test]
    fn bytes_are_little_endian_words_and_a_length() {
        let (mut bytes, mut words) = (Digest::default(), Digest::default());
        bytes.write(&[1, 2, 3, 4, 5, 6, 7, 8, 9, 10]);
        for word in [0x0807_0605_0403_0201, 0x0a09, 10] {
            words.word(word);
        }
        assert_eq!(bytes, words);
    }

    #[test]
    fn order_and_length_matter() {
        assert_ne!(Digest::of(&[1u32, 2]), Digest::of(&[2u32, 1]));
        assert_ne!(Digest::of(&vec![0u8; 7]), Digest::of(&vec![0u8; 8]));
        assert_ne!(Digest::of(&"ab"), Digest::of(&"ba"));
    }
}
