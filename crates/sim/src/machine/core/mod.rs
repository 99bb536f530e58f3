//! The part of the kernel below the protocols: clock, queue, messages in flight, timers.
//!
//! Nothing here has a type parameter, so it is compiled once, however many protocols there are.
//! The cluster keeps the contents of messages, in a slab with the same slots.

mod limits;
mod sending;
mod serving;
mod timers;

use std::collections::VecDeque;

use limits::Limits;

use super::clock::Clock;
use super::keyed::KeyedTimers;
use super::network::{LossReason, Network};
use super::queue::{Due, Entry, MAX_SLOTS, Queue};
use super::stream::Flow;
use crate::basics::rng::{Rng, Stream};
use crate::description::load::{Slowdown, USUAL_SIZE};
use crate::description::setup::LinkConditions;
use interleave_model::types::{MessageName, NodeId, NodeNames, Time};

/// The kind of a client's request, after all kinds of the protocol.
pub const REQUEST: u8 = 254;
/// The kind of an answer to a client.
pub const REPLY: u8 = 255;

/// A timer of a node, by its place in [`crate::description::info::Info::timers`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct TimerTag(pub u8);

/// The timer that ends an attempt.
pub const TIMEOUT: TimerTag = TimerTag(0);
/// The timer that ends the wait before the next attempt.
pub const BACKOFF: TimerTag = TimerTag(1);
/// The names of a client's timers.
pub const CLIENT_TIMERS: [&str; 2] = ["timeout", "backoff"];

/// The queue is swept if it has this many entries more than twice the number of messages in flight.
const QUEUE_SLACK: usize = 4_096;

/// How many lost messages are remembered, for the picture.
const LOSSES_KEPT: usize = 256;

/// How many messages can be in flight at once. Further ones are lost, as in a real network with
/// full buffers, so that slow links and fast timers cannot fill the memory.
pub const MAX_IN_FLIGHT: usize = 1 << 16;

/// The due time of something that only an action can bring about.
pub const NEVER: Time = Time::MAX;

/// The state of the simulated time, network and nodes.
#[derive(Clone, Debug)]
pub struct Core {
    /// Node names.
    pub names: NodeNames,
    /// The time of the last event, or later if time has passed without one.
    pub now: Time,
    /// The number of events in this microsecond, without actions.
    pub slot: u32,
    /// The number of events, including actions.
    pub steps: u64,
    /// True for each node that has not crashed, paused ones included.
    pub up: Box<[bool]>,
    /// The kernel's state of each node.
    pub nodes: Box<[NodeCore]>,
    /// The links.
    pub network: Network,
    /// The latest lost messages, oldest first.
    pub losses: VecDeque<LostFlight>,
    /// Timers that an intervention has fired but that have not been handled yet, with their times.
    pub by_hand: Vec<(NodeId, TimerTag, Time)>,
    /// The servers with service times of their own, which `slow` stretches: a bit for each.
    pub(crate) own_work: u64,
    /// What pictures show of the messages under load.
    pub(crate) stream: Option<Box<Flow>>,
    /// Until when the actions so far disturb the cluster. Only runs of the user's code record that.
    pub(crate) disturbances: Option<Box<Disturbances>>,
    /// What handlers have reported of their work, in ordinary events.
    pub(crate) effort: u64,
    /// True once a handler has ended the run.
    pub(crate) is_halted: bool,
    limits: Option<Box<Limits>>,
    /// The order of the queue's entry for the next arrival.
    arrival: Option<u64>,
    manual: bool,
    queue: Queue,
    order: u64,
    flights: Vec<FlightCore>,
    free: Vec<u32>,
}

/// Until when the actions so far disturb a cluster. Requests do not.
#[derive(Clone, Debug)]
pub struct Disturbances {
    /// For all actions. A `from` line and a `pause … for` disturb until they end.
    pub until: Time,
    /// The same, but a pause is a lasting fault, as a crash is.
    pub changing_until: Time,
    /// For each server, the actions on that server; for each client, also those on its links.
    pub nodes: Box<[Option<Time>]>,
}

/// The kernel's state of a node.
#[derive(Clone, Debug)]
pub struct NodeCore {
    /// Whether it is paused.
    pub paused: bool,
    /// Its own clock.
    pub clock: Clock,
    /// Its own random numbers.
    pub rng: Rng,
    /// How often it has crashed.
    pub crashes: u32,
    /// How many messages it has sent.
    pub sent: u32,
    /// How slow it is.
    pub slowdown: Slowdown,
    timers: Box<[TimerSlot]>,
    /// The timers with keys, by their tags. Empty until one is set.
    keyed: Vec<KeyedTimers>,
    waiting: Vec<Entry>,
    pauses: u16,
}

#[derive(Clone, Copy, Debug, Default)]
struct TimerSlot {
    armed: bool,
    set_at: Time,
    set_step: u64,
    due_at: Time,
    order: u64,
    /// The order of this timer's entry in the queue, if it has one. The entry may be due too early:
    /// a reset timer leaves it where it is, and it is queued again when its time comes. This is
    /// faster, because heartbeats reset timers far more often than timers fire.
    queued: Option<u64>,
    queued_at: Time,
}

/// A running timer.
#[derive(Clone, Copy, Debug)]
pub struct RunningTimer {
    /// The timer's tag.
    pub tag: TimerTag,
    /// When it was set.
    pub set_at: Time,
    /// When it fires.
    pub due_at: Time,
}

/// A message in flight, without its contents.
#[derive(Clone, Debug)]
pub struct FlightCore {
    /// Its name.
    pub name: MessageName,
    /// The receiver.
    pub to: NodeId,
    /// Its kind: the place in `Info::messages`, or [`REQUEST`], [`REPLY`].
    pub kind: u8,
    /// When it was sent.
    pub sent_at: Time,
    /// The event that sent it.
    pub sent_step: u64,
    /// When it arrives; [`NEVER`] in a manual run.
    pub due_at: Time,
    /// True if the message has reached a held link or a paused node, and waits.
    pub held: bool,
    /// When it has left its sender. That is `sent_at`, unless the bandwidth is limited.
    leaves_at: Time,
    /// True if it is in the queue of a receiver with a service time.
    is_queued: bool,
    /// True if an action delivered it: it then passes a held link.
    let_through: bool,
    /// How many copies of the message were made, including this one, so that each gets a new name.
    copies: u32,
    order: u64,
    live: bool,
}

/// A lost message. Its slot still holds the contents.
#[derive(Clone, Copy, Debug)]
pub struct LostFlight {
    /// Its slot, which is not reused as long as the loss is remembered.
    pub slot: u32,
    /// When it was lost.
    pub lost_at: Time,
    /// The event that lost it.
    pub lost_step: u64,
    /// The cause of the loss.
    pub why: LossReason,
}

/// The next event.
#[derive(Clone, Copy, Debug)]
pub enum Ready {
    /// The message in that slot arrives.
    Message(u32),
    /// A timer fires. The number is the event that set it.
    Timer(NodeId, TimerTag, u64),
    /// A pause ends.
    Wake(NodeId),
    /// A user wants to send a request.
    Arrival,
}

/// The result of sending a message.
#[derive(Clone, Copy, Debug)]
pub struct SendResult {
    /// Its name.
    pub name: MessageName,
    /// When it arrives, or would have.
    pub due_at: Time,
    /// Why it is lost, if it is.
    pub lost: Option<LossReason>,
    /// The slot for its contents, even if it is lost.
    pub slot: u32,
    /// The slot of the copy, if the network duplicates it.
    pub copy: Option<u32>,
}

impl Core {
    /// Returns the state at time zero. `timers` is the maximum per node.
    pub fn new(
        names: NodeNames,
        seed: u64,
        conditions: LinkConditions,
        manual: bool,
        timers: usize,
    ) -> Core {
        let node = |id: NodeId| NodeCore {
            paused: false,
            clock: Clock::default(),
            rng: Rng::stream(seed, Stream::Node(id.0)),
            crashes: 0,
            sent: 0,
            slowdown: Slowdown::NONE,
            timers: vec![TimerSlot::default(); timers].into(),
            keyed: Vec::new(),
            waiting: Vec::new(),
            pauses: 0,
        };
        Core {
            names,
            now: 0,
            slot: 0,
            steps: 0,
            up: vec![true; (names.servers + names.clients) as usize].into(),
            nodes: names.all().map(node).collect(),
            network: Network::new(names, seed, conditions),
            losses: VecDeque::new(),
            by_hand: Vec::new(),
            own_work: 0,
            stream: None,
            disturbances: None,
            effort: 0,
            is_halted: false,
            limits: None,
            arrival: None,
            manual,
            queue: Queue::default(),
            order: 0,
            flights: Vec::new(),
            free: Vec::new(),
        }
    }

    /// Returns true for a run without a clock: each message and timer needs an action.
    pub fn is_manual(&self) -> bool {
        self.manual
    }

    /// Returns the time of the next event. Removes or requeues entries that are not due.
    #[inline]
    pub fn next_at(&mut self) -> Option<Time> {
        while let Some(entry) = self.queue.peek() {
            if self.stands(entry) {
                return Some(entry.at);
            }
            // What `stands` has queued comes after this entry.
            self.queue.pop();
        }
        None
    }

    /// Takes the event that [`Core::next_at`] has just found, and moves time to it.
    #[inline(always)]
    pub fn take_next(&mut self) -> Option<Ready> {
        let entry = self.queue.pop()?;
        if entry.at > self.now {
            self.now = entry.at;
            self.slot = 0;
        }
        self.slot += 1;
        Some(match entry.due {
            Due::Message(slot) => Ready::Message(slot),
            Due::Served(node) => Ready::Message(self.finish_service(NodeId(node.into()))?),
            Due::Arrival => Ready::Arrival,
            Due::Wake(node, _) => Ready::Wake(NodeId(u32::from(node))),
            Due::Timer(node, tag) => {
                let timer = &mut self.nodes[usize::from(node)].timers[usize::from(tag)];
                timer.queued = None;
                timer.armed = false;
                let (node, tag) = (NodeId(u32::from(node)), TimerTag(tag));
                if !self.by_hand.is_empty() {
                    self.by_hand.retain(|fired| (fired.0, fired.1) != (node, tag));
                }
                Ready::Timer(node, tag, timer.set_step)
            }
        })
    }

    /// Advances the time without an event.
    pub fn pass(&mut self, until: Time) {
        if until > self.now {
            self.now = until;
            self.slot = 0;
        }
    }

    /// Sets the time of the next arrival, in place of an earlier one.
    pub(crate) fn expect_arrival(&mut self, at: Option<Time>) {
        self.arrival = at.map(|at| {
            let order = self.next_order();
            self.queue.push(Entry { at, order, due: Due::Arrival });
            order
        });
    }

    /// Returns true if the first entry of the queue is an event now. If not, the entry was out of
    /// date, or it was put aside or queued again.
    #[inline]
    fn stands(&mut self, entry: Entry) -> bool {
        match entry.due {
            Due::Message(slot) => self.message_stands(entry, slot),
            Due::Timer(node, tag) => self.timer_stands(entry, node, tag),
            Due::Arrival => self.arrival == Some(entry.order),
            Due::Served(node) => self.mailbox(NodeId(node.into())).ends_at() == Some(entry.at),
            Due::Wake(node, pauses) => {
                let node = &self.nodes[usize::from(node)];
                node.paused && node.pauses == pauses
            }
        }
    }

    #[inline(always)]
    fn message_stands(&mut self, entry: Entry, slot: u32) -> bool {
        let flight = &mut self.flights[slot as usize];
        if !flight.live || flight.order != entry.order || flight.held || flight.is_queued {
            return false;
        }
        let (from, to) = (flight.name.from, flight.to);
        if self.network.link(from, to).held && !flight.let_through {
            flight.held = true;
            return false;
        }
        if self.has_limits()
            && let Some(stands) = self.join_queue(slot, entry.at)
        {
            return stands;
        }
        let node = &mut self.nodes[to.index()];
        if node.paused {
            self.flights[slot as usize].held = true;
            node.waiting.push(entry);
            return false;
        }
        true
    }

    #[inline]
    fn timer_stands(&mut self, entry: Entry, node: u8, tag: u8) -> bool {
        let owner = &mut self.nodes[usize::from(node)];
        let timer = &mut owner.timers[usize::from(tag)];
        if timer.queued != Some(entry.order) {
            return false;
        }
        if !timer.armed {
            timer.queued = None;
            return false;
        }
        if timer.order != entry.order {
            timer.queued = None;
            if !self.manual {
                self.queue_timer(node, tag);
            }
            return false;
        }
        if owner.paused {
            owner.waiting.push(entry);
            return false;
        }
        !(self.has_limits() && self.timer_waits(entry, NodeId(node.into()), tag))
    }

    #[inline(always)]
    fn next_order(&mut self) -> u64 {
        self.order += 1;
        self.order
    }

    // --- messages -------------------------------------------------------------------------

    /// Sends a message. The caller stores its contents in the returned slots.
    pub fn send(&mut self, from: NodeId, to: NodeId, kind: u8) -> SendResult {
        self.send_sized((from, to), kind, USUAL_SIZE)
    }

    /// The same for a message of that many bytes.
    #[inline]
    pub fn send_sized(&mut self, (from, to): (NodeId, NodeId), kind: u8, bytes: u64) -> SendResult {
        let (mut delivery, leaves_at) = match self.has_limits() {
            true => self.decide_with_limits((from, to), (kind, bytes)),
            false => (self.network.decide(from, to, kind, self.now), self.now),
        };
        let room = MAX_IN_FLIGHT.saturating_sub(self.in_flight());
        if delivery.lost.is_none() && room == 0 {
            delivery.lost = Some(LossReason::Full);
            self.network.link_mut(from, to).lost += 1;
        }
        delivery.copy_due_at = delivery.copy_due_at.filter(|_| room > 1);
        let sender = &mut self.nodes[from.index()];
        sender.sent += 1;
        let name = MessageName { from, number: sender.sent, copy: 1 };
        let (due_at, copy_due_at) = match self.manual {
            true => (NEVER, delivery.copy_due_at.map(|_| NEVER)),
            false => (delivery.due_at, delivery.copy_due_at),
        };
        let mut flight = FlightCore {
            name,
            to,
            kind,
            sent_at: self.now,
            sent_step: self.steps,
            due_at,
            held: false,
            leaves_at,
            is_queued: false,
            let_through: false,
            copies: 1 + u32::from(copy_due_at.is_some()),
            order: 0,
            live: delivery.lost.is_none(),
        };
        if let Some(why) = delivery.lost {
            flight.due_at = delivery.due_at;
            let slot = self.put(flight);
            let lost_at = self.now + (delivery.due_at - self.now) / 2;
            self.bury(LostFlight { slot, lost_at, lost_step: self.steps, why });
            return SendResult {
                name,
                due_at: delivery.due_at,
                lost: delivery.lost,
                slot,
                copy: None,
            };
        }
        if let Some(stream) = &mut self.stream {
            stream.note(self.now, (from, to), kind, self.network.link(from, to).sent);
        }
        let twin = copy_due_at.map(|due_at| {
            let name = MessageName { copy: 2, ..name };
            FlightCore { name, due_at, ..flight.clone() }
        });
        let slot = self.put(flight);
        let copy = twin.map(|twin| self.put(twin));
        SendResult { name, due_at, lost: None, slot, copy }
    }

    /// Returns the number of messages in flight.
    #[inline]
    pub fn in_flight(&self) -> usize {
        self.flights.len() - self.free.len() - self.losses.len()
    }

    /// The number of slots allocated for messages.
    pub fn slots(&self) -> usize {
        self.flights.len()
    }

    /// A message in flight.
    #[inline(always)]
    pub fn flight(&self, slot: u32) -> &FlightCore {
        &self.flights[slot as usize]
    }

    /// Everything in flight with its slot, in order of slots.
    pub fn flights(&self) -> impl Iterator<Item = (u32, &FlightCore)> {
        self.flights
            .iter()
            .enumerate()
            .filter(|(_, flight)| flight.live)
            .map(|(k, f)| (k as u32, f))
    }

    /// Returns true if a message that was put into a slot has neither arrived nor been lost.
    pub(crate) fn is_in_flight(&self, slot: u32, name: MessageName) -> bool {
        self.flight(slot).live && self.flight(slot).name == name
    }

    /// Returns true if the last event may have lost more messages than are remembered.
    pub(crate) fn has_forgotten_losses(&self) -> bool {
        self.losses.len() == LOSSES_KEPT && self.losses[0].lost_step == self.steps
    }

    /// Removes a message that has arrived.
    #[inline(always)]
    pub fn remove_flight(&mut self, slot: u32) {
        let flight = &mut self.flights[slot as usize];
        flight.live = false;
        self.network.link_mut(flight.name.from, flight.to).in_flight -= 1;
        self.free.push(slot);
    }

    /// Loses a message in flight, now.
    pub fn lose(&mut self, slot: u32, why: LossReason) {
        if self.is_queued(slot) {
            self.leave_queue(slot);
        }
        let flight = &mut self.flights[slot as usize];
        flight.live = false;
        let link = self.network.link_mut(flight.name.from, flight.to);
        link.in_flight -= 1;
        link.lost += 1;
        self.bury(LostFlight { slot, lost_at: self.now, lost_step: self.steps, why });
    }

    /// Duplicates a message in flight and returns the slot of the copy.
    pub fn duplicate(&mut self, slot: u32) -> u32 {
        let name = self.flights[slot as usize].name;
        let copy = self.flights[slot as usize].copies + 1;
        let twins = self.flights.iter_mut().filter(|other| {
            other.live && (other.name.from, other.name.number) == (name.from, name.number)
        });
        twins.for_each(|twin| twin.copies = copy);
        let flight = self.flights[slot as usize].clone();
        let name = MessageName { copy, ..name };
        let arrival = self.network.link_mut(flight.name.from, flight.to).copy_arrival(self.now);
        let (sent_at, leaves_at) = (self.now, flight.leaves_at.max(self.now));
        let due_at = match self.has_limits() {
            _ if self.manual => NEVER,
            true => self.arrival_after((name.from, flight.to), leaves_at, arrival - sent_at),
            false => arrival,
        };
        let fresh = FlightCore { held: false, let_through: false, is_queued: false, ..flight };
        self.put(FlightCore { name, due_at, sent_at, leaves_at, ..fresh })
    }

    /// Delivers a message now, even over a held link. At a paused or busy node it waits.
    pub fn deliver(&mut self, slot: u32) {
        let flight = &mut self.flights[slot as usize];
        (flight.let_through, flight.leaves_at) = (true, flight.leaves_at.min(self.now));
        self.reschedule(slot, self.now);
    }

    /// Delays a message. Returns false if it waits for manual delivery.
    pub fn delay(&mut self, slot: u32, by: Time) -> bool {
        let due_at = self.flights[slot as usize].due_at;
        if due_at == NEVER {
            return false;
        }
        self.reschedule(slot, due_at.max(self.now).saturating_add(by));
        true
    }

    fn reschedule(&mut self, slot: u32, due_at: Time) {
        if self.is_queued(slot) {
            self.leave_queue(slot);
        }
        let order = self.next_order();
        let flight = &mut self.flights[slot as usize];
        flight.due_at = due_at;
        flight.order = order;
        flight.held = false;
        self.queue.push(Entry { at: due_at, order, due: Due::Message(slot) });
    }

    /// Cuts or repairs a link. Messages on a cut link are lost, but not those in a queue at either end.
    pub fn set_cut(&mut self, from: NodeId, to: NodeId, cut: bool) {
        let was_cut = std::mem::replace(&mut self.network.link_mut(from, to).cut, cut);
        // Only from a sender's queue can a message get onto a link after it was cut.
        if cut || was_cut && self.has_limits() {
            let now = self.now;
            let is_on_it = |it: &FlightCore| {
                (it.name.from, it.to) == (from, to) && it.leaves_at <= now && !it.is_queued
            };
            self.lose_all(&is_on_it, LossReason::Cut);
        }
    }

    fn lose_all(&mut self, is_lost: &dyn Fn(&FlightCore) -> bool, why: LossReason) {
        let lost: Vec<u32> =
            self.flights().filter(|(_, flight)| is_lost(flight)).map(|(slot, _)| slot).collect();
        for slot in lost {
            self.lose(slot, why);
        }
        self.sweep_queue();
    }

    /// Removes the entries that lost and moved messages leave in the queue, perhaps for an hour.
    fn sweep_queue(&mut self) {
        if self.queue.len() > 2 * self.in_flight() + QUEUE_SLACK {
            let (flights, limits) = (&self.flights, self.limits.as_ref());
            self.queue.retain(|entry| match entry.due {
                Due::Message(slot) => {
                    let flight = &flights[slot as usize];
                    flight.live && flight.order == entry.order
                }
                Due::Served(node) => limits
                    .is_some_and(|it| it.mailboxes[usize::from(node)].ends_at() == Some(entry.at)),
                _ => true,
            });
        }
    }

    /// Holds a link, or releases its messages in the order in which they arrived.
    pub fn set_held(&mut self, from: NodeId, to: NodeId, held: bool) {
        self.network.link_mut(from, to).held = held;
        if held {
            return;
        }
        let now = self.now;
        for slot in 0..self.flights.len() {
            let flight = &mut self.flights[slot];
            let here = flight.live && flight.held && flight.name.from == from && flight.to == to;
            if here {
                flight.held = false;
                let at = flight.due_at.max(now);
                let entry = Entry { at, order: flight.order, due: Due::Message(slot as u32) };
                self.queue.push(entry);
            }
        }
    }

    #[inline]
    fn put(&mut self, mut flight: FlightCore) -> u32 {
        flight.order = self.next_order();
        let (at, order) = (flight.due_at, flight.order);
        if flight.live {
            self.network.link_mut(flight.name.from, flight.to).in_flight += 1;
        }
        let slot = match self.free.pop() {
            Some(slot) => {
                self.flights[slot as usize] = flight;
                slot
            }
            None => {
                assert!(
                    self.flights.len() < MAX_SLOTS,
                    "the number of messages in flight is bounded"
                );
                self.flights.push(flight);
                (self.flights.len() - 1) as u32
            }
        };
        if at != NEVER && self.flights[slot as usize].live {
            self.queue.push(Entry { at, order, due: Due::Message(slot) });
        }
        slot
    }

    fn bury(&mut self, lost_flight: LostFlight) {
        if self.losses.len() == LOSSES_KEPT
            && let Some(oldest) = self.losses.pop_front()
        {
            self.free.push(oldest.slot);
        }
        self.losses.push_back(lost_flight);
    }

    // --- nodes ----------------------------------------------------------------------------

    /// Stops a node until it is restarted. Its timers and its queues are lost.
    pub fn crash(&mut self, node: NodeId) {
        if self.has_limits() {
            self.lose_queued(node);
            self.lose_unsent(node);
        }
        self.resume(node);
        self.up[node.index()] = false;
        let owner = &mut self.nodes[node.index()];
        owner.crashes += 1;
        for timer in &mut owner.timers {
            timer.armed = false;
        }
        owner.keyed.clear();
    }

    /// Pauses a node for a time, or until it is resumed.
    pub fn pause(&mut self, node: NodeId, length: Option<Time>) {
        self.pause_mailbox(node, true);
        let order = self.next_order();
        let owner = &mut self.nodes[node.index()];
        owner.paused = true;
        owner.pauses = owner.pauses.wrapping_add(1);
        if let Some(length) = length {
            let due = Due::Wake(node.0 as u8, owner.pauses);
            self.queue.push(Entry { at: self.now + length, order, due });
        }
    }

    /// Resumes a paused node. Everything that waited happens now, in order.
    pub fn resume(&mut self, node: NodeId) {
        self.pause_mailbox(node, false);
        let now = self.now;
        let owner = &mut self.nodes[node.index()];
        owner.paused = false;
        for entry in std::mem::take(&mut owner.waiting) {
            if let Due::Message(slot) = entry.due {
                // The message may be gone or wait elsewhere by now, and its slot may hold another one.
                let flight = &mut self.flights[slot as usize];
                if flight.order != entry.order {
                    continue;
                }
                flight.held = false;
            }
            self.queue.push(Entry { at: entry.at.max(now), ..entry });
        }
    }
}

#[doc(hidden)]
#[deprecated = "renamed to `MAX_IN_FLIGHT`"]
pub const MOST_IN_FLIGHT: usize = MAX_IN_FLIGHT;

#[doc(hidden)]
#[deprecated = "renamed to `LostFlight`"]
pub type Casualty = LostFlight;

#[doc(hidden)]
#[deprecated = "renamed to `SendResult`"]
pub type Launch = SendResult;
