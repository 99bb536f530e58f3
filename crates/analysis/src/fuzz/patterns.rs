//! The patterns of short runs. Each adds its actions, and returns the end of the run.
//!
//! Independent faults seldom lead to the rare situations, such as several leaders over the same
//! entries. So most patterns aim at one of them.

use super::generator::Generator;
use interleave_model::types::{NodeId, NodeNames, Time};
use interleave_model::view::Tone;
use interleave_sim::action::{Action, Direction, Rule, RuleEffect, Target};

impl Generator {
    /// Random requests and random faults.
    pub fn storm(&mut self, names: NodeNames) -> Time {
        let until = self.ticks(1_000, 5_000);
        let at = |this: &mut Generator| this.below(until / this.tick) * this.tick;
        for _ in 0..self.below(30) {
            let at = at(self);
            self.request(at, names);
        }
        for _ in 0..self.rng.between(1, 12) {
            let at = at(self);
            self.fault(at, names);
        }
        until
    }

    /// Requests in quick succession, some of whose messages arrive after later ones have been
    /// answered. Servers fail in between, so that a late message meets a changed state.
    pub fn stragglers(&mut self, names: NodeNames) -> Time {
        let (mut now, until) = (0, self.ticks(800, 2_500));
        let longest_gap = self.log_uniform(60, 500);
        while now < until {
            self.request(now, names);
            if self.has_clients(names) && self.rng.chance(400_000) {
                self.client_fault(now, names);
            }
            now += self.ticks(10, longest_gap);
        }
        if names.servers > 1 {
            for _ in 0..self.below(if names.clients == 0 { 10 } else { 4 }) {
                let at = self.below(until / self.tick / 2) * self.tick;
                self.late_messages(at, names);
            }
        }
        for _ in 0..self.below(4) {
            let at = self.below(until / self.tick) * self.tick;
            self.fault(at, names);
        }
        until + self.ticks(200, 1_000)
    }

    /// Sessions on the same rows. Each of them sends one statement after the other.
    pub fn sessions(&mut self, names: NodeNames) -> Time {
        let until = self.ticks(500, 1_500);
        for client in names.clients() {
            let mut at = self.ticks(0, 100);
            while at < until {
                let op = self.op();
                self.push(at, Action::Request { client, op });
                at += self.ticks(5, 60);
            }
        }
        until + self.ticks(100, 500)
    }

    /// Many rounds of requests, faults that mostly hit the leader, and a recovery.
    pub fn rounds(&mut self, names: NodeNames) -> Time {
        let mut now = self.ticks(200, 600);
        for _ in 0..self.rng.between(3, 12) {
            let start = now;
            for _ in 0..self.rng.between(1, 3) {
                let at = start + self.ticks(0, 30);
                self.request(at, names);
            }
            if self.rng.chance(600_000) {
                self.narrow(start, names);
            }
            let crash = start + self.ticks(1, 60);
            let target = self.leading_or_any(names, 800_000);
            self.push(crash, Action::Crash(target));
            if self.rng.chance(200_000) {
                let at = crash + self.ticks(0, 40);
                let other = self.server(names);
                self.push(at, Action::Crash(Target::Node(other)));
            }
            let back = crash + self.ticks(5, 400);
            if self.rng.chance(850_000) {
                self.push(back, Action::Restart(Target::All));
            }
            if self.rng.chance(500_000) {
                let at = back + self.ticks(0, 100);
                self.push(at, Action::Heal);
            }
            now = back.max(start + self.ticks(100, 500));
        }
        self.push(now, Action::Restart(Target::All));
        self.push(now, Action::Heal);
        now + self.ticks(300, 1_200)
    }

    /// Each leader in turn is cut off, accepts requests that it cannot replicate, and crashes just
    /// after the previous leader restarts. So logs diverge, and later leaders continue old entries.
    pub fn relay(&mut self, names: NodeNames) -> Time {
        let leading = self.info().roles.iter().find(|role| role.tone == Tone::Leading);
        let others = self.info().roles.iter().find(|role| role.tone == Tone::Following);
        let (Some(leading), Some(others)) = (leading, others) else { return self.rounds(names) };
        let leading = Target::Role(leading.id.to_string());
        let others = Target::Role(others.plural.to_string());
        let mut now = self.ticks(300, 700);
        for _ in 0..self.rng.between(3, 9) {
            if self.rng.chance(700_000) {
                self.push(now, Action::Cut(leading.clone(), others.clone(), Direction::BothWays));
            }
            for _ in 0..self.rng.between(1, 4) {
                let at = now + self.ticks(0, 60);
                self.request(at, names);
            }
            let crash = now + self.ticks(60, 200);
            if self.rng.chance(750_000) {
                self.push(crash - self.tick, Action::Restart(Target::All));
            }
            if self.rng.chance(850_000) {
                self.push(crash, Action::Crash(leading.clone()));
            }
            self.push(crash, Action::Heal);
            now = crash + self.ticks(200, 700);
        }
        self.push(now, Action::Restart(Target::All));
        now + self.ticks(300, 1_000)
    }

    /// Two servers lead in turn, and each reaches only a few others. Replies to the first one are
    /// delayed, so that some arrive when it leads again, after the second has replaced the entries
    /// that they confirm.
    pub fn comeback(&mut self, names: NodeNames) -> Time {
        let replies: Vec<&str> =
            self.info().messages.iter().filter(|kind| kind.reply).map(|kind| kind.id).collect();
        if replies.is_empty() {
            return self.rounds(names);
        }
        let kind = Some(replies[self.below(replies.len() as u64) as usize].to_string());
        let (first, second) = self.two(names);
        let mut now = self.ticks(300, 700);
        for round in 0..self.rng.between(5, 12) {
            let leader = if round % 3 == 2 { second } else { first };
            // This fires the running timers. If the server is a follower, one of them starts an
            // election.
            for timer in self.info().timers {
                let (target, timer) = (Target::Node(leader), timer.id.to_string());
                self.push(now, Action::Fire { target, timer });
            }
            let until = now + self.ticks(80, 300);
            let start = self.server(names).0;
            let mut few = (names.servers / 2).saturating_sub(1);
            for place in 0..names.servers {
                let other = NodeId((start + place) % names.servers);
                if other == leader {
                    continue;
                }
                let (here, there) = (Target::Node(leader), Target::Node(other));
                if leader == first && other != second && few > 0 {
                    few -= 1;
                    let (effect, kind) = (RuleEffect::Delay(self.ticks(100, 700)), kind.clone());
                    let rule = Rule { until, effect, from: there, to: here, kind };
                    self.push(now, Action::Rule(rule));
                } else if leader == first || other != first {
                    // The messages that start the election have been sent.
                    let (at, effect) = (now + self.tick, RuleEffect::Drop);
                    let rule = Rule { until, effect, from: here, to: there, kind: None };
                    self.push(at, Action::Rule(rule));
                }
            }
            for _ in 0..self.rng.between(1, 3) {
                let at = now + self.ticks(0, 60);
                self.request(at, names);
            }
            now = until;
        }
        now + self.ticks(300, 1_000)
    }

    /// Cuts the leader off from some of the other servers for a while.
    fn narrow(&mut self, at: Time, names: NodeNames) {
        let leading = self.leading_or_any(names, 900_000);
        let cuts = self.rng.between(1, u64::from(names.servers.max(2) - 1));
        for _ in 0..cuts {
            let other = Target::Node(self.server(names));
            if other == leading {
                continue;
            }
            let way = match self.below(3) {
                0 => Direction::OneWay,
                _ => Direction::BothWays,
            };
            self.push(at, Action::Cut(leading.clone(), other, way));
        }
    }
}
