//! Random requests of clients, and random commands to servers.

use super::ending;
use super::generator::{Generator, names};
use interleave_catalog::Entry;
use interleave_model::spec::Consistency;
use interleave_model::types::{NodeId, NodeNames, Time};
use interleave_scenario::Scenario;
use interleave_sim::action::{Action, Moment, Scheduled, Target};
use interleave_sim::command;
use interleave_sim::info::Params;
use interleave_sim::rng::Rng;
use interleave_sim::session::{LinkConditions, Watch};

/// The operations that the models below linearizability can judge.
const REGISTER_OPS: [&str; 2] = ["get", "put"];
/// The operations that show a part of a service's state and do not change it.
const READS: [&str; 2] = ["get", "balance"];
/// How many reads each client sends at the end of a run.
const CLOSING_READS: usize = 4;
/// The largest value of [`Generator::key_variants`].
const KEY_VARIANTS: u64 = 100;

/// The words of a random operation. Only for services that have any.
pub fn operation(entry: &Entry, rng: &mut Rng) -> Vec<String> {
    let op = entry.generate_op(&mut |bound| rng.below(u64::from(bound)) as u32);
    op.split(' ').map(str::to_string).collect()
}

impl Generator {
    /// Chooses the number of keys, and operations whose history the checkers can judge.
    pub fn vary_requests(&mut self, params: &Params) {
        let transactions = self.entry.service.promise.info().transactions;
        if !transactions && self.rng.chance(300_000) {
            self.key_variants = self.log_uniform(2, KEY_VARIANTS);
        }
        let is_weak = self.promise(params).is_some_and(|it| it != Consistency::Linearizable);
        self.registers_only = is_weak && self.offers(&REGISTER_OPS) && self.rng.chance(900_000);
    }

    /// What the protocol promises with these parameters.
    fn promise(&self, params: &Params) -> Option<Consistency> {
        let setting = (LinkConditions::default(), self.entry.client_rules());
        let empty = Generator::new(self.entry, 0).finish(params.clone(), setting, 0);
        Some(empty.start(Watch::RAW).ok()?.promise())
    }

    /// Returns true if the service has one of these operations.
    fn offers(&self, ops: &[&str]) -> bool {
        self.entry.service.ops.iter().any(|op| ops.contains(&op.name))
    }

    /// Returns true if there are clients, and operations for them.
    pub fn has_clients(&self, names: NodeNames) -> bool {
        names.clients > 0 && !self.entry.service.ops.is_empty()
    }

    /// The words of a random operation.
    pub fn op(&mut self) -> Vec<String> {
        let mut op = operation(self.entry, &mut self.rng);
        while self.registers_only && !REGISTER_OPS.contains(&op[0].as_str()) {
            op = operation(self.entry, &mut self.rng);
        }
        let info = self.entry.service.ops.iter().find(|info| info.name == op[0]);
        if self.key_variants > 1 && info.is_some_and(|info| info.args.first() == Some(&"key")) {
            op[1] += &self.below(self.key_variants).to_string();
        }
        op
    }

    /// Adds a client's request or a command to a server.
    pub fn request(&mut self, at: Time, names: NodeNames) {
        if !self.info().commands.is_empty() && (names.clients == 0 || self.rng.chance(300_000)) {
            let node = self.server(names);
            self.command(at, names, node);
        } else if self.has_clients(names) {
            let (client, op) = (self.client(names), self.op());
            self.push(at, Action::Request { client, op });
        }
    }

    /// Adds a command to a server, if the protocol has any.
    pub fn command(&mut self, at: Time, names: NodeNames, node: NodeId) {
        if let Some(words) = command::random(self.info(), names, node, &mut self.rng) {
            self.push(at, Action::Command { target: Target::Node(node), words });
        }
    }

    /// Lets all clients read the same things after the quiet phase. Their answers show what was
    /// lost or applied twice, and whether the copies agree.
    pub fn closing_reads(&mut self, scenario: &mut Scenario) {
        let names = names(&scenario.setup.params);
        if !self.has_clients(names) || !self.offers(&READS) {
            return;
        }
        let moment = Moment { at: scenario.until, slot: 0 };
        let ops = std::iter::repeat_with(|| self.op());
        for op in ops.filter(|op| READS.contains(&op[0].as_str())).take(CLOSING_READS) {
            let reads = names.clients().map(|client| Action::Request { client, op: op.clone() });
            let reads = reads.map(|action| Scheduled { moment, action, recorded: false });
            scenario.setup.script.extend(reads);
        }
        // Recovery is judged only after the last answer, so another quiet phase follows.
        ending::await_recovery(scenario);
    }
}
