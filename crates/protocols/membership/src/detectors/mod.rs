//! # Failure detectors: heartbeats with a fixed timeout, and φ accrual
//!
//! ## Problem
//! A server does not answer. Has it crashed, is it slow, or is the network slow? From outside, all
//! three look the same.
//!
//! ## Idea
//! Every server sends heartbeats to a monitor at regular intervals. The monitor suspects a server
//! that has been silent for too long. With a fixed timeout, *too long* is a constant. With φ
//! accrual, the monitor compares the silence with the gaps between the latest heartbeats: φ says
//! how unusual it is, and the monitor suspects the server when φ reaches a threshold.
//!
//! ## Messages
//! `Heartbeat(start, number, sent_at)`, from each server to the monitor.
//!
//! ## Guarantees
//! Completeness: `silence_noticed`. A suspicion has a reason and ends when a heartbeat refutes it:
//! `suspected_after_silence`, `heard_is_trusted`. If delays are unbounded, no detector avoids
//! mistakes (`mistaken`); the threshold only trades few mistakes for quick detection.
//!
//! ## How to break it
//! `never_forgiven` keeps a suspicion for ever. `old_heartbeats_count` takes a late or repeated
//! heartbeat for a sign of life. `sender_clock` measures the silence with two clocks.
//!
//! ## What is left out
//! Only `n1` watches, and no server watches `n1`. The paper's other half, in which each application
//! has a threshold of its own for the same φ, needs no messages. Akka's acceptable pause, which
//! shifts the distribution, is left out too. After a restart, a server begins with an empty window.
//!
//! ## Reference
//! Hayashibara, Défago, Yared, Katayama, *The φ Accrual Failure Detector*, SRDS 2004.
//! The distribution is computed as in Akka. Properties of detectors: Chandra and Toueg, JACM
//! 1996, section 2.

pub mod arrivals;
mod card;
mod info;
mod journal;
mod properties;
mod rules;
mod view;

use arrivals::Arrivals;
use info::{Flaw, Note, Param};
use journal::{Journal, News};
pub use properties::Suspicions;

use interleave_blocks::warnings::unless_longer;
use interleave_model::spec::Nothing;
use interleave_model::types::{NodeId, NodeNames, SECOND, Time};
use interleave_model::view::{Arrangement, Board, Card, MessageView, NodeView, Panel, Value};
use interleave_sim::Demand;
use interleave_sim::Exceptions;
use interleave_sim::Need;
use interleave_sim::declare::Unhashed;
use interleave_sim::info::{Info, Knob, Params};
use interleave_sim::protocol::{Cx, Protocol, Servers, TimerTag};
use interleave_sim::recovery::PROMPT;
use interleave_sim::rules::RuleGroup;
use interleave_sim::truth::Truth;
use interleave_sim::verdict::Verdicts;

/// The server that watches the others.
const MONITOR: NodeId = NodeId(0);

/// The parameters.
#[derive(Clone, Debug)]
pub struct Detectors {
    accrual: bool,
    interval_us: Time,
    timeout_us: Time,
    threshold: u64,
    /// The lateness at which φ reaches the threshold, in thousandths of a standard deviation.
    lateness: u64,
    window: u64,
    deviation_us: Time,
    never_forgiven: bool,
    old_heartbeats_count: bool,
    sender_clock: bool,
}

/// The state of one server.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct State {
    me: NodeId,
    /// How often it has started: on stable storage.
    starts: u32,
    /// Heartbeats sent since the start.
    beats: u64,
    /// The monitor's state for each server; empty at other servers.
    watched: Vec<Watched>,
    /// How often a suspicion turned out to be wrong.
    mistakes: u64,
    journal: Unhashed<Journal>,
}

/// The monitor's state for a server.
#[derive(Clone, Debug, Hash)]
struct Watched {
    /// The latest heartbeat: the start of its sender, and its number.
    latest: (u32, u64),
    arrivals: Arrivals,
    suspected: bool,
}

/// A heartbeat.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct Heartbeat {
    /// How often the sender has started.
    start: u32,
    /// Counted from 1 since that start.
    number: u64,
    /// When it was sent, by the sender's clock.
    sent_at: Time,
}

interleave_sim::messages! {
    /// The kinds of message, as users know them.
    enum Kind {
        /// Its sender is running.
        Heartbeat,
    }
}

interleave_sim::timers! {
    enum Timer {
        /// The next heartbeat is due.
        Beat = "beat",
        /// A server has been silent for too long.
        Silence = "silence",
    }
}

impl Protocol for Detectors {
    const INFO: &'static Info = &info::INFO;
    const RULES: &'static [RuleGroup] = rules::RULES;
    const KNOBS: &'static [Knob] = info::KNOBS;
    const TOPICS: &'static [&'static str] =
        &["opinion", "patience", "mistakes", "silence", "restarts", "mistaken"];
    const ALARMS: &'static [&'static str] = &[Note::Suspected.id()];
    const NEEDS_DISKS: Option<&'static [&'static str]> = Some(&[]);
    const NEEDS: &'static [Need] = &[
        Need::one_of(Param::TIMEOUT.name, Param::ACCRUAL.name, &["timeout"]),
        Need::one_of(Param::THRESHOLD.name, Param::ACCRUAL.name, &["phi"]),
        Need::one_of(Param::WINDOW.name, Param::ACCRUAL.name, &["phi"]),
        Need::one_of(Param::DEVIATION.name, Param::ACCRUAL.name, &["phi"]),
    ];
    const EXCEPTIONS: Exceptions = Exceptions::NONE.caution(caution);
    type State = State;
    type Msg = Heartbeat;
    type Service = Nothing;
    type Monitor = Suspicions;

    fn new(params: &Params) -> Detectors {
        let threshold = Param::THRESHOLD.get(params);
        Detectors {
            accrual: Param::ACCRUAL.get(params),
            interval_us: Param::INTERVAL.get(params),
            timeout_us: Param::TIMEOUT.get(params),
            threshold,
            lateness: arrivals::lateness(threshold),
            window: Param::WINDOW.get(params),
            deviation_us: Param::DEVIATION.get(params),
            never_forgiven: Flaw::NeverForgiven.is_on(params),
            old_heartbeats_count: Flaw::OldHeartbeatsCount.is_on(params),
            sender_clock: Flaw::SenderClock.is_on(params),
        }
    }

    fn init(&self, me: NodeId) -> State {
        let journal = Unhashed::default();
        State { me, starts: 0, beats: 0, watched: Vec::new(), mistakes: 0, journal }
    }

    fn on_start(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        state.starts += 1;
        if state.me != MONITOR {
            // The first heartbeats of a cluster are spread over an interval.
            return match state.starts {
                1 => cx.set_timer(Timer::Beat, 1, self.interval_us),
                _ => self.beat(state, cx),
            };
        }
        let arrivals = Arrivals::expected(self.interval_us, cx.clock());
        let watched = Watched { latest: (0, 0), arrivals, suspected: false };
        state.watched = vec![watched; cx.servers() as usize];
        state.journal.start(cx.servers(), cx.clock());
        self.wait(state, cx);
    }

    /// Only the number of starts is on stable storage.
    fn on_crash(&self, old: &State, me: NodeId) -> State {
        State { starts: old.starts, ..self.init(me) }
    }

    fn on_message(
        &self,
        state: &mut State,
        from: NodeId,
        heartbeat: Heartbeat,
        cx: &mut Cx<'_, Self>,
    ) {
        if state.me == MONITOR {
            self.suspect(state, cx);
            self.on_heartbeat(state, from, &heartbeat, cx);
            self.wait(state, cx);
        }
    }

    fn on_timer(&self, state: &mut State, timer: TimerTag, cx: &mut Cx<'_, Self>) {
        match Timer::from(timer) {
            Timer::Beat => self.beat(state, cx),
            Timer::Silence => {
                self.suspect(state, cx);
                self.wait(state, cx);
            }
        }
    }

    fn kind(_heartbeat: &Heartbeat) -> usize {
        Kind::Heartbeat.kind()
    }

    fn view(&self, state: &State, names: NodeNames) -> NodeView {
        view::node(self, state, names)
    }

    fn message_view(&self, heartbeat: &Heartbeat, _names: NodeNames) -> MessageView {
        view::message(heartbeat)
    }

    fn node_name(&self, node: NodeId, _names: NodeNames) -> Option<String> {
        card::name(node)
    }

    fn card(&self, node: NodeId, servers: &Servers<'_, Self>) -> Card {
        card::card(self, node, servers)
    }

    fn true_board(&self, board: &mut Board, servers: &Servers<'_, Self>, truth: Truth<'_>) {
        let clock = Time::try_from(truth.clock(MONITOR)).unwrap_or(0);
        card::offer_silences(board, &servers.states[MONITOR.index()], clock);
    }

    fn arrangement(&self, names: NodeNames) -> Arrangement {
        Arrangement::star(MONITOR, names)
    }

    /// Heartbeats are the only messages.
    fn is_background(&self, _heartbeat: &Heartbeat) -> bool {
        true
    }

    fn message_words(&self, heartbeat: &Heartbeat, _names: NodeNames) -> String {
        format!("heartbeat {}", heartbeat.number)
    }

    fn picture(&self, servers: &Servers<'_, Self>) -> Vec<Panel> {
        view::picture(self, servers)
    }

    fn warnings(params: &Params, round_trip: Time) -> Vec<String> {
        let gap = (
            "`interval` plus the delay of a message",
            Param::INTERVAL.get(params) + round_trip / 2,
        );
        let consequence = "the monitor suspects servers between two heartbeats";
        let warning =
            unless_longer((Param::TIMEOUT.name, Param::TIMEOUT.get(params)), gap, consequence);
        warning.filter(|_| !Param::ACCRUAL.get(params)).into_iter().collect()
    }

    fn recovery_time(params: &Params) -> Time {
        SECOND + 4 * Param::INTERVAL.get(params)
    }

    /// The monitor must have heard from every server since that server's last start, and trust it. A
    /// detector that allows no more than an ordinary gap between heartbeats keeps making mistakes.
    fn unrecovered(&self, servers: &Servers<'_, Self>) -> Option<String> {
        let ordinary_gap = self.interval_us + self.interval_us / 4 + PROMPT;
        let mut watched = servers.states[0].watched.iter().zip(servers.states).skip(1);
        watched.find_map(|(watched, state)| {
            let name = servers.names.name(state.me);
            if watched.latest.0 != state.starts {
                return Some(format!("no heartbeat of {name} has come since its start"));
            }
            let is_wrong = watched.suspected && self.patience(&watched.arrivals) > ordinary_gap;
            is_wrong.then(|| format!("{name} is still suspected"))
        })
    }

    fn observe(
        &self,
        suspicions: &mut Suspicions,
        servers: &Servers<'_, Self>,
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        if node == MONITOR {
            suspicions.observe(self, servers, verdicts);
        }
    }

    fn replaceable(_params: &Params) -> &'static [&'static str] {
        &["monitor", "sender"]
    }
}

impl Detectors {
    fn beat(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        state.beats += 1;
        let (start, number) = (state.starts, state.beats);
        cx.send(MONITOR, Heartbeat { start, number, sent_at: cx.clock() });
        cx.set_timer(Timer::Beat, self.interval_us, self.interval_us);
    }

    /// How long a server may be silent before the monitor suspects it.
    fn patience(&self, arrivals: &Arrivals) -> Time {
        if !self.accrual {
            return self.timeout_us;
        }
        let spread = arrivals.spread(self.deviation_us);
        spread.after(self.lateness)
    }

    /// Suspects every server that has been silent for too long.
    fn suspect(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        let now = cx.clock();
        state.journal.now = now;
        for server in cx.others() {
            let watched = &mut state.watched[server.index()];
            let silence = now.saturating_sub(watched.arrivals.latest.unwrap_or(now));
            if !watched.suspected && silence >= self.patience(&watched.arrivals) {
                watched.suspected = true;
                cx.report(Note::Suspected, || [server.into(), Value::Duration(silence)]);
            }
        }
    }

    /// Sets the timer to the time at which the monitor will suspect the next server.
    fn wait(&self, state: &State, cx: &mut Cx<'_, Self>) {
        let now = cx.clock();
        let trusted = cx.others().map(|server| &state.watched[server.index()]);
        let due = trusted.filter(|watched| !watched.suspected).map(|watched| {
            watched.arrivals.latest.unwrap_or(now) + self.patience(&watched.arrivals)
        });
        match due.min() {
            Some(due) => {
                let left = due.saturating_sub(now);
                cx.set_timer(Timer::Silence, left, left);
            }
            None => cx.cancel_timer(Timer::Silence),
        }
    }

    fn on_heartbeat(
        &self,
        state: &mut State,
        from: NodeId,
        heartbeat: &Heartbeat,
        cx: &mut Cx<'_, Self>,
    ) {
        let watched = &mut state.watched[from.index()];
        let number = (heartbeat.start, heartbeat.number);
        let now = if self.sender_clock { heartbeat.sent_at } else { cx.clock() };
        if number <= watched.latest {
            cx.report(Note::OldHeartbeat, || [from.into()]);
            if self.old_heartbeats_count {
                watched.arrivals.heartbeat(now, self.window);
                watched.suspected = false;
            }
            return;
        }
        let before = watched.arrivals.spread(self.deviation_us);
        let started = heartbeat.start > watched.latest.0;
        match (started && watched.latest.0 > 0, watched.suspected) {
            (true, true) => cx.report(Note::Back, || [from.into()]),
            (false, true) => {
                state.mistakes += 1;
                state.journal.mistaken = Some(from);
                cx.report(Note::Mistake, || [from.into()]);
            }
            _ => {}
        }
        // The gap before a start says nothing about the network.
        match started {
            true => watched.arrivals = Arrivals::expected(self.interval_us, now),
            false => watched.arrivals.heartbeat(now, self.window),
        }
        watched.latest = number;
        watched.suspected &= self.never_forgiven;
        let spread = watched.arrivals.spread(self.deviation_us);
        let news = News { number, at: cx.clock(), spread };
        state.journal.heard(from, news, (!started).then_some(before), self.interval_us);
    }
}

/// Says why even a run without faults is not calm.
fn caution(params: &Params, demand: Demand) -> Option<String> {
    let jitter = demand.network.delay.longest();
    let is_low = 4 * jitter >= Param::THRESHOLD.get(params) * Param::DEVIATION.get(params);
    (is_low && Param::ACCRUAL.get(params)).then(|| {
        "the delays on this network can vary more than `deviation` expects, so the monitor may \
         suspect servers that work."
            .to_string()
    })
}
