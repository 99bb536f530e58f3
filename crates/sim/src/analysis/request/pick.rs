//! The ways to name a request without knowing its number.

use crate::contract::session::Session;
use crate::machine::meter::Metric;
use interleave_model::types::{NodeId, Span};
use interleave_model::view::Value;

/// The field of the users' node with the number of the latest stale read.
const LAST_STALE: &str = "last_stale";

/// A choice among the requests of a run so far.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Pick {
    /// The request of that number, from 1.
    Number(u64),
    /// The answered request whose latency is that percentile. 100 is the slowest.
    Percentile(u8),
    /// The last one that was refused or timed out.
    Failed,
    /// The last one that read a stale value.
    Stale,
    /// The last one that arrived.
    Latest,
}

impl Pick {
    /// The slowest request that was answered.
    pub const SLOWEST: Pick = Pick::Percentile(100);
    /// The request with the median latency.
    pub const TYPICAL: Pick = Pick::Percentile(50);

    /// Returns the number of the request at the present position of a run. The error says why there is none.
    pub fn number(self, run: &dyn Session) -> Result<u64, String> {
        let meter = run.truth().and_then(|truth| truth.meter());
        let (found, what) = match self {
            Pick::Number(number) => return Ok(number),
            Pick::Percentile(percent) => (meter.and_then(|it| it.example(percent)), "was answered"),
            Pick::Failed => (meter.and_then(|it| it.last_failed()), "has failed"),
            Pick::Stale => (last_stale(run), "has read a stale value"),
            Pick::Latest => (meter.and_then(|it| it.total(Metric::Arrived)), "has arrived"),
        };
        let missing = || format!("no request {what} up to {}", Span(run.now()));
        found.filter(|number| *number > 0).ok_or_else(missing)
    }
}

fn last_stale(run: &dyn Session) -> Option<u64> {
    let fields = run.node(NodeId(0)).view.fields;
    match fields.into_iter().find(|field| field.name == LAST_STALE)?.value {
        Value::Int(number) => number.try_into().ok(),
        _ => None,
    }
}
