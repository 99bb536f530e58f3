//! `test`: runs every check and every test, and finally prints a line that counts them.

use crate::Stop;
use crate::arguments::Arguments;
use crate::page;
use crate::run::{self, Failure};
use crate::setup::{self, PageTools};
use crate::tools;
use std::fs;
use std::io::{BufRead, BufReader};
use std::ops::AddAssign;
use std::path::PathBuf;
use std::process::{Command, Stdio};
use std::sync::mpsc;
use std::thread;

/// How many tests passed, failed and were skipped.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Tally {
    passed: i64,
    failed: i64,
    skipped: i64,
}

impl AddAssign for Tally {
    fn add_assign(&mut self, other: Tally) {
        self.passed += other.passed;
        self.failed += other.failed;
        self.skipped += other.skipped;
    }
}

/// The parts to run.
struct Plan {
    native: bool,
    browser: bool,
    build: bool,
    /// Filters for the names of the browser tests' files; empty for all.
    names: Vec<String>,
}

pub fn test(mut arguments: Arguments) -> Result<(), Stop> {
    let native = arguments.flag("--native");
    let browser = arguments.flag("--browser");
    let no_build = arguments.flag("--no-build");
    let names = if browser { arguments.names() } else { Vec::new() };
    arguments.finish()?;
    let all = !native && !browser;
    let plan = Plan { native: native || all, browser: browser || all, build: !no_build, names };
    run_plan(&plan)
}

fn run_plan(plan: &Plan) -> Result<(), Stop> {
    // Checks the tools that users must install first, so that an error does not come after minutes
    // of compiling.
    setup::git()?;
    setup::node()?;
    let mut browser_tests = None;
    if plan.browser {
        let node = browser_tests.insert(node_tests(&plan.names)?);
        node.env("INTERLEAVE_BROWSER", setup::browser()?);
        node.envs(plan.native.then(|| ("INTERLEAVE", run::program(PROFILE))));
    }
    if plan.native {
        setup::lint_components()?;
        setup::wasm_target()?;
        setup::npm_packages()?;
    }
    let tools = if plan.browser { Some(PageTools::provide()?) } else { None };

    // Much of a build uses one core. So two lanes work at once, each in its own folders of `target`.
    let (finished_page, page) = mpsc::channel();
    let mut suite = Suite::default();
    thread::scope(|scope| {
        let other_lane = scope.spawn(move || {
            let tools = tools.filter(|_| plan.build);
            let _ = finished_page.send(tools.map(|tools| page::build_dist(&tools, true, None)));
            if plan.native { check_source() } else { Suite::default() }
        });
        if plan.native {
            test_command_line(&mut suite);
        }
        if let Some(mut browser_tests) = browser_tests {
            for (name, arguments) in SCRIPT_CHECKS {
                suite.step(name, node(arguments));
            }
            let built = page.recv().expect("the build does not panic");
            if suite.done("release build", built.unwrap_or(Ok(()))) {
                suite.tests("browser tests", &mut browser_tests, node_tally);
            }
        }
        suite.merge(other_lane.join().expect("the checks do not panic"));
    });
    suite.close()
}

/// Builds the optimized command line, and runs all that needs it.
fn test_command_line(suite: &mut Suite) {
    suite.cargo_tests(OPTIMIZED_TESTS);
    for (name, arguments) in LONG_RUNS {
        let mut program = Command::new(run::program(PROFILE));
        program.args(*arguments).current_dir(run::project_root());
        suite.step(name, program);
    }
}

/// Runs the lints and the unit tests.
fn check_source() -> Suite {
    let mut suite = Suite::default();
    for (name, arguments) in LINTS {
        suite.step(name, cargo(arguments));
    }
    suite.cargo_tests(UNIT_TESTS);
    suite
}

/// Optimizes like a release, and checks for overflows.
const PROFILE: &str = "suite";

const LINTS: &[(&str, &[&str])] = &[
    ("format", &["fmt", "--all", "--check"]),
    ("lints", &["clippy", "--locked", "--workspace", "--all-targets", "--", "-D", "warnings"]),
    (
        "lints of the page",
        // The guard of the Rust interface has checks that only this target compiles.
        &[
            "clippy",
            "--locked",
            "--target",
            tools::WASM_TARGET,
            "--lib",
            "--bins",
            "--test=public_api",
            "--",
            "-D",
            "warnings",
        ],
    ),
    (
        "lints of the search's benchmark",
        &[
            "clippy",
            "--locked",
            "--manifest-path=benches/explore/Cargo.toml",
            "--target-dir=target/explore",
            "--all-targets",
            "--",
            "-Dwarnings",
        ],
    ),
];

const SCRIPT_CHECKS: &[(&str, &[&str])] = &[
    ("lints of the scripts", &["node_modules/eslint/bin/eslint.js", "--max-warnings=0"]),
    ("types of the scripts", &["node_modules/typescript/bin/tsc", "--project", "jsconfig.json"]),
];

/// The first builds the command line too. These run the user's code with the compiling runtime, which
/// saves more time than its build takes. The unit tests have the default one.
const OPTIMIZED_TESTS: &[(&str, &[&str])] = &[
    ("native tests", &["--profile", PROFILE, "--features=wasmtime", "--test", "*"]),
    ("examples of the API docs", &["--profile", PROFILE, "--features=wasmtime", "--doc"]),
];

/// These compile the whole crate once more, so they get a profile that compiles faster.
const UNIT_TESTS: &[(&str, &[&str])] =
    &[("unit tests", &["--lib"]), ("tests of xtask", &["--profile", "dev", "--package", "xtask"])];

/// Checks by the command line itself.
const LONG_RUNS: &[(&str, &[&str])] = &[
    ("every scenario of the library", &["check", "crates/scenario/library"]),
    ("5,000 faulty seeds of every protocol", &["fuzz", "all", "--seeds", "5000"]),
    ("64 long runs of every protocol", &["fuzz", "all", "--long", "--seeds", "64"]),
    ("20,000 histories at every level of isolation", &["anomalies", "mvcc", "--seeds", "20000"]),
];

fn cargo(arguments: &[&str]) -> Command {
    let mut command = Command::new("cargo");
    // The suite builds each target once, and an incremental build takes longer for that.
    command.args(arguments).env("CARGO_INCREMENTAL", "0").current_dir(run::project_root());
    command
}

fn node(arguments: &[&str]) -> Command {
    let mut command = Command::new("node");
    command.args(arguments).current_dir(run::project_root());
    command
}

fn node_tests(names: &[String]) -> Result<Command, Failure> {
    let directory = run::project_root().join("tests/browser");
    let entries = fs::read_dir(&directory).map_err(|error| {
        Failure::new(format!("{} cannot be read: {error}", directory.display()))
    })?;
    let mut files: Vec<PathBuf> = entries.flatten().map(|entry| entry.path()).collect();
    files.retain(|path| {
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        let wanted = names.is_empty() || names.iter().any(|part| name.contains(part.as_str()));
        name.ends_with(".test.mjs") && wanted
    });
    if files.is_empty() {
        return Err(Failure::new(format!(
            "no *.test.mjs of tests/browser has a name with {}",
            names.join(" or ")
        )));
    }
    files.sort();
    let mut node = Command::new("node");
    node.arg("tests/browser/run.mjs").args(files);
    node.current_dir(run::project_root());
    Ok(node)
}

/// The results so far. Steps that are not tests (format, lints, build) count only if they fail.
#[derive(Default)]
struct Suite {
    total: Tally,
    ran: i64,
    broken: Vec<String>,
}

impl Suite {
    fn step(&mut self, name: &str, mut command: Command) {
        run::say(&format!("{name}: {}", run::line_of(&command)));
        self.done(name, run::run(&mut command));
    }

    /// Records the result of a step. Returns true if dependent steps may run.
    fn done(&mut self, name: &str, result: Result<(), Failure>) -> bool {
        if let Err(failure) = &result {
            self.break_at(name, &failure.to_string());
        }
        result.is_ok()
    }

    /// Runs tests, shows their output at once, and counts the results that `tally` finds in it.
    fn tests(&mut self, name: &str, command: &mut Command, tally: fn(&str) -> Tally) {
        run::say(&format!("{name}: {}", run::line_of(command)));
        match stream(command, tally) {
            Ok((found, in_order)) => {
                self.total += found;
                self.ran += found.passed + found.failed;
                if found.failed > 0 {
                    self.broken.push(format!("{name}: {} failed", found.failed));
                } else if !in_order {
                    self.break_at(name, "ended with an error outside its tests");
                } else if found.passed == 0 {
                    self.break_at(name, "no test ran");
                }
            }
            Err(failure) => self.break_at(name, &failure.to_string()),
        }
    }

    fn cargo_tests(&mut self, steps: &[(&str, &[&str])]) {
        for (name, arguments) in steps {
            let mut tests = cargo(&[&["test", "--locked", "--no-fail-fast"], *arguments].concat());
            self.tests(name, tests.env("INTERLEAVE_MUTATIONS", "30000"), native_tally);
        }
    }

    fn merge(&mut self, other: Suite) {
        self.total += other.total;
        self.ran += other.ran;
        self.broken.extend(other.broken);
    }

    fn break_at(&mut self, name: &str, why: &str) {
        self.total.failed += 1;
        self.broken.push(format!("{name}: {why}"));
    }

    /// Prints the last line, and returns an error if anything failed.
    fn close(self) -> Result<(), Stop> {
        for line in &self.broken {
            run::say(line);
        }
        let none = self.ran == 0;
        if none {
            run::say("no test ran");
        }
        let Tally { passed, failed, skipped } = self.total;
        println!("{passed} passed, {failed} failed, {skipped} skipped");
        if none || self.total.failed > 0 { Err(Stop::Counted) } else { Ok(()) }
    }
}

/// Runs a command, repeats its standard output line by line, and sums the results of `tally`.
fn stream(command: &mut Command, tally: fn(&str) -> Tally) -> Result<(Tally, bool), Failure> {
    let line = run::line_of(command);
    let failed = |error| Failure::new(format!("{line} did not run: {error}"));
    let mut child = command.stdin(Stdio::null()).stdout(Stdio::piped()).spawn().map_err(failed)?;
    let mut total = Tally::default();
    if let Some(output) = child.stdout.take() {
        // Read as bytes, because a test may print invalid UTF-8.
        for line in BufReader::new(output).split(b'\n') {
            let line = line.map_err(failed)?;
            let line = String::from_utf8_lossy(&line);
            println!("{line}");
            total += tally(&plain(&line));
        }
    }
    Ok((total, child.wait().map_err(failed)?.success()))
}

/// Counts the tests in a line of `cargo test`: `test result: ok. 5 passed; 0 failed; 0 ignored; …`.
/// A test that does not find its data prints a line `skipped: …`, which `cargo test` counts as
/// passed.
fn native_tally(line: &str) -> Tally {
    // On a single processor, `test NAME ... ` precedes it.
    if line.contains("skipped: ") {
        return Tally { passed: -1, failed: 0, skipped: 1 };
    }
    let Some(rest) = line.strip_prefix("test result: ") else { return Tally::default() };
    let Some((_, counts)) = rest.split_once(". ") else { return Tally::default() };
    let count = |word: &str| {
        let part = counts.split(';').find_map(|part| part.trim().strip_suffix(word));
        part.and_then(|number| number.trim().parse().ok()).unwrap_or(0)
    };
    Tally { passed: count("passed"), failed: count("failed"), skipped: count("ignored") }
}

/// Counts the tests in a line of Node's test runner. Its summary has `ℹ pass 5`, `ℹ fail 0`, `ℹ
/// cancelled 0` and `ℹ skipped 0` on separate lines.
fn node_tally(line: &str) -> Tally {
    let rest = line.strip_prefix("ℹ ").or_else(|| line.strip_prefix("# "));
    let Some((word, number)) = rest.and_then(|rest| rest.split_once(' ')) else {
        return Tally::default();
    };
    let Ok(number) = number.trim().parse() else { return Tally::default() };
    match word {
        "pass" => Tally { passed: number, ..Tally::default() },
        "fail" | "cancelled" => Tally { failed: number, ..Tally::default() },
        "skipped" => Tally { skipped: number, ..Tally::default() },
        _ => Tally::default(),
    }
}

/// Removes colour codes from a line.
fn plain(line: &str) -> String {
    let mut text = String::with_capacity(line.len());
    let mut rest = line;
    while let Some(start) = rest.find('\u{1b}') {
        text.push_str(&rest[..start]);
        let code = &rest[start + 1..];
        rest = code.find('m').map_or("", |end| &code[end + 1..]);
    }
    text.push_str(rest);
    text.trim_end().to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn sum(output: &str, tally: fn(&str) -> Tally) -> Tally {
        let mut total = Tally::default();
        output.lines().for_each(|line| total += tally(&plain(line)));
        total
    }

    #[test]
    fn the_counts_of_cargo_test_are_added_up() {
        let output = "running 3 tests\n\
            test a ... ok\n\
            skipped: b, because there is no c\n\
            test result: ok. 3 passed; 0 failed; 0 ignored; 0 measured; 0 filtered out\n\
            test result: \u{1b}[31mFAILED\u{1b}(B\u{1b}[m. 12 passed; 2 failed; 1 ignored\n\
            test result: ok. 0 passed; 0 failed; 0 ignored\n\
            a test printed: 99 passed; 99 failed\n";
        assert_eq!(sum(output, native_tally), Tally { passed: 14, failed: 2, skipped: 2 });
    }

    #[test]
    fn the_counts_of_node_are_added_up_and_a_cancelled_test_failed() {
        let output = "✔ opens (12ms)\n\u{1b}[34mℹ tests 9\u{1b}[39m\n\u{1b}[34mℹ pass 6\u{1b}[39m\n\
            ℹ fail 2\nℹ cancelled 1\nℹ skipped 4\nℹ duration_ms 1234.5\n# pass the salt\n";
        assert_eq!(sum(output, node_tally), Tally { passed: 6, failed: 3, skipped: 4 });
    }

    #[test]
    fn a_failed_step_is_counted_and_returns_false() {
        let mut suite = Suite::default();
        assert!(suite.done("format", Ok(())));
        assert!(!suite.done("release build", Err(Failure::new("broken"))));
        assert_eq!(suite.total, Tally { failed: 1, ..Tally::default() });
        assert_eq!(suite.broken, ["release build: broken"]);
    }

    #[test]
    fn a_failure_in_the_other_lane_fails_the_suite() {
        let passed =
            || Suite { total: Tally { passed: 1, ..Tally::default() }, ran: 1, broken: vec![] };
        assert!(passed().close().is_ok());
        let (mut suite, mut other) = (passed(), Suite::default());
        other.done("lints", Err(Failure::new("broken")));
        suite.merge(other);
        assert_eq!(suite.broken, ["lints: broken"]);
        assert!(suite.close().is_err());
    }

    #[test]
    fn tests_that_end_badly_without_a_failed_test_count_as_one() {
        let mut suite = Suite::default();
        let mut odd = Command::new("rustc");
        odd.arg("--no-such-flag").stderr(Stdio::null());
        suite.tests("odd", &mut odd, native_tally);
        suite.tests("empty", Command::new("rustc").arg("-V"), native_tally);
        assert_eq!(suite.total, Tally { failed: 2, ..Tally::default() });
        assert_eq!(suite.ran, 0);
    }
}
