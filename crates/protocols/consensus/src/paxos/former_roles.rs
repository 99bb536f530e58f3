//! The roles of release 62808117, which told idle nodes apart by whether they had learned the value.

use interleave_model::view::{NodeView, Value};
use interleave_sim::roles::FormerRole;

pub(super) const FORMER_ROLES: &[FormerRole] = &[
    FormerRole {
        id: "knower",
        plural: "knowers",
        covers: |node| matches!(node.role, "acceptor" | "learner" | "spare") && has_learned(node),
    },
    FormerRole {
        id: "bystander",
        plural: "bystanders",
        covers: |node| matches!(node.role, "learner" | "spare") && !has_learned(node),
    },
];

fn has_learned(node: &NodeView) -> bool {
    node.field("learned").is_some_and(|field| field.value != Value::None)
}
