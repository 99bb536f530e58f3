//! The trait that every protocol implements.
//!
//! A protocol is a pure state machine. `Self` holds the immutable parameters, [`Protocol::State`]
//! is the state of one node, and all effects of a handler go through [`Cx`] to the kernel. A
//! protocol never uses a random generator, the host's time or a global.
//!
//! The kernel executes the calls of a handler at once and in order. The order of sending is part of
//! the run, so [`Cx::broadcast`] fixes it. Without a generator of its own, an engine cannot draw
//! from another node's random numbers.
//!
//! - Handlers return no result: a protocol decides how to handle a bad message.
//! - A node loses its volatile state when it crashes, not when it restarts, because properties are
//!   checked and the page draws while it is down. `on_start` serves the first start and every
//!   restart, so that timers are set in one place.
//! - Safety proofs refer to the past ("no two leaders of one term, ever"). [`Protocol::Monitor`]
//!   holds such history variables outside of the nodes, and an event costs only what changed at one
//!   node.
//! - Options are methods with defaults and one [`Info`], because associated types cannot have
//!   defaults, and static data can be looped over.

use std::hash::Hash;
use std::rc::Rc;

use super::rules::RuleGroup;
use super::session::Call;
use crate::service::{Consistency, Service, Shortcut};
use crate::sim::basics::chunks::Chunks;
use crate::sim::basics::rng::Rng;
use crate::sim::description::command::{self, Command, TextField};
use crate::sim::description::info::{Faults, Info, Knob, Params};
use crate::sim::description::roles::FormerRole;
use crate::sim::description::verdict::Verdicts;
use crate::sim::machine::core::REPLY;
pub use crate::sim::machine::core::TimerTag;
use crate::sim::machine::world::{Record, World};
use crate::types::{NodeId, NodeNames, SECOND, Time};
use crate::view::{Arrangement, Card, MessageView, NodeView, Panel, Remark, Value};

/// A protocol.
pub trait Protocol: Clone + 'static {
    /// The static description.
    const INFO: &'static Info;
    /// The roles that earlier releases had, and that stored scenarios may name.
    const FORMER_ROLES: &'static [FormerRole] = &[];
    /// False if no server can recognize a request that a client repeats at another server. Then a
    /// client gives up after its timeout, and the outcome of the request is unknown.
    const RETRIES: bool = true;
    /// The properties that clients are promised only if their retries repeat an idempotency key.
    /// Without keys, a violation is shown like any other, but it is no fault of the protocol.
    const NEEDS_KEYS: &'static [&'static str] = &[];
    /// The algorithm in plain steps, grouped by what triggers them. Each flaw belongs to a rule.
    const RULES: &'static [RuleGroup] = &[];
    /// The two or three parameters whose effect teaches most.
    const KNOBS: &'static [Knob] = &[];
    /// The state of one node, both volatile and on stable storage.
    type State: Clone + Hash + 'static;
    /// The messages between servers.
    type Msg: Clone + Hash + 'static;
    /// The service that clients use; [`crate::service::Nothing`] if there is none.
    type Service: Service;
    /// The history variables of the properties.
    type Monitor: Clone + Default + Hash + 'static;

    /// Creates the protocol. The parameters are complete and within their bounds.
    fn new(params: &Params) -> Self;

    /// The state of a node before its first start. Timers are set in [`Protocol::on_start`].
    fn init(&self, me: NodeId) -> Self::State;

    /// Handles a node's start: at the beginning of the run, and after each crash.
    fn on_start(&self, state: &mut Self::State, cx: &mut Cx<'_, Self>) {
        let _ = (state, cx);
    }

    /// The state after a crash: exactly what the paper keeps on stable storage.
    fn on_crash(&self, old: &Self::State, me: NodeId) -> Self::State {
        let _ = old;
        self.init(me)
    }

    /// Handles a message.
    fn on_message(
        &self,
        state: &mut Self::State,
        from: NodeId,
        msg: Self::Msg,
        cx: &mut Cx<'_, Self>,
    );

    /// Handles a timer; `timer` is its index in [`Info::timers`].
    fn on_timer(&self, state: &mut Self::State, timer: TimerTag, cx: &mut Cx<'_, Self>) {
        let _ = (state, timer, cx);
    }

    /// Handles a command, one of [`Info::commands`].
    fn on_command(&self, state: &mut Self::State, command: &Command, cx: &mut Cx<'_, Self>) {
        let _ = (state, command, cx);
    }

    /// Handles a client's request.
    fn on_request(
        &self,
        state: &mut Self::State,
        request: Request<Op<Self>>,
        cx: &mut Cx<'_, Self>,
    ) {
        let _ = (state, request, cx);
    }

    /// The server to which a client sends an operation first, for services whose servers differ.
    /// `calls` is the number of earlier calls of the client. `None`: the server that answered it
    /// last.
    fn first_server(&self, op: &Op<Self>, client: NodeId, calls: u64) -> Option<NodeId> {
        let _ = (op, client, calls);
        None
    }

    /// The index of a message's kind in [`Info::messages`].
    fn kind(msg: &Self::Msg) -> usize;

    /// A node's state for display.
    fn view(&self, state: &Self::State, names: NodeNames) -> NodeView;

    /// A message for display.
    fn message_view(&self, msg: &Self::Msg, names: NodeNames) -> MessageView;

    /// The name of a server or client that has a job of its own: `Coordinator`. Sentences about the
    /// node use it in place of `n1`.
    fn node_name(&self, node: NodeId, names: NodeNames) -> Option<String> {
        let _ = (node, names);
        None
    }

    /// A server's card on the stage. It may compare the server with the others, to say that a
    /// replica is behind. The drawing marks crashes and pauses.
    fn card(&self, node: NodeId, servers: &Servers<'_, Self>) -> Card {
        self.view(&servers.states[node.index()], servers.names).card()
    }

    /// Where the servers stand on the stage.
    fn arrangement(&self, names: NodeNames) -> Arrangement {
        let _ = names;
        Arrangement::Circle
    }

    /// A fact about the whole cluster for the stage, such as whether two quorums overlap.
    fn remark(&self, servers: &Servers<'_, Self>) -> Option<Remark> {
        let _ = servers;
        None
    }

    /// What a message says on the stage, in up to four words or so: `vote for me? term 2`.
    fn message_words(&self, msg: &Self::Msg, names: NodeNames) -> String {
        self.message_view(msg, names).kind.to_string()
    }

    /// The commands that make sense for a server in this state, the most instructive first. A tap on
    /// the server offers the first few.
    fn shortcuts(&self, state: &Self::State, me: NodeId, names: NodeNames) -> Vec<Shortcut> {
        let _ = state;
        command::shortcuts(Self::INFO, names, me)
    }

    /// The text in which readers can type at a server's card, if it has one.
    fn text_field(&self, state: &Self::State) -> Option<TextField> {
        let _ = state;
        None
    }

    /// Pictures that compare all servers, such as their logs. A crashed server appears with what is
    /// on its stable storage.
    fn picture(&self, servers: &Servers<'_, Self>) -> Vec<Panel> {
        let _ = servers;
        Vec::new()
    }

    /// A picture that also shows the calls of clients, which `calls` collects on demand.
    fn client_picture(
        &self,
        servers: &Servers<'_, Self>,
        calls: &dyn Fn() -> Vec<Call>,
    ) -> Option<Panel> {
        let _ = (servers, calls);
        None
    }

    /// Checks the properties after an event at `node`. The other nodes have not changed.
    fn observe(
        &self,
        monitor: &mut Self::Monitor,
        servers: &Servers<'_, Self>,
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        let _ = (monitor, servers, node, verdicts);
    }

    /// Sets a node's initial state as the scenario gives it (`given n1 log 1 1 4`). The error says
    /// what was expected.
    fn given(&self, state: &mut Self::State, words: &[&str]) -> Result<(), String> {
        let _ = (state, words);
        Err("this protocol takes no given states".to_string())
    }

    /// The faults under which the protocol keeps its properties with these parameters.
    fn tolerates(params: &Params) -> Faults {
        let _ = params;
        Faults::Any
    }

    /// Describes the settings that cannot work, one sentence each, such as a heartbeat that is
    /// slower than its timeout. A message and its answer take up to `round_trip`. The properties
    /// must hold with such settings too, but the servers need not recover.
    fn warnings(params: &Params, round_trip: Time) -> Vec<String> {
        let _ = (params, round_trip);
        Vec::new()
    }

    /// The maximum time that the servers need to recover after the last fault, if clients send no
    /// new requests.
    fn recovery_time(params: &Params) -> Time {
        let _ = params;
        2 * SECOND
    }

    /// Returns what has not recovered after that time, such as copies that differ or a lock that is
    /// still held. The kernel itself checks that every call has its answer.
    fn unrecovered(&self, servers: &Servers<'_, Self>) -> Option<String> {
        let _ = servers;
        None
    }

    /// Returns true if all that [`Protocol::unrecovered`] finds is damage that the algorithm does
    /// not claim to repair. The run has still not recovered, but fuzzing does not count it as a bug.
    fn is_beyond_repair(&self, servers: &Servers<'_, Self>) -> bool {
        let _ = servers;
        false
    }

    /// Returns true if a client may have to wait for another client without a time limit, such as
    /// for a lock.
    fn may_wait(&self, servers: &Servers<'_, Self>, client: NodeId) -> bool {
        let _ = (servers, client);
        false
    }

    /// The consistency that clients are promised. Fuzzing and the page check the history against
    /// it. If a parameter selects the isolation level, that level.
    fn promise(&self) -> Consistency {
        Self::Service::INFO.promise
    }
}

/// The operations of a protocol's service.
pub type Op<P> = <<P as Protocol>::Service as Service>::Op;
/// The answers of a protocol's service.
pub type Out<P> = <<P as Protocol>::Service as Service>::Out;

/// A client's request.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Request<O> {
    /// The client, which is also the session.
    pub client: NodeId,
    /// The serial number within the session. A retry with an idempotency key repeats it.
    pub number: u64,
    /// The operation.
    pub op: O,
}

/// State that a client keeps for the servers, like a cookie: each request carries the token of the
/// last answer that had one.
pub type Token = Rc<[u64]>;

/// A server's answer to a client.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Answer<O> {
    /// Done, with this result.
    Done(O),
    /// Ask this server or, without a name, any other one.
    Redirect(Option<NodeId>),
    /// Refused, for this reason. The operation has no effect.
    Refused(&'static str),
}

/// All servers, as the properties read them.
pub struct Servers<'a, P: Protocol> {
    /// One state for each server. A crashed one shows what is on its stable storage.
    pub states: &'a [Rc<P::State>],
    /// True for each server that has not crashed.
    pub up: &'a [bool],
    /// Node names.
    pub names: NodeNames,
}

impl<P: Protocol> Servers<'_, P> {
    /// Names two servers with different values of `what`, if there are any.
    pub fn difference<T: PartialEq>(
        &self,
        what: &str,
        of: impl Fn(&P::State) -> T,
    ) -> Option<String> {
        let (first, others) = self.states.split_first()?;
        let (first, names) = (of(first), self.names);
        let other = others.iter().position(|other| of(other) != first)? as u32 + 1;
        Some(format!(
            "{} and {} have different {what}",
            names.name(NodeId(0)),
            names.name(NodeId(other))
        ))
    }

    /// Names a server that still has `what`, if there is one.
    pub fn leftover(&self, what: &str, has: impl Fn(&P::State) -> bool) -> Option<String> {
        let server = self.states.iter().position(|state| has(state))? as u32;
        Some(format!("{} still has {what}", self.names.name(NodeId(server))))
    }
}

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

/// The context of a handler, through which all its effects go.
pub struct Cx<'a, P: Protocol> {
    me: NodeId,
    names: NodeNames,
    clock: Time,
    /// The token of the current request, then the token for the answers.
    pub(in crate::sim) token: Option<Token>,
    /// The call behind the current request.
    pub(in crate::sim) call: Option<u64>,
    way: Destination<'a, P>,
}

/// Where the effects go.
enum Destination<'a, P: Protocol> {
    /// To the cluster, at once.
    Cluster(EffectSink<'a, P>),
    /// To a list.
    List { rng: &'a mut Rng, listening: bool, effects: &'a mut Vec<Effect<P>> },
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
            way: Destination::List { rng, listening, effects },
        }
    }

    /// A context for one event at one node of a cluster.
    pub(in crate::sim) fn of(me: NodeId, sink: EffectSink<'a, P>) -> Cx<'a, P> {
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

    /// The node's own clock, for pictures. No handler and no property may depend on the value.
    pub fn clock_for_display(&self) -> Time {
        self.clock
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

    /// Stops a timer.
    pub fn cancel_timer(&mut self, timer: impl Into<TimerTag>) {
        let timer = timer.into();
        match &mut self.way {
            Destination::Cluster(sink) => sink.world.core.cancel_timer(self.me, timer),
            Destination::List { effects, .. } => effects.push(Effect::CancelTimer(timer)),
        }
    }

    /// Answers request `number` of a client.
    pub fn reply(&mut self, client: NodeId, number: u64, answer: Answer<Out<P>>) {
        match &mut self.way {
            Destination::Cluster(sink) => {
                let packet = Packet::Reply(number, answer, self.token.clone());
                sink.send((self.me, client), REPLY, packet);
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

    /// Reports a note, one of [`Info::notes`], with the values for its sentences. The closure runs
    /// only if a trace is kept.
    pub fn note<const N: usize>(&mut self, id: &'static str, values: impl FnOnce() -> [Value; N]) {
        let values = if self.listening() { values().into() } else { Vec::new() };
        self.report(id, &values);
    }

    /// Timestamps the current event with one of the protocol's clocks ([`Info::clocks`]), by which
    /// the diagrams compare events. Messages do not carry the timestamp automatically.
    pub fn stamp(&mut self, clock: &'static str, value: &[u64]) {
        if let Destination::Cluster(EffectSink { world, record, .. }) = &mut self.way
            && record.on
        {
            world.stamp(clock, value, record);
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
    fn report(&mut self, id: &'static str, values: &[Value]) {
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

    fn rng(&mut self) -> &mut Rng {
        match &mut self.way {
            Destination::Cluster(sink) => &mut sink.world.core.nodes[self.me.index()].rng,
            Destination::List { rng, .. } => rng,
        }
    }
}

/// The connection of a handler's context to the cluster.
pub struct EffectSink<'a, P: Protocol> {
    pub(in crate::sim) world: &'a mut World,
    pub(in crate::sim) record: &'a mut Record,
    pub(in crate::sim) packets: &'a mut Chunks<Option<Packet<P>>>,
}

impl<P: Protocol> EffectSink<'_, P> {
    /// Sends a packet, and the copy if the network duplicates it.
    #[inline(always)]
    pub(in crate::sim) fn send(
        &mut self,
        (from, to): (NodeId, NodeId),
        kind: u8,
        packet: Packet<P>,
    ) {
        let launch = self.world.send(from, to, kind, self.record);
        if let Some(copy) = launch.copy {
            // If both slots are new, the copy has the later one.
            keep(self.packets, launch.slot, Some(packet));
            let twin = self.packets.get(u64::from(launch.slot)).cloned().flatten();
            return keep(self.packets, copy, twin);
        }
        keep(self.packets, launch.slot, Some(packet));
    }
}

pub(in crate::sim) fn keep<P: Protocol>(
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
