//! The kinds of problem for practice.

use interleave_exercise::practice;

use super::{table_head, table_row};

/// For each kind: its id, the task, and what levels 2 and 3 add.
const DESCRIPTIONS: &[[&str; 3]] = &[
    [
        "raft-votes",
        "Select the servers that will vote for a candidate.",
        "five servers, more terms, a long but outdated log",
    ],
    [
        "raft-winners",
        "Select the servers that can win an election.",
        "five servers, more terms, a crashed server",
    ],
    ["raft-repair", "Find the prevLogIndex that a follower accepts.", "conflicting entries"],
    [
        "paxos-value",
        "Name the value that a proposer must propose.",
        "five acceptors, different reported values, a silent acceptor",
    ],
    ["paxos-open", "Select the values that can still be chosen.", "five acceptors, more ballots"],
    ["clocks-lamport", "Fill in Lamport timestamps.", "three processes, more events"],
    ["clocks-vector", "Fill in a vector timestamp.", "three processes, more events"],
    [
        "clocks-concurrent",
        "Select the events that are concurrent with a given event.",
        "three processes, more events",
    ],
    ["clocks-cut", "Decide whether a cut is consistent.", "three processes, more events"],
    [
        "hashing-moves",
        "Select the keys that move when a server joins.",
        "more servers and keys, virtual nodes",
    ],
    [
        "hashing-copies",
        "Select the servers that hold a key after a server has left.",
        "virtual nodes, three copies",
    ],
    [
        "mvcc-select",
        "Predict the result of a `SELECT`.",
        "a second write, MySQL besides PostgreSQL",
    ],
    [
        "mvcc-update",
        "Predict the result of an `UPDATE`.",
        "a second write, MySQL besides PostgreSQL",
    ],
];

pub fn kinds() -> String {
    let described: Vec<&str> = DESCRIPTIONS.iter().map(|[id, ..]| *id).collect();
    let existing: Vec<&str> = practice::kinds().map(|kind| kind.id).collect();
    assert_eq!(described, existing);

    let mut text = table_head(&["kind", "task", "added at levels 2 and 3"]);
    for [id, task, harder] in DESCRIPTIONS {
        text += &table_row(&[&format!("`{id}`"), task, harder]);
    }
    text
}
