//! Learning chosen values, applying them in slot order, and catching up.

use std::rc::Rc;

use super::info::Note;
use super::ledger::{Proposal, Slot};
use super::state::State;
use super::{Chosen, Heartbeat, Learn, Msg, MultiPaxos};
use interleave_blocks::pacing::{self, FEW, PIECE};
use interleave_blocks::sessions::Command;
use interleave_model::types::NodeId;
use interleave_sim::protocol::Cx;

impl MultiPaxos {
    /// The leader sends a heartbeat with the last slot up to which everything is chosen.
    pub(super) fn announce(&self, state: &State, cx: &mut Cx<'_, MultiPaxos>) {
        let heartbeat = Heartbeat { ballot: state.promised, chosen: state.chosen };
        for to in cx.others() {
            if !pacing::is_jammed(to, cx) {
                cx.send(to, Msg::Heartbeat(heartbeat.clone()));
            }
        }
    }

    /// Records that `from` leads the promised ballot: only its leader sends messages of phase 2.
    pub(super) fn on_leader(&self, state: &mut State, from: NodeId, cx: &mut Cx<'_, MultiPaxos>) {
        self.reset_election_timer(cx);
        if state.leader != Some(from) {
            let ballot = state.promised;
            state.leader = Some(from);
            cx.report(Note::LeaderRecognized, || [from.into(), ballot.into()]);
        }
    }

    /// Handles a heartbeat. A server that misses chosen slots asks for them.
    pub(super) fn on_heartbeat(
        &self,
        state: &mut State,
        from: NodeId,
        heartbeat: &Heartbeat,
        cx: &mut Cx<'_, MultiPaxos>,
    ) {
        let Heartbeat { ballot, chosen } = *heartbeat;
        if ballot < state.promised {
            self.refuse(state, from, ballot, cx);
            return;
        }
        self.on_leader(state, from, cx);
        self.learn_up_to(state, chosen, cx);
        if state.chosen < chosen && self.fetch(state, from, chosen, cx) {
            cx.report(Note::CatchingUp, || [from.into(), (state.chosen + 1).into(), chosen.into()]);
        }
    }

    /// Asks for the next slots up to `chosen`, and returns true. A learner that is far behind does not ask
    /// again while a batch may be on its way.
    fn fetch(
        &self,
        state: &mut State,
        from: NodeId,
        chosen: Slot,
        cx: &mut Cx<'_, MultiPaxos>,
    ) -> bool {
        let first = state.chosen + 1;
        if chosen >= first + FEW {
            let now = cx.monotonic();
            if state.fetching.is_some_and(|(asked, again_at)| asked == first && now < again_at) {
                return false;
            }
            state.fetching = Some((first, now + self.election.1));
        }
        cx.send(from, Msg::Learn(Learn { first }));
        true
    }

    /// Learns that every slot up to `chosen` is chosen. In its ballot, the leader has proposed only
    /// one value for each slot, so a proposal accepted in that ballot is the chosen one. For
    /// proposals accepted in other ballots this does not hold.
    pub(super) fn learn_up_to(&self, state: &mut State, chosen: Slot, cx: &mut Cx<'_, MultiPaxos>) {
        let before = state.chosen;
        for slot in before + 1..=chosen {
            if state.learned.get(slot).is_none() {
                let accepted = state.accepted.get(slot);
                let Some(own) = accepted.filter(|own| own.ballot == state.promised) else { break };
                let own = own.clone();
                state.learned.set(slot, own);
            }
        }
        self.advance(state, cx);
        let now = state.chosen;
        if now > before {
            cx.report(Note::ChosenLearned, || [now.into()]);
        }
    }

    /// The most proposals that a server can receive between two heartbeats without timing out.
    pub(super) fn fitting(&self, to: NodeId, cx: &Cx<'_, MultiPaxos>) -> u64 {
        pacing::fitting(to, self.election.0.saturating_sub(self.heartbeat_us), cx)
    }

    /// Answers a server that misses slots with a batch of those that are known to be chosen.
    pub(super) fn on_learn(
        &self,
        state: &State,
        from: NodeId,
        learn: &Learn,
        cx: &mut Cx<'_, MultiPaxos>,
    ) {
        let (first, chosen) = (learn.first, state.chosen);
        let is_far_behind = chosen >= first.saturating_add(PIECE);
        let batch = if is_far_behind { self.batch.max(PIECE) } else { self.batch };
        let last = chosen.min(first.saturating_add(batch.min(self.fitting(from, cx)) - 1));
        let proposals: Rc<[Proposal]> =
            state.learned.range(first, last).flatten().cloned().collect();
        if !proposals.is_empty() {
            cx.send(from, Msg::Chosen(Chosen { first, proposals, chosen }));
        }
    }

    /// Stores slots that were missing. If there are more, asks for the next batch at once.
    pub(super) fn on_chosen(
        &self,
        state: &mut State,
        from: NodeId,
        reply: &Chosen,
        cx: &mut Cx<'_, MultiPaxos>,
    ) {
        let (before, count) = (state.chosen, reply.proposals.len() as u64);
        // A batch that was cut short has come over a slow link, in place of a heartbeat.
        if state.leader == Some(from) && count < self.batch && reply.first + count <= reply.chosen {
            self.reset_election_timer(cx);
        }
        for (proposal, slot) in reply.proposals.iter().zip(reply.first..) {
            if state.learned.get(slot).is_none() {
                state.learned.set(slot, proposal.clone());
            }
        }
        self.advance(state, cx);
        let now = state.chosen;
        if now == before {
            return;
        }
        cx.report(Note::CaughtUp, || [(before + 1).into(), now.into()]);
        if now < reply.chosen {
            self.fetch(state, from, reply.chosen, cx);
        }
        if state.is_leader() {
            let learned = &state.learned;
            state.open.retain(|open| learned.get(open.slot).is_none());
            self.propose(state, cx);
        }
    }

    /// Advances to the first slot that is not known to be chosen, and applies all slots before it.
    pub(super) fn advance(&self, state: &mut State, cx: &mut Cx<'_, MultiPaxos>) {
        while state.learned.get(state.chosen + 1).is_some() {
            state.chosen += 1;
        }
        let last = if self.flaws.gap_skipped { state.learned.last() } else { state.chosen };
        let first = state.applied + 1;
        while state.applied < last {
            state.applied += 1;
            let Some(proposal) = state.learned.get(state.applied) else { continue };
            let took_effect = match proposal.command.clone() {
                Command::NoOp => false,
                Command::Client(request) => {
                    let machine = Rc::make_mut(&mut state.machine);
                    let took_effect = machine.apply(&request, !self.flaws.apply_twice);
                    state.requests.applied(machine, (request.client, request.number), cx);
                    took_effect
                }
            };
            state.journal.push(state.applied, took_effect);
        }
        if first <= last {
            cx.report(Note::Applied, || [first.into(), last.into()]);
        }
    }
}
