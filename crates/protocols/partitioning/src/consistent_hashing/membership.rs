//! The servers on the ring, and the holders of each key.

use std::fmt;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

use super::disks::{Disk, Disks};
use super::table::Table;
use interleave_blocks::placement::Server;
use interleave_blocks::quorum::bit;
use interleave_model::types::NodeId;

/// The membership as the manager decided it. Each has a number, and a higher one replaces a lower.
///
/// While keys move, there are two sets of servers: the *owners*, whose copies count, and the *next*
/// servers, which receive theirs. When they have them, they are the owners of the next membership.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Membership {
    /// Its number, from 1.
    pub number: u64,
    /// The servers that have every acknowledged write to their keys.
    pub owners: Rc<[Server]>,
    /// Owners that were given up since: their data may be old, or lost with a disk.
    pub gone: Rc<[u32]>,
    /// The servers that will be the owners.
    pub next: Rc<[Server]>,
    /// The disks for which it was made.
    pub disks: Disks,
}

impl Membership {
    /// Whether no keys have to move.
    pub fn quiet(&self) -> bool {
        self.gone.is_empty() && self.owners == self.next
    }

    /// Whether a server is an owner that was not given up.
    pub fn has(&self, server: u32) -> bool {
        has(&self.owners, server) && !self.gone.contains(&server)
    }

    /// Whether a server is an owner that gets its keys again, on a new disk.
    pub fn refills(&self, server: u32) -> bool {
        self.gone.contains(&server)
            && has(&self.next, server)
            && self.disks.of(NodeId(server)) != Disk::default()
    }

    /// The numbers of all servers that have or get keys.
    pub fn all_servers(&self) -> Vec<u32> {
        let mut all: Vec<u32> = self.owners.iter().map(|server| server.id).collect();
        all.retain(|server| !self.gone.contains(server) || self.refills(*server));
        all.extend(self.next.iter().map(|server| server.id).filter(|id| !has(&self.owners, *id)));
        all
    }
}

/// Whether a server is in a list.
pub fn has(servers: &[Server], id: u32) -> bool {
    servers.iter().any(|server| server.id == id)
}

/// The servers of a set of bits, in order.
pub(crate) fn members(mut set: u64) -> impl Iterator<Item = NodeId> {
    std::iter::from_fn(move || {
        let node = (set != 0).then(|| NodeId(set.trailing_zeros()))?;
        set ^= bit(node);
        Some(node)
    })
}

/// A membership with its placement tables.
#[derive(Clone)]
#[doc(hidden)]
pub struct Layout {
    /// The membership, from which all else follows.
    pub membership: Membership,
    /// Where keys are now.
    owners: Rc<Table>,
    /// Where they will be.
    next: Rc<Table>,
    /// A bit for each owner that was given up.
    gone: u64,
    /// Whether no keys have to move.
    quiet: bool,
}

impl Layout {
    /// Creates the layout of a membership. `table` returns the table for a list of servers.
    pub(crate) fn new(
        membership: Membership,
        table: impl Fn(&Rc<[Server]>) -> Rc<Table>,
    ) -> Layout {
        let quiet = membership.quiet();
        let owners = table(&membership.owners);
        let next = if quiet { owners.clone() } else { table(&membership.next) };
        let gone = membership.gone.iter().fold(0, |set, id| set | bit(NodeId(*id)));
        Layout { membership, owners, next, gone, quiet }
    }

    /// The servers whose copy of a key counts: each has every write to it that was acknowledged.
    pub fn authorities(&self, key: u64) -> Vec<NodeId> {
        let mut owners = self.owners.owners(key);
        owners.retain(|server| self.gone & bit(*server) == 0);
        owners
    }

    /// A bit for each of the [`Layout::authorities`].
    pub(crate) fn authority_set(&self, key: u64) -> u64 {
        self.owners.set(key) & !self.gone
    }

    /// A bit for each server that will own a key.
    pub(crate) fn heir_set(&self, key: u64) -> u64 {
        self.next.set(key)
    }

    /// The server that will serve a key.
    pub(crate) fn first_heir(&self, key: u64) -> NodeId {
        self.next.first(key)
    }

    /// Returns true if both use the same tables, not only equal ones.
    pub fn shares_tables_with(&self, other: &Layout) -> bool {
        Rc::ptr_eq(&self.owners, &other.owners) && Rc::ptr_eq(&self.next, &other.next)
    }

    /// Every server that a write to a key has to reach, the one that serves it first.
    pub fn holders(&self, key: u64) -> Vec<NodeId> {
        let mut holders = self.authorities(key);
        if !self.quiet {
            for heir in self.next.owners(key) {
                if !holders.contains(&heir) {
                    holders.push(heir);
                }
            }
        }
        holders
    }

    /// A bit for each of the [`Layout::holders`].
    pub(crate) fn holder_set(&self, key: u64) -> u64 {
        self.authority_set(key) | self.heir_set(key)
    }

    /// The server that serves a key.
    pub fn primary(&self, key: u64) -> Option<NodeId> {
        let owner = self.owners.first(key);
        match self.gone & bit(owner) {
            0 => Some(owner),
            _ => self.authorities(key).first().copied().or_else(|| Some(self.first_heir(key))),
        }
    }
}

impl Hash for Layout {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.membership.hash(hasher);
    }
}

impl fmt::Debug for Layout {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.membership.fmt(f)
    }
}
