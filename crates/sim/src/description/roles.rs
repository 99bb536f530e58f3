//! The words by which scenarios select nodes: the roles of a protocol, and those of earlier releases.

use super::info::{Info, RoleInfo};
use interleave_model::view::NodeView;

/// A role that an earlier release had. Scenarios may name it, and nothing offers or shows it.
#[derive(Debug)]
pub struct FormerRole {
    /// As a target, the only node in that role.
    pub id: &'static str,
    /// As a target, all nodes in that role.
    pub plural: &'static str,
    /// Returns true if that release gave the node this role.
    pub covers: fn(&NodeView) -> bool,
}

/// A current or former role.
#[derive(Clone, Copy)]
#[doc(hidden)]
pub enum Role {
    Current(&'static RoleInfo),
    Former(&'static FormerRole),
}

impl Role {
    /// Returns the current roles in their order, and then the former ones.
    pub fn all(info: &Info, former: &'static [FormerRole]) -> impl Iterator<Item = Role> + use<> {
        info.roles.iter().map(Role::Current).chain(former.iter().map(Role::Former))
    }

    /// Returns true for its singular and its plural.
    pub fn is_named(self, word: &str) -> bool {
        self.words().contains(&word)
    }

    pub fn plural(self) -> &'static str {
        self.words()[1]
    }

    /// Returns true if a node has this role.
    pub fn covers(self, view: &NodeView) -> bool {
        match self {
            Role::Current(role) => view.role == role.id,
            Role::Former(role) => (role.covers)(view),
        }
    }

    fn words(self) -> [&'static str; 2] {
        match self {
            Role::Current(role) => [role.id, role.plural],
            Role::Former(role) => [role.id, role.plural],
        }
    }
}
