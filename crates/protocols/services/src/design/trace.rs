//! The words in the trace of a request.

use super::messages::{Ask, Failure, Receipt};
use interleave_design::{Access, Kind};
use interleave_model::view::Tone;
use interleave_sim::request::{Visit, Waypoint};

pub fn plain(visit: Visit, text: impl Into<String>) -> Waypoint {
    Waypoint::Remark(visit, Tone::Neutral, text.into())
}

pub fn warning(visit: Visit, text: impl Into<String>) -> Waypoint {
    Waypoint::Remark(visit, Tone::Trying, text.into())
}

pub fn bad(visit: Visit, text: impl Into<String>) -> Waypoint {
    Waypoint::Remark(visit, Tone::Violated, text.into())
}

/// What an attempt asks of a part: `read`, `write, retry 2`.
pub fn purpose(ask: Ask, callee: Kind, retries: u8) -> String {
    let verb = match (ask.access, ask.beside) {
        (Access::Read, 1..) => return "look up".to_string(),
        (Access::Write, 1..) => return "remove the key".to_string(),
        _ if callee == Kind::Queue => "send",
        (Access::Read, 0) => "read",
        (Access::Write, 0) => "write",
    };
    if retries == 0 { verb.to_string() } else { format!("{verb}, retry {retries}") }
}

/// A version is the number of the request that has written it.
pub fn version(number: u64) -> String {
    if number == 0 { "the first version".to_string() } else { format!("version {number}") }
}

/// A hit, with the oldest version that its value was made from.
pub fn hit(visit: Visit, value: &[Receipt]) -> Waypoint {
    let versions = value.iter().filter_map(|receipt| match receipt {
        Receipt::Read { version, .. } => Some(*version),
        _ => None,
    });
    plain(visit, versions.min().map_or("hit".to_string(), |it| format!("hit: {}", version(it))))
}

/// Why a job fails. One that `has_called` passes on the failure of a call.
pub fn failure(visit: Visit, why: Failure, has_called: bool) -> Waypoint {
    let text = match (why, visit) {
        (Failure::Timeout, Visit::User) => "the user gives up".to_string(),
        (_, Visit::User) => format!("gets an error: {}", why.words()),
        _ if has_called => format!("passes on an error: {}", why.words()),
        (Failure::Bug, _) => "fails by chance".to_string(),
        _ => format!("refused: {}", why.words()),
    };
    bad(visit, text)
}
