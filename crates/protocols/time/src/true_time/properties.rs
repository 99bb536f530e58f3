//! The properties: intervals contain the true time, and timestamps follow the real order.

use std::collections::BTreeMap;
use std::rc::Rc;

use super::info::Property;
use super::state::{Milestone, State};
use super::{TrueTime, key_of};
use crate::physical::{Reading, told_apart};
use interleave_model::spec::{KeyValue, KeyValueOp, Service};
use interleave_model::types::{NodeId, Span};
use interleave_sim::protocol::Servers;
use interleave_sim::truth::Truth;
use interleave_sim::verdict::Verdicts;

/// What the properties remember of the transactions so far.
#[derive(Clone, Default, Hash)]
pub struct History {
    /// The commit with the largest timestamp, and its shard.
    latest: Option<(KeyValueOp, Reading, NodeId)>,
    /// The largest timestamp as of which each key has been read.
    read_at: BTreeMap<Rc<str>, Reading>,
}

impl History {
    pub(super) fn observe(&mut self, state: &State, verdicts: &mut Verdicts) {
        for milestone in state.milestones.iter() {
            match milestone {
                Milestone::Stamped(op, timestamp) => {
                    self.check_stamp(op, *timestamp, state.me, verdicts)
                }
                Milestone::Served(key, timestamp) => {
                    let read_at = self.read_at.entry(key.clone()).or_insert(*timestamp);
                    *read_at = (*read_at).max(*timestamp);
                }
                Milestone::Committed(op, timestamp) => {
                    self.check_commit(op, *timestamp, state.me, verdicts);
                    verdicts.report(Property::Committed, &[state.me], || op.short());
                    if self.latest.as_ref().is_none_or(|(_, latest, _)| timestamp > latest) {
                        self.latest = Some((op.clone(), *timestamp, state.me));
                    }
                }
            }
        }
    }

    fn check_commit(
        &self,
        op: &KeyValueOp,
        timestamp: Reading,
        shard: NodeId,
        verdicts: &mut Verdicts,
    ) {
        if let Some(read_at) = self.read_at.get(key_of(op)).filter(|it| **it >= timestamp) {
            verdicts.report(Property::PastIsFinal, &[shard], || {
                let (op, [timestamp, read_at]) =
                    (KeyValue::print_op(op), told_apart([timestamp, *read_at]));
                format!("“{op}” commits at {timestamp}, but a read as of {read_at} has missed it")
            });
        }
    }

    fn check_stamp(
        &self,
        op: &KeyValueOp,
        timestamp: Reading,
        shard: NodeId,
        verdicts: &mut Verdicts,
    ) {
        let Some((earlier, latest, other)) = &self.latest else { return };
        // A read at the timestamp of a write sees that write.
        let is_read = matches!(op, KeyValueOp::Get(_));
        if timestamp < *latest || timestamp == *latest && !is_read {
            let mut shards = vec![shard, *other];
            shards.dedup();
            verdicts.report(Property::ExternalConsistency, &shards, || {
                let (op, earlier) = (KeyValue::print_op(op), KeyValue::print_op(earlier));
                let [timestamp, latest] = told_apart([timestamp, *latest]);
                format!("“{op}” gets the timestamp {timestamp} after “{earlier}” has committed with {latest}")
            });
        }
    }
}

/// Checks every shard, because an interval moves without an event at its shard.
pub(super) fn check_intervals(
    protocol: &TrueTime,
    servers: &Servers<'_, TrueTime>,
    truth: Truth<'_>,
    verdicts: &mut Verdicts,
) {
    let time = truth.now() as Reading;
    for state in servers.states {
        let interval = protocol.now(state, truth.clock(state.me));
        if let Some(interval) = interval.filter(|interval| !interval.contains(time)) {
            verdicts.report(Property::TrueTimeInside, &[state.me], || {
                let miss = Span((interval.earliest - time).max(time - interval.latest) as u64);
                format!(
                    "the interval of {} misses the true time by {miss}",
                    servers.names.name(state.me)
                )
            });
        }
    }
}
