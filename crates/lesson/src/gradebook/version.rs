//! Grades results against the version of a lesson that their student saw.

use std::collections::BTreeMap;
use std::rc::Rc;

use super::Mark;
use crate::grade::Replays;
use crate::releases::Release;
use crate::results::{Record, Results};
use crate::revisions::{Engine, Revisions};
use crate::{Answers, FullLesson, Prediction, Step, Task, editions};

/// One version of a lesson.
pub struct Version {
    pub lesson: Rc<FullLesson>,
    pub fingerprint: String,
    pub replays: Replays,
    /// The engine of each task, once the lesson is graded.
    engines: Option<Vec<Option<Engine>>>,
    /// The results of [`Release::ran_otherwise`], by release and task.
    changes: BTreeMap<(usize, usize), bool>,
    /// True if code gets other seeds than those with which the student's page has judged it.
    has_other_seeds: bool,
}

/// The result of [`Version::grade`].
pub struct Graded {
    pub marks: Vec<Option<Mark>>,
    /// The remarks about this lesson.
    pub remarks: Vec<String>,
    /// Those about its engines, which other lessons may share.
    pub engine_remarks: Vec<String>,
}

impl Version {
    pub fn new(lesson: Rc<FullLesson>, first_seed: Option<u64>) -> Result<Version, String> {
        lesson.check_interpreter()?;
        Ok(Version {
            fingerprint: lesson.fingerprint(),
            replays: Replays::new(&lesson, first_seed),
            lesson,
            engines: None,
            changes: BTreeMap::new(),
            has_other_seeds: first_seed.is_some(),
        })
    }

    /// The steps of its tasks.
    pub fn tasks(&self) -> impl Iterator<Item = &Step> {
        self.lesson.tasks().map(|step| &self.lesson.steps[step])
    }

    /// Every answer to the prediction in a step, and whether it is right. Empty until one is graded.
    pub fn options(&self, step: usize) -> &[(String, bool)] {
        self.replays.options(step).and_then(|it| it.as_deref().ok()).unwrap_or_default()
    }

    /// Grades results with its fingerprint, whose code is tested. `named` are the revisions of their link.
    pub fn grade(
        &mut self,
        results: &Results,
        named: Option<&Revisions>,
        releases: &[Release],
    ) -> Graded {
        let Version { lesson, fingerprint, replays, engines, changes, has_other_seeds } = self;
        let engines = engines.get_or_insert_with(|| {
            lesson.tasks().map(|step| Engine::of(&lesson.steps[step])).collect()
        });
        let mut unverified = Vec::new();
        let grade = replays.grade(lesson, results, |task, record| {
            let step = &lesson.steps[record.step];
            if !could_be_judged_so(step, record) || (*has_other_seeds && step.has_code_task()) {
                return false;
            }
            let release = engines[task].and_then(|it| release_of(it, fingerprint, named, releases));
            let Some(release) = release else { return false };
            let ran_otherwise = || releases[release].ran_otherwise(fingerprint, task, step);
            let has_changed = *changes.entry((release, task)).or_insert_with(ran_otherwise);
            unverified.extend(has_changed.then_some(task));
            has_changed
        });

        let (mut marks, mut remarks, mut engine_remarks) = (Vec::new(), grade.remarks, Vec::new());
        for (task, (step, is_right)) in lesson.tasks().zip(grade.marks).enumerate() {
            let Some((record, is_right)) = results.answer_in(step).zip(is_right) else {
                marks.push(None);
                continue;
            };
            if let Some(theirs) = named {
                engine_remarks.extend(engines[task].and_then(|engine| engine.difference(theirs)));
            } else if record.right != is_right {
                // Only a changed verdict betrays the engine of a link that does not name it.
                remarks.push(format!(
                    "in step {}, the student’s page has judged otherwise, perhaps with an older \
                     revision of the engine",
                    step + 1
                ));
            }
            let is_unverified = unverified.contains(&task);
            marks.push(Some(Mark { is_right, record: record.clone(), is_unverified }));
        }
        Graded { marks, remarks, engine_remarks }
    }
}

/// Returns the last release that had the revision of an engine that a link names.
fn release_of(
    engine: Engine,
    fingerprint: &str,
    named: Option<&Revisions>,
    releases: &[Release],
) -> Option<usize> {
    let revision = match named {
        Some(named) => engine.revision_in(named)?,
        // Links of the first edition name no revisions. The first recorded release gave their marks.
        None => {
            editions::find(fingerprint).filter(|kept| kept.edition == 1)?;
            engine.revision_in(&releases.first()?.revisions)?
        }
    };
    releases.iter().rposition(|release| engine.revision_in(&release.revisions) == Some(revision))
}

/// Returns false for a verdict that no page has given, whatever its engine was.
fn could_be_judged_so(step: &Step, record: &Record) -> bool {
    match &step.task {
        Task::Predict(Prediction { answers: Answers::Choices(choices), .. }) => {
            let choice = record.answer.and_then(|answer| choices.get(answer));
            choice.is_some_and(|choice| choice.why_not.is_empty() || !record.right)
        }
        Task::Predict(_) => record.answer.is_some(),
        _ => record.right && record.solution.is_some() && !record.lacks_moves(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::read::read_full;
    use crate::releases::recorded_run;
    use crate::testing::LESSON;

    #[test]
    fn a_claim_counts_only_if_a_released_engine_ran_its_task_otherwise() {
        let lesson = Rc::new(read_full("a", LESSON).expect("a lesson"));
        let revisions = |raft: u32| format!(r#"[["raft",{raft}]]"#);
        let today = interleave_catalog::listing("raft").expect("Raft").revision;
        let (old, same) = (today - 1, recorded_run(&lesson.steps[0]));
        let other = recorded_run(&lesson.steps[1]);

        // The choices 0 and 2 are wrong, and the lesson says so of choice 0.
        for (released, recorded, named, answer, counts) in [
            (old, &*other, Some(old), 2, true),
            (old, "", Some(old), 2, true),
            (old, &same, Some(old), 2, false),
            (old, &*other, Some(old - 1), 2, false),
            (old, &*other, Some(today), 2, false),
            (old, &*other, None, 2, false),
            (today, &*other, Some(today), 2, false),
            (old, &*other, Some(old), 0, false),
            (old, &*other, Some(old), 9, false),
        ] {
            let case = format!("{released} {recorded} {named:?} {answer}");
            let file = format!("{}\n{} {recorded}\n", revisions(released), lesson.fingerprint());
            let releases = [Release::read(&file).expect("a release")];
            let named = named.map(|it| serde_json::from_str(&revisions(it)).expect("revisions"));
            let mut results = Results::new(&lesson);
            (results.records[0].answer, results.records[0].right) = (Some(answer), true);

            let mut version = Version::new(lesson.clone(), None).expect("no code");
            let Graded { marks, remarks, .. } = version.grade(&results, named.as_ref(), &releases);
            let mark = marks[0].as_ref().expect("an answer");
            let says_so = remarks.iter().any(|remark| remark.contains("unverified"));
            assert_eq!([mark.is_right, mark.is_unverified, says_so], [counts; 3], "{case}");
        }
    }
}
