//! Finds what a valid design probably does not mean: settings without an effect, and requests that
//! must fail.

use super::model::{Blueprint, CACHE_TIMEOUT, Call, Details, Kind, Mode, Part};
use super::settings::*;
use super::values::Values;
use interleave_model::types::{NodeId, Span};
use interleave_sim::region::delay_between;
use interleave_sim::session::{LinkConditions, Setup};

/// The settings of retries.
const OF_RETRIES: &[&Setting] = &[BACKOFF, JITTER, BUDGET];

/// The sentences about a part that has its calls.
pub fn on_part(design: &Blueprint, part: &Part, values: &Values<'_>) -> Vec<String> {
    let (name, mut advice) = (&part.name, Vec::new());
    let mut needs = |settings: &[&Setting], what| advice.extend(idle(values, settings, name, what));
    match part.details {
        Details::Service(_) if part.scaling().is_none() => {
            needs(&[TARGET, EVERY, STARTUP, COOLDOWN], "autoscaling (`max`)")
        }
        Details::Database(_) if part.copies == 1 => {
            needs(&[READS, LAG, APPLY, SYNC, FAILOVER], "replicas")
        }
        Details::Database(rules) if rules.is_sync => needs(&[LAG], "`sync=off`"),
        _ => {}
    }
    if part.calls.is_empty() && part.kind == Kind::Service {
        needs(GUARDS, "a call of its own");
    } else if !values.is_changed(RETRIES) && part.calls.iter().all(|call| call.guards.retries == 0)
    {
        needs(OF_RETRIES, "retries");
    }
    advice.extend(on_place(design, part));
    if let Some(region) = part.regions.get(part.nodes_in_all() as usize) {
        advice.push(format!("{name} has no node in {region}; give it more replicas."));
    }
    if matches!(part.kind, Kind::Users | Kind::Balancer | Kind::Queue) && !part.calls.is_empty() {
        let fate = if part.kind == Kind::Queue { "are dropped" } else { "fail" };
        for (kind, request) in design.requests.iter().enumerate() {
            let arrives =
                || design.reached_by(kind).iter().any(|it| design.parts[*it].name == *name);
            if !part.calls.iter().any(|call| call.is_for(kind)) && arrives() {
                let kind = &request.name;
                advice.push(format!("{name} has no call for `{kind}`, so those requests {fate}."));
            }
        }
    }
    advice
}

/// The sentence about a part that is outside the regions of the others, unless it is meant to be.
fn on_place(design: &Blueprint, part: &Part) -> Option<String> {
    let name = &part.name;
    if !part.regions.is_empty() {
        return part.is_global.then(|| format!("`global` of {name} has no effect with `in`."));
    }
    if part.kind == Kind::Users || part.is_global {
        return None;
    }
    let region = design.parts.iter().find_map(|other| other.regions.first())?;
    let or = if part.kind.settings().contains(&GLOBAL) { ", or `global=on`" } else { "" };
    Some(format!(
        "{name} is in no region, so it is near all of them and outlives each; give it `in={region}`{or}."
    ))
}

/// The sentences about a call.
pub fn on_call(caller: &Part, callee: &Part, call: &Call, values: &Values<'_>) -> Vec<String> {
    let (from, to, mut advice) = (&caller.name, &callee.name, Vec::new());
    let owner = format!("the call from {from} to {to}");
    if matches!(caller.details, Details::Balancer(rules) if rules.policy != "weighted") {
        advice.extend(idle(values, &[WEIGHT], &owner, "`policy=weighted`"));
    }
    if call.guards.retries == 0 {
        advice.extend(idle(values, OF_RETRIES, &owner, "retries"));
    }
    if call.mode == Mode::Async {
        advice.extend(idle(values, &[OPTIONAL], &owner, "a `mode` that waits for it"));
    }
    let work = callee.workers.map_or(0, |it| it.time.typical());
    if work >= call.guards.timeout {
        let (timeout, work) = (Span(call.guards.timeout), Span(work));
        advice.push(format!("{owner} times out after {timeout}, but its work takes {work}."));
    }
    advice
}

/// A sentence for each cache beside a callee whose answers can come too late for a caller.
#[doc(hidden)]
pub fn late_caches(design: &Blueprint, setup: &Setup) -> Vec<String> {
    let (regions, mut advice) = (setup.regions(), Vec::new());
    let round_trip = |from: NodeId, to: NodeId| {
        let delay = delay_between(&regions, from, to).unwrap_or(setup.network.delay);
        LinkConditions { delay, ..setup.network }.round_trip()
    };
    for caller in &design.parts {
        for (index, cache) in design.parts.iter().enumerate() {
            let coalesces = matches!(cache.details, Details::Cache(rules) if rules.coalesces);
            if coalesces || !caller.calls.iter().any(|call| call.cache == Some(index)) {
                continue;
            }
            let nearest = |from: &NodeId| cache.nodes.iter().map(|to| round_trip(*from, *to)).min();
            let time = caller.nodes.iter().filter_map(nearest).max().unwrap_or(0)
                + cache.workers.map_or(0, |it| it.time.typical());
            if time >= CACHE_TIMEOUT {
                let (from, to) = (&caller.name, &cache.name);
                advice.push(format!(
                    "{from} waits only {} for {to}, whose answer can take {}; a late one counts as a miss.",
                    Span(CACHE_TIMEOUT),
                    Span(time)
                ));
            }
        }
    }
    advice
}

/// A sentence for each of some settings that a line changes, although it lacks what they need.
fn idle(values: &Values<'_>, settings: &[&Setting], owner: &str, need: &str) -> Vec<String> {
    let changed = settings.iter().filter(|it| values.is_changed(it) && values.is_on(it));
    changed.map(|it| format!("`{}` of {owner} has no effect without {need}.", it.name)).collect()
}
