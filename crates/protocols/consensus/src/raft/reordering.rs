//! Under a load, a follower puts the leader's messages back in order, as TCP does for real servers.
//!
//! A leader sends each entry without waiting for the last answer, so the slightest jitter lets entries
//! overtake each other. If the follower refused them, the leader would spend its time on probes. Without
//! a load it does refuse them, as in Figure 2.

use super::log::{Command, Entry};
use super::state::{Held, State};
use super::{AppendEntries, Raft};
use interleave_model::types::NodeId;
use interleave_sim::protocol::Cx;

impl Raft {
    /// Handles an AppendEntries unless it is early, and then those that have waited for it.
    pub(super) fn take_in_order(
        &self,
        state: &mut State,
        from: NodeId,
        request: AppendEntries,
        cx: &mut Cx<'_, Raft>,
    ) {
        if request.prev_log_index > state.log.last_index() && self.may_hold(state, &request, cx) {
            self.accept_leader(state, from, request.term, cx);
            let since = cx.monotonic();
            let held =
                state.held.get_or_insert_with(|| Box::new(Held { since, requests: Vec::new() }));
            let place =
                held.requests.partition_point(|it| it.prev_log_index > request.prev_log_index);
            return held.requests.insert(place, request);
        }
        self.on_append_entries(state, from, request, cx);

        let Some(mut held) = state.held.take() else { return };
        while let Some(next) =
            held.requests.pop_if(|it| it.prev_log_index <= state.log.last_index())
        {
            held.since = cx.monotonic();
            self.on_append_entries(state, next.leader_id, next, cx);
        }
        state.held = (!held.requests.is_empty()).then_some(held);
    }

    /// After a heartbeat, the missing entries count as lost. Then the follower drops what it holds, and
    /// refuses the request.
    fn may_hold(&self, state: &mut State, request: &AppendEntries, cx: &mut Cx<'_, Raft>) -> bool {
        let names = cx.names();
        let is_load = |entry: &Entry| matches!(&entry.command, Command::Client(it) if names.is_user(it.client));
        let carried = request.entries.as_ref().and_then(|entries| entries.last());
        let is_awaited =
            request.term == state.current_term && state.leader == Some(request.leader_id);
        is_awaited
            && carried.or(state.log.entries().last()).is_some_and(is_load)
            && state.held.take_if(|held| held.since + self.heartbeat_us <= cx.monotonic()).is_none()
    }
}
