//! # Microservices: a gateway, and the services behind it
//!
//! ## Problem
//! A request passes through many services, and each keeps a worker while it waits for the next.
//! So one slow service can take all workers of its callers, retries multiply from tier to tier, and
//! a request that waits for many calls is as slow as the slowest of them.
//!
//! ## Idea
//! `n1` stands for the users, and `n2` is the gateway. `given` lines describe the call graph:
//!
//! ```text
//! given n2 time=1ms workers=8 calls n3 or n4    # one of these replicas, at random
//! given n3 calls n5 and n6? then n7             # n5 and n6 in parallel, then n7; n6 is optional
//! given n4 timeout=200ms retries=1 calls n7*20  # 20 calls in parallel
//! given n7 workers=100 hiccup=1s one_in=100     # 1 job in 100 takes a second
//! ```
//!
//! Without such lines, the gateway passes each request to one of the other services. With
//! `nodes=2` it is the only server. The cures are switches: `bulkheads` limits the open calls to
//! each service, `hedging` repeats a late call, `deadlines` passes on the time that is left, and
//! `budget` and `breaker` work as in `overload`.
//!
//! ## Messages
//! `Call`, and `Answer` or `Error`.
//!
//! ## Guarantees
//! No request vanishes, and an answer contains the result of every call that is not optional
//! (`answers_complete`). While their cures are on, `bulkheads_hold` and `no_expired_work` hold.
//!
//! ## How to break it
//! Slow down one service. The flaws are `error_swallowed`, `permit_leaked`, `answers_counted` and
//! `deadline_not_passed_on`.
//!
//! ## What is left out
//! Only services joined by `or` are replicas. A retry or a hedge of any other call goes to the same
//! node again. Hiccups are independent of each other. No call is cancelled, not even the loser of a
//! hedge. Calls have no effects, so all can be repeated. Services hold a worker while they wait, as
//! servers with a thread for each request do. A call that comes back to a service that waits for it
//! is refused, so a cycle in the graph fails its requests. With `deadlines`, each service keeps back
//! the time that its caller has measured for the way there and back.
//!
//! ## Reference
//! Nygard, "Release It!", the chapters on stability: Cascading Failures, Blocked Threads, Bulkheads.
//! Dean and Barroso, "The Tail at Scale", CACM 2013. Beyer et al., "Site Reliability Engineering",
//! chapter 22.

mod given;
mod info;
mod properties;
mod stories;
mod view;

use super::cures::BreakerRule;
use super::rpc::{self, Flaws, Msg, Node, Policy, Service, Stage, Target};
use super::users::{self, USERS};
use info::{Flaw, Param};
use interleave_blocks::warnings::{ROOM_FOR_BURSTS, ROUND_TRIP, unless_longer};
use interleave_model::spec::Nothing;
use interleave_model::types::{NodeId, NodeNames, SECOND, Time};
use interleave_model::view::{Board, MessageView, NodeView};
use interleave_sim::Exceptions;
use interleave_sim::Need;
use interleave_sim::digest::Digest;
use interleave_sim::info::{Info, Knob, Params};
use interleave_sim::keys;
use interleave_sim::load::Arrival;
use interleave_sim::protocol::{Cx, Protocol, Servers, TimerTag};
use interleave_sim::recovery::PROMPT;
use interleave_sim::rng::Rng;
use interleave_sim::rules::RuleGroup;
use interleave_sim::truth::Truth;
use interleave_sim::verdict::Verdicts;

const GATEWAY: NodeId = NodeId(1);

/// The rule of every breaker.
const BREAKER: BreakerRule = BreakerRule { window: 10, cooldown: 2 * SECOND, trials: 3 };

/// The parameters.
#[derive(Clone, Debug)]
pub struct Microservices {
    names: NodeNames,
    patience: Time,
    /// A service that no `given` line describes.
    usual: Service,
}

impl Protocol for Microservices {
    const INFO: &'static Info = info::INFO;
    const RULES: &'static [RuleGroup] = info::RULES;
    const KNOBS: &'static [Knob] = info::KNOBS;
    const TOPICS: &'static [&'static str] = &[
        "rate", "failed", "answered", "typical", "slowest", "workers", "breaker", "held", "time",
        "queue", "hiccups", "hedges", "bulkhead", "holds",
    ];
    const ENTRANCE: Option<NodeId> = Some(USERS);
    const RATES: &'static [u32] = &[0, 1, 2, 4, 10, 20, 50, 100, 200, 500, 1_000];
    const HAS_SERVICE_TIME: bool = true;
    const ALARMS: &'static [&'static str] =
        &[info::Note::BreakerOpened.id(), info::Note::Dropped.id()];
    const SENT_ONCE: &'static [&'static str] = &["Call"];
    const NEEDS_DISKS: Option<&'static [&'static str]> = Some(&[]);
    const NEEDS: &'static [Need] = &[
        Need::on(Flaw::PermitLeaked.id(), Param::BULKHEADS.name),
        Need::on(Flaw::DeadlineNotPassedOn.id(), Param::DEADLINES.name),
        Need::on(Param::PERMITS.name, Param::BULKHEADS.name),
        Need::on(Param::HEDGE.name, Param::HEDGING.name),
        Need::above_zero(Param::BUDGET.name, Param::RETRIES.name).or_on(Param::HEDGING.name),
    ];
    const NODE_LISTS: &'static [&'static str] = &["calls"];
    const IGNORES_KEYS: bool = true;
    const EXCEPTIONS: Exceptions = Exceptions::NONE.beyond_repair(
        "recovery is not promised for services that `given` lines have changed, nor for calls \
         that outlast their timeouts",
    );
    type State = Node;
    type Msg = Msg;
    type Service = Nothing;
    type Monitor = ();

    fn new(params: &Params) -> Microservices {
        let policy = Policy {
            timeout: Param::TIMEOUT.get(params),
            retries: Param::RETRIES.get(params) as u8,
            budget: Param::BUDGET.get(params),
            breaker: Param::BREAKER.get(params).then_some(BREAKER),
            bulkhead: Param::BULKHEADS.get(params).then(|| Param::PERMITS.get(params) as u32),
            hedge: Param::HEDGING.get(params).then(|| Param::HEDGE.get(params)),
            deadlines: Param::DEADLINES.get(params),
            flaws: Flaws {
                error_swallowed: Flaw::ErrorSwallowed.is_on(params),
                permit_leaked: Flaw::PermitLeaked.is_on(params),
                answers_counted: Flaw::AnswersCounted.is_on(params),
                deadline_not_passed_on: Flaw::DeadlineNotPassedOn.is_on(params),
                ..Flaws::default()
            },
            ..Policy::default()
        };
        let (time, workers, queue) = (
            Param::SERVICE.get(params),
            Param::WORKERS.get(params) as u32,
            Param::QUEUE.get(params) as u32,
        );
        Microservices {
            names: NodeNames { servers: params.servers, clients: 0 },
            patience: Param::PATIENCE.get(params),
            usual: Service { time, workers, queue, policy, ..Service::default() },
        }
    }

    fn init(&self, me: NodeId) -> Node {
        let behind = self.names.servers().filter(|node| *node > GATEWAY);
        let targets: Vec<Target> = behind.map(Target::once).collect();
        let service = match me {
            USERS => {
                let flaws = self.usual.policy.flaws;
                Service::users(
                    GATEWAY,
                    Policy { timeout: self.patience, flaws, ..Policy::default() },
                )
            }
            GATEWAY if !targets.is_empty() => {
                Service { stages: vec![Stage::Any(targets)], ..self.usual.clone() }
            }
            _ => self.usual.clone(),
        };
        Node::new(me, service)
    }

    fn given(&self, node: &mut Node, words: &[&str]) -> Result<(), String> {
        let service = given::read(node.service().clone(), node.me(), self.names, words)?;
        *node = Node::new(node.me(), service);
        Ok(())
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
        rpc::view::message(msg, self.usual.policy.deadlines)
    }

    fn message_words(&self, msg: &Msg, _names: NodeNames) -> String {
        rpc::view::words(msg)
    }

    fn node_name(&self, node: NodeId, names: NodeNames) -> Option<String> {
        match node {
            USERS => Some("Users".to_string()),
            GATEWAY if names.servers == 2 => Some("Server".to_string()),
            GATEWAY => Some("Gateway".to_string()),
            _ => None,
        }
    }

    fn true_board(&self, board: &mut Board, servers: &Servers<'_, Self>, truth: Truth<'_>) {
        view::fill(board, servers, truth);
    }

    fn observe_truth(
        &self,
        _monitor: &mut (),
        (servers, truth): (&Servers<'_, Self>, Truth<'_>),
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        let state = &servers.states[node.index()];
        match node {
            USERS if !servers.up[node.index()] => {}
            USERS => users::check_open(state.busy().into(), truth, verdicts),
            _ => properties::check(state, self.patience, servers.names, verdicts),
        }
    }

    fn focus(params: &mut Params, rng: &mut Rng) {
        stories::focus(params, rng);
    }

    fn story(params: &Params, rng: &mut Rng) -> Vec<String> {
        stories::graph(params, rng)
    }

    fn warnings(params: &Params, round_trip: Time) -> Vec<String> {
        let warn = |param: keys::Duration| {
            let time = (param.name, param.get(params));
            unless_longer(time, (ROUND_TRIP, round_trip), "answers come too late")
        };
        [Param::PATIENCE, Param::TIMEOUT].into_iter().filter_map(warn).collect()
    }

    fn recovery_time(params: &Params) -> Time {
        // A clock may run at half its speed.
        2 * Param::PATIENCE.get(params) + SECOND
    }

    fn replaceable(_params: &Params) -> &'static [&'static str] {
        &["backend"]
    }

    /// A bulkhead or a short queue fills in every burst of arrivals.
    fn may_refuse(params: &Params) -> bool {
        Param::BULKHEADS.get(params) || Param::QUEUE.get(params) < ROOM_FOR_BURSTS
    }

    fn waive(&self, verdicts: &mut Verdicts) {
        let policy = &self.usual.policy;
        verdicts.waive(
            info::Property::BulkheadsHold,
            policy.bulkhead.is_none().then_some("`bulkheads` is off"),
        );
        verdicts.waive(
            info::Property::NoExpiredWork,
            (!policy.deadlines).then_some("`deadlines` is off"),
        );
    }

    /// A given graph, or a long chain, may be too slow or too narrow for any request.
    fn is_beyond_repair(&self, servers: &Servers<'_, Self>) -> bool {
        let is_given =
            |node: &Node| Digest::of(node.service()) != Digest::of(self.init(node.me()).service());
        // Deadlines keep back the travel of a slow network until many calls have measured a fast one.
        let kept_back = servers.states.iter().map(|node| node.expected_travel());
        let travel = kept_back.filter(|_| self.usual.policy.deadlines).fold(2 * PROMPT, Time::max);
        let chain = u64::from(self.names.servers) * (travel + self.usual.time);
        let is_slow = chain >= self.patience.min(self.usual.policy.timeout);
        servers.states[USERS.index()].busy() == 0
            && (is_slow || servers.states.iter().any(|node| is_given(node)))
    }
}
