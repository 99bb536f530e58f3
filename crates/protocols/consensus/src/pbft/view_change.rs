//! View changes (§4.4): backups replace a primary that does not get their requests executed.

use std::rc::Rc;

use super::info::Note;
use super::state::{NewView, Proposal, Replica, ViewChange};
use super::{Msg, Pbft, Timer, lies};
use interleave_blocks::pacing::FEW;
use interleave_blocks::sessions::Command;
use interleave_model::types::NodeId;
use interleave_sim::protocol::Cx;

/// How often the timeout doubles while views fail.
pub(super) const DOUBLINGS_MAX: u32 = 3;
/// How many more timeouts a busy primary gets.
const REPRIEVES_MAX: u32 = 7;

impl Pbft {
    /// Starts the view timer if a backup waits for a request, or if a quorum waits for a view
    /// (§4.5.2). A replica that has left its view alone does not run further ahead.
    pub(super) fn watch(&self, replica: &mut Replica, cx: &mut Cx<'_, Pbft>) {
        let waits = match replica.is_active {
            true => !replica.pending.is_empty() && self.primary(replica.view) != replica.me,
            false => {
                let arrived = replica.changes.values().filter(|it| it.view >= replica.view);
                arrived.count() >= self.quorum() as usize
            }
        };
        if waits && !std::mem::replace(&mut replica.is_timing, true) {
            let timeout = self.timeout_us << replica.timeouts.saturating_sub(1).min(DOUBLINGS_MAX);
            cx.set_timer(Timer::View, timeout, timeout);
            *replica.timed_from = replica.log.len();
        }
    }

    pub(super) fn stop_timer(&self, replica: &mut Replica, cx: &mut Cx<'_, Pbft>) {
        replica.is_timing = false;
        cx.cancel_timer(Timer::View);
    }

    pub(super) fn on_view_timeout(&self, replica: &mut Replica, cx: &mut Cx<'_, Pbft>) {
        if self.reprieve(replica, cx) {
            return self.watch(replica, cx);
        }
        let view = replica.view + 1;
        replica.timeouts = replica.timeouts.saturating_add(1);
        cx.report(Note::PrimarySuspected, || [self.primary(view - 1).into(), view.into()]);
        self.ask_for_view(replica, view, cx);
        self.watch(replica, cx);
    }

    /// Reminds a primary that works off a backlog of the oldest request, and returns true. Replacing it
    /// would only add to the backlog. One that starves a client is replaced all the same, but later.
    fn reprieve(&self, replica: &mut Replica, cx: &mut Cx<'_, Pbft>) -> bool {
        let executed = replica.log.len() - *replica.timed_from;
        let has_backlog = executed + replica.pending.len() as u64 > FEW + 1;
        // If its own votes are still queued, the delay is not the primary's fault.
        let is_congested = cx.others().any(|to| cx.is_congested(to));
        let is_busy = replica.is_active && (executed > 0 && has_backlog || is_congested);
        let oldest = replica.pending.first().cloned();
        let Some(oldest) = oldest.filter(|_| is_busy && *replica.reprieves < REPRIEVES_MAX) else {
            return false;
        };
        *replica.reprieves += 1;
        replica.is_timing = false;
        self.send(replica, self.primary(replica.view), Msg::Submit(oldest), cx);
        true
    }

    /// Leaves the present view, and tells all replicas what may have been committed in it.
    fn ask_for_view(&self, replica: &mut Replica, view: u64, cx: &mut Cx<'_, Pbft>) {
        (replica.view, replica.is_active) = (view, false);
        self.stop_timer(replica, cx);
        *replica.reprieves = 0;
        let change = replica.view_change(view);
        self.multicast(replica, &Msg::ViewChange(change.clone()), cx);
        replica.changes.insert(replica.me, change);
        self.announce_view(replica, cx);
    }

    pub(super) fn on_view_change(
        &self,
        replica: &mut Replica,
        from: NodeId,
        change: Rc<ViewChange>,
        cx: &mut Cx<'_, Pbft>,
    ) {
        if replica.changes.get(&from).is_none_or(|known| known.view < change.view) {
            replica.changes.insert(from, change);
        }
        // §4.5.2: among f + 1 replicas in later views, one is honest.
        let views = replica.changes.values().map(|change| change.view);
        let later = views.filter(|&view| view > replica.view);
        match later.clone().min().filter(|_| later.count() > self.f() as usize) {
            Some(view) => {
                cx.report(Note::ViewChangeJoined, || [view.into()]);
                self.ask_for_view(replica, view, cx);
            }
            None => self.announce_view(replica, cx),
        }
    }

    /// The new primary begins its view when a quorum has asked for it.
    fn announce_view(&self, replica: &mut Replica, cx: &mut Cx<'_, Pbft>) {
        let view = replica.view;
        if replica.is_active || self.primary(view) != replica.me {
            return;
        }
        let changes = replica.changes.values().filter(|change| change.view == view);
        let changes: Vec<_> = changes.cloned().collect();
        if changes.len() >= self.quorum() as usize {
            cx.report(Note::ViewAnnounced, || [view.into()]);
            let mut kept = self.carried_over(view, &changes);
            lies::forge(replica, &mut kept, cx);
            let new_view = Rc::new(NewView { view, changes, kept });
            self.multicast(replica, &Msg::NewView(new_view.clone()), cx);
            self.enter_view(replica, new_view, cx);
        }
    }

    /// A backup repeats the primary's computation. If the results differ, it ignores the message,
    /// and its timer leads it to the next view.
    pub(super) fn on_new_view(
        &self,
        replica: &mut Replica,
        new_view: Rc<NewView>,
        cx: &mut Cx<'_, Pbft>,
    ) {
        let view = new_view.view;
        if (view, true) <= (replica.view, replica.is_active) {
            return;
        }
        if self.accepts(&new_view) {
            self.enter_view(replica, new_view, cx);
        } else {
            cx.report(Note::NewViewRejected, || [view.into(), self.primary(view).into()]);
        }
    }

    /// Returns true if a new view passes a backup's check.
    pub(super) fn accepts(&self, new_view: &NewView) -> bool {
        self.flaws.new_view_unchecked
            || new_view.kept == self.carried_over(new_view.view, &new_view.changes)
    }

    /// Catches up with the longest log, and prepares again what may be committed.
    fn enter_view(&self, replica: &mut Replica, new_view: Rc<NewView>, cx: &mut Cx<'_, Pbft>) {
        let view = new_view.view;
        let Some(executed) = new_view.executed() else { return };
        (replica.view, replica.is_active) = (view, false);
        self.stop_timer(replica, cx);
        replica.floor = replica.floor.max(executed.end());
        self.catch_up(replica, executed, cx);

        for proposal in &new_view.kept {
            let Some(slot) = replica.slot_for(proposal) else { continue };
            cx.report(Note::RequestCarriedOver, || {
                [proposal.command.short().into(), proposal.sequence.into()]
            });
            // A pre-prepare that has overtaken the new view must not replace its proposal.
            slot.offered.take_if(|early| early.view == view);
            slot.offer(proposal.clone());
        }
        for slot in replica.slots.values_mut() {
            slot.prepares.forget_before(view);
            slot.commits.forget_before(view);
        }

        cx.report(Note::ViewEntered, || [view.into(), self.primary(view).into()]);
        (replica.is_active, replica.new_view) = (true, Some(new_view));
        for sequence in replica.slots.keys().copied().collect::<Vec<_>>() {
            self.advance(replica, sequence, cx);
        }
        self.number_requests(replica, cx);
    }

    /// The paper's O: for each number after the executed ones, up to the last prepared one, the
    /// request that was prepared in the latest view, or else the null request.
    fn carried_over(&self, view: u64, changes: &[Rc<ViewChange>]) -> Vec<Proposal> {
        if self.flaws.prepared_forgotten {
            return Vec::new();
        }
        let executed = changes.iter().map(|change| change.executed.end()).max().unwrap_or(0);
        let prepared = || changes.iter().flat_map(|change| &change.prepared);
        let last = prepared().map(|proposal| proposal.sequence).max().unwrap_or(0);
        let proposal = |sequence| {
            let latest = prepared().filter(|it| it.sequence == sequence).max_by_key(|it| it.view);
            let command = latest.map_or(Command::NoOp, |it| it.command.clone());
            Proposal { view, sequence, command }
        };
        (executed + 1..=last).map(proposal).collect()
    }
}
