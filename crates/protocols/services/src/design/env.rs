//! What every handler of a part can use.

use super::directory::Directory;
use super::info::Flaws;
use super::plan::Plan;
use interleave_design::Part;
use interleave_sim::protocol::{Cx, Protocol};

/// The design, what the node knows of the others, and the way to the kernel.
pub struct Env<'a, 'c, P: Protocol> {
    pub plan: &'a Plan,
    pub flaws: Flaws,
    /// The node's part, and its index.
    pub part: &'a Part,
    pub index: usize,
    pub directory: &'a Directory,
    pub cx: &'a mut Cx<'c, P>,
}

/// The engine, as far as its parts know it.
pub trait Engine: Protocol<Msg = super::messages::Msg> {}

impl<P: Protocol<Msg = super::messages::Msg>> Engine for P {}
