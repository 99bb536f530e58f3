//! The static description, the rules and the knobs.

use super::super::users::{ANSWERED, ERROR_SWALLOWED, NO_REQUEST_VANISHES};
use super::messages::{Msg, Timer};
use interleave_model::types::{MILLISECOND, SECOND};
use interleave_model::view::Tone;
use interleave_sim::info::*;
use interleave_sim::load::MAX_KEYS;
use interleave_sim::load_panels::{LATENCY, OUTCOME, THROUGHPUT};
use interleave_sim::rules::{Rule, RuleGroup, Trigger};

const KEY: &[ArgInfo] =
    &[ArgInfo { name: "key", kind: ArgKind::Number { min: 1, max: MAX_KEYS as u64 } }];

pub const INFO: &Info = &Info {
    id: "caching",
    title: "Caching",
    summary: "A cache relieves the database. But a race can leave a stale copy, and a miss can cause a stampede.",
    reference: "Nishtala et al., Scaling Memcache at Facebook, 2013, §2 and §3.2.1",
    revision: 3,
    servers: Count { default: 5, min: 4, max: 19 },
    clients: Count { default: 0, min: 0, max: 0 },
    params: Param::INFOS,
    flaws: Flaw::INFOS,
    roles: &[
        RoleInfo::new(
            "entrance",
            "entrances",
            Tone::Client,
            "Stands for all users, and sends their requests to the apps in turn.",
        ),
        RoleInfo::new(
            "cache_server",
            "cache_servers",
            Tone::Following,
            "Keeps copies of rows in memory.",
        ),
        RoleInfo::new("origin", "origins", Tone::Following, "Keeps the rows on stable storage."),
        RoleInfo::new(
            "application",
            "applications",
            Tone::Following,
            "Reads and writes rows, and keeps the cache up to date.",
        ),
    ],
    messages: Msg::INFOS,
    timers: Timer::INFOS,
    commands: &[
        CommandInfo { id: "read", args: KEY, doc: "An app reads the key of that number." },
        CommandInfo {
            id: "write",
            args: KEY,
            doc: "An app writes the next version of the key of that number.",
        },
    ],
    stage: &[
        StagePart::Graph,
        StagePart::Picture(LATENCY),
        StagePart::Picture(THROUGHPUT),
        StagePart::Counts(OUTCOME),
    ],
    clocks: &[],
    properties: Property::INFOS,
    authority: None,
    notes: Note::INFOS,
};

interleave_sim::params! {
    pub(super) struct Param {
        /// After a write, the app deletes the copy (cache-aside) or replaces it (write-through).
        WRITE_THROUGH: Choice<bool> = "policy" { "aside" => false, "through" => true },
        /// The time to live of a copy. With `0s`, it never expires.
        TTL: Duration = "ttl" { default: 0, bounds: 0..=600 * SECOND },
        /// Only the holder of a key's lease may store a copy, and a write cancels the lease.
        LEASES: Flag = "leases" { default: false },
        /// Without leases, the misses of one app for one key share a query.
        COALESCING: Flag = "coalescing" { default: false },
        /// How many of 100 requests of the users are writes.
        WRITES: Count = "writes" { default: 0, bounds: 0..=100 },
        /// How long the database needs for a query.
        QUERY: Duration = "query" { default: 50 * MILLISECOND, bounds: 100..=10 * SECOND },
        /// How many queries the database runs at once.
        WORKERS: Count = "workers" { default: 1, bounds: 1..=100 },
        /// How long an app waits for the cache or the database, and how long a lease lasts.
        TIMEOUT: Duration = "timeout" {
            default: 500 * MILLISECOND,
            bounds: MILLISECOND..=60 * SECOND,
        },
        /// How long a user waits.
        PATIENCE: Duration = "patience" { default: 2 * SECOND, bounds: MILLISECOND..=60 * SECOND },
    }
}

interleave_sim::flaws! {
    pub(super) enum Flaw {
        /// A writer deletes the copy before it writes to the database.
        DeleteFirst = "delete_first" {
            source: "Nishtala et al. §2: the web server writes to the database, and then deletes",
            caught_by: [Property::FreshReads],
        },
        /// A delete removes the copy, and leaves the lease valid.
        LeaseSurvivesWrite = "lease_survives_write" {
            source: "Nishtala et al. §3.2.1: a delete invalidates the lease token",
            caught_by: [Property::FreshReads],
        },
        /// With coalescing, the holder of a lease shares a query that began before the lease.
        LeaseSharesQuery = "lease_shares_query" {
            source: "Nishtala et al. §3.2.1: a lease works like load-link and store-conditional",
            caught_by: [Property::FreshReads],
        },
        /// Each hit begins the time to live anew, so a popular copy never expires.
        TtlRenewed = "ttl_renewed" {
            source: "RFC 9111 §4.2: the age of a copy counts from when it was fetched",
            caught_by: [Property::TtlRespected],
        },
        ErrorSwallowed = ERROR_SWALLOWED,
    }
}

interleave_sim::properties! {
    pub(super) enum Property {
        NoRequestVanishes = NO_REQUEST_VANISHES,
        /// With leases, a read returns no older value than a write that was acknowledged before the
        /// read began.
        FreshReads = "fresh_reads" {
            kind: Always,
            title: "Leases keep reads fresh",
            source: "Nishtala et al. §3.2.1: leases prevent stale sets",
        },
        /// The cache serves no copy that it has stored for longer than the time to live.
        TtlRespected = "ttl_respected" {
            kind: Always,
            title: "Copies expire",
            source: "RFC 9111 §4.2",
        },
        Answered = ANSWERED,
        /// The cache answers a read.
        CacheHit = "cache_hit" {
            kind: Sometimes,
            title: "Cache hit",
            source: "Nishtala et al. §2",
        },
        /// Without leases, a read misses a write that was acknowledged before the read began.
        StaleRead = "stale_read" {
            kind: Sometimes,
            title: "Stale read without leases",
            source: "Nishtala et al. §3.2.1",
        },
    }
}

interleave_sim::notes! {
    pub(super) enum Note {
        /// The cache has stored a copy.
        Stored = "stored" {
            importance: Step,
            text: "stored {0} = {1}",
            plain: "{node} stores {0} = {1}, and will serve this value to readers.",
        },
        /// A write has removed a copy.
        Deleted = "deleted" {
            importance: Step,
            text: "deleted {0}",
            plain: "{node} drops any copy of {0}, because the row is being changed.",
        },
        /// A copy has reached its time to live.
        Expired = "expired" {
            importance: Step,
            text: "{0} expired",
            plain: "The time to live of the copy of {0} has expired, so {node} drops the copy.",
        },
        /// The database has written a row.
        Written = "written" {
            importance: Step,
            text: "wrote {0} = {1}",
            plain: "{node} writes {0} = {1}. Any older copy is stale from now on.",
        },
        /// The cache has granted a lease.
        LeaseGranted = "lease_granted" {
            importance: Step,
            text: "lease {0} for {1}",
            plain: "{node} grants lease {0}. Only its holder may store {1}.",
        },
        /// A write has cancelled a lease.
        LeaseCancelled = "lease_cancelled" {
            importance: Step,
            text: "lease {0} for {1} cancelled",
            plain: "{node} cancels lease {0}, because its holder may have an old value of {1}.",
        },
        /// A fill had no valid lease.
        FillRefused = "fill_refused" {
            importance: Turn,
            text: "refused {0} = {1}",
            plain: "{node} refuses to store {0} = {1}, because the sender's lease is no longer \
                    valid.",
        },
        /// A reader waits for the query of another.
        QueryShared = "query_shared" {
            importance: Detail,
            text: "shares the query for {0}",
            plain: "{node} has already asked the database for {0}, so this read waits for that \
                    answer.",
        },
        /// The cache has not answered in time.
        CacheSilent = "cache_silent" {
            importance: Detail,
            text: "no answer about {0}",
            plain: "The cache does not answer, so {node} goes to the database for {0}.",
        },
        /// A command has ended.
        Done = "done" {
            importance: Step,
            text: "done: {0} = {1}",
            plain: "{node} has finished, with {0} = {1}.",
        },
        /// A command has failed.
        GaveUp = "gave_up" {
            importance: Step,
            text: "gave up on {0}",
            plain: "{node} has waited too long, and abandons its request for {0}.",
        },
        /// A command went to a node that is no app.
        NotAnApp = "not_an_app" {
            importance: Step,
            text: "ignored",
            plain: "Only apps read and write, so {node} ignores this command.",
        },
    }
}

pub const RULES: &[RuleGroup] = &[
    RuleGroup {
        when: "When an app reads",
        source: "Nishtala et al. §2; Go's singleflight",
        on: &[Trigger::Any],
        rules: &[
            Rule::sends("Ask the cache.", "Get"),
            Rule::noted(
                "With coalescing and without leases, share the result of a query that is already \
                 in progress.",
                &[Note::QueryShared.id()],
            )
            .flaws(&[Flaw::LeaseSharesQuery.id()]),
            Rule::sends(
                "Otherwise, after a miss or a timeout, read the row from the database.",
                "Select",
            ),
            Rule::sends("After a miss, store the row in the cache.", "Fill"),
            Rule::sends("If the row does not arrive in time, tell the user.", "Failed")
                .flaws(&[Flaw::ErrorSwallowed.id()]),
        ],
    },
    RuleGroup {
        when: "When an app writes",
        source: "Nishtala et al. §2",
        on: &[Trigger::Any],
        rules: &[
            Rule::sends("With write-through and leases, claim a lease.", "Claim"),
            Rule::sends("Write to the database before you change the cache.", "Update")
                .flaws(&[Flaw::DeleteFirst.id()]),
            Rule::sends(
                "With cache-aside, delete the cached copy, and then acknowledge the write.",
                "Delete",
            ),
            Rule::sends(
                "With write-through, replace the cached copy, and then acknowledge the write.",
                "Put",
            ),
        ],
    },
    RuleGroup {
        when: "When a reader asks the cache",
        source: "Nishtala et al. §3.2.1",
        on: &[Trigger::Message("Get")],
        rules: &[
            Rule::sends("Return the copy, if there is one.", "Hit"),
            Rule::sends("If another request holds the lease, tell the reader to wait.", "Wait"),
            Rule::sends(
                "Otherwise report a miss. With leases, also grant the reader a lease.",
                "Miss",
            ),
        ],
    },
    RuleGroup {
        when: "When an app changes the cache",
        source: "Nishtala et al. §3.2.1",
        on: &[Trigger::Message("Fill"), Trigger::Message("Put"), Trigger::Message("Delete")],
        rules: &[
            Rule::noted(
                "With leases, refuse to store a reader's row if the reader's lease is not valid.",
                &[Note::FillRefused.id()],
            ),
            Rule::noted(
                "Drop the copy and cancel the lease if a delete arrives, or if a put arrives \
                 without a valid lease.",
                &[Note::Deleted.id()],
            )
            .flaws(&[Flaw::LeaseSurvivesWrite.id()]),
            Rule::noted("Otherwise store the copy.", &[Note::Stored.id()]),
        ],
    },
    RuleGroup {
        when: "When a copy's time to live expires",
        source: "RFC 9111 §4.2",
        on: &[Trigger::Any],
        rules: &[Rule::noted(
            "Drop the copy, no matter how often it has been read.",
            &[Note::Expired.id()],
        )
        .flaws(&[Flaw::TtlRenewed.id()])],
    },
];

pub const KNOBS: &[Knob] = &[
    Knob { param: Param::LEASES.name, label: "Leases", stops: &[] },
    Knob { param: Param::COALESCING.name, label: "Coalescing", stops: &[] },
    Knob {
        param: Param::TTL.name,
        label: "Time to live (0s: forever)",
        stops: &["0s", "200ms", "500ms", "1s", "2s", "10s"],
    },
];
