//! Checks the answers of `breaking-point` and `single-faults` against much longer runs.
//!
//! ```sh
//! cargo bench --bench answers                          # the starting designs and 30 random ones
//! cargo bench --bench answers -- two-regions random-7  # those whose names end so
//! ```
//!
//! With three seeds that the answer has not used, its rate must keep the goals for ten minutes or up to
//! the limit on events, and 1.2 times that rate must not. If the answer is a range, its lower end must
//! keep them, and its upper end must not. At most a fifth of the answers may be ranges. Every survived
//! fault must be survived in a run ten times as long.
//!
//! At a low rate, ten minutes have so few requests that a share can miss its bound by chance. So a seed
//! that misses at the answer's own rate is run on to the limit of the simulation, and judged there.
//!
//! The runs are judged here, and share no code with the questions.

use std::io::Write;
use std::process::{Command, ExitCode, Stdio};

use interleave::scenario::expect::{Expectation, When};
use interleave::scenario::fact::Scene;
use interleave::scenario::limits::{MAX_EVENTS, MAX_TIME};
use interleave::scenario::{library, parse_full};
use interleave::sim::load::MAX_RATE;
use interleave::sim::session::{Session, Watch};
use interleave::types::{SECOND, Time};
use interleave::view::Value as Field;
use interleave::{fuzz, protocols};
use serde_json::Value;

const RANDOM_DESIGNS: usize = 30;
const SEEDS: [u64; 3] = [101, 102, 103];
const TEN_MINUTES: Time = 600 * SECOND;
/// The load under which the faults of a random design happen, unless that is over half of its limit.
const FAULT_RATE: u64 = 100;

/// How an answer has done.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Grade {
    Right,
    /// Right, but only a range.
    Range,
    Wrong,
}

fn main() -> ExitCode {
    let wanted = Vec::from_iter(std::env::args().skip(1).filter(|it| !it.starts_with('-')));
    let is_wanted = |name: &str| wanted.is_empty() || wanted.iter().any(|it| name.ends_with(it));
    let starts = library::all().iter().filter(|it| it.id.starts_with("design-start-"));
    let starts = starts.map(|it| (it.id.to_string(), it.text.to_string()));

    let mut grades = Vec::new();
    for (name, text) in starts.chain(random_designs()).filter(|(name, _)| is_wanted(name)) {
        println!("{name}");
        let (grade, rate) = check_rate(&text);
        let load = format!("at 0s load {}/s", FAULT_RATE.min(rate / 2).max(1));
        let text = if name.starts_with("random") { format!("{text}\n{load}\n") } else { text };
        grades.push(grade.max(check_faults(&text)));
    }
    let count = |grade| grades.iter().filter(|it| **it == grade).count();
    let [right, ranges, wrong] = [Grade::Right, Grade::Range, Grade::Wrong].map(count);
    println!("{right} right, {ranges} right as a range, {wrong} wrong");
    ExitCode::from(u8::from(grades.is_empty() || ranges > grades.len().div_ceil(5) || wrong > 0))
}

/// Random designs with their names. Those that fail at any rate would show nothing, and are left out.
fn random_designs() -> impl Iterator<Item = (String, String)> {
    let entry = protocols::find("design").expect("the engine of designs");
    let designs = (1..).map(move |seed| {
        let lines = fuzz::design_lines(entry, seed, seed % 2 == 0);
        format!("interleave 1\ndesign\nnetwork delay=0.5ms\n{lines}")
    });
    let works = |text: &String| {
        let goals = "expect at end load.p99 < 1s\nexpect at end load.errors < 1%";
        keeps_goals(&format!("{text}\nat 0s load 2/s\n{goals}\n"), |_| TEN_MINUTES)
    };
    let numbered = designs.filter(works).zip(1..=RANDOM_DESIGNS);
    numbered.map(|(text, number)| (format!("random-{number}"), text))
}

/// Grades the breaking point of a design, and returns its rate.
fn check_rate(text: &str) -> (Grade, u64) {
    let answer = ask("breaking-point", text);
    let limit = if answer["holds"].is_null() { &answer["other_goals"] } else { &answer };
    let (holds, range) = (limit["holds"]["rate"].as_u64(), &limit["range"]);
    if holds.is_none() && range.is_null() {
        println!("  no rate, although the design works: Wrong");
        return (Grade::Wrong, 0);
    }
    let shown = &limit[if holds.is_some() { "holds" } else { "breaks" }];
    // The number of seeds that keep the goals at a rate, in a run of one of some lengths.
    let keeping = |rate: u64, lengths: &[Time]| {
        let text = shown["text"].as_str().expect("a run");
        let run = text.replace(&format!("load {}/s", shown["rate"]), &format!("load {rate}/s"));
        let keeps = |seed| lengths.iter().any(|it| keeps_goals(&with_seed(&run, seed), |_| *it));
        SEEDS.into_iter().filter(|seed| keeps(*seed)).count()
    };
    let beyond = match range.is_null() {
        true => holds.map(|rate| (rate * 6).div_ceil(5)).filter(|it| *it <= MAX_RATE.into()),
        false => range["to"].as_u64(),
    };
    let at = holds.map(|rate| keeping(rate, &[TEN_MINUTES, MAX_TIME]));
    let above = beyond.map(|rate| keeping(rate, &[TEN_MINUTES]));
    let grade = match at.is_none_or(|it| it == SEEDS.len()) && above.is_none_or(|it| it == 0) {
        true if range.is_null() => Grade::Right,
        true => Grade::Range,
        false => Grade::Wrong,
    };
    let words = |rate: Option<u64>, seeds: Option<usize>| match rate.zip(seeds) {
        Some((rate, seeds)) => format!("{rate}/s holds with {seeds} seeds"),
        None => "no rate".to_string(),
    };
    println!("  {}, {}: {grade:?}", words(holds, at), words(beyond, above));
    (grade, holds.unwrap_or(0))
}

/// Grades the faults that a design is said to survive.
fn check_faults(text: &str) -> Grade {
    let answer = ask("single-faults", text);
    let faults = answer["faults"].as_array().expect("faults");
    let survived = Vec::from_iter(faults.iter().filter(|it| it["verdict"] == "survived"));
    let mut grade = Grade::Right;
    for fault in &survived {
        if !keeps_goals(fault["text"].as_str().expect("a text"), |until| 10 * until) {
            println!("  not survived in the longer run: {}", fault["fault"]);
            grade = Grade::Wrong;
        }
    }
    println!("  {} of {} faults survived: {grade:?}", survived.len(), faults.len());
    grade
}

/// The answer of a command for a text.
fn ask(command: &str, text: &str) -> Value {
    let mut program = Command::new(env!("CARGO_BIN_EXE_interleave"));
    program.args([command, "-", "--json"]);
    program.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::null());
    let mut child = program.spawn().expect("the command line");
    child.stdin.take().expect("a pipe").write_all(text.as_bytes()).expect("it reads the text");
    let output = child.wait_with_output().expect("it ends");
    let json: Value = serde_json::from_slice(&output.stdout).expect("JSON");
    assert!(json["error"].is_null(), "{json}\n{text}");
    json["lanes"][0].clone()
}

fn with_seed(text: &str, seed: u64) -> String {
    let lines = text.lines().filter(|line| !line.starts_with("seed "));
    Vec::from_iter(lines).join("\n").replacen("\ndesign", &format!("\ndesign\nseed {seed}"), 1)
}

/// Plays a text for another length, or up to the limit on events. Returns true if the goals hold then.
fn keeps_goals(text: &str, length: impl Fn(Time) -> Time) -> bool {
    let scenario = parse_full(text).unwrap_or_else(|faults| panic!("{}\n{text}", faults[0]));
    let mut run = scenario.start_alone(Watch::PROPERTIES).expect("it starts");
    let mut seconds_behind = 0;
    while run.now() < length(scenario.until) && run.step_count() < MAX_EVENTS {
        run.run_to(run.now() + SECOND, u64::MAX);
        seconds_behind += u64::from(!queues_keep_up(&*run));
        while run.forget_one() {}
    }
    // A queue that is full for most of a run may happen to be short at its end.
    let keeps_up = queues_keep_up(&*run) && 2 * seconds_behind * SECOND <= run.now();
    let (scene, verdicts) = (Scene::new(&*run), run.full_verdicts());
    let holds = |what: &Expectation| match what {
        Expectation::Fact(When::At(_), fact) => scene.judge(fact).is_ok(),
        Expectation::Holds(property) => !verdicts[*property].broken(),
        _ => panic!("a goal of another form:\n{text}"),
    };
    scenario.expects.iter().all(|it| holds(&it.what)) && keeps_up
}

/// Returns true if no broker holds or has given up 1 % of its messages, and no replica has yet to apply
/// 1 % of its writes, beyond a few.
fn queues_keep_up(run: &dyn Session) -> bool {
    run.names().servers().map(|node| run.node(node)).all(|node| {
        let count = |name| match node.view.field(name).map(|it| &it.value) {
            Some(Field::Int(count)) => *count,
            _ => 0,
        };
        let behind = count("messages") + count("dead_letters") - count("dead_by_chance");
        let applies = count("unapplied") <= 100 + count("writes") / 100;
        !node.up || applies && behind <= 20 + count("handled") / 100
    })
}
