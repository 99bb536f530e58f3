//! # Consistent hashing: a store that keeps serving clients while its ring changes
//!
//! ## Problem
//! Keys are spread over servers that join, leave and crash. Each change has to move some of the
//! keys, but as few as possible. Meanwhile clients read and write, and no acknowledged write may be
//! lost.
//!
//! ## Idea
//! Servers and keys are hashed onto a circle, and a key is on the next `copies` servers clockwise
//! (Karger et al.; Dynamo, sections 4.2 and 4.3). The place of a key follows from its name and the
//! *membership* alone, so any server can tell a client where to go. A scenario can give the
//! positions of tokens and keys. With `racks=on`, copies skip regions that have one (section 4.6).
//!
//! `n1` manages the membership, as FAWN's management node does: it numbers each membership and
//! sends it to all servers. Servers cooperate only under the same number:
//! - The first owner of a key, its *primary*, performs the clients' requests, and answers **when
//!   every holder has stored the result**, also for reads. A holder with a later membership stores
//!   nothing, so the primary does not answer. One server that has moved on stops all that have not.
//! - A change has two steps. First the old servers remain the owners, while the primaries hand over
//!   keys in chunks; **writes go to both old and new servers**. When all servers have reported that
//!   nothing is left to hand over, the new servers become the owners. Only then do the old ones
//!   drop keys that are no longer theirs.
//!
//! A server that has lost its disk serves nothing, and reports the id of its new one. The next
//! membership gives up its copies but keeps its places on the ring, so the other owners refill it
//! as they fill a server that joins (Dynamo, section 4.7). It adopts no membership that was made for
//! its old disk.
//!
//! This is Vertical Paxos (Lamport, Malkhi, Zhou 2009) that writes to all replicas and copies from
//! one.
//!
//! ## Messages
//! `Report` to the manager, `Membership` to all servers; `Replicate` and `Stored` for each request;
//! `Transfer` and `Transferred` for keys that move.
//!
//! ## Guarantees
//! The clients' histories are linearizable despite crashes, partitions and late messages, with any
//! number of `copies`: each owner that was not given up has every acknowledged write
//! (`acknowledged_writes_kept`). So a change may be interrupted at any time:
//! - the *sender* crashes: another owner has the same keys and hands them over under the next
//!   membership;
//! - the *receiver* crashes: the old servers are still the owners, and the change continues without
//!   it;
//! - a *third* server crashes: if it was an owner, it is given up, and its keys get a new copy.
//!
//! Not every key is available at all times. While one of its holders does not answer and is not yet
//! given up, requests for the key wait. The manager gives up at most `copies` − 1 owners between
//! two quiet memberships. If more owners are down, their keys wait until one of them is back with
//! its stable storage. While the manager is down, the membership does not change. With
//! `racks=on`, it also gives up whole racks, as long as each key has a copy in another.
//!
//! A lost disk costs no write while each of its keys has another owner that was not given up.
//! Otherwise the store goes on without those keys, and the properties report the loss.
//!
//! A write that was not acknowledged may remain on some of the holders. The next request for its
//! key, even a read, makes them equal again (Dynamo's read repair).
//!
//! ## How to break it
//! `drop_early`: servers drop keys that they will not own before the new owners have them.
//! `copies_on_one_server`: copies go to the next places on the ring, even if one server has them
//! all.
//! `tokens_collide`: places on the ring coincide, and each server takes them for its own.
//! `any_membership`: servers adopt an old membership that arrives late.
//!
//! ## What is left out
//! The manager is one server; in practice it is replicated with Raft or Paxos, so here its
//! membership outlasts its disk. A new disk is empty, so all its keys are sent, and no Merkle trees
//! are compared. Reads ask all holders; with leases, the primary could answer alone. Dynamo's
//! sloppy quorums and hinted handoff, which give up linearizability for availability, are another
//! protocol. Deleted keys leave a tombstone for ever. After an interruption, a change hands over
//! all keys again.
//!
//! ## Reference
//! D. Karger et al., *Consistent Hashing and Random Trees* (STOC 1997), section 4. G. DeCandia et
//! al., *Dynamo* (SOSP 2007), sections 4.2 to 4.8. D. Andersen et al., *FAWN: A Fast Array of
//! Wimpy Nodes* (Communications of the ACM 54(7), 2011). L. Lamport, D. Malkhi, L.
//! Zhou, *Vertical Paxos and Primary-Backup Replication* (PODC 2009).

mod card;
mod disks;
mod first_keys;
mod handover;
mod dashboard;
mod info;
mod keys;
mod manager;
mod membership;
mod messages;
mod properties;
mod questions;
mod rules;
mod serving;
mod state;
mod table;
mod tables;
mod view;

#[cfg(test)]
mod tests;

use std::cell::OnceCell;
use std::rc::Rc;

use disks::{Disk, Disks};
use first_keys::FirstKeys;
use info::{Flaw, Note, Param};
use keys::{Entry, Keys, Version};
use membership::{Layout, Membership, members};
use properties::Past;
use state::{Intent, Msg, Peer, State};
use table::Table;
use tables::Tables;

use crate::hash_ring::{self, HashRing, Racks};
use interleave_blocks::placement::ring::{Ring, Token};
use interleave_blocks::placement::{Placement, Scheme, Server};
use interleave_blocks::warnings::{ROUND_TRIP, unless_longer};
use interleave_model::spec::{KeyValue, KeyValueOp, Shortcut};
use interleave_model::types::{NodeId, NodeNames, Span, Time};
use interleave_model::view::{Card, MessageView, NodeView, Panel};
use interleave_sim::Demand;
use interleave_sim::Exceptions;
use interleave_sim::Need;
use interleave_sim::action::Action;
use interleave_sim::command::Command;
use interleave_sim::info::{Info, Knob, ParamValue, Params};
use interleave_sim::load::size_with;
use interleave_sim::protocol::{Cx, Dashboard, Protocol, Question, Request, Servers, TimerTag};
use interleave_sim::recovery::PROMPT;
use interleave_sim::rules::RuleGroup;
use interleave_sim::session::Setup;
use interleave_sim::verdict::Verdicts;

#[doc(hidden)]
pub use crate::hash_ring::{POSITIONS_MAX, SIZE_MAX};

/// The server that decides on the membership.
const MANAGER: NodeId = NodeId(0);

interleave_sim::timers! {
    enum Timer {
        /// The next report is due, and messages without an answer are repeated.
        Report = "report",
    }
}

/// The time for recovery allows for at least this many keys, because clients create their own.
const CLIENT_KEYS: u64 = 40;

/// The placements under which positions can have numbers.
const NUMBERED: &[&str] = &["ring", "modulo"];

/// The parameters.
#[derive(Clone, Debug)]
pub struct ConsistentHashing {
    servers: u32,
    scheme: Scheme,
    copies: u32,
    ring: HashRing,
    spares: u32,
    chunk: u64,
    report_us: Time,
    missed: u64,
    drop_early: bool,
    copies_on_one_server: bool,
    tokens_collide: bool,
    any_membership: bool,
    tables: Tables,
    /// The number of keys that exist from the start.
    keys: u64,
    /// These keys. They and `start` are computed on first use, because the parser creates protocols
    /// only to ask for names.
    first_keys: OnceCell<Rc<FirstKeys>>,
    start: OnceCell<Rc<Start>>,
}

/// The initial placement.
#[derive(Debug)]
struct Start {
    /// The manager's layout.
    layout: Layout,
    /// For each server, the places of the first keys that it holds.
    held: Vec<Vec<usize>>,
}

impl ConsistentHashing {
    /// The initial membership: all servers but the spares, at least one.
    fn first_membership(&self) -> Membership {
        let members = self.servers.saturating_sub(self.spares).max(1);
        let servers: Rc<[Server]> = (0..members).map(|id| Server { id, weight: 1 }).collect();
        let disks = Disks::default();
        Membership { number: 1, owners: servers.clone(), gone: [].into(), next: servers, disks }
    }

    fn first_keys(&self) -> &Rc<FirstKeys> {
        self.first_keys.get_or_init(|| Rc::new(FirstKeys::new(self.ring.first_keys(self.keys))))
    }

    fn start(&self) -> &Start {
        self.start.get_or_init(|| {
            let layout = self.layout(MANAGER, self.first_membership());
            let mut held = vec![Vec::new(); self.servers as usize];
            for (place, key) in self.first_keys().all().iter().enumerate() {
                members(layout.holder_set(key.hash)).for_each(|it| held[it.index()].push(place));
            }
            Rc::new(Start { layout, held })
        })
    }

    /// True with a flaw in the placement. Then the properties check the tables of every server.
    fn misplaces_copies(&self) -> bool {
        self.tokens_collide || self.copies_on_one_server
    }

    /// True if servers derive different tables from the same membership.
    fn has_own_tables(&self) -> bool {
        self.tokens_collide
    }

    /// The tables that a server derives from a membership.
    fn layout(&self, me: NodeId, membership: Membership) -> Layout {
        Layout::new(membership, |servers| match self.has_own_tables() {
            true => Rc::new(self.table(colliding(me, &self.ring.of(servers)))),
            false => self.tables.of(servers, || self.table(self.ring.place(self.scheme, servers))),
        })
    }

    fn table(&self, placement: Rc<dyn Placement>) -> Table {
        Table::new(placement, self.copies, self.copies_on_one_server, self.first_keys().clone())
    }
}

/// The flaw `tokens_collide`: a ring of 256 places. If tokens share a place, each server sees its
/// own.
fn colliding(me: NodeId, ring: &Ring) -> Rc<dyn Placement> {
    let all = ring.tokens().iter().map(|token| Token { at: token.at & 0xff00_0000, ..*token });
    let mut all: Vec<Token> = all.collect();
    let mut is_mine = [false; 256];
    for token in all.iter().filter(|token| token.server == me.0) {
        is_mine[token.at as usize >> 24] = true;
    }
    all.retain(|token| token.server == me.0 || !is_mine[token.at as usize >> 24]);
    Rc::new(Ring::new(all))
}

impl Protocol for ConsistentHashing {
    const INFO: &'static Info = &info::INFO;
    const RULES: &'static [RuleGroup] = rules::RULES;
    const KNOBS: &'static [Knob] = info::KNOBS;
    const DASHBOARD: Dashboard<Self> = dashboard::DASHBOARD;
    const QUESTIONS: &'static [Question<Self>] = &hash_ring::questions();
    const TOPICS: &'static [&'static str] = card::TOPICS;
    const TAKES_USERS: bool = true;
    const COUNTS_LOST_DISKS: bool = true;
    const ALARMS: &'static [&'static str] = &[info::Note::GivenUp.id()];
    const SENT_ONCE: &'static [&'static str] = &["Replicate", "Transfer"];
    const NEEDS: &'static [Need] = &[
        Need::above_one(Flaw::CopiesOnOneServer.id(), Param::COPIES.name),
        Need::one_of(Flaw::TokensCollide.id(), Param::PLACEMENT.name, &["ring"]),
        Need::one_of(Param::TOKENS.name, Param::PLACEMENT.name, &["ring", "bounded"]),
        Need::one_of(Param::SIZE.name, Param::PLACEMENT.name, NUMBERED),
        Need::above_one(Param::RACKS.name, Param::COPIES.name),
    ];
    const EXCEPTIONS: Exceptions = Exceptions::NONE.caution(caution).overload(
        Note::GivenUp.id(),
        "A server was given up, and moving its keys adds to the load",
        |params| {
            (Param::MISSED.name, ParamValue::Count((10 * Param::MISSED.get(params)).min(1_000)))
        },
    );
    type State = State;
    type Msg = Msg;
    type Service = KeyValue;
    type Monitor = Past;

    fn new(params: &Params) -> ConsistentHashing {
        ConsistentHashing {
            servers: params.servers,
            scheme: Param::PLACEMENT.get(params),
            copies: Param::COPIES.get(params) as u32,
            ring: HashRing::new(
                ring_size(params),
                params.servers,
                Param::TOKENS.get(params) as u32,
            ),
            spares: Param::SPARES.get(params) as u32,
            chunk: Param::CHUNK.get(params),
            report_us: Param::REPORT.get(params),
            missed: Param::MISSED.get(params),
            drop_early: Flaw::DropEarly.is_on(params),
            copies_on_one_server: Flaw::CopiesOnOneServer.is_on(params)
                && Param::COPIES.get(params) > 1,
            tokens_collide: Flaw::TokensCollide.is_on(params)
                && Param::PLACEMENT.get(params) == Scheme::Ring,
            any_membership: Flaw::AnyMembership.is_on(params),
            tables: Tables::default(),
            keys: Param::KEYS.get(params),
            first_keys: OnceCell::new(),
            start: OnceCell::new(),
        }
    }

    fn of_setup(setup: &Setup) -> ConsistentHashing {
        let mut hashing = ConsistentHashing::new(&setup.params);
        hashing.ring.read(setup);
        if Param::RACKS.get(&setup.params) {
            hashing.ring.racks = Racks::of(setup);
        }
        hashing
    }

    fn given(&self, state: &mut State, words: &[&str]) -> Result<(), String> {
        self.ring.check(state.me, words)?;
        if !NUMBERED.contains(&self.scheme.word()) {
            return Err("given positions need `placement=ring` or `placement=modulo`".to_string());
        }
        Ok(())
    }

    fn init(&self, me: NodeId) -> State {
        let layout = match self.has_own_tables() {
            true => self.layout(me, self.first_membership()),
            false => self.start().layout.clone(),
        };
        let all = self.first_keys().all();
        let held = self.start().held[me.index()].iter().map(|place| &all[*place]);
        let keys = Keys::with_entry(held, &Entry { version: Version::FIRST, ..Entry::default() });
        let intent = Intent { member: layout.membership.has(me.0), weight: 1 };
        let (disk, pending, budget, round_trips, outboxes, peers, journal) = Default::default();
        State {
            me,
            disk,
            layout,
            keys,
            intent,
            pending,
            budget,
            round_trips,
            outboxes,
            peers,
            journal,
        }
    }

    fn on_start(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        if state.me == MANAGER {
            state.peers = vec![Peer::default(); self.servers as usize];
        }
        match state.has_new_disk() {
            true => self.report(state, cx),
            false => self.hand_over(state, cx),
        }
        // A random first delay, so that servers do not all report at the same time.
        cx.set_timer(Timer::Report, 0, self.report_us);
    }

    /// The membership, the keys and the server's intent are on stable storage.
    fn on_crash(&self, old: &State, me: NodeId) -> State {
        let (layout, keys, intent) = (old.layout.clone(), old.keys.clone(), old.intent);
        let (pending, budget, round_trips, outboxes, peers) = Default::default();
        let (disk, journal) = (old.disk, old.journal.clone());
        State {
            me,
            disk,
            layout,
            keys,
            intent,
            pending,
            budget,
            round_trips,
            outboxes,
            peers,
            journal,
        }
    }

    /// The operator gives a new disk the server's intent, and the first servers as membership 0.
    fn on_wipe(&self, old: &State, me: NodeId) -> State {
        let mut state = self.on_crash(old, me);
        state.disk = Disk(old.disk.0 + 1);
        state.keys.retain(|_| false);
        if me != MANAGER {
            let first = self.first_membership();
            let gone = first.has(me.0).then_some(me.0).into_iter().collect();
            state.layout = self.layout(me, Membership { number: 0, gone, ..first });
        }
        state
    }

    fn on_message(&self, state: &mut State, from: NodeId, msg: Msg, cx: &mut Cx<'_, Self>) {
        // Servers cooperate only under the same membership. The one that is behind gets the latest.
        if let Some(number) = msg.number().filter(|&number| number != state.number()) {
            let news = match number < state.number() {
                true => Msg::Membership(state.layout.membership.clone()),
                false => Msg::Report(state.report()),
            };
            return cx.send(from, news);
        }
        match msg {
            Msg::Report(report) => self.on_report(state, from, report, cx),
            Msg::Membership(membership) => self.on_membership(state, membership, cx),
            Msg::Replicate { key, entry, .. } => self.on_replicate(state, from, (key, entry), cx),
            Msg::Stored { key, version, .. } => self.on_stored(state, from, (key, version), cx),
            Msg::Transfer { first, entries, .. } => {
                self.on_transfer(state, from, (first, entries), cx);
            }
            Msg::Transferred { arrived, .. } => self.on_transferred(state, from, arrived, cx),
        }
    }

    fn on_timer(&self, state: &mut State, timer: TimerTag, cx: &mut Cx<'_, Self>) {
        let Timer::Report = Timer::from(timer);
        cx.set_timer(Timer::Report, self.report_us, self.report_us);
        self.count_missed(state);
        self.replicate_again(state, cx);
        self.transfer_again(state, cx);
        self.report(state, cx);
    }

    /// A command says what the server wants from now on. The manager learns it from the reports.
    fn on_command(&self, state: &mut State, command: &Command, cx: &mut Cx<'_, Self>) {
        let before = state.intent;
        match command.id {
            "join" => state.intent.member = true,
            "leave" => state.intent.member = false,
            _ => state.intent.weight = command.number(0) as u32,
        }
        if state.intent == before {
            return cx.report(info::Note::AsBefore, || []);
        }
        self.report(state, cx);
    }

    fn on_request(&self, state: &mut State, request: Request<KeyValueOp>, cx: &mut Cx<'_, Self>) {
        self.on_op(state, request, cx);
    }

    fn kind(msg: &Msg) -> usize {
        msg.kind()
    }

    fn size(msg: &Msg) -> u64 {
        size_with(match msg {
            Msg::Replicate { .. } => 1,
            Msg::Transfer { entries, .. } => entries.len(),
            Msg::Membership(membership) => membership.owners.len() + membership.next.len(),
            _ => 0,
        })
    }

    fn view(&self, state: &State, names: NodeNames) -> NodeView {
        view::node(state, names)
    }

    fn message_view(&self, msg: &Msg, names: NodeNames) -> MessageView {
        messages::view(msg, names)
    }

    fn message_words(&self, msg: &Msg, _names: NodeNames) -> String {
        messages::words(msg)
    }

    fn is_background(&self, msg: &Msg) -> bool {
        matches!(msg, Msg::Report(report) if report.number > 0)
    }

    fn card(&self, node: NodeId, servers: &Servers<'_, Self>) -> Card {
        card::server(&servers.states[node.index()], servers.states[MANAGER.index()].number())
    }

    fn shortcuts(&self, state: &State, _me: NodeId, _names: NodeNames) -> Vec<Shortcut> {
        let leave = Shortcut::new("Leave the ring", "leave");
        match state.intent {
            Intent { member: false, .. } => vec![Shortcut::new("Join the ring", "join")],
            Intent { weight: 1, .. } => vec![leave, Shortcut::new("Triple its share", "weigh 3")],
            Intent { .. } => vec![leave, Shortcut::new("Reset its share", "weigh 1")],
        }
    }

    fn picture(&self, servers: &Servers<'_, Self>) -> Vec<Panel> {
        view::picture(self, servers)
    }

    fn warnings(params: &Params, round_trip: Time) -> Vec<String> {
        let report = Param::REPORT.get(params);
        let patience = report * Param::MISSED.get(params);
        let longest_gap = report + round_trip / 2;
        let warning = (patience <= longest_gap).then(|| {
            format!(
                "`missed` times `report` ({}) should be longer than `report` plus the delay of a \
                 message ({}), or the manager gives up servers that work.",
                Span(patience),
                Span(longest_gap)
            )
        });
        warning
            .into_iter()
            .chain(hash_ring::unless_roomy(ring_size(params), params.servers))
            .collect()
    }

    /// Allows for three changes of the membership in a row, in each of which all keys move.
    fn recovery_time(params: &Params) -> Time {
        let report = Param::REPORT.get(params);
        let round_trips =
            Param::KEYS.get(params).max(CLIENT_KEYS).div_ceil(Param::CHUNK.get(params)) + 3;
        let change = 2 * report + round_trips * 2 * PROMPT;
        (40 * report).max(3 * change)
    }

    fn unrecovered(&self, servers: &Servers<'_, Self>) -> Option<String> {
        let moves = |state: &State| !state.layout.membership.quiet();
        let moving = servers.leftover("a membership under which keys move", moves);
        moving.or_else(|| servers.difference("memberships", State::number))
    }

    fn observe(
        &self,
        monitor: &mut Past,
        servers: &Servers<'_, Self>,
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        monitor.observe(self, servers, node, verdicts);
    }

    fn replaceable(params: &Params) -> &'static [&'static str] {
        let hashing = ConsistentHashing::new(params);
        let has_copies = hashing.copies > 1 && hashing.first_membership().owners.len() > 1;
        if has_copies { &["manager", "owner"] } else { &[] }
    }

    /// With other faults, even one lost disk may be the last that counts.
    fn tolerates_action(_params: &Params, action: &Action) -> bool {
        !matches!(action, Action::Wipe(_))
    }
}

/// The number of positions; 0 for a ring without numbers.
fn ring_size(params: &Params) -> u64 {
    if NUMBERED.contains(&Param::PLACEMENT.get(params).word()) {
        Param::SIZE.get(params)
    } else {
        0
    }
}

/// Says why even a run without faults is not calm.
fn caution(params: &Params, demand: Demand) -> Option<String> {
    let time = (Param::REPORT.name, Param::REPORT.get(params));
    unless_longer(
        time,
        (ROUND_TRIP, demand.network.round_trip()),
        "writes are repeated before their answers can arrive",
    )
}
