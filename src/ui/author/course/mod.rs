//! The panes that the editor has only for a course.

mod add;
mod form;
mod handout;
mod row;

pub use self::form::{Form, Removed};
pub use self::handout::Handout;
