//! The pattern of long runs: a node leaves in the middle of a request, misses most of the work, and
//! comes back with what it knew. It finds tables that forget too early.
//!
//! The node crashes, pauses, is cut off, or has its messages held back. It returns about 100
//! requests before the end. In some runs, copies of the interrupted request arrive then as well.
//! Clusters are small and timeouts are near their defaults, so that the requests get done.

use super::generator::{Generator, names};
use interleave_model::types::{NodeId, NodeNames, Time};
use interleave_sim::action::{Action, Direction, Rule, RuleEffect, Target};
use interleave_sim::info::{Faults, Params};

/// The least and the greatest number of requests. Their lines fit into a scenario text.
const REQUESTS: (u64, u64) = (1_000, 1_200);
/// The node leaves after at most this many requests, and at least this many follow its return.
const MARGIN: u64 = 100;
/// The longest time that a request takes without faults, in ticks.
const REQUEST_TICKS: u64 = 100;
/// After this many ticks, the faults of [`Generator::fault`] are over.
const FAULT_TICKS: u64 = 1_000;

/// The requests of one phase of a long run.
struct Load {
    names: NodeNames,
    /// The mean time between two requests, in ticks.
    gap: u64,
    /// The only operations that clients send; empty for any.
    repertoire: Vec<Vec<String>>,
    /// How often a request comes with a command to a server, in millionths.
    commands_ppm: u32,
    /// The node that gets no requests or commands.
    away: Option<NodeId>,
}

impl Load {
    fn plain(names: NodeNames, gap: u64) -> Load {
        Load { names, gap, repertoire: Vec::new(), commands_ppm: 0, away: None }
    }
}

impl Generator {
    /// Adds requests at a steady rate, and returns their end. If a server is `away`, it is down
    /// from the first tenth of them to the last.
    pub fn steady(&mut self, names: NodeNames, requests: u64, away: Option<NodeId>) -> Time {
        let (load, tenth) = (Load::plain(names, REQUEST_TICKS), requests / 10);
        let leaves = self.work(0, tenth, &load);
        let returns = self.work(leaves, requests - 2 * tenth, &Load { away, ..load });
        if let Some(server) = away {
            self.crash_during((leaves, returns), server);
        }
        self.work(returns, tenth, &Load::plain(names, REQUEST_TICKS)) + FAULT_TICKS * self.tick
    }

    /// Adds the requests and faults of a long run, and returns its end.
    pub fn absence(&mut self, params: &Params) -> Time {
        let names = names(params);
        let only_crashes = self.entry.tolerates(params) == Faults::Crashes;
        self.vary_requests(params);
        let total = self.rng.between(REQUESTS.0, REQUESTS.1);
        let before = self.log_uniform(1, MARGIN) - 1;
        let gap = self.rng.between(20, REQUEST_TICKS);
        let mut load = Load { commands_ppm: 10_000, ..Load::plain(names, gap) };

        // The pause before the last request lets it start at once.
        let start = self.ticks(300, 600);
        let asked = self.work(start, before, &load) + self.ticks(300, 600);
        let node = match names.clients > 1 && !only_crashes && self.rng.chance(400_000) {
            true => self.client(names),
            false => self.server(names),
        };
        self.last_request(asked, names, node);
        let leaves = asked + self.ticks(0, REQUEST_TICKS);

        // Operations that need the absent node can block the others. Some repertoires avoid it.
        if self.has_clients(names) && self.rng.chance(500_000) {
            let size = self.log_uniform(1, 7);
            load.repertoire = (0..size).map(|_| self.op()).collect();
        }
        load.away = Some(node);
        let now = self.work(leaves, total - before - MARGIN, &load);
        self.interruptions((leaves, now), names, node);
        if self.rng.chance(300_000) {
            self.old_copies((asked, now), names);
        }
        match only_crashes {
            true => self.crash_during((leaves, now), node),
            false => self.stay_away((leaves, now), names, node),
        }

        let load = Load { repertoire: Vec::new(), away: None, ..load };
        let end = self.work(now, MARGIN, &load);
        for _ in 0..self.below(3) {
            let at = now + self.below((end - now) / self.tick) * self.tick;
            self.fault(at, names);
        }
        end + FAULT_TICKS * self.tick
    }

    /// Adds `count` requests from `now` on, or commands if there are no clients, and returns their
    /// end. A protocol with neither works by itself for as long.
    fn work(&mut self, mut now: Time, count: u64, load: &Load) -> Time {
        let Load { names, gap, ref repertoire, commands_ppm, away } = *load;
        let present = |node: &NodeId| Some(*node) != away;
        let clients: Vec<NodeId> = names.clients().filter(present).collect();
        let servers: Vec<NodeId> = names.servers().filter(present).collect();
        let has_clients = self.has_clients(names);
        for _ in 0..count {
            now += self.ticks(1, 2 * gap);
            if has_clients {
                let client = *self.pick(&clients);
                let op = match repertoire.is_empty() {
                    true => self.op(),
                    false => self.pick(repertoire).clone(),
                };
                self.push(now, Action::Request { client, op });
            }
            if !servers.is_empty() && (!has_clients || self.rng.chance(commands_ppm)) {
                let server = *self.pick(&servers);
                self.command(now, names, server);
            }
        }
        now
    }

    /// Adds the request or command during which `node` leaves.
    fn last_request(&mut self, at: Time, names: NodeNames, node: NodeId) {
        if !self.has_clients(names) {
            return self.command(at, names, node);
        }
        let client = if names.is_client(node) { node } else { self.client(names) };
        let op = self.op();
        self.push(at, Action::Request { client, op });
    }

    /// Adds a few short faults of the nodes that stay. None of them ends the absence.
    fn interruptions(&mut self, (from, to): (Time, Time), names: NodeNames, away: NodeId) {
        for _ in 0..self.log_uniform(0, 15) {
            let at = from + self.below((to - from) / self.tick) * self.tick;
            let server = self.server(names);
            if self.has_clients(names) && self.rng.chance(700_000) {
                self.client_fault(at, names);
            } else if server != away {
                let end = at + self.ticks(1, 500);
                self.crash_during((at, end), server);
            }
        }
    }

    fn crash_during(&mut self, (from, to): (Time, Time), server: NodeId) {
        self.push(from, Action::Crash(Target::Node(server)));
        self.push(to, Action::Restart(Target::Node(server)));
    }

    /// Takes a node away in one of several ways. They differ in what arrives when it returns.
    fn stay_away(&mut self, (from, to): (Time, Time), names: NodeNames, node: NodeId) {
        let target = Target::Node(node);
        match self.below(5) {
            0 | 1 if !names.is_client(node) => self.crash_during((from, to), node),
            2 => self.push(from, Action::Pause { target, length: Some(to - from) }),
            3 if names.servers > 1 || names.is_client(node) => {
                self.push(from, Action::Hold(target, Target::All, Direction::BothWays));
                self.push(to, Action::Heal);
            }
            _ => {
                self.push(from, Action::Isolate(target));
                self.push(to, Action::Heal);
            }
        }
    }

    /// Duplicates what all nodes send to servers during one request. The copies arrive at the end
    /// of the span, after hundreds of later requests.
    fn old_copies(&mut self, (from, to): (Time, Time), names: NodeNames) {
        let until = from + REQUEST_TICKS * self.tick;
        for sender in names.all().map(Target::Node) {
            for effect in [RuleEffect::Duplicate, RuleEffect::Delay(to - from)] {
                let rule =
                    Rule { until, effect, from: sender.clone(), to: Target::All, kind: None };
                self.push(from, Action::Rule(rule));
            }
        }
    }
}
