//! What the users' figures do not show: work that piles up or is given up behind their backs, lost
//! data, and the state of caches.

use super::backlog;
use super::goal::{Goal, Standing};
use super::words::show_share;
use interleave_design::{Blueprint, Details, Part};
use interleave_model::types::{NodeId, Time};
use interleave_model::view::{Tone, Value};
use interleave_sim::session::Session;

/// The broken goals that have no `expect` line: that no backlog grows, from the time at which the
/// load is steady, and that queues give up no messages.
pub fn unwritten_goals(
    run: &dyn Session,
    design: Option<&Blueprint>,
    steady_from: Option<Time>,
) -> Vec<Standing> {
    let backlog = backlog::growing(run, design, steady_from.unwrap_or(0));
    let backlog = backlog.map(|(node, length)| Standing {
        goal: "no backlog keeps growing".to_string(),
        expect: None,
        value: format!("{length} wait at {}", run.cast().name(node)),
        number: None,
        holds: Some(false),
    });
    backlog.into_iter().chain(design.and_then(|it| Some(dead_letters(run, it)?.1))).collect()
}

/// A clause for each property that has failed without being promised, and for a warning on the stage.
pub fn breaches(run: &dyn Session) -> Vec<String> {
    let breached = run.full_verdicts().into_iter().filter(|it| it.has_used_waiver);
    let words = breached.map(|it| Goal::Property(it.property).words());
    let clauses = words.map(|words| format!("breaks “{words}”, which is not promised"));
    let warning = run.board().remark.filter(|it| matches!(it.tone, Tone::Trying | Tone::Violated));
    clauses.chain(warning.map(|it| format!("ends with “{}”", it.text))).collect()
}

/// The first queue that has given up 1 % of its messages, with the goal that this breaks. Failures by
/// an error rate happen at any load, and do not count.
pub fn dead_letters<'a>(run: &dyn Session, design: &'a Blueprint) -> Option<(&'a Part, Standing)> {
    design.parts.iter().find_map(|part| {
        let [dead, by_chance, handled] =
            ["dead_letters", "dead_by_chance", "handled"].map(|field| total(run, part, field));
        let share = noticeable(dead - by_chance, dead + handled)?;
        let goal = "fewer than 1 % of the messages become dead letters".to_string();
        let value = format!("{share} at {}", part.name);
        Some((part, Standing { goal, expect: None, value, number: None, holds: Some(false) }))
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

/// A cache before a part that has never been full, and that has mostly missed keys for the first time.
pub fn cold_cache<'a>(run: &dyn Session, design: &'a Blueprint, part: usize) -> Option<&'a Part> {
    design.caches_before(part).find(|cache| {
        let [keys, misses, evictions] =
            ["keys", "misses", "evictions"].map(|field| total(run, cache, field));
        evictions == 0 && 2 * keys > misses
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
