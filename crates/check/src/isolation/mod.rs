//! Isolation: what transactions saw of each other, and which levels allow it.
//!
//! Adya, *Weak Consistency: A Generalized Theory and Optimistic Implementations for Distributed
//! Transactions*, MIT 1999. A history gives a graph of the dependencies between transactions. Most
//! anomalies are cycles in it, and each level forbids some of them. In reading order: the history;
//! the versions that were read; the graph; the anomalies; the judgement; its explanation.
//!
//! A service's `statements` say what each call did. The checker puts the transactions together, and
//! finds out who read from whom and in which order the versions of a key came: from a store that
//! numbers its versions, from appended lists, from values that only one write can have written, and
//! from transactions that read a key before they wrote it. Cycles are found shortest first.
//!
//! Where values leave the order of versions open, `polygraph` chooses it pair by pair. Where they
//! also leave open who wrote what was read, the search of linearizability orders the transactions:
//! each is one operation on all keys, or with snapshots two, the snapshot and the commit. A level
//! that a search neither finds nor excludes is *undecided*.

mod anomaly;
mod arrays;
mod dependencies;
mod explain;
mod graph;
mod history;
mod judge;
mod ordering;
mod polygraph;
mod reads;
mod real_time;
mod report;
mod serial;
mod topological;
mod versions;

pub use anomaly::{Anomaly, Dependency, Edge, Kind};
pub use dependencies::dependencies;
pub use explain::{describe, explain};
pub use history::{History, Status, Transaction};
pub use judge::{Checker, judge, judge_in_turns};
pub use report::Report;

#[cfg(test)]
mod brute;
#[cfg(test)]
mod repeated;
pub use super::moved::*;

#[cfg(test)]
mod tests;
#[cfg(test)]
mod unique;
