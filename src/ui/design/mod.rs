//! The editor of designs: a bar that adds parts, handles on the stage that connect them, and a form
//! for each.
//!
//! It has no state but unfinished input. Each control makes an [`Edit`] of the scenario's text, which
//! the parser checks and one command runs. A refusal stays with the control that has caused it.
//!
//! [`Edit`]: crate::player::design::Edit

mod editor;

mod button;
mod field;
mod settings;

mod calls;
mod users;
mod part;
mod comparison;
mod overview;

pub mod bar;
pub mod form;
pub mod handles;
pub mod rate;
pub mod start;
