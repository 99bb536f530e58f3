//! The queue at the sender of a link with a limited bandwidth.
//!
//! A message waits there until its `leaves_at`. Until then it dies with its sender, follows a change
//! of the bandwidth, and is safe from a cut that ends in time. Its delay and its luck are drawn when
//! it is sent, and one that is lost by chance still takes its time.

use super::{Core, FlightCore};
use crate::machine::network::{Delivery, LossReason};
use crate::machine::wire::Wire;
use interleave_model::sort::SortShort;
use interleave_model::types::{NodeId, Time};

impl Core {
    /// Limits some links; 0 removes the limit.
    pub(crate) fn set_bandwidth(&mut self, links: &[(NodeId, NodeId)], rate: u64) {
        let (before, now) = (self.limits().wires.clone(), self.now);
        for &(from, to) in links {
            let wire = self.wire(from, to);
            (wire.free_at, wire.bytes_per_second) = (wire.at_rate(rate, wire.free_at, now), rate);
        }
        self.plan_departures(&before);
    }

    /// Decides about a message, and returns when it will have left its sender.
    #[cold]
    pub(super) fn decide_with_limits(
        &mut self,
        (from, to): (NodeId, NodeId),
        (kind, bytes): (u8, u64),
    ) -> (Delivery, Time) {
        let now = self.now;
        let has_to_wait = self.wire(from, to).free_at > now;
        let leaves_at = self.wire(from, to).send(bytes, now);

        let is_cut = self.network.link(from, to).cut;
        self.network.link_mut(from, to).cut = is_cut && !has_to_wait;
        let mut delivery = self.network.decide(from, to, kind, now);
        self.network.link_mut(from, to).cut = is_cut;

        if delivery.lost.is_none() {
            for due_at in [&mut delivery.due_at].into_iter().chain(&mut delivery.copy_due_at) {
                *due_at = self.arrival_after((from, to), leaves_at, *due_at - now);
            }
        }
        (delivery, leaves_at)
    }

    /// Returns when a message arrives that leaves its sender at some time.
    pub(super) fn arrival_after(
        &mut self,
        (from, to): (NodeId, NodeId),
        leaves_at: Time,
        delay: Time,
    ) -> Time {
        let fifo = self.network.link(from, to).conditions.fifo;
        self.wire(from, to).arrival(leaves_at.saturating_add(delay), fifo)
    }

    /// The link that needs longest to send what waits for it, and that time, if anything waits.
    pub(crate) fn longest_backlog(&self) -> Option<([NodeId; 2], Time)> {
        let wires = (0..).zip(&self.limits.as_ref()?.wires);
        let (place, wire) = wires.max_by_key(|(_, wire)| wire.free_at)?;
        let nodes = self.nodes.len() as u32;
        let ends = [place / nodes, place % nodes].map(NodeId);
        (wire.free_at > self.now).then(|| (ends, wire.free_at - self.now))
    }

    /// The bytes a second that one link can send, if there is a limit.
    pub fn bandwidth(&self, from: NodeId, to: NodeId) -> Option<u64> {
        let wire = self.limits.as_ref()?.wires.get(from.index() * self.nodes.len() + to.index())?;
        Some(wire.bytes_per_second).filter(|rate| *rate > 0)
    }

    /// The time that one link needs to send what waits for it.
    pub fn backlog(&self, from: NodeId, to: NodeId) -> Time {
        let place = from.index() * self.nodes.len() + to.index();
        let wire = self.limits.as_ref().and_then(|limits| limits.wires.get(place));
        wire.map_or(0, |wire| wire.free_at.saturating_sub(self.now))
    }

    /// Loses the messages that have not left a node.
    pub(super) fn lose_unsent(&mut self, node: NodeId) {
        let now = self.now;
        self.lose_all(&|it| it.name.from == node && it.leaves_at > now, LossReason::Down);
        for to in self.names.all() {
            let wire = self.wire(node, to);
            (wire.free_at, wire.last_arrival) = (now, 0);
        }
        let sent = self.flights().filter(|(_, it)| it.name.from == node);
        for (to, due_at) in sent.map(|(_, it)| (it.to, it.due_at)).collect::<Vec<_>>() {
            self.wire(node, to).arrival(due_at, true);
        }
    }

    /// Moves the messages that wait for a wire whose rate is no longer the one `before`.
    fn plan_departures(&mut self, before: &[Wire]) {
        let (now, nodes) = (self.now, self.nodes.len());
        let wires = &mut self.limits().wires;
        let mut changed = vec![false; wires.len()];
        for ((wire, old), changed) in wires.iter_mut().zip(before).zip(&mut changed) {
            if wire.bytes_per_second != old.bytes_per_second && old.free_at > now {
                (wire.last_arrival, *changed) = (0, true);
            }
        }

        let place = |it: &FlightCore| it.name.from.index() * nodes + it.to.index();
        let affected = self.flights().filter(|(_, it)| changed[place(it)]);
        let mut affected: Vec<_> =
            affected.map(|(slot, it)| (it.leaves_at, it.order, slot)).collect();
        affected.sort_short_by_key(|flight| *flight);
        for (.., slot) in affected {
            let FlightCore { name, to, leaves_at, due_at, .. } = *self.flight(slot);
            let (old, wire) = (before[place(self.flight(slot))], self.wire(name.from, to));
            if leaves_at <= now {
                wire.arrival(due_at, true);
                continue;
            }
            let planned = old.at_rate(wire.bytes_per_second, leaves_at, now);
            let due_at = self.arrival_after((name.from, to), planned, due_at - leaves_at);
            self.flights[slot as usize].leaves_at = planned;
            self.reschedule(slot, due_at);
        }
        self.sweep_queue();
    }

    fn wire(&mut self, from: NodeId, to: NodeId) -> &mut Wire {
        let place = from.index() * self.nodes.len() + to.index();
        &mut self.limits().wires[place]
    }
}
