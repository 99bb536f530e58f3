//! The state of a node, and what pictures and properties ask of all of them together.

use std::rc::Rc;

use super::super::users::USERS;
use super::control::Control;
use super::database::Database;
use super::ledger::Ledger;
use super::machine::{Machine, Own};
use super::nodes::Nodes;
use super::plan::Plan;
use super::store::Store;
use super::users::Users;
use interleave_model::types::NodeId;

/// The state of a node.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub enum Node {
    Machine(Box<Machine>),
    Control(Control),
    /// A node that only the design beside this one has.
    Unused,
}

impl Node {
    pub fn machine(&self) -> Option<&Machine> {
        match self {
            Node::Machine(machine) => Some(machine),
            _ => None,
        }
    }

    pub fn own(&self) -> Option<&Own> {
        self.machine().map(|machine| &machine.own)
    }

    pub fn users(&self) -> Option<&Users> {
        match self.own()? {
            Own::Users(users) => Some(users),
            _ => None,
        }
    }

    pub fn database(&self) -> Option<&Database> {
        match self.own()? {
            Own::Database(database) => Some(database),
            _ => None,
        }
    }
}

/// The node of a shard whose history will prevail: the one that has come furthest in the latest epoch.
pub fn authority<'a>(
    plan: &Plan,
    shard: usize,
    states: &'a [Rc<Node>],
) -> Option<(NodeId, &'a Database)> {
    let nodes = plan.shards[shard].nodes.iter();
    let nodes = nodes.filter_map(|node| Some((node, states[node.index()].database()?)));
    nodes.max_by_key(|(_, it)| (!it.is_blank, it.store.epoch, it.store.position, it.is_primary))
}

/// The ledgers of the users and of all brokers.
pub fn ledgers<'a>(plan: &Plan, states: &'a [Rc<Node>]) -> impl Iterator<Item = &'a Ledger> {
    let nodes = plan.brokers | Nodes::one(USERS);
    nodes.iter().filter_map(|node| match states[node.index()].own()? {
        Own::Users(users) => Some(&users.ledger),
        Own::Queue(queue) => Some(&queue.ledger),
        _ => None,
    })
}

/// The request of each acknowledged write to a shard that is not in the history of a store.
pub fn lost_from<'a>(
    plan: &'a Plan,
    states: &'a [Rc<Node>],
    store: &'a Store,
    shard: usize,
) -> impl Iterator<Item = u64> {
    let users = states[USERS.index()].users();
    let missing = ledgers(plan, states).flat_map(move |ledger| ledger.missing_from(store, shard));
    missing.filter(move |request| users.is_some_and(|users| users.has_answer(*request)))
}

/// The number of acknowledged writes that databases and queues have lost.
pub fn lost_writes(plan: &Plan, states: &[Rc<Node>]) -> u64 {
    let from_shard = |shard| {
        let (_, database) = authority(plan, shard, states)?;
        Some(lost_from(plan, states, &database.store, shard).count() as u64)
    };
    let from_queues = states.iter().filter_map(|node| match node.own()? {
        Own::Queue(queue) => Some(queue.lost),
        _ => None,
    });
    (0..plan.shards.len()).filter_map(from_shard).chain(from_queues).sum()
}
