//! Runs with random requests around one fault at a time.

use super::script::{FEW_NODES, MARGIN, Script};
use crate::fuzz::user_code::Stage;
use interleave_entry::Available;
use interleave_model::types::{MILLISECOND, NodeId, SECOND, Time};
use interleave_sim::action::{Action, RuleEffect, Target};
use interleave_sim::load::Load;
use interleave_user_code::COUNTED_CALLS;

/// The steady load has this many requests a second for each node, up to [`RATE_MAX`] in all.
const RATE_PER_PEER: u32 = 10;
const RATE_MAX: u32 = 100;

impl Script<'_> {
    /// Enough requests for their messages to be counted twice.
    pub fn steady_load(&mut self) {
        let rate = RATE_MAX.min(RATE_PER_PEER * self.terms.peers);
        let from = self.terms.ready_at + MARGIN;
        let mut load = Load::at(rate);
        load.even = Some(true);
        self.push(from, Action::Load(load));
        self.push(
            from + (2 * COUNTED_CALLS).div_ceil(rate.into()) * SECOND,
            Action::Load(Load::at(0)),
        );
    }

    /// A few episodes, each around one fault.
    pub fn story(&mut self, stage: Stage) {
        let earlier = self.runs.plan.stages.iter().take_while(|it| **it != stage);
        let mut kinds = Vec::from_iter(earlier.copied().chain([stage; 3]));
        // Nothing can survive the loss of every disk.
        kinds.retain(|kind| *kind != Stage::Disks && !kind.is_timed());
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
        if self.terms.available != Available::Calm && self.turn.is_multiple_of(2) {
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
        let update = self.change();
        self.request(at, node.0, &update);

        let round_trip_ms = setup.network.round_trip() / MILLISECOND;
        let from = at + self.time(round_trip_ms / 4, round_trip_ms);
        let end = from + setup.clients.timeout;
        self.rule_from(node, RuleEffect::Drop, from, end);
        let end = self.tour(end);
        self.tour(end)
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
            (Stage::Calm | Stage::Timed | Stage::Five, _) => {}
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
            (Stage::Partitions, _) => self.partition(victim, at, end),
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
            (Stage::Disks, 0 | 1) if self.allows(Stage::Partitions) => {
                self.rule_from(victim, RuleEffect::Drop, at, end);
                self.push(end, Action::Wipe(node));
            }
            (Stage::Disks, _) => self.push(at, Action::Wipe(node)),
        }
    }

    /// A fault that lasts long enough to show which nodes still answer. It hits each node in turn.
    fn outage(&mut self, stage: Stage) {
        if !matches!(stage, Stage::Partitions | Stage::Crashes) {
            return;
        }
        let victim = NodeId((self.turn / 2 % u64::from(self.terms.peers)) as u32);
        let at = self.end() + MARGIN;
        let settle = if self.terms.available == Available::Total { 0 } else { self.terms.settle };
        let last = self.burst(at + settle + MARGIN);
        let end = self.probe(last);
        match stage {
            Stage::Partitions => self.partition(victim, at, end),
            _ => self.crash(Target::Node(victim), at, end),
        }
    }
}
