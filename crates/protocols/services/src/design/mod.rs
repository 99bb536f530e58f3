//! # Your own design: parts that compose
//!
//! ## Problem
//! A real system is a balancer, services, caches, databases and queues at once. Its slowest
//! requests, its errors and its stale reads come from the way in which they meet, which no model of
//! a single part shows.
//!
//! ## Idea
//! The lines of `docs/reference/design-text.md` name the parts and their calls, and each replica is a node.
//! All parts take *jobs*, which wait for a worker, work, and make their calls step by step (`jobs`),
//! and all make calls with the same timeouts and cures (`caller`, `routes`). Each kind adds its own
//! state: `users`, `cache`, `database`, `queue`, `service`. Requests carry real keys, and answers
//! say which versions were read and written, so hit rates and stale reads are results.
//!
//! ## Messages
//! `Call`, and `Answer`, `Miss` or `Error`; `Fill` for a cache. `Probe` and `Alive` for health.
//! `Replicate`, `Replicated`, `Compare`, `Behind` and `Snapshot` within a database. `Report` and
//! `Orders` for the `control`, which decides on failover and autoscaling.
//!
//! ## Guarantees
//! No request vanishes, no expired value is served, and queues keep their messages.
//! `read_your_writes` and `acknowledged_kept` are promised if the design guarantees them, and also
//! if an `expect` line makes them goals, which the design may then fail.
//!
//! ## How to break it
//! Raise the load, restart the cache, or crash a primary whose replica lags. The flaws are
//! `error_swallowed`, `answers_early`, `promotes_any_replica`, `hit_renews_ttl` and `delivers_once`.
//!
//! ## What is left out
//! A crashed node is silent, and refuses no connection. No call is cancelled, and there are no
//! deadlines or hedges (see `microservices`). All calls of a request use its one key, and all writes
//! can be repeated. Reads and writes take the same time. A snapshot is installed in no time, and a
//! promoted replica drops the writes that it has not applied. Workers and connections never compete
//! for cores or locks. There are no transactions, and one primary takes all writes of a shard. The
//! replicas of a queue do not copy each other's messages. Balancers and queues need no time unless
//! `serve` gives them some. The users and the control are single nodes outside of all regions. A
//! replica that autoscaling has not started is a machine that runs and reports, but takes no
//! requests.
//!
//! ## Reference
//! Beyer et al., "Site Reliability Engineering", chapters 20 to 22. Nygard, "Release It!", the
//! chapters on stability. Nishtala et al., "Scaling Memcache at Facebook", NSDI 2013. The manuals
//! of Kafka (Replication) and Kubernetes (Horizontal Pod Autoscaling).

mod autoscaler;
mod cache;
mod caller;
mod cards;
mod control;
mod database;
mod directory;
mod env;
mod info;
mod jobs;
mod ledger;
mod lru;
mod machine;
mod messages;
mod node;
mod nodes;
mod plan;
mod properties;
mod queue;
mod recovery;
mod replay;
mod routes;
mod rules;
mod service;
mod stale;
mod store;
mod stories;
mod table;
mod trace;
mod users;
mod view;

use std::rc::Rc;

use self::control::Control;
use self::directory::{Directory, REPORT_PERIOD};
use self::env::Env;
use self::info::{Flaws, Note, Property};
use self::machine::Machine;
use self::messages::{Msg, Timer};
use self::node::Node;
use self::plan::Plan;
use super::users::USERS;
use interleave_design::{self as design, Blueprint};
use interleave_model::spec::Nothing;
use interleave_model::types::{NodeId, NodeNames, Time};
use interleave_model::view::{Board, Card, Field, Icon, MessageView, NodeView, Tone};
use interleave_sim::Exceptions;
use interleave_sim::GivenStates;
use interleave_sim::action::Action;
use interleave_sim::doubt::Doubt;
use interleave_sim::info::{Info, Params};
use interleave_sim::load::{Arrival, USUAL_SIZE, size_with};
use interleave_sim::protocol::{Cx, Protocol, Servers, TimerTag};
use interleave_sim::rng::Rng;
use interleave_sim::rules::RuleGroup;
use interleave_sim::session::{LinkConditions, Setup};
use interleave_sim::truth::Truth;
use interleave_sim::verdict::Verdicts;

/// A design.
#[derive(Clone, Debug)]
pub struct Design {
    plan: Rc<Plan>,
    flaws: Flaws,
    seed: u64,
    /// The longest round trip without faults.
    round_trip: Time,
    /// The properties that `expect` lines name.
    goals: Vec<&'static str>,
    /// What is wrong with a setup that no text has given.
    problem: Option<String>,
}

impl Design {
    /// Runs a handler of a node that belongs to a part.
    #[inline(always)]
    fn handle(
        &self,
        node: &mut Node,
        cx: &mut Cx<'_, Self>,
        handler: impl FnOnce(&mut Machine, &mut Env<'_, '_, Self>),
    ) {
        let Node::Machine(machine) = node else { return };
        let (plan, index, directory) =
            (&*self.plan, machine.part.into(), &machine.directory.clone());
        let env =
            &mut Env { plan, flaws: self.flaws, part: plan.part(index), index, directory, cx };
        handler(machine, env);
        machine.settle(env);
    }

    fn crashed(&self, old: &Node, loses_disk: bool) -> Node {
        match old {
            Node::Machine(machine) => {
                Node::Machine(Box::new(machine.crashed(&self.plan, loses_disk)))
            }
            _ => old.clone(),
        }
    }
}

/// The properties that only some designs guarantee.
const CONDITIONAL: [Property; 4] = [
    Property::ReadYourWrites,
    Property::AcknowledgedKept,
    Property::NothingExpired,
    Property::MessagesKept,
];

const NO_ANSWER: Doubt = Doubt::Unmeasured("no request has been answered");

impl Design {
    fn conditional_goals(&self) -> impl Iterator<Item = Property> {
        CONDITIONAL.into_iter().filter(|it| self.goals.contains(&it.id()))
    }

    /// A goal is checked even if the design cannot guarantee it, but then a run can only refute it.
    fn doubt_goals(&self, has_failed_over: bool, verdicts: &mut Verdicts) {
        for property in self.conditional_goals() {
            let why = properties::not_guaranteed(property, &self.plan, has_failed_over);
            if let Some(why) = why.or_else(|| properties::not_tested(property, &self.plan)) {
                verdicts.doubts(property).raise(Doubt::Lasting(why));
            }
        }
    }
}

impl Protocol for Design {
    const INFO: &'static Info = info::INFO;
    const RULES: &'static [RuleGroup] = rules::RULES;
    const TOPICS: &'static [&'static str] = cards::TOPICS;
    /// The reader of designs refuses a part that is declared twice.
    const GIVEN: GivenStates = GivenStates::INDEPENDENT.replaced(|_, _| None);
    const IS_COMPOSED: bool = true;
    const ENTRANCE: Option<NodeId> = Some(USERS);
    const RATES: &'static [u32] =
        &[0, 1, 10, 50, 100, 200, 400, 700, 1_000, 1_500, 2_000, 3_000, 5_000, 7_000, 10_000];
    const HAS_SERVICE_TIME: bool = true;
    const ALARMS: &'static [&'static str] = &[
        Note::TimedOut.id(),
        Note::Retry.id(),
        Note::Redelivered.id(),
        Note::Unhealthy.id(),
        Note::Failover.id(),
        Note::OutOfSync.id(),
        Note::Restored.id(),
    ];
    const SENT_ONCE: &'static [&'static str] = &["Replicate"];
    const NEEDS_DISKS: Option<&'static [&'static str]> = Some(&[]);
    const EXCEPTIONS: Exceptions = Exceptions::NONE.beyond_repair(
        "the settings of this design can fail a request even without a load or a fault",
    );
    type State = Node;
    type Msg = Msg;
    type Service = Nothing;
    type Monitor = properties::Monitor;

    fn new(params: &Params) -> Design {
        let plan = Rc::new(Plan::new(Blueprint::empty(), params.servers));
        Design {
            plan,
            flaws: Flaws::of(params),
            seed: 0,
            round_trip: 0,
            goals: Vec::new(),
            problem: None,
        }
    }

    fn of_setup(setup: &Setup) -> Design {
        let last_delay = setup.script.iter().rev().find_map(|line| match line.action {
            Action::Network(change) => change.delay,
            _ => None,
        });
        let delay = last_delay.unwrap_or(setup.network.delay);
        let round_trip = setup.slowest_link(LinkConditions { delay, ..setup.network }).round_trip();
        let empty = Design { seed: setup.seed, round_trip, ..Design::new(&setup.params) };
        let is_goal =
            |id: &&str| setup.given.iter().any(|(_, it)| it[..] == [design::PROMISE, *id]);
        let goals = Property::INFOS.iter().map(|property| property.id).filter(is_goal).collect();
        match Blueprint::of(setup) {
            Ok(blueprint) => {
                Design { plan: Rc::new(Plan::new(blueprint, setup.params.servers)), goals, ..empty }
            }
            Err(problem) => Design { problem: Some(problem.message), ..empty },
        }
    }

    fn init(&self, me: NodeId) -> Node {
        let (plan, directory) = (&*self.plan, Rc::new(Directory::new(&self.plan)));
        match plan.part_of(me) {
            Some(part) => Node::Machine(Box::new(Machine::new(me, part, plan, directory))),
            None if plan.blueprint.control == Some(me) => {
                Node::Control(Control::new(plan, directory))
            }
            None => Node::Unused,
        }
    }

    fn given(&self, _node: &mut Node, words: &[&str]) -> Result<(), String> {
        match words.first() {
            Some(first) if design::KEYWORDS.contains(first) || *first == design::PROMISE => {
                self.problem.clone().map_or(Ok(()), Err)
            }
            _ => Err("a design takes no given states".to_string()),
        }
    }

    fn on_start(&self, node: &mut Node, cx: &mut Cx<'_, Self>) {
        if let Node::Control(_) = node {
            cx.set_timer(Timer::Report, REPORT_PERIOD, REPORT_PERIOD);
        }
        self.handle(node, cx, |machine, env| machine.on_start(env));
    }

    fn on_crash(&self, old: &Node, _me: NodeId) -> Node {
        self.crashed(old, false)
    }

    /// The control stands for a replicated store, which no single disk takes with it.
    fn on_wipe(&self, old: &Node, _me: NodeId) -> Node {
        self.crashed(old, true)
    }

    fn on_arrival(&self, node: &mut Node, arrival: Arrival, cx: &mut Cx<'_, Self>) {
        self.handle(node, cx, |machine, env| machine.on_arrival(arrival, self.seed, env));
    }

    fn on_message(&self, node: &mut Node, from: NodeId, msg: Msg, cx: &mut Cx<'_, Self>) {
        match (&mut *node, &msg) {
            (Node::Control(control), Msg::Report(report)) => {
                control.on_report(from, *report, &self.plan, cx)
            }
            (Node::Machine(machine), Msg::Orders(new))
                if new.version > machine.directory.version =>
            {
                machine.directory = new.clone();
            }
            _ => {}
        }
        self.handle(node, cx, |machine, env| machine.on_message(from, msg, env));
    }

    fn on_timer(&self, node: &mut Node, timer: TimerTag, cx: &mut Cx<'_, Self>) {
        match node {
            Node::Control(control) => control.on_tick(&self.plan, self.flaws, cx),
            _ => self.on_timer_for(node, timer, 0, cx),
        }
    }

    fn on_timer_for(&self, node: &mut Node, timer: TimerTag, key: u64, cx: &mut Cx<'_, Self>) {
        self.handle(node, cx, |machine, env| machine.on_timer(timer.into(), key, env));
    }

    fn works(&self, server: NodeId) -> bool {
        self.plan.part_of(server).is_some_and(|part| self.plan.part(part).workers.is_some())
    }

    fn kind(msg: &Msg) -> usize {
        msg.kind()
    }

    fn size(msg: &Msg) -> u64 {
        match msg {
            Msg::Replicate(batch) => size_with(batch.writes.len()),
            Msg::Snapshot { rows, .. } => size_with(*rows),
            _ => USUAL_SIZE,
        }
    }

    fn view(&self, node: &Node, _names: NodeNames) -> NodeView {
        view::node(node, &self.plan)
    }

    fn true_fields(&self, node: &Node, _me: NodeId, truth: Truth<'_>) -> Vec<Field> {
        view::true_fields(node, truth)
    }

    fn message_view(&self, msg: &Msg, _names: NodeNames) -> MessageView {
        view::message(msg, &self.plan)
    }

    fn message_words(&self, msg: &Msg, _names: NodeNames) -> String {
        view::words(msg)
    }

    fn is_background(&self, msg: &Msg) -> bool {
        matches!(msg, Msg::Probe | Msg::Alive | Msg::Report(_))
    }

    /// All cards need the truth, so [`Protocol::true_board`] replaces this one.
    fn card(&self, _node: NodeId, _servers: &Servers<'_, Self>) -> Card {
        Card::new(Icon::Server, "", Tone::Neutral)
    }

    fn true_board(&self, board: &mut Board, servers: &Servers<'_, Self>, truth: Truth<'_>) {
        cards::Sight { plan: &self.plan, states: servers.states, up: servers.up, truth }
            .fill(board);
    }

    fn waive(&self, verdicts: &mut Verdicts) {
        for property in CONDITIONAL.into_iter().filter(|it| !self.goals.contains(&it.id())) {
            verdicts.waive(property, properties::not_guaranteed(property, &self.plan, true));
        }
        self.doubt_goals(false, verdicts);
        self.conditional_goals().for_each(|it| verdicts.doubts(it).raise(NO_ANSWER));
    }

    fn observe_truth(
        &self,
        monitor: &mut Self::Monitor,
        (servers, truth): (&Servers<'_, Self>, Truth<'_>),
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        if servers.states[node.index()].database().is_some_and(|it| it.store.epoch > 1) {
            self.doubt_goals(true, verdicts);
        }
        if !monitor.has_answer
            && servers.states[node.index()].users().is_some_and(|it| it.slowest.is_some())
        {
            monitor.has_answer = true;
            self.conditional_goals().for_each(|it| verdicts.doubts(it).dispel(NO_ANSWER));
        }
        properties::check(
            &self.plan,
            monitor,
            (servers.states, truth),
            (node, servers.names),
            verdicts,
        );
    }

    fn own_recovery_time(&self) -> Option<Time> {
        Some(recovery::time(&self.plan))
    }

    fn unrecovered(&self, servers: &Servers<'_, Self>) -> Option<String> {
        recovery::unrecovered(&self.plan, servers.states, servers.names)
    }

    fn is_beyond_repair(&self, servers: &Servers<'_, Self>) -> bool {
        recovery::is_beyond_repair(&self.plan, self.round_trip, servers.states, servers.names)
    }

    fn replaceable(_params: &Params) -> &'static [&'static str] {
        &["replica", "primary", "cache", "backend"]
    }

    fn position(&self, node: NodeId, servers: &Servers<'_, Self>) -> Option<u64> {
        recovery::position(&self.plan, servers.states, node)
    }

    fn story(params: &Params, rng: &mut Rng) -> Vec<String> {
        stories::story(Flaws::of(params), rng)
    }
}
