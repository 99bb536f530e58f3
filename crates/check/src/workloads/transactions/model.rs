//! The isolation models that answers can refute, as the anomalies that each forbids.
//!
//! They follow `consistency_model.clj` of Elle, which takes them from Adya (1999), from Cerone,
//! Bernardi and Gotsman (CONCUR 2015), and from Daudjee and Salem (VLDB 2006).

use interleave_model::spec::Consistency;

/// A set of anomalies.
pub type Anomalies = u8;

/// G0: a cycle of writes that overwrite each other.
pub const WRITE_CYCLES: Anomalies = 1;
/// G1: aborted and intermediate reads, and cycles of reads and writes.
pub const DIRTY_READS: Anomalies = 1 << 1;
/// A transaction misses its own write, or a write of one that it has seen before.
pub const VANISHINGS: Anomalies = 1 << 2;
/// A transaction misses a write of one that it sees, before or afterwards.
pub const FRACTURES: Anomalies = 1 << 3;
/// P4: a transaction writes a key, and has missed an earlier write of it.
pub const LOST_UPDATES: Anomalies = 1 << 4;
/// G-single: a cycle with one antidependency.
pub const READ_SKEW: Anomalies = 1 << 5;
/// G-nonadjacent: a cycle without two antidependencies in a row.
pub const LONG_FORKS: Anomalies = 1 << 6;
/// G2: any cycle.
pub const WRITE_SKEW: Anomalies = 1 << 7;

const UNCOMMITTED: Anomalies = WRITE_CYCLES;
const COMMITTED: Anomalies = UNCOMMITTED | DIRTY_READS;
const MONOTONIC: Anomalies = COMMITTED | VANISHINGS;
const ATOMIC: Anomalies = MONOTONIC | FRACTURES;
const CONSISTENT: Anomalies = COMMITTED | FRACTURES | LOST_UPDATES | READ_SKEW;
const SNAPSHOTS: Anomalies = CONSISTENT | VANISHINGS | LONG_FORKS;
const SERIAL: Anomalies = SNAPSHOTS | WRITE_SKEW;

/// Which transactions come after one that had its answer when they began.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Succession {
    None,
    /// Those of the same client.
    Session,
    /// All of them.
    RealTime,
}

/// What transactions promise.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct IsolationModel {
    /// The word in a scenario.
    pub id: &'static str,
    anomalies: Anomalies,
    pub(super) succession: Succession,
}

const fn model(id: &'static str, anomalies: Anomalies, succession: Succession) -> IsolationModel {
    IsolationModel { id, anomalies, succession }
}

impl IsolationModel {
    /// All models, each before those that it implies. Without predicates, repeatable read is
    /// serializable.
    pub const ALL: [IsolationModel; 20] = [
        model("strict_serializable", SERIAL, Succession::RealTime),
        model("strong_session_serializable", SERIAL, Succession::Session),
        model("serializable", SERIAL, Succession::None),
        model("repeatable_read", SERIAL, Succession::None),
        model("strong_snapshot_isolation", SNAPSHOTS, Succession::RealTime),
        model("strong_session_snapshot_isolation", SNAPSHOTS, Succession::Session),
        model("snapshot_isolation", SNAPSHOTS, Succession::None),
        model("parallel_snapshot_isolation", CONSISTENT | VANISHINGS, Succession::None),
        model("consistent_view", CONSISTENT, Succession::None),
        model("rola", ATOMIC | LOST_UPDATES, Succession::None),
        model("read_atomic", ATOMIC, Succession::None),
        model("monotonic_atomic_view", MONOTONIC, Succession::None),
        model("cursor_stability", COMMITTED | LOST_UPDATES, Succession::None),
        model("strong_read_committed", COMMITTED, Succession::RealTime),
        model("strong_session_read_committed", COMMITTED, Succession::Session),
        model("read_committed", COMMITTED, Succession::None),
        model("strong_read_uncommitted", UNCOMMITTED, Succession::RealTime),
        model("strong_session_read_uncommitted", UNCOMMITTED, Succession::Session),
        model("read_uncommitted", UNCOMMITTED, Succession::None),
        model("none", 0, Succession::None),
    ];

    pub fn find(id: &str) -> Option<IsolationModel> {
        IsolationModel::ALL.into_iter().find(|model| model.id == id)
    }

    /// Returns true if it forbids all that another model does.
    pub fn implies(self, other: IsolationModel) -> bool {
        other.anomalies & !self.anomalies == 0 && self.succession >= other.succession
    }

    /// The level of [`crate::isolation`] with its name, or else the strongest one that it implies.
    pub fn level(self) -> Option<Consistency> {
        let levels = || Consistency::ALL.iter().rev().filter(|level| level.transactions);
        let is_implied = |id| IsolationModel::find(id).is_some_and(|other| self.implies(other));
        let namesake = levels().find(|level| level.id == self.id);
        Some(namesake.or_else(|| levels().find(|level| is_implied(level.id)))?.what)
    }

    /// Returns true if it forbids one of these anomalies.
    pub(super) fn forbids(self, anomalies: Anomalies) -> bool {
        self.anomalies & anomalies != 0
    }
}

#[cfg(test)]
impl From<Consistency> for IsolationModel {
    fn from(level: Consistency) -> IsolationModel {
        IsolationModel::find(level.info().id).expect("an isolation level")
    }
}
