//! # SWIM: group membership by probes and gossip
//!
//! ## Problem
//! If every member of a group watches every other one by heartbeats, the number of messages grows
//! with the square of the group. And one broken link is enough for a false alarm.
//!
//! ## Idea
//! In each period, a member probes only one other. If no answer comes, it asks a few others to
//! probe the same member: perhaps only the link is broken. If they get no answer either, the member
//! is *suspected*. Suspicions and other news travel with the probes. A member that hears that it is
//! suspected contradicts, with a higher *incarnation number*. Only if no contradiction comes in
//! time is it declared dead.
//!
//! ## Messages
//! `Ping`, `PingReq` and `Ack`, each with some claims about members.
//!
//! ## Guarantees
//! Every member that crashes is noticed (`crash_known`), within 2n − 1 periods if members are
//! probed in turn. One broken link causes no suspicion (`others_asked`), a member is suspected
//! before it is declared dead (`suspected_first`), it survives a suspicion that it hears of in time
//! (`suspicion_refuted`), and no older claim replaces a newer one (`newer_claims_only`). False alarms
//! remain possible: `false_death`. They end when one of two members probes the other. Two members
//! that consider each other dead never do, so the group does not recover from a long partition.
//!
//! ## How to break it
//! `no_indirect_probes` suspects a member as soon as its own probe fails. `no_suspicion` declares it
//! dead at once. `no_refutation` keeps a suspected member silent. `incarnations_ignored` believes
//! every claim.
//!
//! ## What is left out
//! Joining: all members know each other from the start, and a member that restarts comes back with
//! an incarnation above the one that was declared dead, as in Memberlist. Memberlist's probes over
//! TCP, its exchange of whole lists and Lifeguard's health score are left out; its confirmations,
//! which shorten a suspicion, are here.
//!
//! ## Reference
//! Das, Gupta, Motivala, *SWIM*, DSN 2002. Suspicion timeouts as in HashiCorp's Memberlist: Dadgar,
//! Phillips, Currey, *Lifeguard*, DSN-W 2018.

mod claims;
mod card;
mod info;
mod properties;
mod rules;
pub mod timeouts;
mod view;

pub use claims::{Claim, Status};
use claims::{Member, Update};
use info::{Flaw, Note, Param};
pub use properties::Opinions;
use properties::{are_estranged, false_alarms};
use timeouts::{Suspicion, Timeouts};

use interleave_blocks::quorum::bit;
use interleave_blocks::warnings::{ROUND_TRIP, unless_longer};
use interleave_model::sort::SortShort;
use interleave_model::spec::Nothing;
use interleave_model::types::{NodeId, NodeNames, Time};
use interleave_model::view::{Card, MessageView, NodeView, Panel};
use interleave_sim::Demand;
use interleave_sim::Exceptions;
use interleave_sim::declare::Unhashed;
use interleave_sim::info::{Info, Knob, Params};
use interleave_sim::load::size_with;
use interleave_sim::protocol::{Cx, Protocol, Servers, TimerTag};
use interleave_sim::rules::RuleGroup;
use interleave_sim::verdict::Verdicts;

/// The timer of the protocol period.
pub const PERIOD: TimerTag = TimerTag(Timer::Period as u8);

/// How many claims travel in one message.
const CLAIMS_MAX: usize = 6;
/// For how many periods a member waits for the answer to a probe for another one. That member gives
/// up after one period, so the rest is a margin for clocks that drift.
const RELAY_PERIODS: u8 = 8;

/// The parameters.
#[derive(Clone, Debug)]
pub struct Swim {
    in_turn: bool,
    period_us: Time,
    answer_us: Time,
    indirect: u64,
    timeouts: Timeouts,
    no_indirect_probes: bool,
    no_suspicion: bool,
    no_refutation: bool,
    incarnations_ignored: bool,
}

/// The state of one member. Nothing is on stable storage.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct State {
    me: NodeId,
    /// Its own incarnation number, which only it raises.
    incarnation: u32,
    /// Its opinion of each member.
    members: Vec<Member>,
    /// The members in the order in which it probes them.
    order: Vec<NodeId>,
    /// The latest probe.
    probe: Option<Probe>,
    relays: Vec<Relay>,
    /// The number of its latest probe.
    number: u64,
    /// Claims to send with the next messages.
    updates: Vec<Update>,
    /// When the next suspicion ends.
    suspicion_due: Option<Time>,
    /// The members that have accused it since its last message to them, a bit for each.
    accusers: u64,
    journal: Journal,
}

/// The history of a member, for pictures and properties. No handler reads it, so only what
/// the properties remember is part of the state's hash.
#[derive(Clone, Debug, Default, Hash)]
struct Journal {
    /// True from a suspicion of itself until its next period.
    accused: Unhashed<bool>,
    /// The highest incarnation of itself that it has heard to be suspected or dead.
    accusation: Option<u32>,
    /// The latest indirect probe that succeeded: the member that was asked, and the target.
    helped: Unhashed<Option<(NodeId, NodeId)>>,
}

/// A probe of the present period.
#[derive(Clone, Copy, Debug, Hash)]
#[doc(hidden)]
pub struct Probe {
    /// The member that is probed.
    pub target: NodeId,
    number: u64,
    answered: bool,
    /// After the timeout: how many others were asked to probe, and how many should be.
    asked: Option<(u64, u64)>,
}

/// A probe on behalf of another member.
#[derive(Clone, Copy, Debug, Hash)]
struct Relay {
    number: u64,
    asked_by: NodeId,
    their_number: u64,
    periods_left: u8,
}

/// The number of a probe, which its answer repeats.
type ProbeNumber = u64;

interleave_sim::messages! {
    /// The messages between members. Each carries some claims about members.
    #[derive(Clone, Debug, Hash)]
    #[doc(hidden)]
    pub enum Msg {
        /// Are you there?
        Ping(ProbeNumber, Vec<Claim>),
        /// Please probe this member for me.
        PingReq(ProbeNumber, NodeId, Vec<Claim>),
        /// I am there, or the member that you asked me to probe is.
        Ack(ProbeNumber, Vec<Claim>) as reply,
    }
}

interleave_sim::timers! {
    enum Timer {
        /// The next probe is due.
        Period = "period",
        /// The probe has not been answered.
        Answer = "answer",
        /// A suspected member has not objected in time.
        Suspicion = "suspicion",
    }
}

impl Protocol for Swim {
    const INFO: &'static Info = &info::INFO;
    const RULES: &'static [RuleGroup] = rules::RULES;
    const KNOBS: &'static [Knob] = info::KNOBS;
    const TOPICS: &'static [&'static str] = &["opinion", "probing", "helper", "objections"];
    const ALARMS: &'static [&'static str] = &[Note::NoAnswer.id(), Note::Suspected.id()];
    const EXCEPTIONS: Exceptions = Exceptions::NONE.caution(caution).beyond_repair(
        "members that have declared each other dead exchange no more messages, until \
         one joins again",
    );
    type State = State;
    type Msg = Msg;
    type Service = Nothing;
    type Monitor = Opinions;

    fn new(params: &Params) -> Swim {
        let period_us = Param::PERIOD.get(params);
        let suspicion = Param::SUSPICION.get(params);
        Swim {
            in_turn: Param::IN_TURN.get(params),
            period_us,
            // There has to be time to ask others.
            answer_us: Param::ANSWER.get(params).min(period_us / 2),
            indirect: Param::INDIRECT.get(params),
            timeouts: Timeouts::new(suspicion, params.servers, period_us),
            no_indirect_probes: Flaw::NoIndirectProbes.is_on(params),
            no_suspicion: Flaw::NoSuspicion.is_on(params),
            no_refutation: Flaw::NoRefutation.is_on(params),
            incarnations_ignored: Flaw::IncarnationsIgnored.is_on(params),
        }
    }

    fn init(&self, me: NodeId) -> State {
        State {
            me,
            incarnation: 0,
            members: Vec::new(),
            order: Vec::new(),
            probe: None,
            relays: Vec::new(),
            number: 0,
            updates: Vec::new(),
            suspicion_due: None,
            accusers: 0,
            journal: Journal::default(),
        }
    }

    fn on_start(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        state.members = vec![Member::default(); cx.servers() as usize];
        cx.set_timer(Timer::Period, self.period_us, self.period_us);
    }

    fn on_message(&self, state: &mut State, from: NodeId, msg: Msg, cx: &mut Cx<'_, Self>) {
        let (Msg::Ping(_, claims) | Msg::PingReq(_, _, claims) | Msg::Ack(_, claims)) = &msg;
        for claim in claims {
            if claim.about == state.me && claim.status != Status::Alive {
                state.accusers |= bit(from);
            }
            self.learn(state, *claim, cx);
        }
        match msg {
            Msg::Ping(number, _) => {
                let claims = self.claims_for(state, from);
                cx.send(from, Msg::Ack(number, claims));
            }
            Msg::PingReq(number, target, _) => self.on_ping_req(state, from, number, target, cx),
            Msg::Ack(number, _) => self.on_ack(state, from, number, cx),
        }
        self.wait(state, cx);
    }

    fn on_timer(&self, state: &mut State, timer: TimerTag, cx: &mut Cx<'_, Self>) {
        match Timer::from(timer) {
            Timer::Period => self.period(state, cx),
            Timer::Answer => self.probe_indirectly(state, cx),
            Timer::Suspicion => {
                state.suspicion_due = None;
                self.end_suspicions(state, cx);
            }
        }
        self.wait(state, cx);
    }

    fn kind(msg: &Msg) -> usize {
        msg.kind()
    }

    fn size(msg: &Msg) -> u64 {
        size_with(match msg {
            Msg::Ping(_, claims) | Msg::PingReq(_, _, claims) | Msg::Ack(_, claims) => claims.len(),
        })
    }

    fn view(&self, state: &State, _names: NodeNames) -> NodeView {
        view::node(state)
    }

    fn message_view(&self, msg: &Msg, names: NodeNames) -> MessageView {
        view::message(msg, names)
    }

    fn card(&self, node: NodeId, servers: &Servers<'_, Self>) -> Card {
        card::card(node, servers)
    }

    /// A probe or an answer that carries no claim.
    fn is_background(&self, msg: &Msg) -> bool {
        matches!(msg, Msg::Ping(_, claims) | Msg::Ack(_, claims) if claims.is_empty())
    }

    fn message_words(&self, msg: &Msg, names: NodeNames) -> String {
        card::words(msg, names)
    }

    fn picture(&self, servers: &Servers<'_, Self>) -> Vec<Panel> {
        view::picture(servers)
    }

    fn warnings(params: &Params, round_trip: Time) -> Vec<String> {
        let period = (Param::PERIOD.name, Param::PERIOD.get(params));
        let consequence = "members suspect others that answer";
        unless_longer(period, (ROUND_TRIP, round_trip), consequence).into_iter().collect()
    }

    /// One probe tells a member that it is accused, and a second one brings its objection. This may
    /// have to happen in both directions.
    fn recovery_time(params: &Params) -> Time {
        let rounds_until_probed = match Param::IN_TURN.get(params) {
            true => 2,
            // A member is left out of ten rounds with a probability below e⁻¹⁰.
            false => 10,
        };
        let round = Time::from(params.servers - 1) * Param::PERIOD.get(params);
        4 * rounds_until_probed * round
    }

    /// Every member must consider every other one alive.
    fn unrecovered(&self, servers: &Servers<'_, Self>) -> Option<String> {
        let is_mutual = |(one, other, _): &_| are_estranged(servers, *one, *other);
        let (one, other, status) = false_alarms(servers).min_by_key(is_mutual)?;
        let (one, other) = (servers.names.name(one), servers.names.name(other));
        Some(format!("{one} still thinks that {other} is {}", status.word()))
    }

    fn is_beyond_repair(&self, servers: &Servers<'_, Self>) -> bool {
        let mut alarms = false_alarms(servers).peekable();
        alarms.peek().is_some() && alarms.all(|(one, other, _)| are_estranged(servers, one, other))
    }

    fn observe(
        &self,
        opinions: &mut Opinions,
        servers: &Servers<'_, Self>,
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        opinions.observe(servers, node, verdicts);
    }

    fn replaceable(_params: &Params) -> &'static [&'static str] {
        &["member"]
    }
}

impl Swim {
    /// A protocol period ends, and the next one begins with a probe.
    fn period(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        *state.journal.accused = false;
        state.relays.retain_mut(|relay| {
            relay.periods_left -= 1;
            relay.periods_left > 0
        });
        if let Some(probe) = state.probe.filter(|probe| !probe.answered && probe.asked.is_some()) {
            let incarnation = state.members[probe.target.index()].incarnation;
            let (about, by) = (probe.target, state.me);
            let status = if self.no_suspicion { Status::Dead } else { Status::Suspect };
            let claim = Claim { about, status, incarnation, by };
            self.learn(state, claim, cx);
        }
        cx.set_timer(Timer::Period, self.period_us, self.period_us);
        let Some(target) = self.next_target(state, cx) else {
            state.probe = None;
            return cx.cancel_timer(Timer::Answer);
        };
        state.number += 1;
        let number = state.number;
        state.probe = Some(Probe { target, number, answered: false, asked: None });
        let claims = self.claims_for(state, target);
        cx.send(target, Msg::Ping(number, claims));
        cx.set_timer(Timer::Answer, self.answer_us, self.answer_us);
    }

    /// Chooses the member to be probed: all in turn, in an order that is shuffled after each round,
    /// or any at random.
    fn next_target(&self, state: &mut State, cx: &mut Cx<'_, Self>) -> Option<NodeId> {
        let others = state.not_dead(state.me);
        if others.is_empty() {
            return None;
        }
        if !self.in_turn {
            return Some(others[cx.choose(others.len() as u32) as usize]);
        }
        loop {
            match state.order.pop() {
                Some(member) if others.contains(&member) => return Some(member),
                Some(_) => {}
                None => {
                    let count = others.len();
                    state.order = some_of(others.clone(), count, cx);
                }
            }
        }
    }

    /// Asks others to probe a member that has not answered in time. They may have a working link to it.
    fn probe_indirectly(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        let Some(probe) = state.probe.filter(|probe| !probe.answered) else { return };
        let others = state.not_dead(probe.target);
        let wanted = self.indirect.min(others.len() as u64);
        let helpers = match self.no_indirect_probes {
            true => Vec::new(),
            false => some_of(others, wanted as usize, cx),
        };
        let asked = Some((helpers.len() as u64, wanted));
        state.probe = Some(Probe { asked, ..probe });
        cx.report(Note::NoAnswer, || [probe.target.into(), (helpers.len() as u64).into()]);
        for helper in helpers {
            let claims = self.claims_for(state, helper);
            cx.send(helper, Msg::PingReq(probe.number, probe.target, claims));
        }
    }

    fn on_ping_req(
        &self,
        state: &mut State,
        asked_by: NodeId,
        their_number: u64,
        target: NodeId,
        cx: &mut Cx<'_, Self>,
    ) {
        state.number += 1;
        let number = state.number;
        state.relays.push(Relay { number, asked_by, their_number, periods_left: RELAY_PERIODS });
        let claims = self.claims_for(state, target);
        cx.send(target, Msg::Ping(number, claims));
    }

    fn on_ack(&self, state: &mut State, from: NodeId, number: u64, cx: &mut Cx<'_, Self>) {
        if let Some(probe) = &mut state.probe
            && probe.number == number
        {
            if !probe.answered && from != probe.target {
                cx.report(Note::ReachedByOthers, || [probe.target.into(), from.into()]);
                *state.journal.helped = Some((from, probe.target));
            }
            probe.answered = true;
            return cx.cancel_timer(Timer::Answer);
        }
        if let Some(place) = state.relays.iter().position(|relay| relay.number == number) {
            let relay = state.relays.remove(place);
            let claims = self.claims_for(state, relay.asked_by);
            cx.send(relay.asked_by, Msg::Ack(relay.their_number, claims));
        }
    }

    /// Takes a claim into account if it is newer than what is known, and passes it on.
    fn learn(&self, state: &mut State, claim: Claim, cx: &mut Cx<'_, Self>) {
        if claim.about == state.me {
            return self.refute(state, claim, cx);
        }
        let member = &mut state.members[claim.about.index()];
        let differs = (claim.status, claim.incarnation) != (member.status, member.incarnation);
        if !(claim.overrides(member) || self.incarnations_ignored && differs) {
            if !differs && let Some(suspicion) = &mut member.suspicion {
                // Another member suspects it too, so less time is left.
                if self.timeouts.confirm(suspicion, claim.by) {
                    cx.report(Note::Confirmed, || [claim.about.into(), claim.by.into()]);
                    state.piggyback(claim);
                }
            }
            return;
        }
        member.status = claim.status;
        member.incarnation = claim.incarnation;
        member.suspicion = (claim.status == Status::Suspect)
            .then(|| Suspicion { since: cx.clock(), accusers: bit(claim.by) });
        state.piggyback(claim);
        let about = claim.about.into();
        match claim.status {
            Status::Suspect => cx.report(Note::Suspected, || [about, claim.by.into()]),
            Status::Dead => cx.report(Note::DeclaredDead, || [about, claim.by.into()]),
            Status::Alive => cx.report(Note::AliveAgain, || [about, claim.incarnation.into()]),
        }
    }

    /// Contradicts a suspicion: only the member itself may raise its incarnation number.
    fn refute(&self, state: &mut State, claim: Claim, cx: &mut Cx<'_, Self>) {
        if claim.status == Status::Alive || claim.incarnation < state.incarnation {
            return;
        }
        *state.journal.accused = true;
        state.journal.accusation = state.journal.accusation.max(Some(claim.incarnation));
        if self.no_refutation {
            return;
        }
        state.incarnation = claim.incarnation + 1;
        let incarnation = state.incarnation;
        cx.report(Note::Refuted, || [incarnation.into()]);
        state.piggyback(Claim {
            about: state.me,
            status: Status::Alive,
            incarnation,
            by: state.me,
        });
    }

    /// Declares every member dead that has not contradicted its suspicion in time.
    fn end_suspicions(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        let now = cx.clock();
        for about in cx.others() {
            // A clock that was set back must not prolong a suspicion by more than its length.
            if let Some(suspicion) = &mut state.members[about.index()].suspicion {
                suspicion.since = suspicion.since.min(now);
            }
            let member = state.members[about.index()];
            let over = |suspicion: Suspicion| self.timeouts.due(&suspicion) <= now;
            if member.suspicion.is_some_and(over) {
                let (incarnation, by) = (member.incarnation, state.me);
                self.learn(state, Claim { about, status: Status::Dead, incarnation, by }, cx);
            }
        }
    }

    /// Sets the timer to the end of the next suspicion.
    fn wait(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        let suspicions = state.members.iter().filter_map(|member| member.suspicion.as_ref());
        let due = suspicions.map(|suspicion| self.timeouts.due(suspicion)).min();
        if due == state.suspicion_due {
            return;
        }
        state.suspicion_due = due;
        match due {
            Some(due) => {
                let left = due.saturating_sub(cx.clock());
                cx.set_timer(Timer::Suspicion, left, left);
            }
            None => cx.cancel_timer(Timer::Suspicion),
        }
    }

    /// Returns the claims that travel with a message: those that were sent least often. A member
    /// that is suspected or thought to be dead always hears of it, and an accuser always hears the
    /// objection, even if gossip no longer spreads it.
    fn claims_for(&self, state: &mut State, to: NodeId) -> Vec<Claim> {
        let mut claims = Vec::new();
        let member = state.members[to.index()];
        if member.status != Status::Alive {
            let (status, incarnation) = (member.status, member.incarnation);
            claims.push(Claim { about: to, status, incarnation, by: state.me });
        }
        state.updates.sort_short_by_key(|update| update.sent);
        for update in &mut state.updates {
            if claims.len() < CLAIMS_MAX && update.claim.about != to {
                update.sent += 1;
                claims.push(update.claim);
            }
        }
        let most = self.timeouts.transmissions;
        state.updates.retain(|update| update.sent < most);

        let (me, incarnation) = (state.me, state.incarnation);
        // The objection to an old accusation is nothing but a newer incarnation number.
        let objects = !self.no_refutation && !self.incarnations_ignored;
        let is_unanswered = objects && state.accusers & bit(to) != 0;
        if is_unanswered && claims.iter().all(|claim| claim.about != me) {
            claims.push(Claim { about: me, status: Status::Alive, incarnation, by: me });
        }
        state.accusers &= !bit(to);
        claims
    }
}

impl State {
    /// The members that are not thought to be dead, except for itself and one other.
    fn not_dead(&self, but: NodeId) -> Vec<NodeId> {
        let members = (0..).map(NodeId).zip(&self.members);
        let members = members.filter(|(member, known)| {
            *member != self.me && *member != but && known.status != Status::Dead
        });
        members.map(|(member, _)| member).collect()
    }

    /// Sends a claim along with the next messages, instead of an older one about the same member.
    fn piggyback(&mut self, claim: Claim) {
        self.updates.retain(|update| update.claim.about != claim.about);
        self.updates.push(Update { claim, sent: 0 });
    }

    /// The other members that it considers to be in this state.
    fn considers(&self, status: Status) -> Vec<NodeId> {
        let members = (0..).map(NodeId).zip(&self.members);
        let members =
            members.filter(|(member, known)| *member != self.me && known.status == status);
        members.map(|(member, _)| member).collect()
    }

    /// The probe of the present period.
    pub fn probe(&self) -> Option<Probe> {
        self.probe
    }
}

/// Returns the given number of members, in random order.
fn some_of(mut members: Vec<NodeId>, count: usize, cx: &mut Cx<'_, Swim>) -> Vec<NodeId> {
    for place in 0..count {
        let other = place + cx.choose((members.len() - place) as u32) as usize;
        members.swap(place, other);
    }
    members.truncate(count);
    members
}

/// Says why even a run without faults is not calm.
fn caution(params: &Params, demand: Demand) -> Option<String> {
    let time = (Param::ANSWER.name, Param::ANSWER.get(params));
    unless_longer(
        time,
        (ROUND_TRIP, demand.network.round_trip()),
        "members ask others to probe a member that answers",
    )
}
