//! The SQL consoles, without a browser or a server.

mod support;

mod answers;
mod reading;
mod recordings;
mod scenarios;
mod pictures;
mod command;
