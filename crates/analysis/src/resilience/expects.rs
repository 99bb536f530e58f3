//! Which `expect` lines the runs of a question keep, and which goals they gain.

use super::goal::Goal;
use interleave_model::types::Span;
use interleave_scenario::expect::{Expectation, Fact, When};
use interleave_scenario::lex::lex;
use interleave_scenario::{Document, Expect, FullScenario, LANES, Scenario};

/// What the script of a run is like.
#[derive(Clone, Copy)]
pub struct Script {
    /// True if it has no fault and no change of the load, so that no moment of it is special.
    pub is_uniform: bool,
    pub takes_load: bool,
}

/// Returns the text without what is about one particular run, and with these `expect` lines for each run.
pub fn with_only(scenario: &FullScenario, lanes: &[Vec<String>]) -> Document {
    let is_kept = |line: &&String| {
        let lexed = lex(line);
        let first = lexed.tokens.iter().find(|token| !LANES.contains(&&*token.text));
        !first.is_some_and(|it| {
            ["say", "show", "hide", "poster", "expect", "until"].contains(&&*it.text)
        })
    };
    let mut lines: Vec<String> =
        scenario.document.lines().iter().filter(is_kept).cloned().collect();
    lines.dedup_by(|line, before| line.is_empty() && before.is_empty());
    for (lane, expects) in lanes.iter().enumerate() {
        for expect in expects {
            match lanes.iter().all(|other| other.contains(expect)) {
                true => lines.extend((lane == 0).then(|| format!("expect {expect}"))),
                false => lines.push(format!("{} expect {expect}", LANES[lane])),
            }
        }
    }
    lines.push(format!("until {}", Span(scenario.until)));
    Document::parse(&lines.join("\n"))
}

/// The goals of a run as they follow `expect`, and the violations that it expects.
pub fn of(
    lane: &Scenario,
    script: Script,
    is_search: bool,
    notes: &mut Vec<String>,
) -> Result<Vec<String>, String> {
    let is_violation = |it: &&Expect| matches!(it.what, Expectation::Violated(_));
    let (violated, others): (Vec<&Expect>, _) = lane.expects.iter().partition(is_violation);
    let mut goals = written(lane, &others, script, notes);

    let has_load_goal = goals.iter().any(|goal| goal.bounds_latency() || goal.load().is_some());
    let (added, missing) = match is_search {
        false if !script.takes_load && !goals.is_empty() => (Vec::new(), ""),
        _ if !script.takes_load => return Err(without_load(lane, is_search)),
        _ if goals.iter().any(Goal::bounds_errors) => (Vec::new(), ""),
        false => (vec![Goal::RECOVERY], "errors"),
        true if has_load_goal => (vec![Goal::ERRORS], "errors"),
        true => (vec![Goal::LATENCY, Goal::ERRORS], "latency or errors"),
    };
    if !added.is_empty() {
        let words = Vec::from_iter(added.iter().map(Goal::words)).join(", and ");
        notes.push(format!("The text has no goal about {missing}, so it gets this: {words}."));
    }
    goals.extend(added);
    Ok(goals.iter().map(Goal::expect).chain(violated.iter().map(|it| it.text.clone())).collect())
}

/// The goals among some lines. A note names the others.
fn written(
    lane: &Scenario,
    expects: &[&Expect],
    script: Script,
    notes: &mut Vec<String>,
) -> Vec<Goal> {
    let (mut goals, mut left_out) = (Vec::new(), Vec::new());
    for expect in expects {
        let extended = script.is_uniform.then(|| up_to_the_end(expect, lane)).flatten();
        if let Some(goal) = &extended {
            let (line, words) = (expect.line, goal.expect());
            notes.push(format!("The runs have other lengths, so line {line} counts as `{words}`."));
        }
        match extended.or_else(|| Goal::of(expect, lane)) {
            Some(goal) => goals.push(goal),
            None => left_out.push(expect.line.to_string()),
        }
    }
    match &left_out[..] {
        [] => {}
        [line] => notes.push(format!("The check in line {line} is no goal, and is left out.")),
        lines => {
            let lines = lines.join(", ");
            notes.push(format!("The checks in lines {lines} are no goals, and are left out."));
        }
    }
    goals
}

/// The goal of a line whose time is before the end: a bound for a period, or on the load at one moment.
/// The latter only tells the story if the text has a goal for the same metric.
fn up_to_the_end(expect: &Expect, lane: &Scenario) -> Option<Goal> {
    if let Some(Goal::Bound(mut bound)) = Goal::of(expect, lane) {
        bound.to.take()?;
        return Some(Goal::Bound(bound));
    }
    let Expectation::Fact(When::At(at), Fact::Load(fact)) = &expect.what else { return None };
    let has_goal = Goal::all(lane).iter().filter_map(Goal::load).any(|it| it.metric == fact.metric);
    Goal::at_end(fact).filter(|_| *at < lane.until && !has_goal)
}

fn without_load(lane: &Scenario, is_search: bool) -> String {
    let has_clients = lane.entry.info.clients.max > 0 && !lane.entry.service.ops.is_empty();
    String::from(match is_search {
        _ if has_clients => "this run takes no load; add `clients=1` to the protocol's line",
        true => "a breaking point is a rate, and this run takes no load",
        false => "this run takes no load and has no goal; name a property with `expect always`",
    })
}
