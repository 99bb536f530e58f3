//! Reads at followers (dissertation §6.4).
//!
//! With `reads=follower`, a follower asks its leader for a read index, and answers once it has applied
//! that entry. Both messages name the client's request, so a late reply cannot serve a newer read. If
//! one is lost or the leader changes, the client repeats its request.

use std::rc::Rc;

use super::election::append_no_op;
use super::log::{Command, Index};
use super::membership::Changes;
use super::notes::Note;
use super::read_index::{ReadPath, answer_read};
use super::state::{Read, State};
use super::{Msg, Raft};
use interleave_model::spec::{KeyValue, KeyValueOp, Service};
use interleave_model::types::NodeId;
use interleave_sim::protocol::{Cx, Request};

impl Raft {
    /// Returns true if followers serve that operation too.
    pub(super) fn is_for_any_server(&self, op: &KeyValueOp) -> bool {
        matches!((self.reads, op), (ReadPath::Follower | ReadPath::Stale, KeyValueOp::Get(_)))
    }

    /// The server that gets a client's reads first. Unless it is given, that is the last voter for
    /// c1, the one before it for c2, and so on. A given leader is skipped.
    pub(super) fn read_server(&self, client: NodeId) -> NodeId {
        let voters = self.first_configuration.voters.count_ones();
        let nth = |skipped| NodeId(voters - 1 - (client.0 - self.servers + skipped) % voters);
        let usual = if self.start.leads(nth(0)) { nth(1) } else { nth(0) };
        self.start.read_server(client).unwrap_or(usual)
    }

    /// Takes such a read. Returns false if it is left to the leader's usual path.
    pub(super) fn serve_read(
        &self,
        state: &mut State,
        request: &Request<KeyValueOp>,
        cx: &mut Cx<'_, Raft>,
    ) -> bool {
        if self.reads == ReadPath::Stale {
            let serves = !self.may_stay_behind(state);
            if serves {
                answer_read(state, request, Note::StaleRead, cx);
                let reads = &mut state.extras.reads;
                reads.answered += 1;
                reads.last_key = KeyValue::part(&request.op).map(Rc::from);
            }
            return serves;
        }
        let leader = state.leader.or_else(|| self.start.leader(state));
        let Some(leader) = leader.filter(|leader| *leader != state.me) else { return false };
        cx.send(
            leader,
            Msg::ReadIndex { term: state.current_term, request: Rc::new(request.clone()) },
        );
        true
    }

    /// Leaders: confirms a follower's read like one of its own.
    pub(super) fn on_read_index(
        &self,
        state: &mut State,
        from: NodeId,
        request: &Request<KeyValueOp>,
        cx: &mut Cx<'_, Raft>,
    ) {
        let (true, KeyValueOp::Get(key)) = (state.is_leader(), &request.op) else { return };
        // The read waits until an entry of this term is committed, so there has to be one.
        if state.last_entry().0 < state.current_term {
            append_no_op(state, cx);
            self.commit_if_alone(state, cx);
        }
        let read = Read { request: request.clone(), follower: Some(from) };
        self.take_read(state, (read, key.clone()), cx);
    }

    /// Returns true if reads alone might never bring a server up to date: it may be outside the
    /// cluster, or have a request that only an entry of a later term can commit.
    fn may_stay_behind(&self, state: &State) -> bool {
        let is_member = self.changes == Changes::Off && self.may_campaign(state);
        let pending = state.log.range(state.commit_index, state.log.last_index());
        let mut old = pending.take_while(|entry| entry.term < state.current_term);
        state.leader.is_none() && !is_member
            || old.any(|it| matches!(it.command, Command::Client(_)))
    }
}

pub(super) fn on_read_index_reply(
    state: &mut State,
    request: Rc<Request<KeyValueOp>>,
    read_index: Index,
    cx: &mut Cx<'_, Raft>,
) {
    state.extras.deferred.push((read_index, request));
    answer_deferred_reads(state, cx);
}

/// Answers the reads whose read index the server has applied.
pub(super) fn answer_deferred_reads(state: &mut State, cx: &mut Cx<'_, Raft>) {
    while state.extras.deferred.first().is_some_and(|(index, _)| *index <= state.last_applied) {
        let (_, request) = state.extras.deferred.remove(0);
        answer_read(state, &request, Note::FollowerRead, cx);
    }
}
