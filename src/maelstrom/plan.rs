//! What to test, and the scenario with which each such test begins.

use crate::scenario::Scenario;
use crate::sim::action::{Action, Delay, Direction, LinkChange, Moment, Scheduled, Target};
use crate::sim::session::{LinkConditions, NamedProgram, Setup};
use crate::types::{NodeId, Time};
use interleave_entry::WorkloadInfo;

/// The delay of a message without latency. With none at all, a loop of retries would stop the clock.
const PROMPT: Delay = Delay::Uniform { lo: 100, hi: 500 };
/// The groups of the nodes with the program, and of the clients.
pub const NODES: &str = "nodes";
const CALLERS: &str = "callers";

#[derive(Clone)]
pub struct Plan {
    /// The protocol with its settings, and the clients' timeout.
    pub base: Scenario,
    pub workload: &'static WorkloadInfo,
    pub program: Program,
    pub nodes: u32,
    pub clients: u32,
    /// How long clients make requests, and the mean time between two. `None` for no requests.
    pub time_limit: Time,
    pub gap: Option<Time>,
    /// The delay between nodes. Clients have none.
    pub latency: Option<Delay>,
    pub faults: Vec<Fault>,
    /// The mean time from the beginning of a fault to its end, and from there to the next one.
    pub fault_interval: Time,
}

#[derive(Clone)]
pub struct Program {
    pub file: String,
    /// The name under which it is provided.
    pub hash: String,
    pub arguments: Vec<String>,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Fault {
    Partition,
    Crash,
    Pause,
    Loss,
    Duplicate,
    /// The fuzzer's adversary chooses the faults and their moments.
    Timed,
}

impl Fault {
    pub fn stops_node(self) -> bool {
        matches!(self, Fault::Crash | Fault::Pause)
    }
}

impl Program {
    /// Returns a scenario of a workload with this in place of its code or program. Without arguments of
    /// its own, it gets those of the old program.
    pub fn put_into(&self, old: &Scenario) -> Scenario {
        let workload = old.entry.workload.expect("only workloads run programs");
        let inherited = old.setup.program().filter(|_| self.arguments.is_empty());
        let arguments = inherited.map_or(&self.arguments[..], |program| program.arguments);
        let program = NamedProgram { file: &self.file, hash: &self.hash, arguments };

        let title = format!("{} with {}", workload.name, self.file);
        let mut new = Scenario { title, expects: Vec::new(), says: Vec::new(), ..old.clone() };
        let replaced = [Setup::CODE, Setup::INVARIANTS, Setup::PROGRAM, Setup::NAME];
        new.setup.given.retain(|(_, words)| !replaced.contains(&&*words[0]));
        new.setup.given.splice(..0, program.entries((workload.terms)(&old.setup.params).peers));
        new
    }
}

impl Plan {
    /// Returns the scenario before any request or fault. Its last server is the services.
    pub fn scenario(&self, seed: u64) -> Scenario {
        let mut scenario = self.base.clone();
        let params = &mut scenario.setup.params;
        (params.servers, params.clients) = (self.nodes + 1, self.clients);
        let mut scenario = self.program.put_into(&scenario);
        let (names, setup) = (scenario.names(), &mut scenario.setup);

        let members =
            self.peers().map(|it| (it, NODES)).chain(names.clients().map(|it| (it, CALLERS)));
        setup.given.extend(members.map(|(node, it)| (node, vec![Setup::GROUP.into(), it.into()])));

        setup.seed = seed;
        let fifo =
            self.latency.is_none_or(|it| matches!(it, Delay::Uniform { lo, hi } if lo == hi));
        setup.network =
            LinkConditions { delay: self.latency.unwrap_or(PROMPT), fifo, ..setup.network };
        if self.latency.is_some() {
            let prompt = LinkChange { delay: Some(PROMPT), ..LinkChange::default() };
            let action = Action::Link(
                Target::Role(CALLERS.into()),
                Target::All,
                Direction::BothWays,
                prompt,
            );
            setup.script.push(Scheduled {
                moment: Moment { at: 0, slot: 0 },
                action,
                recorded: false,
            });
        }
        scenario
    }

    pub fn peers(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.nodes).map(NodeId)
    }
}
