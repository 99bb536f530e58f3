//! Consistency models, by the names of the literature.

/// A promise about the history of clients.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Consistency {
    /// Herlihy & Wing 1990: each operation takes effect at one moment between call and answer.
    Linearizable,
    /// Lamport 1979: one order for all, which keeps the order of each client.
    Sequential,
    /// Ahamad et al. 1995: each client sees causes before their effects.
    Causal,
    /// Lipton & Sandberg 1988: each client sees the writes of every other one in their order.
    Pram,
    /// Terry et al. 1994: a client reads its own last write of a key, or a newer one.
    ReadYourWrites,
    /// Terry et al. 1994: a client never reads older data than before.
    MonotonicReads,
    /// Terry et al. 1994: a write is seen only after the earlier writes of its client.
    MonotonicWrites,
    /// Terry et al. 1994: a write is seen only after what its client had read.
    WritesFollowReads,
    /// Vogels 2009: once writes have ceased for long enough, all clients read the same.
    Eventual,
    /// PL-1 of Adya 1999: no write cycles.
    ReadUncommitted,
    /// PL-2: also, reads see only committed data.
    ReadCommitted,
    /// Bailis et al. 2013: also, a transaction that sees one write of another sees all of them.
    MonotonicAtomicView,
    /// PL-2.99: also, rows that were read do not change, but new ones may appear.
    RepeatableRead,
    /// Berenson et al. 1995: all reads see the same moment, and no update is lost.
    SnapshotIsolation,
    /// PL-3: as if transactions ran one after the other.
    Serializable,
    /// Also, in the order of real time.
    StrictSerializable,
}

/// A consistency model for help, completion and error messages.
#[derive(Debug)]
pub struct ConsistencyInfo {
    /// The model.
    pub what: Consistency,
    /// The word in a scenario: `snapshot_isolation`.
    pub id: &'static str,
    /// In a sentence: `snapshot isolation`.
    pub title: &'static str,
    /// Its meaning, in a few words.
    pub doc: &'static str,
    /// Whether it is a model of transactions, not of single operations.
    pub transactions: bool,
}

impl Consistency {
    /// All models: those of single operations from strong to weak, then isolation levels from weak
    /// to strong.
    pub const ALL: &[ConsistencyInfo] = &[
        ConsistencyInfo {
            what: Consistency::Linearizable,
            id: "linearizable",
            title: "linearizable",
            doc: "one order explains every answer",
            transactions: false,
        },
        ConsistencyInfo {
            what: Consistency::Sequential,
            id: "sequential",
            title: "sequential",
            doc: "all clients see the same order, but some see it later",
            transactions: false,
        },
        ConsistencyInfo {
            what: Consistency::Causal,
            id: "causal",
            title: "causal",
            doc: "clients see causes before their effects",
            transactions: false,
        },
        ConsistencyInfo {
            what: Consistency::Pram,
            id: "pram",
            title: "PRAM",
            doc: "the writes of each client are seen in their order",
            transactions: false,
        },
        ConsistencyInfo {
            what: Consistency::ReadYourWrites,
            id: "read_your_writes",
            title: "read your writes",
            doc: "a client reads its own last write, or a newer one",
            transactions: false,
        },
        ConsistencyInfo {
            what: Consistency::MonotonicReads,
            id: "monotonic_reads",
            title: "monotonic reads",
            doc: "a client never reads older data than before",
            transactions: false,
        },
        ConsistencyInfo {
            what: Consistency::MonotonicWrites,
            id: "monotonic_writes",
            title: "monotonic writes",
            doc: "a write is seen only after the earlier writes of its client",
            transactions: false,
        },
        ConsistencyInfo {
            what: Consistency::WritesFollowReads,
            id: "writes_follow_reads",
            title: "writes follow reads",
            doc: "a write is seen only after what its client had read",
            transactions: false,
        },
        ConsistencyInfo {
            what: Consistency::Eventual,
            id: "eventual",
            title: "eventual",
            doc: "if no new writes arrive, all clients read the same in the end",
            transactions: false,
        },
        ConsistencyInfo {
            what: Consistency::ReadUncommitted,
            id: "read_uncommitted",
            title: "read uncommitted",
            doc: "reads may see changes that are not committed",
            transactions: true,
        },
        ConsistencyInfo {
            what: Consistency::ReadCommitted,
            id: "read_committed",
            title: "read committed",
            doc: "reads see only committed changes",
            transactions: true,
        },
        ConsistencyInfo {
            what: Consistency::MonotonicAtomicView,
            id: "monotonic_atomic_view",
            title: "monotonic atomic view",
            doc: "a transaction is seen completely or not at all",
            transactions: true,
        },
        ConsistencyInfo {
            what: Consistency::RepeatableRead,
            id: "repeatable_read",
            title: "repeatable read",
            doc: "rows that were read do not change, but new ones may appear",
            transactions: true,
        },
        ConsistencyInfo {
            what: Consistency::SnapshotIsolation,
            id: "snapshot_isolation",
            title: "snapshot isolation",
            doc: "all reads see the same moment, and no update is lost",
            transactions: true,
        },
        ConsistencyInfo {
            what: Consistency::Serializable,
            id: "serializable",
            title: "serializable",
            doc: "as if the transactions had run one after the other",
            transactions: true,
        },
        ConsistencyInfo {
            what: Consistency::StrictSerializable,
            id: "strict_serializable",
            title: "strict serializable",
            doc: "serializable, in the order of real time",
            transactions: true,
        },
    ];

    /// Its names and its description.
    pub fn info(self) -> &'static ConsistencyInfo {
        &Consistency::ALL[self as usize]
    }

    /// Whether this model implies `other`.
    pub fn includes(self, other: Consistency) -> bool {
        use Consistency::{
            Causal, Eventual, Linearizable, Pram, RepeatableRead, Sequential, SnapshotIsolation,
            WritesFollowReads,
        };
        if self == other || self.info().transactions != other.info().transactions {
            return self == other;
        }
        match (self, other) {
            (Linearizable, _) => true,
            // Eventual consistency is about the end of a history, when other models allow old
            // reads.
            (_, Eventual) | (Pram, WritesFollowReads) => false,
            (Sequential | Causal | Pram, _) => self as u8 <= other as u8,
            (SnapshotIsolation, RepeatableRead) => false,
            _ => self.info().transactions && self as u8 > other as u8,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_model_finds_its_names_and_the_weaker_ones() {
        for info in Consistency::ALL {
            assert_eq!(info.what.info().id, info.id);
        }
        use Consistency::*;
        assert!(Serializable.includes(SnapshotIsolation) && Serializable.includes(RepeatableRead));
        assert!(!SnapshotIsolation.includes(RepeatableRead));
        assert!(!RepeatableRead.includes(SnapshotIsolation));
        assert!(!StrictSerializable.includes(Linearizable));
        assert!(Sequential.includes(Causal) && Causal.includes(WritesFollowReads));
        assert!(Pram.includes(MonotonicWrites) && !Pram.includes(Causal));
        assert!(!Pram.includes(WritesFollowReads) && !ReadYourWrites.includes(MonotonicReads));
        assert!(Linearizable.includes(Eventual) && !Sequential.includes(Eventual));
        assert!(!Linearizable.includes(ReadCommitted) && !Linearizable.includes(Serializable));
    }
}
