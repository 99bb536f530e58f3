//! Lost messages: each replica says regularly how far it is, and the others repeat what it lacks.

use super::info::Note;
use super::state::{Executed, Replica};
use super::{Msg, Pbft, Timer};
use interleave_blocks::pacing::{FEW, PIECE};
use interleave_blocks::quorum::replicated_index;
use interleave_blocks::sessions::Command;
use interleave_model::types::NodeId;
use interleave_sim::protocol::Cx;

/// Every so many sequence numbers there is a checkpoint.
const CHECKPOINT: u64 = 8;

impl Pbft {
    pub(super) fn send_status(&self, replica: &mut Replica, cx: &mut Cx<'_, Pbft>) {
        replica.reported = [replica.reported[1], replica.log.len()];
        self.multicast(replica, &status(replica, replica.pace() == 0), cx);
        self.accuse(replica, cx);
        cx.set_timer(Timer::Status, self.status_us, self.status_us);
    }

    /// `stage` is the sender's view, and whether it is active in it.
    pub(super) fn on_status(
        &self,
        replica: &mut Replica,
        from: NodeId,
        stage: (u64, bool),
        (executed, is_stuck): (u64, bool),
        cx: &mut Cx<'_, Pbft>,
    ) {
        self.note_checkpoint(replica, from, executed);
        if cx.is_congested(from) {
            return;
        }
        let replica = &*replica;
        let mut send = |msg| self.send(replica, from, msg, cx);
        // Under a backlog, a replica that advances has its next messages in a queue, and has not lost them.
        let is_queued = !is_stuck && replica.pending.len() as u64 > FEW;
        if executed + if is_queued { 2 * PIECE } else { 0 } < replica.log.len() {
            send(Msg::Committed(replica.executed(executed, PIECE)));
        }

        let own = (replica.view, true);
        if !replica.is_active {
            if let Some(change) = replica.changes.get(&replica.me) {
                send(Msg::ViewChange(change.clone()));
            }
        } else if stage == own && !is_queued {
            let is_primary = self.primary(replica.view) == replica.me;
            let wanted = executed + 1..=executed + if is_stuck { PIECE } else { FEW };
            for (proposal, slot) in
                replica.accepted().filter(|(it, _)| wanted.contains(&it.sequence))
            {
                let first = if is_primary { Msg::PrePrepare } else { Msg::Prepare };
                send(first(proposal.clone()));
                if slot.prepared.as_ref() == Some(proposal) && !self.flaws.commit_skipped {
                    send(Msg::Commit(proposal.clone()));
                }
            }
        } else if let Some(new_view) = replica.new_view.clone().filter(|_| stage < own) {
            send(Msg::NewView(new_view));
        }
    }

    /// A checkpoint is stable once a quorum has reached it, and so f + 1 honest replicas (§4.3).
    fn note_checkpoint(&self, replica: &mut Replica, from: NodeId, executed: u64) {
        if executed < CHECKPOINT {
            return;
        }
        replica.checkpoints.insert(from, executed / CHECKPOINT * CHECKPOINT);
        let own = replica.log.len() / CHECKPOINT * CHECKPOINT;
        let reached = self.all_replicas().map(|node| match replica.checkpoints.get(&node) {
            _ if node == replica.me => own,
            checkpoint => checkpoint.copied().unwrap_or(0),
        });
        replica.stable = replicated_index(reached, self.quorum()).min(own).max(replica.stable);
    }

    /// Takes a piece of another replica's log. If there may be more, asks that replica for it.
    pub(super) fn on_committed(
        &self,
        replica: &mut Replica,
        from: NodeId,
        executed: &Executed,
        cx: &mut Cx<'_, Pbft>,
    ) {
        let is_news = executed.end() > replica.log.len();
        self.catch_up(replica, executed, cx);
        if is_news && executed.commands.len() as u64 == PIECE {
            self.send(replica, from, status(replica, false), cx);
        }
    }

    /// Executes the requests of another replica's log. Their certificates prove that they are
    /// committed, so one sender is enough, and the view does not matter. After a gap, they wait.
    pub(super) fn catch_up(
        &self,
        replica: &mut Replica,
        executed: &Executed,
        cx: &mut Cx<'_, Pbft>,
    ) {
        let Some(known) = replica.log.len().checked_sub(executed.after) else {
            for (command, sequence) in executed.commands.iter().zip(executed.after + 1..) {
                replica.slots.entry(sequence).or_default().committed = Some(command.clone());
            }
            return;
        };
        if replica.log.len() >= executed.end() {
            return;
        }
        cx.report(Note::CaughtUp, || [executed.end().into()]);
        for command in &executed.commands[known as usize..] {
            // The proxy may still need its reply to a request that it was about to execute.
            let is_awaited = matches!(command, Command::Client(it) if replica.pending.contains(it));
            if let Some(request) = self.execute(replica, command.clone(), cx).filter(|_| is_awaited)
            {
                self.answer(replica, &request, cx);
            }
        }
        self.execute_committed(replica, cx);
    }
}

fn status(replica: &Replica, is_stuck: bool) -> Msg {
    let Replica { view, is_active, .. } = *replica;
    Msg::Status { view, is_active, executed: replica.log.len(), is_stuck }
}
