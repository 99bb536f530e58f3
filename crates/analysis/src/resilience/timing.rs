//! How long the runs of a question last. Slow parts and long queues hide an overload or a fault for a
//! while, so the lengths follow from the design.

use interleave_design::{Blueprint, CacheRules, Details, Kind, Part};
use interleave_model::types::{SECOND, Time};
use interleave_scenario::limits::MAX_EVENTS;

/// The requests of a steady load, as far as its length allows.
const REQUESTS: u64 = 20_000;
/// The least and the greatest length of a steady load on quick parts.
const STEADY: (Time, Time) = (3 * SECOND, 10 * SECOND);
/// The greatest length for which long queues can ask.
const STEADY_MAX: Time = 600 * SECOND;
/// An overload of 5 % needs so many times longer to fill a queue than its workers need to empty it.
const FILLING: u64 = 20;
/// The backlog at a broker that can be chance.
pub const BROKER_SLACK: u32 = 10;
/// The least and the greatest length of the ramp that fills caches.
const WARM_UP: (Time, Time) = (3 * SECOND, 30 * SECOND);
/// The least time from a fault to the end of its run.
pub const AFTER_FAULT: Time = 5 * SECOND;
/// The time for a timeout and a last second, after a design has reacted to a fault.
const SETTLING: Time = 3 * SECOND;
/// The least time from the beginning of the load to a fault.
pub const BEFORE_FAULT: Time = 5 * SECOND;
/// The events of a long run, unless it needs more to outlast what is slow in its design.
pub const USUAL_EVENTS: u64 = 1_500_000;
/// The most events that are planned for a run.
pub const MOST_EVENTS: u64 = MAX_EVENTS / 10 * 9;
/// The rounds in which autoscaling reaches the size that it keeps.
const SCALING_ROUNDS: u64 = 3;

/// Something that shows its effect only after a while.
pub struct Delay {
    pub time: Time,
    /// `the time to live of Cache`.
    pub words: String,
}

/// The times to live, the delays of autoscaling, and the times in which a small overload fills a queue.
pub fn delays(design: &Blueprint) -> Vec<Delay> {
    let mut delays = Vec::new();
    for (index, part) in design.parts.iter().enumerate() {
        let mut add =
            |time, what| delays.push(Delay { time, words: format!("{what} {}", part.name) });
        if let Details::Cache(CacheRules { ttl: Some(ttl), .. }) = part.details {
            add(ttl, "the time to live of");
        }
        if let Some(rules) = part.scaling().filter(|it| it.least < part.copies) {
            add(
                SCALING_ROUNDS * (rules.every + rules.startup) + rules.cooldown,
                "the autoscaling of",
            );
        }
        add((FILLING * emptying(design, index)).min(STEADY_MAX), "the growth of the queue of");
    }
    delays
}

/// The length of a steady load.
pub fn steady(designs: &[Blueprint], rate: u32) -> Time {
    let least = STEADY.0.max(5 * longest(designs, holding));
    let most = (FILLING * longest(designs, emptying)).clamp(STEADY.1, STEADY_MAX);
    (REQUESTS * SECOND / u64::from(rate)).min(most).max(least).next_multiple_of(SECOND)
}

/// The length of a ramp with five requests for each key that a cache can hold, if there is a cache.
pub fn warm_up(designs: &[Blueprint], rate: u32, keys: u32) -> Option<Time> {
    let room = designs.iter().flat_map(|it| &it.parts).filter_map(|part| match part.details {
        Details::Cache(rules) => Some(keys.min(rules.capacity * part.copies)),
        _ => None,
    });
    let seconds = (2 * 5 * room.max()?).div_ceil(rate);
    Some((Time::from(seconds) * SECOND).clamp(WARM_UP.0, WARM_UP.1))
}

/// How long designs need to notice a fault and to react to it.
pub fn after_fault(designs: &[Blueprint]) -> Time {
    let reaction = |design: &Blueprint, index: usize| {
        let Part { details, calls, .. } = &design.parts[index];
        let own = match details {
            Details::Balancer(rules) => rules.check.map(|period| 3 * period),
            Details::Service(rules) => rules.scaling.map(|it| it.every + it.startup),
            Details::Database(rules) => rules.failover,
            _ => None,
        };
        calls.iter().map(|call| call.guards.timeout).chain(own).max().unwrap_or(0)
    };
    let work = longest(designs, holding);
    (longest(designs, reaction) + 2 * work + SETTLING) / SECOND * SECOND
}

fn longest(designs: &[Blueprint], time: fn(&Blueprint, usize) -> Time) -> Time {
    let times = designs.iter().flat_map(|it| (0..it.parts.len()).map(move |part| time(it, part)));
    times.max().unwrap_or(0)
}

/// Roughly how long a request stays at an idle part.
fn holding(design: &Blueprint, index: usize) -> Time {
    let workers = design.awaited_by(index).into_iter().filter_map(|it| design.parts[it].workers);
    workers.map(|it| it.time.mean()).sum()
}

/// How long the workers of a part need for all requests that can wait for them unnoticed.
fn emptying(design: &Blueprint, index: usize) -> Time {
    let part = &design.parts[index];
    // The worker of a cache waits for no call.
    let Some(workers) = part.workers.filter(|_| part.kind != Kind::Cache) else { return 0 };
    let mut callers = design.parts.iter().filter(|it| it.calls.iter().any(|it| it.callee == index));
    let room = if callers.all(|it| it.kind == Kind::Queue) { BROKER_SLACK } else { workers.queue };
    holding(design, index) * u64::from(workers.count + room) / u64::from(workers.count)
}
