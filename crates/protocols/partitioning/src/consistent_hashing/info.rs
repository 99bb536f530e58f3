//! The static description of the protocol: parameters, flaws, roles, messages, properties and notes.

use super::Timer;
use super::state::Msg;
use crate::hash_ring::SIZE_MAX;
use interleave_blocks::placement::Scheme;
use interleave_model::types::{MILLISECOND, SECOND};
use interleave_model::view::Tone;
use interleave_sim::info::*;

pub(super) const INFO: Info = Info {
    id: "consistent_hashing",
    title: "Consistent hashing",
    summary: "Servers join and leave a store, and only a fair share of the keys has to move.",
    reference: "Karger et al., STOC 1997; DeCandia et al., Dynamo, SOSP 2007",
    revision: 4,
    servers: Count { default: 5, min: 1, max: 64 },
    clients: Count { default: 1, min: 0, max: 8 },
    params: Param::INFOS,
    flaws: Flaw::INFOS,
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
    properties: Property::INFOS,
    authority: None,
    notes: Note::INFOS,
};

interleave_sim::params! {
    pub(super) struct Param {
        /// Which rule assigns keys to servers: the ring, or an alternative.
        PLACEMENT: Choice<Scheme> = "placement" { words: Scheme::WORDS, values: &Scheme::ALL },
        /// How many servers store each key.
        COPIES: Count = "copies" { default: 2, bounds: 1..=5 },
        /// How many places on the ring a server has: its virtual nodes.
        TOKENS: Count = "tokens" { default: 8, bounds: 1..=256 },
        /// How many keys exist from the start: k1, k2 and so on, without a value.
        KEYS: Count = "keys" { default: 40, bounds: 0..=10_000 },
        /// How many servers are not on the ring at first. They are the last ones.
        SPARES: Count = "spares" { default: 1, bounds: 0..=63 },
        /// The maximum number of keys in one message.
        CHUNK: Count = "chunk" { default: 8, bounds: 1..=1_000 },
        /// How often servers report to the manager and repeat messages without an answer.
        REPORT: Duration = "report" {
            default: 100 * MILLISECOND,
            bounds: 5 * MILLISECOND..=10 * SECOND,
        },
        /// The manager removes a server after this many missed reports.
        MISSED: Count = "missed" { default: 5, bounds: 1..=1_000 },
        /// How many positions the ring has. With 0, it shows no numbers unless positions are given.
        SIZE: Count = "size" { default: 0, bounds: 0..=SIZE_MAX },
        /// Whether the copies of a key go to different racks, which are the scenario's regions.
        RACKS: Flag = "racks" { default: false },
    }
}

interleave_sim::flaws! {
    pub(super) enum Flaw {
        /// When a server joins, the old owners delete its keys before it has received them.
        DropEarly = "drop_early" {
            source: "FAWN (2011): the old owner keeps the range until the new one has it",
            caught_by: [Property::AcknowledgedWritesKept, Property::CopiesKept],
        },
        /// Copies go to the next places on the ring, even if these belong to the same server.
        CopiesOnOneServer = "copies_on_one_server" {
            source: "Dynamo, section 4.3: places are skipped, so that the nodes are distinct",
            caught_by: [Property::CopiesKept, Property::AcknowledgedWritesKept],
        },
        /// The ring has only 256 places. If two servers share one, each believes that it owns it.
        TokensCollide = "tokens_collide" {
            source: "Karger et al., section 4: the view determines the bucket of each key",
            caught_by: [
                Property::OwnersAgree,
                Property::AcknowledgedWritesKept,
                Property::CopiesKept,
            ],
        },
        /// A server accepts every membership that arrives, even an older one.
        AnyMembership = "any_membership" {
            source: "Lamport, Malkhi, Zhou 2009: ballots of earlier configurations are over",
            caught_by: [
                Property::MembershipsInOrder,
                Property::AcknowledgedWritesKept,
                Property::CopiesKept,
            ],
        },
    }
}

interleave_sim::properties! {
    pub(super) enum Property {
        /// The owners of a key have every write to it that was acknowledged under their membership
        /// or an earlier one.
        AcknowledgedWritesKept = "acknowledged_writes_kept" {
            kind: Always,
            title: "Acknowledged writes are kept",
            source: "Lamport, Malkhi, Zhou 2009: a new configuration begins with what was chosen",
        },
        /// While the membership does not change, each key and its latest acknowledged write are on
        /// as many different servers as `copies` says, or on all. A lost disk suspends this until it
        /// is refilled.
        CopiesKept = "copies_kept" {
            kind: Always,
            title: "Every key has its copies",
            source: "Dynamo, section 4.3",
        },
        /// Servers that know the same membership agree on the owners of each key.
        OwnersAgree = "owners_agree" {
            kind: Always,
            title: "Owners agree",
            source: "Karger et al. 1997, section 4",
        },
        /// No server goes back to an earlier membership.
        MembershipsInOrder = "memberships_in_order" {
            kind: Always,
            title: "Memberships in order",
            source: "Lamport, Malkhi, Zhou 2009",
        },
        /// A server has joined the ring and owns its keys.
        KeysJoined = "keys_joined" {
            kind: Sometimes,
            title: "A server has joined",
            source: "Dynamo, section 4.9",
        },
        /// A server was removed or has lost its disk, and all keys have their copies again.
        CopiesRestored = "copies_restored" {
            kind: Sometimes,
            title: "Copies are restored",
            source: "FAWN (Andersen et al. 2011)",
        },
    }
}

interleave_sim::notes! {
    pub(super) enum Note {
        /// The manager announces a new membership.
        Membership = "membership" {
            importance: Turn,
            text: "number {0}: {1}",
            plain: "{node} tells all servers which servers are now on the ring.",
            mark: Leadership,
        },
        /// All keys are on their new owners.
        Settled = "settled" {
            importance: Turn,
            text: "all keys have arrived, under {0}",
            plain: "All keys have arrived at their new owners.",
            mark: Decision,
        },
        /// The manager removes a silent server.
        GivenUp = "given_up" {
            importance: Turn,
            text: "{0} does not report",
            plain: "{0} has been silent for too long, so {node} removes it from the ring.",
        },
        /// A server has received all its keys from another one.
        HandedOver = "handed_over" {
            importance: Step,
            text: "keys sent to {0}: {1}",
            plain: "{node} has sent {0} all the keys that now belong to {0}.",
        },
        /// A server deletes keys that it no longer owns.
        Dropped = "dropped" {
            importance: Step,
            text: "keys that now belong to others: {0}",
            plain: "{node} deletes the keys that now belong to other servers.",
        },
        /// A server tells a client which server owns the key.
        Redirected = "redirected" {
            importance: Detail,
            text: "{0} belongs to {1}, so {2} has to ask there",
            plain: "{node} does not own the key {0}, so {2} has to ask another server.",
        },
        /// A server finds that it owns the key of a request.
        Located = "located" {
            importance: Detail,
            text: "owns {0}",
            plain: "The key {0} hashes to {node}, so {node} handles the request.",
        },
        /// The owner sends an entry to the other holders of its key.
        Copied = "copied" {
            importance: Detail,
            text: "copies {0} to {1}",
            plain: "{node} sends {0} to the other servers that hold it.",
        },
        /// All holders have stored an entry, and the client gets its answer.
        Acknowledged = "acknowledged" {
            importance: Detail,
            text: "all copies of {0} are stored",
            plain: "Every copy of {0} is stored, so {node} answers the client.",
        },
        /// A server adopts a newer membership.
        Adopted = "adopted" {
            importance: Detail,
            text: "goes from membership {0} to {1}",
            plain: "Membership {1} is newer than the one that {node} knows, so {node} adopts it.",
        },
        /// A server keeps the keys that it is handing over.
        KeysKept = "keys_kept" {
            importance: Detail,
            text: "keeps the keys that it sends: {0}",
            plain: "{node} keeps its keys until their new owners have them all.",
        },
        /// A command asks for what an earlier one has set.
        AsBefore = "as_before" {
            importance: Detail,
            text: "wants this already",
            plain: "{node} already has this setting, so the command changes nothing.",
        },
        /// The manager learns that a server has lost its disk.
        NewDisk = "new_disk" {
            importance: Turn,
            text: "{0} has an empty disk",
            plain: "{0} has lost its disk, so it does not count as holding copies until it has \
                    received its keys again.",
        },
    }
}

/// The parameters beside the stage.
pub const KNOBS: &[Knob] = &[
    Knob {
        param: Param::TOKENS.name,
        label: "Virtual nodes per server",
        stops: &["1", "2", "8", "32", "128"],
    },
    Knob { param: Param::COPIES.name, label: "Copies of each key", stops: &["1", "2", "3"] },
    Knob { param: Param::PLACEMENT.name, label: "Placement", stops: &[] },
];
