//! Exercises that are solved with code: how they are written, our own, and how they are graded.

mod authoring;
mod chapter;
mod grading;
mod programs;
mod subtle;

use interleave::lesson::code::CodeTask;
use interleave::lesson::{FullLesson, own};

/// The lesson of the manual.
fn example() -> &'static str {
    let manual = include_str!("../../../docs/guides/code-tasks.md");
    manual.split("````").nth(1).and_then(|it| it.split_once('\n')).expect("an example").1
}

fn read(text: &str) -> FullLesson {
    own::read_full(text).expect("a lesson")
}

/// The task of a lesson's first step.
fn task(text: &str) -> CodeTask {
    CodeTask::of(&read(text).steps[0]).expect("a code task")
}

fn solution() -> String {
    task(example()).solution.expect("a solution")
}

/// Replaces a part that must be there.
fn edited(text: &str, old: &str, new: &str) -> String {
    assert!(text.contains(old), "there is no `{old}`");
    text.replace(old, new)
}
