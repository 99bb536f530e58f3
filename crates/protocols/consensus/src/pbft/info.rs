//! The static description of the protocol: parameters, commands, flaws, roles, properties and notes.

use super::{Msg, Timer};
use interleave_blocks::sessions::machine::REQUEST_REDIRECTED;
use interleave_model::types::{MILLISECOND, SECOND};
use interleave_model::view::Tone;
use interleave_sim::info::*;

pub(super) static INFO: Info = Info {
    id: "pbft",
    title: "PBFT",
    summary: "3f + 1 replicas agree, although f of them lie. One more node is the clients' proxy.",
    reference: "Castro and Liskov, Practical Byzantine Fault Tolerance, OSDI 1999",
    revision: 5,
    // Three to ten replicas, and the proxy.
    servers: Count { default: 5, min: 4, max: 11 },
    clients: Count { default: 1, min: 0, max: 8 },
    params: Param::INFOS,
    flaws: Flaw::INFOS,
    roles: ROLES,
    messages: Msg::INFOS,
    timers: Timer::INFOS,
    commands: COMMANDS,
    stage: &[StagePart::Graph],
    clocks: &[],
    properties: Property::INFOS,
    authority: None,
    notes: Note::INFOS,
};

interleave_sim::params! {
    pub(super) struct Param {
        /// How long a backup waits for a request to be executed before it asks for a new view.
        TIMEOUT: Duration = "timeout" {
            default: 200 * MILLISECOND,
            bounds: MILLISECOND..=60 * SECOND,
        },
        /// How long the proxy waits for equal replies before it asks all replicas.
        RETRY: Duration = "retry" { default: 150 * MILLISECOND, bounds: MILLISECOND..=60 * SECOND },
        /// How often a replica says how far it is, so that others repeat lost messages.
        STATUS: Duration = "status" {
            default: 300 * MILLISECOND,
            bounds: MILLISECOND..=60 * SECOND,
        },
    }
}

pub(super) const KNOBS: &[Knob] = &[
    Knob {
        param: Param::TIMEOUT.name,
        label: "Patience with the primary",
        stops: &["10ms", "50ms", "200ms", "1s"],
    },
    Knob {
        param: Param::RETRY.name,
        label: "Wait before asking all replicas",
        stops: &["30ms", "150ms", "600ms"],
    },
];

const COMMANDS: &[CommandInfo] = &[
    CommandInfo {
        id: "equivocate",
        args: &[],
        doc: "The replica lies from now on: it tells different replicas different things.",
    },
    CommandInfo {
        id: "misreport",
        args: &[],
        doc: "The replica lies from now on: it gives wrong answers to requests.",
    },
    CommandInfo { id: "mute", args: &[], doc: "The replica sends nothing from now on." },
    CommandInfo {
        id: "forge",
        args: &[],
        doc: "The replica lies in view changes from now on: it hides and replaces prepared requests.",
    },
    CommandInfo {
        id: "accuse",
        args: &[],
        doc: "The replica lies from now on: it keeps asking for a new view without a reason.",
    },
    CommandInfo {
        id: "behave",
        args: &[],
        doc: "The replica follows the rules again. It still counts as a liar.",
    },
];

interleave_sim::flaws! {
    pub(super) enum Flaw {
        /// A quorum is f + 1 replicas, so two quorums may share only liars.
        QuorumTooSmall = "quorum_too_small" {
            source: "§4.2: a pre-prepare and 2f prepares, then 2f + 1 commits",
            caught_by: [Property::Agreement, Property::TrueAnswers],
        },
        /// A replica executes a request as soon as it is prepared.
        CommitSkipped = "commit_skipped" {
            source: "§4.2: a request is executed after committed-local is true",
            caught_by: [Property::Agreement, Property::TrueAnswers],
        },
        /// The proxy believes the first reply.
        FirstReplyTrusted = "first_reply_trusted" {
            source: "§4.1: the client waits for f + 1 replies with the same result",
            caught_by: [Property::TrueAnswers],
        },
        /// A new view ignores the requests that were prepared in earlier views.
        PreparedForgotten = "prepared_forgotten" {
            source: "§4.4: the set O of the new-view message",
            caught_by: [Property::Agreement, Property::TrueAnswers],
        },
        /// Backups believe a new primary about the requests that its view must keep.
        NewViewUnchecked = "new_view_unchecked" {
            source: "§4.4: a backup verifies that the set O is correct",
            caught_by: [Property::Agreement, Property::TrueAnswers],
        },
    }
}

const ROLES: &[RoleInfo] = &[
    RoleInfo::new(
        "primary",
        "primaries",
        Tone::Leading,
        "Gives the requests of its view their sequence numbers.",
    ),
    RoleInfo::new(
        "backup",
        "backups",
        Tone::Following,
        "Compares the primary's numbers with the other replicas.",
    ),
    RoleInfo::new(
        "changing",
        "changing_replicas",
        Tone::Trying,
        "Has left its view, and waits for the next one to begin.",
    ),
    RoleInfo::new(
        "library",
        "libraries",
        Tone::Neutral,
        "The proxy: it stands for the clients, and compares the replies.",
    ),
];

interleave_sim::properties! {
    pub(super) enum Property {
        /// All honest replicas execute the same requests in the same order, if at most f lie.
        Agreement = "agreement" {
            kind: Always,
            title: "Agreement",
            source: "§3, §4.5.1",
        },
        /// A client gets only the answer that honest replicas compute, if at most f lie.
        TrueAnswers = "true_answers" {
            kind: Always,
            title: "True answers",
            source: "§3, §4.1",
        },
        /// An honest replica executes a client's request.
        RequestExecuted = "request_executed" {
            kind: Sometimes,
            title: "A request is executed",
            source: "§4.2",
        },
        /// An honest replica enters the view of another primary.
        ViewChanged = "view_changed" {
            kind: Sometimes,
            title: "The view changes",
            source: "§4.4",
        },
        /// A client has the right answer, although a replica lies.
        LiarSurvived = "liar_survived" {
            kind: Sometimes,
            title: "A liar is survived",
            source: "§3",
        },
    }
}

interleave_sim::notes! {
    pub(super) enum Note {
        /// A client asks a replica, and not its proxy.
        RequestRedirected = REQUEST_REDIRECTED {
            importance: Detail,
            text: "{0} {1}",
            plain: "{node} sends {0} back to the proxy, which compares the replies.",
        },
        /// The proxy has too few equal replies, so it asks all replicas.
        RequestBroadcast = "request_broadcast" {
            importance: Step,
            text: "for {0}",
            plain: "{node} has no answer for {0} yet, so it sends the request to all replicas.",
        },
        /// A backup passes a request on to the primary.
        RequestForwarded = "request_forwarded" {
            importance: Detail,
            text: "to {0}",
            plain: "{node} forwards the request to the primary {0}, and waits for it to be \
                    executed.",
        },
        /// The primary gives a request the next sequence number.
        RequestNumbered = "request_numbered" {
            importance: Step,
            text: "{0} as #{1}",
            plain: "{node} assigns sequence number {1} to a request and tells the backups.",
        },
        /// A backup accepts the primary's request for a sequence number.
        PrePrepared = "pre_prepared" {
            importance: Step,
            text: "{0} as #{1}",
            plain: "{node} tells all replicas which request it received for sequence number {1}.",
        },
        /// A quorum has the same request for a sequence number.
        Prepared = "prepared" {
            importance: Step,
            text: "{0} as #{1}",
            plain: "{node} sees that a quorum has the same request for sequence number {1}, so the \
                    request is prepared.",
        },
        /// A request is committed, and all earlier ones are executed.
        Executed = "executed" {
            importance: Turn,
            text: "{0} as #{1}",
            plain: "{node} considers sequence number {1} committed, so it executes the request.",
            mark: Decision,
        },
        /// The proxy has enough equal replies.
        AnswerAccepted = "answer_accepted" {
            importance: Turn,
            text: "{0} for {2}, equal replies: {1}",
            plain: "{node} has enough matching replies, so it gives {2} the answer.",
        },
        /// A replica has waited too long, so it asks for the next view.
        PrimarySuspected = "primary_suspected" {
            importance: Turn,
            text: "{0}; asks for view {1}",
            plain: "{node} has waited too long for {0}, so it asks for view {1}.",
        },
        /// More than f replicas ask for later views, so this one follows them.
        ViewChangeJoined = "view_change_joined" {
            importance: Step,
            text: "view {0}",
            plain: "At least one honest replica wants a later view, so {node} asks for view {0} \
                    too.",
        },
        /// A quorum has asked for a view, so its primary begins it.
        ViewAnnounced = "view_announced" {
            importance: Turn,
            text: "view {0}",
            plain: "A quorum has asked for view {0}, so {node} becomes the primary.",
            mark: Leadership,
        },
        /// A new view keeps the number of a prepared request, or fills a gap.
        RequestCarriedOver = "request_carried_over" {
            importance: Step,
            text: "{0} as #{1}",
            plain: "{node} prepares sequence number {1} again in the new view, so that no \
                    committed request is lost.",
        },
        /// A new view does not keep the requests that its view changes demand.
        NewViewRejected = "new_view_rejected" {
            importance: Turn,
            text: "view {0} of {1}",
            plain: "{node} checks the new view from {1} against the signed reports, and rejects \
                    it.",
        },
        /// A replica enters a new view.
        ViewEntered = "view_entered" {
            importance: Step,
            text: "view {0} of {1}",
            plain: "{node} enters view {0}, whose primary is {1}.",
        },
        /// A replica gets committed requests with their certificates.
        CaughtUp = "caught_up" {
            importance: Step,
            text: "up to #{0}",
            plain: "{node} receives proof that the requests up to sequence number {0} are \
                    committed, and executes them.",
        },
        /// A replica begins to lie, or stops.
        ConductChanged = "conduct_changed" {
            importance: Turn,
            text: "{0}",
            plain: "{node} now {0}.",
            mark: Fault,
        },
        /// A lying primary gives a backup the null request in place of the real one.
        Equivocated = "equivocated" {
            importance: Turn,
            text: "no-op as #{1} to {0}",
            plain: "{node} lies: it tells {0} that sequence number {1} is a no-op.",
        },
        /// A liar confirms what the sender has, but only to the sender.
        Echoed = "echoed" {
            importance: Step,
            text: "{1} to {0}",
            plain: "{node} lies: it tells {0} that it agrees, but does not tell the others.",
        },
        /// A liar sends a wrong answer.
        Misreported = "misreported" {
            importance: Step,
            text: "for {0}",
            plain: "{node} lies: it invents an answer for {0}.",
        },
        /// A lying primary begins its view with the null request in place of a prepared one.
        NewViewForged = "new_view_forged" {
            importance: Turn,
            text: "no-op for {0} as #{1}",
            plain: "{node} lies: its new view replaces the prepared request at sequence number {1} \
                    with a no-op.",
        },
        /// A liar asks for the next view without a reason.
        Accused = "accused" {
            importance: Step,
            text: "asks for view {0}",
            plain: "{node} lies: it asks for view {0} without any reason.",
        },
        /// The proxy gets a command that is meant for replicas.
        ProxyStaysHonest = "proxy_stays_honest" {
            importance: Step,
            text: "only replicas can lie",
            plain: "{node} represents the clients, so it cannot lie. Choose a replica.",
        },
    }
}
