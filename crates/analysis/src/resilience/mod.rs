//! Answers two questions about a scenario with goals: which rate breaks it, and which single fault does.
//!
//! A [`Study`] rewrites the text for each run that a question needs, so the parser checks that run, and
//! the user can open it. Runs happen in turns and report their `Progress`: the caller decides where,
//! and may drop them. `docs/concepts/capacity.md` explains the method to users.

mod aftermath;
mod backlog;
mod bound;
mod breaking_point;
mod cause;
mod confirm;
mod estimate;
mod evidence;
mod expects;
mod faults;
mod goal;
mod hidden;
mod limit;
mod period;
mod record;
mod search;
mod single_faults;
mod study;
mod sustained;
mod timing;
mod trial;
mod words;

pub use breaking_point::BreakingPoint;
pub use faults::Fault;
pub use goal::{Standing, Tally};
pub use limit::{Limit, Range, Tried};
pub use single_faults::{Baseline, Outcome, Verdict};
pub use study::{Question, Request, Study};
pub use trial::Progress;
pub use words::show_rate;
#[cfg(target_arch = "wasm32")]
pub use {
    goal::Goal,
    hidden::{not_guaranteed, unwritten_goals},
    study::blueprint,
    words::spaced,
};
