//! Other databases, other orders, and what an outcome depends on.

use interleave_sql::Dialect::{self, MySql, Postgres};
use interleave_sql::answers::{Ending, Search, Summary, caveats, settings};
use interleave_sql::{Level, Pasted, Script};

use super::support::{TABLE, directed, read, recorded, text_of};

fn summary(script: &Script) -> String {
    Summary::of(&script.start().unwrap(), &script.run().unwrap()).text
}

fn searched(script: &Script) -> Search {
    let mut search = Search::new(script).unwrap();
    while search.advance() {}
    search
}

fn titles(script: &Script) -> Vec<String> {
    searched(script).findings().into_iter().map(|(title, _)| title).collect()
}

#[test]
fn a_lost_update_ends_everywhere_as_on_the_servers() {
    let script = directed("lost-update-repeatable-read", Postgres);
    let all =
        Vec::from_iter(settings().map(|(dialect, level)| Ending::of(&script, dialect, level)));
    let texts = Vec::from_iter(all.iter().map(|it| it.summary_among(&all).text));
    let (lost, retry) = ("lost update", "T2 must retry");
    assert_eq!(texts, [lost, retry, retry, lost, lost, lost, "deadlock: T2 must retry"]);
}

#[test]
fn a_script_that_ends_in_a_wait_is_judged_after_the_commits() {
    let script =
        read(&format!("{TABLE}BEGIN; UPDATE t SET v = 0; -- T1\nDELETE FROM t; -- T2"), Postgres);
    assert_eq!(summary(&script), "T2 waits, no anomaly");
    assert_eq!(summary(&script.at_level(Level::RepeatableRead).unwrap()), "T2 must retry");
}

#[test]
fn a_summary_names_everyone_who_must_retry() {
    let text = "BEGIN; UPDATE t SET v = 0; -- T1\nDELETE FROM t; -- T2\nDELETE FROM t; -- T3
        DELETE FROM t; -- T4";
    let script = read(&format!("{TABLE}{text}"), Postgres).at_level(Level::RepeatableRead);
    assert_eq!(summary(&script.unwrap()), "T2, T3 and T4 must retry");
}

#[test]
fn a_summary_leaves_out_the_ids_that_the_databases_generate_differently() {
    let text = "CREATE TABLE u (id INT AUTO_INCREMENT PRIMARY KEY, v INT);
        INSERT INTO u VALUES (4, 0); INSERT INTO u (v) VALUES (0); -- T1";
    let script = read(text, MySql);
    let all =
        Vec::from_iter(settings().map(|(dialect, level)| Ending::of(&script, dialect, level)));
    for ending in &all {
        assert_eq!(ending.summary_among(&all).text, "no anomaly");
    }
}

#[test]
fn the_status_of_a_search_tells_what_it_has_found() {
    let text = "BEGIN; DELETE FROM t WHERE id = 1; DELETE FROM t WHERE id = 2; COMMIT; -- T1
        BEGIN; DELETE FROM t WHERE id = 2; DELETE FROM t WHERE id = 1; COMMIT; -- T2";
    let status = searched(&read(&format!("{TABLE}{text}"), Postgres)).status();
    assert!(status.contains("At least one has a deadlock."), "{status}");
    let status = searched(&directed("lost-update-read-committed", Postgres)).status();
    assert!(status.contains("a result that no serial order gives."), "{status}");
}

#[test]
fn a_stopped_search_tells_its_finding_and_rules_nothing_out() {
    let mut search = Search::new(&directed("lost-update-read-committed", Postgres)).unwrap();
    while search.findings().is_empty() {
        assert!(search.advance());
    }
    let status = search.status();
    let ending = "% of all. At least one has a result that no serial order gives.";
    assert!(status.ends_with(ending), "{status}");
}

#[test]
fn the_classic_anomalies_get_their_names() {
    for (id, name) in [
        ("dirty-read-read-uncommitted", "dirty read"),
        ("snapshot-start-read-committed", "non-repeatable read"),
        ("phantom-read-committed", "phantom"),
        ("read-skew-read-committed", "read skew"),
        ("write-skew-repeatable-read", "write skew"),
        ("read-only-repeatable-read", "read-only anomaly"),
        ("decrement-read-committed", "T2 waits, no anomaly"),
        ("read-skew-repeatable-read", "no anomaly"),
    ] {
        assert_eq!(summary(&directed(id, MySql)), name, "{id}");
    }
}

#[test]
fn no_order_of_a_directed_question_has_an_anomaly_at_serializable() {
    for dialect in Dialect::ALL {
        for schedule in recorded("directed", dialect) {
            let text = text_of(&schedule);
            if text.contains("SERIALIZABLE") {
                let found = titles(&read(&text, dialect).at_level(Level::Serializable).unwrap());
                assert!(found.iter().all(|title| title.contains("deadlock")), "{found:?}\n{text}");
            }
        }
    }
}

#[test]
fn the_search_finds_the_shortest_order_from_a_harmless_one() {
    for (id, dialect, title, ending) in [
        ("lock-order-read-committed", Postgres, "A deadlock after 6 statements", "deadlock"),
        ("gap-deadlock-repeatable-read", MySql, "A deadlock after 8 statements", "deadlock"),
        ("write-skew-repeatable-read", Postgres, "A write skew after 8 statements", "write skew"),
    ] {
        let mut script = directed(id, dialect);
        script.lines.sort_by_key(|line| line.session.clone());
        assert_eq!(summary(&script), "no anomaly");
        let [(found, order)] = &searched(&script).findings()[..] else { panic!("{id}") };
        assert_eq!(found, title);
        assert!(summary(order).starts_with(ending));
    }
    assert!(titles(&directed("gap-deadlock-read-committed", MySql)).is_empty());
}

#[test]
fn the_number_of_orders_is_the_binomial_coefficient() {
    let own = |id| {
        format!(
            "BEGIN; {} -- T{id}\n",
            format!("UPDATE t SET v = v + 1 WHERE id = {id};").repeat(5)
        )
    };
    let search = searched(&read(&format!("{TABLE}{}{}", own(1), own(2)), Postgres));
    // Five statements and a COMMIT each: 12 choose 6.
    assert_eq!((search.orders, (search.progress * 100.0).round()), (924, 100.0));
}

#[test]
fn generated_ids_are_no_anomaly() {
    let text = "CREATE TABLE t (id SERIAL PRIMARY KEY, v INT);
        BEGIN; INSERT INTO t (v) VALUES (1); INSERT INTO t (v) VALUES (2) RETURNING id, xmin; -- T1
        INSERT INTO t (v) VALUES (3); -- T2";
    assert!(titles(&read(text, Postgres)).is_empty());
}

/// The recorder has played each schedule again with other plans, and without purge.
#[test]
fn a_dependence_that_a_server_has_shown_gets_its_note() {
    for dialect in Dialect::ALL {
        let (mut proven, mut silent) = (0, Vec::new());
        for schedule in ["directed", "random"].into_iter().flat_map(|set| recorded(set, dialect)) {
            let Some(variants) = schedule.get("differs_with") else { continue };
            let cause = if variants[0] == "no purge" { "purge" } else { "planner" };
            proven += 1;
            if !caveats(&read(&text_of(&schedule), dialect)).iter().any(|it| it.contains(cause)) {
                silent.push(schedule["id"].clone());
            }
        }
        assert!(proven > 0 && silent.is_empty(), "{silent:?} of {proven}");
        assert!(caveats(&directed("lost-update-read-committed", dialect)).is_empty());
    }
}

#[test]
fn three_inserts_of_one_key_deadlock_and_the_victim_is_a_race() {
    let inserts =
        [1, 2, 3].map(|it| format!("BEGIN; INSERT INTO t VALUES (5, 0); -- T{it}\n")).concat();
    let script = read(&format!("{TABLE}{inserts}ROLLBACK; -- T1"), MySql);
    assert!(summary(&script).starts_with("deadlock"));
    assert!(caveats(&script)[0].contains("a race between sessions"));
}

#[test]
fn an_order_of_the_longest_script_can_be_read_again() {
    let own = "BEGIN; SELECT v FROM t; UPDATE t SET v = 0;";
    let text = format!("{TABLE}{}\n{own} -- T1\n{own} -- T2\n", "SELECT 1;".repeat(192));
    assert!(Pasted::read(&format!("{text}SELECT 1;"), Postgres).is_err());
    let (_, order) = searched(&read(&text, Postgres)).findings().remove(0);
    assert_eq!(read(&order.to_string(), Postgres).lines.len(), 8);
}

#[test]
fn a_read_that_misses_part_of_a_change_names_the_row() {
    let text = "BEGIN; SELECT * FROM t; -- T1\nUPDATE t SET v = v + 5; -- T2
        UPDATE t SET v = v + 1 WHERE id = 1; SELECT * FROM t; -- T1";
    let db = read(&format!("{TABLE}{text}"), MySql).run().unwrap();
    assert_eq!(db.brief(&db.steps[4]), "1|16 2|20");
    assert!(db.narrate(db.events[4]).1.contains("hides T2's change of the row id = 2"));
}
