//! The settings of each line, with their bounds and defaults. The parser and the page's forms read
//! the same tables.

use super::model::Kind;
use interleave_model::types::{MILLISECOND, SECOND, Time};
use interleave_sim::load::{MAX_KEYS, MAX_QUEUE};

/// The most nodes of a design. It is the limit of every scenario.
pub const NODES_MAX: u32 = 64;
/// The most lines `call`.
pub const CALLS_MAX: usize = 200;
/// The most kinds of request.
pub const REQUESTS_MAX: usize = 16;
/// The most calls that one request may cause, without retries.
pub const FAN_OUT_MAX: u64 = 1_000;
/// The longest name, in letters.
pub const NAME_MAX: usize = 16;

const MINUTE: Time = 60 * SECOND;

/// A setting `name=value`.
#[derive(Debug, PartialEq, Eq)]
pub struct Setting {
    /// The word before the `=`.
    pub name: &'static str,
    /// Its name in a form.
    pub label: &'static str,
    /// Its meaning, in a sentence.
    pub doc: &'static str,
    pub form: Form,
    /// The value of a line without the setting, as a text has it. Empty if there is none.
    pub default: &'static str,
    /// True if `off` is a value besides those of the form.
    pub can_be_off: bool,
}

/// The values that a setting takes. Bounds are inclusive.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Form {
    Count(u32, u32),
    Time(Time, Time),
    /// A time, or `exp(TIME)` for an exponential distribution.
    Work(Time, Time),
    /// A share of at least so many millionths.
    Share(u32),
    /// `on` or `off`.
    Flag,
    Words(&'static [&'static str]),
    /// Names of regions, separated by commas.
    Regions,
    /// Names of kinds of request, separated by commas.
    Requests,
    /// The name of a cache.
    Cache,
}

/// Declares settings: `CONSTANT: "name" "Label" = "default" in FORM, or off;`.
macro_rules! settings {
    ($(
        $(#[doc = $doc:literal])+
        $constant:ident: $name:literal $label:literal = $default:literal in $form:expr $(, or $off:ident)?;
    )+) => {$(
        $(#[doc = $doc])+
        pub const $constant: &Setting = &Setting {
            name: $name,
            label: $label,
            doc: concat!($($doc),+).trim_ascii(),
            form: $form,
            default: $default,
            can_be_off: !concat!($(stringify!($off))?).is_empty(),
        };
    )+};
}

const NODES: Form = Form::Count(1, NODES_MAX - 1);
const WAIT: Form = Form::Time(MILLISECOND, MINUTE);
const POLICIES: &[&str] =
    &["round_robin", "weighted", "random", "least_connections", "two_choices", "hash"];

settings! {
    /// The regions over which the replicas are spread, starting with the first region.
    IN: "in" "Regions" = "" in Form::Regions;
    /// The part is close to every region, like a CDN, and survives the loss of any region.
    GLOBAL: "global" "Outside all regions" = "off" in Form::Flag;
    /// How many nodes do the same work.
    REPLICAS: "replicas" "Replicas" = "1" in NODES;

    /// How long a user waits for each attempt.
    PATIENCE: "patience" "Patience" = "2s" in WAIT;

    /// How the balancer picks a server.
    POLICY: "policy" "Policy" = "round_robin" in Form::Words(POLICIES);
    /// The time between health checks. A server that misses two checks gets no requests while
    /// another server is healthy.
    CHECK: "check" "Health check" = "1s" in Form::Time(50 * MILLISECOND, MINUTE), or off;
    /// The rate limit of a replica, per second. Further requests are refused.
    LIMIT: "limit" "Rate limit" = "off" in Form::Count(1, 100_000), or off;

    /// How many requests a replica handles at once.
    WORKERS: "workers" "Workers" = "16" in Form::Count(1, 10_000);
    /// How many requests can wait at a node. More are refused.
    QUEUE: "queue" "Queue" = "100" in Form::Count(0, MAX_QUEUE);
    /// The median time for a request, without its calls. Write `exp(5ms)` for exponential times
    /// with a mean of 5 ms.
    TIME: "time" "Own work" = "5ms" in Form::Work(10, MINUTE);
    /// The 99th percentile of `time`. With `off`, the time does not vary.
    P99: "p99" "Own work, p99" = "off" in Form::Time(10, MINUTE), or off;
    /// The share of requests that fail after the work.
    ERRORS: "errors" "Errors" = "0%" in Form::Share(0);
    /// A worker stays busy until its calls are answered. With `off`, the worker is free after its
    /// own work.
    BLOCKING: "blocking" "Workers wait for calls" = "on" in Form::Flag;
    /// Turns on autoscaling, up to this number of replicas.
    MAX: "max" "Autoscale up to" = "off" in NODES, or off;
    /// The utilization that autoscaling aims for.
    TARGET: "target" "Target busy share" = "70%" in Form::Share(10_000);
    /// How often autoscaling decides.
    EVERY: "every" "Decide every" = "2s" in Form::Time(500 * MILLISECOND, 10 * MINUTE);
    /// How long a new replica takes to start before it gets requests.
    STARTUP: "startup" "Start-up time" = "5s" in Form::Time(0, 10 * MINUTE);
    /// How long the load must stay low before autoscaling stops a replica.
    COOLDOWN: "cooldown" "Cooldown" = "30s" in Form::Time(0, 10 * MINUTE);

    /// How many keys a replica holds. The least recently used key is evicted.
    CACHE_CAPACITY: "capacity" "Keys" = "1000" in Form::Count(1, MAX_KEYS);
    /// How long a stored value stays valid.
    TTL: "ttl" "Time to live" = "60s" in Form::Time(MILLISECOND, 60 * MINUTE), or off;
    /// Only one request fetches a missing key, and the others wait for it.
    COALESCE: "coalesce" "Coalesce misses" = "off" in Form::Flag;
    /// The time for a lookup. A replica does one lookup at a time.
    LOOKUP_TIME: "time" "Lookup time" = "50us" in Form::Work(10, MINUTE);

    /// How many copies there are besides the primary.
    FOLLOWERS: "replicas" "Replicas besides the primary" = "0" in Form::Count(0, NODES_MAX - 2);
    /// The number of shards. Each has a primary and its replicas.
    SHARDS: "shards" "Shards" = "1" in Form::Count(1, 26);
    /// How many queries a node runs at once.
    CONNECTIONS: "connections" "Connections" = "10" in Form::Count(1, 10_000);
    /// The median time of a query. Write `exp(5ms)` for exponential times with a mean of 5 ms.
    QUERY_TIME: "time" "Query time" = "5ms" in Form::Work(10, MINUTE);
    /// The 99th percentile of `time`. With `off`, the time does not vary.
    QUERY_P99: "p99" "Query time, p99" = "off" in Form::Time(10, MINUTE), or off;
    /// Which nodes serve reads.
    READS: "reads" "Read from" = "any" in Form::Words(&["any", "primary", "replicas"]);
    /// The delay from a commit until the write is sent to the replicas. Ignored with `sync`.
    LAG: "lag" "Replica lag" = "100ms" in Form::Time(0, MINUTE);
    /// The time that a replica needs to apply each write. By default, a tenth of `time`.
    APPLY: "apply" "Time to apply a write" = "" in Form::Time(0, MINUTE);
    /// A write is answered only when the replicas have applied it.
    SYNC: "sync" "Synchronous" = "off" in Form::Flag;
    /// If the primary is silent for this long, a replica becomes the new primary.
    FAILOVER: "failover" "Failover after" = "2s" in Form::Time(SECOND, 10 * MINUTE), or off;

    /// How many messages a replica holds for each consumer. More are refused.
    QUEUE_CAPACITY: "capacity" "Messages" = "10000" in Form::Count(1, MAX_QUEUE);
    /// How long a consumer may take before the message is delivered again.
    REDELIVERY: "redelivery" "Redeliver after" = "5s" in WAIT;
    /// After this many failed deliveries, the queue sets a message aside as a dead letter.
    DELIVERIES: "deliveries" "Deliveries" = "3" in Form::Count(1, 100);

    /// How long the caller waits for each attempt.
    TIMEOUT: "timeout" "Timeout" = "1s" in WAIT;
    /// How many times the caller retries after a failed attempt.
    RETRIES: "retries" "Retries" = "0" in Form::Count(0, 10);
    /// The wait before the first retry. It doubles with each retry.
    BACKOFF: "backoff" "Backoff" = "off" in WAIT, or off;
    /// Each wait before a retry is a random fraction of the backoff.
    JITTER: "jitter" "Jitter" = "on" in Form::Flag;
    /// The caller has 10 tokens, and retries only while more than 5 are left. A failure costs
    /// 1 token, and a success earns 0.1.
    BUDGET: "budget" "Retry budget" = "off" in Form::Flag;
    /// When 5 of the last 10 attempts have failed, the breaker opens for this long. While it is
    /// open, calls fail at once.
    BREAKER: "breaker" "Circuit breaker" = "off" in WAIT, or off;
    /// How many unanswered calls a replica may have. Further calls fail at once.
    BULKHEAD: "bulkhead" "Bulkhead" = "off" in Form::Count(1, 10_000), or off;

    /// Whether the call reads or writes. With `same`, it does what the request does.
    DOES: "does" "Does" = "same" in Form::Words(&["same", "read", "write"]);
    /// The kinds of request that make the call. By default, all do.
    FOR: "for" "Only for" = "" in Form::Requests;
    /// The share of requests that make the call.
    CHANCE: "chance" "Chance" = "100%" in Form::Share(1);
    /// `sequence` starts after the previous call, and `parallel` together with it. With `async`,
    /// the request does not wait for the call.
    MODE: "mode" "Order" = "sequence" in Form::Words(&["sequence", "parallel", "async"]);
    /// How many copies of the call are made at once.
    TIMES: "times" "Times" = "1" in Form::Count(1, 100);
    /// The request succeeds even if the call fails.
    OPTIONAL: "optional" "Optional" = "off" in Form::Flag;
    /// Reads try this cache first, and fill it after a miss. Writes remove their key from it.
    CACHE: "cache" "Cache" = "" in Form::Cache;
    /// The weight of each replica of the called part, if the balancer's policy is `weighted`.
    WEIGHT: "weight" "Weight" = "1" in Form::Count(1, 100);

    /// The share of all requests. Kinds without a share split the rest equally.
    SHARE: "share" "Share" = "" in Form::Share(0);
    /// Whether the request reads or writes its key.
    REQUEST_DOES: "does" "Does" = "read" in Form::Words(&["read", "write"]);
}

/// What a kind of request does if its line does not say: one that is named `write` writes.
pub fn usual_access(request: &str) -> &'static str {
    if request.eq_ignore_ascii_case("write") { "write" } else { REQUEST_DOES.default }
}

/// The settings of a line `request`.
pub const REQUEST_SETTINGS: &[&Setting] = &[SHARE, REQUEST_DOES];

/// The settings of a call that the line of its caller can give for all its calls.
pub const GUARDS: &[&Setting] = &[TIMEOUT, RETRIES, BACKOFF, JITTER, BUDGET, BREAKER, BULKHEAD];

/// The settings that the call of any kind of part can have.
pub fn call_settings() -> Vec<&'static Setting> {
    [Kind::Service.call_settings(), vec![WEIGHT]].concat()
}

impl Kind {
    /// The settings of a part, the most telling first.
    pub fn settings(self) -> Vec<&'static Setting> {
        let lists: &[&[&Setting]] = match self {
            Kind::Users => &[&[PATIENCE], &GUARDS[1..]],
            Kind::Balancer => &[&[REPLICAS, POLICY, CHECK, LIMIT, IN], GUARDS, &[GLOBAL]],
            Kind::Service => &[
                &[REPLICAS, WORKERS, TIME, P99, IN],
                GUARDS,
                &[QUEUE, ERRORS, BLOCKING, MAX, TARGET, EVERY, STARTUP, COOLDOWN],
            ],
            Kind::Cache => {
                &[&[REPLICAS, CACHE_CAPACITY, TTL, COALESCE, IN, LOOKUP_TIME], GUARDS, &[GLOBAL]]
            }
            Kind::Database => &[
                &[FOLLOWERS, SHARDS, CONNECTIONS, QUERY_TIME, QUERY_P99, IN],
                &[READS, SYNC, LAG, APPLY, FAILOVER, QUEUE],
            ],
            Kind::Queue => &[&[REPLICAS, QUEUE_CAPACITY, REDELIVERY, DELIVERIES, IN]],
        };
        lists.concat()
    }

    /// The settings of a call that a part of this kind makes.
    pub fn call_settings(self) -> Vec<&'static Setting> {
        const STEP: &[&Setting] = &[DOES, FOR, CHANCE, MODE, TIMES, OPTIONAL];
        let lists: &[&[&Setting]] = match self {
            Kind::Users => &[STEP, &GUARDS[1..]],
            Kind::Balancer => &[&[FOR, WEIGHT], GUARDS],
            Kind::Service => &[&[CACHE], STEP, GUARDS],
            Kind::Cache => &[STEP, GUARDS],
            Kind::Database => &[],
            Kind::Queue => &[&[DOES, FOR]],
        };
        lists.concat()
    }
}
