//! The engines against the answers of real servers, and against Hermitage.

use interleave_sql::answers::caveats;
use interleave_sql::{Dialect, Outcome, Script};
use regex::Regex;
use serde_json::{Value, json};

use super::support::{TABLE, list, read, recorded, text, text_of};

/// The recorder has read decimals as floats.
fn rounded(value: &Value) -> Value {
    match value {
        Value::Number(number) => json!({ "number": format!("{:.9}", number.as_f64().unwrap()) }),
        Value::Array(items) => items.iter().map(rounded).collect(),
        Value::Object(fields) => {
            fields.iter().map(|(name, it)| (name.clone(), rounded(it))).collect()
        }
        other => other.clone(),
    }
}

fn outcome(run: &Value) -> Value {
    let step = |step: &Value| {
        let mut rows = rounded(&step["rows"]);
        if let Some(rows) = rows.as_array_mut().filter(|_| !text(&step["sql"]).contains("ORDER BY"))
        {
            rows.sort_by_key(Value::to_string);
        }
        let fields = ["session", "waits", "ends_after", "count", "matched", "error", "rolled_back"];
        json!([rows, fields.map(|field| &step[field])])
    };
    json!([Vec::from_iter(list(&run["steps"]).iter().map(step)), rounded(&run["final"])])
}

fn agrees(script: &Script, schedule: &Value) -> bool {
    outcome(&serde_json::from_str(&script.run().unwrap().json()).unwrap()) == outcome(schedule)
}

/// Demands that so many percent of all schedules agree, and of the unmarked ones. Returns a cell of the
/// manual's table.
fn demand(set: &str, dialect: Dialect, percents: [usize; 2]) -> String {
    let all = recorded(set, dialect);
    let misses = Vec::from_iter(all.iter().filter(|it| !agrees(&read(&text_of(it), dialect), it)));
    let cells = [(percents[0], true), (percents[1], false)].map(|(percent, takes_marked)| {
        let counts = |schedule: &&Value| takes_marked || schedule["depends_on"].is_null();
        let total = all.iter().filter(counts).count();
        let missed =
            Vec::from_iter(misses.iter().copied().filter(counts).map(|it| text(&it["id"])));
        assert!(100 * missed.len() <= (100 - percent) * total, "{set}: {missed:?} of {total}");
        format!("{} of {total}", total - missed.len()).replace("1000", "1,000")
    });
    cells.join(" | ")
}

fn check(set: &str, postgres: [usize; 2], mysql: [usize; 2]) {
    let row = format!(
        "| {} | {} |",
        demand(set, Dialect::Postgres, postgres),
        demand(set, Dialect::MySql, mysql)
    );
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/docs/reference/sql-reference.md");
    let manual = std::fs::read_to_string(path).unwrap();
    assert!(manual.contains(&row), "{path} lacks the figures of {set}: {row}");
}

#[test]
fn every_directed_schedule_agrees() {
    check("directed", [100, 100], [100, 100]);
}

#[test]
fn expressions_types_and_errors_agree() {
    check("forms", [100, 100], [99, 99]);
}

/// The answers are those of PostgreSQL 15 and MySQL 9.6.
#[test]
fn a_name_in_order_by_means_what_it_means_on_the_servers() {
    for (output, postgres, mysql) in [
        ("'v', id", "v|2 v|1", "v|1 v|2"),
        ("*, v", "2|20|20 1|10|10", "2|20|20 1|10|10"),
        ("id AS v, v", "error 42702", "error 1052"),
        ("v, -id AS v", "error 42702", "10|-1 20|-2"),
        ("MAX(v) AS v, MAX(v) AS v", "20|20", "20|20"),
        ("MIN(v) AS v, MAX(v) AS v", "error 42702", "10|20"),
    ] {
        let sql = format!("{TABLE}SELECT {output} FROM t ORDER BY v DESC; -- T1");
        for (dialect, answer) in [(Dialect::Postgres, postgres), (Dialect::MySql, mysql)] {
            let db = read(&sql, dialect).run().unwrap();
            assert_eq!(db.brief(&db.steps[0]), answer, "{dialect:?}: {output}");
        }
    }
}

#[test]
fn random_schedules_agree() {
    check("random", [99, 99], [95, 99]);
}

#[test]
fn fresh_seeds_with_nulls_decimals_and_four_sessions_agree() {
    check("fresh", [99, 99], [95, 99]);
}

#[test]
fn schedules_with_changed_keys_and_composite_indexes_agree() {
    check("rare", [99, 99], [95, 99]);
}

#[test]
fn a_translated_schedule_ends_as_recorded_on_the_other_server() {
    for from in Dialect::ALL {
        for (here, there) in
            recorded("directed", from).iter().zip(recorded("directed", from.other()))
        {
            let script = read(&text_of(here), from);
            // A recording has the statements in the order in which the waits of its server let them go.
            let turns =
                |script: &Script| Vec::from_iter(script.lines.iter().map(|it| it.session.clone()));
            let mut translated = script.in_dialect(from.other()).unwrap();
            let mut lines = std::mem::take(&mut translated.lines);
            for session in turns(&read(&text_of(&there), from.other())) {
                translated
                    .lines
                    .push(lines.remove(lines.iter().position(|it| it.session == session).unwrap()));
            }
            assert!(lines.is_empty() && agrees(&translated, &there), "{translated}");
        }
    }
}

#[test]
fn a_statement_does_not_meet_its_own_heap_only_version() {
    // PostgreSQL 15.18 answers UPDATE 1.
    let text = "CREATE TABLE a (id INT PRIMARY KEY, k INT, v INT); CREATE INDEX ON a (k);
        INSERT INTO a VALUES (40, 6, 1);
        BEGIN; UPDATE a SET k = 7 WHERE id = 40; -- T2
        UPDATE a SET v = v + 3 WHERE id = 40; -- T1
        COMMIT; -- T2";
    let db = read(text, Dialect::Postgres).run().unwrap();
    assert_eq!(db.brief(&db.steps[2]), "1 row");
}

/// Pastes each test with its comments, and checks all that they say.
#[test]
fn hermitage_gives_its_published_results() {
    let (pair, other) =
        (Regex::new("([0-9]+) => ([0-9]+)").unwrap(), Regex::new("(T[0-9]) (now|to) ").unwrap());
    for (dialect, count) in [(Dialect::Postgres, 20), (Dialect::MySql, 26)] {
        let path =
            format!("{}/tests/data/hermitage_{}.json", env!("CARGO_MANIFEST_DIR"), dialect.id());
        let file: Value = serde_json::from_str(&std::fs::read_to_string(path).unwrap()).unwrap();
        assert_eq!(list(&file["cases"]).len(), count);
        for case in list(&file["cases"]) {
            let lines = Vec::from_iter(
                list(&case["steps"])
                    .iter()
                    .map(|it| ["sql", "session", "expect"].map(|field| text(&it[field]))),
            );
            let mut pasted = "create table test (id int primary key, value int); \
                insert into test (id, value) values (1, 10), (2, 20);\n"
                .to_string();
            pasted.extend(
                lines.iter().map(|[sql, session, said]| format!("{sql} -- {session}. {said}\n")),
            );
            // MySQL 9.6 no longer deadlocks in this test; `forms` has its recording.
            if text(&case["title"]).starts_with("MySQL \"serializable\" prevents Predicate-Many") {
                let notes = caveats(&read(&pasted, dialect));
                assert!(
                    notes[0].contains("MySQL 5.6")
                        && notes[0].ends_with("T1's UPDATE (statement 6) fails with 1213.")
                );
                continue;
            }
            let db = read(&pasted, dialect).run().unwrap();
            let context = format!("{}\n{}", case["title"], db.transcript());

            for (place, step) in db.steps.iter().enumerate() {
                let [sql, session, said] = lines[step.statement.at.line as usize - 2];
                assert_eq!(
                    (step.number, step.wait.is_some()),
                    (place, said.contains("BLOCKS")),
                    "{context}"
                );
                let ended = || db.steps.iter().filter(|it| it.ends_after == Some(place));
                if let Some((_, name)) = said.split_once("unblocks ") {
                    assert!(
                        ended()
                            .any(|it| it.wait.is_some() && name.starts_with(db.name(it.session))),
                        "{context}"
                    );
                }
                let failed = ended()
                    .find_map(|it| Some((db.name(it.session), it.error()?.message(dialect))));
                assert_eq!(failed.is_some(), said.to_lowercase().contains("error"), "{context}");
                if let Some((name, message)) = failed {
                    assert_eq!(
                        name,
                        other.captures(said).map_or(session, |it| it.get(1).unwrap().as_str()),
                        "{context}"
                    );
                    assert!(
                        said.contains(&message)
                            || said.contains("deadlock") && message.starts_with("Deadlock"),
                        "{context}"
                    );
                }

                let (answer, said) =
                    (db.brief(step), said.replace("the newly inserted row", "3 => 30"));
                let rows = Vec::from_iter(
                    pair.captures_iter(&said).map(|it| format!("{}|{}", &it[1], &it[2])),
                );
                assert!(rows.iter().all(|row| answer.split(' ').any(|it| it == row)), "{context}");
                // “Shows” may name only the row that matters.
                if let Some(Outcome::Rows(found)) = &step.outcome
                    && said.contains("eturns")
                {
                    assert_eq!(found.len(), rows.len(), "{sql}\n{context}");
                }
                assert!(said != "Doesn't delete anything" || answer == "0 rows", "{context}");
            }
        }
    }
}
