//! Timers of one kind that run side by side at a node, each under a key: one for each request.
//!
//! The earliest of them occupies the kind's slot in the core. So the queue, pauses, the action
//! `fire` and the exhaustive search treat them like any other timer.

use std::collections::BTreeMap;

use interleave_model::types::Time;

/// When a timer is due, and its order among those of the same time.
type Rank = (Time, u64);

/// The running timers of one kind.
#[derive(Clone, Debug, Default)]
pub struct KeyedTimers {
    by_rank: BTreeMap<Rank, KeyedTimer>,
    ranks: BTreeMap<u64, Rank>,
}

/// A running timer.
#[derive(Clone, Copy, Debug)]
pub struct KeyedTimer {
    pub key: u64,
    pub pace: Pace,
    pub set_at: Time,
    pub set_step: u64,
}

/// What decides how long a timer takes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pace {
    /// The node's clock, which may drift.
    Clock,
    /// The node's speed: the timer stands for work.
    Work,
}

impl KeyedTimers {
    /// Adds a timer, or replaces the one with the same key.
    pub fn insert(&mut self, rank: Rank, timer: KeyedTimer) {
        if let Some(old) = self.ranks.insert(timer.key, rank) {
            self.by_rank.remove(&old);
        }
        self.by_rank.insert(rank, timer);
    }

    pub fn remove(&mut self, key: u64) {
        if let Some(rank) = self.ranks.remove(&key) {
            self.by_rank.remove(&rank);
        }
    }

    /// The timer that fires next.
    pub fn first(&self) -> Option<(Rank, KeyedTimer)> {
        self.by_rank.first_key_value().map(|(rank, timer)| (*rank, *timer))
    }

    /// The timers in the order in which they fire.
    pub fn iter(&self) -> impl Iterator<Item = (Rank, KeyedTimer)> {
        self.by_rank.iter().map(|(rank, timer)| (*rank, *timer))
    }

    /// Converts the time that is left of each timer of one pace.
    pub fn stretch(&mut self, pace: Pace, now: Time, convert: &dyn Fn(Time) -> Time) {
        for ((due_at, order), timer) in std::mem::take(self).iter() {
            let stretched = || now.saturating_add(convert(due_at.saturating_sub(now)));
            self.insert((if timer.pace == pace { stretched() } else { due_at }, order), timer);
        }
    }
}
