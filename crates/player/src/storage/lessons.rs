//! A reader's step, results and other work in each lesson. A lesson without an id is a preview, and
//! has none.

use std::collections::BTreeSet;
use std::rc::Rc;

use xxhash_rust::xxh64::xxh64;

use super::{Document, File, Keeper, Kind, Place};
use interleave_lesson::progress::Progress;
use interleave_lesson::results::Results;
use interleave_lesson::saved::Saved;
use interleave_lesson::{FullLesson, Lesson, hand_in, id};
use interleave_scenario::parse::protocols_in;

/// With the id of a lesson, the key of the reader's step, or of [`DONE`]. The pages of the site read it.
const STEP: &str = "interleave.lesson.";
const DONE: &str = "done";
/// The same for its [`Saved`] results.
const RESULTS: &str = "interleave.results.";

/// The results in versions of a lesson that have other ids, each with that id.
type Relatives = Vec<(String, Results)>;

impl Keeper {
    /// The step at which the reader has left a lesson. `None` if it is done or not begun.
    pub fn step(&self, lesson: &Lesson) -> Option<usize> {
        let mut steps = self.ids(lesson).into_iter().filter_map(|id| self.read(&key(STEP, &id)));
        steps.next()?.parse().ok()
    }

    /// Saves the present step. A lesson whose tasks are done stays done.
    pub fn save_step(&mut self, progress: &Progress) {
        let (id, has_tasks) = (&progress.lesson().id, !progress.results().records.is_empty());
        let was_done = has_tasks && self.read(&key(STEP, id)).as_deref() == Some(DONE);
        if !id.is_empty() && !was_done {
            let step = if progress.is_done() { DONE.into() } else { progress.place().to_string() };
            self.put(&key(STEP, id), step);
        }
    }

    /// The reader's results in all versions of a lesson.
    pub fn saved(&self, lesson: &Lesson) -> Saved {
        with_relatives(self.read(&key(RESULTS, &lesson.id)), &self.relatives(lesson), lesson)
    }

    /// Saves what the reader has done between two states of their results. Returns the results with
    /// those of other tabs.
    pub fn save_results(
        &mut self,
        lesson: &Rc<FullLesson>,
        before: &Results,
        after: &Results,
    ) -> Results {
        if lesson.id.is_empty() {
            return after.clone();
        }
        let (before, after) = (before.clone(), after.clone());
        self.change_saved(lesson, move |saved, lesson| saved.update(lesson, &before, &after));

        let results = self.saved(lesson).results(lesson);
        if results.answered() > 0 {
            let link = || hand_in::of_lesson(lesson, &results).unwrap_or_default() + "\n";
            self.note_work(&key(RESULTS, &lesson.id), || File::new(&lesson.title, "txt", link()));
        }
        results
    }

    /// Saves the results after their replay, unless another tab has changed them since it began.
    pub fn save_replayed(&mut self, lesson: &Rc<FullLesson>, before: Saved, after: Saved) {
        self.change_saved(lesson, move |saved, _| {
            if *saved == before {
                saved.clone_from(&after);
            }
        });
    }

    /// The step and the results that the first SCORM packages kept in the browser for a student.
    pub fn former_attempt(&self, lesson: &Lesson, learner: &str) -> Option<(usize, Results)> {
        let owner = format!("{}.{learner}", lesson.id);
        let step = self.read(&key(STEP, &owner)).and_then(|step| step.parse().ok());
        let saved = Saved::from_json(&self.read(&key(RESULTS, &owner))?)?;
        Some((step.unwrap_or(0), saved.results(lesson)))
    }

    /// Removes those, once the platform has them.
    pub fn remove_former_attempt(&mut self, lesson: &Lesson, learner: &str) {
        self.remove_progress(&format!("{}.{learner}", lesson.id));
    }

    /// The documents for a step of a lesson, the latest first. They follow the key of the step's task,
    /// or else its title.
    pub fn documents_at(&self, kind: &Kind, lesson: &Lesson, step: usize) -> Vec<Document> {
        let (ids, place) = (self.ids(lesson), Place::in_lesson(lesson, step));
        let mut all = self.documents(kind);
        all.retain(|it| ids.contains(&it.lesson) && matches!(it.place, Place::Task(_)));
        // Code is worth keeping when its task changes, but moves belong to one scenario.
        match *kind == Kind::Attempt || all.iter().any(|it| it.place == place) {
            true => all.retain(|it| it.place == place),
            false => all.retain(|it| it.title == lesson.steps[step].title),
        }
        all
    }

    /// Returns true if the reader has opened a lesson, or another version of it.
    pub fn is_begun(&self, lesson: &Lesson) -> bool {
        let has = |id: &String| [STEP, RESULTS].iter().any(|it| self.read(&key(it, id)).is_some());
        self.ids(lesson).iter().any(has)
    }

    /// The titles under which the reader has results in other versions of a lesson.
    pub fn other_titles(&self, lesson: &Lesson) -> Vec<String> {
        let read = |id: &String| Saved::from_json(&self.read(&key(RESULTS, id))?);
        let saved = Vec::from_iter(self.ids(lesson).iter().filter_map(read));
        let titles = saved.iter().flat_map(Saved::versions).map(|results| results.title.clone());
        Vec::from_iter(BTreeSet::from_iter(titles.filter(|title| *title != lesson.title)))
    }

    /// Deletes all that the reader has done in any version of a lesson.
    pub fn delete_work(&mut self, lesson: &Lesson) {
        if lesson.id.is_empty() {
            return;
        }
        let ids = self.ids(lesson);
        let engines = lesson.steps.iter().flat_map(|step| protocols_in(&step.scenario));
        let workloads = Vec::from_iter(engines.filter(|it| it.runs_code).map(|it| it.id));
        // The earlier versions of a task's code once had its title, and no lesson.
        let is_unplaced = |it: &Document| {
            matches!(&it.kind, Kind::Code(workload) if workloads.contains(&&**workload))
                && it.place == Place::None
                && lesson.steps.iter().any(|step| step.has_code_task() && step.title == it.title)
        };
        for document in self.all_documents() {
            if ids.contains(&document.lesson) || is_unplaced(&document) {
                self.delete(&document);
            }
        }
        for workload in &workloads {
            if self.origin(workload).is_some_and(|it| it.lesson.is_none_or(|id| ids.contains(&id)))
            {
                self.remove(&self.origin_key(workload));
            }
        }
        ids.iter().for_each(|id| self.remove_progress(id));
        self.flush();
    }

    fn remove_progress(&mut self, owner: &str) {
        self.remove(&key(STEP, owner));
        self.remove(&key(RESULTS, owner));
    }

    fn change_saved(
        &mut self,
        lesson: &Rc<FullLesson>,
        change: impl Fn(&mut Saved, &Lesson) + 'static,
    ) {
        let (key, lesson) = (key(RESULTS, &lesson.id), lesson.clone());
        let relatives = self.relatives(&lesson);
        let change = move |json| {
            let mut saved = with_relatives(json, &relatives, &lesson);
            change(&mut saved, &lesson);
            Some(saved.to_json())
        };
        self.change(&key, Box::new(change));
    }

    /// The id of a lesson, and then those of its other versions.
    fn ids(&self, lesson: &Lesson) -> Vec<String> {
        let others = self.relatives(lesson).into_iter().map(|(id, _)| id);
        [lesson.id.clone()].into_iter().chain(others).collect()
    }

    /// An own lesson whose file gives no id has another one after each correction.
    fn relatives(&self, lesson: &Lesson) -> Relatives {
        let keys = if id::is_own(&lesson.id) { self.keys() } else { Vec::new() };
        let relative = |key: &String| {
            let id = key.strip_prefix(RESULTS).filter(|id| id::is_own(id) && *id != lesson.id)?;
            let results = Saved::from_json(&self.read(key)?)?.latest().clone();
            results.belongs_to(lesson).then(|| (id.to_string(), results))
        };
        keys.iter().filter_map(relative).collect()
    }
}

impl Place {
    /// The place of a step. One without a task is known by its scenario and its time.
    pub fn in_lesson(lesson: &Lesson, step: usize) -> Place {
        let task = lesson.version().task_in(step).map(|task| task.key.clone());
        let step = &lesson.steps[step];
        Place::Task(
            task.unwrap_or_else(|| format!("{:x}", xxh64(step.scenario.as_bytes(), step.at))),
        )
    }
}

fn with_relatives(json: Option<String>, relatives: &Relatives, lesson: &Lesson) -> Saved {
    let mut saved = json.and_then(|json| Saved::from_json(&json)).unwrap_or_default();
    relatives.iter().for_each(|(id, results)| saved.adopt(id, results, lesson));
    saved
}

fn key(kind: &str, owner: &str) -> String {
    format!("{kind}{owner}")
}
