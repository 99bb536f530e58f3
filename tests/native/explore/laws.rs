//! What the search promises for every flaw of the catalog.
//!
//! `INTERLEAVE_STATES` sets how many states each search may find (1,000 by default).

use std::collections::BTreeMap;

use interleave::explore::schedules::{Bounds, Schedules};
use interleave::explore::{End, Limits, Model, Search};
use interleave::protocols::{CATALOG, Entry};
use interleave::scenario::fuzz::{self, ViolationKind};
use interleave::scenario::run::{Runner, run};
use interleave::scenario::{Scenario, parse, shrink};
use interleave::sim::action::{Action, MessageRef, Target};
use interleave::sim::session::Watch;
use interleave::sim::trace::EventKind;
use interleave::view::MessageName;

fn states() -> u32 {
    let requested = std::env::var("INTERLEAVE_STATES").ok();
    requested.map_or(1_000, |requested| requested.parse().expect("INTERLEAVE_STATES is a number"))
}

/// Returns the shortest counterexample that fuzzing makes of the first seed that violates a property.
fn fuzzed(entry: &'static Entry, flaw: usize) -> Scenario {
    let found = (0..fuzz::SEEDS).find_map(|seed| {
        let scenario = fuzz::scenario(entry, seed, Some(flaw));
        let violation = fuzz::judge(&scenario).expect("it starts").violation?;
        let is_property = matches!(violation.kind, ViolationKind::Property(_));
        is_property.then(|| shrink::shrink(&scenario, &violation).0)
    });
    found.expect("fuzzing catches every flaw")
}

/// Returns the events of a run up to its first violation, as actions of a run without a clock.
fn schedule(scenario: &Scenario) -> Vec<Action> {
    let mut runner = Runner::new(scenario, Watch::ALL).expect("it starts");
    let servers = || scenario.names().servers();
    let mut were_up = vec![true; servers().count()];
    let mut actions = Vec::new();
    while runner.step() {
        let session = runner.session();
        let event = session.event(session.step_count()).expect("a trace is kept");
        let are_up: Vec<bool> = servers().map(|node| session.node(node).up).collect();
        match &event.kind {
            EventKind::Receive { message, .. } => {
                actions
                    .push(Action::Deliver(MessageRef::Named(MessageName { copy: 1, ..*message })));
            }
            EventKind::Timer(timer) => {
                let target = Target::Node(event.node.expect("a timer has a node"));
                actions.push(Action::Fire { target, timer: timer.to_string() });
            }
            EventKind::Action { action, no_effect: None } => match action {
                Action::Request { .. } | Action::Command { .. } | Action::Wipe(_) => {
                    actions.push(action.clone());
                }
                _ => actions.extend(servers().filter_map(|node| {
                    match (were_up[node.index()], are_up[node.index()]) {
                        (true, false) => Some(Action::Crash(Target::Node(node))),
                        (false, true) => Some(Action::Restart(Target::Node(node))),
                        _ => None,
                    }
                })),
            },
            _ => {}
        }
        were_up = are_up;
        if !event.broke.is_empty() {
            break;
        }
    }
    with_duplicates(&actions)
}

/// Replaces each delivery of a message that arrives again later by the delivery of a new copy.
fn with_duplicates(actions: &[Action]) -> Vec<Action> {
    let mut copies: BTreeMap<MessageName, u32> = BTreeMap::new();
    let mut all = Vec::new();
    for (place, action) in actions.iter().enumerate() {
        match action {
            Action::Deliver(MessageRef::Named(name)) if actions[place + 1..].contains(action) => {
                let copy = copies.entry(*name).or_insert(1);
                *copy += 1;
                all.push(Action::Duplicate(MessageRef::Named(*name)));
                all.push(Action::Deliver(MessageRef::Named(MessageName { copy: *copy, ..*name })));
            }
            _ => all.push(action.clone()),
        }
    }
    all
}

/// Returns the smallest model of a scenario that holds a schedule.
fn model(scenario: &Scenario, schedule: &[Action]) -> Schedules {
    let mut bounds = Bounds { timeouts: 0, retries: 0, crashes: 0, losses: 0, duplicates: 0 };
    for action in schedule {
        match action {
            Action::Fire { target: Target::Node(node), .. } => {
                match scenario.names().is_client(*node) {
                    true => bounds.retries += 1,
                    false => bounds.timeouts += 1,
                }
            }
            Action::Crash(_) => bounds.crashes += 1,
            Action::Duplicate(_) => bounds.duplicates += 1,
            _ => {}
        }
    }
    // Without an order on links, a lost message needs no action.
    let mut scenario = scenario.clone();
    scenario.setup.network.fifo = false;
    Schedules::new(&scenario, bounds).expect("a model")
}

/// Returns true if a schedule leads to a violation without the actions that the search skips.
fn reaches_violation(model: &Schedules, schedule: &[Action]) -> bool {
    let mut state = model.initial().pop().expect("an initial state");
    for action in schedule {
        state = model.next(&state, action).unwrap_or(state);
    }
    model.violated(&state).is_some()
}

/// Returns true if the states that count as one have the same successors, among the first `count`.
fn merges_only_equal_states(model: &Schedules, count: usize) -> bool {
    let mut successors_of: BTreeMap<u64, Vec<u64>> = BTreeMap::new();
    let mut queue = std::collections::VecDeque::from(model.initial());
    for _ in 0..count {
        let Some(state) = queue.pop_front() else { break };
        let mut actions = Vec::new();
        model.actions(&state, &mut actions);
        let successors = Vec::from_iter(actions.iter().filter_map(|it| model.next(&state, it)));
        let mut prints = Vec::from_iter(successors.iter().map(|next| model.fingerprint(next)));
        prints.sort_unstable();
        match successors_of.insert(model.fingerprint(&state), prints.clone()) {
            Some(known) if known != prints => return false,
            Some(_) => {}
            None => queue.extend(successors),
        }
    }
    true
}

/// A search that reaches its limit of states claims nothing. So the law also follows the known
/// counterexample through the model: without gaps, a complete search would have to come across it.
#[test]
fn the_search_finds_every_flaw_or_says_that_it_is_incomplete() {
    let (mut flaws, mut found, mut reachable) = (0, 0, 0);
    let mut false_claims = Vec::new();
    for entry in CATALOG {
        for (place, flaw) in entry.info.flaws.iter().enumerate() {
            let name = format!("{} {}", entry.info.id, flaw.id);
            let scenario = fuzzed(entry, place);
            let schedule = schedule(&scenario);

            let followed = model(&scenario, &schedule);
            let is_reachable = reaches_violation(&followed, &schedule);
            if !is_reachable && followed.gaps().is_empty() {
                false_claims
                    .push(format!("{name}: the model skips a step of\n{}", scenario.to_text()));
            }
            if !merges_only_equal_states(&followed, states() as usize / 2)
                && followed.gaps().is_empty()
            {
                false_claims.push(format!("{name}: states with different futures count as one"));
            }

            let limits = Limits { states: states(), ..Limits::default() };
            let mut search = Search::new(model(&scenario, &schedule), limits);
            let (end, gaps) = (search.run(), search.model().gaps());
            if end == End::Exhausted && gaps.is_empty() {
                false_claims
                    .push(format!("{name}: no other states, despite\n{}", scenario.to_text()));
            }
            if let End::Violated(state, _) = end {
                let (actions, states) = search.path(state);
                let text = search.model().counterexample(&actions, &states).to_text();
                let report = run(&parse(&text).scenario.expect("a scenario")).expect("it starts");
                assert!(report.passed() && text.contains("expect violated"), "{text}");
                found += 1;
            }
            println!(
                "{name}: {end:?}, {gaps:?}, {} states, reachable: {is_reachable}",
                search.distinct()
            );
            // A design has no requests without a clock. Its search must only say so.
            flaws += u32::from(!entry.is_composed());
            reachable += u32::from(is_reachable);
        }
    }
    println!("{flaws} flaws: {found} found, {reachable} reachable in the order of fuzzing");
    assert!(false_claims.is_empty(), "{}", false_claims.join("\n"));
    assert!(3 * found > flaws, "only {found} of {flaws} flaws are found");
}
