//! Histories of transactions that others recorded or published, with their verdicts.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;

use interleave::check::Limits;
use interleave::check::isolation::{Anomaly, History, Kind, Report, judge};
use interleave::exchange::jepsen::recording;
use interleave::service::{Access, Consistency, Found, Rows, Statement, TransactionsOp};
use serde_json::{Value, json};

use crate::postgres_schedules::{schedules, statement};
use crate::published;

/// The names and texts of the files that begin and end like this.
fn files(begin: &str, end: &str) -> Vec<(String, String)> {
    let read = |path: &PathBuf| {
        let name = path.file_name().expect("a name").to_string_lossy().into_owned();
        (name, std::fs::read_to_string(path).expect("a text"))
    };
    published::files(begin, end).iter().map(read).collect()
}

/// The levels by the names that Elle has for them.
const ELLE: [(&str, Consistency); 7] = [
    ("read-uncommitted", Consistency::ReadUncommitted),
    ("read-committed", Consistency::ReadCommitted),
    ("monotonic-atomic-view", Consistency::MonotonicAtomicView),
    ("repeatable-read", Consistency::RepeatableRead),
    ("snapshot-isolation", Consistency::SnapshotIsolation),
    ("serializable", Consistency::Serializable),
    ("strong-serializable", Consistency::StrictSerializable),
];

#[test]
fn generated_histories_have_the_verdicts_of_elle() {
    for (file, text) in files("elle_list_append_", ".jsonl") {
        let recordings = recording::read(&text).expect(&file);
        let lines = text.lines().map(|line| serde_json::from_str::<Value>(line).expect("JSON"));
        let cases: Vec<Value> = lines.filter(|line| line.get("history").is_some()).collect();
        assert_eq!(cases.len(), recordings.len());
        let mut broken = 0;
        for (case, recording) in cases.iter().zip(recordings) {
            let id = &case["id"];
            let report = judge(&recording.transactions().expect(&file), &Limits::default());
            let not = ["not_", "also_not"].map(|field| case[field].as_array().expect(field));
            let not: Vec<&str> = not.into_iter().flatten().filter_map(Value::as_str).collect();
            for (name, level) in ELLE {
                let allowed = report.allows(level);
                // Elle does not look for transactions that vanish.
                let vanished = level == Consistency::MonotonicAtomicView
                    && report.against(level).is_some_and(|found| found.kind == Kind::Otv);
                let expected = !not.contains(&name) && !vanished;
                assert_eq!(allowed, Some(expected), "{file} {id} {name}: {:#?}", report.anomalies);
            }
            broken += usize::from(!not.is_empty());
        }
        println!("{file}: {} histories, {broken} of them broken", cases.len());
        assert!(broken > 0 && broken < cases.len());
    }
}

/// `ok ax1 ry[1,2]`, `p0 fail a253:1,3`, as events. Operations of a process such as `p0` end at
/// once; all others are concurrent.
fn published(ops: &[Value]) -> String {
    let mut events: Vec<(bool, Value)> = Vec::new();
    let mut ends = Vec::new();
    for (place, op) in ops.iter().enumerate() {
        let words: Vec<&str> = op.as_str().expect("a text").split(' ').collect();
        let sequential = words[0].strip_prefix('p').is_some_and(|rest| rest.parse::<u32>().is_ok());
        let words = &words[usize::from(sequential)..];
        let process = format!("t{place}");
        let kind = words[0];
        if !["ok", "fail", "info", "invoke"].contains(&kind) {
            continue;
        }
        let steps = words[1..].iter().take_while(|word| !word.starts_with('('));
        let value: Vec<Value> = steps.flat_map(|word| published_steps(word)).collect();
        events.push((true, json!({"type": "invoke", "process": process, "value": value})));
        if kind != "invoke" {
            let end = json!({"type": kind, "process": process, "value": value});
            if sequential { events.push((true, end)) } else { ends.push((false, end)) }
        }
    }
    let events = events.into_iter().chain(ends);
    events.map(|(_, event)| event.to_string() + "\n").collect()
}

/// `ax1`, `a253:1,3,4`, `rx[1,2]`, `ry?`, `ry`.
fn published_steps(word: &str) -> Vec<Value> {
    let (kind, rest) = word.split_at(1);
    let list = |text: &str| -> Vec<Value> {
        text.split(',').filter(|item| !item.is_empty()).map(|item| item.into()).collect()
    };
    match (kind, rest.split_once('[')) {
        ("r", Some((key, found))) => vec![json!(["r", key, list(found.trim_end_matches(']'))])],
        ("r", None) => vec![json!(["r", rest.trim_end_matches('?'), null])],
        _ => {
            let (key, elements) = rest.split_once(':').unwrap_or_else(|| rest.split_at(1));
            list(elements).into_iter().map(|element| json!(["append", key, element])).collect()
        }
    }
}

/// Our level that is broken if Elle's model is: the model itself, or the weakest that includes it.
fn broken_with(model: &str) -> Consistency {
    match model {
        "consistent-view" | "read-atomic" => Consistency::SnapshotIsolation,
        "strict-serializable"
        | "strong-snapshot-isolation"
        | "strong-session-snapshot-isolation" => Consistency::StrictSerializable,
        _ => ELLE.iter().find(|(name, _)| *name == model).expect(model).1,
    }
}

#[test]
fn published_cases_are_judged_as_published() {
    for (file, text) in files("elle_published_cases", ".json") {
        let whole: Value = serde_json::from_str(&text).expect(&file);
        let cases = whole["cases"].as_array().expect("cases");
        println!("{file}: {} cases", cases.len());
        for case in cases {
            let name = &case["name"];
            let text = published(case["ops"].as_array().expect("ops"));
            let recordings = recording::read(&text).expect("events");
            let history = recordings[0].transactions();
            if case["anomaly"].as_str().is_some_and(|anomaly| anomaly.contains("(error")) {
                assert!(history.expect_err("an error").contains("a second time"), "{name}");
                continue;
            }
            let report = judge(&history.expect("transactions"), &Limits::default());
            let models = |field: &str| -> Vec<String> {
                let models = case[field].as_array().expect("models").iter();
                models.map(|model| model.as_str().expect("a name").to_string()).collect()
            };
            for model in models("violates") {
                let level = broken_with(&model);
                assert_eq!(report.allows(level), Some(false), "{name}: {model}; {report:#?}");
            }
            for model in models("does_not_violate") {
                let model = model.split(' ').next().unwrap_or_default();
                let level = broken_with(model);
                assert_eq!(report.allows(level), Some(true), "{name}: {model}; {report:#?}");
            }
        }
    }
}

#[test]
fn levels_forbid_what_databases_of_that_level_prevent() {
    // After Hermitage by Martin Kleppmann (github.com/ept/hermitage, CC BY 4.0).
    for (file, text) in files("hermitage_matrix", ".json") {
        let whole: Value = serde_json::from_str(&text).expect(&file);
        let mut seen: BTreeMap<(String, String), bool> = BTreeMap::new();
        for row in whole["rows"].as_array().expect("rows") {
            let actual = row["actual"].as_str().expect("a level").replace(' ', "-");
            let (_, level) = ELLE.iter().find(|(name, _)| *name == actual).expect(&actual);
            for (id, prevented) in row["prevents"].as_object().expect("anomalies") {
                let kind = Kind::ALL.into_iter().find(|kind| kind.id() == id).expect(id);
                let (transactions, edges, explanation) = (Vec::new(), Vec::new(), Vec::new());
                let forbidden =
                    Anomaly { kind, transactions, edges, explanation }.forbidden_by(*level);
                assert!(!forbidden || *prevented != json!(false), "{row}: {id}");
                let here = seen.entry((actual.clone(), id.clone())).or_insert(forbidden);
                *here |= *prevented != json!(true);
            }
        }
        // If a level does not forbid an anomaly, some database of that level shows it. Read
        // committed is the exception: the only database with exactly this level prevents more than
        // it has to.
        for ((level, id), reason) in seen {
            assert!(reason || level == "read-committed", "{level} {id}");
        }
    }
}

/// A version of a row, and the session that holds it until it commits. A deleted row has no value.
struct Row {
    key: String,
    value: Option<i64>,
    version: u64,
    writer: Option<u64>,
}

/// The rows as PostgreSQL holds them. A session locks each row that it writes, so the versions of a
/// row come in the order of the writes.
struct Table {
    rows: Vec<Row>,
    written: u64,
}

impl Table {
    fn last(&self, key: &str) -> &Row {
        self.rows.iter().rfind(|row| row.key == key).expect("a row")
    }

    /// The last versions of the selected rows: keys, values and numbers.
    fn select(&self, rows: &Rows) -> Vec<(String, i64, u64)> {
        let keys: BTreeSet<&String> = self.rows.iter().map(|row| &row.key).collect();
        let last = keys.into_iter().map(|key| self.last(key));
        let last = last.filter_map(|row| Some((row.key.clone(), row.value?, row.version)));
        last.filter(|(key, value, _)| rows.select(key, Some(&value.to_string()))).collect()
    }

    /// The accesses, or the end, of a statement that did not fail.
    fn execute(&mut self, session: u64, op: TransactionsOp, result: &Value) -> Vec<Statement> {
        let found =
            |value: &Value| Found::Value(value.as_i64().map(|value| value.to_string().into()));
        match op {
            TransactionsOp::Begin => Vec::new(),
            TransactionsOp::Commit => {
                let own = self.rows.iter_mut().filter(|row| row.writer == Some(session));
                own.for_each(|row| row.writer = None);
                vec![Statement::Commit]
            }
            TransactionsOp::Abort => {
                self.rows.retain(|row| row.writer != Some(session));
                vec![Statement::Abort]
            }
            TransactionsOp::Read(Rows::Key(key)) | TransactionsOp::Lock(Rows::Key(key)) => {
                vec![Statement::Access(Access::Read { key, found: found(&result["value"]) })]
            }
            TransactionsOp::Read(Rows::Where(predicate))
            | TransactionsOp::Lock(Rows::Where(predicate)) => {
                let rows = result["rows"].as_array().expect("rows").iter();
                let rows = rows.map(|row| (row[0].as_str().expect("a key").into(), found(&row[1])));
                vec![Statement::Access(Access::Scan { predicate, rows: rows.collect() })]
            }
            TransactionsOp::Insert(key, value) => {
                vec![self.write(session, &key, value.parse().ok())]
            }
            TransactionsOp::Write(rows, value) => {
                let rows = self.select(&rows).into_iter();
                rows.map(|(key, ..)| self.write(session, &key, value.parse().ok())).collect()
            }
            TransactionsOp::Delete(rows) => {
                let rows = self.select(&rows).into_iter();
                rows.map(|(key, ..)| self.write(session, &key, None)).collect()
            }
            TransactionsOp::Add(rows, more) => {
                let rows = self.select(&rows).into_iter();
                let add = |(key, value, version): (String, i64, u64)| {
                    let found = Found::Version(version);
                    let read = Access::Read { key: key.as_str().into(), found };
                    [Statement::Access(read), self.write(session, &key, Some(value + more))]
                };
                rows.flat_map(add).collect()
            }
        }
    }

    fn write(&mut self, session: u64, key: &str, value: Option<i64>) -> Statement {
        self.written += 1;
        let (version, writer) = (self.written, Some(session));
        self.rows.push(Row { key: key.to_string(), value, version, writer });
        let value = value.map(|value| value.to_string().into());
        Statement::Access(Access::Write { key: key.into(), value, version: Some(version) })
    }
}

/// What PostgreSQL did with a schedule, as a store that numbers its versions would report it. A
/// session that waited for a row wrote it after the other one had ended.
fn postgres(schedule: &Value) -> History {
    let mut history = History::new();
    let mut steps: Vec<&Value> = schedule["steps"].as_array().expect("steps").iter().collect();
    steps.sort_by_key(|step| match step["unblocked_after"].as_u64() {
        Some(after) => (after, 1, step["i"].as_u64()),
        None => (step["i"].as_u64().expect("a number"), 0, None),
    });
    let mut table = Table { rows: Vec::new(), written: 0 };
    for key in ["x", "y"] {
        history.given(key, "0");
        table.rows.push(Row { key: key.to_string(), value: Some(0), version: 0, writer: None });
    }
    for (at, step) in steps.into_iter().enumerate() {
        let session = step["session"].as_u64().expect("a session");
        let result = &step["result"];
        let done = match (statement(&step["step"]), result.get("error")) {
            (op, None) => table.execute(session, op, result),
            // A commit that fails rolls back. After any other error the session does it itself.
            (TransactionsOp::Commit, Some(_)) => {
                table.execute(session, TransactionsOp::Abort, result)
            }
            (_, Some(_)) => Vec::new(),
        };
        let statements = [Statement::Begin].into_iter().chain(done);
        history.call(&format!("s{session}"), statements, 2 * at as u64, Some(2 * at as u64 + 1));
    }
    for Row { key, .. } in &table.rows {
        let last = schedule["final"].get(key).and_then(Value::as_i64);
        assert_eq!(table.last(key).value, last, "{}", schedule["id"]);
    }
    history
}

#[test]
fn recorded_postgres_histories_satisfy_their_levels() {
    let schedules = schedules();
    let mut weaker = 0;
    for schedule in &schedules {
        let level = match schedule["level"].as_str() {
            Some("RC") => Consistency::MonotonicAtomicView,
            Some("RR") => Consistency::SnapshotIsolation,
            _ => Consistency::Serializable,
        };
        let report: Report = judge(&postgres(schedule), &Limits::default());
        let allowed = report.allows(level);
        assert_eq!(allowed, Some(true), "{}: {:#?}", schedule["id"], report.anomalies);
        weaker += usize::from(report.allows(Consistency::Serializable) == Some(false));
    }
    println!("{weaker} schedules are not serializable, and did not promise it");
    assert!(weaker > 0 || schedules.is_empty(), "some schedule shows why there are levels");
}
