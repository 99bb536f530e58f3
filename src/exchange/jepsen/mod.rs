//! Client histories as Jepsen, Elle, elle-cli and Porcupine write them.
//!
//! `docs/client-histories.md` describes the formats. In reading order: values; events, combined
//! into calls; calls as transactions or as operations of a service; the check.

pub mod edn;
pub mod judge;
pub mod recording;
mod service;

/// Returns true if a text is a client history: it contains an event of a call.
pub fn is_history(text: &str) -> bool {
    // A scenario may use the word in a caption, and a log in a name such as `Server::invoke`.
    let is_scenario = text.lines().any(|line| line.starts_with("interleave "));
    !is_scenario && [" :invoke", "\t:invoke", "\"invoke\""].iter().any(|word| text.contains(word))
}
