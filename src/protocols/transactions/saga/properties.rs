//! The properties: every saga ends as a whole, and money and books are conserved.

use super::Saga;
use super::state::{MEMORY, StepOutcome, Task};
use crate::service::Account;
use crate::sim::protocol::Servers;
use crate::sim::verdict::Verdicts;
use crate::view::NodeId;

/// Checks the properties after an event at `node`.
pub fn observe(servers: &Servers<'_, Saga>, node: NodeId, verdicts: &mut Verdicts) {
    let state = &servers.states[node.index()];
    for saga in &state.sagas {
        match saga.completed {
            Some(true) => verdicts.found("completed", &[node], || format!("T{}", saga.task.id)),
            Some(false) => verdicts.found("compensated", &[node], || format!("T{}", saga.task.id)),
            None => {}
        }
    }
    let whole: i64 = Account::people().map(Account::opening).sum();
    if let Some(sum) = state.audited.filter(|sum| *sum != whole) {
        verdicts.found("seen_in_between", &[node], || format!("an audit found {sum}"));
    }
    // While a message is still to be answered, some saga is under way.
    if servers.states.iter().any(|state| !state.outbox.is_empty()) {
        return;
    }
    let steps = || servers.states.iter().flat_map(|state| &state.steps);
    let done = |task: &Task| {
        let done =
            steps().filter(|step| step.outcome == StepOutcome::Done && step.task.id == task.id);
        done.count()
    };
    // A server that has forgotten a step says nothing about its saga.
    let forgotten = |task: &Task| {
        let mut states = task.steps.iter().map(|server| &servers.states[server.index()]);
        states.any(|state| state.steps.len() == MEMORY && state.steps[0].task.id >= task.id)
    };
    let half = steps().map(|step| &step.task).find(|task| {
        let done = done(task);
        done != 0 && done != task.steps.len() && !forgotten(task)
    });
    if let Some(task) = half {
        verdicts.found("all_or_compensated", &task.steps, || {
            format!("T{} has ended after {} of {} steps", task.id, done(task), task.steps.len())
        });
    }
    let balances = servers.states.iter().flat_map(|state| &state.balances);
    let balances: Vec<(Account, i64)> = balances.copied().collect();
    if let Some(wrong) = Account::check(&balances) {
        let all: Vec<NodeId> = servers.names.servers().skip(1).collect();
        verdicts.found("money_conserved", &all, || wrong);
    }
}
