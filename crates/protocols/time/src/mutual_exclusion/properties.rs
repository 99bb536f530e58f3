//! The paper's three conditions.
//!
//! Requests are ordered by the happened-before relation. The monitor derives it from the messages
//! that processes send and receive, not from their timestamps.

use std::collections::{BTreeMap, VecDeque};

use super::info::Property;
use super::{MutualExclusion, State};
use interleave_blocks::clocks::lamport::Timestamp;
use interleave_blocks::clocks::vector::Vector;
use interleave_model::types::{NodeId, NodeNames};
use interleave_sim::protocol::Servers;
use interleave_sim::verdict::Verdicts;

/// The history of requests and grants.
#[derive(Clone, Default, Hash)]
pub struct Grants {
    past: Past,
    /// The open requests, each with the requests that happened before it.
    open: BTreeMap<NodeId, (Timestamp, Vector)>,
    /// The request that each process was last granted. A process may have further events while it
    /// holds the resource.
    seen: Vec<Option<Timestamp>>,
    /// Requests that waited while another process had the resource.
    waited: Vec<Timestamp>,
}

/// For the present state of each process: how many requests of each process happened before it.
#[derive(Clone, Default, Hash)]
struct Past {
    known: Vec<Vector>,
    /// The messages from one process to another.
    channels: BTreeMap<(NodeId, NodeId), Sent>,
}

/// The messages on a channel.
#[derive(Clone, Default, Hash)]
struct Sent {
    sent: u64,
    taken: u64,
    /// The sender's knowledge when it sent each message that is not received yet.
    known: VecDeque<Vector>,
}

impl Past {
    /// Updates the relation after a process has received messages, made a request or sent messages.
    fn observe(&mut self, state: &State, requests: bool) {
        let processes = state.latest.len() as u32;
        self.known.resize(processes as usize, Vector::new(processes));
        let me = state.me;
        let known = &mut self.known[me.index()];
        for other in (0..processes).map(NodeId).filter(|other| *other != me) {
            let channel = self.channels.entry((other, me)).or_default();
            while channel.taken < state.channels.heard(other) {
                channel.taken += 1;
                channel.known.pop_front().iter().for_each(|theirs| known.merge(theirs));
            }
        }
        if requests {
            known.tick(me);
        }
        for other in (0..processes).map(NodeId).filter(|other| *other != me) {
            let channel = self.channels.entry((me, other)).or_default();
            while channel.sent < state.channels.sent(other) {
                channel.sent += 1;
                channel.known.push_back(known.clone());
            }
        }
    }
}

impl Grants {
    /// Checks a process. A crashed one keeps the resource, because a crash does not release it.
    pub(super) fn observe(
        &mut self,
        servers: &Servers<'_, MutualExclusion>,
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        let state = &servers.states[node.index()];
        self.note_request(state);
        let others = servers.states.iter().filter(|other| other.me != node);
        let mut others = others.filter(|other| other.granted.is_some());
        let Some(granted) = state.granted else {
            if let Some(own) = state.own().filter(|own| !self.waited.contains(own))
                && others.next().is_some()
            {
                self.waited.retain(|request| request.process != node);
                self.waited.push(own);
            }
            return;
        };
        self.seen.resize(servers.states.len(), None);
        if self.seen[node.index()].replace(granted) == Some(granted) {
            return;
        }
        for other in others {
            verdicts.report(Property::MutualExclusion, &[other.me, node], || {
                both(servers.names, other, state)
            });
        }
        if let Some((_, before)) = self.open.remove(&node) {
            self.granted_in_order(servers.names, granted, &before, verdicts);
        }
        if self.waited.contains(&granted) {
            verdicts.report(Property::GrantedLater, &[node], || show(servers.names, granted));
        }
    }

    /// Records a new request, and removes one that a crash has lost.
    fn note_request(&mut self, state: &State) {
        let known = self.open.get(&state.me).map(|(request, _)| *request);
        let own = state.own().or(state.granted);
        let granted = self.seen.get(state.me.index()).copied().flatten();
        let is_new = own.is_some() && own != known && own != granted;
        self.past.observe(state, is_new);
        match own {
            Some(own) if is_new => {
                self.open.insert(state.me, (own, self.past.known[state.me.index()].clone()));
            }
            own if own != known => drop(self.open.remove(&state.me)),
            _ => {}
        }
    }

    /// Condition II: no open request happened before the one that is granted.
    fn granted_in_order(
        &self,
        names: NodeNames,
        granted: Timestamp,
        before: &Vector,
        verdicts: &mut Verdicts,
    ) {
        for (process, (request, known)) in &self.open {
            if before.get(*process) >= known.get(*process) {
                verdicts.report(Property::GrantedInOrder, &[*process, granted.process], || {
                    let (one, other) = (show(names, granted), show(names, *request));
                    format!("{one} is granted before {other}, which was made earlier")
                });
            }
        }
    }
}

fn both(names: NodeNames, one: &State, other: &State) -> String {
    let (one, other) = (names.name(one.me), names.name(other.me));
    format!("{other} takes the resource while {one} still has it")
}

fn show(names: NodeNames, request: Timestamp) -> String {
    format!("the request of {} at time {}", names.name(request.process), request.time)
}
