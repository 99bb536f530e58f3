//! # Service discovery and health checks
//!
//! ## Problem
//! The instances of a service start, stop and break. A client must find those that work.
//!
//! ## Idea
//! Each instance registers, and keeps renewing a lease. The registry lists the instances whose
//! leases last and, with active checks, whose probes succeed. A new instance is probed at once, and
//! is not listed before it has passed. The client caches that list, so it calls a dead instance for
//! a while. With passive checks it ejects an instance whose requests fail, and with failover it
//! repeats a failed request at another one.
//!
//! ## Messages
//! `Register` and `Deregister`; `Probe` and `Health`; `Lookup` and `List`; `Call`, and its `Answer`
//! or `Error`.
//!
//! ## Guarantees
//! No request vanishes. A list has no instance whose lease has ended, and lacks no healthy one
//! whose lease lasts, by the registry's monotonic clock. The client tries a request as long as its
//! list names an instance.
//!
//! ## How to break it
//! `break` an instance: it renews its lease and passes a shallow check, but fails every request.
//! Cut the registry off from the instances, and it lists none although all of them work. Each flaw
//! breaks one guarantee.
//!
//! ## What is left out
//! The registry is one server with its table in memory, and has no self-preservation as in Eureka.
//! Of Envoy's outlier detection only consecutive errors remain: there is no limit on the ejected
//! share, an ejection ends without a sweep, and one success resets its growing length. Failover
//! assumes idempotent requests.
//!
//! ## Reference
//! Leases and the wait after a start follow Netflix's Eureka, active checks the readiness probes of
//! Kubernetes, and passive checks Envoy's outlier detection with its panic threshold.

mod client;
mod info;
mod instance;
mod properties;
mod registry;
mod rules;
mod view;

use self::client::Client;
use self::instance::Instance;
use self::registry::Registry;
use super::server::letter;
use super::users::USERS;
use info::{Flaw, Note, Param};
use interleave_blocks::warnings::{ROUND_TRIP, unless_longer};
use interleave_model::spec::{Nothing, Shortcut};
use interleave_model::types::{NodeId, NodeNames, SECOND, Time};
use interleave_model::view::{Arrangement, Board, Card, Field, MessageView, NodeView};
use interleave_sim::Demand;
use interleave_sim::Exceptions;
use interleave_sim::Need;
use interleave_sim::command::Command;
use interleave_sim::info::{Info, Knob, Params};
use interleave_sim::load::Arrival;
use interleave_sim::load::size_with;
use interleave_sim::protocol::{Cx, Protocol, Servers, TimerTag};
use interleave_sim::rng::Rng;
use interleave_sim::rules::RuleGroup;
use interleave_sim::truth::Truth;
use interleave_sim::verdict::Verdicts;

/// The client takes the users' requests.
const CLIENT: NodeId = USERS;
const REGISTRY: NodeId = NodeId(1);
const FIRST_INSTANCE: NodeId = NodeId(2);

/// How often an instance renews its lease within the lease's length. Eureka has 30 s and 90 s.
const RENEWALS: u64 = 3;

/// The parameters.
#[derive(Clone, Debug)]
pub struct Discovery {
    lease_us: Time,
    refresh_us: Time,
    /// `None` without active checks.
    depth: Option<Depth>,
    period_us: Time,
    failures: u32,
    passive: bool,
    errors: u32,
    ejection_us: Time,
    failover: bool,
    timeout_us: Time,
    service_us: Time,
    queue: u32,
    error_swallowed: bool,
    lease_never_ends: bool,
    lists_at_once: bool,
    no_panic_mode: bool,
}

/// What a probe tests.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Depth {
    /// That the process answers.
    Shallow,
    /// That it could serve a request: it is not broken, and has none for which the client no longer waits.
    Deep,
}

/// One node.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct State(Node);

#[derive(Clone, Debug, Hash)]
enum Node {
    Client(Client),
    Registry(Registry),
    Instance(Instance),
}

interleave_sim::messages! {
    /// The messages between nodes.
    #[derive(Clone, Debug, Hash)]
    #[doc(hidden)]
    pub enum Msg {
        /// An instance asks for a lease, or renews it.
        Register,
        /// An instance gives up its lease.
        Deregister,
        /// The registry checks an instance.
        Probe {
            /// The number of the round of probes.
            round: u64,
        },
        /// The result of a check.
        Health {
            /// The number of the round of probes.
            round: u64,
            /// True if the instance has passed.
            is_well: bool,
        } as reply,
        /// The client asks for the instances.
        Lookup {
            /// The number of the question.
            number: u64,
        },
        /// The instances that the registry believes to work.
        List {
            /// The number of the question.
            number: u64,
            /// The instances, in order.
            instances: Vec<NodeId>,
        } as reply,
        /// A user's request.
        Call {
            /// The number of the request.
            request: u64,
        },
        /// An instance has served the request.
        Answer {
            /// The number of the request.
            request: u64,
        } as reply,
        /// An instance is broken, or has no room for the request.
        Error {
            /// The number of the request.
            request: u64,
        } as reply,
    }
}

interleave_sim::timers! {
    enum Timer {
        /// A user stops waiting.
        Patience = "patience",
        /// The client stops waiting for an instance.
        Attempt = "attempt",
        /// The client asks for a new list.
        Refresh = "refresh",
        /// The client gives an ejected instance another chance.
        Ejection = "ejection",
        /// The registry looks whether a lease has ended.
        Lease = "lease",
        /// The registry probes all instances.
        Probe = "probe",
        /// The probes without an answer have failed.
        ProbeTimeout = "probe_timeout",
        /// An instance renews its lease.
        Renew = "renew",
        /// An instance has finished a request.
        Work = "work",
    }
}

impl Protocol for Discovery {
    const INFO: &'static Info = &info::INFO;
    const RULES: &'static [RuleGroup] = rules::RULES;
    const KNOBS: &'static [Knob] = info::KNOBS;
    const TOPICS: &'static [&'static str] = &[
        "rate", "failed", "answered", "typical", "slowest", "list", "busy", "silence", "lease",
        "checks", "timeout", "repeated",
    ];
    const ENTRANCE: Option<NodeId> = Some(CLIENT);
    const RATES: &'static [u32] = &[0, 2, 5, 10, 20, 50, 100, 200];
    const HAS_SERVICE_TIME: bool = true;
    const ALARMS: &'static [&'static str] =
        &[Note::Expired.id(), Note::Unhealthy.id(), Note::Failed.id(), Note::Ejected.id()];
    const SENT_ONCE: &'static [&'static str] = &["Call"];
    const IGNORES_KEYS: bool = true;
    const NEEDS_DISKS: Option<&'static [&'static str]> = Some(&[]);
    const NEEDS: &'static [Need] = &[
        Need::on(Flaw::NoPanicMode.id(), Param::PASSIVE.name),
        Need::one_of(Param::PERIOD.name, Param::ACTIVE.name, &["shallow", "deep"]),
        Need::one_of(Param::FAILURES.name, Param::ACTIVE.name, &["shallow", "deep"]),
        Need::on(Param::ERRORS.name, Param::PASSIVE.name),
        Need::on(Param::EJECTION.name, Param::PASSIVE.name),
    ];
    const EXCEPTIONS: Exceptions = Exceptions::NONE.caution(caution).beyond_repair(
        "every instance is broken, down or has left, and only an operator brings one back",
    );
    type State = State;
    type Msg = Msg;
    type Service = Nothing;
    type Monitor = properties::Leases;

    fn new(params: &Params) -> Discovery {
        Discovery {
            lease_us: Param::LEASE.get(params),
            refresh_us: Param::REFRESH.get(params),
            depth: Param::ACTIVE.get(params),
            period_us: Param::PERIOD.get(params),
            failures: Param::FAILURES.get(params) as u32,
            passive: Param::PASSIVE.get(params),
            errors: Param::ERRORS.get(params) as u32,
            ejection_us: Param::EJECTION.get(params),
            failover: Param::FAILOVER.get(params),
            timeout_us: Param::TIMEOUT.get(params),
            service_us: Param::SERVICE.get(params),
            queue: Param::QUEUE.get(params) as u32,
            error_swallowed: Flaw::ErrorSwallowed.is_on(params),
            lease_never_ends: Flaw::LeaseNeverEnds.is_on(params),
            lists_at_once: Flaw::ListsAtOnce.is_on(params),
            no_panic_mode: Flaw::NoPanicMode.is_on(params),
        }
    }

    fn init(&self, me: NodeId) -> State {
        State(match me {
            CLIENT => Node::Client(Client::new(self)),
            REGISTRY => Node::Registry(Registry::default()),
            _ => Node::Instance(Instance::new(self)),
        })
    }

    fn on_start(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        match &mut state.0 {
            Node::Client(client) => client.refresh(self, cx),
            Node::Registry(registry) => registry.on_start(self, cx),
            Node::Instance(instance) => instance.renew(self, cx),
        }
    }

    fn on_crash(&self, old: &State, me: NodeId) -> State {
        match &old.0 {
            Node::Client(_) => self.init(me),
            Node::Registry(_) => State(Node::Registry(Registry::after_crash())),
            Node::Instance(instance) => State(Node::Instance(instance.after_crash(self))),
        }
    }

    fn on_arrival(&self, state: &mut State, arrival: Arrival, cx: &mut Cx<'_, Self>) {
        if let Node::Client(client) = &mut state.0 {
            client.on_arrival(self, arrival.number, cx);
        }
    }

    fn on_message(&self, state: &mut State, from: NodeId, msg: Msg, cx: &mut Cx<'_, Self>) {
        match &mut state.0 {
            Node::Client(client) => client.on_message(self, from, msg, cx),
            Node::Registry(registry) => registry.on_message(self, from, &msg, cx),
            Node::Instance(instance) => instance.on_message(self, &msg, cx),
        }
    }

    fn on_timer(&self, state: &mut State, timer: TimerTag, cx: &mut Cx<'_, Self>) {
        match (&mut state.0, Timer::from(timer)) {
            (Node::Client(client), _) => client.refresh(self, cx),
            (Node::Registry(registry), Timer::Probe) => registry.probe(self, cx),
            (Node::Registry(registry), _) => registry.end_probes(self, cx),
            (Node::Instance(instance), _) => instance.renew(self, cx),
        }
    }

    fn on_timer_for(&self, state: &mut State, timer: TimerTag, key: u64, cx: &mut Cx<'_, Self>) {
        match (&mut state.0, Timer::from(timer)) {
            (Node::Client(client), Timer::Ejection) => client.readmit(NodeId(key as u32), cx),
            (Node::Client(client), Timer::Attempt) => client.on_timeout(self, key, cx),
            (Node::Client(client), _) => client.give_up(key, cx),
            (Node::Registry(registry), _) => registry.on_lease_timer(self, NodeId(key as u32), cx),
            (Node::Instance(instance), _) => instance.on_work(key, cx),
        }
    }

    fn on_command(&self, state: &mut State, command: &Command, cx: &mut Cx<'_, Self>) {
        match &mut state.0 {
            Node::Instance(instance) => instance.on_command(self, command.id, cx),
            _ => cx.report(Note::NotInstance, || []),
        }
    }

    fn prepares_for_load(params: &Params) -> bool {
        Param::ACTIVE.get(params).is_some()
    }

    fn works(&self, server: NodeId) -> bool {
        server >= FIRST_INSTANCE
    }

    fn kind(msg: &Msg) -> usize {
        msg.kind()
    }

    fn size(msg: &Msg) -> u64 {
        size_with(match msg {
            Msg::List { instances, .. } => instances.len(),
            _ => 0,
        })
    }

    fn view(&self, state: &State, _names: NodeNames) -> NodeView {
        view::node(self, &state.0)
    }

    fn true_fields(&self, state: &State, _me: NodeId, truth: Truth<'_>) -> Vec<Field> {
        match &state.0 {
            Node::Instance(instance) => vec![instance.server.busy_field(truth)],
            _ => Vec::new(),
        }
    }

    fn message_view(&self, msg: &Msg, names: NodeNames) -> MessageView {
        view::message(msg, names)
    }

    fn message_words(&self, msg: &Msg, _names: NodeNames) -> String {
        view::words(msg)
    }

    fn is_background(&self, msg: &Msg) -> bool {
        matches!(
            msg,
            Msg::Register
                | Msg::Probe { .. }
                | Msg::Health { is_well: true, .. }
                | Msg::Lookup { .. }
        )
    }

    fn node_name(&self, node: NodeId, names: NodeNames) -> Option<String> {
        match node {
            CLIENT => Some("Client".to_string()),
            REGISTRY => Some("Registry".to_string()),
            _ => letter(node, FIRST_INSTANCE, names),
        }
    }

    fn card(&self, node: NodeId, servers: &Servers<'_, Self>) -> Card {
        view::card(self, node, servers)
    }

    fn true_board(&self, board: &mut Board, servers: &Servers<'_, Self>, truth: Truth<'_>) {
        view::add_load(self, board, servers, truth);
    }

    fn arrangement(&self, names: NodeNames) -> Arrangement {
        let instances = names.servers().skip(FIRST_INSTANCE.index()).collect();
        Arrangement::Tiers(vec![vec![CLIENT, REGISTRY], instances])
    }

    fn shortcuts(&self, state: &State, _me: NodeId, _names: NodeNames) -> Vec<Shortcut> {
        let Node::Instance(instance) = &state.0 else { return Vec::new() };
        let health = if instance.is_broken { ("Mend", "mend") } else { ("Break", "break") };
        let presence = if instance.has_left { ("Join", "join") } else { ("Leave", "leave") };
        [health, presence].map(|(label, words)| Shortcut::new(label, words)).into()
    }

    fn observe_truth(
        &self,
        leases: &mut properties::Leases,
        (servers, truth): (&Servers<'_, Self>, Truth<'_>),
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        match &servers.states[node.index()].0 {
            Node::Client(client) => properties::check_client(client, truth, verdicts),
            Node::Registry(registry) => {
                leases.observe(
                    self,
                    registry,
                    (truth.monotonic(REGISTRY), servers.names),
                    verdicts,
                );
            }
            Node::Instance(_) => {}
        }
    }

    fn unrecovered(&self, servers: &Servers<'_, Self>) -> Option<String> {
        properties::wrong_entry(self, servers)
    }

    fn focus(params: &mut Params, rng: &mut Rng) {
        params.servers += rng.below(3) as u32;
        let passive = Flaw::NoPanicMode.is_on(params) || rng.chance(500_000);
        Param::PASSIVE.set(params, passive);
        Param::FAILOVER.set(params, rng.chance(500_000));
    }

    fn story(params: &Params, rng: &mut Rng) -> Vec<String> {
        let lines = (0..rng.below(4)).map(|_| {
            let at = rng.below(1_500);
            let instance = rng.between(u64::from(FIRST_INSTANCE.0) + 1, params.servers.into());
            match rng.below(4) {
                0 => format!("at {at}ms n{instance} leave"),
                1 => format!("at {at}ms crash n{instance}"),
                _ => format!("at {at}ms n{instance} break"),
            }
        });
        lines.collect()
    }

    fn warnings(params: &Params, round_trip: Time) -> Vec<String> {
        let it = Discovery::new(params);
        let (lease, trip) = ((Param::LEASE.name, it.lease_us), (ROUND_TRIP, round_trip));
        let warnings = [
            unless_longer(lease, trip, "leases may end before their renewals arrive"),
            unless_longer(
                (Param::TIMEOUT.name, it.timeout_us),
                ("`service` plus a round trip", it.service_us + round_trip),
                "requests and probes may fail in vain",
            ),
            it.depth.and_then(|_| {
                unless_longer(
                    (Param::PERIOD.name, it.period_us),
                    trip,
                    "healthy instances may fail their probes",
                )
            }),
        ];
        warnings.into_iter().flatten().collect()
    }

    fn recovery_time(params: &Params) -> Time {
        let it = Discovery::new(params);
        let probes = it.depth.map_or(0, |_| u64::from(it.failures + 1) * it.period_us);
        // An instance fails deep probes until it has worked off its late requests.
        let is_deep = it.depth == Some(Depth::Deep);
        let backlog = if is_deep { u64::from(it.queue + 1) * it.service_us } else { 0 };
        2 * (it.lease_us + probes + it.refresh_us + client::patience(&it)) + backlog + SECOND
    }

    fn replaceable(_params: &Params) -> &'static [&'static str] {
        &["instance"]
    }

    /// Only an operator brings back an instance that is broken or has left.
    fn is_beyond_repair(&self, servers: &Servers<'_, Self>) -> bool {
        let serves = |(state, up): (&std::rc::Rc<State>, &bool)| {
            *up && matches!(&state.0, Node::Instance(it) if !it.is_broken && !it.has_left)
        };
        self.unrecovered(servers).is_none() && !servers.states.iter().zip(servers.up).any(serves)
    }
}

/// Says why even a run without faults is not calm.
fn caution(params: &Params, demand: Demand) -> Option<String> {
    // A request may have to wait for two others. Random arrivals come in bursts, so they must be
    // rare enough that no burst fills the queue or outlasts the timeout.
    let service = Param::SERVICE.get(params).max(1);
    let time = Param::TIMEOUT.get(params).saturating_sub(demand.network.round_trip() + 1);
    let room = Param::QUEUE.get(params).min(time / service);
    let is_rare = 40 * u64::from(demand.rate) * service <= room * SECOND;
    (room < 3 || !demand.is_even && !is_rare).then(|| {
        format!(
            "`queue` and `timeout` let only {room} of the requests wait at an instance, so \
             a burst may make some fail."
        )
    })
}
