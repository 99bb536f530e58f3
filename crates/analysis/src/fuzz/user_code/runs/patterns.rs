//! Runs whose faults and requests build on each other in ways that independent choices seldom reach.
//!
//! A pattern knows nothing of the code's roles or timers, so it guesses nodes and times. It reads right
//! after a critical moment, because the next update would cover what went wrong.

use super::script::{FEW_NODES, MARGIN, Script};
use crate::fuzz::user_code::Stage;
use interleave_model::types::{MILLISECOND, NodeId, Time};
use interleave_sim::action::{Action, Rule, RuleEffect, Target};

/// The number of requests that a node gets at once.
const PILE: usize = 3;
/// The most requests that can wait at one node.
const CLIENTS_PER_PEER: usize = 4;

impl Script<'_> {
    /// Adds a pattern of the stage, or a story if it has none for this cluster. The patterns take
    /// turns, so that any ten seeds in a row have them all.
    pub fn pattern(&mut self, stage: Stage) {
        let splits = self.terms.peers > 2 && self.allows(Stage::Partitions);
        match (stage, self.turn % 5) {
            _ if self.terms.peers == 1 => self.story(stage),
            (Stage::Messages, 0 | 2 | 4) => self.late_copies(),
            (Stage::Messages, _) => self.rushes(),
            (Stage::Partitions, 4) => self.interruptions(),
            (Stage::Partitions | Stage::Crashes, 0 | 2) if splits => self.bridge(stage),
            (Stage::Partitions | Stage::Crashes, _) if splits => self.rolling(stage),
            (Stage::Disks, 0 | 2) if self.allows(Stage::Partitions) => self.stale_helper(),
            (Stage::Disks, _) => self.troubled_helper(),
            _ => self.story(stage),
        }
    }

    /// Repeats the messages of an update after the next update is done.
    fn late_copies(&mut self) {
        let mut at = self.recovery();
        for node in self.shuffled().into_iter().take(FEW_NODES) {
            let (end, by) = (at + self.exchange(), self.time(25, 50) * 10);
            // The network delays only one of the two.
            self.rule_from(node, RuleEffect::Duplicate, at, end);
            self.rule_from(node, RuleEffect::Delay(by), at, end);
            self.update(at, node);
            let other = self.shuffled()[0];
            self.update(end, other);
            at = self.read(end + by, other);
        }
    }

    /// Lets updates overlap at one node after another, and then reads at several nodes.
    fn rushes(&mut self) {
        let mut at = self.recovery();
        let mut nodes = self.shuffled();
        nodes.truncate(FEW_NODES);
        for node in &nodes {
            at = self.at_once(at, &[*node; PILE], Self::update);
            at = self.at_once(at, &nodes, Self::read);
        }
    }

    /// Silences a node in the middle of an update, and again in the middle of a read that may see it.
    fn interruptions(&mut self) {
        let mut at = self.recovery();
        let one_way = self.exchange() / 6;
        for node in self.shuffled().into_iter().take(FEW_NODES) {
            let next = self.update(at, node) + MARGIN;
            self.rule_from(node, RuleEffect::Drop, at + one_way, next);
            at = self.read(next, node);
            let others = self.shuffled().into_iter().filter(|it| *it != node);
            at = others.take(FEW_NODES).fold(at, |at, other| self.read(at, other));
            self.rule_from(node, RuleEffect::Drop, next + one_way, at);
        }
    }

    /// Starts with two sides that reach only one node between them, so both can claim a majority. With
    /// crashes, that node restarts again and again while they try.
    fn bridge(&mut self, stage: Stage) {
        let nodes = self.shuffled();
        let (left, right) = nodes[1..].split_at(nodes.len() / 2);
        self.split(0, left, right);
        let mut at = self.recovery();
        if stage == Stage::Crashes {
            let gap = at / 12 / MILLISECOND * MILLISECOND;
            (3..10).for_each(|step| self.bounce(step * gap, Target::Node(nodes[0])));
        }
        for (one, other) in [(left[0], right[0]), (right[0], left[0])] {
            at = [one, one, other].into_iter().fold(at, |at, node| self.update(at, node));
            at = self.read(at, one);
        }
        self.push(at, Action::Heal);
    }

    /// Cuts off one minority after another, with no calm between. Requests pile up there while the
    /// majority moves on. With crashes, nodes restart as the sides change.
    fn rolling(&mut self, stage: Stage) {
        let mut at = self.recovery();
        let mut nodes = self.shuffled();
        let few = (nodes.len() - 1) / 2;
        for _ in 0..4 {
            let (minority, majority) = nodes.split_at(few);
            self.split(at, minority, majority);
            if stage == Stage::Crashes {
                let stays = Target::Node(majority[0]);
                let target = if self.rng.below(3) == 0 { self.all_or(stays) } else { stays };
                self.bounce(at, target);
            }
            // An update without an answer may take effect at any time, and so excuses a lost one.
            let request = if self.rng.below(4) == 0 { Self::update } else { Self::read };
            self.at_once(at, &[minority[0]; PILE], request);
            at += self.recovery();
            let node = self.pick(majority);
            at = self.read(at, node);
            at = self.update(at, node);
            at = self.read(at, minority[0]);
            nodes.rotate_left(few);
        }
        self.push(at, Action::Heal);
    }

    /// Takes a node's disk after another node could not confirm some updates, and has missed the next.
    fn stale_helper(&mut self) {
        let mut at = self.recovery();
        let [node, helper] = self.victim_and_helper();
        for (from, to) in [(helper, node), (node, helper)] {
            let done = (0..2).fold(at, |at, _| self.update(at, node));
            let until = self.read(done, node) + self.recovery();
            let (from, to) = (Target::Node(from), Target::Node(to));
            let effect = RuleEffect::Drop;
            self.push(at, Action::Rule(Rule { until, effect, from, to, kind: None }));
            at = until;
        }
        // The last update reaches no other node at all.
        let end = self.update(at, node);
        self.rule_from(node, RuleEffect::Drop, at, end);
        self.push(end, Action::Wipe(Target::Node(node)));
        self.read(end, node);
    }

    /// Takes a node's disk right after overlapping requests, while another node restarts or is silent.
    fn troubled_helper(&mut self) {
        let at = self.recovery();
        let [node, helper] = self.victim_and_helper();
        self.at_once(at, &[node; PILE], Self::read);
        let at = self.update(at, node);
        let end = at + self.recovery();
        match self.rng.below(2) {
            0 if self.allows(Stage::Crashes) => self.bounce(at, Target::Node(helper)),
            1 if self.allows(Stage::Partitions) => {
                self.rule_from(helper, RuleEffect::Drop, at, end)
            }
            _ => {}
        }
        self.push(at, Action::Wipe(Target::Node(node)));
        self.read(at, node);
    }

    /// A node and the next one. Code with fixed roles mostly gives the special one to the first node.
    fn victim_and_helper(&mut self) -> [NodeId; 2] {
        let node = if self.rng.below(3) == 0 { self.shuffled()[0] } else { NodeId(0) };
        [node, NodeId((node.0 + 1) % self.terms.peers)]
    }

    /// Sends a request to each of the nodes. Returns a time after their answers.
    fn at_once(
        &mut self,
        at: Time,
        nodes: &[NodeId],
        request: fn(&mut Self, Time, NodeId) -> Time,
    ) -> Time {
        nodes.iter().map(|node| request(self, at, *node)).max().unwrap_or(at)
    }

    fn read(&mut self, at: Time, node: NodeId) -> Time {
        self.ask(at, node, &self.question())
    }

    fn update(&mut self, at: Time, node: NodeId) -> Time {
        let op = self.change();
        self.ask(at, node, &op)
    }

    /// Sends a request from the node's client that is free first, because a client waits for one
    /// answer at a time. Returns a time after the answer.
    fn ask(&mut self, at: Time, node: NodeId, op: &str) -> Time {
        let base = self.runs.base;
        let free_at = |client: &u32| {
            let id = NodeId(self.runs.params.servers + client);
            let last = self.lines.iter().rfind(
                |line| matches!(line.action, Action::Request { client, .. } if client == id),
            );
            last.map_or(at, |line| at.max(line.moment.at + base.setup.clients.timeout))
        };
        let own = (node.0..base.entry.info.clients.max).step_by(self.terms.peers as usize);
        let client = own.take(CLIENTS_PER_PEER).min_by_key(free_at).unwrap_or(node.0);
        self.clients = self.clients.max(client + 1);
        self.request(at, client, op);
        at + self.exchange()
    }

    /// A restart so quick that no other node notices.
    fn bounce(&mut self, at: Time, target: Target) {
        self.crash(target, at, at + MILLISECOND);
    }

    /// The time for a request that needs two round trips between nodes.
    fn exchange(&self) -> Time {
        3 * self.runs.base.setup.network.round_trip().max(MILLISECOND)
    }

    /// A guess at how long the nodes need to get over a fault. Most code needs far less than it may.
    fn recovery(&mut self) -> Time {
        let settle_ms = self.terms.settle / MILLISECOND;
        self.time(settle_ms / 6, settle_ms / 3)
    }
}
