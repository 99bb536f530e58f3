//! Checks the answers of `breaking-point` and `single-faults` against much longer runs.
//!
//! ```sh
//! cargo bench --bench answers                          # the starting designs and 30 random ones
//! cargo bench --bench answers -- two-regions random-7  # those whose names end so
//! ```
//!
//! With three seeds that the answer has not used, its rate must keep the goals for ten minutes or up to
//! the limit on events, and 1.2 times that rate must not. Every survived fault must be survived in a run
//! ten times as long. One design may miss its rate, by no more than the margin of its answer.
//!
//! The runs are judged here, and share no code with the questions.
//!
//! Four random designs miss this aim, because chance decides over a wide range of their rates. The
//! first three stay within their margins, and the last counts as wrong.
//!
//! | design | why | answer | seeds that keep it | and 1.2 times it |
//! |---|---|---|--:|--:|
//! | `random-19` | rare, long work blocks its workers | 50/s, margin 74 % | 3 | 3 |
//! | `random-25` | its consumers collapse at a random time | 790/s, margin 5 % | 3 | 1 |
//! | `random-27` | its errors stay near the bound | 2/s, margin 200 % | 3 | 2 |
//! | `random-29` | one slow message stalls its only consumer | 7/s, margin 58 % | 2 | 1 |

use std::io::Write;
use std::process::{Command, ExitCode, Stdio};

use interleave::scenario::expect::{Expectation, When};
use interleave::scenario::fact::Scene;
use interleave::scenario::limits::MAX_EVENTS;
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
    WithinMargin,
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
    let [right, near, wrong] = [Grade::Right, Grade::WithinMargin, Grade::Wrong].map(count);
    println!("{right} right, {near} within their margin, {wrong} wrong");
    ExitCode::from(u8::from(grades.is_empty() || near > 1 || wrong > 0))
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
    let (Some(rate), Some(run)) =
        (limit["holds"]["rate"].as_u64(), limit["holds"]["text"].as_str())
    else {
        println!("  no rate, although the design works: Wrong");
        return (Grade::Wrong, 0);
    };
    let margin = limit["measured"]["margin_percent"].as_u64().expect("a margin");
    // The number of seeds that keep the goals at some per cent of the rate, if `load` allows that.
    let keeping = |percent: u64| {
        let other =
            if percent > 100 { (rate * percent).div_ceil(100) } else { rate * percent / 100 };
        let run = run.replace(&format!("load {rate}/s"), &format!("load {}/s", other.max(1)));
        let keeps = |seed: &&u64| keeps_goals(&with_seed(&run, **seed), |_| TEN_MINUTES);
        (other <= MAX_RATE.into()).then(|| SEEDS.iter().filter(keeps).count())
    };
    let (at, above) = (keeping(100).unwrap_or(0), keeping(120));
    let grade = match (at == SEEDS.len(), above.unwrap_or(0) == 0) {
        (true, true) => Grade::Right,
        (false, true) if keeping(100 - margin.min(100)) == Some(SEEDS.len()) => Grade::WithinMargin,
        (true, false) if keeping(120 * (100 + margin) / 100).unwrap_or(0) == 0 => {
            Grade::WithinMargin
        }
        _ => Grade::Wrong,
    };
    let above = above.map_or("cannot be tried".to_string(), |it| format!("with {it}"));
    println!(
        "  {rate}/s ± {margin} % (estimate {}) holds with {at} seeds, 1.2 times that {above}: {grade:?}",
        answer["estimate"]
    );
    (grade, rate)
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
    while run.now() < length(scenario.until) && run.step_count() < MAX_EVENTS {
        run.run_to(run.now() + SECOND, u64::MAX);
        while run.forget_one() {}
    }
    let (scene, verdicts) = (Scene::new(&*run), run.full_verdicts());
    let holds = |what: &Expectation| match what {
        Expectation::Fact(When::At(_), fact) => scene.judge(fact).is_ok(),
        Expectation::Holds(property) => !verdicts[*property].broken(),
        _ => panic!("a goal of another form:\n{text}"),
    };
    scenario.expects.iter().all(|it| holds(&it.what)) && queues_keep_up(&*run)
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
