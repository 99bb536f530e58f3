//! The state of the generator of a scenario, and its random draws.

use super::ending::cut_script;
use super::targets::name_single_nodes;
use interleave_catalog::Entry;
use interleave_model::sort::SortShort;
use interleave_model::types::{MILLISECOND, NodeId, NodeNames, Time};
use interleave_model::view::Tone;
use interleave_scenario::Scenario;
use interleave_sim::action::{Action, Moment, Scheduled, Target};
use interleave_sim::info::{Faults, Info, Params};
use interleave_sim::rng::{Rng, Stream};
use interleave_sim::session::{ClientRules, LinkConditions, Setup};

/// Generates one scenario.
pub struct Generator {
    pub rng: Rng,
    pub entry: &'static Entry,
    pub seed: u64,
    /// The unit of all generated times. It is a millisecond for the default timeouts, and grows and
    /// shrinks with them.
    pub tick: Time,
    /// Into how many keys each key of the service's random operations is split.
    pub key_variants: u64,
    /// True if clients send only `get` and `put`.
    pub registers_only: bool,
    given: Vec<(NodeId, Vec<String>)>,
    script: Vec<Scheduled>,
}

/// The names of the nodes of a cluster.
pub fn names(params: &Params) -> NodeNames {
    NodeNames { servers: params.servers, clients: params.clients }
}

/// Returns true for what may happen to a protocol that tolerates crashes and no other fault.
fn is_crash_or_request(action: &Action) -> bool {
    use Action::{Command, Crash, Load, Request, Restart, Start};
    matches!(action, Crash(_) | Restart(_) | Start(_) | Request { .. } | Command { .. } | Load(_))
}

impl Generator {
    pub fn new(entry: &'static Entry, seed: u64) -> Generator {
        Generator {
            rng: Rng::stream(seed, Stream::Workload),
            entry,
            seed,
            tick: MILLISECOND,
            key_variants: 1,
            registers_only: false,
            given: Vec::new(),
            script: Vec::new(),
        }
    }

    /// Builds the scenario from the generated actions.
    pub fn finish(
        &mut self,
        params: Params,
        (network, clients): (LinkConditions, ClientRules),
        until: Time,
    ) -> Scenario {
        let mut script = std::mem::take(&mut self.script);
        cut_script(&mut script, until);
        let network = match self.entry.tolerates(&params) {
            Faults::Any => network,
            Faults::Crashes => {
                script.retain(|scheduled| is_crash_or_request(&scheduled.action));
                LinkConditions::default()
            }
        };
        let network = (self.entry.fuzzing.assumed_network)(&params, network);
        script.retain(|it| (self.entry.fuzzing.tolerates_action)(&params, &it.action));
        script.sort_short_by_key(|scheduled| scheduled.moment);
        let (seed, given) = (self.seed, std::mem::take(&mut self.given));
        let mut scenario = Scenario {
            title: String::new(),
            name: String::new(),
            entry: self.entry,
            setup: Setup { params, seed, network, clients, manual: false, given, script },
            says: Vec::new(),
            expects: Vec::new(),
            until,
            script_lines: Vec::new(),
            until_line: None,
            stage: Vec::new(),
            poster: None,
            beside: None,
        };
        if self.entry.is_composed() {
            name_single_nodes(&mut scenario.setup);
        }
        scenario
    }

    /// Adds the given states and the actions of another run.
    pub fn adopt(&mut self, setup: Setup) {
        self.given.extend(setup.given);
        self.script.extend(setup.script);
    }

    pub fn info(&self) -> &'static Info {
        self.entry.info
    }

    pub fn push(&mut self, at: Time, action: Action) {
        let moment = Moment { at, slot: 0 };
        self.script.push(Scheduled { moment, action, recorded: false });
    }

    /// A whole number of ticks, so that texts stay readable.
    pub fn ticks(&mut self, lo: u64, hi: u64) -> Time {
        self.rng.between(lo, hi) * self.tick
    }

    pub fn below(&mut self, bound: u64) -> u64 {
        self.rng.below(bound)
    }

    /// A number from `lo` to `hi` whose logarithm is about uniform: every number of binary digits is
    /// equally likely.
    pub fn log_uniform(&mut self, lo: u64, hi: u64) -> u64 {
        let digits = |number: u64| u64::from(u64::BITS - number.leading_zeros());
        let above = 1 << self.rng.between(digits(lo), digits(hi));
        self.rng.between(lo.max(above / 2), hi.min(above - 1))
    }

    /// One of the items, which must not be empty.
    pub fn pick<'a, T>(&mut self, items: &'a [T]) -> &'a T {
        &items[self.below(items.len() as u64) as usize]
    }

    pub fn server(&mut self, names: NodeNames) -> NodeId {
        NodeId(self.below(u64::from(names.servers)) as u32)
    }

    /// One of the clients, of which there must be some.
    pub fn client(&mut self, names: NodeNames) -> NodeId {
        NodeId(names.servers + self.below(u64::from(names.clients)) as u32)
    }

    pub fn two(&mut self, names: NodeNames) -> (NodeId, NodeId) {
        let from = self.server(names);
        let step = self.rng.between(1, u64::from(names.servers.max(2) - 1)) as u32;
        (from, NodeId((from.0 + step) % names.servers))
    }

    /// Returns the leading role with a probability of `ppm` millionths, or else a random server.
    pub fn leading_or_any(&mut self, names: NodeNames, ppm: u32) -> Target {
        let leading = self.info().roles.iter().find(|role| role.tone == Tone::Leading);
        match leading.filter(|_| self.rng.chance(ppm)) {
            Some(role) => Target::Role(role.id.to_string()),
            None => Target::Node(self.server(names)),
        }
    }
}
