//! A cluster without a clock: identifies its states, and executes actions.
//!
//! The state-space search (`explore`) uses it to drive the kernel. Each action has the
//! same effect as in a scenario with `clock off`.

use std::hash::Hash;

use super::cluster::Cluster;
use super::intervene;
use crate::basics::digest::Digest;
use crate::description::action::{Action, MessageRef};
use crate::machine::world::Record;
use interleave_model::types::{NodeId, Time};

/// A message in flight.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct InFlight {
    /// The digest of its sender, its receiver and its contents. On a FIFO link also of its position
    /// in the order.
    pub digest: u64,
    /// Its slot in the kernel.
    pub slot: u32,
}

/// Takes an action at a time, and executes every event that is due then. The error says why the
/// action has no effect.
pub fn act(cluster: &mut Cluster, action: &Action, at: Time) -> Result<(), String> {
    let mut record = Record::default();
    cluster.world.core.pass(at);
    cluster.world.core.steps += 1;
    intervene::perform(cluster, action, &mut record)?;
    cluster.switch_off(&mut record);
    while cluster.world.core.next_at().is_some_and(|due| due <= at) {
        cluster.step(&mut record);
        cluster.switch_off(&mut record);
    }
    Ok(())
}

/// Returns the digest of the nodes: states, timers, clients, history variables, and whether a
/// property is violated. Times, names of messages and random numbers are left out.
pub fn nodes_digest(cluster: &Cluster) -> u64 {
    let mut digest = Digest::default();
    let core = &cluster.world.core;
    cluster.engine.hash(&core.up, &mut digest);
    cluster.engine.hash_history(&mut digest);
    digest.word(u64::from(cluster.world.verdicts.any_broken()));
    for node in core.names.all() {
        let running = core.timers(node).fold(0, |bits, timer| bits | 1u64 << (timer.tag.0 & 63));
        digest.word(running);
        core.timer_keys(node).for_each(|timer| timer.hash(&mut digest));
    }
    digest.value()
}

/// Returns the messages in flight, sorted by their digests.
pub fn messages(cluster: &Cluster) -> Vec<InFlight> {
    let core = &cluster.world.core;
    let mut messages: Vec<InFlight> = Vec::with_capacity(core.in_flight());
    for (slot, flight) in core.flights() {
        let mut digest = Digest::default();
        (flight.name.from, flight.to).hash(&mut digest);
        digest.word(cluster.engine.packet_digest(slot));
        if core.network.link(flight.name.from, flight.to).conditions.fifo {
            digest.word(ahead(cluster, slot));
        }
        messages.push(InFlight { digest: digest.value(), slot });
    }
    messages.sort_unstable();
    messages
}

/// Returns how many messages on the same link were sent before this one.
fn ahead(cluster: &Cluster, slot: u32) -> u64 {
    let core = &cluster.world.core;
    let this = core.flight(slot);
    let others = core.flights().filter(|(_, other)| {
        (other.name.from, other.to) == (this.name.from, this.to) && other.name < this.name
    });
    others.count() as u64
}

/// Returns true if the network may deliver the message next. On a FIFO link, only the oldest
/// message can arrive.
pub fn can_arrive(cluster: &Cluster, slot: u32) -> bool {
    let core = &cluster.world.core;
    let flight = core.flight(slot);
    let fifo = core.network.link(flight.name.from, flight.to).conditions.fifo;
    core.up[flight.to.index()] && (!fifo || ahead(cluster, slot) == 0)
}

/// Returns the names of a node's running timers.
pub fn timers(cluster: &Cluster, node: NodeId) -> impl Iterator<Item = &'static str> {
    let world = &cluster.world;
    let client = world.names().is_client(node);
    world.core.timers(node).map(move |timer| world.timer_name(client, timer.tag))
}

/// Returns when a node's timer of that name is due, if it is running.
pub fn due_at(cluster: &Cluster, node: NodeId, timer: &str) -> Option<Time> {
    let world = &cluster.world;
    let tag = world.timer_of(world.names().is_client(node), timer)?;
    world.core.timers(node).find(|running| running.tag == tag).map(|running| running.due_at)
}

/// Returns true if a handler of any server has read its clock.
pub fn depends_on_time(cluster: &Cluster) -> bool {
    cluster.world.clock_readers.get() != 0
}

/// Returns true if a handler of this node has read its clock.
pub fn has_read_clock(cluster: &Cluster, node: NodeId) -> bool {
    cluster.world.clock_readers.get() >> (node.0 % 64) & 1 == 1
}

/// Returns true if a handler or a client has made a random choice.
pub fn depends_on_chance(cluster: &Cluster) -> bool {
    cluster.world.has_chosen
}

/// Refers to the action's message by its link and kind, `n1 > n2 Prepare`, if that selects the same
/// message as its name.
pub fn readable(cluster: &Cluster, action: &Action) -> Action {
    let readable = |message: &MessageRef| {
        let Some(slot) = intervene::find_message(cluster, message) else {
            return message.clone();
        };
        let flight = cluster.world.core.flight(slot);
        let kind = Some(cluster.world.kind_name(flight.kind).to_string());
        let by_kind = MessageRef::Oldest { from: flight.name.from, to: flight.to, kind };
        match intervene::find_message(cluster, &by_kind) {
            Some(other) if other == slot => by_kind,
            _ => message.clone(),
        }
    };
    match action {
        Action::Deliver(message) => Action::Deliver(readable(message)),
        Action::Drop(message) => Action::Drop(readable(message)),
        Action::Duplicate(message) => Action::Duplicate(readable(message)),
        other => other.clone(),
    }
}
