//! A run with its past: the implementation of [`Session`] for a single run.
//!
//! A position is a number of steps. Time that has passed without an event is not part of it, so
//! seeking loses that time.
//!
//! [`Session::recall`] replays towards a position, with a limit of events per call, and stores
//! clusters on the way for the next steps back. A seek to that position then replays a few hundred
//! events at most, and none after [`Session::approach`]. An event that is too far from all stored
//! positions is not computed: `event` returns `None`, and `missing` says what to recall.

use std::any::Any;
use std::collections::BinaryHeap;
use std::rc::Rc;

use super::history::{History, SEGMENT};
use super::memory;
use crate::analysis::{load_panels, navigate};
use crate::basics::digest::Digest;
use crate::clients::judge::{Circumstances, FaultFree};
use crate::contract::linked::{HistoryChecker, RecoveryChecker};
use crate::contract::protocol::Protocol;
use crate::contract::rules::RuleGroup;
use crate::contract::session::{
    Call, Flight, LinkSnapshot, Loss, Mark, NO_QUESTION, NodeSnapshot, Recovery, Session, Setup,
    TimerSnapshot, Watch,
};
use crate::description::action::{Action, MessageRef, Moment, Scheduled};
use crate::description::command::{TextField, Verb};
use crate::description::full_verdict::{FullVerdict, WITHOUT_KEYS, is_promised};
use crate::description::idle_action::IdleAction;
use crate::description::info::{Info, MarkKind, PropertyKind};
use crate::description::load::Slowdown;
use crate::description::outlook::Outlook;
use crate::description::question::Solution;
use crate::description::texts;
use crate::description::verdict::Verdict;
use crate::engine::cluster::Cluster;
use crate::engine::recovery;
pub use crate::engine::shell::Kind;
use crate::engine::shell::Shell;
use crate::engine::{disturbances, intervene};
use crate::machine::core::{FlightCore, LostFlight, NEVER};
use crate::machine::journal::Journal;
use crate::machine::meter::{Meter, Metric};
use crate::machine::reach::Reach;
use crate::machine::repeats::Repeats;
use crate::machine::status::ClusterStatus;
use crate::machine::trace::{Event, EventKind};
use crate::machine::truth::Truth;
use crate::machine::users;
use crate::machine::world::Record;
use interleave_check::turns::Work;
use interleave_check::{Judgement, Limits};
use interleave_model::sort::SortShort;
use interleave_model::spec::{Consistency, Shortcut};
use interleave_model::types::{MILLISECOND, MessageName, NodeId, NodeNames, Time};
use interleave_model::view::consoles::Consoles;
use interleave_model::view::{Board, Cast, Chip, MessageView, Panel};

/// The maximum message delay for a network in which copies should become equal.
const CALM: Time = 200 * MILLISECOND;
/// The shortest quiet phase, after which clients should read the same.
const QUIET: Time = 2_000 * MILLISECOND;

/// The source of the next event.
#[derive(Clone, Copy)]
enum Next {
    Action,
    Event,
}

/// A position is quickly reached if at most this many events lie between it and a kept cluster.
const REACH: u64 = 512;
/// A cluster is kept if at least this many events lie between it and the one before.
const WORTH: u64 = 256;
/// At most this many parts of the past are forgotten for one keyframe, because that takes time as well.
const FORGOTTEN_AT_ONCE: u32 = 32;

/// A run of some protocol.
#[derive(Clone)]
pub struct Run {
    setup: Setup,
    watch: Watch,
    live: Cluster,
    /// True if time has passed since the last event.
    idled: bool,
    head: u64,
    notes_reached: u128,
    history: History<Cluster>,
    missing: Option<u64>,
    /// The properties that hold only if clients repeat idempotency keys.
    needs_keys: &'static [&'static str],
}

impl Run {
    /// Returns a run of protocol `P` at its start. The error names the invalid given state.
    pub fn new<P: Protocol>(setup: Setup, watch: Watch) -> Result<Run, (usize, String)> {
        Ok(Run::of(Kind::of::<P>(), setup, watch)?.needing_keys(P::NEEDS_KEYS))
    }

    /// The same for a protocol without its type.
    pub fn of(kind: Kind, mut setup: Setup, watch: Watch) -> Result<Run, (usize, String)> {
        setup.script.sort_short_by_key(|scheduled| scheduled.moment);
        let live = Cluster::new(kind, &setup, watch)?;
        let history = History::new(live.clone());
        let (head, notes_reached, idled, missing) = (0, 0, false, None);
        Ok(Run {
            setup,
            watch,
            live,
            idled,
            head,
            notes_reached,
            history,
            missing,
            needs_keys: &[],
        })
    }

    /// Names the properties that the run promises only if its clients repeat idempotency keys.
    #[doc(hidden)]
    pub fn needing_keys(self, needs_keys: &'static [&'static str]) -> Run {
        Run { needs_keys, ..self }
    }

    /// The states of the servers at the present position, if the protocol is `P`.
    pub fn states<P: Protocol>(&self) -> Option<&[Rc<P::State>]> {
        let engine: &dyn Any = &*self.live.engine;
        engine.downcast_ref::<Shell<P>>().map(Shell::states)
    }

    /// Sets a server's timer from outside, so that it fires now. The run then no longer follows from
    /// its setup, and must not go back.
    #[cfg(not(target_arch = "wasm32"))]
    #[doc(hidden)]
    pub fn wake(&mut self, node: NodeId, tag: impl Into<crate::machine::core::TimerTag>) {
        self.live.world.core.set_timer(node, tag.into(), 0);
    }

    /// Executes the next event of a run without a trace, and returns it.
    #[cfg(not(target_arch = "wasm32"))]
    #[doc(hidden)]
    pub fn next_event(&mut self, until: Time) -> Option<Event> {
        let (at, next) = self.next().filter(|(at, _)| *at <= until)?;
        let mut record = Record { on: true, ..Record::default() };
        self.execute(at, next, &mut record);
        Some(Self::event(&self.live, record))
    }

    /// Returns the next action of the script or event of the core, with its time.
    fn next(&mut self) -> Option<(Time, Next)> {
        if self.live.world.core.is_halted {
            return None;
        }
        let event = self.live.world.core.next_at();
        let Some(scheduled) = self.setup.script.get(self.live.world.script_done) else {
            return event.map(|at| (at, Next::Event));
        };
        let (moment, core) = (scheduled.moment, &self.live.world.core);
        let slot = if moment.at == core.now { core.slot } else { 0 };
        match event {
            Some(at) if (moment.at, moment.slot) > (at, slot) => Some((at, Next::Event)),
            _ => Some((moment.at.max(core.now), Next::Action)),
        }
    }

    /// Executes what [`Run::next`] has returned, and records it.
    fn perform(&mut self, at: Time, next: Next, record: &mut Record) {
        self.idled = false;
        match next {
            Next::Action => self.intervene(at, record),
            Next::Event => self.live.step(record),
        }
        if !self.live.world.switched_off.is_empty() {
            self.live.switch_off(record);
        }
        if !self.live.world.core.by_hand.is_empty() {
            self.live.world.record_overtaken(record);
        }
    }

    /// Moves forward to a known step. Does at most `limit` events and subtracts them.
    ///
    /// On a long way it keeps clusters at distances from the end that shrink fourfold, so that a
    /// user who steps back from there always finds one near.
    fn replay(&mut self, step: u64, limit: &mut u64) {
        let mut disabled = Record::default();
        while self.live.world.core.steps < step && *limit > 0 {
            let here = self.live.world.core.steps;
            let left = step - here;
            if left >= WORTH && left.is_power_of_two() && left.trailing_zeros().is_multiple_of(2) {
                self.visit(here, self.live.clone());
            }
            let Some((at, next)) = self.next() else { return };
            self.perform(at, next, &mut disabled);
            *limit -= 1;
        }
    }

    /// Replays towards `step` from the nearest kept cluster, and keeps the result. The position of
    /// the run stays.
    fn replay_aside(&mut self, step: u64, limit: &mut u64) {
        let start = self.history.cluster(step);
        let here = (std::mem::replace(&mut self.live, start), self.idled);
        self.replay(step, limit);
        let there = std::mem::replace(&mut self.live, here.0);
        self.idled = here.1;
        self.history.visit(there.world.core.steps, there);
    }

    /// Returns true if there is memory for another keyframe. May forget older parts of the past for it.
    fn has_room_for_copies(&mut self) -> bool {
        for _ in 0..FORGOTTEN_AT_ONCE {
            if memory::has_room_for_copies() || !self.history.forget_unused() {
                break;
            }
        }
        memory::has_room_for_copies()
    }

    /// Keeps a cluster, unless another one is near or memory is short.
    fn visit(&mut self, step: u64, cluster: Cluster) {
        if step - self.history.nearest(step) >= WORTH && memory::has_room_for_copies() {
            self.history.visit(step, cluster);
        }
    }

    /// Executes what comes next, new or as a replay. `disabled` is a record that is switched off.
    fn execute(&mut self, at: Time, next: Next, disabled: &mut Record) {
        if self.watch.trace && self.live.world.core.steps == self.head {
            return self.execute_new(at, next);
        }
        self.perform(at, next, disabled);
        if self.live.world.core.steps > self.head {
            self.head = self.live.world.core.steps;
            self.notes_reached = self.live.world.notes_reached;
        }
    }

    /// How much memory a keyframe of the present position takes, roughly.
    fn keyframe_bytes(&self) -> usize {
        let nodes = self.live.world.core.nodes.len();
        let links = nodes * nodes * size_of::<crate::machine::network::Link>();
        // The message, its contents, its queue entry and its logical times.
        let flight = size_of::<FlightCore>() + 64 + 16 + 8 + nodes * size_of::<u32>();
        let flights = self.live.world.core.slots() * flight;
        let open = Truth::of(&self.live.world).meter().map_or(0, |it| it.open() * 128 + 16_384);
        size_of::<Cluster>() + links + flights + nodes * 512 + open
    }

    fn intervene(&mut self, at: Time, record: &mut Record) {
        let live = &mut self.live;
        live.world.core.pass(at);
        // The action was recorded after more events of this microsecond than there are now. Later
        // actions follow it.
        let moment = self.setup.script[live.world.script_done].moment;
        if moment.at == live.world.core.now {
            live.world.core.slot = live.world.core.slot.max(moment.slot);
        }
        live.world.core.steps += 1;
        live.world.digest.word(at);
        live.world.digest.word(3 << 32 | live.world.script_done as u64);
        let action = &self.setup.script[live.world.script_done].action;
        live.world.script_done += 1;
        let recorded = disturbances::record(live, action);
        // Only a record shows whether a server has refused a command, and why.
        let is_watched =
            live.world.idle_actions.is_some() && matches!(action, Action::Command { .. });
        let no_effect = if is_watched && !record.on {
            intervene::perform(live, action, &mut Record { on: true, ..Record::default() }).err()
        } else {
            intervene::perform(live, action, record).err()
        };
        if let Some(why) = &no_effect {
            live.world.record_idle_action(why, &[]);
            recorded.into_iter().for_each(|it| it.undo(live));
        }
        live.world.digest.word(u64::from(no_effect.is_some()));
        if record.on {
            record.kind = Some(EventKind::Action { action: action.clone(), no_effect });
        }
    }

    fn event(live: &Cluster, record: Record) -> Event {
        let (lamport, vector) = match (&live.world.causality, record.node) {
            (Some(causality), Some(node)) => {
                (causality.lamport(node), causality.vector(node).into())
            }
            _ => (0, Box::default()),
        };
        let switched_off = record.switched_off;
        let mut event = Event {
            step: live.world.core.steps,
            at: live.world.core.now,
            node: record.node,
            kind: record.kind.unwrap_or(EventKind::Wake),
            cause: record.cause,
            lamport,
            vector,
            sent: record.sent,
            notes: record.notes,
            status: None,
            stamps: record.stamps,
            broke: live.world.found_now(PropertyKind::Always),
            reached: live.world.found_now(PropertyKind::Sometimes),
        };
        if switched_off || navigate::Kind::of(&event) == navigate::Kind::Fault {
            event.status = Some(Box::new(ClusterStatus::of(&live.world.core)));
        }
        event
    }

    /// Executes an event after the head and records it.
    fn execute_new(&mut self, at: Time, next: Next) {
        let mut record = Record { on: true, ..Record::default() };
        self.perform(at, next, &mut record);
        let mut marks = std::mem::take(&mut record.marks);
        let event = Self::event(&self.live, record);
        self.head = event.step;
        self.notes_reached = self.live.world.notes_reached;
        // No node may know it yet, but a decision has been made: for example, a value is chosen.
        if !event.reached.is_empty() && marks.is_empty() {
            marks.push(MarkKind::Decision);
        }
        if !event.broke.is_empty() {
            marks.push(MarkKind::Violation);
        }
        for kind in marks {
            self.history.push_mark(Mark { step: event.step, at: event.at, kind });
        }
        self.history.push_event(event);
        if self.history.wants_keyframe(self.head) && self.has_room_for_copies() {
            let bytes = self.keyframe_bytes();
            self.history.push_keyframe(self.head, self.live.clone(), bytes);
        }
    }

    /// Computes a forgotten segment again, from the cluster before it.
    fn restore_segment(&mut self, place: u64) {
        let (first, last) = (place * SEGMENT + 1, ((place + 1) * SEGMENT).min(self.head));
        let start = self.history.cluster(first - 1);
        let here = (std::mem::replace(&mut self.live, start), self.idled);
        self.replay(first - 1, &mut { u64::MAX });
        let mut events = Vec::with_capacity((last + 1 - first) as usize);
        while self.live.world.core.steps < last
            && let Some((at, next)) = self.next()
        {
            let mut record = Record { on: true, ..Record::default() };
            self.perform(at, next, &mut record);
            events.push(Rc::new(Self::event(&self.live, record)));
        }
        let end = std::mem::replace(&mut self.live, here.0);
        self.idled = here.1;
        // The next request is most likely for the segment after it.
        self.visit(last, end);
        self.history.put_segment(place, events);
    }

    /// The time of the last action, without clients' requests, if every node that has started is well and every link
    /// delivers within `within`.
    fn fault_free_since(&self, within: Time) -> Option<Time> {
        let core = &self.live.world.core;
        let runs = |node: NodeId| {
            let state = &core.nodes[node.index()];
            let is_well =
                core.up[node.index()] && !state.paused && state.slowdown == Slowdown::NONE;
            is_well || Truth::of(&self.live.world).is_absent(node)
        };
        let is_prompt = core.network.is_fault_free(within) && core.is_prompt(within);
        if self.setup.manual || !core.names.all().all(runs) || !is_prompt {
            return None;
        }
        let done = self.setup.script[..self.live.world.script_done].iter();
        let faults = done.map(|scheduled| match &scheduled.action {
            Action::Request { .. } => 0,
            Action::Rule(rule) => rule.until,
            _ => scheduled.moment.at,
        });
        let load_settles = self.live.world.traffic.as_ref().map(|it| it.arrivals.curve().end().0);
        Some(faults.chain(load_settles).max().unwrap_or(0))
    }

    /// The slot of a message that is in flight, or was lost lately.
    fn slot_of(&self, name: MessageName) -> Option<u32> {
        let core = &self.live.world.core;
        intervene::find_message(&self.live, &MessageRef::Named(name)).or_else(|| {
            let mut slots = core.losses.iter().map(|lost_flight| lost_flight.slot);
            slots.find(|&slot| core.flight(slot).name == name)
        })
    }

    fn flight(&self, slot: u32, flight: &FlightCore) -> Flight {
        let view = self.live.engine.packet_view(slot, self.names());
        Flight {
            name: flight.name,
            to: flight.to,
            kind: self.live.world.kind_name(flight.kind),
            reply: view.as_ref().is_some_and(|view| view.reply),
            refusal: view.as_ref().is_some_and(|view| view.refusal),
            generation: view.and_then(|view| view.generation),
            sent_at: flight.sent_at,
            due_at: Some(flight.due_at).filter(|&due_at| due_at != NEVER),
            held: flight.held,
            sent_step: flight.sent_step,
        }
    }
}

impl Session for Run {
    fn info(&self) -> &'static Info {
        self.live.world.info
    }

    fn setup(&self) -> &Setup {
        &self.setup
    }

    fn names(&self) -> NodeNames {
        self.live.world.core.names
    }

    fn step_count(&self) -> u64 {
        self.live.world.core.steps
    }

    fn head(&self) -> u64 {
        self.head
    }

    fn now(&self) -> Time {
        self.live.world.core.now
    }

    fn next_at(&mut self) -> Option<Time> {
        self.next().map(|(at, _)| at)
    }

    fn step(&mut self) -> bool {
        match self.next() {
            Some((at, next)) => {
                self.execute(at, next, &mut Record::default());
                true
            }
            None => false,
        }
    }

    fn run_to(&mut self, time: Time, limit: u64) -> u64 {
        let mut disabled = Record::default();
        for done in 0..limit {
            match self.next() {
                Some((at, next)) if at <= time => self.execute(at, next, &mut disabled),
                _ => {
                    self.idled |= time > self.live.world.core.now;
                    self.live.world.core.pass(time);
                    return done;
                }
            }
        }
        limit
    }

    fn seek(&mut self, step: u64) {
        let step = step.min(self.head);
        let here = self.live.world.core.steps;
        if step < here || self.idled || self.history.nearest(step) > here {
            let there = self.history.cluster(step);
            let left = std::mem::replace(&mut self.live, there);
            if !std::mem::take(&mut self.idled) {
                self.visit(here, left);
            }
        }
        self.replay(step, &mut { u64::MAX });
    }

    fn recall(&mut self, step: u64, limit: &mut u64) -> bool {
        if !self.watch.trace {
            return true;
        }
        // Callers mostly ask for the whole segment next.
        let first = step.min(self.head).saturating_sub(1) / SEGMENT * SEGMENT;
        while first - self.history.nearest(first) > REACH {
            if *limit == 0 {
                return false;
            }
            self.replay_aside(first, limit);
        }
        self.missing = self.missing.filter(|missing| *missing != step);
        true
    }

    fn approach(&mut self, step: u64, limit: &mut u64) -> bool {
        let (step, here) = (step.min(self.head), self.live.world.core.steps);
        if here == step && !self.idled || self.history.nearest(step) == step {
            return true;
        }
        if *limit == 0 {
            return false;
        }
        if (self.history.nearest(step) + 1..step).contains(&here) && !self.idled {
            self.history.visit(here, self.live.clone());
        }
        self.replay_aside(step, limit);
        self.history.nearest(step) == step
    }

    fn missing(&self) -> Option<u64> {
        self.missing
    }

    fn step_before(&self, time: Time) -> u64 {
        self.history.step_before(time)
    }

    fn act_behind(&mut self, action: Action, slot: u32) -> Result<(), String> {
        self.check_action(&action)?;
        let core = &self.live.world.core;
        let moment = Moment { at: core.now, slot: core.slot.max(slot) };
        self.leave_future();
        let script = &mut self.setup.script;
        let place = script.partition_point(|other| other.moment <= moment);
        script.insert(place, Scheduled { moment, action, recorded: true });
        while self.live.world.script_done <= place && self.step() {}
        Ok(())
    }

    fn leave_future(&mut self) {
        let steps = self.live.world.core.steps;
        if steps < self.head {
            self.head = steps;
            self.history.truncate(steps);
        }
        // Recorded actions that have not happened yet belong to the discarded future, even those at
        // the current time.
        let ahead = self.live.world.script_done..;
        self.setup.script.extract_if(ahead, |other| other.recorded).for_each(drop);
    }

    fn slot(&self) -> u32 {
        self.live.world.core.slot
    }

    fn check_action(&self, action: &Action) -> Result<(), String> {
        if self.live.world.core.is_halted {
            return Err("the code has stopped, and the run with it".to_string());
        }
        intervene::check(&self.live, action)
    }

    fn fork(&self) -> Box<dyn Session> {
        Box::new(self.clone())
    }

    fn following(&self, request: u64) -> Option<Box<dyn Session>> {
        let is_before = |it: &&Cluster| Truth::of(&it.world).total(Metric::Arrived) < request;
        let starts = self.history.keyframes().chain([&self.live]).filter(is_before);
        let mut live = starts.max_by_key(|it| it.world.core.steps)?.clone();
        (live.world.watch, live.world.causality) = (Watch::RAW, None);
        let journal = Journal { request, entries: Vec::new(), end: None };
        live.world.traffic().journal = Some(Box::new(journal));
        let (setup, history) = (self.setup.clone(), History::new(live.clone()));
        let head = live.world.core.steps;
        Some(Box::new(Run { setup, watch: Watch::RAW, live, head, history, ..*self }))
    }

    fn thin(&mut self) {
        self.history.thin();
    }

    fn forget_one(&mut self) -> bool {
        self.history.forget_one()
    }

    fn picture(&self) -> Vec<Panel> {
        let world = &self.live.world;
        let mut panels = self.live.engine.picture(&world.core.up, world.names());
        panels.extend(self.live.engine.true_picture(world));
        let truth = Truth::of(world);
        let expects_load =
            || self.setup.script.iter().any(|it| matches!(it.action, Action::Load(_)));
        if truth.meter().is_some() || expects_load() {
            panels.extend(load_panels::panels(
                truth.meter().unwrap_or(&Meter::default()),
                truth.now(),
            ));
            panels.push(load_panels::servers(truth, world.names()));
        }
        panels
    }

    fn truth(&self) -> Option<Truth<'_>> {
        Some(Truth::of(&self.live.world))
    }

    fn node(&self, id: NodeId) -> NodeSnapshot {
        let (names, core) = (self.names(), &self.live.world.core);
        let (client, node) = (names.is_client(id), &core.nodes[id.index()]);
        let own = core.timers(id).filter(|timer| !client || timer.tag.0 < users::FIRST_TIMER);
        let timers = own.map(|timer| TimerSnapshot {
            name: self.live.world.timer_name(client, timer.tag),
            set_at: timer.set_at,
            due_at: timer.due_at,
        });
        let causality = self.live.world.causality.as_ref();
        NodeSnapshot {
            id,
            name: names.name(id),
            client,
            up: core.up[id.index()],
            paused: node.paused,
            view: self.live.view(id),
            timers: timers.collect(),
            clock: node.clock.read(core.now),
            offset_us: node.clock.offset_us(),
            drift_ppm: node.clock.drift_ppm(),
            crashes: node.crashes,
            lamport: causality.map_or(0, |causality| causality.lamport(id)),
            vector: causality.map_or(Vec::new(), |causality| causality.vector(id).to_vec()),
        }
    }

    fn oldest_flights(&self, most: usize) -> Vec<Flight> {
        let mut oldest = BinaryHeap::new();
        for (slot, flight) in self.live.world.core.flights() {
            let name = flight.name;
            let age = [flight.sent_step, u64::from(name.number), u64::from(name.copy)];
            // A run may have tens of thousands of messages in flight.
            if oldest.len() < most {
                oldest.push((age, slot));
            } else if let Some(mut youngest) = oldest.peek_mut()
                && (age, slot) < *youngest
            {
                *youngest = (age, slot);
            }
        }
        let mut all = oldest.into_vec();
        all.sort_short_by_key(|flight| *flight);
        let flight = |&(_, slot): &(_, u32)| self.flight(slot, self.live.world.core.flight(slot));
        all.iter().map(flight).collect()
    }

    fn in_flight(&self) -> usize {
        self.live.world.core.in_flight()
    }

    fn losses(&self) -> Vec<Loss> {
        let core = &self.live.world.core;
        let loss = |lost_flight: &LostFlight| Loss {
            flight: self.flight(lost_flight.slot, core.flight(lost_flight.slot)),
            lost_at: lost_flight.lost_at,
            why: lost_flight.why,
        };
        core.losses.iter().map(loss).collect()
    }

    fn message(&self, name: MessageName) -> Option<MessageView> {
        self.live.engine.packet_view(self.slot_of(name)?, self.names())
    }

    fn message_words(&self, name: MessageName) -> Option<String> {
        self.live.engine.packet_words(self.slot_of(name)?, self.names())
    }

    fn source_line(&self, name: MessageName) -> Option<u32> {
        self.live.engine.source_line(name)
    }

    fn is_background(&self, name: MessageName) -> bool {
        self.slot_of(name).is_some_and(|slot| self.live.engine.is_background(slot))
    }

    fn cast(&self) -> Cast {
        let names = self.names();
        let mut cast = Cast::new(names, |node| {
            self.setup.name_of(node).or_else(|| self.live.engine.node_name(node, names))
        });
        if cast.has_names() {
            texts::keep_in(&mut cast, &self.setup, self.info(), self.live.engine.node_lists());
            for field in names.servers().filter_map(|server| self.text_field(server)) {
                cast.keep(&field.text());
            }
        }
        cast
    }

    fn board(&self) -> Board {
        self.live.engine.board(&self.live.world)
    }

    fn rules(&self) -> &'static [RuleGroup] {
        self.live.engine.rules()
    }

    fn message_token(&self, name: MessageName) -> Option<Chip> {
        let slot = self.slot_of(name)?;
        self.live.engine.packet_token(slot, self.live.world.core.flight(slot).to)
    }

    fn consoles(&self) -> Option<Consoles> {
        self.live.engine.consoles()
    }

    fn verbs(&self) -> &'static [Verb] {
        self.live.engine.verbs()
    }

    fn answer(&self, words: &[&str]) -> Result<Solution, String> {
        self.live.engine.answer(&self.live.world, &self.setup, words).ok_or(NO_QUESTION)?
    }

    fn outlook(&self) -> Option<Outlook> {
        self.live.engine.outlook(Reach(&self.live.world.core), &self.setup)
    }

    fn commands(&self, server: NodeId) -> Vec<Shortcut> {
        self.live.engine.commands(server, self.names())
    }

    fn requests(&self, key: &str, value: u64) -> Vec<Shortcut> {
        // Programs may take only the keys that Maelstrom sends, which are numbers.
        let needs_number = self.setup.program().is_some() && key.parse::<u64>().is_err();
        self.live.engine.requests(if needs_number { "0" } else { key }, value)
    }

    fn text_field(&self, node: NodeId) -> Option<TextField> {
        self.live.engine.text_field(node)
    }

    fn find_message(&self, message: &MessageRef) -> Option<MessageName> {
        let slot = intervene::find_message(&self.live, message)?;
        Some(self.live.world.core.flight(slot).name)
    }

    fn link(&self, from: NodeId, to: NodeId) -> LinkSnapshot {
        let core = &self.live.world.core;
        let link = core.network.link(from, to);
        LinkSnapshot {
            conditions: link.conditions,
            cut: link.cut,
            held: link.held,
            in_flight: link.in_flight,
            sent: link.sent,
            lost: link.lost,
        }
    }

    fn verdicts(&self) -> Vec<Verdict> {
        self.full_verdicts().into_iter().map(FullVerdict::into_released).collect()
    }

    fn full_verdicts(&self) -> Vec<FullVerdict> {
        let verdicts = &self.live.world.verdicts;
        let full = |(place, verdict): (usize, Verdict)| {
            let has_keys = is_promised(verdict.property, self.needs_keys, self.setup.clients);
            let waiver = if has_keys { verdicts.waiver(place) } else { Some(WITHOUT_KEYS) };
            let (breach, doubts) = verdicts.reservations(place);
            FullVerdict { verdict, is_promised: waiver.is_none(), waiver, breach, doubts }
        };
        verdicts.all().into_iter().enumerate().map(full).collect()
    }

    fn calls(&self) -> Vec<Call> {
        let mut calls = self.live.engine.callers().calls();
        calls.sort_short_by_key(|call| (call.called_step, call.client.0));
        calls
    }

    fn latencies(&self) -> Vec<Time> {
        self.live.engine.callers().latencies()
    }

    fn last_calls(&self) -> (usize, Vec<Call>) {
        self.live.engine.callers().last_calls()
    }

    fn promise(&self) -> Consistency {
        self.live.engine.promise()
    }

    #[cfg(not(page))]
    fn judge_in_turns(&self, promise: Consistency, limits: Limits) -> Work<Judgement> {
        self.judge_with(HistoryChecker::link(), promise, limits)
    }

    #[cfg(not(page))]
    fn recovery(&self) -> Recovery {
        self.recovery_with(RecoveryChecker::link())
    }

    fn judge_with(
        &self,
        checker: HistoryChecker,
        promise: Consistency,
        limits: Limits,
    ) -> Work<Judgement> {
        let recovery_time = self.live.engine.recovery_time(&self.setup.params);
        let recovery_time = self.setup.stretched(recovery_time, recovery::PROMPT).max(QUIET);
        let fault_free =
            self.fault_free_since(CALM).map(|since| FaultFree { since, recovery_time });
        let circumstances = Circumstances { fault_free, given_rows: self.setup.given_rows() };
        self.live.engine.callers().judge(checker, promise, self.names(), circumstances, limits)
    }

    fn recovery_with(&self, checker: RecoveryChecker) -> Recovery {
        recovery::linked(checker)(&self.live, &self.setup, self.fault_free_since(recovery::PROMPT))
    }

    fn is_beyond_repair(&self) -> bool {
        self.live.engine.is_beyond_repair(&self.live.world.core.up, self.names())
    }

    fn unrecovered(&self) -> Option<String> {
        self.live.engine.unrecovered(&self.live.world.core.up, self.names())
    }

    fn position(&self, server: NodeId) -> Option<u64> {
        self.live.engine.position(&self.live.world.core.up, self.names(), server)
    }

    fn listen(&mut self, kinds: &'static [&'static str]) {
        (self.notes_reached, self.live.world.notes_reached) = (0, 0);
        self.live.world.repeats = Some(Box::new(Repeats::new(kinds)));
    }

    fn watch_actions(&mut self) {
        self.live.world.idle_actions.get_or_insert_default();
    }

    fn idle_actions(&self) -> Vec<IdleAction> {
        let Some(mut actions) = self.live.world.idle_actions.clone() else { return Vec::new() };
        for number in self.live.world.core.network.unmatched_rules() {
            let (place, why) = (number - 1, "no such message is sent in that time".to_string());
            let at = self.setup.script[place].moment.at;
            let before = actions.partition_point(|other| other.place < place);
            actions.insert(before, IdleAction { place, at, why, notes: Vec::new() });
        }
        actions
    }

    fn repeated(&self) -> Option<&'static str> {
        self.live.world.repeats.as_ref()?.first
    }

    fn event(&mut self, step: u64) -> Option<Rc<Event>> {
        if !self.watch.trace || step == 0 || step > self.head {
            return None;
        }
        if let Some(event) = self.history.event(step) {
            return Some(event);
        }
        if !self.recall(step, &mut 0) {
            self.missing = Some(step);
            return None;
        }
        self.restore_segment((step - 1) / SEGMENT);
        self.history.event(step)
    }

    fn marks(&self) -> &[Mark] {
        self.history.marks()
    }

    fn notes_reached(&self) -> u128 {
        self.notes_reached
    }

    fn digest(&self) -> u64 {
        let mut digest = Digest::default();
        digest.word(self.live.digest());
        digest.word(u64::from(self.live.world.info.revision));
        digest.value()
    }

    fn memory(&self) -> usize {
        let (events, keyframes) = self.history.remembered();
        let nodes = self.live.world.core.nodes.len();
        let event = size_of::<Event>() + nodes * size_of::<u32>() + 96;
        events * event + keyframes * self.keyframe_bytes()
    }
}
