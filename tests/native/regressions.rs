//! Runs the scenarios of `tests/regressions`: small runs whose `expect` lines state the right
//! result of a case that is easy to get wrong. There is one folder for each protocol.

use std::fs;
use std::path::{Path, PathBuf};

use interleave::scenario::{Scenario, parse, run};

fn entries(folder: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(folder).unwrap_or_else(|error| panic!("{folder:?}: {error}"));
    let mut paths: Vec<_> = entries.map(|entry| entry.expect("a readable entry").path()).collect();
    paths.sort();
    paths
}

/// The file of every regression scenario.
fn files() -> impl Iterator<Item = PathBuf> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/regressions");
    entries(&root).into_iter().flat_map(|folder| entries(&folder))
}

/// Every regression scenario, with its file.
pub fn all() -> Vec<(PathBuf, Scenario)> {
    let read = |path: PathBuf| {
        let text = fs::read_to_string(&path).expect("a readable file");
        let parsed = parse(&text);
        let scenario =
            parsed.scenario.unwrap_or_else(|| panic!("{path:?}: {:?}", parsed.diagnostics));
        (path, scenario)
    };
    files().map(read).collect()
}

#[test]
fn every_regression_scenario_meets_its_expectations() {
    let mut failures = Vec::new();
    for (path, scenario) in all() {
        let report = run::run(&scenario).expect("it starts");
        assert!(!report.outcomes.is_empty(), "{path:?} expects nothing");
        failures.extend(report.failures().iter().map(|why| format!("{}: {why}", path.display())));
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}
