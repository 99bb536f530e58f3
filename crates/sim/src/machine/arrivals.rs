//! The source of arrivals: when users want to send, and for which keys.
//!
//! It has a random stream of its own. So two runs of one seed get the same arrivals, whatever their
//! protocols and faults.
//!
//! While the rate changes, the next request arrives when the integral of the rate has grown by an
//! exponential amount with the mean 1. That makes a Poisson process with exactly that rate.

use std::rc::Rc;

use crate::basics::rng::{Rng, mix};
use crate::description::action::Delay;
use crate::description::curve::Curve;
use crate::description::load::{Arrival, Load, USUAL_KEYS};
use interleave_model::types::{SECOND, Time};

/// Separates the stream from those of nodes and links. It is part of every run with load.
const STREAM: u64 = 4 << 60;
/// Gaps are added up in nanoseconds, so that rounding does not change a high rate.
const NANOS: u64 = 1_000;
/// The weight of the most popular key.
const TOP_WEIGHT: f64 = (1u64 << 44) as f64;

/// The state of the source.
#[derive(Clone, Debug)]
pub struct Arrivals {
    curve: Curve,
    skew: u32,
    even: bool,
    simple: bool,
    /// For each key, the sum of its weight and those of all lower keys.
    weights: Rc<[u64]>,
    rng: Rng,
    next_nanos: u64,
    count: u64,
}

impl Arrivals {
    /// Returns a source with the rate 0.
    pub fn new(seed: u64) -> Arrivals {
        let (weights, rng) = (weights(USUAL_KEYS, 0), Rng::new(mix(mix(seed) ^ STREAM)));
        Arrivals {
            curve: Curve::default(),
            skew: 0,
            even: false,
            simple: false,
            weights,
            rng,
            next_nanos: 0,
            count: 0,
        }
    }

    /// The rate over time.
    pub fn curve(&self) -> &Curve {
        &self.curve
    }

    /// The number of keys, if the requests are simple.
    pub(crate) fn simple_keys(&self) -> Option<usize> {
        self.simple.then_some(self.weights.len())
    }

    /// Applies a change, and returns the time of the next arrival. Even arrivals begin at once.
    pub fn change(&mut self, load: Load, now: Time) -> Option<Time> {
        let old = (self.weights.len() as u32, self.skew);
        let (keys, skew) = (load.keys.unwrap_or(old.0), load.skew.unwrap_or(old.1));
        if (keys, skew) != old {
            (self.weights, self.skew) = (weights(keys, skew), skew);
        }
        (self.curve, self.even) = (self.curve.changed(&load, now), load.even.unwrap_or(self.even));
        self.simple = load.simple.unwrap_or(self.simple);

        self.next_nanos = now * NANOS;
        if self.even && self.curve.at(now) > 0 { Some(now) } else { self.advance() }
    }

    /// Returns the arrival that is due, and the time of the next one, if there will be one.
    pub fn take(&mut self) -> (Arrival, Option<Time>) {
        let draw = self.rng.below(self.weights[self.weights.len() - 1]);
        let key = self.weights.partition_point(|sum| *sum <= draw) as u32 + 1;
        self.count += 1;
        (Arrival::new(self.count, key), self.advance())
    }

    /// Returns an arrival outside of the load, on the first key.
    pub(crate) fn extra(&mut self) -> Arrival {
        self.count += 1;
        Arrival::new(self.count, 1)
    }

    /// The random numbers for what an arrival asks.
    pub fn rng_for(&self, arrival: Arrival) -> Rng {
        Rng::new(mix({ self.rng }.next_u64() ^ arrival.number))
    }

    fn advance(&mut self) -> Option<Time> {
        self.next_nanos = match *self.curve.since(self.next_nanos / NANOS) {
            [(_, 0)] => return None,
            [(_, rate)] => self.next_nanos + self.draw((SECOND * NANOS).div_ceil(rate.into())),
            _ => {
                let amount = self.draw(SECOND * NANOS);
                integrate(&self.curve, self.next_nanos, amount as f64)?
            }
        };
        Some(self.next_nanos / NANOS)
    }

    /// An exponential amount with that mean, or the mean itself for even arrivals.
    fn draw(&mut self, mean: u64) -> u64 {
        let random = Delay::Tail { base: 0, mean }.sample(self.rng.next_u64());
        if self.even { mean } else { random }
    }
}

/// The time at which the integral of the rate since `start` reaches an amount, if it ever does. Times
/// are in nanoseconds, so the amount is in billionths of a request.
fn integrate(curve: &Curve, mut start: u64, mut amount: f64) -> Option<u64> {
    for line in curve.since(start / NANOS).windows(2).filter(|line| line[0].0 < line[1].0) {
        let [(from, first), (to, last)] =
            [line[0], line[1]].map(|(at, rate)| (at * NANOS, f64::from(rate)));
        let slope = (last - first) / (to - from) as f64;
        let rate = first + slope * (start - from) as f64;
        let area = (rate + last) / 2.0 * (to - start) as f64;
        if amount < area {
            // This solves `rate × gap + slope × gap² / 2 = amount`, also for the slope 0.
            let final_rate = (rate * rate + 2.0 * slope * amount).max(0.0).sqrt();
            return Some(to.min(start + (2.0 * amount / (rate + final_rate)).ceil() as u64));
        }
        (start, amount) = (to, amount - area);
    }
    let (_, rate) = curve.end();
    (rate > 0).then(|| start + (amount / f64::from(rate)).ceil() as u64)
}

/// Zipf's law: key k has the weight 1 / k^s.
fn weights(keys: u32, skew: u32) -> Rc<[u64]> {
    let exponent = f64::from(skew) / 100.0;
    let sums = (1..=keys).scan(0, |sum, key| {
        *sum += (TOP_WEIGHT * libm::exp(-exponent * libm::log(key.into()))) as u64;
        Some(*sum)
    });
    sums.collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    const DRAWS: usize = 100_000;

    fn draws(load: Load) -> Vec<(Arrival, Time)> {
        let mut source = Arrivals::new(1);
        source.change(load, 0);
        (0..DRAWS).map(|_| source.take()).map(|(it, next)| (it, next.expect("a rate"))).collect()
    }

    /// With the exponent 1, key k has the share 1 / (k H), and the harmonic number H(10) is 7381 / 2520.
    #[test]
    fn keys_follow_zipfs_law() {
        let drawn = draws(Load { keys: Some(10), skew: Some(100), ..Load::at(100) });
        for key in 1..=10 {
            let share = drawn.iter().filter(|(it, _)| it.key == key).count() as f64 / DRAWS as f64;
            let expected = 2520.0 / 7381.0 / f64::from(key);
            assert!((share / expected - 1.0).abs() < 0.05, "key {key} has {share}");
        }
    }

    /// In a Poisson process, the share 1 / e of the gaps is longer than their mean.
    #[test]
    fn the_highest_rate_has_exponential_gaps_of_the_right_mean() {
        let drawn = draws(Load::at(10_000));
        assert!(drawn[DRAWS - 1].1.abs_diff(10 * SECOND) < SECOND / 10);
        let long = drawn.windows(2).filter(|pair| pair[1].1 - pair[0].1 > 100).count();
        assert!(long.abs_diff(36_788) < 700, "{long}");
    }
}
