//! `interleave sql`, its export, and a lesson with consoles.

use serde_json::{Value, json};

use crate::scenario_cli::{interleave_with, out};

const DEADLOCK: &str = include_str!("../../../examples/deadlock.sql");

fn sql(text: &str, options: &str) -> (Option<i32>, String) {
    let args = Vec::from_iter(["sql", "-", "--database"].into_iter().chain(options.split(' ')));
    let output = interleave_with(&args, text.as_bytes());
    (output.status.code(), out(&output) + &String::from_utf8_lossy(&output.stderr))
}

#[test]
fn the_transcript_is_golden_and_json_has_the_fields_of_the_recordings() {
    crate::expected::file("golden/sql-transcript.txt").assert_eq(&sql(DEADLOCK, "mysql").1);
    let run: Value = serde_json::from_str(&sql(DEADLOCK, "mysql --json").1).unwrap();
    let insert = "INSERT INTO accounts VALUES (14, 0)";
    assert_eq!(
        run["steps"][4],
        json!({ "session": "T1", "sql": insert, "waits": true, "ends_after": 5, "count": 1 })
    );
    assert_eq!(run["steps"][5]["error"], 1213);
    assert_eq!(run["final"], json!({ "accounts": [[10, 100], [14, 0], [20, 100]] }));
}

#[test]
fn exit_codes_tell_a_finding_from_a_refusal() {
    assert_eq!(sql(DEADLOCK, "mysql --every-order").0, Some(1));
    assert_eq!(sql(DEADLOCK, "mysql --every-order --level read_committed").0, Some(0));
    let refusal = "interleave: standard input:2:1: a SAVEPOINT is not supported\n";
    assert_eq!(sql("BEGIN; -- T1\nSAVEPOINT a;", "postgres"), (Some(2), refusal.into()));
}

#[cfg(unix)]
#[test]
fn an_export_passes_values_to_the_client_as_text() {
    let statement = "SELECT '''; echo oops; $(echo oops) `echo oops` \\ %s';";
    let (_, script) = sql(&format!("{statement} -- T1\nCOMMIT; -- T2"), "postgres --export");
    // A client that repeats its input stands in for psql.
    let script = format!("psql() {{ cat; }}\nsleep() {{ :; }}\n{script}");
    let output = std::process::Command::new("bash").args(["-c", &script]).output().unwrap();
    assert!(out(&output).contains(&format!("T1: {statement}\n")), "{output:?}");
}

#[test]
fn a_lesson_marks_the_picture_and_its_buttons_send_statements() {
    let lesson = include_bytes!("../../data/lessons/sql.md");
    let output = interleave_with(&["check", "-"], lesson);
    assert!(output.status.success(), "{output:?}");
}

#[test]
fn statements_that_lock_rows_in_opposite_orders_leave_deadlocks_undecided() {
    const TABLE: &str = "CREATE TABLE t (id INT PRIMARY KEY, v INT, u INT UNIQUE); INSERT INTO t VALUES (1, 0, 1), (2, 0, 2);";
    for (first, second, code) in [
        (
            "SELECT * FROM t ORDER BY id FOR UPDATE",
            "SELECT * FROM t ORDER BY id DESC FOR UPDATE",
            3,
        ),
        ("UPDATE t SET v = 1", "SELECT * FROM t ORDER BY id DESC FOR SHARE", 3),
        ("INSERT INTO t (id) VALUES (3), (4)", "INSERT INTO t (id) VALUES (4), (3)", 3),
        (
            "INSERT INTO t VALUES (3, 0, 7), (4, 0, 8)",
            "INSERT INTO t VALUES (5, 0, 8), (6, 0, 7)",
            3,
        ),
        (
            "INSERT INTO t (id, v) VALUES (3, 1), (4, 2)",
            "INSERT INTO t (id, v) VALUES (5, 2), (6, 1)",
            0,
        ),
        ("SELECT * FROM t ORDER BY id FOR UPDATE", "UPDATE t SET v = 1", 0),
        ("SELECT * FROM t ORDER BY id FOR SHARE", "SELECT * FROM t ORDER BY id DESC FOR SHARE", 0),
        ("UPDATE t SET v = 1", "SELECT * FROM t ORDER BY id DESC", 0),
    ] {
        for database in ["postgres", "mysql"] {
            let text = format!("{TABLE}\n{first}; -- T1\n{second}; -- T2");
            let (found, words) = sql(&text, &format!("{database} --every-order"));
            assert_eq!(found, Some(code), "{database}: {text}\n{words}");
            assert_eq!(words.contains("None has a deadlock"), code == 0, "{words}");
        }
    }
}

#[test]
fn a_misspelt_column_leaves_the_search_undecided() {
    let text = "CREATE TABLE t (id INT PRIMARY KEY, v INT);\nUPDATE t SET w = 1; -- T1\nDELETE FROM t; -- T2";
    let (code, words) = sql(text, "postgres --every-order");
    assert!(code == Some(3) && words.contains("T1 fails in every order: column"), "{words}");
}

#[test]
fn a_search_through_one_session_is_undecided() {
    let text =
        "CREATE TABLE t (id INT PRIMARY KEY);\nDELETE FROM t; -- T1\n-- the other\nDELETE FROM t;";
    let (code, words) = sql(text, "postgres --every-order");
    assert!(code == Some(3) && words.contains("needs at least two sessions"), "{words}");
}
