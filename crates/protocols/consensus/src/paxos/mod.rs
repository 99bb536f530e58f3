//! # Paxos: one decision
//!
//! ## Problem
//! Processes propose values, choose a single one and learn it, although they crash and restart and
//! the network loses, delays, duplicates and reorders messages. Safety always holds. A value is
//! chosen if a majority of acceptors runs and one proposer competes with no other for long enough.
//!
//! ## Idea
//! Proposals are numbered by *ballots*. First a proposer asks a majority of acceptors to *promise*
//! to accept nothing below its ballot, and to report what they have accepted (phase 1). Then it
//! asks them to *accept* a value: that of the highest-numbered reported proposal, or its own if
//! none was reported (phase 2). A value is chosen when a majority has accepted it in one ballot.
//! Any two majorities share an acceptor, so the proposer of every higher ballot learns of the
//! value.
//!
//! With `phase1_quorum` and `phase2_quorum`, the phases wait for other numbers than a majority
//! (`blocks::flexible`). The guarantees hold if the two add up to more than the number of acceptors.
//!
//! ## Messages
//! `Prepare`, `Promise`, `Accept` and `Accepted`; `Nack` is the refusal of §2.2, with the promised
//! ballot. With `Inquire`, a learner asks a proposer to issue a proposal (§2.3).
//!
//! ## Guarantees
//! §2.1: only a proposed value is chosen, only a single value is chosen, and no process learns that
//! a value has been chosen unless it has been. P1a and P2b of §2.2, from which this follows, are
//! also checked after every event, in `properties.rs`.
//!
//! ## How to break it
//! Each flaw removes one rule: `promise_forgotten`, `ballot_reused` (§2.5), `accepted_value_ignored`
//! (§2.2, P2c), `quorum_too_small` (§2.2), `value_invented` (§2.1), `promise_not_raised` (§2.2),
//! `accepted_forgotten` (§2.5), `any_value_adopted` (§2.2, P2c).
//!
//! ## What is left out, and where this differs from the paper
//! - Many decisions (§3) would need an instance for each.
//! - No distinguished proposer (§2.4) is elected. A proposer that sees a higher ballot backs off
//!   for a random time, which ends duels with probability one. With a fixed time they might never
//!   end.
//! - The first nodes are proposers, the first acceptors, the last learners. Parameters set their
//!   numbers, and a `given` line replaces the roles of its node.
//! - The command `propose` takes any plain number as its ballot, so two proposers can pick the same.
//!   An acceptor promises it only to the first.
//! - A proposer's own acceptor handles its requests at once, unless `self_messages` is on.
//! - Acceptors inform every learner, and the ballot's proposer, which answers its clients. §2.3
//!   also describes distinguished learners: fewer messages, but one more delay.
//! - A proposer whose own acceptor promises a higher ballot backs off.
//! - An acceptor promises a repeated prepare request again until it accepts a proposal of the ballot.
//! - Learned values are not on stable storage: a restarted learner asks again.
//! - With `remember=off`, every request starts a ballot, which shows that each chooses the same value.
//! - A step at a node is atomic: what it stores is on stable storage before its messages leave.
//!
//! ## Reference
//! Leslie Lamport, *Paxos Made Simple*, 2001: §2.1 the problem, §2.2 choosing, §2.3 learning, §2.4
//! progress, §2.5 implementation.

use interleave_blocks::flexible::Quorums;
use interleave_blocks::outlook::first;
use interleave_blocks::warnings;
use interleave_model::spec::{Consensus, Propose, Shortcut};
use interleave_model::types::{NodeId, NodeNames, SECOND, Time};
use interleave_model::view::{Arrangement, Card, MessageView, NodeView, Panel, Remark};
use interleave_sim::action::Action;
use interleave_sim::command::Command;
use interleave_sim::info::{Info, Knob, Params};
use interleave_sim::protocol::{Cx, Dashboard, Protocol, Question, Request, Servers, TimerTag};
use interleave_sim::rng::Rng;
use interleave_sim::roles::FormerRole;
use interleave_sim::rules::RuleGroup;
use interleave_sim::session::Setup;
use interleave_sim::verdict::Verdicts;
use interleave_sim::{Demand, Exceptions, keys};

pub mod state;

mod acceptor;
mod ballot;
mod card;
mod commands;
mod former_roles;
mod dashboard;
mod fuzzing;
mod given;
mod info;
mod properties;
mod proposer;
mod prospects;
mod questions;
mod reachable;
mod roles;
mod rules;
#[cfg(test)]
mod tests;
mod view;

use ballot::Ballot;
use info::{Flaw, Note, Param, Property};
use roles::Roles;
use state::Given;
use state::Proposal;
pub use state::State;

/// The parameters.
#[derive(Clone, Debug)]
pub struct Paxos {
    servers: u32,
    roles: Roles,
    /// The given state of each server; empty if the scenario gives none.
    given: Vec<Given>,
    /// A run takes its values either from clients or from the text, which their history cannot explain.
    has_clients: bool,
    timeout_us: Time,
    backoff: (Time, Time),
    ask: (Time, Time),
    quorums: Quorums,
    remembers: bool,
    self_messages: bool,
    flaws: Flaws,
}

/// The flaws: rules that are left out.
#[derive(Clone, Debug)]
struct Flaws {
    promise_forgotten: bool,
    accepted_value_ignored: bool,
    quorum_too_small: bool,
    ballot_reused: bool,
    value_invented: bool,
    promise_not_raised: bool,
    accepted_forgotten: bool,
    any_value_adopted: bool,
}

impl Flaws {
    /// Returns true if a flaw can lead to two chosen values.
    fn break_agreement(&self) -> bool {
        self.promise_forgotten
            || self.accepted_value_ignored
            || self.quorum_too_small
            || self.ballot_reused
            || self.promise_not_raised
            || self.accepted_forgotten
            || self.any_value_adopted
    }
}

interleave_sim::messages! {
    /// The messages between nodes.
    #[derive(Clone, Debug, PartialEq, Eq, Hash)]
    #[doc(hidden)]
    pub enum Msg {
        /// A proposer asks for a promise to accept nothing below its ballot.
        Prepare(Ballot),
        /// The promise, and the value that the acceptor has accepted, if any.
        Promise {
            /// The promised ballot.
            ballot: Ballot,
            /// The highest-numbered proposal that the acceptor has accepted.
            accepted: Option<Proposal>,
        } as reply,
        /// A proposer asks the acceptors to accept its value.
        Accept(Proposal),
        /// An acceptor has accepted a value. Learners count these messages.
        Accepted(Proposal) as reply,
        /// A refusal: the acceptor has promised a higher ballot.
        Nack {
            /// The ballot of the request.
            ballot: Ballot,
            /// The higher ballot that the acceptor has promised.
            promised: Ballot,
        } as reply,
        /// A learner asks a proposer to find out what is chosen.
        Inquire,
    }
}

interleave_sim::timers! {
    enum Timer {
        /// Too few acceptors have answered, or one has refused: the proposer tries a new ballot.
        Retry = "retry",
        /// A learner that knows no chosen value asks a proposer.
        Ask = "ask",
    }
}

impl Protocol for Paxos {
    const INFO: &'static Info = &info::INFO;
    const FORMER_ROLES: &'static [FormerRole] = former_roles::FORMER_ROLES;
    const RULES: &'static [RuleGroup] = rules::RULES;
    const KNOBS: &'static [Knob] = info::KNOBS;
    const DASHBOARD: Dashboard<Self> = dashboard::DASHBOARD;
    const QUESTIONS: &'static [Question<Self>] = questions::QUESTIONS;
    const TOPICS: &'static [&'static str] = &["promise", "accepted", "value", "earlier"];
    const TAKES_USERS: bool = true;
    const ALARMS: &'static [&'static str] = &[Note::TimedOut.id()];
    const SENT_ONCE: &'static [&'static str] = &["Prepare", "Accept"];
    const EXCEPTIONS: Exceptions = Exceptions::NONE.caution(caution);
    const IGNORES_KEYS: bool = true;
    type State = State;
    type Msg = Msg;
    type Service = Consensus;
    type Monitor = properties::Monitor;

    fn new(params: &Params) -> Paxos {
        let some = |param: keys::Count| (param.get(params) as u32).min(params.servers);
        Paxos {
            servers: params.servers,
            roles: Roles {
                proposers: first(some(Param::PROPOSERS)),
                acceptors: first(some(Param::ACCEPTORS)),
                learners: first(params.servers) & !first(params.servers - some(Param::LEARNERS)),
                are_given: false,
            },
            given: Vec::new(),
            has_clients: false,
            timeout_us: Param::TIMEOUT.get(params),
            backoff: Param::BACKOFF.get(params),
            ask: Param::ASK.get(params),
            quorums: Quorums::new(Self::INFO, params, some(Param::ACCEPTORS)),
            remembers: Param::REMEMBER.get(params),
            self_messages: Param::SELF_MESSAGES.get(params),
            flaws: Flaws {
                promise_forgotten: Flaw::PromiseForgotten.is_on(params),
                accepted_value_ignored: Flaw::AcceptedValueIgnored.is_on(params),
                quorum_too_small: Flaw::QuorumTooSmall.is_on(params),
                ballot_reused: Flaw::BallotReused.is_on(params),
                value_invented: Flaw::ValueInvented.is_on(params),
                promise_not_raised: Flaw::PromiseNotRaised.is_on(params),
                accepted_forgotten: Flaw::AcceptedForgotten.is_on(params),
                any_value_adopted: Flaw::AnyValueAdopted.is_on(params),
            },
        }
    }

    fn of_setup(setup: &Setup) -> Paxos {
        let mut paxos =
            Paxos { has_clients: setup.params.clients > 0, ..Paxos::new(&setup.params) };
        paxos.read_given(setup);
        paxos.quorums = Quorums::new(Self::INFO, &setup.params, paxos.roles.acceptors.count_ones());
        paxos.imply_promises();
        paxos
    }

    fn init(&self, me: NodeId) -> State {
        self.given_state(me)
    }

    fn on_wipe(&self, _old: &State, me: NodeId) -> State {
        State::new(me, self.servers)
    }

    fn given(&self, state: &mut State, words: &[&str]) -> Result<(), String> {
        self.check_line(state.me, words)
    }

    fn on_start(&self, state: &mut State, cx: &mut Cx<'_, Paxos>) {
        let (promised, round) = (state.promised, state.round);
        if round > 0 || !promised.is_none() {
            let kept = match (self.flaws.promise_forgotten, self.flaws.accepted_forgotten) {
                (false, false) => "the promise and the value",
                (false, true) => "only the promise",
                (true, false) => "only the value",
                (true, true) => "neither a promise nor a value",
            };
            cx.report(Note::Restored, || [promised.into(), round.into(), kept.into()]);
        }
        if self.roles.learns(state.me) {
            cx.set_timer(Timer::Ask, self.ask.0, self.ask.1);
        }
    }

    /// §2.5: an acceptor's intended response is on stable storage before it is sent, and so is the
    /// highest number that a proposer has used.
    fn on_crash(&self, old: &State, _me: NodeId) -> State {
        let mut state = old.after_crash();
        if self.flaws.promise_forgotten {
            state.promised = Ballot::default();
            state.claims.promised = None;
        }
        if self.flaws.accepted_forgotten {
            state.accepted = None;
        }
        if self.flaws.ballot_reused {
            state.round = 0;
            state.claims.used = Ballot::default();
        }
        state
    }

    fn on_message(&self, state: &mut State, from: NodeId, msg: Msg, cx: &mut Cx<'_, Paxos>) {
        self.on_message_of(state, from, msg, cx);
    }

    fn on_timer(&self, state: &mut State, timer: TimerTag, cx: &mut Cx<'_, Paxos>) {
        match Timer::from(timer) {
            Timer::Retry => self.on_retry_timeout(state, cx),
            Timer::Ask => self.on_ask_timeout(state, cx),
        }
    }

    fn on_command(&self, state: &mut State, command: &Command, cx: &mut Cx<'_, Paxos>) {
        self.on_propose(state, command, cx);
    }

    fn on_request(&self, state: &mut State, request: Request<Propose>, cx: &mut Cx<'_, Paxos>) {
        self.take_request(state, request, cx);
    }

    fn kind(msg: &Msg) -> usize {
        msg.kind()
    }

    fn view(&self, state: &State, names: NodeNames) -> NodeView {
        let _ = names;
        view::node(self, state)
    }

    fn message_view(&self, msg: &Msg, names: NodeNames) -> MessageView {
        let _ = names;
        view::message(msg)
    }

    fn message_words(&self, msg: &Msg, _names: NodeNames) -> String {
        card::words(msg)
    }

    fn card(&self, node: NodeId, servers: &Servers<'_, Self>) -> Card {
        card::card(self, &servers.states[node.index()])
    }

    fn arrangement(&self, names: NodeNames) -> Arrangement {
        self.roles.arrangement(names)
    }

    fn shortcuts(&self, state: &State, _me: NodeId, names: NodeNames) -> Vec<Shortcut> {
        self.offers(state, names)
    }

    fn remark(&self, servers: &Servers<'_, Self>) -> Option<Remark> {
        card::remark(self, servers)
    }

    fn picture(&self, servers: &Servers<'_, Self>) -> Vec<Panel> {
        vec![view::ladder(self, servers)]
    }

    fn tolerates_action(params: &Params, action: &Action) -> bool {
        Paxos::new(params).quorums.tolerate(action)
    }

    fn focus(params: &mut Params, rng: &mut Rng) {
        Paxos::new(params).quorums.vary(Self::INFO, params, rng);
        fuzzing::focus(params, rng);
    }

    fn story(params: &Params, rng: &mut Rng) -> Vec<String> {
        fuzzing::story(params, rng)
    }

    fn waive(&self, verdicts: &mut Verdicts) {
        let Some(doubt) = self.quorums.doubt() else { return };
        for property in [Property::Agreement, Property::ChosenForEver] {
            verdicts.doubts(property).raise(doubt.clone());
        }
    }

    fn warnings(params: &Params, round_trip: Time) -> Vec<String> {
        let Paxos { roles, timeout_us, backoff, quorums, .. } = Paxos::new(params);
        let hasty = warnings::unless_longer(
            (Param::TIMEOUT.name, timeout_us),
            (warnings::ROUND_TRIP, round_trip),
            "proposers may give up every ballot",
        );
        let duel = warnings::unless_longer(
            (Param::BACKOFF.name, backoff.1),
            ("both phases of a ballot", 2 * round_trip),
            "proposers may keep interrupting each other",
        );
        let duel = duel.filter(|_| roles.proposers.count_ones() > 1);
        hasty.into_iter().chain(duel).chain(quorums.warning()).collect()
    }

    /// Allows for some ballots that fail, and for a learner to ask every proposer.
    fn recovery_time(params: &Params) -> Time {
        let Paxos { timeout_us, backoff, ask, .. } = Paxos::new(params);
        10 * (timeout_us + ask.1.max(backoff.1))
    }

    /// If one learner knows the chosen value, all of them must know it.
    fn unrecovered(&self, servers: &Servers<'_, Paxos>) -> Option<String> {
        let known = servers.states.iter().find_map(|state| state.learned.as_ref())?;
        let lacks = |state: &State| self.roles.learns(state.me) && state.learned.is_none();
        servers.leftover(&format!("to learn that {known} is chosen"), lacks)
    }

    fn observe(
        &self,
        monitor: &mut properties::Monitor,
        servers: &Servers<'_, Paxos>,
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        monitor.observe(self, servers, node, verdicts);
    }
}

impl Paxos {
    /// How many acceptors a phase waits for, if its quorums have that size (§2.2).
    fn quorum(&self, size: u32) -> u32 {
        if self.flaws.quorum_too_small {
            return (self.quorums.acceptors / 2).max(1);
        }
        size
    }

    fn on_message_of(&self, state: &mut State, from: NodeId, msg: Msg, cx: &mut Cx<'_, Paxos>) {
        match msg {
            Msg::Prepare(ballot) => self.on_prepare(state, from, ballot, cx),
            Msg::Promise { ballot, accepted } => {
                self.on_promise(state, from, ballot, accepted, cx);
            }
            Msg::Accept(proposal) => self.on_accept(state, from, proposal, cx),
            Msg::Accepted(proposal) => self.on_accepted(state, from, proposal, cx),
            Msg::Nack { ballot, promised } => self.on_nack(state, ballot, promised, cx),
            Msg::Inquire => self.on_inquire(state, cx),
        }
    }

    /// Sends a message. A message to the node itself is handled at once.
    fn send(&self, state: &mut State, to: NodeId, msg: Msg, cx: &mut Cx<'_, Paxos>) {
        if to == state.me {
            self.on_message_of(state, to, msg, cx);
        } else {
            cx.send(to, msg);
        }
    }
}

/// §2.4: if a new request arrives during most ballots, one proposer can keep overtaking another.
fn caution(params: &Params, demand: Demand) -> Option<String> {
    let Paxos { roles, remembers, .. } = Paxos::new(params);
    let ballots_overlap = u64::from(demand.rate) * 2 * demand.network.round_trip() >= SECOND;
    let text = "with `remember=off`, every request needs a ballot, so at this load a proposer may \
                be overtaken again and again.";
    (!remembers && roles.proposers.count_ones() > 1 && ballots_overlap).then(|| text.to_string())
}
