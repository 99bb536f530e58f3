//! The reader's progress in a lesson, independent of the page.

use std::rc::Rc;

use yew::Reducible;

use crate::lesson::{Lesson, Step, Task};

/// The state of a lesson that is being read.
#[derive(Clone, Debug, PartialEq)]
pub struct Progress {
    /// The lesson.
    pub lesson: Rc<Lesson>,
    /// The present step, from 0.
    pub step: usize,
    /// The answer to its prediction: the place of a choice, or the number of a server.
    pub answer: Option<usize>,
    /// The right answers, once the run has decided.
    pub right: Option<Vec<usize>>,
    /// True once the exercise is done.
    pub done: bool,
    /// The number of hints that are shown.
    pub hints: usize,
}

/// A change of [`Progress`].
#[derive(Clone, Debug, PartialEq)]
pub enum ProgressAction {
    /// Go to a step.
    Go(usize),
    /// Answer the prediction.
    Answer(usize),
    /// The run has decided which answers are right.
    Decide(Vec<usize>),
    /// The exercise is done.
    Done,
    /// Show the next hint.
    Hint,
}

/// The outcome of a task.
#[derive(Clone, Debug, PartialEq)]
pub struct Outcome {
    /// The id of the lesson.
    pub lesson: String,
    /// The step, from 1.
    pub step: usize,
    /// What the task was: `prediction` or `exercise`.
    pub task: &'static str,
    /// True if the prediction was right or the exercise is done.
    pub right: bool,
}

impl Progress {
    /// A lesson at the beginning of a step.
    pub fn new(lesson: Rc<Lesson>, step: usize) -> Progress {
        let step = step.min(lesson.steps.len() - 1);
        Progress { lesson, step, answer: None, right: None, done: false, hints: 0 }
    }

    /// The present step.
    pub fn current(&self) -> &Step {
        &self.lesson.steps[self.step]
    }

    /// True if the reader has done what the step asks for, or it asks for nothing.
    pub fn complete(&self) -> bool {
        match self.current().task {
            Task::Predict(_) => self.right.is_some(),
            Task::Exercise(_) => self.done,
            Task::Read | Task::Explore(_) => true,
        }
    }

    /// True if the answer was right, false if it was wrong; `None` while nothing is decided.
    pub fn verdict(&self) -> Option<bool> {
        Some(self.right.as_ref()?.contains(&self.answer?))
    }

    /// The outcome of the current task, if it is decided.
    pub fn outcome(&self) -> Option<Outcome> {
        let (task, right) = match self.current().task {
            Task::Predict(_) => ("prediction", self.verdict()?),
            Task::Exercise(_) if self.done => ("exercise", true),
            _ => return None,
        };
        Some(Outcome { lesson: self.lesson.id.clone(), step: self.step + 1, task, right })
    }

    /// True at the last step.
    pub fn last(&self) -> bool {
        self.step + 1 == self.lesson.steps.len()
    }
}

impl Reducible for Progress {
    type Action = ProgressAction;

    fn reduce(self: Rc<Self>, action: ProgressAction) -> Rc<Self> {
        let mut next = (*self).clone();
        match action {
            ProgressAction::Go(step) => next = Progress::new(next.lesson, step),
            ProgressAction::Answer(answer) if next.right.is_none() => next.answer = Some(answer),
            ProgressAction::Answer(_) => return self,
            ProgressAction::Decide(right) => next.right = Some(right),
            ProgressAction::Done => next.done = true,
            ProgressAction::Hint => next.hints += 1,
        }
        next.into()
    }
}
