//! The states of a run's properties, for `run` and `check`.

use serde_json::{Value, json};

use crate::sim::full_verdict::FullVerdict;

/// Every property with its state, and the reason for it.
pub fn as_json(verdicts: &[FullVerdict]) -> Value {
    let one = |verdict: &FullVerdict| {
        let found = verdict.finding.as_ref().map(|finding| finding.because.as_str());
        let doubt = verdict.doubt().map(ToString::to_string);
        json!({
            "property": verdict.property.id,
            "state": verdict.state(),
            "promised": verdict.is_promised,
            "because": found.or(doubt.as_deref()).or(verdict.waiver),
        })
    };
    verdicts.iter().map(one).collect()
}
