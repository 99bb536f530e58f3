//! Long tests of code show their progress, and keep what they have found when they are stopped.

use std::cell::Cell;
use std::pin::pin;

use interleave::check::turns::turn;
use interleave::fuzz::shrink::Shrinking;
use interleave::fuzz::user_code::{self, Failure, Plan};
use interleave::scenario::run;

use super::read;
use crate::scenario_cli::{interleave_with, out};

const BROADCAST: &str = include_str!("../../../crates/user_code/src/examples/broadcast.scenario");

/// A lesson whose task has this solution.
fn lesson(runs: u32, solution: &str) -> String {
    let text = format!(
        "---\ntitle: Answer me\nquestion: Who answers?\ntopic: Handlers\nabout: own_echo\n\
         description: Write a handler.\n---\n\n~~~scenario\ninterleave 1\nown_echo nodes=5 clients=1\n\
         at 0.1s c1 echo hello\nuntil 2s\n~~~\n\n## Echo\nThe client waits.\n\n\
         ~~~js start\nnode.on('echo', () => {{}});\n~~~\n\n\
         ~~~exercise\ngoal: Answer each request.\nruns: {runs}\nhint: Reply.\nwhy: It works.\n~~~\n\n\
         ~~~js solution\n{solution}\n~~~\n"
    );
    text.replace("~~~", "```")
}

#[test]
fn at_every_turn_of_shrinking_there_is_a_failure_that_only_gets_smaller() {
    let (scenario, plan) = (read(BROADCAST), Plan::default());
    let (progress, shrinking) = (Cell::default(), Shrinking::default());
    let mut work = pin!(user_code::run_watched(&scenario, &plan, &progress, &shrinking));
    let mut sizes = Vec::new();
    while turn(work.as_mut()).is_pending() {
        let failure = Failure::so_far(&shrinking);
        assert_eq!(failure.is_some(), progress.get().has_failed);
        let Some(Failure { scenario, violation, .. }) = failure else { continue };
        if sizes.last() != Some(&scenario.setup.script.len()) {
            sizes.push(scenario.setup.script.len());
            let failures = run::run_full(&read(&scenario.to_text())).unwrap().failures();
            assert!(failures[0].contains(&violation.because), "{failures:?}");
        }
    }
    assert!(sizes.len() > 2 && sizes.is_sorted_by(|one, next| one > next), "{sizes:?}");
}

#[test]
fn only_check_tests_the_code_of_a_lesson() {
    let lesson = lesson(1, "node.on('echo', () => misspelt);");
    let linked = interleave_with(&["link", "-"], lesson.as_bytes());
    assert!(out(&linked).starts_with("#/l/"), "{linked:?}");
    let checked = out(&interleave_with(&["check", "-"], lesson.as_bytes()));
    assert!(checked.contains("the solution fails"), "{checked}");
}

#[cfg(unix)]
mod without_a_terminal {
    use std::io::{BufRead, BufReader, Write};
    use std::process::{Command, Output, Stdio};

    use rustix::process::{Pid, Signal, kill_process};

    use super::*;

    const ECHO: &str =
        "node.on('echo', (req) => node.reply(req, { type: 'echo_ok', echo: req.body.echo }));";

    /// Stops a command after a line of progress with these words. A shell makes jobs in the background
    /// ignore Ctrl-C, so this sends the other signal that does the same.
    fn interrupted(line: &str, input: &str, words: &str) -> Output {
        let mut command = Command::new(env!("CARGO_BIN_EXE_interleave"));
        command.args(line.split(' ')).stdin(Stdio::piped());
        let mut child = command.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap();
        child.stdin.take().unwrap().write_all(input.as_bytes()).unwrap();
        let mut lines = BufReader::new(child.stderr.take().unwrap()).lines();
        assert!(lines.any(|line| line.unwrap().contains(words)), "no {words:?}");
        kill_process(Pid::from_child(&child), Signal::TERM).unwrap();
        child.wait_with_output().unwrap()
    }

    #[test]
    fn fuzz_says_how_many_runs_the_code_has_survived() {
        let output = interrupted("fuzz own_echo --seeds 100000000", "", "Fuzzing (");
        assert_eq!(output.status.code(), Some(130));
        let printed = out(&output);
        assert!(printed.starts_with("No faults: survives ") && printed.ends_with("; stopped\n"));
    }

    #[test]
    fn fuzz_prints_the_smallest_failure_so_far() {
        // No run on three nodes fails, so the search for one goes on and on.
        let wrong = "if (node.nodeIds().length > 3) throw new Error('too many');";
        let text = format!("interleave 1\nown_echo nodes=4 available=none\n| {wrong} {ECHO}\n");
        let output = interrupted("fuzz - --seeds 100000000", &text, "Shrinking a failure: ");
        assert_eq!(output.status.code(), Some(130));
        assert!(out(&output).contains("# Shrinking was stopped"), "{}", out(&output));
        assert_eq!(interleave_with(&["check", "-"], &output.stdout).status.code(), Some(0));
    }

    #[test]
    fn check_names_the_task_that_it_tests() {
        let slow = &format!("setInterval(() => {{ for (let i = 0; i < 500; i++); }}, 100); {ECHO}");
        let output = interrupted("check -", &lesson(1_000, slow), "Testing `Echo`: ");
        assert_eq!(out(&output), "");
    }
}
