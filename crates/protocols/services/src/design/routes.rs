//! Which node gets a call: the health of the callees, and the choice among the healthy ones.

use super::super::picking::{Backend, Picker, Policy};
use super::env::{Engine, Env};
use super::info::Note;
use super::messages::{Ask, Msg, Timer};
use super::nodes::Nodes;
use super::plan::Plan;
use interleave_design::{Access, Call, Details, Kind, Part, Reads, Workers};
use interleave_model::types::{NodeId, SECOND, Time};

/// After so many health checks without an answer, a server is down.
const CHECKS_MISSED_MAX: u8 = 2;
/// The time between the probes of a caller that is no balancer.
const PROBE_PERIOD: Time = SECOND;

/// What a caller knows about the nodes that it calls.
#[derive(Clone, Debug, Hash)]
pub struct Routes {
    /// The nodes, whose ranks are the indices of the lists.
    all: Nodes,
    backends: Vec<Backend>,
    signs: Vec<Signs>,
    /// The nodes that seem to be down.
    pub down: Nodes,
    policy: Policy,
    turn: u32,
}

/// A node's signs of life.
#[derive(Clone, Copy, Debug, Default, Hash)]
struct Signs {
    /// The number of its messages.
    heard: u64,
    /// The health checks since the last of them.
    missed: u8,
}

impl Routes {
    pub fn new(plan: &Plan, part: &Part) -> Routes {
        let callees = part.calls.iter().flat_map(Call::parts);
        let all = callees.fold(Nodes::NONE, |all, callee| all | plan.nodes(callee));
        let backend = |node| {
            let call = part.calls.iter().find(|call| Some(call.callee) == plan.part_of(node));
            Backend::new(node, call.map_or(1, |call| call.weight))
        };
        let policy = match part.details {
            Details::Balancer(rules) => Policy::find(rules.policy).unwrap_or(Policy::RoundRobin),
            Details::Queue(_) => Policy::LeastConnections,
            _ => Policy::Random,
        };
        let (backends, signs) =
            (all.iter().map(backend).collect(), vec![Signs::default(); all.len() as usize]);
        Routes { all, backends, signs, down: Nodes::NONE, policy, turn: 0 }
    }

    /// The nodes that can take a call, whatever their health. A balancer chooses among the callees
    /// of all its calls.
    pub fn candidates<P: Engine>(call: &Call, ask: Ask, env: &Env<'_, '_, P>) -> Nodes {
        let (plan, directory) = (env.plan, env.directory);
        if env.part.kind == Kind::Balancer {
            let calls = env.part.calls.iter().filter(|call| call.is_for(ask.request.into()));
            return directory.ready(calls.fold(Nodes::NONE, |all, it| all | plan.nodes(it.callee)));
        }
        let Details::Database(rules) = plan.part(call.callee).details else {
            return directory.ready(plan.nodes(call.callee));
        };
        let shard = plan.shard_for(call.callee, ask.key);
        let roles = directory.shards[shard];
        match (ask.access, rules.reads) {
            (Access::Write, _) | (_, Reads::Primary) => Nodes::one(roles.primary),
            _ if rules.is_sync => roles.in_sync | Nodes::one(roles.primary),
            _ => plan.shards[shard].nodes,
        }
    }

    /// Picks the node for an attempt: one that is not `blocked`, a healthy one, another than `last`, and
    /// a near one, as far as there are such. If all seem down, the checks may be wrong, so any will do.
    pub fn pick<P: Engine>(
        &mut self,
        call: &Call,
        ask: Ask,
        (blocked, last): (Nodes, Nodes),
        env: &mut Env<'_, '_, P>,
    ) -> Option<NodeId> {
        let mut nodes = Routes::candidates(call, ask, env).preferring(self.all - blocked);
        nodes = nodes.preferring(self.all - self.down).preferring(self.all - last);
        let mut policy = self.policy;
        match env.plan.part(call.callee).details {
            Details::Database(rules) if rules.reads == Reads::Replicas => {
                let roles = env.directory.shards[env.plan.shard_for(call.callee, ask.key)];
                nodes = nodes.preferring(self.all - Nodes::one(roles.primary));
            }
            Details::Cache(_) if env.part.kind != Kind::Balancer => policy = Policy::Hash,
            _ => {}
        }
        self.pick_among(nodes.preferring(env.plan.near(env.cx.me())), policy, ask.key, env)
    }

    /// The healthy node among some of a cache that holds a key.
    pub fn owner<P: Engine>(
        &mut self,
        nodes: Nodes,
        key: u32,
        env: &mut Env<'_, '_, P>,
    ) -> Option<NodeId> {
        let healthy = (nodes - self.down).preferring(env.plan.near(env.cx.me()));
        self.pick_among(healthy, Policy::Hash, key, env)
    }

    /// The consumer that gets the next message, if one is healthy and has a free worker.
    pub fn consumer<P: Engine>(&mut self, call: &Call, env: &mut Env<'_, '_, P>) -> Option<NodeId> {
        // All brokers together must not overfill it, since a refusal counts as a failed delivery.
        let share = |it: Workers| ((it.count + it.queue) / env.part.copies).clamp(1, it.count);
        let workers = env.plan.part(call.callee).workers.map_or(1, share);
        let healthy = env.directory.ready(env.plan.nodes(call.callee)) - self.down;
        let free = healthy.filter(|node| self.backends[self.all.rank(node)].connections < workers);
        self.pick_among(free.preferring(env.plan.near(env.cx.me())), self.policy, 0, env)
    }

    /// Counts an attempt at a node. Returns the number of its messages so far.
    pub fn open(&mut self, node: NodeId) -> u64 {
        let place = self.all.rank(node);
        self.backends[place].connections += 1;
        self.backends[place].sent += 1;
        self.signs[place].heard
    }

    pub fn close(&mut self, node: NodeId) {
        self.backends[self.all.rank(node)].connections -= 1;
    }

    /// What is known about each node.
    pub fn backends(&self) -> &[Backend] {
        &self.backends
    }

    /// Notes a sign of life.
    pub fn on_heard<P: Engine>(&mut self, node: NodeId, env: &mut Env<'_, '_, P>) {
        if !self.all.has(node) {
            return;
        }
        let signs = &mut self.signs[self.all.rank(node)];
        *signs = Signs { heard: signs.heard + 1, missed: 0 };
        if self.down.set(node, false) {
            env.cx.report(Note::Healthy, || [node.into()]);
        }
    }

    /// Suspects a node that has been silent since an attempt began, when it had sent `heard`
    /// messages. A balancer relies on its health checks alone.
    pub fn on_timeout<P: Engine>(&mut self, node: NodeId, heard: u64, env: &mut Env<'_, '_, P>) {
        let is_silent = self.signs[self.all.rank(node)].heard == heard;
        if is_silent && env.part.kind != Kind::Balancer {
            if self.down.is_empty() {
                env.cx.set_timer(Timer::Check, PROBE_PERIOD, PROBE_PERIOD);
            }
            if self.suspect(node, env) {
                env.cx.send(node, Msg::Probe);
            }
        }
    }

    /// Sends a balancer's health checks, or another caller's probes of the nodes that it suspects.
    pub fn check<P: Engine>(&mut self, env: &mut Env<'_, '_, P>) {
        let (nodes, period) = match env.part.details {
            Details::Balancer(rules) => (env.directory.ready(self.all), rules.check),
            _ => (self.down, (!self.down.is_empty()).then_some(PROBE_PERIOD)),
        };
        let Some(period) = period else { return };
        for node in nodes.iter() {
            let missed = &mut self.signs[self.all.rank(node)].missed;
            *missed = missed.saturating_add(1);
            if *missed > CHECKS_MISSED_MAX {
                self.suspect(node, env);
            }
            env.cx.send(node, Msg::Probe);
        }
        env.cx.set_timer(Timer::Check, period, period);
    }

    /// Returns true if the suspicion is new.
    fn suspect<P: Engine>(&mut self, node: NodeId, env: &mut Env<'_, '_, P>) -> bool {
        let is_new = self.down.set(node, true);
        if is_new {
            env.cx.report(Note::Unhealthy, || [node.into()]);
        }
        is_new
    }

    fn pick_among<P: Engine>(
        &mut self,
        nodes: Nodes,
        policy: Policy,
        key: u32,
        env: &mut Env<'_, '_, P>,
    ) -> Option<NodeId> {
        if nodes.len() < 2 {
            return nodes.iter().next();
        }
        let servers: Vec<usize> = nodes.iter().map(|node| self.all.rank(node)).collect();
        let mut picker = Picker::new(policy, &mut self.backends, &mut self.turn);
        // All callers of a cache must agree on the owner of a key.
        picker.hashes_nodes = true;
        picker.pick(&servers, key, env.cx).map(|server| self.backends[server].node)
    }
}
