//! Client histories as Jepsen, Elle, elle-cli and Porcupine write them.
//!
//! `docs/reference/history-formats.md` describes the formats. In reading order: the syntax; the
//! values; the formats of files; events, combined into calls; calls as transactions, as operations
//! or as those of other workloads; the check.

mod syntax;

mod values;

mod columns;
mod formats;
#[cfg(not(target_arch = "wasm32"))]
#[doc(hidden)]
pub mod packed;
mod porcupine;

mod events;

pub mod recording;

mod operations;
mod register;
mod service;
mod transactions;
mod workloads;

pub mod judge;
mod keys;

#[doc(hidden)]
pub mod edn;

use super::expression::Source;

#[doc(hidden)]
pub use syntax::VALUES_MAX;

/// Returns true if a text is a client history: it contains an event of a client.
pub fn is_history(text: &str) -> bool {
    // A scenario may use the word in a caption, and a log in a name such as `Server::invoke`.
    let is_scenario = text.lines().any(|line| line.starts_with("interleave "));
    // Elle also takes histories that consist of answers.
    let calls = [" :invoke", "\t:invoke", "\"invoke\"", "\"ClientId\""];
    let answers = [":type :ok", "\t:ok\t:", "\"type\":\"ok\"", "\"type\": \"ok\""];
    let has = |marks: &[&str]| marks.iter().any(|mark| text.contains(mark));
    !is_scenario && (has(&calls) || has(&answers) && Source::new(text).expression.is_none())
}
