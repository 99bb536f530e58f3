//! # Leader election: bully and ring
//!
//! ## Problem
//! The leader of a group has crashed. The others have to agree on a new one.
//!
//! ## Idea
//! Every server has a number, and the running server with the highest number should lead. *Bully*:
//! a server that misses the leader asks all servers with higher numbers. Each of them that runs
//! answers, and then does the same. A server without an answer becomes leader and informs the
//! others. *Ring*: each server knows only the next one. A number travels round the ring, and every
//! server with a higher number stops it. A number that comes back to its server makes it the
//! leader.
//!
//! ## Messages
//! Bully: `Election`, `Answer`, `Coordinator`. Ring: `Candidate(number)`, `Elected(number)`. Both:
//! `Alive`, from the leader to all.
//!
//! ## Guarantees
//! A server follows only one with a higher number (`higher_leads`). A server that
//! answers an election holds one itself (`answer_takes_over`), and a server that gets an answer does
//! not lead (`answer_respected`). In a ring, the highest number wins (`highest_wins`). That there is only
//! one leader is *not* guaranteed: bully takes a slow server for a crashed one (`two_leaders`).
//! When the faults are over, all servers follow the one with the highest number.
//!
//! ## How to break it
//! `answer_ignored`, `answer_only`, `lower_accepted` and `smaller_passed_on` each leave out one
//! rule.
//!
//! ## What is left out
//! Garcia-Molina's group numbers and his reorganization phase. The ring does not
//! repair itself: a command closes it around a crashed server. The leader's `Alive` goes to all
//! directly, in a ring as well.
//!
//! ## Reference
//! Garcia-Molina, *Elections in a Distributed Computing System*, IEEE Transactions on Computers,
//! 1982. Chang and Roberts, *An Improved Algorithm for Decentralized Extrema-Finding in
//! Circular Configurations of Processes*, CACM 1979.

mod card;
mod dashboard;
mod info;
mod properties;
mod rules;
mod view;

use info::{Flaw, Note, Param};
use interleave_blocks::quorum::bit;
use interleave_blocks::warnings::{ROUND_TRIP, unless_longer};
use interleave_model::spec::{Nothing, Shortcut};
use interleave_model::types::{NodeId, NodeNames, Time};
use interleave_model::view::{Arrangement, Card, MessageView, NodeView, Panel, Remark};
use interleave_sim::Exceptions;
use interleave_sim::Need;
use interleave_sim::command::Command;
use interleave_sim::declare::Unhashed;
use interleave_sim::info::{Info, Knob, Params};
use interleave_sim::keys;
use interleave_sim::protocol::{Cx, Dashboard, Protocol, Servers, TimerTag};
use interleave_sim::recovery::PROMPT;
use interleave_sim::rules::RuleGroup;
use interleave_sim::verdict::Verdicts;

/// The highest number that a `given` line may assign to a server.
#[doc(hidden)]
pub const NUMBER_MAX: u32 = 1_000;

/// The parameters.
#[derive(Clone, Debug)]
pub struct Election {
    servers: u32,
    ring: bool,
    descending: bool,
    alive_us: Time,
    silence_us: Time,
    answer_us: Time,
    answer_ignored: bool,
    answer_only: bool,
    lower_accepted: bool,
    smaller_passed_on: bool,
}

/// The state of one server.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct State {
    me: NodeId,
    /// The number that decides elections: on stable storage.
    number: u32,
    /// The next server of the ring: on stable storage.
    next: NodeId,
    /// True after a crash.
    restarted: bool,
    phase: Phase,
    /// The leader, with its number.
    leader: Option<Rank>,
    /// True if a higher number has answered its latest election. No handler reads it.
    answered: bool,
    journal: Unhashed<Journal>,
}

/// The state of a server in an election.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Phase {
    /// No election.
    Quiet,
    /// It has asked the servers with higher numbers.
    Asks,
    /// It waits for the winner's announcement.
    Waits,
}

/// A number with its server, which breaks ties.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[doc(hidden)]
pub struct Rank {
    number: u32,
    server: NodeId,
}

/// The history of a server, for pictures and properties. No handler reads it.
#[derive(Clone, Debug, Default)]
struct Journal {
    /// How many messages it has sent to find a winner.
    searching: u64,
    /// How many messages it has sent to announce a winner.
    announcing: u64,
    /// True if its latest event was to answer an election.
    answers: bool,
    /// The servers that its winning number has passed.
    passed: Passed,
}

/// The servers that a message has passed in the ring, a bit for each.
type Passed = u64;

interleave_sim::messages! {
    /// The messages between servers: three of the bully algorithm, two of the ring, one of both.
    #[derive(Clone, Debug, Hash)]
    #[doc(hidden)]
    pub enum Msg {
        /// Is a server with a higher number running?
        Election,
        /// Yes. I take over.
        Answer as reply,
        /// I lead.
        Coordinator(Rank),
        /// This number takes part in the election.
        Candidate(Rank, Passed),
        /// This number has won.
        Elected(Rank, Passed),
        /// The leader is running.
        Alive(Rank),
    }
}

interleave_sim::timers! {
    enum Timer {
        /// The server has not heard from a leader for too long.
        Leader = "leader",
        /// No higher number has answered.
        Answer = "answer",
        /// The leader tells the others that it is running.
        Alive = "alive",
    }
}

impl Protocol for Election {
    const INFO: &'static Info = &info::INFO;
    const RULES: &'static [RuleGroup] = rules::RULES;
    const KNOBS: &'static [Knob] = info::KNOBS;
    const DASHBOARD: Dashboard<Self> = dashboard::DASHBOARD;
    const TOPICS: &'static [&'static str] = &["number", "doing", "route", "result"];
    const ALARMS: &'static [&'static str] = &[Note::LeaderSilent.id(), Note::Deposed.id()];
    const NEEDS_DISKS: Option<&'static [&'static str]> = Some(&[]);
    const NEEDS: &'static [Need] = &[
        Need::one_of(Flaw::AnswerIgnored.id(), Param::RING.name, &["bully"]),
        Need::one_of(Flaw::AnswerOnly.id(), Param::RING.name, &["bully"]),
        Need::one_of(Flaw::SmallerPassedOn.id(), Param::RING.name, &["ring"]),
        Need::one_of(Param::ANSWER.name, Param::RING.name, &["bully"]),
    ];
    const EXCEPTIONS: Exceptions = Exceptions::NONE.beyond_repair(
        "a server that was removed from the ring stays out until a command puts it back",
    );
    type State = State;
    type Msg = Msg;
    type Service = Nothing;
    type Monitor = ();

    fn new(params: &Params) -> Election {
        Election {
            servers: params.servers,
            ring: Param::RING.get(params),
            descending: Param::DESCENDING.get(params),
            alive_us: Param::ALIVE.get(params),
            silence_us: Param::SILENCE.get(params),
            answer_us: Param::ANSWER.get(params),
            answer_ignored: Flaw::AnswerIgnored.is_on(params),
            answer_only: Flaw::AnswerOnly.is_on(params),
            lower_accepted: Flaw::LowerAccepted.is_on(params),
            smaller_passed_on: Flaw::SmallerPassedOn.is_on(params),
        }
    }

    fn init(&self, me: NodeId) -> State {
        State {
            me,
            number: self.number(me),
            next: NodeId((me.0 + 1) % self.servers),
            restarted: false,
            phase: Phase::Quiet,
            leader: None,
            answered: false,
            journal: Unhashed::default(),
        }
    }

    /// A restarted server may have the highest number, so it starts an election at once.
    fn on_start(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        match state.restarted {
            true => self.elect(state, cx),
            false => cx.set_timer(Timer::Leader, self.silence_us, self.silence_us),
        }
    }

    fn on_crash(&self, old: &State, me: NodeId) -> State {
        State { number: old.number, next: old.next, restarted: true, ..self.init(me) }
    }

    fn on_message(&self, state: &mut State, from: NodeId, msg: Msg, cx: &mut Cx<'_, Self>) {
        state.journal.answers = false;
        match msg {
            Msg::Election => self.on_election(state, from, cx),
            Msg::Answer => self.on_answer(state, from, cx),
            Msg::Coordinator(rank) => self.on_leader(state, rank, cx),
            Msg::Candidate(rank, passed) => self.on_candidate(state, rank, passed, cx),
            Msg::Elected(rank, passed) => self.on_elected(state, rank, passed, cx),
            // If there are two leaders, followers keep the one with the higher number.
            Msg::Alive(rank) if state.leader.is_some_and(|it| it > rank) && !state.leads() => {}
            Msg::Alive(rank) => self.on_leader(state, rank, cx),
        }
    }

    fn on_timer(&self, state: &mut State, timer: TimerTag, cx: &mut Cx<'_, Self>) {
        state.journal.answers = false;
        match Timer::from(timer) {
            Timer::Leader => {
                if state.leader.take().is_some() {
                    cx.report(Note::LeaderSilent, || []);
                }
                self.elect(state, cx);
            }
            Timer::Answer => self.lead(state, cx),
            Timer::Alive => {
                cx.broadcast(&Msg::Alive(state.rank()));
                cx.set_timer(Timer::Alive, self.alive_us, self.alive_us);
            }
        }
    }

    fn on_command(&self, state: &mut State, command: &Command, cx: &mut Cx<'_, Self>) {
        state.journal.answers = false;
        match command.id {
            "elect" => self.elect(state, cx),
            _ => state.next = command.node(0),
        }
    }

    fn given(&self, state: &mut State, words: &[&str]) -> Result<(), String> {
        let number = match words {
            ["number", number] if self.ring => number.parse().ok().filter(|it| *it <= NUMBER_MAX),
            _ => None,
        };
        let usage = || format!("expected `number` and a number up to {NUMBER_MAX}, in a ring");
        state.number = number.ok_or_else(usage)?;
        Ok(())
    }

    fn kind(msg: &Msg) -> usize {
        msg.kind()
    }

    fn view(&self, state: &State, names: NodeNames) -> NodeView {
        view::node(self, state, names)
    }

    fn message_view(&self, msg: &Msg, names: NodeNames) -> MessageView {
        view::message(msg, names)
    }

    fn card(&self, node: NodeId, servers: &Servers<'_, Self>) -> Card {
        card::card(self, node, servers)
    }

    fn arrangement(&self, _names: NodeNames) -> Arrangement {
        if self.ring { Arrangement::Ring } else { Arrangement::Circle }
    }

    fn remark(&self, servers: &Servers<'_, Self>) -> Option<Remark> {
        card::remark(servers)
    }

    /// The leader's heartbeat.
    fn is_background(&self, msg: &Msg) -> bool {
        matches!(msg, Msg::Alive(_))
    }

    fn message_words(&self, msg: &Msg, _names: NodeNames) -> String {
        card::words(msg)
    }

    fn shortcuts(&self, state: &State, _me: NodeId, names: NodeNames) -> Vec<Shortcut> {
        card::shortcuts(self, state, names)
    }

    fn picture(&self, servers: &Servers<'_, Self>) -> Vec<Panel> {
        view::picture(self, servers)
    }

    fn warnings(params: &Params, round_trip: Time) -> Vec<String> {
        let named = |param: keys::Duration| (param.name, param.get(params));
        let heartbeat =
            ("`alive` plus the delay of a message", Param::ALIVE.get(params) + round_trip / 2);
        let silence =
            unless_longer(named(Param::SILENCE), heartbeat, "servers replace a leader that works");
        let too_early = "servers lead before a higher number can answer";
        let answer = unless_longer(named(Param::ANSWER), (ROUND_TRIP, round_trip), too_early);
        let is_bully = !Param::RING.get(params);
        silence.into_iter().chain(answer.filter(|_| is_bully)).collect()
    }

    /// A few timeouts, or a few times round the ring if that takes longer.
    fn recovery_time(params: &Params) -> Time {
        let timeouts = Param::SILENCE.get(params) + Param::ANSWER.get(params);
        8 * timeouts.max(Time::from(params.servers) * PROMPT)
    }

    /// Commands may have removed servers from the ring permanently.
    fn is_beyond_repair(&self, servers: &Servers<'_, Self>) -> bool {
        let closed = |state: &State| state.next.0 == (state.me.0 + 1) % self.servers;
        self.ring && !servers.states.iter().all(|state| closed(state))
    }

    fn unrecovered(&self, servers: &Servers<'_, Self>) -> Option<String> {
        let highest = servers.states.iter().max_by_key(|state| state.rank())?;
        match highest.leads() {
            true => servers.difference("leaders", |state| state.leader),
            false => Some(format!(
                "{} has the highest number, but does not lead",
                servers.names.name(highest.me)
            )),
        }
    }

    fn observe(
        &self,
        _monitor: &mut (),
        servers: &Servers<'_, Self>,
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        properties::observe(servers, node, verdicts);
    }

    fn replaceable(_params: &Params) -> &'static [&'static str] {
        &["leader", "follower"]
    }

    fn waive(&self, verdicts: &mut Verdicts) {
        verdicts.waive(
            info::Property::HighestWins,
            (!self.ring).then_some("it is about `algorithm=ring`"),
        );
        for property in [info::Property::AnswerRespected, info::Property::AnswerTakesOver] {
            verdicts.waive(property, self.ring.then_some("it is about `algorithm=bully`"));
        }
    }
}

impl Election {
    /// The number of a server, unless the scenario gives it another one.
    fn number(&self, server: NodeId) -> u32 {
        if self.descending { self.servers - server.0 } else { server.0 + 1 }
    }

    fn send(&self, state: &mut State, to: NodeId, msg: Msg, cx: &mut Cx<'_, Self>) {
        match msg {
            Msg::Election | Msg::Answer | Msg::Candidate(..) => state.journal.searching += 1,
            Msg::Coordinator(_) | Msg::Elected(..) => state.journal.announcing += 1,
            Msg::Alive(_) => {}
        }
        cx.send(to, msg);
    }

    /// Starts an election.
    fn elect(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        cx.report(Note::Election, || []);
        self.stop_leading(state, cx);
        cx.set_timer(Timer::Leader, self.silence_us, self.silence_us);
        if self.ring {
            state.phase = Phase::Waits;
            let own = Msg::Candidate(state.rank(), bit(state.me));
            return self.send(state, state.next, own, cx);
        }
        state.answered = false;
        state.phase = Phase::Asks;
        let higher: Vec<NodeId> =
            cx.others().filter(|other| self.number(*other) > state.number).collect();
        if higher.is_empty() {
            return self.lead(state, cx);
        }
        for other in higher {
            self.send(state, other, Msg::Election, cx);
        }
        cx.cancel_timer(Timer::Leader);
        cx.set_timer(Timer::Answer, self.answer_us, self.answer_us);
    }

    /// Bully: answers a server with a lower number, and starts an election of its own.
    fn on_election(&self, state: &mut State, from: NodeId, cx: &mut Cx<'_, Self>) {
        self.send(state, from, Msg::Answer, cx);
        state.journal.answers = true;
        if !self.answer_only {
            self.contest(state, from, cx);
        }
    }

    /// Reacts to a candidate or leader with a lower number. The leader announces itself again, and
    /// any other server starts an election.
    fn contest(&self, state: &mut State, other: NodeId, cx: &mut Cx<'_, Self>) {
        match state.phase {
            _ if state.leads() => cx.send(other, Msg::Alive(state.rank())),
            Phase::Quiet => self.elect(state, cx),
            _ => {}
        }
    }

    /// Bully: a server with a higher number takes over. If its announcement does not come in time,
    /// the election starts again.
    fn on_answer(&self, state: &mut State, from: NodeId, cx: &mut Cx<'_, Self>) {
        if state.phase != Phase::Asks {
            return;
        }
        state.answered = true;
        if self.answer_ignored {
            return;
        }
        cx.report(Note::Answered, || [from.into()]);
        state.phase = Phase::Waits;
        cx.cancel_timer(Timer::Answer);
        cx.set_timer(Timer::Leader, self.silence_us, self.silence_us);
    }

    /// Becomes leader.
    fn lead(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        let rank = state.rank();
        state.phase = Phase::Quiet;
        state.leader = Some(rank);
        cx.report(Note::Leads, || [state.number.into()]);
        cx.cancel_timer(Timer::Leader);
        cx.cancel_timer(Timer::Answer);
        cx.set_timer(Timer::Alive, self.alive_us, self.alive_us);
        if self.ring {
            return self.send(state, state.next, Msg::Elected(rank, bit(state.me)), cx);
        }
        for other in cx.others() {
            self.send(state, other, Msg::Coordinator(rank), cx);
        }
    }

    fn stop_leading(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        if state.leads() {
            state.leader = None;
            cx.cancel_timer(Timer::Alive);
            cx.report(Note::Deposed, || []);
        }
    }

    /// Handles a leader's announcement. A leader with a lower number is rejected.
    fn on_leader(&self, state: &mut State, rank: Rank, cx: &mut Cx<'_, Self>) {
        if rank < state.rank() && !self.lower_accepted {
            cx.report(Note::Contested, || [rank.server.into(), rank.number.into()]);
            return self.contest(state, rank.server, cx);
        }
        self.stop_leading(state, cx);
        if state.leader.replace(rank) != Some(rank) {
            cx.report(Note::Follows, || [rank.server.into()]);
        }
        state.phase = Phase::Quiet;
        cx.cancel_timer(Timer::Answer);
        cx.set_timer(Timer::Leader, self.silence_us, self.silence_us);
    }

    /// Ring: handles a candidate number. Passes on a higher one, stops a lower one, and becomes
    /// leader if it is the server's own.
    fn on_candidate(&self, state: &mut State, rank: Rank, passed: u64, cx: &mut Cx<'_, Self>) {
        let own = state.rank();
        if rank == own {
            if state.phase == Phase::Waits {
                state.journal.passed = passed;
                self.lead(state, cx);
            }
            return;
        }
        if passed & bit(state.me) != 0 {
            // The number has passed the whole ring without reaching its server, which has left the
            // ring.
            return cx.report(Note::Orphan, || [rank.number.into()]);
        }
        if rank > own || self.smaller_passed_on {
            cx.report(Note::PassedOn, || [rank.number.into(), own.number.into()]);
            state.phase = Phase::Waits;
            self.stop_leading(state, cx);
            cx.set_timer(Timer::Leader, self.silence_us, self.silence_us);
            let msg = Msg::Candidate(rank, passed | bit(state.me));
            return self.send(state, state.next, msg, cx);
        }
        cx.report(Note::Stopped, || [rank.number.into(), own.number.into()]);
        self.contest(state, rank.server, cx);
    }

    /// Ring: the winner is announced, once round the ring.
    fn on_elected(&self, state: &mut State, rank: Rank, passed: u64, cx: &mut Cx<'_, Self>) {
        if passed & bit(state.me) != 0 {
            return;
        }
        self.on_leader(state, rank, cx);
        if state.leader == Some(rank) {
            let msg = Msg::Elected(rank, passed | bit(state.me));
            self.send(state, state.next, msg, cx);
        }
    }
}

impl State {
    fn rank(&self) -> Rank {
        Rank { number: self.number, server: self.me }
    }

    fn leads(&self) -> bool {
        self.leader == Some(self.rank())
    }
}
