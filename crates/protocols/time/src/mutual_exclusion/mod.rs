//! # Mutual exclusion: Lamport's algorithm by the total order of requests
//!
//! ## Problem
//! Several processes share a resource that only one may use at a time. Requests must be granted in
//! the order in which they are made, without a central process that decides.
//!
//! ## Idea
//! Every process keeps a queue of all requests, ordered by timestamp (⇒: by time, then by process).
//! A process takes the resource when its own request is the first in its queue and it has received
//! a later message from every other process: then no earlier request can arrive any more. All
//! processes derive the same order from the timestamps, without further messages.
//!
//! ## Messages
//! `RequestResource` and `ReleaseResource` to all processes, `Acknowledge` back, all with
//! timestamps. `Receipt` belongs to the channels, not to the algorithm.
//!
//! ## Guarantees
//! The paper's conditions I and II: `mutual_exclusion`, `granted_in_order`. Condition III, that
//! every request is eventually granted, needs all crashed processes to restart: `granted_later`.
//!
//! ## How to break it
//! `answers_not_awaited` omits rule 5 (ii). `released_early` announces the release before it
//! happens. `overtaking` handles messages in the order of their arrival. `queue_forgotten` loses
//! requests in a crash.
//!
//! ## What is left out
//! The paper assumes that messages arrive exactly once and in order, and that no process ever
//! fails. Here, messages are numbered and resent (`protocols::blocks::channel`). The state of
//! processes is on stable storage, so a crashed process is only silent until it restarts, and the
//! others wait. An acknowledgement is always sent, even where the paper's footnote would omit it.
//!
//! ## Reference
//! Lamport, *Time, Clocks, and the Ordering of Events in a Distributed System*, 1978, "Ordering the
//! Events Totally", rules 1 to 5.

mod card;
mod info;
mod properties;
mod rules;
mod view;

use std::collections::BTreeSet;
use std::rc::Rc;

use info::{Clock, Flaw, Note, Param};
pub use properties::Grants;

use interleave_blocks::channel::{Channels, Packet};
use interleave_blocks::clocks::lamport::{Lamport, Timestamp};
use interleave_blocks::warnings::{ROUND_TRIP, unless_longer};
use interleave_model::spec::{Nothing, Shortcut};
use interleave_model::types::{NodeId, NodeNames, SECOND, Time};
use interleave_model::view::{Card, MessageView, NodeView, Panel, Value};
use interleave_sim::Demand;
use interleave_sim::Exceptions;
use interleave_sim::Need;
use interleave_sim::command::Command;
use interleave_sim::command::FreshCommand;
use interleave_sim::info::{Info, Knob, Params};
use interleave_sim::protocol::{Cx, Protocol, Servers, TimerTag};
use interleave_sim::rules::RuleGroup;
use interleave_sim::verdict::Verdicts;

/// The parameters.
#[derive(Clone, Debug)]
pub struct MutualExclusion {
    processes: u32,
    want: Option<(Time, Time)>,
    hold: (Time, Time),
    again_us: Time,
    answers_not_awaited: bool,
    released_early: bool,
    overtaking: bool,
    queue_forgotten: bool,
}

/// The state of one process.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct State {
    me: NodeId,
    clock: Lamport,
    /// The request queue, with at most one request of each process.
    queue: BTreeSet<Timestamp>,
    /// The timestamp of the last message from each process.
    latest: Vec<u64>,
    /// The granted request, if the process has the resource.
    granted: Option<Timestamp>,
    channels: Channels<Stamped>,
}

/// A message of the algorithm, with its timestamp.
#[derive(Clone, Copy, Debug, Hash)]
#[doc(hidden)]
pub struct Stamped {
    what: MessageKind,
    time: u64,
}

/// The kinds of messages in the paper.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum MessageKind {
    RequestResource,
    Acknowledge,
    ReleaseResource,
}

/// The messages between processes.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub enum Msg {
    /// A message of the algorithm.
    Stamped(Packet<Stamped>),
    /// Acknowledges every packet up to that number.
    Receipt(u64),
}

interleave_sim::messages! {
    /// The kinds of message, as users know them.
    enum Kind {
        /// Its sender wants the resource; the timestamp says when it asked.
        RequestResource,
        /// The request is in the sender's queue. Its own later requests come after it.
        Acknowledge as reply,
        /// Its sender has finished with the resource.
        ReleaseResource,
        /// All messages up to this number have arrived.
        Receipt as reply,
    }
}

impl Kind {
    fn of(msg: &Msg) -> Kind {
        match msg {
            Msg::Stamped(packet) => match packet.body.what {
                MessageKind::RequestResource => Kind::RequestResource,
                MessageKind::Acknowledge => Kind::Acknowledge,
                MessageKind::ReleaseResource => Kind::ReleaseResource,
            },
            Msg::Receipt(_) => Kind::Receipt,
        }
    }
}

interleave_sim::timers! {
    enum Timer {
        /// The process asks for the resource by itself.
        Want = "want",
        /// The process has finished with the resource.
        Hold = "hold",
        /// Messages without an acknowledgement are sent again.
        Again = "again",
    }
}

impl Protocol for MutualExclusion {
    const INFO: &'static Info = &info::INFO;
    const RULES: &'static [RuleGroup] = rules::RULES;
    const KNOBS: &'static [Knob] = info::KNOBS;
    const TOPICS: &'static [&'static str] = &["resource", "queue", "asked_at", "answers"];
    const FRESH_COMMAND: Option<FreshCommand> =
        Some(FreshCommand::new(NodeId(0), &["lock"], &[Note::Taken.id()]));
    const SENT_ONCE: &'static [&'static str] = &["RequestResource"];
    const NEEDS: &'static [Need] = &[Need::on(Param::WANT.name, Param::SPONTANEOUS.name)];
    const EXCEPTIONS: Exceptions = Exceptions::NONE.caution(caution);
    type State = State;
    type Msg = Msg;
    type Service = Nothing;
    type Monitor = Grants;

    fn new(params: &Params) -> MutualExclusion {
        let want = Param::WANT.get(params);
        MutualExclusion {
            processes: params.servers,
            want: Param::SPONTANEOUS.get(params).then_some(want),
            hold: Param::HOLD.get(params),
            again_us: Param::AGAIN.get(params),
            answers_not_awaited: Flaw::AnswersNotAwaited.is_on(params),
            released_early: Flaw::ReleasedEarly.is_on(params),
            overtaking: Flaw::Overtaking.is_on(params),
            queue_forgotten: Flaw::QueueForgotten.is_on(params),
        }
    }

    fn init(&self, me: NodeId) -> State {
        State {
            me,
            clock: Lamport::default(),
            queue: BTreeSet::new(),
            latest: vec![0; self.processes as usize],
            granted: None,
            channels: Channels::new(self.processes),
        }
    }

    fn on_start(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        match state.granted {
            Some(_) => cx.set_timer(Timer::Hold, self.hold.0, self.hold.1),
            None => self.wait_to_want(cx),
        }
        state.channels.keep_sending(Timer::Again, self.again_us, cx);
    }

    fn on_crash(&self, old: &State, _me: NodeId) -> State {
        let queue = if self.queue_forgotten { BTreeSet::new() } else { old.queue.clone() };
        State { queue, channels: old.channels.clone().crashed(), ..old.clone() }
    }

    fn on_message(&self, state: &mut State, from: NodeId, msg: Msg, cx: &mut Cx<'_, Self>) {
        match msg {
            Msg::Stamped(packet) => {
                let arrival = state.channels.receive(from, packet, !self.overtaking);
                if arrival.repeated {
                    cx.send(from, Msg::Receipt(state.channels.heard(from)));
                }
                for stamped in arrival.bodies {
                    self.on_say(state, from, stamped, cx);
                }
                self.take_if_granted(state, cx);
            }
            Msg::Receipt(heard) => state.channels.acknowledged(from, heard),
        }
        state.channels.keep_sending(Timer::Again, self.again_us, cx);
    }

    fn on_timer(&self, state: &mut State, timer: TimerTag, cx: &mut Cx<'_, Self>) {
        match Timer::from(timer) {
            Timer::Want => self.request(state, cx),
            Timer::Hold => self.release(state, cx),
            Timer::Again => {
                for (to, packet) in state.channels.again(|to| cx.is_congested(to)) {
                    cx.send(to, Msg::Stamped(packet));
                }
            }
        }
        state.channels.keep_sending(Timer::Again, self.again_us, cx);
    }

    fn on_command(&self, state: &mut State, command: &Command, cx: &mut Cx<'_, Self>) {
        match command.id {
            "lock" => self.request(state, cx),
            _ => self.release(state, cx),
        }
        state.channels.keep_sending(Timer::Again, self.again_us, cx);
    }

    fn kind(msg: &Msg) -> usize {
        Kind::of(msg).kind()
    }

    fn view(&self, state: &State, names: NodeNames) -> NodeView {
        view::node(state, names)
    }

    fn message_view(&self, msg: &Msg, _names: NodeNames) -> MessageView {
        view::message(msg)
    }

    fn card(&self, node: NodeId, servers: &Servers<'_, Self>) -> Card {
        card::card(node, servers)
    }

    fn is_background(&self, msg: &Msg) -> bool {
        matches!(msg, Msg::Receipt(_))
    }

    fn message_words(&self, msg: &Msg, _names: NodeNames) -> String {
        card::words(msg)
    }

    fn shortcuts(&self, state: &State, _me: NodeId, _names: NodeNames) -> Vec<Shortcut> {
        card::shortcuts(state)
    }

    fn picture(&self, servers: &Servers<'_, Self>) -> Vec<Panel> {
        view::picture(servers)
    }

    fn recovery_time(params: &Params) -> Time {
        let hold = Param::HOLD.get(params).1;
        // A clock that is 5 % slow holds the resource for almost a sixteenth longer.
        let turn = hold + hold / 16 + 2 * Param::AGAIN.get(params);
        SECOND + Time::from(params.servers) * turn
    }

    /// If processes request the resource spontaneously, some request is always open. Then the cluster
    /// has failed to recover if the resource is free and no message is on its way to change that.
    fn unrecovered(&self, servers: &Servers<'_, Self>) -> Option<String> {
        let is_busy = |state: &Rc<State>| {
            let awaits =
                |other: &Rc<State>| state.channels.heard(other.me) < other.channels.sent(state.me);
            state.granted.is_some() || servers.states.iter().any(awaits)
        };
        if self.want.is_some() && servers.states.iter().any(is_busy) {
            return None;
        }
        servers.leftover("a request in its queue", |state| !state.queue.is_empty())
    }

    fn observe(
        &self,
        grants: &mut Grants,
        servers: &Servers<'_, Self>,
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        grants.observe(servers, node, verdicts);
    }
}

impl MutualExclusion {
    fn wait_to_want(&self, cx: &mut Cx<'_, Self>) {
        if let Some((lo, hi)) = self.want {
            cx.set_timer(Timer::Want, lo, hi);
        }
    }

    /// Rule 1: sends the request to every other process and adds it to the process's own queue. A
    /// process has at most one request at a time.
    fn request(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        if state.own().is_some() || state.granted.is_some() {
            return cx.report(Note::AskedAlready, || []);
        }
        cx.cancel_timer(Timer::Want);
        let time = state.clock.tick();
        state.queue.insert(Timestamp { time, process: state.me });
        self.send_to_all(state, MessageKind::RequestResource, cx);
        self.take_if_granted(state, cx);
    }

    fn on_say(&self, state: &mut State, from: NodeId, stamped: Stamped, cx: &mut Cx<'_, Self>) {
        state.clock.receive(stamped.time);
        state.stamp(cx);
        state.latest[from.index()] = stamped.time;
        match stamped.what {
            // Rule 2: queues the request and acknowledges it with a later timestamp.
            MessageKind::RequestResource => {
                state.queue.insert(Timestamp { time: stamped.time, process: from });
                cx.report(Note::Queued, || [from.into(), stamped.time.into()]);
                let stamped = Stamped { what: MessageKind::Acknowledge, time: state.clock.0 };
                let packet = state.channels.send(from, stamped);
                cx.send(from, Msg::Stamped(packet));
            }
            MessageKind::Acknowledge => {}
            // Rule 4: removes every request of that process.
            MessageKind::ReleaseResource => {
                state.queue.retain(|request| request.process != from);
                cx.report(Note::Dequeued, || [from.into()]);
            }
        }
    }

    /// Rule 5: takes the resource if the process's own request is the first in the queue and every
    /// other process has sent a later message. Messages of the same time are ordered by their
    /// processes.
    fn take_if_granted(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        let Some(own) = state.own().filter(|_| state.granted.is_none()) else { return };
        let first = state.queue.first() == Some(&own);
        let heard = state.later_than(own).len() as u32 == self.processes;
        if !first {
            return;
        }
        if !heard && !self.answers_not_awaited {
            return cx.report(Note::Awaits, || [Value::Nodes(state.awaited(own))]);
        }
        state.granted = Some(own);
        cx.report(Note::Taken, || [own.time.into()]);
        cx.set_timer(Timer::Hold, self.hold.0, self.hold.1);
        if self.released_early {
            self.send_release(state, cx);
        }
    }

    fn release(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        if state.granted.take().is_none() {
            return cx.report(Note::NothingToRelease, || []);
        }
        cx.cancel_timer(Timer::Hold);
        cx.report(Note::Released, || []);
        if state.own().is_some() {
            self.send_release(state, cx);
        }
        self.wait_to_want(cx);
    }

    /// Rule 3: removes the process's own request and informs the others.
    fn send_release(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        state.queue.retain(|request| request.process != state.me);
        state.clock.tick();
        self.send_to_all(state, MessageKind::ReleaseResource, cx);
    }

    /// Sends the same message to every other process, as one event with one timestamp.
    fn send_to_all(&self, state: &mut State, what: MessageKind, cx: &mut Cx<'_, Self>) {
        state.stamp(cx);
        for to in cx.others() {
            let packet = state.channels.send(to, Stamped { what, time: state.clock.0 });
            cx.send(to, Msg::Stamped(packet));
        }
    }
}

impl State {
    /// Its own request, if it has one.
    fn own(&self) -> Option<Timestamp> {
        self.queue.iter().find(|request| request.process == self.me).copied()
    }

    /// The processes from which a message later than the request has arrived, including this one.
    fn later_than(&self, request: Timestamp) -> Vec<NodeId> {
        let all = (0..self.latest.len() as u32).map(NodeId);
        let later = |&process: &NodeId| {
            let time = self.latest[process.index()];
            process == self.me || Timestamp { time, process } > request
        };
        all.filter(later).collect()
    }

    /// The processes that may still have an earlier request on its way.
    fn awaited(&self, request: Timestamp) -> Vec<NodeId> {
        let heard = self.later_than(request);
        (0..self.latest.len() as u32).map(NodeId).filter(|it| !heard.contains(it)).collect()
    }

    fn stamp(&self, cx: &mut Cx<'_, MutualExclusion>) {
        cx.timestamp(Clock::Total, &[self.clock.0, u64::from(self.me.0) + 1]);
    }
}

/// Says why even a run without faults is not calm.
fn caution(params: &Params, demand: Demand) -> Option<String> {
    let time = (Param::AGAIN.name, Param::AGAIN.get(params));
    unless_longer(
        time,
        (ROUND_TRIP, demand.network.round_trip()),
        "messages are repeated before their receipts can arrive",
    )
}
