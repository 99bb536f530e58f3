//! What the fuzzer's seeds cover: all settings, late messages of clients, many keys, long runs.

use std::collections::BTreeSet;

use interleave::protocols::{CATALOG, Entry, find};
use interleave::scenario::{Scenario, fuzz, parse};
use interleave::sim::action::Action;
use interleave::sim::info::{ParamKind, ParamValue, Params};
use interleave::sim::session::{LinkConditions, Outcome, Watch};
use interleave::spec::Consistency;

fn with_clients() -> impl Iterator<Item = &'static Entry> {
    CATALOG.iter().filter(|entry| !entry.service.ops.is_empty())
}

/// Asserts that the values include both bounds, and a value of every power of ten between them.
fn assert_spans(what: &str, values: &BTreeSet<u64>, (min, max): (u64, u64)) {
    assert_eq!((values.first(), values.last()), (Some(&min), Some(&max)), "{what}");
    for power in min.max(1).ilog10()..max.max(1).ilog10() {
        let decade = 10u64.pow(power)..10u64.pow(power + 1);
        assert!(values.range(decade.clone()).next().is_some(), "{what} is never in {decade:?}");
    }
}

#[test]
fn the_default_seeds_span_the_range_of_every_parameter() {
    for entry in CATALOG {
        let info = entry.info;
        let drawn: Vec<Params> = (0..fuzz::SEEDS).map(|seed| fuzz::params(entry, seed)).collect();
        for seed in 0..8 {
            assert_eq!(fuzz::scenario(entry, seed, None).setup.params, drawn[seed as usize]);
        }
        let servers = drawn.iter().map(|params| params.servers.into()).collect();
        assert_spans(info.id, &servers, (info.servers.min.into(), info.servers.max.into()));
        let clients = drawn.iter().map(|params| params.clients.into()).collect();
        assert_spans(info.id, &clients, (info.clients.min.into(), info.clients.max.into()));

        for (place, param) in info.params.iter().enumerate() {
            let what = format!("{} of {}", param.name, info.id);
            let values = || drawn.iter().map(|params| params.values[place]);
            let numbers = values().flat_map(|value| match value {
                ParamValue::Count(number) | ParamValue::Duration(number) => vec![number],
                ParamValue::Range(lo, hi) => vec![lo, hi],
                ParamValue::Flag(_) | ParamValue::Choice(_) => Vec::new(),
            });
            let words: BTreeSet<String> = values().map(|value| value.to_string()).collect();
            match param.kind {
                ParamKind::Count { min, max, .. }
                | ParamKind::Duration { min, max, .. }
                | ParamKind::Range { min, max, .. } => {
                    assert_spans(&what, &numbers.collect(), (min, max));
                }
                ParamKind::Flag { .. } => assert_eq!(words.len(), 2, "{what}"),
                ParamKind::Choice { words: all } => assert_eq!(words.len(), all.len(), "{what}"),
            }
        }
    }
}

#[test]
fn default_settings_have_no_warning() {
    let round_trip = LinkConditions::default().round_trip();
    for entry in CATALOG {
        let warnings = entry.warnings(&Params::defaults(entry.info), round_trip);
        assert_eq!(warnings, [""; 0], "{}", entry.info.id);
    }
}

fn read(lines: &str) -> Scenario {
    parse(&format!("interleave 1\n{lines}\n")).scenario.expect("a scenario")
}

#[test]
fn settings_that_cannot_work_have_a_warning() {
    for (lines, name) in [
        ("raft heartbeat=400ms", "`heartbeat`"),
        ("raft election=200ms", "`election`"),
        ("raft\nnetwork delay=100ms..200ms", "round trip"),
        ("raft\nclients timeout=10ms", "`clients timeout`"),
        ("multi_paxos heartbeat=400ms", "`heartbeat`"),
        ("paxos timeout=10ms", "`timeout`"),
        ("paxos backoff=60ms", "`backoff`"),
        ("consistent_hashing missed=1", "`missed`"),
    ] {
        let warnings = read(lines).warnings();
        assert!(warnings.iter().any(|warning| warning.contains(name)), "{lines}: {warnings:?}");
    }
    // A single proposer has no rival.
    assert_eq!(read("paxos backoff=60ms proposers=1").warnings(), [""; 0]);
}

#[test]
fn recovery_is_demanded_only_without_a_warning() {
    let examine = |lines| fuzz::examine(&read(lines)).expect("it starts");
    assert!(examine("raft\nat 1s c1 put x 1\nuntil 10s").recovery_judged);
    let hopeless = examine("raft election=1ms..2ms\nat 1s c1 put x 1\nuntil 3s");
    assert!(!hopeless.recovery_judged && hopeless.found.violation.is_none());
}

/// The kinds of messages to and from clients that are still in flight when the client has gone on to
/// a later call.
fn overtaken_kinds(scenario: &Scenario) -> BTreeSet<&'static str> {
    let mut session = scenario.start(Watch::RAW).expect("it starts");
    let mut kinds = BTreeSet::new();
    while session.run_to(scenario.until, 20) > 0 {
        let calls = session.calls();
        for flight in session.flights() {
            let overtaken = calls.iter().any(|call| {
                let is_own = [flight.name.from, flight.to].contains(&call.client);
                let answered = matches!(call.outcome, Outcome::Done { .. });
                is_own && answered && call.called_at > flight.sent_at
            });
            kinds.extend(overtaken.then_some(flight.kind));
        }
    }
    kinds
}

#[test]
fn requests_and_replies_arrive_after_later_calls_have_ended() {
    for entry in with_clients() {
        let mut kinds = BTreeSet::new();
        let found = (0..1_000).any(|seed| {
            kinds.extend(overtaken_kinds(&fuzz::scenario(entry, seed, None)));
            kinds.contains("Request") && kinds.contains("Reply")
        });
        assert!(found, "{}: only {kinds:?}", entry.info.id);
    }
}

#[test]
fn one_client_uses_many_keys() {
    let entry = find("quorum_store").expect("in the catalog");
    let keys_of_first_client = |scenario: Scenario| {
        let first = scenario.names().clients().next();
        let keys = scenario.setup.script.into_iter().filter_map(|line| match line.action {
            Action::Request { client, op } if Some(client) == first => op.into_iter().nth(1),
            _ => None,
        });
        keys.collect::<BTreeSet<String>>().len()
    };
    let most = (0..100).map(|seed| keys_of_first_client(fuzz::scenario(entry, seed, None))).max();
    assert!(most >= Some(10), "{most:?}");
}

#[test]
fn long_runs_break_nothing_and_are_judged() {
    for entry in CATALOG {
        let id = entry.info.id;
        let (mut histories, mut recoveries) = (0, 0);
        for seed in 0..4 {
            let scenario = fuzz::long_scenario(entry, seed, None);
            let parsed = parse(&scenario.to_text());
            let read = parsed.scenario.unwrap_or_else(|| panic!("{id}: {:?}", parsed.diagnostics));
            assert_eq!(read.setup, scenario.setup, "{id} seed {seed}");
            let is_idle = entry.service.ops.is_empty() && entry.info.commands.is_empty();
            assert!(is_idle || scenario.setup.script.len() >= 1_000, "{id} seed {seed}");

            let examination = fuzz::examine(&scenario).expect("it starts");
            assert_eq!(examination.found.violation, None, "{id} seed {seed}");
            histories += u32::from(examination.history_judged);
            recoveries += u32::from(examination.recovery_judged);
        }
        assert!(recoveries > 0, "{id}: recovery is never judged");
        assert!(histories > 0 || !has_checker(entry), "{id}: no history is judged");
    }
}

/// Returns true if a checker can decide the protocol's promise. The models below linearizability
/// apply only to reads and writes.
fn has_checker(entry: &'static Entry) -> bool {
    let promise = fuzz::steady(entry, 0, false).start(Watch::RAW).expect("it starts").promise();
    let is_weak = promise != Consistency::Linearizable && !promise.info().transactions;
    entry.service.ops.iter().any(|op| !is_weak || op.name == "get")
}
