//! The properties: every saga ends as a whole and happens once, and money and books are conserved.

use std::collections::BTreeMap;
use std::rc::Rc;

use super::info::Property;
use super::state::{Id, StepOutcome, Task};
use super::{ORCHESTRATOR, Saga};
use interleave_blocks::accounts::Total;
use interleave_blocks::payments::Payments;
use interleave_model::spec::Account;
use interleave_model::types::NodeId;
use interleave_sim::protocol::Servers;
use interleave_sim::verdict::Verdicts;

/// What the properties remember.
#[derive(Clone, Default, Hash)]
pub struct Monitor {
    /// The sagas that have a step, and no end in the orchestrator's log.
    open: BTreeMap<Id, Rc<Task>>,
    payments: Payments,
}

/// Checks the properties after an event at `node`.
pub fn observe(
    monitor: &mut Monitor,
    servers: &Servers<'_, Saga>,
    node: NodeId,
    verdicts: &mut Verdicts,
) {
    let state = &servers.states[node.index()];
    if let Some(task) = &state.touched.0 {
        let entry = servers.states[ORCHESTRATOR.index()].sagas.get(task.id);
        if let Some(completed) = entry.and_then(|entry| entry.completed) {
            let reached = if completed { Property::Completed } else { Property::Compensated };
            verdicts.report(reached, &[node], || format!("T{}", task.id));
            monitor.open.remove(&task.id);
            judge(&mut monitor.payments, servers, task, Some(completed), verdicts);
        } else {
            monitor.open.insert(task.id, task.clone());
        }
    }

    let whole: i64 = Account::people().map(Account::opening).sum();
    if let Some(sum) = state.audited.filter(|sum| *sum != whole) {
        verdicts.report(Property::SeenInBetween, &[node], || format!("an audit found {sum}"));
    }

    if is_under_way(servers) {
        return;
    }
    for task in std::mem::take(&mut monitor.open).into_values() {
        judge(&mut monitor.payments, servers, &task, None, verdicts);
    }
    if let Some(total) = Total::changed(&balances(servers)) {
        let all: Vec<NodeId> = servers.names.servers().skip(1).collect();
        verdicts.report(Property::MoneyConserved, &all, || total.violation());
    }
}

/// Returns true while a message is still to be answered, so that some saga is under way.
pub fn is_under_way(servers: &Servers<'_, Saga>) -> bool {
    servers.states.iter().any(|state| !state.outbox.is_empty())
}

/// The balances of all servers.
pub fn balances(servers: &Servers<'_, Saga>) -> Vec<(Account, i64)> {
    servers.states.iter().flat_map(|state| &state.balances).copied().collect()
}

/// Checks a saga that has ended. `told` is whether its client was told that it has completed, if the
/// client has an answer.
fn judge(
    payments: &mut Payments,
    servers: &Servers<'_, Saga>,
    task: &Task,
    told: Option<bool>,
    verdicts: &mut Verdicts,
) {
    let outcomes = task.steps.iter().map(|server| servers.states[server.index()].outcome(task.id));
    let done = outcomes.filter(|outcome| *outcome == Some(StepOutcome::Done)).count();
    let all = task.steps.len();
    if done != if told.unwrap_or(done > 0) { all } else { 0 } {
        verdicts.report(Property::AllOrCompensated, &task.steps, || {
            format!("saga T{} has ended with {done} of its {all} steps done", task.id)
        });
    }
    if done == all {
        payments.record(task.call, task.id);
        payments.judge(ORCHESTRATOR, servers.names, verdicts);
    }
}
