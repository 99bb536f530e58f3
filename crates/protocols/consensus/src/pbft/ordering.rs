//! The normal case (§4.2): pre-prepare, prepare, commit, and execution in order.

use std::collections::BTreeSet;
use std::rc::Rc;

use super::info::Note;
use super::state::{Proposal, Replica};
use super::{Msg, Pbft};
use interleave_blocks::pacing::FEW;
use interleave_blocks::sessions::{Command, Session};
use interleave_model::spec::KeyValueOp;
use interleave_model::types::NodeId;
use interleave_sim::protocol::{Cx, Request};

impl Pbft {
    /// Answers an executed request again. A new one is for the primary to number.
    pub(super) fn on_submit(
        &self,
        replica: &mut Replica,
        from: NodeId,
        request: Rc<Request<KeyValueOp>>,
        cx: &mut Cx<'_, Pbft>,
    ) {
        if !await_request(replica, &request) {
            return self.answer(replica, &request, cx);
        }
        let primary = self.primary(replica.view);
        if primary == replica.me {
            if replica.is_throttled && from != self.proxy() {
                // A backup's timer runs for this request, so it must not wait in the queue.
                let place = replica.pending.iter().position(|it| *it == request);
                replica.pending[..=place.unwrap_or(0)].rotate_right(1);
            }
            self.number_requests(replica, cx);
        } else if from == self.proxy() && replica.is_active {
            cx.report(Note::RequestForwarded, || [primary.into()]);
            self.send(replica, primary, Msg::Submit(request), cx);
        }
    }

    /// The primary gives each waiting request that has no sequence number the next one. Its window grows
    /// with what it has executed lately, so a backlog waits here, and not on the links.
    pub(super) fn number_requests(&self, replica: &mut Replica, cx: &mut Cx<'_, Pbft>) {
        replica.is_throttled = false;
        if !replica.is_active || self.primary(replica.view) != replica.me {
            return;
        }
        let done = replica.log.len().max(replica.floor);
        let last = replica.accepted().next_back().map_or(0, |(proposal, _)| proposal.sequence);
        let (first, end) = (last.max(done) + 1, done + 2 * FEW + replica.pace() / 2);
        if first > end {
            replica.is_throttled = true;
            return;
        }
        let numbered = replica.accepted().filter_map(|(proposal, _)| match &proposal.command {
            Command::Client(request) => Some((request.client, request.number)),
            Command::NoOp => None,
        });
        let numbered = BTreeSet::from_iter(numbered);
        let mut waiting =
            replica.pending.iter().filter(|it| !numbered.contains(&(it.client, it.number)));
        let next = Vec::from_iter((first..=end).zip(waiting.by_ref().cloned()));
        replica.is_throttled = waiting.next().is_some();
        for (sequence, request) in next {
            let command = Command::Client(request);
            cx.report(Note::RequestNumbered, || [command.short().into(), sequence.into()]);
            let proposal = Proposal { view: replica.view, sequence, command };
            self.multicast(replica, &Msg::PrePrepare(proposal.clone()), cx);
            self.on_pre_prepare(replica, replica.me, proposal, cx);
        }
    }

    pub(super) fn on_pre_prepare(
        &self,
        replica: &mut Replica,
        from: NodeId,
        proposal: Proposal,
        cx: &mut Cx<'_, Pbft>,
    ) {
        let sequence = proposal.sequence;
        if from == self.primary(proposal.view)
            && let Some(slot) = replica.slot_for(&proposal)
        {
            slot.offer(proposal);
            self.advance(replica, sequence, cx);
        }
    }

    pub(super) fn on_prepare(
        &self,
        replica: &mut Replica,
        from: NodeId,
        proposal: &Proposal,
        cx: &mut Cx<'_, Pbft>,
    ) {
        if let Some(slot) = replica.slot_for(proposal) {
            slot.prepares.add(proposal, from);
            self.advance(replica, proposal.sequence, cx);
        }
    }

    pub(super) fn on_commit(
        &self,
        replica: &mut Replica,
        from: NodeId,
        proposal: &Proposal,
        cx: &mut Cx<'_, Pbft>,
    ) {
        if let Some(slot) = replica.slot_for(proposal) {
            slot.commits.add(proposal, from);
            self.advance(replica, proposal.sequence, cx);
        }
    }

    /// Takes every step that the messages about a sequence number allow, in whichever order they
    /// have arrived.
    pub(super) fn advance(&self, replica: &mut Replica, sequence: u64, cx: &mut Cx<'_, Pbft>) {
        let offered = replica.slots.get(&sequence).and_then(|slot| slot.offered.clone());
        if let Some(proposal) = offered.filter(|it| replica.is_active && it.view == replica.view) {
            self.accept(replica, &proposal, cx);
            self.check_prepared(replica, &proposal, cx);
            self.check_committed(replica, &proposal, cx);
        }
    }

    /// Accepts one pre-prepare for a view and sequence number. A backup tells all others.
    fn accept(&self, replica: &mut Replica, proposal: &Proposal, cx: &mut Cx<'_, Pbft>) {
        let me = replica.me;
        let Some(slot) = replica.slot_for(proposal) else { return };
        if slot.accepted_in.replace(proposal.view) == Some(proposal.view) {
            return;
        }
        // The pre-prepare counts as the primary's prepare.
        let primary = self.primary(proposal.view);
        slot.prepares.add(proposal, primary);
        if me != primary {
            slot.prepares.add(proposal, me);
            cx.report(Note::PrePrepared, || {
                [proposal.command.short().into(), proposal.sequence.into()]
            });
            self.multicast(replica, &Msg::Prepare(proposal.clone()), cx);
        }
        if let Command::Client(request) = &proposal.command {
            await_request(replica, request);
            self.answer_falsely(replica, request, cx);
        }
    }

    /// The predicate *prepared*: the pre-prepare and 2f matching prepares of backups.
    fn check_prepared(&self, replica: &mut Replica, proposal: &Proposal, cx: &mut Cx<'_, Pbft>) {
        let me = replica.me;
        let Some(slot) = replica.slot_for(proposal) else { return };
        let count = slot.prepares.of(proposal).count_ones();
        if count < self.quorum() || slot.prepared.as_ref() == Some(proposal) {
            return;
        }
        slot.prepared = Some(proposal.clone());
        slot.commits.add(proposal, me);
        cx.report(Note::Prepared, || [proposal.command.short().into(), proposal.sequence.into()]);
        if !self.flaws.commit_skipped {
            self.multicast(replica, &Msg::Commit(proposal.clone()), cx);
        }
    }

    /// The predicate *committed-local*: prepared, and 2f + 1 matching commits.
    fn check_committed(&self, replica: &mut Replica, proposal: &Proposal, cx: &mut Cx<'_, Pbft>) {
        let Some(slot) = replica.slot_for(proposal) else { return };
        let has_quorum = slot.commits.of(proposal).count_ones() >= self.quorum();
        let is_prepared = slot.prepared.as_ref() == Some(proposal);
        if is_prepared && (has_quorum || self.flaws.commit_skipped) && slot.committed.is_none() {
            slot.committed = Some(proposal.command.clone());
            self.execute_committed(replica, cx);
        }
    }

    /// Executes committed requests up to the first gap.
    pub(super) fn execute_committed(&self, replica: &mut Replica, cx: &mut Cx<'_, Pbft>) {
        while let Some(next) = replica.slots.get(&(replica.log.len() + 1))
            && let Some(command) = next.committed.clone()
        {
            cx.report(Note::Executed, || [command.short().into(), (replica.log.len() + 1).into()]);
            if let Some(request) = self.execute(replica, command, cx) {
                self.answer(replica, &request, cx);
            }
        }
    }

    /// Executes the next sequence number. Returns its request, unless that was null or a repetition.
    pub(super) fn execute(
        &self,
        replica: &mut Replica,
        command: Command,
        cx: &mut Cx<'_, Pbft>,
    ) -> Option<Rc<Request<KeyValueOp>>> {
        replica.log.push(command.clone());
        replica.slots.remove(&replica.log.len());
        let Command::Client(request) = command else { return None };

        let is_done = |other: &Rc<Request<KeyValueOp>>| {
            other.client == request.client && other.number <= request.number
        };
        // Only the oldest request stops the timer, so that a primary cannot starve one client.
        if replica.is_active && replica.pending.first().is_some_and(is_done) {
            (replica.timeouts, *replica.reprieves) = (0, 0);
            self.stop_timer(replica, cx);
        }
        replica.pending.retain(|other| !is_done(other));
        Rc::make_mut(&mut replica.machine).apply(&request, true).then_some(request)
    }

    /// Sends the proxy the answer to an executed request, if it is its client's latest.
    pub(super) fn answer(
        &self,
        replica: &Replica,
        request: &Request<KeyValueOp>,
        cx: &mut Cx<'_, Pbft>,
    ) {
        let session = replica.machine.session(request.client).cloned();
        if let Some(Session { client, number, answer }) = session
            && number == request.number
        {
            let result = Msg::Result { view: replica.view, client, number, answer };
            self.send(replica, self.proxy(), result, cx);
            self.answer_falsely(replica, request, cx);
        }
    }
}

/// Records that the replica waits for a request. Returns false if it has been executed.
fn await_request(replica: &mut Replica, request: &Rc<Request<KeyValueOp>>) -> bool {
    if replica.machine.session(request.client).is_some_and(|last| last.number >= request.number) {
        return false;
    }
    // The oldest request of a client stays, because the timer may run for it.
    let mut own = replica.pending.iter_mut().filter(|known| known.client == request.client);
    match (own.next(), own.next()) {
        (Some(known), None) | (_, Some(known)) if known.number >= request.number => {}
        (_, Some(latest)) => *latest = request.clone(),
        (_, None) => replica.pending.push(request.clone()),
    }
    true
}
