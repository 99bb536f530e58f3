//! Pasted, refused, oversized and damaged SQL.

use interleave_sql::Dialect::{self, MySql, Postgres};
use interleave_sql::answers::{Ending, caveats};
use interleave_sql::{Level, Pasted, Refusal};
use proptest::prelude::*;
use proptest::sample::Index;
use proptest::test_runner::{Config, RngSeed, TestRunner};

use super::support::{TABLE, read, recorded, text_of};

fn refusal(text: &str, dialect: Dialect) -> Refusal {
    Pasted::read(text, dialect)
        .and_then(|it| it.script.run())
        .err()
        .unwrap_or_else(|| panic!("accepted: {text}"))
}

#[test]
fn every_way_to_name_sessions_gives_the_same_script() {
    let usual =
        read(&format!("{TABLE}BEGIN; -- T1\nSELECT * FROM t; -- T1\nDELETE FROM t; -- T2"), MySql);
    for text in [
        "-- T1\nBEGIN;\nSELECT *\n  FROM t; -- T2 is not here yet\n\n-- T2\nDELETE FROM t;",
        "/* Session 1 */ BEGIN; SELECT * FROM t;\r\n# In connection #2:\r\nDELETE FROM t",
        "BEGIN -- tx1\nSELECT * FROM t\nDELETE FROM t -- TX2, BLOCKS",
        "==session1==\nBEGIN; SELECT * FROM t;\nSession 2\nDELETE FROM t;",
        "-- First session\nBEGIN;\n-- but Session 2 has it\nSELECT * FROM t;\n-- Finally, in terminal 2, delete\nDELETE FROM t;",
        "-- 事务1\nBEGIN;\n-- all rows in t2\nSELECT * FROM t;\n-- Now in the second window\nDELETE FROM t;",
        "-- Session one\nBEGIN; SELECT * FROM t;\n-- 2nd connection\nDELETE FROM t;",
        "In session 1:\nBEGIN; SELECT * FROM t\\G\n**** 1. row ****\nid: 1\n a: 2\n1 row in set\nThen in session 2:\nDELETE FROM t;",
        "T1> BEGIN;\nT1: SELECT * FROM t;\nsession2> DELETE FROM t;",
        "```sql\nSession 1:\nBEGIN;\nSELECT * FROM t;\nSession 2:\nDELETE FROM t;\n```",
        "-- T1\nmysql> BEGIN;\nQuery OK, 0 rows affected (0.00 sec)\n\nmysql> SELECT *\n    -> FROM t;\n+----+\n\
         | it's |\n+----+\n1 row in set (0.00 sec)\n-- T2\nMariaDB [test]> DELETE FROM t;\nERROR 1205 (HY000): Lock",
        "-- T1\nshop=# BEGIN;\nBEGIN\nshop=*# SELECT *\nshop-*# FROM t;\n id | v\n----+---\n  1 | 10\n(1 row)\n\n\
         -- T2\nshop=> DELETE FROM t;\nDELETE 2",
        "-- T1\nann@/tmp:shop> BEGIN\nBEGIN\nTime: 0.001s\nann@/tmp:shop> SELECT * FROM t\n+----+\n| id |\n|----|\n\
         | 1  |\n+----+\nSELECT 1\n-- T2\nann@/tmp:shop> DELETE FROM t\nDELETE 2",
    ] {
        assert_eq!(read(&format!("{TABLE}{text}"), MySql).to_string(), usual.to_string(), "{text}");
    }
}

#[test]
fn the_answer_to_a_failed_commit_is_no_statement() {
    assert_eq!(read("-- T1\nann@localhost:shop> commit\nROLLBACK", Postgres).lines.len(), 1);
}

#[test]
fn the_number_of_a_session_can_be_long() {
    let script = read("BEGIN; -- T10\n-- Connection 4711\nBEGIN;\n-- user 42 pays\nCOMMIT;", MySql);
    assert_eq!(script.sessions(), ["T10".into(), "T4711".into()]);
}

#[test]
fn a_prompt_can_have_any_name_with_a_capital() {
    let script =
        read("Ann> BEGIN;\nBen> BEGIN;\nSQL> SELECT 1 FROM t WHERE\nState> 'start';", MySql);
    assert_eq!(script.sessions(), ["Ann".into(), "Ben".into()]);
}

#[test]
fn the_prompts_of_other_clients_are_dropped() {
    let usual = read("BEGIN; -- T1\nSELECT 2 > 1; -- T2", MySql);
    for prompt in [
        "root@localhost [test]>",
        "(root@localhost) [test]>",
        "mysql root@localhost:test>",
        "MySQL  localhost:33060+ ssl  test  SQL >",
        "mysql [localhost:8026] {msandbox} (test) >",
        "postgres@localhost:shop>",
        "[local]:5432 postgres@test=*#",
        "my-shop=#",
        ">",
    ] {
        let text = format!("-- T1\n{prompt} BEGIN;\n-- T2\n{prompt} SELECT 2 > 1;");
        assert_eq!(read(&text, MySql), usual, "{prompt}");
    }
    assert!(refusal("ann> BEGIN;", MySql).message.contains("`ann>` is an unknown prompt"));
}

#[test]
fn a_line_of_a_condition_is_no_prompt() {
    for line in ["v > 5", "v\n> 5", "s = 'a@b' OR v > 5", "t.v>=5 AND id=1 # ann@shop> BEGIN"] {
        let script = read(&format!("-- T1\nSELECT * FROM t WHERE\n{line}\n;"), MySql);
        let condition = line.split(" #").next().unwrap().replace('\n', " ");
        assert_eq!(script.lines[0].statement.text, format!("SELECT * FROM t WHERE {condition}"));
    }
    for (line, name) in [("@v > 5", "`@v`"), ("v<=>5", "<=>")] {
        let text = format!("-- T1\nSELECT * FROM t WHERE\n{line};");
        assert!(refusal(&text, MySql).message.contains(name), "{line}");
    }
}

#[test]
fn a_doubt_about_the_sessions_is_told() {
    let notes = Pasted::read("-- T1\nBEGIN;\n-- in another terminal\nBEGIN;", MySql).unwrap().notes;
    assert!(notes[0].contains("line 3 is unclear") && notes[1].contains("only one session"));
    let notes =
        Pasted::read("BEGIN; -- Alice\nBEGIN; -- Bob\nBEGIN; -- Maria", MySql).unwrap().notes;
    assert!(notes[0].contains("line 3 names no session"));
    let notes =
        Pasted::read("BEGIN; -- Bob\nBEGIN; -- Eve, waits\nBEGIN; -- Maria", MySql).unwrap().notes;
    assert!(notes[0].contains("lines 2, 3 name no session"));
    let many = format!("BEGIN; -- Bob\n{}", "SELECT 1; -- Maria\n".repeat(13));
    assert!(Pasted::read(&many, MySql).unwrap().notes[0].contains("line 2 and 12 more lines name"));
    let many = "BEGIN; -- T1\nBEGIN; -- T2\nBEGIN; -- after T1\n".repeat(9);
    assert!(Pasted::read(&many, MySql).unwrap().notes[2].contains("7 later comments"));
    for row in ["|  => begin;", "| 1 | | DELETE FROM t |"] {
        assert!(refusal(&format!("BEGIN; -- T1\n{row}"), MySql).message.contains("side by side"));
    }
    for heading in [
        "T1     -- T2",
        "Session 1 (web)   Session 2 (cron)",
        "Session 1: Alice\tSession 2: Bob",
        "T1 (Alice) | T2 (Bob)",
    ] {
        let text = format!("-- {heading}\nBEGIN;    BEGIN;");
        assert!(refusal(&text, MySql).message.contains("side by side"), "{heading}");
    }
}

#[test]
fn a_sentence_about_another_session_tells_where_its_statement_runs() {
    const BLOCKS: &str = "-- T1\nBEGIN;\n-- T2\nBEGIN;\n";
    const TAGS: &str = "\n\nBEGIN; -- T1\nBEGIN; -- T2\n";
    for (start, end, session) in [
        (BLOCKS, "-- Now commit T1\nCOMMIT;", "T2"),
        (BLOCKS, "-- Finally T1 commits\nCOMMIT;", "T2"),
        (BLOCKS, "-- Session 1 will wait\nCOMMIT;", "T1"),
        (BLOCKS, "-- in session 1 this row is still 10\nCOMMIT;", "T1"),
        (BLOCKS, "COMMIT; -- T1 commits", "T2"),
        (BLOCKS, "-- this hangs until you commit in session 1\nCOMMIT;", "T1"),
        (BLOCKS, "COMMIT; -- Alice", "T2"),
        (BLOCKS, "COMMIT; -- user 7", "T2"),
        (BLOCKS, "-- In the other tab\nCOMMIT;", "T2"),
        (BLOCKS, "-- Go back to the first one\nCOMMIT;", "T2"),
        (BLOCKS, "COMMIT; -- in both sessions", "T2"),
        (BLOCKS, "-- Session 2 and 1\nCOMMIT;", "T2"),
        (BLOCKS, "-- t3: Session 1\nCOMMIT;", "T3"),
        (BLOCKS, "T2> COMMIT; -- T1", "T1"),
        (TAGS, "COMMIT; -- T2, T1", "T2"),
        (TAGS, "COMMIT; -- Alice", "Alice"),
        (BLOCKS, "-- the first one again\nCOMMIT;", "T2"),
        (TAGS, "COMMIT; -- waits for the commit in session 2", "T2"),
        (BLOCKS, "T1> COMMIT; -- user 2", "T2"),
        (TAGS, "/* T1 */ COMMIT; /* T2 */ COMMIT;", "T2"),
        (TAGS, "COMMIT; -- waits for the commit in session 1", "T1"),
        (TAGS, "COMMIT; -- T1 blocks this", "T1"),
        (TAGS, "COMMIT; -- blocked by T1 (T2)", "T2"),
        (TAGS, "-- T1 commits\nCOMMIT;", "T2"),
        ("-- Alice\nBEGIN;\n-- Bob\nBEGIN;\n", "-- Alice commits\nCOMMIT;", "Bob"),
    ] {
        let Pasted { script, notes } = Pasted::read(&format!("{start}{end}"), MySql).unwrap();
        assert_eq!(&*script.lines[2].session, session, "{end}");
        let [note] = &notes[..] else { panic!("{end}: {notes:?}") };
        let ending = format!("` in line 5 is unclear; its statement runs in {session}.");
        let quoted = note.strip_prefix("The comment `").and_then(|it| it.strip_suffix(&ending));
        assert!(quoted.is_some_and(|it| end.contains(it.trim_end_matches('…'))), "{note}");
    }
}

#[test]
fn a_clear_change_of_the_session_needs_no_notice() {
    for end in [
        "-- Back to session 1\nCOMMIT;",
        "-- Now switch to T1:\nCOMMIT;",
        "-- Go back to the first session\nCOMMIT;",
        "-- Step 3: Session 1\nCOMMIT;",
        "-- 3. T1\nCOMMIT;",
        "COMMIT; -- in T1",
        "-- Back in the first tab\nCOMMIT;",
        "-- Open another terminal\n-- Shell 1\nCOMMIT;",
        "-- T1\n-- this releases the lock in session 2\nCOMMIT;",
        "-- T1\n-- this wakes T2\nCOMMIT;",
        "COMMIT; -- T1. This unblocks T2",
    ] {
        let text = format!("-- T1\nBEGIN;\n-- T2\nBEGIN;\n{end}");
        let Pasted { script, notes } = Pasted::read(&text, MySql).unwrap();
        assert_eq!((&*script.lines[2].session, notes), ("T1", Vec::new()), "{end}");
    }
}

#[test]
fn ordinary_remarks_need_no_notice() {
    for text in [
        "-- Two sessions deadlock.\nCREATE TABLE t (v INT);\nBEGIN; -- T1\nBEGIN; -- T2",
        "-- T1 and T2 race\nCREATE TABLE t (v INT);\nINSERT INTO t VALUES (1);\nBEGIN; -- T1\nBEGIN; -- T2",
        "/* T1 holds a lock. */\nCREATE TABLE t (v INT);\nINSERT INTO t VALUES (1);\nBEGIN; -- T1\nBEGIN; -- T2",
        "-- Session A\nBEGIN; -- OK\n-- Session B\nBEGIN; -- Blocks",
    ] {
        let Pasted { script, notes } = Pasted::read(text, MySql).unwrap();
        assert_eq!((script.lines.len(), notes), (2, Vec::new()), "{text}");
    }
}

#[test]
fn a_person_in_brackets_is_another_name_of_the_session() {
    let text = "-- Session 1 (Alice)\nBEGIN;\n-- Session 2 (Bob)\nBEGIN;\n-- Alice\nCOMMIT;";
    let Pasted { script, notes } = Pasted::read(text, MySql).unwrap();
    let sessions = Vec::from_iter(script.lines.iter().map(|line| &*line.session));
    assert_eq!((sessions, notes), (vec!["T1", "T2", "T1"], Vec::new()));
}

#[test]
fn a_legend_of_the_sessions_names_none() {
    const STEPS: &str = "INSERT INTO t VALUES (1);\nBEGIN; -- T1\nDELETE FROM t;\nBEGIN; -- T2";
    let usual = read(&format!("CREATE TABLE t (v INT);\n{STEPS}"), MySql);
    for table in [
        "-- T1: updates the row\n-- T2: deletes it\nCREATE TABLE t (v INT);",
        "/* Session 1 - the writer */\n/* Session 2 - the reader */\n\nCREATE TABLE t (v INT);",
        "-- T1: updates the row, T2: deletes it\nCREATE TABLE t (v INT);",
        "-- Session 1 (Alice)\n-- Session 2 (Bob)\nCREATE TABLE t (v INT);",
        "-- Session A (writes) and session B (reads)\nCREATE TABLE t (v INT);",
        "/*\n * T1: updates\n * T2: deletes\n */\nCREATE TABLE t (v INT);",
        "/*\nT1: updates\nT2: deletes\n*/\nCREATE TABLE t (v INT);",
        "CREATE TABLE t (v INT -- T2 locks by this\n);",
    ] {
        let Pasted { script, notes } = Pasted::read(&format!("{table}\n{STEPS}"), MySql).unwrap();
        assert_eq!((script.lines, notes), (usual.lines.clone(), Vec::new()), "{table}");
    }
}

#[test]
fn a_session_that_creates_a_table_keeps_its_other_statements() {
    for table in [
        "-- Session 2\nCREATE TABLE t (\nv INT\n);",
        "-- T1: reads\n-- T2: writes\n-- T2\nCREATE TABLE t (v INT);",
        "-- T1: reads, T2: writes\n\n-- T2: begins here\nCREATE TABLE t (v INT);",
        "-- T1: reads\n\n-- Session 2\nCREATE TABLE t (v INT);",
        "-- Session 2 (blocks session 1)\nCREATE TABLE t (\nv INT\n);",
        "-- T2: writes\n-- T1: reads\n\nCREATE TABLE t (v INT); -- T2",
        "CREATE TABLE t (\nv INT,\nw INT\n); -- session 2 creates the table",
    ] {
        let text = format!("{table}\nINSERT INTO t (v) VALUES (1);");
        let Pasted { script, notes } = Pasted::read(&text, MySql).unwrap();
        assert_eq!((script.setup.len(), script.sessions()), (1, vec!["T2".into()]), "{table}");
        assert_eq!(
            notes[0],
            "The statements up to line 4 are the set-up; the next one runs in T2."
        );
        assert!(notes[1].contains("`-- T1`"), "{notes:?}");
    }
}

#[test]
fn the_notice_about_the_set_up_names_the_session_of_the_next_statement() {
    for start in [
        "-- T1: updates\nCREATE TABLE t (v INT);\n-- T2: deletes\nCREATE TABLE u (v INT);",
        "-- T2: waits\n-- T1: run this first\nCREATE TABLE t (v INT);\nUPDATE t SET v = 1;\n-- T2",
        "-- Connection 1, transaction A\nCREATE TABLE t (v INT);\n\nDELETE FROM t;\n-- T2",
    ] {
        let text = format!("{start}\nINSERT INTO t VALUES (1);\nBEGIN; -- T1");
        let notes = Pasted::read(&text, MySql).unwrap().notes;
        assert_eq!(notes, ["The statements up to line 4 are the set-up; the next one runs in T2."]);
    }
}

#[test]
fn a_sentence_that_ends_the_set_up_gets_a_notice() {
    for row in [
        "-- T1 will update this row\nINSERT INTO t VALUES (1);",
        "INSERT INTO t VALUES (1); -- T1 locks this one later",
    ] {
        let text = format!("CREATE TABLE t (v INT);\n{row}\n-- T1\nBEGIN;\n-- T2\nBEGIN;");
        let notes = Pasted::read(&text, MySql).unwrap().notes;
        let [note] = &notes[..] else { panic!("{row}: {notes:?}") };
        assert!(note.ends_with("in line 2 is unclear; its statement runs in T1."), "{note}");
    }
}

#[test]
fn prompts_and_comments_inside_a_value_stay() {
    let value = "mysql> a; -- T2 /* <b> $(x) \"";
    let db = read(&format!("SELECT '{value}'; -- T1"), Postgres).run().unwrap();
    assert_eq!((db.name(0), db.brief(&db.steps[0]).as_str()), ("T1", value));
}

/// The example of string literals in MySQL's manual.
#[test]
fn mysql_names_a_column_after_its_string_literal() {
    let db =
        read(r#"SELECT 'hello', '"hello"', 'hel''lo', '\'hello'; -- T1"#, MySql).run().unwrap();
    let transcript = db.transcript();
    let heading_and_row = transcript.matches(r#"hello | "hello" | hel'lo | 'hello"#);
    assert_eq!(heading_and_row.count(), 2, "{transcript}");
}

#[test]
fn what_is_outside_the_subset_is_refused_by_name_at_its_position() {
    for (dialect, text, name) in [
        (MySql, "SELECT * FROM t ^JOIN u ON t.id = u.id", "JOIN"),
        (MySql, "SELECT * FROM t^, u", "join"),
        (MySql, "SELECT id, ^* FROM t", "`t.*`"),
        (Postgres, "SELECT id AS ^'x' FROM t", "PostgreSQL writes \"x\""),
        (MySql, "SELECT v FROM t ^GROUP BY v", "GROUP BY"),
        (MySql, "SELECT COUNT(^DISTINCT v) FROM t", "DISTINCT"),
        (MySql, "DELETE FROM t WHERE id IN (^SELECT 1)", "subquery"),
        (MySql, "INSERT INTO t ^SELECT * FROM t", "INSERT … SELECT"),
        (MySql, "mysql> UPDATE t SET v = ^NOW()", "NOW"),
        (MySql, "SELECT 'ü', ^@a", "@a"),
        (MySql, "UPDATE ^IGNORE t SET v = 1", "IGNORE is not"),
        (MySql, "^LOCK TABLES t WRITE", "LOCK TABLES"),
        (MySql, "SET ^GLOBAL TRANSACTION ISOLATION LEVEL SERIALIZABLE", "GLOBAL"),
        (MySql, "SELECT ^/*+ NO_ICP(t) */ * FROM t", "hints"),
        (MySql, "CREATE TABLE u (id INT) ^ENGINE=MyISAM", "MyISAM"),
        (MySql, "CREATE TABLE u (s TEXT ^COLLATE utf8mb4_bin)", "utf8mb4_bin"),
        (
            MySql,
            "INSERT INTO t VALUES (1, 1) ^ON CONFLICT DO NOTHING",
            "MySQL writes INSERT IGNORE",
        ),
        (Postgres, "SELECT * FROM t ^LOCK IN SHARE MODE", "PostgreSQL writes FOR SHARE"),
        (Postgres, "SELECT * FROM t ^FOR KEY SHARE", "FOR KEY SHARE"),
        (Postgres, "DELETE FROM t ^LIMIT 1", "LIMIT"),
        (Postgres, "SELECT 5 ^# 3", "#"),
        (Postgres, "BEGIN READ ONLY ^DEFERRABLE", "DEFERRABLE"),
        (Postgres, "ROLLBACK ^TO a", "SAVEPOINT"),
        (Postgres, "CREATE TABLE u (id INT ^REFERENCES t)", "foreign key"),
        (Postgres, "CREATE TABLE u (at ^timestamp)", "timestamp"),
        (Postgres, "CREATE INDEX ON t (v) ^WHERE v > 0", "partial index"),
        (Postgres, "BEGIN; ^CREATE INDEX ON t (v)", "only the set-up"),
    ] {
        let Refusal { at, message } =
            refusal(&format!("{TABLE}{}; -- T1", text.replace('^', "")), dialect);
        let column = text.chars().position(|letter| letter == '^').unwrap() as u32 + 1;
        assert_eq!((at.line, at.column), (2, column), "{text}: {message}");
        assert!(message.contains(name), "{text}: {message}");
    }
}

#[test]
fn input_is_accepted_up_to_each_limit_and_refused_past_it() {
    type Maker = fn(usize) -> String;
    let makers: [(usize, Maker); 6] = [
        (200, |count| "SELECT 1; -- T1\n".repeat(count)),
        (4, |count| (1..=count).map(|it| format!("BEGIN; -- T{it}\n")).collect()),
        (100, |count| {
            format!("CREATE TABLE u (v INT); INSERT INTO u VALUES {}", vec!["(1)"; count].join(","))
        }),
        (32, |count| format!("SELECT {}1{}", "(".repeat(count), ")".repeat(count))),
        (32, |count| format!("SELECT {}TRUE", "NOT ".repeat(count))),
        (32, |count| format!("SELECT 1{}", " + 1".repeat(count))),
    ];
    for (most, make) in makers {
        assert!(read(&make(most), Postgres).run().is_ok());
        assert!(refusal(&make(most + 1), Postgres).message.contains(&format!("at most {most} ")));
        refusal(&make(5_000), Postgres);
    }
}

#[test]
fn a_dump_of_mysql_is_translated_for_postgres_and_back() {
    let text = "CREATE TABLE `t` (`id` int(11) unsigned NOT NULL AUTO_INCREMENT COMMENT 'x', k int DEFAULT '0',
        s varchar(9), PRIMARY KEY (`id`), KEY `a` (`k`) USING BTREE, UNIQUE KEY b (s)) ENGINE=InnoDB DEFAULT CHARSET=utf8;
        SET autocommit = 0; -- T1
        INSERT INTO t (k, s) VALUES (2, \"a\\\\'\");
        INSERT INTO t (k, s) VALUES (3, \"a\\\\'\") ON DUPLICATE KEY UPDATE k = k + VALUES(k);
        COMMIT;
        DELETE FROM t;";
    let mut script = read(text, MySql);
    for dialect in [MySql, Postgres, MySql] {
        script = script.in_dialect(dialect).unwrap();
        assert_eq!(
            interleave_sql::brief_rows(&script.run().unwrap().tables()[0].1),
            "1|5|a\\'",
            "{script}"
        );
    }
}

#[test]
fn damaged_sql_never_panics() {
    const ODD: &str = "' \" ` ( ) , ; -- /* \\ é 😀 \0 \n NULL DEFAULT * xmin 0 -1 .5 79228162514264337593543950335 \
        0.0000000000000000000000000001 18446744073709551615 mysql> UNIQUE";
    for dialect in Dialect::ALL {
        let texts = Vec::from_iter(
            ["forms", "directed"]
                .iter()
                .flat_map(|set| recorded(set, dialect))
                .map(|it| text_of(&it)),
        );
        let edits = prop::collection::vec((0..6, any::<[Index; 3]>()), 1..3);
        let config = Config {
            cases: 4_000,
            rng_seed: RngSeed::Fixed(1),
            failure_persistence: None,
            ..Config::default()
        };
        let accepted = std::cell::Cell::new(0);
        let result = TestRunner::new(config).run(&(any::<Index>(), edits), |(text, edits)| {
            let split = |index: Index| {
                Vec::from_iter(
                    index
                        .get(&texts)
                        .split_inclusive([' ', ',', '(', ')', ';'])
                        .flat_map(|it| <[&str; 2]>::from(it.split_at(it.len() - 1))),
                )
            };
            let mut words = split(text);
            for (kind, [place, source, word]) in edits {
                let place = place.index(words.len());
                match kind {
                    0 => words[place] = "",
                    1 => words.truncate(place + 1),
                    2 => words[place] = *word.get(&split(source)),
                    3 => words[place] = *word.get(&words),
                    _ => words[place] = *word.get(&Vec::from_iter(ODD.split(' '))),
                }
            }
            if let Ok((db, script)) = Pasted::read(&words.concat(), dialect)
                .and_then(|it| Ok((it.script.run()?, it.script)))
            {
                accepted.set(accepted.get() + 1);
                prop_assert!(serde_json::from_str::<serde_json::Value>(&db.json()).is_ok());
                prop_assert_eq!(&read(&script.to_string(), dialect), &script);
                let _ = (
                    db.consoles(),
                    caveats(&script),
                    Ending::of(&script, dialect.other(), Level::Serializable),
                );
            }
            Ok(())
        });
        result.unwrap();
        assert!(accepted.get() > 400, "too few texts reach the engine: {}", accepted.get());
    }
}
