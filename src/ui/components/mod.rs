//! Components that several features use.

pub mod button;
pub mod canvas;
pub mod choice;
pub mod code;
pub mod explained;
pub mod files;
pub mod find_button;
pub mod icons;
pub mod lanes;
pub(crate) mod loading;
pub mod menu;
pub mod modal;
mod modules;
pub mod public_address;
pub mod select;
pub mod source_line;
pub mod switch;
pub mod unsent;
pub mod warnings;
pub mod status;
pub mod verbs;
