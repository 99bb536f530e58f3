//! # Sharding: a store that spreads its keys over servers, and moves them while it serves
//!
//! ## Problem
//! The data is too much for one server. Each key needs one owner that requests can find, owners
//! must change without a pause or a lost write, and clients also ask for many keys at once.
//!
//! ## Idea
//! Clients ask a *router*, which forwards each request to a *shard*. A *directory* keeps the map.
//! - `by=range`: a shard has ranges of keys in their order (Bigtable, §5). A scan asks only the
//!   shards that it overlaps, but growing keys all land in one range.
//! - `by=hash`: a shard has ranges of the 16,384 slots of Redis Cluster. Neighbouring keys are
//!   spread out, so a scan asks every shard.
//! - `by=directory`: the directory assigns each key, and the router asks it for every operation
//!   on a key. Any key can move alone, but while the directory is down, only queries work.
//!
//! The router's copy of the map may be stale. That is safe, because each shard knows what it owns
//! and refuses the rest. The router then fetches the map again.
//!
//! A move has three steps, like a chunk migration of MongoDB. The source **copies** its rows while
//! it goes on serving them, and **catches up** by sending those that were written meanwhile. Then it
//! stops serving and **hands over** the range with the last changes. It deletes its rows when the
//! target has confirmed, and only then does the map change.
//!
//! `find` needs a secondary index. With `index=local`, each shard indexes its own rows, and a query
//! asks all shards. With `index=global`, the keys of a value are listed on one shard. A query asks
//! only that one, but a write must also reach the shards of its old and its new value.
//!
//! ## Messages
//! `Execute` with `Executed` or `Obsolete`, and `Search` with `Matches`; a shard may answer either
//! with `WrongShard`. `GetMap` and `CurrentMap`; `Locate` and `Location`. For a move: `Migrate`,
//! `Copy`, `Copied`, `HandOver`, `TookOver`, `Migrated`. For the global index: `Index`, `Indexed`.
//!
//! ## Guarantees
//! Under all faults but a lost disk, no two shards serve a key (`one_owner`), its owner has its last
//! write (`writes_kept`), and `get`, `put`, `append`, `cas` and `delete` are linearizable.
//!
//! A query is **no snapshot**, and the check for linearizability leaves it out. Each key is listed
//! or left out according to a value that it had at some moment during the query, but that moment
//! differs from key to key (`queries_current`). The global index may also be wrong about a key while
//! that key's change is unconfirmed (`index_lags`). After the faults, it equals the rows again.
//!
//! A range is unavailable while its shard is down, and from the start of a handover until the router
//! has the new map. That needs the source, the target and the directory.
//!
//! ## How to break it
//! `two_owners`: the source serves until the target has confirmed. `no_catch_up`: writes during
//! the copy are not sent. `index_without_versions`: a late change overwrites a newer one.
//!
//! ## What is left out
//! In practice each shard and the directory are replicated groups, there are many routers, and a
//! balancer decides on splits and moves; here commands do. Moves run one at a time and cannot be
//! cancelled. Every shard has a range from the start. MongoDB changes its map first, and deletes the
//! old rows later. Only the slots are Redis Cluster's, which moves a slot key by key and redirects
//! with `ASK`. The directory lists a key from its first mention on, even by a read, and routers could
//! cache its answers. A local index changes atomically with its rows, so the shard searches the rows
//! instead. The parts of the global index do not move. Deleted keys and index entries leave
//! tombstones for ever.
//!
//! ## Reference
//! F. Chang et al., *Bigtable* (OSDI 2006), §5.1 and §5.2. *Redis cluster specification*, "Key
//! distribution model". *MongoDB manual*, "Range migration procedure". M. Kleppmann, *Designing
//! Data-Intensive Applications* (2017), chapter 6.

mod card;
mod contents;
mod directory;
mod index;
mod info;
mod map;
mod messages;
mod moving;
mod properties;
mod router;
mod rules;
mod shard;
mod slots;
mod state;
mod table;
#[cfg(test)]
mod tests;
mod view;
mod words;
mod workload;

use std::collections::BTreeMap;

use info::{Flaw, Note, Param};
use map::{Map, Scheme};
use messages::{Msg, Row, Timer};
use properties::Past;
use state::{Directory, Outgoing, Router, Shard, State};
use table::Table;

use interleave_blocks::warnings::unless_longer;
use interleave_model::spec::{Records, RecordsOp, Service, Shortcut};
use interleave_model::types::{NodeId, NodeNames, Time};
use interleave_model::view::{Arrangement, Card, MessageView, NodeView, Panel};
use interleave_sim::Demand;
use interleave_sim::Exceptions;
use interleave_sim::Need;
use interleave_sim::command::Command;
use interleave_sim::info::{Info, Knob, Params, StagePart};
use interleave_sim::load::Arrival;
use interleave_sim::load::size_with;
use interleave_sim::protocol::{self, Answer, Protocol, Request, Servers, TimerTag};
use interleave_sim::recovery::PROMPT;
use interleave_sim::rng::Rng;
use interleave_sim::rules::RuleGroup;
use interleave_sim::verdict::Verdicts;

type Cx<'a> = protocol::Cx<'a, Sharding>;

const ROUTER: NodeId = NodeId(0);
const DIRECTORY: NodeId = NodeId(1);
const FIRST_SHARD: NodeId = NodeId(2);

/// The time for recovery allows for a move of this many rows.
const MOVED_ROWS: u64 = 100;

/// The parameters.
#[derive(Clone, Debug)]
pub struct Sharding {
    shards: u32,
    scheme: Scheme,
    global_index: bool,
    chunk: usize,
    retry_us: Time,
    traffic: info::Traffic,
    two_owners: bool,
    no_catch_up: bool,
    index_without_versions: bool,
}

impl Sharding {
    fn shard_nodes(&self) -> Vec<NodeId> {
        (0..self.shards).map(|nth| NodeId(FIRST_SHARD.0 + nth)).collect()
    }

    fn first_map(&self) -> Map {
        self.scheme.first_map(&self.shard_nodes())
    }

    /// The directory and one shard at the start, with the first rows of the service.
    fn first_states(&self, node: NodeId) -> (Directory, Shard) {
        let map = self.first_map();
        let mut shard = Shard { owned: map.spans_of(node), ..Shard::default() };
        let mut directory = Directory { map, buckets: Table::default(), moves: 0, running: None };
        for (key, value) in Records::default().rows() {
            let place = self.locate(&mut directory, &key);
            if self.global_index && self.index_shard(&value) == node {
                shard.index.insert((value.as_str().into(), place.key.clone()), (0, true));
            }
            if shard.owned.contains(&place) {
                shard.rows.insert(place, Row { value: Some(value.into()), ..Row::default() });
            }
        }
        (directory, shard)
    }
}

impl Router {
    fn new(map: Option<Map>) -> Router {
        let (budget, round_trips, costs) = Default::default();
        Router { map, pending: BTreeMap::new(), answered: None, budget, round_trips, costs }
    }
}

impl Protocol for Sharding {
    const INFO: &'static Info = &info::INFO;
    const RULES: &'static [RuleGroup] = rules::RULES;
    const KNOBS: &'static [Knob] = info::KNOBS;
    const TOPICS: &'static [&'static str] = card::TOPICS;
    const PICTURES: &'static [StagePart] =
        &[StagePart::Picture(contents::KEYS), StagePart::Picture(contents::INDEX)];
    const TAKES_USERS: bool = true;
    const ALARMS: &'static [&'static str] = &[Note::WrongShard.id()];
    const SENT_ONCE: &'static [&'static str] = &["Execute", "Search", "Index"];
    const NEEDS: &'static [Need] = &[
        Need::one_of(Flaw::IndexWithoutVersions.id(), Param::GLOBAL_INDEX.name, &["global"]),
        Need::load(Param::TRAFFIC.name),
        Need::one_of(Need::KEYS, Param::TRAFFIC.name, &["spread", "queries"]),
    ];
    const EXCEPTIONS: Exceptions = Exceptions::NONE.caution(caution);
    type State = State;
    type Msg = Msg;
    type Service = Records;
    type Monitor = Past;

    fn new(params: &Params) -> Sharding {
        Sharding {
            shards: params.servers - FIRST_SHARD.0,
            scheme: Param::BY.get(params),
            global_index: Param::GLOBAL_INDEX.get(params),
            chunk: Param::CHUNK.get(params) as usize,
            retry_us: Param::RETRY.get(params),
            traffic: Param::TRAFFIC.get(params),
            two_owners: Flaw::TwoOwners.is_on(params),
            no_catch_up: Flaw::NoCatchUp.is_on(params),
            index_without_versions: Flaw::IndexWithoutVersions.is_on(params),
        }
    }

    fn init(&self, me: NodeId) -> State {
        match me {
            ROUTER => State::Router(Router::new(Some(self.first_map()))),
            DIRECTORY => State::Directory(self.first_states(me).0),
            _ => State::Shard(self.first_states(me).1.into()),
        }
    }

    fn on_start(&self, state: &mut State, cx: &mut Cx<'_>) {
        match state {
            State::Router(_) => {}
            State::Directory(directory) => self.order_move(directory, cx),
            State::Shard(shard) => {
                self.resume_move(shard, cx);
                self.repeat_changes(shard, cx);
            }
        }
    }

    fn on_crash(&self, old: &State, _me: NodeId) -> State {
        match old.clone() {
            State::Router(router) => {
                State::Router(Router { costs: router.costs, ..Router::new(None) })
            }
            State::Directory(directory) => State::Directory(directory),
            State::Shard(mut shard) => {
                shard.outgoing = shard.outgoing.map(Outgoing::durable);
                State::Shard(shard)
            }
        }
    }

    fn on_wipe(&self, old: &State, me: NodeId) -> State {
        match old {
            State::Router(_) => self.on_crash(old, me),
            State::Directory(_) => self.init(me),
            State::Shard(shard) => {
                State::Shard(Shard { served: shard.served, ..Shard::default() }.into())
            }
        }
    }

    fn on_message(&self, state: &mut State, from: NodeId, msg: Msg, cx: &mut Cx<'_>) {
        match state {
            State::Router(router) => self.router_message(router, msg, cx),
            State::Directory(directory) => self.directory_message(directory, from, msg, cx),
            State::Shard(shard) => self.shard_message(shard, from, msg, cx),
        }
    }

    fn on_timer(&self, state: &mut State, timer: TimerTag, cx: &mut Cx<'_>) {
        match (Timer::from(timer), state) {
            (Timer::Move, State::Directory(directory)) => self.order_move(directory, cx),
            (Timer::Move, State::Shard(shard)) => self.send_rows(shard, cx),
            (Timer::Index, State::Shard(shard)) => self.repeat_changes(shard, cx),
            (Timer::Request | Timer::Move | Timer::Index, _) => {}
        }
    }

    fn on_timer_for(&self, state: &mut State, _timer: TimerTag, client: u64, cx: &mut Cx<'_>) {
        if let State::Router(router) = state {
            self.on_request_timeout(router, NodeId(client as u32), cx);
        }
    }

    fn on_command(&self, state: &mut State, command: &Command, cx: &mut Cx<'_>) {
        let result = match state {
            State::Directory(directory) => self.change_map(directory, command, cx),
            _ => Err("only the directory changes the map"),
        };
        if let Err(why) = result {
            cx.report(Note::CommandRefused, || [command.id.into(), why.into()]);
        }
    }

    fn on_request(&self, state: &mut State, request: Request<RecordsOp>, cx: &mut Cx<'_>) {
        match state {
            State::Router(router) => self.accept(router, request, cx),
            _ => cx.reply(request.client, request.number, Answer::AskOwner(ROUTER)),
        }
    }

    fn first_server(&self, _op: &RecordsOp, _client: NodeId, _calls: u64) -> Option<NodeId> {
        Some(ROUTER)
    }

    fn operation(&self, arrival: Arrival, rng: &mut Rng) -> Option<RecordsOp> {
        Some(self.traffic.operation(arrival, rng))
    }

    fn kind(msg: &Msg) -> usize {
        msg.kind()
    }

    fn size(msg: &Msg) -> u64 {
        size_with(match msg {
            Msg::Matches { rows, .. } => rows.len(),
            Msg::Copy { rows, .. } | Msg::HandOver { rows, .. } => rows.len(),
            Msg::CurrentMap { map } => map.ranges().count(),
            _ => 0,
        })
    }

    fn view(&self, state: &State, _names: NodeNames) -> NodeView {
        self.node_view(state)
    }

    fn message_view(&self, msg: &Msg, names: NodeNames) -> MessageView {
        self.describe(msg, names)
    }

    fn message_words(&self, msg: &Msg, names: NodeNames) -> String {
        self.words(msg, names)
    }

    fn node_name(&self, node: NodeId, names: NodeNames) -> Option<String> {
        match node {
            ROUTER => Some("Router".into()),
            DIRECTORY => Some("Directory".into()),
            _ => (!names.is_client(node)).then(|| words::letter(node).to_string()),
        }
    }

    fn card(&self, node: NodeId, servers: &Servers<'_, Self>) -> Card {
        self.server_card(node, servers)
    }

    fn arrangement(&self, _names: NodeNames) -> Arrangement {
        Arrangement::Tiers(vec![vec![ROUTER, DIRECTORY], self.shard_nodes()])
    }

    fn shortcuts(&self, state: &State, _me: NodeId, names: NodeNames) -> Vec<Shortcut> {
        state.directory().map_or(Vec::new(), |directory| self.offers(directory, names))
    }

    fn picture(&self, servers: &Servers<'_, Self>) -> Vec<Panel> {
        self.pictures(servers)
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

    fn focus(params: &mut Params, _rng: &mut Rng) {
        workload::focus(params);
    }

    fn story(params: &Params, rng: &mut Rng) -> Vec<String> {
        workload::story(params, rng)
    }

    /// Allows for a move with its catch-up, and for repeating what was lost.
    fn recovery_time(params: &Params) -> Time {
        let round_trips = 2 * MOVED_ROWS.div_ceil(Param::CHUNK.get(params)) + 8;
        let repetitions = 4 + MOVED_ROWS.div_ceil(index::REPEATED_MAX);
        round_trips * 2 * PROMPT + repetitions * Param::RETRY.get(params)
    }

    fn unrecovered(&self, servers: &Servers<'_, Self>) -> Option<String> {
        self.unfinished(servers)
    }
}

/// Says why even a run without faults is not calm.
fn caution(params: &Params, demand: Demand) -> Option<String> {
    // The router may have to ask the directory first.
    let time = (Param::RETRY.name, Param::RETRY.get(params));
    unless_longer(
        time,
        ("two round trips", 2 * demand.network.round_trip()),
        "the router repeats requests that are in progress",
    )
}
