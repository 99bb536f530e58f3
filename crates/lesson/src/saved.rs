//! Results that were saved with another version of a lesson, or with other engines.
//!
//! The page shows a mark only if grading would give it. So such results are replayed once, and a task
//! whose result no longer holds opens again.

use serde::{Deserialize, Serialize};

use super::attempt::Verdict;
use super::code::CodeTask;
use super::results::{Record, Results};
use super::revisions::Revisions;
use super::{Lesson, Step, Task};
use interleave_check::turns::end_turn;

/// The number of other versions whose results are kept.
const OTHERS_MAX: usize = 4;

/// What the browser keeps for a lesson. Its JSON is that of [`Results`] with further keys.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Saved {
    latest: Results,
    further: Further,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
struct Further {
    /// The engines that have judged the latest results.
    revisions: Revisions,
    /// The steps whose tasks have lost their results.
    reopened: Vec<usize>,
    /// The results in other versions. A course may keep one while the site shows the next.
    others: Vec<Results>,
}

impl Saved {
    /// Reads what this or an earlier release has written.
    pub fn from_json(json: &str) -> Option<Saved> {
        let further = serde_json::from_str(json).unwrap_or_default();
        Some(Saved { latest: serde_json::from_str(json).ok()?, further })
    }

    /// Writes one object.
    pub fn to_json(&self) -> String {
        let mut latest = serde_json::to_string(&self.latest).unwrap_or_default();
        let further = serde_json::to_string(&self.further).unwrap_or_default();
        latest.pop();
        latest + &further.replacen('{', ",", 1)
    }

    /// Returns true if [`Saved::replay`] must come before [`Saved::results`].
    pub fn needs_replay(&self, lesson: &Lesson) -> bool {
        let has_results = self.latest.answered() > 0 || !self.further.others.is_empty();
        let is_judged =
            self.latest.is_of(lesson) && self.further.revisions == Revisions::of([lesson]);
        has_results && !is_judged
    }

    /// The results in this version of a lesson. An open task takes the result of the latest version.
    pub fn results(&self, lesson: &Lesson) -> Results {
        let mut results = self.latest.clone().carried_over(lesson);
        if let Some(own) = self.further.others.iter().find(|other| other.is_of(lesson)) {
            for (record, own) in results.records.iter_mut().zip(&own.records) {
                if own.answer.is_some() || own.solution.is_some() {
                    record.clone_from(own);
                }
            }
        }
        results
    }

    /// The steps that a replay has opened again, and that still have no result.
    pub fn reopened(&self) -> &[usize] {
        &self.further.reopened
    }

    /// Takes results that this program has judged.
    pub fn set(&mut self, lesson: &Lesson, results: Results) {
        let Further { revisions, reopened, others } = &mut self.further;
        let before = std::mem::replace(&mut self.latest, results);
        if before.fingerprint != self.latest.fingerprint {
            reopened.clear();
            others.insert(0, before);
            others.retain(|it| it.fingerprint != self.latest.fingerprint && it.answered() > 0);
            others.truncate(OTHERS_MAX);
        }
        reopened.retain(|step| self.latest.answer_in(*step).is_none());
        *revisions = Revisions::of([lesson]);
    }

    /// Carries the results over to a lesson, and judges them again, in turns. Its engines must be loaded.
    pub async fn replay(&mut self, lesson: &Lesson) {
        let (before, mut results) = (self.latest.clone(), self.results(lesson));
        let mut reopened = Vec::new();
        for record in &mut results.records {
            let had_result = record.is_answered() || was_answered(record, &before, lesson);
            record.replay(&lesson.steps[record.step]).await;
            if had_result && !record.is_answered() {
                reopened.push(record.step);
            }
        }
        self.set(lesson, results);
        let is_reopened = |it: &usize| reopened.contains(it) || self.further.reopened.contains(it);
        self.further.reopened = lesson.tasks().filter(is_reopened).collect();
    }
}

/// Returns true if a task was answered in another version, or takes the place of one that was.
fn was_answered(task: &Record, before: &Results, lesson: &Lesson) -> bool {
    if before.is_of(lesson) {
        return false;
    }
    let is_gone = |old: &Record| lesson.tasks().all(|step| lesson.steps[step].title != old.title);
    match before.records.iter().find(|old| old.title == task.title) {
        Some(old) => old.is_answered(),
        None => before.records.iter().any(|old| old.is_answered() && is_gone(old)),
    }
}

impl Record {
    /// Gives it the verdict that grading would, or empties it if its result no longer holds.
    pub(super) async fn replay(&mut self, step: &Step) {
        let is_right = match (&step.task, self.answer, &self.solution) {
            (Task::Predict(prediction), Some(answer), _) => {
                let options = prediction.options(step).unwrap_or_default();
                options.get(answer).is_some_and(|(_, is_right)| *is_right)
            }
            (Task::Exercise(exercise), _, Some(attempt)) => match CodeTask::of(step) {
                Some(task) => {
                    matches!(task.refute(attempt.code().unwrap_or_default()).await, Ok(None))
                }
                None => matches!(exercise.replay(step, attempt), Ok((Verdict::Solved(_), _))),
            },
            _ => return,
        };
        if self.right && !is_right {
            *self = Record { step: self.step, title: self.title.clone(), ..Record::default() };
        }
        self.right = is_right;
        end_turn().await;
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::attempt::Attempt;
    use crate::read::read;
    use crate::testing::LESSON;
    use interleave_check::turns::finish;

    /// Both tasks are right.
    fn solved() -> Saved {
        let lesson = read("a", LESSON).expect("a lesson");
        let mut results = Results::new(&lesson);
        let Task::Exercise(exercise) = &lesson.steps[1].task else { panic!("no exercise") };
        (results.records[0].answer, results.records[0].words) = (Some(1), vec!["One".into()]);
        results.records[1].solution = Attempt::solution(&lesson.steps[1], exercise).ok();
        results.records.iter_mut().for_each(|record| record.right = true);
        Saved::from_json(&serde_json::to_string(&results).expect("JSON")).expect("results")
    }

    /// Opens a changed lesson, and returns the score and the steps that have opened again.
    fn visit(saved: &mut Saved, old: &str, new: &str) -> (usize, Vec<usize>) {
        let lesson = read("a", &LESSON.replace(old, new)).expect("a lesson");
        assert!(saved.needs_replay(&lesson));
        finish(saved.replay(&lesson));
        *saved = Saved::from_json(&saved.to_json()).expect("results");
        assert!(!saved.needs_replay(&lesson));
        (saved.results(&lesson).score(), saved.reopened().to_vec())
    }

    #[test]
    fn a_task_opens_again_if_its_result_no_longer_holds() {
        for (old, new, expected) in [
            ("How many leaders", "How many of them", (2, vec![])),
            ("without: crash", "without: isolate", (1, vec![1])),
            ("choice: One", "choice: A single one", (1, vec![0])),
            ("One | count leader = 1", "One | count leader = 3", (1, vec![0])),
            ("## One leader", "## New\nA text.\n## Another task", (1, vec![1])),
        ] {
            assert_eq!(visit(&mut solved(), old, new), expected, "{new}");
        }
    }

    #[test]
    fn a_visit_to_another_version_costs_nothing_in_the_first() {
        let mut saved = solved();
        assert_eq!(visit(&mut saved, "without: crash", "without: isolate"), (1, vec![1]));
        assert_eq!(visit(&mut saved, "", ""), (2, vec![]));
    }

    #[test]
    fn results_of_other_engines_are_replayed_in_the_same_version() {
        let mut saved = solved();
        saved.latest.records[0].answer = Some(0);
        assert_eq!(visit(&mut saved, "", ""), (1, vec![0]));
    }
}
