//! What the page around the editor asks of it.

use std::cell::RefCell;
use std::rc::Rc;

use yew::Callback;

use crate::lesson::FullLesson;
use crate::lesson::code::CodeTask;
use crate::player::storage::Place;

/// What the reader may do with the code.
#[derive(Clone, PartialEq)]
pub enum Mode {
    /// Only read it.
    Read,
    /// Edit the code of whichever run is on the stage. In a lesson, this has its id.
    Free(String),
    /// Solve a task.
    Task(Rc<Assignment>),
}

impl Mode {
    /// The id of the lesson to which the code belongs, or nothing.
    pub fn lesson(&self) -> &str {
        match self {
            Mode::Read => "",
            Mode::Free(lesson) => lesson,
            Mode::Task(task) => &task.lesson.id,
        }
    }
}

/// A task of a lesson.
#[derive(PartialEq)]
pub struct Assignment {
    /// Its lesson.
    pub lesson: Rc<FullLesson>,
    /// The index of its step.
    pub step: usize,
    /// The place of its draft.
    pub place: Place,
    /// The starting code, the cluster, and what the code must survive.
    pub task: CodeTask,
    /// The reader's latest solution. A learning platform brings it to any browser.
    pub solved: RefCell<Option<String>>,
    /// The reader's solution of the task that this one continues.
    pub carried: Option<String>,
    /// Called with the code that was tried, and with the reason if it has not survived.
    pub onresult: Callback<(Rc<str>, Option<String>)>,
}

impl Assignment {
    /// The code with which the editor opens, unless there is a draft.
    pub fn first_code(&self) -> Rc<str> {
        let solved = self.solved.borrow();
        solved.as_ref().or(self.carried.as_ref()).unwrap_or(&self.task.start).as_str().into()
    }
}
