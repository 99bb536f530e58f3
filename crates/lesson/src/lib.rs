//! Lessons: short texts beside a live run, which ask for a prediction before they explain.
//!
//! A lesson is a Markdown file of the folder `lessons`. [`read`] makes a [`FullLesson`] of it when the
//! site is built; the page gets that value as JSON, and loads the parser only for [`own`] lessons. What the reader
//! predicts and does is judged by the engine, through the same conditions as `expect` lines of a
//! scenario ([`judge`]). `docs/reference/lesson-format.md` describes the format.

pub mod attempt;
#[doc(hidden)]
pub mod beat;
pub mod challenge;
pub mod code;
pub mod course;
pub mod definitions;
pub mod direction;
#[doc(hidden)]
pub mod editions;
pub mod evidence;
pub mod export;
mod fit;
mod full;
pub mod grade;
pub mod gradebook;
pub mod hand_in;
pub mod id;
pub mod inbox;
pub mod handout;
pub mod judge;
pub mod language;
pub mod library;
mod lines;
pub mod link;
pub mod moment;
pub mod own;
#[doc(hidden)]
pub mod practice;
mod problem;
pub mod progress;
pub mod read;
pub mod results;
pub mod review;
mod revisions;
mod runs;
#[doc(hidden)]
pub mod saved;
mod screens;
pub mod sharing;
pub mod suspend;
mod telling;
#[doc(hidden)]
pub mod testing;
pub mod tracking;
pub mod version;

use serde::{Deserialize, Serialize};

pub use self::full::FullLesson;
use self::version::Version;
use interleave_model::types::Time;

#[doc(hidden)]
pub use self::runs::EVENTS_MAX;

/// A lesson.
#[doc(hidden)]
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Lesson {
    /// Its name in addresses: `who-is-in-charge`.
    pub id: String,
    /// True if its file gives that id, which then stays through corrections.
    #[serde(skip)]
    pub has_id: bool,
    /// The versions that its author has shared, the oldest first.
    #[serde(skip)]
    pub shared: Vec<Version>,
    /// The title.
    pub title: String,
    /// The question that leads to it, as a newcomer would ask it.
    pub question: String,
    /// Its topic, in the words of the field: `Leader election`.
    pub topic: String,
    /// The protocol that it is about.
    pub about: String,
    /// How long it takes, in minutes.
    pub minutes: u32,
    /// One sentence for search engines and link previews.
    pub description: String,
    /// Search keywords.
    pub search: Vec<String>,
    /// The next lesson.
    pub next: Option<Next>,
    /// The steps, in order.
    pub steps: Vec<Step>,
}

/// The lesson that answers the next question.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Next {
    /// Its id.
    pub id: String,
    /// Its question.
    pub question: String,
}

/// A step: a text, what the stage shows beside it, and what the reader does.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Step {
    /// The heading.
    pub title: String,
    /// The text, as HTML.
    pub html: String,
    /// The scenario that runs beside it.
    pub scenario: String,
    /// The time of the run when the step begins.
    pub at: Time,
    /// The time up to which the run then plays; `None` if it stays paused.
    pub play_to: Option<Time>,
    /// What the reader does.
    pub task: Task,
    /// The claims of the text, as conditions that hold where the run waits for the reader.
    #[serde(default)]
    pub facts: Vec<String>,
    /// The line of its heading in the file.
    #[serde(default)]
    pub line: usize,
    /// The line of the file at which its scenario begins.
    #[serde(default)]
    pub scenario_line: usize,
    /// True for a code task of an edition whose tests had no outcome *undecided*.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_lenient: bool,
}

impl Step {
    /// The time at which the run waits for the reader.
    pub fn rests_at(&self) -> Time {
        self.play_to.unwrap_or(self.at)
    }

    /// The time at which the step ends: where its prediction is decided, or else where it rests.
    pub fn ends_at(&self) -> Time {
        match &self.task {
            Task::Predict(prediction) => prediction.until.max(self.rests_at()),
            _ => self.rests_at(),
        }
    }

    /// Returns true for an exercise in which time passes only while a button says `wait`.
    pub fn goes_by_turns(&self) -> bool {
        matches!(&self.task, Task::Exercise(exercise) if !exercise.moves.is_empty())
    }
}

/// What a step asks of the reader.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Task {
    /// Nothing: read, and watch.
    Read,
    /// To predict what will happen.
    Predict(Prediction),
    /// To reach a goal.
    Exercise(Exercise),
    /// To experiment freely.
    Explore(Vec<Suggestion>),
}

/// A question that the run answers.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Prediction {
    /// The question, as HTML.
    pub question: String,
    /// The run continues to this time before the answers are checked.
    pub until: Time,
    /// What the reader chooses from.
    pub answers: Answers,
    /// The explanation of the result, as HTML.
    pub why: String,
    /// The claims of the explanation, as conditions that hold at `until`.
    #[serde(default)]
    pub facts: Vec<String>,
}

/// The answers to choose from.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Answers {
    /// Some sentences. The one whose condition holds is right.
    Choices(Vec<Choice>),
    /// A server on the stage. A server is a correct answer if the condition holds with its name in
    /// place of `it`.
    Server(String),
}

/// A sentence to choose, and the condition that makes it right.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Choice {
    /// The sentence.
    pub text: String,
    /// The condition, as written after `expect at …`.
    pub when: String,
    /// Why the sentence is wrong, as HTML; empty for the right one.
    #[serde(default)]
    pub why_not: String,
}

/// A goal for the reader to reach.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Exercise {
    /// The text, as HTML.
    pub goal: String,
    /// It is done when this condition holds. That of a [`code`] task is its plan.
    pub done_when: String,
    /// The explanation of the result, as HTML.
    pub why: String,
    /// Help, as HTML, from the first hint to the last.
    pub hints: Vec<String>,
    /// Actions offered as buttons, so that the reader need not find them on the stage.
    pub actions: Vec<Suggestion>,
    /// A solution, as action lines of a scenario. Tests run it, and readers can view it. In a
    /// [`code`] task, its only element is the code.
    pub solution: Vec<String>,
    /// Further conditions that must hold together with `done_when`. Those of a
    /// [`challenge`] end with its rules, as the file has them: `machines: 6`.
    #[serde(default)]
    pub also: Vec<String>,
    /// Conditions that end an attempt as a failure.
    #[serde(default)]
    pub fails_when: Vec<Failure>,
    /// The first words of the actions that the reader must not take: `crash`.
    #[serde(default)]
    pub without: Vec<String>,
    /// The maximum number of faults that the reader may inject.
    #[serde(default)]
    pub faults_max: Option<usize>,
    /// The labels of the buttons that solve the exercise, in order. With them the exercise goes by
    /// turns: time passes only while a button says `wait`.
    #[serde(default)]
    pub moves: Vec<String>,
    /// Attempts that look right and fail.
    #[serde(default)]
    pub wrong: Vec<WrongAttempt>,
    /// The claims of the explanation, as conditions that hold when the solution reaches the goal.
    #[serde(default)]
    pub facts: Vec<String>,
}

/// A condition that ends an attempt.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Failure {
    /// What the reader is told, as plain text.
    pub text: String,
    /// The condition.
    pub when: String,
}

/// An attempt that looks right and fails.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct WrongAttempt {
    /// The labels of its buttons, in order.
    pub moves: Vec<String>,
    /// Why it fails, as HTML.
    pub why: String,
}

/// Something to try, as a button.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Suggestion {
    /// The button's label.
    pub text: String,
    /// The action, as in a scenario without its time. `;` separates several, and `wait 50ms` among
    /// them lets time pass.
    pub action: String,
}
