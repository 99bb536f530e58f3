//! Grades results against the version of a lesson that their student saw.

use std::rc::Rc;

use super::Mark;
use crate::grade::Replays;
use crate::results::Results;
use crate::revisions::{Engine, Revisions};
use crate::{FullLesson, Step};

/// One version of a lesson.
pub struct Version {
    pub lesson: Rc<FullLesson>,
    pub fingerprint: String,
    pub replays: Replays,
    /// The engine of each task, once the lesson is graded.
    engines: Option<Vec<Option<Engine>>>,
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
    pub fn grade(&mut self, results: &Results, named: Option<&Revisions>) -> Graded {
        let Version { lesson, replays, engines, .. } = self;
        let engines = engines.get_or_insert_with(|| {
            lesson.tasks().map(|step| Engine::of(&lesson.steps[step])).collect()
        });
        let grade = replays.grade(lesson, results);

        let (mut marks, mut engine_remarks) = (Vec::new(), Vec::new());
        for ((step, is_right), engine) in lesson.tasks().zip(grade.marks).zip(engines) {
            let answer = results.answer_in(step).zip(is_right);
            if let (Some(_), Some(engine), Some(theirs)) = (answer, engine, named) {
                engine_remarks.extend(engine.difference(theirs));
            }
            marks.push(answer.map(|(record, is_right)| Mark { is_right, record: record.clone() }));
        }
        Graded { marks, remarks: grade.remarks, engine_remarks }
    }
}
