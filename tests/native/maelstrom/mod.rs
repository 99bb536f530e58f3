//! `interleave test` with the programs in `tests/nodes`, as processes and as WASI modules.

#![cfg(unix)]

mod fidelity;
mod endings;
mod misbehaviour;
mod modules;
pub mod nodes;
mod options;
mod processes;
mod workloads;
mod timed;

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};

use serde_json::Value;
use tempfile::TempDir;

/// An empty folder in which a user runs commands.
struct Desk(TempDir);

impl Desk {
    fn new() -> Desk {
        Desk(TempDir::new().expect("a folder"))
    }

    fn command(&self, line: &str) -> Command {
        let mut command = Command::new(env!("CARGO_BIN_EXE_interleave"));
        command.args(line.split_whitespace()).current_dir(&self.0);
        command
    }

    fn run(&self, line: &str) -> Output {
        self.command(line).output().expect("it runs")
    }

    /// A short test with fixed requests and faults. `flags` take precedence.
    fn tester(&self, program: &Path, flags: &str) -> Command {
        let mut command =
            self.command(&format!("test --seed 1 --node-count 3 --time-limit 2 --rate 50 {flags}"));
        command.arg("--bin").arg(program);
        command
    }

    /// Returns the JSON of such a test, whose exit code must fit it.
    fn test(&self, program: &Path, flags: &str) -> Value {
        let output = self.tester(program, flags).arg("--json").output().expect("it runs");
        let result: Value =
            serde_json::from_slice(&output.stdout).unwrap_or_else(|_| panic!("{output:?}"));
        let verdicts = [Some("passed"), Some("failed"), None, Some("undecided")];
        let code = verdicts.iter().position(|verdict| *verdict == result["verdict"].as_str());
        assert_eq!(output.status.code(), code.map(|code| code as i32), "{flags}: {output:?}");
        result
    }

    fn path(&self, name: &str) -> PathBuf {
        self.0.path().join(name)
    }

    /// Reads a file that a result names.
    fn read(&self, name: &Value) -> String {
        fs::read_to_string(self.path(name.as_str().expect("a path"))).expect("a file")
    }

    /// Writes a node in the shell's language. After `init` it runs `body` for each message, with `$me`,
    /// `$line`, `$src` and `$id` set. `reply FIELDS` answers.
    fn script(&self, body: &str) -> PathBuf {
        fs::write(self.path("body.sh"), body).expect("a file");
        let node = self.path("node");
        _ = std::os::unix::fs::symlink(nodes::source("shell/node.sh"), &node);
        node
    }
}

#[track_caller]
fn passes(result: &Value) {
    assert_eq!(result["verdict"], "passed", "{result:#}");
}

/// Asserts that a text has the parts of a pattern in their order. A `*` separates them.
#[track_caller]
fn says(text: &(impl ToString + ?Sized), pattern: &str) {
    let text = text.to_string();
    let rest = pattern.split('*').try_fold(&*text, |rest, part| Some(rest.split_once(part)?.1));
    assert!(rest.is_some(), "no {pattern:?} in {text:.3000}");
}
