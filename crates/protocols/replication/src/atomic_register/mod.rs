//! # An atomic register from majorities (ABD)
//!
//! ## Problem
//! Several servers have a copy of a value. Some may crash, messages may take any time, and there is no
//! leader. Clients still want to read and write as if there were one copy.
//!
//! ## Idea
//! Every write gets a *version*: a number, and the server that made it to break ties. Any two majorities
//! share a server, so a majority always knows the latest version. Every operation asks a majority twice:
//!
//! - A read asks for the latest version and then *writes it back* to a majority before it answers.
//!   So no later read returns an older version.
//! - A write also asks for the latest version, chooses the next one, and stores it at a majority.
//!
//! ## Messages
//! `Ask` and `Latest` are the first round, `Store` and `Stored` the second one.
//!
//! ## Guarantees
//! Linearizability under message loss and crashes, and progress as long as a majority runs. Two
//! lemmas support it: when an operation ends, a majority has its version (`majority_stored`), so
//! every later one gets at least that version (`atomic`).
//!
//! ## How to break it
//! With `no_write_back`, a read answers after the first round: one read can return the new value
//! and the next one the old value. With `version_not_asked`, a write chooses the next version after
//! the one that its server knows, which may be older than other writes.
//!
//! ## What is left out
//! Nothing of the algorithm. Each client uses one server, which executes both rounds, and never
//! repeats a request: another server would take it for a second write. There is no compare-and-set:
//! it would solve consensus, which such a register cannot.
//!
//! ## Reference
//! Attiya, Bar-Noy and Dolev, *Sharing Memory Robustly in Message-Passing Systems*, JACM 1995, for one
//! writer. Lynch and Shvartsman, *Robust Emulation of Shared Memory Using Dynamic Quorum-Acknowledged
//! Broadcasts*, 1997, for several.

mod card;
mod dashboard;
mod info;
mod properties;
mod rules;
#[cfg(test)]
mod tests;
mod view;

use std::collections::BTreeMap;
use std::rc::Rc;

use info::{Flaw, Note};
pub use properties::Monitor;

use interleave_blocks::answers::answers;
use interleave_blocks::copies::Recent;
use interleave_blocks::pacing::{Budget, Timeouts};
use interleave_blocks::quorum::{bit, majority};
use interleave_blocks::sessions::{Sessions, Status};
use interleave_blocks::warnings::unless_faster;
use interleave_model::spec::{MultiValue, MultiValueOp, MultiValueOut};
use interleave_model::types::{MILLISECOND, NodeId, NodeNames, Time};
use interleave_model::view::{Card, MessageView, NodeView, Panel, Remark};
use interleave_sim::Exceptions;
use interleave_sim::chunks::Chunks;
use interleave_sim::declare::Unhashed;
use interleave_sim::info::{Info, Params};
use interleave_sim::protocol::{Answer, Cx, Dashboard, Protocol, Request, Servers, TimerTag};
use interleave_sim::rules::RuleGroup;
use interleave_sim::session::Call;
use interleave_sim::verdict::Verdicts;

/// After this time, a server repeats its messages to those that have not answered.
const AGAIN_US: Time = 100 * MILLISECOND;

/// The version of a value: a number, then the server that made it.
#[doc(hidden)]
pub type Version = (u64, u32);

/// A value with its version. Initially there is version 0 without a value.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Copy {
    version: Version,
    value: Option<Rc<str>>,
}

/// The parameters.
#[derive(Clone, Debug)]
pub struct AtomicRegister {
    servers: u32,
    no_write_back: bool,
    version_not_asked: bool,
}

/// The state of one server.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct State {
    me: NodeId,
    /// Durable: the copies.
    copies: BTreeMap<Rc<str>, Copy>,
    /// Durable: the number of operations it has started, so that it can ignore old answers.
    begun: u64,
    /// Durable: the last request of each client, so that a delayed duplicate does not become a
    /// second write. It is recorded when it begins, because a crash may end it without an answer.
    sessions: Sessions<()>,
    /// The operations in progress, at most one for each client.
    running: Vec<Operation>,
    budget: Budget,
    ended: Ended,
    recent: Unhashed<Recent>,
}

/// An operation of a client in progress.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct Operation {
    id: u64,
    client: NodeId,
    number: u64,
    key: Rc<str>,
    /// The value to write; `None` for a read.
    write: Option<Option<Rc<str>>>,
    /// The latest copy found so far or, in the second round, the one to store.
    copy: Copy,
    storing: bool,
    /// The servers that have answered in this round, a bit for each.
    answered: u64,
    /// True until the first timeout, if the timer was already running for another operation.
    is_fresh: bool,
    timeouts: Timeouts,
    began: Unhashed<Time>,
}

/// Operations that ended, for the properties. No handler reads them, so they are not part of the
/// state's hash.
#[derive(Clone, Debug, Default, Hash)]
#[doc(hidden)]
pub struct Ended(Unhashed<Chunks<(u64, Rc<str>, Version)>>);

interleave_sim::messages! {
    /// The messages between servers. The number identifies the operation.
    #[derive(Clone, Debug, PartialEq, Eq, Hash)]
    #[doc(hidden)]
    pub enum Msg {
        /// Asks for the latest version.
        Ask(u64, Rc<str>),
        /// The latest version that the server has.
        Latest(u64, Copy) as reply,
        /// Asks to store a version.
        Store(u64, Rc<str>, Copy),
        /// The version, or a later one, is stored.
        Stored(u64) as reply,
    }
}

interleave_sim::timers! {
    enum Timer {
        /// Servers that have not answered are asked again.
        Again = "again",
    }
}

impl Protocol for AtomicRegister {
    const INFO: &'static Info = &info::INFO;
    const RETRIES: bool = false;
    const RULES: &'static [RuleGroup] = rules::RULES;
    const TAKES_USERS: bool = true;
    const SENT_ONCE: &'static [&'static str] = &["Ask", "Store"];
    const TOPICS: &'static [&'static str] = &["value", "round", "member", "version"];
    const DASHBOARD: Dashboard<Self> = dashboard::DASHBOARD;
    const EXCEPTIONS: Exceptions = Exceptions::NONE
        .caution(|_, demand| unless_faster(AGAIN_US, 2 * demand.network.round_trip(), "requests"))
        .round_trips(3);
    type State = State;
    type Msg = Msg;
    type Service = MultiValue;
    type Monitor = Monitor;

    fn new(params: &Params) -> AtomicRegister {
        AtomicRegister {
            servers: params.servers,
            no_write_back: Flaw::NoWriteBack.is_on(params),
            version_not_asked: Flaw::VersionNotAsked.is_on(params),
        }
    }

    fn init(&self, me: NodeId) -> State {
        State {
            me,
            copies: BTreeMap::default(),
            begun: 0,
            sessions: Sessions::default(),
            running: Vec::new(),
            budget: Budget::default(),
            ended: Ended::default(),
            recent: Unhashed::default(),
        }
    }

    /// Everything is on disk except the operations in progress.
    fn on_crash(&self, old: &State, _me: NodeId) -> State {
        State { running: Vec::new(), ..old.clone() }
    }

    fn on_message(&self, state: &mut State, from: NodeId, msg: Msg, cx: &mut Cx<'_, Self>) {
        match msg {
            Msg::Ask(id, key) => cx.send(from, Msg::Latest(id, state.copy(&key))),
            Msg::Latest(id, copy) => self.on_latest(state, from, id, copy, cx),
            Msg::Store(id, key, copy) => {
                state.store(&key, copy, cx);
                cx.send(from, Msg::Stored(id));
            }
            Msg::Stored(id) => self.on_stored(state, from, id, cx),
        }
    }

    fn on_timer(&self, state: &mut State, timer: TimerTag, cx: &mut Cx<'_, Self>) {
        match Timer::from(timer) {
            Timer::Again => state.ask_again(cx),
        }
    }

    fn on_request(&self, state: &mut State, request: Request<MultiValueOp>, cx: &mut Cx<'_, Self>) {
        let Request { client, number, op } = request;
        if state.sessions.status(client, number) != Status::New {
            return cx.report(Note::RequestIgnored, || [client.into(), number.into()]);
        }
        state.sessions.finish(client, number, ());
        // The client has given up its earlier operation. Ending it is as safe as a crash.
        state.running.retain(|operation| operation.client != client);

        let (key, write) = match op {
            MultiValueOp::Get(key) => (key, None),
            MultiValueOp::Put(key, value) => (key, Some(Some(value))),
            MultiValueOp::Delete(key) => (key, Some(None)),
        };
        state.begun += 1;
        let (id, copy) = (state.begun, state.copy(&key));
        let (answered, began) = (bit(state.me), Unhashed(cx.clock_for_display()));
        if write.is_some() {
            state.recent.writing(&key, *began);
        }
        let is_fresh = !state.running.is_empty();
        let mut operation = Operation {
            id,
            client,
            number,
            key,
            write,
            copy,
            storing: false,
            answered,
            is_fresh,
            timeouts: Timeouts::default(),
            began,
        };
        if self.version_not_asked && operation.write.is_some() {
            operation.answered = !0;
        }
        operation.send(cx);
        // A steady stream of requests must not postpone the timer of earlier operations.
        if state.running.is_empty() {
            cx.set_timer(Timer::Again, AGAIN_US, AGAIN_US);
        }
        state.running.push(operation);
        self.advance(state, id, cx);
    }

    /// Each client talks to one server.
    fn first_server(&self, _op: &MultiValueOp, client: NodeId, _calls: u64) -> Option<NodeId> {
        Some(NodeId((client.0 - self.servers) % self.servers))
    }

    fn kind(msg: &Msg) -> usize {
        msg.kind()
    }

    fn view(&self, state: &State, names: NodeNames) -> NodeView {
        view::node(self, state, names)
    }

    fn message_view(&self, msg: &Msg, names: NodeNames) -> MessageView {
        view::message(msg, names)
    }

    fn message_words(&self, msg: &Msg, _names: NodeNames) -> String {
        card::words(msg)
    }

    fn card(&self, node: NodeId, servers: &Servers<'_, Self>) -> Card {
        card::card(node, servers)
    }

    fn remark(&self, servers: &Servers<'_, Self>) -> Option<Remark> {
        Some(card::remark(servers))
    }

    fn picture(&self, servers: &Servers<'_, Self>) -> Vec<Panel> {
        vec![view::copies(servers)]
    }

    fn client_picture(
        &self,
        servers: &Servers<'_, Self>,
        calls: &dyn Fn() -> Vec<Call>,
    ) -> Option<Panel> {
        Some(answers(calls(), servers.names, &|key| view::values(servers, &key.into())))
    }

    /// Copies of a key may differ until it is read, but every majority must know the answers that
    /// clients have got.
    fn unrecovered(&self, servers: &Servers<'_, Self>) -> Option<String> {
        let unfinished =
            servers.leftover("an unfinished operation", |state| !state.running.is_empty());
        unfinished.or_else(|| {
            let mut ended = servers.states.iter().flat_map(|state| state.ended.0.iter());
            let is_safe =
                |key, version| properties::copies(servers, key, version) >= majority(self.servers);
            let (_, key, version) = ended.find(|(_, key, version)| !is_safe(key, *version))?;
            Some(format!("a majority can still miss version {} of {key}", show(*version)))
        })
    }

    fn observe(
        &self,
        monitor: &mut Monitor,
        servers: &Servers<'_, Self>,
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        monitor.observe(servers, node, verdicts);
    }

    fn replaceable(_params: &Params) -> &'static [&'static str] {
        &["replica"]
    }
}

impl AtomicRegister {
    fn on_latest(
        &self,
        state: &mut State,
        from: NodeId,
        id: u64,
        copy: Copy,
        cx: &mut Cx<'_, Self>,
    ) {
        let Some(operation) = state.running.iter_mut().find(|it| it.id == id && !it.storing) else {
            return;
        };
        operation.answered |= bit(from);
        if copy.version > operation.copy.version {
            operation.copy = copy;
        }
        self.advance(state, id, cx);
    }

    fn on_stored(&self, state: &mut State, from: NodeId, id: u64, cx: &mut Cx<'_, Self>) {
        if let Some(operation) = state.running.iter_mut().find(|it| it.id == id && it.storing) {
            operation.answered |= bit(from);
            self.advance(state, id, cx);
        }
    }

    /// Starts the next round of an operation, or ends it, when a majority has answered.
    fn advance(&self, state: &mut State, id: u64, cx: &mut Cx<'_, Self>) {
        let Some(place) = state.running.iter().position(|operation| operation.id == id) else {
            return;
        };
        // Another write may have used a version at this server since the operation started.
        let own = state.copy(&state.running[place].key).version;
        let operation = &mut state.running[place];
        if operation.answered.count_ones() < majority(self.servers) {
            return;
        }
        let reads = operation.write.is_none();
        if reads && !operation.storing {
            state.recent.read(&operation.key, *operation.began, operation.answered);
        }
        if operation.storing || reads && self.no_write_back {
            state.budget.earn(state.running.len());
            return state.end(place, cx);
        }
        if let Some(value) = &operation.write {
            let version = (operation.copy.version.max(own).0 + 1, state.me.0);
            operation.copy = Copy { version, value: value.clone() };
            let asked = if self.version_not_asked { "no other server" } else { "a majority" };
            cx.report(Note::VersionTaken, || [show(version).into(), asked.into()]);
        } else {
            cx.report(Note::WrittenBack, || [show(operation.copy.version).into()]);
        }
        (operation.storing, operation.answered) = (true, bit(state.me));
        operation.send(cx);
        let (key, copy) = (operation.key.clone(), operation.copy.clone());
        state.store(&key, copy, cx);
        if self.servers == 1 {
            state.end(place, cx);
        }
    }
}

impl Operation {
    /// Sends this round's message to all servers that have not answered.
    fn send(&self, cx: &mut Cx<'_, AtomicRegister>) {
        for to in cx.others().filter(|to| self.answered & bit(*to) == 0) {
            let msg = match self.storing {
                true => Msg::Store(self.id, self.key.clone(), self.copy.clone()),
                false => Msg::Ask(self.id, self.key.clone()),
            };
            cx.send(to, msg);
        }
    }
}

impl State {
    fn copy(&self, key: &str) -> Copy {
        self.copies.get(key).cloned().unwrap_or_default()
    }

    /// Repeats the messages to servers that have not answered: messages may have been lost. Ending an
    /// abandoned operation is as safe as a crash.
    fn ask_again(&mut self, cx: &mut Cx<'_, AtomicRegister>) {
        self.running.retain(|operation| !operation.timeouts.is_abandoned());
        let open = self.running.len();
        for (ahead, operation) in self.running.iter_mut().enumerate() {
            operation.timeouts.add();
            let is_queued = cx.others().all(|to| cx.is_congested(to));
            if !std::mem::take(&mut operation.is_fresh)
                && !is_queued
                && self.budget.allows_among(ahead, open)
            {
                operation.send(cx);
            }
        }
        if !self.running.is_empty() {
            cx.set_timer(Timer::Again, AGAIN_US, AGAIN_US);
        }
    }

    /// Stores a copy unless there is a later one.
    fn store(&mut self, key: &Rc<str>, copy: Copy, cx: &mut Cx<'_, AtomicRegister>) {
        let own = self.copies.entry(key.clone()).or_default();
        if copy.version > own.version {
            cx.report(Note::Stored, || [key.clone().into(), show(copy.version).into()]);
            *own = copy;
        }
    }

    /// Ends an operation and answers its client.
    fn end(&mut self, place: usize, cx: &mut Cx<'_, AtomicRegister>) {
        let Operation { id, client, number, key, write, copy, answered, .. } =
            self.running.remove(place);
        if write.is_some() {
            self.recent.written(&key, cx.clock_for_display(), answered);
        }
        self.ended.0.push((id, key, copy.version));
        let out = match write {
            Some(_) => MultiValueOut::Ok,
            None => MultiValueOut::Values(copy.value.into_iter().collect()),
        };
        cx.reply(client, number, Answer::Done(out));
    }
}

/// `3.2`: the third version, made by n2.
fn show((number, server): Version) -> String {
    match number {
        0 => "0".to_string(),
        _ => format!("{number}.{}", server + 1),
    }
}
