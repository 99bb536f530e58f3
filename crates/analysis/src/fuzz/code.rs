//! Judges a run of the user's code. Its properties cover the history and the recovery, and a single
//! event can take as long as thousands of others.

use super::judge::{Violation, first_violation};
use interleave_check::turns::end_turn;
use interleave_scenario::Scenario;
use interleave_sim::session::{Session, Watch};

/// The effort after which a run yields: a few milliseconds.
const TURN: u64 = 4_000;

/// A run at its end, or soon after its first violation.
#[doc(hidden)]
pub struct Played {
    pub session: Box<dyn Session>,
    pub violation: Option<Violation>,
}

impl Played {
    pub fn effort(&self) -> u64 {
        self.session.truth().map_or(0, |truth| truth.effort())
    }

    /// Returns true if a checker has given up.
    pub fn is_undecided(&self) -> bool {
        self.session.full_verdicts().iter().any(|verdict| !verdict.is_promised)
    }
}

pub(crate) async fn play_code(scenario: &Scenario) -> Result<Played, String> {
    let mut played = Played { session: scenario.start_alone(Watch::PROPERTIES)?, violation: None };
    let mut goes_on = true;
    while goes_on && played.violation.is_none() {
        let end = played.effort() + TURN;
        while goes_on && played.effort() < end {
            goes_on = played.session.run_to(scenario.until, 1) == 1;
        }
        played.violation = first_violation(&*played.session);
        end_turn().await;
    }
    Ok(played)
}
