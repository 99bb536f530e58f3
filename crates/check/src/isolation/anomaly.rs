//! The anomalies between transactions, and the levels that forbid them.

use std::rc::Rc;

use interleave_model::spec::Consistency;

/// Something that a serial execution would not show.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Anomaly {
    /// Its kind.
    pub kind: Kind,
    /// The transactions involved, by their places in the history.
    pub transactions: Vec<usize>,
    /// The dependencies between them. If they form a cycle, they are listed in its order.
    pub edges: Vec<Edge>,
    /// Details in words: a sentence for each edge, or one that says what is wrong.
    pub explanation: Vec<String>,
}

/// One transaction has to come after another.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Edge {
    /// The earlier one.
    pub from: usize,
    /// The later one.
    pub to: usize,
    /// The reason.
    pub dependency: Dependency,
    /// The key that both accessed, if that is the reason.
    pub key: Option<Rc<str>>,
}

/// Why one transaction has to come after another: the edges of Adya's serialization graph.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Dependency {
    /// ww: it replaced what the other wrote.
    Write,
    /// wr: it read what the other wrote.
    Read,
    /// rw: it replaced what the other had read.
    Anti,
    /// wr through a predicate: the other changed what this one's predicate selects.
    PredicateRead,
    /// rw through a predicate: it changed what the other's predicate had selected.
    PredicateAnti,
    /// It began after the other had ended.
    RealTime,
}

impl Dependency {
    /// Whether it is an antidependency.
    pub fn is_anti(self) -> bool {
        matches!(self, Dependency::Anti | Dependency::PredicateAnti)
    }

    /// The label of an edge.
    pub fn label(self) -> &'static str {
        match self {
            Dependency::Write => "ww",
            Dependency::Read | Dependency::PredicateRead => "wr",
            Dependency::Anti | Dependency::PredicateAnti => "rw",
            Dependency::RealTime => "rt",
        }
    }
}

/// The anomalies, named after Adya (1999), Berenson et al. (1995) and Bailis et al. (2013), and
/// other signs that a history is wrong.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// Writes of two transactions overwrite each other.
    G0,
    /// A transaction read a write that was rolled back.
    G1a,
    /// A transaction read a version that its writer replaced later.
    G1b,
    /// Each transaction saw what the other wrote.
    G1c,
    /// A reader saw a transaction's writes, and later did not.
    Otv,
    /// Two scans of one transaction saw different moments.
    Pmp,
    /// An update was lost.
    P4,
    /// A reader saw some writes of a transaction and missed others.
    GSingle,
    /// Antidependencies that do not follow each other, so that no snapshots explain them.
    GNonadjacent,
    /// Each transaction replaced what the other had read.
    G2Item,
    /// Each transaction changed what the other's predicate had selected.
    G2,
    /// The transactions have an order, but not that of real time.
    RealTime,
    /// A transaction did not see its own write.
    Internal,
    /// A transaction read a value that was never written.
    Unwritten,
    /// Two reads saw the elements of a list in different orders.
    IncompatibleOrder,
    /// A list contains an element twice.
    Duplicate,
    /// No order of the transactions explains what they read, whatever the order of the versions.
    Unserializable,
    /// No snapshots explain what the transactions read.
    NoSnapshots,
}

impl Kind {
    /// All kinds, in the order of their declaration.
    pub const ALL: [Kind; 18] = [
        Kind::G0,
        Kind::G1a,
        Kind::G1b,
        Kind::G1c,
        Kind::Otv,
        Kind::Pmp,
        Kind::P4,
        Kind::GSingle,
        Kind::GNonadjacent,
        Kind::G2Item,
        Kind::G2,
        Kind::RealTime,
        Kind::Internal,
        Kind::Unwritten,
        Kind::IncompatibleOrder,
        Kind::Duplicate,
        Kind::Unserializable,
        Kind::NoSnapshots,
    ];

    /// The short name that papers and testers use, or one of the same form.
    pub fn id(self) -> &'static str {
        match self {
            Kind::G0 => "G0",
            Kind::G1a => "G1a",
            Kind::G1b => "G1b",
            Kind::G1c => "G1c",
            Kind::Otv => "OTV",
            Kind::Pmp => "PMP",
            Kind::P4 => "P4",
            Kind::GSingle => "G-single",
            Kind::GNonadjacent => "G-nonadjacent",
            Kind::G2Item => "G2-item",
            Kind::G2 => "G2",
            Kind::RealTime => "real-time",
            Kind::Internal => "internal",
            Kind::Unwritten => "unwritten",
            Kind::IncompatibleOrder => "incompatible-order",
            Kind::Duplicate => "duplicate-elements",
            Kind::Unserializable => "unserializable",
            Kind::NoSnapshots => "no-snapshots",
        }
    }

    /// The common name.
    pub fn title(self) -> &'static str {
        match self {
            Kind::G0 => "dirty write",
            Kind::G1a => "aborted read",
            Kind::G1b => "intermediate read",
            Kind::G1c => "circular information flow",
            Kind::Otv => "observed transaction vanishes",
            Kind::Pmp => "predicate-many-preceders",
            Kind::P4 => "lost update",
            Kind::GSingle => "read skew",
            Kind::GNonadjacent => "snapshots in a circle",
            Kind::G2Item => "write skew",
            Kind::G2 => "write skew through a predicate",
            Kind::RealTime => "stale order",
            Kind::Internal => "own write not seen",
            Kind::Unwritten => "read from nowhere",
            Kind::IncompatibleOrder => "incompatible order",
            Kind::Duplicate => "written twice",
            Kind::Unserializable => "no serial order",
            Kind::NoSnapshots => "no consistent snapshots",
        }
    }
}

impl Anomaly {
    /// Whether a level forbids it.
    ///
    /// Snapshot isolation: Cerone & Gotsman (*Analysing snapshot isolation*, PODC 2016) show that
    /// it allows exactly the cycles in which two antidependencies follow each other.
    pub fn forbidden_by(&self, level: Consistency) -> bool {
        use Consistency::{
            MonotonicAtomicView, ReadCommitted, ReadUncommitted, RepeatableRead, Serializable,
            SnapshotIsolation, StrictSerializable,
        };
        let least: &[Consistency] = match self.kind {
            Kind::G0 | Kind::Duplicate | Kind::Unwritten => &[ReadUncommitted],
            Kind::G1a | Kind::G1b | Kind::G1c | Kind::IncompatibleOrder => &[ReadCommitted],
            Kind::Otv | Kind::Internal => &[MonotonicAtomicView],
            Kind::P4 => &[RepeatableRead, SnapshotIsolation],
            // Repeatable read allows phantoms.
            Kind::GSingle if !self.through_predicate() => &[RepeatableRead, SnapshotIsolation],
            Kind::GSingle | Kind::GNonadjacent | Kind::Pmp | Kind::NoSnapshots => {
                &[SnapshotIsolation]
            }
            // This kind is found only in histories without predicates, for which repeatable read
            // and serializable are the same.
            Kind::G2Item | Kind::Unserializable => &[RepeatableRead],
            Kind::G2 => &[Serializable],
            Kind::RealTime => &[StrictSerializable],
        };
        least.iter().any(|least| level.includes(*least))
    }

    fn through_predicate(&self) -> bool {
        self.edges.iter().any(|edge| edge.dependency == Dependency::PredicateAnti)
    }
}
