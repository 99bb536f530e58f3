//! The properties, and which of them a design promises.

use std::rc::Rc;

use super::super::users::check_open;
use super::info::Property;
use super::machine::Own;
use super::node::{Node, authority, ledgers, lost_from};
use super::plan::Plan;
use super::stale::StaleRead;
use interleave_blocks::phrases::counted;
use interleave_design::{Access, Details, Kind, Reads, Uses};
use interleave_model::types::{NodeId, NodeNames, Span};
use interleave_sim::truth::Truth;
use interleave_sim::verdict::Verdicts;

/// What the properties have already looked at.
#[derive(Clone, Debug, Default, Hash)]
pub struct Monitor {
    writes: u64,
    pub has_answer: bool,
}

/// Why a design does not guarantee a property, if it does not: in any run, or in one without failover.
pub fn not_guaranteed(
    property: Property,
    plan: &Plan,
    may_fail_over: bool,
) -> Option<&'static str> {
    let (parts, requests) = (&plan.blueprint.parts, plan.blueprint.requests.len());
    let mut parts = parts.iter().enumerate();
    match property {
        Property::ReadYourWrites => parts.find_map(|(index, part)| match part.details {
            Details::Cache(_) => Some("a cache can hold an old value"),
            Details::Queue(_) => {
                let writes =
                    |access| (0..requests).any(|it| plan.surely_written(index, it, access) != 0);
                (writes(Access::Read) || writes(Access::Write)).then_some("writes wait in a queue")
            }
            Details::Database(rules)
                if part.copies > 1 && !rules.is_sync && rules.reads != Reads::Primary =>
            {
                Some("replicas lag behind their primary")
            }
            Details::Database(rules) if may_fail_over && rules.failover.is_some() => {
                Some("a node that failover has left behind can serve old values")
            }
            Details::Database(_)
                if plan.uses.read & plan.uses.loosely_written & 1 << index != 0 =>
            {
                Some("a request can succeed before its write has reached every database that is read")
            }
            _ => None,
        }),
        Property::AcknowledgedKept => parts.find_map(|(_, part)| match part.details {
            Details::Database(rules)
                if may_fail_over && rules.failover.is_some() && !rules.is_sync =>
            {
                Some("failover can promote a replica that lags")
            }
            _ => None,
        }),
        Property::NothingExpired => {
            let has_ttl = parts
                .any(|(_, it)| matches!(it.details, Details::Cache(rules) if rules.ttl.is_some()));
            (!has_ttl).then_some("no cache has a time to live")
        }
        Property::MessagesKept => {
            (!parts.any(|(_, it)| it.kind == Kind::Queue)).then_some("there is no queue")
        }
        Property::NoRequestVanishes | Property::Answered => None,
    }
}

/// Why no run of a design puts a property to the test, if none does.
pub fn not_tested(property: Property, plan: &Plan) -> Option<&'static str> {
    let Uses { read, written, .. } = plan.uses;
    let has_queue = plan.blueprint.parts.iter().any(|it| it.kind == Kind::Queue);
    match property {
        Property::ReadYourWrites if read & written == 0 => {
            Some("no database is both read and written")
        }
        Property::AcknowledgedKept if written == 0 && !has_queue => {
            Some("no request writes to a database")
        }
        _ => None,
    }
}

/// Checks what an event at a node can have changed.
pub fn check(
    plan: &Plan,
    monitor: &mut Monitor,
    (states, truth): (&[Rc<Node>], Truth<'_>),
    (node, names): (NodeId, NodeNames),
    verdicts: &mut Verdicts,
) {
    let Some(machine) = states[node.index()].machine() else { return };
    let name = || names.name(node);
    let of_users = states[node.index()].users().and_then(|users| users.last_stale);
    if let Some(read) = of_users.or(machine.caller.last_stale) {
        verdicts.report(Property::ReadYourWrites, &[node], || describe(read, plan));
    }
    if matches!(machine.own, Own::Users(_) | Own::Queue(_)) {
        let writes = ledgers(plan, states).map(|ledger| ledger.count).sum();
        if std::mem::replace(&mut monitor.writes, writes) != writes {
            (0..plan.shards.len()).for_each(|it| check_shard(plan, it, states, names, verdicts));
        }
    }
    match (&machine.own, plan.part(machine.part.into()).details) {
        (Own::Users(_), _) => check_open(machine.jobs.len(), truth, verdicts),
        (Own::Database(_), _) => {
            plan.shard_of(node).inspect(|shard| check_shard(plan, *shard, states, names, verdicts));
        }
        (Own::Cache(cache), Details::Cache(rules)) => {
            if let Some(ttl) = rules.ttl.filter(|ttl| cache.oldest_hit > *ttl) {
                verdicts.report(Property::NothingExpired, &[node], || {
                    let (age, ttl) = (Span(cache.oldest_hit), Span(ttl));
                    format!(
                        "{} served a value that was {age} old, with a time to live of {ttl}",
                        name()
                    )
                });
            }
        }
        (Own::Queue(queue), _) => {
            if queue.lost > 0 {
                verdicts.allow_breach(Property::MessagesKept, "a queue has lost its disk");
                verdicts.report(Property::AcknowledgedKept, &[node], || {
                    format!("{} has lost {}", name(), counted(queue.lost, "message"))
                });
            }
            let known = queue.held() + queue.handled + queue.dead_letters + queue.lost;
            if known < queue.accepted {
                verdicts.report(Property::MessagesKept, &[node], || {
                    format!("{} has dropped a message that no consumer has handled", name())
                });
            }
        }
        _ => {}
    }
}

fn describe(StaleRead { number, key, part, missed, .. }: StaleRead, plan: &Plan) -> String {
    let read = format!("request {number} read key {key} of {}", plan.part(part.into()).name);
    if missed == number {
        return format!("{read} without the write that it had just made");
    }
    format!("{read} without its user's write of request {missed}")
}

fn check_shard(
    plan: &Plan,
    shard: usize,
    states: &[Rc<Node>],
    names: NodeNames,
    verdicts: &mut Verdicts,
) {
    if let Some((node, database)) = authority(plan, shard, states)
        && lost_from(plan, states, &database.store, shard).next().is_some()
    {
        verdicts.report(Property::AcknowledgedKept, &[node], || {
            let lost = lost_from(plan, states, &database.store, shard).count() as u64;
            let lost = counted(lost, "acknowledged write");
            format!("{} goes on without {lost}", names.name(node))
        });
    }
}
