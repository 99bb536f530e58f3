//! The static description of the protocol: parameters, flaws, roles, messages, properties and notes.

use super::Variant;
use crate::protocols::blocks::payments::PAID_ONCE;
use crate::sim::info::Importance::{Detail, Step, Turn};
use crate::sim::info::{
    Count, FlawInfo, Info, MarkKind, MessageInfo, NoteInfo, ParamInfo, ParamKind, PropertyInfo,
    PropertyKind, RoleInfo, StagePart, TimerInfo,
};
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
        ParamInfo {
            name: "protocol",
            doc: "How the servers agree, and what happens if the coordinator crashes.",
            kind: ParamKind::Choice { words: Variant::WORDS },
        },
        ParamInfo {
            name: "timeout",
            doc: "How long the coordinator waits for votes. Participants wait at least twice as \
                  long for the outcome.",
            kind: ParamKind::Duration {
                default: 200 * MILLISECOND,
                min: MILLISECOND,
                max: 60 * SECOND,
            },
        },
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
        RoleInfo {
            id: "coordinator",
            plural: "coordinators",
            tone: Tone::Leading,
            doc: "Collects the votes and decides.",
        },
        RoleInfo {
            id: "participant",
            plural: "participants",
            tone: Tone::Following,
            doc: "Holds accounts and votes.",
        },
        RoleInfo {
            id: "blocked",
            plural: "blocked_participants",
            tone: Tone::Suspect,
            doc: "Has voted yes, cannot learn the outcome, and keeps its locks.",
        },
    ],
    messages: &[
        MessageInfo { id: "Work", reply: false, doc: "Lock the accounts and compute the change." },
        MessageInfo { id: "Worked", reply: true, doc: "The work is done, or cannot be done." },
        MessageInfo { id: "Prepare", reply: false, doc: "Can you commit?" },
        MessageInfo { id: "Vote", reply: true, doc: "Yes, no, or nothing to commit." },
        MessageInfo { id: "Commit", reply: false, doc: "The transaction has committed." },
        MessageInfo { id: "Abort", reply: false, doc: "The transaction has aborted." },
        MessageInfo { id: "Ack", reply: true, doc: "The outcome is in my log." },
        MessageInfo { id: "Inquiry", reply: false, doc: "Do you know the outcome?" },
        MessageInfo { id: "Report", reply: true, doc: "What I know of the outcome." },
        MessageInfo { id: "PreCommit", reply: false, doc: "All have voted yes." },
        MessageInfo { id: "PreCommitted", reply: true, doc: "I know that all have voted yes." },
        MessageInfo { id: "Phase1a", reply: false, doc: "Promise to ignore lower ballots." },
        MessageInfo {
            id: "Phase1b",
            reply: true,
            doc: "I promise. This is what I accepted before.",
        },
        MessageInfo { id: "Phase2a", reply: false, doc: "Accept this decision." },
        MessageInfo { id: "Phase2b", reply: true, doc: "I have accepted it." },
    ],
    timers: &[TimerInfo { id: "timeout", doc: "A server has waited too long for a message." }],
    commands: &[],
    stage: &[StagePart::Graph, StagePart::Picture("accounts"), StagePart::Picture("transactions")],
    clocks: &[],
    properties: PROPERTIES,
    authority: None,
    notes: NOTES,
};

const PROPERTIES: &[PropertyInfo] = &[
    PropertyInfo {
        id: "atomicity",
        title: "Atomicity",
        statement: "All servers that decide on a transaction decide the same way. With three-phase \
                    commit, this holds only if servers may crash but the network does not fail.",
        source: "Bernstein, Hadzilacos & Goodman 1987, §7.3: AC1",
        kind: PropertyKind::Always,
    },
    PropertyInfo {
        id: "votes_on_disk",
        title: "Votes on disk",
        statement: "A transaction commits only if the yes vote of every participant is on its disk.",
        source: "Bernstein, Hadzilacos & Goodman 1987, §7.3: AC3",
        kind: PropertyKind::Always,
    },
    PropertyInfo {
        id: "money_conserved",
        title: "Money conserved",
        statement: "When no transaction is running, no money and no book is missing.",
        source: "Gray 1978, §5: transactions preserve consistency",
        kind: PropertyKind::Always,
    },
    PropertyInfo {
        id: "commit",
        title: "Commit",
        statement: "Some transaction commits.",
        source: "Bernstein, Hadzilacos & Goodman 1987, §7.3: AC4",
        kind: PropertyKind::Sometimes,
    },
    PropertyInfo {
        id: "abort",
        title: "Abort",
        statement: "Some transaction aborts.",
        source: "Bernstein, Hadzilacos & Goodman 1987, §7.3",
        kind: PropertyKind::Sometimes,
    },
    PropertyInfo {
        id: "blocking",
        title: "Blocking",
        statement: "A participant has voted yes and cannot find out the outcome.",
        source: "Bernstein, Hadzilacos & Goodman 1987, §7.3",
        kind: PropertyKind::Sometimes,
    },
    PropertyInfo {
        id: "finished_without_coordinator",
        title: "Finished without the coordinator",
        statement: "The other servers decide while the coordinator is down.",
        source: "Bernstein, Hadzilacos & Goodman 1987, §7.5; Gray & Lamport 2006",
        kind: PropertyKind::Sometimes,
    },
    PAID_ONCE,
];

const NOTES: &[NoteInfo] = &[
    NoteInfo::new(
        "begun",
        Step,
        "A transaction begins.",
        "T{0} begins: {1}",
        "{node} coordinates transaction T{0}, and asks the servers with its accounts to do their part.",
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
        "A participant writes its yes vote to its log and sends it.",
        "votes yes on T{0}",
        "{node} writes its vote to disk and votes yes. Now it must wait for the decision on T{0}.",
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
        "A transaction has committed: the decision is on disk.",
        "T{0} commits",
        "All participants have voted yes, and the decision is on disk: T{0} has committed.",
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
];
