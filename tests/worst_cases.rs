//! Scenarios as slow and as large as a text can make them: each stays within the budgets.
//!
//! A case is a list of choices among the limits of every setting of a protocol. A climb changes one
//! choice at a time and keeps what makes the run heavier, so the cases are worse than random ones.
//! Seeds are fixed, and nothing measures time: work is counted in events, messages and bytes.
//!
//! One test alone stands in this file, because memory is counted for the whole program. It leaves all
//! cases in `target/worst-cases.json`, where the benchmark of the page finds them.

use std::alloc::System;
use std::fs;
use std::path::Path;

use cap::Cap;
use interleave::player::run::Player;
use interleave::player::{source, tuning};
use interleave::protocols::{CATALOG, Entry};
use interleave::scenario::{Scenario, parse};
use interleave::sim::explain;
use interleave::sim::info::ParamKind;
use interleave::sim::memory;
use interleave::sim::rng::Rng;
use interleave::sim::session::{Session, Watch};
use interleave::types::{NodeId, Time};
use interleave::view::{Panel, Span};

#[global_allocator]
static MEMORY: Cap<System> = Cap::new(System, usize::MAX);

/// Cases in all, shared among the protocols.
const CASES: u64 = 250;
/// The steps of a climb.
const STEPS: u64 = 10;
/// How long a case runs,
const EVENTS: u64 = 1_000;
/// unless it has allocated so much before: then its events are slow, and a few of them are enough.
const ENOUGH: usize = 64 << 20;
/// A case runs in slices of so many events. The page looks at the clock and at the memory even more often.
const SLICE: u64 = 8;

/// Such a slice never sends more messages than this,
const MAX_SENT: usize = 80_000;
/// never takes more memory,
const MAX_TAKEN: usize = 64 << 20;
/// and never allocates more, what it frees at once counted.
const MOST_ALLOCATED: usize = 512 << 20;
/// No node and no picture of all of them shows more places than this.
const MAX_SHOWN: usize = 40_000;

/// What a choice decides, in the order of a case: the settings of the protocol stand behind these.
const NETWORK: [&[&str]; 4] = [
    &["1us", "3600s", "1s", "1us..1s", "5ms..20ms"],
    &["", " duplicate=100%"],
    &["", " loss=50%"],
    &["", " order=fifo"],
];
const FAULTS: &[&str] =
    &["", "duplicate n1 > n2", "hold n1 > n2", "pause n1 for 99ms", "network delay=1us"];

/// Designs with the most nodes: the widest fan-out with the most retries, and the most replication.
const DESIGNS: [&str; 2] = [
    "service App replicas=31 workers=10000 retries=10 timeout=1ms\nservice Back replicas=32\n\
     call Users > App times=10 retries=10\ncall App > Back times=99\nat 0s load 10000/s",
    "database Data replicas=61 sync=on connections=10000 time=10us\n\
     call Users > Data does=write times=100\nat 0s load 10000/s keys=10000",
];

/// The text of a case.
fn text(entry: &Entry, case: &[u64]) -> String {
    let mut choices = case.iter().copied();
    let mut choose = |count: usize| choices.next().unwrap_or(0) as usize % count;
    let info = entry.info;
    let servers = [info.servers.max, info.servers.default][choose(2)];
    let clients = [info.clients.max, info.clients.min][choose(2)].min(64 - info.servers.min);
    let servers = servers.min(64 - clients);
    let network = NETWORK.map(|words| words[choose(words.len())]);
    let fault = FAULTS[choose(FAULTS.len())];
    let mut head = format!("interleave 1\n{} nodes={servers} clients={clients}", info.id);
    if entry.is_composed() {
        head = format!("interleave 1\n{}\n{}", info.id, DESIGNS[choose(DESIGNS.len())]);
    }
    for param in info.params {
        let value = match param.kind {
            ParamKind::Count { min, max, default } => [max, min, default][choose(3)].to_string(),
            ParamKind::Duration { min, max, default } => {
                Span([min, default, max][choose(3)]).to_string()
            }
            ParamKind::Range { min, max, default } => {
                let (lo, hi) = [(min, min), default, (max, max)][choose(3)];
                format!("{}..{}", Span(lo), Span(hi))
            }
            ParamKind::Flag { .. } => ["on", "off"][choose(2)].to_string(),
            ParamKind::Choice { words } => words[choose(words.len())].to_string(),
        };
        head.push_str(&format!(" {}={value}", param.name));
    }
    let [delay, duplicate, loss, order] = network;
    let mut lines = vec![head, format!("network delay={delay}{duplicate}{loss}{order}")];
    lines.extend((1..=clients).map(|client| format!("at 0s c{client} random 200")));
    if !fault.is_empty() {
        // As many actions as a text may have, less those of the clients.
        lines.extend((1..1_900).map(|at| format!("at {at}00ms {fault}")));
    }
    lines.push("until 3600s\n".to_string());
    lines.join("\n")
}

/// How heavy a case is.
#[derive(Debug, Default)]
struct Weight {
    /// Messages that its events sent.
    sent: usize,
    /// Bytes that it keeps.
    kept: usize,
    /// The total of allocated bytes, a measure of work.
    allocated: usize,
}

impl Weight {
    fn score(&self) -> usize {
        // A message costs about as much time as this many bytes.
        self.kept + self.allocated + 1_000 * self.sent
    }
}

fn places(panels: &[Panel]) -> usize {
    let places = |panel: &Panel| match panel {
        Panel::Log { cells, .. } => cells.len(),
        Panel::Table { rows, .. } => rows.len(),
        Panel::Matrix { rows, .. } => rows.iter().map(|row| row.spots.len()).sum(),
        Panel::Graph { nodes, edges, .. } => nodes.len() + edges.len(),
        _ => 0,
    };
    panels.iter().map(places).sum()
}

/// Runs a case as the page does, a slice at a time, and weighs it.
fn weigh(scenario: &Scenario, text: &str) -> Weight {
    let before = MEMORY.allocated();
    let mut run = scenario.start(Watch::ALL).expect("what is read can start");
    let mut weight = Weight::default();
    while run.step_count() < EVENTS && weight.allocated < ENOUGH {
        let (from, bytes) = (run.step_count(), MEMORY.allocated());
        let allocated = MEMORY.total_allocated();
        let done = run.run_to(scenario.until, SLICE);
        assert_eq!(done, run.step_count() - from);
        assert!(done <= SLICE, "a slice ends: {done} events\n{text}");
        let taken = MEMORY.allocated().saturating_sub(bytes);
        assert!(taken < MAX_TAKEN, "{taken} bytes for a slice\n{text}");
        let allocated = MEMORY.total_allocated() - allocated;
        assert!(allocated < MOST_ALLOCATED, "{allocated} bytes are allocated in a slice\n{text}");
        weight.allocated += allocated;
        let steps = from + 1..=run.step_count();
        let sent = steps.filter_map(|step| run.event(step)).map(|event| event.sent.len());
        let sent: usize = sent.sum();
        assert!(sent < MAX_SENT, "{sent} messages in a slice\n{text}");
        weight.sent += sent;
        if done < SLICE {
            break;
        }
    }
    if weight.allocated >= ENOUGH {
        // The events that it did not come to would have been as heavy.
        let share = EVENTS as usize / run.step_count() as usize;
        weight.allocated *= share;
        weight.sent *= share;
    }
    for node in run.names().all() {
        let shown = places(&run.node(node).view.panels);
        assert!(shown < MAX_SHOWN, "a node shows {shown} places\n{text}");
    }
    let shown = places(&run.picture());
    assert!(shown < MAX_SHOWN, "the picture has {shown} places\n{text}");
    assert!(run.oldest_flights(100).len() <= 100);
    weight.kept = MEMORY.allocated().saturating_sub(before);
    look_back(&mut *run, text);
    weight
}

/// However far back, a slice of looking back is bounded, and the next one goes on from there.
fn look_back(run: &mut dyn Session, text: &str) {
    let (head, digest) = (run.head(), run.digest());
    while run.forget_one() {}
    let mut slices = 0;
    loop {
        let mut limit = SLICE;
        let there = run.recall(head, &mut limit);
        if there {
            break;
        }
        assert_eq!(limit, 0, "a slice is used up\n{text}");
        slices += 1;
        assert!(slices <= head / SLICE + 1, "each slice comes nearer\n{text}");
    }
    run.seek(head / 2);
    run.seek(head);
    assert_eq!(run.digest(), digest, "the same position\n{text}");
}

/// Climbs to heavier and heavier cases, at first from what is heavy in itself, later from anywhere.
/// Returns the heaviest, and adds all of them to `cases`.
fn climb(entry: &Entry, seed: u64, cases: &mut Vec<String>) -> (Weight, String) {
    let mut rng = Rng::new(seed);
    let length = 7 + entry.info.params.len() + usize::from(entry.is_composed());
    let anywhere = !seed.is_multiple_of(100);
    let mut best: Vec<u64> =
        (0..length).map(|_| if anywhere { rng.below(60) } else { 0 }).collect();
    let (mut heaviest, mut worst) = (Weight::default(), String::new());
    for step in 0..STEPS {
        let mut case = best.clone();
        if step > 0 {
            case[rng.below(length as u64) as usize] = rng.below(60);
        }
        let text = text(entry, &case);
        // Some limits exclude each other, and the parser says so.
        let Some(scenario) = parse(&text).scenario else { continue };
        let weight = weigh(&scenario, &text);
        cases.push(text.clone());
        if weight.score() >= heaviest.score() {
            (best, heaviest, worst) = (case, weight, text);
        }
    }
    (heaviest, worst)
}

/// Writes the cases to where the page is tried with them.
fn publish(cases: &[String]) {
    let target = Path::new(env!("CARGO_MANIFEST_DIR")).join("target");
    fs::create_dir_all(&target).expect("a folder");
    let all = serde_json::to_string(cases).expect("texts");
    fs::write(target.join("worst-cases.json"), all).expect("a file");
}

/// Messages that never arrive, in the states of processes that keep them all.
const HOARD: &str = "\
interleave 1
broadcast nodes=9 every=1ms..1ms order=causal
network delay=3600s
until 3600s
";

/// A run that hoards ends where the memory does that it may take, and not far beyond.
fn fill_memory() {
    const MOST: usize = 128 << 20;
    let scenario = parse(HOARD).scenario.expect("a scenario");
    let mut run = scenario.start(Watch::ALL).expect("it starts");
    while memory::make_room(&mut *run, MOST) {
        assert_eq!(run.run_to(scenario.until, SLICE), SLICE, "it goes on for ever");
    }
    let (peak, steps) = (MEMORY.max_allocated(), run.step_count());
    assert!(peak < 2 * MOST, "{peak} bytes after {steps} events");
    assert!(!run.forget_one(), "its past was forgotten first");
}

/// The largest store, whose manager gives up servers and takes them back without end.
const CHURN: &str = "\
interleave 1
consistent_hashing clients=8 nodes=56 keys=10000 tokens=256 copies=5 report=5ms chunk=1 missed=1
network delay=1us loss=50%
until 3600s
";

/// Returns the total of bytes that some work allocates.
fn allocated_by<T>(work: impl FnOnce() -> T) -> usize {
    let before = MEMORY.total_allocated();
    drop(work());
    MEMORY.total_allocated() - before
}

/// The owners of all keys under a new membership are computed once, not by every server and for its
/// properties. So hundreds of events can be computed again at once.
fn change_memberships() {
    let mut run = parse(CHURN).scenario.expect("a scenario").start(Watch::ALL).expect("it starts");
    let (mut adoptions, mut allocated) = (0, 0);
    for step in 1..=5_000 {
        let bytes = allocated_by(|| run.step());
        let event = run.event(step).expect("it has just happened");
        if event.node != Some(NodeId(0)) && event.notes.iter().any(|note| note.id == "adopted") {
            adoptions += 1;
            allocated += bytes;
        }
    }
    assert!(adoptions >= 50, "{adoptions} adoptions");
    assert!(allocated / adoptions < 120_000, "{allocated} bytes for {adoptions} adoptions");
}

/// The caption for a stopped seek needs no event to be computed again, although most are forgotten.
fn explain_after_forgetting() {
    let mut run = parse(CHURN).scenario.expect("a scenario").start(Watch::ALL).expect("it starts");
    run.run_to(Time::MAX, 5_000);
    let expected = explain::latest(&mut *run.fork()).expect("a marked event").step;
    let first_mark = run.marks()[0].step;
    assert!(first_mark < 2_000, "the first mark is at event {first_mark}");
    // Events go first: these are 18 of the 20 segments.
    assert!((0..18).all(|_| run.forget_one()));

    let allocated = allocated_by(|| {
        assert_eq!(explain::latest(&mut *run).map(|event| event.step), Some(expected));
    });
    assert!(allocated < 10_000, "{allocated} bytes for a caption");
}

/// The page tries every stop of every knob at once. That starts no run and parses no action again.
fn try_knobs() {
    let actions: String = (1..1_900).map(|at| format!("at {at}00ms hold n1 > n2\n")).collect();
    let text = format!("{CHURN}given n1 name Alice\n{actions}");
    let opened = source::open_text(&text).expect("a scenario");
    let player = Player::new(opened.tree, opened.source, || 0.0);
    let stops: usize = tuning::dials(&player).iter().map(|dial| dial.stops.len()).sum();
    assert!(stops > 10, "{stops} stops");

    let (all, once) = (allocated_by(|| tuning::dials(&player)), allocated_by(|| parse(&text)));
    assert!(all < once, "{all} bytes for all stops, {once} to parse the text");
}

#[test]
fn the_worst_scenarios_stay_within_the_budgets() {
    memory::count_with(|| MEMORY.allocated());
    change_memberships();
    explain_after_forgetting();
    try_knobs();

    // A climb does not find it: the limits `spares=63` and `missed=1000` keep the ring at rest.
    let mut cases = vec![CHURN.to_string()];
    let climb_count = CASES.div_ceil(STEPS * CATALOG.len() as u64);
    for (place, entry) in CATALOG.iter().enumerate() {
        for climb_number in 0..climb_count {
            let (weight, text) = climb(entry, 100 * place as u64 + climb_number, &mut cases);
            let settings = text.lines().skip(1).take(2).collect::<Vec<_>>().join(", ");
            println!("{weight:?}: {settings}");
        }
    }
    assert!(cases.len() >= 200, "{} cases", cases.len());
    println!("{} cases", cases.len());
    publish(&cases);
    fill_memory();
}
