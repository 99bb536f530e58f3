//! Grades a student's results against the lecturer's copy of the lesson.
//!
//! Only the answers, the actions and the code are taken from the results. The runs decide what is
//! right.

use std::collections::BTreeMap;

use super::attempt::Verdict;
use super::code::CodeTask;
use super::code::trials::{Trial, Trials};
use super::results::{Record, Results};
use super::{Lesson, Step, Task};
use interleave_model::types::Time;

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

/// Replays results. The error says why they do not belong to this lesson, or that the
/// interpreter for its code is missing.
pub fn grade(lesson: &Lesson, results: &Results) -> Result<Grade, String> {
    if results.fingerprint != lesson.fingerprint() {
        return Err(match results.title == lesson.title {
            true => OTHER_VERSION.to_string(),
            false => format!("the link is from another lesson, “{}”", results.title),
        });
    }
    lesson.check_interpreter()?;
    let mut replays = Replays::new(lesson, None);
    while replays.test_code(results) {}
    Ok(replays.grade(lesson, results))
}

/// Why results with the title of a lesson and another fingerprint are not graded.
pub(super) const OTHER_VERSION: &str = "the link is from another version of this lesson";

/// Every answer to a prediction in words, and whether it is right.
pub(super) type Options = Result<Vec<(String, bool)>, String>;

/// The replays of one lesson. Most students give the same few answers, and each is played once.
pub(super) struct Replays {
    /// By step.
    options: BTreeMap<usize, Options>,
    /// By step, actions and end.
    attempts: BTreeMap<(usize, Vec<String>, Time), Result<bool, String>>,
    /// By step.
    code: BTreeMap<usize, Trials>,
}

impl Replays {
    /// A `first_seed` takes the place of that of each code task.
    pub fn new(lesson: &Lesson, first_seed: Option<u64>) -> Replays {
        let trials = |(place, step)| Some((place, Trials::new(CodeTask::of(step)?, first_seed)));
        let code = lesson.steps.iter().enumerate().filter_map(trials).collect();
        Replays { options: BTreeMap::new(), attempts: BTreeMap::new(), code }
    }

    /// Does a turn of testing the code in some results. Returns false once all of it is tested.
    pub fn test_code(&mut self, results: &Results) -> bool {
        self.code.iter_mut().any(|(step, trials)| {
            let code = results.answer_in(*step).and_then(|it| it.solution.as_ref()?.code());
            code.is_some_and(|code| trials.advance(code).is_none())
        })
    }

    /// The result of that test for one record.
    pub fn trial(&self, record: &Record) -> Option<&Trial> {
        self.code.get(&record.step)?.get(record.solution.as_ref()?.code()?)
    }

    /// Grades results that have the fingerprint of the lesson, and whose code is tested.
    pub fn grade(&mut self, lesson: &Lesson, results: &Results) -> Grade {
        let mut grade = Grade::default();
        for place in lesson.tasks() {
            let Some(record) = results.answer_in(place) else {
                grade.marks.push(None);
                continue;
            };
            let mark = self.mark(&lesson.steps[place], record);
            let is_right = mark == Ok(true);
            grade.marks.push(Some(is_right));

            let mut remark =
                |text: &str| grade.remarks.push(format!("in step {}, {text}", place + 1));
            if record.shown {
                remark("the solution was shown");
            }
            match (mark, record.right) {
                (Err(why), true) => remark(&format!("the link claims the point, but {why}")),
                (Err(why), false) => remark(&why),
                (Ok(false), true) => {
                    remark("the link claims the point, but the replay does not confirm it");
                }
                (Ok(_), _) => {}
            }
        }
        if !results.finished {
            grade.remarks.push("the last step was not reached".to_string());
        }
        grade
    }

    /// The options of the prediction in a step, if a student has answered it.
    pub fn options(&self, step: usize) -> Option<&Options> {
        self.options.get(&step)
    }

    /// Returns whether a task is right. The error is for a record that the page does not write.
    fn mark(&mut self, step: &Step, record: &Record) -> Result<bool, String> {
        match (&step.task, record.answer, &record.solution) {
            (Task::Predict(prediction), Some(answer), _) => {
                let options =
                    self.options.entry(record.step).or_insert_with(|| prediction.options(step));
                let options = options.as_ref().map_err(String::clone)?;
                Ok(options.get(answer).ok_or("the answer is none of the choices")?.1)
            }
            (Task::Exercise(it), _, Some(_)) if it.is_code_task() => match self.trial(record) {
                Some(Ok(None)) => Ok(true),
                Some(Ok(Some(it))) => {
                    Err(format!("the code fails: {}", it.why.trim_end_matches('.')))
                }
                Some(Err(why)) => Err(format!("the task cannot be tested: {why}")),
                None => Err("the learning platform had no room for the code".to_string()),
            },
            (Task::Exercise(_), ..) if record.lacks_moves() => {
                Err("the learning platform had no room for the moves".to_string())
            }
            (Task::Exercise(exercise), _, Some(attempt)) => {
                let known =
                    self.attempts.entry((record.step, attempt.actions.clone(), attempt.until));
                known.or_insert_with(|| mark_of(exercise.judge(step, attempt))).clone()
            }
            _ => Ok(false),
        }
    }
}

fn mark_of(verdict: Result<Verdict, String>) -> Result<bool, String> {
    match verdict {
        Ok(Verdict::Solved(_)) => Ok(true),
        Ok(Verdict::Open) => Err("the moves do not reach the goal".to_string()),
        Ok(Verdict::Failed(why)) => Err(format!("the moves fail: {}", why.trim_end_matches('.'))),
        Err(why) => Err(format!("the moves cannot be replayed: {why}")),
    }
}

impl Results {
    /// Returns the record of a step, if it has a result.
    pub(super) fn answer_in(&self, step: usize) -> Option<&Record> {
        self.records.iter().find(|record| record.step == step).filter(|it| it.is_answered())
    }
}
