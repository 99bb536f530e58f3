//! # NTP: setting a clock over a network
//!
//! ## Problem
//! Every quartz drifts. A host can ask a better clock for the time, but the answer is old when it
//! arrives, the host cannot measure how old, and the other clock may be wrong.
//!
//! ## Idea
//! An exchange has four timestamps: the request leaves at t1 and arrives at t2, and the answer
//! leaves at t3 and arrives at t4. The round trip is (t4 − t1) − (t3 − t2). If both ways take
//! equally long, the offset of the source's clock is ((t2 − t1) + (t3 − t4)) / 2. Otherwise that
//! is wrong by up to half the round trip, so each answer is an interval. The host takes the middle
//! of the times on which most intervals agree (`marzullo.rs`), provided that they are a majority.
//! It then *steps* its wall clock, or *slews* it: the clock runs faster or slower for a while.
//!
//! The first servers are the sources, and the others are hosts. `clock n4 drift=… offset=…` changes
//! a quartz and sets a clock; a wrong source is one whose clock was changed like this.
//!
//! ## Messages
//! `Poll` (a packet of mode 3), `Answer` (mode 4).
//!
//! ## Guarantees
//! `half_round_trip` always holds. `error_within_bound` needs a majority of correct sources, and
//! like `duration_right` a drift within `tolerance`.
//!
//! ## How to break it
//! `delay_ignored` takes t3 as the present time. `origin_unchecked` matches a late answer to a
//! later poll. `sources_averaged` omits the selection. `wall_clock_duration` measures a duration on
//! the clock that NTP corrects.
//!
//! ## What is left out
//! Strata, leap seconds and authentication. Each poll stands alone: there is no filter over the last
//! eight samples, and the host does not learn the frequency of its quartz. The selection is
//! Marzullo's own; RFC 5905 widens its result and then clusters and combines. A step happens at
//! once, without the RFC's wait for a confirmation. Polls and slews are much faster than those of
//! ntpd (64 s, 500 ppm), so that a run takes seconds. A crash loses the correction. Where ntpd
//! exits because of a huge offset, a host keeps polling. The monotonic clock is the bare quartz,
//! like `CLOCK_MONOTONIC_RAW` of Linux, whose `CLOCK_MONOTONIC` is slewed but never stepped.
//!
//! ## Reference
//! Mills et al., *Network Time Protocol Version 4*, RFC 5905, §8 (on-wire protocol), §11.2.1
//! (selection), §11.3 (clock discipline); Marzullo, *Maintaining the Time in a Distributed System*,
//! 1984.

mod card;
mod host;
mod info;
mod marzullo;
mod properties;
mod rules;
mod state;
mod view;

use info::{Flaw, Note, Param};
use state::{Answer, Msg, Poll, State, Timer};

use super::physical::{Reading, exceeds_drift};
use interleave_blocks::warnings::{ROUND_TRIP, unless_longer};
use interleave_model::spec::{Nothing, Shortcut};
use interleave_model::types::{NodeId, NodeNames, SECOND, Time};
use interleave_model::view::{Arrangement, Board, Card, Field, MessageView, NodeView, Panel};
use interleave_sim::Need;
use interleave_sim::action::{Action, Target};
use interleave_sim::command::Command;
use interleave_sim::info::{Info, Knob, Params};
use interleave_sim::protocol::{Cx, Protocol, Servers, TimerTag};
use interleave_sim::rng::Rng;
use interleave_sim::rules::RuleGroup;
use interleave_sim::truth::Truth;
use interleave_sim::verdict::Verdicts;

/// The parameters.
#[derive(Clone, Debug)]
pub struct Ntp {
    sources: u32,
    poll: Time,
    service: Time,
    correction: Correction,
    slew_ppm: u64,
    tolerance_ppm: u64,
    delay_ignored: bool,
    origin_unchecked: bool,
    sources_averaged: bool,
    wall_clock_duration: bool,
}

/// How a host corrects its clock.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Correction {
    /// It steps over large offsets, and slews small ones.
    Auto,
    Step,
    Slew,
}

impl Protocol for Ntp {
    const INFO: &'static Info = &info::INFO;
    const RULES: &'static [RuleGroup] = rules::RULES;
    const KNOBS: &'static [Knob] = info::KNOBS;
    const TOPICS: &'static [&'static str] =
        &["error", "sync", "stopwatch", "reading", "interval", "ways"];
    const ALARMS: &'static [&'static str] =
        &[Note::Bogus.id(), Note::Outvoted.id(), Note::NoMajority.id()];
    const NEEDS_DISKS: Option<&'static [&'static str]> = Some(&[]);
    const NEEDS: &'static [Need] = &[
        Need::above_one(Flaw::SourcesAveraged.id(), Param::SOURCES.name),
        Need::one_of(Param::SLEW.name, Param::CORRECTION.name, &["auto", "slew"]),
    ];
    type State = State;
    type Msg = Msg;
    type Service = Nothing;
    type Monitor = ();

    fn new(params: &Params) -> Ntp {
        Ntp {
            sources: (Param::SOURCES.get(params) as u32).min(params.servers - 1),
            poll: Param::POLL.get(params),
            service: Param::SERVICE.get(params),
            correction: Param::CORRECTION.get(params),
            slew_ppm: Param::SLEW.get(params),
            tolerance_ppm: Param::TOLERANCE.get(params),
            delay_ignored: Flaw::DelayIgnored.is_on(params),
            origin_unchecked: Flaw::OriginUnchecked.is_on(params),
            sources_averaged: Flaw::SourcesAveraged.is_on(params),
            wall_clock_duration: Flaw::WallClockDuration.is_on(params),
        }
    }

    fn init(&self, me: NodeId) -> State {
        State::new(me)
    }

    fn on_start(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        if !self.is_source(state.me) {
            state.record_error(cx);
            cx.set_timer(Timer::Poll, self.poll, self.poll);
        }
    }

    fn on_crash(&self, old: &State, _me: NodeId) -> State {
        old.crashed()
    }

    fn on_message(&self, state: &mut State, from: NodeId, msg: Msg, cx: &mut Cx<'_, Self>) {
        match msg {
            Msg::Poll(poll) => self.on_poll(state, from, poll, cx),
            Msg::Answer(answer) => self.on_answer(state, from, answer, cx),
        }
    }

    fn on_timer(&self, state: &mut State, timer: TimerTag, cx: &mut Cx<'_, Self>) {
        match Timer::from(timer) {
            Timer::Poll => self.poll(state, cx),
            Timer::Patience => self.select(state, cx),
            Timer::Slew => self.end_slew(state, cx),
            // It has a key.
            Timer::Service => {}
        }
    }

    fn on_timer_for(&self, state: &mut State, _timer: TimerTag, key: u64, cx: &mut Cx<'_, Self>) {
        if let Some((host, answer)) = state.unanswered.remove(&key) {
            let (t3, true_t3) = (cx.signed_clock(), cx.true_time() as Reading);
            let answer = Answer { t3, true_t3, ..answer };
            *state.answered = Some((host, answer));
            cx.send(host, Msg::Answer(answer));
        }
    }

    fn on_command(&self, state: &mut State, command: &Command, cx: &mut Cx<'_, Self>) {
        match command.id {
            _ if self.is_source(state.me) => cx.report(Note::NotAHost, || []),
            "poll" => self.poll(state, cx),
            "begin" => self.begin(state, cx),
            _ => self.end(state, cx),
        }
    }

    fn kind(msg: &Msg) -> usize {
        msg.kind()
    }

    fn view(&self, state: &State, _names: NodeNames) -> NodeView {
        view::node(self, state)
    }

    fn true_fields(&self, state: &State, _me: NodeId, truth: Truth<'_>) -> Vec<Field> {
        view::true_fields(state, truth)
    }

    fn message_view(&self, msg: &Msg, _names: NodeNames) -> MessageView {
        view::message(msg)
    }

    fn message_words(&self, msg: &Msg, _names: NodeNames) -> String {
        card::message_words(msg)
    }

    fn node_name(&self, node: NodeId, names: NodeNames) -> Option<String> {
        let (job, place, count) = match self.is_source(node) {
            true => ("Source", node.0, self.sources),
            false => ("Host", node.0 - self.sources, names.servers - self.sources),
        };
        Some(if count == 1 { job.to_string() } else { format!("{job} {}", place + 1) })
    }

    fn card(&self, node: NodeId, servers: &Servers<'_, Self>) -> Card {
        card::card(self, node, servers)
    }

    fn true_board(&self, board: &mut Board, servers: &Servers<'_, Self>, truth: Truth<'_>) {
        card::add_truth(board, servers, truth);
    }

    fn arrangement(&self, names: NodeNames) -> Arrangement {
        let (sources, hosts) = names.servers().partition(|&node| self.is_source(node));
        Arrangement::Tiers(vec![sources, hosts])
    }

    fn shortcuts(&self, state: &State, me: NodeId, _names: NodeNames) -> Vec<Shortcut> {
        if self.is_source(me) {
            return Vec::new();
        }
        let stopwatch = match state.begun {
            Some(_) => Shortcut::new("Stop the stopwatch", "end"),
            None => Shortcut::new("Start a stopwatch", "begin"),
        };
        vec![Shortcut::new("Ask for the time", "poll"), stopwatch]
    }

    fn true_picture(&self, servers: &Servers<'_, Self>, truth: Truth<'_>) -> Vec<Panel> {
        view::pictures(self, servers, truth)
    }

    fn observe(&self, _: &mut (), servers: &Servers<'_, Self>, node: NodeId, found: &mut Verdicts) {
        properties::observe(self, &servers.states[node.index()], servers.names, found);
    }

    fn tolerates_action(params: &Params, action: &Action) -> bool {
        let ntp = Ntp::new(params);
        match action {
            Action::Clock { target: Target::Node(node), .. } if ntp.is_source(*node) => {
                node.0 < ntp.wrong_sources_max()
            }
            Action::Clock { target: Target::Node(_), .. } => {
                !exceeds_drift(action, ntp.tolerance_ppm)
            }
            Action::Clock { .. } => false,
            _ => true,
        }
    }

    fn focus(params: &mut Params, rng: &mut Rng) {
        let sources: u32 = [1, 3, 3, 5][rng.below(4) as usize];
        Param::SOURCES.set(params, sources.into());
        params.servers = sources + rng.between(1, 2) as u32;
    }

    /// Gives clocks the errors that the properties tolerate, which random faults seldom do.
    fn story(params: &Params, rng: &mut Rng) -> Vec<String> {
        let ntp = Ntp::new(params);
        let mut lines = Vec::new();
        for node in (0..ntp.wrong_sources_max()).chain(ntp.sources..params.servers) {
            for _ in 0..rng.below(3) {
                let (at, size) = (rng.below(2_000), 1 << rng.below(10));
                let offset = rng.below(2 * size) as i64 - size as i64;
                let drift = ntp.tolerance_ppm as i64 * (rng.below(3) as i64 - 1);
                let name = node + 1;
                lines.push(format!(
                    "at {at}ms clock n{name} offset={offset:+}ms drift={drift:+}ppm"
                ));
            }
        }
        lines
    }

    fn warnings(params: &Params, round_trip: Time) -> Vec<String> {
        let ntp = Ntp::new(params);
        let needed = (
            &*format!("twice the sum of `service` and {ROUND_TRIP}"),
            2 * (round_trip + ntp.service),
        );
        Vec::from_iter(unless_longer(
            (Param::POLL.name, ntp.poll),
            needed,
            "answers may come too late",
        ))
    }

    fn recovery_time(params: &Params) -> Time {
        3 * Param::POLL.get(params) + SECOND
    }

    fn unrecovered(&self, servers: &Servers<'_, Self>) -> Option<String> {
        servers.leftover("no time that it can use", |state| {
            !self.is_source(state.me) && !state.is_synchronized()
        })
    }

    fn replaceable(_params: &Params) -> &'static [&'static str] {
        &["host"]
    }
}

impl Ntp {
    fn is_source(&self, node: NodeId) -> bool {
        node.0 < self.sources
    }

    /// How many sources a majority can outvote.
    fn wrong_sources_max(&self) -> u32 {
        (self.sources - 1) / 2
    }

    /// Notes t2. The answer leaves after the service time, and gets its t3 then.
    fn on_poll(&self, state: &mut State, host: NodeId, poll: Poll, cx: &mut Cx<'_, Self>) {
        let (t2, true_t2) = (cx.signed_clock(), cx.true_time() as Reading);
        let answer = Answer { origin: poll.origin, t2, t3: t2, true_t2, true_t3: true_t2 };
        state.polls_received += 1;
        state.unanswered.insert(state.polls_received, (host, answer));
        cx.set_timer_for(Timer::Service, state.polls_received, self.service);
    }
}
