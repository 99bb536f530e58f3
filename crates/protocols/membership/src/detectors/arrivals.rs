//! The arrival times of a server's heartbeats, and φ, the suspicion level of its silence.

use std::collections::VecDeque;

use interleave_model::types::Time;

/// Longer gaps count as this long, so that sums stay within 64 bits: twice the longest interval.
const GAP_MAX: Time = 120_000_000;

/// φ = 1 in the numbers of this module: a φ of 8 is 8,000.
pub const PHI: u64 = 1_000;

/// The latest gaps between heartbeats of one server.
#[derive(Clone, Debug, Default, Hash)]
#[doc(hidden)]
pub struct Arrivals {
    /// When the latest heartbeat arrived.
    pub latest: Option<Time>,
    gaps: VecDeque<Time>,
    sum: u64,
    squares: u64,
}

/// Mean and standard deviation of gaps, in microseconds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Spread {
    /// The mean.
    pub mean: Time,
    /// The standard deviation.
    pub deviation: Time,
}

impl Spread {
    /// Returns the silence whose lateness is that many thousandths of a standard deviation.
    pub fn after(self, lateness: u64) -> Time {
        self.mean + self.deviation * lateness / 1_000
    }
}

impl Arrivals {
    /// Returns the state for a server that sends a heartbeat every `interval`. The initial standard
    /// deviation is a quarter of that.
    pub fn expected(interval: Time, now: Time) -> Arrivals {
        let mut arrivals = Arrivals { latest: Some(now), ..Arrivals::default() };
        arrivals.learn(interval - interval / 4, 2);
        arrivals.learn(interval + interval / 4, 2);
        arrivals
    }

    /// Records a heartbeat. At most `window` gaps are kept.
    pub fn heartbeat(&mut self, now: Time, window: u64) {
        if let Some(latest) = self.latest.replace(now) {
            self.learn(now.saturating_sub(latest), window);
        }
    }

    /// Records a gap, and removes the oldest ones.
    pub fn learn(&mut self, gap: Time, window: u64) {
        let gap = gap.min(GAP_MAX);
        self.gaps.push_back(gap);
        self.sum += gap;
        self.squares += gap * gap;
        while self.gaps.len() as u64 > window {
            let oldest = self.gaps.pop_front().unwrap_or_default();
            self.sum -= oldest;
            self.squares -= oldest * oldest;
        }
    }

    /// Returns the recorded gaps, from the oldest to the latest.
    pub fn gaps(&self) -> impl Iterator<Item = Time> {
        self.gaps.iter().copied()
    }

    /// Returns mean and standard deviation of the gaps; the deviation is at least `least`.
    pub fn spread(&self, least: Time) -> Spread {
        let count = self.gaps.len().max(1) as u64;
        Spread { mean: self.sum / count, deviation: self.variance().isqrt().max(least).max(1) }
    }

    /// Returns the variance of the gaps.
    pub fn variance(&self) -> u64 {
        let (count, sum) = (self.gaps.len().max(1) as u128, u128::from(self.sum));
        ((u128::from(self.squares) * count - sum * sum) / (count * count)) as u64
    }
}

/// Returns φ, in thousandths, if a heartbeat is `late` microseconds later than the mean: −log₁₀ of
/// the probability that one comes as late or later.
///
/// That probability follows the normal distribution, in the approximation that Akka uses: 1 / (1 +
/// eˣ) with x = y (1.5976 + 0.070566 y²), where y is the lateness in standard deviations.
pub fn phi(late: i64, deviation: Time) -> u64 {
    let y = late as f64 / deviation.max(1) as f64;
    let x = y * (1.5976 + 0.070566 * y * y);
    // log₁₀(1 + eˣ), written so that nothing overflows.
    let level = (x.max(0.0) + libm::log1p(libm::exp(-x.abs()))) / std::f64::consts::LN_10;
    (level * PHI as f64 + 0.5) as u64
}

/// Returns the lateness at which φ reaches a threshold, in thousandths of a standard deviation.
pub fn lateness(threshold: u64) -> u64 {
    let (mut below, mut reached) = (0, 100_000);
    while reached - below > 1 {
        let middle = (below + reached) / 2;
        match phi(middle, 1_000) >= threshold * PHI {
            true => reached = middle,
            false => below = middle,
        }
    }
    reached as u64
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_latest_gaps_count() {
        let mut arrivals = Arrivals::default();
        for now in [0, 1_000, 1_100, 1_200, 1_300] {
            arrivals.heartbeat(now, 3);
        }
        assert_eq!(arrivals.spread(0), Spread { mean: 100, deviation: 1 });
        assert_eq!(arrivals.spread(20).deviation, 20);
        assert_eq!(arrivals.latest, Some(1_300));
    }

    /// The values that Akka's `AccrualFailureDetectorSpec` expects for gaps of 1,000 ± 100 ms.
    #[test]
    fn phi_rises_as_in_akka() {
        let table = [(500, 100), (1_000, 300), (1_200, 1_600), (1_400, 4_700), (1_600, 10_800)];
        for (silence, expected) in table {
            let found = phi(silence - 1_000, 100);
            assert!(found.abs_diff(expected) <= 100, "{silence} ms: {found}, expected {expected}");
        }
    }

    #[test]
    fn a_threshold_is_reached_at_its_lateness_and_not_before() {
        for threshold in 1..=20 {
            let late = lateness(threshold) as i64;
            assert!(phi(late, 1_000) >= threshold * PHI, "{threshold}");
            assert!(phi(late - 1, 1_000) < threshold * PHI, "{threshold}");
        }
    }

    #[test]
    fn no_silence_is_too_long_to_be_told() {
        assert!(phi(i64::MAX, 1) > 1_000_000);
        assert_eq!(phi(i64::MIN, 1), 0);
        let mut arrivals = Arrivals::default();
        for _ in 0..2_000 {
            arrivals.learn(u64::MAX, 1_000);
        }
        assert_eq!(arrivals.spread(5), Spread { mean: GAP_MAX, deviation: 5 });
    }
}
