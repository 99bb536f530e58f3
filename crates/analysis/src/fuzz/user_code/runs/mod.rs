//! The random runs: requests with faults close to them, a time to settle, and a last request to each node.
//!
//! Even seeds give [`stories`], and odd ones [`patterns`].

mod patterns;
mod script;
mod stories;

use super::{Plan, Stage};
use interleave_entry::{Terms, WorkloadInfo};
use interleave_model::sort::SortShort;
use interleave_model::types::NodeId;
use interleave_scenario::Scenario;
use interleave_scenario::limits::MAX_NODES;
use interleave_sim::action::Scheduled;
use interleave_sim::info::{Info, ParamValue, Params};
use interleave_sim::rng::{Rng, Stream};
use interleave_sim::session::{Setup, Watch};
pub use script::MARGIN;
use script::Script;

/// The names of the first clients.
const NAMES: [&str; 12] = [
    "Alice", "Bob", "Carol", "Dave", "Erin", "Frank", "Grace", "Heidi", "Ivan", "Judy", "Ken",
    "Lena",
];

/// The runs of a plan for one cluster.
#[derive(Clone)]
pub struct Runs<'a> {
    pub plan: &'a Plan,
    pub workload: &'static WorkloadInfo,
    base: &'a Scenario,
    params: Params,
}

impl<'a> Runs<'a> {
    /// Takes the first run of the scenario that has code.
    pub fn new(scenario: &'a Scenario, plan: &'a Plan) -> Result<Runs<'a>, String> {
        let found = scenario.lanes().find_map(|lane| Some((lane, lane.entry.workload?)));
        let (base, workload) = found.ok_or("this scenario has no code of its own")?;
        base.start_alone(Watch::RAW)?;
        let mut params = base.setup.params.clone();
        if plan.is_lenient {
            Runs::set(&mut params, base.entry.info, "strict", ParamValue::Flag(false));
        }
        Ok(Runs { plan, base, workload, params })
    }

    /// The runs for fewer nodes with code, unless there are no more than that.
    pub fn with_at_most(&self, peers: u32) -> Option<Runs<'a>> {
        let surplus = self.terms().peers.saturating_sub(peers);
        let params = Params { servers: self.params.servers - surplus, ..self.params.clone() };
        (surplus > 0).then_some(Runs { params, ..*self })
    }

    pub fn with_at_least(&self, peers: u32) -> Runs<'a> {
        let servers = self.params.servers + peers.saturating_sub(self.terms().peers);
        Runs { params: Params { servers, ..self.params.clone() }, ..*self }
    }

    pub fn terms(&self) -> Terms {
        (self.workload.terms)(&self.params)
    }

    /// Changes a setting that all workloads have.
    pub fn set(params: &mut Params, info: &Info, name: &str, value: ParamValue) {
        if let Some(place) = info.params.iter().position(|param| param.name == name) {
            params.values[place] = value;
        }
    }

    /// Returns a run of a stage, counted from 0.
    pub fn get(&self, stage: Stage, number: u32) -> Scenario {
        let seed = self.plan.first_seed.wrapping_add(number.into());
        let terms = self.terms();
        let mut rng = Rng::stream(seed ^ (stage as u64) << 56, Stream::Workload);
        // A second client at a node lets handlers overlap.
        let clients = (terms.peers + rng.below(2) as u32).min(MAX_NODES - self.params.servers);
        let mut script =
            Script { runs: self, terms, clients, turn: seed / 2, rng, lines: Vec::new(), calls: 0 };
        match stage {
            Stage::Calm if number + 1 == self.plan.runs => script.steady_load(),
            _ if seed % 2 == 1 => script.pattern(stage),
            _ => script.story(stage),
        }
        script.end_losses();
        let until = script.finish(script.end() + terms.settle + MARGIN);
        script.lines.sort_short_by_key(|line| line.moment);
        Scenario { until, ..self.scenario(seed, script.clients, script.lines) }
    }

    /// Returns a scenario for the cluster, with up to so many clients and without an end.
    pub fn scenario(&self, seed: u64, clients: u32, script: Vec<Scheduled>) -> Scenario {
        let room = self.base.entry.info.clients.max.min(MAX_NODES - self.params.servers);
        let (old, clients) = (&self.base.setup, clients.min(room));
        let entry = |node, words: [&str; 2]| (NodeId(node), words.map(String::from).to_vec());
        let mut given = match old.program() {
            Some(program) => program.entries(self.terms().peers).into(),
            None => vec![entry(0, [Setup::CODE, old.code().unwrap_or_default()])],
        };
        given.extend(old.invariants().map(|invariants| entry(0, [Setup::INVARIANTS, invariants])));
        let named = (self.params.servers..).zip(NAMES).take(clients as usize);
        given.extend(named.map(|(client, name)| entry(client, [Setup::NAME, name])));
        let params = Params { clients, ..self.params.clone() };
        Scenario {
            title: self.base.title.clone(),
            name: String::new(),
            entry: self.base.entry,
            setup: Setup { params, seed, manual: false, given, script, ..*old },
            says: Vec::new(),
            expects: Vec::new(),
            stage: self.base.stage.clone(),
            poster: None,
            until: 0,
            script_lines: Vec::new(),
            until_line: None,
            beside: None,
        }
    }
}
