//! The random settings of a stress trial.

use crate::fuzz::designs::Range;
use crate::fuzz::generator::{Generator, names};
use crate::fuzz::settings::rounded;
use interleave_catalog::Entry;
use interleave_model::types::{MILLISECOND, NodeId, SECOND, Time};
use interleave_scenario::Scenario;
use interleave_sim::action::{Action, Delay, Target};
use interleave_sim::info::{Faults, Params};
use interleave_sim::load::{Inbox, Load, USUAL_SIZE};
use interleave_sim::region::Region;
use interleave_sim::rng::mix;
use interleave_sim::session::LinkConditions;

/// The share of its capacity that a cluster is asked for, in per cent.
const PERCENT: (u64, u64) = (50, 70);
/// The bandwidth of every link, in bytes a second.
const BANDWIDTH: (u64, u64) = (30_000, 100_000);
/// The time that a server needs for a message.
const SERVICE_TIME: (Time, Time) = (MILLISECOND, 3 * MILLISECOND);
/// The fewest and the most keys.
const KEYS: (u64, u64) = (10, 2_000);
/// The least and the most time that a load gets to reach its keys.
const FILLING: (Time, Time) = (2 * SECOND, 60 * SECOND);
/// If half of them write, so many requests for each key leave a seventh of the keys unwritten.
const REQUESTS_PER_KEY: u64 = 4;
const REGIONS: [&str; 3] = ["Frankfurt", "Virginia", "Oregon"];
/// The delay between two regions, in milliseconds.
const DISTANCE: (u64, u64) = (20, 80);
/// The most that the bandwidth and a server add to that delay.
const MESSAGE_COST: u64 = 7;
/// The longest time that a cluster gets to start, before the first request.
const WARM_UP_MAX: Time = 6 * SECOND;
/// The time between two commands, for a protocol that takes no load.
const COMMAND_GAP: Time = 500 * MILLISECOND;
/// For such a protocol, a message costs this much time for each unit of intensity.
const COST_UNIT: Time = 20;

/// All about a trial but its *intensity*: the requests a second or, if the protocol takes no load, the
/// cost of a message.
#[derive(Clone)]
pub struct Plan {
    /// The cluster, without any action.
    pub base: Scenario,
    pub regions: Vec<Region>,
    pub bandwidth: Option<u64>,
    pub inbox: Option<Inbox>,
    /// The arrivals, apart from their rate.
    pub load: Option<Load>,
    pub percent: u64,
    /// True if many requests come before the outage.
    pub has_history: bool,
    /// The servers that crash under the load.
    pub outage: Vec<NodeId>,
}

impl Plan {
    /// Returns the plan of a seed, unless its settings have a warning.
    pub fn random(entry: &'static Entry, seed: u64) -> Option<Plan> {
        let mut generator = Generator::new(entry, mix(mix(seed)));
        let mut params = match generator.rng.chance(400_000) {
            true => Params::defaults(entry.info),
            false => generator.usual_params(None),
        };
        if entry.is_composed() {
            params = generator.random_design(params, Range::Calm);
        }
        let fifo = generator.rng.chance(300_000);
        let network = LinkConditions { fifo, ..LinkConditions::default() };
        let mut base = generator.finish(params, (network, entry.client_rules()), 0);
        base.setup.seed = seed;
        if !base.warnings_on(base.setup.network).is_empty() {
            return None;
        }

        let limits = generator.below(3);
        let bandwidth = rounded(generator.rng.between(BANDWIDTH.0, BANDWIDTH.1));
        let time = rounded(generator.rng.between(SERVICE_TIME.0, SERVICE_TIME.1));
        let mut load = Load::at(0);
        load.keys = Some(rounded(generator.log_uniform(KEYS.0, KEYS.1)) as u32);
        Some(Plan {
            regions: generator.regions(&base),
            bandwidth: (limits != 0).then_some(bandwidth),
            inbox: (limits != 1).then_some(Inbox { time, ..Inbox::default() }),
            load: entry.takes_load(base.names()).then_some(load),
            percent: generator.rng.between(PERCENT.0, PERCENT.1),
            has_history: generator.rng.chance(300_000),
            outage: generator.outage(&base),
            base,
        })
    }

    /// The servers, without the one that stands for the users.
    pub fn servers(&self) -> Vec<NodeId> {
        servers(&self.base)
    }

    /// Returns true if servers refuse some requests by design, such as those that conflict.
    pub fn may_refuse(&self) -> bool {
        let Scenario { entry, setup, .. } = &self.base;
        (entry.fuzzing.may_refuse)(&setup.params) || entry.service.promise.info().transactions
    }

    /// The time of the first request.
    pub fn start(&self) -> Time {
        let Scenario { entry, setup, .. } = &self.base;
        entry.recovery_time_of(setup).next_multiple_of(SECOND).min(WARM_UP_MAX)
    }

    /// Returns true if a warning says that the cluster may not serve even the lightest load.
    pub fn has_warning(&self) -> bool {
        let run = self.steady(1, (0, SECOND));
        !run.warnings_on(run.setup.network).is_empty() || run.entry.limit(&run.setup).is_some()
    }

    /// Lowers a capacity until the engine names no bottleneck for its farthest region. A failover can move
    /// the work there.
    pub fn within_any_region(&self, mut rate: u64) -> u64 {
        let is_limited = |rate| {
            let run = self.steady(rate, (0, SECOND));
            run.entry.bottleneck(&run.setup).is_some()
        };
        while !self.regions.is_empty() && is_limited(rate) && !is_limited(1) {
            rate = (rate * 9 / 10).max(1);
        }
        rate
    }

    /// How long a load needs to ask for most of its keys. Answers and copies grow until then.
    pub fn filling_time(&self, rate: u64) -> Time {
        ((REQUESTS_PER_KEY * self.keys(rate)).div_ceil(rate) * SECOND).max(FILLING.0)
    }

    /// The keys of the load, as far as a rate reaches them in time.
    fn keys(&self, rate: u64) -> u64 {
        let wanted = self.load.and_then(|load| load.keys).map_or(0, u64::from);
        wanted.min(rate * FILLING.1 / SECOND / REQUESTS_PER_KEY)
    }

    /// Returns a run without faults, whose requests begin at `start`.
    pub fn steady(&self, intensity: u64, (start, until): (Time, Time)) -> Scenario {
        let mut generator = self.generator(intensity);
        self.requests(&mut generator, intensity, (start, until + 1));
        self.finish(generator, until)
    }

    /// Returns a generator that has the cluster and its limits.
    pub fn generator(&self, intensity: u64) -> Generator {
        let mut generator = Generator::new(self.base.entry, self.base.setup.seed);
        let mut setup = self.base.setup.clone();
        setup.add_regions(&self.regions);
        generator.adopt(setup);

        let cost = self.load.is_none().then_some(intensity * COST_UNIT);
        if let Some(bandwidth) = self.bandwidth {
            let bandwidth = cost.map_or(bandwidth, |cost| rounded(USUAL_SIZE * SECOND / cost));
            generator.push(0, Action::Bandwidth(None, bandwidth));
        }
        if let Some(inbox) = self.inbox {
            let inbox = Inbox { time: cost.unwrap_or(inbox.time), ..inbox };
            for target in self.targets(&self.servers()) {
                generator.push(0, Action::Serve(target, inbox));
            }
        }
        generator
    }

    /// Names some servers with as few targets as possible.
    pub fn targets(&self, servers: &[NodeId]) -> Vec<Target> {
        if servers.len() == self.base.setup.params.servers as usize {
            return vec![Target::All];
        }
        servers.iter().copied().map(Target::Node).collect()
    }

    /// Adds a load for some time, or else the protocol's command at equal gaps.
    pub fn requests(&self, generator: &mut Generator, rate: u64, (from, to): (Time, Time)) {
        if let Some(mut load) = self.load {
            (load.rate, load.keys) = (rate as u32, Some(self.keys(rate) as u32));
            generator.push(from, Action::Load(load));
            generator.push(to, Action::Load(Load::at(0)));
        } else if let Some(fresh) = self.base.entry.fuzzing.fresh_command {
            for at in (from..to).step_by(COMMAND_GAP as usize) {
                let words = fresh.words.iter().map(|word| word.to_string()).collect();
                generator.push(at, Action::Command { target: Target::Node(fresh.node), words });
            }
        }
    }

    /// Builds the scenario from a [`Plan::generator`].
    pub fn finish(&self, mut generator: Generator, until: Time) -> Scenario {
        let setup = &self.base.setup;
        generator.finish(setup.params.clone(), (setup.network, setup.clients), until)
    }
}

fn servers(scenario: &Scenario) -> Vec<NodeId> {
    scenario.names().servers().filter(|node| Some(*node) != scenario.entry.entrance).collect()
}

impl Generator {
    /// In some runs, spreads the nodes over regions that are as far apart as the timeouts allow. A
    /// design has regions of its own.
    fn regions(&mut self, base: &Scenario) -> Vec<Region> {
        let (params, farthest) = (&base.setup.params, self.rng.between(DISTANCE.0, DISTANCE.1));
        let is_movable = !self.entry.is_composed() && self.entry.tolerates(params) == Faults::Any;
        if !is_movable || !self.rng.chance(350_000) {
            return Vec::new();
        }
        let delay = |ms: u64| Delay::Uniform { lo: ms * MILLISECOND, hi: ms * MILLISECOND };
        let suits = |ms: &u64| {
            let network = LinkConditions { delay: delay(ms + MESSAGE_COST), ..base.setup.network };
            base.warnings_on(network).is_empty()
        };
        let Some(delay) = (DISTANCE.0..=farthest).rev().find(suits).map(delay) else {
            return Vec::new();
        };

        let mut regions = Vec::from(REGIONS.map(Region::new));
        for node in names(params).all() {
            regions[node.index() % REGIONS.len()].nodes.push(node);
        }
        for (place, region) in regions.iter_mut().enumerate() {
            region.delays = REGIONS[place + 1..].iter().map(|it| (it.to_string(), delay)).collect();
        }
        regions
    }

    /// One server, about half of them, or all.
    fn outage(&mut self, base: &Scenario) -> Vec<NodeId> {
        let mut servers = servers(base);
        match self.below(4) {
            0 | 1 if !servers.is_empty() => return vec![*self.pick(&servers)],
            2 => servers.retain(|_| self.rng.chance(500_000)),
            _ => {}
        }
        servers
    }
}
