//! The queue at a node that needs time for each message.
//!
//! A message joins it when it arrives, and its event is the end of its service time. From its arrival
//! on, only the node can lose it. A timer takes no time, but waits for the messages that arrived
//! before it was due, and at a slow node it is at least one service time late. The end of
//! some [`Pace::Work`] does not wait, because other workers do that.

use super::Core;
use crate::description::load::{Inbox, Slowdown};
use crate::machine::gauge::Gauge;
use crate::machine::keyed::Pace;
use crate::machine::mailbox::Mailbox;
use crate::machine::network::LossReason;
use crate::machine::queue::{Due, Entry};
use interleave_model::types::{NodeId, Time};

impl Core {
    /// Changes a node's speed, also for the work that it has begun.
    pub fn set_slowdown(&mut self, node: NodeId, slowdown: Slowdown) {
        let old = std::mem::replace(&mut self.nodes[node.index()].slowdown, slowdown);
        self.stretch_keyed(node, Pace::Work, &|left| slowdown.stretch(left, old));
        if !self.manual && (self.has_limits() || !self.has_own_work(node)) {
            let inbox = self.mailbox(node).inbox;
            self.set_inbox(node, inbox);
        }
    }

    /// Changes the service time and the queue of a node. The messages that wait keep their places.
    pub(crate) fn set_inbox(&mut self, node: NodeId, inbox: Inbox) {
        let slowdown = self.nodes[node.index()].slowdown;
        let usual = match inbox.time {
            0 if slowdown != Slowdown::NONE && !self.has_own_work(node) => Inbox::ASSUMED_TIME,
            time => time,
        };
        self.change_mailbox(node, &|mailbox, now| {
            mailbox.inbox = inbox;
            mailbox.set_service_time(slowdown.stretch(usual, Slowdown::NONE), now);
        });
    }

    /// Undoes what the search for the next event has done ahead of time. Every action begins with this.
    pub(crate) fn forget_future_arrivals(&mut self) {
        let Some(limits) = &mut self.limits else { return };
        for mailbox in &mut limits.mailboxes {
            while let Some((slot, at)) = mailbox.take_back(self.now) {
                let flight = &mut self.flights[slot as usize];
                flight.is_queued = false;
                self.queue.push(Entry { at, order: flight.order, due: Due::Message(slot) });
            }
            for entry in mailbox.late.drain(..) {
                self.queue.push(Entry { at: entry.at.max(self.now), ..entry });
            }
        }
    }

    /// Returns true if the message is in its receiver's queue.
    pub(crate) fn is_queued(&self, slot: u32) -> bool {
        self.flight(slot).is_queued
    }

    /// Returns why the receiver does not handle the message of the current event, if it does not.
    #[inline(always)]
    pub(crate) fn refusal(&self, slot: u32) -> Option<LossReason> {
        let flight = self.flight(slot);
        let down = (!self.up[flight.to.index()]).then_some(LossReason::Down);
        match &self.limits {
            Some(_) if flight.is_queued => None,
            Some(_) if self.network.link(flight.name.from, flight.to).cut => Some(LossReason::Cut),
            Some(limits) if limits.mailboxes[flight.to.index()].takes_time() => {
                down.or(Some(LossReason::Overflow))
            }
            _ => down,
        }
    }

    /// Counts that a node's queue had no room for the message of the current event.
    pub(crate) fn count_overflow(&mut self, node: NodeId) {
        let now = self.now;
        self.mailbox(node).count_loss(now);
    }

    /// The measurements of a node's queue of messages, if any node has one.
    pub(crate) fn gauge(&self, node: NodeId) -> Option<Gauge> {
        Some(self.limits.as_ref()?.mailboxes[node.index()].gauge(self.now))
    }

    /// Lets an arriving message join its receiver's queue. Returns `None` if it has none, and otherwise
    /// whether the arrival is an event: the loss of the message.
    #[cold]
    pub(super) fn join_queue(&mut self, slot: u32, at: Time) -> Option<bool> {
        let (from, to) = (self.flight(slot).name.from, self.flight(slot).to);
        if self.network.link(from, to).cut {
            return Some(true);
        }
        let is_up = self.up[to.index()];
        let mailbox = Some(self.mailbox(to)).filter(|it| is_up && it.takes_time())?;
        let was_idle = mailbox.busy_since().is_none();
        if !mailbox.offer(slot, at) {
            return Some(true);
        }
        self.flights[slot as usize].is_queued = true;
        if was_idle {
            self.expect_service(to);
        }
        Some(false)
    }

    /// Puts a timer aside if its node is slow, or if it has to wait for a message.
    #[cold]
    pub(super) fn timer_waits(&mut self, entry: Entry, node: NodeId, tag: u8) -> bool {
        let owner = &self.nodes[node.index()];
        let due_at = owner.timers[usize::from(tag)].due_at;
        let due_at = match owner.keyed.get(usize::from(tag)).and_then(|keyed| keyed.first()) {
            Some((_, timer)) if timer.pace == Pace::Work => return false,
            // Its slot has the time at which the key before it fired.
            Some(((first_due_at, _), _)) => first_due_at.min(due_at),
            None => due_at,
        };
        let lag =
            if owner.slowdown == Slowdown::NONE { 0 } else { self.mailbox(node).service_time() };
        if entry.at < due_at.saturating_add(lag) {
            let at = due_at.saturating_add(lag);
            self.nodes[node.index()].timers[usize::from(tag)].queued_at = at;
            self.queue.push(Entry { at, ..entry });
            return true;
        }

        let mailbox = self.mailbox(node);
        let waits = mailbox.busy_since().is_some_and(|since| since < due_at);
        if waits {
            mailbox.late.push(entry);
        }
        waits
    }

    /// Ends the service time of a node's first message, and returns its slot.
    #[cold]
    pub(super) fn finish_service(&mut self, node: NodeId) -> Option<u32> {
        let now = self.now;
        let slot = self.mailbox(node).finish(now);
        self.change_mailbox(node, &|_, _| {});
        slot
    }

    /// Takes a message out of its receiver's queue.
    #[cold]
    pub(super) fn leave_queue(&mut self, slot: u32) {
        self.flights[slot as usize].is_queued = false;
        self.change_mailbox(self.flight(slot).to, &|mailbox, now| mailbox.remove(slot, now));
    }

    /// Loses the messages in a node's queue.
    pub(super) fn lose_queued(&mut self, node: NodeId) {
        self.pause_mailbox(node, true);
        while let Some(slot) = self.mailbox(node).first() {
            self.lose(slot, LossReason::Down);
        }
    }

    /// Interrupts the work on a node's queue, or continues it.
    pub(super) fn pause_mailbox(&mut self, node: NodeId, is_paused: bool) {
        if self.has_limits() {
            self.change_mailbox(node, &|mailbox, now| mailbox.set_paused(is_paused, now));
        }
    }

    /// Changes a node's queue. Its late timers try again.
    fn change_mailbox(&mut self, node: NodeId, change: &dyn Fn(&mut Mailbox, Time)) {
        let now = self.now;
        change(self.mailbox(node), now);
        self.expect_service(node);
        while let Some(entry) = self.mailbox(node).late.pop() {
            self.queue.push(Entry { at: entry.at.max(now), ..entry });
        }
    }

    pub(super) fn mailbox(&mut self, node: NodeId) -> &mut Mailbox {
        &mut self.limits().mailboxes[node.index()]
    }

    /// Schedules the end of a service time. It comes first in its microsecond, to make room for arrivals.
    fn expect_service(&mut self, node: NodeId) {
        if let Some(at) = self.mailbox(node).ends_at() {
            self.queue.push(Entry { at, order: 0, due: Due::Served(node.0 as u8) });
        }
    }

    fn has_own_work(&self, node: NodeId) -> bool {
        self.own_work >> (node.0 % 64) & 1 == 1
    }
}
