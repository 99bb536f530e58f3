//! Exercises from textbooks: the form behind *Set up*, and its edits of a scenario's text.
//!
//! An exercise is an ordinary scenario with the line `exercise`, or with `ask` lines. Its text is its
//! only state, so links, undo and embeds need nothing further. The engines refuse impossible states and
//! answer the questions. This crate knows the words of each subject, so that the page need not.
//!
//! An engine lists its questions in `Protocol::QUESTIONS`. The page, `interleave run` and `expect`
//! lines all get the answers from `fact::answer`.

pub mod schedule;
mod sought;
mod subject;
mod text;

pub mod diagram;
pub mod ring;
pub mod sql;

mod edit;
mod field;
mod form;

pub mod answers;
pub mod moves;
pub mod practice;
mod paper;

pub use edit::Edit;
pub use field::{Field, Key};
pub use form::{Form, Table, begin};
pub use paper::Paper;
pub use subject::{KINDS, kind_of, starter};
