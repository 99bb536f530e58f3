//! The question and the result of both searches for an order of transactions.

/// The rule that an order has to follow.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Rule {
    /// Transactions run one after the other, in the order of real time.
    StrictSerializable,
    /// Transactions run one after the other.
    Serializable,
    /// Each transaction reads from a snapshot.
    Snapshots,
}

/// The result of a search for an order.
pub(super) enum Outcome {
    /// This order of the transactions explains all reads.
    Order(Vec<usize>),
    /// No order explains the reads of these transactions.
    Contradiction(Vec<usize>),
    /// The budget ran out.
    Stopped,
}
