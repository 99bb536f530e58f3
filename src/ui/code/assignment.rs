//! What the page around the editor asks of it.

use std::rc::Rc;

use yew::Callback;

use crate::gauntlet::Plan;

/// What the reader may do with the code.
#[derive(Clone, PartialEq)]
pub enum Mode {
    /// Only read it. Nothing gives away how the run ends.
    Read,
    /// Edit the code of whichever run is on the stage.
    Free,
    /// Solve a task.
    Task(Rc<Assignment>),
}

/// A task of a lesson.
#[derive(PartialEq)]
pub struct Assignment {
    /// Tells its draft from those of all other tasks.
    pub key: String,
    /// Its title.
    pub title: String,
    /// The text of its scenario, with the starting code.
    pub scenario: String,
    /// What the code must survive.
    pub plan: Plan,
    /// Called with the code that was tried, and with the reason if it has not survived.
    pub onresult: Callback<(Rc<str>, Result<(), String>)>,
}
