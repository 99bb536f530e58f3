//! The messages that have reached a node with a service time, in the order of their arrival.
//!
//! Joining the queue is no event. The core does it while it looks for the next event, and so ahead of
//! the run's time. An action may come first: then [`Mailbox::take_back`] returns the messages that
//! have not arrived yet. For the same reason, the gauge learns of an arrival only afterwards.

use std::collections::VecDeque;

use super::gauge::{Gauge, Jobs};
use super::queue::Entry;
use crate::description::load::Inbox;
use interleave_model::types::Time;

/// A node's queue of messages. It works on the first one.
#[derive(Clone, Debug, Default)]
pub struct Mailbox {
    /// What the action `serve` has set.
    pub inbox: Inbox,
    /// The entries of timers that wait behind messages.
    pub late: Vec<Entry>,
    /// How long a message takes at the node's present speed.
    service_time: Time,
    /// The slot of each message, and when it arrived.
    messages: VecDeque<(u32, Time)>,
    /// The work that was left of the first message at `since`.
    left: Time,
    since: Time,
    is_paused: bool,
    gauge: Gauge,
    /// How many of the messages the gauge knows.
    gauged: usize,
}

impl Mailbox {
    /// Returns true if an arriving message has to queue.
    pub fn takes_time(&self) -> bool {
        self.service_time > 0 || !self.messages.is_empty()
    }

    /// How long a message takes.
    pub fn service_time(&self) -> Time {
        self.service_time
    }

    /// When the first message arrived.
    pub fn busy_since(&self) -> Option<Time> {
        self.messages.front().map(|(_, arrived_at)| *arrived_at)
    }

    /// When the first message will be handled.
    pub fn ends_at(&self) -> Option<Time> {
        let works = !self.messages.is_empty() && !self.is_paused;
        works.then(|| self.since.saturating_add(self.left))
    }

    /// Appends a message. Returns false if the queue is full.
    pub fn offer(&mut self, slot: u32, at: Time) -> bool {
        if self.messages.len() > self.inbox.queue as usize {
            return false;
        }
        if self.messages.is_empty() {
            (self.since, self.left) = (at, self.service_time);
        }
        self.messages.push_back((slot, at));
        true
    }

    /// Removes the first message, whose work has ended, and returns its slot.
    pub fn finish(&mut self, now: Time) -> Option<u32> {
        let &(slot, arrived_at) = self.messages.front()?;
        self.remove(slot, now);
        self.gauge.count_job(arrived_at, now);
        Some(slot)
    }

    /// Counts a message that [`Mailbox::offer`] has refused.
    pub fn count_loss(&mut self, now: Time) {
        self.change(now, &|it| it.gauge.count_loss(now));
    }

    /// Removes a message.
    pub fn remove(&mut self, slot: u32, now: Time) {
        let Some(place) = self.messages.iter().position(|(other, _)| *other == slot) else {
            return;
        };
        self.change(now, &|it| {
            it.messages.remove(place);
            if place == 0 {
                it.left = it.service_time;
            }
        });
    }

    /// The slot of the first message.
    pub fn first(&self) -> Option<u32> {
        self.messages.front().map(|(slot, _)| *slot)
    }

    /// Removes the last message if it arrives at `now` or later, and returns it with that time.
    pub fn take_back(&mut self, now: Time) -> Option<(u32, Time)> {
        let is_new = self.messages.len() > self.gauged;
        self.messages.pop_back_if(|(_, arrived_at)| is_new && *arrived_at >= now)
    }

    /// Changes the service time, also for the rest of the first message.
    pub fn set_service_time(&mut self, time: Time, now: Time) {
        self.change(now, &|it| {
            let stretched = u128::from(it.left) * u128::from(time);
            it.left = stretched.checked_div(it.service_time.into()).map_or(time, |it| it as Time);
            it.service_time = time;
        });
    }

    /// Interrupts the work, or continues it.
    pub fn set_paused(&mut self, is_paused: bool, now: Time) {
        self.change(now, &|it| it.is_paused = is_paused);
    }

    /// The measurements of all that has happened before `now`.
    pub fn gauge(&self, now: Time) -> Gauge {
        let mut gauge = self.gauge.clone();
        let arrivals = (1..).zip(&self.messages).skip(self.gauged);
        for (count, (_, at)) in arrivals.take_while(|(_, (_, at))| *at < now) {
            gauge.set(self.jobs(count), *at);
        }
        gauge
    }

    /// Brings the work and the gauge up to `now`, and applies a change. All messages have arrived.
    fn change(&mut self, now: Time, change: &dyn Fn(&mut Mailbox)) {
        for place in self.gauged..self.messages.len() {
            self.gauge.set(self.jobs(place + 1), self.messages[place].1);
        }
        self.left = self.ends_at().map_or(self.left, |at| at.saturating_sub(now));
        self.since = now;

        change(self);
        self.gauged = self.messages.len();
        self.gauge.set(self.jobs(self.gauged), now);
    }

    fn jobs(&self, messages: usize) -> Jobs {
        let running = u32::from(messages > 0 && !self.is_paused);
        Jobs { waiting: messages as u32 - running, running, workers: 1 }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn mailbox(queue: u32) -> Mailbox {
        let mut mailbox = Mailbox { inbox: Inbox { time: 10, queue }, ..Mailbox::default() };
        mailbox.set_service_time(10, 0);
        mailbox
    }

    #[test]
    fn one_message_is_in_service_and_the_others_need_a_place() {
        let mut mailbox = mailbox(2);
        assert_eq!([1, 2, 3, 4].map(|slot| mailbox.offer(slot, 5)), [true, true, true, false]);
        assert_eq!((mailbox.ends_at(), mailbox.finish(15)), (Some(15), Some(1)));
        assert!(mailbox.offer(5, 15));
        assert_eq!(mailbox.ends_at(), Some(25));
    }

    #[test]
    fn a_pause_and_a_new_speed_change_only_the_work_that_is_left() {
        let mut mailbox = mailbox(2);
        mailbox.offer(1, 0);
        mailbox.set_paused(true, 4);
        assert_eq!(mailbox.ends_at(), None);
        mailbox.set_paused(false, 100);
        mailbox.set_service_time(50, 102);
        assert_eq!(mailbox.ends_at(), Some(122));
    }

    #[test]
    fn only_messages_of_the_future_are_taken_back() {
        let mut mailbox = mailbox(2);
        mailbox.offer(1, 3);
        mailbox.offer(2, 8);
        assert_eq!([5, 5].map(|now| mailbox.take_back(now)), [Some((2, 8)), None]);
    }
}
