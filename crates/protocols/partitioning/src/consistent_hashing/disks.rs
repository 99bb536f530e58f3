//! The identities of disks, by which the manager notices that a server has lost its keys.

use std::collections::BTreeMap;
use std::rc::Rc;

use interleave_model::types::NodeId;

/// How often a server's disk was replaced. It stands for the id that a disk gets when it is formatted.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[doc(hidden)]
pub struct Disk(pub u32);

/// The disk of each server. Only those that were replaced are stored.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Disks(Rc<BTreeMap<NodeId, Disk>>);

impl Disks {
    /// The disk of a server.
    pub fn of(&self, server: NodeId) -> Disk {
        self.0.get(&server).copied().unwrap_or_default()
    }

    /// Records a server's new disk.
    pub fn set(&mut self, server: NodeId, disk: Disk) {
        Rc::make_mut(&mut self.0).insert(server, disk);
    }

    /// Whether any disk was replaced.
    pub fn has_new(&self) -> bool {
        !self.0.is_empty()
    }
}
