//! A token bucket that holds the tokens of half a second, and at least one.

use interleave_model::types::{SECOND, Time};

/// A token, in the unit that a rate of one a second earns in a microsecond.
const TOKEN: i64 = SECOND as i64;

/// The bucket. It starts full.
#[derive(Clone, Copy, Debug, Default, Hash)]
pub struct RateLimit {
    /// How much it lacks to be full.
    missing: i64,
    filled_at: Time,
}

impl RateLimit {
    /// Takes a token from a bucket that earns `rate` a second. Returns false if it has none.
    /// Only a flaw lets the bucket go on earning when it is full, which is `overflows`.
    pub fn admit(&mut self, rate: u32, now: Time, overflows: bool) -> bool {
        let earned = (now - self.filled_at) as i64 * i64::from(rate);
        let missing = self.missing - earned;
        self.missing = if overflows { missing } else { missing.max(0) };
        self.filled_at = now;

        let size = i64::from(rate.div_ceil(2)) * TOKEN;
        let has_token = self.missing + TOKEN <= size;
        if has_token {
            self.missing += TOKEN;
        }
        has_token
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use interleave_model::types::MILLISECOND;

    /// A token bucket admits at most rate · time + size (RFC 2212), however long it was idle.
    #[test]
    fn admits_its_size_and_then_its_rate() {
        let mut bucket = RateLimit::default();
        for start in [0, 100 * SECOND] {
            let admitted =
                (0..=3_000).filter(|ms| bucket.admit(10, start + ms * MILLISECOND, false));
            assert_eq!(admitted.count(), 10 * 3 + 5);
        }
    }
}
