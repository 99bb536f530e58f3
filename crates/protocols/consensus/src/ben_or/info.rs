//! The static description of the protocol: parameters, flaws, roles, properties and notes.

use super::round::Fallback;
use super::state::{Kind, Timer};
use super::{Order, view};
use interleave_model::types::{MILLISECOND, SECOND};
use interleave_model::view::Tone;
use interleave_sim::info::*;

/// The tables that the rest of the program reads.
pub(super) static INFO: Info = Info {
    id: "ben_or",
    title: "Ben-Or and FLP",
    summary: "A scheduler keeps a deterministic protocol undecided although it delivers every message. With coins, the protocol decides.",
    reference: "Ben-Or 1983; Fischer, Lynch and Paterson 1985",
    revision: 3,
    servers: Count { default: 4, min: 3, max: 8 },
    clients: Count { default: 0, min: 0, max: 0 },
    params: Param::INFOS,
    flaws: Flaw::INFOS,
    roles: &[
        RoleInfo::new("voter", "voters", Tone::Following, "A process that has not decided yet."),
        RoleInfo::new("decider", "deciders", Tone::Settled, "A process that has decided."),
        RoleInfo::new(
            "scheduler",
            "schedulers",
            Tone::Leading,
            "Stands for the network, and chooses the order in which messages arrive.",
        ),
    ],
    messages: Kind::INFOS,
    timers: Timer::INFOS,
    commands: &[CommandInfo {
        id: "pass",
        args: &[ArgInfo { name: "values", kind: ArgKind::Word }],
        doc: "With `scheduler=reader`: hands the messages of this phase to the next process, those with these values first, such as `01` or `1?`.",
    }],
    stage: &[StagePart::Graph, StagePart::Picture(view::ESTIMATES)],
    clocks: &[],
    properties: Property::INFOS,
    authority: None,
    notes: Note::INFOS,
};

pub(super) const KNOBS: &[Knob] = &[
    Knob { param: Param::FALLBACK.name, label: "Without a proposal", stops: &[] },
    Knob { param: Param::SCHEDULER.name, label: "Scheduler", stops: &[] },
];

interleave_sim::params! {
    pub(super) struct Param {
        /// What a process does that hears no proposal of a value: it tosses a coin, keeps its
        /// estimate, takes 0, or takes 0 and 1 in alternate rounds.
        FALLBACK: Choice<Fallback> = "fallback" {
            "coin" => Fallback::Coin,
            "keep" => Fallback::Keep,
            "zero" => Fallback::Zero,
            "alternate" => Fallback::Alternate,
        },
        /// Who orders the messages. With `search` or `reader`, the last server is the scheduler and
        /// no process.
        SCHEDULER: Choice<Order> = "scheduler" {
            "none" => Order::Network,
            "search" => Order::Search,
            "reader" => Order::Reader,
        },
        /// How long the search waits for the remaining messages of a phase.
        PATIENCE: Duration = "patience" {
            default: 200 * MILLISECOND,
            bounds: 10 * MILLISECOND..=60 * SECOND,
        },
        /// How long a server waits for a receipt before it sends a message again.
        AGAIN: Duration = "again" {
            default: 600 * MILLISECOND,
            bounds: 10 * MILLISECOND..=60 * SECOND,
        },
    }
}

interleave_sim::flaws! {
    pub(super) enum Flaw {
        /// A process proposes a value that is the majority of the reports that it has heard.
        MajorityOfHeard = "majority_of_heard" {
            source: "Ben-Or 1983: a proposal needs more than N/2 reports",
            caught_by: [Property::Agreement],
        },
        /// A process decides as soon as it hears a single proposal of a value.
        DecideOnOne = "decide_on_one" {
            source: "Ben-Or 1983: a decision needs more than t proposals",
            caught_by: [Property::Agreement],
        },
        /// A process that cannot decide uses its fallback, although it has heard a proposal.
        ProposalIgnored = "proposal_ignored" {
            source: "Ben-Or 1983: a proposed value is adopted",
            caught_by: [Property::Agreement],
        },
        /// Every process starts with 0 instead of its input.
        InputIgnored = "input_ignored" {
            source: "Fischer, Lynch and Paterson 1985, §1: the trivial solution is ruled out",
            caught_by: [Property::Validity],
        },
    }
}

interleave_sim::properties! {
    pub(super) enum Property {
        /// No two processes decide different values.
        Agreement = "agreement" {
            kind: Always,
            title: "Agreement",
            source: "Ben-Or 1983, Protocol A",
        },
        /// A decided value is the input of some process.
        Validity = "validity" {
            kind: Always,
            title: "Validity",
            source: "Ben-Or 1983, Protocol A",
        },
        /// Some process decides.
        Decision = "decision" {
            kind: Sometimes,
            title: "Decision",
            source: "Ben-Or 1983, Protocol A",
        },
    }
}

interleave_sim::notes! {
    pub(super) enum Note {
        /// A process has heard enough reports of one value.
        Proposed = "proposed" {
            importance: Step,
            text: "{0} in round {1}",
            plain: "{node} has heard {2} report {0} in round {1}, so it proposes {0}.",
        },
        /// No value has a majority in the reports that a process has heard first.
        NoMajority = "no_majority" {
            importance: Step,
            text: "in round {0}",
            plain: "{node} has not heard a majority report the same value in round {0}, so it \
                    proposes “?”.",
        },
        /// A process has heard a proposal, but too few to decide.
        Adopted = "adopted" {
            importance: Step,
            text: "{0} in round {1}",
            plain: "{node} has received too few proposals of {0} to decide in round {1}, but \
                    adopts that value.",
        },
        /// A process has heard no proposal of a value, and follows a fixed rule.
        FellBack = "fell_back" {
            importance: Step,
            text: "to {0} in round {1}",
            plain: "{node} has seen no value proposed in round {1}, so it falls back to {0}.",
        },
        /// A process has heard no proposal of a value, and tosses a coin.
        Tossed = "tossed" {
            importance: Step,
            text: "{0} in round {1}",
            plain: "{node} has seen no value proposed in round {1}, so it tosses a coin and gets \
                    {0}.",
        },
        /// A process has heard enough proposals of a value.
        Decided = "decided" {
            importance: Turn,
            text: "{0} in round {1}",
            plain: "{node} has received enough proposals of {0} in round {1}, so it decides {0}.",
            mark: Decision,
        },
        /// A process takes over the decision of another.
        Told = "told" {
            importance: Step,
            text: "decides {0}",
            plain: "{node} hears that another process has decided {0}, and decides the same value.",
        },
        /// The search has found an order after which it can put off the decision forever.
        Stalls = "stalls" {
            importance: Step,
            text: "endless from round {0}",
            plain: "{node} has found a delivery order for round {0} that lets it postpone the \
                    decision forever.",
        },
        /// The search has no order that is sure to put off the decision forever.
        Delays = "delays" {
            importance: Step,
            text: "best effort in round {0}",
            plain: "{node} cannot be sure of preventing a decision. For round {0}, it picks the \
                    delivery order that postpones the decision longest.",
        },
        /// The reader has chosen the order for a process.
        Passed = "passed" {
            importance: Step,
            text: "to {0}",
            plain: "{node} delivers all the messages that it holds for {0}, in the order that you \
                    have chosen.",
        },
        /// The scheduler does not hold messages with the values that the reader has named.
        NoSuchHand = "no_such_hand" {
            importance: Turn,
            text: "expected {0} of the held values",
            plain: "{node} cannot do that. Name exactly {0} of the values that it holds.",
        },
        /// Only the scheduler takes commands, and only with `scheduler=reader`.
        NotTheReader = "not_the_reader" {
            importance: Step,
            text: "needs scheduler=reader",
            plain: "{node} ignores the command. You can pass messages on only when you are playing \
                    the scheduler.",
        },
    }
}
