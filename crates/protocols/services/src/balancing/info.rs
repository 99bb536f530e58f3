//! The static description: parameters, flaws, properties, notes and rules.

use super::super::picking::{Policy, WEIGHT_MAX};
use super::{Msg, Timer};
use crate::users::{ANSWERED, ERROR_SWALLOWED, NO_REQUEST_VANISHES};
use interleave_model::types::{MILLISECOND, SECOND};
use interleave_model::view::Tone;
use interleave_sim::info::*;
use interleave_sim::load::MAX_QUEUE;
use interleave_sim::load_panels::{LATENCY, OUTCOME, THROUGHPUT};
use interleave_sim::rules::{Rule, RuleGroup, Trigger};

const SMOOTH: &str = "nginx, smooth weighted round robin (commit 52327e062)";
const TWO_CHOICES: &str =
    "Mitzenmacher, The Power of Two Choices in Randomized Load Balancing (2001)";
const RENDEZVOUS: &str =
    "Thaler and Ravishankar, Using Name-Based Mappings to Increase Hit Rates (1998)";
const UPSTREAM: &str = "nginx, the upstream module";

pub const INFO: Info = Info {
    id: "balancing",
    title: "Load balancing",
    summary: "A balancer spreads requests over servers: in turn, by weight, by chance, by load or \
              by hash.",
    reference: "nginx's upstream module; Mitzenmacher, The Power of Two Choices (2001)",
    revision: 2,
    servers: Count { default: 5, min: 3, max: 64 },
    clients: Count { default: 0, min: 0, max: 0 },
    params: Param::INFOS,
    flaws: Flaw::INFOS,
    roles: &[
        RoleInfo::new("entrance", "entrances", Tone::Client, "Stands for all users."),
        RoleInfo::new("proxy", "proxies", Tone::Leading, "Picks a server for each request."),
        RoleInfo::new("backend", "backends", Tone::Following, "Works on one request at a time."),
    ],
    messages: Msg::INFOS,
    timers: Timer::INFOS,
    commands: &[
        CommandInfo {
            id: "use",
            args: &[ArgInfo { name: "policy", kind: ArgKind::Word }],
            doc: "The balancer switches to another value of `policy`.",
        },
        CommandInfo {
            id: "weigh",
            args: &[
                ArgInfo { name: "server", kind: ArgKind::Other },
                ArgInfo {
                    name: "weight",
                    kind: ArgKind::Number { min: 0, max: WEIGHT_MAX as u64 },
                },
            ],
            doc: "The balancer gives a server a weight. Weight 0 drains it under every policy.",
        },
    ],
    stage: &[
        StagePart::Graph,
        StagePart::Counts(OUTCOME),
        StagePart::Picture(LATENCY),
        StagePart::Picture(THROUGHPUT),
    ],
    clocks: &[],
    properties: Property::INFOS,
    authority: None,
    notes: Note::INFOS,
};

interleave_sim::params! {
    pub(super) struct Param {
        /// How the balancer picks a server.
        POLICY: Choice<Policy> = "policy" { words: Policy::WORDS, values: &Policy::ALL },
        /// How long a server works on a request, on average.
        SERVICE: Duration = "service" { default: 20 * MILLISECOND, bounds: 100..=10 * SECOND },
        /// Whether the service time varies from request to request.
        FIXED_COST: Choice<bool> = "cost" { "exponential" => false, "fixed" => true },
        /// How many requests can wait at a server. It refuses further ones.
        QUEUE: Count = "queue" { default: 50, bounds: 0..=MAX_QUEUE as u64 },
        /// How long a user, and the balancer, wait for an answer.
        TIMEOUT: Duration = "timeout" { default: SECOND, bounds: MILLISECOND..=60 * SECOND },
    }
}

interleave_sim::flaws! {
    pub(super) enum Flaw {
        ErrorSwallowed = ERROR_SWALLOWED,
        /// The picked server's credit drops to 0, instead of by the sum of all weights.
        CreditReset = "credit_reset" {
            source: SMOOTH,
            caught_by: [Property::ExactShares],
        },
        /// A request that times out still counts as a connection of its server.
        CountLeaks = "count_leaks" {
            source: "nginx, least_conn: only active connections count",
            caught_by: [Property::LessBusyWins],
        },
        /// A key goes to the server at its hash modulo the number of servers in service.
        HashModN = "hash_mod_n" {
            source: RENDEZVOUS,
            caught_by: [Property::KeysStay],
        },
    }
}

interleave_sim::properties! {
    pub(super) enum Property {
        NoRequestVanishes = NO_REQUEST_VANISHES,
        /// In each round, round robin gives every server one request, and `weighted` as many as its
        /// weight.
        ExactShares = "exact_shares" {
            kind: Always,
            title: "Exact shares",
            source: SMOOTH,
        },
        /// Least connections picks a server with the fewest open requests. Two choices never picks
        /// one with more than all others.
        LessBusyWins = "less_busy_wins" {
            kind: Always,
            title: "The less busy server wins",
            source: TWO_CHOICES,
        },
        /// Under `hash`, a key moves only away from a drained server, or to a newly enabled one.
        KeysStay = "keys_stay" {
            kind: Always,
            title: "Keys stay",
            source: RENDEZVOUS,
        },
        Answered = ANSWERED,
    }
}

interleave_sim::notes! {
    pub(super) enum Note {
        /// A server refused a request.
        QueueFull = "queue_full" {
            importance: Detail,
            text: "no room for request {0}",
            plain: "The queue at {node} is full, so {node} refuses request {0}.",
        },
        /// The balancer refused a request.
        NoServer = "no_server" {
            importance: Detail,
            text: "no server for request {0}",
            plain: "All servers are drained, so {node} refuses request {0}.",
        },
        /// A user stopped waiting.
        GaveUp = "gave_up" {
            importance: Detail,
            text: "request {0} timed out",
            plain: "Request {0} is not answered in time, so its user gives up.",
        },
        /// The balancer has a new policy.
        PolicyChanged = "policy_changed" {
            importance: Turn,
            text: "policy {0}",
            plain: "{node} now uses the “{0}” policy to pick servers.",
        },
        /// A server has a new weight.
        Weighed = "weighed" {
            importance: Turn,
            text: "{0} has weight {1}",
            plain: "{node} gives {0} a weight of {1}.",
        },
        /// A server gets no new requests.
        Drained = "drained" {
            importance: Turn,
            text: "{0} is drained",
            plain: "{node} sends no new requests to {0}, which finishes the requests that it \
                    already has.",
        },
        /// A command named no policy.
        UnknownPolicy = "unknown_policy" {
            importance: Step,
            text: "expected one of {0}",
            plain: "{node} does not know that policy. The available policies are {0}.",
        },
        /// A command named no server.
        NotServer = "not_server" {
            importance: Step,
            text: "{0} is no server",
            plain: "{0} is not a server behind {node}, so it has no weight.",
        },
        /// A command went to the wrong node.
        NotBalancer = "not_balancer" {
            importance: Step,
            text: "only for the balancer",
            plain: "Only the balancer accepts this command, so nothing changes at {node}.",
        },
    }
}

pub const RULES: &[RuleGroup] = &[
    RuleGroup {
        when: "When a request reaches the balancer",
        source: UPSTREAM,
        on: &[Trigger::Message("Call")],
        rules: &[
            Rule::noted("If all servers are drained, refuse the request.", &[Note::NoServer.id()]),
            Rule::sends(
                "Pick a server according to the policy: the next in turn, a random server, the \
                 least busy of all, or the less busy of two. With hashing, compute a hash for each \
                 pair of key and server, and pick the server with the highest hash. With weights, \
                 add each server's weight to its credit. Then pick the server with the most \
                 credit, and reduce its credit by the sum of all weights.",
                "Call",
            )
            .flaws(&[Flaw::CreditReset.id(), Flaw::HashModN.id()]),
            Rule::sends("Forward the request, and count it as a connection.", "Call"),
        ],
    },
    RuleGroup {
        when: "At a server",
        source: "A queue with one worker",
        on: &[Trigger::Message("Call"), Trigger::Timer(Timer::Work.id())],
        rules: &[
            Rule::noted(
                "Queue a new request, or refuse it if the queue is full.",
                &[Note::QueueFull.id()],
            ),
            Rule::sends(
                "Answer a finished request, and start the request that has waited longest.",
                "Answer",
            ),
        ],
    },
    RuleGroup {
        when: "When an answer or an error comes back",
        source: UPSTREAM,
        on: &[Trigger::Message("Answer"), Trigger::Message("Error")],
        rules: &[Rule::always("Close the connection, and pass the result on to the user.")
            .flaws(&[Flaw::ErrorSwallowed.id()])],
    },
    RuleGroup {
        when: "When a server takes too long",
        source: UPSTREAM,
        on: &[Trigger::Timer(Timer::Upstream.id())],
        rules: &[Rule::always(
            "Close the connection, and reduce the server's connection count by one.",
        )
        .flaws(&[Flaw::CountLeaks.id()])],
    },
];

pub const KNOBS: &[Knob] = &[
    Knob { param: Param::POLICY.name, label: "Policy", stops: &[] },
    Knob {
        param: Param::SERVICE.name,
        label: "Service time",
        stops: &["5ms", "10ms", "20ms", "30ms", "50ms"],
    },
    Knob {
        param: Param::QUEUE.name,
        label: "Places in a queue",
        stops: &["0", "2", "5", "10", "50", "200"],
    },
];
