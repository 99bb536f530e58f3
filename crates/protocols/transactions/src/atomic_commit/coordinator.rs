//! The coordinator: starts the participants' work, asks for their votes, and decides.

use std::rc::Rc;

use super::info::Note;
use super::state::{Coordinated, Decided, Id, Phase, Reader, State, Task};
use super::{AtomicCommit, COORDINATOR, Done, Knowledge, Msg, Variant, Vote, decision};
use interleave_blocks::accounts::home;
use interleave_blocks::numbered::SERIES;
use interleave_blocks::payments::CallId;
use interleave_blocks::quorum::{bit, nodes};
use interleave_blocks::sessions::Status;
use interleave_model::spec::{Bank, BankOp, BankOut, Service};
use interleave_model::types::{NodeId, Time};
use interleave_sim::protocol::{Answer, Cx, Request};

/// With this many proposals that wait for a majority, a server sends new requests elsewhere. Clients
/// that give up their requests could start any number, and each is repeated until it is chosen.
const PROPOSALS_MAX: usize = 256;

impl AtomicCommit {
    /// Handles the request of a client.
    pub(super) fn serve(&self, state: &mut State, request: Request<BankOp>, cx: &mut Cx<'_, Self>) {
        let Request { client, number, .. } = request;
        if let BankOp::Balance(account) = request.op {
            let owner = home(account, self.servers);
            if owner != state.me {
                return cx.reply(client, number, Answer::AskOwner(owner));
            }
            state.readers.retain(|reader| reader.client != client || reader.number >= number);
            if !state.readers.iter().any(|reader| reader.client == client) {
                state.readers.push(Reader { client, number, account });
            }
            if state.lock(account, self.servers).is_some() {
                cx.report(Note::ReadWaits, || [client.into(), account.name().into()]);
            }
            return self.serve_readers(state, cx);
        }
        let any = self.variant == Variant::Consensus;
        if state.me != COORDINATOR && !any {
            return cx.reply(client, number, Answer::AskOwner(COORDINATOR));
        }
        let is_open = state.led.iter().any(|led| led.task.request == (client, number));
        match state.live.sessions.status(client, number) {
            Status::Repeated(answer) => self.answer((client, number), answer, cx),
            _ if is_open => {}
            Status::New if state.proposals.len() >= PROPOSALS_MAX => {
                cx.reply(client, number, Answer::Redirect(None));
            }
            Status::New => self.begin(state, request, cx),
            // An audit by consensus that has ended without a result, as in a crash.
            Status::InProgress => self.answer((client, number), None, cx),
            Status::Overtaken => {}
        }
    }

    fn begin(&self, state: &mut State, request: Request<BankOp>, cx: &mut Cx<'_, Self>) {
        let call = CallId::of(&request, cx);
        let (request, op) = ((request.client, request.number), request.op);
        // With consensus, several servers may coordinate the same request, as one transaction.
        let id = match self.variant {
            Variant::Consensus if cx.names().is_user(request.0) => {
                SERIES * u64::from(request.0.0) + request.1
            }
            Variant::Consensus => {
                let client = u64::from(request.0.0 - self.servers);
                (request.1 - 1) * u64::from(self.clients) + client + 1
            }
            _ => state.next,
        };
        state.next += 1;
        let homes = op.changes().into_iter().map(|(account, _)| home(account, self.servers));
        let peers = homes.fold(0, |peers, home| peers | bit(home));
        let task = Rc::new(Task { id, request, call, op, peers });
        if self.variant == Variant::Consensus && task.op.is_read_only() {
            // A second attempt would have the same id, and could count the votes of this one, although
            // they have released its locks.
            let _ = state.live.sessions.admit(request.0, request.1);
            state.write("start", id, true);
        }
        cx.report(Note::Begun, || [id.into(), Bank::print_op(&task.op).into()]);
        let deadline = cx.clock() + 3 * self.timeout_us;
        state.led.push(Coordinated {
            task: task.clone(),
            phase: Phase::Working,
            answered: 0,
            visits: Vec::new(),
            done: 0,
            declined: false,
            sum: 0,
            deadline,
        });
        for to in nodes(peers) {
            self.send_to(state, to, Msg::Work(task.clone()), cx);
        }
    }

    /// A participant has done its work, or cannot do it.
    pub(super) fn on_worked(
        &self,
        state: &mut State,
        from: NodeId,
        id: Id,
        done: Option<Done>,
        cx: &mut Cx<'_, Self>,
    ) {
        let Some(place) = state.led_place(id) else { return };
        let led = &mut state.led[place];
        if led.phase != Phase::Working || led.answered & bit(from) != 0 {
            return;
        }
        led.answered |= bit(from);
        let Some(Done { sum, visit }) = done else {
            led.declined = true;
            led.done |= bit(from);
            return self.give_up(state, place, cx);
        };
        led.sum += sum;
        led.visits.push((from, visit));
        if led.answered != led.task.peers {
            return;
        }
        led.phase = Phase::Voting;
        led.answered = 0;
        led.deadline = cx.clock() + self.timeout_us;
        let (task, visits) = (led.task.clone(), led.visits.clone());
        if self.variant == Variant::ThreePhase {
            state.live.begun.push(task);
            state.write("start", id, true);
        }
        for (to, visit) in visits {
            self.send_to(state, to, Msg::Prepare(id, visit), cx);
        }
    }

    /// A participant votes.
    pub(super) fn on_vote(
        &self,
        state: &mut State,
        from: NodeId,
        id: Id,
        vote: Vote,
        cx: &mut Cx<'_, Self>,
    ) {
        let Some(place) = state.led_place(id) else { return };
        let led = &mut state.led[place];
        if led.phase != Phase::Voting {
            return;
        }
        match vote {
            // A participant that votes no has aborted already.
            Vote::No => {
                led.done |= bit(from);
                return self.give_up(state, place, cx);
            }
            Vote::Read => led.done |= bit(from),
            Vote::Yes => {}
        }
        led.answered |= bit(from);
        if led.answered != led.task.peers {
            return;
        }
        if led.done == led.task.peers {
            let led = state.led.remove(place);
            let ((client, number), answer) = (led.task.request, Some(BankOut::Amount(led.sum)));
            state.live.sessions.finish(client, number, answer);
            return self.answer((client, number), answer, cx);
        }
        match self.variant {
            Variant::TwoPhase | Variant::PresumedAbort => self.decide(state, place, true, cx),
            Variant::ThreePhase => {
                led.phase = Phase::PreCommitting;
                led.answered = 0;
                led.deadline = cx.clock() + self.timeout_us;
                for to in nodes(led.task.peers) {
                    cx.send(to, Msg::PreCommit(id));
                }
            }
            Variant::Consensus => {
                led.phase = Phase::Proposing;
                let task = led.task.clone();
                self.propose(state, task, true, cx);
            }
        }
    }

    /// The transaction cannot commit.
    fn give_up(&self, state: &mut State, place: usize, cx: &mut Cx<'_, Self>) {
        if self.variant != Variant::Consensus {
            return self.decide(state, place, false, cx);
        }
        let led = &mut state.led[place];
        led.phase = Phase::Proposing;
        let task = led.task.clone();
        self.propose(state, task, false, cx);
    }

    /// Decides, logs the decision, and tells the participants and the client.
    pub(super) fn decide(
        &self,
        state: &mut State,
        place: usize,
        commit: bool,
        cx: &mut Cx<'_, Self>,
    ) {
        let mut led = state.led.remove(place);
        let (task, id) = (led.task.clone(), led.task.id);
        let answer = match () {
            () if led.declined => Some(BankOut::Declined),
            () if !commit => None,
            () if task.op.is_read_only() => Some(BankOut::Amount(led.sum)),
            () => Some(BankOut::Ok),
        };
        let to = task.peers & !led.done;
        let two_phase = matches!(self.variant, Variant::TwoPhase | Variant::PresumedAbort);
        let acks = match led.phase {
            // Before the vote the participants may abort by themselves, so they need not answer.
            Phase::Working => false,
            _ => two_phase && (commit || self.variant == Variant::TwoPhase),
        };
        let acks = acks && to != 0 && !self.forgotten_early;
        self.record(state, &task, commit, answer);
        if acks {
            state.live.decided.push(Decided { task: task.clone(), commit, to });
        }
        match (led.phase, commit) {
            // The client will not ask again, so the answer has to be final.
            (Phase::Working, _) if led.declined => state.write("declined", id, true),
            (Phase::Working, _) => {}
            (_, true) => state.write("commit", id, !self.commit_not_forced),
            (_, false) => state.write("abort", id, self.variant != Variant::PresumedAbort),
        }
        match commit {
            true => cx.report(Note::DecidedCommit, || [id.into()]),
            false => cx.report(Note::DecidedAbort, || [id.into()]),
        }
        if commit && !self.commit_not_forced {
            cx.report(Note::CommitForced, || [id.into()]);
        }

        self.answer(task.request, answer, cx);
        for participant in nodes(to) {
            self.send_to(state, participant, decision(id, commit), cx);
        }
        if acks {
            led.phase = Phase::Announcing(commit);
            led.deadline = cx.clock() + self.timeout_us;
            state.led.push(led);
        }
    }

    /// A participant has the outcome in its log.
    pub(super) fn on_ack(&self, state: &mut State, from: NodeId, id: Id, cx: &mut Cx<'_, Self>) {
        let decided = &mut state.live.decided;
        let Some(place) = decided.iter().position(|decided| decided.task.id == id) else { return };
        decided[place].to &= !bit(from);
        if decided[place].to == 0 {
            decided.remove(place);
            state.led.retain(|led| led.task.id != id);
            state.write("end", id, false);
            cx.report(Note::Forgotten, || [id.into()]);
        }
    }

    /// Records how a transaction ended, and the answer to its client if that is final. It reaches the
    /// disk with the next forced record.
    pub(super) fn record(
        &self,
        state: &mut State,
        task: &Rc<Task>,
        commit: bool,
        answer: Option<BankOut>,
    ) {
        state.live.end(task, commit);
        if answer.is_some() || self.variant == Variant::Consensus {
            state.live.sessions.finish(task.request.0, task.request.1, answer);
        }
    }

    /// Tells a client how its request ended. If it was aborted, the client can try again at once;
    /// what was decided by consensus is final.
    pub(super) fn answer(
        &self,
        (client, number): (NodeId, u64),
        answer: Option<BankOut>,
        cx: &mut Cx<'_, Self>,
    ) {
        let answer = match answer {
            Some(out) => Answer::Done(out),
            None if self.variant == Variant::Consensus => Answer::Refused("aborted"),
            None => Answer::Redirect(None),
        };
        cx.reply(client, number, answer);
    }

    /// Handles transactions that have taken too long.
    pub(super) fn coordinator_is_due(&self, state: &mut State, due: Time, cx: &mut Cx<'_, Self>) {
        let late = state.led.iter().filter(|led| led.deadline <= due);
        let late: Vec<Id> = late.map(|led| led.task.id).collect();
        for id in late {
            let Some(place) = state.led_place(id) else { continue };
            state.led[place].deadline = cx.clock() + self.timeout_us;
            match state.led[place].phase {
                Phase::Working | Phase::Voting => {
                    cx.report(Note::NoAnswer, || [id.into()]);
                    self.give_up(state, place, cx);
                }
                // A participant that does not answer has crashed.
                Phase::PreCommitting => self.decide(state, place, true, cx),
                Phase::Proposing => {}
                Phase::Announcing(commit) => {
                    cx.report(Note::DecisionRepeated, || [id.into()]);
                    let decided = state.live.decided.iter().find(|it| it.task.id == id);
                    for to in nodes(decided.map_or(0, |decided| decided.to)) {
                        self.send_to(state, to, decision(id, commit), cx);
                    }
                }
                Phase::Recovering => {
                    for to in nodes(state.led[place].task.peers) {
                        cx.send(to, Msg::Inquiry(id));
                    }
                }
            }
        }
    }

    /// What the coordinator reports of a transaction.
    pub(super) fn coordinator_knows(&self, state: &State, id: Id) -> Knowledge {
        let led = state.led.iter().find(|led| led.task.id == id);
        match led.map(|led| led.phase) {
            Some(Phase::Announcing(commit)) => Knowledge::Outcome(commit),
            Some(Phase::Recovering) => Knowledge::Recovered,
            Some(_) => Knowledge::Uncertain,
            None if self.variant == Variant::ThreePhase => state.live.knows(id),
            // The coordinator still knows each commit that some participant has not acknowledged.
            None => Knowledge::Outcome(false),
        }
    }
}
