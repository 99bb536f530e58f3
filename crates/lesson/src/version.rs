//! What identifies a task through corrections of its lesson.
//!
//! A task is known by a hash of what decides it: its scenario, its conditions and the moves that it
//! allows. Its wording, its title and its place are no part of that. Results and files store these
//! hashes, so the way they are computed must never change.

use std::fmt;
use std::str::FromStr;

use serde::{Deserialize, Serialize};
use xxhash_rust::xxh64::xxh64;

use super::{Answers, Choice, Lesson, Step, Task};
use interleave_scenario::LANES;
use interleave_scenario::lex::lex;

/// The first words of a scenario's lines that change only what is shown or claimed.
const DISPLAY: [&str; 7] = ["title", "say", "poster", "stage", "show", "hide", "expect"];

/// The tasks of one version of a lesson. As a text, it is the value of a `shared` line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Version {
    /// Its [`Lesson::fingerprint`].
    pub fingerprint: String,
    /// Its tasks, in order.
    pub tasks: Vec<TaskId>,
}

/// A task in one version.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TaskId {
    /// Its step, from 0.
    pub step: usize,
    /// The hash of what decides it. No other task of the version has the same.
    pub key: String,
    /// Its choices, in the order of the file.
    pub choices: Vec<ChoiceId>,
}

/// A choice of a prediction: a hash of its condition in the upper half, and of its label in the lower.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChoiceId(u32);

impl Lesson {
    /// Identifies its tasks.
    pub fn version(&self) -> Version {
        let mut tasks: Vec<TaskId> = Vec::new();
        for place in self.tasks() {
            let step = &self.steps[place];
            let mut hash = xxh64(substance(step).as_bytes(), 0);
            // Tasks that differ only in their wording are told apart by their order.
            while tasks.iter().any(|task| task.key == key(hash)) {
                hash = hash.wrapping_add(1);
            }
            let choices = choices(step).iter().map(ChoiceId::of).collect();
            tasks.push(TaskId { step: place, key: key(hash), choices });
        }
        Version { fingerprint: self.fingerprint(), tasks }
    }

    /// Returns the steps whose tasks must be answered again by a student who had another version.
    pub fn changed_since(&self, earlier: &Version) -> Vec<usize> {
        let is_kept = |task: &TaskId| {
            let old = earlier.task(&task.key);
            old.is_some_and(|old| task.places_of(&old.choices).is_some())
        };
        self.version().tasks.iter().filter(|task| !is_kept(task)).map(|task| task.step).collect()
    }
}

impl Version {
    /// Returns the task with a key.
    pub fn task(&self, key: &str) -> Option<&TaskId> {
        self.tasks.iter().find(|task| task.key == key)
    }

    /// Returns the task in a step.
    pub fn task_in(&self, step: usize) -> Option<&TaskId> {
        self.tasks.iter().find(|task| task.step == step)
    }
}

impl TaskId {
    /// Returns the index that each choice of an earlier version has now. `None` if the right answer may
    /// have changed: a label has got another condition, or reworded choices have changed their order.
    pub fn places_of(&self, earlier: &[ChoiceId]) -> Option<Vec<usize>> {
        let mut reworded = self.choices.iter().enumerate().filter(|(_, it)| !earlier.contains(it));
        let place = |old: &ChoiceId| {
            self.choices.iter().position(|it| it == old).or_else(|| {
                let (place, new) = reworded.next()?;
                let is_reassigned = earlier.iter().any(|it| it.label() == new.label());
                (new.condition() == old.condition() && !is_reassigned).then_some(place)
            })
        };
        earlier.iter().map(place).collect()
    }
}

impl ChoiceId {
    fn of(choice: &Choice) -> ChoiceId {
        let half = |text: &str| u32::from(xxh64(text.as_bytes(), 0) as u16);
        ChoiceId(half(&bare(&choice.when)) << 16 | half(&choice.text))
    }

    fn condition(self) -> u32 {
        self.0 >> 16
    }

    fn label(self) -> u32 {
        self.0 & 0xffff
    }
}

/// The fingerprint, and a word `STEP:KEY:CHOICE:CHOICE…` for each task.
impl fmt::Display for Version {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(&self.fingerprint)?;
        for task in &self.tasks {
            write!(out, " {}:{}", task.step, task.key)?;
            task.choices.iter().try_for_each(|choice| write!(out, ":{:08x}", choice.0))?;
        }
        Ok(())
    }
}

impl FromStr for Version {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Version, Self::Err> {
        let hash = |word: &str, length: usize| {
            (word.len() == length && u64::from_str_radix(word, 16).is_ok())
                .then(|| word.to_string())
        };
        let task = |word: &str| {
            let mut parts = word.split(':');
            let (step, key) = (parts.next()?.parse().ok()?, hash(parts.next()?, KEY_LENGTH)?);
            let choices = parts.map(|it| u32::from_str_radix(it, 16).ok().map(ChoiceId));
            Some(TaskId { step, key, choices: choices.collect::<Option<_>>()? })
        };
        let mut words = text.split_whitespace();
        let fingerprint = words.next().and_then(|word| hash(word, 16));
        let version = fingerprint.zip(words.map(task).collect());
        version.map(|(fingerprint, tasks)| Version { fingerprint, tasks }).ok_or(
            "the editor writes `shared` lines, and this one is damaged; restore or remove it",
        )
    }
}

/// The number of hexadecimal digits in the key of a task.
const KEY_LENGTH: usize = 10;

fn key(hash: u64) -> String {
    format!("{:0KEY_LENGTH$x}", hash % (1 << (4 * KEY_LENGTH)))
}

fn choices(step: &Step) -> &[Choice] {
    match &step.task {
        Task::Predict(it) if let Answers::Choices(choices) = &it.answers => choices,
        _ => &[],
    }
}

/// All that decides the task of a step, as one text.
fn substance(step: &Step) -> String {
    let decides = |line: &&str| {
        let lexed = lex(line);
        let mut words = lexed.tokens.iter().map(|token| &*token.text);
        let first = words.find(|word| !LANES.contains(word));
        // The student's code replaces the starting code.
        let is_replaced = lexed.code().is_some() && step.has_code_task();
        first.is_some_and(|word| !DISPLAY.contains(&word)) && !is_replaced
    };
    let mut parts = Vec::from_iter(step.scenario.lines().filter(decides).map(bare));
    match &step.task {
        Task::Predict(prediction) => {
            parts.push(format!("predict {}", step.ends_at()));
            parts.push(match &prediction.answers {
                Answers::Choices(choices) => unordered(choices.iter().map(|it| &it.when)),
                Answers::Server(condition) => bare(condition),
            });
        }
        Task::Exercise(exercise) => {
            let moment = match () {
                () if exercise.is_code_task() => 0,
                () if exercise.is_challenge() => step.rests_at(),
                () => step.at,
            };
            parts.extend([
                format!("exercise {moment} {}", exercise.faults_max.map_or(-1, |it| it as i64)),
                unordered(exercise.also.iter().chain([&exercise.done_when])),
                unordered(exercise.fails_when.iter().map(|failure| &failure.when)),
                unordered(&exercise.without),
                unordered(exercise.actions.iter().map(|button| &button.action)),
            ]);
        }
        Task::Read | Task::Explore(_) => {}
    }
    parts.join("\n")
}

fn unordered<'a>(lines: impl IntoIterator<Item = &'a String>) -> String {
    let mut lines = Vec::from_iter(lines.into_iter().map(|line| bare(line)));
    lines.sort();
    lines.join(" | ")
}

/// A line without its comment, and with one space between its words.
fn bare(line: &str) -> String {
    Vec::from_iter(uncommented(line).split_whitespace()).join(" ")
}

/// A line in the language of scenarios, up to its comment.
pub(crate) fn uncommented(line: &str) -> &str {
    let line = line.trim_end();
    lex(line).comment.and_then(|comment| line.strip_suffix(comment)).unwrap_or(line).trim_end()
}
