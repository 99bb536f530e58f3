//! Random settings: the cluster and its parameters, the network, and the rules of clients.

use super::generator::Generator;
use super::pressure::Purpose;
use interleave_model::types::{MILLISECOND, Time};
use interleave_scenario::limits::MAX_NODES;
use interleave_sim::action::Delay;
use interleave_sim::info::{Count, Faults, ParamKind, ParamValue, Params};
use interleave_sim::session::{ClientRules, LinkConditions};

/// The shortest and the longest tick. With the longest one, every pattern still ends within the
/// time that a scenario may take.
const TICKS: (Time, Time) = (5, 400 * MILLISECOND);

/// The most servers of a cluster that is not large.
const SMALL_CLUSTER: u32 = 9;

/// Rounds down to two significant digits, so that texts stay readable.
pub fn rounded(number: u64) -> u64 {
    let unit = 10u64.pow(number.checked_ilog10().unwrap_or(0).saturating_sub(1));
    number / unit * unit
}

/// The time of a duration, or the end of a range.
fn time_of(value: ParamValue) -> Option<Time> {
    match value {
        ParamValue::Duration(time) | ParamValue::Range(_, time) => Some(time),
        _ => None,
    }
}

impl Generator {
    /// A small cluster with the default timeouts.
    pub fn usual_params(&mut self, flaw: Option<usize>) -> Params {
        let info = self.info();
        let mut params = Params::defaults(info);
        let count = |requested: u64, count: Count| (requested as u32).clamp(count.min, count.max);
        let nodes = match self.below(10) {
            0..=4 => 3,
            5..=7 => 5,
            _ => self.rng.between(2, 7),
        };
        params.servers = count(nodes, info.servers);
        params.clients = count(self.rng.between(1, 3), info.clients);
        for (value, param) in params.values.iter_mut().zip(info.params) {
            let unusual = self.rng.chance(250_000);
            *value = match param.kind {
                ParamKind::Flag { .. } if unusual => ParamValue::Flag(self.rng.chance(500_000)),
                ParamKind::Count { default, min, .. } if unusual => {
                    ParamValue::Count(self.rng.between(min, default))
                }
                // All choices are equally likely.
                ParamKind::Choice { words } => {
                    ParamValue::Choice(words[self.rng.below(words.len() as u64) as usize])
                }
                _ => *value,
            };
        }
        if let Some(flaw) = flaw {
            params.flaws[flaw] = true;
        }
        (self.entry.fuzzing.focus)(&mut params, &mut self.own_rng(Purpose::Focus));
        params
    }

    /// Parameters from their whole ranges, and a tick that suits them.
    ///
    /// Independent timeouts seldom let a protocol make progress. So in half of the cases, all
    /// durations change by about the same factor.
    pub fn any_params(&mut self, flaw: Option<usize>) -> Params {
        let info = self.info();
        let mut params = self.usual_params(flaw);
        if self.rng.chance(500_000) {
            params.clients = self.any_count(info.clients);
            params.servers = self.any_count(info.servers).min(MAX_NODES - params.clients);
        }
        self.vary_counts(&mut params);

        let mut varied = params.clone();
        if self.rng.chance(500_000) {
            self.tick = rounded(self.log_uniform(TICKS.0, TICKS.1));
            self.scale_durations(&mut varied);
        } else {
            self.vary_durations(&mut varied);
        }
        if !self.breaks_assumptions(&varied) {
            return varied;
        }
        self.tick = MILLISECOND;
        params
    }

    /// Parameters with which a cluster can work for a long time: a small cluster, any counts, and
    /// timeouts near their defaults.
    pub fn lasting_params(&mut self, flaw: Option<usize>) -> Params {
        let mut params = self.usual_params(flaw);
        if self.rng.chance(500_000) {
            return params;
        }
        self.vary_counts(&mut params);
        let mut varied = params.clone();
        self.scale_durations(&mut varied);
        if self.has_warnings(&varied) { params } else { varied }
    }

    fn has_warnings(&self, params: &Params) -> bool {
        !self.entry.warnings(params, LinkConditions::default().round_trip()).is_empty()
    }

    /// Returns true if a protocol takes a timeout as proof of a crash, and its timeouts are wrong.
    fn breaks_assumptions(&self, params: &Params) -> bool {
        self.entry.tolerates(params) == Faults::Crashes && self.has_warnings(params)
    }

    /// A number from a whole range. Both ends are more likely than their neighbours.
    pub fn any(&mut self, min: u64, max: u64) -> u64 {
        match self.below(12) {
            0 => min,
            1 => max,
            _ => rounded(self.log_uniform(min, max)).max(min),
        }
    }

    fn any_count(&mut self, count: Count) -> u32 {
        self.any(count.min.into(), count.max.into()) as u32
    }

    /// Draws about half of the counts and flags from their whole ranges. In a large cluster, counts
    /// are at most ten times their defaults: the cost of an event can grow with their product.
    fn vary_counts(&mut self, params: &mut Params) {
        for (value, param) in params.values.iter_mut().zip(self.info().params) {
            *value = match param.kind {
                _ if self.rng.chance(500_000) => *value,
                ParamKind::Count { default, min, max } if params.servers > SMALL_CLUSTER => {
                    ParamValue::Count(self.any(min, max.min(10 * default.max(1))))
                }
                ParamKind::Count { min, max, .. } => ParamValue::Count(self.any(min, max)),
                ParamKind::Flag { .. } => ParamValue::Flag(self.rng.chance(500_000)),
                _ => *value,
            };
        }
    }

    /// Draws most durations from their whole ranges. The tick follows one of them.
    fn vary_durations(&mut self, params: &mut Params) {
        let mut ticks = vec![MILLISECOND];
        for (value, param) in params.values.iter_mut().zip(self.info().params) {
            *value = match param.kind {
                _ if self.rng.chance(300_000) => *value,
                ParamKind::Duration { min, max, .. } => ParamValue::Duration(self.any(min, max)),
                ParamKind::Range { min, max, .. } => {
                    let (one, other) = (self.any(min, max), self.any(min, max));
                    let other = if self.rng.chance(200_000) { one } else { other };
                    ParamValue::Range(one.min(other), one.max(other))
                }
                _ => *value,
            };
            let times = time_of(*value).zip(time_of(param.kind.default_value()));
            ticks.extend(times.map(|(time, default)| time * MILLISECOND / default.max(1)));
        }
        self.tick = rounded(*self.pick(&ticks)).clamp(TICKS.0, TICKS.1);
    }

    /// Scales each default duration by the tick, and by a factor of its own between 0.5 and 2.
    fn scale_durations(&mut self, params: &mut Params) {
        for (value, param) in params.values.iter_mut().zip(self.info().params) {
            let (tick, percent) = (self.tick, self.rng.between(50, 200));
            let scaled = |time: Time| rounded(time * percent / 100 * tick / MILLISECOND);
            *value = match param.kind {
                ParamKind::Duration { default, min, max } => {
                    ParamValue::Duration(scaled(default).clamp(min, max))
                }
                ParamKind::Range { default: (lo, hi), min, max } => {
                    ParamValue::Range(scaled(lo).clamp(min, max), scaled(hi).clamp(min, max))
                }
                _ => *value,
            };
        }
    }

    /// The network of a short run. A `hostile` pattern of faults gets a better network, so that its
    /// rounds make progress.
    pub fn conditions(&mut self, hostile: bool) -> LinkConditions {
        let lo = self.ticks(1, 10);
        let delay = match self.below(4) {
            0 => Delay::Tail { base: lo, mean: self.ticks(1, 30) },
            1 if !hostile => Delay::Uniform { lo, hi: lo + self.ticks(50, 200) },
            _ => Delay::Uniform { lo, hi: lo + self.ticks(0, 20) },
        };
        let mut share = |often: u32, most: u64| match self.rng.chance(often) {
            true => self.rng.below(most) as u32 * 1_000,
            false => 0,
        };
        let loss_ppm = share(500_000, if hostile { 50 } else { 250 });
        let duplicate_ppm = share(400_000, 200);
        LinkConditions { delay, loss_ppm, duplicate_ppm, fifo: self.rng.chance(200_000) }
    }

    /// A network that is fast enough for a thousand requests.
    pub fn lasting_conditions(&mut self) -> LinkConditions {
        if self.rng.chance(500_000) { LinkConditions::default() } else { self.conditions(true) }
    }

    pub fn client_rules(&mut self) -> ClientRules {
        let mut rules = self.entry.client_rules();
        if self.rng.chance(500_000) {
            rules.timeout = self.ticks(30, 600);
            rules.backoff = self.ticks(5, 100);
        }
        rules.retry = !self.rng.chance(100_000);
        rules.key = !self.rng.chance(100_000);
        rules
    }

    /// Clients that retry with idempotency keys, so that the outcome of nearly every call is known.
    pub fn lasting_client_rules(&mut self) -> ClientRules {
        let rules = self.entry.client_rules();
        match self.info().clients.max > 0 && self.rng.chance(300_000) {
            true => ClientRules { timeout: self.ticks(150, 600), ..rules },
            false => rules,
        }
    }
}
