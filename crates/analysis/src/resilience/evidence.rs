//! Tells a goal that holds or breaks from one that a run has met or missed by chance.
//!
//! A bound on a share or on a percentile allows some of the requests to miss it. Their count is random,
//! and is taken to follow a Poisson distribution. It decides the goal only if the confidence interval of
//! its mean lies on one side of the allowed count. Until then, further seeds add their requests.

use std::collections::BTreeMap;

use super::goal::{Standing, Tally, WHOLE, any_broken};
use super::words::{show_count, show_share};

/// Half the width of a confidence interval, in tenths of a standard deviation. It is so wide because a
/// search looks at many counts, and at each many times.
const CONFIDENCE: u128 = 35;
/// The most events and runs that are spent on one verdict.
const BUDGET: (u64, u64) = (2_000_000, 256);

impl Tally {
    /// Whether the goal holds in the long run; `None` if chance could explain either result.
    fn holds(self) -> Option<bool> {
        // The root of a Poisson count has a standard deviation of 1/2. These roots are in thousandths.
        let root = |count: u64, ppm: u64| (u128::from(count) * u128::from(ppm)).isqrt();
        let (allowed, distance) = (root(self.requests, self.allowed_ppm), CONFIDENCE * 50);
        if self.missed == 0 || root(self.missed + 1, WHOLE) + distance < allowed {
            return Some(true);
        }
        (self.allowed_ppm == 0 || root(self.missed, WHOLE) > allowed + distance).then_some(false)
    }
}

/// What runs that differ only in their seeds show together.
#[derive(Default)]
pub struct Evidence {
    /// The sums of the tallies, by the words of their goal and by their period.
    tallies: BTreeMap<(String, usize), Tally>,
    /// True if a run has broken a goal that has none.
    is_broken: bool,
    /// True if a run has kept all goals.
    has_held: bool,
    runs: u64,
    events: u64,
}

impl Evidence {
    /// Whether the goals hold, as far as a single run tells.
    pub fn of_one(goals: &[Standing]) -> Option<bool> {
        let mut evidence = Evidence::default();
        evidence.add(goals, 0);
        evidence.holds()
    }

    /// Adds a run that has taken so many events.
    pub fn add(&mut self, goals: &[Standing], events: u64) {
        for goal in goals {
            self.is_broken |= goal.is_broken() && goal.tallies.is_empty();
            for (period, &tally) in goal.tallies.iter().enumerate() {
                let none = Tally { missed: 0, requests: 0, ..tally };
                let sum = self.tallies.entry((goal.goal.clone(), period)).or_insert(none);
                sum.missed += tally.missed;
                sum.requests += tally.requests;
            }
        }
        self.has_held |= !any_broken(goals);
        self.runs += 1;
        self.events += events;
    }

    /// Whether the goals hold; `None` while that is open.
    pub fn holds(&self) -> Option<bool> {
        let mut verdicts = self.tallies.values().map(|tally| tally.holds());
        if self.is_broken || verdicts.clone().any(|it| it == Some(false)) {
            return Some(false);
        }
        (self.has_held && verdicts.all(|it| it.is_some())).then_some(true)
    }

    /// Returns true if a further run is needed, and affordable.
    pub fn wants_more(&self) -> bool {
        self.holds().is_none() && self.events < BUDGET.0 && self.runs < BUDGET.1
    }

    /// The number of runs so far.
    pub fn runs(&self) -> u64 {
        self.runs
    }

    /// A clause about a goal that is open.
    pub fn doubt(&self) -> String {
        let open = self.tallies.iter().find(|(_, tally)| tally.holds().is_none());
        let Some(((goal, _), Tally { missed, requests, .. })) = open else {
            return "each run misses some goal by chance".to_string();
        };
        let (share, all) = (show_share(missed * WHOLE / requests), show_count(*requests));
        format!("“{goal}” is too close to call, because {share} of {all} requests miss it")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The chance of each count under a Poisson distribution.
    fn poisson(mean: f64) -> impl Iterator<Item = (u64, f64)> {
        (0..(2.0 * mean) as u64 + 50).scan(-mean, move |log, count| {
            *log += if count > 0 { libm::log(mean / count as f64) } else { 0.0 };
            Some((count, libm::exp(*log)))
        })
    }

    /// The chance of a verdict on a bound of 1 %, if that `share` of the requests really misses it.
    fn chance(verdict: bool, share: f64, requests: u64) -> f64 {
        let holds = |missed| Tally { missed, requests, allowed_ppm: 10_000 }.holds();
        let counts = poisson(share * requests as f64);
        counts.filter(|(missed, _)| holds(*missed) == Some(verdict)).map(|(_, it)| it).sum()
    }

    #[test]
    fn a_share_at_its_bound_is_hardly_ever_decided() {
        for requests in [1_000, 6_000, 50_000, 500_000] {
            let both = chance(true, 0.01, requests) + chance(false, 0.01, requests);
            assert!(both < 0.001, "{both} with {requests}");
        }
    }

    #[test]
    fn a_share_a_tenth_from_its_bound_is_decided_within_the_budget() {
        assert!(chance(true, 0.009, 500_000) > 0.99 && chance(false, 0.011, 500_000) > 0.99);
    }
}
