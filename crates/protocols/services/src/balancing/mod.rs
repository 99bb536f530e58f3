//! # Load balancing
//!
//! ## Problem
//! Several servers can answer the same requests. Each request should go where it waits least, but
//! requests differ in cost, and servers in speed.
//!
//! ## Idea
//! A balancer stands between users and servers, and picks a server by its policy. Round robin,
//! weights, chance and hashing ignore what the servers are doing. Least connections and two choices
//! count the requests that each server has not answered yet, and so avoid a slow one.
//!
//! ## Messages
//! `Call` goes from the users to the balancer and on to a server. `Answer` or `Error` comes back.
//!
//! ## Guarantees
//! No request vanishes. Each policy keeps its own promise: exact shares in every round, no
//! needlessly busy server, or a key that stays on its server.
//!
//! ## How to break it
//! Slow down one server under round robin. Send a popular key to `hash`. Under least connections, a
//! server that fails quickly looks idle. Each flaw breaks one guarantee.
//!
//! ## What is left out
//! Health checks and retries, which `discovery` has. There is one balancer, so its counts cover all
//! requests. Only `weighted` reads the size of a weight. A server has one worker, and finishes a
//! request even if its user has left. A duplicate that arrives after the answer is served again.
//!
//! ## Reference
//! nginx's smooth weighted round robin (commit 52327e062). M. Mitzenmacher: *The Power of Two
//! Choices in Randomized Load Balancing* (2001). Hashing is Thaler and Ravishankar's (1998).

mod balancer;
mod info;
mod properties;
mod view;

use self::balancer::Balancer;
use super::picking::Policy;
#[doc(hidden)]
pub use super::picking::WEIGHT_MAX;
use super::server::{Server, letter};
use super::users::{USERS, Users};
use info::{Flaw, Note, Param};
use interleave_blocks::warnings::{unless_longer, unless_roomy};
use interleave_model::spec::{Nothing, Shortcut};
use interleave_model::types::{NodeId, NodeNames, SECOND, Time};
use interleave_model::view::{Arrangement, Board, Card, Field, MessageView, NodeView};
use interleave_sim::Exceptions;
use interleave_sim::Need;
use interleave_sim::action::Delay;
use interleave_sim::command::Command;
use interleave_sim::declare::Unhashed;
use interleave_sim::info::{Info, Knob, Params};
use interleave_sim::load::{Arrival, Fate};
use interleave_sim::protocol::{Cx, Protocol, Servers, TimerTag};
use interleave_sim::rng::Rng;
use interleave_sim::rules::RuleGroup;
use interleave_sim::truth::Truth;
use interleave_sim::verdict::Verdicts;

const BALANCER: NodeId = NodeId(1);
const FIRST_SERVER: NodeId = NodeId(2);

/// The parameters.
#[derive(Clone, Debug)]
pub struct Balancing {
    servers: u32,
    policy: Policy,
    service_us: Time,
    is_service_fixed: bool,
    queue: u32,
    timeout_us: Time,
    error_swallowed: bool,
    credit_reset: bool,
    count_leaks: bool,
    hash_mod_n: bool,
}

/// One node.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct State(Node);

#[derive(Clone, Debug, Hash)]
enum Node {
    Users(Users),
    Balancer(Balancer),
    Server(Server<Call>),
}

/// A user's request.
#[derive(Clone, Copy, Debug, Hash)]
#[doc(hidden)]
pub struct Call {
    request: u64,
    key: u32,
    /// The true time at which the user gives up, for pictures.
    wanted_until: Unhashed<Time>,
}

interleave_sim::messages! {
    /// The messages between nodes.
    #[derive(Clone, Debug, Hash)]
    #[doc(hidden)]
    pub enum Msg {
        /// A request, on its way to the balancer or to a server.
        Call(Call),
        /// A server has worked through the request.
        Answer {
            /// The number of the request.
            request: u64,
        } as reply,
        /// No server has room for the request.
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
        /// The balancer stops waiting for a server.
        Upstream = "upstream",
        /// A server has finished a request.
        Work = "work",
    }
}

impl Balancing {
    fn at_users(&self, users: &mut Users, msg: &Msg, cx: &mut Cx<'_, Self>) {
        match *msg {
            Msg::Answer { request } => users.end(request, Fate::Answered, cx),
            Msg::Error { request } if self.error_swallowed => users.forget(request, cx),
            Msg::Error { request } => users.end(request, Fate::Refused, cx),
            Msg::Call(_) => None,
        };
    }

    fn at_server(&self, server: &mut Server<Call>, msg: &Msg, cx: &mut Cx<'_, Self>) {
        let Msg::Call(call) = *msg else { return };
        let time = match self.is_service_fixed {
            true => self.service_us,
            false => cx.sample(Delay::Tail { base: 0, mean: self.service_us }),
        };
        if server.offer(call, time, cx).is_err() {
            cx.report(Note::QueueFull, || [call.request.into()]);
            cx.send(BALANCER, Msg::Error { request: call.request });
        }
    }
}

impl Protocol for Balancing {
    const INFO: &'static Info = &info::INFO;
    const RULES: &'static [RuleGroup] = info::RULES;
    const KNOBS: &'static [Knob] = info::KNOBS;
    const TOPICS: &'static [&'static str] = &[
        "rate",
        "failed",
        "answered",
        "typical",
        "slowest",
        "policy",
        "compared",
        "counts",
        "queue",
        "busy",
        "got",
        "open_requests",
        "capacity",
    ];
    const ENTRANCE: Option<NodeId> = Some(USERS);
    const RATES: &'static [u32] = &[0, 5, 10, 20, 30, 50, 60, 75, 100, 150, 250, 500, 1_000];
    const HAS_SERVICE_TIME: bool = true;
    const ALARMS: &'static [&'static str] = &[Note::QueueFull.id(), Note::GaveUp.id()];
    const NEEDS_DISKS: Option<&'static [&'static str]> = Some(&[]);
    const NEEDS: &'static [Need] = &[
        Need::one_of(Flaw::CreditReset.id(), Param::POLICY.name, &["weighted"]).or_command("use"),
        Need::one_of(Flaw::HashModN.id(), Param::POLICY.name, &["hash"]).or_command("use"),
        Need::one_of(Need::KEYS, Param::POLICY.name, &["hash"]).or_command("use"),
    ];
    const EXCEPTIONS: Exceptions = Exceptions::NONE
        .caution(|params, _| unless_roomy(Param::QUEUE.name, Param::QUEUE.get(params)))
        .beyond_repair("every server is drained, and only an operator enables one");
    type State = State;
    type Msg = Msg;
    type Service = Nothing;
    type Monitor = properties::Picks;

    fn new(params: &Params) -> Balancing {
        Balancing {
            servers: params.servers - FIRST_SERVER.0,
            policy: Param::POLICY.get(params),
            service_us: Param::SERVICE.get(params),
            is_service_fixed: Param::FIXED_COST.get(params),
            queue: Param::QUEUE.get(params) as u32,
            timeout_us: Param::TIMEOUT.get(params),
            error_swallowed: Flaw::ErrorSwallowed.is_on(params),
            credit_reset: Flaw::CreditReset.is_on(params),
            count_leaks: Flaw::CountLeaks.is_on(params),
            hash_mod_n: Flaw::HashModN.is_on(params),
        }
    }

    fn init(&self, me: NodeId) -> State {
        State(match me {
            USERS => Node::Users(Users::new(self.timeout_us, Timer::Patience)),
            BALANCER => Node::Balancer(Balancer::new(self.policy, (0..self.servers).map(|_| 1))),
            _ => Node::Server(Server::new(self.queue, Timer::Work)),
        })
    }

    fn on_crash(&self, old: &State, me: NodeId) -> State {
        match &old.0 {
            Node::Balancer(balancer) => State(Node::Balancer(balancer.only_settings())),
            _ => self.init(me),
        }
    }

    fn given(&self, state: &mut State, words: &[&str]) -> Result<(), String> {
        let (Node::Balancer(balancer), ["weights", words @ ..]) = (&mut state.0, words) else {
            return Err("only the balancer takes a state, such as `given n2 weights 5 1 1`".into());
        };
        let weight = |word: &&str| word.parse().ok().filter(|weight| *weight <= WEIGHT_MAX);
        let weights = words.iter().map(weight).collect::<Option<Vec<u32>>>();
        let weights = weights.filter(|it| it.len() == self.servers as usize).ok_or_else(|| {
            format!(
                "expected a weight from 0 to {WEIGHT_MAX} for each server, {} in all",
                self.servers
            )
        })?;
        *balancer = Balancer::new(self.policy, weights);
        Ok(())
    }

    fn on_arrival(&self, state: &mut State, arrival: Arrival, cx: &mut Cx<'_, Self>) {
        let Node::Users(users) = &mut state.0 else { return };
        users.admit(arrival.number, (), cx);
        let wanted_until = Unhashed(cx.true_time() + self.timeout_us);
        cx.count_attempt();
        cx.send(
            BALANCER,
            Msg::Call(Call { request: arrival.number, key: arrival.key, wanted_until }),
        );
    }

    fn on_message(&self, state: &mut State, from: NodeId, msg: Msg, cx: &mut Cx<'_, Self>) {
        match (&mut state.0, &msg) {
            (Node::Users(users), _) => self.at_users(users, &msg, cx),
            (Node::Server(server), _) => self.at_server(server, &msg, cx),
            (Node::Balancer(balancer), Msg::Call(call)) => balancer.on_call(self, *call, cx),
            (Node::Balancer(balancer), Msg::Answer { request } | Msg::Error { request }) => {
                if balancer.on_response(from, *request, cx) {
                    cx.send(USERS, msg);
                }
            }
        }
    }

    fn on_timer_for(&self, state: &mut State, _timer: TimerTag, key: u64, cx: &mut Cx<'_, Self>) {
        // Each kind of node has only one kind of timer.
        match &mut state.0 {
            Node::Users(users) => {
                users.end(key, Fate::TimedOut, cx);
                cx.report(Note::GaveUp, || [key.into()]);
            }
            Node::Balancer(balancer) => balancer.on_timeout(self, key),
            Node::Server(server) => {
                if let Some(Call { request, .. }) = server.finish(key, cx) {
                    cx.count_served();
                    cx.send(BALANCER, Msg::Answer { request });
                }
            }
        }
    }

    fn on_command(&self, state: &mut State, command: &Command, cx: &mut Cx<'_, Self>) {
        match (&mut state.0, command.id) {
            (Node::Balancer(balancer), "use") => balancer.use_policy(command.word(0), cx),
            (Node::Balancer(balancer), _) => {
                balancer.weigh(command.node(0), command.number(1) as u32, cx);
            }
            _ => cx.report(Note::NotBalancer, || []),
        }
    }

    fn works(&self, server: NodeId) -> bool {
        server >= FIRST_SERVER
    }

    fn kind(msg: &Msg) -> usize {
        msg.kind()
    }

    fn view(&self, state: &State, _names: NodeNames) -> NodeView {
        view::node(&state.0)
    }

    fn true_fields(&self, state: &State, _me: NodeId, truth: Truth<'_>) -> Vec<Field> {
        match &state.0 {
            Node::Server(server) => vec![server.busy_field(truth)],
            _ => Vec::new(),
        }
    }

    fn message_view(&self, msg: &Msg, _names: NodeNames) -> MessageView {
        view::message(msg)
    }

    fn message_words(&self, msg: &Msg, _names: NodeNames) -> String {
        match msg {
            Msg::Call(Call { request, .. }) => format!("request {request}"),
            Msg::Answer { request } => format!("answer {request}"),
            Msg::Error { request } => format!("no room for {request}"),
        }
    }

    fn node_name(&self, node: NodeId, names: NodeNames) -> Option<String> {
        match node {
            USERS => Some("Users".to_string()),
            BALANCER => Some("Balancer".to_string()),
            _ => letter(node, FIRST_SERVER, names),
        }
    }

    fn card(&self, node: NodeId, servers: &Servers<'_, Self>) -> Card {
        view::card(node, servers)
    }

    fn true_board(&self, board: &mut Board, servers: &Servers<'_, Self>, truth: Truth<'_>) {
        view::add_load(self, board, servers, truth);
    }

    fn arrangement(&self, names: NodeNames) -> Arrangement {
        let servers = names.servers().skip(FIRST_SERVER.index()).collect();
        Arrangement::Tiers(vec![vec![USERS], vec![BALANCER], servers])
    }

    fn shortcuts(&self, state: &State, _me: NodeId, names: NodeNames) -> Vec<Shortcut> {
        match &state.0 {
            Node::Balancer(balancer) => view::shortcuts(balancer, names),
            _ => Vec::new(),
        }
    }

    fn observe_truth(
        &self,
        picks: &mut properties::Picks,
        (servers, truth): (&Servers<'_, Self>, Truth<'_>),
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        match &servers.states[node.index()].0 {
            Node::Users(users) => users.check(truth, verdicts),
            Node::Balancer(balancer) => picks.observe(balancer, servers.names, verdicts),
            Node::Server(_) => {}
        }
    }

    fn focus(params: &mut Params, rng: &mut Rng) {
        params.servers += rng.below(3) as u32;
        let flawed = Balancing::new(params);
        if flawed.error_swallowed {
            Param::QUEUE.set(params, 0);
        }
        for (is_on, policy) in [
            (flawed.credit_reset, Policy::Weighted),
            (flawed.count_leaks, Policy::LeastConnections),
            (flawed.hash_mod_n, Policy::Hash),
        ] {
            if is_on {
                Param::POLICY.set(params, policy);
            }
        }
    }

    fn story(params: &Params, rng: &mut Rng) -> Vec<String> {
        let changes = (0..rng.below(5)).map(|_| {
            let at = rng.below(2_000);
            let server = rng.between(u64::from(FIRST_SERVER.0) + 1, params.servers.into());
            match rng.below(4) {
                0 => {
                    let policy = Policy::WORDS[rng.below(Policy::WORDS.len() as u64) as usize];
                    format!("at {at}ms n2 use {policy}")
                }
                _ => format!("at {at}ms n2 weigh n{server} {}", rng.below(4)),
            }
        });
        changes.collect()
    }

    fn recovery_time(params: &Params) -> Time {
        2 * Param::TIMEOUT.get(params) + SECOND
    }

    fn replaceable(_params: &Params) -> &'static [&'static str] {
        &["proxy", "backend"]
    }

    /// Only an operator enables a drained server.
    fn is_beyond_repair(&self, servers: &Servers<'_, Self>) -> bool {
        let Node::Balancer(balancer) = &servers.states[BALANCER.index()].0 else { return false };
        balancer.backends.iter().all(|backend| backend.weight == 0)
    }

    fn warnings(params: &Params, round_trip: Time) -> Vec<String> {
        let timeout = (Param::TIMEOUT.name, Param::TIMEOUT.get(params));
        let needed =
            ("`service` plus two round trips", Param::SERVICE.get(params) + 2 * round_trip);
        Vec::from_iter(unless_longer(timeout, needed, "answers come too late"))
    }
}
