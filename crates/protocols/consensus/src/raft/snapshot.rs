//! Log compaction (§7): snapshots, and InstallSnapshot (Figure 13).

use std::ops::Range;
use std::rc::Rc;

use super::follower_reads::answer_deferred_reads;
use super::log::{Index, Snapshot, Term};
use super::notes::Note;
use super::state::State;
use super::{Msg, Raft, Timer};
use interleave_blocks::pacing::{FEW, PIECE};
use interleave_model::types::{MILLISECOND, NodeId, Time};
use interleave_sim::protocol::Cx;

/// A server writes its snapshot in the background, so much later than it applies the entry.
const WRITING_TIME: Time = MILLISECOND;

/// For so many heartbeats without an answer, a leader keeps its log for a follower that catches up.
pub(super) const GRACE: u8 = 20;

impl Raft {
    /// Starts a snapshot if applying the entries after `before` has made one due.
    pub(super) fn plan_snapshot(&self, state: &State, before: Index, cx: &mut Cx<'_, Raft>) {
        let due = state.log.snapshot_index() + self.snapshot_every;
        if self.snapshot_every > 0 && before < due && due <= state.last_applied {
            cx.set_timer(Timer::Snapshot, WRITING_TIME, WRITING_TIME);
        }
    }

    /// Takes the snapshot that is due, unless a follower catches up from the last one. It would then need
    /// the new one too, and might never reach the log.
    pub(super) fn on_snapshot_timeout(&self, state: &mut State, cx: &mut Cx<'_, Raft>) {
        if state.is_leader() && state.peers.iter().any(|peer| peer.grace > 0) {
            return cx.set_timer(Timer::Snapshot, self.heartbeat_us, self.heartbeat_us);
        }
        // A command or the leader's snapshot may have left nothing to do.
        let _ = self.take_snapshot(state, cx);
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

    /// Leaders: sends a chunk of the snapshot to a follower that needs entries which it has replaced.
    /// The next chunk waits for the answer.
    pub(super) fn send_snapshot(
        &self,
        state: &mut State,
        to: NodeId,
        offset: u64,
        cx: &mut Cx<'_, Raft>,
    ) {
        let rows = state.log.snapshot().map_or(0, |snapshot| rows(snapshot));
        let end = offset + PIECE.min(self.fitting(to, cx));
        send_chunk(state, to, offset.min(rows)..end.min(rows), cx);
    }

    /// A heartbeat repeats a small snapshot. For a large one it sends an empty chunk, whose answer shows
    /// whether the last chunk has arrived.
    pub(super) fn repeat_snapshot(&self, state: &mut State, to: NodeId, cx: &mut Cx<'_, Raft>) {
        let (sent, few) = (state.peers[to.index()].sent_rows, FEW.min(self.fitting(to, cx)));
        match state.log.snapshot().is_some_and(|snapshot| rows(snapshot) > few) {
            true => send_chunk(state, to, sent..sent, cx),
            false => self.send_snapshot(state, to, 0, cx),
        }
    }

    /// InstallSnapshot RPC, receiver implementation.
    pub(super) fn on_install_snapshot(
        &self,
        state: &mut State,
        from: NodeId,
        term: Term,
        (snapshot, chunk): (Rc<Snapshot>, Range<u64>),
        cx: &mut Cx<'_, Raft>,
    ) {
        let (mut match_index, mut partial) = (0, None);
        if self.accept_leader(state, from, term, cx) {
            match_index = snapshot.last_index;
        }
        // A late snapshot must not take the state machine back.
        if match_index > state.commit_index {
            let before = if state.received.0 == match_index { state.received.1 } else { 0 };
            let received = if chunk.start <= before { before.max(chunk.end) } else { before };
            if received < rows(&snapshot) {
                state.received = (match_index, received);
                (match_index, partial) = (0, Some((chunk.end, received)));
            } else {
                state.log.compact(snapshot);
                state.load_snapshot();
                cx.report(Note::SnapshotInstalled, || [from.into(), match_index.into()]);
                answer_deferred_reads(state, cx);
            }
        }
        cx.send(from, Msg::InstallSnapshotReply { term: state.current_term, match_index, partial });
    }

    /// InstallSnapshot RPC, results.
    pub(super) fn on_install_snapshot_reply(
        &self,
        state: &mut State,
        from: NodeId,
        term: Term,
        (match_index, partial): (Index, Option<(u64, u64)>),
        cx: &mut Cx<'_, Raft>,
    ) {
        if !self.awaits_reply(state, from, term, cx) {
            return;
        }
        self.count_answer(state, from);
        let peer = &mut state.peers[from.index()];
        // If the answer to each repetition led to the next snapshot, every heartbeat would add
        // an endless exchange with a follower that is slower than the leader's compaction.
        if match_index > peer.match_index {
            peer.sent_rows = 0;
            self.on_append_success(state, from, match_index, cx);
        } else if let Some((answered, received)) = partial
            && answered == peer.sent_rows
            && peer.next_index <= state.log.snapshot_index()
        {
            peer.grace = GRACE;
            self.send_snapshot(state, from, received, cx);
        }
    }
}

fn rows(snapshot: &Snapshot) -> u64 {
    snapshot.machine.items() as u64
}

fn send_chunk(state: &mut State, to: NodeId, chunk: Range<u64>, cx: &mut Cx<'_, Raft>) {
    let Some(snapshot) = state.log.snapshot().cloned() else { return };
    let peer = &mut state.peers[to.index()];
    (peer.probing, peer.sent_rows) = (true, chunk.end);
    cx.send(to, Msg::InstallSnapshot { term: state.current_term, snapshot, chunk });
}
