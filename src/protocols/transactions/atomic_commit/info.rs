//! The static description of the protocol: parameters, flaws, roles, messages, properties and notes.

use super::messages::Kind;
use super::{Timer, Variant};
use crate::protocols::blocks::payments::PAID_ONCE;
use crate::sim::info::Importance::{Detail, Step, Turn};
use crate::sim::info::*;
use crate::types::{MILLISECOND, SECOND};
use crate::view::Tone;

/// The tables.
pub const INFO: &Info = &Info {
    id: "atomic_commit",
    title: "Atomic commit",
    summary: "Several servers commit a transaction together or not at all: by two-phase commit, \
              three-phase commit, or consensus.",
    reference: "Gray 1978; Mohan, Lindsay & Obermarck 1986; Bernstein, Hadzilacos & Goodman 1987",
    revision: 2,
    servers: Count { default: 4, min: 3, max: 5 },
    clients: Count { default: 1, min: 1, max: 8 },
    params: &[
        ParamInfo::choice(
            "protocol",
            Variant::WORDS,
            "How the servers agree, and what happens if the coordinator crashes.",
        ),
        ParamInfo::duration(
            "timeout",
            200 * MILLISECOND,
            MILLISECOND..=60 * SECOND,
            "How long the coordinator waits for votes. Participants wait at least twice as \
                  long for the outcome.",
        ),
    ],
    flaws: &[
        FlawInfo {
            id: "decide_by_timeout",
            doc: "A participant that has voted yes aborts if it does not hear the outcome in time.",
            source: "Gray 1978, §5.8.3.3: after its vote, a participant does as it is told",
            caught_by: &["atomicity", "money_conserved"],
        },
        FlawInfo {
            id: "vote_not_forced",
            doc: "A participant votes yes before its vote is on disk.",
            source: "Mohan, Lindsay & Obermarck 1986, §2: the prepare record is force-written \
                     before the vote is sent",
            caught_by: &["votes_on_disk", "atomicity", "money_conserved"],
        },
        FlawInfo {
            id: "commit_not_forced",
            doc: "The coordinator announces a commit before its decision is on disk.",
            source: "Mohan, Lindsay & Obermarck 1986, §2: the commit record is force-written first",
            caught_by: &["atomicity", "money_conserved", "votes_on_disk"],
        },
        FlawInfo {
            id: "forgotten_early",
            doc: "The coordinator forgets a commit before all participants have acknowledged it.",
            source: "Mohan, Lindsay & Obermarck 1986, §2: it writes the end record after all \
                     acknowledgements",
            caught_by: &["atomicity", "money_conserved"],
        },
    ],
    roles: &[
        RoleInfo::new(
            "coordinator",
            "coordinators",
            Tone::Leading,
            "Collects the votes and decides.",
        ),
        RoleInfo::new("participant", "participants", Tone::Following, "Holds accounts and votes."),
        RoleInfo::new(
            "blocked",
            "blocked_participants",
            Tone::Suspect,
            "Has voted yes, cannot learn the outcome, and keeps its locks.",
        ),
    ],
    messages: Kind::INFOS,
    timers: Timer::INFOS,
    commands: &[],
    stage: &[StagePart::Graph, StagePart::Picture("accounts"), StagePart::Picture("transactions")],
    clocks: &[],
    properties: PROPERTIES,
    authority: None,
    notes: NOTES,
};

const PROPERTIES: &[PropertyInfo] = &[
    PropertyInfo::always(
        "atomicity",
        "Atomicity",
        "All servers that decide on a transaction decide the same way. With three-phase \
                    commit, this holds only if servers may crash but the network does not fail.",
        "Bernstein, Hadzilacos & Goodman 1987, §7.3: AC1",
    ),
    PropertyInfo::always(
        "votes_on_disk",
        "Votes on disk",
        "A transaction commits only if the yes vote of every participant is on its disk.",
        "Bernstein, Hadzilacos & Goodman 1987, §7.3: AC3",
    ),
    PropertyInfo::always(
        "money_conserved",
        "Money conserved",
        "When no transaction is running, no money and no book is missing.",
        "Gray 1978, §5: transactions preserve consistency",
    ),
    PropertyInfo::sometimes(
        "commit",
        "Commit",
        "Some transaction commits.",
        "Bernstein, Hadzilacos & Goodman 1987, §7.3: AC4",
    ),
    PropertyInfo::sometimes(
        "abort",
        "Abort",
        "Some transaction aborts.",
        "Bernstein, Hadzilacos & Goodman 1987, §7.3",
    ),
    PropertyInfo::sometimes(
        "blocking",
        "Blocking",
        "A participant has voted yes and cannot find out the outcome.",
        "Bernstein, Hadzilacos & Goodman 1987, §7.3",
    ),
    PropertyInfo::sometimes(
        "finished_without_coordinator",
        "Finished without the coordinator",
        "The other servers decide while the coordinator is down.",
        "Bernstein, Hadzilacos & Goodman 1987, §7.5; Gray & Lamport 2006",
    ),
    PAID_ONCE,
];

const NOTES: &[NoteInfo] = &[
    NoteInfo::new(
        "begun",
        Step,
        "A transaction begins.",
        "T{0} begins: {1}",
        "{node} begins transaction T{0}, and asks the servers with its accounts to do their part.",
    ),
    NoteInfo::new(
        "lock_waits",
        Step,
        "A transaction waits for a lock.",
        "T{0} waits for T{1}",
        "T{0} has to wait, because T{1} has locked the same account.",
    ),
    NoteInfo::new(
        "declined",
        Step,
        "There is not enough money in an account.",
        "T{0} is declined",
        "There is not enough money in the account, so {node} refuses its part of T{0}.",
    ),
    NoteInfo::new(
        "voted_yes",
        Step,
        "A participant votes yes.",
        "votes yes on T{0}",
        "{node} votes yes. Now it must wait for the decision on T{0}.",
    ),
    NoteInfo::new(
        "voted_no",
        Turn,
        "A participant votes no.",
        "votes no on T{0}",
        "{node} no longer has the work of T{0}, so it votes no.",
    )
    .marked(MarkKind::Leadership),
    NoteInfo::new(
        "no_answer",
        Step,
        "A participant has not answered the coordinator in time.",
        "no answer on T{0}",
        "{node} has waited too long for an answer, so T{0} cannot commit.",
    ),
    NoteInfo::new(
        "decided_commit",
        Turn,
        "A transaction has committed.",
        "T{0} commits",
        "All participants have voted yes, so T{0} commits.",
    )
    .marked(MarkKind::Decision),
    NoteInfo::new(
        "decided_abort",
        Turn,
        "A transaction has aborted.",
        "T{0} aborts",
        "T{0} is aborted: no account changes.",
    )
    .marked(MarkKind::Decision),
    NoteInfo::new(
        "committed",
        Step,
        "A participant commits its part.",
        "commits its part of T{0}",
        "{node} makes the changes of T{0} to its accounts and releases their locks.",
    ),
    NoteInfo::new(
        "aborted",
        Step,
        "A participant aborts its part.",
        "aborts its part of T{0}",
        "{node} leaves its accounts as they were and releases their locks.",
    ),
    NoteInfo::new(
        "gave_up",
        Step,
        "A participant aborts before its vote.",
        "gives up T{0}",
        "{node} has not voted yet, so it may abort T{0} by itself.",
    ),
    NoteInfo::new(
        "blocked",
        Turn,
        "A participant has voted yes and does not learn the outcome.",
        "is blocked by T{0}, and asks",
        "{node} has voted yes on T{0} and may not decide by itself. It asks the other servers for the outcome.",
    )
    .marked(MarkKind::Leadership),
    NoteInfo::new(
        "told_by_peer",
        Turn,
        "Another participant knows the outcome.",
        "hears the outcome of T{0} from {1}",
        "{1} knows how T{0} ended, so {node} does not have to wait for the coordinator.",
    ),
    NoteInfo::new(
        "in_doubt",
        Turn,
        "After a crash, the log has a yes vote without an outcome.",
        "T{0} is in doubt",
        "The log of {node} has a yes vote on T{0} but no outcome, so {node} locks the accounts again.",
    ),
    NoteInfo::new(
        "precommitted",
        Step,
        "A participant knows that all have voted yes.",
        "pre-commits T{0}",
        "{node} now knows that every participant has voted yes on T{0}.",
    ),
    NoteInfo::new(
        "takes_over",
        Turn,
        "A participant finishes the transaction in place of the coordinator.",
        "takes over T{0}",
        "{node} has heard nothing for too long and finishes T{0} in place of the coordinator.",
    )
    .marked(MarkKind::Leadership),
    NoteInfo::new(
        "forgotten",
        Detail,
        "All participants have acknowledged the outcome.",
        "T{0} is finished",
        "Every participant has the outcome of T{0} in its log, so the coordinator can forget it.",
    ),
    NoteInfo::new("locked", Detail, "A participant locks its accounts and does its work.", "locks its accounts for T{0}", "{node} locks its accounts for T{0}, but changes nothing yet."),
    NoteInfo::new("read_waits", Detail, "A read waits for a lock.", "{0} waits to read {1}", "The account that {0} wants to read is locked, so {node} does not answer yet."),
    NoteInfo::new("voted_read", Detail, "A participant has only read, and leaves the transaction.", "has only read for T{0}", "{node} has changed nothing for T{0}, so it releases its locks and needs no outcome."),
    NoteInfo::new("vote_forced", Detail, "A yes vote is on disk.", "its vote on T{0} is on disk", "{node} writes its vote on T{0} to disk, so that it survives a crash."),
    NoteInfo::new("commit_forced", Detail, "The decision to commit is on disk.", "the commit of T{0} is on disk", "{node} writes the decision on T{0} to disk before it tells the participants."),
    NoteInfo::new("decision_repeated", Detail, "The coordinator repeats a decision.", "repeats the decision on T{0}", "Some participant has not acknowledged the decision on T{0}, so {node} sends it again."),
    NoteInfo::new("polls", Detail, "A participant asks the others how far they have come.", "asks the others about T{0}", "{node} asks the other servers what they know of T{0}."),
    NoteInfo::new("terminated", Detail, "A participant decides in place of the coordinator.", "decides T{0}: {1}", "From what the others know, {node} concludes that T{0} must {1}."),
    NoteInfo::new("proposes", Detail, "A server proposes a decision to all servers.", "proposes to {1} T{0}, in ballot {2}", "{node} proposes to {1} T{0}. A majority of the servers has to accept that."),
];

/// The parameters beside the stage.
pub const KNOBS: &[Knob] = &[
    Knob { param: "protocol", label: "Protocol", stops: &[] },
    Knob { param: "timeout", label: "Timeout", stops: &["10ms", "50ms", "200ms", "500ms", "1s"] },
];
