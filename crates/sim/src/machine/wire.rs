//! The sending end of a link with a limited bandwidth: it sends one message after another.

use interleave_model::types::{SECOND, Time};

/// The bandwidth of a directed link, and the messages that wait for it.
#[derive(Clone, Copy, Debug, Default)]
pub struct Wire {
    /// 0 if there is no limit.
    pub bytes_per_second: u64,
    /// When its last message will have left the sender.
    pub free_at: Time,
    /// When its latest message reaches the receiver.
    pub last_arrival: Time,
}

impl Wire {
    /// How long it needs to send so many bytes.
    pub fn time_for(self, bytes: u64) -> Time {
        match self.bytes_per_second {
            0 => 0,
            rate => bytes.saturating_mul(SECOND).div_ceil(rate),
        }
    }

    /// Appends a message, and returns when it will have left the sender.
    pub fn send(&mut self, bytes: u64, now: Time) -> Time {
        self.free_at = self.free_at.max(now).saturating_add(self.time_for(bytes));
        self.free_at
    }

    /// Returns when a message arrives: at `due_at`, or on a link that keeps the order, not before an
    /// earlier message.
    pub fn arrival(&mut self, due_at: Time, fifo: bool) -> Time {
        self.last_arrival = self.last_arrival.max(due_at);
        if fifo { self.last_arrival } else { due_at }
    }

    /// Returns when the bytes that it would have sent by `at` have left at another rate.
    pub fn at_rate(self, bytes_per_second: u64, at: Time, now: Time) -> Time {
        let unsent = u128::from(at.saturating_sub(now)) * u128::from(self.bytes_per_second);
        let left = unsent.checked_div(bytes_per_second.into()).unwrap_or(0);
        now + left.min(LONGEST_WAIT.into()) as Time
    }
}

/// Longer than any run, and short enough to add delays to it.
const LONGEST_WAIT: Time = Time::MAX / 4;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn messages_share_the_bandwidth_and_follow_its_changes() {
        let mut wire = Wire { bytes_per_second: 1_000_000, ..Wire::default() };
        assert_eq!(wire.send(500_000, 0), 500_000);
        assert_eq!(wire.send(1_000, 100_000), 501_000);

        let at_rates = [10_000_000, 500_000, 0].map(|rate| wire.at_rate(rate, 501_000, 101_000));
        assert_eq!(at_rates, [141_000, 901_000, 101_000]);
    }
}
