//! The settings, properties and notes that all workloads share.

use interleave_entry::{Available, Terms};
use interleave_model::types::{MILLISECOND, SECOND};
use interleave_model::view::Tone;
use interleave_sim::info::*;
use interleave_sim::keys::Key;
use interleave_sim::kinds::NAMED;

interleave_sim::params! {
    pub struct Param {
        /// The time that nodes get to spread an update, or to recover after a fault.
        SETTLE: Duration = "settle" { default: 2 * SECOND, bounds: 100 * MILLISECOND..=60 * SECOND },
        /// Which nodes must answer. `calm`: all nodes, while there are no faults. `majority`: also,
        /// during faults, nodes that reach a majority. `total`: every running node, at all times.
        AVAILABLE: Choice<Available> = "available" {
            "calm" => Available::Calm,
            "majority" => Available::Majority,
            "total" => Available::Total,
            "none" => Available::None,
        },
        /// The limit on messages between nodes per operation, in a run without faults.
        MESSAGES: Count = "messages" { default: 1_000, bounds: 0..=100_000 },
        /// Whether the last node provides the services `lin-kv`, `seq-kv`, `lww-kv` and `lin-tso`
        /// instead of running your code.
        SERVICES: Flag = "services" { default: false },
        /// Enables stricter tests. Mistakes that JavaScript ignores, such as `NaN` in a message,
        /// stop the node. A failed `console.assert` is a violation. Consecutive random writes may
        /// use the same key. Transactions are checked again at the end of a run.
        STRICT: Flag = "strict" { default: true },
        /// With `maelstrom`, random requests, error codes and services behave as in Maelstrom, and
        /// the nodes start at different moments.
        LIKE_MAELSTROM: Choice<bool> = "inputs" {
            "simple" => false,
            "maelstrom" => true,
        },
    }
}

/// Returns the settings that every workload has.
pub(super) fn terms(params: &Params) -> Terms {
    Terms {
        peers: (params.servers - u32::from(Param::SERVICES.get(params))).max(1),
        settle: Param::SETTLE.get(params),
        ready_at: 0,
        available: Param::AVAILABLE.get(params),
        messages: Param::MESSAGES.get(params),
    }
}

/// The most characters of a finding.
pub const SENTENCE_MAX: usize = 300;

interleave_sim::properties! {
    pub enum Property {
        /// The code throws no error, sends only well-formed messages, and stays within its limits.
        CodeRuns = "code_runs" {
            kind: Always,
            title: "The code runs",
            source: "Maelstrom, doc/protocol.md",
        },
        /// The nodes answer requests as the setting `available` demands.
        Available = "available" {
            kind: Always,
            title: "Available",
            source: "The setting `available`",
        },
        /// The messages per operation stay within the setting `messages`. This is checked in runs
        /// with no faults and at least 100 operations.
        FewMessages = "few_messages" {
            kind: Always,
            title: "Few messages",
            source: "The setting `messages`",
        },
        /// Each workload says what a right answer is.
        RightAnswers = "right_answers" {
            kind: Always,
            title: "Right answers",
            source: "Maelstrom, doc/workloads.md",
        },
        /// Every read includes an acknowledged update, once the time `settle` has passed without
        /// faults.
        NothingLost = "nothing_lost" {
            kind: Always,
            title: "Nothing lost",
            source: "Maelstrom, doc/workloads.md",
        },
        /// Each `node.invariant` holds for the values that the nodes show, and no `console.assert`
        /// fails. An invariant that checks nothing leaves this undecided.
        Invariants = "invariants" {
            kind: Always,
            title: "Your own invariants",
            source: "The code, and the lines `invariant |` of the scenario",
        },
    }
}

interleave_sim::notes! {
    pub enum Note {
        /// The code has sent a message.
        Sent = "sent" {
            importance: Detail,
            text: "sends {0} to {1}",
            plain: "{node} sends {0} to {1}.",
        },
        /// The code has called `console.log`.
        Log = "log" {
            importance: Step,
            text: "log: {0}",
            plain: "{node} logs: {0}",
        },
        /// The code has answered a client with an error that leaves open what has happened.
        Indefinite = "indefinite" {
            importance: Step,
            text: "error {0} for {1}, which counts as no answer",
            plain: "{node} answers {1} only with error {0}, so the request may or may not take \
                    effect.",
        },
        /// A program has written a line to standard error. Many do so for every message.
        Stderr = "stderr" {
            importance: Detail,
            text: "log: {0}",
            plain: "{node} logs: {0}",
        },
        /// A program has sent a client something that answers no request.
        Unasked = "unasked" {
            importance: Step,
            text: "{1} ignores {0}, which has no `in_reply_to`",
            plain: "{node} sends {0} without `in_reply_to`, so {1} ignores it.",
        },
    }
}

interleave_sim::timers! {
    pub enum Timer {
        /// The code starts.
        Start = "start",
        /// A timer of the code, or the timeout of an `rpc`.
        Code = "code",
        /// A Maelstrom program continues without a new message, for example after a sleep.
        Wake = "wake",
        /// The deadline for a Maelstrom program's answer to `init` or `topology`.
        Setup = "setup",
    }
}

/// The role of the node that provides the services.
pub const STORE: &str = "store";

/// The description of a workload, apart from its names and properties.
pub const INFO: Info = Info {
    id: "",
    title: "",
    summary: "",
    reference: "Maelstrom, doc/workloads.md",
    revision: 4,
    servers: Count { default: 3, min: 1, max: 32 },
    clients: Count { default: 3, min: 0, max: 62 },
    params: Param::INFOS,
    flaws: &[],
    roles: &[
        RoleInfo::new("peer", "peers", Tone::Neutral, "Runs your code."),
        RoleInfo::new("leader", "leaders", Tone::Leading, "Shows the `role` 'leader'."),
        RoleInfo::new("candidate", "candidates", Tone::Trying, "Shows the `role` 'candidate'."),
        RoleInfo::new("follower", "followers", Tone::Following, "Shows the `role` 'follower'."),
        RoleInfo::new(
            STORE,
            "stores",
            Tone::Neutral,
            "Provides the services `lin-kv`, `seq-kv`, `lww-kv` and `lin-tso`.",
        ),
    ],
    messages: &[MessageInfo { id: NAMED, reply: false, doc: "A JSON body with a `type`." }],
    timers: Timer::INFOS,
    commands: &[],
    stage: &[StagePart::Graph],
    clocks: &[],
    properties: &[],
    authority: None,
    notes: Note::INFOS,
};

/// The shared settings and those of a workload, which are `N` together.
pub const fn params_with<const N: usize>(own: &[ParamInfo]) -> [ParamInfo; N] {
    assert!(N == Param::INFOS.len() + own.len());
    let (mut all, mut place) = ([const { ParamInfo { ..Param::INFOS[0] } }; N], 0);
    while place < N {
        all[place] = match place.checked_sub(Param::INFOS.len()) {
            Some(later) => ParamInfo { ..own[later] },
            None => ParamInfo { ..Param::INFOS[place] },
        };
        place += 1;
    }
    all
}

/// The first `N - 1` properties with a workload's own words for its right answers, and then `invariants`.
pub const fn properties<const N: usize>(
    title: &'static str,
    statement: &'static str,
) -> [PropertyInfo; N] {
    let (mut all, mut place) = ([const { PropertyInfo { ..Property::INFOS[0] } }; N], 0);
    while place < N {
        all[place] = PropertyInfo { ..Property::INFOS[place] };
        place += 1;
    }
    let own = &mut all[Property::RightAnswers as usize];
    (own.title, own.statement) = (title, statement);
    all[N - 1] = PropertyInfo { ..Property::INFOS[Property::Invariants as usize] };
    all
}

/// The key of [`Property::Invariants`] in a workload, where it is the last one.
#[derive(Clone, Copy)]
pub struct InvariantsOf(pub &'static Info);

impl Key<PropertyInfo> for InvariantsOf {
    fn index(self) -> usize {
        self.0.properties.len() - 1
    }
}
