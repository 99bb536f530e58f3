//! What the class has done in each task.

use super::{Column, Gradebook, Mark};
use crate::Task;

/// The students who have given one answer to a prediction, or have fared alike in an exercise.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Share {
    /// The answer, or what has happened.
    pub text: String,
    /// The index of the choice or the server, if it is an answer.
    pub answer: Option<usize>,
    /// True if it earns the point.
    pub is_right: bool,
    /// The number of rows.
    pub count: usize,
}

impl Gradebook {
    /// Divides the graded rows by their results in a task. Every choice of a prediction has a share,
    /// and so has a solved exercise; other results only if they occur.
    pub fn shares(&self, column: usize) -> Vec<Share> {
        let is_exercise = matches!(self.task(column).task, Task::Exercise(_));
        let choices = self.options(column).iter().enumerate().map(|(answer, (text, is_right))| {
            Share { text: text.clone(), answer: Some(answer), is_right: *is_right, count: 0 }
        });
        let mut shares: Vec<Share> = choices.collect();

        let others = [
            "Solved",
            "Solved after seeing the solution",
            "Saw the solution, and did not solve it",
            match is_exercise {
                true if self.task(column).has_code_task() => "The code fails",
                true => "The moves fail",
                false => "None of the choices",
            },
            if is_exercise { "Not solved" } else { "No answer" },
            "Not graded: another version of the lesson",
        ];
        let mut counts = [0; 6];
        for row in self.rows.iter().filter(|row| row.is_graded) {
            match &row.marks[column] {
                None if row.is_outdated(column) => counts[5] += 1,
                None => counts[4] += 1,
                Some(Mark { is_right, record }) => {
                    let choice = record.answer.and_then(|answer| shares.get_mut(answer));
                    match (choice, is_right) {
                        (Some(choice), _) => choice.count += 1,
                        (None, true) => counts[usize::from(record.shown)] += 1,
                        (None, false) if record.shown && record.solution.is_none() => {
                            counts[2] += 1
                        }
                        (None, false) => counts[3] += 1,
                    }
                }
            }
        }
        for (place, (text, count)) in others.into_iter().zip(counts).enumerate() {
            if count > 0 || (is_exercise && place == 0) {
                shares.push(Share {
                    text: text.to_string(),
                    answer: None,
                    is_right: place < 2,
                    count,
                });
            }
        }
        shares
    }

    /// Every answer to a prediction in words, and whether it is right. Empty until one is graded.
    pub fn options(&self, column: usize) -> &[(String, bool)] {
        let Column { lesson, step } = self.columns[column];
        let options = self.parts[lesson].replays.options(step);
        options.and_then(|options| options.as_deref().ok()).unwrap_or_default()
    }
}
