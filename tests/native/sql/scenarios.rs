//! SQL as a scenario: typing, branches, errors in the text, and pictures.

use interleave::player::command::{Command, Presentation};
use interleave::player::lab::Lab;
use interleave::player::query::Query;
use interleave::player::shell::Shell;
use interleave::player::source::open_text;
use interleave::scenario::{library, parse, parse_full};
use interleave::view::consoles::Consoles;
use interleave_exercise::sql::{self, Typed};
use interleave_exercise::starter;
use interleave_sim::statement;
use interleave_sql::{Dialect, Level};

use super::support::{TABLE, read};

fn open(text: &str) -> Lab {
    Lab::new(open_text(text).expect(text), Shell::new(Query::parse("").0, false), || 0.0)
}

fn enter(lab: &mut Lab, session: &str, text: &str) -> Consoles {
    let script = sql::script(lab.read().session().setup());
    let (Typed::Statements(actions), _) = sql::typed(&script, session, text).expect(text) else {
        panic!("{text}")
    };
    lab.apply(Command::ActAll(actions));
    lab.read().session().consoles().unwrap()
}

#[test]
fn typed_statements_become_lines_that_give_the_same_consoles() {
    let mut lab = open(&starter("sql").unwrap());
    let first = enter(&mut lab, "T2", "begin; select '# \"n1\" | <b>'; delete from accounts");
    assert_eq!((&*first.sessions[1].name, first.entries[0].session), ("T2", 1));
    let typed = enter(&mut lab, "T1", "update accounts set balance = 0");
    assert_eq!((typed.arrows[0].from, typed.arrows[0].to), (0, 1));

    let mut reopened = open(&lab.read().text());
    reopened.apply(Command::Seek(4));
    assert_eq!(reopened.read().session().consoles(), Some(typed));
    assert_eq!(reopened.read().session().digest(), lab.read().session().digest());

    lab.apply(Command::Seek(2));
    assert_eq!(enter(&mut lab, "T1", "delete from accounts").entries[2].answer, "DELETE 2");
    assert_eq!(lab.scene().branches.len(), 2);
}

#[test]
fn the_statements_of_a_lesson_are_not_the_moves_of_its_reader() {
    let text = starter("sql").unwrap() + "T1> BEGIN;\n";
    let mut lab = open(&text);
    let step =
        Presentation { scenario: text.into(), at: 0, play_to: None, passage: Default::default() };
    lab.apply(Command::Present(step));
    assert!(!lab.read().session().setup().script[0].recorded);
}

#[test]
fn a_story_plays_one_statement_at_a_time_and_ends_with_its_last() {
    let mut lab = open(library::find("sql-lost-update").unwrap().text);
    lab.apply(Command::Toggle);
    (0..12).for_each(|_| _ = lab.advance(100.0));
    assert_eq!(lab.scene().step, 1);
    lab.apply(Command::Seek(8));
    assert!(lab.scene().captions.ended);
}

#[test]
fn every_suggestion_runs_without_an_error() {
    for entry in library::all().iter().filter(|entry| entry.id.starts_with("sql-")) {
        let mut script = sql::script(&entry.full_scenario().unwrap().setup);
        script.lines.clear();
        let suggestions = &script.run().unwrap().consoles().sessions[0].suggestions;
        assert!(suggestions.len() >= 5);
        for text in suggestions {
            let db = read(&format!("{script}{text}; -- T1"), script.dialect).run().unwrap();
            assert_eq!(db.steps[0].error(), None, "{}: {text}", entry.id);
        }
    }
}

#[test]
fn a_pasted_script_brings_its_own_database_level_and_title() {
    let old = library::find("sql-lost-update").unwrap().full_scenario().unwrap();
    let script = sql::script(&old.setup);
    assert_eq!(
        sql::pasted(&script.to_string(), &script).unwrap().script.level,
        Some(Level::RepeatableRead)
    );
    let new =
        sql::pasted(&format!("{TABLE}INSERT INTO t SET id = 3; -- T1"), &script).unwrap().script;
    assert_eq!((new.dialect, new.level), (Dialect::MySql, None));
    assert_eq!(
        new.in_dialect(Dialect::Postgres).unwrap().lines[0].statement.text,
        "INSERT INTO t (id) VALUES (3)"
    );
    assert_eq!(parse_full(&sql::rewrite(&old, &new)).unwrap().title, sql::TITLE);
}

#[test]
fn an_error_in_a_statement_has_the_line_and_column_of_the_scenario() {
    for (lines, column, words) in [
        ("sql\nat 1 s Zoë> SELECT 1 UNION SELECT 2;", 22, "UNION is not supported"),
        ("sql\nsetup> INSERT INTO t VALUES (1);", 8, "does not exist"),
        ("sql\nat 1s T1> BEGIN; COMMIT;", 18, "a line of its own"),
        ("ping\nat 1s T1> BEGIN;", 7, "has no consoles"),
    ] {
        let fault = parse(&format!("interleave 1\n{lines}\n")).diagnostics.remove(0);
        assert_eq!((fault.line, fault.column), (3, column), "{fault}");
        assert!(fault.message.contains(words), "{fault}");
    }
}

#[test]
fn only_a_system_with_consoles_takes_a_statement() {
    for (system, is_taken) in [("sql", true), ("saga", false), ("raft", false)] {
        let mut run = open(&format!("interleave 1\n{system}\n")).read().session().fork();
        assert_eq!(run.act(statement::action("T1> BEGIN;".into())).is_ok(), is_taken, "{system}");
    }
}
