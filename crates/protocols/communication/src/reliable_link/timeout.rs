//! The retransmission timeout of RFC 6298.

use interleave_model::types::{MILLISECOND, SECOND, Time};

/// The longest timeout (§2.5).
pub const TIMEOUT_MAX: Time = 60 * SECOND;
/// The clock granularity G (§4).
const GRANULARITY: Time = MILLISECOND;

/// Follows the round trips and their variation.
#[derive(Clone, Copy, Debug, Hash)]
#[doc(hidden)]
pub struct Estimator {
    initial: Time,
    floor: Time,
    /// SRTT and RTTVAR, after the first sample.
    pub estimate: Option<(Time, Time)>,
    /// RTO.
    pub timeout: Time,
}

impl Estimator {
    pub fn new(initial: Time, floor: Time) -> Estimator {
        Estimator { initial, floor, estimate: None, timeout: initial }
    }

    /// The estimator of a new connection.
    pub fn restarted(&self) -> Estimator {
        Estimator::new(self.initial, self.floor)
    }

    /// Takes a measured round trip (§2.2 to §2.5). The variation uses the old mean.
    pub fn sample(&mut self, round_trip: Time) {
        let (mean, variation) = match self.estimate {
            None => (round_trip, round_trip / 2),
            Some((mean, variation)) => {
                ((7 * mean + round_trip) / 8, (3 * variation + mean.abs_diff(round_trip)) / 4)
            }
        };
        self.estimate = Some((mean, variation));
        self.timeout = (mean + GRANULARITY.max(4 * variation)).clamp(self.floor, TIMEOUT_MAX);
    }

    /// Doubles the timeout (§5.5).
    pub fn back_off(&mut self) {
        self.timeout = TIMEOUT_MAX.min(2 * self.timeout);
    }
}
