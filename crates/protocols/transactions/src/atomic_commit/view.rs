//! The panels: logs, accounts with their locks, and the progress of each transaction at each
//! server.

use super::properties::{balances, is_under_way};
use super::state::{Id, Joined, Phase, Stage, State};
use super::{AtomicCommit, COORDINATOR};
use interleave_blocks::accounts::{Total, home, is_shown};
use interleave_model::sort::SortShort;
use interleave_model::spec::Account;
use interleave_model::types::{NodeId, NodeNames};
use interleave_model::view::{
    Cell, Field, Head, MatrixRow, NodeView, Panel, Pointer, Spot, Tone, Value,
};
use interleave_sim::protocol::Servers;

/// How many transactions the picture shows.
const TRANSACTIONS_MAX: usize = 4;

/// A server.
pub fn node(protocol: &AtomicCommit, state: &State, _names: NodeNames) -> NodeView {
    let live = &state.live;
    let field = |name, paper, value, durable| Field { name, paper, value, durable };
    let first = state.joined.iter().find(|joined| joined.stage != Stage::Waiting);
    let (role, letter, tone) = match () {
        // C stands for the clients.
        () if state.me == COORDINATOR => ("coordinator", 'O', Tone::Leading),
        () if state.is_blocked() => ("blocked", 'B', Tone::Suspect),
        () => ("participant", 'P', Tone::Following),
    };
    let last = live.ended.last().and_then(|id| live.outcome(*id));
    let headline = match (state.led.first(), first, last) {
        (Some(led), _, _) => format!("T{}: {}", led.task.id, phase(led.phase)),
        (_, Some(joined), _) => format!("T{}: {}", joined.task.id, stage(joined)),
        (_, _, Some(outcome)) => format!("T{}: {}", outcome.task.id, ended(outcome.commit)),
        _ => "nothing open".to_string(),
    };
    let locks = live.balances.iter().map(|(account, _)| *account);
    let locks = locks.filter(|account| state.lock(*account, protocol.servers).is_some());
    let locks: Vec<&str> = locks.map(Account::name).collect();
    let locks = if locks.is_empty() { Value::None } else { Value::text(locks.join(" ")) };
    let cell = |record: &super::state::Record| Cell {
        index: record.index,
        label: record.what.to_string(),
        detail: format!("{} T{}", record.what, record.id),
        generation: record.id,
        tone: if record.index <= state.disk.written { Tone::Settled } else { Tone::Neutral },
    };
    let mut panels = vec![Panel::Log {
        title: "log",
        cells: live.records.iter().map(cell).collect(),
        marks: Vec::new(),
        durable: true,
    }];
    if !live.balances.is_empty() {
        let rows = live.balances.iter();
        let rows = rows.map(|(account, balance)| (account.name().to_string(), balance.to_string()));
        panels.push(Panel::Table { title: "accounts", rows: rows.collect(), durable: true });
    }
    NodeView {
        role,
        letter,
        tone,
        generation: state.led.first().map(|led| led.task.id).or(first.map(|it| it.task.id)),
        headline,
        fields: vec![
            field("open", "open transactions", int(state.led.len() + state.joined.len()), false),
            field("prepared", "transactions in doubt", int(live.prepared.len()), true),
            field("locks", "locked accounts", locks, false),
            field(
                "waiting",
                "clients that wait to read",
                Value::Nodes(state.readers.iter().map(|reader| reader.client).collect()),
                false,
            ),
            field("written", "log records", Value::Int(live.written as i64), true),
            field("forced", "forced log writes", Value::Int(live.forced as i64), true),
        ],
        panels,
        quorums: Vec::new(),
    }
}

fn int(number: usize) -> Value {
    Value::Int(number as i64)
}

fn phase(phase: Phase) -> &'static str {
    match phase {
        Phase::Working => "work",
        Phase::Voting => "collects votes",
        Phase::PreCommitting => "pre-commits",
        Phase::Proposing => "proposes",
        Phase::Announcing(true) => "commits",
        Phase::Announcing(false) => "aborts",
        Phase::Recovering => "asks",
    }
}

/// How a transaction has ended.
pub fn ended(commit: bool) -> &'static str {
    if commit { "committed" } else { "aborted" }
}

fn stage(joined: &Joined) -> &'static str {
    match joined.stage {
        Stage::Waiting => "waits for a lock",
        Stage::Working => "work done",
        Stage::Prepared => "voted yes",
        Stage::PreCommitted => "pre-committed",
    }
}

/// The pictures of all servers together.
pub fn picture(protocol: &AtomicCommit, servers: &Servers<'_, AtomicCommit>) -> Vec<Panel> {
    vec![accounts(protocol, servers), transactions(servers)]
}

/// The accounts, with locks and waiting transactions; below them, the sums.
fn accounts(protocol: &AtomicCommit, servers: &Servers<'_, AtomicCommit>) -> Panel {
    let row = |account: Account| {
        let owner = home(account, protocol.servers);
        let state = &servers.states[owner.index()];
        let balance = state.live.balance(account);
        let id = u64::from(account.0) * 4;
        let lock = state.lock(account, protocol.servers);
        let balance = Spot::new(id, balance.to_string())
            .detail(format!("{} holds {balance}", account.name()))
            .tone(if lock.is_some() { Tone::Trying } else { Tone::Settled });
        let lock = lock.map(|joined| {
            let change = joined.task.changes(owner, protocol.servers);
            let change = change.iter().find(|(own, _)| *own == account).map_or(0, |it| it.1);
            let change = if change == 0 { String::new() } else { format!(" {change:+}") };
            let doubt = joined.stage >= Stage::Prepared;
            Spot::new(id + 1, format!("T{}{change}", joined.task.id))
                .detail(format!(
                    "T{} has locked {}: {}",
                    joined.task.id,
                    account.name(),
                    stage(joined)
                ))
                .generation(joined.task.id)
                .tone(if doubt && joined.asked > 0 { Tone::Suspect } else { Tone::Trying })
        });
        let readers = state.readers.iter().filter(|reader| reader.account == account);
        let readers = readers.map(|reader| servers.names.name(reader.client));
        let waiting = state.joined.iter().filter(|joined| joined.stage == Stage::Waiting);
        let concerns = |joined: &&Joined| {
            let changes = joined.task.changes(owner, protocol.servers);
            changes.iter().any(|(own, _)| *own == account)
        };
        let waiting = waiting.filter(concerns).map(|joined| format!("T{}", joined.task.id));
        let waiting: Vec<String> = waiting.chain(readers).collect();
        let waiting = (!waiting.is_empty()).then(|| {
            Spot::new(id + 2, waiting.join(" "))
                .detail(format!("{} waits for {}", waiting.join(" and "), account.name()))
                .tone(Tone::Suspect)
        });
        MatrixRow {
            head: Head::node(format!("{} ({})", account.name(), servers.names.name(owner)), owner),
            spots: vec![Some(balance), lock, waiting],
            marks: Vec::new(),
        }
    };
    let shown = |account: &Account| {
        let state = &servers.states[home(*account, protocol.servers).index()];
        let locked = state.lock(*account, protocol.servers).is_some();
        is_shown(*account, state.live.balance(*account), locked)
    };
    let under_way = is_under_way(servers);
    let totals = Total::of(&balances(servers));
    let totals = totals.into_iter().zip(8..).map(|(total, id)| {
        let spot = Spot::new(id * 4, total.now.to_string())
            .detail(format!("{}: {} of {}", total.name, total.now, total.at_start))
            .tone(total.tone(under_way));
        MatrixRow {
            head: Head::new(total.name),
            spots: vec![Some(spot), None, None],
            marks: Vec::new(),
        }
    });
    Panel::Matrix {
        title: "accounts",
        columns: ["balance", "locked", "waiting"].map(Head::new).into(),
        rows: Account::all().filter(shown).map(row).chain(totals).collect(),
        durable: false,
    }
}

/// The progress of the latest transactions at each server.
fn transactions(servers: &Servers<'_, AtomicCommit>) -> Panel {
    let mut tasks = Vec::new();
    for state in servers.states {
        let open = state.joined.iter().map(|joined| &joined.task);
        let open = open.chain(state.led.iter().map(|led| &led.task));
        let ended = state.live.outcomes.latest().take(TRANSACTIONS_MAX);
        for task in open.chain(ended.map(|outcome| &outcome.task)) {
            if !tasks.contains(&task) {
                tasks.push(task);
            }
        }
    }
    tasks.sort_short_by_key(|task| task.id);
    let tasks = tasks.split_off(tasks.len().saturating_sub(TRANSACTIONS_MAX));
    let names = servers.names;
    let rows = names.servers().map(|node| MatrixRow {
        head: Head::node(names.name(node), node),
        spots: tasks.iter().map(|task| spot(servers, node, task.id)).collect(),
        marks: Vec::new(),
    });
    Panel::Matrix {
        title: "transactions",
        columns: tasks.iter().map(|task| Head::new(format!("T{}", task.id))).collect(),
        rows: rows.collect(),
        durable: false,
    }
}

fn spot(servers: &Servers<'_, AtomicCommit>, node: NodeId, id: Id) -> Option<Spot> {
    let state = &servers.states[node.index()];
    let led = state.led.iter().find(|led| led.task.id == id);
    let joined = state.joined.iter().find(|joined| joined.task.id == id);
    let outcomes = || servers.states.iter().filter_map(|state| state.live.outcome(id));
    let both = outcomes().any(|it| it.commit) && outcomes().any(|it| !it.commit);
    let (label, tone) = match (led, joined, state.live.outcome(id)) {
        (_, Some(joined), _) if joined.stage < Stage::Prepared => (stage(joined), Tone::Neutral),
        (_, Some(joined), _) if joined.asked > 0 => ("blocked", Tone::Suspect),
        (_, Some(joined), _) => (stage(joined), Tone::Trying),
        (_, _, Some(outcome)) if outcome.commit => (ended(true), Tone::Settled),
        // The servers have decided differently.
        (_, _, Some(_)) if both => (ended(false), Tone::Violated),
        (_, _, Some(_)) => (ended(false), Tone::Neutral),
        (Some(led), _, _) => (phase(led.phase), Tone::Leading),
        _ => return None,
    };
    let spot = Spot::new(id * 64 + u64::from(node.0), label).generation(id).tone(tone);
    Some(spot.of(Pointer::Node(node)))
}
