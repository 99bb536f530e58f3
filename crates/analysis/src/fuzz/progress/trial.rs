//! The settings, requests and faults of a trial.
//!
//! Arrivals are random or evenly spaced. Their rate is lowered until it is clearly below every
//! limit that the engine names. A protocol that takes no load gets commands instead. Delays are
//! fixed or random, with or without overtaking, and in some runs longer on the way to a few
//! servers.
//!
//! The faults are those of short runs, or an outage of about half of the servers. In a quarter of
//! the trials, the only fault is a lost disk that the engine can refill, such as that of a Raft
//! follower. Properties that assume no lost disk are then not demanded. An engine that promises
//! nothing after a lost disk loses none.
//!
//! Settings with a warning about their load or their repetitions get no trial.

use crate::fuzz::designs::{self, Range};
use crate::fuzz::generator::{Generator, names};
use interleave_catalog::Entry;
use interleave_model::sort::SortShort;
use interleave_model::types::{MILLISECOND, NodeId, SECOND, Time};
use interleave_scenario::{Scenario, run};
use interleave_sim::Demand;
use interleave_sim::action::{
    Action, Delay, LinkChange, Moment, Rule, RuleEffect, Scheduled, Target,
};
use interleave_sim::info::{Faults, Params};
use interleave_sim::load::Load;
use interleave_sim::rng::mix;
use interleave_sim::session::{ClientRules, LinkConditions, Watch};

/// The longest time that a cluster gets to start, before the first request.
const WARM_UP_MAX: Time = 6 * SECOND;
/// The time from the first request to the end of the faults.
const TROUBLE: Time = 3 * SECOND;
/// What a cluster gets beyond its time for recovery, to work off the requests that have waited.
const CATCHING_UP: Time = 3 * SECOND;
/// The last seconds of a trial, in which both runs are compared.
pub(super) const WINDOW: Time = 3 * SECOND;

/// The lowest and the highest rate of requests, in a second.
const RATES: (u64, u64) = (1, 100);
/// A request to a design takes several times as many events, so its rates are lower by this factor.
const DESIGN_COST: u64 = 3;
/// The fewest and the most keys.
const KEYS: (u64, u64) = (2, 50);
/// The highest share of its time that a server works, in tenths of a per cent.
const BUSY_MAX: u32 = 300;
/// The longest delay of a message.
const DELAY_MAX: Time = 100 * MILLISECOND;
/// A client waits for this many round trips, and at least a second, before it repeats a request.
const CLIENT_ROUND_TRIPS: Time = 20;
/// The time between two commands, for a protocol that takes no load.
const COMMAND_GAP: Time = 500 * MILLISECOND;

/// A run under steady requests, and some faults for it.
#[derive(Clone)]
pub struct Trial {
    /// The run without faults.
    pub(super) calm: Scenario,
    pub(super) faults: Vec<Scheduled>,
    /// The time of the first request.
    pub(super) start: Time,
    /// No message of the calm run takes longer than it would on this network.
    pub(super) slowest: LinkConditions,
}

impl Trial {
    /// Returns the trial of a seed, unless its settings have a warning on every network.
    pub fn new(entry: &'static Entry, seed: u64) -> Option<Trial> {
        let mut generator = Generator::new(entry, mix(seed));
        let mut params = match generator.rng.chance(250_000) {
            true => Params::defaults(entry.info),
            false => generator.usual_params(None),
        };
        if entry.is_composed() {
            params = generator.random_design(params, Range::Calm);
        }
        let (network, slowest) = generator.networks(&params)?;
        let rules = entry.client_rules();
        let timeout = rules.timeout.max(SECOND).max(CLIENT_ROUND_TRIPS * slowest.round_trip());

        let setting = (network, ClientRules { timeout, ..rules });
        let design = generator.finish(params.clone(), setting, 0).setup;
        let recovery = entry.recovery_time_of(&design).next_multiple_of(SECOND);
        let start = recovery.min(WARM_UP_MAX);
        // A user whose request was lost waits for two timeouts, and that is no error of the window.
        let patience = entry.entrance.map_or(0, |_| (2 * timeout).next_multiple_of(SECOND));
        let settling = (entry.fuzzing.settling_time)(&params).next_multiple_of(SECOND);
        let until = start + TROUBLE + patience.max(recovery + settling + CATCHING_UP) + WINDOW;
        generator.steady_requests(&params, start, until);
        generator.slow_links(&params, slowest.delay.longest() - network.delay.longest(), until);
        generator.seed = seed;
        generator.adopt(design.clone());
        let calm = generator.finish(params.clone(), setting, until);

        let faults = match generator.lost_disk(&params, start) {
            Some(wipe) => vec![wipe],
            None => {
                generator.trouble(&params, start);
                generator.adopt(design);
                generator.finish(params, setting, start + TROUBLE).setup.script
            }
        };
        let mut trial = Trial { calm, faults, start, slowest };
        while trial.is_overloaded() && trial.lower_rate() {}
        (!trial.is_overloaded()).then_some(trial)
    }

    /// The run with its faults, and with the lines that end them.
    pub(super) fn troubled(&self) -> Scenario {
        let mut scenario = self.calm.clone();
        let LinkConditions { delay, loss_ppm, .. } = scenario.setup.network;
        let network =
            LinkChange { delay: Some(delay), loss_ppm: Some(loss_ppm), ..LinkChange::default() };
        let (restart, resume) = (Action::Restart(Target::All), Action::Resume(Target::All));
        let moment = Moment { at: self.start + TROUBLE, slot: 0 };
        let ends = [restart, resume, Action::Heal, Action::Network(network)];

        let script = &mut scenario.setup.script;
        script.extend(self.faults.iter().cloned());
        script.extend(ends.map(|action| Scheduled { moment, action, recorded: false }));
        script.sort_short_by_key(|line| line.moment);
        scenario
    }

    /// Returns true if the settings have a warning, or the load is near a limit. Random arrivals
    /// come in bursts, so the limits that a protocol names must allow for twice their rate.
    pub(super) fn is_overloaded(&self) -> bool {
        let mut peak = self.calm.clone();
        peak.setup.network = self.slowest;
        for load in loads(&mut peak) {
            load.rate += if load.even == Some(true) { load.rate.div_ceil(4) } else { load.rate };
        }
        let load = loads(&mut peak).next().map_or(idle(), |load| *load);
        let Scenario { entry, setup, .. } = &peak;
        !works(entry, &setup.params, load, self.slowest)
            || entry.bottleneck(setup).is_some()
            || self.is_busy()
    }

    fn is_busy(&self) -> bool {
        let started = self.calm.entry.has_service_time.then(|| self.calm.start(Watch::RAW));
        let Some(Ok(mut session)) = started else { return false };
        let _ = run::advance(&mut *session, self.calm.until);
        let usages = session.names().servers().filter_map(|it| session.truth()?.usage(it));
        usages.map(|usage| usage.busy_permille).max() > Some(BUSY_MAX)
    }

    /// Returns false if the rate cannot be lower.
    fn lower_rate(&mut self) -> bool {
        let load = loads(&mut self.calm).find(|load| load.rate > 1);
        load.map(|load| load.rate = load.rate * 2 / 3).is_some()
    }
}

/// No load at all.
fn idle() -> Load {
    let mut load = Load::at(0);
    load.even = Some(true);
    load
}

/// Returns true if the timeouts suit the network, and the protocol expects a calm run under that load.
fn works(entry: &Entry, params: &Params, load: Load, network: LinkConditions) -> bool {
    let mut demand = Demand::even(load.rate, network);
    demand.is_even = load.even == Some(true);
    entry.warnings(params, network.round_trip()).is_empty()
        && (entry.fuzzing.allows_calm)(params, demand)
}

fn loads(scenario: &mut Scenario) -> impl Iterator<Item = &mut Load> {
    scenario.setup.script.iter_mut().filter_map(|line| match &mut line.action {
        Action::Load(load) => Some(load),
        _ => None,
    })
}

impl Generator {
    /// A network without losses, and a slower one for some of its links. The settings have no
    /// warning on either.
    fn networks(&mut self, params: &Params) -> Option<(LinkConditions, LinkConditions)> {
        let up_to = |lo: Time, hi: Time| LinkConditions {
            delay: Delay::Uniform { lo, hi },
            ..LinkConditions::default()
        };
        let suits = |ms: &Time| {
            let network = up_to(0, ms * MILLISECOND);
            works(self.entry, params, idle(), network)
                && !(self.entry.is_composed() && self.may_fail_when_idle(params, network))
        };
        let limit = (1..=DELAY_MAX / MILLISECOND).rev().find(suits)?;

        let usual = LinkConditions::default();
        let takes_usual = usual.delay.longest() <= limit * MILLISECOND;
        if self.entry.tolerates(params) == Faults::Crashes {
            return takes_usual.then_some((usual, usual));
        }
        let hi = self.rng.between(1, limit);
        let lo = if self.rng.chance(400_000) { hi } else { self.rng.between(1, hi) };
        let network = match self.rng.chance(300_000) && takes_usual {
            true => usual,
            false => LinkConditions {
                fifo: self.rng.chance(300_000),
                ..up_to(lo * MILLISECOND, hi * MILLISECOND)
            },
        };
        let network = (self.entry.fuzzing.assumed_network)(params, network);
        let slowest = match self.rng.chance(400_000) {
            true => up_to(MILLISECOND, network.delay.longest().max(limit * MILLISECOND)),
            false => network,
        };
        Some((network, slowest))
    }

    /// Returns true if it has a design that is too impatient for a network.
    fn may_fail_when_idle(&mut self, params: &Params, network: LinkConditions) -> bool {
        let design = self.finish(params.clone(), (network, self.entry.client_rules()), 0).setup;
        self.adopt(design.clone());
        designs::may_fail(self.entry, design)
    }

    /// Delays the messages to up to half of the servers: all, or those of one kind.
    fn slow_links(&mut self, params: &Params, by: Time, until: Time) {
        let mut servers: Vec<NodeId> = names(params).servers().collect();
        let kind = self.kind();
        for _ in 0..self.rng.between(1, u64::from(params.servers.div_ceil(2))) {
            let to = Target::Node(servers.swap_remove(self.below(servers.len() as u64) as usize));
            let (effect, kind) = (RuleEffect::Delay(by), kind.clone());
            if by > 0 {
                self.push(0, Action::Rule(Rule { until, effect, from: Target::All, to, kind }));
            }
        }
    }

    /// Adds a load, or else the protocol's command at equal gaps. In some runs, a client also sends
    /// each request at the moment at which it has the answer to the one before.
    fn steady_requests(&mut self, params: &Params, start: Time, until: Time) {
        let names = names(params);
        if self.entry.takes_load(names) && self.entry.has_open_load() {
            let rate = self.log_uniform(RATES.0, RATES.1).max(self.rng.between(RATES.0, RATES.1));
            let rate = if self.entry.is_composed() { rate.div_ceil(DESIGN_COST) } else { rate };
            let mut load = Load::at(rate as u32);
            load.even = Some(self.rng.chance(500_000));
            load.keys = Some(self.log_uniform(KEYS.0, KEYS.1) as u32);
            self.push(start, Action::Load(load));
        } else if let Some(fresh) = self.entry.fuzzing.fresh_command {
            for at in (start..until).step_by(COMMAND_GAP as usize) {
                let words = fresh.words.iter().map(|word| word.to_string()).collect();
                self.push(at, Action::Command { target: Target::Node(fresh.node), words });
            }
        }
        if self.has_clients(names) && (!self.entry.has_open_load() || self.rng.chance(500_000)) {
            let (client, op) = (self.client(names), ["random", "10"].map(String::from).into());
            self.push(start, Action::Request { client, op });
        }
    }

    /// In some runs, the only fault is the loss of a disk that the protocol can replace.
    fn lost_disk(&mut self, params: &Params, start: Time) -> Option<Scheduled> {
        let roles = (self.entry.fuzzing.replaceable)(params);
        (!roles.is_empty() && self.rng.chance(250_000)).then(|| Scheduled {
            moment: Moment { at: start + self.ticks(1_000, 2_000), slot: 0 },
            action: Action::Wipe(Target::Role(self.pick(roles).to_string())),
            recorded: false,
        })
    }

    /// Adds a few faults. In some runs, about half of the servers are down until the faults end.
    fn trouble(&mut self, params: &Params, start: Time) {
        if self.rng.chance(300_000) {
            let at = start + self.ticks(500, 2_000);
            for node in names(params).servers() {
                if Some(node) != self.entry.entrance && self.rng.chance(500_000) {
                    self.push(at, Action::Crash(Target::Node(node)));
                }
            }
            return;
        }
        for _ in 0..self.rng.between(1, 4) {
            let at = start + self.ticks(500, 2_000);
            self.fault(at, names(params));
        }
    }
}
