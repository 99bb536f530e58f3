//! What a layout has to know about a run.

pub use super::needs::{CARDS_MAX, Needs};
use crate::faults;
use crate::notices::Notices;
use crate::scene::Scene;
use crate::sides::{self, Sides};
use interleave_model::types::NodeNames;
use interleave_model::view::{Arrangement, Board};

/// The facts about a run on which its layout depends. Few events change them.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Cluster {
    /// The nodes.
    pub names: NodeNames,
    /// The shape of the system.
    pub shape: Arrangement,
    /// The islands of a partition.
    pub islands: Option<Sides>,
    /// The room that cards and notices need.
    pub needs: Needs,
    /// True if all links have the same fault, which is then named once.
    pub troubled: bool,
    /// The stacks and arrows of a composed system.
    pub(crate) outline: Board,
}

impl Cluster {
    /// The cluster of a scene.
    pub fn new(scene: &Scene, needs: &Needs) -> Cluster {
        let mut needs = needs.clone();
        needs.notices.widen(Notices::of(scene));
        if needs.insists && scene.board.stacks.is_empty() {
            needs.widen(scene);
        }
        Cluster {
            names: scene.names,
            shape: scene.board.arrangement.clone(),
            islands: sides::islands(scene),
            needs,
            troubled: faults::everywhere(scene).is_some(),
            outline: scene.board.outline(),
        }
    }

    /// Peers with ordinary cards, of which nothing else is known.
    pub fn plain(names: NodeNames) -> Cluster {
        let needs = Needs { lines: 1, values: 160.0, ..Needs::default() };
        let (shape, outline) = (Arrangement::Circle, Board::new(Vec::new()));
        Cluster { names, shape, islands: None, needs, troubled: false, outline }
    }

    /// Returns true for the parts of a composed system.
    pub(crate) fn is_composed(&self) -> bool {
        !self.outline.stacks.is_empty()
    }
}
