//! Spaces out the changes of the browser's history.
//!
//! Safari throws an error for more than 100 of them in 30 seconds.

use std::collections::VecDeque;

const WINDOW_MS: f64 = 30_000.0;
/// This many changes in a window happen at once.
const BURST: usize = 50;
/// Further ones are this far apart. That leaves 20 in a window for new entries, which cannot wait.
const GAP_MS: f64 = 1_000.0;

/// The times of the recent changes, in milliseconds.
#[derive(Default)]
pub struct Pace(VecDeque<f64>);

impl Pace {
    /// Returns how long the next change must wait.
    pub fn wait(&mut self, now: f64) -> f64 {
        self.0.retain(|time| now - time < WINDOW_MS);
        let last = self.0.back().filter(|_| self.0.len() >= BURST);
        last.map_or(0.0, |last| (last + GAP_MS - now).max(0.0))
    }

    /// Counts a change.
    pub fn note(&mut self, now: f64) {
        self.0.push_back(now);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn steady_typing_stays_within_safaris_limit_and_waits_at_most_a_second() {
        for gap in [1, 30, 100, 299, 700] {
            let (mut pace, mut times) = (Pace::default(), Vec::new());
            for now in (0..200_000).step_by(gap).map(f64::from) {
                let wait = pace.wait(now);
                assert!(wait <= 1_000.0);
                if wait == 0.0 {
                    pace.note(now);
                    times.push(now);
                }
            }
            assert!(times.len() > 200, "{gap}");
            assert!(times.windows(81).all(|it| it[80] - it[0] >= 30_000.0), "{gap}");
        }
    }
}
