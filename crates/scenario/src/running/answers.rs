//! The last check of the user's code: a search through all transactions of a run.
//!
//! The property `right_answers` infers the order of writes after each answer. An anomaly among writes
//! whose order no answer shows needs a search, which is too slow to repeat.

use interleave_check::Limits;
use interleave_sim::HistoryChecker;
use interleave_sim::doubt::Doubt;
use interleave_sim::session::{Outcome, Session};
use interleave_sim::verdict::Finding;

/// The most lines of an explanation that a finding repeats.
const LINES_MAX: usize = 12;

/// Searches for an order of the transactions that the promise of a run allows. Returns why there is
/// none, or `None` if there is one or the run has no transactions. The error says that it gave up.
pub async fn search_transactions(
    run: &dyn Session,
    limits: Limits,
) -> Result<Option<Finding>, Doubt> {
    let promise = run.promise();
    if !promise.info().transactions {
        return Ok(None);
    }
    let mut judgement = run.judge_with(HistoryChecker::link(), promise, limits).await;
    match judgement.kept {
        Some(false) => {}
        None if !judgement.needs_calls => {
            return Err(Doubt::Lasting("the transactions have too many possible orders to try"));
        }
        _ => return Ok(None),
    }
    // The proof may rest on any answer, so the run cannot end before the last one.
    let ends = run.calls().into_iter().filter_map(|call| match call.outcome {
        Outcome::Done { at, .. } | Outcome::Refused { at, .. } => Some(at),
        Outcome::Open | Outcome::Unknown { .. } => None,
    });
    judgement.explanation.truncate(LINES_MAX);
    Ok(Some(Finding {
        step: run.step_count(),
        at: ends.max().unwrap_or_default(),
        nodes: Vec::new(),
        because: judgement.because().trim_end_matches('.').to_string(),
    }))
}
