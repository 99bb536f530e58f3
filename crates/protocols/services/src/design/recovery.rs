//! What a design must achieve when its faults are over, and how long it may take.
//!
//! All replicas must have their primary's data, no node may hold a request or avoid another node,
//! and queues with consumers must be empty. If the settings can fail even a single request, only
//! two demands remain: the replicas converge, and every request ends.

use std::rc::Rc;

use super::super::users::USERS;
use super::caller::longest_call;
use super::machine::{Machine, Own};
use super::node::{Node, authority};
use super::plan::Plan;
use interleave_blocks::phrases::counted;
use interleave_design::{Call, Details, Gap, Kind, Part, Work};
use interleave_model::types::{NodeId, NodeNames, SECOND, Time};

/// The time for the probes, reports and snapshots that every design needs.
const REPAIRS: Time = 3 * SECOND;

/// The time for the open calls to end and for the slowest part to settle, with an eighth more for
/// clocks that are slow.
pub fn time(plan: &Plan) -> Time {
    let parts = || plan.blueprint.parts.iter();
    let calling = |part: &Part| {
        let each = part.calls.iter().map(|it| longest_call(it) + it.guards.breaker.unwrap_or(0));
        let is_serial = !matches!(part.kind, Kind::Balancer | Kind::Queue);
        if is_serial { each.sum() } else { each.max().unwrap_or(0) }
    };
    let settling = |part: &Part| match part.details {
        Details::Balancer(rules) => rules.check,
        Details::Service(rules) => rules.scaling.map(|it| it.startup),
        Details::Database(rules) => Some(rules.lag.max(rules.failover.unwrap_or(0))),
        _ => None,
    };
    let own =
        parts().map(calling).max().unwrap_or(0) + parts().filter_map(settling).max().unwrap_or(0);
    REPAIRS + own + own / 8
}

/// Names what has not been repaired, or not been worked off.
pub fn unrecovered(plan: &Plan, states: &[Rc<Node>], names: NodeNames) -> Option<String> {
    unreplicated(plan, states, names).or_else(|| {
        names.servers().find_map(|node| {
            let what = leftover(plan, states[node.index()].machine()?, names)?;
            Some(format!("{} {what}", names.name(node)))
        })
    })
}

/// Returns true if the databases agree and no user waits, while the settings may fail any request.
pub fn is_beyond_repair(
    plan: &Plan,
    round_trip: Time,
    states: &[Rc<Node>],
    names: NodeNames,
) -> bool {
    let has_open = states[USERS.index()].machine().is_some_and(|users| users.jobs.len() > 0);
    !answers_when_idle(plan, round_trip) && !has_open && unreplicated(plan, states, names).is_none()
}

/// The writes of all shards, less those that a database node lacks of its own.
pub fn position(plan: &Plan, states: &[Rc<Node>], node: NodeId) -> Option<u64> {
    let (own, shard) = (states[node.index()].database()?, plan.shard_of(node)?);
    if own.is_blank || own.store.epoch < authority(plan, shard, states)?.1.store.epoch {
        return Some(0);
    }
    let others = (0..plan.shards.len()).filter(|other| *other != shard);
    let others = others.filter_map(|other| Some(authority(plan, other, states)?.1.store.position));
    Some(own.store.position + others.sum::<u64>())
}

/// Names a replica that differs from its primary, or a shard without one.
fn unreplicated(plan: &Plan, states: &[Rc<Node>], names: NodeNames) -> Option<String> {
    (0..plan.shards.len()).find_map(|shard| {
        let (primary, truth) = authority(plan, shard, states)?;
        if !truth.is_primary {
            return Some(format!("{} has no primary", plan.part(plan.shards[shard].part).name));
        }
        let behind = plan.shards[shard].nodes.iter().find(|node| {
            let front = (truth.store.epoch, truth.store.position);
            let it = states[node.index()].database();
            it.is_some_and(|it| it.is_blank || (it.store.epoch, it.store.position) != front)
        })?;
        Some(format!("{} does not have the data of {}", names.name(behind), names.name(primary)))
    })
}

/// What an idle node should no longer have or do.
fn leftover(plan: &Plan, machine: &Machine, names: NodeNames) -> Option<String> {
    let Machine { directory, jobs, caller, own, .. } = machine;
    let (part, nodes) = (plan.part(machine.part.into()), plan.nodes(machine.part.into()));
    let is_short = part.scaling().is_some_and(|rules| directory.ready(nodes).len() < rules.least);
    match (own, directory.ready(caller.routes.down).iter().next()) {
        _ if jobs.len() > 0 => Some(format!("still has {}", counted(jobs.len(), "request"))),
        _ if is_short => Some(format!("knows of too few replicas of {}", part.name)),
        (Own::Queue(queue), _) if queue.held() > 0 && !part.calls.is_empty() => {
            Some(format!("still holds {}", counted(queue.held(), "message")))
        }
        (_, avoided) => avoided.map(|node| format!("still avoids {}", names.name(node))),
    }
}

/// The most that one request needs.
#[derive(Clone, Copy, Default)]
struct Need {
    calls: u64,
    /// The time if all its calls are made one after another.
    time: Time,
}

/// Returns true if a single request surely succeeds. It errs towards false.
fn answers_when_idle(plan: &Plan, round_trip: Time) -> bool {
    let parts = &plan.blueprint.parts;
    let Need { calls, time } = need(plan, 0, round_trip, &mut vec![None; parts.len()]);
    let has_room = |room: u32| u64::from(room) >= calls;
    let passes =
        |call: &Call| call.guards.timeout > time && call.guards.bulkhead.is_none_or(has_room);
    let mut reached = parts.iter().zip(&plan.gaps).filter(|(_, it)| **it != Some(Gap::NotCalled));
    reached.all(|(part, _)| {
        let routes_all = (0..plan.blueprint.requests.len())
            .all(|request| part.calls.iter().any(|call| call.is_for(request)));
        let serves = match part.details {
            Details::Users => routes_all,
            // The bucket of a rate limit holds the tokens of half a second.
            Details::Balancer(rules) => routes_all && rules.limit.is_none_or(|it| has_room(it / 2)),
            Details::Service(rules) => rules.errors == 0,
            Details::Queue(rules) => has_room(rules.capacity) && !part.calls.is_empty(),
            Details::Cache(_) | Details::Database(_) => true,
        };
        serves
            && part.workers.is_none_or(|it| has_room(it.count + it.queue))
            && part.calls.iter().all(passes)
    })
}

fn need(plan: &Plan, index: usize, round_trip: Time, known: &mut [Option<Need>]) -> Need {
    if let Some(need) = known[index] {
        return need;
    }
    let (part, mut total) = (plan.part(index), Need::default());
    for call in &part.calls {
        let (callee, times) = (need(plan, call.callee, round_trip, known), u64::from(call.times));
        let detour = call.cache.map_or(0, |cache| round_trip + longest_work(plan.part(cache)));
        let (calls, time) =
            (times * (1 + callee.calls), times * (detour + round_trip + callee.time));
        total = match part.kind {
            Kind::Balancer => Need { calls: total.calls.max(calls), time: total.time.max(time) },
            _ => Need { calls: total.calls + calls, time: total.time + time },
        };
    }
    let replication = match part.details {
        Details::Database(rules) if rules.is_sync => round_trip + rules.apply,
        _ => 0,
    };
    total.time += longest_work(part) + replication;
    *known[index].insert(total)
}

/// A time that the work of a part exceeds at most once in 400,000 requests.
fn longest_work(part: &Part) -> Time {
    match part.workers.map(|workers| workers.time) {
        None => 0,
        Some(Work::Fixed(time)) => time,
        Some(Work::Exponential { mean }) => 13 * mean,
        Some(Work::LogNormal { median, p99 }) => p99 * p99.div_ceil(median),
    }
}
