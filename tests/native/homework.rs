//! `interleave grade`: result links as students hand them in, and the table that it writes.

use std::fs;
use std::path::Path;

use interleave::lesson::attempt::Attempt;
use interleave::lesson::results::Results;
use interleave::lesson::{Lesson, Task, hand_in, library, link, own};

use crate::scenario_cli::{interleave_with, out};

const LESSON: &str = "---
title: Two leaders
question: Can a cluster have two leaders?
topic: Leader election
about: raft
description: Cut off a leader.
---
```scenario
interleave 1
raft nodes=3
seed 1
until 2s
```
## Count
```predict
question: How many leaders will there be?
run to: 1s
choice: Two | count leader = 2
choice: One | count leader = 1
why: One wins.
```
## Split
```exercise
goal: Get two leaders.
done when: count leader = 2
without: crash
try: Cut off | isolate leader; wait 1s
moves: Cut off
```
";

const HEADER: &str = r#""file","name","Count (step 1)","Split (step 2)","score","tasks","remark""#;

/// The results of a student who has done everything right.
fn perfect(lesson: &Lesson, name: &str) -> Results {
    let mut results = Results { name: name.to_string(), finished: true, ..Results::new(lesson) };
    for record in &mut results.records {
        let step = &lesson.steps[record.step];
        record.right = true;
        match &step.task {
            Task::Predict(it) => {
                record.answer =
                    it.options(step).expect("a run").iter().position(|(_, right)| *right);
            }
            Task::Exercise(it) => record.solution = Attempt::solution(step, it).ok(),
            Task::Read | Task::Explore(_) => unreachable!("it is no task"),
        }
    }
    results
}

fn link_of(text: &str, name: &str, change: impl FnOnce(&mut Results)) -> String {
    let mut results = perfect(&own::read(text).expect("a lesson"), name);
    change(&mut results);
    hand_in::encode(&results).expect("a link")
}

/// Returns the lines of the table.
fn grade(lesson: &str, source: &str, input: &str) -> Vec<String> {
    let output = interleave_with(&["grade", lesson, source], input.as_bytes());
    assert_eq!(output.status.code(), Some(0), "{}", String::from_utf8_lossy(&output.stderr));
    let table = out(&output);
    assert_eq!(table.starts_with('\u{feff}'), !table.is_ascii());
    table.trim_start_matches('\u{feff}').lines().map(String::from).collect()
}

/// Grades links that are given on standard input, and returns the rows without their first cell.
fn rows(links: &[String]) -> Vec<String> {
    let rows = grade(&link::encode(LESSON).expect("a link"), "-", &links.join("\n"));
    assert_eq!(rows[0], HEADER);
    rows[1..].iter().map(|row| row.strip_prefix("\"'-\",").expect("the file").to_string()).collect()
}

#[test]
fn the_runs_decide_and_not_the_verdicts_in_the_link() {
    let act = |results: &mut Results, line: &str| {
        let actions = vec![line.to_string()];
        results.records[1].solution = Some(Attempt { actions, until: u64::MAX });
    };
    let links = [
        link_of(LESSON, "A", |results| results.records.iter_mut().for_each(|it| it.right = false)),
        link_of(LESSON, "B", |results| results.records[0].answer = Some(0)),
        link_of(LESSON, "C", |results| results.records[0].answer = Some(7)),
        link_of(LESSON, "D", |results| act(results, "at 1s crash n1")),
        link_of(LESSON, "E", |results| act(results, "seed 2")),
        link_of(LESSON, "F", |it| (it.records[1].solution, it.records[1].shown) = (None, true)),
        link_of(LESSON, "G", |results| results.records = vec![results.records[0].clone(); 3]),
        link_of(&LESSON.replace("One wins.", "A majority."), "H", |_| ()),
        link_of(&LESSON.replace("seed 1", "seed 2"), "I", |_| ()),
        link_of(&LESSON.replace("Two", "Many"), "J", |_| ()),
        link_of(LESSON, "K", |_| ())[..80].to_string(),
    ];
    let expected = [
        r#""A",1,1,2,2,"""#,
        r#""B",0,1,1,2,"""#,
        r#""C",0,1,1,2,"in step 1, the answer is none of the choices""#,
        r#""D",1,0,1,2,"in step 2, the moves fail: This exercise does not allow the action “crash”""#,
        r#""E",1,0,1,2,"in step 2, the moves cannot be replayed: `seed 2`: expected `at TIME ACTION`""#,
        r#""F",1,0,1,2,"in step 2, the solution was shown""#,
        r#""G",1,,1,2,"""#,
        r#""H",1,1,2,2,"""#,
        r#""I",,,,2,"the link is from another version of this lesson""#,
        r#""J",,,,2,"the link is from another lesson, “Many leaders”""#,
        r#""",,,,2,"the link is cut off: its end is missing""#,
    ];
    assert_eq!(rows(&links), expected);
}

#[test]
fn a_name_stays_text_in_a_spreadsheet() {
    let mut cells = vec![
        ("Alice", "Alice".to_string()),
        ("May", "May".to_string()),
        ("Zoë \"Z\", 李", "Zoë \"\"Z\"\", 李".to_string()),
        ("a\r\n=1+1", "'a  =1+1".to_string()),
        ("\t=A1", "'=A1".to_string()),
        ("Bob;=now()", "Bob;'=now()".to_string()),
    ];
    let values =
        ["=A1", "+1", "-A1", "@A1", "＝A1", "007", "1e5", "3/4", "$5", "(5)", "#N/A", "TRUE"];
    let dates = ["12:30", "SEPT2", "May 5", "Monday, May 5, 2025 3:00 PM"];
    cells.extend(values.into_iter().chain(dates).map(|name| (name, format!("'{name}"))));

    let links: Vec<String> = cells.iter().map(|(name, _)| link_of(LESSON, name, |_| ())).collect();
    let expected: Vec<_> =
        cells.iter().map(|(_, cell)| format!("\"{cell}\",1,1,2,2,\"\"")).collect();
    assert_eq!(rows(&links), expected);
}

#[test]
fn every_file_of_a_folder_gets_a_row() {
    let root = Path::new(env!("CARGO_TARGET_TMPDIR")).join("hand-ins");
    let _ = fs::remove_dir_all(&root);
    fs::create_dir_all(root.join("in/late")).expect("a folder");
    let mail = |name| format!("Grüße, {}.", link_of(LESSON, name, |_| ()));
    let utf16 = |text: String| text.encode_utf16().flat_map(u16::to_le_bytes).collect();
    for (file, bytes) in [
        ("lesson.md", LESSON.replace('\n', "\r\n").into_bytes()),
        ("in/.DS_Store", vec![0]),
        ("in/a.txt", utf16(format!("\u{feff}{}", mail("A")))),
        ("in/b.txt", utf16(mail("B"))),
        ("in/c.txt", mail("C").chars().map(|letter| letter as u8).collect()),
        ("in/d.txt", b"#/g/ping-first".to_vec()),
        ("in/late/e.txt", Vec::new()),
    ] {
        fs::write(root.join(file), bytes).expect("a file");
    }

    let path = |name: &str| root.join(name).display().to_string();
    let rows = &grade(&path("lesson.md"), &path("in"), "")[1..];
    let ends = [
        r#"a.txt","A",1,1,2,2,"""#,
        r#"b.txt","B",1,1,2,2,"""#,
        r#"c.txt","C",1,1,2,2,"""#,
        r#"d.txt","",,,,2,"this is a link to a scenario or a lesson, and not a result link""#,
        r#"e.txt","",,,,2,"there is no result link in this file""#,
    ];
    assert_eq!(rows.len(), ends.len(), "{rows:#?}");
    assert!(rows.iter().zip(ends).all(|(row, end)| row.ends_with(end)), "{rows:#?}");

    let missing = interleave_with(&["grade", &path("lesson.md"), &path("no")], b"");
    assert_eq!((missing.status.code(), missing.stdout.len()), (Some(2), 0));
}

#[test]
fn every_lesson_of_the_course_can_be_handed_in_with_a_full_score() {
    for lesson in library::all().expect("lessons") {
        let link = hand_in::encode(&perfect(&lesson, "Alice")).expect("a link");
        let tasks = lesson.tasks().count();
        let row = format!("\"\",\"Alice\",{}{tasks},{tasks},\"\"", "1,".repeat(tasks));
        assert_eq!(grade(&lesson.id, &link, "")[1..], [row], "{}", lesson.id);
    }
}
