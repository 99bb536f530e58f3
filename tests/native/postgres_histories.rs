//! The isolation checker on what PostgreSQL did: each recorded schedule satisfies its level. A small
//! model of the table, which shares no code with the engine, works out which versions were used.

use std::collections::{BTreeMap, BTreeSet};

use interleave::check::Limits;
use interleave::check::isolation::{History, judge};
use interleave::spec::{Access, Consistency, Found, Rows, Statement, TransactionsOp};
use serde_json::{Value, json};

use crate::postgres_schedules::{schedules, statement};

/// The keys that the schedules use.
const KEYS: [&str; 3] = ["x", "y", "z"];

/// A version of a row. A deletion has no value.
#[derive(Clone)]
struct Version {
    key: String,
    value: Option<i64>,
    number: u64,
    writer: u64,
    /// The step at which its writer committed.
    commit: Option<u64>,
}

/// A session, which sees its own versions and those committed by a step.
#[derive(Clone, Copy)]
struct View {
    session: u64,
    step: u64,
}

/// All versions. A session locks each row that it writes, so they come in the order of the writes.
struct Table {
    versions: Vec<Version>,
    written: u64,
    /// Whether each statement has a snapshot of its own.
    read_committed: bool,
}

impl Version {
    fn is_selected(&self, rows: &Rows) -> bool {
        rows.select(&self.key, self.value.map(|value| value.to_string()).as_deref())
    }

    fn read(&self) -> Access {
        Access::Read { key: self.key.as_str().into(), found: Found::Version(self.number) }
    }
}

impl Table {
    fn seen(&self, key: &str, view: View) -> Option<&Version> {
        let sees =
            |it: &Version| it.writer == view.session || it.commit.is_some_and(|at| at <= view.step);
        self.versions.iter().rfind(|it| it.key == key && sees(it))
    }

    fn all_seen(&self, view: View) -> Vec<Version> {
        let keys: BTreeSet<&str> = self.versions.iter().map(|it| &*it.key).collect();
        keys.into_iter().filter_map(|key| self.seen(key, view)).cloned().collect()
    }

    fn is_deleted_since(&self, key: &str, step: u64) -> bool {
        self.versions.iter().any(|it| it.key == key && it.value.is_none() && it.commit > Some(step))
    }

    /// The rows that a statement locks. At read committed, it checks their latest versions again.
    fn locked(&self, rows: &Rows, view: View) -> Vec<Version> {
        let mut selected = self.all_seen(view);
        selected.retain(|it| it.is_selected(rows));
        if !self.read_committed {
            return selected;
        }
        let remaining = selected.iter().filter(|it| !self.is_deleted_since(&it.key, view.step));
        let latest = remaining.filter_map(|it| self.seen(&it.key, View { step: u64::MAX, ..view }));
        latest.filter(|it| it.is_selected(rows)).cloned().collect()
    }

    /// The accesses of a statement that did not fail. They must explain its `result`.
    fn execute(&mut self, view: View, op: TransactionsOp, result: &Value) -> Vec<Access> {
        let change = |table: &mut Table, rows: &Rows, new: &dyn Fn(&Version) -> Option<i64>| {
            let old = table.locked(rows, view);
            assert_eq!(result["rowcount"], old.len(), "{rows:?}");
            old.iter().map(|it| table.write(view, &it.key, new(it))).collect::<Vec<_>>()
        };
        match op {
            TransactionsOp::Begin | TransactionsOp::Commit | TransactionsOp::Abort => Vec::new(),
            TransactionsOp::Read(rows) => {
                let seen = self.all_seen(view);
                assert_result(&rows, &seen, result);
                let found = |it: &Version| (it.key.as_str().into(), Found::Version(it.number));
                vec![match rows {
                    Rows::Key(key) => {
                        let number = self.seen(&key, view).map_or(0, |it| it.number);
                        Access::Read { key, found: Found::Version(number) }
                    }
                    Rows::Where(predicate) => {
                        let keys = KEYS.into_iter().filter(|key| self.seen(key, view).is_none());
                        let unborn = keys.map(|key| (key.into(), Found::Version(0)));
                        Access::Scan {
                            predicate,
                            rows: seen.iter().map(found).chain(unborn).collect(),
                        }
                    }
                }]
            }
            TransactionsOp::Lock(rows) => {
                let locked = self.locked(&rows, view);
                assert_result(&rows, &locked, result);
                locked.iter().map(Version::read).collect()
            }
            TransactionsOp::Insert(key, value) => vec![self.write(view, &key, value.parse().ok())],
            TransactionsOp::Write(rows, value) => change(self, &rows, &|_| value.parse().ok()),
            TransactionsOp::Delete(rows) => change(self, &rows, &|_| None),
            TransactionsOp::Add(rows, more) => {
                let mut accesses: Vec<_> =
                    self.locked(&rows, view).iter().map(Version::read).collect();
                accesses.extend(change(self, &rows, &|old| Some(old.value? + more)));
                accesses
            }
        }
    }

    fn write(&mut self, view: View, key: &str, value: Option<i64>) -> Access {
        self.written += 1;
        let (number, writer) = (self.written, view.session);
        self.versions.push(Version { key: key.to_string(), value, number, writer, commit: None });
        let value = value.map(|value| value.to_string().into());
        Access::Write { key: key.into(), value, version: Some(number) }
    }
}

fn assert_result(rows: &Rows, versions: &[Version], result: &Value) {
    let mut selected = versions.iter().filter(|it| it.is_selected(rows));
    let expected = match rows {
        Rows::Key(_) => json!({ "value": selected.next().map(|it| it.value) }),
        Rows::Where(_) => {
            json!({ "rows": selected.map(|it| json!([it.key, it.value])).collect::<Vec<_>>() })
        }
    };
    assert_eq!(*result, expected, "{rows:?}");
}

/// What PostgreSQL did with a schedule, as a store that numbers its versions would report it. A
/// session that waited for a row wrote it after the other one had ended.
///
/// Returns `None` if, at repeatable read, a session reuses a key whose deletion it does not see. Then
/// two rows have one key, and snapshot isolation does not hold for keys.
fn history(schedule: &Value) -> Option<History> {
    let number = |value: &Value| value.as_u64().expect("a number");
    let mut steps: Vec<&Value> = schedule["steps"].as_array().expect("steps").iter().collect();
    steps.sort_by_key(|step| match step["unblocked_after"].as_u64() {
        Some(after) => (after, 1, number(&step["i"])),
        None => (number(&step["i"]), 0, 0),
    });
    let mut history = History::new();
    let read_committed = schedule["level"] == "RC";
    let mut table = Table { versions: Vec::new(), written: 0, read_committed };
    for key in ["x", "y"] {
        history.given(key, "0");
        let key = key.to_string();
        table.versions.push(Version { key, value: Some(0), number: 0, writer: 0, commit: Some(0) });
    }

    let mut began = BTreeMap::new();
    for (at, step) in (0..).zip(steps) {
        let (session, i, result) = (number(&step["session"]), number(&step["i"]), &step["result"]);
        let first = *began.entry(session).or_insert(i);
        let view = View { session, step: if read_committed { i } else { first } };
        let op = statement(&step["step"]);
        let done = match &op {
            _ if op == TransactionsOp::Abort || result.get("error").is_some() => {
                table.versions.retain(|it| it.writer != session || it.commit.is_some());
                vec![Statement::Abort]
            }
            TransactionsOp::Commit => {
                let own = table.versions.iter_mut().filter(|it| it.writer == session);
                own.for_each(|it| it.commit = it.commit.or(Some(i)));
                began.remove(&session);
                vec![Statement::Commit]
            }
            TransactionsOp::Insert(key, _)
                if schedule["level"] == "RR" && table.is_deleted_since(key, first) =>
            {
                return None;
            }
            _ => table.execute(view, op, result).into_iter().map(Statement::Access).collect(),
        };
        let statements = [Statement::Begin].into_iter().chain(done);
        history.call(&format!("s{session}"), statements, 2 * at, Some(2 * at + 1));
    }

    let last = table.all_seen(View { session: 0, step: u64::MAX }).into_iter();
    let last = last.filter_map(|it| Some((it.key, json!(it.value?))));
    assert_eq!(Value::Object(last.collect()), schedule["final"], "{}", schedule["id"]);
    Some(history)
}

#[test]
fn recorded_postgres_histories_satisfy_their_levels() {
    let mut weaker = 0;
    for schedule in schedules() {
        let level = match schedule["level"].as_str() {
            Some("RC") => Consistency::MonotonicAtomicView,
            Some("RR") => Consistency::SnapshotIsolation,
            _ => Consistency::Serializable,
        };
        println!("{}", schedule["id"]);
        let Some(history) = history(&schedule) else { continue };
        let report = judge(&history, &Limits::default());
        assert_eq!(report.allows(level), Some(true), "{:#?}", report.anomalies);
        weaker += usize::from(report.allows(Consistency::Serializable) == Some(false));
    }
    assert!(weaker > 0, "some schedule shows why there are levels");
}
