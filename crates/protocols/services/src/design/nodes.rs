//! A set of nodes in one word.

use std::ops::{BitAnd, BitOr, Sub};

use interleave_model::types::NodeId;

/// A set of the at most 64 nodes of a run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Nodes(u64);

impl Nodes {
    pub const NONE: Nodes = Nodes(0);
    pub const ALL: Nodes = Nodes(u64::MAX);

    pub fn one(node: NodeId) -> Nodes {
        Nodes(1 << node.0)
    }

    pub fn has(self, node: NodeId) -> bool {
        self & Nodes::one(node) != Nodes::NONE
    }

    pub fn len(self) -> u32 {
        self.0.count_ones()
    }

    pub fn is_empty(self) -> bool {
        self == Nodes::NONE
    }

    /// Adds or removes a node. Returns true if that is a change.
    pub fn set(&mut self, node: NodeId, is_in: bool) -> bool {
        let old = *self;
        *self = if is_in { old | Nodes::one(node) } else { old - Nodes::one(node) };
        *self != old
    }

    /// Those that are also in `others` or, if there are none, all of them.
    pub fn preferring(self, others: Nodes) -> Nodes {
        if (self & others).is_empty() { self } else { self & others }
    }

    /// The number of members below a node.
    pub fn rank(self, node: NodeId) -> usize {
        (self.0 & ((1 << node.0) - 1)).count_ones() as usize
    }

    /// The members in rising order.
    pub fn iter(self) -> impl Iterator<Item = NodeId> {
        let rests = std::iter::successors(Some(self.0), |rest| Some(rest & rest.wrapping_sub(1)));
        rests.take_while(|rest| *rest != 0).map(|rest| NodeId(rest.trailing_zeros()))
    }

    pub fn filter(self, keeps: impl Fn(NodeId) -> bool) -> Nodes {
        self.iter().filter(|node| keeps(*node)).collect()
    }
}

impl FromIterator<NodeId> for Nodes {
    fn from_iter<I: IntoIterator<Item = NodeId>>(nodes: I) -> Nodes {
        nodes.into_iter().map(Nodes::one).fold(Nodes::NONE, BitOr::bitor)
    }
}

impl BitAnd for Nodes {
    type Output = Nodes;

    fn bitand(self, other: Nodes) -> Nodes {
        Nodes(self.0 & other.0)
    }
}

impl BitOr for Nodes {
    type Output = Nodes;

    fn bitor(self, other: Nodes) -> Nodes {
        Nodes(self.0 | other.0)
    }
}

impl Sub for Nodes {
    type Output = Nodes;

    fn sub(self, other: Nodes) -> Nodes {
        Nodes(self.0 & !other.0)
    }
}
