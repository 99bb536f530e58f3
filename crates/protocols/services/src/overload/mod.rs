//! # Overload: how retries keep a server down
//!
//! ## Problem
//! A server falls behind for a moment. Its callers time out and retry, so it gets more calls than
//! before. It serves each call after its caller has stopped waiting, and that causes further
//! retries. The outage outlasts its cause: a *metastable failure*.
//!
//! ## Idea
//! Each cure is a switch. The users' side sends less:
//! - `backoff` waits before a retry, twice as long each time, with or without jitter.
//! - `budget` stops all retries while many attempts fail.
//! - `breaker` stops all attempts for a while, and then tries a few.
//!
//! The server wastes less:
//! - `deadlines` drops a waiting call whose answer would come too late.
//! - `rate_limit` refuses calls beyond a fixed rate.
//! - `shedding` refuses a call that would wait for more than half of the timeout.
//!
//! For `deadlines` and `shedding`, the server measures how long its latest calls have taken. A deadline
//! also keeps back the time that the users have measured for the way there and back.
//!
//! ## Messages
//! `Call`, and `Answer` or `Error`.
//!
//! ## Guarantees
//! No request vanishes. Each cure but `backoff` keeps a promise while it is on: `retries_bounded`,
//! `failing_server_spared`, `no_expired_work`, `rate_bounded` and `queue_bounded`. No setting
//! promises answers.
//!
//! ## How to break it
//! Load the server to more than 1 / (1 + `retries`) of its capacity, and slow it down for a few
//! timeouts. The flaws are `error_swallowed`, `budget_per_request`, `breaker_ignores_timeouts`,
//! `deadline_checked_once`, `tokens_pile_up` and `retries_not_shed`.
//!
//! ## What is left out
//! All users share one client, so they have one budget and one breaker. Refusing or dropping a
//! call takes no time. An overloaded server does not get slower.
//! Calls have no priorities, and a caller cannot cancel one. Unlike gRPC, the caller has a timeout
//! for each attempt and retries after it. The breaker does not count slow calls, and it ignores the
//! outcomes of attempts from an earlier phase.
//!
//! ## Reference
//! Bronson, Aghayev, Charapko and Zhu, "Metastable Failures in Distributed Systems", HotOS 2021,
//! §2.1. Beyer et al., "Site Reliability Engineering", chapters 21 and 22. The cures follow gRFC A6,
//! Resilience4j's `CircuitBreaker`, and Brooker, "Exponential Backoff And Jitter".

mod info;
mod properties;
mod view;

use super::cures::{Backoff, BreakerRule};
use super::rpc::{self, Flaws, Msg, Node, Policy, Service};
use super::users::{self, USERS};
use info::{Flaw, Param};
use interleave_blocks::warnings::{unless_longer, unless_roomy};
use interleave_model::spec::Nothing;
use interleave_model::types::{NodeId, NodeNames, SECOND, Time};
use interleave_model::view::{Arrangement, Board, MessageView, NodeView};
use interleave_sim::Demand;
use interleave_sim::Exceptions;
use interleave_sim::Need;
use interleave_sim::declare::Unhashed;
use interleave_sim::info::{Info, Knob, Params};
use interleave_sim::load::Arrival;
use interleave_sim::protocol::{Cx, Protocol, Servers, TimerTag};
use interleave_sim::rng::Rng;
use interleave_sim::rules::RuleGroup;
use interleave_sim::truth::Truth;
use interleave_sim::verdict::Verdicts;
use properties::{Admissions, Attempts, Monitor};

const SERVER: NodeId = NodeId(1);

/// How users space their retries.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Spacing {
    None,
    Exponential,
    Jitter,
}

/// The parameters.
#[derive(Clone, Debug)]
pub struct Overload {
    users: Policy,
    server: Service,
}

impl Protocol for Overload {
    const INFO: &'static Info = info::INFO;
    const RULES: &'static [RuleGroup] = info::RULES;
    const KNOBS: &'static [Knob] = info::KNOBS;
    const TOPICS: &'static [&'static str] = &[
        "rate", "failed", "answered", "typical", "slowest", "retries", "cure", "backoff", "queue",
        "capacity", "waste",
    ];
    const ENTRANCE: Option<NodeId> = Some(USERS);
    const RATES: &'static [u32] = &[0, 1, 2, 3, 4, 6, 8, 9, 10, 15, 20, 50, 100, 140, 280];
    const HAS_SERVICE_TIME: bool = true;
    const ALARMS: &'static [&'static str] = &[
        info::Note::Backoff.id(),
        info::Note::BreakerOpened.id(),
        info::Note::Dropped.id(),
        info::Note::RateLimited.id(),
        info::Note::Shed.id(),
    ];
    const SENT_ONCE: &'static [&'static str] = &["Call"];
    const NEEDS_DISKS: Option<&'static [&'static str]> = Some(&[]);
    const NEEDS: &'static [Need] = &[
        Need::on(Flaw::BudgetPerRequest.id(), Param::BUDGET.name),
        Need::above_zero(Flaw::BudgetPerRequest.id(), Param::RETRIES.name),
        Need::on(Flaw::BreakerIgnoresTimeouts.id(), Param::BREAKER.name),
        Need::on(Flaw::DeadlineCheckedOnce.id(), Param::DEADLINES.name),
        Need::on(Flaw::TokensPileUp.id(), Param::RATE_LIMIT.name),
        Need::on(Flaw::RetriesNotShed.id(), Param::SHEDDING.name),
        Need::above_zero(Flaw::RetriesNotShed.id(), Param::RETRIES.name),
        Need::above_zero(Param::BACKOFF.name, Param::RETRIES.name),
        Need::above_zero(Param::WAIT.name, Param::RETRIES.name),
        Need::above_zero(Param::BUDGET.name, Param::RETRIES.name),
        Need::one_of(Param::WAIT.name, Param::BACKOFF.name, &["exponential", "jitter"]),
        Need::on(Param::WINDOW.name, Param::BREAKER.name),
        Need::on(Param::COOLDOWN.name, Param::BREAKER.name),
        Need::on(Param::TRIALS.name, Param::BREAKER.name),
        Need::on(Param::LIMIT.name, Param::RATE_LIMIT.name),
    ];
    const IGNORES_KEYS: bool = true;
    const EXCEPTIONS: Exceptions = Exceptions::NONE
        .caution(caution)
        .beyond_repair("an open breaker refuses requests until its `cooldown` is over");
    type State = Node;
    type Msg = Msg;
    type Service = Nothing;
    type Monitor = Monitor;

    fn new(params: &Params) -> Overload {
        let flaws = Flaws {
            error_swallowed: Flaw::ErrorSwallowed.is_on(params),
            budget_per_request: Flaw::BudgetPerRequest.is_on(params),
            breaker_ignores_timeouts: Flaw::BreakerIgnoresTimeouts.is_on(params),
            deadline_checked_once: Flaw::DeadlineCheckedOnce.is_on(params),
            tokens_pile_up: Flaw::TokensPileUp.is_on(params),
            retries_not_shed: Flaw::RetriesNotShed.is_on(params),
            ..Flaws::default()
        };
        let (spacing, (base, cap)) = (Param::BACKOFF.get(params), Param::WAIT.get(params));
        let (window, cooldown, trials) = (
            Param::WINDOW.get(params) as u32,
            Param::COOLDOWN.get(params),
            Param::TRIALS.get(params) as u32,
        );
        let users = Policy {
            timeout: Param::TIMEOUT.get(params),
            retries: Param::RETRIES.get(params) as u8,
            backoff: (spacing != Spacing::None).then_some(Backoff {
                base,
                cap,
                jitter: spacing == Spacing::Jitter,
            }),
            budget: Param::BUDGET.get(params),
            breaker: Param::BREAKER.get(params).then_some(BreakerRule { window, cooldown, trials }),
            flaws,
            ..Policy::default()
        };
        let policy = Policy {
            deadlines: Param::DEADLINES.get(params),
            rate_limit: Param::RATE_LIMIT.get(params).then(|| Param::LIMIT.get(params) as u32),
            shed_after: Param::SHEDDING.get(params).then_some(users.timeout / 2),
            flaws,
            ..Policy::default()
        };
        let (time, workers, queue) = (
            Param::SERVICE.get(params),
            Param::WORKERS.get(params) as u32,
            Param::QUEUE.get(params) as u32,
        );
        let is_exponential = Unhashed(Param::VARYING_COST.get(params));
        let server = Service { time, is_exponential, workers, queue, policy, ..Service::default() };
        Overload { users, server }
    }

    fn init(&self, me: NodeId) -> Node {
        match me {
            USERS => Node::new(me, Service::users(SERVER, self.users)),
            _ => Node::new(me, self.server.clone()),
        }
    }

    fn on_crash(&self, old: &Node, _me: NodeId) -> Node {
        old.crashed()
    }

    fn on_wipe(&self, old: &Node, _me: NodeId) -> Node {
        old.crashed()
    }

    fn on_arrival(&self, node: &mut Node, arrival: Arrival, cx: &mut Cx<'_, Self>) {
        node.on_arrival(arrival.number, cx);
    }

    fn on_message(&self, node: &mut Node, from: NodeId, msg: Msg, cx: &mut Cx<'_, Self>) {
        node.on_message(from, msg, cx);
    }

    fn on_timer_for(&self, node: &mut Node, timer: TimerTag, key: u64, cx: &mut Cx<'_, Self>) {
        node.on_timer(timer.into(), key, cx);
    }

    fn works(&self, server: NodeId) -> bool {
        server != USERS
    }

    fn kind(msg: &Msg) -> usize {
        msg.kind()
    }

    fn view(&self, node: &Node, _names: NodeNames) -> NodeView {
        rpc::view::node(node)
    }

    fn message_view(&self, msg: &Msg, _names: NodeNames) -> MessageView {
        rpc::view::message(msg, self.server.policy.deadlines)
    }

    fn message_words(&self, msg: &Msg, _names: NodeNames) -> String {
        rpc::view::words(msg)
    }

    fn node_name(&self, node: NodeId, _names: NodeNames) -> Option<String> {
        Some(if node == USERS { "Users" } else { "Server" }.to_string())
    }

    fn arrangement(&self, names: NodeNames) -> Arrangement {
        Arrangement::star(USERS, names)
    }

    fn true_board(&self, board: &mut Board, servers: &Servers<'_, Self>, truth: Truth<'_>) {
        let (users, server) = (&servers.states[USERS.index()], &servers.states[SERVER.index()]);
        board.cards = vec![view::users(users, truth), view::server(server, users, truth)];
    }

    fn observe_truth(
        &self,
        monitor: &mut Monitor,
        (servers, truth): (&Servers<'_, Self>, Truth<'_>),
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        let state = &servers.states[node.index()];
        match node {
            USERS if !servers.up[node.index()] => monitor.attempts = Attempts::default(),
            USERS => {
                users::check_open(state.busy().into(), truth, verdicts);
                monitor.attempts.observe(state, verdicts);
            }
            _ if !servers.up[node.index()] => monitor.admissions = Admissions::default(),
            _ => {
                monitor.admissions.observe(state, verdicts);
                properties::check_server(state, self.users.timeout, verdicts);
            }
        }
    }

    fn focus(params: &mut Params, rng: &mut Rng) {
        for (flaw, cure) in [
            (Flaw::BudgetPerRequest, Param::BUDGET),
            (Flaw::BreakerIgnoresTimeouts, Param::BREAKER),
            (Flaw::DeadlineCheckedOnce, Param::DEADLINES),
            (Flaw::TokensPileUp, Param::RATE_LIMIT),
            (Flaw::RetriesNotShed, Param::SHEDDING),
            (Flaw::ErrorSwallowed, Param::SHEDDING),
        ] {
            if rng.chance(200_000) || flaw.is_on(params) {
                cure.set(params, true);
            }
        }
    }

    fn warnings(params: &Params, round_trip: Time) -> Vec<String> {
        let Overload { users, server } = Overload::new(params);
        let needed = ("`service` plus a round trip", server.time + round_trip);
        Vec::from_iter(unless_longer(
            (Param::TIMEOUT.name, users.timeout),
            needed,
            "answers come too late",
        ))
    }

    fn recovery_time(params: &Params) -> Time {
        let Policy { timeout, retries, backoff, .. } = Overload::new(params).users;
        let attempt = timeout + backoff.map_or(0, |backoff| backoff.cap);
        // A clock may run at half its speed.
        2 * (u64::from(retries) + 1) * attempt + SECOND
    }

    /// An open breaker refuses on purpose, and a long cooldown outlasts the time for recovery.
    fn is_beyond_repair(&self, _servers: &Servers<'_, Self>) -> bool {
        self.users.breaker.is_some_and(|rule| rule.cooldown > 4 * SECOND)
    }

    fn replaceable(_params: &Params) -> &'static [&'static str] {
        &["backend"]
    }

    fn waive(&self, verdicts: &mut Verdicts) {
        let server = &self.server.policy;
        verdicts.waive(
            info::Property::RetriesBounded,
            (!self.users.budget).then_some("`budget` is off"),
        );
        verdicts.waive(
            info::Property::FailingServerSpared,
            self.users.breaker.is_none().then_some("`breaker` is off"),
        );
        verdicts.waive(
            info::Property::NoExpiredWork,
            (!server.deadlines).then_some("`deadlines` is off"),
        );
        verdicts.waive(
            info::Property::RateBounded,
            server.rate_limit.is_none().then_some("`rate_limit` is off"),
        );
        verdicts.waive(
            info::Property::QueueBounded,
            server.shed_after.is_none().then_some("`shedding` is off"),
        );
    }
}

/// Says why even a run without faults can refuse requests, or time them out.
fn caution(params: &Params, demand: Demand) -> Option<String> {
    let (rate, service) = (demand.rate, Param::SERVICE.get(params));
    let is_limited =
        Param::RATE_LIMIT.get(params) && 4 * u64::from(rate) > Param::LIMIT.get(params);
    if Param::SHEDDING.get(params) || is_limited {
        return Some(
            "shedding and rate limits can refuse a burst, even of a light load.".to_string(),
        );
    }
    // An exponential service time has no bound, but hardly ever reaches 25 times its mean.
    let longest = service * if Param::VARYING_COST.get(params) { 25 } else { 1 };
    let timeout = (Param::TIMEOUT.name, Param::TIMEOUT.get(params));
    unless_longer(timeout, ("the longest service time", longest), "a costly request times out")
        .or_else(|| unless_roomy(Param::QUEUE.name, Param::QUEUE.get(params)))
}
