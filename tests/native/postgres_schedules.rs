//! What PostgreSQL answered, statement by statement, to schedules of several sessions.
//!
//! At read committed and repeatable read, the engine gives the same answers: values, rows, waits
//! and their ends, errors. At serializable, PostgreSQL may abort more than it must, since it locks
//! pages. So only the committed transactions are judged there: some serial order has to explain
//! them.
//!
//! If two waiting statements resume together and need the same row, PostgreSQL's result depends on
//! its scheduler. The engine resumes such statements in a fixed order.

use std::collections::VecDeque;

use interleave::protocols::transactions::mvcc::level::{Level, Rules};
use interleave::protocols::transactions::mvcc::store::{
    CONCURRENT_UPDATE, DEADLOCK, DEPENDENCIES, Report, Store,
};
use interleave::protocols::transactions::mvcc::versions::{TransactionId, value};
use interleave::spec::{
    DUPLICATE_KEY, HAS_FAILED, Response, Service, Transactions, TransactionsOp,
};
use serde_json::{Value, json};

use crate::{published, serial};

/// Every recorded schedule.
pub fn schedules() -> Vec<Value> {
    let files = ["postgres_schedules.jsonl", "postgres_point_schedules.jsonl"];
    let text = files.map(published::text).concat();
    let lines = text.lines().map(|line| serde_json::from_str(line).expect("JSON"));
    lines.filter(|line: &Value| line.get("steps").is_some()).collect()
}

/// The statement of a step, in the words of the service.
pub fn statement(step: &Value) -> TransactionsOp {
    let word = |place: usize| match &step[place] {
        Value::String(word) => word.clone(),
        other => other.to_string(),
    };
    let text = match &*word(0) {
        "r" => format!("read {}", word(1)),
        "scan" => "read all".to_string(),
        "w" => format!("write {} {}", word(1), word(2)),
        "inc" => format!("add {} 1", word(1)),
        "commit" => "commit".to_string(),
        "abort" | "rollback_after_error" => "abort".to_string(),
        // All other statements already use the service's syntax.
        _ => {
            let words = step.as_array().expect("a step").iter();
            let words = words.map(|word| word.as_str().map_or(word.to_string(), str::to_string));
            words.collect::<Vec<_>>().join(" ")
        }
    };
    let words: Vec<&str> = text.split(' ').collect();
    Transactions::parse(&words).unwrap_or_else(|_| panic!("an unknown step {step}"))
}

fn result(response: &Response) -> Value {
    let number = |text: &str| text.parse::<i64>().expect("a number");
    match response {
        Response::Ok => json!({ "ok": true }),
        Response::Value(value) => json!({ "value": value.as_ref().map(|value| number(value)) }),
        Response::Rows(rows) => {
            let rows = rows.iter().map(|(key, value)| json!([**key, number(value)]));
            json!({ "rows": rows.collect::<Vec<_>>() })
        }
        Response::Count(count) => json!({ "rowcount": count }),
        Response::Failed(why) if [CONCURRENT_UPDATE, DEPENDENCIES].contains(why) => {
            json!({ "error": "40001" })
        }
        Response::Failed(why) if *why == DEADLOCK => json!({ "error": "40P01" }),
        Response::Failed(why) if *why == DUPLICATE_KEY => json!({ "error": "23505" }),
        Response::Failed(why) => json!({ "error": why }),
    }
}

/// The transaction of each session, and the step whose answer it waits for.
#[derive(Default)]
struct Session {
    transaction: Option<TransactionId>,
    waits: Option<usize>,
    failed: bool,
}

/// What the engine answers to each step, in the form of the recording.
fn play(schedule: &Value, rules: &Rules) -> (Vec<Value>, Value) {
    let mut store = Store::default();
    store.versions.given("x", "0".into());
    store.versions.given("y", "0".into());
    let mut sessions: Vec<Session> = (0..8).map(|_| Session::default()).collect();
    let steps = schedule["steps"].as_array().expect("steps");
    let mut outcomes = vec![Value::Null; steps.len()];
    for (at, step) in steps.iter().enumerate() {
        let session = &mut sessions[step["session"].as_u64().expect("a session") as usize];
        let op = statement(&step["step"]);
        if std::mem::take(&mut session.failed) {
            outcomes[at] = json!({ "result": { "ok": true } });
            continue;
        }
        if session.waits.is_some() {
            // The step that still waits has no outcome, which is a difference.
            break;
        }
        let id = *session.transaction.get_or_insert_with(|| store.begin());
        session.waits = Some(at);
        let ends = matches!(op, TransactionsOp::Commit | TransactionsOp::Abort);
        let mut report = Report::default();
        store.execute(rules, id, op, &mut report);
        // There was time to notice a deadlock before the next step.
        store.end_deadlocks(rules, &mut report);
        for (who, out) in report.answers {
            let mut all = sessions.iter_mut();
            let session = all.find(|session| session.transaction == Some(who)).expect("a session");
            let asked = session.waits.take().expect("a question");
            let mut outcome = json!({ "result": result(&out.response) });
            if asked != at {
                outcome["blocked"] = json!(true);
                outcome["unblocked_after"] = json!(at);
            }
            outcomes[asked] = outcome;
            session.failed = matches!(out.response, Response::Failed(_)) && !(asked == at && ends);
            if session.failed || (asked == at && ends) {
                session.transaction = None;
            }
        }
    }
    let rows = store.versions.rows().iter().filter_map(|row| {
        let value = value(row.committed())?;
        Some((row.key.to_string(), json!(value.parse::<i64>().expect("a number"))))
    });
    (outcomes, Value::Object(rows.collect()))
}

#[test]
fn read_committed_and_repeatable_read_answer_as_postgres_did() {
    let (mut compared, mut differences) = (0, Vec::new());
    for schedule in schedules() {
        let level = match schedule["level"].as_str() {
            Some("RC") => Level::ReadCommitted,
            Some("RR") => Level::Snapshot,
            _ => continue,
        };
        differences.extend(difference(&schedule, &Rules::of(level)));
        compared += 1;
    }
    assert!(
        differences.is_empty(),
        "{} of {compared}:\n{}",
        differences.len(),
        differences.join("\n")
    );
    assert_eq!(compared, 148, "schedules at these two levels");
}

/// The first step that the engine answers differently, or else a difference in the final rows.
fn difference(schedule: &Value, rules: &Rules) -> Option<String> {
    let (outcomes, last) = play(schedule, rules);
    for (step, outcome) in schedule["steps"].as_array().expect("steps").iter().zip(outcomes) {
        let mut expected = json!({ "result": step["result"] });
        for name in ["blocked", "unblocked_after"] {
            if let Some(value) = step.get(name) {
                expected[name] = value.clone();
            }
        }
        if outcome != expected {
            return Some(format!("{} {step}: here {outcome}", schedule["id"]));
        }
    }
    (last != schedule["final"]).then(|| format!("{} leaves {last}", schedule["id"]))
}

/// PostgreSQL's answer in the form of the service.
fn response(step: &Value) -> Response {
    let result = &step["result"];
    let text = |value: &Value| value.to_string().into();
    if result.get("error").is_some() {
        return Response::Failed(HAS_FAILED);
    }
    if let Some(count) = result["rowcount"].as_u64() {
        return Response::Count(count as u32);
    }
    if let Some(rows) = result["rows"].as_array() {
        let row = |row: &Value| (row[0].as_str().expect("a key").into(), text(&row[1]));
        return Response::Rows(rows.iter().map(row).collect());
    }
    match result.get("value") {
        Some(Value::Null) => Response::Value(None),
        Some(value) => Response::Value(Some(text(value))),
        None => Response::Ok,
    }
}

/// The transactions that committed in PostgreSQL, and the rows that they left.
fn recorded(schedule: &Value) -> (Vec<serial::Said>, Vec<(String, String)>) {
    let mut sessions: Vec<serial::Said> = vec![Vec::new(); 8];
    for step in schedule["steps"].as_array().expect("steps") {
        let session = &mut sessions[step["session"].as_u64().expect("a session") as usize];
        session.push((statement(&step["step"]), response(step)));
    }
    let committed =
        |said: &serial::Said| matches!(said.last(), Some((TransactionsOp::Commit, Response::Ok)));
    let rows = schedule["final"].as_object().expect("rows").iter();
    (
        sessions.into_iter().filter(committed).collect(),
        rows.map(|(key, value)| (key.clone(), value.to_string())).collect(),
    )
}

/// Runs the sessions of a schedule on the engine. A session that had to wait sends the rest of its
/// statements later.
fn committed(schedule: &Value, rules: &Rules) -> (Vec<serial::Said>, Vec<(String, String)>) {
    struct Part {
        id: TransactionId,
        rest: VecDeque<TransactionsOp>,
        asked: Option<TransactionsOp>,
        said: serial::Said,
    }
    let mut store = Store::default();
    store.versions.given("x", "0".into());
    store.versions.given("y", "0".into());
    let mut parts: Vec<Part> = (0..8)
        .map(|_| Part { id: store.begin(), rest: VecDeque::new(), asked: None, said: Vec::new() })
        .collect();
    let mut steps = schedule["steps"].as_array().expect("steps").iter();
    loop {
        let next = steps.next();
        if let Some(step) = next {
            let part = &mut parts[step["session"].as_u64().expect("a session") as usize];
            part.rest.push_back(statement(&step["step"]));
        }
        let free = |part: &&mut Part| part.asked.is_none() && !part.rest.is_empty();
        while let Some(part) = parts.iter_mut().find(free) {
            let op = part.rest.pop_front().expect("a statement");
            // A failed transaction has no more statements.
            if store.transaction(part.id).is_none() {
                continue;
            }
            part.asked = Some(op.clone());
            let mut report = Report::default();
            store.execute(rules, part.id, op, &mut report);
            store.end_deadlocks(rules, &mut report);
            for (id, out) in report.answers {
                let part = parts.iter_mut().find(|part| part.id == id).expect("a part");
                part.said.push((part.asked.take().expect("a question"), out.response));
            }
        }
        if next.is_none() {
            break;
        }
    }
    let ended =
        |part: &Part| matches!(part.said.last(), Some((TransactionsOp::Commit, Response::Ok)));
    // A deleted row has no value.
    let rows = store.versions.rows().iter();
    let rows =
        rows.filter_map(|row| Some((row.key.to_string(), value(row.committed())?.to_string())));
    (parts.into_iter().filter(ended).map(|part| part.said).collect(), rows.collect())
}

#[test]
fn serializable_commits_have_a_serial_order_in_postgres_and_here() {
    let (mut there, mut here) = (0, [0, 0]);
    for schedule in schedules().iter().filter(|schedule| schedule["level"] == "SER") {
        let (said, rows) = recorded(schedule);
        there += said.len();
        assert!(serial::some_order_explains(&said, &rows), "{} there", schedule["id"]);
        let levels = [Level::SerializableSsi, Level::SerializableLocks];
        for (level, count) in levels.into_iter().zip(&mut here) {
            let (said, rows) = committed(schedule, &Rules::of(level));
            *count += said.len();
            assert!(serial::some_order_explains(&said, &rows), "{} {level:?}", schedule["id"]);
        }
    }
    println!("{there} transactions committed there, {here:?} here");
    assert!(there > 0, "no serializable schedule was read");
    assert!(here[0] >= there, "snapshots abort no more than they did there");
}
