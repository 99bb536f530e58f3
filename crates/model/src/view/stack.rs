//! Stacks: the replicas of a part, shown as one card.

use super::card::Card;
use crate::types::NodeId;

/// The replicas of a part. A part in several regions has a stack of the same name in each.
#[derive(Clone, Debug, PartialEq, Eq)]
#[doc(hidden)]
pub struct Stack {
    /// The name of the part.
    pub name: String,
    /// The replicas that exist now. The first one stands for the stack while that is closed.
    pub nodes: Vec<NodeId>,
    /// The most replicas that it can have.
    pub room: usize,
    /// The card of all of them together.
    pub card: Card,
    /// True if it only manages the others. Its messages and links are not drawn.
    pub is_minor: bool,
}

/// Opens the stacks of a name if they are closed, and else closes them.
#[doc(hidden)]
pub fn toggle(opened: &mut Vec<String>, name: &str) {
    match opened.iter().position(|other| other == name) {
        Some(place) => _ = opened.remove(place),
        None => opened.push(name.to_string()),
    }
}
