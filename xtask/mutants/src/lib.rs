//! The checks that every mutant has to pass besides its engine's unit tests, the cheapest first.
//!
//! `cargo xtask mutants` links this crate with a copy of each engine. Texts are parsed with the
//! original engine, and then run with the mutant.

#[path = "../../../tests/native/laws/golden.rs"]
mod golden;

use std::fs;
use std::path::{Path, PathBuf};

use interleave::fuzz::{self, progress::Trial};
use interleave::protocols::Entry;
use interleave::scenario::{Scenario, library, parse, run};

const SHORT_SEEDS: u64 = 120;
const LONG_SEEDS: u64 = 1;
const TRIALS: u64 = 4;

/// Panics if a check catches the mutant.
pub fn all(mutant: &'static Entry) {
    library_scenarios(mutant);
    regression_scenarios(mutant);
    let short = (0..SHORT_SEEDS).map(|seed| fuzz::scenario(mutant, seed, None));
    let long = (0..LONG_SEEDS).map(|seed| fuzz::long_scenario(mutant, seed, None));
    for scenario in short.chain(long) {
        let violation = fuzz::judge(&scenario).expect("it starts").violation;
        assert_eq!(violation, None, "seed {}", scenario.setup.seed);
    }
    for trial in (0..TRIALS).filter_map(|seed| Trial::new(mutant, seed)) {
        assert_eq!(trial.stall(), Ok(None));
    }
}

/// A folder below the project's `tests`.
fn tests(folder: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests").join(folder)
}

/// Parses a text and puts the mutant in its engine's place. Returns `None` if the text runs only
/// other engines.
fn with_mutant(text: &str, mutant: &'static Entry) -> Option<Scenario> {
    let id = mutant.info.id;
    let mut scenario = text.contains(id).then(|| parse(text).scenario.expect("a scenario"))?;
    let Scenario { entry, beside, .. } = &mut scenario;
    let entries = std::iter::once(entry).chain(beside.as_mut().map(|beside| &mut beside.entry));
    let replaced = entries.filter(|entry| entry.info.id == id).map(|entry| *entry = mutant).count();
    (replaced > 0).then_some(scenario)
}

fn meets_expectations(name: &str, scenario: &Scenario) {
    assert_eq!(run::run(scenario).expect("it starts").failures(), [""; 0], "{name}");
}

fn library_scenarios(mutant: &'static Entry) {
    for entry in library::all() {
        let Some(scenario) = with_mutant(entry.text, mutant) else { continue };
        meets_expectations(entry.id, &scenario);
        let path = tests("golden").join(scenario.entry.info.id).join(format!("{}.txt", entry.id));
        let expected = fs::read_to_string(path).expect("a golden trace");
        assert!(golden::text(&scenario) == expected, "{} differs from its golden trace", entry.id);
    }
}

fn regression_scenarios(mutant: &'static Entry) {
    let files = fs::read_dir(tests("regressions").join(mutant.info.id)).into_iter().flatten();
    for path in files.map(|file| file.expect("a readable entry").path()) {
        let text = fs::read_to_string(&path).expect("a readable file");
        if let Some(scenario) = with_mutant(&text, mutant) {
            meets_expectations(&path.to_string_lossy(), &scenario);
        }
    }
}
