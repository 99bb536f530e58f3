//! The runs of the fuzzer. Each has one recipe, and the adversary as its only source of requests.

use super::arena::Arena;
use super::director::Director;
use super::means::Means;
use super::mind::Mind;
use crate::fuzz::code::Played;
use crate::fuzz::judge::first_violation;
use crate::fuzz::user_code::runs::{MARGIN, Runs};
use crate::fuzz::user_code::{Plan, Stage};
use interleave_entry::Aim;
use interleave_model::types::{NodeId, SECOND, Time};
use interleave_scenario::Scenario;
use interleave_sim::action::{Action, LinkChange};
use interleave_sim::info::ParamValue;
use interleave_sim::run::Run;
use interleave_sim::session::{Outcome, Session, Watch};

/// The most requests that can wait at one node.
const CLIENTS_PER_PEER: u32 = 12;
/// Where nodes have to agree, their clients wait as long as Maelstrom's. An answer that comes after two
/// elections can still be a wrong one.
const LONG_TIMEOUT: Time = 5 * SECOND;
/// Such nodes also get at least this time to recover, because a story leaves more to repair than
/// `settle` is meant for. What remains to be caught is code that is stuck.
const LONG_SETTLE: Time = 12 * SECOND;
/// The verdicts are read after every so many events.
const JUDGED_EVERY: u64 = 32;
const SEED_MAX: u64 = 99_999;

/// Makes one run after another for a cluster, and learns from them.
pub struct Adversary(Mind);

/// A run that is over.
pub struct Attempt {
    pub scenario: Scenario,
    pub played: Played,
    /// The number of events of its nodes.
    pub deeds: u64,
}

impl Adversary {
    pub fn new(plan: &Plan, stage: Stage) -> Adversary {
        Adversary(Mind::new(plan.first_seed ^ (stage as u64) << 56, Means::of_plan(&plan.stages)))
    }

    /// Makes a new run, or one like the latest new one but simpler.
    pub async fn attempt(&mut self, runs: &Runs<'_>, is_new: bool) -> Result<Attempt, String> {
        let (start, workload) = (self.scenario(runs), (runs.workload, runs.terms()));
        let run = start.entry.start_run(start.setup.clone(), Watch::PROPERTIES)?;
        let mut trial = Trial { run, has_failed: false, updates: 0 };
        let mut director = match is_new {
            true => self.0.perform(&mut trial, workload).await,
            false => self.0.perform_again(&mut trial, workload).await,
        };
        director.finish().await;
        let deeds = director.deeds;
        let scenario = recorded(start, &trial.run);
        Ok(Attempt { scenario, played: Played::ended(Box::new(trial.run)).await, deeds })
    }

    /// The scenario of a run before its first action.
    fn scenario(&mut self, runs: &Runs<'_>) -> Scenario {
        let (terms, seed) = (runs.terms(), self.0.dice.between(0, SEED_MAX));
        let mut scenario = runs.scenario(seed, CLIENTS_PER_PEER * terms.peers, Vec::new());
        if terms.ready_at > 0 {
            let (info, setup) = (scenario.entry.info, &mut scenario.setup);
            let settle = ParamValue::Duration(LONG_SETTLE.max(terms.settle));
            Runs::set(&mut setup.params, info, "settle", settle);
            setup.clients.timeout = setup.clients.timeout.max(LONG_TIMEOUT);
        }
        scenario
    }
}

/// Returns the scenario that repeats a run, without the clients that it has not needed.
fn recorded(mut scenario: Scenario, run: &Run) -> Scenario {
    (scenario.setup, scenario.until) = (run.setup().clone(), run.now());
    let setup = &mut scenario.setup;
    let mut nodes = setup.params.servers;
    for line in &mut setup.script {
        line.recorded = false;
        if let Action::Request { client, .. } = line.action {
            nodes = nodes.max(client.0 + 1);
        }
    }
    setup.params.clients = nodes - setup.params.servers;
    setup.given.retain(|(node, _)| node.0 < nodes);
    scenario
}

struct Trial {
    run: Run,
    has_failed: bool,
    updates: u64,
}

impl Arena for Trial {
    fn run(&self) -> &Run {
        &self.run
    }

    fn advance(&mut self, end: Time) -> bool {
        if self.has_failed {
            return false;
        }
        let goes_on = self.run.run_to(end, 1) == 1;
        if !goes_on || self.run.step_count().is_multiple_of(JUDGED_EVERY) {
            self.has_failed = first_violation(&self.run).is_some();
        }
        goes_on
    }

    fn act(&mut self, action: Action) {
        // Only code that has stopped refuses an action.
        self.has_failed = self.has_failed || self.run.act(action).is_err();
    }

    fn is_over(&self) -> bool {
        self.has_failed
    }

    fn count(&mut self, aim: Aim) -> u64 {
        self.updates += u64::from(aim != Aim::Read);
        self.updates
    }
}

impl Director<'_> {
    /// Ends the faults, and asks for what the nodes owe then.
    async fn finish(&mut self) {
        self.let_answers_arrive().await;
        self.reunite();
        if self.arena.run().setup().network.loss_ppm > 0 {
            self.arena.act(Action::Network(LinkChange { loss_ppm: Some(0), ..Default::default() }));
        }
        // Nodes that have to agree owe nothing but an answer, which mostly comes at once.
        for _ in 0..if self.terms.ready_at > 0 { 4 } else { 0 } {
            self.lead(None).await;
            if self.tour().await {
                return self.let_answers_arrive().await;
            }
        }
        self.reunite();

        let (number, run) = (self.arena.count(Aim::Read), self.arena.run());
        let (params, now) = (run.setup().params.clone(), run.now());
        let quiet = run.truth().and_then(|truth| truth.quiet_since()).unwrap_or(0).max(now);
        let settled =
            (quiet + (self.workload.terms)(&params).settle + MARGIN).next_multiple_of(MARGIN);
        self.wait(settled - now).await;

        let mut ops = (self.workload.last_requests)(&params, number);
        if ops.is_empty() {
            ops.push((self.workload.probe)(&params, number));
        }
        for op in &ops {
            for client in (params.servers..).take(self.terms.peers as usize).map(NodeId) {
                let op = op.split(' ').map(String::from).collect();
                self.arena.act(Action::Request { client, op });
            }
        }
        let is_open = |run: &Run| run.last_calls().1.iter().any(|it| it.outcome == Outcome::Open);
        while is_open(self.arena.run()) && !self.arena.is_over() {
            self.wait(MARGIN).await;
        }
    }
}
