//! Lost messages: each replica says regularly how far it is, and the others repeat what it lacks.

use super::info::Note;
use super::state::{Log, Replica};
use super::{Msg, Pbft, Timer};
use interleave_blocks::sessions::Command;
use interleave_model::types::NodeId;
use interleave_sim::protocol::Cx;

impl Pbft {
    pub(super) fn send_status(&self, replica: &Replica, cx: &mut Cx<'_, Pbft>) {
        let Replica { view, is_active, .. } = *replica;
        self.multicast(replica, &Msg::Status { view, is_active, executed: replica.log.len() }, cx);
        self.accuse(replica, cx);
        cx.set_timer(Timer::Status, self.status_us, self.status_us);
    }

    /// `stage` is the sender's view, and whether it is active in it.
    pub(super) fn on_status(
        &self,
        replica: &Replica,
        from: NodeId,
        stage: (u64, bool),
        executed: u64,
        cx: &mut Cx<'_, Pbft>,
    ) {
        let mut send = |msg| self.send(replica, from, msg, cx);
        if executed < replica.log.len() {
            send(Msg::Committed(replica.log.clone()));
        }

        let own = (replica.view, true);
        if !replica.is_active {
            if let Some(change) = replica.changes.get(&replica.me) {
                send(Msg::ViewChange(change.clone()));
            }
        } else if stage == own {
            let is_primary = self.primary(replica.view) == replica.me;
            for (proposal, slot) in replica.accepted().filter(|(it, _)| it.sequence > executed) {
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

    /// Executes the requests of another replica's log. Their certificates prove that they are
    /// committed, so one sender is enough, and the view does not matter.
    pub(super) fn on_committed(&self, replica: &mut Replica, log: &Log, cx: &mut Cx<'_, Pbft>) {
        let first = replica.log.len();
        if first >= log.len() {
            return;
        }
        cx.report(Note::CaughtUp, || [log.len().into()]);
        for command in log.range(first, u64::MAX) {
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
