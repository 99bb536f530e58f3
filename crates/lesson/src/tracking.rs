//! What a learning platform shows a lecturer of an attempt: score, completion and interactions.
//!
//! The values have the formats of SCORM 1.2. `export/scorm.js` hands them to the platform.

use serde::Serialize;

use super::results::{Record, Results};
use super::suspend::State;
use super::{Answers, Prediction, Step, Task};

/// The length of an id or a response, in the units of UTF-16.
#[doc(hidden)]
pub const TEXT_MAX: usize = 255;

/// The result of a task, as an entry of `cmi.interactions`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Interaction {
    /// The numbers of the lesson and the step, and the step's title: `L2_S3_One_leader`.
    pub id: String,
    /// `choice`, `fill-in` or `performance`.
    pub kind: &'static str,
    /// The letter of a choice in the file's order, a server's name, or the moves.
    pub response: String,
    /// The right responses to a prediction.
    pub patterns: Vec<String>,
    /// True if the task counts as right.
    pub right: bool,
}

impl State {
    /// The percentage of all tasks that are right: 100 only if all are. `None` before the first
    /// answer.
    pub fn score(&self) -> Option<usize> {
        let sum = |count: fn(&Results) -> usize| -> usize {
            self.lessons.iter().map(|it| count(&it.results)).sum()
        };
        let (right, tasks) = (sum(Results::score), sum(|results| results.records.len()));
        let most = if right == tasks { 100 } else { 99 };
        (sum(Results::answered) > 0).then(|| ((100 * right + tasks / 2) / tasks).min(most))
    }

    /// Returns true if every task has a result, and every lesson without tasks is read to its end.
    pub fn is_complete(&self) -> bool {
        self.lessons.iter().map(|it| &it.results).all(|results| match results.records.len() {
            0 => results.finished,
            tasks => results.answered() == tasks,
        })
    }

    /// Takes new results in the lesson at a place, and returns the tasks that have got a result.
    /// The first result of a task stays, whatever comes later. Only its code may be improved.
    pub fn update(&mut self, place: usize, results: &Results) -> Vec<Interaction> {
        let state = &mut self.lessons[place];
        state.results.finished |= results.finished;
        let mut interactions = Vec::new();
        for (kept, new) in state.results.records.iter_mut().zip(&results.records) {
            if kept.is_answered() {
                kept.attempts = kept.attempts.max(new.attempts);
                if kept.right && new.right && state.lesson.steps[kept.step].has_code_task() {
                    (kept.solution, kept.words) = (new.solution.clone(), new.words.clone());
                }
                continue;
            }
            kept.clone_from(new);
            if new.is_answered() {
                interactions.push(Interaction::new(place, &state.lesson.steps[new.step], new));
            }
        }
        interactions
    }
}

impl Interaction {
    fn new(lesson: usize, step: &Step, record: &Record) -> Interaction {
        let words = step.title.split(|letter: char| !letter.is_ascii_alphanumeric());
        let title: String = words.filter(|it| !it.is_empty()).flat_map(|it| ["_", it]).collect();
        let id = shortened(&format!("L{}_S{}{title}", lesson + 1, record.step + 1));
        let (words, right) = (shortened(&record.words.join(", ")), record.right);
        let (Task::Predict(prediction), Some(answer)) = (&step.task, record.answer) else {
            let patterns = Vec::new();
            return Interaction { id, kind: "performance", response: words, patterns, right };
        };

        let options = prediction.options(step).unwrap_or_default().into_iter().enumerate();
        let correct = options.filter(|(_, (_, is_right))| *is_right);
        let (kind, response, patterns) = match letter(prediction, answer) {
            Some(response) => {
                ("choice", response, correct.filter_map(|it| letter(prediction, it.0)).collect())
            }
            None => ("fill-in", words, correct.map(|(_, (text, _))| shortened(&text)).collect()),
        };
        Interaction { id, kind, response, patterns, right }
    }
}

/// SCORM 1.2 names a choice by one character. `None` for a server, or if the letters run out.
fn letter(prediction: &Prediction, answer: usize) -> Option<String> {
    let Answers::Choices(choices) = &prediction.answers else { return None };
    let letters = "abcdefghijklmnopqrstuvwxyz".get(..choices.len())?;
    letters.chars().nth(answer).map(String::from)
}

/// Returns one line of at most [`TEXT_MAX`] units.
fn shortened(text: &str) -> String {
    let mut length = 0;
    let letters = text.chars().map(|it| if it.is_whitespace() { ' ' } else { it });
    let fits = |letter: &char| {
        length += letter.len_utf16();
        length <= TEXT_MAX
    };
    letters.take_while(fits).collect()
}
