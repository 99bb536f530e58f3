//! The balancer: its settings and its open requests.

use std::collections::BTreeMap;

use super::super::picking::{Backend, Picker, Policy};
use super::info::Note;
use super::{Balancing, Call, FIRST_SERVER, Msg, Timer, USERS};
use interleave_model::types::NodeId;
use interleave_sim::declare::Unhashed;
use interleave_sim::protocol::Cx;

/// A change that the properties follow. Servers are indices of [`Balancer::backends`].
#[derive(Clone, Copy, Debug, Hash)]
#[doc(hidden)]
pub enum Change {
    Opened { server: usize, key: u32 },
    Closed { server: usize },
    Configured,
}

/// The balancer. Its policy and the weights are on stable storage.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct Balancer {
    pub policy: Policy,
    pub backends: Vec<Backend>,
    /// The server of each open request.
    open: BTreeMap<u64, u32>,
    /// The server that wins the next tie of least connections.
    turn: u32,
    /// The number of changes since the start, and the last one.
    pub latest: Option<(u64, Change)>,
    /// The two choices for the last request, each with its open requests at that time.
    pub(super) compared: Unhashed<Option<[(NodeId, u32); 2]>>,
}

impl Balancer {
    pub fn new(policy: Policy, weights: impl IntoIterator<Item = u32>) -> Balancer {
        let backend = |(id, weight)| Backend::new(NodeId(id), weight);
        let backends = (FIRST_SERVER.0..).zip(weights).map(backend).collect();
        Balancer {
            policy,
            backends,
            open: BTreeMap::new(),
            turn: 0,
            latest: None,
            compared: Unhashed(None),
        }
    }

    pub fn only_settings(&self) -> Balancer {
        Balancer::new(self.policy, self.backends.iter().map(|backend| backend.weight))
    }

    /// The servers that are not drained.
    pub fn in_service(&self) -> impl Iterator<Item = usize> + '_ {
        (0..self.backends.len()).filter(|&server| self.backends[server].weight > 0)
    }

    /// What the balancer knows about a node, if it is a server.
    pub fn backend(&self, node: NodeId) -> Option<&Backend> {
        self.backends.get(index(node)?)
    }

    pub fn on_call(&mut self, protocol: &Balancing, call: Call, cx: &mut Cx<'_, Balancing>) {
        let Call { request, key, .. } = call;
        if self.open.contains_key(&request) {
            return;
        }
        let Some(server) = self.pick(protocol, key, cx) else {
            cx.report(Note::NoServer, || [request.into()]);
            return cx.send(USERS, Msg::Error { request });
        };

        let backend = &mut self.backends[server];
        backend.connections += 1;
        backend.sent += 1;
        cx.send(backend.node, Msg::Call(call));
        cx.set_timer_for(Timer::Upstream, request, protocol.timeout_us);
        self.open.insert(request, server as u32);
        self.record(Change::Opened { server, key });
    }

    /// Closes a request. Returns false if the balancer does not await it from that node.
    pub fn on_response(&mut self, from: NodeId, request: u64, cx: &mut Cx<'_, Balancing>) -> bool {
        let awaited = self.open.get(&request).map(|&server| server as usize);
        let Some(server) = awaited.filter(|_| awaited == index(from)) else { return false };
        self.open.remove(&request);
        cx.cancel_timer_for(Timer::Upstream, request);
        self.backends[server].connections -= 1;
        self.record(Change::Closed { server });
        true
    }

    /// Closes a request without a message, because its user has already given up.
    pub fn on_timeout(&mut self, protocol: &Balancing, request: u64) {
        let Some(server) = self.open.remove(&request).map(|it| it as usize) else { return };
        if !protocol.count_leaks {
            self.backends[server].connections -= 1;
        }
        self.record(Change::Closed { server });
    }

    pub fn use_policy(&mut self, word: &str, cx: &mut Cx<'_, Balancing>) {
        let Some(policy) = Policy::find(word) else {
            return cx.report(Note::UnknownPolicy, || [Policy::WORDS.join(", ").into()]);
        };
        self.policy = policy;
        self.start_round();
        cx.report(Note::PolicyChanged, || [policy.title().into()]);
    }

    pub fn weigh(&mut self, node: NodeId, weight: u32, cx: &mut Cx<'_, Balancing>) {
        let Some(server) = index(node) else { return cx.report(Note::NotServer, || [node.into()]) };
        self.backends[server].weight = weight;
        self.start_round();
        match weight {
            0 => cx.report(Note::Drained, || [node.into()]),
            _ => cx.report(Note::Weighed, || [node.into(), weight.into()]),
        }
    }

    fn start_round(&mut self) {
        self.backends.iter_mut().for_each(|backend| backend.credit = 0);
        self.record(Change::Configured);
    }

    fn record(&mut self, change: Change) {
        self.latest = Some((self.latest.map_or(1, |(number, _)| number + 1), change));
    }

    fn pick(
        &mut self,
        protocol: &Balancing,
        key: u32,
        cx: &mut Cx<'_, Balancing>,
    ) -> Option<usize> {
        let servers: Vec<usize> = self.in_service().collect();
        let mut picker = Picker::new(self.policy, &mut self.backends, &mut self.turn);
        (picker.credit_reset, picker.hash_mod_n) = (protocol.credit_reset, protocol.hash_mod_n);
        let server = picker.pick(&servers, key, cx);
        let pair = picker.compared;
        let load = |it: usize| (self.backends[it].node, self.backends[it].connections);
        let compared = pair.map(|[one, other]| [one.min(other), one.max(other)].map(load));
        self.compared = Unhashed(compared);
        server
    }
}

/// The place of a node among the servers.
fn index(node: NodeId) -> Option<usize> {
    node.index().checked_sub(FIRST_SERVER.index())
}
