//! The tasks of the course: their solutions pass, and typical mistakes get short counterexamples.
//!
//! `tests/data/code/tasks` has a file for each lesson, with a paragraph for each mistake. Its first line
//! is `step | mistake | violated property`. Pairs of lines `- old` and `+ new` then edit the solution.
//!
//! One apparent mistake passes: a counter in which a late total replaces a newer one. A read may be
//! stale until `settle` has passed, and the next total repairs the value.

use std::fs;

use interleave::check::turns::finish;
use interleave::lesson::code::CodeTask;
use interleave::lesson::judge::Condition;
use interleave::lesson::{FullLesson, library};
use interleave::scenario::parse_full;
use interleave::sim::session::Watch;

use super::edited;

const ACTIONS_MAX: usize = 10;
/// The width of the editor beside a lesson.
const COLUMNS_MAX: usize = 56;

fn lessons() -> impl Iterator<Item = FullLesson> {
    let lessons = library::all_full().expect("lessons").into_iter();
    lessons.filter(|lesson| lesson.steps.iter().any(|step| step.has_code_task()))
}

#[test]
fn every_starting_code_fails_and_every_solution_passes() {
    for lesson in lessons() {
        assert_eq!(lesson.review(), [], "{}", lesson.id);
    }
}

/// The part of the test above that is quick even without Wasmtime.
#[test]
fn every_solution_survives_one_run_of_each_kind() {
    for lesson in lessons() {
        for mut task in lesson.steps.iter().filter_map(CodeTask::of) {
            task.plan.runs = 1;
            let solution = task.solution.as_ref().expect("a solution");
            assert_eq!(finish(task.refute(solution)), Ok(None), "{}", lesson.id);
        }
    }
}

#[test]
fn all_code_fits_the_editor_and_shows_its_state() {
    for lesson in lessons() {
        for task in lesson.steps.iter().filter_map(CodeTask::of) {
            for code in [task.start, task.solution.expect("a solution")] {
                assert!(code.contains("node.show("), "{code}");
                assert_eq!(code.lines().find(|line| line.len() > COLUMNS_MAX), None);
            }
        }
    }
}

#[test]
fn typical_mistakes_get_short_counterexamples() {
    let mut wrong = Vec::new();
    for lesson in lessons() {
        let path =
            format!("{}/tests/data/code/tasks/{}.txt", env!("CARGO_MANIFEST_DIR"), lesson.id);
        let file = fs::read_to_string(&path).expect(&path);
        let mut mistakes = Vec::from_iter(file.split("\n\n"));
        for step in &lesson.steps {
            let Some(task) = CodeTask::of(step) else { continue };
            let own = Vec::from_iter(mistakes.extract_if(.., |it| it.starts_with(&step.title)));
            assert!(own.len() >= 2, "{} needs two mistakes", step.title);
            for mistake in own {
                wrong.extend(refute(&task, mistake).err().map(|why| format!("{mistake}\n{why}")));
            }
        }
        assert_eq!(mistakes, [""; 0], "these belong to no task");
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n\n"));
}

/// Makes a mistake, and plays the text of its counterexample.
fn refute(task: &CodeTask, mistake: &str) -> Result<(), String> {
    let lines = Vec::from_iter(mistake.lines());
    let (_, property) = lines[0].rsplit_once(" | ").ok_or("no property")?;
    let edit =
        |code: String, pair: &[&str]| edited(&code, pair[0][1..].trim(), pair[1][1..].trim());
    let code = lines[1..].chunks(2).fold(task.solution.clone().ok_or("no solution")?, edit);

    let refutation = finish(task.refute(&code))?.ok_or("it survives")?;
    let text = refutation.counterexample.ok_or(&*refutation.why)?;
    let scenario = parse_full(&text).expect("a scenario");
    let mut run = scenario.start(Watch::PROPERTIES)?;
    run.run_to(scenario.until, u64::MAX);
    if !Condition::read(&text, &format!("violated {property}"))?.holds(&*run) {
        return Err(format!("it fails otherwise: {}", refutation.why));
    }
    match scenario.setup.script.len() {
        ..=ACTIONS_MAX => Ok(()),
        count => Err(format!("its counterexample has {count} actions")),
    }
}
