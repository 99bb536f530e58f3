//! Judges a run of the user's code. Its properties cover the recovery and each answer, and only transactions
//! need a search at the end. A single event can take as long as thousands of others.

use super::judge::{Violation, ViolationKind, first_violation};
use interleave_check::Limits;
use interleave_check::turns::end_turn;
use interleave_scenario::Scenario;
use interleave_sim::HistoryChecker;
use interleave_sim::session::{Outcome, Session, Watch};

/// The effort after which a run yields: a few milliseconds.
pub(super) const TURN: u64 = 4_000;
/// The most lines of an explanation that a violation repeats.
const LINES_MAX: usize = 12;

/// A run at its end, or soon after its first violation.
#[doc(hidden)]
pub struct Played {
    pub session: Box<dyn Session>,
    pub violation: Option<Violation>,
    has_given_up: bool,
}

/// What a search through all transactions of a run has found.
#[doc(hidden)]
pub enum Searched {
    /// Also if the run has no transactions.
    Nothing,
    Violation(Violation),
    GaveUp,
}

impl Played {
    /// Judges a run that is over.
    pub(super) async fn ended(session: Box<dyn Session>) -> Played {
        let violation = first_violation(&*session);
        let mut played = Played { session, violation, has_given_up: false };
        if played.violation.is_none() {
            match search_transactions(&*played.session).await {
                Searched::Nothing => {}
                Searched::Violation(violation) => played.violation = Some(violation),
                Searched::GaveUp => played.has_given_up = true,
            }
        }
        played
    }

    pub fn effort(&self) -> u64 {
        self.session.truth().map_or(0, |truth| truth.effort())
    }

    /// Returns true if a checker has given up.
    pub fn is_undecided(&self) -> bool {
        self.has_given_up || self.session.full_verdicts().iter().any(|verdict| !verdict.is_promised)
    }
}

pub(crate) async fn play_code(scenario: &Scenario) -> Result<Played, String> {
    let session = scenario.start_alone(Watch::PROPERTIES)?;
    let mut played = Played { session, violation: None, has_given_up: false };
    let mut goes_on = true;
    while goes_on && played.violation.is_none() {
        let end = played.effort() + TURN;
        while goes_on && played.effort() < end {
            goes_on = played.session.run_to(scenario.until, 1) == 1;
        }
        played.violation = first_violation(&*played.session);
        end_turn().await;
    }
    Ok(Played::ended(played.session).await)
}

/// Judges all transactions of a run together, with the limits of an `expect history` line.
#[doc(hidden)]
pub async fn search_transactions(session: &dyn Session) -> Searched {
    let promise = session.promise();
    if !promise.info().transactions {
        return Searched::Nothing;
    }
    let mut judgement =
        session.judge_with(HistoryChecker::link(), promise, Limits::default()).await;
    match judgement.kept {
        Some(false) => {}
        None if !judgement.needs_calls => return Searched::GaveUp,
        _ => return Searched::Nothing,
    }
    // The proof may rest on any answer, so the run cannot end before the last one.
    let ends = session.calls().into_iter().filter_map(|call| match call.outcome {
        Outcome::Done { at, .. } | Outcome::Refused { at, .. } => Some(at),
        Outcome::Open | Outcome::Unknown { .. } => None,
    });
    judgement.explanation.truncate(LINES_MAX);
    Searched::Violation(Violation {
        kind: ViolationKind::History(promise),
        at: ends.max().unwrap_or_default(),
        because: judgement.because().trim_end_matches('.').to_string(),
    })
}
