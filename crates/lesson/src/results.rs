//! What a reader has achieved in a lesson. The browser keeps it, and a result link carries it.

use serde::{Deserialize, Serialize};
use xxhash_rust::xxh64::xxh64;

use super::attempt::Attempt;
use super::version::{ChoiceId, TaskId, Version};
use super::{Answers, Lesson, Prediction, Step, Task, id};

/// A reader's results in one version of a lesson.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Results {
    /// The title of the lesson.
    pub title: String,
    /// The fingerprint of the lesson.
    pub fingerprint: String,
    /// The name that the reader has entered.
    pub name: String,
    /// True once the reader has reached the last step.
    pub finished: bool,
    /// A record for each task, in order.
    pub records: Vec<Record>,
    /// The id of an own lesson, if its file gives one.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub id: String,
}

/// What a reader has done in a prediction or an exercise.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Record {
    /// The step, from 0.
    pub step: usize,
    /// Its title.
    pub title: String,
    /// The first answer to a prediction: the index of a choice in the file, or of a server.
    pub answer: Option<usize>,
    /// The first attempt that has solved an exercise.
    pub solution: Option<Attempt>,
    /// That answer, or the moves of that attempt, as the reader saw them.
    pub words: Vec<String>,
    /// The verdict of the reader's page. Grading ignores it.
    pub right: bool,
    /// The number of answers, or of attempts up to the solution.
    pub attempts: usize,
    /// The number of hints that the reader has seen before the solution.
    pub hints: usize,
    /// True if the page has shown the lesson's solution before the reader had one.
    pub shown: bool,
    /// The key of its task, once the results in an own lesson are [identified](Results::identified).
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub task: String,
    /// The same for the choices among which it has answered.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub choices: Vec<ChoiceId>,
}

impl Record {
    /// Returns true if the task has a result, right or wrong.
    pub fn is_answered(&self) -> bool {
        self.answer.is_some() || self.solution.is_some() || self.shown
    }

    /// Returns true if the exercise is solved, but a learning platform had no room for the moves.
    pub fn lacks_moves(&self) -> bool {
        self.solution == Some(Attempt::default())
    }

    /// Adds a later record of the same task. The first answer or solution stays.
    pub(super) fn merge(&mut self, later: &Record) {
        let attempts = self.attempts.max(later.attempts);
        if self.answer.is_none() && self.solution.is_none() {
            let (hints, shown) = (self.hints.max(later.hints), self.shown || later.shown);
            *self = Record { hints, shown, ..later.clone() };
        }
        self.attempts = attempts;
    }

    /// Returns it as the record of a task in another version, unless its answer has no meaning there.
    fn moved_to(&self, step: &Step, task: &TaskId) -> Option<Record> {
        let mut moved = Record { step: task.step, title: step.title.clone(), ..self.clone() };
        match (&step.task, self.answer) {
            (Task::Predict(Prediction { answers: Answers::Choices(all), .. }), Some(answer)) => {
                let place = match self.choices.is_empty() {
                    false => *task.places_of(&self.choices)?.get(answer)?,
                    true => all.iter().position(|choice| self.words.contains(&choice.text))?,
                };
                // The answer is an index among these.
                if !self.choices.is_empty() {
                    moved.choices.clone_from(&task.choices);
                }
                (moved.answer, moved.words) = (Some(place), vec![all[place].text.clone()]);
            }
            // With another seed, the same index is another answer.
            (Task::Predict(it), Some(answer)) if self.task.is_empty() => {
                let blank = it.answers.blank();
                if blank.is_some_and(|it| !self.words.contains(&it.form.words(answer))) {
                    return None;
                }
            }
            (Task::Predict(_), Some(_)) | (Task::Exercise(_), None) => {}
            _ => return None,
        }
        Some(moved)
    }
}

impl Results {
    /// The results of a reader who has not begun.
    pub fn new(lesson: &Lesson) -> Results {
        let records = lesson.tasks().map(|step| Record {
            step,
            title: lesson.steps[step].title.clone(),
            ..Record::default()
        });
        Results {
            title: lesson.title.clone(),
            fingerprint: lesson.fingerprint(),
            records: records.collect(),
            ..Results::default()
        }
    }

    /// Returns true if these are results in this version of a lesson.
    pub fn is_of(&self, lesson: &Lesson) -> bool {
        self.fingerprint == lesson.fingerprint()
            && self.records.iter().map(|record| record.step).eq(lesson.tasks())
    }

    /// Returns them with the keys of their tasks, if they are from a version that an own lesson knows.
    /// Our lessons need no keys, because the program has all their editions.
    pub fn identified(mut self, lesson: &Lesson) -> Results {
        // The preview of an own lesson has no id.
        if !id::is_own(&lesson.id) && !lesson.id.is_empty() {
            return self;
        }
        let present = lesson.version();
        let is_theirs = |version: &&Version| version.fingerprint == self.fingerprint;
        let Some(version) = [&present].into_iter().chain(&lesson.shared).find(is_theirs) else {
            return self;
        };
        for record in &mut self.records {
            if let Some(task) = version.task_in(record.step) {
                record.task.clone_from(&task.key);
                record.choices = record.answer.map(|_| task.choices.clone()).unwrap_or_default();
            }
        }
        if lesson.has_id {
            self.id.clone_from(&lesson.id);
        }
        self
    }

    /// Returns true if they name their tasks by keys.
    pub(super) fn has_keys(&self) -> bool {
        self.records.iter().any(|record| !record.task.is_empty())
    }

    /// Returns true if they are from some version of an own lesson.
    pub fn belongs_to(&self, lesson: &Lesson) -> bool {
        let has_ids = lesson.has_id && !self.id.is_empty();
        // Two versions of a file without an id may have got different ones.
        let is_derived = id::is_derived(&self.id) || id::is_derived(&lesson.id);
        // A lesson that the editor has begun has had its id in all versions.
        if id::is_new(&lesson.id) || has_ids && (self.id == lesson.id || !is_derived) {
            return self.id == lesson.id;
        }
        let present = lesson.version();
        let is_known = |version: &Version| {
            !version.tasks.is_empty() && version.fingerprint == self.fingerprint
        };
        [&present].into_iter().chain(&lesson.shared).any(is_known) || self.has_tasks_of(lesson)
    }

    /// Returns true if they share a task with a lesson. Under another title, one of the two must also
    /// have all tasks of the other, because different lessons may repeat a task.
    fn has_tasks_of(&self, lesson: &Lesson) -> bool {
        let (records, tasks) = (&self.records, lesson.version().tasks);
        let is_in_lesson = |record: &Record| tasks.iter().any(|task| record.task == task.key);
        records.iter().any(is_in_lesson)
            && (self.title == lesson.title
                || records.iter().all(is_in_lesson)
                || tasks.iter().all(|task| records.iter().any(|record| record.task == task.key)))
    }

    /// Returns these results for another version of their lesson: see [`Results::carry`].
    pub fn carried_over(self, lesson: &Lesson) -> Results {
        self.carry(lesson).0
    }

    /// Returns them for another version of their lesson, and the results that have no task there.
    ///
    /// A record follows the key of its task. Without a key, it follows the title of its step, and may
    /// no longer hold: see [`Saved::replay`](crate::saved::Saved::replay).
    pub fn carry(self, lesson: &Lesson) -> (Results, Vec<Record>) {
        if self.is_of(lesson) {
            return (self, Vec::new());
        }
        let Results { name, finished, records: mut left, .. } = self.identified(lesson);
        let mut new = Results { name, finished, ..Results::new(lesson) };
        for (record, task) in new.records.iter_mut().zip(lesson.version().tasks) {
            let is_it = |old: &Record| match old.task.is_empty() {
                true => old.title == record.title,
                false => old.task == task.key,
            };
            // Tasks with the same title take its records in order, so that none counts twice.
            let Some(place) = left.iter().position(is_it) else { continue };
            if let Some(moved) = left[place].moved_to(&lesson.steps[task.step], &task) {
                *record = moved;
                left.remove(place);
            }
        }
        left.retain(Record::is_answered);
        (new, left)
    }

    /// The number of tasks that have a result.
    pub fn answered(&self) -> usize {
        self.records.iter().filter(|record| record.is_answered()).count()
    }

    /// The number of tasks that the reader's page has judged right.
    pub fn score(&self) -> usize {
        self.records.iter().filter(|record| record.right).count()
    }
}

impl Lesson {
    /// The indices of the steps with a prediction or an exercise.
    pub fn tasks(&self) -> impl Iterator<Item = usize> {
        let is_task =
            |step: &usize| matches!(self.steps[*step].task, Task::Predict(_) | Task::Exercise(_));
        (0..self.steps.len()).filter(is_task)
    }

    /// A hash of the tasks: what they ask, and all that decides them. The id, the texts of steps,
    /// hints and explanations are no part of it, so correcting them leaves results valid.
    pub fn fingerprint(&self) -> String {
        let mut parts: Vec<String> = Vec::new();
        for (place, step) in self.tasks().map(|place| (place, &self.steps[place])) {
            parts.push(format!("{place} {} {}", step.at, step.rests_at()));
            parts.extend(step.scenario.trim().lines().map(|line| line.trim().to_string()));
            match &step.task {
                Task::Predict(prediction) => {
                    parts.extend([untagged(&prediction.question), prediction.until.to_string()]);
                    match &prediction.answers {
                        Answers::Server(condition) => parts.push(condition.clone()),
                        Answers::Choices(choices) => parts
                            .extend(choices.iter().map(|it| format!("{} | {}", it.text, it.when))),
                    }
                }
                Task::Exercise(exercise) => {
                    parts.extend([
                        untagged(&exercise.goal),
                        exercise.done_when.clone(),
                        exercise.also.join(" | "),
                        exercise.without.join(" "),
                        exercise.faults_max.map(|most| most.to_string()).unwrap_or_default(),
                    ]);
                    parts.extend(exercise.fails_when.iter().map(|failure| failure.when.clone()));
                    parts.extend(exercise.actions.iter().map(|button| button.action.clone()));
                }
                Task::Read | Task::Explore(_) => {}
            }
        }
        format!("{:016x}", xxh64(parts.join("\n").as_bytes(), 0))
    }
}

/// Removes the tags of HTML, and with them the glossary's definitions, which vary between releases.
pub(super) fn untagged(html: &str) -> String {
    html.split('<').map(|part| part.split_once('>').map_or(part, |(_, text)| text)).collect()
}

/// Returns the words of some HTML as a reader sees them.
pub(super) fn plain(html: &str) -> String {
    let entities = [("&lt;", "<"), ("&gt;", ">"), ("&quot;", "\""), ("&amp;", "&")];
    entities.iter().fold(untagged(html), |text, (entity, sign)| text.replace(entity, sign))
}

#[cfg(test)]
mod tests {
    use super::Results;
    use crate::read::read;
    use crate::testing::LESSON;

    fn fingerprint(id: &str, text: &str) -> String {
        read(id, text).expect("a lesson").fingerprint()
    }

    #[test]
    fn results_follow_their_tasks_into_another_version() {
        let mut results = Results::new(&read("a", LESSON).expect("a lesson"));
        (results.records[0].answer, results.records[0].words) = (Some(1), vec!["One".into()]);
        let answer = |old: &str, new: &str| {
            let lesson = read("a", &LESSON.replace(old, new)).expect("a lesson");
            let carried = results.clone().carried_over(&lesson);
            assert!(carried.is_of(&lesson));
            (carried.records[0].step, carried.records[0].answer)
        };
        assert_eq!(answer("## One leader", "## Before\nNew.\n\n## One leader"), (1, Some(1)));
        let further = "choice: Three | count leader = 3\nchoice: Two";
        assert_eq!(answer("choice: Two", further), (0, Some(2)));
        assert_eq!(answer("choice: One", "choice: A single one"), (0, None));
        assert_eq!(answer("## One leader", "## Before\nNew.\n\n## Another task"), (1, None));
    }

    #[test]
    fn the_fingerprint_changes_with_the_tasks_alone() {
        let original = fingerprint("a", LESSON);
        assert_eq!(fingerprint("b", &LESSON.replace('\n', "\r\n")), original);
        for (old, new, is_same) in [
            ("Three servers.", "3 servers.", true),
            ("hint: Keep it running.", "hint: Think.", true),
            ("How many leaders", "How many *leaders*", true),
            ("How many leaders", "How many followers", false),
            ("seed 1", "seed 2", false),
            ("choice: Two", "choice: Three", false),
            ("run to: 1s", "run to: 0.9s", false),
            ("without: crash", "without: pause", false),
            ("wait 1s", "wait 2s", false),
        ] {
            assert!(LESSON.contains(old), "{old}");
            assert_eq!(fingerprint("a", &LESSON.replace(old, new)) == original, is_same, "{new}");
        }
    }
}
