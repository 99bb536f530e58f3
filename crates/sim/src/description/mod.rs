//! Plain data that describe a protocol and the inputs of a run.

pub mod action;
pub mod command;
pub(super) mod curve;
pub mod full_verdict;
pub mod demand;
pub mod doubt;
pub(super) mod exceptions;
pub(super) mod given_states;
pub(super) mod idle_action;
pub mod info;
pub mod keys;
mod labels;
pub mod load;
pub(super) mod need;
pub(super) mod outlook;
pub(super) mod question;
pub mod region;
pub mod roles;
pub(super) mod setup;
#[doc(hidden)]
pub mod statement;
pub(super) mod texts;
pub mod verdict;
