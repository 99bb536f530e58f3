//! The board: all cards of a cluster, and how they belong together.

use super::card::{Arrangement, Card, Remark};
use super::stack::Stack;
use crate::types::NodeId;

/// The servers of a cluster as the stage shows them.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Board {
    /// A card for each server. A crashed one shows what is on its stable storage.
    pub cards: Vec<Card>,
    /// Where they stand.
    pub arrangement: Arrangement,
    /// A fact about all of them.
    pub remark: Option<Remark>,
    /// The pairs of servers that talk to each other, if the arrangement does not imply them.
    pub links: Option<Vec<(NodeId, NodeId)>>,
    /// The parts of a composed system. If there are any, a server in none of them is not drawn.
    pub(crate) stacks: Vec<Stack>,
    /// The caller and the callee of each call, as indices of stacks.
    pub(crate) arrows: Vec<(usize, usize)>,
    /// The names of the stacks that show each of their replicas.
    pub(crate) opened: Vec<String>,
}

impl Board {
    /// Creates a board of peers on a circle.
    pub fn new(cards: Vec<Card>) -> Board {
        let (remark, links, stacks, arrows, opened) = Default::default();
        Board { cards, arrangement: Arrangement::Circle, remark, links, stacks, arrows, opened }
    }

    /// The stack that holds a node.
    pub(crate) fn stack_of(&self, node: NodeId) -> Option<&Stack> {
        self.stacks.iter().find(|stack| stack.nodes.contains(&node))
    }
}
