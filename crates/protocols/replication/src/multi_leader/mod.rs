//! # Multi-leader replication, and four ways to resolve conflicts
//!
//! ## Problem
//! Each of several sites accepts writes, because the others are far away or unreachable. Two users
//! change the same list at the same time. What is on the list after the sites have exchanged their
//! edits?
//!
//! ## Idea
//! Every site keeps four copies of the list and applies the same edits to each. The copies differ
//! only in how they resolve conflicts:
//!
//! - *Last writer wins*: the list with the latest timestamp replaces the other.
//! - *Siblings*: version vectors show that neither list includes the other. Both lists stay, and
//!   the next edit merges them.
//! - *Merge function*: the program merges them automatically, as the union of all items.
//! - *Transformation*: sites exchange edits instead of lists. One site orders all edits, and the
//!   others transform each edit to account for those applied before it.
//!
//! ## Messages
//! `Lists` carries the first three copies to another site. `Edit` carries edits to and from the site that orders
//! them, and `Receipt` belongs to the channels.
//!
//! ## Guarantees
//! Sites that have received the same edits agree under every strategy (`converged`). Whether users
//! want the result is another question: `edit_lost` and `removed_returns` can happen.
//!
//! ## How to break it
//! With `order_not_awaited`, a site applies ordered edits as they arrive, and the copies diverge.
//!
//! ## What is left out
//! The ordering site never changes, so the fourth copy waits for n1 while it is unreachable. Edits
//! are sent one at a time; only a long backlog is shortened and sent together. A site refuses new items
//! while one of its lists has 40.
//!
//! ## Reference
//! Kleppmann, *Designing Data-Intensive Applications*, 2017, chapter 5, "Multi-Leader Replication". Nichols et
//! al., *High-Latency, Low-Bandwidth Windowing in the Jupiter Collaboration System*, 1995, for the
//! transformation through one site.

mod card;
mod edits;
mod dashboard;
mod info;
mod properties;
mod rules;
#[cfg(test)]
mod tests;
mod view;

use std::rc::Rc;

pub use edits::{Edit, Items};
use info::{Flaw, Note, Param};
pub use properties::Monitor;

use crate::stamps::clock_line;
use interleave_blocks::channel::{Channels, Packet};
use interleave_blocks::siblings::{Dot, Siblings};
use interleave_blocks::warnings::unless_faster;
use interleave_model::spec::{Nothing, Shortcut};
use interleave_model::types::{MILLISECOND, NodeId, NodeNames, SECOND, Time};
use interleave_model::view::{Board, Card, MessageView, NodeView, Panel, Value};
use interleave_sim::Exceptions;
use interleave_sim::chunks::Chunks;
use interleave_sim::command::Command;
use interleave_sim::command::FreshCommand;
use interleave_sim::declare::Unhashed;
use interleave_sim::info::{Info, Knob, Params};
use interleave_sim::load::size_with;
use interleave_sim::protocol::{Cx, Dashboard, Protocol, Servers, TimerTag};
use interleave_sim::rules::RuleGroup;
use interleave_sim::truth::Truth;
use interleave_sim::verdict::Verdicts;

/// After this time, an edit without an acknowledgement is resent.
const AGAIN_US: Time = 200 * MILLISECOND;
/// The site that orders the edits.
const ORDERS: NodeId = NodeId(0);
/// The maximum number of items in a list.
const ITEMS_MAX: usize = 40;
/// More unsent edits than this are a backlog.
const BACKLOG: usize = 16;

/// The time and site of a list's last write.
type Stamp = (Time, u32);

/// The parameters.
#[derive(Clone, Debug)]
pub struct MultiLeader {
    sites: u32,
    every: Time,
    order_not_awaited: bool,
}

/// The state of one site. All of it is durable.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct State {
    me: NodeId,
    lists: Lists,
    /// The list whose edits are transformed.
    shared: Shared,
    /// The site that gets the next copy of the lists.
    next_peer: u32,
    channels: Channels<Numbered>,
    journal: Journal,
}

/// The lists that sites exchange as a whole.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Lists {
    /// Last writer wins: the timestamp and the site, then the list.
    latest: (Stamp, Items),
    /// Siblings, which the next edit merges.
    siblings: Siblings<Items>,
    /// The same, merged whenever the list is read.
    merged: Siblings<Items>,
}

/// The list whose edits one site orders.
#[derive(Clone, Debug, Default, Hash)]
#[doc(hidden)]
pub struct Shared {
    items: Items,
    /// How many ordered edits have been applied.
    known: u64,
    /// Own edits that have been applied but not ordered.
    open: Vec<Edit>,
    /// How many of them, from the first on, have been sent to the ordering site.
    sent: u32,
    /// At the site that orders: every edit, with the site that made it.
    ordered: Chunks<(NodeId, Edit)>,
}

/// An edit sent to the ordering site, with the number of ordered edits that its site knows, or from
/// there, with its own number.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Numbered {
    number: u64,
    by: NodeId,
    edit: Edit,
    /// The edits that follow it in a backlog.
    backlog: Vec<Edit>,
}

/// The history, for pictures and properties. No handler reads it, so it is not part of the state's
/// hash.
#[derive(Clone, Debug, Default, Hash)]
#[doc(hidden)]
pub struct Journal {
    /// The edits of users at this site: items that were added (`true`) or removed.
    edits: Unhashed<Chunks<(bool, Rc<str>)>>,
    /// Timestamps of lists that were written here, each with that of the list that it changes.
    written: Unhashed<Chunks<(Stamp, Stamp)>>,
    /// Versions of the merged list from which an item was removed, and the item.
    removed: Unhashed<Chunks<(Dot, Rc<str>)>>,
}

interleave_sim::messages! {
    /// The messages between sites.
    #[derive(Clone, Debug, Hash)]
    #[doc(hidden)]
    pub enum Msg {
        /// The lists of a site, as a whole.
        Lists(Rc<Lists>),
        /// An edit, with its number if it has one.
        Edit(Packet<Numbered>),
        /// All messages up to this number have arrived.
        Receipt(u64) as reply,
    }
}

interleave_sim::timers! {
    enum Timer {
        /// The lists are sent to another site.
        Sync = "sync",
        /// Edits that have not arrived are sent again.
        Again = "again",
    }
}

impl Protocol for MultiLeader {
    const INFO: &'static Info = &info::INFO;
    const RULES: &'static [RuleGroup] = rules::RULES;
    const KNOBS: &'static [Knob] = info::KNOBS;
    const DASHBOARD: Dashboard<Self> = dashboard::DASHBOARD;
    const FRESH_COMMAND: Option<FreshCommand> = Some(FreshCommand::new(
        NodeId(0),
        &["add", "milk"],
        &[Note::EditOrdered.id(), Note::EditRefused.id()],
    ));
    const SENT_ONCE: &'static [&'static str] = &["Edit"];
    const TOPICS: &'static [&'static str] = &[
        "edit",
        "unconfirmed",
        "conflict",
        "clock",
        "latest",
        "stamp",
        "lists",
        "vector",
        "merged",
        "transformed",
    ];
    const EXCEPTIONS: Exceptions = Exceptions::NONE
        .caution(|_, demand| unless_faster(AGAIN_US, demand.network.round_trip(), "edits"));
    type State = State;
    type Msg = Msg;
    type Service = Nothing;
    type Monitor = Monitor;

    fn new(params: &Params) -> MultiLeader {
        MultiLeader {
            sites: params.servers,
            every: Param::EVERY.get(params),
            order_not_awaited: Flaw::OrderNotAwaited.is_on(params),
        }
    }

    fn init(&self, me: NodeId) -> State {
        State {
            me,
            lists: Lists::default(),
            shared: Shared::default(),
            next_peer: me.0 + 1,
            channels: Channels::new(self.sites),
            journal: Journal::default(),
        }
    }

    fn on_start(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        cx.set_timer(Timer::Sync, self.every, self.every);
        state.channels.keep_sending(Timer::Again, AGAIN_US, cx);
    }

    fn on_crash(&self, old: &State, _me: NodeId) -> State {
        State { channels: old.channels.clone().crashed(), ..old.clone() }
    }

    fn on_message(&self, state: &mut State, from: NodeId, msg: Msg, cx: &mut Cx<'_, Self>) {
        match msg {
            Msg::Lists(lists) => state.lists.merge(from, &lists, cx),
            Msg::Edit(packet) => {
                let in_order = !self.order_not_awaited;
                let arrival = state.channels.receive(from, packet, in_order);
                cx.send(from, Msg::Receipt(state.channels.heard(from)));
                for numbered in arrival.bodies {
                    match state.me {
                        ORDERS => self.order(state, numbered, cx),
                        _ => self.on_ordered(state, numbered, cx),
                    }
                }
            }
            Msg::Receipt(heard) => state.channels.acknowledged(from, heard),
        }
        state.channels.keep_sending(Timer::Again, AGAIN_US, cx);
    }

    fn on_timer(&self, state: &mut State, timer: TimerTag, cx: &mut Cx<'_, Self>) {
        match Timer::from(timer) {
            Timer::Sync => {
                let peer = NodeId(state.next_peer % self.sites);
                state.next_peer = state.next_peer % self.sites + 1;
                if peer != state.me && state.lists != Lists::default() && !cx.is_congested(peer) {
                    cx.send(peer, Msg::Lists(Rc::new(state.lists.clone())));
                }
                cx.set_timer(Timer::Sync, self.every, self.every);
            }
            Timer::Again => {
                for (to, packet) in state.channels.again(|to| cx.is_congested(to)) {
                    cx.send(to, Msg::Edit(packet));
                }
                state.channels.keep_sending(Timer::Again, AGAIN_US, cx);
            }
        }
    }

    /// Applies a user's edit to each copy of the list.
    fn on_command(&self, state: &mut State, command: &Command, cx: &mut Cx<'_, Self>) {
        let lists = state.all_lists();
        if command.id != "remove" && lists.iter().any(|items| items.len() >= ITEMS_MAX) {
            return cx.report(Note::EditRefused, || [Value::text("its list is full")]);
        }
        if command.id == "remove" && !lists.iter().any(|items| items.contains(command.word(0))) {
            return cx.report(Note::EditRefused, || [Value::text("it has no such item")]);
        }

        let change = |items: &Items| -> Option<Edit> {
            match command.id {
                "add" => Some(Edit::Insert(items.len(), command.word(0).clone())),
                "insert" => {
                    let place = command.number(0) as usize - 1;
                    Some(Edit::Insert(place.min(items.len()), command.word(1).clone()))
                }
                _ => items.iter().position(|item| item == command.word(0)).map(Edit::Remove),
            }
        };
        state.edit_lists(&change, cx);
        if let Some(edit) = change(&state.shared.items) {
            let item = command.word(usize::from(command.id == "insert"));
            state.journal.edits.push((command.id != "remove", item.clone()));
            self.edit_shared(state, edit, cx);
        }
        state.channels.keep_sending(Timer::Again, AGAIN_US, cx);
    }

    fn kind(msg: &Msg) -> usize {
        msg.kind()
    }

    fn size(msg: &Msg) -> u64 {
        size_with(match msg {
            Msg::Edit(_) => 1,
            Msg::Lists(lists) => {
                let versions = lists.siblings.values.iter().chain(&lists.merged.values);
                lists.latest.1.len() + versions.map(|(_, items)| items.len()).sum::<usize>()
            }
            _ => 0,
        })
    }

    fn view(&self, state: &State, _names: NodeNames) -> NodeView {
        view::node(state)
    }

    fn message_view(&self, msg: &Msg, names: NodeNames) -> MessageView {
        view::message(msg, names)
    }

    fn message_words(&self, msg: &Msg, _names: NodeNames) -> String {
        card::words(msg)
    }

    fn is_background(&self, msg: &Msg) -> bool {
        matches!(msg, Msg::Receipt(_))
    }

    fn card(&self, node: NodeId, servers: &Servers<'_, Self>) -> Card {
        card::card(&servers.states[node.index()])
    }

    fn true_board(&self, board: &mut Board, servers: &Servers<'_, Self>, truth: Truth<'_>) {
        for (card, state) in board.cards.iter_mut().zip(servers.states) {
            card.offer_front("clock", clock_line(truth.clock(state.me)));
        }
    }

    fn shortcuts(&self, state: &State, _me: NodeId, _names: NodeNames) -> Vec<Shortcut> {
        card::shortcuts(state)
    }

    fn picture(&self, servers: &Servers<'_, Self>) -> Vec<Panel> {
        vec![view::lists(servers)]
    }

    fn recovery_time(params: &Params) -> Time {
        2 * SECOND + 4 * Time::from(params.servers) * Param::EVERY.get(params)
    }

    fn unrecovered(&self, servers: &Servers<'_, Self>) -> Option<String> {
        let lists = servers.difference("lists", |state| state.lists.clone());
        lists.or_else(|| servers.difference("shared lists", |state| state.shared.items.clone()))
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
        &["site"]
    }
}

/// The union of several lists, in the order in which items are found.
fn union(siblings: &Siblings<Items>) -> Items {
    let mut all = Items::new();
    for (_, items) in &siblings.values {
        for item in items {
            if !all.contains(item) {
                all.push(item.clone());
            }
        }
    }
    all
}

impl State {
    /// The list under each strategy, as the next edit finds it.
    fn all_lists(&self) -> [Items; 4] {
        let Lists { latest, siblings, merged } = &self.lists;
        [latest.1.clone(), union(siblings), union(merged), self.shared.items.clone()]
    }

    /// Edits the three lists that sites exchange as a whole.
    fn edit_lists(
        &mut self,
        change: &dyn Fn(&Items) -> Option<Edit>,
        cx: &mut Cx<'_, MultiLeader>,
    ) {
        let me = self.me;
        let Lists { latest, siblings, merged } = &mut self.lists;
        if let Some(edit) = change(&latest.1) {
            // A site never uses a timestamp twice for its own edits, even if its clock goes back.
            let least = if latest.0.1 == me.0 { latest.0.0 + 1 } else { 0 };
            let stamp = (cx.clock().max(least), me.0);
            self.journal.written.push((stamp, latest.0));
            if stamp > latest.0 {
                latest.0 = stamp;
                edit.apply(&mut latest.1);
            } else {
                cx.report(Note::OwnEditDropped, || [edit.text().into()]);
            }
        }
        for (place, copy) in [siblings, merged].into_iter().enumerate() {
            let mut items = union(copy);
            let Some(edit) = change(&items) else { continue };
            let dot = (me, copy.seen.next(me));
            if let (1, Edit::Remove(at)) = (place, &edit) {
                self.journal.removed.push((dot, items[*at].clone()));
            }
            edit.apply(&mut items);
            let past = copy.seen.clone();
            copy.write(dot, items, &past);
        }
    }
}

impl Lists {
    /// Merges the lists of another site.
    fn merge(&mut self, from: NodeId, other: &Lists, cx: &mut Cx<'_, MultiLeader>) {
        if other.latest.0 > self.latest.0 {
            cx.report(Note::ListReplaced, || [from.into()]);
            self.latest = other.latest.clone();
        }
        let before = self.siblings.values.len();
        self.siblings.merge(&other.siblings);
        let after = self.siblings.values.len();
        if after > before.max(1) {
            cx.report(Note::SiblingsFound, || [from.into(), (after as u64).into()]);
        }
        self.merged.merge(&other.merged);
    }
}

impl MultiLeader {
    /// Applies an edit to the shared list at once, and sends it to the ordering site.
    fn edit_shared(&self, state: &mut State, edit: Edit, cx: &mut Cx<'_, Self>) {
        if state.me == ORDERS {
            let number = state.shared.known;
            return self.order(
                state,
                Numbered { number, by: ORDERS, edit, backlog: Vec::new() },
                cx,
            );
        }
        let Shared { items, open, sent, .. } = &mut state.shared;
        edit.apply(items);
        let removes = matches!(edit, Edit::Remove(_));
        open.push(edit);
        if removes && open.len() - *sent as usize > BACKLOG {
            let unsent = open.split_off(*sent as usize);
            open.extend(edits::shorten(&unsent, items.len()));
        }
        self.propose(state, cx);
    }

    /// Sends the next edit, or a whole backlog, to the ordering site, unless earlier edits are on
    /// their way. The others are transformed meanwhile.
    fn propose(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        let shared = &mut state.shared;
        let Some((edit, rest)) = shared.open.split_first().filter(|_| shared.sent == 0) else {
            return;
        };
        let backlog = if shared.open.len() > BACKLOG { rest.to_vec() } else { Vec::new() };
        shared.sent = 1 + backlog.len() as u32;
        let numbered = Numbered { number: shared.known, by: state.me, edit: edit.clone(), backlog };
        cx.send(ORDERS, Msg::Edit(state.channels.send(ORDERS, numbered)));
    }

    /// Transforms edits to account for those that their site had not seen, and gives them the next
    /// numbers.
    fn order(&self, state: &mut State, numbered: Numbered, cx: &mut Cx<'_, Self>) {
        let Numbered { number, by, edit, backlog } = numbered;
        let mut proposed: Vec<Edit> = [edit].into_iter().chain(backlog).collect();
        let shared = &mut state.shared;
        for (_, before) in shared.ordered.range(number, shared.known) {
            edits::transform(before.clone(), &mut proposed);
        }

        for edit in proposed {
            edit.apply(&mut shared.items);
            shared.ordered.push((by, edit.clone()));
            shared.known += 1;
            let number = shared.known;
            cx.report(Note::EditOrdered, || [by.into(), edit.text().into(), number.into()]);
            for to in cx.others() {
                let numbered = Numbered { number, by, edit: edit.clone(), backlog: Vec::new() };
                cx.send(to, Msg::Edit(state.channels.send(to, numbered)));
            }
        }
    }

    /// Handles an ordered edit. An own edit has already been applied. Another one and the open
    /// edits of this site are transformed against each other.
    fn on_ordered(&self, state: &mut State, numbered: Numbered, cx: &mut Cx<'_, Self>) {
        let Numbered { by, edit, .. } = numbered;
        let shared = &mut state.shared;
        shared.known += 1;
        if by == state.me {
            if shared.sent > 0 {
                shared.sent -= 1;
                shared.open.remove(0);
            }
            return self.propose(state, cx);
        }
        let edit = edits::transform(edit, &mut shared.open);
        edit.apply(&mut shared.items);
        cx.report(Note::EditAdjusted, || [by.into(), edit.text().into()]);
    }
}
