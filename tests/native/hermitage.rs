//! Hermitage: what databases do when transactions meet, step by step and as a table.
//!
//! The cases and the table are those of *Hermitage* by Martin Kleppmann (CC BY 4.0). The engine
//! runs the cases for PostgreSQL statement by statement. The rows of the table for the engine's
//! levels are compared with what random schedules find.

use interleave::protocols;
use interleave::protocols::transactions::mvcc::level::{Level, Rules};
use interleave::protocols::transactions::mvcc::store::{
    CONCURRENT_UPDATE, DEPENDENCIES, Report, Store,
};
use interleave::protocols::transactions::mvcc::versions::TransactionId;
use interleave::scenario::anomalies;
use interleave::spec::{Response, Service, Transactions};
use serde_json::Value;

use crate::published;

/// The statements of the cases in our words. What is not listed is an error of this test.
const STATEMENTS: &[(&str, &str)] = &[
    ("commit", "commit"),
    ("abort", "abort"),
    ("select * from test", "read all"),
    ("select * from test where id = 1", "read 1"),
    ("select * from test where id = 2", "read 2"),
    ("select * from test where id in (1,2)", "read all"),
    ("select * from test where value = 20", "read =20"),
    ("select * from test where value = 30", "read =30"),
    ("select * from test where value % 3 = 0", "read %3"),
    ("select * from test where value % 5 = 0", "read %5"),
    ("update test set value = value + 10", "add all 10"),
    ("update test set value = value + 5 where id = 2", "add 2 5"),
    ("update test set value = 12 where value = 10", "write =10 12"),
    ("delete from test where value = 20", "delete =20"),
    ("insert into test (id, value) values(3, 30)", "insert 3 30"),
    ("insert into test (id, value) values(4, 42)", "insert 4 42"),
];

fn statement(sql: &str) -> String {
    if let Some((_, ours)) = STATEMENTS.iter().find(|(known, _)| *known == sql) {
        return ours.to_string();
    }
    let words: Vec<&str> = sql.split(' ').collect();
    match words.as_slice() {
        ["update", "test", "set", "value", "=", value, "where", "id", "=", id] => {
            format!("write {id} {value}")
        }
        _ => panic!("an unknown statement: {sql}"),
    }
}

/// What a case says that a statement shows: `1 => 11, 2 => 21`.
fn rows(expected: &str) -> Vec<(String, String)> {
    let pairs = expected.split(", ").filter_map(|part| part.split_once(" => "));
    let number = |text: &str| text.split(' ').next_back().unwrap_or_default().to_string();
    let first = |text: &str| text.split(' ').next().unwrap_or_default().to_string();
    pairs.map(|(key, value)| (number(key), first(value))).collect()
}

fn shown(response: &Response, asked: &str) -> Vec<(String, String)> {
    let key = asked.split(' ').next_back().unwrap_or_default().to_string();
    match response {
        Response::Value(value) => {
            value.iter().map(|value| (key.clone(), value.to_string())).collect()
        }
        Response::Rows(rows) => {
            rows.iter().map(|(key, value)| (key.to_string(), value.to_string())).collect()
        }
        other => panic!("{asked} is answered {other:?}"),
    }
}

struct Case {
    rules: Rules,
    store: Store,
    /// The transaction of T1, T2 or T3, and its waiting statement.
    sessions: [(Option<TransactionId>, Option<String>); 4],
}

impl Case {
    /// Sends a statement, and returns all answers that the store then gives.
    fn say(&mut self, session: usize, asked: &str) -> Vec<(usize, String, Response)> {
        let words: Vec<&str> = asked.split(' ').collect();
        let op = Transactions::parse(&words).expect("a statement");
        let id = *self.sessions[session].0.get_or_insert_with(|| self.store.begin());
        self.sessions[session].1 = Some(asked.to_string());
        let mut report = Report::default();
        self.store.execute(&self.rules, id, op, &mut report);
        let mut answers = Vec::new();
        for (who, out) in report.answers {
            let mut all = self.sessions.iter_mut().enumerate();
            let (place, session) = all.find(|(_, it)| it.0 == Some(who)).expect("a session");
            answers.push((place, session.1.take().expect("a question"), out.response));
            if self.store.transaction(who).is_none() {
                session.0 = None;
            }
        }
        answers
    }
}

/// Compares the answers to a step with what its case says.
fn compare(title: &str, step: &Value, session: usize, answers: &[(usize, String, Response)]) {
    let expected = step["expect"].as_str().expect("an expectation");
    let own = answers.iter().find(|(who, ..)| *who == session);
    let other = answers.iter().find(|(who, ..)| *who != session);
    let failed = |answer: Option<&(usize, String, Response)>| match answer {
        Some((_, _, Response::Failed(why))) => Some(*why),
        _ => None,
    };
    let place = format!("{title}: {step} gives {answers:?}");
    let (now, later) = (expected.contains("ERROR"), expected.contains("T2 now prints"));
    let why = match expected.contains("dependencies") {
        true => DEPENDENCIES,
        false => CONCURRENT_UPDATE,
    };
    match expected {
        "BLOCKS" => assert!(own.is_none(), "{place}"),
        _ if later => assert_eq!(failed(other), Some(why), "{place}"),
        _ if now => assert_eq!(failed(own), Some(why), "{place}"),
        _ => assert_eq!(failed(own), None, "{place}"),
    }
    if expected.starts_with("This unblocks T2") {
        assert!(other.is_some() && failed(other).is_none(), "{place}");
    }
    let wanted = match expected {
        "Returns nothing" | "Still returns nothing" => Vec::new(),
        "Returns the newly inserted row" => vec![("3".to_string(), "30".to_string())],
        _ if expected.contains("=>") => rows(expected),
        _ => return,
    };
    let (_, asked, response) = own.expect("an answer");
    let shown = shown(response, asked);
    // Some cases name only the rows that matter.
    assert!(wanted.iter().all(|row| shown.contains(row)), "{place}");
    assert!(!wanted.is_empty() || shown.is_empty(), "{place}");
}

#[test]
fn the_cases_for_postgres_go_as_they_did_there() {
    let data = published::json("hermitage_postgres.json");
    let cases = data["cases"].as_array().expect("cases");
    for case in cases {
        let title = case["title"].as_str().expect("a title");
        let level = match title.split('"').nth(1) {
            Some("read committed") => Level::ReadCommitted,
            Some("repeatable read") => Level::Snapshot,
            Some("serializable") => Level::SerializableSsi,
            other => panic!("an unknown level {other:?}"),
        };
        let mut store = Store::default();
        store.versions.given("1", "10".into());
        store.versions.given("2", "20".into());
        let rules = Rules::of(level);
        let mut run = Case { rules, store, sessions: Default::default() };
        for step in case["steps"].as_array().expect("steps") {
            let sql = step["sql"].as_str().expect("a statement").trim_end_matches(';');
            let session = match step["session"].as_str().expect("a session") {
                "T1" => 1,
                "T2" => 2,
                "T3" => 3,
                _ => 0,
            };
            // The snapshot comes with the first statement, not with `begin`.
            if sql.starts_with("begin") {
                continue;
            }
            // A failed transaction is already rolled back.
            if sql == "abort" && run.sessions[session].0.is_none() {
                continue;
            }
            let answers = run.say(session, &statement(sql));
            compare(title, step, session, &answers);
        }
    }
    assert_eq!(cases.len(), 20);
}

/// The rows of the table whose levels the engine has.
const ROWS: &[(&str, &str, &str)] = &[
    ("MySQL/InnoDB", "read uncommitted", "read_uncommitted"),
    ("PostgreSQL", "read committed", "read_committed"),
    ("MS SQL Server", "repeatable read", "repeatable_read"),
    ("PostgreSQL", "repeatable read", "snapshot"),
    ("MySQL/InnoDB", "serializable", "serializable_locks"),
    ("PostgreSQL", "serializable", "serializable_ssi"),
];

#[test]
fn every_level_lets_through_and_stops_what_the_table_says() {
    let data = published::json("hermitage_matrix.json");
    let entry = protocols::find("mvcc").expect("the protocol");
    let found = anomalies::table(entry, anomalies::SEEDS).expect("levels");
    for (dbms, level, word) in ROWS {
        let rows = data["rows"].as_array().expect("rows");
        let row = rows.iter().find(|row| row["dbms"] == *dbms && row["level"] == *level);
        let prevents = row.expect("the row")["prevents"].as_object().expect("anomalies");
        let ours = found.rows.iter().find(|row| row.word == *word).expect("the level");
        for (anomaly, prevented) in prevents {
            let shown = ours.shown.iter().any(|kind| kind.id() == anomaly);
            // "Some" cases are prevented: others are not.
            let expected = prevented != &Value::Bool(true);
            assert_eq!(shown, expected, "{word}: {anomaly}");
        }
    }
}
