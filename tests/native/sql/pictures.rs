//! What the picture beside the consoles shows.

use interleave::draw::{Point, Theme, consoles, svg};
use interleave::scenario::staging::Staging;
use interleave::view::consoles::Consoles;
use interleave_sql::Dialect;

use super::support::{TABLE, read, recorded, text_of};

const SNAPSHOT: &str = "BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT * FROM t; -- T1\n";

fn after(statements: &str) -> Consoles {
    read(&format!("{TABLE}{statements}"), Dialect::Postgres).run().unwrap().consoles()
}

fn on_a_phone(shown: &Consoles) -> String {
    svg::write(&consoles::stage(shown, &Staging::default(), (390.0, 330.0)), Theme::Light)
}

#[test]
fn a_small_picture_keeps_the_versions_that_the_sessions_see() {
    let updates = "UPDATE t SET v = v + 1 WHERE id = 2;".repeat(5);
    let file =
        on_a_phone(&after(&format!("UPDATE t SET v = 11 WHERE id = 1; {SNAPSHOT}{updates} -- T2")));
    for words in ["2 of 6 versions", "v = 20", "T1 sees this", "v = 25", "T2 sees this"] {
        assert!(file.contains(words), "{words}");
    }
}

#[test]
fn a_failed_session_keeps_the_outdated_version_that_it_saw() {
    let shown = after(&format!(
        "{SNAPSHOT}UPDATE t SET v = 0 WHERE id = 2; -- T2\nUPDATE t SET v = 1; -- T1"
    ));
    assert_eq!(shown.rows[0].versions[0].values, "v = 20");
    assert_eq!(shown.rows[0].versions[0].readers, [(0, "T2 began after the snapshot".into())]);
    let file = on_a_phone(&shown);
    assert!(file.contains("T1 saw this") && !file.contains("T1 sees"));
}

#[test]
fn a_rolled_back_version_stands_apart_from_the_chain() {
    let shown = after("BEGIN; UPDATE t SET v = 1; ROLLBACK; UPDATE t SET v = 2; -- T1");
    let versions = shown.rows[0].versions.iter().map(|it| (&*it.values, it.is_rolled_back));
    assert_eq!(Vec::from_iter(versions), [("v = 10", false), ("v = 2", false), ("v = 1", true)]);
}

#[test]
fn a_statement_that_is_held_back_is_the_latest_only_until_the_next() {
    let text = "BEGIN; DELETE FROM t; -- T1\nDELETE FROM t; SELECT 2; -- T2\n";
    for (more, latest) in [("", "SELECT 2;"), ("SELECT 1; -- T1", "SELECT 1;")] {
        let shown = after(&format!("{text}{more}"));
        assert_eq!(shown.entries[shown.latest.unwrap()].statement.as_deref(), Some(latest));
    }
}

#[test]
fn a_rolled_back_row_says_so_and_values_stay_text() {
    let text =
        "CREATE TABLE t (id INT PRIMARY KEY, s TEXT); INSERT INTO t VALUES (1, '<b>&'), (2, '');
        BEGIN; INSERT INTO t VALUES (3, ''); ROLLBACK; -- T1";
    let shown = read(text, Dialect::Postgres).run().unwrap().consoles();
    let file = svg::write(&consoles::inside(&shown, &Staging::default(), 400.0), Theme::Light);
    assert!(
        file.contains("rolled back") && file.contains("&lt;b&gt;&amp;") && !file.contains("<b>")
    );
}

#[test]
fn the_picture_marks_the_rows_that_a_select_returns_and_fits_its_stage() {
    for dialect in Dialect::ALL {
        for schedule in &recorded("random", dialect)[..60] {
            let mut script = read(&text_of(schedule), dialect);
            script.lines.truncate(script.lines.len() * 2 / 3);
            let shown = script.run().unwrap().consoles();
            for (session, console) in shown.sessions.iter().enumerate() {
                let asked =
                    read(&format!("{script}SELECT COUNT(s) FROM a; -- {}", console.name), dialect)
                        .run()
                        .unwrap();
                let answer = asked
                    .steps
                    .iter()
                    .find(|it| it.number == script.lines.len())
                    .map(|it| asked.brief(it));
                let rows = shown
                    .rows
                    .iter()
                    .filter(|row| row.title.starts_with("a,"))
                    .flat_map(|row| &row.versions);
                let seen = rows.filter(|it| {
                    it.values != "deleted" && it.readers.iter().any(|it| it.0 == session)
                });
                // The query may have waited or failed.
                if let Some(Ok(count)) = answer.map(|it| it.parse::<usize>())
                    && !asked.consoles().is_deadlock
                {
                    assert_eq!(seen.count(), count, "{} in\n{script}", console.name);
                }
            }
            for (width, height) in [(390.0, 300.0), (720.0, 330.0)] {
                let drawing = consoles::stage(&shown, &Staging::default(), (width, height));
                drawing.placed(Point::default()).visit_texts(
                    Point::default(),
                    &mut |text, area| {
                        assert!(
                            area.at.x + area.width <= width && area.at.y + area.height <= height,
                            "{text:?}"
                        );
                    },
                );
            }
        }
    }
}
