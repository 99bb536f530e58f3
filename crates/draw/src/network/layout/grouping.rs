//! What the stage asks of a layout whose nodes stand in stacks or regions.

use std::fmt::Debug;
use std::panic::{RefUnwindSafe, UnwindSafe};

use super::Places;
use crate::network::card::Face;
use crate::network::space::Space;
use crate::scene::{LinkPair, Scene};
use crate::{Element, Point};
use interleave_model::types::NodeId;

/// The stacks, arrows and frames of a layout. The page loads their code only for a run that has any.
///
/// The bounds are those that the released [`Places`] has.
#[doc(hidden)]
pub trait Grouping: Debug + Send + Sync + UnwindSafe + RefUnwindSafe {
    /// Like [`Places::leg`], if a route joins the cards of two nodes.
    fn leg(&self, from: NodeId, to: NodeId, part: f64) -> Option<([Point; 3], f64)>;

    /// That route in SVG syntax.
    fn track(&self, a: NodeId, b: NodeId) -> Option<&str>;

    /// That route in words: `App calls Orders`.
    fn link_name(&self, a: NodeId, b: NodeId) -> Option<String>;

    /// The link that stands for each route; `None` if the nodes are peers.
    fn links(&self, scene: &Scene) -> Option<Vec<LinkPair>>;

    /// Changes the face of a node that is a replica, or stands for a stack.
    fn dress(&self, scene: &Scene, node: NodeId, face: &mut Face);

    /// A card in words, given the `usual` ones for its node.
    fn describe(&self, node: NodeId, face: &Face, usual: String) -> String;

    /// What lies under links and cards, and what stands over them.
    fn annotate(&self, scene: &Scene, places: &Places, space: &mut Space) -> [Vec<Element>; 2];

    /// Returns true if frames and arrows show the partition, so that its sides need no tint.
    fn shows_partition(&self, scene: &Scene) -> bool;

    /// The head of each region.
    #[cfg(target_arch = "wasm32")]
    fn heads(&self, scene: &Scene) -> Vec<Head>;
}

/// The upper edge of the frame of a region.
#[cfg(target_arch = "wasm32")]
#[doc(hidden)]
pub struct Head {
    /// The place of its name.
    pub area: crate::Area,
    /// The region in words.
    pub label: String,
    /// The place for the switches of its faults, if there is one.
    pub switches: Option<crate::Area>,
}
