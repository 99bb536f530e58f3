//! Log compaction (§7): snapshots, and InstallSnapshot (Figure 13).

use std::rc::Rc;

use super::log::{Index, Snapshot, Term};
use super::notes::Note;
use super::state::State;
use super::{Msg, Raft, Timer};
use interleave_model::types::{MILLISECOND, NodeId, Time};
use interleave_sim::protocol::Cx;

/// A server writes its snapshot in the background, so much later than it applies the entry.
const WRITING_TIME: Time = MILLISECOND;

impl Raft {
    /// Starts a snapshot if applying the entries after `before` has made one due.
    pub(super) fn plan_snapshot(&self, state: &State, before: Index, cx: &mut Cx<'_, Raft>) {
        let due = state.log.snapshot_index() + self.snapshot_every;
        if self.snapshot_every > 0 && before < due && due <= state.last_applied {
            cx.set_timer(Timer::Snapshot, WRITING_TIME, WRITING_TIME);
        }
    }

    /// Replaces the applied entries by the state that they have produced.
    pub(super) fn take_snapshot(
        &self,
        state: &mut State,
        cx: &mut Cx<'_, Raft>,
    ) -> Result<(), &'static str> {
        let last_index = state.last_applied;
        let entry = state.log.get(last_index).ok_or("its log has no applied entry")?;
        let mut machine = state.machine.clone();
        if self.flaws.snapshot_without_sessions {
            Rc::make_mut(&mut machine).sessions.clear();
        }
        let configuration = state.log.configuration_at(last_index);
        let snapshot = Snapshot { last_index, last_term: entry.term, configuration, machine };
        state.log.compact(Rc::new(snapshot));
        cx.report(Note::SnapshotTaken, || [last_index.into()]);
        Ok(())
    }

    /// Leaders: sends the snapshot to a follower that needs entries which it has replaced. Until the
    /// follower answers, each heartbeat repeats it.
    pub(super) fn send_snapshot(&self, state: &mut State, to: NodeId, cx: &mut Cx<'_, Raft>) {
        let Some(snapshot) = state.log.snapshot().cloned() else { return };
        state.peers[to.index()].probing = true;
        cx.send(to, Msg::InstallSnapshot { term: state.current_term, snapshot });
    }

    /// InstallSnapshot RPC, receiver implementation.
    pub(super) fn on_install_snapshot(
        &self,
        state: &mut State,
        from: NodeId,
        term: Term,
        snapshot: Rc<Snapshot>,
        cx: &mut Cx<'_, Raft>,
    ) {
        let mut match_index = 0;
        if self.accept_leader(state, from, term, cx) {
            match_index = snapshot.last_index;
            // A late snapshot must not take the state machine back.
            if match_index > state.commit_index {
                state.log.compact(snapshot);
                state.load_snapshot();
                cx.report(Note::SnapshotInstalled, || [from.into(), match_index.into()]);
            }
        }
        cx.send(from, Msg::InstallSnapshotReply { term: state.current_term, match_index });
    }

    /// InstallSnapshot RPC, results.
    pub(super) fn on_install_snapshot_reply(
        &self,
        state: &mut State,
        from: NodeId,
        term: Term,
        match_index: Index,
        cx: &mut Cx<'_, Raft>,
    ) {
        if self.awaits_reply(state, from, term, cx) {
            self.count_answer(state, from);
            // If the answer to each repetition led to the next snapshot, every heartbeat would add
            // an endless exchange with a follower that is slower than the leader's compaction.
            if match_index > state.peers[from.index()].match_index {
                self.on_append_success(state, from, match_index, cx);
            }
        }
    }
}
