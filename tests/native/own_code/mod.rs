//! Scenarios whose nodes run the user's JavaScript.

mod causes;
mod fuzzing;
mod interface;
mod invariants;
mod limits;
mod lost_values;
mod properties;
mod stopping;
mod text;
mod time_travel;
mod transactions;
mod transcript;
mod workloads;
mod timed;

use std::fs;
use std::path::Path;

use interleave::scenario::{Document, FullScenario, parse_full};
use interleave::sim::session::{Session, Watch};

/// A scenario of some lines, which `; ` separates, and code.
fn text(lines: &str, code: &str) -> String {
    let document = Document::parse(&format!("interleave 1\n{}", lines.replace("; ", "\n")));
    document.with_code(code, None).to_string()
}

fn read(text: &str) -> FullScenario {
    parse_full(text).unwrap_or_else(|errors| panic!("{}\n{text}", errors[0]))
}

fn play(lines: &str, code: &str) -> Box<dyn Session> {
    run_of(&read(&text(lines, code)))
}

fn run_of(scenario: &FullScenario) -> Box<dyn Session> {
    let mut session = scenario.start(Watch::ALL).expect("it starts");
    session.run_to(scenario.until, u64::MAX);
    session
}

/// The sentences of all violations of a run.
fn violations(lines: &str, code: &str) -> String {
    sentences(&*play(lines, code))
}

fn sentences(run: &dyn Session) -> String {
    let findings = run.verdicts().into_iter().filter_map(|it| it.finding);
    Vec::from_iter(findings.map(|it| it.because)).join(" | ")
}

/// What the nodes have logged, in order.
fn logs(lines: &str, code: &str) -> Vec<String> {
    let mut run = play(lines, code);
    assert_eq!(run.verdicts()[0].finding, None);
    let notes = (1..=run.head()).flat_map(|step| run.event(step).unwrap().notes.clone());
    notes.filter(|note| note.id == "log").map(|note| note.plain.replace(" logs", "")).collect()
}

/// The names and texts of the files in a folder of `tests/data/code`.
pub fn files(folder: &str) -> Vec<(String, String)> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/data/code").join(folder);
    let mut paths = Vec::from_iter(fs::read_dir(folder).unwrap().map(|it| it.unwrap().path()));
    paths.sort();
    assert!(paths.len() >= 5);
    let name = |path: &Path| path.file_stem().unwrap().to_string_lossy().into_owned();
    paths.iter().map(|path| (name(path), fs::read_to_string(path).unwrap())).collect()
}
