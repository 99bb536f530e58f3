//! Broadcast: the leader proposes transactions, followers store them in order, and
//! all deliver what a majority has stored.

use std::rc::Rc;

use super::history::{History, Transaction, Zxid};
use super::info::Note;
use super::state::{Leader, Link, Phase, Role, State, Step};
use super::{Msg, Zab};
use interleave_blocks::pacing::{FEW, is_jammed};
use interleave_blocks::quorum::bit;
use interleave_blocks::sessions::redirect;
use interleave_model::spec::KeyValueOp;
use interleave_model::types::NodeId;
use interleave_sim::protocol::{Cx, Request};

impl Leader {
    /// Records how far a follower has got. Returns false for a message of another epoch.
    pub(super) fn acknowledge(&mut self, from: NodeId, stored: Zxid) -> bool {
        let is_current = self.epoch == Some(stored.epoch);
        let Some(link) = self.links.get_mut(&from).filter(|_| is_current) else { return false };
        link.has_advanced |= link.stored < Some(stored.counter);
        link.stored = link.stored.max(Some(stored.counter));
        link.has_answered = true;
        self.heard |= bit(from);
        true
    }
}

/// The leader's steps.
impl Zab {
    /// Executes a request after all earlier proposals, and proposes the result.
    pub(super) fn take_request(
        &self,
        state: &mut State,
        request: Request<KeyValueOp>,
        cx: &mut Cx<'_, Zab>,
    ) {
        let (client, number) = (request.client, request.number);
        let other = state.leader().filter(|&leader| leader != state.me);
        let leader = match &mut state.role {
            Role::Leading(leader) if leader.phase == Phase::Broadcast => leader,
            _ => return redirect(client, number, other, cx),
        };
        if !leader.requests.admit(&state.machine, (client, number), true, cx) {
            return;
        }

        let last = state.history.end_of(state.current_epoch);
        let zxid = Zxid { counter: last.counter + 1, ..last };
        let transaction =
            Rc::new(Transaction::execute(zxid, request, Rc::make_mut(&mut leader.store)));
        cx.report(Note::RequestProposed, || {
            [zxid.into(), client.into(), transaction.short().into()]
        });
        for &follower in leader.links.keys() {
            cx.send(follower, Msg::Propose(transaction.clone()));
        }
        state.history.0.push(transaction);
        self.commit(state, cx);
    }

    pub(super) fn on_ack(
        &self,
        state: &mut State,
        from: NodeId,
        (stored, is_behind): (Zxid, bool),
        cx: &mut Cx<'_, Zab>,
    ) {
        if let Role::Leading(leader) = &mut state.role
            && leader.acknowledge(from, stored)
        {
            // A follower that is far behind has stored a piece, and gets the next one.
            if let Some(link) = leader.links.get_mut(&from)
                && link.piece.take_if(|(sent, _)| stored >= *sent).is_some()
                && is_behind
            {
                link.pieces.confirm(cx.monotonic());
                repeat_proposals((from, link), &state.history, stored, cx);
            }
            self.commit(state, cx);
        }
    }

    /// Commits the proposals that a majority has stored.
    pub(super) fn commit(&self, state: &mut State, cx: &mut Cx<'_, Zab>) {
        let Role::Leading(leader) = &mut state.role else { return };
        let (last, before) = (state.history.end_of(state.current_epoch), leader.committed);
        while leader.committed < last.counter
            && self.is_quorum(leader.holders(state.me, leader.committed + 1))
        {
            leader.committed += 1;
        }
        if leader.committed == before {
            return;
        }
        let committed = Zxid { counter: leader.committed, ..last };
        cx.report(Note::Committed, || [committed.into()]);
        for &follower in leader.links.keys() {
            cx.send(follower, Msg::Commit { committed });
        }
        self.deliver(state, committed, cx);
    }

    /// Pings the followers. One that answers, but lacks proposals that are older than a heartbeat,
    /// gets them again. If there are many and it advances, they are in a queue, and not lost.
    pub(super) fn send_heartbeats(&self, state: &mut State, cx: &mut Cx<'_, Zab>) {
        let Role::Leading(leader) = &mut state.role else { return };
        let last = state.history.end_of(state.current_epoch);
        let overdue = std::mem::replace(&mut leader.overdue, last.counter);
        for (&follower, link) in &mut leader.links {
            let Some(counter) = link.stored else { continue };
            let is_queued = std::mem::take(&mut link.has_advanced) && last.counter > counter + FEW
                || cx.is_congested(follower);
            if std::mem::take(&mut link.has_answered) && counter < overdue && !is_queued {
                let stored = Zxid { counter, ..last };
                repeat_proposals((follower, link), &state.history, stored, cx);
            }
            if !is_jammed(follower, cx) {
                let committed = Zxid { counter: leader.committed, ..last };
                cx.send(follower, Msg::Ping { committed });
            }
        }
        self.reset_heartbeat(cx);
    }
}

/// Sends a follower the next proposals after those that it has stored, unless many of them are on their way.
fn repeat_proposals(
    (follower, link): (NodeId, &mut Link),
    history: &History,
    stored: Zxid,
    cx: &mut Cx<'_, Zab>,
) {
    let size = link.pieces.size();
    let end = Zxid { counter: history.last().counter.min(stored.counter + size), ..stored };
    if end.counter <= stored.counter + FEW || link.takes_piece(stored, end) {
        cx.report(Note::ProposalRepeated, || [follower.into()]);
        for transaction in history.after(stored).take(size as usize) {
            cx.send(follower, Msg::Propose(transaction.clone()));
        }
    }
}

/// The follower's steps.
impl Zab {
    pub(super) fn on_propose(
        &self,
        state: &mut State,
        from: NodeId,
        transaction: Rc<Transaction>,
        cx: &mut Cx<'_, Zab>,
    ) {
        let Role::Following(follower) = &mut state.role else { return };
        let zxid = transaction.zxid;
        let has_epoch = !matches!(follower.step, Step::Connected);
        if from != follower.leader || !has_epoch || zxid.epoch != state.accepted_epoch {
            return;
        }
        follower.early.insert(zxid.counter, transaction);
        if zxid.counter > state.history.end_of(zxid.epoch).counter + 1 {
            cx.report(Note::ProposalHeld, || [zxid.into()]);
        }
        if matches!(follower.step, Step::Active) {
            self.reset_timeout(cx);
            self.accept_in_order(state, cx);
        }
    }

    /// Stores and acknowledges the proposals that continue the history without a gap.
    pub(super) fn accept_in_order(&self, state: &mut State, cx: &mut Cx<'_, Zab>) {
        let Role::Following(follower) = &mut state.role else { return };
        let before = state.history.end_of(state.accepted_epoch);
        let mut stored = before;
        follower.early.retain(|&counter, _| counter > before.counter);
        while let Some(next) = follower.early.remove(&(stored.counter + 1)) {
            stored = next.zxid;
            state.history.0.push(next);
        }
        if stored > before {
            cx.report(Note::Accepted, || [stored.into()]);
            let is_behind = follower.committed.counter > stored.counter + FEW;
            cx.send(follower.leader, Msg::Ack { stored, is_behind });
            let committed = follower.committed;
            self.deliver(state, committed, cx);
        }
    }

    /// Delivers the committed transactions that the follower has.
    pub(super) fn on_commit(
        &self,
        state: &mut State,
        from: NodeId,
        committed: Zxid,
        cx: &mut Cx<'_, Zab>,
    ) {
        let is_current = is_active_with(state, from, committed.epoch);
        if let Role::Following(follower) = &mut state.role
            && is_current
        {
            follower.committed = follower.committed.max(committed);
            self.reset_timeout(cx);
            self.deliver(state, committed, cx);
        }
    }

    pub(super) fn on_ping(
        &self,
        state: &mut State,
        from: NodeId,
        committed: Zxid,
        cx: &mut Cx<'_, Zab>,
    ) {
        if is_active_with(state, from, committed.epoch) {
            cx.send(from, Msg::Pong { stored: state.history.end_of(committed.epoch) });
            self.on_commit(state, from, committed, cx);
        }
    }

    /// Applies the history up to a zxid. A leader answers the clients that wait.
    pub(super) fn deliver(&self, state: &mut State, committed: Zxid, cx: &mut Cx<'_, Zab>) {
        let mut last = None;
        for transaction in state.history.0.range(state.delivered, u64::MAX) {
            if transaction.zxid > committed {
                break;
            }
            transaction.apply(Rc::make_mut(&mut state.machine));
            state.delivered += 1;
            last = Some(transaction.zxid);
            if let Role::Leading(leader) = &mut state.role {
                let Request { client, number, .. } = transaction.request;
                leader.requests.applied(&state.machine, (client, number), cx);
            }
        }
        if let Some(last) = last {
            cx.report(Note::Delivered, || [last.into()]);
        }
    }
}

/// Returns true if the server takes part in the broadcast of that leader and epoch.
fn is_active_with(state: &State, leader: NodeId, epoch: u64) -> bool {
    state.phase() == Some(Phase::Broadcast)
        && state.leader() == Some(leader)
        && state.accepted_epoch == epoch
}
