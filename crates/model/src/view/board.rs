//! The board: all cards of a cluster, and how they belong together.

use super::Tone;
use super::card::{Arrangement, Card, Chip, Remark};
use super::stack::Stack;
use crate::types::{MessageName, NodeId, Time};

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
    #[doc(hidden)]
    pub stacks: Vec<Stack>,
    /// The caller and the callee of each call, as indices of stacks. Between two stacks of one
    /// part, the first copies its data to the second.
    #[doc(hidden)]
    pub arrows: Vec<(usize, usize)>,
    /// The same for calls that are made only when the usual callee has failed.
    #[doc(hidden)]
    pub standbys: Vec<(usize, usize)>,
    /// The nodes of each region, and the mean delay from there to each region.
    #[doc(hidden)]
    pub distances: Vec<(Vec<NodeId>, Vec<Time>)>,
    /// The names of the stacks that show each of their replicas.
    #[doc(hidden)]
    pub opened: Vec<String>,
    /// The values that messages in flight carry from card to card.
    #[doc(hidden)]
    pub tokens: Vec<(MessageName, Chip)>,
}

impl Board {
    /// Creates a board of peers on a circle.
    pub fn new(cards: Vec<Card>) -> Board {
        let (remark, links, stacks, arrows, standbys, distances, opened, tokens) =
            Default::default();
        let arrangement = Arrangement::Circle;
        Board {
            cards,
            arrangement,
            remark,
            links,
            stacks,
            arrows,
            standbys,
            distances,
            opened,
            tokens,
        }
    }

    /// The mean delay between the regions of two nodes; 0 unless they are in two.
    #[doc(hidden)]
    pub fn distance(&self, a: NodeId, b: NodeId) -> Time {
        let home = |node| self.distances.iter().position(|(nodes, _)| nodes.contains(&node));
        home(a).zip(home(b)).filter(|(a, b)| a != b).map_or(0, |(a, b)| self.distances[a].1[b])
    }

    /// The stack that holds a node.
    #[doc(hidden)]
    pub fn stack_of(&self, node: NodeId) -> Option<&Stack> {
        self.stacks.iter().find(|stack| stack.nodes.contains(&node))
    }

    /// Returns true if a stack shows each of its replicas.
    #[doc(hidden)]
    pub fn is_open(&self, stack: &Stack) -> bool {
        stack.nodes.len() > 1 && self.opened.contains(&stack.name)
    }

    /// Returns true if the stage shows messages between two nodes: they have different cards, and
    /// neither only manages the others.
    #[doc(hidden)]
    pub fn carries(&self, from: NodeId, to: NodeId) -> bool {
        match [from, to].map(|node| self.stack_of(node).filter(|stack| !stack.is_minor)) {
            [Some(one), Some(other)] => !one.nodes.contains(&to) || self.is_open(other),
            _ => self.stacks.is_empty(),
        }
    }

    /// The stacks and arrows without anything that changes from moment to moment.
    #[doc(hidden)]
    pub fn outline(&self) -> Board {
        let blank = |stack: &Stack| {
            let mut card = Card::new(stack.card.icon, "", Tone::Neutral);
            card.pins.lines = stack.card.pins.lines;
            Stack { name: stack.name.clone(), nodes: stack.nodes.clone(), card, ..*stack }
        };
        Board {
            stacks: self.stacks.iter().map(blank).collect(),
            arrows: self.arrows.clone(),
            standbys: self.standbys.clone(),
            opened: self.opened.clone(),
            ..Board::new(Vec::new())
        }
    }
}
