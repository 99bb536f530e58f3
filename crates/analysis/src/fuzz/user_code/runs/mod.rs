//! The random runs: requests with faults close to them, a time to settle, and a last request to each node.
//!
//! Even seeds give [`stories`], and odd ones [`patterns`].

mod patterns;
mod script;
mod stories;

use super::{Plan, Stage};
use interleave_entry::WorkloadInfo;
use interleave_model::sort::SortShort;
use interleave_model::types::NodeId;
use interleave_scenario::Scenario;
use interleave_scenario::limits::MAX_NODES;
use interleave_sim::info::Params;
use interleave_sim::rng::{Rng, Stream};
use interleave_sim::session::Setup;
use script::{MARGIN, Script};

/// The names of the first clients.
const NAMES: [&str; 12] = [
    "Alice", "Bob", "Carol", "Dave", "Erin", "Frank", "Grace", "Heidi", "Ivan", "Judy", "Ken",
    "Lena",
];

/// The runs of a plan for one cluster.
pub struct Runs<'a> {
    pub plan: &'a Plan,
    base: &'a Scenario,
    workload: &'static WorkloadInfo,
    params: Params,
}

impl<'a> Runs<'a> {
    /// Takes the first run of the scenario that has code.
    pub fn new(scenario: &'a Scenario, plan: &'a Plan) -> Result<Runs<'a>, String> {
        let found = scenario.lanes().find_map(|lane| Some((lane, lane.entry.workload?)));
        let (base, workload) = found.ok_or("this scenario has no code of its own")?;
        Ok(Runs { plan, base, workload, params: base.setup.params.clone() })
    }

    /// The runs for fewer nodes with code, unless there are no more than that.
    pub fn with_at_most(&self, peers: u32) -> Option<Runs<'a>> {
        let surplus = (self.workload.terms)(&self.params).peers.saturating_sub(peers);
        let params = Params { servers: self.params.servers - surplus, ..self.params.clone() };
        (surplus > 0).then_some(Runs { params, ..*self })
    }

    /// Returns a run of a stage, counted from 0.
    pub fn get(&self, stage: Stage, number: u32) -> Scenario {
        let seed = self.plan.first_seed.wrapping_add(number.into());
        let terms = (self.workload.terms)(&self.params);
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

        let old = &self.base.setup;
        let entry = |node, words: [&str; 2]| (NodeId(node), words.map(String::from).to_vec());
        let mut given = match old.program() {
            Some(program) => program.entries(terms.peers).into(),
            None => vec![entry(0, [Setup::CODE, old.code().unwrap_or_default()])],
        };
        given.extend(old.invariants().map(|invariants| entry(0, [Setup::INVARIANTS, invariants])));
        let named = (self.params.servers..).zip(NAMES).take(script.clients as usize);
        given.extend(named.map(|(client, name)| entry(client, [Setup::NAME, name])));
        let params = Params { clients: script.clients, ..self.params.clone() };
        Scenario {
            title: self.base.title.clone(),
            name: String::new(),
            entry: self.base.entry,
            setup: Setup { params, seed, manual: false, given, script: script.lines, ..*old },
            says: Vec::new(),
            expects: Vec::new(),
            stage: self.base.stage.clone(),
            poster: None,
            until,
            script_lines: Vec::new(),
            until_line: None,
            beside: None,
        }
    }
}
