//! The panels: the steps of each saga, and the accounts.

use super::properties::is_under_way;
use super::state::{State, StepOutcome, Task};
use super::{ORCHESTRATOR, Saga};
use crate::bank_words::owner;
use interleave_blocks::accounts::{Total, is_person, is_shown};
use interleave_model::sort::SortShort;
use interleave_model::spec::{Account, Bank, Service};
use interleave_model::view::{Field, Head, MatrixRow, NodeView, Panel, Pointer, Spot, Tone, Value};
use interleave_sim::protocol::Servers;

/// How many sagas the picture shows.
const SAGAS_MAX: usize = 5;

/// A server.
pub fn node(state: &State, choreographed: bool) -> NodeView {
    let field = |name, paper, value, durable| Field { name, paper, value, durable };
    let int = |number: usize| Value::Int(number as i64);
    let running = state.running as usize;
    let (role, letter, tone) = match state.me {
        ORCHESTRATOR if choreographed => ("gateway", 'G', Tone::Leading),
        ORCHESTRATOR => ("orchestrator", 'O', Tone::Leading),
        _ => ("service", 'S', Tone::Following),
    };
    let headline = match state.me {
        ORCHESTRATOR if running == 0 => "idle".to_string(),
        ORCHESTRATOR => format!("{running} running"),
        _ => {
            let own = state.balances.iter().filter(|(own, sum)| is_shown(*own, *sum, false));
            let own: Vec<String> = own.map(|(own, sum)| format!("{} {sum}", own.name())).collect();
            own.join(", ")
        }
    };
    let rows = state.balances.iter();
    let rows = rows.map(|(own, balance)| (own.name().to_string(), balance.to_string()));
    let rows: Vec<(String, String)> = rows.collect();
    NodeView {
        role,
        letter,
        tone,
        generation: None,
        headline,
        fields: vec![
            field("running", "sagas under way", int(running), true),
            field("unanswered", "messages to be repeated", int(state.outbox.len()), true),
            field("audit", "the last audit", state.audited.map_or(Value::None, Value::Int), true),
        ],
        panels: match rows.is_empty() {
            true => Vec::new(),
            false => vec![Panel::Table { title: "balances", rows, durable: true }],
        },
        quorums: Vec::new(),
    }
}

/// The pictures of all servers together.
pub fn picture(servers: &Servers<'_, Saga>) -> Vec<Panel> {
    vec![sagas(servers), accounts(servers)]
}

/// The latest sagas, with the outcomes of their steps.
fn sagas(servers: &Servers<'_, Saga>) -> Panel {
    let log = &servers.states[ORCHESTRATOR.index()].sagas;
    let logged = |task: &Task| log.get(task.id);
    // The services know their steps even if the log with the sagas is lost.
    let steps = servers.states.iter().flat_map(|state| state.steps.latest().take(SAGAS_MAX));
    let sagas = log.latest().take(SAGAS_MAX).map(|saga| &*saga.task);
    let mut tasks: Vec<&Task> = sagas.chain(steps.map(|step| &*step.task)).collect();
    tasks.sort_short_by_key(|task| task.id);
    tasks.dedup_by_key(|task| task.id);
    let tasks = tasks.split_off(tasks.len().saturating_sub(SAGAS_MAX));
    let most = tasks.iter().map(|task| task.steps.len()).max().unwrap_or(0);
    let row = |task: &&Task| {
        let saga = logged(task);
        let (label, tone) = match saga.map(|saga| (saga.completed, saga.compensating)) {
            Some((Some(true), _)) => ("completed".to_string(), Tone::Settled),
            Some((Some(false), _)) => ("undone".to_string(), Tone::Neutral),
            Some((None, true)) => ("being undone".to_string(), Tone::Suspect),
            Some((None, false)) => ("running".to_string(), Tone::Trying),
            None => (format!("forgotten by {}", servers.names.name(ORCHESTRATOR)), Tone::Violated),
        };
        let end = Some(Spot::new(task.id * 16 + 15, label).tone(tone));
        let goes_on = saga.is_some_and(|saga| saga.completed.is_none() && !saga.compensating);
        let steps = (0..most as u32).map(|step| spot(servers, task, step, goes_on));
        MatrixRow {
            head: Head::new(format!("T{}: {}", task.id, Bank::print_op(&task.op))),
            spots: steps.chain([end]).collect(),
            marks: Vec::new(),
        }
    };
    let columns = (1..=most).map(|step| Head::new(format!("step {step}")));
    Panel::Matrix {
        title: "sagas",
        columns: columns.chain([Head::new("saga")]).collect(),
        rows: tasks.iter().map(row).collect(),
        durable: true,
    }
}

fn spot(servers: &Servers<'_, Saga>, task: &Task, step: u32, goes_on: bool) -> Option<Spot> {
    let server = *task.steps.get(step as usize)?;
    let state = &servers.states[server.index()];
    let changes = task.changes(server, servers.names.servers);
    let outcome = state.outcome(task.id);
    let words = |outcome| {
        // The other changes of a refused step were possible.
        let told = |own: Account| !matches!(outcome, StepOutcome::Refused(short) if short != own);
        let words = changes.iter().filter(|(own, _)| told(*own));
        let words = words.map(|(own, change)| in_words(*own, *change, outcome));
        words.collect::<Vec<_>>().join(", ")
    };
    let (label, tone) = match outcome {
        None if goes_on => ("not yet".to_string(), Tone::Neutral),
        None => ("not done".to_string(), Tone::Neutral),
        Some(StepOutcome::Done) => (words(StepOutcome::Done), Tone::Settled),
        Some(refused @ StepOutcome::Refused(_)) => (words(refused), Tone::Suspect),
        Some(StepOutcome::Undone) => match undone_wrongly(state, task, servers.names.servers) {
            Some(wrong) => (wrong, Tone::Violated),
            None => (words(StepOutcome::Undone), Tone::Neutral),
        },
    };
    let changes: Vec<String> =
        changes.iter().map(|(own, change)| format!("{} {change:+}", own.name())).collect();
    let name = servers.names.name(server);
    let detail = format!("{name}: {}: {label}", changes.join(", "));
    let spot = Spot::new(task.id * 16 + u64::from(step), label).tone(tone);
    Some(spot.tag(name).detail(detail).of(Pointer::Node(server)))
}

/// Describes what happened to an account. A step that is undone may never have happened.
pub fn in_words(account: Account, change: i64, outcome: StepOutcome) -> String {
    let (name, amount) = (owner(account), change.abs());
    match (is_person(account), change < 0, outcome) {
        (true, true, StepOutcome::Done) => format!("{name} paid {amount}"),
        (true, true, StepOutcome::Refused(_)) => format!("{name} cannot pay {amount}"),
        (true, true, StepOutcome::Undone) => "payment undone".to_string(),
        (true, false, StepOutcome::Done) => format!("{name} got {amount}"),
        (true, false, _) => format!("{name} got nothing"),
        (false, true, StepOutcome::Done) => "book taken".to_string(),
        (false, true, StepOutcome::Refused(_)) => "no book left".to_string(),
        (false, true, StepOutcome::Undone) => "book back in stock".to_string(),
        (false, false, StepOutcome::Done) => "book shipped".to_string(),
        (false, false, _) => "no book shipped".to_string(),
    }
}

/// Describes a balance that a compensation has changed wrongly. If there were several, the latest
/// one shows it.
fn undone_wrongly(state: &State, task: &Task, servers: u32) -> Option<String> {
    let changes = |task: &Task| task.changes(state.me, servers);
    changes(task).into_iter().find_map(|(account, _)| {
        let later = state.steps.latest().take_while(|step| step.task.id > task.id);
        let mut later = later.filter(|step| step.outcome == StepOutcome::Undone);
        let again = later.any(|step| changes(&step.task).iter().any(|(own, _)| *own == account));
        let surplus = state.surplus(account);
        (surplus != 0 && !again).then(|| too_much(account, surplus))
    })
}

/// Describes a balance that differs from what the steps explain.
pub fn too_much(account: Account, surplus: i64) -> String {
    let how = if surplus > 0 { "too much" } else { "too little" };
    match is_person(account) {
        true => format!("{} has {} {how}", owner(account), surplus.abs()),
        false if surplus > 0 => format!("{surplus} too many books"),
        false => format!("{} too few books", surplus.abs()),
    }
}

/// The balances that clients see now, next to the opening balances.
fn accounts(servers: &Servers<'_, Saga>) -> Panel {
    let all = servers.states.iter().flat_map(|state| {
        let balances = state.balances.iter();
        balances.map(|(own, balance)| (*own, *balance, state.surplus(*own) != 0))
    });
    let mut all: Vec<(Account, i64, bool)> = all.collect();
    all.sort_unstable();
    let row = |id: u64, name: &str, start: i64, now: i64, tone: Tone| MatrixRow {
        head: Head::new(name),
        spots: vec![
            Some(Spot::new(id * 2, start.to_string())),
            Some(Spot::new(id * 2 + 1, now.to_string()).tone(tone).strong(now != start)),
        ],
        marks: Vec::new(),
    };
    let shown = all.iter().filter(|(own, balance, _)| is_shown(*own, *balance, false));
    let mut rows: Vec<MatrixRow> = shown
        .map(|(own, balance, wrong)| {
            let name = match own.name() {
                "stock" => "books in stock",
                "shipped" => "books shipped",
                name => name,
            };
            let tone = if *wrong { Tone::Violated } else { Tone::Neutral };
            row(u64::from(own.0), name, own.opening(), *balance, tone)
        })
        .collect();
    let under_way = is_under_way(servers);
    let balances: Vec<(Account, i64)> = all.iter().map(|(own, now, _)| (*own, *now)).collect();
    for (id, total) in (8..).zip(Total::of(&balances)) {
        rows.push(row(id, total.name, total.at_start, total.now, total.tone(under_way)));
    }
    let columns = ["at the start", "now"].map(Head::new).into();
    Panel::Matrix { title: "accounts", columns, rows, durable: true }
}
