//! Limits on what a server sends to repair a loss, so that the repair cannot crowd out new requests.
//!
//! Repeating everything that has no answer works only while links and servers have no limits. With
//! limits, a backlog delays the answers, and the repetitions then add to the backlog. None of these limits
//! applies to a run with only a [`FEW`] requests, such as one that a reader follows.

use interleave_model::types::{MILLISECOND, NodeId, SECOND, Time};
use interleave_sim::declare::Unhashed;
use interleave_sim::protocol::{Cx, Protocol};

/// So many entries or requests are cheap enough to repeat at every timeout.
pub const FEW: u64 = 8;

/// The most entries or rows in a message to a server that catches up. It gets one such piece at a time.
pub const PIECE: u64 = 32;

/// A link is slow if it needs longer than this for such a piece.
const SLOW: Time = 75 * MILLISECOND;

/// How often [`Pieces`] can double that size.
const DOUBLINGS_MAX: u8 = 5;

/// A round trip may vary by so much without any queue.
const JITTER: Time = 25 * MILLISECOND;

/// So many answers earn one repetition.
const ANSWERS_PER_REPEAT: u64 = 5;

/// After so many timeouts without a word from its client, a request counts as abandoned.
const TIMEOUTS_MAX: u8 = 64;

/// For so long, a slow answer lets a server wait longer for the others.
const MEMORY: Time = 500 * MILLISECOND;

/// Backing off ends at this round trip.
const ASSUMED_MAX: Time = SECOND / 2;

/// The most entries or rows in a message to a server whose timeout leaves that much `slack`. It hears
/// nothing else while the message is sent, so on a slow link a larger one would look like a crash.
pub fn fitting<P: Protocol>(to: NodeId, slack: Time, cx: &Cx<'_, P>) -> u64 {
    cx.items_within(to, slack / 4 * 3)
}

/// Returns true if a slow link is busy. A heartbeat or a repetition would only crowd out the messages
/// that wait for it, and those are signs of life too.
pub fn is_jammed<P: Protocol>(to: NodeId, cx: &Cx<'_, P>) -> bool {
    cx.is_congested(to) && cx.items_within(to, SLOW) < PIECE
}

/// A retry budget: beyond the first [`FEW`] requests, a server repeats only a share of what is answered.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Budget {
    answers: u64,
}

impl Budget {
    /// Counts an answer that has come while so many requests were open.
    pub fn earn(&mut self, open: usize) {
        if open as u64 > FEW {
            self.answers = (self.answers + 1).min(PIECE * ANSWERS_PER_REPEAT);
        }
    }

    /// Returns true if a request may be repeated that has so many others ahead of it.
    pub fn allows(&mut self, ahead: usize) -> bool {
        (ahead as u64) < FEW || self.spend()
    }

    /// The same for requests that may be given up. Of more than a [`FEW`] open ones, only the first is
    /// free, because on a slow link even a few at every timeout take all its room.
    pub fn allows_among(&mut self, ahead: usize, open: usize) -> bool {
        open as u64 <= FEW || ahead == 0 || self.spend()
    }

    /// Returns true if the answers have earned one more repetition.
    pub fn spend(&mut self) -> bool {
        let left = self.answers.checked_sub(ANSWERS_PER_REPEAT);
        self.answers = left.unwrap_or(self.answers);
        left.is_some()
    }
}

/// Counts the timeouts of a request since its client last asked for it.
///
/// The count is no part of a state's hash. No exhaustive search goes deep enough to reach its limit.
#[derive(Clone, Copy, Debug, Default, Hash)]
pub struct Timeouts(Unhashed<u8>);

impl Timeouts {
    /// Counts a timeout.
    pub fn add(&mut self) {
        *self.0 = self.0.saturating_add(1);
    }

    /// Returns true if the client has probably given up.
    pub fn is_abandoned(self) -> bool {
        *self.0 > TIMEOUTS_MAX
    }
}

/// When a request was last sent, on the monotonic clock.
#[derive(Clone, Copy, Debug, Default, Hash)]
pub struct Sent {
    at: Unhashed<Time>,
    is_repeated: Unhashed<bool>,
}

impl Sent {
    /// For the first attempt.
    pub fn first(now: Time) -> Sent {
        Sent { at: Unhashed(now), is_repeated: Unhashed(false) }
    }

    /// For any later one.
    pub fn again(now: Time) -> Sent {
        Sent { at: Unhashed(now), is_repeated: Unhashed(true) }
    }
}

/// The slowest recent answer. While answers come late, requests wait in a queue and are not lost.
///
/// It matters only under a load, and so is no part of a state's hash.
#[derive(Clone, Copy, Debug, Default, Hash)]
pub struct RoundTrips {
    longest: Unhashed<Time>,
    seen_at: Unhashed<Time>,
    /// What stands for it while no answer can be measured.
    assumed: Unhashed<Time>,
}

impl RoundTrips {
    /// Counts an answer, unless it could belong to one of several attempts (Karn's rule).
    pub fn measure(&mut self, sent: Sent, now: Time) {
        if *sent.is_repeated {
            return;
        }
        *self.assumed = 0;
        let time = now.saturating_sub(*sent.at);
        if time >= self.longest(now) {
            (*self.longest, *self.seen_at) = (time, now);
        }
    }

    /// Doubles the wait up to the next answer that can be measured, because a request is repeated.
    pub fn back_off(&mut self, sent: Sent, now: Time) {
        *self.assumed = now.saturating_sub(*sent.at).clamp(*self.assumed, ASSUMED_MAX);
    }

    /// Returns true if a request is worth repeating.
    pub fn is_overdue(&self, sent: Sent, now: Time) -> bool {
        now.saturating_sub(*sent.at) >= 2 * self.longest(now).max(*self.assumed)
    }

    fn longest(&self, now: Time) -> Time {
        if now.saturating_sub(*self.seen_at) > MEMORY { 0 } else { *self.longest }
    }
}

/// The size of the next piece, for a server whose return others wait for. It grows for as long as a piece
/// takes hardly longer than the quickest one, so that distance alone does not make catching up slow.
#[derive(Clone, Copy, Debug, Default, Hash)]
pub struct Pieces {
    doublings: Unhashed<u8>,
    has_lost: Unhashed<bool>,
    /// When the last one was confirmed, and the shortest time between two confirmations.
    times: Unhashed<Option<(Time, Time)>>,
}

impl Pieces {
    /// The most entries in it.
    pub fn size(self) -> u64 {
        if *self.has_lost { PIECE } else { PIECE << *self.doublings }
    }

    /// Counts a piece that is lost. If it was a large one, it may have overrun a queue, so all later ones
    /// are small.
    pub fn lose(&mut self) {
        *self.has_lost |= *self.doublings > 0;
    }

    /// Counts a piece that has arrived.
    pub fn confirm(&mut self, now: Time) {
        let Some((last, quickest)) = self.times.replace((now, Time::MAX)) else { return };
        let time = now.saturating_sub(last);
        let quickest = quickest.min(time);
        *self.times = Some((now, quickest));
        *self.doublings = match time < quickest + quickest / 4 + JITTER {
            true => (*self.doublings + 1).min(DOUBLINGS_MAX),
            false => self.doublings.saturating_sub(1),
        };
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn repeats(budget: &mut Budget, open: usize) -> usize {
        (0..open).filter(|ahead| budget.allows(*ahead)).count()
    }

    #[test]
    fn repetitions_beyond_a_few_are_a_fifth_of_the_answers() {
        let mut budget = Budget::default();
        assert_eq!(repeats(&mut budget, 500), 8);
        (0..50).for_each(|_| budget.earn(500));
        assert_eq!([repeats(&mut budget, 500), repeats(&mut budget, 500)], [18, 8]);
        (0..10_000).for_each(|_| budget.earn(500));
        assert_eq!(repeats(&mut budget, 500), 40);
    }

    #[test]
    fn pieces_grow_until_they_take_longer_or_are_lost() {
        let (mut pieces, mut now) = (Pieces::default(), 0);
        let sizes = [100, 100, 100, 110, 200, 100].map(|ms: Time| {
            now += ms * MILLISECOND;
            pieces.confirm(now);
            pieces.size()
        });
        assert_eq!(sizes, [32, 64, 128, 256, 128, 256]);
        pieces.lose();
        assert_eq!(pieces.size(), 32);
    }

    #[test]
    fn a_late_answer_defers_repetitions_for_a_while() {
        let (mut trips, ms) = (RoundTrips::default(), |count: Time| count * MILLISECOND);
        let waiting = Sent::first(ms(900));
        trips.measure(Sent::again(0), ms(1_000));
        assert!(trips.is_overdue(waiting, ms(1_100)));

        trips.measure(Sent::first(0), ms(1_000));
        trips.measure(Sent::first(ms(1_000)), ms(1_010));
        assert!(!trips.is_overdue(waiting, ms(1_100)));
        assert!(trips.is_overdue(waiting, ms(1_501)));

        trips.back_off(Sent::first(ms(1_600)), ms(2_000));
        assert!(!trips.is_overdue(Sent::first(ms(2_000)), ms(2_799)));
        trips.measure(Sent::first(ms(2_790)), ms(2_799));
        assert!(trips.is_overdue(Sent::first(ms(2_000)), ms(2_799)));
    }
}
