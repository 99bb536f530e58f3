//! The panels of the store: the transcript, versions and snapshots, the lock table, the wait-for
//! graph and the dependency graph.

use super::journal::{Entry, Journal, Line};
use super::level::{Level, Rules};
use super::locks::{Mode, Need};
use super::state::State;
use super::store::{CONCURRENT_UPDATE, DEPENDENCIES};
use super::versions::{Commit, Row, TransactionId, Version, Visibility, value};
use crate::answers;
use interleave_check::Limits;
use interleave_check::isolation::{self, Anomaly, Dependency, Edge, Status};
use interleave_model::spec::{Access, Predicate, Response};
use interleave_model::types::{MILLISECOND, NodeId, NodeNames, Span};
use interleave_model::view::{
    Field, GraphEdge, Head, MatrixRow, NodeView, Panel, PanelMark, Pointer, Spot, Tone, Value,
};

/// The title of the table beside each transaction's view of it.
pub const WHO_SEES_WHAT: &str = "who sees what";
/// Up to this many clients keep their column in it between transactions.
const IDLE_CLIENTS_MAX: usize = 3;

/// How many ended transactions the dependency graph shows.
const DEPENDENCIES_MAX: usize = 6;
/// How much work the checker may spend on finding its cycles.
const STATES: u64 = 2_000;
/// How many commits have a column.
const COMMITS_MAX: usize = 8;

/// Spots of snapshots are numbered from here on, and spots of versions below.
const SNAPSHOTS: u64 = 1 << 62;

/// The version number of a write that the store refused.
const REFUSED: u64 = 1 << 62;

/// The mark that shows how far a snapshot reaches. The last row says whose it is.
const SEES: &str = "a snapshot sees up to here";

/// The store as a node.
pub fn node(rules: &Rules, state: &State, _names: NodeNames) -> NodeView {
    let field = |name, paper, value, durable| Field { name, paper, value, durable };
    let store = &state.store;
    let owners = |ids: &mut dyn Iterator<Item = TransactionId>| {
        Value::Nodes(ids.filter_map(|id| state.owner(id)).collect())
    };
    let waits = |id| store.locks.waits.iter().any(|wait| wait.who == id);
    let rows = store.versions.rows();
    let count = rows.iter().map(|row| row.versions.len()).sum::<usize>();
    let open = store.running.len();
    let horizon =
        store.snapshots(rules.level).map(|(_, snapshot)| snapshot).min().map_or(Value::None, int);
    let table = rows
        .iter()
        .filter_map(|row| Some((row.key.to_string(), value(row.committed())?.to_string())));
    NodeView {
        role: "store",
        letter: 'S',
        tone: Tone::Leading,
        generation: None,
        headline: if open == 0 { "idle".to_string() } else { format!("{open} open") },
        fields: vec![
            field("level", "isolation level", Value::text(rules.level.word()), true),
            field("commits", "commits so far", int(store.versions.commits), true),
            field("versions", "row versions", Value::Int(count as i64), true),
            field(
                "at_work",
                "sessions in a transaction that do not wait",
                owners(&mut store.running.iter().map(|it| it.id).filter(|id| !waits(*id))),
                false,
            ),
            field(
                "waiting",
                "waiting sessions",
                owners(&mut store.locks.waits.iter().map(|wait| wait.who)),
                false,
            ),
            field("oldest_snapshot", "oldest snapshot in use", horizon, false),
        ],
        panels: vec![Panel::Table { title: "rows", rows: table.collect(), durable: true }],
        quorums: Vec::new(),
    }
}

fn int(number: u64) -> Value {
    Value::Int(number as i64)
}

/// The panels of the transactions.
pub fn picture(rules: &Rules, state: &State, names: NodeNames) -> Vec<Panel> {
    let mut panels = vec![transcript(state, names), versions(rules, state, names)];
    let locks = &state.store.locks;
    if !(locks.held.is_empty() && locks.predicates.is_empty()) {
        panels.push(lock_table(state, names));
    }
    if !locks.waits.is_empty() {
        panels.push(waits_for(state, names));
    }
    panels.push(dependencies(state, names));
    panels.push(who_sees_what(rules, state, names));
    panels
}

/// The committed table and, for each open transaction, what it would read now.
fn who_sees_what(rules: &Rules, state: &State, names: NodeNames) -> Panel {
    let store = &state.store;
    let open = |client: NodeId| store.running.iter().find(|it| state.owner(it.id) == Some(client));
    let are_few = names.clients().count() <= IDLE_CLIENTS_MAX;
    let clients: Vec<NodeId> =
        names.clients().filter(|client| are_few || open(*client).is_some()).collect();

    let mut columns = vec![Head::new("committed")];
    for &client in &clients {
        let name = names.name(client);
        let label = match open(client).and_then(|transaction| transaction.snapshot) {
            None => name,
            Some(0) => format!("{name} at start"),
            Some(commit) => format!("{name} at commit {commit}"),
        };
        columns.push(Head::node(label, client));
    }

    let label = |version: Option<&Version>| value(version).map_or("no row", |it| &**it).to_string();
    let id = |row: usize, column: usize| (row * (clients.len() + 1) + column) as u64;
    let mut rows: Vec<MatrixRow> = Vec::new();
    for (place, row) in store.versions.rows().iter().enumerate() {
        let committed = Spot::new(id(place + 1, 0), label(row.committed())).tone(Tone::Settled);
        let mut spots = vec![Some(committed)];
        for (column, &client) in clients.iter().enumerate() {
            spots.push(open(client).map(|transaction| {
                let snapshot = transaction.snapshot.unwrap_or(store.versions.commits);
                let seen = row.seen(match rules.level {
                    Level::ReadUncommitted => Visibility::Newest,
                    _ => Visibility::Snapshot(snapshot, transaction.id),
                });
                let id = id(place + 1, column + 1);
                match seen.is_some_and(|version| version.writer == transaction.id) {
                    true => Spot::new(id, format!("{} (own)", label(seen))).tone(Tone::Trying),
                    false => Spot::new(id, label(seen)).tone(Tone::Neutral),
                }
            }));
        }
        rows.push(MatrixRow { head: Head::new(&*row.key), spots, marks: Vec::new() });
    }

    let mut spots = vec![None];
    for (column, &client) in clients.iter().enumerate() {
        let (label, tone) = status(state, client);
        spots.push(Some(Spot::new(id(0, column + 1), label).tone(tone)));
    }
    rows.push(MatrixRow { head: Head::new("status"), spots, marks: Vec::new() });
    Panel::Matrix { title: WHO_SEES_WHAT, columns, rows, durable: false }
}

/// How far the latest transaction of a client has come.
fn status(state: &State, client: NodeId) -> (String, Tone) {
    let Some(session) = state.sessions.iter().find(|session| session.client == client) else {
        return ("not begun".to_string(), Tone::Neutral);
    };
    let wait = state.store.locks.waits.iter().find(|wait| Some(wait.who) == session.transaction);
    if let Some(wait) = wait {
        return (format!("waits for {}", wait.need.key()), Tone::Suspect);
    }

    let is_refused =
        session.answer.as_ref().is_some_and(|out| matches!(out.response, Response::Failed(_)));
    let (label, tone) = match session.transaction {
        Some(_) => ("open", Tone::Neutral),
        None if session.failed || is_refused => ("failed", Tone::Violated),
        None if session.asked_to_commit => ("done", Tone::Settled),
        None => ("aborted", Tone::Neutral),
    };
    (label.to_string(), tone)
}

fn columns(names: NodeNames) -> Vec<Head> {
    names.clients().map(|client| Head::node(names.name(client), client)).collect()
}

/// The sessions side by side, one statement below the other, as textbooks print them.
fn transcript(state: &State, names: NodeNames) -> Panel {
    // The dependency graph names transactions. If a client has only one, its column's head names
    // it; otherwise the first statement of each transaction does.
    let of = |client: NodeId| {
        let lines = state.journal.lines.iter().filter(move |line| line.client == client);
        let mut ids: Vec<TransactionId> = lines.filter_map(|line| line.transaction).collect();
        ids.dedup();
        ids
    };
    let row = |(place, line): (usize, &Line)| {
        let mut before = state.journal.lines[..place].iter();
        let begins = before.all(|other| other.transaction != line.transaction);
        let spot = |client: NodeId| {
            let spot = (client == line.client).then(|| line_spot(line))?;
            Some(match line.transaction {
                Some(id) if begins && of(client).len() > 1 => spot.tag(format!("T{id}")),
                _ => spot,
            })
        };
        MatrixRow {
            head: Head::new(Span(line.at - line.at % MILLISECOND).to_string()),
            spots: names.clients().map(spot).collect(),
            marks: Vec::new(),
        }
    };
    let head = |client: NodeId| match of(client)[..] {
        [id] if id > state.journal.highest_given => {
            Head::node(format!("{}: T{id}", names.name(client)), client)
        }
        _ => Head::node(names.name(client), client),
    };
    Panel::Matrix {
        title: "transcript",
        columns: names.clients().map(head).collect(),
        rows: state.journal.lines.iter().enumerate().map(row).collect(),
        durable: false,
    }
}

fn line_spot(line: &Line) -> Spot {
    let answer = line.answer.as_ref().map(answers::words);
    let asked = line.asked.as_deref();
    let (label, tone) = match (asked, answer) {
        (Some(asked), None) if line.waits => (format!("{asked}: waits"), Tone::Trying),
        (Some(asked), None) => (asked.to_string(), Tone::Neutral),
        (asked, Some(answer)) => {
            let tone = match (&line.answer, asked) {
                (Some(Response::Failed(_)), _) => Tone::Violated,
                (_, Some("commit")) => Tone::Settled,
                _ => Tone::Neutral,
            };
            let quiet = answer == "ok" || matches!(line.answer, Some(Response::Count(1)));
            let label = match asked {
                Some("commit") if quiet => "commit ✓".to_string(),
                Some(asked) if quiet => asked.to_string(),
                // The keys in the answer already say what the search looked for.
                Some(asked) if asked.starts_with("read ") && answer.contains('=') => {
                    format!("search → {answer}")
                }
                Some(asked) => format!("{asked} → {answer}"),
                None => format!("→ {answer}"),
            };
            (label, tone)
        }
        (None, None) => ("→".to_string(), Tone::Neutral),
    };
    let writes = ["write ", "add ", "insert ", "delete "];
    let writes = asked.is_some_and(|asked| writes.iter().any(|word| asked.starts_with(word)));
    let spot = Spot::new(line.number, label).tone(tone).strong(writes);
    match line.transaction {
        Some(id) => spot.generation(id),
        None => spot,
    }
}

/// Rows with their versions, each below its commit. Uncommitted versions are further right, below
/// their writers. A line shows how far a snapshot reaches.
fn versions(rules: &Rules, state: &State, names: NodeNames) -> Panel {
    let store = &state.store;
    let rows = store.versions.rows();
    let all = || rows.iter().flat_map(|row| &row.versions);
    let mut commits: Vec<Commit> = all().filter_map(|version| version.commit).collect();
    commits.sort_unstable();
    commits.dedup();
    let commits = commits.split_off(commits.len().saturating_sub(COMMITS_MAX));
    let writes =
        |id: TransactionId| all().any(|version| version.commit.is_none() && version.writer == id);
    let writers: Vec<TransactionId> =
        store.running.iter().map(|transaction| transaction.id).filter(|id| writes(*id)).collect();
    let before = |snapshot: Commit| commits.partition_point(|commit| *commit <= snapshot) as u64;
    let used = store.snapshots(rules.level).map(|(id, snapshot)| (id, before(snapshot)));
    let used: Vec<(TransactionId, u64)> = used.collect();
    let mut marks = Vec::new();
    for (id, index) in &used {
        let mark = PanelMark { index: *index, name: SEES };
        if state.owner(*id).is_some() && !marks.contains(&mark) {
            marks.push(mark);
        }
    }
    let mut columns: Vec<Head> = Vec::new();
    for commit in &commits {
        columns.push(Head::new(match commit {
            0 => "start".to_string(),
            commit => format!("commit {commit}"),
        }));
    }
    for id in &writers {
        columns.push(match state.owner(*id) {
            Some(client) => Head::node(format!("{}, open", names.name(client)), client),
            None => Head::new(format!("T{id}, open")),
        });
    }
    let line = |(place, row): (usize, &Row)| {
        let at = |found: &dyn Fn(&&Version) -> bool| {
            let version = row.versions.iter().rev().find(found);
            version.map(|version| shown(place as u64, row, version))
        };
        let old = commits.iter().map(|commit| at(&|version| version.commit == Some(*commit)));
        let new = writers
            .iter()
            .map(|id| at(&|version| version.commit.is_none() && version.writer == *id));
        MatrixRow {
            head: Head::new(&*row.key),
            spots: old.chain(new).collect(),
            marks: marks.clone(),
        }
    };
    let mut lines: Vec<MatrixRow> = rows.iter().enumerate().map(line).collect();
    if !marks.is_empty() {
        lines.push(whose_snapshots(state, names, &used, columns.len(), marks));
    }
    Panel::Matrix { title: "versions", columns, rows: lines, durable: true }
}

/// The last row of the versions: whose snapshot reaches up to which line.
fn whose_snapshots(
    state: &State,
    names: NodeNames,
    used: &[(TransactionId, u64)],
    columns: usize,
    marks: Vec<PanelMark>,
) -> MatrixRow {
    let spot = |column: u64| {
        let here = used.iter().filter(|(_, index)| *index == column + 1);
        let here = here.filter_map(|(id, _)| Some((*id, state.owner(*id)?)));
        here.fold(None, |spot: Option<Spot>, (id, client)| {
            let name = names.name(client);
            Some(match spot {
                // The spot belongs to several clients, so it links to none of them.
                Some(spot) => Spot::new(spot.id, format!("{} {name}", spot.label)),
                None => {
                    Spot::new(SNAPSHOTS + column, name).generation(id).of(Pointer::Node(client))
                }
            })
        })
    };
    let spots = (0..columns as u64).map(spot).collect();
    MatrixRow { head: Head::new("snapshot of"), spots, marks }
}

fn shown(place: u64, row: &Row, version: &Version) -> Spot {
    // All initial versions have number 0, so the row's place identifies them.
    let id = if version.number == 0 { place } else { u64::from(u32::MAX) + version.number };
    let label = version.value.as_ref().map_or("deleted", |value| value);
    let by = match version.writer {
        0 => "there before".to_string(),
        writer => format!("written by T{writer}"),
    };
    let tone = if version.commit.is_some() { Tone::Settled } else { Tone::Trying };
    let spot = Spot::new(id, label).detail(format!("{} = {label}, {by}", row.key)).tone(tone);
    if version.writer == 0 { spot } else { spot.generation(version.writer) }
}

/// A lock that a transaction holds or waits for.
struct Lock {
    /// What is locked: a key or a predicate.
    what: String,
    by: TransactionId,
    label: &'static str,
    detail: &'static str,
    tone: Tone,
}

/// The rows that a predicate selects, in words.
fn condition(predicate: &Predicate) -> String {
    match predicate {
        Predicate::All => "all rows".to_string(),
        Predicate::Equal(value) => format!("value = {value}"),
        Predicate::AtLeast(least) => format!("value >= {least}"),
        Predicate::Multiple(of) => format!("multiples of {of}"),
    }
}

/// The lock table: the locks that each client holds or waits for.
fn lock_table(state: &State, names: NodeNames) -> Panel {
    let locks = &state.store.locks;
    let held = locks.held.iter().map(|held| {
        let (label, detail) = match held.mode {
            Mode::Shared => ("S", "shared lock"),
            Mode::Exclusive => ("X", "exclusive lock"),
        };
        Lock { what: held.key.to_string(), by: held.by, label, detail, tone: Tone::Leading }
    });
    let predicates = locks.predicates.iter().map(|(by, predicate)| {
        let (label, detail) = ("P", "predicate lock");
        Lock { what: condition(predicate), by: *by, label, detail, tone: Tone::Leading }
    });
    let waits = locks.waits.iter().map(|wait| {
        let (label, detail) = match &wait.need {
            Need::Row(_, Mode::Shared) => ("wants S", "waits for a shared lock"),
            Need::Row(_, Mode::Exclusive) => ("wants X", "waits for an exclusive lock"),
            Need::Change(..) => ("waits", "waits for a predicate lock to go"),
        };
        Lock { what: wait.need.key().to_string(), by: wait.who, label, detail, tone: Tone::Trying }
    });
    let locks: Vec<Lock> = held.chain(predicates).chain(waits).collect();
    let mut things: Vec<&str> = Vec::new();
    for lock in &locks {
        if !things.contains(&&*lock.what) {
            things.push(&lock.what);
        }
    }
    let mut next = 0;
    let rows = things.iter().map(|thing| {
        let spots = names.clients().map(|client| {
            next += 1;
            // A client that holds a lock and waits for a stronger one has both in one spot.
            let here = locks.iter().filter(|lock| lock.what == *thing);
            let here = here.filter(|lock| state.owner(lock.by) == Some(client));
            here.fold(None, |spot: Option<Spot>, lock| {
                let (label, detail) = match spot {
                    Some(spot) => (spot.label + ", ", spot.detail + ", "),
                    None => Default::default(),
                };
                let spot = Spot::new(next, label + lock.label).detail(detail + lock.detail);
                Some(spot.tone(lock.tone))
            })
        });
        MatrixRow { head: Head::new(*thing), spots: spots.collect(), marks: Vec::new() }
    });
    let rows = rows.collect();
    Panel::Matrix { title: "locks", columns: columns(names), rows, durable: false }
}

/// The wait-for graph. A cycle in it is a deadlock.
fn waits_for(state: &State, names: NodeNames) -> Panel {
    let locks = &state.store.locks;
    let edges = locks.edges();
    let circles: Vec<Vec<TransactionId>> = locks.circles().collect();
    let caught = |id: TransactionId| circles.iter().any(|circle| circle.contains(&id));
    let mut ids: Vec<TransactionId> = edges.iter().flat_map(|(from, to)| [*from, *to]).collect();
    ids.sort_unstable();
    ids.dedup();
    let place = |id: TransactionId| ids.partition_point(|known| *known < id) as u32;
    let arrow = |(from, to): &(TransactionId, TransactionId)| {
        let wait = locks.waits.iter().find(|wait| wait.who == *from);
        let key = wait.map_or(String::new(), |wait| wait.need.key().to_string());
        GraphEdge {
            from: place(*from),
            to: place(*to),
            detail: format!("T{from} waits for T{to}, which has locked {key}"),
            label: format!("waits for {key}"),
            tone: if caught(*from) && caught(*to) { Tone::Violated } else { Tone::Trying },
        }
    };
    let spot = |id: &TransactionId| {
        let spot = transaction(*id, state.owner(*id), names);
        if caught(*id) { spot.tone(Tone::Violated) } else { spot }
    };
    Panel::Graph {
        title: "who waits for whom",
        nodes: ids.iter().map(spot).collect(),
        edges: edges.iter().map(arrow).collect(),
        verdict: if circles.is_empty() { "" } else { "deadlock: each waits for the next" },
    }
}

fn transaction(id: TransactionId, owner: Option<NodeId>, names: NodeNames) -> Spot {
    let spot = Spot::new(id, format!("T{id}")).generation(id);
    match owner {
        Some(client) => {
            spot.detail(format!("T{id} of {}", names.name(client))).of(Pointer::Node(client))
        }
        None => spot,
    }
}

/// The dependency graph: which transaction has to come after which in any serial order. A cycle of
/// committed transactions is an anomaly, whether the level forbids it or not. A transaction that
/// the store refused is in the graph if it would have closed a cycle.
fn dependencies(state: &State, names: NodeNames) -> Panel {
    if let Some((journal, refused)) = with_refused(&state.journal) {
        let (panel, explained) = graph(&journal, Some(refused), names);
        if explained {
            return panel;
        }
    }
    graph(&state.journal, None, names).0
}

/// Returns the journal as if the latest transaction that failed because of a conflict had committed,
/// and the number of that transaction.
fn with_refused(journal: &Journal) -> Option<(Journal, TransactionId)> {
    let first = journal.ended.len().saturating_sub(DEPENDENCIES_MAX);
    let refused = |entry: &Entry| {
        let why = |line: &Line| match line.answer {
            Some(Response::Failed(why)) => why == CONCURRENT_UPDATE || why == DEPENDENCIES,
            _ => false,
        };
        let mut lines = journal.lines.iter().filter(|line| line.transaction == Some(entry.id));
        entry.transaction.status == Status::Aborted && lines.any(why)
    };
    let place = first + journal.ended[first..].iter().rposition(|entry| refused(entry))?;
    let mut journal = journal.clone();
    let mut entry = (*journal.ended[place]).clone();
    let (id, transaction) = (entry.id, &mut entry.transaction);
    transaction.status = Status::Committed;
    // The write that the store refused.
    let lines = journal.lines.iter().rev().filter(|line| line.transaction == Some(id));
    let asked = lines.filter_map(|line| line.asked.as_deref()).next().unwrap_or_default();
    if let ["write", key, value] = asked.split(' ').collect::<Vec<_>>()[..] {
        let (key, value) = (key.into(), Some(value.into()));
        transaction.accesses.push(Access::Write { key, value, version: Some(REFUSED) });
        transaction.calls.resize(transaction.accesses.len(), 0);
    }
    journal.ended[place] = entry.into();
    Some((journal, id))
}

/// Returns the graph of a journal, and whether the refused transaction is in a cycle.
fn graph(journal: &Journal, refused: Option<TransactionId>, names: NodeNames) -> (Panel, bool) {
    let (history, entries) = journal.history(DEPENDENCIES_MAX, true);
    let status = |at: usize| entries[at].transaction.status;
    let places: Vec<usize> =
        (0..entries.len()).filter(|at| status(*at) != Status::Aborted).collect();
    let place = |at: usize| places.iter().position(|known| *known == at).map(|at| at as u32);
    let report = isolation::judge(&history, &Limits { states: STATES });
    let circle = |found: &dyn Fn(&Edge) -> bool| {
        let mut circles = report.anomalies.iter().filter(|it| it.edges.iter().any(found));
        let certain =
            |it: &Anomaly| it.transactions.iter().all(|at| status(*at) != Status::Unknown);
        let first = circles.next()?;
        let certain = certain(first) || circles.any(certain);
        Some(if certain { Tone::Violated } else { Tone::Suspect })
    };
    let mut edges: Vec<GraphEdge> = Vec::new();
    for edge in isolation::dependencies(&history) {
        let (Some(from), Some(to)) = (place(edge.from), place(edge.to)) else { continue };
        let lit = circle(&|other| (other.from, other.to) == (edge.from, edge.to));
        // One reason is enough for an edge.
        if edges.iter().any(|known| (known.from, known.to) == (from, to)) {
            continue;
        }
        let key = edge.key.as_deref().unwrap_or_default();
        let ids = (entries[edge.from].id, entries[edge.to].id);
        let (label, detail) = in_words(edge.dependency, key, ids);
        edges.push(GraphEdge { from, to, label, detail, tone: lit.unwrap_or(Tone::Neutral) });
    }
    let cycle = || edges.iter().filter(|edge| edge.tone == Tone::Violated);
    let mut caught: Vec<u32> = cycle().map(|edge| edge.from).collect();
    caught.sort_unstable();
    caught.dedup();
    let verdict = match caught.len() {
        0 => "",
        2 => "no order of the two explains this",
        3 => "no order of the three explains this",
        _ => "no order of them explains this",
    };
    let explained = caught.iter().any(|at| Some(entries[places[*at as usize]].id) == refused);
    let spot = |at: &usize| {
        let Entry { id, transaction: of } = entries[*at];
        let lit = circle(&|edge| edge.from == *at || edge.to == *at);
        let spot = transaction(*id, names.find(&of.session), names).tone(match of.status {
            Status::Committed => lit.unwrap_or(Tone::Settled),
            _ => lit.unwrap_or(Tone::Trying),
        });
        match refused {
            Some(refused) if refused == *id => {
                let (label, detail) = (spot.label.clone(), spot.detail.clone());
                Spot { label: label + " failed", detail: detail + ", failed", ..spot }
            }
            _ => spot,
        }
    };
    let panel = Panel::Graph {
        title: "dependencies",
        nodes: places.iter().map(spot).collect(),
        edges,
        verdict,
    };
    (panel, explained)
}

/// Says why a transaction comes before another in a serial order: in short, and in full.
fn in_words(
    dependency: Dependency,
    key: &str,
    (one, other): (TransactionId, TransactionId),
) -> (String, String) {
    let (verb, full) = match dependency {
        Dependency::Write => ("wrote", format!("wrote {key} before T{other} did")),
        Dependency::Read => ("wrote", format!("wrote {key} before T{other} read it")),
        Dependency::Anti => ("read", format!("read {key} before T{other} wrote it")),
        Dependency::PredicateRead => ("wrote", format!("wrote {key} before T{other} searched")),
        Dependency::PredicateAnti => ("read", format!("searched before T{other} wrote {key}")),
        Dependency::RealTime => ("ended", format!("ended before T{other} began")),
    };
    (format!("T{one} {verb} {key} first"), format!("T{one} {full}"))
}
