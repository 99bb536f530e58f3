//! The part of the kernel that knows a protocol's types.
//!
//! The rest of the kernel uses the trait [`Engine`], which has no type parameters. [`Shell`]
//! implements it. The shell is compiled once for each protocol, so everything that does not need
//! the types is in [`World`] or around it, and what needs only the service's is in [`Callers`].
//! Its methods take no closures, because each closure would be one more copy for each protocol.

use std::any::Any;
use std::hash::Hash;
use std::rc::Rc;

use super::callers::{self, Callers, Input};
use crate::basics::chunks::{Chunks, unshared};
use crate::basics::digest::Digest;
use crate::basics::rng::Rng;
use crate::clients::group::{AnyClients, of_user, reply_view, request_view};
use crate::contract::protocol::{
    Answer, Cx, EffectSink, Hosting, INDEFINITE, ObservedCall, Op, Packet, Protocol, Request,
    Servers, Situation, Token, keep,
};
use crate::contract::rules::RuleGroup;
use crate::description::command::{Command, FreshCommand, TextField, Verb};
use crate::description::given_states::GivenStates;
use crate::description::info::{Info, Params};
use crate::description::load::Arrival;
use crate::description::outlook::Outlook;
use crate::description::question::Solution;
use crate::description::roles::FormerRole;
use crate::description::setup::{ClientRules, Setup};
use crate::description::verdict::Verdicts;
use crate::machine::core::REQUEST;
use crate::machine::core::TIMEOUT;
use crate::machine::core::TimerTag;
use crate::machine::reach::Reach;
use crate::machine::truth::Truth;
use crate::machine::users;
use crate::machine::world::{Record, World};
use interleave_model::spec::{Consistency, Service, Shortcut};
use interleave_model::types::{MessageName, NodeId, NodeNames, Time};
use interleave_model::view::consoles::Consoles;
use interleave_model::view::{Board, Chip, Field, MessageView, NodeView, Panel};

/// Nodes, clients and message contents of a protocol.
pub trait Engine: Any {
    /// See [`Protocol::FORMER_ROLES`].
    fn former_roles(&self) -> &'static [FormerRole] {
        &[]
    }
    /// Returns a copy for a keyframe. It shares all states that do not change.
    fn boxed(&self) -> Box<dyn Engine>;

    /// Sets a server's initial state as the scenario gives it.
    fn given(&mut self, node: NodeId, words: &[&str]) -> Result<(), String>;

    /// Starts a server, for the first time or after a crash.
    fn start(&mut self, world: &mut World, node: NodeId, record: &mut Record);

    /// Handles the message in a slot.
    fn receive(
        &mut self,
        world: &mut World,
        slot: u32,
        ends: (NodeId, NodeId),
        record: &mut Record,
    );

    /// Handles a timer.
    fn fire(&mut self, world: &mut World, node: NodeId, tag: TimerTag, record: &mut Record);

    /// Handles the timer of a key.
    fn fire_for(
        &mut self,
        world: &mut World,
        timer: (NodeId, TimerTag),
        key: u64,
        record: &mut Record,
    );

    /// Hands an arrival to the entrance, a client or a session. `rng` decides what a client asks.
    fn arrive(
        &mut self,
        world: &mut World,
        node: NodeId,
        arrival: (Arrival, Rng),
        record: &mut Record,
    );

    /// See [`Protocol::ENTRANCE`].
    fn entrance(&self) -> Option<NodeId>;

    /// Returns true if an entrance or clients with operations could take arrivals.
    fn takes_load(&self, names: NodeNames) -> bool;

    /// See [`Protocol::TAKES_USERS`].
    fn takes_users(&self) -> bool;

    /// Returns true if it has an entrance that gives up requests by itself.
    fn has_timeouts(&self) -> bool;

    /// See [`Protocol::works`].
    fn works(&self, server: NodeId) -> bool;

    /// See [`Protocol::COUNTS_LOST_DISKS`].
    fn counts_lost_disks(&self) -> bool;

    /// See [`Protocol::NEEDS_DISKS`].
    fn needs_disks(&self) -> Option<&'static [&'static str]> {
        None
    }

    /// Erases the stable storage of a crashed server.
    fn wipe(&mut self, world: &mut World, node: NodeId);

    /// Executes a command at a server.
    fn command(&mut self, world: &mut World, node: NodeId, command: &Command, record: &mut Record);

    /// Adds an operation to a client. The error says what is wrong with its words.
    fn submit(
        &mut self,
        world: &mut World,
        client: NodeId,
        op: &[&str],
        record: &mut Record,
    ) -> Result<(), String>;

    /// Crashes a server: only its stable storage is left.
    fn crash(&mut self, world: &mut World, node: NodeId);

    /// Copies the message of one slot to another.
    fn copy_packet(&mut self, from: u32, to: u32);

    /// The message in a slot for display; `None` if the slot is empty.
    fn packet_view(&self, slot: u32, names: NodeNames) -> Option<MessageView>;

    /// A node's state for display.
    fn node_view(&self, node: NodeId, names: NodeNames) -> NodeView;

    /// Pictures that compare all servers.
    fn picture(&self, up: &[bool], names: NodeNames) -> Vec<Panel>;

    /// See [`Protocol::true_picture`].
    fn true_picture(&self, world: &World) -> Vec<Panel>;

    /// See [`Protocol::true_fields`]. A client has none.
    fn true_fields(&self, world: &World, node: NodeId) -> Vec<Field>;

    /// See [`Protocol::NODE_LISTS`].
    fn node_lists(&self) -> &'static [&'static str];

    /// See [`Protocol::node_name`].
    fn node_name(&self, node: NodeId, names: NodeNames) -> Option<String>;

    /// The servers as the stage shows them.
    fn board(&self, world: &World) -> Board;

    /// What the message in a slot says on the stage; `None` if the slot is empty.
    fn packet_words(&self, slot: u32, names: NodeNames) -> Option<String>;

    /// See [`Protocol::is_background`].
    fn is_background(&self, slot: u32) -> bool;

    /// See [`Protocol::STATEMENTS`].
    fn takes_statements(&self) -> bool;

    /// The consoles of the first server, if it has any.
    fn consoles(&self) -> Option<Consoles>;

    /// The verbs that the protocol names.
    fn verbs(&self) -> &'static [Verb];

    /// What the servers can do now, if the protocol says so.
    fn outlook(&self, reach: Reach<'_>, setup: &Setup) -> Option<Outlook>;

    /// The value that the message in a slot carries to its receiver.
    fn packet_token(&self, slot: u32, to: NodeId) -> Option<Chip>;

    /// See [`Protocol::RULES`].
    fn rules(&self) -> &'static [RuleGroup];

    /// See [`Protocol::shortcuts`]. A client has none.
    fn commands(&self, node: NodeId, names: NodeNames) -> Vec<Shortcut>;

    /// See [`Service::shortcuts`].
    fn requests(&self, key: &str, value: u64) -> Vec<Shortcut>;

    /// See [`Protocol::text_field`]. A client has none.
    fn text_field(&self, node: NodeId) -> Option<TextField>;

    /// Adds every state to a digest.
    fn hash(&self, up: &[bool], digest: &mut Digest);

    /// Hashes the properties' history variables and the clients' progress. Together with
    /// [`Engine::hash`], this covers all state of nodes that determines the future events and
    /// violations.
    fn hash_history(&self, digest: &mut Digest);

    /// The digest of a message's contents, without its name and age.
    fn packet_digest(&self, slot: u32) -> u64;

    /// The clients.
    fn callers(&self) -> &dyn AnyClients;

    /// The consistency that they are promised.
    fn promise(&self) -> Consistency;

    /// The maximum time that the servers need to recover.
    fn recovery_time(&self, params: &Params) -> Time;

    /// What has not recovered after that time.
    fn unrecovered(&self, up: &[bool], names: NodeNames) -> Option<String>;

    /// Returns true if the algorithm does not claim to repair what has not recovered.
    fn is_beyond_repair(&self, up: &[bool], names: NodeNames) -> bool;

    /// Returns true if a client may have to wait for another one without a time limit.
    fn may_wait(&self, up: &[bool], names: NodeNames, client: NodeId) -> bool;

    /// Lets a client wait for at least that long before it repeats a request or gives up.
    fn extend_timeout(&mut self, _client: usize, _timeout: Time) {}

    /// See [`Protocol::waive`].
    fn waive(&self, _verdicts: &mut Verdicts) {}

    /// See [`Protocol::FRESH_COMMAND`].
    fn fresh_command(&self) -> Option<FreshCommand> {
        None
    }

    /// Returns true if its nodes run the user's code.
    fn runs_code(&self) -> bool {
        false
    }

    /// Answers one of [`Protocol::QUESTIONS`]. `None` if the words are no such question.
    fn answer(&self, _: &World, _: &Setup, _words: &[&str]) -> Option<Result<Solution, String>> {
        None
    }

    /// The line of that code that has sent a message.
    fn source_line(&self, _message: MessageName) -> Option<u32> {
        None
    }

    /// See [`Protocol::position`].
    fn position(&self, _up: &[bool], _names: NodeNames, _server: NodeId) -> Option<u64> {
        None
    }
}

/// A protocol without its type, from which an engine is made.
#[derive(Clone, Copy)]
pub struct Kind {
    /// The static description of the protocol.
    pub info: &'static Info,
    /// Creates an engine with nodes that have not started yet.
    pub make: fn(&Setup) -> Box<dyn Engine>,
    /// Judges the given states of a run.
    #[doc(hidden)]
    pub given: GivenStates,
}

impl Kind {
    /// The kind of protocol `P`.
    pub const fn of<P: Protocol>() -> Kind {
        Kind { info: P::INFO, make: Shell::<P>::make, given: P::GIVEN }
    }
}

/// The engine of protocol `P`.
#[derive(Clone)]
pub struct Shell<P: Protocol> {
    protocol: P,
    states: Vec<Rc<P::State>>,
    callers: Callers<P::Service>,
    /// The contents of messages, by their slots.
    packets: Chunks<Option<Packet<P>>>,
    monitor: P::Monitor,
}

/// An event at a server.
enum Event<'a, P: Protocol> {
    Start,
    Message(NodeId, P::Msg),
    Request(Request<Op<P>>, Option<Token>),
    Timer(TimerTag),
    TimerFor(TimerTag, u64),
    Arrival(Arrival),
    Command(&'a Command),
}

impl<P: Protocol> Shell<P> {
    /// Creates an engine with nodes that have not started yet.
    // Never inlined, so that the catalog, which copies this pointer, uses the code of the engine's crate.
    #[inline(never)]
    pub fn make(setup: &Setup) -> Box<dyn Engine> {
        let protocol = P::of_setup(setup);
        let names = NodeNames { servers: setup.params.servers, clients: setup.params.clients };
        let mut states = Vec::with_capacity(names.servers as usize);
        for node in names.servers() {
            states.push(Rc::new(protocol.init(node)));
        }
        let rules = ClientRules { retry: setup.clients.retry && P::RETRIES, ..setup.clients };
        let mut callers = Callers::new(names, rules);
        if rules != setup.clients {
            callers.clients.let_users_wait();
        }
        Box::new(Shell {
            protocol,
            states,
            callers,
            packets: Chunks::new(),
            monitor: P::Monitor::default(),
        })
    }

    /// The states of the servers.
    pub fn states(&self) -> &[Rc<P::State>] {
        &self.states
    }

    fn servers<'a>(&'a self, up: &'a [bool], names: NodeNames) -> Servers<'a, P> {
        Servers { states: &self.states, up, names }
    }

    /// Runs a server's handler, applies its effects, and checks the properties.
    #[inline(never)]
    fn handle(&mut self, world: &mut World, node: NodeId, record: &mut Record, event: Event<P>) {
        let (protocol, state) = (&self.protocol, unshared(&mut self.states[node.index()]));
        let cx = &mut Cx::of(node, EffectSink { world, record, packets: &mut self.packets });
        match event {
            Event::Start => protocol.on_start(state, cx),
            Event::Message(from, msg) => protocol.on_message(state, from, msg, cx),
            Event::Request(request, token) => {
                (cx.token, cx.call) = (token, self.callers.clients.call_of(&request));
                protocol.on_request(state, request, cx);
            }
            Event::Timer(tag) => protocol.on_timer(state, tag, cx),
            Event::TimerFor(tag, key) => protocol.on_timer_for(state, tag, key, cx),
            Event::Arrival(arrival) => protocol.on_arrival(state, arrival, cx),
            Event::Command(command) => protocol.on_command(state, command, cx),
        }
        if P::ENTRANCE.is_none() && world.traffic.is_some() {
            self.callers.count_served(world);
        }
        self.observe(world, node);
    }

    /// Replaces a server's state by what a fault has left of it.
    #[inline(never)]
    fn replace(&mut self, world: &mut World, node: NodeId, left: P::State) {
        self.states[node.index()] = Rc::new(left);
        self.observe(world, node);
    }

    #[inline(never)]
    fn observe(&mut self, world: &mut World, node: NodeId) {
        if !world.watch.properties {
            return;
        }
        let World { core, traffic, verdicts, .. } = world;
        verdicts.begin(core.steps, core.now);
        let servers = Servers { states: &self.states, up: &core.up, names: core.names };
        self.protocol.observe(&mut self.monitor, &servers, node, verdicts);
        let truth = Truth::new(core, traffic.as_deref());
        self.protocol.observe_truth(&mut self.monitor, (&servers, truth), node, verdicts);
        if const { P::HOSTING.is_some() }
            && let Some(Hosting { observe_server, .. }) = &P::HOSTING
        {
            let event = (node, core.now);
            core.effort +=
                observe_server(&self.protocol, &mut self.monitor, &servers, event, verdicts);
        }
    }

    /// Handles an event at a client.
    fn client(
        &mut self,
        world: &mut World,
        node: NodeId,
        record: &mut Record,
        input: Input<P::Service>,
    ) {
        // A constant condition keeps the compiler from building both branches.
        if const { P::HOSTING.is_some() }
            && let Some(hosting) = &P::HOSTING
        {
            self.watched_client(hosting, world, node, record, input);
        } else {
            self.run_client(world, node, record, input);
        }
    }

    /// Also shows the protocol the call that ends with the event, and the one that begins.
    fn watched_client(
        &mut self,
        hosting: &Hosting<P>,
        world: &mut World,
        client: NodeId,
        record: &mut Record,
        mut input: Input<P::Service>,
    ) {
        let place = callers::place(world, client);
        let before = self.callers.clients.pending_call(place);
        if let Input::Reply(_, _, Answer::Done(out), _) = &mut input
            && let Some((op, ..)) = before.and_then(|it| self.callers.clients.phase(place, it))
        {
            *out = (hosting.understand)(op, out.clone());
        }
        if let Input::Reply(_, number, Answer::Refused(INDEFINITE), _) = input
            && before.is_some_and(|it| self.callers().client(place).call_of(number) == Some(it))
        {
            input = Input::Timer(TIMEOUT);
        }
        let mut sent = None;
        self.callers.handle(world, client, record, input, &mut |_, _, to, request, token| {
            sent = Some((to, request, token));
        });
        if let Some((to, mut request, token)) = sent {
            request.op =
                self.callers.clients.complete(place, hosting.complete).unwrap_or(request.op);
            let host = world.names().host(client);
            let mut sink = EffectSink { world, record, packets: &mut self.packets };
            sink.send((host, to), REQUEST, Packet::Request(request, token));
        }

        let after = self.callers.clients.pending_call(place);
        if before == after || !world.watch.properties {
            return;
        }
        let World { core, traffic, verdicts, .. } = world;
        verdicts.begin(core.steps, core.now);
        let truth = Truth::new(core, traffic.as_deref());
        for call in before.into_iter().chain(after) {
            let Some((op, called_at, phase)) = self.callers.clients.phase(place, call) else {
                continue;
            };
            let number = self.callers().client(place).number_of(call);
            let call = ObservedCall { client, number, op, called_at, phase };
            (hosting.observe_call)(&self.protocol, &mut self.monitor, call, truth, verdicts);
        }
    }

    /// Runs a client's handler and applies its effects.
    #[inline(never)]
    fn run_client(
        &mut self,
        world: &mut World,
        node: NodeId,
        record: &mut Record,
        input: Input<P::Service>,
    ) {
        let packets = &mut self.packets;
        self.callers.handle(
            world,
            node,
            record,
            input,
            &mut |world, record, to, request, token| {
                let host = world.names().host(node);
                let mut sink = EffectSink { world, record, packets };
                sink.send((host, to), REQUEST, Packet::Request(request, token));
            },
        );
    }

    /// The server to which a client or a session sends its next operation first.
    #[inline(never)]
    fn first_server(&self, world: &World, client: NodeId, op: &Op<P>) -> Option<NodeId> {
        let calls = self.callers.clients.count(callers::place(world, client));
        self.protocol.first_server(op, client, calls)
    }
}

impl<P: Protocol> Engine for Shell<P> {
    fn former_roles(&self) -> &'static [FormerRole] {
        P::FORMER_ROLES
    }

    fn boxed(&self) -> Box<dyn Engine> {
        Box::new(self.clone())
    }

    fn given(&mut self, node: NodeId, words: &[&str]) -> Result<(), String> {
        self.protocol.given(Rc::make_mut(&mut self.states[node.index()]), words)
    }

    fn start(&mut self, world: &mut World, node: NodeId, record: &mut Record) {
        self.handle(world, node, record, Event::Start);
    }

    fn receive(
        &mut self,
        world: &mut World,
        slot: u32,
        (from, to): (NodeId, NodeId),
        record: &mut Record,
    ) {
        match self.packets.get_mut(u64::from(slot)).and_then(Option::take) {
            Some(Packet::Message(msg)) => self.handle(world, to, record, Event::Message(from, msg)),
            Some(Packet::Request(request, token)) => {
                self.handle(world, to, record, Event::Request(request, token));
            }
            Some(Packet::Reply(address, answer, token)) => {
                let (session, number) = users::addressee(address);
                let reply = Input::Reply(from, number, answer, token);
                self.client(world, session.unwrap_or(to), record, reply);
            }
            None => {}
        }
    }

    fn fire(&mut self, world: &mut World, node: NodeId, tag: TimerTag, record: &mut Record) {
        if world.names().is_client(node) {
            self.client(world, node, record, Input::Timer(tag));
        } else {
            self.handle(world, node, record, Event::Timer(tag));
        }
    }

    fn fire_for(
        &mut self,
        world: &mut World,
        (node, tag): (NodeId, TimerTag),
        key: u64,
        record: &mut Record,
    ) {
        if world.names().is_client(node) {
            let (session, input) = Input::of_timer(tag, key);
            self.client(world, session, record, input);
        } else {
            self.handle(world, node, record, Event::TimerFor(tag, key));
        }
    }

    fn arrive(
        &mut self,
        world: &mut World,
        node: NodeId,
        (arrival, mut rng): (Arrival, Rng),
        record: &mut Record,
    ) {
        if P::ENTRANCE.is_some() {
            return self.handle(world, node, record, Event::Arrival(arrival));
        }
        let op = self.callers.simple_operation(world, node, arrival);
        let op = op.or_else(|| self.protocol.operation(arrival, &mut rng));
        let op = op.unwrap_or_else(|| callers::operation::<P::Service>(arrival, &mut rng));
        let first = self.first_server(world, node, &op);
        self.client(world, node, record, Input::Arrive(op, first));
    }

    fn entrance(&self) -> Option<NodeId> {
        P::ENTRANCE
    }

    fn takes_load(&self, names: NodeNames) -> bool {
        P::ENTRANCE.is_some() || names.clients > 0 && !P::Service::INFO.ops.is_empty()
    }

    fn takes_users(&self) -> bool {
        P::TAKES_USERS
    }

    fn has_timeouts(&self) -> bool {
        P::ENTRANCE.is_some() && P::HAS_TIMEOUTS
    }

    fn works(&self, server: NodeId) -> bool {
        self.protocol.works(server)
    }

    fn counts_lost_disks(&self) -> bool {
        P::COUNTS_LOST_DISKS
    }

    fn needs_disks(&self) -> Option<&'static [&'static str]> {
        P::NEEDS_DISKS
    }

    fn wipe(&mut self, world: &mut World, node: NodeId) {
        self.replace(world, node, self.protocol.on_wipe(&self.states[node.index()], node));
    }

    fn command(&mut self, world: &mut World, node: NodeId, command: &Command, record: &mut Record) {
        self.handle(world, node, record, Event::Command(command));
    }

    fn submit(
        &mut self,
        world: &mut World,
        client: NodeId,
        op: &[&str],
        record: &mut Record,
    ) -> Result<(), String> {
        let submit = &mut |world: &mut World, op| {
            let first = self.first_server(world, client, &op);
            self.client(world, client, record, Input::Submit(op, first));
        };
        callers::submit_all::<P::Service>(world, client, op, submit)
    }

    fn crash(&mut self, world: &mut World, node: NodeId) {
        self.replace(world, node, self.protocol.on_crash(&self.states[node.index()], node));
    }

    fn copy_packet(&mut self, from: u32, to: u32) {
        let packet = self.packets.get(u64::from(from)).cloned().flatten();
        keep(&mut self.packets, to, packet);
    }

    fn packet_view(&self, slot: u32, names: NodeNames) -> Option<MessageView> {
        Some(match self.packets.get(u64::from(slot))?.as_ref()? {
            Packet::Message(msg) => self.protocol.message_view(msg, names),
            Packet::Request(request, token) => {
                let op = <P::Service as Service>::print_op(&request.op);
                let view = request_view(request.client, request.number, op, token.as_ref());
                of_user(view, Some(request.client), names)
            }
            Packet::Reply(address, answer, _) => {
                let (session, number) = users::addressee(*address);
                let view = reply_view(number, answer, <P::Service as Service>::print_out, names);
                of_user(view, session, names)
            }
        })
    }

    fn node_view(&self, node: NodeId, names: NodeNames) -> NodeView {
        match node.index().checked_sub(self.states.len()) {
            Some(place) => self.callers.clients.view(place),
            None => self.protocol.view(&self.states[node.index()], names),
        }
    }

    fn picture(&self, up: &[bool], names: NodeNames) -> Vec<Panel> {
        let servers = self.servers(up, names);
        let mut panels = self.protocol.picture(&servers);
        if let Some(panel) =
            self.protocol.client_picture(&servers, &|| self.callers.clients.calls())
        {
            panels.push(panel);
        }
        panels
    }

    fn node_lists(&self) -> &'static [&'static str] {
        P::NODE_LISTS
    }

    fn node_name(&self, node: NodeId, names: NodeNames) -> Option<String> {
        self.protocol.node_name(node, names)
    }

    fn true_picture(&self, world: &World) -> Vec<Panel> {
        let (servers, truth) = (self.servers(&world.core.up, world.names()), Truth::of(world));
        match P::HOSTING {
            Some(hosting) => vec![(hosting.cost)(&self.monitor)],
            None => self.protocol.true_picture(&servers, truth),
        }
    }

    fn true_fields(&self, world: &World, node: NodeId) -> Vec<Field> {
        let state = self.states.get(node.index());
        state
            .map_or_else(Vec::new, |state| self.protocol.true_fields(state, node, Truth::of(world)))
    }

    fn board(&self, world: &World) -> Board {
        let names = world.names();
        let servers = self.servers(&world.core.up, names);
        let mut cards = Vec::with_capacity(self.states.len());
        for node in names.servers() {
            cards.push(self.protocol.card(node, &servers));
        }
        let mut board = Board::new(cards);
        board.arrangement = self.protocol.arrangement(names);
        board.remark = self.protocol.remark(&servers);
        self.protocol.true_board(&mut board, &servers, Truth::of(world));
        board
    }

    fn packet_words(&self, slot: u32, names: NodeNames) -> Option<String> {
        match self.packets.get(u64::from(slot))?.as_ref()? {
            Packet::Message(msg) => Some(self.protocol.message_words(msg, names)),
            Packet::Request(request, _)
                if P::DASHBOARD.shows_keys && self.callers.clients.repeat_keys() =>
            {
                Some(format!("{}, key {}", self.packet_view(slot, names)?.summary, request.number))
            }
            Packet::Request(_, token) | Packet::Reply(.., token) => {
                let words = self.packet_view(slot, names)?.summary;
                match token.as_deref().and_then(P::DASHBOARD.client_token) {
                    Some(token) => Some(format!("{words}, {token}")),
                    None => Some(words),
                }
            }
        }
    }

    fn takes_statements(&self) -> bool {
        P::STATEMENTS.is_some()
    }

    fn consoles(&self) -> Option<Consoles> {
        Some(P::DASHBOARD.consoles?(&self.states[0]))
    }

    fn verbs(&self) -> &'static [Verb] {
        P::DASHBOARD.verbs
    }

    fn outlook(&self, reach: Reach<'_>, setup: &Setup) -> Option<Outlook> {
        let servers = self.servers(&reach.0.up, reach.names());
        let outlook = P::DASHBOARD.outlook?(&self.protocol, &servers, reach);
        if let Some(doubt) = reach.doubt() {
            return Some(outlook.but(doubt));
        }
        if setup.params.flaws.contains(&true) {
            return Some(outlook.but("a rule is switched off"));
        }
        // A client that does not retry never moves on to another server.
        if let Some(server) = reach.silent_server().filter(|_| !(setup.clients.retry && P::RETRIES))
        {
            return Some(outlook.but(&format!("not through {}", reach.names().name(server))));
        }
        if !P::warnings(&setup.params, reach.round_trip()).is_empty() {
            return Some(outlook.but("the settings may get in the way"));
        }
        Some(outlook)
    }

    fn packet_token(&self, slot: u32, to: NodeId) -> Option<Chip> {
        match self.packets.get(u64::from(slot))?.as_ref()? {
            Packet::Message(msg) => (P::DASHBOARD.token)(msg, to),
            Packet::Request(..) | Packet::Reply(..) => None,
        }
    }

    fn is_background(&self, slot: u32) -> bool {
        let packet = self.packets.get(u64::from(slot));
        matches!(packet, Some(Some(Packet::Message(msg))) if self.protocol.is_background(msg))
    }

    fn rules(&self) -> &'static [RuleGroup] {
        P::RULES
    }

    fn commands(&self, node: NodeId, names: NodeNames) -> Vec<Shortcut> {
        let state = self.states.get(node.index());
        state.map_or_else(Vec::new, |state| self.protocol.shortcuts(state, node, names))
    }

    fn requests(&self, key: &str, value: u64) -> Vec<Shortcut> {
        P::Service::shortcuts(key, value)
    }

    fn text_field(&self, node: NodeId) -> Option<TextField> {
        self.protocol.text_field(self.states.get(node.index())?)
    }

    fn hash(&self, up: &[bool], digest: &mut Digest) {
        for (state, up) in self.states.iter().zip(up) {
            state.hash(digest);
            digest.word(u64::from(*up));
        }
        self.callers.hash(digest);
    }

    fn hash_history(&self, digest: &mut Digest) {
        self.monitor.hash(digest);
        self.callers.clients.hash_progress(digest);
    }

    fn packet_digest(&self, slot: u32) -> u64 {
        match self.packets.get(u64::from(slot)).and_then(Option::as_ref) {
            Some(Packet::Message(msg)) => Digest::of(msg),
            Some(Packet::Request(request, token)) => Digest::of(&(request, token)),
            Some(Packet::Reply(number, answer, token)) => Digest::of(&(number, answer, token)),
            None => 0,
        }
    }

    fn callers(&self) -> &dyn AnyClients {
        &self.callers.clients
    }

    fn promise(&self) -> Consistency {
        self.protocol.promise()
    }

    fn recovery_time(&self, params: &Params) -> Time {
        self.protocol.own_recovery_time().unwrap_or_else(|| P::recovery_time(params))
    }

    fn unrecovered(&self, up: &[bool], names: NodeNames) -> Option<String> {
        self.protocol.unrecovered(&self.servers(up, names))
    }

    fn is_beyond_repair(&self, up: &[bool], names: NodeNames) -> bool {
        self.protocol.is_beyond_repair(&self.servers(up, names))
    }

    fn may_wait(&self, up: &[bool], names: NodeNames, client: NodeId) -> bool {
        self.protocol.may_wait(&self.servers(up, names), client)
    }

    fn extend_timeout(&mut self, client: usize, timeout: Time) {
        self.callers.clients.client_mut(client).extend_timeout(timeout);
    }

    fn waive(&self, verdicts: &mut Verdicts) {
        self.protocol.waive(verdicts);
    }

    fn fresh_command(&self) -> Option<FreshCommand> {
        P::FRESH_COMMAND
    }

    fn runs_code(&self) -> bool {
        P::HOSTING.is_some()
    }

    fn answer(
        &self,
        world: &World,
        setup: &Setup,
        words: &[&str],
    ) -> Option<Result<Solution, String>> {
        // The constant condition keeps the rest out of most engines.
        if const { P::QUESTIONS.is_empty() } {
            return None;
        }
        let (id, args) = words.split_first()?;
        let question =
            P::QUESTIONS.iter().find(|it| it.info.id == *id && it.info.takes(args.len()))?;
        let mut in_flight = Vec::new();
        for (slot, flight) in world.core.flights() {
            if let Some(Some(Packet::Message(msg))) = self.packets.get(u64::from(slot)) {
                in_flight.push((flight.name.from, flight.to, msg));
            }
        }
        let servers = self.servers(&world.core.up, world.names());
        let situation = Situation { servers, monitor: &self.monitor, in_flight, setup };
        Some((question.solve)(&self.protocol, &situation, args))
    }

    fn source_line(&self, message: MessageName) -> Option<u32> {
        (P::HOSTING?.source_line)(self.states.get(message.from.index())?, message.number)
    }

    fn position(&self, up: &[bool], names: NodeNames, server: NodeId) -> Option<u64> {
        self.protocol.position(server, &self.servers(up, names))
    }
}
