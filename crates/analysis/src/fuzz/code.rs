//! Judges a run of the user's code. Its properties cover the recovery and each answer, and only transactions
//! need a search at the end. A single event can take as long as thousands of others.

use super::judge::{Violation, ViolationKind, first_violation};
use interleave_check::Limits;
use interleave_check::turns::end_turn;
use interleave_scenario::Scenario;
use interleave_scenario::run::search_transactions;
use interleave_sim::doubt::Doubts;
use interleave_sim::session::{Session, Watch};

/// The effort after which a run yields: a few milliseconds.
pub(super) const TURN: u64 = 4_000;

/// A run at its end, or soon after its first violation.
#[doc(hidden)]
pub struct Played {
    pub session: Box<dyn Session>,
    pub violation: Option<Violation>,
    /// The doubts about all its properties.
    pub doubts: Doubts,
}

impl Played {
    /// Judges a run that is over.
    pub(super) async fn ended(session: Box<dyn Session>) -> Played {
        let (violation, doubts) = judge_code(&*session).await;
        Played { session, violation, doubts }
    }

    pub fn effort(&self) -> u64 {
        effort(&*self.session)
    }
}

/// Returns the first violation of a run that is over, and the doubts about all its properties.
pub async fn judge_code(session: &dyn Session) -> (Option<Violation>, Doubts) {
    let (mut violation, mut doubts) = (first_violation(session), Doubts::default());
    session.full_verdicts().iter().for_each(|verdict| doubts.merge(&verdict.doubts));
    if violation.is_none() {
        let kind = ViolationKind::History(session.promise());
        match search_transactions(session, Limits::default()).await {
            Ok(found) => {
                violation = found.map(|it| Violation { kind, at: it.at, because: it.because })
            }
            Err(doubt) => doubts.raise(doubt),
        }
    }
    (violation, doubts)
}

pub(crate) async fn play_code(scenario: &Scenario) -> Result<Played, String> {
    let mut session = scenario.start_alone(Watch::PROPERTIES)?;
    let mut goes_on = true;
    while goes_on && first_violation(&*session).is_none() {
        let end = effort(&*session) + TURN;
        while goes_on && effort(&*session) < end {
            goes_on = session.run_to(scenario.until, 1) == 1;
        }
        end_turn().await;
    }
    Ok(Played::ended(session).await)
}

fn effort(session: &dyn Session) -> u64 {
    session.truth().map_or(0, |truth| truth.effort())
}
