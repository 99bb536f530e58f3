//! # Caching: a fast copy that can be wrong, or missing
//!
//! ## Problem
//! A database is slow, so applications keep copies of its rows in a cache. A copy can be older than
//! the row. And when a popular copy is missing, all its readers go to the database at once.
//!
//! ## Idea
//! An app reads from the cache. After a miss it reads the row from the database, and fills the
//! cache. It writes to the database, and then deletes the copy (`policy=aside`) or replaces it
//! (`policy=through`). A value is the row's version: each write adds 1. The cures:
//! - `ttl` lets a copy expire, which bounds the life of a stale one.
//! - `leases`: a miss gives one reader a token, and the others wait; the app of a user who has
//!   waited in vain queries without one. A write cancels the token, and the cache refuses a fill
//!   without a valid one. A writer who replaces the copy claims a token
//!   before it writes. If that token has been cancelled, the cache deletes the copy instead.
//! - `coalescing`: the misses of one app for one key share a query. With leases, an app shares
//!   none, because a query that began before a lease may return an older row.
//!
//! ## Messages
//! Between users and apps: `Ask`, `Done`, `Failed`. With the cache: `Get`, `Hit`, `Miss`, `Wait`,
//! `Fill`, `Claim`, `Put`, `Delete`, `Changed`. With the database: `Select`, `Update`, `Row`.
//!
//! ## Guarantees
//! No request vanishes, and no copy is served after its time to live (`ttl_respected`). With
//! leases, a read returns every write that was acknowledged before it began (`fresh_reads`).
//! Without them nothing promises that, and `stale_read` reports it.
//!
//! ## How to break it
//! Without leases, delay a reader's `Fill` until a write has passed. With them, crash a writer
//! between its two steps: the write is not acknowledged, and the copy stays stale. The flaws are
//! `delete_first`, `lease_survives_write`, `lease_shares_query`, `ttl_renewed` and `error_swallowed`.
//!
//! ## What is left out
//! The cache is one server that takes no time and never evicts. The database has no replicas, and
//! its log does not drive the deletes. A lease lasts for `timeout` and not for 10 s, a write allows
//! the next one at once, and a waiting reader is offered no stale value. Facebook's writers only
//! delete; the writer's claim is our extension. Write-through is done by the app, not by the cache.
//! A write has no idempotency key, so a duplicated message writes twice.
//!
//! ## Reference
//! Nishtala et al., "Scaling Memcache at Facebook", NSDI 2013, §2 and §3.2.1. Coalescing follows
//! Go's `singleflight`.

mod app;
mod cache;
mod database;
mod info;
mod messages;
mod properties;
mod stories;
mod view;

use super::users::{USERS, Users};
use app::App;
use cache::Cache;
use database::Database;
use info::{Flaw, Note, Param, Property};
use interleave_blocks::warnings::{unless_longer, unless_passing};
use interleave_model::spec::{Nothing, Shortcut};
use interleave_model::types::{NodeId, NodeNames, SECOND, Time};
use interleave_model::view::{Board, MessageView, NodeView};
use interleave_sim::Demand;
use interleave_sim::Exceptions;
use interleave_sim::Need;
use interleave_sim::command::Command;
use interleave_sim::info::{Info, Knob, ParamValue, Params};
use interleave_sim::load::{Arrival, Fate};
use interleave_sim::protocol::{Cx, Protocol, Servers, TimerTag};
use interleave_sim::rng::Rng;
use interleave_sim::rules::RuleGroup;
use interleave_sim::truth::Truth;
use interleave_sim::verdict::Verdicts;
use messages::{Key, Msg, Timer};
use properties::Monitor;

const CACHE: NodeId = NodeId(1);
const DATABASE: NodeId = NodeId(2);
/// The apps are the nodes from this one on.
const FIRST_APP: NodeId = NodeId(3);

/// The parameters.
#[derive(Clone, Debug)]
pub struct Caching {
    writes_through: bool,
    ttl: Option<Time>,
    leases: bool,
    coalescing: bool,
    write_percent: u32,
    query: Time,
    workers: u32,
    timeout: Time,
    patience: Time,
    delete_first: bool,
    lease_survives_write: bool,
    lease_shares_query: bool,
    ttl_renewed: bool,
    error_swallowed: bool,
}

/// One node.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub enum State {
    /// All users.
    Users(Users),
    /// The cache.
    Cache(Cache),
    /// The database.
    Database(Database),
    /// An application server.
    App(App),
}

impl Protocol for Caching {
    const INFO: &'static Info = info::INFO;
    const RULES: &'static [RuleGroup] = info::RULES;
    const KNOBS: &'static [Knob] = info::KNOBS;
    const TOPICS: &'static [&'static str] = &[
        "rate", "failed", "answered", "typical", "slowest", "copies", "lease", "hits", "data",
        "reads", "queue", "last", "doing", "expiry", "refused",
    ];
    const ENTRANCE: Option<NodeId> = Some(USERS);
    const RATES: &'static [u32] = &[0, 1, 5, 10, 20, 50, 100, 200, 500, 1_000];
    const HAS_SERVICE_TIME: bool = true;
    const ALARMS: &'static [&'static str] = &[Note::CacheSilent.id(), Note::GaveUp.id()];
    const SENT_ONCE: &'static [&'static str] = &["Select", "Update"];
    const NEEDS_DISKS: Option<&'static [&'static str]> = Some(&[Property::FreshReads.id()]);
    const NEEDS: &'static [Need] = &[
        Need::on(Flaw::LeaseSurvivesWrite.id(), Param::LEASES.name),
        Need::on(Flaw::LeaseSharesQuery.id(), Param::LEASES.name),
        Need::on(Flaw::LeaseSharesQuery.id(), Param::COALESCING.name),
        Need::above_zero(Flaw::TtlRenewed.id(), Param::TTL.name),
        Need::load(Param::WRITES.name),
        Need::one_of(Param::COALESCING.name, Param::LEASES.name, &["off"])
            .or_on(Flaw::LeaseSharesQuery.id()),
    ];
    const EXCEPTIONS: Exceptions = Exceptions::NONE
        .caution(caution)
        .overload(
            Note::Stored.id(),
            "The cache has lost its copies, and answers that come after the `timeout` do not refill it",
            |params| (Param::WORKERS.name, ParamValue::Count((4 * Param::WORKERS.get(params)).min(100))),
        )
        .beyond_repair("without a `ttl`, nothing removes a copy that a write has missed");
    type State = State;
    type Msg = Msg;
    type Service = Nothing;
    type Monitor = Monitor;

    fn new(params: &Params) -> Caching {
        Caching {
            writes_through: Param::WRITE_THROUGH.get(params),
            ttl: Some(Param::TTL.get(params)).filter(|ttl| *ttl > 0),
            leases: Param::LEASES.get(params),
            coalescing: Param::COALESCING.get(params),
            write_percent: Param::WRITES.get(params) as u32,
            query: Param::QUERY.get(params),
            workers: Param::WORKERS.get(params) as u32,
            timeout: Param::TIMEOUT.get(params),
            patience: Param::PATIENCE.get(params),
            delete_first: Flaw::DeleteFirst.is_on(params),
            lease_survives_write: Flaw::LeaseSurvivesWrite.is_on(params),
            lease_shares_query: Flaw::LeaseSharesQuery.is_on(params),
            ttl_renewed: Flaw::TtlRenewed.is_on(params),
            error_swallowed: Flaw::ErrorSwallowed.is_on(params),
        }
    }

    fn init(&self, me: NodeId) -> State {
        match me {
            USERS => State::Users(Users::new(self.patience, Timer::Patience)),
            CACHE => State::Cache(Cache::default()),
            DATABASE => State::Database(Database::new(self.workers)),
            _ => State::App(App::default()),
        }
    }

    fn on_crash(&self, old: &State, me: NodeId) -> State {
        match old {
            State::Users(_) => self.init(me),
            State::Cache(cache) => State::Cache(cache.crashed()),
            State::Database(database) => State::Database(database.crashed(self.workers)),
            State::App(app) => State::App(app.crashed()),
        }
    }

    fn on_wipe(&self, old: &State, me: NodeId) -> State {
        if me == DATABASE { self.init(me) } else { self.on_crash(old, me) }
    }

    fn on_arrival(&self, state: &mut State, arrival: Arrival, cx: &mut Cx<'_, Self>) {
        let State::Users(users) = state else { return };
        let (request, apps) = (arrival.number, u64::from(cx.servers() - FIRST_APP.0));
        let writes = self.write_percent > 0 && cx.choose(100) < self.write_percent;
        users.admit(request, (), cx);
        cx.count_attempt();
        let app = NodeId(FIRST_APP.0 + ((request - 1) % apps) as u32);
        cx.send(app, Msg::Ask { request, key: Key(arrival.key), writes });
    }

    fn on_command(&self, state: &mut State, command: &Command, cx: &mut Cx<'_, Self>) {
        let State::App(app) = state else { return cx.report(Note::NotAnApp, || []) };
        app.on_command(self, Key(command.number(0) as u32), command.id == "write", cx);
    }

    fn on_message(&self, state: &mut State, from: NodeId, msg: Msg, cx: &mut Cx<'_, Self>) {
        match (state, msg) {
            (State::Users(users), Msg::Done { request, .. }) => {
                _ = users.end(request, Fate::Answered, cx)
            }
            (State::Users(users), Msg::Failed { request }) if self.error_swallowed => {
                _ = users.forget(request, cx)
            }
            (State::Users(users), Msg::Failed { request }) => {
                _ = users.end(request, Fate::Refused, cx)
            }
            (State::Users(_), _) => {}
            (State::Cache(cache), msg) => cache.on_message(self, from, msg, cx),
            (State::Database(database), msg) => database.on_message(self, from, msg, cx),
            (State::App(app), msg) => app.on_message(self, msg, cx),
        }
    }

    fn on_timer_for(&self, state: &mut State, timer: TimerTag, key: u64, cx: &mut Cx<'_, Self>) {
        match state {
            State::Users(users) => _ = users.end(key, Fate::TimedOut, cx),
            State::Cache(cache) => cache.expire(Key(key as u32), cx),
            State::Database(database) => database.on_done(key, cx),
            State::App(app) => app.on_timer(self, timer.into(), key, cx),
        }
    }

    fn works(&self, server: NodeId) -> bool {
        server == DATABASE
    }

    fn kind(msg: &Msg) -> usize {
        msg.kind()
    }

    fn view(&self, state: &State, _names: NodeNames) -> NodeView {
        view::node(state)
    }

    fn message_view(&self, msg: &Msg, _names: NodeNames) -> MessageView {
        msg.view()
    }

    fn message_words(&self, msg: &Msg, _names: NodeNames) -> String {
        msg.words()
    }

    fn node_name(&self, node: NodeId, _names: NodeNames) -> Option<String> {
        Some(match node {
            USERS => "Users".to_string(),
            CACHE => "Cache".to_string(),
            DATABASE => "Database".to_string(),
            _ => format!("App{}", node.0 - FIRST_APP.0 + 1),
        })
    }

    fn shortcuts(&self, _state: &State, me: NodeId, _names: NodeNames) -> Vec<Shortcut> {
        let offers = [("Read k1", "read 1"), ("Write k1", "write 1"), ("Read k2", "read 2")];
        let offers = offers.into_iter().filter(|_| me >= FIRST_APP);
        offers.map(|(label, words)| Shortcut::new(label, words)).collect()
    }

    fn true_board(&self, board: &mut Board, servers: &Servers<'_, Self>, truth: Truth<'_>) {
        view::fill(board, self, servers, truth);
    }

    fn observe_truth(
        &self,
        monitor: &mut Monitor,
        (servers, truth): (&Servers<'_, Self>, Truth<'_>),
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        match &*servers.states[node.index()] {
            _ if !servers.up[node.index()] => monitor.forget(node),
            State::Users(users) => users.check(truth, verdicts),
            State::Cache(cache) => properties::check_cache(self, cache, verdicts),
            State::Database(_) => {}
            State::App(app) => monitor.observe(self, node, app, servers.names, verdicts),
        }
    }

    fn focus(params: &mut Params, rng: &mut Rng) {
        stories::focus(params, rng);
    }

    fn story(params: &Params, rng: &mut Rng) -> Vec<String> {
        stories::race(params, rng)
    }

    fn warnings(params: &Params, round_trip: Time) -> Vec<String> {
        let Caching { query, timeout, patience, .. } = Caching::new(params);
        let needed = ("`query` plus a round trip", query + round_trip);
        let miss = ("`query` plus three round trips", query + 3 * round_trip);
        let warnings = [
            unless_longer((Param::TIMEOUT.name, timeout), needed, "every query fails"),
            unless_longer((Param::PATIENCE.name, patience), miss, "users give up after a miss"),
        ];
        warnings.into_iter().flatten().collect()
    }

    fn recovery_time(params: &Params) -> Time {
        let Caching { ttl, timeout, patience, query, workers, .. } = Caching::new(params);
        let backlog = query * u64::from(database::QUEUE / workers + 2);
        // A clock may run at half its speed.
        2 * (patience + app::LONGEST_TASK * timeout + ttl.unwrap_or(0)) + backlog + SECOND
    }

    fn unrecovered(&self, servers: &Servers<'_, Self>) -> Option<String> {
        let (cache, database) = stores(servers)?;
        let (key, copy) = cache.copies().find(|(key, copy)| *copy != database.row(*key))?;
        Some(format!("the cache has {key} = {copy}, and the database has {}", database.row(key)))
    }

    /// Only a time to live repairs a copy that a write has missed.
    fn is_beyond_repair(&self, servers: &Servers<'_, Self>) -> bool {
        self.ttl.is_none() && self.unrecovered(servers).is_some()
    }

    fn replaceable(_params: &Params) -> &'static [&'static str] {
        &["cache_server", "application"]
    }

    fn waive(&self, verdicts: &mut Verdicts) {
        verdicts.waive(
            info::Property::FreshReads,
            (!self.leases)
                .then_some("without `leases`, a slow reader can put an old row into the cache"),
        );
        verdicts.waive(
            info::Property::TtlRespected,
            self.ttl.is_none().then_some("with `ttl=0s`, copies never expire"),
        );
    }
}

/// The states of the cache and the database.
fn stores<'a>(servers: &Servers<'a, Caching>) -> Option<(&'a Cache, &'a Database)> {
    match (&*servers.states[CACHE.index()], &*servers.states[DATABASE.index()]) {
        (State::Cache(cache), State::Database(database)) => Some((cache, database)),
        _ => None,
    }
}

/// Says why even a run without faults is not calm.
fn caution(params: &Params, demand: Demand) -> Option<String> {
    let time = (3 * Param::QUERY.get(params)).div_ceil(2);
    let limit = "the cache begins empty, and until it has filled, the database has only its \
         `workers`";
    unless_passing(Param::WORKERS.get(params), (demand.rate, time), limit)
}
