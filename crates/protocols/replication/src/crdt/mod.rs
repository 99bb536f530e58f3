//! # Conflict-free replicated data types
//!
//! ## Problem
//! Several users edit the same document, each on their own device and often offline. No edit may
//! have to wait, and finally all devices must show the same document.
//!
//! ## Idea
//! The data types are built so that concurrent changes never conflict. The document has one of each kind:
//!
//! - *likes*, a PN-counter: every replica counts its own changes, and the sum is shown. Counting only upwards
//!   makes it a grow-only counter.
//! - *title*, a last-writer-wins register, and *titles*, the same as a multi-value register.
//! - *tags*, an observed-remove set: removing a tag removes the additions that the replica has seen. A
//!   concurrent addition stays.
//! - *text*, a replicated growable array: a letter names the one behind which it was typed. Readers
//!   type it at the cards; a space is the letter `␣`.
//!
//! Replicas periodically send their whole state to each other and merge it (`sync=state`). Then
//! messages may be lost, duplicated or reordered. Or they send single updates (`sync=operations`)
//! over channels that deliver each of them once, in causal order.
//!
//! ## Messages
//! `Copy` carries a whole state; `Update` one change, and `Receipt` belongs to the channels.
//!
//! ## Guarantees
//! Strong eventual consistency: replicas that have received the same updates are equal (`converged`), and they
//! contain what the updates say (`as_specified`).
//!
//! ## How to break it
//! `merged_twice` adds counters instead of taking their maximum, so that a duplicate copy counts
//! twice. `removed_unseen` removes a tag by its name, even if another replica has just added it.
//!
//! ## What is left out
//! Erased letters stay as tombstones for ever, and a replica refuses new letters once its text has
//! 400 with them. Real products send only the changes since the last
//! exchange (delta states), and group letters into runs.
//!
//! ## Reference
//! Shapiro, Preguiça, Baquero and Zawirski, *A comprehensive study of Convergent and Commutative Replicated
//! Data Types*, INRIA 2011. Roh et al., *Replicated abstract data types*, 2011, for the text.

mod card;
mod info;
mod properties;
mod rules;
#[cfg(test)]
mod tests;
mod types;
mod view;

use std::rc::Rc;

use info::{Flaw, Note, Param};
pub use properties::Monitor;
pub use types::{Document, Letter, Stamp, Update};

use interleave_blocks::channel::{Channels, Packet};
use interleave_blocks::holdback::HoldBack;
use interleave_blocks::siblings::Seen;
use interleave_blocks::warnings::unless_faster;
use interleave_model::spec::{Nothing, Shortcut};
use interleave_model::types::{MILLISECOND, NodeId, NodeNames, SECOND, Time};
use interleave_model::view::{Card, MessageView, NodeView, Panel, Remark, Value};
use interleave_sim::Exceptions;
use interleave_sim::Need;
use interleave_sim::chunks::Chunks;
use interleave_sim::command::FreshCommand;
use interleave_sim::command::{Command, TextField};
use interleave_sim::declare::Unhashed;
use interleave_sim::info::{Info, Knob, Params};
use interleave_sim::load::size_with;
use interleave_sim::protocol::{Cx, Protocol, Servers, TimerTag};
use interleave_sim::rules::RuleGroup;
use interleave_sim::verdict::Verdicts;

/// After this time, an update without an acknowledgement is resent.
const AGAIN_US: Time = 200 * MILLISECOND;

/// The parameters.
#[derive(Clone, Debug)]
pub struct Crdt {
    replicas: u32,
    operations: bool,
    every: Time,
    merged_twice: bool,
    removed_unseen: bool,
}

/// The state of one replica.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct State {
    me: NodeId,
    /// Shared with the copies that are on their way.
    document: Rc<Document>,
    /// The replica that gets the next copy.
    next_peer: u32,
    /// Updates that have arrived before others on which they depend.
    waiting: HoldBack<Change>,
    channels: Channels<Change>,
    journal: Journal,
}

/// An update, and how many updates of each replica came before it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Change {
    after: Rc<[u64]>,
    update: Update,
    /// The letter that the update erases or types after, for display.
    neighbour: Unhashed<Option<Rc<str>>>,
}

/// The updates that a replica has made, for the properties. No handler reads them, so they are not
/// part of the state's hash.
#[derive(Clone, Debug, Default, Hash)]
#[doc(hidden)]
pub struct Journal(Unhashed<Chunks<Update>>);

interleave_sim::messages! {
    /// The messages between replicas.
    #[derive(Clone, Debug, Hash)]
    #[doc(hidden)]
    pub enum Msg {
        /// A copy of the whole document.
        Copy(Rc<Document>),
        /// One change to the document.
        Update(Packet<Change>),
        /// All messages up to this number have arrived.
        Receipt(u64) as reply,
    }
}

interleave_sim::timers! {
    enum Timer {
        /// The document is sent to another replica.
        Sync = "sync",
        /// Updates that have not arrived are sent again.
        Again = "again",
    }
}

impl Protocol for Crdt {
    const INFO: &'static Info = &info::INFO;
    const RULES: &'static [RuleGroup] = rules::RULES;
    const KNOBS: &'static [Knob] = info::KNOBS;
    const FRESH_COMMAND: Option<FreshCommand> =
        Some(FreshCommand::new(NodeId(0), &["like"], &[Note::Edited.id()]));
    const SENT_ONCE: &'static [&'static str] = &["Update"];
    const NEEDS: &'static [Need] = &[
        Need::one_of(Flaw::MergedTwice.id(), Param::SYNC_OPERATIONS.name, &["state"]),
        Need::one_of(Flaw::RemovedUnseen.id(), Param::SYNC_OPERATIONS.name, &["operations"]),
        Need::one_of(Param::EVERY.name, Param::SYNC_OPERATIONS.name, &["state"]),
    ];
    const TOPICS: &'static [&'static str] =
        &["text", "total", "tags", "title", "kept", "waiting", "counts", "additions"];
    const EXCEPTIONS: Exceptions = Exceptions::NONE
        .caution(|_, demand| unless_faster(AGAIN_US, demand.network.round_trip(), "updates"));
    type State = State;
    type Msg = Msg;
    type Service = Nothing;
    type Monitor = Monitor;

    fn new(params: &Params) -> Crdt {
        Crdt {
            replicas: params.servers,
            operations: Param::SYNC_OPERATIONS.get(params),
            every: Param::EVERY.get(params),
            merged_twice: Flaw::MergedTwice.is_on(params),
            removed_unseen: Flaw::RemovedUnseen.is_on(params),
        }
    }

    fn init(&self, me: NodeId) -> State {
        State {
            me,
            document: Rc::new(Document::new(self.replicas)),
            next_peer: me.0 + 1,
            waiting: HoldBack::new(self.replicas),
            channels: Channels::new(self.replicas),
            journal: Journal::default(),
        }
    }

    fn on_start(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        match self.operations {
            false => cx.set_timer(Timer::Sync, self.every, self.every),
            true => state.channels.keep_sending(Timer::Again, AGAIN_US, cx),
        }
    }

    /// The document survives a crash.
    fn on_crash(&self, old: &State, _me: NodeId) -> State {
        State { channels: old.channels.clone().crashed(), ..old.clone() }
    }

    fn on_message(&self, state: &mut State, from: NodeId, msg: Msg, cx: &mut Cx<'_, Self>) {
        match msg {
            Msg::Copy(document) => self.on_copy(state, from, &document, cx),
            Msg::Update(packet) => self.on_update(state, from, packet, cx),
            Msg::Receipt(heard) => state.channels.acknowledged(from, heard),
        }
        state.channels.keep_sending(Timer::Again, AGAIN_US, cx);
    }

    fn on_timer(&self, state: &mut State, timer: TimerTag, cx: &mut Cx<'_, Self>) {
        match Timer::from(timer) {
            Timer::Sync => self.send_copy(state, cx),
            Timer::Again => self.send_again(state, cx),
        }
    }

    fn on_command(&self, state: &mut State, command: &Command, cx: &mut Cx<'_, Self>) {
        let update = match state.edit(command) {
            Ok(update) => update,
            Err(why) => return cx.report(Note::EditRefused, || [Value::text(why)]),
        };
        let after = state.document.updates.as_slice().into();
        state.journal.0.push(update.clone());
        Rc::make_mut(&mut state.document).apply(state.me, &update, self.removed_unseen);
        cx.report(Note::Edited, || [view::says(&update).into()]);
        if self.operations {
            let neighbour = Unhashed(state.document.neighbour(&update));
            let change = Change { after, update, neighbour };
            for to in cx.others() {
                cx.send(to, Msg::Update(state.channels.send(to, change.clone())));
            }
            state.channels.keep_sending(Timer::Again, AGAIN_US, cx);
        }
    }

    fn kind(msg: &Msg) -> usize {
        msg.kind()
    }

    fn size(msg: &Msg) -> u64 {
        size_with(match msg {
            Msg::Update(_) => 1,
            Msg::Copy(it) => {
                it.likes.len() + it.titles.values.len() + it.tags.values.len() + it.text.len()
            }
            _ => 0,
        })
    }

    fn view(&self, state: &State, _names: NodeNames) -> NodeView {
        view::node(state)
    }

    fn message_view(&self, msg: &Msg, _names: NodeNames) -> MessageView {
        view::message(msg)
    }

    fn message_words(&self, msg: &Msg, _names: NodeNames) -> String {
        card::words(msg)
    }

    fn is_background(&self, msg: &Msg) -> bool {
        matches!(msg, Msg::Receipt(_))
    }

    fn card(&self, node: NodeId, servers: &Servers<'_, Self>) -> Card {
        card::card(node, servers)
    }

    fn remark(&self, servers: &Servers<'_, Self>) -> Option<Remark> {
        card::remark(servers)
    }

    fn shortcuts(&self, state: &State, _me: NodeId, _names: NodeNames) -> Vec<Shortcut> {
        card::shortcuts(state)
    }

    fn text_field(&self, state: &State) -> Option<TextField> {
        let document = &state.document;
        let letters = document.letters().map(|letter| letter.letter.clone()).collect();
        let room = types::LETTERS_MAX.saturating_sub(document.text.len());
        Some(TextField::new(letters, room, "type", "erase"))
    }

    fn picture(&self, servers: &Servers<'_, Self>) -> Vec<Panel> {
        view::picture(servers)
    }

    fn recovery_time(params: &Params) -> Time {
        let copies = 4 * Time::from(params.servers) * Param::EVERY.get(params);
        match Param::SYNC_OPERATIONS.get(params) {
            true => SECOND + copies.max(8 * AGAIN_US),
            false => SECOND + copies,
        }
    }

    fn unrecovered(&self, servers: &Servers<'_, Self>) -> Option<String> {
        let updates = servers.difference("updates", |state| state.document.updates.clone());
        updates.or_else(|| servers.difference("documents", |state| state.document.clone()))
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
}

impl Crdt {
    /// Sends a copy to the next replica in turn, once there is something to tell and the last copy
    /// has left.
    fn send_copy(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        let peer = NodeId(state.next_peer % self.replicas);
        state.next_peer = state.next_peer % self.replicas + 1;
        let has_news = state.document.updates.iter().any(|count| *count > 0);
        if peer != state.me && has_news && !cx.is_congested(peer) {
            cx.send(peer, Msg::Copy(state.document.clone()));
        }
        cx.set_timer(Timer::Sync, self.every, self.every);
    }

    /// Sends the updates again that have no receipt.
    fn send_again(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        for (to, packet) in state.channels.again(|to| cx.is_congested(to)) {
            cx.send(to, Msg::Update(packet));
        }
        state.channels.keep_sending(Timer::Again, AGAIN_US, cx);
    }

    /// Merges a received copy.
    fn on_copy(&self, state: &mut State, from: NodeId, document: &Document, cx: &mut Cx<'_, Self>) {
        let mut counts = document.updates.iter().zip(&state.document.updates);
        let has_news = counts.any(|(theirs, own)| theirs > own);
        // Merging an old copy has no effect, unless a flaw has broken the data types.
        if has_news || self.merged_twice || self.removed_unseen {
            Rc::make_mut(&mut state.document).merge(document, self.merged_twice);
        }
        if has_news {
            cx.report(Note::Merged, || [from.into()]);
        }
    }

    /// Handles an update. It waits until all updates that its replica had seen have arrived.
    fn on_update(
        &self,
        state: &mut State,
        from: NodeId,
        packet: Packet<Change>,
        cx: &mut Cx<'_, Self>,
    ) {
        let arrival = state.channels.receive(from, packet, true);
        cx.send(from, Msg::Receipt(state.channels.heard(from)));
        for change in arrival.bodies {
            state.waiting.hold(from, change.after[from.index()], change);
        }
        let follows = |change: &Change, updates: &[u64]| {
            change.after.iter().zip(updates).all(|(before, known)| before <= known)
        };
        while let Some((from, change)) =
            state.waiting.release(|_, change| follows(change, &state.document.updates))
        {
            Rc::make_mut(&mut state.document).apply(from, &change.update, self.removed_unseen);
            cx.report(Note::UpdateApplied, || [from.into(), view::says(&change.update).into()]);
        }
        if !state.waiting.is_empty() {
            cx.report(Note::UpdateWaits, || [(state.waiting.len() as u64).into()]);
        }
    }
}

impl State {
    /// Converts a command to an update; the error says why it has no effect.
    fn edit(&self, command: &Command) -> Result<Update, &'static str> {
        let document = &self.document;
        let letter = |place: u64| document.letters().nth((place as usize).checked_sub(1)?);
        Ok(match command.id {
            "like" => Update::Like(true),
            "unlike" => Update::Like(false),
            "title" => {
                let titles = &document.titles;
                let dot = (self.me, titles.seen.next(self.me));
                let stamp = document.stamp(self.me);
                Update::Title(stamp, dot, titles.seen.clone(), command.word(0).clone())
            }
            "tag" => {
                let dot = (self.me, document.tags.seen.next(self.me));
                Update::Tag(dot, command.word(0).clone())
            }
            "untag" => {
                let tag = command.word(0);
                let additions = document.additions(tag);
                if additions == Seen::default() {
                    return Err("it has no such tag");
                }
                Update::Untag(additions, tag.clone())
            }
            "type" if document.has_room() => {
                let last = document.letters().count() as u64;
                let after = letter(command.number(0).min(last)).map(|letter| letter.id);
                let id = document.stamp(self.me);
                Update::Type(Letter { id, after, letter: command.word(1).clone(), erased: false })
            }
            "type" => return Err("its text is full"),
            _ => Update::Erase(letter(command.number(0)).ok_or("its text is shorter")?.id),
        })
    }
}
