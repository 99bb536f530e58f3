//! # A leaderless store, after Dynamo
//!
//! ## Problem
//! A shopping cart must accept changes even while servers are down and the network is partitioned.
//! With a leader election or majorities, some of them would be refused.
//!
//! ## Idea
//! Each key belongs to `copies` servers (*N*), which follow it on the hash ring. The server that a
//! client asks forwards a write to all of them, and answers when `write` (*W*) of them have stored
//! it. It answers a read from the first `read` (*R*) copies. If *R + W > N*, a read finds the
//! latest completed write. *N* is capped at the number of servers, and *W* and *R* are capped at *N*.
//!
//! - Concurrent writes leave *siblings*. A client reads all of them, and its next write replaces
//!   them: it keeps a *context* for each key, which names the writes that it has seen. Or the write with the latest timestamp wins (`conflicts`).
//! - *Read repair*: if a read finds old copies, they are updated.
//! - *Sloppy quorum*: with `sloppy=on`, other servers take the place of those that do not answer.
//!   They keep a *hint* and hand the write over later.
//! - *Anti-entropy*: servers compare their copies by hash trees, which show the few keys that differ.
//!
//! ## Messages
//! `Store` and `Stored`, `Fetch` and `Found` for clients, repairs and hints. `Compare` descends a hash
//! tree, and `Exchange` sends the copies of the ranges that differ.
//!
//! ## Guarantees
//! After a quiet phase all copies are equal. With siblings, a write disappears only if a later one
//! had seen it (`no_lost_update`), and then it does (`no_false_conflict`). A request becomes one write,
//! however often it arrives (`written_once`). A copy that counted towards *W* is not lost (`hint_kept`).
//! With strict quorums and *R + W > N*, reads find every acknowledged write (`latest_write_read`).
//! Reads are not linearizable, not even with R + W > N: one may find a write in progress that the
//! next one misses. Compare the atomic register.
//!
//! ## How to break it
//! With `version_per_server`, a write replaces what the *server* has seen instead of what the
//! client has seen: one of two concurrent writes is lost. `hint_forgotten` deletes a hint as soon
//! as it is sent. With `context_forgotten`, a client keeps only the context of its last key.
//! `duplicate_accepted` takes a late copy of a request for a new write, and `quorum_not_awaited`
//! acknowledges a write that has only one copy. With `counter_forgotten`, a server gives two writes
//! the same name, and their copies never agree.
//!
//! ## What is left out
//! A client never repeats a request, because another server would take it for a second write. It
//! always asks the same server about a key, and that server recognizes duplicates from the network. It also
//! lets a write replace the earlier ones of its client that timed out, which Dynamo keeps as siblings.
//! Servers do not join or leave; the consistent hashing engine shows how keys move then. There is
//! no gossip about crashed servers: each operation finds out by itself which servers do not answer.
//! A hash tree always has 4 levels below its root, so it splits the hashed keys into 16 ranges. Real
//! stores use deeper trees, because all keys of a range that differs are exchanged, here in pieces of 32.
//!
//! ## Reference
//! DeCandia et al., *Dynamo: Amazon's Highly Available Key-value Store*, SOSP 2007, sections 4.3 to 4.7.
//! Preguiça et al., *Dotted Version Vectors*, 2010, for siblings.

mod card;
mod context;
mod coordinator;
mod dashboard;
mod info;
mod properties;
mod repair;
mod rules;
#[cfg(test)]
mod tests;
mod view;

use std::collections::BTreeMap;
use std::rc::Rc;

pub use properties::Monitor;
use repair::{Stretch, Sweep};

use crate::stamps::clock_line;
use coordinator::Operation;
use info::{Flaw, Note, Param};
use interleave_blocks::answers::answers;
use interleave_blocks::copies::Recent;
use interleave_blocks::pacing::Budget;
use interleave_blocks::placement::ring::Ring;
use interleave_blocks::placement::{Placement, Server, hash};
use interleave_blocks::sessions::Sessions;
use interleave_blocks::siblings::{Dot, Seen, Siblings};
use interleave_blocks::warnings::unless_faster;
use interleave_model::spec::{Consistency, MultiValue, MultiValueOp};
use interleave_model::types::{MILLISECOND, NodeId, NodeNames, SECOND, Span, Time};
use interleave_model::view::{Board, Card, MessageView, NodeView, Panel, Remark};
use interleave_sim::Exceptions;
use interleave_sim::Need;
use interleave_sim::chunks::Chunks;
use interleave_sim::declare::Unhashed;
use interleave_sim::info::{Info, Knob, ParamValue, Params};
use interleave_sim::keys;
use interleave_sim::load::size_with;
use interleave_sim::protocol::{Cx, Dashboard, Protocol, Request, Servers, TimerTag};
use interleave_sim::rules::RuleGroup;
use interleave_sim::session::Call;
use interleave_sim::truth::Truth;
use interleave_sim::verdict::Verdicts;

/// After this time, a server repeats its requests or asks other servers.
const AGAIN_US: Time = 100 * MILLISECOND;
/// The tokens of each server on the ring.
const TOKENS: u32 = 8;

/// The parameters.
#[derive(Clone, Debug)]
pub struct QuorumStore {
    servers: u32,
    copies: u32,
    write: u32,
    read: u32,
    siblings: bool,
    sloppy: bool,
    read_repair: bool,
    /// True if a read asks only as many random copies as they need.
    enough: bool,
    sync_us: Time,
    ring: Rc<Ring>,
    version_per_server: bool,
    hint_forgotten: bool,
    context_forgotten: bool,
    duplicate_accepted: bool,
    quorum_not_awaited: bool,
    counter_forgotten: bool,
}

/// A written value.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Written {
    /// The value; `None` deletes the key.
    value: Option<Rc<str>>,
    /// The clock of the server that received the write.
    at: Time,
    /// The client.
    by: NodeId,
}

/// A copy of a key.
#[doc(hidden)]
pub type Copy = Siblings<Written>;

/// The state of one server.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct State {
    me: NodeId,
    /// Durable: the copies of its own keys and of those that it keeps for other servers.
    copies: BTreeMap<Rc<str>, Copy>,
    /// Durable: the hints, each with the server for which it keeps a copy, and the key.
    hints: Vec<(NodeId, Rc<str>)>,
    /// Durable: how many writes of each key it has received from clients.
    taken: BTreeMap<Rc<str>, u64>,
    /// Durable: the number of its requests, so that it can ignore old answers.
    asked: u64,
    /// Durable: the last request of each client. It is recorded when it begins, because a write may
    /// take effect before a crash and never be answered.
    sessions: Sessions<()>,
    running: Vec<Operation>,
    budget: Budget,
    /// The exchange of many copies that it leads.
    sweep: Option<Sweep>,
    /// The next server for anti-entropy.
    next_peer: u32,
    journal: Journal,
}

/// The history, for pictures and properties. No handler reads it, so it is not part of the state's
/// hash.
#[derive(Clone, Debug, Default, Hash)]
#[doc(hidden)]
pub struct Journal {
    events: Unhashed<Chunks<Event>>,
    /// The key of each copy that it has written or merged.
    stored: Unhashed<Chunks<Rc<str>>>,
    recent: Unhashed<Recent>,
    /// The last write that it has received from a client, with its key.
    last: Unhashed<Option<(Rc<str>, Written)>>,
    /// The last comparison: for each level of the tree the nodes that differed.
    compared: Unhashed<Vec<Vec<u32>>>,
    /// The other server of that comparison.
    with: Unhashed<Option<NodeId>>,
}

/// A step of a client's request at its coordinator. `number` is that of the request.
#[derive(Clone, Debug)]
enum Event {
    /// The client's token shows that it has received the answer to this earlier request.
    Received { client: NodeId, number: u64 },
    /// A read begins.
    ReadBegun { client: NodeId, number: u64, key: Rc<str> },
    /// A read is answered from this copy.
    Read { client: NodeId, number: u64, key: Rc<str>, copy: Copy },
    /// A write gets its name. `past` is its client's context.
    Written { client: NodeId, number: u64, key: Rc<str>, dot: Dot, past: Seen },
    /// A write is answered.
    Acknowledged { client: NodeId, number: u64, key: Rc<str>, dot: Dot },
}

/// Some nodes of a level of a hash tree: their indices and hashes.
#[doc(hidden)]
pub type Hashes = Rc<[(u32, u64)]>;

interleave_sim::messages! {
    /// The messages between servers. The number identifies the request.
    #[derive(Clone, Debug, PartialEq, Eq, Hash)]
    #[doc(hidden)]
    pub enum Msg {
        /// Asks to store a write, or a newer copy.
        Store(u64, Rc<str>, Copy, Option<NodeId>),
        /// It is stored.
        Stored(u64) as reply,
        /// Asks for a copy.
        Fetch(u64, Rc<str>),
        /// The copy.
        Found(u64, Copy) as reply,
        /// Hashes of ranges of keys, for comparison.
        Compare(u32, Hashes),
        /// The copies of the ranges that differ.
        Exchange(Rc<[(Rc<str>, Copy)]>, Rc<[u32]>, Stretch),
    }
}

interleave_sim::timers! {
    enum Timer {
        /// Servers that have not answered are asked again or replaced.
        Again = "again",
        /// The server hands over hints, and compares its copies with another server.
        Sync = "sync",
    }
}

impl Protocol for QuorumStore {
    const INFO: &'static Info = &info::INFO;
    const RETRIES: bool = false;
    const RULES: &'static [RuleGroup] = rules::RULES;
    const KNOBS: &'static [Knob] = info::KNOBS;
    const DASHBOARD: Dashboard<Self> = dashboard::DASHBOARD;
    const TAKES_USERS: bool = true;
    const RATES: &'static [u32] = interleave_sim::load::HIGH_RATES;
    const ALARMS: &'static [&'static str] = &[Note::QuorumMissing.id(), Note::StandInAsked.id()];
    const SENT_ONCE: &'static [&'static str] = &["Store", "Fetch"];
    const NEEDS: &'static [Need] = &[
        Need::above_one(Flaw::QuorumNotAwaited.id(), Param::WRITE.name),
        Need::one_of(Flaw::VersionPerServer.id(), Param::KEEP_SIBLINGS.name, &["siblings"]),
        Need::on(Flaw::HintForgotten.id(), Param::SLOPPY.name),
    ];
    const TOPICS: &'static [&'static str] = &["value", "member", "clock", "stamp", "dropped"];
    const EXCEPTIONS: Exceptions = Exceptions::NONE
        .caution(|_, demand| unless_faster(AGAIN_US, demand.network.round_trip(), "requests"))
        .round_trips(2)
        .overload(
            Note::SiblingsLeft.id(),
            "Users write without reading first, so each one adds a sibling that travels with the key",
            |_| (Param::KEEP_SIBLINGS.name, ParamValue::Choice("last_writer_wins")),
        );
    type State = State;
    type Msg = Msg;
    type Service = MultiValue;
    type Monitor = Monitor;

    fn new(params: &Params) -> QuorumStore {
        let servers: Vec<Server> = (0..params.servers).map(|id| Server { id, weight: 1 }).collect();
        let count = |param: keys::Count, most: u32| (param.get(params) as u32).min(most);
        let copies = count(Param::COPIES, params.servers);
        QuorumStore {
            servers: params.servers,
            copies,
            write: count(Param::WRITE, copies),
            read: count(Param::READ, copies),
            siblings: Param::KEEP_SIBLINGS.get(params),
            sloppy: Param::SLOPPY.get(params),
            read_repair: Param::READ_REPAIR.get(params),
            enough: Param::ASK_ENOUGH.get(params),
            sync_us: Param::ANTI_ENTROPY.get(params),
            ring: Rc::new(Ring::of(&servers, TOKENS)),
            version_per_server: Flaw::VersionPerServer.is_on(params),
            hint_forgotten: Flaw::HintForgotten.is_on(params),
            context_forgotten: Flaw::ContextForgotten.is_on(params),
            duplicate_accepted: Flaw::DuplicateAccepted.is_on(params),
            quorum_not_awaited: Flaw::QuorumNotAwaited.is_on(params),
            counter_forgotten: Flaw::CounterForgotten.is_on(params),
        }
    }

    fn init(&self, me: NodeId) -> State {
        State {
            me,
            copies: BTreeMap::default(),
            hints: Vec::new(),
            taken: BTreeMap::default(),
            asked: 0,
            sessions: Sessions::default(),
            running: Vec::new(),
            budget: Budget::default(),
            sweep: None,
            next_peer: me.0 + 1,
            journal: Journal::default(),
        }
    }

    fn on_start(&self, _state: &mut State, cx: &mut Cx<'_, Self>) {
        cx.set_timer(Timer::Sync, self.sync_us, self.sync_us);
    }

    /// Everything is on disk except the operations in progress.
    fn on_crash(&self, old: &State, _me: NodeId) -> State {
        let taken = if self.counter_forgotten { BTreeMap::default() } else { old.taken.clone() };
        State { taken, running: Vec::new(), sweep: None, ..old.clone() }
    }

    fn on_message(&self, state: &mut State, from: NodeId, msg: Msg, cx: &mut Cx<'_, Self>) {
        match msg {
            Msg::Store(id, key, copy, home) => {
                self.store(state, &key, &copy, home, cx);
                cx.send(from, Msg::Stored(id));
            }
            Msg::Stored(id) => self.on_stored(state, from, id, cx),
            Msg::Fetch(id, key) => cx.send(from, Msg::Found(id, state.copy(&key))),
            Msg::Found(id, copy) => self.on_found(state, from, id, copy, cx),
            Msg::Compare(level, hashes) => self.on_compare(state, from, level, &hashes, cx),
            Msg::Exchange(copies, wanted, stretch) => {
                self.on_exchange(state, from, &copies, (&wanted, stretch), cx)
            }
        }
    }

    fn on_timer(&self, state: &mut State, timer: TimerTag, cx: &mut Cx<'_, Self>) {
        match Timer::from(timer) {
            Timer::Again => self.ask_again(state, cx),
            Timer::Sync => self.sync(state, cx),
        }
    }

    fn on_request(&self, state: &mut State, request: Request<MultiValueOp>, cx: &mut Cx<'_, Self>) {
        self.coordinate(state, request, cx);
    }

    /// Clients know the ring, and choose different servers among those that have the key.
    fn first_server(&self, op: &MultiValueOp, client: NodeId, _calls: u64) -> Option<NodeId> {
        let homes = self.homes(op.key());
        Some(homes[(client.0 - self.servers) as usize % homes.len()])
    }

    fn kind(msg: &Msg) -> usize {
        msg.kind()
    }

    fn size(msg: &Msg) -> u64 {
        size_with(match msg {
            Msg::Store(_, _, copy, _) | Msg::Found(_, copy) => copy.values.len(),
            Msg::Compare(_, hashes) => hashes.len(),
            Msg::Exchange(copies, ..) => repair::rows(copies) as usize,
            _ => 0,
        })
    }

    fn view(&self, state: &State, _names: NodeNames) -> NodeView {
        view::node(self, state)
    }

    fn message_view(&self, msg: &Msg, names: NodeNames) -> MessageView {
        view::message(msg, names)
    }

    fn message_words(&self, msg: &Msg, names: NodeNames) -> String {
        card::words(msg, names)
    }

    fn is_background(&self, msg: &Msg) -> bool {
        matches!(msg, Msg::Compare(0, _))
    }

    fn card(&self, node: NodeId, servers: &Servers<'_, Self>) -> Card {
        card::card(self, node, servers)
    }

    fn true_board(&self, board: &mut Board, servers: &Servers<'_, Self>, truth: Truth<'_>) {
        for (card, state) in board.cards.iter_mut().zip(servers.states) {
            card.offer_front("clock", clock_line(truth.clock(state.me)));
        }
    }

    fn remark(&self, servers: &Servers<'_, Self>) -> Option<Remark> {
        Some(card::remark(self, servers))
    }

    fn picture(&self, servers: &Servers<'_, Self>) -> Vec<Panel> {
        view::picture(self, servers)
    }

    fn client_picture(
        &self,
        servers: &Servers<'_, Self>,
        calls: &dyn Fn() -> Vec<Call>,
    ) -> Option<Panel> {
        Some(answers(calls(), servers.names, &|key| view::values(self, servers, &key.into())))
    }

    fn warnings(params: &Params, round_trip: Time) -> Vec<String> {
        let too_slow = Param::SLOPPY.get(params) && round_trip >= AGAIN_US;
        Vec::from_iter(too_slow.then(|| {
            format!(
                "`sloppy` replaces a server after {}, but a round trip on this network takes up to {}, \
                 so servers stand in for others that work.",
                Span(AGAIN_US),
                Span(round_trip)
            )
        }))
    }

    fn recovery_time(params: &Params) -> Time {
        let round = Time::from(params.servers) * Param::ANTI_ENTROPY.get(params);
        SECOND + 4 * round
    }

    fn unrecovered(&self, servers: &Servers<'_, Self>) -> Option<String> {
        let hint = servers.leftover("a hint", |state| !state.hints.is_empty());
        hint.or_else(|| {
            let mut keys = servers.states.iter().flat_map(|state| state.copies.keys());
            keys.find_map(|key| {
                let copy = |home: &NodeId| servers.states[home.index()].copy(key);
                let homes = self.homes(key);
                let differ = homes.iter().any(|home| copy(home) != copy(&homes[0]));
                differ.then(|| format!("the copies of {key} differ"))
            })
        })
    }

    fn observe(
        &self,
        monitor: &mut Monitor,
        servers: &Servers<'_, Self>,
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        monitor.observe(self, servers, node, verdicts);
    }

    fn promise(&self) -> Consistency {
        Consistency::Eventual
    }

    fn waive(&self, verdicts: &mut Verdicts) {
        for property in [info::Property::NoLostUpdate, info::Property::NoFalseConflict] {
            verdicts.waive(property, (!self.siblings).then_some("with `conflicts=last_writer_wins`, the later timestamp replaces the other value"));
        }
        verdicts.waive(
            info::Property::LatestWriteRead,
            (self.sloppy || self.read + self.write <= self.copies).then_some(
                "a read quorum can miss a write quorum, as it can if they are sloppy or R + W ≤ N",
            ),
        );
    }
}

impl QuorumStore {
    /// All servers in the order in which the ring prefers them for a key.
    fn preferred(&self, key: &str) -> Vec<NodeId> {
        let owners = self.ring.owners(hash(key.as_bytes(), 0), self.servers);
        owners.into_iter().map(NodeId).collect()
    }

    /// The servers to which a key belongs.
    fn homes(&self, key: &str) -> Vec<NodeId> {
        let mut preferred = self.preferred(key);
        preferred.truncate(self.copies as usize);
        preferred
    }

    /// Merges another server's copy; as a hint for a third server, if one is named.
    fn store(
        &self,
        state: &mut State,
        key: &Rc<str>,
        copy: &Copy,
        home: Option<NodeId>,
        cx: &mut Cx<'_, Self>,
    ) {
        let own = state.copies.entry(key.clone()).or_default();
        let news = own.merge(copy);
        self.resolve(own);
        state.journal.stored.push(key.clone());
        if news {
            cx.report(Note::CopyUpdated, || [key.clone().into()]);
        }
        let hint = home.map(|home| (home, key.clone()));
        if let Some(hint) = hint.filter(|hint| !state.hints.contains(hint)) {
            cx.report(Note::StandsIn, || [hint.0.into(), key.clone().into()]);
            state.hints.push(hint);
        }
    }

    /// With last writer wins, only the value with the latest timestamp stays.
    fn resolve(&self, copy: &mut Copy) {
        if !self.siblings {
            let last = copy.values.iter().max_by_key(|(dot, written)| (written.at, *dot)).cloned();
            copy.values = last.into_iter().collect();
        }
    }
}

impl State {
    fn copy(&self, key: &str) -> Copy {
        self.copies.get(key).cloned().unwrap_or_default()
    }
}
