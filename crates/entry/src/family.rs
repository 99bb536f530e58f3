//! The families of protocols.

/// A family of systems: a crate in `crates/protocols`, and a heading in lists of protocols.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Family {
    /// Consensus.
    Consensus,
    /// Time and order.
    Time,
    /// Partitioning.
    Partitioning,
    /// Replication and consistency.
    Replication,
    /// Transactions.
    Transactions,
    /// Failure detection, membership and coordination.
    Membership,
    /// Communication.
    Communication,
    /// Services under load.
    Services,
}

impl Family {
    /// Every family, in the order of the catalog.
    pub const ALL: [Family; 8] = [
        Family::Consensus,
        Family::Time,
        Family::Partitioning,
        Family::Replication,
        Family::Transactions,
        Family::Membership,
        Family::Communication,
        Family::Services,
    ];

    /// The name of its folders, among the crates and in the library of scenarios.
    pub fn id(self) -> &'static str {
        match self {
            Family::Consensus => "consensus",
            Family::Time => "time",
            Family::Partitioning => "partitioning",
            Family::Replication => "replication",
            Family::Transactions => "transactions",
            Family::Membership => "membership",
            Family::Communication => "communication",
            Family::Services => "services",
        }
    }

    /// The heading that people read.
    pub fn title(self) -> &'static str {
        match self {
            Family::Consensus => "Consensus",
            Family::Time => "Time and order",
            Family::Partitioning => "Partitioning",
            Family::Replication => "Replication",
            Family::Transactions => "Transactions",
            Family::Membership => "Failure and membership",
            Family::Communication => "Communication",
            Family::Services => "Services under load",
        }
    }
}
