//! Single random faults.

use super::generator::Generator;
use interleave_model::types::{NodeId, NodeNames, Time};
use interleave_sim::action::{
    Action, Delay, Direction, LinkChange, MessageRef, Rule, RuleEffect, Target,
};

impl Generator {
    /// Adds a fault of a server or of a link between servers.
    pub fn fault(&mut self, at: Time, names: NodeNames) {
        if names.servers < 2 {
            return self.crash(at, names);
        }
        match self.below(12) {
            0..=2 => self.crash(at, names),
            3 => self.partition(at, names),
            4 => {
                let target = self.leading_or_any(names, 500_000);
                self.push(at, Action::Isolate(target));
                let end = at + self.ticks(50, 800);
                self.push(end, Action::Heal);
            }
            5 => self.link_fault(at, names),
            6 => {
                let target = self.leading_or_any(names, 500_000);
                let length = Some(self.ticks(20, 800));
                self.push(at, Action::Pause { target, length });
            }
            7 => {
                let change = LinkChange {
                    delay: Some(Delay::Uniform { lo: self.tick, hi: self.ticks(1, 300) }),
                    loss_ppm: Some(self.below(400) as u32 * 1_000),
                    ..LinkChange::default()
                };
                let (from, to) = self.two(names);
                let ends = (Target::Node(from), Target::Node(to));
                self.push(at, Action::Link(ends.0, ends.1, Direction::BothWays, change));
            }
            8 => {
                let target = Target::Node(self.server(names));
                let drift_ppm = Some(self.rng.between(0, 100_000) as i32 - 50_000);
                let offset_us = Some(self.ticks(0, 2_000) as i64 - 1_000 * self.tick as i64);
                self.push(at, Action::Clock { target, offset_us, drift_ppm });
            }
            9 => self.rule(at, names),
            10 => self.meddle(at, names),
            _ => {
                let timers = self.info().timers;
                if !timers.is_empty() {
                    let timer = timers[self.below(timers.len() as u64) as usize].id.to_string();
                    let target = Target::Node(self.server(names));
                    self.push(at, Action::Fire { target, timer });
                }
            }
        }
    }

    /// Adds a fault of the messages between a client and the servers: for a moment, its requests or
    /// their replies are lost, late, or arrive once in time and once late.
    pub fn client_fault(&mut self, at: Time, names: NodeNames) {
        let client = Target::Node(self.client(names));
        let (from, to) = match self.rng.chance(500_000) {
            true => (client, Target::All),
            false => (Target::All, client),
        };
        let until = at + self.ticks(1, 100);
        let rule = Rule { until, effect: RuleEffect::Drop, from, to, kind: None };
        match self.rng.chance(400_000) {
            true => self.push(at, Action::Rule(rule)),
            false => self.make_late(at, rule, 1_000),
        }
    }

    /// Makes the messages of one kind late that a server sends or receives for a while.
    pub fn late_messages(&mut self, at: Time, names: NodeNames) {
        let server = Target::Node(self.server(names));
        let (from, to) = match self.rng.chance(500_000) {
            true => (server, Target::All),
            false => (Target::All, server),
        };
        let (until, kind) = (at + self.ticks(10, 400), self.kind());
        self.make_late(at, Rule { until, effect: RuleEffect::Drop, from, to, kind }, 2_500);
    }

    /// Delays the messages that `rule` matches by up to `longest` ticks. In half of the cases, a
    /// copy of each arrives in time.
    fn make_late(&mut self, at: Time, rule: Rule, longest: u64) {
        if self.rng.chance(500_000) {
            self.push(at, Action::Rule(Rule { effect: RuleEffect::Duplicate, ..rule.clone() }));
        }
        let effect = RuleEffect::Delay(self.ticks(50, longest));
        self.push(at, Action::Rule(Rule { effect, ..rule }));
    }

    fn crash(&mut self, at: Time, names: NodeNames) {
        let target = match self.below(10) {
            0 => Target::All,
            _ => self.leading_or_any(names, 500_000),
        };
        self.push(at, Action::Crash(target));
        if self.rng.chance(900_000) {
            let end = at + self.ticks(1, 800);
            self.push(end, Action::Restart(Target::All));
        }
    }

    fn partition(&mut self, at: Time, names: NodeNames) {
        let mut sides = vec![Vec::new(), Vec::new()];
        for node in names.servers().skip(1) {
            sides[self.below(2) as usize].push(Target::Node(node));
        }
        let smaller = usize::from(sides[0].len() > sides[1].len());
        sides[smaller].insert(0, Target::Node(NodeId(0)));
        if sides.iter().all(|side| !side.is_empty()) {
            self.push(at, Action::Partition(sides));
            let end = at + self.ticks(50, 1_000);
            self.push(end, Action::Heal);
        }
    }

    fn link_fault(&mut self, at: Time, names: NodeNames) {
        let (from, to) = self.two(names);
        let (from, to) = (Target::Node(from), Target::Node(to));
        let way = match self.below(2) {
            0 => Direction::OneWay,
            _ => Direction::BothWays,
        };
        let end = at + self.ticks(20, 600);
        let start = match self.below(2) {
            0 => Action::Cut(from.clone(), to.clone(), way),
            _ => Action::Hold(from.clone(), to.clone(), way),
        };
        self.push(at, start);
        self.push(end, Action::Release(from, to, way));
    }

    /// A kind of message, or `None` for all.
    pub fn kind(&mut self) -> Option<String> {
        let messages = self.info().messages;
        let place = self.below(messages.len() as u64 + 1) as usize;
        messages.get(place).map(|message| message.id.to_string())
    }

    fn rule(&mut self, at: Time, names: NodeNames) {
        let (from, to) = self.two(names);
        let effect = match self.below(3) {
            0 => RuleEffect::Drop,
            1 => RuleEffect::Duplicate,
            _ => RuleEffect::Delay(self.ticks(5, 300)),
        };
        let until = at + self.ticks(20, 800);
        let (from, to) = (Target::Node(from), Target::Node(to));
        let kind = self.kind();
        self.push(at, Action::Rule(Rule { until, effect, from, to, kind }));
    }

    fn meddle(&mut self, at: Time, names: NodeNames) {
        let (from, to) = self.two(names);
        let message = MessageRef::Oldest { from, to, kind: self.kind() };
        let action = match self.below(4) {
            0 => Action::Drop(message),
            1 => Action::Duplicate(message),
            2 => Action::Delay(message, self.ticks(5, 500)),
            _ => Action::Deliver(message),
        };
        self.push(at, action);
    }
}
