//! A reader's results in all versions of a lesson, as the browser keeps them.
//!
//! The page shows a mark only if grading would give it. So results of another version, or of other
//! engines, are replayed once, and a task whose result no longer holds opens again.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use xxhash_rust::xxh64::xxh64;

use super::attempt::Verdict;
use super::code::CodeTask;
use super::results::{Record, Results};
use super::revisions::Revisions;
use super::{Lesson, Step, Task};
use interleave_check::turns::end_turn;

/// What the browser keeps for a lesson. Its JSON is that of [`Results`] with further keys.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Saved {
    #[serde(flatten)]
    latest: Results,
    /// The engines that have judged the latest results; none while those await a replay.
    #[serde(default)]
    revisions: Revisions,
    /// The steps whose tasks have lost their results.
    #[serde(default)]
    reopened: Vec<usize>,
    /// The results in other versions, the latest first. A course may keep one while the site shows the
    /// next.
    #[serde(default)]
    others: Vec<Results>,
    /// For each id under which other versions are saved, a hash of what was taken from there.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    adopted: BTreeMap<String, String>,
}

impl Saved {
    /// Reads what this or an earlier release has written.
    pub fn from_json(json: &str) -> Option<Saved> {
        serde_json::from_str(json).ok()
    }

    /// Writes one object.
    pub fn to_json(&self) -> String {
        serde_json::to_string(self).unwrap_or_default()
    }

    /// The results in the version that the reader had last.
    pub fn latest(&self) -> &Results {
        &self.latest
    }

    /// The results in each version, the latest first.
    pub fn versions(&self) -> impl Iterator<Item = &Results> {
        [&self.latest].into_iter().chain(&self.others)
    }

    /// Takes the results that a version of an own lesson has under another id, unless it has them.
    pub fn adopt(&mut self, id: &str, other: &Results, lesson: &Lesson) {
        let answers = Vec::from_iter(other.records.iter().filter(|record| record.is_answered()));
        let json = serde_json::to_string(&(answers, other.finished)).unwrap_or_default();
        let hash = format!("{:x}", xxh64(json.as_bytes(), 0));
        if self.adopted.insert(id.to_string(), hash.clone()) != Some(hash) {
            self.others.insert(0, other.clone().identified(lesson));
            self.revisions = Revisions::default();
        }
    }

    /// Returns true if [`Saved::replay`] must come before [`Saved::results`].
    pub fn needs_replay(&self, lesson: &Lesson) -> bool {
        !self.is_judged(lesson) && self.versions().any(|results| results.answered() > 0)
    }

    /// The results in this version of a lesson. An open task takes its result in another version.
    pub fn results(&self, lesson: &Lesson) -> Results {
        if self.is_judged(lesson) {
            return self.latest.clone();
        }
        let is_certain = |it: &&Results| it.has_keys() || it.is_of(lesson);
        let by_title = Some(&self.latest).filter(|it| !is_certain(it));
        let mut results = Results::new(lesson);
        for version in self.versions().filter(is_certain).chain(by_title) {
            let Results { name, finished, records, .. } = version.clone().carried_over(lesson);
            results.records.iter_mut().zip(&records).for_each(|(it, other)| it.merge(other));
            results.finished |= finished;
            if results.name.is_empty() {
                results.name = name;
            }
        }
        results
    }

    /// The steps that a replay has opened again, and that still have no result.
    pub fn reopened(&self) -> &[usize] {
        &self.reopened
    }

    /// Takes what a reader has done between two states of their results. All else stays as it is
    /// saved, perhaps by another tab.
    pub fn update(&mut self, lesson: &Lesson, before: &Results, after: &Results) {
        let mut results = self.results(lesson);
        let changes = before.records.iter().zip(&after.records);
        for (record, (old, new)) in results.records.iter_mut().zip(changes) {
            // A later solution of a code task replaces an earlier one.
            if new.solution != old.solution && lesson.steps[record.step].has_code_task() {
                record.solution = None;
            }
            if new != old {
                record.merge(new);
            }
        }
        results.finished |= after.finished;
        if after.name != before.name {
            results.name.clone_from(&after.name);
        }

        let needs_replay = self.needs_replay(lesson);
        self.set(lesson, results);
        if needs_replay {
            self.revisions = Revisions::default();
        }
    }

    /// Carries the results over to a lesson, and judges them again, in turns. Its engines must be loaded.
    pub async fn replay(&mut self, lesson: &Lesson) {
        let mut results = self.results(lesson);
        let last = self.versions().find(|it| it.answered() > 0).cloned().unwrap_or_default();
        let (carried, left) = last.clone().carry(lesson);
        let mut reopened = Vec::new();
        for (record, carried) in results.records.iter_mut().zip(&carried.records) {
            let had_result = record.is_answered() || replaces(carried, &left, &last, lesson);
            record.replay(&lesson.steps[record.step]).await;
            if had_result && !record.is_answered() {
                reopened.push(record.step);
            }
        }
        self.set(lesson, results);
        let is_reopened = |it: &usize| reopened.contains(it) || self.reopened.contains(it);
        self.reopened = lesson.tasks().filter(is_reopened).collect();
    }

    fn is_judged(&self, lesson: &Lesson) -> bool {
        self.latest.is_of(lesson) && self.revisions == Revisions::of([lesson])
    }

    /// Takes results that this program has judged.
    fn set(&mut self, lesson: &Lesson, results: Results) {
        let before = std::mem::replace(&mut self.latest, results.identified(lesson));
        if before.fingerprint != self.latest.fingerprint {
            self.reopened.clear();
            self.others.insert(0, before.identified(lesson));
        }
        self.others.retain(|it| it.fingerprint != self.latest.fingerprint && it.answered() > 0);
        self.reopened.retain(|step| self.latest.answer_in(*step).is_none());
        self.revisions = Revisions::of([lesson]);
    }
}

/// Returns true if a task takes the place of one whose result was `left` behind in the last version.
fn replaces(task: &Record, left: &[Record], last: &Results, lesson: &Lesson) -> bool {
    let is_gone = |old: &Record| lesson.tasks().all(|step| lesson.steps[step].title != old.title);
    match last.records.iter().any(|old| old.title == task.title) {
        true => left.iter().any(|old| old.title == task.title),
        false => left.iter().any(is_gone),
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
                    matches!(task.refute_result(attempt.code().unwrap_or_default()).await, Ok(None))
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
