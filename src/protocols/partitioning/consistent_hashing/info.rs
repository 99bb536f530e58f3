//! The static description of the protocol: parameters, flaws, roles, messages, properties and notes.

use super::Timer;
use super::state::Msg;
use crate::protocols::blocks::placement::Scheme;
use crate::sim::info::Importance::{Detail, Step, Turn};
use crate::sim::info::*;
use crate::types::{MILLISECOND, SECOND};
use crate::view::Tone;

pub(super) const INFO: Info = Info {
    id: "consistent_hashing",
    title: "Consistent hashing",
    summary: "Servers join and leave a store, and only a fair share of the keys has to move.",
    reference: "Karger et al., STOC 1997; DeCandia et al., Dynamo, SOSP 2007",
    revision: 1,
    servers: Count { default: 5, min: 1, max: 64 },
    clients: Count { default: 1, min: 0, max: 8 },
    params: &[
        ParamInfo::choice(
            "placement",
            Scheme::WORDS,
            "Which rule assigns keys to servers: the ring, or an alternative.",
        ),
        ParamInfo::count("copies", 2, 1..=5, "How many servers store each key."),
        ParamInfo::count(
            "tokens",
            8,
            1..=256,
            "How many places on the ring a server has: its virtual nodes.",
        ),
        ParamInfo::count(
            "keys",
            40,
            0..=10_000,
            "How many keys exist from the start: k1, k2 and so on, without a value.",
        ),
        ParamInfo::count(
            "spares",
            1,
            0..=63,
            "How many servers are not on the ring at first. They are the last ones.",
        ),
        ParamInfo::count("chunk", 8, 1..=1_000, "The maximum number of keys in one message."),
        ParamInfo::duration(
            "report",
            100 * MILLISECOND,
            5 * MILLISECOND..=10 * SECOND,
            "How often servers report to the manager and repeat messages without an answer.",
        ),
        ParamInfo::count(
            "missed",
            5,
            1..=1_000,
            "The manager removes a server after this many missed reports.",
        ),
    ],
    flaws: &[
        FlawInfo {
            id: "drop_early",
            doc: "When a server joins, the old owners delete its keys before it has received them.",
            source: "FAWN, section 3.4: the old owner keeps the range until the new one has it",
            caught_by: &["acknowledged_writes_kept", "copies_kept"],
        },
        FlawInfo {
            id: "copies_on_one_server",
            doc: "Copies go to the next places on the ring, even if these belong to the same server.",
            source: "Dynamo, section 4.3: places are skipped, so that the nodes are distinct",
            caught_by: &["copies_kept", "acknowledged_writes_kept"],
        },
        FlawInfo {
            id: "tokens_collide",
            doc: "The ring has only 256 places. If two servers share one, each believes that it owns it.",
            source: "Karger et al., section 4: every view assigns a key to the same bucket",
            caught_by: &["owners_agree", "acknowledged_writes_kept", "copies_kept"],
        },
        FlawInfo {
            id: "any_membership",
            doc: "A server accepts every membership that arrives, even an older one.",
            source: "Lamport, Malkhi, Zhou 2009: ballots of earlier configurations are over",
            caught_by: &["memberships_in_order", "acknowledged_writes_kept", "copies_kept"],
        },
    ],
    roles: &[
        RoleInfo::new(
            "manager",
            "managers",
            Tone::Leading,
            "Decides which servers are on the ring, and stores keys as well.",
        ),
        RoleInfo::new(
            "owner",
            "owners",
            Tone::Following,
            "Stores keys and answers requests for them.",
        ),
        RoleInfo::new(
            "joining",
            "all_joining",
            Tone::Trying,
            "Is receiving the keys that it will own.",
        ),
        RoleInfo::new(
            "leaving",
            "all_leaving",
            Tone::Suspect,
            "Hands over its keys, and answers requests until that is done.",
        ),
        RoleInfo::new(
            "spare",
            "spares",
            Tone::Neutral,
            "Stores no keys, but tells clients where they are.",
        ),
    ],
    messages: Msg::INFOS,
    timers: Timer::INFOS,
    commands: &[
        CommandInfo { id: "join", args: &[], doc: "Joins the ring." },
        CommandInfo { id: "leave", args: &[], doc: "Leaves the ring." },
        CommandInfo {
            id: "weigh",
            args: &[ArgInfo { name: "weight", kind: ArgKind::Number { min: 1, max: 8 } }],
            doc: "Takes this many times as many keys as a server of weight 1.",
        },
    ],
    stage: &[
        StagePart::Around("ring"),
        StagePart::Around("ring with bounded loads"),
        StagePart::Around("keys by hash mod n"),
        StagePart::Around("keys by rendezvous hashing"),
        StagePart::Around("keys by jump hash"),
        StagePart::Around("keys by Maglev's table"),
        StagePart::Counts("keys that moved"),
        StagePart::Picture("keys moved"),
        StagePart::Picture("keys owned"),
        StagePart::Picture("requests answered"),
        StagePart::Picture("latest request"),
        StagePart::Picture("copies of each key"),
    ],
    clocks: &[],
    properties: &[
        PropertyInfo::always(
            "acknowledged_writes_kept",
            "Acknowledged writes are kept",
            "The owners of a key have every write to it that was acknowledged under their \
             membership or an earlier one.",
            "Lamport, Malkhi, Zhou 2009: a new configuration begins with what was chosen",
        ),
        PropertyInfo::always(
            "copies_kept",
            "Every key has its copies",
            "While the membership does not change, each key and its latest acknowledged write are on \
             as many different servers as `copies` says, or on all.",
            "Dynamo, section 4.3",
        ),
        PropertyInfo::always(
            "owners_agree",
            "Owners agree",
            "Servers that know the same membership agree on the owners of each key.",
            "Karger et al. 1997, section 4",
        ),
        PropertyInfo::always(
            "memberships_in_order",
            "Memberships in order",
            "No server goes back to an earlier membership.",
            "Lamport, Malkhi, Zhou 2009",
        ),
        PropertyInfo::sometimes(
            "keys_joined",
            "A server has joined",
            "A server has joined the ring and owns its keys.",
            "Dynamo, section 4.9",
        ),
        PropertyInfo::sometimes(
            "copies_restored",
            "Copies are restored",
            "A server was removed, and all keys have their copies again.",
            "FAWN, section 3.4",
        ),
    ],
    authority: None,
    notes: &[
        NoteInfo::new(
            "membership",
            Turn,
            "The manager announces a new membership.",
            "number {0}: {1}",
            "{node} tells all servers which of them share the ring now.",
        )
        .marked(MarkKind::Leadership),
        NoteInfo::new(
            "settled",
            Turn,
            "All keys are on their new owners.",
            "all keys have arrived, under {0}",
            "All keys have arrived at their new owners.",
        )
        .marked(MarkKind::Decision),
        NoteInfo::new(
            "given_up",
            Turn,
            "The manager removes a silent server.",
            "{0} does not report",
            "{0} has been silent for too long, so {node} removes it from the ring.",
        ),
        NoteInfo::new(
            "handed_over",
            Step,
            "A server has received all its keys from another one.",
            "keys sent to {0}: {1}",
            "{node} has sent {0} all keys that belong there now.",
        ),
        NoteInfo::new(
            "dropped",
            Step,
            "A server deletes keys that it no longer owns.",
            "keys that now belong to others: {0}",
            "{node} deletes keys that belong to other servers now.",
        ),
        NoteInfo::new(
            "redirected",
            Detail,
            "A server tells a client which server owns the key.",
            "{0} belongs to {1}, so {2} has to ask there",
            "{node} does not own the key {0}, so {2} has to ask another server.",
        ),
        NoteInfo::new(
            "located",
            Detail,
            "A server finds that it owns the key of a request.",
            "owns {0}",
            "The hash of {0} leads to {node}, so it performs the request.",
        ),
        NoteInfo::new(
            "copied",
            Detail,
            "The owner sends an entry to the other holders of its key.",
            "copies {0} to {1}",
            "{node} sends {0} to the other servers that hold it.",
        ),
        NoteInfo::new(
            "acknowledged",
            Detail,
            "All holders have stored an entry, and the client gets its answer.",
            "all copies of {0} are stored",
            "Every copy of {0} is stored, so {node} answers the client.",
        ),
        NoteInfo::new(
            "adopted",
            Detail,
            "A server adopts a newer membership.",
            "goes from membership {0} to {1}",
            "Membership {1} is newer than its own, so {node} adopts it.",
        ),
        NoteInfo::new(
            "keys_kept",
            Detail,
            "A server keeps the keys that it is handing over.",
            "keeps the keys that it sends: {0}",
            "{node} keeps its keys until their new owners have them all.",
        ),
    ],
};

/// The parameters beside the stage.
pub const KNOBS: &[Knob] = &[
    Knob {
        param: "tokens",
        label: "Virtual nodes per server",
        stops: &["1", "2", "8", "32", "128"],
    },
    Knob { param: "copies", label: "Copies of each key", stops: &["1", "2", "3"] },
    Knob { param: "placement", label: "Placement", stops: &[] },
];
