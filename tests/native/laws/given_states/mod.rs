//! A run from a given state that the product accepts violates nothing without a flaw.

mod consensus;
mod settings;

use interleave::protocols::{CATALOG, Entry};
use interleave::scenario::fuzz::ViolationKind;
use interleave::scenario::{Scenario, fuzz, parse};
use interleave::sim::info::Params;
use interleave::sim::rng::Rng;
use interleave::sim::session::Watch;
use interleave::types::NodeId;

/// Draws `given` lines without their first word. `None` if these parameters allow none.
type Draw = fn(&Entry, &Params, &mut Rng) -> Option<Vec<String>>;

/// Every engine that takes given states. Those without a draw get random ones from the fuzzer itself.
const ENGINES: &[(&str, Option<Draw>)] = &[
    ("balancing", Some(settings::weights)),
    ("ben_or", Some(settings::inputs)),
    ("cache_ring", Some(settings::positions)),
    ("chandy_lamport", Some(settings::balances)),
    ("chord", Some(settings::identifiers)),
    ("clocks", Some(settings::clocks)),
    ("consistent_hashing", Some(settings::positions)),
    ("design", None),
    ("election", Some(settings::numbers)),
    ("locks", Some(settings::token)),
    ("map_reduce", Some(settings::text)),
    ("microservices", None),
    ("multi_paxos", Some(consensus::multi_paxos)),
    ("mvcc", Some(settings::rows)),
    ("paxos", Some(consensus::paxos)),
    ("pub_sub", Some(settings::topics)),
    ("raft", Some(consensus::raft)),
    ("sql", None),
    ("timestamp_ordering", Some(settings::rows)),
];

/// The most seeds that may go by for each run, because their states are refused.
const SEEDS_PER_RUN: u64 = 40;

#[test]
fn every_engine_that_takes_given_states_is_fuzzed_from_them() {
    let takes_states = |entry: &&Entry| {
        let mut setup = fuzz::scenario(entry_of(entry.info.id), 1, None).setup;
        setup.given.push((NodeId(0), vec!["nonsense".to_string()]));
        let refusal = entry.start(setup, Watch::RAW).err();
        refusal.is_none_or(|it| it.message != "this protocol takes no given states")
    };
    let mut ids = Vec::from_iter(CATALOG.iter().filter(takes_states).map(|entry| entry.info.id));
    ids.sort_unstable();
    assert_eq!(ids, Vec::from_iter(ENGINES.iter().map(|(id, _)| *id)));
}

#[test]
fn runs_from_given_states_violate_nothing() {
    fuzz_all(crate::seeds(100));
}

#[test]
fn ten_thousand_runs_from_given_states_violate_nothing() {
    fuzz_all(10_000);
}

#[test]
fn a_violation_from_an_unreachable_state_blames_that_state() {
    for &(id, draw) in ENGINES.iter().filter(|(id, _)| ["raft", "multi_paxos"].contains(id)) {
        let mut blamed = 0;
        for seed in 0..crate::seeds(200) {
            let Some(scenario) = scenario(entry_of(id), draw, seed) else { continue };
            let Some(blame) = blame(&scenario) else { continue };
            let violation = fuzz::judge(&scenario).expect("it starts").violation;
            if let Some(found) =
                violation.filter(|it| matches!(it.kind, ViolationKind::Property(_)))
            {
                assert!(found.because.ends_with(&blame), "{id}, seed {seed}: {}", found.because);
                blamed += 1;
            }
        }
        assert!(blamed > 0, "{id}: the fuzzer finds nothing wrong with any refused state");
    }
}

fn fuzz_all(runs: u64) {
    std::thread::scope(|scope| {
        for &(id, draw) in ENGINES {
            scope.spawn(move || fuzz_engine(entry_of(id), draw, runs));
        }
    });
}

fn fuzz_engine(entry: &'static Entry, draw: Option<Draw>, runs: u64) {
    let (id, mut left) = (entry.info.id, runs);
    for seed in 0..runs * SEEDS_PER_RUN {
        let reachable = scenario(entry, draw, seed).filter(|it| blame(it).is_none());
        let Some(scenario) = reachable else { continue };
        let found = fuzz::judge(&scenario).expect("it starts");
        assert_eq!(found.violation, None, "{id}, seed {seed}:\n{}", scenario.to_text());
        left -= 1;
        if left == 0 {
            return;
        }
    }
    panic!("{id}: only {} of its random states are accepted", runs - left);
}

/// The fuzzer's scenario of a seed with random given states, unless they are an error.
fn scenario(entry: &'static Entry, draw: Option<Draw>, seed: u64) -> Option<Scenario> {
    let Some(draw) = draw else {
        return Some(fuzz::scenario(entry, seed, None)).filter(|it| it.setup.gives_states());
    };
    let lines = draw(entry, &fuzz::params(entry, seed), &mut Rng::new(seed))?;
    let mut scenario = fuzz::scenario(entry, seed, None);
    scenario.setup.given.clear();
    with_lines(&scenario.to_text(), &lines).ok().filter(|it| it.setup.gives_states())
}

fn with_lines(text: &str, lines: &[String]) -> Result<Scenario, String> {
    let lines = String::from_iter(lines.iter().map(|line| format!("given {line}\n")));
    let parsed = parse(&format!("{text}{lines}"));
    parsed.scenario.ok_or_else(|| format!("{:?}", parsed.diagnostics))
}

fn blame(scenario: &Scenario) -> Option<String> {
    scenario.entry.kind.given.blame(&scenario.setup)
}

/// Says why a form would refuse these `given` lines in a text.
fn refusal(text: &str, lines: &[String]) -> Option<String> {
    let why = with_lines(text, lines).map_or_else(Some, |scenario| blame(&scenario))?;
    Some(format!("{}: {why}", lines.join(", ")))
}

fn entry_of(id: &str) -> &'static Entry {
    interleave::protocols::find(id).expect("in the catalog")
}

fn spaced<T: ToString>(items: impl IntoIterator<Item = T>) -> String {
    Vec::from_iter(items.into_iter().map(|item| item.to_string())).join(" ")
}

/// Draws that many different numbers below a bound.
fn distinct(count: u64, bound: u64, rng: &mut Rng) -> Option<Vec<u64>> {
    let mut numbers = Vec::new();
    while count <= bound && (numbers.len() as u64) < count {
        numbers.extend(Some(rng.below(bound)).filter(|it| !numbers.contains(it)));
    }
    (count <= bound).then_some(numbers)
}
