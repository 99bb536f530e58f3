//! Stages whose nodes stand in groups: replicas in stacks, and any nodes in the frames of regions.
//!
//! A layout is made in four steps, a file each: `graph` says which cards there are and who calls whom,
//! `fit` finds the size of cards and the grid that show the most, `order` places the cards in it, and
//! `route` leads the links around them. None of it depends on the load or on faults, so cards keep
//! their places while a run plays. `picture` then draws each moment.
//!
//! The page loads all of this on demand. The rest of the stage reaches it through two functions, and
//! through the `Grouping` of a layout.

mod delays;
mod fit;
mod frames;
mod graph;
mod grid;
mod order;
mod picture;
mod place;
mod route;
mod stacks;

use super::network::Cluster;
use super::network::layout::{Arrangement, Frame, Layout};
#[cfg(target_arch = "wasm32")]
use interleave_model::on_demand::{Part, part};
use interleave_model::types::NodeNames;
use interleave_sim::info::StagePart;

/// The functions that lay out groups.
#[derive(Clone, Copy)]
#[doc(hidden)]
pub struct Layouts {
    network: fn(&Cluster, Frame, &Arrangement) -> Layout,
    composed: fn(&Cluster, Frame, &Arrangement, &[StagePart]) -> Layout,
}

const LAYOUTS: Layouts = Layouts { network: place::network, composed: place::composed };

/// Until this is loaded, a stage with groups has no nodes.
#[cfg(target_arch = "wasm32")]
#[doc(hidden)]
pub static PART: Part<Layouts> = part!(groups, Layouts, LAYOUTS);

fn layouts() -> Option<Layouts> {
    #[cfg(target_arch = "wasm32")]
    return PART.get();
    #[cfg(not(target_arch = "wasm32"))]
    Some(LAYOUTS)
}

/// Lays out a cluster in its part of a stage, in the frames of its regions if it has any.
pub(super) fn network(cluster: &Cluster, frame: Frame, arrangement: &Arrangement) -> Layout {
    match layouts() {
        _ if cluster.needs.regions.is_empty() => Layout::of(cluster, frame, arrangement),
        Some(layouts) => (layouts.network)(cluster, frame, arrangement),
        None => waiting(frame),
    }
}

/// Lays out a composed system and its pictures in the area of a frame.
pub(super) fn composed(
    cluster: &Cluster,
    frame: Frame,
    arrangement: &Arrangement,
    parts: &[StagePart],
) -> Layout {
    match layouts() {
        Some(layouts) => (layouts.composed)(cluster, frame, arrangement, parts),
        None => waiting(frame),
    }
}

fn waiting(frame: Frame) -> Layout {
    let empty = Cluster::plain(NodeNames { servers: 0, clients: 0 });
    Layout::of(&empty, frame, &Arrangement::default())
}
