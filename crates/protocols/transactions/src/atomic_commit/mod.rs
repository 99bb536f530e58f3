//! # Atomic commit: all servers or none
//!
//! ## Problem
//! A transfer takes money from an account on one server and adds it to an account on another. If a
//! server crashes in between, either both changes have to happen or neither.
//!
//! ## Idea
//! A coordinator has the participants do their work, then asks each whether it can commit. A
//! participant that votes yes writes that to its log first and gives up its right to abort. If all
//! vote yes, the coordinator decides to commit; otherwise it decides to abort.
//!
//! The parameter `protocol` says how the decision survives a crash of the coordinator:
//! - `two_phase`: the coordinator writes it to its log. Until it is back, participants that have
//!   voted yes are blocked, with all their locks.
//! - `presumed_abort`: the same, but a coordinator that knows nothing of a transaction answers
//!   that it was aborted. So aborts need no forced records and no acknowledgements, and
//!   participants that only read are done after their vote.
//! - `three_phase`: before it commits, the coordinator tells all participants that all have voted
//!   yes. If it crashes, the others can tell whether a commit is possible, and finish without it.
//!   This needs timeouts that prove a crash.
//! - `consensus`: the decision is chosen by a majority of the servers, in one instance of Paxos for
//!   each transaction. Any server can finish the transaction, without any assumption on time.
//!
//! ## Messages
//! `Work` and `Worked` before the protocol itself; `Prepare`, `Vote`, `Commit`, `Abort`, `Ack`;
//! `Inquiry` and `Report` to ask others for the outcome; `PreCommit` and `PreCommitted` of
//! three-phase commit; `Phase1a` to `Phase2b` of Paxos.
//!
//! ## Guarantees
//! No two servers decide differently, and a transaction commits only if all participants have voted
//! yes. So money is conserved. Two-phase commit and commit by consensus promise this under every
//! fault of the kernel, three-phase commit only if servers crash and nothing else goes wrong.
//! Clients see a linearizable bank, in which a request that is sent again takes effect once.
//!
//! ## How to break it
//! Let a participant that has voted yes decide after a timeout, leave its vote or the commit record
//! in memory, or let the coordinator forget a commit too early. For three-phase commit a partition
//! is enough.
//!
//! ## What is left out
//! - Locks are exclusive and are held for whole accounts. A participant that waits too long for one
//!   does not look for deadlocks; the coordinator's timeout ends them.
//! - Trees of participants, the transfer of coordination, and presumed commit.
//! - Three-phase commit: the election of a new coordinator. Timeouts of different length decide it:
//!   the first participant goes first. After a crash of all servers they abort what none has
//!   decided; the book would look for the last one that crashed.
//! - Consensus: the acceptors are all servers, and each transaction has an instance of its own.
//!   Gray and Lamport let the participants' votes go to the acceptors directly, which saves two
//!   message delays.
//! - A log is never truncated, and never read again from its beginning: what recovery would find there
//!   is kept beside it. That includes every outcome, so a server can catch up after any absence.
//!
//! ## Reference
//! Gray 1978, *Notes on Data Base Operating Systems*; Mohan, Lindsay & Obermarck 1986,
//! *Transaction Management in the R\* Distributed Database Management System*;
//! Bernstein, Hadzilacos & Goodman 1987, *Concurrency Control and Recovery in Database Systems*;
//! Gray & Lamport 2006, *Consensus on Transaction Commit*.

mod card;
mod consensus;
mod coordinator;
mod dashboard;
mod info;
mod messages;
mod participant;
mod properties;
mod rules;
mod state;
#[cfg(test)]
mod tests;
mod three_phase;
mod view;

use std::rc::Rc;

use super::bank_words;
use interleave_blocks::accounts::Total;
use interleave_blocks::warnings::{ROUND_TRIP, unless_longer, unless_passing};
use interleave_model::spec::Bank;
use interleave_model::types::{NodeId, NodeNames, Time};
use interleave_model::view::{Arrangement, Card, MessageView, NodeView, Panel, Remark};
use interleave_sim::Demand;
use interleave_sim::Exceptions;
use interleave_sim::Need;
use interleave_sim::info::{Faults, Info, Knob, Params};
use interleave_sim::protocol::{Cx, Dashboard, Protocol, Request, Servers, TimerTag};
use interleave_sim::rules::RuleGroup;
use interleave_sim::verdict::Verdicts;

use info::{Flaw, Note, Param, Property};
use messages::Kind;
use properties::Decisions;
use state::{Id, Phase, State, Task};

/// The server that coordinates all transactions, except for commit by consensus.
const COORDINATOR: NodeId = NodeId(0);

interleave_sim::timers! {
    enum Timer {
        /// A server has waited too long for a message.
        Timeout = "timeout",
    }
}

/// How the decision survives a crash of the coordinator.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Variant {
    TwoPhase,
    PresumedAbort,
    ThreePhase,
    Consensus,
}

/// The parameters.
#[derive(Clone, Debug)]
pub struct AtomicCommit {
    variant: Variant,
    timeout_us: Time,
    servers: u32,
    clients: u32,
    decide_by_timeout: bool,
    vote_not_forced: bool,
    commit_not_forced: bool,
    forgotten_early: bool,
}

/// A participant's work on a transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Done {
    /// The sum of the balances of its accounts.
    sum: i64,
    /// Distinguishes this work from work that a crash has undone.
    visit: u64,
}

/// How a participant votes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub enum Vote {
    /// It will do as the coordinator decides.
    Yes,
    /// It has aborted.
    No,
    /// It has only read, and is done.
    Read,
}

/// What a server knows of the outcome.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub enum Knowledge {
    /// The transaction has committed, or has aborted.
    Outcome(bool),
    /// The server has voted yes, or coordinates, and knows nothing else.
    Uncertain,
    /// It knows that all have voted yes.
    PreCommitted,
    /// It has crashed since.
    Recovered,
}

/// The messages between servers.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub enum Msg {
    /// Lock the accounts and work out the changes.
    Work(Rc<Task>),
    /// Done; or the account does not hold enough.
    Worked(Id, Option<Done>),
    /// Can you commit that work?
    Prepare(Id, u64),
    /// The answer.
    Vote(Id, Vote),
    /// All have voted yes.
    PreCommit(Id),
    /// Acknowledges a pre-commit.
    PreCommitted(Id),
    /// The transaction has committed.
    Commit(Id),
    /// The transaction has aborted.
    Abort(Id),
    /// The outcome is in my log.
    Ack(Id),
    /// Do you know the outcome?
    Inquiry(Id),
    /// The answer.
    Report(Id, Knowledge),
    /// Paxos: promise to ignore lower ballots.
    Phase1a(Id, u64),
    /// The promise, with what was accepted before.
    Phase1b(Id, u64, Option<(u64, bool)>),
    /// Accept this decision.
    Phase2a(Id, u64, bool),
    /// Accepted.
    Phase2b(Id, u64),
}

/// A decision as a message.
fn decision(id: Id, commit: bool) -> Msg {
    if commit { Msg::Commit(id) } else { Msg::Abort(id) }
}

/// A decision as a word.
fn verb(commit: bool) -> &'static str {
    if commit { "commit" } else { "abort" }
}

impl AtomicCommit {
    fn handle(&self, state: &mut State, from: NodeId, msg: Msg, cx: &mut Cx<'_, Self>) {
        match msg {
            Msg::Work(task) => self.on_work(state, from, task, cx),
            Msg::Worked(id, done) => self.on_worked(state, from, id, done, cx),
            Msg::Prepare(id, visit) => self.on_prepare(state, from, id, visit, cx),
            Msg::Vote(id, vote) => self.on_vote(state, from, id, vote, cx),
            Msg::PreCommit(id) => self.on_precommit(state, from, id, cx),
            Msg::PreCommitted(id) => self.on_precommitted(state, from, id, cx),
            Msg::Commit(id) => self.on_decision(state, from, id, true, cx),
            Msg::Abort(id) => self.on_decision(state, from, id, false, cx),
            Msg::Ack(id) => self.on_ack(state, from, id, cx),
            Msg::Inquiry(id) => self.on_inquiry(state, from, id, cx),
            Msg::Report(id, knows) => self.on_report(state, from, id, knows, cx),
            Msg::Phase1a(id, ballot) => self.on_phase1a(state, from, id, ballot, cx),
            Msg::Phase1b(id, ballot, accepted) => {
                self.on_phase1b(state, from, id, ballot, accepted, cx);
            }
            Msg::Phase2a(id, ballot, commit) => {
                self.on_phase2a(state, from, id, ballot, commit, cx);
            }
            Msg::Phase2b(id, ballot) => self.on_phase2b(state, from, id, ballot, cx),
        }
    }

    /// Sends a message to a server, which may be the same one.
    fn send_to(&self, state: &mut State, to: NodeId, msg: Msg, cx: &mut Cx<'_, Self>) {
        if to == state.me {
            state.inbox.push(msg);
        } else {
            cx.send(to, msg);
        }
    }

    /// Handles what the server has sent to itself, and sets the timer to the next deadline.
    fn settle(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        while !state.inbox.is_empty() {
            let msg = state.inbox.remove(0);
            self.handle(state, state.me, msg, cx);
        }
        let next = self.next_deadline(state);
        if next != state.armed {
            state.armed = next;
            match next {
                Some(at) => {
                    let after = at.saturating_sub(cx.clock()).max(1);
                    cx.set_timer(Timer::Timeout, after, after);
                }
                None => cx.cancel_timer(Timer::Timeout),
            }
        }
    }

    fn next_deadline(&self, state: &State) -> Option<Time> {
        let joined = state.joined.iter().map(|joined| joined.deadline);
        let led = state.led.iter().filter(|led| led.phase != Phase::Proposing);
        let led = led.map(|led| led.deadline);
        let proposals = state.proposals.iter().map(|proposal| proposal.deadline);
        joined.chain(led).chain(proposals).min()
    }
}

impl Protocol for AtomicCommit {
    const INFO: &'static Info = info::INFO;
    const NEEDS_KEYS: &'static [&'static str] = &[Property::PaidOnce.id()];
    const RULES: &'static [RuleGroup] = rules::RULES;
    const KNOBS: &'static [Knob] = info::KNOBS;
    const DASHBOARD: Dashboard<Self> = dashboard::DASHBOARD;
    const TOPICS: &'static [&'static str] = &[
        "decision", "progress", "purpose", "balances", "lock", "waits", "grounds", "saved",
        "unlocked",
    ];
    const TAKES_USERS: bool = true;
    const ALARMS: &'static [&'static str] =
        &[Note::Blocked.id(), Note::TakesOver.id(), Note::DecisionRepeated.id()];
    const SENT_ONCE: &'static [&'static str] = &["Work", "Prepare"];
    const NEEDS: &'static [Need] = &[Need::one_of(
        Flaw::ForgottenEarly.id(),
        Param::PROTOCOL.name,
        &["two_phase", "presumed_abort"],
    )];
    const IGNORES_KEYS: bool = true;
    const EXCEPTIONS: Exceptions = Exceptions::NONE.caution(caution);
    type State = State;
    type Msg = Msg;
    type Service = Bank;
    type Monitor = Decisions;

    fn new(params: &Params) -> AtomicCommit {
        AtomicCommit {
            variant: Param::PROTOCOL.get(params),
            timeout_us: Param::TIMEOUT.get(params),
            servers: params.servers,
            clients: params.clients,
            decide_by_timeout: Flaw::DecideByTimeout.is_on(params),
            vote_not_forced: Flaw::VoteNotForced.is_on(params),
            commit_not_forced: Flaw::CommitNotForced.is_on(params),
            forgotten_early: Flaw::ForgottenEarly.is_on(params),
        }
    }

    fn tolerates(params: &Params) -> Faults {
        match Param::PROTOCOL.get(params) {
            Variant::ThreePhase => Faults::Crashes,
            _ => Faults::Any,
        }
    }

    fn warnings(params: &Params, round_trip: Time) -> Vec<String> {
        let consequence = match Param::PROTOCOL.get(params) {
            Variant::ThreePhase => "servers take each other for crashed and may decide differently",
            _ => "transactions abort before their votes arrive",
        };
        let timeout = (Param::TIMEOUT.name, Param::TIMEOUT.get(params));
        unless_longer(timeout, (ROUND_TRIP, round_trip), consequence).into_iter().collect()
    }

    fn init(&self, me: NodeId) -> State {
        State::new(me, self.servers)
    }

    fn on_crash(&self, old: &State, me: NodeId) -> State {
        State::from_disk(me, old.disk.clone(), old.next)
    }

    fn on_start(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        // The server immediately resumes the transactions that are open in its log.
        let now = cx.clock();
        state.joined.iter_mut().for_each(|joined| joined.deadline = now);
        state.led.iter_mut().for_each(|led| led.deadline = now);
        for joined in &state.joined {
            let id = joined.task.id;
            cx.report(Note::InDoubt, || [id.into()]);
        }
        self.settle(state, cx);
    }

    fn on_message(&self, state: &mut State, from: NodeId, msg: Msg, cx: &mut Cx<'_, Self>) {
        self.handle(state, from, msg, cx);
        self.settle(state, cx);
    }

    fn on_timer(&self, state: &mut State, timer: TimerTag, cx: &mut Cx<'_, Self>) {
        let Timer::Timeout = Timer::from(timer);
        // A clock may have been set back since the timer was set.
        let due = cx.clock().max(self.next_deadline(state).unwrap_or(0));
        state.armed = None;
        self.coordinator_is_due(state, due, cx);
        self.participant_is_due(state, due, cx);
        self.proposer_is_due(state, due, cx);
        self.settle(state, cx);
    }

    fn on_request(
        &self,
        state: &mut State,
        request: Request<interleave_model::spec::BankOp>,
        cx: &mut Cx<'_, Self>,
    ) {
        self.serve(state, request, cx);
        self.settle(state, cx);
    }

    fn kind(msg: &Msg) -> usize {
        Kind::of(msg).kind()
    }

    fn view(&self, state: &State, names: NodeNames) -> NodeView {
        view::node(self, state, names)
    }

    fn message_view(&self, msg: &Msg, _names: NodeNames) -> MessageView {
        messages::view(msg)
    }

    fn message_words(&self, msg: &Msg, _names: NodeNames) -> String {
        messages::words(msg)
    }

    fn node_name(&self, node: NodeId, names: NodeNames) -> Option<String> {
        match node {
            COORDINATOR => Some("Coordinator".to_string()),
            _ if names.is_client(node) => None,
            _ => bank_words::server_name(node, names.servers),
        }
    }

    fn card(&self, node: NodeId, servers: &Servers<'_, Self>) -> Card {
        match node {
            COORDINATOR => card::coordinator(self, servers),
            _ => card::participant(&servers.states[node.index()], servers),
        }
    }

    fn arrangement(&self, names: NodeNames) -> Arrangement {
        Arrangement::star(COORDINATOR, names)
    }

    fn remark(&self, servers: &Servers<'_, Self>) -> Option<Remark> {
        Some(Total::remark(&properties::balances(servers), properties::is_under_way(servers)))
    }

    fn picture(&self, servers: &Servers<'_, Self>) -> Vec<Panel> {
        view::picture(self, servers)
    }

    /// Participants give up the transactions that a crashed coordinator has left one after the other.
    fn bottleneck(params: &Params, demand: Demand) -> Option<String> {
        let limit = "all transactions need the locks of the same three accounts, and hold them until their \
                     decision arrives";
        unless_passing(1, (demand.rate, 2 * demand.round_trip(Param::TIMEOUT.get(params))), limit)
    }

    fn recovery_time(params: &Params) -> Time {
        60 * Param::TIMEOUT.get(params)
    }

    fn unrecovered(&self, servers: &Servers<'_, Self>) -> Option<String> {
        let open = |state: &State| !(state.joined.is_empty() && state.led.is_empty());
        servers.leftover("an open transaction", open)
    }

    fn observe(
        &self,
        monitor: &mut Decisions,
        servers: &Servers<'_, Self>,
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        properties::observe(monitor, servers, node, verdicts);
    }

    /// A transaction aborts if it waits too long for a lock.
    fn may_refuse(_params: &Params) -> bool {
        true
    }
}

/// Says why even a run without faults is not calm.
fn caution(params: &Params, demand: Demand) -> Option<String> {
    let timeout = (Param::TIMEOUT.name, Param::TIMEOUT.get(params));
    let needed = ("three round trips", 3 * demand.network.round_trip());
    let limit = "a deadlock across servers holds up all transactions for a `timeout`";
    unless_longer(timeout, needed, "transactions that wait for a lock may abort")
        .or_else(|| unless_passing(1, (demand.rate, 2 * timeout.1), limit))
}
