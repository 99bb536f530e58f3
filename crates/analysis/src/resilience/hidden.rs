//! What the users' figures do not show: work that piles up or is given up behind their backs, lost
//! data, and the state of caches.

use super::backlog;
use super::goal::{Goal, Standing};
use super::words::show_share;
use interleave_design::{Blueprint, Details, Kind, Part};
use interleave_model::types::{NodeId, Time};
use interleave_model::view::{Tone, Value};
use interleave_scenario::{FullScenario, parse_full};
use interleave_sim::session::{Session, Watch};

/// The dead letters of each part that no error rate has caused, and all messages that have ended there.
pub type Letters = Vec<(u64, u64)>;

/// The broken goals that have no `expect` line: that no backlog grows, from the time at which the
/// load is steady, and that queues give up no messages after some `earlier` ones.
pub fn unwritten_goals(
    run: &dyn Session,
    design: Option<&Blueprint>,
    steady_from: Option<Time>,
    earlier: &[(u64, u64)],
) -> Vec<Standing> {
    let growing = backlog::growing(run, design, steady_from.unwrap_or(0));
    let growing =
        growing.map(|(node, length)| format!("{length} wait at {}", run.cast().name(node)));
    let backlog = growing.or_else(|| abandoned(run, design?));
    let backlog = backlog.map(|value| Standing::unwritten(backlog::GOAL, value));
    let letters = design.and_then(|it| Some(dead_letters(run, it, earlier)?.1));
    backlog.into_iter().chain(letters).collect()
}

/// Names a broker that has lost all nodes of a consumer. Its backlog grows, however rare its messages are.
fn abandoned(run: &dyn Session, design: &Blueprint) -> Option<String> {
    let reaches = |from, to: &NodeId| run.node(*to).up && !run.link(from, *to).cut;
    let mut queues = design.parts.iter().enumerate().filter(|(_, it)| it.kind == Kind::Queue);
    queues.find_map(|(index, queue)| {
        let calls = design.parts.iter().flat_map(|it| &it.calls).filter(|it| it.callee == index);
        let sent = calls.filter(|it| it.chance > 0).fold(0, |kinds, it| kinds | it.requests);
        let brokers = || queue.nodes.iter().filter(|it| reaches(NodeId(0), it));
        let calls = queue.calls.iter().filter(|it| it.requests & sent != 0);
        let lost = calls.map(|it| &design.parts[it.callee]).find(|consumer| {
            brokers().any(|broker| !consumer.nodes.iter().any(|it| reaches(*broker, it)))
        })?;
        let words = format!("no node of {} takes the messages of {}", lost.name, queue.name);
        design.gap(index).is_none().then_some(words)
    })
}

/// The properties that are goals of a run and that its design cannot guarantee, as they follow
/// `expect`, each with the reason. The engine tells that only while they are no goals.
pub fn not_guaranteed(full: &FullScenario, lane: usize) -> Vec<(String, &'static str)> {
    let Some(scenario) = full.lanes().nth(lane).filter(|it| it.entry.is_composed()) else {
        return Vec::new();
    };
    let mut lines = full.document.lines().to_vec();
    let mut wanted = Vec::new();
    for expect in &scenario.expects {
        if let Some(Goal::Property(property)) = Goal::of(expect, scenario)
            && [Goal::OWN_WRITES, Goal::WRITES_KEPT].contains(&property.id)
        {
            lines[expect.line as usize - 1].clear();
            wanted.push(property.id);
        }
    }
    let start = || parse_full(&lines.join("\n")).ok()?.start_lane(lane, Watch::PROPERTIES).ok();
    let run = (!wanted.is_empty()).then(start).flatten();
    let verdicts = run.iter().flat_map(|run| run.full_verdicts());
    let verdicts = verdicts.filter(|it| wanted.contains(&it.property.id));
    verdicts.filter_map(|it| Some((Goal::Property(it.property).expect(), it.waiver?))).collect()
}

/// A clause for each property that has failed without being promised, and for a warning on the stage.
pub fn breaches(run: &dyn Session) -> Vec<String> {
    let breached = run.full_verdicts().into_iter().filter(|it| it.breach.is_some());
    let words = breached.map(|it| Goal::Property(it.property).words());
    let clauses = words.map(|words| format!("breaks “{words}”, which is not promised"));
    let warning = run.board().remark.filter(|it| matches!(it.tone, Tone::Trying | Tone::Violated));
    clauses.chain(warning.map(|it| format!("ends with “{}”", it.text))).collect()
}

/// The letters of a run so far.
pub fn letters(run: &dyn Session, design: &Blueprint) -> Letters {
    let of_part = |part: &Part| {
        let [dead, by_chance, handled] =
            ["dead_letters", "dead_by_chance", "handled"].map(|field| total(run, part, field));
        (dead - by_chance, dead + handled)
    };
    design.parts.iter().map(of_part).collect()
}

/// The first queue that has given up 1 % of its messages after some `earlier` ones, with the goal that
/// this breaks. Failures by an error rate happen at any load, and do not count.
pub fn dead_letters<'a>(
    run: &dyn Session,
    design: &'a Blueprint,
    earlier: &[(u64, u64)],
) -> Option<(&'a Part, Standing)> {
    letters(run, design).into_iter().enumerate().find_map(|(index, (dead, ended))| {
        let (part, before) = (&design.parts[index], earlier.get(index).unwrap_or(&(0, 0)));
        let share = noticeable(dead.saturating_sub(before.0), ended.saturating_sub(before.1))?;
        let goal = "fewer than 1 % of the messages become dead letters";
        Some((part, Standing::unwritten(goal, format!("{share} at {}", part.name))))
    })
}

/// A clause for each part at which optional or asynchronous calls fail for 1 % of its requests.
pub fn failed_calls(run: &dyn Session, design: &Blueprint) -> Vec<String> {
    let clause = |part: &Part| {
        let (failed, received) = (total(run, part, "unnoticed"), total(run, part, "received"));
        noticeable(failed, received)?;
        let calls = part.calls.iter().filter(|call| !call.is_needed());
        let mut callees = Vec::from_iter(calls.map(|call| &*design.parts[call.callee].name));
        callees.dedup();
        let (name, callees) = (&part.name, callees.join(" or "));
        Some(format!("{name} goes on without {callees} {failed} times in {received} requests"))
    };
    design.parts.iter().filter_map(clause).collect()
}

/// A cache before a part that has never been full, and that has mostly missed keys for the first time,
/// or whose run `fails_early`, while the load still rises.
pub fn cold_cache<'a>(
    run: &dyn Session,
    design: &'a Blueprint,
    part: usize,
    fails_early: bool,
) -> Option<&'a Part> {
    design.caches_before(part).find(|cache| {
        let [keys, misses, evictions] =
            ["keys", "misses", "evictions"].map(|field| total(run, cache, field));
        evictions == 0 && (2 * keys > misses || fails_early)
    })
}

/// Explains the refusals of a part behind a cache that sends it all misses of an expired key.
pub fn stampede(run: &dyn Session, design: &Blueprint) -> Option<String> {
    let lets_through = |cache: &&Part| matches!(cache.details, Details::Cache(rules) if rules.ttl.is_some() && !rules.coalesces);
    design.parts.iter().enumerate().find_map(|(index, part)| {
        let cache = &design.caches_before(index).find(lets_through)?.name;
        (total(run, part, "refused") > 0).then(|| {
            format!(
                "{} refuses requests at times. When a value of {cache} expires, all requests for it \
                 miss at once; with `coalesce=on`, only one does.",
                part.name
            )
        })
    })
}

/// The longest time to live of the caches before a part that is wholly down or cut off.
pub fn covering_ttl(run: &dyn Session, design: &Blueprint) -> Option<Time> {
    let is_gone = |node: &NodeId| !run.node(*node).up || run.link(NodeId(0), *node).cut;
    let gone = (1..design.parts.len()).filter(|it| design.parts[*it].nodes.iter().all(is_gone));
    let ttl = |cache: &Part| match cache.details {
        Details::Cache(rules) => rules.ttl,
        _ => None,
    };
    gone.flat_map(|part| design.caches_before(part)).filter_map(ttl).max()
}

/// A count among the fields of a node; 0 if it has no such field.
pub fn count(run: &dyn Session, node: NodeId, field: &str) -> u64 {
    match run.node(node).view.field(field).map(|it| &it.value) {
        Some(Value::Int(count)) => *count as u64,
        _ => 0,
    }
}

fn total(run: &dyn Session, part: &Part, field: &str) -> u64 {
    part.nodes.iter().map(|node| count(run, *node, field)).sum()
}

/// A share in words, if it is at least 1 %.
fn noticeable(some: u64, all: u64) -> Option<String> {
    (some * 1_000_000).checked_div(all).filter(|ppm| *ppm >= 10_000).map(show_share)
}
