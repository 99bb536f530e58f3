//! The causal past and future of an event, its cones, by vector time (Mattern 1989); and the
//! comparison of timestamps of any clock.

use super::trace::{Delivery, Entry, Reading, Trace};
use super::window::{EventInfo, NO_HOST, Window};
use interleave_model::types::Time;

/// The number of events in which the last known event of each host is looked for.
const KNOWN_WITHIN: u64 = 20_000;

/// The place of one event in relation to another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Relation {
    /// It is the same event.
    Same,
    /// It happened before the other.
    Before,
    /// It happened after the other.
    After,
    /// Neither happened before the other.
    Concurrent,
    /// It is outside the causal order.
    Outside,
}

/// An event with the data that distinguishes its past from its future.
#[derive(Clone, Debug, PartialEq)]
pub struct Focus {
    /// The number of the event.
    pub number: u64,
    /// Its host.
    pub host: u32,
    /// Its time.
    pub at: Time,
    /// Its vector time.
    pub clock: Box<[u32]>,
}

impl Focus {
    /// Returns the focus on an event, or `None` if the event is outside the causal order.
    pub fn new(trace: &mut dyn Trace, number: u64) -> Option<Focus> {
        let entry = trace.entry(number)?;
        let host = entry.host?;
        let ordered = entry.clock.get(host as usize).is_some_and(|own| *own > 0);
        ordered.then_some(Focus { number, host, at: entry.at, clock: entry.clock })
    }

    /// The place of the event among those of its host, from 1.
    pub fn own(&self) -> u32 {
        self.clock[self.host as usize]
    }

    /// Returns how an event in the window is related to this one.
    pub fn relation(&self, window: &Window, number: u64, event: &EventInfo) -> Relation {
        match () {
            () if number == self.number => Relation::Same,
            () if event.own == 0 || event.host == NO_HOST => Relation::Outside,
            () if self.clock[event.host as usize] >= event.own => Relation::Before,
            () if window.knows(number, self.host) >= self.own() => Relation::After,
            () => Relation::Concurrent,
        }
    }

    /// Returns how an event anywhere in the trace is related to this one.
    pub fn relation_to(&self, entry: &Entry, number: u64) -> Relation {
        let own = |host: u32| entry.clock.get(host as usize).copied().unwrap_or(0);
        let Some((host, count)) = entry.host.map(|host| (host, own(host))) else {
            return Relation::Outside;
        };
        match () {
            () if number == self.number => Relation::Same,
            () if count == 0 => Relation::Outside,
            () if self.clock[host as usize] >= count => Relation::Before,
            () if own(self.host) >= self.own() => Relation::After,
            () => Relation::Concurrent,
        }
    }

    /// Returns what the host knew of every other host at this event.
    pub fn knowledge(&self, trace: &mut dyn Trace) -> Vec<Knowledge> {
        let hosts = (0..self.clock.len() as u32).filter(|host| *host != self.host);
        let mut all: Vec<Knowledge> =
            hosts.map(|host| Knowledge { host, ..Knowledge::default() }).collect();
        for number in (self.number.saturating_sub(KNOWN_WITHIN).max(1)..self.number).rev() {
            let Some(entry) = trace.entry(number) else { break };
            let Some(known) = all.iter_mut().find(|known| entry.host == Some(known.host)) else {
                continue;
            };
            let newest = self.clock[known.host as usize];
            let own = entry.clock.get(known.host as usize).copied();
            let Some(own) = own.filter(|_| known.last.is_none()) else { continue };
            if own > newest {
                // The search goes backwards, so the first match is the newest event of its host.
                known.newer = known.newer.max(own - newest);
            } else {
                known.last = Some((number, entry.at));
            }
            if all.iter().all(|known| known.last.is_some()) {
                break;
            }
        }
        all
    }

    /// Returns a chain of events that leads from this one to a later one: each is the previous
    /// event of its host, or has sent a message that arrives at the next. The later event comes
    /// first. Empty if there is no such chain in the window.
    pub fn chain_to(&self, window: &Window, later: u64) -> Vec<u64> {
        let follows = |number: &u64| {
            let relation = window.event(*number).map(|event| self.relation(window, *number, event));
            matches!(relation, Some(Relation::Same | Relation::After))
        };
        let mut chain = vec![later];
        let mut here = later;
        while here != self.number {
            let Some(event) = window.event(here) else { return Vec::new() };
            let mut earlier = (self.number..here).rev();
            let previous = earlier.find(|number| {
                window.event(*number).is_some_and(|other| other.host == event.host && other.own > 0)
            });
            let arrived = window.messages(here, here).filter(|(_, message)| {
                matches!(message.delivery, Delivery::Arrived | Delivery::Copied)
            });
            let mut sent = arrived.map(|(_, message)| message.sent);
            let next = previous.filter(follows).or_else(|| sent.find(follows));
            let Some(next) = next else { return Vec::new() };
            chain.push(next);
            here = next;
        }
        chain
    }
}

/// What a host knew of another one.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Knowledge {
    /// The other host.
    pub host: u32,
    /// Its last event that was known, with its time. `None` if none was, or if it is too far back.
    pub last: Option<(u64, Time)>,
    /// The number of its events since.
    pub newer: u32,
}

/// Compares two timestamps of one clock.
pub fn compare(one: &Reading, other: &Reading) -> Relation {
    let places = one.value.len().max(other.value.len());
    let entry = |reading: &Reading, place: usize| reading.value.get(place).copied().unwrap_or(0);
    let (mut less, mut more) = (false, false);
    for place in 0..places {
        let (a, b) = (entry(one, place), entry(other, place));
        if !one.form.is_total() || !(less || more) {
            (less, more) = (less | (a < b), more | (a > b));
        }
    }
    match (less, more) {
        (false, false) => Relation::Same,
        (true, false) => Relation::Before,
        (false, true) => Relation::After,
        (true, true) => Relation::Concurrent,
    }
}

/// True if the order of two timestamps cannot be right, given how the events are really related. A
/// clock with a total order may put concurrent events in any order.
pub fn contradicts(truth: Relation, order: Relation, total: bool) -> bool {
    order != truth && !(total && truth == Relation::Concurrent)
}

/// Says what two timestamps of a clock prove about two events with these names.
///
/// A total order proves little: a smaller timestamp only rules out that the event happened after
/// the other.
pub fn explain(one: &Reading, other: &Reading, [first, second]: [&str; 2]) -> String {
    let order = compare(one, other);
    let (earlier, later) = if order == Relation::After { (second, first) } else { (first, second) };
    match (order, one.form.is_total()) {
        (Relation::Before | Relation::After, false) => format!("{earlier} happened before {later}"),
        (Relation::Before | Relation::After, true) => {
            format!("{later} did not happen before {earlier}; this clock cannot say more")
        }
        (Relation::Same, true) => "equal: neither happened before the other".to_string(),
        (Relation::Same, false) => "equal: the same event".to_string(),
        _ => "concurrent: neither knew of the other".to_string(),
    }
}

#[doc(hidden)]
#[deprecated = "renamed to `Knowledge`"]
pub type Known = Knowledge;

#[doc(hidden)]
#[deprecated = "renamed to `explain`"]
pub use explain as verdict;
