//! The events near those in view. A trace may be a million events long; a window holds some
//! thousands of them, side by side in memory.

use std::collections::VecDeque;

use super::trace::{Kind, Message, Trace};
use interleave_model::types::Time;
use interleave_sim::info::{Importance, MarkKind};
use interleave_sim::status::Condition;

/// The host of events that concern the whole system.
pub const NO_HOST: u32 = u32::MAX;
/// Events are loaded in blocks of this size.
const BLOCK: u64 = 128;
/// The number of events that are kept on either side of those in view.
const SPARE: u64 = 4_096;

/// The data that the diagram needs of every event.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct EventInfo {
    /// Its time.
    pub at: Time,
    /// Its host, or [`NO_HOST`].
    pub host: u32,
    /// Its place among the events of its host, from 1; 0 outside the causal order.
    pub own: u32,
    /// Its kind.
    pub kind: Kind,
    /// The scrubber's mark.
    pub mark: Option<MarkKind>,
    /// How much it matters to a reader.
    pub importance: Importance,
}

/// Consecutive events with their clocks, messages and conditions.
#[derive(Clone, Debug, Default)]
pub struct Window {
    hosts: usize,
    first: u64,
    events: VecDeque<EventInfo>,
    /// Vector times, one after the other.
    clocks: VecDeque<u32>,
    /// Messages with the event at which they end, in the order of these events.
    messages: VecDeque<(u64, Message)>,
    /// The conditions of all hosts from an event on.
    conditions: VecDeque<(u64, Box<[Condition]>)>,
    /// The hosts that gain authority (true) or lose it at an event.
    authority: VecDeque<(u64, u32, bool)>,
    /// The conditions and the hosts with authority before the first event, and its number.
    before: (Box<[Condition]>, Vec<u32>),
    before_event: u64,
}

impl Window {
    /// Empties the window, for a trace with this number of hosts.
    pub fn clear(&mut self, hosts: usize) {
        *self = Window { hosts, ..Window::default() };
    }

    /// Loads the events from `from` to `to`, as far as the trace has them.
    pub fn load(&mut self, trace: &mut dyn Trace, from: u64, to: u64) {
        let from = from.saturating_sub(1) / BLOCK * BLOCK + 1;
        let to = to.next_multiple_of(BLOCK).min(trace.count());
        if self.events.is_empty() || to < self.first || from > self.first + self.len() {
            self.clear(self.hosts);
            self.first = from;
        }
        while self.first + self.len() <= to {
            if !self.push(trace, self.first + self.len(), false) {
                break;
            }
        }
        while self.first > from {
            if !self.push(trace, self.first - 1, true) {
                break;
            }
        }
    }

    /// Drops events that are far from those in view, `from` to `to`.
    pub fn trim(&mut self, trace: &mut dyn Trace, from: u64, to: u64) {
        self.drop_far(from, to);
        if self.before_event != self.first {
            self.before_event = self.first;
            self.before = (trace.conditions(self.first), trace.authorities(self.first));
        }
    }

    fn push(&mut self, trace: &mut dyn Trace, number: u64, front: bool) -> bool {
        let Some(entry) = trace.entry(number) else { return false };
        let host = entry.host.unwrap_or(NO_HOST);
        let own = entry.clock.get(host as usize).copied().unwrap_or(0);
        let (at, kind, mark, importance) = (entry.at, entry.kind, entry.mark, entry.importance);
        let event = EventInfo { at, host, own, kind, mark, importance };
        let clock = (0..self.hosts).map(|host| entry.clock.get(host).copied().unwrap_or(0));
        let messages = entry.messages.into_iter().map(|message| (number, message));
        let conditions = entry.conditions.map(|conditions| (number, conditions));
        let authority = entry.authority.map(|gained| (number, host, gained));
        if front {
            self.first = number;
            self.events.push_front(event);
            clock.rev().for_each(|count| self.clocks.push_front(count));
            messages.rev().for_each(|message| self.messages.push_front(message));
            conditions.into_iter().for_each(|all| self.conditions.push_front(all));
            authority.into_iter().for_each(|change| self.authority.push_front(change));
        } else {
            self.events.push_back(event);
            self.clocks.extend(clock);
            self.messages.extend(messages);
            self.conditions.extend(conditions);
            self.authority.extend(authority);
        }
        true
    }

    fn drop_far(&mut self, from: u64, to: u64) {
        let least = from.saturating_sub(SPARE);
        if self.first < least {
            let gone = (least - self.first) as usize;
            self.events.drain(..gone);
            self.clocks.drain(..gone * self.hosts);
            self.first = least;
            let messages = self.messages.partition_point(|(end, _)| *end < least);
            self.messages.drain(..messages);
            let conditions = self.conditions.partition_point(|(number, _)| *number < least);
            self.conditions.drain(..conditions);
            let authority = self.authority.partition_point(|(number, ..)| *number < least);
            self.authority.drain(..authority);
        }
        let most = to + SPARE;
        if self.first + self.len() > most + 1 {
            let kept = (most + 1 - self.first) as usize;
            self.events.truncate(kept);
            self.clocks.truncate(kept * self.hosts);
            self.messages.truncate(self.messages.partition_point(|(end, _)| *end <= most));
            let conditions = self.conditions.partition_point(|(number, _)| *number <= most);
            self.conditions.truncate(conditions);
            let authority = self.authority.partition_point(|(number, ..)| *number <= most);
            self.authority.truncate(authority);
        }
    }

    fn len(&self) -> u64 {
        self.events.len() as u64
    }

    /// The number of hosts.
    pub fn hosts(&self) -> usize {
        self.hosts
    }

    /// The event of that number, if it is loaded.
    pub fn event(&self, number: u64) -> Option<&EventInfo> {
        self.events.get(number.checked_sub(self.first)? as usize)
    }

    /// The number of events of `host` in the past of event `number`, itself included.
    pub fn knows(&self, number: u64, host: u32) -> u32 {
        let place = (number - self.first) as usize * self.hosts + host as usize;
        self.clocks.get(place).copied().unwrap_or(0)
    }

    /// The messages that end at the events from `from` to `to`, each with that event.
    pub fn messages(&self, from: u64, to: u64) -> impl Iterator<Item = &(u64, Message)> {
        let first = self.messages.partition_point(|(end, _)| *end < from);
        self.messages.range(first..).take_while(move |(end, _)| *end <= to)
    }

    /// The conditions of all hosts, each list with the event at which it takes effect.
    pub fn conditions(&self) -> impl Iterator<Item = (u64, &[Condition])> {
        let changes = self.conditions.iter().map(|(number, conditions)| (*number, &**conditions));
        std::iter::once((self.first, &*self.before.0)).chain(changes)
    }

    /// The hosts that gain authority (true) or lose it, each with the event.
    pub fn authority(&self) -> impl Iterator<Item = (u64, u32, bool)> {
        let before = self.before.1.iter().map(|host| (self.first, *host, true));
        before.chain(self.authority.iter().copied())
    }
}

#[doc(hidden)]
#[deprecated = "renamed to `NO_HOST`"]
pub const NOBODY: u32 = NO_HOST;

#[doc(hidden)]
#[deprecated = "renamed to `EventInfo`"]
pub type Dot = EventInfo;
