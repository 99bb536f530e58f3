//! The monitor's history, for pictures and properties. No handler reads it, so it is not part of
//! the state's hash.

use std::collections::VecDeque;

use super::arrivals::Spread;
use interleave_model::types::{NodeId, Time};

/// How many heartbeats of each server are kept.
const TRAIL_MAX: usize = 32;

/// The timeouts that are compared, in percent of the interval between heartbeats.
const TIMEOUTS: [Time; 8] = [120, 150, 200, 250, 300, 400, 600, 800];

/// The thresholds of φ that are compared, with the lateness at which φ reaches each, in thousandths
/// of a standard deviation.
const THRESHOLDS: [(u64, u64); 8] = [
    (1, 1_282),
    (2, 2_323),
    (3, 3_059),
    (4, 3_638),
    (6, 4_533),
    (8, 5_226),
    (12, 6_293),
    (16, 7_120),
];

/// The history of the monitor.
#[derive(Clone, Debug, Default)]
pub(super) struct Journal {
    /// The monitor's clock at its latest event.
    pub now: Time,
    /// The latest heartbeats of each server.
    pub trails: Vec<VecDeque<News>>,
    /// Mistakes and detection times of other settings for the same heartbeats.
    pub ledger: Ledger,
    /// The server of the latest known mistake.
    pub mistaken: Option<NodeId>,
}

/// A heartbeat that was newer than all before.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct News {
    /// The start of its sender, and its number.
    pub number: (u32, u64),
    /// When it arrived, by the monitor's clock.
    pub at: Time,
    /// The gaps between heartbeats up to now.
    pub spread: Spread,
}

/// The number of mistakes of each detector, and how long it would have taken to detect a crash.
#[derive(Clone, Debug, Default)]
pub(super) struct Ledger {
    gaps: u64,
    timeouts: [Outcome; TIMEOUTS.len()],
    thresholds: [Outcome; THRESHOLDS.len()],
}

#[derive(Clone, Copy, Debug, Default)]
struct Outcome {
    mistakes: u64,
    /// The sum of the timeouts.
    patience: Time,
}

impl Journal {
    /// Starts the monitor.
    pub fn start(&mut self, servers: u32, now: Time) {
        let start = News { at: now, ..News::default() };
        self.trails = vec![VecDeque::from([start]); servers as usize];
        self.now = now;
    }

    /// A new heartbeat has arrived. `before` has the gaps before it, unless its sender has just
    /// started.
    pub fn heard(&mut self, from: NodeId, news: News, before: Option<Spread>, interval: Time) {
        let trail = &mut self.trails[from.index()];
        if let (Some(spread), Some(last)) = (before, trail.back()) {
            self.ledger.gap(news.at.saturating_sub(last.at), spread, interval);
        }
        if trail.len() == TRAIL_MAX {
            trail.pop_front();
        }
        trail.push_back(news);
    }
}

impl Ledger {
    fn gap(&mut self, gap: Time, spread: Spread, interval: Time) {
        self.gaps += 1;
        let timeouts = TIMEOUTS.map(|percent| interval * percent / 100);
        let thresholds = THRESHOLDS.map(|(_, lateness)| spread.after(lateness));
        for (outcomes, patience) in
            [(&mut self.timeouts, timeouts), (&mut self.thresholds, thresholds)]
        {
            for (outcome, patience) in outcomes.iter_mut().zip(patience) {
                outcome.mistakes += u64::from(gap >= patience);
                outcome.patience += patience;
            }
        }
    }

    /// Returns the mean time to notice a crash and the number of mistakes, for each timeout and for
    /// each threshold of φ.
    pub fn curves(&self) -> [Vec<(i64, i64)>; 2] {
        let gaps = self.gaps.max(1);
        [self.timeouts, self.thresholds].map(|outcomes| {
            let some = outcomes.iter().filter(|outcome| outcome.patience > 0);
            some.map(|it| ((it.patience / gaps) as i64, it.mistakes as i64)).collect()
        })
    }
}

#[cfg(test)]
mod tests {
    use super::super::arrivals::lateness;
    use super::*;

    #[test]
    fn the_table_of_thresholds_is_right() {
        for (threshold, late) in THRESHOLDS {
            assert_eq!(late, lateness(threshold), "φ = {threshold}");
        }
    }

    #[test]
    fn patience_costs_time_and_saves_mistakes() {
        let mut ledger = Ledger::default();
        let spread = Spread { mean: 100, deviation: 20 };
        for gap in [90, 110, 170, 100, 260] {
            ledger.gap(gap, spread, 100);
        }
        let [timeouts, thresholds] = ledger.curves();
        assert_eq!(timeouts[..4], [(120, 2), (150, 2), (200, 1), (250, 1)]);
        assert_eq!(thresholds[0], (125, 2));
        assert!(thresholds.is_sorted_by(|a, b| a.0 < b.0 && a.1 >= b.1), "{thresholds:?}");
    }
}
