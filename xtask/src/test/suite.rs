//! Runs the steps of a suite, and keeps their results and times.

use super::tally::{Tally, plain};
use crate::Stop;
use crate::run::{self, Failure};
use std::io::{BufRead, BufReader};
use std::process::{Command, Stdio};
use std::time::Duration;

/// The results so far. Steps that are not tests (format, lints, builds) count only if they fail.
#[derive(Default)]
pub struct Suite {
    total: Tally,
    ran: i64,
    broken: Vec<String>,
    times: Vec<(String, Duration)>,
}

impl Suite {
    /// Does a step, and prints its time. Returns true if dependent steps may run.
    pub fn step(&mut self, name: &str, work: impl FnOnce() -> Result<(), Failure>) -> bool {
        let result = self.timed(name, work);
        if let Err(failure) = &result {
            self.break_at(name, &failure.to_string());
        }
        result.is_ok()
    }

    /// Runs a program as a step.
    pub fn run(&mut self, name: &str, command: &mut Command) -> bool {
        run::say(&format!("{name}: {}", run::line_of(command)));
        self.step(name, || run::run(command))
    }

    /// Runs tests, shows their output at once, and counts the results that `tally` finds in it.
    pub fn tests(&mut self, name: &str, command: &mut Command, tally: fn(&str) -> Tally) {
        run::say(&format!("{name}: {}", run::line_of(command)));
        match self.timed(name, || stream(command, tally)) {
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

    /// Counts a step that cannot run on this machine.
    pub fn skip(&mut self, name: &str, why: &str) {
        run::say(&format!("{name}: skipped, because {why}"));
        self.total.skipped += 1;
    }

    pub fn merge(&mut self, other: Suite) {
        self.total += other.total;
        self.ran += other.ran;
        self.broken.extend(other.broken);
        self.times.extend(other.times);
    }

    #[expect(clippy::disallowed_types, reason = "this measures real time")]
    fn timed<T>(&mut self, name: &str, work: impl FnOnce() -> T) -> T {
        let start = std::time::Instant::now();
        let result = work();
        let time = start.elapsed();
        run::say(&format!("{name} took {}", minutes(time)));
        self.times.push((name.to_string(), time));
        result
    }

    fn break_at(&mut self, name: &str, why: &str) {
        self.total.failed += 1;
        self.broken.push(format!("{name}: {why}"));
    }

    /// Prints the times, the failures and the last line. Returns an error if anything failed.
    pub fn close(self, needs_tests: bool) -> Result<(), Stop> {
        for (name, time) in &self.times {
            run::say(&format!("{:>6}  {name}", minutes(*time)));
        }
        for line in &self.broken {
            run::say(line);
        }
        let none = needs_tests && self.ran == 0;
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

/// Writes a time as minutes and seconds: `3:07`.
fn minutes(time: Duration) -> String {
    format!("{}:{:02}", time.as_secs() / 60, time.as_secs() % 60)
}

#[cfg(test)]
mod tests {
    use super::super::tally::native_tally;
    use super::*;

    #[test]
    fn times_are_minutes_and_seconds() {
        assert_eq!(minutes(Duration::from_millis(187_900)), "3:07");
    }

    #[test]
    fn a_failed_step_is_counted_and_returns_false() {
        let mut suite = Suite::default();
        assert!(suite.step("format", || Ok(())));
        assert!(!suite.step("release build", || Err(Failure::new("broken"))));
        assert_eq!(suite.total, Tally { failed: 1, ..Tally::default() });
        assert_eq!(suite.broken, ["release build: broken"]);
        assert_eq!(suite.times.len(), 2);
    }

    #[test]
    fn a_failure_in_the_other_lane_fails_the_suite() {
        let passed =
            || Suite { total: Tally { passed: 1, ..Tally::default() }, ran: 1, ..Suite::default() };
        assert!(passed().close(true).is_ok());
        let (mut suite, mut other) = (passed(), Suite::default());
        other.step("lints", || Err(Failure::new("broken")));
        suite.merge(other);
        assert_eq!(suite.broken, ["lints: broken"]);
        assert!(suite.close(true).is_err());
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
