//! The context of a handler, and the way of its effects to the kernel.

use super::{Answer, Op, Out, Protocol, Request, Token};
use crate::basics::chunks::Chunks;
use crate::basics::rng::Rng;
use crate::description::action::Delay;
use crate::description::info::{ClockInfo, NoteInfo};
use crate::description::keys::Key;
use crate::description::load::{Fate, ITEM_SIZE, USUAL_SIZE, size_with};
use crate::machine::core::{REPLY, TimerTag};
use crate::machine::gauge::{Gauge, Jobs};
use crate::machine::journal::{Entry, Waypoint};
use crate::machine::keyed::Pace;
use crate::machine::meter::Meter;
use crate::machine::trace::{CUT, Stamp};
use crate::machine::truth::Truth;
use crate::machine::users;
use crate::machine::world::{Record, World};
use interleave_model::types::{MILLISECOND, NodeId, NodeNames, SECOND, Time};
use interleave_model::view::Value;

/// A link is congested if it needs longer than this for what waits at its sender.
const CONGESTION: Time = 20 * MILLISECOND;

/// An effect of a handler. Adapters that run a protocol without a cluster get a list of them.
#[derive(Clone)]
pub enum Effect<P: Protocol> {
    /// Send a message to a server.
    Send(NodeId, P::Msg),
    /// Set a timer that fires after that time on the node's own clock.
    SetTimer(TimerTag, Time),
    /// Stop a timer.
    CancelTimer(TimerTag),
    /// Answer request `number` of a client.
    Reply(NodeId, u64, Answer<Out<P>>),
    /// Report a note. Its text is empty if no trace is kept.
    Note(&'static str, String),
}

/// An effect of a handler about one of many requests. Adapters get them from [`Cx::keyed_effects`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum KeyedEffect {
    /// Set the timer of a key, or work for that time.
    SetTimer(TimerTag, u64, Time),
    /// Stop the timer of a key.
    CancelTimer(TimerTag, u64),
    /// End the arrival of that number.
    Finish(u64, Fate),
}

/// The context of a handler, through which all its effects go.
pub struct Cx<'a, P: Protocol> {
    me: NodeId,
    names: NodeNames,
    clock: Time,
    /// The token of the current request, then the token for the answers.
    pub(crate) token: Option<Token>,
    /// The call behind the current request.
    pub(crate) call: Option<u64>,
    way: Destination<'a, P>,
}

/// Where the effects go.
enum Destination<'a, P: Protocol> {
    /// To the cluster, at once.
    Cluster(EffectSink<'a, P>),
    /// To a list.
    List {
        rng: &'a mut Rng,
        listening: bool,
        effects: &'a mut Vec<Effect<P>>,
        keyed: Vec<KeyedEffect>,
    },
}

impl<'a, P: Protocol> Cx<'a, P> {
    /// A context for one event at one node that collects the effects in a list, for adapters.
    pub fn new(
        me: NodeId,
        names: NodeNames,
        clock: Time,
        rng: &'a mut Rng,
        listening: bool,
        effects: &'a mut Vec<Effect<P>>,
    ) -> Cx<'a, P> {
        Cx {
            me,
            names,
            clock,
            token: None,
            call: None,
            way: Destination::List { rng, listening, effects, keyed: Vec::new() },
        }
    }

    /// A context for one event at one node of a cluster.
    #[inline]
    pub(crate) fn of(me: NodeId, sink: EffectSink<'a, P>) -> Cx<'a, P> {
        let core = &sink.world.core;
        let clock = core.nodes[me.index()].clock.read(core.now);
        Cx {
            me,
            names: core.names,
            clock,
            token: None,
            call: None,
            way: Destination::Cluster(sink),
        }
    }

    /// The node that handles the event.
    pub fn me(&self) -> NodeId {
        self.me
    }

    /// How many servers there are.
    pub fn servers(&self) -> u32 {
        self.names.servers
    }

    /// All servers but this one, in order.
    pub fn others(&self) -> impl Iterator<Item = NodeId> + use<P> {
        let me = self.me;
        self.names.servers().filter(move |&node| node != me)
    }

    /// Node names.
    pub fn names(&self) -> NodeNames {
        self.names
    }

    /// The node's own clock, in microseconds. It can have an offset and a drift. An exhaustive
    /// search cannot try every reading, and reports this.
    pub fn clock(&self) -> Time {
        if let Destination::Cluster(EffectSink { world, .. }) = &self.way {
            world.clock_readers.update(|readers| readers | 1 << (self.me.0 % 64));
        }
        self.clock
    }

    /// The same, but a clock that was set back to before 0 does not stop there.
    pub fn signed_clock(&self) -> i64 {
        let unsigned = self.clock();
        match &self.way {
            Destination::Cluster(sink) => Truth::of(sink.world).clock(self.me),
            Destination::List { .. } => unsigned as i64,
        }
    }

    /// The node's monotonic clock, on which its timers run: it drifts, but an offset does not move it.
    pub fn monotonic(&self) -> Time {
        let wall = self.clock();
        match &self.way {
            Destination::Cluster(sink) => Truth::of(sink.world).monotonic(self.me),
            Destination::List { .. } => wall,
        }
    }

    /// The node's own clock, for pictures. No handler and no property may depend on the value.
    pub fn clock_for_display(&self) -> Time {
        self.clock
    }

    /// The true time, which no real server knows. It is only for properties and pictures. In an
    /// adapter it is the node's own clock.
    pub fn true_time(&self) -> Time {
        match &self.way {
            Destination::Cluster(sink) => sink.world.core.now,
            Destination::List { .. } => self.clock,
        }
    }

    /// Sends a message to a server.
    pub fn send(&mut self, to: NodeId, msg: P::Msg) {
        match &mut self.way {
            Destination::Cluster(sink) => {
                let kind = P::kind(&msg) as u8;
                sink.send((self.me, to), kind, Packet::Message(msg));
            }
            Destination::List { effects, .. } => effects.push(Effect::Send(to, msg)),
        }
    }

    /// Returns true if messages to a server are queued at this node for lack of bandwidth, as a full
    /// socket buffer would show. A repetition would then only wait behind its original.
    #[doc(hidden)]
    pub fn is_congested(&self, to: NodeId) -> bool {
        match &self.way {
            Destination::Cluster(sink) => sink.world.core.backlog(self.me, to) > CONGESTION,
            Destination::List { .. } => false,
        }
    }

    /// The most entries or rows in a message that the link to a server sends within a `time`, and at
    /// least 1. A real sender learns this from the pace at which its socket takes data.
    #[doc(hidden)]
    pub fn items_within(&self, to: NodeId, time: Time) -> u64 {
        let Destination::Cluster(sink) = &self.way else { return u64::MAX };
        sink.world.core.bandwidth(self.me, to).map_or(u64::MAX, |rate| {
            let bytes = rate.saturating_mul(time) / SECOND;
            (bytes.saturating_sub(USUAL_SIZE) / ITEM_SIZE).max(1)
        })
    }

    /// Sends a message whose kind has that [name](crate::kinds). Returns false if the run has too
    /// many names.
    #[doc(hidden)]
    pub fn send_named(&mut self, to: NodeId, name: &str, msg: P::Msg) -> bool {
        match &mut self.way {
            Destination::Cluster(sink) => {
                let Some(kind) = sink.world.named_kinds.add(name) else { return false };
                sink.send((self.me, to), kind, Packet::Message(msg));
            }
            Destination::List { effects, .. } => effects.push(Effect::Send(to, msg)),
        }
        true
    }

    /// Adds to the [`Truth::effort`] of the run.
    #[doc(hidden)]
    pub fn spend(&mut self, effort: u64) {
        if let Destination::Cluster(sink) = &mut self.way {
            sink.world.core.effort += effort;
        }
    }

    /// Makes this event the last one of the run.
    #[doc(hidden)]
    pub fn halt(&mut self) {
        if let Destination::Cluster(sink) = &mut self.way {
            sink.world.core.is_halted = true;
        }
    }

    /// Sends a message to every other server.
    pub fn broadcast(&mut self, msg: &P::Msg) {
        for to in self.others() {
            self.send(to, msg.clone());
        }
    }

    /// Sets a timer to a random time between `lo` and `hi`, on the node's own clock.
    pub fn set_timer(&mut self, timer: impl Into<TimerTag>, lo: Time, hi: Time) {
        let timer = timer.into();
        let after = if lo == hi { lo } else { self.rng().between(lo, hi) };
        match &mut self.way {
            Destination::Cluster(sink) => sink.world.core.set_timer(self.me, timer, after),
            Destination::List { effects, .. } => effects.push(Effect::SetTimer(timer, after)),
        }
    }

    /// Stops a timer, with all its keys.
    pub fn cancel_timer(&mut self, timer: impl Into<TimerTag>) {
        let timer = timer.into();
        match &mut self.way {
            Destination::Cluster(sink) => sink.world.core.cancel_timer(self.me, timer),
            Destination::List { effects, .. } => effects.push(Effect::CancelTimer(timer)),
        }
    }

    /// Sets the timer of one key, such as a request, on the node's own clock. It fires in
    /// [`Protocol::on_timer_for`]. A kind of timer is used either with keys or without.
    pub fn set_timer_for(&mut self, timer: impl Into<TimerTag>, key: u64, after: Time) {
        self.set_keyed(timer.into(), key, (Pace::Clock, after));
    }

    /// Works on something for a service time, which a slow node stretches. The end is the timer of
    /// that key. The work on different keys overlaps: `blocks::station` makes it queue.
    pub fn work(&mut self, timer: impl Into<TimerTag>, key: u64, length: Time) {
        self.set_keyed(timer.into(), key, (Pace::Work, length));
    }

    /// Stops the timer or the work of one key.
    pub fn cancel_timer_for(&mut self, timer: impl Into<TimerTag>, key: u64) {
        let timer = timer.into();
        match &mut self.way {
            Destination::Cluster(sink) => sink.world.core.cancel_timer_for(self.me, timer, key),
            Destination::List { keyed, .. } => keyed.push(KeyedEffect::CancelTimer(timer, key)),
        }
    }

    /// Ends the arrival of that number for its user. Only the first end counts.
    pub fn finish(&mut self, arrival: u64, fate: Fate) {
        match &mut self.way {
            Destination::Cluster(sink) => sink.world.end_requests(Some(arrival), fate),
            Destination::List { keyed, .. } => keyed.push(KeyedEffect::Finish(arrival, fate)),
        }
    }

    /// Counts that a request was sent, for the first time or again.
    pub fn count_attempt(&mut self) {
        self.measure(Meter::attempt);
    }

    /// Counts that a server has worked through a request, whether or not its user still waits.
    pub fn count_served(&mut self) {
        self.measure(Meter::serve);
    }

    /// Counts that a request has read a stale value, at whichever node.
    #[doc(hidden)]
    pub fn count_stale_read(&mut self, request: u64) {
        if let Destination::Cluster(sink) = &mut self.way
            && let Some(traffic) = &mut sink.world.traffic
        {
            traffic.meter.read_stale(request);
        }
    }

    /// Tells the metrics of this server how many jobs it has from now on.
    pub fn count_jobs(&mut self, jobs: Jobs) {
        self.gauge(&|gauge, now| gauge.set(jobs, now));
    }

    /// Tells them that it has finished a job that arrived at some [`Cx::true_time`].
    pub fn count_finished(&mut self, arrived_at: Time) {
        self.gauge(&|gauge, now| gauge.count_job(arrived_at, now));
    }

    /// The request that the run follows for its trace. No state may depend on it.
    #[inline]
    #[doc(hidden)]
    pub fn followed(&self) -> Option<u64> {
        let Destination::Cluster(sink) = &self.way else { return None };
        Some(sink.world.traffic.as_ref()?.journal.as_ref()?.request)
    }

    /// Reports a step of a request for its trace. The closure runs only if the run follows that request.
    #[inline]
    #[doc(hidden)]
    pub fn trace(&mut self, request: u64, waypoint: impl FnOnce() -> Waypoint) {
        if let Destination::Cluster(EffectSink { world, .. }) = &mut self.way
            && let Some(journal) = world.traffic.as_mut().and_then(|it| it.journal.as_mut())
            && journal.request == request
        {
            let (node, sent) = (self.me, world.core.nodes[self.me.index()].sent);
            journal.entries.push(Entry { node, sent, waypoint: waypoint() });
        }
    }

    /// The effects so far that the list of an adapter has no place for.
    pub fn keyed_effects(&self) -> &[KeyedEffect] {
        match &self.way {
            Destination::Cluster(_) => &[],
            Destination::List { keyed, .. } => keyed,
        }
    }

    /// Answers request `number` of a client.
    pub fn reply(&mut self, client: NodeId, number: u64, answer: Answer<Out<P>>) {
        match &mut self.way {
            Destination::Cluster(sink) => {
                if let (Some(traffic), Answer::Done(_)) = (&mut sink.world.traffic, &answer)
                    && P::ENTRANCE.is_none()
                {
                    traffic.results.push((client, number));
                }
                let address = users::address(client, number, self.names);
                let packet = Packet::Reply(address, answer, self.token.clone());
                sink.send((self.me, self.names.host(client)), REPLY, packet);
            }
            Destination::List { effects, .. } => {
                effects.push(Effect::Reply(client, number, answer))
            }
        }
    }

    /// Cuts the power of a server: it crashes as soon as this event ends. For protocols with a
    /// power switch among their servers. In an adapter for a single node this does nothing.
    pub fn switch_off(&mut self, server: NodeId) {
        if let Destination::Cluster(sink) = &mut self.way {
            sink.world.switched_off.push(server);
        }
    }

    /// The token of the request, or an empty slice.
    pub fn token(&self) -> &[u64] {
        self.token.as_deref().unwrap_or_default()
    }

    /// The index of the client's call that the request is an attempt of; `None` in an adapter. No
    /// real server knows it, so it is only for properties and pictures.
    pub fn call(&self) -> Option<u64> {
        self.call
    }

    /// Sends clients a new token with every further answer during this event.
    pub fn give_token(&mut self, token: &[u64]) {
        self.token = Some(token.into());
    }

    /// A random number below `n`, from the node's own stream. An exhaustive search follows only
    /// this outcome, and reports this.
    pub fn choose(&mut self, n: u32) -> u32 {
        if let Destination::Cluster(sink) = &mut self.way {
            sink.world.has_chosen |= n > 1;
        }
        self.rng().below(u64::from(n)) as u32
    }

    /// A random length of time, from the node's own stream.
    pub fn sample(&mut self, time: Delay) -> Time {
        time.sample(self.rng().next_u64())
    }

    /// Reports a note of [`notes!`](crate::notes), with the values for its sentences. The closure
    /// runs only if a trace is kept.
    pub fn report<const N: usize>(
        &mut self,
        note: impl Key<NoteInfo>,
        values: impl FnOnce() -> [Value; N],
    ) {
        let values = if self.listening() { values().into() } else { Vec::new() };
        self.note_at(note.index(), &values);
    }

    /// The same as [`Cx::report`] with the note's id, for code that protocols share.
    pub fn note<const N: usize>(&mut self, id: &'static str, values: impl FnOnce() -> [Value; N]) {
        let values = if self.listening() { values().into() } else { Vec::new() };
        self.note_by_id(id, &values);
    }

    /// Timestamps the current event with a clock of [`clocks!`](crate::clocks), by which the
    /// diagrams compare events. Messages do not carry the timestamp automatically.
    pub fn timestamp(&mut self, clock: impl Key<ClockInfo>, value: &[u64]) {
        self.stamp(P::INFO.clocks[clock.index()].id, value);
    }

    /// The same as [`Cx::timestamp`] with the clock's id.
    pub fn stamp(&mut self, clock: &'static str, value: &[u64]) {
        if let Destination::Cluster(EffectSink { world, record, .. }) = &mut self.way
            && record.on
        {
            world.stamp(clock, value, record);
        }
    }

    /// Puts the current event on the cut of that number, such as a snapshot. The space-time diagram
    /// joins the events of a cut by a line.
    pub fn cut(&mut self, number: u64) {
        if let Destination::Cluster(EffectSink { record, .. }) = &mut self.way
            && record.on
        {
            record.stamps.push(Stamp { clock: CUT, value: [number].into() });
        }
    }

    fn set_keyed(&mut self, timer: TimerTag, key: u64, length: (Pace, Time)) {
        match &mut self.way {
            Destination::Cluster(sink) => {
                sink.world.core.set_timer_for((self.me, timer), key, length)
            }
            Destination::List { keyed, .. } => {
                keyed.push(KeyedEffect::SetTimer(timer, key, length.1))
            }
        }
    }

    fn measure(&mut self, change: fn(&mut Meter, Time)) {
        if let Destination::Cluster(sink) = &mut self.way {
            sink.world.measure(change);
        }
    }

    fn gauge(&mut self, change: &dyn Fn(&mut Gauge, Time)) {
        if let Destination::Cluster(sink) = &mut self.way {
            sink.world.gauge(self.me, change);
        }
    }

    #[inline(never)]
    fn listening(&self) -> bool {
        match &self.way {
            Destination::Cluster(EffectSink { record, .. }) => record.on,
            Destination::List { listening, .. } => *listening,
        }
    }

    #[inline(never)]
    fn note_at(&mut self, place: usize, values: &[Value]) {
        match &mut self.way {
            Destination::Cluster(EffectSink { world, record, .. }) => {
                world.note_at(self.me, place, values, record)
            }
            Destination::List { listening, effects, .. } => {
                let note = &P::INFO.notes[place];
                let text = if *listening {
                    note.write(self.me, values, self.names).text
                } else {
                    String::new()
                };
                effects.push(Effect::Note(note.id, text));
            }
        }
    }

    #[inline(never)]
    fn note_by_id(&mut self, id: &'static str, values: &[Value]) {
        match &mut self.way {
            Destination::Cluster(EffectSink { world, record, .. }) => {
                world.note(self.me, id, values, record)
            }
            Destination::List { listening, effects, .. } => {
                let note = P::INFO.notes.iter().find(|note| note.id == id && *listening);
                let text = note.map(|note| note.write(self.me, values, self.names).text);
                effects.push(Effect::Note(id, text.unwrap_or_default()));
            }
        }
    }

    #[inline]
    fn rng(&mut self) -> &mut Rng {
        match &mut self.way {
            Destination::Cluster(sink) => &mut sink.world.core.nodes[self.me.index()].rng,
            Destination::List { rng, .. } => rng,
        }
    }
}

/// The connection of a handler's context to the cluster.
pub struct EffectSink<'a, P: Protocol> {
    pub(crate) world: &'a mut World,
    pub(crate) record: &'a mut Record,
    pub(crate) packets: &'a mut Chunks<Option<Packet<P>>>,
}

impl<P: Protocol> EffectSink<'_, P> {
    /// Sends a packet, and the copy if the network duplicates it.
    #[inline(always)]
    pub(crate) fn send(&mut self, (from, to): (NodeId, NodeId), kind: u8, packet: Packet<P>) {
        let bytes = match &packet {
            Packet::Message(msg) if self.world.core.has_limits() => P::size(msg),
            Packet::Reply(_, Answer::Done(out), _) => {
                size_with(<P::Service as interleave_model::spec::Service>::rows_in(out))
            }
            _ => USUAL_SIZE,
        };
        let launch = self.world.send_sized((from, to), (kind, bytes), self.record);
        if let Some(copy) = launch.copy {
            // If both slots are new, the copy has the later one.
            keep(self.packets, launch.slot, Some(packet));
            let twin = self.packets.get(u64::from(launch.slot)).cloned().flatten();
            return keep(self.packets, copy, twin);
        }
        keep(self.packets, launch.slot, Some(packet));
    }
}

#[cfg_attr(not(target_arch = "wasm32"), inline(always))]
pub(crate) fn keep<P: Protocol>(
    packets: &mut Chunks<Option<Packet<P>>>,
    slot: u32,
    packet: Option<Packet<P>>,
) {
    match packets.get_mut(u64::from(slot)) {
        Some(place) => *place = packet,
        None => packets.push(packet),
    }
}

/// The contents of a message.
#[derive(Clone)]
pub enum Packet<P: Protocol> {
    /// From server to server.
    Message(P::Msg),
    /// From client to server, with the client's token.
    Request(Request<Op<P>>, Option<Token>),
    /// From server to client: the answer to request `number`, and a new token if there is one.
    Reply(u64, Answer<Out<P>>, Option<Token>),
}
