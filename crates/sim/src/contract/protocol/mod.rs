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
//!
//! # Writing an engine
//!
//! `docs/contributing/adding-a-protocol.md` is a tutorial, and `tests/native/laws/mod.rs` has a
//! checklist. An engine in another crate runs scenarios with `Entry::of` and `parse_full_with`, as
//! in `tests/native/tutorial/mod.rs`.
//!
//! - Use the paper's names, such as `RequestVote`. In the module comment, name the paper's
//!   sections, and list every omission and difference.
//! - Declare messages, timers, parameters, flaws, properties and notes with the macros of
//!   [`declare`](crate::declare), so that a typo does not compile. If protocols share an entry,
//!   each lists its constant: `PaidOnce = PAID_ONCE`. Only shared code passes ids as strings.
//! - Write one exhaustive `match` for the messages and one for the timers. Keep each arm short
//!   enough to compare with one paragraph of the paper.
//! - Ignore a message that makes no sense. Report a note if the paper mentions the case.
//! - Forget an entry of a table only if the algorithm allows that. Otherwise keep it, or refuse the
//!   request visibly.
//! - Look into the crate `blocks` before you write quorums, ballots, clocks or reliable channels.
//!   Protocols do not use each other.
//! - Test single handlers with [`Lab`](crate::testing::Lab).
//!
//! # Hooks
//!
//! The trait gains no further methods. A new hook is a field of a value that groups the hooks of
//! one concern, and that an engine sets as one constant, such as `FRESH_COMMAND` or `DASHBOARD`.

mod context;
mod hosting;
mod questions;

use std::hash::Hash;
use std::rc::Rc;

use super::rules::RuleGroup;
use super::session::Call;
use crate::basics::rng::Rng;
use crate::description::action::Action;
use crate::description::command::{self, Command, FreshCommand, TextField, Verb};
use crate::description::demand::Demand;
use crate::description::exceptions::Exceptions;
use crate::description::given_states::GivenStates;
use crate::description::info::{Faults, Info, Knob, Params, StagePart};
use crate::description::load::{Arrival, USUAL_SIZE};
use crate::description::need::Need;
use crate::description::outlook::Outlook;
use crate::description::roles::FormerRole;
use crate::description::setup::{LinkConditions, Setup};
use crate::description::statement;
use crate::description::verdict::Verdicts;
pub use crate::machine::core::TimerTag;
use crate::machine::reach::Reach;
use crate::machine::truth::Truth;
pub use context::*;
#[doc(hidden)]
pub use hosting::{Complete, EarlierCalls, Hosting, INDEFINITE, ObservedCall, Phase};
use interleave_model::spec::{Consistency, Service, Shortcut};
use interleave_model::types::{NodeId, NodeNames, SECOND, Time};
use interleave_model::view::consoles::Consoles;
use interleave_model::view::{
    Arrangement, Board, Card, Chip, Field, MessageView, NodeView, Panel, Remark,
};
pub use questions::{Question, Situation};

/// A protocol.
pub trait Protocol: Clone + 'static {
    // The description and the types.

    /// The static description.
    const INFO: &'static Info;
    /// The roles that earlier releases had, and that stored scenarios may name.
    const FORMER_ROLES: &'static [FormerRole] = &[];
    /// The words of commands and `given` lines that are followed by nodes: `voted_for n2`. Other free
    /// words are users' texts, in which no id is replaced by a name.
    const NODE_LISTS: &'static [&'static str] = &[];
    /// The state of one node, both volatile and on stable storage.
    ///
    /// Keyframes clone it, so long sequences should share their parts. The digest hashes it, so it
    /// has no hashed `usize` and no floats. The exhaustive search merges states with equal hashes.
    /// So hash all that a handler or a property reads, and wrap what only pictures read in
    /// [`Unhashed`](crate::declare::Unhashed).
    type State: Clone + Hash + 'static;
    /// The messages between servers.
    type Msg: Clone + Hash + 'static;
    /// The service that clients use; [`interleave_model::spec::Nothing`] if there is none.
    ///
    /// Prefer an existing service, which the checkers and the clients already support.
    type Service: Service;
    /// The history variables of the properties.
    type Monitor: Clone + Default + Hash + 'static;

    // Constructing nodes and handling events.

    /// False if no server can recognize a request that a client repeats at another server. Then a
    /// client gives up after its timeout, and the outcome of the request is unknown. A user of the
    /// load waits for as long as its patience lasts.
    const RETRIES: bool = true;
    /// The server that stands for the users: it gets the arrivals of the action `load`. Without
    /// one, the clients get them.
    const ENTRANCE: Option<NodeId> = None;
    /// True if servers accept any number of clients. Under load, each user then has a session of its
    /// own, whose id in a [`Request`] is no node: see [`NodeNames::is_user`]. Otherwise users queue
    /// for the clients of the scenario.
    const TAKES_USERS: bool = false;
    /// True if a request of the load does not depend on the key of its [`Arrival`]. A scenario that sets
    /// `keys` or `skew` then gets a warning.
    const IGNORES_KEYS: bool = false;
    /// True if the handlers use [`Cx::work`].
    const HAS_SERVICE_TIME: bool = false;
    /// True if its text has the parts and calls of a design, from which the nodes follow.
    const IS_COMPOSED: bool = false;
    /// The further methods of a protocol whose nodes run the user's code.
    #[doc(hidden)]
    const HOSTING: Option<Hosting<Self>> = None;

    /// For a server with consoles, the check of their lines. [`Protocol::on_command`] gets each line.
    #[doc(hidden)]
    const STATEMENTS: Option<statement::Check> = None;

    /// Which given states it can reach, and which `given` lines replace each other.
    #[doc(hidden)]
    const GIVEN: GivenStates = GivenStates::INDEPENDENT;

    /// Creates the protocol. The parameters are complete and within their bounds.
    fn new(params: &Params) -> Self;

    /// Creates the protocol of a run, if that depends on more than the parameters.
    fn of_setup(setup: &Setup) -> Self {
        Self::new(&setup.params)
    }

    /// The state of a node before its first start. Timers are set in [`Protocol::on_start`].
    fn init(&self, me: NodeId) -> Self::State;

    /// Sets a node's initial state as the scenario gives it (`given n1 log 1 1 4`). The error says
    /// what was expected.
    ///
    /// [`Protocol::of_setup`] sees all such lines, so this can refuse a line that contradicts
    /// another, and [`Protocol::init`] can fill in what the lines imply.
    fn given(&self, state: &mut Self::State, words: &[&str]) -> Result<(), String> {
        let _ = (state, words);
        Err("this protocol takes no given states".to_string())
    }

    /// Handles a node's start: at the beginning of the run, and after each crash.
    fn on_start(&self, state: &mut Self::State, cx: &mut Cx<'_, Self>) {
        let _ = (state, cx);
    }

    /// The state after a crash: exactly what the paper keeps on stable storage.
    fn on_crash(&self, old: &Self::State, me: NodeId) -> Self::State {
        let _ = old;
        self.init(me)
    }

    /// The state after a lost disk. Only what pictures and properties read may stay.
    ///
    /// No engine may panic after a lost disk.
    fn on_wipe(&self, old: &Self::State, me: NodeId) -> Self::State {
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
    ///
    /// A timer that has fired no longer runs. Set it again if it repeats.
    fn on_timer(&self, state: &mut Self::State, timer: TimerTag, cx: &mut Cx<'_, Self>) {
        let _ = (state, timer, cx);
    }

    /// Handles a timer of [`Cx::set_timer_for`], or the end of some [`Cx::work`].
    fn on_timer_for(
        &self,
        state: &mut Self::State,
        timer: TimerTag,
        key: u64,
        cx: &mut Cx<'_, Self>,
    ) {
        let _ = (state, timer, key, cx);
    }

    /// Handles a command, one of [`Info::commands`].
    ///
    /// The arguments are already checked. To refuse a command, report a note that says why, and
    /// change and send nothing. The note becomes a warning at the line of the scenario.
    fn on_command(&self, state: &mut Self::State, command: &Command, cx: &mut Cx<'_, Self>) {
        let _ = (state, command, cx);
    }

    /// Handles a client's request.
    ///
    /// Answer with [`Cx::reply`]. An engine that must not execute a request twice uses
    /// `blocks::sessions::Sessions`, which recognizes repeated and overtaken requests.
    fn on_request(
        &self,
        state: &mut Self::State,
        request: Request<Op<Self>>,
        cx: &mut Cx<'_, Self>,
    ) {
        let _ = (state, request, cx);
    }

    /// Handles an arrival at the [`Protocol::ENTRANCE`], which must end it with [`Cx::finish`]
    /// sooner or later. While the entrance does not run, the kernel refuses arrivals. When it
    /// crashes, its open requests time out.
    ///
    /// Count the work with [`Cx::count_attempt`] and [`Cx::count_served`]. `blocks::station` has
    /// workers with a bounded queue. `blocks::pacing` limits retries and catching up, so that they
    /// do not fill a link.
    fn on_arrival(&self, state: &mut Self::State, arrival: Arrival, cx: &mut Cx<'_, Self>) {
        let _ = (state, arrival, cx);
    }

    /// The server to which a client sends an operation first, for services whose servers differ.
    /// `calls` is the number of earlier calls of the client. `None`: the server that answered it
    /// last.
    fn first_server(&self, op: &Op<Self>, client: NodeId, calls: u64) -> Option<NodeId> {
        let _ = (op, client, calls);
        None
    }

    /// The operation that a client sends for an arrival. `None`: a random one on the arrival's key.
    fn operation(&self, arrival: Arrival, rng: &mut Rng) -> Option<Op<Self>> {
        let _ = (arrival, rng);
        None
    }

    /// Returns true if that server uses [`Cx::work`], which `slow` stretches. Any other slow server
    /// needs time for each message.
    fn works(&self, server: NodeId) -> bool {
        let _ = server;
        Self::HAS_SERVICE_TIME
    }

    /// The index of a message's kind in [`Info::messages`].
    fn kind(msg: &Self::Msg) -> usize;

    /// The size of a message in bytes. It matters on links with a limited bandwidth.
    /// [`size_with`](crate::load::size_with) gives that of a message with entries.
    fn size(msg: &Self::Msg) -> u64 {
        let _ = msg;
        USUAL_SIZE
    }

    // Display. Nothing here changes a run.

    /// The algorithm in plain steps, grouped by what triggers them. Each flaw belongs to a rule.
    const RULES: &'static [RuleGroup] = &[];
    /// The parameters whose effect teaches most. A protocol with parameters needs one to three.
    ///
    /// The stops of a slider include the default. A flag or a choice needs no stops.
    const KNOBS: &'static [Knob] = &[];
    /// The topics of the lines on its cards; see [`Card::about`].
    const TOPICS: &'static [&'static str] = &[];
    /// The pictures that authors may ask for besides those of `Info::stage`.
    const PICTURES: &'static [StagePart] = &[];
    /// The stops of the slider for the load, in requests a second and in rising order.
    const RATES: &'static [u32] = &[0, 1, 2, 5, 10, 20, 50, 100];
    /// False if the entrance never gives up a request. Its user then does, after the load's patience.
    const HAS_TIMEOUTS: bool = true;
    /// Its verbs, its status line and the tokens in its messages.
    #[doc(hidden)]
    const DASHBOARD: Dashboard<Self> = Dashboard::new(&[]);
    /// The questions of exercises that it answers.
    #[doc(hidden)]
    const QUESTIONS: &'static [Question<Self>] = &[];

    /// A node's state for display.
    ///
    /// The roles, the fields, the first log and the first table are what `expect` lines can check.
    fn view(&self, state: &Self::State, names: NodeNames) -> NodeView;

    /// A message for display.
    fn message_view(&self, msg: &Self::Msg, names: NodeNames) -> MessageView;

    /// What a message says on the stage, in up to four words or so: `vote for me? term 2`.
    ///
    /// Include the value that matters. Two kinds of message must never read alike.
    fn message_words(&self, msg: &Self::Msg, names: NodeNames) -> String {
        self.message_view(msg, names).kind.to_string()
    }

    /// Returns true for a message that is sent all the time and brings no news, such as a heartbeat or
    /// an empty poll. The stage draws it faintly, unless it is the subject.
    fn is_background(&self, msg: &Self::Msg) -> bool {
        let _ = msg;
        false
    }

    /// The name of a server or client that has a job of its own: `Coordinator`. Sentences about the
    /// node use it in place of `n1`.
    ///
    /// Peers keep their ids. The sentences of notes and cards must read well with ids and with
    /// names.
    fn node_name(&self, node: NodeId, names: NodeNames) -> Option<String> {
        let _ = (node, names);
        None
    }

    /// A server's card on the stage. It may compare the server with the others, to say that a
    /// replica is behind. The drawing marks crashes and pauses.
    ///
    /// The first line alone should tell the story: `voted yes`. A role has room for about 12
    /// letters, and a line for about 22. Show no identifiers, and do not iterate over a whole log.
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
    ///
    /// If the data grows without bound, show its latest part.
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

    /// Adds to the cards and the remark what only the [`Truth`] says, such as a clock's error.
    fn true_board(&self, board: &mut Board, servers: &Servers<'_, Self>, truth: Truth<'_>) {
        let _ = (board, servers, truth);
    }

    /// Further fields of a server that need the [`Truth`].
    fn true_fields(&self, state: &Self::State, me: NodeId, truth: Truth<'_>) -> Vec<Field> {
        let _ = (state, me, truth);
        Vec::new()
    }

    /// Further pictures that need the [`Truth`].
    fn true_picture(&self, servers: &Servers<'_, Self>, truth: Truth<'_>) -> Vec<Panel> {
        let _ = (servers, truth);
        Vec::new()
    }

    // Judging a run and its settings.

    /// The properties that clients are promised only if their retries repeat an idempotency key.
    /// Without keys, a violation is shown like any other, but it is no fault of the protocol.
    const NEEDS_KEYS: &'static [&'static str] = &[];
    /// True if the properties themselves say how many lost disks they tolerate, and fuzzing may lose
    /// any that [`Protocol::tolerates_action`] allows. Otherwise they tolerate none, and a violation
    /// after one says so.
    const COUNTS_LOST_DISKS: bool = false;
    /// Otherwise, the properties that no longer read as holding once a server has lost stored data,
    /// because their checks may miss what went with it. They are then not promised, unless they are
    /// violated. `None` stands for all.
    const NEEDS_DISKS: Option<&'static [&'static str]> = None;
    /// The settings without which a flaw or a parameter has no effect, because its feature is off.
    const NEEDS: &'static [Need] = &[];
    /// The request that a recovered cluster must complete, if it has neither clients nor an entrance.
    const FRESH_COMMAND: Option<FreshCommand> = None;

    /// Names the properties that these settings do not promise, with [`Verdicts::waive`].
    /// [`Protocol::observe`] does the same for conditions that change during a run.
    fn waive(&self, verdicts: &mut Verdicts) {
        let _ = verdicts;
    }

    /// Checks the properties after an event at `node`. The other nodes have not changed.
    ///
    /// So compare that node with the others or with the monitor, and not all pairs of nodes.
    /// Describe a finding in a plain sentence with its values, without a final stop.
    ///
    /// A property states what users are promised, not the rule that a flaw removes. If it depends
    /// on the order of two events, the monitor must derive that order from the messages, because
    /// the protocol's own timestamps may be wrong.
    fn observe(
        &self,
        monitor: &mut Self::Monitor,
        servers: &Servers<'_, Self>,
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        let _ = (monitor, servers, node, verdicts);
    }

    /// Checks the properties that need the [`Truth`]. It runs after [`Protocol::observe`].
    fn observe_truth(
        &self,
        monitor: &mut Self::Monitor,
        (servers, truth): (&Servers<'_, Self>, Truth<'_>),
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        let _ = (monitor, servers, truth, node, verdicts);
    }

    /// The consistency that clients are promised. Fuzzing and the page check the history against
    /// it. If a parameter selects the isolation level, that level.
    fn promise(&self) -> Consistency {
        Self::Service::INFO.promise
    }

    /// Describes the settings that cannot work, one sentence each, such as a heartbeat that is
    /// slower than its timeout. A message and its answer take up to `round_trip`. The properties
    /// must hold with such settings too, but the servers need not recover.
    fn warnings(params: &Params, round_trip: Time) -> Vec<String> {
        let _ = (params, round_trip);
        Vec::new()
    }

    /// Returns true if these settings work for a load even before it comes, as probes of readiness do.
    /// [`LOAD_REVISION`](crate::load::LOAD_REVISION) then counts for runs without load too.
    fn prepares_for_load(params: &Params) -> bool {
        let _ = params;
        false
    }

    /// Says in a sentence what the servers do one after another, if that can hold up this demand even
    /// without `serve`. Runs with load show it.
    fn bottleneck(params: &Params, demand: Demand) -> Option<String> {
        let _ = (params, demand);
        None
    }

    /// The maximum time that the servers need to recover after the last fault, if clients send no
    /// new requests.
    fn recovery_time(params: &Params) -> Time {
        let _ = params;
        2 * SECOND
    }

    /// The same for a protocol that [is composed](Protocol::IS_COMPOSED), whose parts decide it.
    fn own_recovery_time(&self) -> Option<Time> {
        None
    }

    /// Returns what has not recovered after that time, such as copies that differ or a lock that is
    /// still held. The kernel itself checks that every call has its answer, and that a fresh request
    /// completes.
    fn unrecovered(&self, servers: &Servers<'_, Self>) -> Option<String> {
        let _ = servers;
        None
    }

    /// Returns true if all that [`Protocol::unrecovered`] or a fresh request finds is damage that the
    /// algorithm does not claim to repair. The run has still not recovered, but fuzzing does not
    /// count it as a bug.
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

    // Steering the fuzzer.

    /// The notes that say that something was refused, repeated or suspected, or that a leader is
    /// being replaced. Once it has started, a cluster without faults must report none of them.
    const ALARMS: &'static [&'static str] = &[];
    /// The kinds of messages of which such a cluster sends no two equal ones over a link.
    const SENT_ONCE: &'static [&'static str] = &[];
    /// What the trials do not demand, in words for users.
    #[doc(hidden)]
    const EXCEPTIONS: Exceptions = Exceptions::NONE;

    /// Returns false if the network is too slow or the load too high for such a calm run, although no
    /// warning says so: a retry would come early, which does no harm.
    fn allows_calm(params: &Params, demand: Demand) -> bool {
        (Self::EXCEPTIONS.caution)(params, demand).is_none()
    }

    /// Returns true if servers refuse some requests even without faults, such as those that conflict.
    fn may_refuse(params: &Params) -> bool {
        let _ = params;
        false
    }

    /// How long after [`Protocol::recovery_time`] requests may still be slower than before the faults.
    fn settling_time(params: &Params) -> Time {
        let _ = params;
        0
    }

    /// The roles of which one server may lose its disk while nothing else fails, and is refilled.
    fn replaceable(params: &Params) -> &'static [&'static str] {
        let _ = params;
        &[]
    }

    /// How far a replica has followed the requests, such as the number of entries that it has
    /// applied; 0 while the others do not count on it. `None` for a server that is no replica.
    fn position(&self, node: NodeId, servers: &Servers<'_, Self>) -> Option<u64> {
        let _ = (node, servers);
        None
    }

    /// The faults under which the protocol keeps its properties with these parameters.
    fn tolerates(params: &Params) -> Faults {
        let _ = params;
        Faults::Any
    }

    /// Returns false for an action that breaks an assumption of the properties, such as a drift
    /// beyond the bound of a lease. Fuzzing leaves it out.
    fn tolerates_action(params: &Params, action: &Action) -> bool {
        let _ = (params, action);
        true
    }

    /// Adapts a random network to the assumptions of the properties, such as ordered channels.
    fn assumed_network(params: &Params, network: LinkConditions) -> LinkConditions {
        let _ = params;
        network
    }

    /// Adapts the usual parameters of a fuzzed run, so that many runs reach what matters: the
    /// feature of a flaw is on, or the cluster is large enough.
    fn focus(params: &mut Params, rng: &mut Rng) {
        let _ = (params, rng);
    }

    /// Random lines of a scenario for a short fuzzed run: `given` lines, and actions that aim at a
    /// rare situation. With an `until` line they replace the fuzzer's own pattern, and otherwise
    /// they add to it. Those of a composed protocol include its design; without any, it gets a random one.
    fn story(params: &Params, rng: &mut Rng) -> Vec<String> {
        let _ = (params, rng);
        Vec::new()
    }
}

/// Says what the servers can do now.
type Forecast<P> = fn(&P, &Servers<'_, P>, Reach<'_>) -> Outlook;

/// The hooks for the laboratory's first screen.
#[doc(hidden)]
pub struct Dashboard<P: Protocol> {
    pub(crate) verbs: &'static [Verb],
    pub(crate) outlook: Option<Forecast<P>>,
    pub(crate) token: fn(&P::Msg, NodeId) -> Option<Chip>,
    pub(crate) consoles: Option<fn(&P::State) -> Consoles>,
    pub(crate) shows_keys: bool,
    pub(crate) client_token: fn(&[u64]) -> Option<String>,
}

impl<P: Protocol> Dashboard<P> {
    /// Names up to three verbs. Without any, the page takes the first requests or commands.
    pub const fn new(verbs: &'static [Verb]) -> Dashboard<P> {
        Dashboard {
            verbs,
            outlook: None,
            token: |_, _| None,
            consoles: None,
            shows_keys: false,
            client_token: |_| None,
        }
    }

    /// Lets a request say its idempotency key.
    ///
    /// Use this only where keys are the subject, because it makes every request wider.
    pub const fn keys(self) -> Dashboard<P> {
        Dashboard { shows_keys: true, ..self }
    }

    /// Adds a few words for the client's [`Token`] to the requests and answers that carry it.
    pub const fn client_token(self, client_token: fn(&[u64]) -> Option<String>) -> Dashboard<P> {
        Dashboard { client_token, ..self }
    }

    /// Shows consoles in place of the stage and the verbs.
    pub const fn consoles(self, consoles: fn(&P::State) -> Consoles) -> Dashboard<P> {
        Dashboard { consoles: Some(consoles), ..self }
    }

    /// Adds the status line.
    ///
    /// It says whether a new request would succeed, and why. Give one to a system with a leader or
    /// a quorum, and list the engine in `tests/native/outlook.rs`, which tries such a request.
    pub const fn outlook(self, outlook: Forecast<P>) -> Dashboard<P> {
        Dashboard { outlook: Some(outlook), ..self }
    }

    /// Adds the value that a message carries to a receiver, as the chip that a card has for it. Its
    /// text is a part of the message's words.
    pub const fn token(self, token: fn(&P::Msg, NodeId) -> Option<Chip>) -> Dashboard<P> {
        Dashboard { token, ..self }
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
    /// Ask this server or, without a name, any other one. The name is a hint, and may be outdated.
    Redirect(Option<NodeId>),
    /// Refused, for this reason. The operation has no effect.
    Refused(&'static str),
    /// Ask this server, because no other one can ever answer.
    AskOwner(NodeId),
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
