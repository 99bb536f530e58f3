//! Replicates the log from the primary to the replicas.

use std::rc::Rc;

use super::info::Note;
use super::log::{BATCH, Entry, Position};
use super::state::{Batch, Peer, Role, State};
use super::{Msg, PrimaryReplica, Ship, Timer};
use interleave_blocks::pacing::{self, FEW};
use interleave_blocks::quorum::replicated_index;
use interleave_blocks::sessions::Command;
use interleave_model::types::NodeId;
use interleave_sim::protocol::Cx;

impl PrimaryReplica {
    /// Starts the epoch of a new primary with a no-op.
    pub(super) fn lead(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        self.reset_replicas(state);
        state.log.push(Entry { epoch: state.epoch, command: Command::NoOp });
        self.acknowledge(state, cx);
        self.ship_to_all(state, cx);
    }

    /// Resets the state of the replicas, which a new or restarted primary does not know.
    pub(super) fn reset_replicas(&self, state: &mut State) {
        let peer = Peer { confirmed: 0, sent: state.log.len(), batch: None };
        state.primary = Some(state.me);
        state.peers = vec![peer; self.servers as usize];
        self.recover_open_writes(state);
    }

    /// Sends every replica the entries that it has not been sent, or a heartbeat.
    pub(super) fn ship_to_all(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        for to in cx.others() {
            self.ship(state, to, cx);
        }
        cx.set_timer(Timer::Heartbeat, self.heartbeat_us, self.heartbeat_us);
    }

    /// A replica that waits for a batch gets only heartbeats. If it refuses one, the batch is lost.
    fn ship(&self, state: &mut State, to: NodeId, cx: &mut Cx<'_, Self>) {
        let peer = &mut state.peers[to.index()];
        let after = peer.sent.min(state.log.len());
        match &mut peer.batch {
            None => {
                let entries = state.log.range(after, after + self.batch(to, cx)).cloned().collect();
                Self::ship_entries(state, to, after, entries, cx);
            }
            Some(batch) if batch.heartbeat_at <= cx.monotonic() => {
                batch.heartbeat_at = cx.monotonic() + self.heartbeat_us;
                Self::ship_entries(state, to, after, [].into(), cx);
            }
            Some(_) => {}
        }
    }

    /// Sends a replica the entries that it lacks, or the next batch of many. A batch grows by the writes
    /// since the last one, so the replica gains on the primary at any rate.
    fn catch_up(&self, state: &mut State, to: NodeId, cx: &mut Cx<'_, Self>) {
        let (peer, log) = (&mut state.peers[to.index()], state.log.len());
        let (after, last) = (peer.sent, peer.batch.take());
        if log <= after + FEW.min(self.batch(to, cx)) {
            return self.ship(state, to, cx);
        }
        let upto = after + self.batch(to, cx) + last.map_or(0, |batch| log - batch.log);
        // After the last of several batches, new writes follow at once again.
        if upto < log || last.is_none() {
            peer.batch = Some(Batch { log, heartbeat_at: cx.monotonic() + self.heartbeat_us });
        }
        Self::ship_entries(state, to, after, state.log.range(after, upto).cloned().collect(), cx);
    }

    /// The most entries that a server can receive between two heartbeats without losing patience.
    pub(super) fn fitting(&self, to: NodeId, cx: &Cx<'_, Self>) -> u64 {
        pacing::fitting(to, self.patience.0.saturating_sub(self.heartbeat_us), cx)
    }

    pub(super) fn batch(&self, to: NodeId, cx: &Cx<'_, Self>) -> u64 {
        BATCH.min(self.fitting(to, cx))
    }

    fn ship_entries(
        state: &mut State,
        to: NodeId,
        after: u64,
        entries: Rc<[Entry]>,
        cx: &mut Cx<'_, Self>,
    ) {
        state.peers[to.index()].sent = after + entries.len() as u64;
        let after = (after, state.log.epoch(after).unwrap_or(0));
        cx.send(to, Msg::Ship(Ship { epoch: state.epoch, after, entries, applied: state.applied }));
    }

    /// Stores entries from the primary, if the previous entry matches.
    pub(super) fn on_ship(
        &self,
        state: &mut State,
        from: NodeId,
        ship: Ship,
        cx: &mut Cx<'_, Self>,
    ) {
        let Ship { epoch, after: (after, after_epoch), entries, applied } = ship;
        if epoch < state.epoch && !(self.no_fencing && state.role == Role::Replica) {
            cx.report(Note::OldPrimaryRefused, || [from.into(), epoch.into(), state.epoch.into()]);
            return cx.send(from, Msg::Outdated { epoch: state.epoch });
        }
        if state.is_primary() && epoch == state.epoch {
            return;
        }
        if epoch > state.epoch || state.role == Role::Candidate {
            self.follow(state, epoch, cx);
        }
        state.primary = Some(from);
        self.be_patient(state, cx);
        let upto = after + entries.len() as u64;
        if self.applied_out_of_order && after > state.log.len() && !entries.is_empty() {
            entries.iter().for_each(|entry| state.log.push(entry.clone()));
            self.apply(state, applied, cx);
            return cx.send(from, Msg::Confirm { epoch, upto });
        }
        if state.log.epoch(after) != Some(after_epoch) {
            cx.report(Note::EarlierWritesMissing, || [after.into()]);
            return cx.send(from, Msg::Diverged { epoch, after, ends: state.log.ends() });
        }
        let known = (after + 1..).zip(entries.iter());
        let known = known.take_while(|(number, it)| state.log.epoch(*number) == Some(it.epoch));
        let known = known.count() as u64;
        if after + known < upto {
            self.discard(state, after + known, cx);
            entries[known as usize..].iter().for_each(|entry| state.log.push(entry.clone()));
            cx.report(Note::WritesCopied, || [upto.into()]);
        }
        // In a pair that waits for confirmations, every server has these entries, and the client's
        // answer depends on nothing else. A replica that takes over alone must show them.
        let applied = if self.is_pair() && self.copies > 0 { upto } else { applied.min(upto) };
        self.apply(state, applied, cx);
        cx.send(from, Msg::Confirm { epoch, upto });
    }

    /// Removes the end of a log, and undoes the entries there that were applied.
    pub(super) fn discard(&self, state: &mut State, keep: u64, cx: &mut Cx<'_, Self>) {
        let last = state.log.len();
        if last <= keep {
            return;
        }
        cx.report(Note::WritesDiscarded, || [(keep + 1).into(), last.into()]);
        state.log.keep(keep);
        if state.applied > keep {
            state.applied = 0;
            state.machine = Rc::default();
            self.apply(state, keep, cx);
        }
    }

    pub(super) fn on_confirm(
        &self,
        state: &mut State,
        from: NodeId,
        epoch: u64,
        upto: u64,
        cx: &mut Cx<'_, Self>,
    ) {
        if !state.is_primary() || epoch != state.epoch {
            return;
        }
        let peer = &mut state.peers[from.index()];
        let advances = upto > peer.confirmed;
        peer.confirmed = peer.confirmed.max(upto);
        peer.sent = peer.sent.max(upto);
        let is_next = match peer.batch {
            Some(_) => upto == peer.sent,
            None => advances && peer.sent < state.log.len(),
        };
        self.acknowledge(state, cx);
        if is_next {
            self.catch_up(state, from, cx);
        }
    }

    /// A replica lacks the previous entry of a message: the primary continues from where the logs
    /// agree.
    pub(super) fn on_diverged(
        &self,
        state: &mut State,
        from: NodeId,
        epoch: u64,
        (after, ends): (u64, &[Position]),
        cx: &mut Cx<'_, Self>,
    ) {
        if !state.is_primary() || epoch != state.epoch {
            return;
        }
        let peer = &mut state.peers[from.index()];
        // The refusals of messages before the batch say nothing about it.
        if peer.batch.is_some() && after != peer.sent {
            return;
        }
        let common = state.log.common(ends);
        cx.report(Note::WentBack, || [from.into(), common.into()]);
        (peer.sent, peer.batch) = (common, None);
        self.catch_up(state, from, cx);
    }

    /// Applies the entries that enough replicas have confirmed, and answers their clients. Entries
    /// of earlier epochs must wait for the first one of this epoch: until then, a server with other
    /// entries could still become primary.
    pub(super) fn acknowledge(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        let others = (0..self.servers).filter(|node| *node != state.me.0);
        let confirmed = others.map(|node| state.peers[node as usize].confirmed);
        let upto = match self.copies {
            0 => state.log.len(),
            copies => replicated_index(confirmed, copies),
        };
        if upto > state.applied && state.log.epoch(upto) == Some(state.epoch) {
            cx.report(Note::Acknowledged, || [upto.into(), self.copies.into()]);
            self.apply(state, upto, cx);
        }
    }
}
