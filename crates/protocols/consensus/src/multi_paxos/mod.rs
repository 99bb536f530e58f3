//! # Multi-Paxos: a sequence of commands, each chosen by an instance of Paxos
//!
//! ## Problem
//! Several servers keep replicas of a state machine, so that clients see one server that does not
//! fail, although servers crash and restart and the network loses, delays, duplicates and reorders
//! messages. For each *slot*, the first, the second and so on, the servers must agree on one
//! command. Progress needs a majority of running servers that can communicate; safety never depends
//! on it.
//!
//! ## Idea
//! Every slot is an instance of single-decree Paxos: a value is chosen when a majority of acceptors
//! has accepted it in one *ballot* (the paper: a proposal with one number). Before a server
//! proposes in a higher ballot, it asks a majority which values may already be chosen, and proposes
//! those. This phase 1 does not need the new value. So a leader runs it once for all later slots,
//! and then needs a single round trip for each command, in many slots at a time. Only progress
//! depends on having a single leader: of two leaders, the one with the higher ballot prevails, and
//! neither can undo a choice. If a crashed leader left gaps before later slots, its successor fills
//! them with no-ops, so that the later slots can be applied.
//!
//! With `phase1_quorum` and `phase2_quorum`, the phases wait for other numbers than a majority
//! (`blocks::flexible`). The guarantees hold if the two add up to more than the number of acceptors.
//!
//! ## Messages
//! `Prepare`, `Promise`, `Accept`, `Accepted` are phases 1a, 1b, 2a, 2b of §2.2. A Promise reports
//! every slot from the first that the candidate asks for. `Nack` refuses a ballot and names the
//! promised one (§2.2, last paragraph). `Heartbeat` names the leader and the last slot up to which
//! everything is chosen (§2.3: the distinguished learner informs the others). With `Learn` and
//! `Chosen`, a learner gets slots that it missed.
//!
//! ## Guarantees
//! For each slot: agreement, validity, and that only chosen values are learned (§2.1); P1a and P2b,
//! from which these follow (§2.2); and that proposals have different numbers (§2.2). For the whole
//! sequence: all servers apply the same commands in the same order (§3), and a request takes effect
//! at most once. All are checked after every event, in `properties.rs`.
//!
//! ## How to break it
//! Each flaw removes one rule: `skip_phase_1` (§3), `accepted_value_ignored` (P2c),
//! `promise_forgotten` (§2.5), `quorum_too_small` (§2.2), `gap_skipped` (§3), `apply_twice`
//! (exactly-once), `proposal_changed` (§2.2).
//!
//! ## What is left out, and where this differs from the paper
//! - Every server has all three roles, as in §2.5 and §3. Changes of the set of servers (§3, last
//!   paragraph), snapshots and leases (*Paxos Made Live*, §5) are left out: accepted slots are kept
//!   for ever, and reads are commands like any other.
//! - The paper leaves leader election to a separate algorithm (§2.4, §3). Here a server that hears
//!   from no leader for a random time begins phase 1; the higher ballot wins.
//! - A server that learns of a higher ballot from any message promises it. This is safe, and makes the
//!   server's own next ballot higher.
//! - The paper keeps only promises, accepted proposals and the proposer's highest number on stable
//!   storage (§2.5). Here a learner also stores the chosen values after every 16 slots, or a restart of all
//!   servers would choose the whole log again. It learns the later ones again from its leader.
//! - An acceptor does not answer a candidate that is far behind with a promise, which would have to
//!   report all that the candidate lacks. It sends the chosen values in batches instead.
//! - On a slow link, a promise comes in pieces. The candidate repeats its Prepare for the later slots.
//! - A learner learns only from the leader what is chosen, and only up to the first gap. It does not
//!   need to ask for slots that it has accepted in the leader's own ballot.
//! - A lost Prepare is not resent in the same ballot: the next election timeout is the retry. An
//!   Accept without an answer is resent after a heartbeat.
//! - A step at a server is atomic: what it stores is on stable storage before its messages leave.
//!
//! ## Reference
//! Leslie Lamport, *Paxos Made Simple*, ACM SIGACT News 32(4), 2001: §2.1 the problem, §2.2
//! choosing a value (P1, P2a to P2c, phases 1 and 2), §2.3 learning, §2.4 progress, §2.5 the
//! implementation, §3 a state machine. For the practical parts: Robbert van Renesse and Deniz
//! Altinbuken, *Paxos Made Moderately Complex*, ACM Computing Surveys 47(3), 2015; Tushar Chandra,
//! Robert Griesemer and Joshua Redstone, *Paxos Made Live*, PODC 2007. Sessions: Ongaro and
//! Ousterhout, *In Search of an Understandable Consensus Algorithm*, 2014, §8.

use std::rc::Rc;

use interleave_blocks::ballot::Ballot;
use interleave_blocks::flexible::Quorums;
use interleave_blocks::sessions::Command;
use interleave_blocks::warnings;
use interleave_model::spec::{KeyValue, KeyValueOp};
use interleave_model::types::{NodeId, NodeNames, Time};
use interleave_model::view::{Card, MessageView, NodeView, Panel, Remark};
use interleave_sim::Demand;
use interleave_sim::Exceptions;
use interleave_sim::GivenStates;
use interleave_sim::Need;
use interleave_sim::action::Action;
use interleave_sim::info::{Info, Knob, Params};
use interleave_sim::load::size_with;
use interleave_sim::protocol::{Cx, Dashboard, Protocol, Request, Servers, TimerTag};
use interleave_sim::rng::Rng;
use interleave_sim::rules::RuleGroup;
use interleave_sim::session::Setup;
use interleave_sim::verdict::Verdicts;

pub mod ledger;
pub mod state;

mod card;
mod given;
mod dashboard;
mod info;
mod learning;
mod phase1;
mod phase2;
mod properties;
mod rules;
mod start;
mod story;
#[cfg(test)]
mod tests;
mod view;

use info::{Flaw, Note, Param, Property};
use ledger::{Proposal, Slot};
use start::Start;
pub use state::State;

#[doc(hidden)]
pub use given::SLOTS_MAX;

/// The parameters.
#[derive(Clone, Debug)]
pub struct MultiPaxos {
    servers: u32,
    election: (Time, Time),
    heartbeat_us: Time,
    window: u64,
    bundle: u64,
    batch: u64,
    quorums: Quorums,
    flaws: Flaws,
    /// What follows from all `given` lines together.
    start: Start,
}

/// The flaws: rules that are left out.
#[derive(Clone, Debug)]
struct Flaws {
    skip_phase_1: bool,
    accepted_value_ignored: bool,
    promise_forgotten: bool,
    quorum_too_small: bool,
    gap_skipped: bool,
    apply_twice: bool,
    proposal_changed: bool,
}

interleave_sim::messages! {
    /// The messages between servers.
    #[derive(Clone, Debug, PartialEq, Eq, Hash)]
    #[doc(hidden)]
    pub enum Msg {
        /// Phase 1a: a candidate asks for a promise for all slots from a number on.
        Prepare(Prepare),
        /// Phase 1b: the promise, and the commands that were accepted so far.
        Promise(Promise) as reply,
        /// Phase 2a: the leader proposes a command for a slot.
        Accept(Accept),
        /// Phase 2b: the acceptor has accepted the command.
        Accepted(Accepted) as reply,
        /// A refusal: the acceptor has promised a higher ballot.
        Nack(Nack) as reply,
        /// The leader is running, and all slots up to a number are chosen.
        Heartbeat(Heartbeat),
        /// A server asks for slots that it has missed.
        Learn(Learn),
        /// The commands that are chosen in these slots.
        Chosen(Chosen) as reply,
    }
}

interleave_sim::timers! {
    enum Timer {
        /// The server has not heard from a leader for too long: it starts phase 1 of a new ballot.
        Election = "election",
        /// The leader's next heartbeat is due.
        Heartbeat = "heartbeat",
    }
}

/// Phase 1a: a candidate asks acceptors to accept no proposal of a lower ballot, in any slot.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Prepare {
    /// The candidate's ballot.
    pub ballot: Ballot,
    /// The first slot whose chosen value the candidate does not know.
    pub first: Slot,
}

/// Phase 1b: the promise.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Promise {
    /// The promised ballot.
    pub ballot: Ballot,
    /// The proposals that the acceptor has accepted, from the candidate's first slot on.
    pub accepted: Rc<[(Slot, Proposal)]>,
    /// If a slow link has no room for all of them: the slot from which the candidate must ask again.
    pub rest: Option<Slot>,
}

/// Phase 2a: the leader proposes a value in a slot.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Accept {
    /// The leader's ballot.
    pub ballot: Ballot,
    /// The slot.
    pub slot: Slot,
    /// The value.
    pub command: Command,
    /// Every slot up to this one is chosen, as far as the leader knows.
    pub chosen: Slot,
}

/// Phase 2b: the acceptance.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Accepted {
    /// The ballot.
    pub ballot: Ballot,
    /// The slot.
    pub slot: Slot,
}

/// A refusal.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Nack {
    /// The refused ballot.
    pub ballot: Ballot,
    /// The higher ballot that the acceptor has promised.
    pub promised: Ballot,
}

/// A heartbeat of the leader.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Heartbeat {
    /// The leader's ballot.
    pub ballot: Ballot,
    /// Every slot up to this one is chosen, as far as the leader knows.
    pub chosen: Slot,
}

/// A learner asks for chosen values.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Learn {
    /// The first slot that it misses.
    pub first: Slot,
}

/// The chosen values of consecutive slots.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Chosen {
    /// The first of them.
    pub first: Slot,
    /// The proposals that were chosen, from that slot on.
    pub proposals: Rc<[Proposal]>,
    /// Every slot up to this one is chosen, as far as the sender knows.
    pub chosen: Slot,
}

impl Msg {
    /// The highest ballot that the message shows to be in use, or 0.
    fn ballot(&self) -> Ballot {
        match self {
            Msg::Prepare(message) => message.ballot,
            Msg::Accept(message) => message.ballot,
            Msg::Heartbeat(message) => message.ballot,
            Msg::Nack(message) => message.promised,
            Msg::Chosen(message) => {
                let ballots = message.proposals.iter().map(|proposal| proposal.ballot);
                ballots.max().unwrap_or_default()
            }
            Msg::Promise(_) | Msg::Accepted(_) | Msg::Learn(_) => Ballot::default(),
        }
    }
}

impl Protocol for MultiPaxos {
    const INFO: &'static Info = &info::INFO;
    const RULES: &'static [RuleGroup] = rules::RULES;
    const KNOBS: &'static [Knob] = info::KNOBS;
    const DASHBOARD: Dashboard<Self> = dashboard::DASHBOARD;
    const TOPICS: &'static [&'static str] = &["log", "waiting"];
    const TAKES_USERS: bool = true;
    const RATES: &'static [u32] = interleave_sim::load::HIGH_RATES;
    const ALARMS: &'static [&'static str] = &[Note::BecameCandidate.id()];
    const SENT_ONCE: &'static [&'static str] = &["Prepare", "Accept"];
    const NEEDS: &'static [Need] = &[Need::load(Param::BUNDLE.name)];
    const GIVEN: GivenStates = GivenStates::INDEPENDENT
        .unreachable(|setup| MultiPaxos::of_setup(setup).start.unreachable)
        .replaced(given::replaced);
    const EXCEPTIONS: Exceptions = Exceptions::NONE.caution(caution);
    type State = State;
    type Msg = Msg;
    type Service = KeyValue;
    type Monitor = properties::Monitor;

    fn new(params: &Params) -> MultiPaxos {
        MultiPaxos {
            servers: params.servers,
            election: Param::ELECTION.get(params),
            heartbeat_us: Param::HEARTBEAT.get(params),
            window: Param::WINDOW.get(params),
            bundle: Param::BUNDLE.get(params),
            batch: Param::BATCH.get(params),
            quorums: Quorums::new(Self::INFO, params, params.servers),
            flaws: Flaws {
                skip_phase_1: Flaw::SkipPhase1.is_on(params),
                accepted_value_ignored: Flaw::AcceptedValueIgnored.is_on(params),
                promise_forgotten: Flaw::PromiseForgotten.is_on(params),
                quorum_too_small: Flaw::QuorumTooSmall.is_on(params),
                gap_skipped: Flaw::GapSkipped.is_on(params),
                apply_twice: Flaw::ApplyTwice.is_on(params),
                proposal_changed: Flaw::ProposalChanged.is_on(params),
            },
            start: Start::default(),
        }
    }

    fn of_setup(setup: &Setup) -> MultiPaxos {
        let paxos = MultiPaxos::new(&setup.params);
        MultiPaxos { start: Start::new(paxos.quorums, setup), ..paxos }
    }

    fn init(&self, me: NodeId) -> State {
        self.start.state(me)
    }

    fn on_wipe(&self, _old: &State, me: NodeId) -> State {
        State::new(me)
    }

    fn on_start(&self, state: &mut State, cx: &mut Cx<'_, MultiPaxos>) {
        if !state.promised.is_none() {
            let (promised, last) = (state.promised, state.accepted.last());
            cx.report(Note::Restored, || [promised.into(), last.into()]);
        }
        self.reset_election_timer(cx);
        self.advance(state, cx);
    }

    /// §2.5: the acceptor's promise and accepted proposals, and the proposer's highest round.
    fn on_crash(&self, old: &State, _me: NodeId) -> State {
        let mut state = old.after_crash();
        if self.flaws.promise_forgotten {
            state.promised = Ballot::default();
        }
        state
    }

    fn on_message(&self, state: &mut State, from: NodeId, msg: Msg, cx: &mut Cx<'_, MultiPaxos>) {
        if msg.ballot() > state.promised {
            self.adopt_ballot(state, msg.ballot(), cx);
        }
        match msg {
            Msg::Prepare(prepare) => self.on_prepare(state, from, &prepare, cx),
            Msg::Promise(promise) => self.on_promise(state, from, &promise, cx),
            Msg::Accept(accept) => self.on_accept(state, from, accept, cx),
            Msg::Accepted(reply) => self.on_accepted(state, from, &reply, cx),
            Msg::Nack(nack) => self.on_nack(state, from, &nack, cx),
            Msg::Heartbeat(heartbeat) => self.on_heartbeat(state, from, &heartbeat, cx),
            Msg::Learn(learn) => self.on_learn(state, from, &learn, cx),
            Msg::Chosen(reply) => self.on_chosen(state, from, &reply, cx),
        }
    }

    fn on_timer(&self, state: &mut State, timer: TimerTag, cx: &mut Cx<'_, MultiPaxos>) {
        match Timer::from(timer) {
            Timer::Election => self.on_election_timeout(state, cx),
            Timer::Heartbeat => self.on_heartbeat_timeout(state, cx),
        }
    }

    fn on_request(
        &self,
        state: &mut State,
        request: Request<KeyValueOp>,
        cx: &mut Cx<'_, MultiPaxos>,
    ) {
        self.take_request(state, request, cx);
    }

    fn kind(msg: &Msg) -> usize {
        msg.kind()
    }

    fn size(msg: &Msg) -> u64 {
        size_with(match msg {
            Msg::Accept(_) => 1,
            Msg::Promise(promise) => promise.accepted.len(),
            Msg::Chosen(chosen) => chosen.proposals.len(),
            _ => 0,
        })
    }

    fn view(&self, state: &State, names: NodeNames) -> NodeView {
        view::node(self, state, names)
    }

    fn message_view(&self, msg: &Msg, names: NodeNames) -> MessageView {
        view::message(msg, names)
    }

    fn message_words(&self, msg: &Msg, _names: NodeNames) -> String {
        card::words(msg)
    }

    fn is_background(&self, msg: &Self::Msg) -> bool {
        matches!(msg, Msg::Heartbeat(_))
    }

    fn card(&self, node: NodeId, servers: &Servers<'_, Self>) -> Card {
        card::card(&servers.states[node.index()])
    }

    fn remark(&self, servers: &Servers<'_, Self>) -> Option<Remark> {
        card::remark(self, servers)
    }

    fn picture(&self, servers: &Servers<'_, Self>) -> Vec<Panel> {
        vec![view::logs(servers)]
    }

    fn tolerates_action(params: &Params, action: &Action) -> bool {
        MultiPaxos::new(params).quorums.tolerate(action)
    }

    fn focus(params: &mut Params, rng: &mut Rng) {
        MultiPaxos::new(params).quorums.vary(Self::INFO, params, rng);
    }

    fn story(params: &Params, rng: &mut Rng) -> Vec<String> {
        story::gap(params, rng)
    }

    fn waive(&self, verdicts: &mut Verdicts) {
        let Some(doubt) = self.quorums.doubt() else { return };
        for property in
            [Property::Agreement, Property::ChosenStaysChosen, Property::StateMachineSafety]
        {
            verdicts.doubts(property).raise(doubt.clone());
        }
    }

    fn warnings(params: &Params, round_trip: Time) -> Vec<String> {
        let MultiPaxos { election, heartbeat_us, quorums, .. } = MultiPaxos::new(params);
        let mut warnings = warnings::of_elections(election, heartbeat_us, round_trip);
        warnings.extend(quorums.warning());
        warnings
    }

    fn bottleneck(params: &Params, demand: Demand) -> Option<String> {
        let slots = Param::WINDOW.get(params) * Param::BUNDLE.get(params);
        let limit =
            format!("`window` times `bundle` lets {slots} of the requests pass in a round trip");
        warnings::unless_passing(slots, (demand.rate, demand.round_trip(0)), &limit)
    }

    /// Allows for some elections without a winner.
    fn recovery_time(params: &Params) -> Time {
        12 * Param::ELECTION.get(params).1
    }

    fn unrecovered(&self, servers: &Servers<'_, MultiPaxos>) -> Option<String> {
        let has_leader = servers.states.iter().any(|state| state.is_leader());
        let vacancy = (!has_leader).then(|| "no server leads".to_string());
        vacancy.or_else(|| servers.difference("slots applied", |state| state.applied))
    }

    fn observe(
        &self,
        monitor: &mut properties::Monitor,
        servers: &Servers<'_, MultiPaxos>,
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        monitor.observe(self.quorums, servers, node, verdicts);
    }

    fn given(&self, state: &mut State, words: &[&str]) -> Result<(), String> {
        given::given(self.servers, state, words)
    }

    fn position(&self, node: NodeId, servers: &Servers<'_, Self>) -> Option<u64> {
        Some(servers.states[node.index()].applied)
    }
}

impl MultiPaxos {
    /// How many acceptors a phase waits for, if its quorums have that size (§2.2).
    fn quorum(&self, size: u32) -> u32 {
        if self.flaws.quorum_too_small {
            return (self.servers / 2).max(1);
        }
        size
    }
}

/// Says why even a run without faults is not calm.
fn caution(params: &Params, demand: Demand) -> Option<String> {
    let time = (Param::HEARTBEAT.name, Param::HEARTBEAT.get(params));
    warnings::unless_longer(
        time,
        (warnings::ROUND_TRIP, demand.network.round_trip()),
        "proposals are repeated before their answers can arrive",
    )
}
