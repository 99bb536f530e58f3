//! Grades a student's results against the lecturer's copy of the lesson.
//!
//! Only the answers and the actions are taken from the results. The runs decide what is right.

use super::attempt::Verdict;
use super::results::{Record, Results};
use super::{Lesson, Step, Task};

/// The grade of one hand-in.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Grade {
    /// For each task, whether it is right; `None` if it has no answer.
    pub marks: Vec<Option<bool>>,
    /// What the lecturer should know, one clause each.
    pub remarks: Vec<String>,
}

impl Grade {
    /// The number of tasks that are right.
    pub fn score(&self) -> usize {
        self.marks.iter().filter(|mark| **mark == Some(true)).count()
    }
}

/// Replays results. The error says why they do not belong to this lesson.
pub fn grade(lesson: &Lesson, results: &Results) -> Result<Grade, String> {
    if results.fingerprint != lesson.fingerprint() {
        return Err(match results.title == lesson.title {
            true => "the link is from another version of this lesson".to_string(),
            false => format!("the link is from another lesson, “{}”", results.title),
        });
    }

    let mut grade = Grade::default();
    for place in lesson.tasks() {
        let record = results.records.iter().find(|record| record.step == place);
        let record = record.filter(|record| record.is_answered());
        let mark = record.map(|record| mark(&lesson.steps[place], record));
        grade.marks.push(mark.as_ref().map(|mark| *mark == Ok(true)));

        let mut remark = |text: &str| grade.remarks.push(format!("in step {}, {text}", place + 1));
        if record.is_some_and(|record| record.shown) {
            remark("the solution was shown");
        }
        if let Some(Err(why)) = mark {
            remark(&why);
        }
    }
    if !results.finished {
        grade.remarks.push("the last step was not reached".to_string());
    }
    Ok(grade)
}

/// Returns whether a task is right. The error is for a record that the page does not write.
fn mark(step: &Step, record: &Record) -> Result<bool, String> {
    match (&step.task, record.answer, &record.solution) {
        (Task::Predict(prediction), Some(answer), _) => {
            let options = prediction.options(step)?;
            Ok(options.get(answer).ok_or("the answer is none of the choices")?.1)
        }
        (Task::Exercise(exercise), _, Some(attempt)) => match exercise.judge(step, attempt) {
            Ok(Verdict::Solved(_)) => Ok(true),
            Ok(Verdict::Open) => Err("the moves do not reach the goal".to_string()),
            Ok(Verdict::Failed(why)) => {
                Err(format!("the moves fail: {}", why.trim_end_matches('.')))
            }
            Err(why) => Err(format!("the moves cannot be replayed: {why}")),
        },
        _ => Ok(false),
    }
}
