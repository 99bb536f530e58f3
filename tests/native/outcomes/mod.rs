//! Every check holds, fails or is undecided, and none passes without having checked.

mod code;
mod histories;
mod scenarios;

use crate::scenario_cli::{interleave_with, out, remarks};

const HOLDS: i32 = 0;
const FAILS: i32 = 1;
const UNDECIDED: i32 = 3;

/// Returns a file of `tests/data/outcomes`.
fn case(name: &str) -> String {
    let path = format!("{}/tests/data/outcomes/{name}", env!("CARGO_MANIFEST_DIR"));
    std::fs::read_to_string(&path).expect(&path)
}

/// Gives a command its input, and compares its exit code and a part of its output.
#[track_caller]
fn expect(command: &str, input: &str, code: i32, words: &str) {
    let output = interleave_with(&Vec::from_iter(command.split(' ')), input.as_bytes());
    let printed = out(&output) + &remarks(&output);
    assert_eq!(output.status.code(), Some(code), "{input}\n{printed}");
    assert!(printed.contains(words), "{input}\n{printed}");
}

/// Returns a scenario, given its lines with `; ` between them, and the code of its nodes.
fn scenario(lines: &str, code: &str) -> String {
    let code = String::from_iter(code.lines().map(|line| format!("| {line}\n")));
    format!("interleave 1\n{}\n{code}", lines.replace("; ", "\n"))
}
