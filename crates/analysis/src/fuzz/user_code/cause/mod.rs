//! Finds the moment at which a failure has its cause, and says it in one sentence.
//!
//! A wrong answer comes long after what went wrong. If it lacks an update, the run is played once more
//! to follow that update from node to node. This needs no knowledge of the protocol, only the trace.
//!
//! | failure | cause |
//! |---|---|
//! | a broken invariant, or an error in the code | that event |
//! | an answer lacks an update | the event that stopped the update from spreading |
//! | any other | the most significant effect of a fault |
//!
//! An update stops at a lost or late message, at the crash of a node that had it, or at an older
//! message that arrives after it. A test that was not shrunk has many irrelevant faults, so there a
//! failure of the third kind opens at the wrong answer.

mod chain;
mod faults;
mod stop;
mod update;
mod way;

use super::mishaps::{Mishap, Mishaps};
use interleave_model::types::{MILLISECOND, SECOND, Time};
use interleave_sim::session::Session;
use interleave_sim::trace::Event;
use update::Missing;
use way::Ways;

/// The properties that are violated by the very event that goes wrong.
const THEIR_OWN_CAUSE: [&str; 2] = ["code_runs", "invariants"];

/// Why a run has failed.
#[doc(hidden)]
#[derive(Clone, Default)]
pub struct Explanation {
    /// Where the failure opens. `None` if that is at the violation itself.
    pub cause: Option<Mishap>,
    /// True if the cause is on the way of a lost update. Otherwise it is only the most telling
    /// mishap, which is a fair guess in a shrunk run, where each fault is needed.
    pub is_traced: bool,
    /// What else the faults have done, in the order of time.
    pub others: Vec<Mishap>,
}

/// Watches the repetition of a run that has failed, from its first event to the violation.
#[doc(hidden)]
pub struct Inquiry {
    is_own_cause: bool,
    mishaps: Mishaps,
    ways: Option<Ways>,
}

impl Inquiry {
    /// Takes the run at its first violation, or later.
    pub fn new(failed: &dyn Session) -> Inquiry {
        let broken = failed.verdicts().into_iter().filter(|verdict| verdict.broken());
        let findings = broken.filter_map(|verdict| Some((verdict.property.id, verdict.finding?)));
        let (property, finding) = findings.min_by_key(|(_, finding)| finding.step).unzip();
        let is_own_cause = property.is_some_and(|id| THEIR_OWN_CAUSE.contains(&id));
        let missing = finding.filter(|_| !is_own_cause).and_then(|it| Missing::of(failed, &it));
        Inquiry { is_own_cause, mishaps: Mishaps::default(), ways: missing.map(Ways::new) }
    }

    /// Takes the event that the repetition has just executed.
    pub fn note(&mut self, run: &mut dyn Session, event: &Event) {
        self.mishaps.note(run, event);
        if let Some(ways) = &mut self.ways {
            ways.note(run, event);
        }
    }

    /// Takes the repetition at the violation.
    pub fn explanation(&self, run: &dyn Session) -> Explanation {
        let traced = self.ways.as_ref().and_then(|ways| stop::find(ways, run));
        let is_traced = traced.is_some();
        let cause = traced.or_else(|| self.mishaps.best(run).filter(|_| !self.is_own_cause));
        let mut others = self.mishaps.told(run);
        others.retain(|other| cause.as_ref().is_none_or(|cause| cause.kind != other.kind));
        Explanation { cause, is_traced, others }
    }
}

/// When an event has happened.
#[derive(Clone, Copy)]
struct Moment {
    step: u64,
    at: Time,
}

impl Moment {
    fn of(event: &Event) -> Moment {
        Moment { step: event.step, at: event.at }
    }
}

/// `1.25 s`, to the millisecond.
fn seconds(time: Time) -> String {
    let exact = format!("{}.{:03}", time / SECOND, time % SECOND / MILLISECOND);
    format!("{} s", exact.trim_end_matches('0').trim_end_matches('.'))
}
