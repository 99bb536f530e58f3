//! Chooses the next rate to try. A run costs time in proportion to its rate, so the search follows
//! estimates to the limit, and only then closes in with growing steps and by halving.

/// The first rate: cheap, and high enough to measure how busy it keeps the nodes.
pub const FIRST_RATE: u32 = 200;
/// The search ends when the two rates differ by at most so many per cent.
const PRECISION: u32 = 4;

/// What is known about the limit.
pub struct Search {
    /// The highest rate that may be tried.
    pub most: u32,
    holds: Option<u32>,
    breaks: Option<u32>,
    /// The last result, and how many steps in a row have had it.
    streak: (bool, u32),
}

impl Search {
    /// Knows nothing yet.
    pub fn new(most: u32) -> Search {
        Search { most, holds: None, breaks: None, streak: (true, 0) }
    }

    /// Returns true if a rate may be tried, and lies between those that have held and broken.
    pub fn is_open(&self, rate: u32) -> bool {
        rate <= self.most && self.holds < Some(rate) && self.breaks.is_none_or(|high| rate < high)
    }

    /// Takes the result at a rate, and the limit that its run suggests. Returns the next rate, or `None`
    /// if the search has ended.
    pub fn next(&mut self, rate: u32, has_held: bool, estimate: Option<u32>) -> Option<u32> {
        *(if has_held { &mut self.holds } else { &mut self.breaks }) = Some(rate);
        let (low, high) = (self.holds.unwrap_or(0), self.breaks.unwrap_or(u32::MAX));
        if low >= self.most || high <= (low * (100 + PRECISION) / 100).max(low + 1) {
            return None;
        }

        let steps = if self.streak.0 == has_held { self.streak.1 } else { 0 };
        let factor = 100 + (PRECISION << steps.min(6));
        // Just below an estimate, a run probably holds, and the next step then ends the search.
        let estimate = estimate.map(|limit| limit.min(2 * self.most) * 98 / 100);
        let middle = self.holds.zip(self.breaks).map(|(low, high)| (low * high).isqrt());
        let (step, wanted) = match has_held {
            true => {
                let step = rate * factor / 100;
                let wanted = estimate.unwrap_or(rate * 8).max(step);
                let trusts_estimate = wanted > step && wanted < high;
                (step, middle.filter(|_| !trusts_estimate).map_or(wanted, |it| it.min(wanted)))
            }
            false => {
                let step = (rate * 100).div_ceil(factor);
                (step, estimate.unwrap_or(rate / 4).min(step).max(middle.unwrap_or(rate / 8)))
            }
        };
        self.streak = (has_held, if wanted == step { steps + 1 } else { 0 });

        let unit = unit_of(wanted);
        let round = if has_held { wanted / unit * unit } else { wanted.next_multiple_of(unit) };
        Some(round.clamp(low + 1, (high - 1).min(self.most)))
    }
}

/// The rate a fifth higher. If no seed keeps the goals there, an answer is a single rate.
pub fn beyond(rate: u32) -> u32 {
    rate + rate.div_ceil(5)
}

/// The step between the round rates near a rate: 1 to 2.5 % of it.
fn unit_of(rate: u32) -> u32 {
    let units = [(5_000, 100), (2_000, 50), (1_000, 20), (500, 10), (200, 5), (100, 2)];
    units.into_iter().find(|(from, _)| rate >= *from).map_or(1, |(_, unit)| unit)
}
