//! The requests and faults of which runs are made.

use super::Runs;
use crate::fuzz::user_code::Stage;
use interleave_entry::Terms;
use interleave_model::types::{MILLISECOND, NodeId, Time};
use interleave_scenario::parse::last_time;
use interleave_sim::action::{Action, LinkChange, Moment, Rule, RuleEffect, Scheduled, Target};
use interleave_sim::rng::Rng;

/// The time before the first request, and the margin after something has settled.
pub const MARGIN: Time = 100 * MILLISECOND;
/// The most nodes that are asked one after another, or whose messages are repeated at once.
pub const FEW_NODES: usize = 3;

/// The actions of one run.
pub struct Script<'a> {
    pub runs: &'a Runs<'a>,
    pub terms: Terms,
    pub clients: u32,
    /// Counts up with the seeds, for choices that a few runs must not miss by chance.
    pub turn: u64,
    pub rng: Rng,
    pub lines: Vec<Scheduled>,
    pub calls: u64,
}

impl Script<'_> {
    /// Asks one node after another, so that a step back between two answers shows. Returns the time of
    /// its end.
    pub fn tour(&mut self, mut at: Time) -> Time {
        for node in self.shuffled().into_iter().take(FEW_NODES) {
            self.request(at, node.0, &self.question());
            at += MARGIN;
        }
        at
    }

    pub fn operation(&mut self) -> String {
        self.calls += 1;
        (self.runs.workload.operation)(&self.runs.params, self.calls, &mut self.rng)
    }

    /// An operation other than the probe, if a few tries give one. Some workloads have no other.
    pub fn change(&mut self) -> String {
        let Runs { workload, params, .. } = self.runs;
        let found =
            (0..4).map(|_| self.operation()).find(|op| !(workload.is_like_probe)(params, op));
        found.unwrap_or_else(|| self.question())
    }

    /// The workload's probe after the operations so far.
    pub fn question(&self) -> String {
        (self.runs.workload.probe)(&self.runs.params, self.calls)
    }

    /// Returns true if the plan has that kind of fault.
    pub fn allows(&self, kind: Stage) -> bool {
        self.runs.plan.stages.contains(&kind)
    }

    /// Adds a rule for the messages of one node, to one other node or to all.
    pub fn rule(&mut self, effect: RuleEffect, at: Time, until: Time) {
        let [from, to, ..] = self.shuffled()[..] else { return };
        let (from, to) = (Target::Node(from), Target::Node(to));
        let to = if self.rng.below(2) == 0 { to } else { self.all_or(to) };
        self.push(at, Action::Rule(Rule { until, effect, from, to, kind: None }));
    }

    /// Adds a rule for the messages of this node: to all, or beside the services only to the next node.
    pub fn rule_from(&mut self, node: NodeId, effect: RuleEffect, at: Time, until: Time) {
        let next = NodeId((node.0 + 1) % self.terms.peers);
        if next != node {
            let (from, to) = (Target::Node(node), self.all_or(Target::Node(next)));
            self.push(at, Action::Rule(Rule { until, effect, from, to, kind: None }));
        }
    }

    /// Cuts off a minority with that node in it.
    pub fn partition(&mut self, victim: NodeId, at: Time, end: Time) {
        let mut nodes = vec![victim];
        nodes.extend(self.shuffled().into_iter().filter(|it| *it != victim));
        if nodes.len() > 1 {
            let few = self.rng.between(1, nodes.len() as u64 / 2) as usize;
            self.split(at, &nodes[few..], &nodes[..few]);
            self.push(end, Action::Heal);
        }
    }

    /// Cuts the links between two sides, and mends those within each.
    pub fn split(&mut self, at: Time, one: &[NodeId], other: &[NodeId]) {
        let sides = [one, other].map(|side| {
            let all = (0..self.terms.peers).map(NodeId);
            all.filter(|it| side.contains(it)).map(Target::Node).collect()
        });
        self.push(at, Action::Partition(sides.into()));
    }

    pub fn crash(&mut self, target: Target, at: Time, end: Time) {
        self.push(at, Action::Crash(target.clone()));
        self.push(end, Action::Restart(target));
    }

    /// Nothing would ever count as settled on a network that goes on losing messages.
    pub fn end_losses(&mut self) {
        if self.runs.base.setup.network.loss_ppm > 0 {
            let sound = LinkChange { loss_ppm: Some(0), ..LinkChange::default() };
            self.push(self.end(), Action::Network(sound));
        }
    }

    /// Asks every node. Returns a time by which each answer has come or is overdue.
    pub fn probe(&mut self, at: Time) -> Time {
        self.ask_all(at, &[self.question()])
    }

    /// The same with the workload's last requests, if it has some.
    pub fn finish(&mut self, at: Time) -> Time {
        let last = (self.runs.workload.last_requests)(&self.runs.params, self.calls);
        if last.is_empty() { self.probe(at) } else { self.ask_all(at, &last) }
    }

    fn ask_all(&mut self, at: Time, ops: &[String]) -> Time {
        let at = at.next_multiple_of(MARGIN);
        for op in ops {
            (0..self.terms.peers).for_each(|client| self.request(at, client, op));
        }
        at + ops.len() as u64 * self.runs.base.setup.clients.timeout + MARGIN
    }

    /// The time by which every fault is over, and most requests have their answers.
    pub fn end(&self) -> Time {
        let ends = self.lines.iter().map(|line| match line.action {
            Action::Rule(Rule { until, effect: RuleEffect::Delay(by), .. }) => until + by,
            _ => last_time(line),
        });
        ends.max().unwrap_or(0) + 4 * self.runs.base.setup.network.round_trip()
    }

    /// All nodes, unless that would include the services.
    pub fn all_or(&self, one: Target) -> Target {
        if self.terms.peers == self.runs.params.servers { Target::All } else { one }
    }

    pub fn request(&mut self, at: Time, client: u32, op: &str) {
        let client = NodeId(self.runs.params.servers + client);
        self.push(at, Action::Request { client, op: op.split(' ').map(String::from).collect() });
    }

    pub fn push(&mut self, at: Time, action: Action) {
        self.lines.push(Scheduled { moment: Moment { at, slot: 0 }, action, recorded: false });
    }

    /// The nodes with code, in a random order.
    pub fn shuffled(&mut self) -> Vec<NodeId> {
        let mut nodes = Vec::new();
        for node in 0..self.terms.peers {
            nodes.insert(self.rng.between(0, node.into()) as usize, NodeId(node));
        }
        nodes
    }

    pub fn time(&mut self, least_ms: u64, most_ms: u64) -> Time {
        self.rng.between(least_ms, most_ms) * MILLISECOND
    }

    pub fn pick<T: Copy>(&mut self, items: &[T]) -> T {
        items[self.rng.below(items.len() as u64) as usize]
    }
}
