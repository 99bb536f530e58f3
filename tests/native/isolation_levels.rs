//! Which anomalies each isolation level allows and prevents, found by running random schedules.
//!
//! `INTERLEAVE_SEEDS` sets the number of schedules for each level (2,000 by default). The isolation
//! checker judges every history. At the serializable levels, a search that shares no code with it
//! confirms small histories: some order of the transactions, run one after the other, must give the
//! same answers and rows.

use std::collections::BTreeMap;

use interleave::check::Limits;
use interleave::check::isolation::{self, History, Status, Transaction};
use interleave::protocols;
use interleave::protocols::transactions::mvcc::level::{Flaws, Level, Rules, Victim, Winner};
use interleave::protocols::transactions::mvcc::store::{Report, Store};
use interleave::protocols::transactions::mvcc::versions::{TransactionId, value};
use interleave::scenario::anomalies;
use interleave::sim::rng::Rng;
use interleave::spec::{Response, Service, Transactions, TransactionsOp, TransactionsOut};

use crate::serial;

fn seeds() -> u64 {
    crate::seeds(2_000)
}

/// A transaction of a schedule: its statements and their answers.
#[derive(Clone, Debug)]
struct Session {
    id: TransactionId,
    began_at: u64,
    ended_at: Option<u64>,
    waits: bool,
    status: Status,
    said: Vec<(TransactionsOp, Option<TransactionsOut>)>,
}

/// A schedule that has run.
struct Played {
    sessions: Vec<Session>,
    rows: Vec<(String, String)>,
}

/// Runs a random schedule on two or three rows, with at most three transactions at a time. At each
/// step, a session that does not wait sends a statement.
fn play(rules: &Rules, seed: u64, transactions: usize) -> Played {
    let mut rng = Rng::new(seed);
    let mut store = Store::default();
    for (key, value) in Transactions::default().rows() {
        store.versions.given(&key, value.as_str().into());
    }
    let mut sessions: Vec<Session> = Vec::new();
    let mut now = 0;
    loop {
        let open: Vec<usize> =
            (0..sessions.len()).filter(|&at| sessions[at].ended_at.is_none()).collect();
        let free: Vec<usize> = open.iter().copied().filter(|&at| !sessions[at].waits).collect();
        let more = sessions.len() < transactions && open.len() < 3;
        if open.is_empty() && !more {
            break;
        }
        now += 1;
        let at = match rng.below(free.len() as u64 + u64::from(more)) as usize {
            at if at < free.len() => free[at],
            _ => {
                let (ended_at, waits, said) = (None, false, Vec::new());
                let (id, status) = (store.begin(), Status::Unknown);
                sessions.push(Session { id, began_at: now, ended_at, waits, status, said });
                sessions.len() - 1
            }
        };
        let op = match sessions[at].said.len() {
            6.. => TransactionsOp::Commit,
            _ => Transactions::generate(&mut |n| rng.below(u64::from(n)) as u32),
        };
        sessions[at].waits = true;
        sessions[at].said.push((op.clone(), None));
        let mut report = Report::default();
        store.execute(rules, sessions[at].id, op, &mut report);
        store.end_deadlocks(rules, &mut report);
        if rng.chance(200_000) {
            store.vacuum(rules);
        }
        for (id, out) in report.answers {
            now += 1;
            let session = sessions.iter_mut().find(|session| session.id == id).expect("a session");
            let (op, answer) = session.said.last_mut().expect("a question");
            session.waits = false;
            let failed = matches!(out.response, Response::Failed(_));
            if store.transaction(id).is_none() {
                session.ended_at = Some(now);
                session.status = match op {
                    TransactionsOp::Commit if !failed => Status::Committed,
                    _ => Status::Aborted,
                };
            }
            *answer = Some(out);
        }
    }
    let rows = store.versions.rows().iter();
    let rows =
        rows.filter_map(|row| Some((row.key.to_string(), value(row.committed())?.to_string())));
    Played { sessions, rows: rows.collect() }
}

fn history(played: &Played) -> History {
    let mut history = History::new();
    for (key, value) in Transactions::default().rows() {
        history.given(&key, &value);
    }
    for session in &played.sessions {
        let outs = session.said.iter().filter_map(|(_, out)| out.as_ref());
        let accesses: Vec<_> = outs.flat_map(|out| out.accesses.iter().cloned()).collect();
        history.add(Transaction {
            session: format!("T{}", session.id).into(),
            began_at: session.began_at,
            ended_at: session.ended_at,
            status: session.status,
            calls: vec![0; accesses.len()],
            accesses,
            last_call: 0,
        });
    }
    history
}

/// Every combination of the other parameters.
fn variants(level: Level) -> impl Iterator<Item = Rules> {
    let winners = [Winner::FirstUpdater, Winner::FirstCommitter];
    let victims = [Victim::Last, Victim::Youngest];
    let both = winners.into_iter().flat_map(move |winner| victims.map(|victim| (winner, victim)));
    both.map(move |(winner, victim)| Rules { level, winner, victim, flaws: Flaws::default() })
}

fn transcript(played: &Played) -> String {
    let mut text = String::new();
    for session in &played.sessions {
        text.push_str(&format!("T{} {:?}:", session.id, session.status));
        for (op, out) in &session.said {
            let out = out.as_ref().map_or("-".to_string(), Transactions::print_out);
            text.push_str(&format!(" {} → {out};", Transactions::print_op(op)));
        }
        text.push('\n');
    }
    text
}

/// The anomalies that the histories of a level show, and how many of them.
fn shown(level: Level) -> BTreeMap<&'static str, u64> {
    let mut found = BTreeMap::new();
    let promise = level.promise();
    for rules in variants(level) {
        for seed in 0..seeds() / 4 {
            let played = play(&rules, seed, 5);
            let history = history(&played);
            let report = isolation::judge(&history, &Limits { states: 100_000 });
            assert_eq!(report.undecided, [], "{rules:?} seed {seed}");
            if report.against(promise).is_some() {
                let why = isolation::explain(&history, &report, promise).join("\n");
                panic!("{rules:?} seed {seed}\n{}{why}", transcript(&played));
            }
            for anomaly in &report.anomalies {
                *found.entry(anomaly.kind.id()).or_default() += 1;
            }
        }
    }
    found
}

/// Returns the table of the manual's region `isolation-levels`. No level may break its promise.
pub fn table() -> String {
    let entry = protocols::find("mvcc").expect("the protocol");
    let found = anomalies::table(entry, anomalies::SEEDS).expect("levels");
    let broken = found.rows.iter().find_map(|row| Some((row.word, row.broken.clone()?)));
    assert_eq!(broken, None);
    found.to_markdown()
}

#[test]
fn no_level_shows_what_it_excludes() {
    for level in Level::ALL {
        println!("{}: {:?}", level.word(), shown(level));
    }
}

#[test]
fn serializable_commits_match_a_serial_order() {
    for level in [Level::SerializableLocks, Level::SerializableSsi] {
        for rules in variants(level) {
            for seed in 0..seeds() / 4 {
                let played = play(&rules, seed, 4);
                let committed = played.sessions.iter();
                let committed = committed.filter(|session| session.status == Status::Committed);
                let said = committed.map(|session| {
                    let all = session.said.iter().cloned();
                    all.map(|(op, out)| (op, out.expect("an answer").response)).collect()
                });
                let said: Vec<serial::Said> = said.collect();
                let explained = serial::some_order_explains(&said, &played.rows);
                assert!(explained, "{rules:?} seed {seed}\n{}", transcript(&played));
            }
        }
    }
}
