//! The types of a design. Parts and kinds of request refer to each other by their indices.

use interleave_model::types::{MILLISECOND, NodeId, Time};
use interleave_sim::region::same_name;

/// The first words of the lines of a design.
pub const KEYWORDS: &[&str] =
    &["users", "balancer", "service", "cache", "database", "queue", "request", "call"];

/// The name of the node that decides on failover and autoscaling.
pub const CONTROL: &str = "Control";

/// A share of 100 %, in millionths.
pub const WHOLE: u32 = 1_000_000;

/// How long a caller waits for a cache beside the callee, unless that coalesces.
#[doc(hidden)]
pub const CACHE_TIMEOUT: Time = 100 * MILLISECOND;

/// A design whose lines are valid.
#[derive(Clone, Debug)]
pub struct Blueprint {
    /// The users, then the other parts in the order of their lines.
    pub parts: Vec<Part>,
    /// At least one kind. The shares add up to [`WHOLE`].
    pub requests: Vec<Request>,
    /// The node [`CONTROL`], if a part needs it.
    pub control: Option<NodeId>,
    /// Sentences about settings that are probably not meant.
    pub(super) advice: Vec<String>,
}

/// A kind of request.
#[derive(Clone, Debug)]
pub struct Request {
    pub name: String,
    pub share: u32,
    pub access: Access,
}

/// What a request or a call does with its key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Access {
    Read,
    Write,
}

/// The kind of a part.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    Users,
    Balancer,
    Service,
    Cache,
    Database,
    Queue,
}

impl Kind {
    /// All kinds, in the order of [`KEYWORDS`].
    pub const ALL: [Kind; 6] =
        [Kind::Users, Kind::Balancer, Kind::Service, Kind::Cache, Kind::Database, Kind::Queue];

    /// The first word of its line.
    pub fn word(self) -> &'static str {
        KEYWORDS[self as usize]
    }

    /// Its name for readers, which is also the name of a new part.
    pub fn title(self) -> &'static str {
        ["Users", "Balancer", "Service", "Cache", "Database", "Queue"][self as usize]
    }

    /// The kinds that a part of this kind can call.
    pub fn callees(self) -> &'static [Kind] {
        match self {
            Kind::Users | Kind::Service | Kind::Cache => &Kind::ALL[1..],
            Kind::Balancer => &[Kind::Balancer, Kind::Service, Kind::Cache],
            Kind::Queue => &[Kind::Service],
            Kind::Database => &[],
        }
    }
}

/// A part with all its replicas.
#[derive(Clone, Debug)]
pub struct Part {
    pub name: String,
    pub kind: Kind,
    /// The number of its line.
    pub line: u32,
    /// The number of groups that divide the keys. Only a database has more than one.
    pub shards: u32,
    /// The nodes of a shard, with a primary and with those that autoscaling may start.
    pub copies: u32,
    /// All nodes, shard by shard.
    pub nodes: Vec<NodeId>,
    /// The regions that the nodes of a shard take in turn.
    pub regions: Vec<String>,
    /// True if it is meant to be outside of all regions.
    pub is_global: bool,
    /// The workers of each node, if its work takes time.
    pub workers: Option<Workers>,
    pub details: Details,
    pub calls: Vec<Call>,
}

/// The workers of a node.
#[derive(Clone, Copy, Debug)]
pub struct Workers {
    pub count: u32,
    /// How many requests can wait for one.
    pub queue: u32,
    pub time: Work,
}

/// The distribution of a service time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Work {
    Fixed(Time),
    Exponential { mean: Time },
    LogNormal { median: Time, p99: Time },
}

impl Work {
    /// The standard deviation of the logarithm of a log-normal time.
    pub fn sigma(median: Time, p99: Time) -> f64 {
        /// The 99th percentile of the standard normal distribution.
        const Z_99: f64 = 2.326_347_874_040_841;
        libm::log(p99 as f64 / median as f64) / Z_99
    }

    /// The time that its line states.
    pub fn typical(self) -> Time {
        match self {
            Work::Fixed(time) | Work::Exponential { mean: time } => time,
            Work::LogNormal { median, .. } => median,
        }
    }

    /// The mean time.
    pub fn mean(self) -> Time {
        match self {
            Work::Fixed(mean) | Work::Exponential { mean } => mean,
            Work::LogNormal { median, p99 } => {
                let sigma = Work::sigma(median, p99);
                (median as f64 * libm::exp(sigma * sigma / 2.0)) as Time
            }
        }
    }
}

/// The settings that only one kind has.
#[derive(Clone, Copy, Debug)]
pub enum Details {
    Users,
    Balancer(BalancerRules),
    Service(ServiceRules),
    Cache(CacheRules),
    Database(DatabaseRules),
    Queue(QueueRules),
}

#[derive(Clone, Copy, Debug)]
pub struct BalancerRules {
    /// One of the words of the setting `policy`.
    pub policy: &'static str,
    pub check: Option<Time>,
    pub limit: Option<u32>,
}

#[derive(Clone, Copy, Debug)]
pub struct ServiceRules {
    /// In millionths.
    pub errors: u32,
    pub is_blocking: bool,
    pub scaling: Option<Scaling>,
}

/// The rules of autoscaling. The most replicas are [`Part::copies`].
#[derive(Clone, Copy, Debug)]
pub struct Scaling {
    pub least: u32,
    /// The busy share at which it aims, in millionths.
    pub target: u32,
    pub every: Time,
    pub startup: Time,
    pub cooldown: Time,
}

impl Scaling {
    /// `ceil(replicas × busy / target)`, unless that ratio is within a tenth of 1.
    pub fn need(self, replicas: u32, busy: u64) -> u32 {
        let target = u64::from(self.target);
        if 10 * busy.abs_diff(target) <= target {
            return replicas;
        }
        (u64::from(replicas) * busy).div_ceil(target) as u32
    }
}

#[derive(Clone, Copy, Debug)]
pub struct CacheRules {
    pub capacity: u32,
    pub ttl: Option<Time>,
    pub coalesces: bool,
}

#[derive(Clone, Copy, Debug)]
pub struct DatabaseRules {
    pub reads: Reads,
    pub lag: Time,
    /// How long a replica needs for each write.
    pub apply: Time,
    pub is_sync: bool,
    /// `None` also if there is no replica.
    pub failover: Option<Time>,
}

/// The nodes of a database that serve reads.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reads {
    Any,
    Primary,
    Replicas,
}

#[derive(Clone, Copy, Debug)]
pub struct QueueRules {
    pub capacity: u32,
    pub deliveries: u32,
}

/// A step of the requests that reach a part.
#[derive(Clone, Debug)]
pub struct Call {
    /// The number of its line.
    pub line: u32,
    pub callee: usize,
    /// The cache that stands beside the callee.
    pub cache: Option<usize>,
    /// `None`: what the request does.
    pub access: Option<Access>,
    /// The kinds of request that make the call, a bit for each.
    pub requests: u32,
    /// In millionths.
    pub chance: u32,
    pub mode: Mode,
    pub times: u32,
    pub is_optional: bool,
    pub weight: u32,
    pub guards: Guards,
}

impl Call {
    /// Returns true if requests of that kind make the call.
    pub fn is_for(&self, request: usize) -> bool {
        self.requests & 1 << request != 0
    }

    /// Returns true if its request fails when it does.
    pub fn is_needed(&self) -> bool {
        self.mode != Mode::Async && !self.is_optional
    }

    /// The callee, and the cache if there is one.
    pub fn parts(&self) -> impl Iterator<Item = usize> + use<> {
        self.cache.into_iter().chain([self.callee])
    }
}

/// When a call begins, and whether the request waits for it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mode {
    Sequence,
    Parallel,
    Async,
}

/// What a caller does about slow and failed attempts.
#[derive(Clone, Copy, Debug)]
pub struct Guards {
    pub timeout: Time,
    pub retries: u8,
    pub backoff: Option<Time>,
    pub has_jitter: bool,
    pub has_budget: bool,
    /// How long the breaker stays open.
    pub breaker: Option<Time>,
    pub bulkhead: Option<u32>,
}

/// A missing connection. It is allowed, because every design that is being built has one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Gap {
    /// No chain of calls leads from the users to the part.
    NotCalled,
    /// The part only passes requests on, and has nowhere to pass them.
    CallsNothing,
}

impl Part {
    /// Its autoscaling, if it has any.
    pub fn scaling(&self) -> Option<Scaling> {
        match self.details {
            Details::Service(rules) => rules.scaling,
            _ => None,
        }
    }

    /// Returns true if [`CONTROL`] decides which of its nodes do what.
    pub fn is_controlled(&self) -> bool {
        matches!(self.details, Details::Database(DatabaseRules { failover: Some(_), .. }))
            || self.scaling().is_some()
    }

    /// The number of its nodes in all shards.
    pub fn nodes_in_all(&self) -> u32 {
        self.shards * self.copies
    }

    /// The region of one of its [`Part::nodes`], by the place in that list. Each shard begins with the
    /// first region, unless that would leave one empty.
    pub fn region(&self, place: usize) -> Option<&str> {
        let (copies, regions) = (self.copies as usize, self.regions.len());
        let turn = if copies < regions { place } else { place % copies };
        Some(&self.regions[turn.checked_rem(regions)?])
    }
}

impl Blueprint {
    /// The index of the part with that name, whatever its capitals.
    pub fn find(&self, name: &str) -> Option<usize> {
        self.parts.iter().position(|part| same_name(&part.name, name))
    }

    /// The number of nodes of all parts but the users, with those that autoscaling may start.
    pub fn machines(&self) -> u32 {
        self.parts[1..].iter().map(Part::nodes_in_all).sum()
    }
}
