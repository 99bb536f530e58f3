//! The state of a cluster that does not depend on the protocol: the core, logical clocks, verdicts,
//! digest and record.

use std::cell::Cell;
use std::collections::BTreeSet;
use std::rc::Rc;

use super::arrivals::Arrivals;
use super::causality::Causality;
use super::core::{CLIENT_TIMERS, Core, NEVER, REPLY, REQUEST, SendResult, TimerTag};
use super::gauge::Gauge;
use super::journal::Journal;
use super::kinds::{self, NamedKinds};
use super::meter::Meter;
use super::repeats::Repeats;
use super::trace::{EventKind, Note, Sent, Stamp};
use super::users::{self, Pool};
use crate::basics::digest::Digest;
use crate::description::idle_action::IdleAction;
use crate::description::info::{Info, MarkKind, PropertyKind};
use crate::description::load::Fate;
use crate::description::load::USUAL_SIZE;
use crate::description::setup::Watch;
use crate::description::verdict::Verdicts;
use interleave_model::types::{NodeId, NodeNames, Time};
use interleave_model::view::Value;

/// A cluster without its protocol.
#[derive(Clone)]
pub struct World {
    /// The static description of the protocol.
    pub info: &'static Info,
    /// The core.
    pub core: Core,
    /// The verdicts on the properties.
    pub verdicts: Verdicts,
    /// The logical clocks, if a trace is kept.
    pub causality: Option<Causality>,
    /// How many actions of the script have been done.
    pub script_done: usize,
    /// The notes that were reached, as a bit set of indices in `Info::notes`.
    pub notes_reached: u128,
    /// `None` unless fuzzing looks for repeated messages.
    pub(crate) repeats: Option<Box<Repeats>>,
    /// The actions that have changed nothing; `None` unless the run watches its actions.
    pub(crate) idle_actions: Option<Vec<IdleAction>>,
    /// What the run records and checks.
    pub watch: Watch,
    /// The digest of all that has happened.
    pub digest: Digest,
    /// The servers that crash after the current event because another one switched them off.
    pub switched_off: Vec<NodeId>,
    /// The servers whose handlers have read their clocks, a bit for each.
    pub(crate) clock_readers: Cell<u64>,
    /// True once a handler or a client has made a random choice. Lengths of timers do not count.
    pub(crate) has_chosen: bool,
    /// The load, once there is any.
    pub(crate) traffic: Option<Box<Traffic>>,
    /// True if the scenario has a load or one of its limits, perhaps only later.
    pub(crate) expects_load: bool,
    /// The seed of the run.
    pub(crate) seed: u64,
    /// The members of the scenario's groups, each with the name of its group.
    pub(crate) groups: Rc<[(String, NodeId)]>,
    /// The types of messages in the user's code.
    pub(crate) named_kinds: NamedKinds,
}

/// The arrivals of a run, and what becomes of them.
#[derive(Clone)]
pub(crate) struct Traffic {
    pub arrivals: Arrivals,
    pub meter: Meter,
    /// The jobs of each server, as far as its protocol reports them.
    pub gauges: Box<[Gauge]>,
    pub pool: Pool,
    /// How long a user waits; 0 before the first `load`.
    pub patience: Time,
    /// True if the kernel ends the requests at an entrance after that patience.
    pub ends_requests: bool,
    /// Then, when each user gives up, with the request. The first is open; later ones may have ended.
    pub deadlines: BTreeSet<(Time, u64)>,
    /// When the next request arrives.
    pub next_at: Option<Time>,
    /// The longest patience so far.
    pub longest_patience: Time,
    /// The client and the serial number of each result that the current event has sent.
    pub results: Vec<(NodeId, u64)>,
    /// The reports about the request that the run follows.
    pub journal: Option<Box<Journal>>,
}

impl Traffic {
    /// Counts a request at the entrance.
    pub fn arrive(&mut self, request: u64, now: Time) {
        self.meter.arrive(request, now);
        self.deadlines.extend(self.ends_requests.then_some((now + self.patience, request)));
    }

    /// The time of the next arrival or deadline.
    fn due_at(&self) -> Option<Time> {
        self.next_at.into_iter().chain(self.deadlines.first().map(|(at, _)| *at)).min()
    }
}

/// The record of one event, if a trace is kept.
#[derive(Default)]
pub struct Record {
    /// True if a trace is kept.
    pub on: bool,
    /// The node at which the event happened.
    pub node: Option<NodeId>,
    /// The kind of event.
    pub kind: Option<EventKind>,
    /// The event that caused it.
    pub cause: Option<u64>,
    /// The messages that it sent.
    pub sent: Vec<Sent>,
    /// The notes that the protocol reported.
    pub notes: Vec<Note>,
    /// The timestamps of the protocol's own clocks.
    pub stamps: Vec<Stamp>,
    /// Its marks on the scrubber.
    pub marks: Vec<MarkKind>,
    /// True if a server has switched another one off.
    pub switched_off: bool,
}

impl Record {
    /// Adds a note of the kernel, which no protocol declares. The text is a sentence without its stop.
    pub(crate) fn note(&mut self, id: &'static str, text: String) {
        self.notes.push(Note { id, plain: format!("{text}."), text });
    }
}

impl World {
    /// The world at time zero.
    pub fn new(info: &'static Info, core: Core, watch: Watch) -> World {
        let nodes = core.nodes.len();
        World {
            info,
            core,
            verdicts: Verdicts::new(info),
            causality: watch.trace.then(|| Causality::new(nodes)),
            script_done: 0,
            notes_reached: 0,
            repeats: None,
            idle_actions: None,
            watch,
            digest: Digest::default(),
            switched_off: Vec::new(),
            clock_readers: Cell::new(0),
            has_chosen: false,
            traffic: None,
            expects_load: false,
            seed: 0,
            groups: Rc::default(),
            named_kinds: NamedKinds::default(),
        }
    }

    /// The load. The first call starts its measurement.
    pub(crate) fn traffic(&mut self) -> &mut Traffic {
        let idle = || Traffic {
            arrivals: Arrivals::new(self.seed),
            meter: Meter::default(),
            gauges: vec![Gauge::default(); self.core.names.servers as usize].into(),
            pool: Pool::default(),
            patience: 0,
            ends_requests: false,
            deadlines: BTreeSet::new(),
            next_at: None,
            longest_patience: 0,
            results: Vec::new(),
            journal: None,
        };
        self.traffic.get_or_insert_with(|| Box::new(idle()))
    }

    /// Schedules the next arrival or deadline, whichever comes first.
    pub(crate) fn expect_user(&mut self) {
        let at = self.traffic().due_at().map(|at| at.max(self.core.now));
        self.core.expect_arrival(at);
    }

    /// Ends one request at the entrance, or all of them.
    pub(crate) fn end_requests(&mut self, request: Option<u64>, fate: Fate) {
        let Some(traffic) = &mut self.traffic else { return };
        let due_at = traffic.due_at();
        if let Some(journal) = &mut traffic.journal
            && request.is_none_or(|it| it == journal.request)
            && traffic.meter.is_open(journal.request)
        {
            journal.end = Some((self.core.now, fate));
        }
        match request {
            Some(request) => traffic.meter.end(request, fate, self.core.now),
            None => traffic.meter.end_all(fate, self.core.now),
        }
        while traffic.deadlines.first().is_some_and(|(_, it)| !traffic.meter.is_open(*it)) {
            traffic.deadlines.pop_first();
        }
        if traffic.due_at() != due_at {
            self.expect_user();
        }
    }

    /// Changes the meter at the current time, if there is one.
    pub(crate) fn measure(&mut self, change: impl FnOnce(&mut Meter, Time)) {
        if let Some(traffic) = &mut self.traffic {
            change(&mut traffic.meter, self.core.now);
        }
    }

    /// Changes the gauge of a server's jobs at the current time, if the run has load.
    pub(crate) fn gauge(&mut self, server: NodeId, change: &dyn Fn(&mut Gauge, Time)) {
        if let Some(traffic) = &mut self.traffic {
            change(&mut traffic.gauges[server.index()], self.core.now);
        }
    }

    /// Records that the current action has changed nothing. `notes` are the servers' refusals.
    pub(crate) fn record_idle_action(&mut self, why: &str, notes: &[Note]) {
        let Some(actions) = &mut self.idle_actions else { return };
        actions.push(IdleAction {
            place: self.script_done - 1,
            at: self.core.now,
            why: why.trim_end_matches('.').to_string(),
            notes: notes.iter().map(|note| note.id).collect(),
        });
    }

    /// Node names.
    #[inline(always)]
    pub fn names(&self) -> NodeNames {
        self.core.names
    }

    /// Advances a node's logical clocks. `received` is the slot of the received message, if any.
    #[inline(always)]
    pub fn tick(&mut self, node: NodeId, received: Option<u32>) {
        if let Some(causality) = &mut self.causality {
            causality.tick(node, received);
        }
    }

    /// Sends a message. The caller stores its contents in the returned slots.
    pub fn send(&mut self, from: NodeId, to: NodeId, kind: u8, record: &mut Record) -> SendResult {
        self.send_sized((from, to), (kind, USUAL_SIZE), record)
    }

    /// The same for a message of a kind and a size in bytes.
    pub fn send_sized(
        &mut self,
        (from, to): (NodeId, NodeId),
        (kind, bytes): (u8, u64),
        record: &mut Record,
    ) -> SendResult {
        let launch = self.core.send_sized((from, to), kind, bytes);
        if let Some(causality) = &mut self.causality {
            causality.stamp(from, launch.slot);
            if let Some(copy) = launch.copy {
                causality.stamp(from, copy);
            }
        }
        if record.on {
            record.sent.push(Sent {
                message: launch.name,
                to,
                kind: self.kind_name(kind),
                due_at: Some(launch.due_at).filter(|&due_at| due_at != NEVER),
                lost: launch.lost,
            });
        }
        launch
    }

    /// Reports timers that an action fired but that were reset or stopped before they went off. The
    /// current event did that, so the report belongs to it.
    #[cold]
    pub fn record_overtaken(&mut self, record: &mut Record) {
        let mut fired = std::mem::take(&mut self.core.by_hand);
        fired.retain(|&(node, tag, at)| {
            let stands = self.core.is_due(node, tag, at);
            if !stands && record.on {
                let timer = self.timer_name(self.names().is_client(node), tag);
                let node = self.names().name(node);
                let text = format!("{node}'s timer {timer}, fired by hand, was set anew before");
                record.note("overtaken", text);
            }
            stands
        });
        self.core.by_hand = fired;
    }

    /// Records a note that a protocol reports.
    ///
    /// # Panics
    /// If the protocol declares no such note, which is a bug in the protocol.
    pub fn note(&mut self, node: NodeId, id: &'static str, values: &[Value], record: &mut Record) {
        if !self.watch.properties && !self.watch.trace {
            return;
        }
        let place = self.info.notes.iter().position(|note| note.id == id);
        self.note_at(node, place.expect("a declared note"), values, record);
    }

    /// Records the note of that index in `Info::notes`.
    pub(crate) fn note_at(
        &mut self,
        node: NodeId,
        place: usize,
        values: &[Value],
        record: &mut Record,
    ) {
        if !self.watch.properties && !self.watch.trace {
            return;
        }
        self.notes_reached |= 1 << place;
        if record.on {
            let note = &self.info.notes[place];
            record.marks.extend(note.mark);
            record.notes.push(note.write(node, values, self.names()));
        }
    }

    /// Records a timestamp of one of the protocol's clocks for the current event. The last one counts.
    ///
    /// # Panics
    /// If the protocol declares no such clock, which is a bug in the protocol.
    pub fn stamp(&self, clock: &'static str, value: &[u64], record: &mut Record) {
        assert!(self.info.clocks.iter().any(|known| known.id == clock), "a declared clock");
        record.stamps.retain(|stamp| stamp.clock != clock);
        record.stamps.push(Stamp { clock, value: value.into() });
    }

    /// The properties of that kind that were first violated or reached at the current step.
    pub fn found_now(&self, kind: PropertyKind) -> Vec<u32> {
        self.verdicts.fresh(kind, self.core.steps)
    }

    /// The name of a kind of message.
    pub fn kind_name(&self, kind: u8) -> &'static str {
        match kind {
            REQUEST => "Request",
            REPLY => "Reply",
            kind => self.info.messages.get(usize::from(kind)).map_or(kinds::NAMED, |it| it.id),
        }
    }

    /// Returns the message kind with the given name.
    pub fn kind_of(&self, name: &str) -> Option<u8> {
        match name {
            "Request" => Some(REQUEST),
            "Reply" => Some(REPLY),
            name => {
                let place = self.info.messages.iter().position(|kind| kind.id == name);
                place.map(|place| place as u8).or_else(|| self.named_kinds.find(name))
            }
        }
    }

    /// The name of a timer.
    pub fn timer_name(&self, client: bool, tag: TimerTag) -> &'static str {
        match client {
            true if tag.0 >= users::FIRST_TIMER => {
                users::TIMERS[usize::from(tag.0 - users::FIRST_TIMER)]
            }
            true => CLIENT_TIMERS[usize::from(tag.0)],
            false => self.info.timers[usize::from(tag.0)].id,
        }
    }

    /// Returns the timer with the given name.
    pub fn timer_of(&self, client: bool, name: &str) -> Option<TimerTag> {
        let count = if client { CLIENT_TIMERS.len() } else { self.info.timers.len() };
        (0..count as u8).map(TimerTag).find(|&tag| self.timer_name(client, tag) == name)
    }
}
