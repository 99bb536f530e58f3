//! How long a suspicion lasts, and how often a claim is sent. Both grow with the logarithm of the
//! group's size, as in Memberlist.

use interleave_blocks::quorum::bit;
use interleave_model::types::{MILLISECOND, NodeId, Time};

/// The ratio of the longest suspicion timeout to the shortest.
const LONGEST: u64 = 6;

/// A member that is suspected.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Suspicion {
    /// When the suspicion was heard of.
    pub since: Time,
    /// The members that suspect it, a bit for each.
    pub accusers: u64,
}

/// The timeouts of a group.
#[derive(Clone, Debug)]
pub struct Timeouts {
    /// How often a claim is sent.
    pub transmissions: u64,
    /// The duration of a suspicion that enough others have confirmed.
    shortest: Time,
    /// How many confirmations are enough.
    confirmations: u32,
}

impl Timeouts {
    /// The timeouts for a group of that size, in which a suspicion lasts at least `factor` periods.
    pub fn new(factor: u64, members: u32, period: Time) -> Timeouts {
        // Memberlist expects two confirmations less than its factor, if there are enough members.
        let confirmations = factor.saturating_sub(2) as u32;
        Timeouts {
            transmissions: transmissions(factor, members),
            shortest: suspicion(factor, members, period),
            confirmations: if members < confirmations + 2 { 0 } else { confirmations },
        }
    }

    /// Records that another member suspects the same. Returns true if that is new and shortens the
    /// suspicion.
    pub fn confirm(&self, suspicion: &mut Suspicion, by: NodeId) -> bool {
        let new = suspicion.accusers & bit(by) == 0;
        let counts = new && suspicion.accusers.count_ones() <= self.confirmations;
        suspicion.accusers |= if counts { bit(by) } else { 0 };
        counts
    }

    /// Returns when a suspicion ends.
    pub fn due(&self, suspicion: &Suspicion) -> Time {
        let confirmed = suspicion.accusers.count_ones().saturating_sub(1);
        let longest = match self.confirmations {
            0 => self.shortest,
            _ => self.shortest * LONGEST,
        };
        suspicion.since + duration(confirmed, self.confirmations, self.shortest, longest)
    }
}

/// Returns the length of a suspicion that `confirmed` other members have confirmed, of `enough`
/// that are expected. Each confirmation shortens it less than the one before.
pub fn duration(confirmed: u32, enough: u32, shortest: Time, longest: Time) -> Time {
    if enough == 0 {
        return shortest;
    }
    let (part, whole) = (log2(u64::from(confirmed) + 1), log2(u64::from(enough) + 1));
    let saved = u128::from(longest - shortest) * u128::from(part) / u128::from(whole);
    let left = longest.saturating_sub(saved as Time);
    (left / MILLISECOND * MILLISECOND).max(shortest)
}

/// Returns the shortest suspicion: `factor` periods, times log₁₀ of the group if it has more than
/// 10 members.
pub fn suspicion(factor: u64, members: u32, period: Time) -> Time {
    // The last digits of the logarithms are rounded.
    let scale = (log2(members.max(1).into()) * 1_000 + 1_000) / log2(10);
    factor * scale.max(1_000) * period / 1_000
}

/// Returns how often a claim is sent: `factor` times ⌈log₁₀(n + 1)⌉.
pub fn transmissions(factor: u64, members: u32) -> u64 {
    let mut digits = 0;
    while 10_u64.pow(digits) < u64::from(members) + 1 {
        digits += 1;
    }
    factor * u64::from(digits)
}

/// Returns the binary logarithm of a number from 1 on, times 2³².
fn log2(number: u64) -> u64 {
    let whole = number.max(1).ilog2();
    // Between 1 and 2, with 62 binary places.
    let mut rest = u128::from(number.max(1)) << (62 - whole);
    let mut log = u64::from(whole);
    for _ in 0..32 {
        rest = (rest * rest) >> 62;
        let above = rest >> 63;
        log = log << 1 | above as u64;
        rest >>= above;
    }
    log
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn logarithms_have_nine_digits() {
        assert_eq!(log2(1), 0);
        assert_eq!(log2(1 << 20), 20 << 32);
        // log₂ 10 = 3.321928094887…
        assert_eq!((u128::from(log2(10)) * 1_000_000_000) >> 32, 3_321_928_094);
    }

    /// The milliseconds that Memberlist's `suspicion_test.go` expects between 2 and 30 s, if three
    /// confirmations are enough.
    #[test]
    fn suspicions_last_as_long_as_in_memberlist() {
        let found = [0, 1, 2, 3, 4].map(|confirmed| duration(confirmed, 3, 2_000_000, 30_000_000));
        assert_eq!(found, [30_000_000, 16_000_000, 7_810_000, 2_000_000, 2_000_000]);
    }

    #[test]
    fn more_accusers_shorten_a_suspicion() {
        let timeouts = Timeouts::new(4, 5, 1_000_000);
        let mut suspicion = Suspicion { since: 0, accusers: 1 };
        assert_eq!(timeouts.due(&suspicion), 24_000_000);
        assert!(!timeouts.confirm(&mut suspicion, NodeId(0)), "it is the first accuser");
        assert!(timeouts.confirm(&mut suspicion, NodeId(1)));
        assert!((4_000_000..24_000_000).contains(&timeouts.due(&suspicion)));
        assert!(timeouts.confirm(&mut suspicion, NodeId(2)));
        assert_eq!(timeouts.due(&suspicion), 4_000_000);
        assert!(!timeouts.confirm(&mut suspicion, NodeId(3)), "two are enough");
    }
}
