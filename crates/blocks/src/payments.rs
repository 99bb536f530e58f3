//! The property `paid_once` of all protocols with a bank: what a user asked for once is paid once.

use std::collections::BTreeMap;

use super::numbered::Numbered;
use interleave_model::types::{NodeId, NodeNames};
use interleave_sim::info::PropertyInfo;
use interleave_sim::protocol::{Cx, Protocol, Request};
use interleave_sim::verdict::Verdicts;

/// The property. It belongs in [`Protocol::NEEDS_KEYS`].
pub const PAID_ONCE: PropertyInfo = PropertyInfo::always(
    "paid_once",
    "Paid once",
    "A request is paid once, however often it is sent.",
    "Helland 2012",
);

/// What a user asked for, whatever serial numbers its attempts have. Only properties and pictures
/// may look at it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct CallId {
    client: NodeId,
    index: u64,
}

impl CallId {
    /// The call behind the request that is being handled.
    pub fn of<O, P: Protocol>(request: &Request<O>, cx: &Cx<'_, P>) -> CallId {
        let index = cx.call().unwrap_or(request.number.saturating_sub(1));
        CallId { client: request.client, index }
    }
}

/// The transaction that has paid for each call.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Payments {
    by_client: BTreeMap<NodeId, Numbered<u64>>,
    /// The first call that two transactions have paid for.
    twice: Option<CallId>,
}

impl Payments {
    /// Records that a transaction has paid for a call. The same transaction may be recorded again.
    pub fn record(&mut self, call: CallId, transaction: u64) {
        let calls = self.by_client.entry(call.client).or_default();
        if calls.insert(call.index, transaction).is_some_and(|other| other != transaction) {
            self.twice.get_or_insert(call);
        }
    }

    /// Reports a call that was paid twice, as a violation at `node`.
    pub fn judge(&self, node: NodeId, names: NodeNames, verdicts: &mut Verdicts) {
        if let Some(CallId { client, index }) = self.twice {
            verdicts.found(PAID_ONCE.id, &[node], || {
                format!("request {} of {} was paid twice", index + 1, names.name(client))
            });
        }
    }
}
