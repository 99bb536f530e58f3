//! Phase 2, slot by slot: the leader proposes, acceptors accept, and what a quorum has accepted is
//! chosen. Several slots are open at once (§3: when 1 to i are chosen, it may propose i + 1 to i + α).

use std::rc::Rc;

use super::info::Note;
use super::ledger::{Proposal, Slot};
use super::state::{Open, State};
use super::{Accept, Accepted, Msg, MultiPaxos, Timer};
use interleave_blocks::pacing::FEW;
use interleave_blocks::quorum::bit;
use interleave_blocks::sessions::{Command, redirect};
use interleave_model::spec::KeyValueOp;
use interleave_model::types::NodeId;
use interleave_sim::protocol::{Cx, Request};

impl MultiPaxos {
    /// Handles a client's request. The leader proposes the command in the next slot; other servers
    /// redirect the client to the leader.
    pub(super) fn take_request(
        &self,
        state: &mut State,
        request: Request<KeyValueOp>,
        cx: &mut Cx<'_, MultiPaxos>,
    ) {
        let (client, number) = (request.client, request.number);
        if !state.is_leader() {
            redirect(client, number, state.leader, cx);
            return;
        }
        let suppress = !self.flaws.apply_twice;
        if !state.requests.admit(&state.machine, (client, number), suppress, cx) {
            return;
        }
        if self.flaws.proposal_changed {
            update_open_puts(state, &request.op);
        }
        let request = Rc::new(request);
        state.intake.count += 1;
        state.intake.last = Some(request.clone());
        if cx.names().is_user(client) {
            // An earlier user of the session has given up.
            state.queue.retain(|earlier| earlier.client != client);
        }
        state.queue.push(request);
        self.propose(state, cx);
        if !state.queue.is_empty() {
            let open = state.open.len() as u64;
            cx.report(Note::RequestQueued, || [client.into(), open.into()]);
        }
    }

    /// Proposes in as many slots as the window allows: first the values that phase 1 found, then
    /// clients' requests. Returns true if there was anything to propose.
    pub(super) fn propose(&self, state: &mut State, cx: &mut Cx<'_, MultiPaxos>) -> bool {
        let mut proposed = false;
        while state.next_slot <= state.chosen + self.width(state, cx) {
            let slot = state.next_slot;
            if state.learned.get(slot).is_none() {
                let Some(command) = self.next_command(state, slot, cx) else { break };
                self.open_slot(state, slot, command, cx);
                proposed = true;
            }
            state.next_slot += 1;
        }
        proposed
    }

    /// How many slots can be open. Real leaders put a bundle of requests into each; here every request has
    /// a slot of its own, so the window is up to that much wider while a user of the load waits. It grows
    /// only with the slots that are chosen, so a leader without a quorum keeps the requests in its queue.
    fn width(&self, state: &State, cx: &Cx<'_, MultiPaxos>) -> u64 {
        let has_user = state.queue.last().is_some_and(|request| cx.names().is_user(request.client));
        if !has_user {
            return self.window;
        }
        (self.window.max(FEW) + FEW + state.pace).min(self.window * self.bundle)
    }

    /// The value for a slot: the reported proposal of the highest ballot (P2c); a no-op if only
    /// later slots have one; otherwise a client's request.
    fn next_command(
        &self,
        state: &mut State,
        slot: Slot,
        cx: &mut Cx<'_, MultiPaxos>,
    ) -> Option<Command> {
        if let Some(reported) = state.reported.get_mut((slot - state.first) as usize) {
            let Some(Proposal { ballot, command }) = reported.take() else {
                cx.report(Note::GapFilled, || [slot.into()]);
                return Some(Command::NoOp);
            };
            let names = cx.names();
            cx.report(Note::ValueAdopted, || {
                [slot.into(), command.text(names).into(), ballot.into()]
            });
            return Some(command);
        }
        if state.queue.is_empty() {
            return None;
        }
        let command = Command::Client(state.queue.remove(0));
        let names = cx.names();
        cx.report(Note::RequestProposed, || [command.text(names).into(), slot.into()]);
        Some(command)
    }

    /// Phase 2a. The leader is also an acceptor, and accepts without a message.
    fn open_slot(
        &self,
        state: &mut State,
        slot: Slot,
        command: Command,
        cx: &mut Cx<'_, MultiPaxos>,
    ) {
        let ballot = state.promised;
        state.accepted.set(slot, Proposal { ballot, command: command.clone() });
        let accepted = bit(state.me);
        state.open.push(Open { slot, command: command.clone(), accepted, overdue: false });
        cx.broadcast(&Msg::Accept(Accept { ballot, slot, command, chosen: state.chosen }));
        self.count_acceptances(state, slot, cx);
    }

    /// Phase 2b: an acceptor accepts the proposal unless it has promised a higher ballot.
    pub(super) fn on_accept(
        &self,
        state: &mut State,
        from: NodeId,
        accept: Accept,
        cx: &mut Cx<'_, MultiPaxos>,
    ) {
        let Accept { ballot, slot, command, chosen } = accept;
        if ballot < state.promised {
            self.refuse(state, from, ballot, cx);
            return;
        }
        self.on_leader(state, from, cx);
        let names = cx.names();
        cx.report(Note::Accepted, || [slot.into(), command.text(names).into(), ballot.into()]);
        state.accepted.set(slot, Proposal { ballot, command });
        cx.send(from, Msg::Accepted(Accepted { ballot, slot }));
        self.learn_up_to(state, chosen, cx);
    }

    /// Handles an acceptance. With a quorum of them the value is chosen.
    pub(super) fn on_accepted(
        &self,
        state: &mut State,
        from: NodeId,
        reply: &Accepted,
        cx: &mut Cx<'_, MultiPaxos>,
    ) {
        let Accepted { ballot, slot } = *reply;
        if ballot != state.promised || !state.is_leader() {
            self.ignore(from, ballot, cx);
            return;
        }
        // If the slot is no longer open, the acceptance came after the quorum.
        let Some(open) = state.open.iter_mut().find(|open| open.slot == slot) else { return };
        open.accepted |= bit(from);
        let before = state.chosen;
        self.count_acceptances(state, slot, cx);
        if !self.propose(state, cx) && state.chosen > before {
            self.announce(state, cx);
        }
    }

    fn count_acceptances(&self, state: &mut State, slot: Slot, cx: &mut Cx<'_, MultiPaxos>) {
        let Some(place) = state.open.iter().position(|open| open.slot == slot) else { return };
        let count = state.open[place].accepted.count_ones();
        if count < self.quorum(self.quorums.phase2) {
            return;
        }
        let ballot = state.promised;
        let command = state.open.remove(place).command;
        cx.report(Note::Chosen, || [slot.into(), count.into(), ballot.into()]);
        state.pace +=
            u64::from(matches!(&command, Command::Client(it) if cx.names().is_user(it.client)));
        state.learned.set(slot, Proposal { ballot, command });
        self.advance(state, cx);
    }

    /// Leaders: sends a heartbeat. Proposals that have been open for longer than one are resent to
    /// the acceptors that have not accepted them. Many open ones are rather in a queue than lost. Then only
    /// the last is resent, and those that a later one has overtaken.
    pub(super) fn on_heartbeat_timeout(&self, state: &mut State, cx: &mut Cx<'_, MultiPaxos>) {
        if !state.is_leader() {
            return;
        }
        let (ballot, chosen) = (state.promised, state.chosen);
        state.pace =
            state.pace.saturating_sub((state.pace * self.heartbeat_us).div_ceil(self.election.1));
        let is_crowded = state.open.len() as u64 > FEW;
        let (last, last_chosen) = (state.next_slot - 1, state.learned.last());
        for open in &mut state.open {
            let Open { slot, ref command, accepted, overdue } = *open;
            let is_due = overdue && (!is_crowded || slot == last || slot < last_chosen);
            let missing = cx.others().filter(|&node| is_due && accepted & bit(node) == 0);
            for to in missing {
                if cx.is_congested(to) {
                    continue;
                }
                cx.report(Note::AcceptRepeated, || [slot.into(), to.into()]);
                let command = command.clone();
                cx.send(to, Msg::Accept(Accept { ballot, slot, command, chosen }));
            }
            open.overdue = !(is_due && is_crowded);
        }
        self.announce(state, cx);
        cx.set_timer(Timer::Heartbeat, self.heartbeat_us, self.heartbeat_us);
    }
}

/// The flaw `proposal_changed`: if `op` is a put, it replaces the open puts of its key.
fn update_open_puts(state: &mut State, op: &KeyValueOp) {
    for open in &mut state.open {
        if let Command::Client(old) = &mut open.command
            && let (KeyValueOp::Put(old_key, _), KeyValueOp::Put(key, _)) = (&old.op, op)
            && old_key == key
        {
            Rc::make_mut(old).op = op.clone();
            let command = open.command.clone();
            state.accepted.set(open.slot, Proposal { ballot: state.promised, command });
        }
    }
}
