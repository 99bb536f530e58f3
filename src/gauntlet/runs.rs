//! The random runs: requests with faults close to them, a time to settle, and a last request to each node.

use super::{Plan, Stage};
use crate::order::SortShort;
use crate::protocols::own::{Available, COUNTED_CALLS, Terms, WorkloadInfo};
use crate::scenario::Scenario;
use crate::scenario::parse::last_time;
use crate::sim::action::{Action, LinkChange, Moment, Rule, RuleEffect, Scheduled, Target};
use crate::sim::info::Params;
use crate::sim::load::Load;
use crate::sim::rng::{Rng, Stream};
use crate::sim::session::Setup;
use crate::types::{MILLISECOND, NodeId, SECOND, Time};

/// The names of the first clients.
const NAMES: [&str; 6] = ["Alice", "Bob", "Carol", "Dave", "Erin", "Frank"];
/// The steady load has this many requests a second for each node, up to [`RATE_MAX`] in all.
const RATE_PER_PEER: u32 = 10;
const RATE_MAX: u32 = 100;
/// The time before the first request, and the margin after something has settled.
const MARGIN: Time = 100 * MILLISECOND;
/// The most nodes that are asked one after another, or whose messages are repeated at once.
const FEW_NODES: usize = 3;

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
        let clients = (terms.peers + rng.below(2) as u32).min(self.base.entry.info.clients.max);
        let mut script = Script { runs: self, terms, clients, rng, lines: Vec::new(), calls: 0 };
        match stage {
            Stage::Calm if number + 1 == self.plan.runs => script.steady_load(),
            _ => script.story(stage),
        }
        script.end_losses();
        let until = script.probe(script.end() + terms.settle + MARGIN);
        script.lines.sort_short_by_key(|line| line.moment);

        let old = &self.base.setup;
        let entry = |node, words: [&str; 2]| (NodeId(node), words.map(String::from).to_vec());
        let mut given = vec![entry(0, [Setup::CODE, old.code().unwrap_or_default()])];
        let named = (self.params.servers..).zip(NAMES).take(clients as usize);
        given.extend(named.map(|(client, name)| entry(client, [Setup::NAME, name])));
        let params = Params { clients, ..self.params.clone() };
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

/// The actions of one run.
struct Script<'a> {
    runs: &'a Runs<'a>,
    terms: Terms,
    clients: u32,
    rng: Rng,
    lines: Vec<Scheduled>,
    calls: u64,
}

impl Script<'_> {
    /// Enough requests for their messages to be counted twice.
    fn steady_load(&mut self) {
        let rate = RATE_MAX.min(RATE_PER_PEER * self.terms.peers);
        let from = self.terms.ready_at + MARGIN;
        self.push(from, Action::Load(Load { even: Some(true), ..Load::at(rate) }));
        self.push(
            from + (2 * COUNTED_CALLS).div_ceil(rate.into()) * SECOND,
            Action::Load(Load::at(0)),
        );
    }

    /// A few episodes, each around one fault.
    fn story(&mut self, stage: Stage) {
        let earlier = self.runs.plan.stages.iter().take_while(|it| **it != stage);
        let mut kinds = Vec::from_iter(earlier.copied().chain([stage; 3]));
        // Nothing can survive the loss of every disk.
        kinds.retain(|kind| *kind != Stage::Disks);
        kinds.push(Stage::Calm);

        let mut at = MARGIN + self.terms.ready_at / 2;
        let episodes = self.rng.between(1, 3);
        let own = self.rng.below(episodes);
        for episode in 0..episodes {
            let kind = if episode == own { stage } else { self.pick(&kinds) };
            at = match (kind, self.rng.below(3)) {
                (Stage::Partitions, 0) => self.interruption(at),
                _ => self.episode(kind, at),
            };
        }
        self.burst(at);
        if self.terms.available != Available::Calm && self.rng.below(3) == 0 {
            self.outage(stage);
        }
    }

    /// Adds requests before and during a fault. Returns a time soon after it.
    fn episode(&mut self, kind: Stage, at: Time) -> Time {
        let at = self.burst(at) + self.time(0, 60);
        let longest = self.pick(&[100, 400, 1_200]);
        let end = at + self.time(longest / 4, longest);
        self.fault(kind, at, end);
        self.burst(at + MILLISECOND);
        self.burst(at + (end - at) * 3 / 4 / MILLISECOND * MILLISECOND);
        let after = end + self.time(1, longest / 2);
        if self.rng.below(2) == 0 { self.tour(after) } else { after }
    }

    /// Silences a node in the middle of an update, and then only reads. In other episodes, the next
    /// update soon covers one that was left half done. Returns the time of its end.
    fn interruption(&mut self, at: Time) -> Time {
        let (node, setup) = (self.shuffled()[0], &self.runs.base.setup);
        let probe = self.runs.workload.probe;
        // Some workloads have no other operation than their probe.
        let update = (0..4).map(|_| self.operation()).find(|op| op != probe);
        self.request(at, node.0, update.as_deref().unwrap_or(probe));

        let round_trip_ms = setup.network.round_trip() / MILLISECOND;
        let from = at + self.time(round_trip_ms / 4, round_trip_ms);
        let end = from + setup.clients.timeout;
        self.rule_from(node, RuleEffect::Drop, from, end);
        let end = self.tour(end);
        self.tour(end)
    }

    /// Asks one node after another, so that a step back between two answers shows. Returns the time of
    /// its end.
    fn tour(&mut self, mut at: Time) -> Time {
        for node in self.shuffled().into_iter().take(FEW_NODES) {
            self.request(at, node.0, self.runs.workload.probe);
            at += MARGIN;
        }
        at
    }

    fn operation(&mut self) -> String {
        self.calls += 1;
        (self.runs.workload.operation)(&self.runs.params, self.calls, &mut self.rng)
    }

    /// Adds a few requests that overlap or follow each other closely. Returns the time of the last.
    fn burst(&mut self, mut at: Time) -> Time {
        let gap = self.pick(&[0, 30, 120]);
        for _ in 0..self.rng.between(1, 4) {
            at += self.time(0, gap);
            let op = self.operation();
            let client = self.rng.below(self.clients.into()) as u32;
            self.request(at, client, &op);
        }
        at
    }

    fn fault(&mut self, kind: Stage, at: Time, end: Time) {
        let victim = self.shuffled()[0];
        let node = Target::Node(victim);
        match (kind, self.rng.below(4)) {
            (Stage::Calm, _) => {}
            (Stage::Messages, 0) => {
                for sender in self.shuffled().into_iter().take(FEW_NODES) {
                    self.rule_from(sender, RuleEffect::Duplicate, at, end);
                }
            }
            (Stage::Messages, choice) => {
                for _ in 0..choice {
                    let by = self.time(5, 50) * 10;
                    self.rule(RuleEffect::Delay(by), at, end);
                }
            }
            (Stage::Partitions, 0) => self.rule(RuleEffect::Drop, at, end),
            (Stage::Partitions, _) => self.partition(at, end),
            (Stage::Crashes, 0) => {
                self.push(at, Action::Pause { target: node, length: Some(end - at) })
            }
            (Stage::Crashes, 1) => self.crash(self.all_or(node), at, end),
            (Stage::Crashes, _) => self.crash(node, at, end),
            (Stage::Clocks, _) => {
                let offset_us = Some(self.pick(&[-1, 1]) * self.time(1, 20) as i64 * 100);
                self.push(at, Action::Clock { target: node, offset_us, drift_ppm: None });
            }
            // Otherwise its last messages would always outlive it.
            (Stage::Disks, 0 | 1) if self.runs.plan.stages.contains(&Stage::Partitions) => {
                self.rule_from(victim, RuleEffect::Drop, at, end);
                self.push(end, Action::Wipe(node));
            }
            (Stage::Disks, _) => self.push(at, Action::Wipe(node)),
        }
    }

    /// A fault that lasts long enough to show which nodes still answer.
    fn outage(&mut self, stage: Stage) {
        if !matches!(stage, Stage::Partitions | Stage::Crashes) {
            return;
        }
        let (at, node) = (self.end() + MARGIN, Target::Node(self.shuffled()[0]));
        let settle = if self.terms.available == Available::Total { 0 } else { self.terms.settle };
        let last = self.burst(at + settle + MARGIN);
        let end = self.probe(last);
        match stage {
            Stage::Partitions => self.partition(at, end),
            _ => self.crash(node, at, end),
        }
    }

    /// Adds a rule for the messages of one node, to one other node or to all.
    fn rule(&mut self, effect: RuleEffect, at: Time, until: Time) {
        let [from, to, ..] = self.shuffled()[..] else { return };
        let (from, to) = (Target::Node(from), Target::Node(to));
        let to = if self.rng.below(2) == 0 { to } else { self.all_or(to) };
        self.push(at, Action::Rule(Rule { until, effect, from, to, kind: None }));
    }

    /// Adds a rule for the messages of this node: to all, or beside the services only to the next node.
    fn rule_from(&mut self, node: NodeId, effect: RuleEffect, at: Time, until: Time) {
        let next = NodeId((node.0 + 1) % self.terms.peers);
        if next != node {
            let (from, to) = (Target::Node(node), self.all_or(Target::Node(next)));
            self.push(at, Action::Rule(Rule { until, effect, from, to, kind: None }));
        }
    }

    fn partition(&mut self, at: Time, end: Time) {
        let nodes = self.shuffled();
        if nodes.len() > 1 {
            let minority = &nodes[..self.rng.between(1, nodes.len() as u64 / 2) as usize];
            let sides = [false, true].map(|side| {
                let all = (0..self.terms.peers).map(NodeId);
                all.filter(|it| minority.contains(it) == side).map(Target::Node).collect()
            });
            self.push(at, Action::Partition(sides.into()));
            self.push(end, Action::Heal);
        }
    }

    fn crash(&mut self, target: Target, at: Time, end: Time) {
        self.push(at, Action::Crash(target.clone()));
        self.push(end, Action::Restart(target));
    }

    /// Nothing would ever count as settled on a network that goes on losing messages.
    fn end_losses(&mut self) {
        if self.runs.base.setup.network.loss_ppm > 0 {
            let sound = LinkChange { loss_ppm: Some(0), ..LinkChange::default() };
            self.push(self.end(), Action::Network(sound));
        }
    }

    /// Asks every node. Returns a time by which each answer has come or is overdue.
    fn probe(&mut self, at: Time) -> Time {
        let at = at.next_multiple_of(MARGIN);
        (0..self.terms.peers).for_each(|client| self.request(at, client, self.runs.workload.probe));
        at + self.runs.base.setup.clients.timeout + MARGIN
    }

    /// The time by which every fault is over, and most requests have their answers.
    fn end(&self) -> Time {
        let ends = self.lines.iter().map(|line| match line.action {
            Action::Rule(Rule { until, effect: RuleEffect::Delay(by), .. }) => until + by,
            _ => last_time(line),
        });
        ends.max().unwrap_or(0) + 4 * self.runs.base.setup.network.round_trip()
    }

    /// All nodes, unless that would include the services.
    fn all_or(&self, one: Target) -> Target {
        if self.terms.peers == self.runs.params.servers { Target::All } else { one }
    }

    fn request(&mut self, at: Time, client: u32, op: &str) {
        let client = NodeId(self.runs.params.servers + client);
        self.push(at, Action::Request { client, op: op.split(' ').map(String::from).collect() });
    }

    fn push(&mut self, at: Time, action: Action) {
        self.lines.push(Scheduled { moment: Moment { at, slot: 0 }, action, recorded: false });
    }

    /// The nodes with code, in a random order.
    fn shuffled(&mut self) -> Vec<NodeId> {
        let mut nodes = Vec::new();
        for node in 0..self.terms.peers {
            nodes.insert(self.rng.between(0, node.into()) as usize, NodeId(node));
        }
        nodes
    }

    fn time(&mut self, least_ms: u64, most_ms: u64) -> Time {
        self.rng.between(least_ms, most_ms) * MILLISECOND
    }

    fn pick<T: Copy>(&mut self, items: &[T]) -> T {
        items[self.rng.below(items.len() as u64) as usize]
    }
}
