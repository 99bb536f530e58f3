//! The laboratory without a browser: a run, its playback, and the state of the page around it.
//!
//! [`lab::Lab`] holds all of it, and changes only by a [`command::Command`] or by the passing of
//! time. What a command needs from the browser, it returns as an [`effect::Effect`]. The other
//! modules are the plain values that it is made of, in reading order.
//!
//! - Seeking, checking and searching are done in slices, so that they yield to the browser and can
//!   be stopped.
//! - Undo keeps whole runs, which share their branches. So redo repeats no work, and undo deletes
//!   no branch. An old run shrinks to its texts, but is never deleted.
//! - After an action of the user, the author's captions may be false. New ones are then generated
//!   from the engine's notes.
//! - The caption of a paused run depends only on the run and the moment, so a link shows the same
//!   one.
//! - In a lesson, playback stays within the `Passage` of the step or of its current beat.

pub mod limits;
pub mod frame;
pub mod site_address;
pub mod query;

pub mod describe;
pub mod teller;

pub mod rules;
pub mod scene;

pub mod form;
pub mod unsent;
pub mod panes;
pub mod passage;
pub mod played;
pub mod script;
pub mod stage;
pub mod fitting;

pub mod seek;
pub mod module;
pub mod source;

pub mod run;

pub mod analysis;
pub mod spacetime;
pub mod tuning;
pub mod design;
pub mod code;

pub mod regions;

pub mod command;
pub mod effect;

pub mod by_hand;
pub mod choices;
pub mod shell;
pub mod verbs;
pub mod typing;

pub mod menu;

pub mod lab;

pub mod storage;
