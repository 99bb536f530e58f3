//! The page's state: plain values in reading order, and the store, the one place that changes them.

pub mod query;

pub mod describe;
pub mod scene;

pub mod form;
pub mod panes;
pub mod script;
pub mod stage;

pub mod seek;
pub mod source;

pub mod player;

pub mod analysis;
pub mod spacetime;

pub mod command;

pub mod choices;
pub mod shell;

pub mod store;
