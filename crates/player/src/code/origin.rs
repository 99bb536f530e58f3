//! The scenario in which a failure was found. A failure has fewer nodes, so code that survives in its
//! cluster may still fail in the original one.

use serde::{Deserialize, Serialize};

use interleave_scenario::parse_full;
use interleave_sim::session::Setup;

/// The texts of two single runs.
#[derive(Serialize, Deserialize)]
pub struct Origin {
    /// The scenario that was tried.
    pub tried: String,
    /// Its failure.
    pub failure: String,
    /// The id of the lesson in which that happened, or nothing. `None` if that is not known.
    pub lesson: Option<String>,
}

impl Origin {
    /// Returns true if a run is that failure, perhaps with other code and further actions. Other
    /// settings make it a scenario of its own.
    pub fn has_led_to(&self, run: &Setup) -> bool {
        parse_full(&self.failure).is_ok_and(|failure| {
            let Setup { params, seed, network, script, .. } = &failure.setup;
            (params, *seed, *network) == (&run.params, run.seed, run.network)
                && script.iter().all(|line| run.script.iter().any(|it| it.action == line.action))
        })
    }
}
