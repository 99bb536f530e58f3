//! # Coordination service: leaders and locks by ephemeral nodes
//!
//! ## Problem
//! Several clients need a single leader or a lock, but should not have to implement consensus
//! themselves.
//!
//! ## Idea
//! A coordination service keeps small nodes for its clients. Each client creates an *ephemeral
//! sequential* node: the service numbers it, and deletes it when the client's *session* ends. The
//! client whose node has the lowest number leads. Each other client *watches* the node before its
//! own, and is notified when that node is deleted. So one change wakes one client. If all clients
//! watched the first node, each change would wake all of them: a *herd effect*.
//!
//! ## Messages
//! `Connect`, `Ping`, `Create`, `Children`, `Exists` and `Delete` to the service, each with its
//! answer; `Event` when a watched node is deleted, and `Expired` when the session has ended.
//!
//! ## Guarantees
//! Among the clients with a running session, at most one leads (`one_leader`). A node is deleted
//! with its session (`nodes_end`). The service notifies a waiting client of the deletion
//! (`no_vain_wait`), and does not wait for a node of its own (`no_wait_for_itself`). A client that
//! was paused may still believe that it leads: `two_believe`. The service performs a call at most
//! once, and never after a later call of the same client.
//!
//! ## How to break it
//! `exists_ignored` waits without checking that the watched node still exists. `own_node_unknown`
//! creates a second node when an answer is lost, and waits for the first. With `nodes_stay`, the
//! service keeps the nodes of crashed clients. `event_trusted` leads as soon as the watched node is
//! deleted, although others may be before it.
//!
//! ## What is left out
//! The service is one server; ZooKeeper replicates it with the protocol Zab. There is one folder of
//! nodes without data, and no other kind of node. The clients are servers here, so that they can
//! crash and pause.
//!
//! ## Reference
//! Hunt, Konar, Junqueira, Reed, *ZooKeeper: Wait-free Coordination for Internet-scale Systems*,
//! USENIX ATC 2010, sections 2.1, 2.2 and 2.4. ZooKeeper Recipes and Solutions: Leader Election.

mod client;
mod card;
mod dashboard;
mod info;
mod properties;
mod rules;
mod service;
mod view;

use client::{Client, Step};
use info::{Flaw, Note, Param};
pub use properties::Leaders;
use service::ServiceState;

use interleave_blocks::warnings::{ROUND_TRIP, unless_longer};
use interleave_model::spec::{Nothing, Shortcut};
use interleave_model::types::{NodeId, NodeNames, SECOND, Time};
use interleave_model::view::{Arrangement, Card, MessageView, NodeView, Panel};
use interleave_sim::command::Command;
use interleave_sim::info::{Info, Knob, Params};
use interleave_sim::load::size_with;
use interleave_sim::protocol::{Cx, Dashboard, Protocol, Servers, TimerTag};
use interleave_sim::rules::RuleGroup;
use interleave_sim::verdict::Verdicts;

/// The coordination service. All others are its clients.
const SERVICE: NodeId = NodeId(0);

/// The parameters.
#[derive(Clone, Debug)]
pub struct Coordination {
    first_watched: bool,
    session_us: Time,
    again_us: Time,
    exists_ignored: bool,
    own_node_unknown: bool,
    nodes_stay: bool,
    event_trusted: bool,
}

/// The state of one server.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub enum State {
    /// The service.
    ServiceState(ServiceState),
    /// A client of the service.
    Client(Client),
}

/// An ephemeral node: its number, and the session that created it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[doc(hidden)]
pub struct Ephemeral {
    number: u64,
    session: u64,
}

/// Identifies a request of a client, so that late answers to earlier requests are ignored.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Call {
    session: u64,
    number: u64,
}

/// How many sessions a client has requested.
type Life = u64;
/// The number of a session.
type SessionId = u64;
/// The number of an ephemeral node.
type NodeNumber = u64;

interleave_sim::messages! {
    /// The messages. `Delete` also removes any other node that a late `Create` has left.
    #[derive(Clone, Debug, Hash)]
    #[doc(hidden)]
    pub enum Msg {
        /// Open a session for me.
        Connect(Life),
        /// The session is open.
        Connected(Life, SessionId) as reply,
        /// I am still running.
        Ping(SessionId),
        /// I know that you are running.
        Pong(SessionId) as reply,
        /// Create an ephemeral sequential node for me.
        Create(Call),
        /// It is created, with this number.
        Created(Call, NodeNumber) as reply,
        /// Which nodes are there?
        Children(Call),
        /// These nodes are there.
        Nodes(Call, Vec<Ephemeral>) as reply,
        /// Is this node there? Tell me when it is deleted.
        Exists(Call, NodeNumber),
        /// The node exists, or it does not.
        Found(Call, NodeNumber, bool) as reply,
        /// Delete my node.
        Delete(Call, NodeNumber),
        /// It is deleted.
        Deleted(Call, NodeNumber) as reply,
        /// The node that you watch is deleted.
        Event(SessionId, NodeNumber),
        /// Your session has ended.
        Expired(SessionId) as reply,
    }
}

interleave_sim::timers! {
    enum Timer {
        /// A client has been silent for too long, so its session ends.
        Session = "session",
        /// A client tells the service that it is running.
        Ping = "ping",
        /// A request is repeated.
        Again = "again",
        /// A leader has not heard from the service for too long.
        Silence = "silence",
    }
}

impl Protocol for Coordination {
    const INFO: &'static Info = &info::INFO;
    const RULES: &'static [RuleGroup] = rules::RULES;
    const KNOBS: &'static [Knob] = info::KNOBS;
    const DASHBOARD: Dashboard<Self> = dashboard::DASHBOARD;
    const TOPICS: &'static [&'static str] =
        &["nodes", "sessions", "woken", "own_node", "watch", "queue", "belief"];
    const ALARMS: &'static [&'static str] = &[Note::Expired.id(), Note::SessionOver.id()];
    const NEEDS_DISKS: Option<&'static [&'static str]> = Some(&[]);
    type State = State;
    type Msg = Msg;
    type Service = Nothing;
    type Monitor = Leaders;

    fn new(params: &Params) -> Coordination {
        Coordination {
            first_watched: Param::WATCH_FIRST.get(params),
            session_us: Param::SESSION.get(params),
            again_us: Param::AGAIN.get(params),
            exists_ignored: Flaw::ExistsIgnored.is_on(params),
            own_node_unknown: Flaw::OwnNodeUnknown.is_on(params),
            nodes_stay: Flaw::NodesStay.is_on(params),
            event_trusted: Flaw::EventTrusted.is_on(params),
        }
    }

    fn init(&self, me: NodeId) -> State {
        match me {
            SERVICE => State::ServiceState(ServiceState::default()),
            _ => State::Client(Client::default()),
        }
    }

    fn on_start(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        match state {
            State::ServiceState(keeper) => self.service_starts(keeper, cx),
            State::Client(client) => self.connect(client, cx),
        }
    }

    /// The service loses nothing in a crash. A client keeps only the numbers of its sessions and calls.
    fn on_crash(&self, old: &State, _me: NodeId) -> State {
        match old {
            State::ServiceState(keeper) => State::ServiceState(keeper.clone()),
            State::Client(client) => State::Client(client.crashed()),
        }
    }

    fn on_message(&self, state: &mut State, from: NodeId, msg: Msg, cx: &mut Cx<'_, Self>) {
        match state {
            State::ServiceState(keeper) => self.serve(keeper, from, msg, cx),
            State::Client(client) => self.on_answer(client, msg, cx),
        }
    }

    fn on_timer(&self, state: &mut State, timer: TimerTag, cx: &mut Cx<'_, Self>) {
        match (Timer::from(timer), state) {
            (Timer::Session, State::ServiceState(keeper)) => self.end_sessions(keeper, cx),
            (Timer::Ping, State::Client(client)) => self.ping(client, cx),
            (Timer::Again, State::Client(client)) => self.on_no_answer(client, cx),
            (Timer::Silence, State::Client(client)) => self.on_silence(client, cx),
            // No server sets the timers of another kind of server.
            (Timer::Session | Timer::Ping | Timer::Again | Timer::Silence, _) => {}
        }
    }

    fn on_command(&self, state: &mut State, _command: &Command, cx: &mut Cx<'_, Self>) {
        match state {
            State::Client(client) => self.resign(client, cx),
            State::ServiceState(_) => cx.report(Note::NothingToRelease, || []),
        }
    }

    fn kind(msg: &Msg) -> usize {
        msg.kind()
    }

    fn size(msg: &Msg) -> u64 {
        size_with(match msg {
            Msg::Nodes(_, nodes) => nodes.len(),
            _ => 0,
        })
    }

    fn view(&self, state: &State, names: NodeNames) -> NodeView {
        view::node(state, names)
    }

    fn message_view(&self, msg: &Msg, _names: NodeNames) -> MessageView {
        view::message(msg)
    }

    fn node_name(&self, node: NodeId, _names: NodeNames) -> Option<String> {
        card::name(node)
    }

    fn card(&self, node: NodeId, servers: &Servers<'_, Self>) -> Card {
        card::card(node, servers)
    }

    fn arrangement(&self, names: NodeNames) -> Arrangement {
        Arrangement::star(SERVICE, names)
    }

    /// The messages that keep a session open.
    fn is_background(&self, msg: &Msg) -> bool {
        matches!(msg, Msg::Ping(_) | Msg::Pong(_))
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

    fn warnings(params: &Params, round_trip: Time) -> Vec<String> {
        let session = (Param::SESSION.name, Param::SESSION.get(params));
        // A leader allows 2/3 of a session between two answers, and sends a ping every 1/4.
        let pings = ("two and a half round trips", round_trip * 5 / 2);
        let warning =
            unless_longer(session, (ROUND_TRIP, round_trip), "sessions end before they are used");
        let too_late = || unless_longer(session, pings, "leaders step down between two pings");
        warning.or_else(too_late).into_iter().collect()
    }

    fn recovery_time(params: &Params) -> Time {
        let session = Param::SESSION.get(params);
        SECOND + 2 * session + 10 * Param::AGAIN.get(params)
    }

    /// One client must lead, and the others must wait in the queue.
    fn unrecovered(&self, servers: &Servers<'_, Self>) -> Option<String> {
        let step = |state: &State| match state {
            State::Client(client) => Some(client.step),
            State::ServiceState(_) => None,
        };
        if !servers.states.iter().any(|state| step(state) == Some(Step::Leads)) {
            return Some("no client leads".to_string());
        }
        let asks =
            |state: &State| !matches!(step(state), None | Some(Step::Leads | Step::Waits(_)));
        let State::ServiceState(keeper) = &*servers.states[SERVICE.index()] else { return None };
        let missed = |state: &State| match step(state) {
            Some(Step::Waits(node)) => keeper.nodes.iter().all(|known| known.number != node),
            _ => false,
        };
        let question = servers.leftover("a question to the service", asks);
        question.or_else(|| servers.leftover("a watch on a deleted node", missed))
    }

    fn observe(
        &self,
        leaders: &mut Leaders,
        servers: &Servers<'_, Self>,
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        leaders.observe(servers, node, verdicts);
    }

    fn replaceable(_params: &Params) -> &'static [&'static str] {
        &["waiter", "leader"]
    }
}
