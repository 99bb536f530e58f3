//! The timers of nodes: one slot for each tag.

use super::{Core, RunningTimer, TimerSlot, TimerTag};
use crate::description::load::Slowdown;
use crate::machine::keyed::{KeyedTimer, KeyedTimers, Pace};
use crate::machine::queue::{Due, Entry};
use interleave_model::types::{NodeId, Time};

impl Core {
    /// Sets a timer that fires after `after` on the node's own clock.
    pub fn set_timer(&mut self, node: NodeId, tag: TimerTag, after: Time) {
        let due_at = self.now.saturating_add(self.nodes[node.index()].clock.true_span(after));
        self.arm(node, tag, due_at, (self.now, self.steps));
    }

    #[inline(always)]
    fn arm(&mut self, node: NodeId, tag: TimerTag, due_at: Time, (set_at, set_step): (Time, u64)) {
        let order = self.next_order();
        let timer = &mut self.nodes[node.index()].timers[usize::from(tag.0)];
        let (queued, queued_at) = (timer.queued, timer.queued_at);
        *timer = TimerSlot { armed: true, set_at, set_step, due_at, order, queued, queued_at };
        if !self.manual && (queued.is_none() || due_at < queued_at) {
            self.queue_timer(node.0 as u8, tag.0);
        }
    }

    /// Stops a timer, with all its keys.
    pub fn cancel_timer(&mut self, node: NodeId, tag: TimerTag) {
        let owner = &mut self.nodes[node.index()];
        owner.timers[usize::from(tag.0)].armed = false;
        if let Some(keyed) = owner.keyed.get_mut(usize::from(tag.0)) {
            *keyed = KeyedTimers::default();
        }
    }

    /// Sets the timer of one key.
    pub(crate) fn set_timer_for(
        &mut self,
        (node, tag): (NodeId, TimerTag),
        key: u64,
        (pace, length): (Pace, Time),
    ) {
        let owner = &self.nodes[node.index()];
        let after = match pace {
            Pace::Clock => owner.clock.true_span(length),
            Pace::Work => owner.slowdown.stretch(length, Slowdown::NONE),
        };
        let rank = (self.now.saturating_add(after), self.next_order());
        let timer = KeyedTimer { key, pace, set_at: self.now, set_step: self.steps };
        self.change_keyed(node, tag, &|timers| timers.insert(rank, timer));
    }

    /// Stops the timer of one key.
    pub(crate) fn cancel_timer_for(&mut self, node: NodeId, tag: TimerTag, key: u64) {
        self.change_keyed(node, tag, &|timers| timers.remove(key));
    }

    /// Returns the key of the timer that has just fired, if it has one, and ends that timer.
    #[inline(always)]
    pub(crate) fn take_key(&mut self, node: NodeId, tag: TimerTag) -> Option<u64> {
        let (_, timer) = self.nodes[node.index()].keyed.get(usize::from(tag.0))?.first()?;
        self.cancel_timer_for(node, tag, timer.key);
        Some(timer.key)
    }

    /// The tags and keys of a node's timers with keys, those of one tag in the order of firing.
    pub(crate) fn timer_keys(&self, node: NodeId) -> impl Iterator<Item = (u8, u64)> {
        let kinds = (0..).zip(&self.nodes[node.index()].keyed);
        kinds.flat_map(|(tag, timers)| timers.iter().map(move |(_, timer)| (tag, timer.key)))
    }

    /// Changes the timers of one tag, and lets the earliest of them occupy its slot.
    fn change_keyed(&mut self, node: NodeId, tag: TimerTag, change: &dyn Fn(&mut KeyedTimers)) {
        let (owner, place) = (&mut self.nodes[node.index()], usize::from(tag.0));
        owner.keyed.resize_with(owner.timers.len(), KeyedTimers::default);
        let timers = &mut owner.keyed[place];
        let before = timers.first().map(|(rank, _)| rank);
        change(timers);
        match timers.first() {
            first if first.map(|(rank, _)| rank) == before => {}
            Some(((due_at, _), first)) => {
                self.arm(node, tag, due_at.max(self.now), (first.set_at, first.set_step));
            }
            None => owner.timers[place].armed = false,
        }
    }

    /// Converts the time that is left of a node's timers with keys and of one pace.
    pub(super) fn stretch_keyed(&mut self, node: NodeId, pace: Pace, by: &dyn Fn(Time) -> Time) {
        let now = self.now;
        for tag in 0..self.nodes[node.index()].keyed.len() as u8 {
            self.change_keyed(node, TimerTag(tag), &|timers| timers.stretch(pace, now, by));
        }
    }

    /// Fires a running timer now. Returns false if it does not run.
    pub fn fire_timer(&mut self, node: NodeId, tag: TimerTag) -> bool {
        let order = self.next_order();
        let timer = &mut self.nodes[node.index()].timers[usize::from(tag.0)];
        if !timer.armed {
            return false;
        }
        timer.due_at = self.now;
        timer.order = order;
        self.queue_timer(node.0 as u8, tag.0);
        self.by_hand.retain(|fired| (fired.0, fired.1) != (node, tag));
        self.by_hand.push((node, tag, self.now));
        true
    }

    /// Returns true if a timer runs and is due at `at` or before.
    pub fn is_due(&self, node: NodeId, tag: TimerTag, at: Time) -> bool {
        let timer = &self.nodes[node.index()].timers[usize::from(tag.0)];
        timer.armed && timer.due_at <= at
    }

    /// The running timers of a node.
    pub fn timers(&self, node: NodeId) -> impl Iterator<Item = RunningTimer> {
        let slots = self.nodes[node.index()].timers.iter().enumerate();
        slots.filter(|(_, timer)| timer.armed).map(|(tag, timer)| RunningTimer {
            tag: TimerTag(tag as u8),
            set_at: timer.set_at,
            due_at: timer.due_at,
        })
    }

    /// Changes a node's clock rate, and converts the remaining time of its timers.
    pub fn set_drift(&mut self, node: NodeId, drift_ppm: i32) {
        let now = self.now;
        let owner = &mut self.nodes[node.index()];
        let old = owner.clock;
        owner.clock.set_drift(now, drift_ppm);
        for tag in 0..owner.timers.len() {
            let order = self.next_order();
            let owner = &mut self.nodes[node.index()];
            let (clock, timer) = (owner.clock, &mut owner.timers[tag]);
            let has_keys = owner.keyed.get(tag).is_some_and(|keyed| keyed.first().is_some());
            if timer.armed && !has_keys {
                let left = old.local_span(timer.due_at.saturating_sub(now));
                timer.due_at = now.saturating_add(clock.true_span(left));
                timer.order = order;
                if !self.manual {
                    self.queue_timer(node.0 as u8, tag as u8);
                }
            }
        }
        let new = self.nodes[node.index()].clock;
        self.stretch_keyed(node, Pace::Clock, &|left| new.true_span(old.local_span(left)));
    }

    #[inline]
    pub(super) fn queue_timer(&mut self, node: u8, tag: u8) {
        let timer = &mut self.nodes[usize::from(node)].timers[usize::from(tag)];
        timer.queued = Some(timer.order);
        // A timer can become overdue while its node is paused.
        timer.queued_at = timer.due_at.max(self.now);
        let entry = Entry { at: timer.queued_at, order: timer.order, due: Due::Timer(node, tag) };
        self.queue.push(entry);
    }
}
