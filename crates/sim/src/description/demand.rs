//! What a scenario asks of its servers, as far as its text tells. Warnings compare it with their limits.

use super::action::{Action, Delay};
use super::curve::Curve;
use super::load::{Load, USUAL_KEYS};
use super::setup::{LinkConditions, Setup};
use interleave_model::types::Time;

/// A load, and the network that carries it.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Demand {
    /// Requests a second.
    pub rate: u32,
    /// Those for the most popular key.
    pub key_rate: u32,
    /// True if they come at equal gaps.
    pub is_even: bool,
    /// The conditions of the network.
    pub network: LinkConditions,
}

impl Demand {
    /// Requests at equal gaps, each for another key.
    pub fn even(rate: u32, network: LinkConditions) -> Demand {
        Demand { rate, key_rate: 0, is_even: true, network }
    }

    /// The demand after each action that changes it, at the highest rate before the next such action.
    /// With `links`, one link stands for the network.
    #[doc(hidden)]
    pub fn all(setup: &Setup, links: bool) -> Vec<Demand> {
        let (mut load, mut network) = (Load::default(), setup.network);
        let (mut link, mut curve) = (None, Curve::default());
        let mut demands = Vec::new();
        let changes = setup.script.iter().filter(|it| match it.action {
            Action::Load(_) | Action::Network(_) => true,
            Action::Link(..) => links,
            _ => false,
        });
        let ends = changes.clone().skip(1).map(|it| it.moment.at).chain([Time::MAX]);
        for (scheduled, end) in changes.zip(ends) {
            match &scheduled.action {
                Action::Load(new) => {
                    let (keys, skew) = (new.keys.or(load.keys), new.skew.or(load.skew));
                    load = Load { keys, skew, even: new.even.or(load.even), ..*new };
                    curve = curve.changed(new, scheduled.moment.at);
                }
                Action::Network(change) => {
                    network = network.changed(change);
                    link = link.map(|it: LinkConditions| it.changed(change));
                }
                Action::Link(.., change) => link = Some(network.changed(change)),
                _ => continue,
            }
            load.rate = curve.peak(scheduled.moment.at, end);
            let key_rate = (f64::from(load.rate) * top_share(load)) as u32;
            let networks = link.into_iter().chain([network]).filter(|_| load.rate > 0);
            let is_even = load.even == Some(true);
            demands.extend(networks.map(|network| Demand {
                rate: load.rate,
                key_rate,
                is_even,
                network: setup.slowest_link(network),
            }));
        }
        demands
    }

    /// The time of a round trip, with the mean cost of its losses if each costs a `retry`.
    pub fn round_trip(self, retry: Time) -> Time {
        self.network.round_trip() + 2 * retry * Time::from(self.network.loss_ppm) / 1_000_000
    }

    /// Returns true if a message can overtake an earlier one.
    pub fn reorders(self) -> bool {
        !self.network.fifo && !matches!(self.network.delay, Delay::Uniform { lo, hi } if lo == hi)
    }
}

/// The share of the first key. An integral stands for the weights of the others.
fn top_share(load: Load) -> f64 {
    let (keys, skew) = (load.keys.unwrap_or(USUAL_KEYS), load.skew.unwrap_or(0));
    let power = 1.0 - f64::from(skew) / 100.0;
    let integral = |to: f64| match skew {
        100 => libm::log(to),
        _ => libm::exp(power * libm::log(to)) / power,
    };
    1.0 / (1.0 + integral(f64::from(keys) + 0.5) - integral(1.5))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// H(10) is 7381 / 2520, and the sum of all 1 / k² is π² / 6.
    #[test]
    fn the_first_key_has_about_its_share_by_zipfs_law() {
        let squares = std::f64::consts::PI.powi(2) / 6.0;
        for (keys, skew, sum) in
            [(1, 120, 1.0), (100, 0, 100.0), (10, 100, 7381.0 / 2520.0), (10_000, 200, squares)]
        {
            let share = top_share(Load { keys: Some(keys), skew: Some(skew), ..Load::at(1) });
            assert!((share * sum - 1.0).abs() < 0.02, "{keys} keys, skew {skew}: {share}");
        }
    }
}
