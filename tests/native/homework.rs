//! `interleave grade`: result links as students hand them in, and the table that it writes.

use std::fs;
use std::path::Path;
use std::rc::Rc;

use interleave::lesson::attempt::{Attempt, Verdict};
use interleave::lesson::gradebook::{Gradebook, Replay};
use interleave::lesson::inbox::Delivery;
use interleave::lesson::judge::Condition;
use interleave::lesson::results::{Record, Results};
use interleave::lesson::{Lesson, Task, course, hand_in, library, link, own};
use interleave::scenario::link::{encode_text, open_full, text_of};
use interleave::sim::session::Watch;
use serde_json::{Value, json};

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

/// `code_tasks` covers the others, which take seconds to grade.
fn lessons_without_code() -> impl Iterator<Item = Lesson> {
    let lessons = library::all().expect("lessons").into_iter();
    lessons.filter(|lesson| !lesson.steps.iter().any(|step| step.has_code_task()))
}

/// The results of a student who has done everything right.
pub fn perfect(lesson: &Lesson, name: &str) -> Results {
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
    let lesson = own::read_full(text).expect("a lesson");
    let mut results = perfect(&lesson, name);
    change(&mut results);
    hand_in::of_lesson(&lesson, &results).expect("a link")
}

/// Changes the JSON of a link, as another release would have written it.
pub fn rewritten(link: &str, change: impl FnOnce(&mut Value)) -> String {
    let text = text_of(&link.replace(hand_in::PREFIX, "#/s/")).expect("a link");
    let mut json = serde_json::from_str(&text).expect("JSON");
    change(&mut json);
    encode_text(&json.to_string(), 0, None).expect("a link").replace("#/s/", hand_in::PREFIX)
}

/// Grades deliveries for [`LESSON`], each given as its identity and its texts.
fn book(deliveries: &[(&str, &[&str])]) -> Gradebook {
    let lesson = Rc::new(own::read_full(LESSON).expect("a lesson"));
    let mut book = Gradebook::new(&[lesson]).expect("tasks");
    for (identity, texts) in deliveries {
        let mut delivery = Delivery::default();
        delivery.identity = identity.to_string();
        delivery.texts = texts.iter().map(|text| text.to_string()).collect();
        book.receive(delivery);
    }
    while book.step() {}
    book
}

fn remarks(book: &Gradebook) -> Vec<String> {
    (0..book.rows().len()).map(|row| book.remark(row)).collect()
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
        link_of(LESSON, "F", |it| {
            it.records[1] = Record { step: 1, shown: true, ..Record::default() }
        }),
        link_of(LESSON, "G", |results| results.records = vec![results.records[0].clone(); 3]),
        link_of(&LESSON.replace("One wins.", "A majority."), "H", |_| ()),
        link_of(&LESSON.replace("seed 1", "seed 2"), "I", |_| ()),
        link_of(&LESSON.replace("Two", "Many").replace("seed 1", "seed 2"), "J", |_| ()),
        link_of(LESSON, "K", |_| ())[..80].to_string(),
    ];
    let expected = [
        r#""A",1,1,2,2,"""#,
        r#""B",0,1,1,2,"in step 1, the link claims the point, but the replay does not confirm it""#,
        r#""C",0,1,1,2,"in step 1, the link claims the point, but the answer is none of the choices""#,
        r#""D",1,0,1,2,"in step 2, the link claims the point, but the moves fail: This exercise does not allow the action “crash”""#,
        r#""E",1,0,1,2,"in step 2, the link claims the point, but the moves cannot be replayed: `seed 2`: expected `at TIME ACTION`""#,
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
        ("\t=B1", "'=B1".to_string()),
        ("Bob;=now()", "Bob;'=now()".to_string()),
    ];
    let values =
        ["=A1", "+1", "-A1", "@A1", "＝A1", "007", "1e5", "3/4", "$5", "(5)", "#N/A", "TRUE"];
    let dates = ["12:30", "SEPT2", "May 5", "Monday, May 5, 2025 3:00 PM", "März-24", "CHF 5"];
    let ids = ["s1234567", "r0123456", "ab12cde", "maria99", "jan123456", "Group 7", "u12@uni.no"];
    let exported = [
        "Jan Li, 2106",
        "Иван Петров, 21",
        "王伟, 2102",
        "Иван, s1001",
        "O’Brien, 2",
        "Jo\u{308}rg 7",
    ];
    cells.extend(exported.map(|name| (name, name.to_string())));
    cells.extend(["May, 2026", "май, 2026", "五月, 2026"].map(|date| (date, format!("'{date}"))));
    cells.extend(ids.map(|name| (name, name.to_string())));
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
        r#"e.txt","",,,,2,"the file is empty""#,
    ];
    assert_eq!(rows.len(), ends.len(), "{rows:#?}");
    assert!(rows.iter().zip(ends).all(|(row, end)| row.ends_with(end)), "{rows:#?}");

    let missing = interleave_with(&["grade", &path("lesson.md"), &path("no")], b"");
    assert_eq!((missing.status.code(), missing.stdout.len()), (Some(2), 0));
}

#[test]
fn every_lesson_of_the_course_can_be_handed_in_with_a_full_score() {
    for lesson in lessons_without_code() {
        let link = hand_in::encode(&perfect(&lesson, "Alice")).expect("a link");
        let tasks = lesson.tasks().count();
        let row = format!("\"\",\"Alice\",{}{tasks},{tasks},\"\"", "1,".repeat(tasks));
        assert_eq!(grade(&lesson.id, &link, "")[1..], [row], "{}", lesson.id);
    }
}

#[test]
fn the_files_that_people_save_are_graded() {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/data/lessons");
    let rows = |file: &str| {
        grade(&format!("{folder}/lesson.md"), &format!("{folder}/{file}"), "").split_off(1)
    };
    let (a, b) = (r#","Student A",1,1,1,"#, r#","Student B",0,0,1,"#);
    for (file, expected) in [
        ("mails-one-base64.txt", &[[a, "a@example.org"], [b, "b@example.org"]][..]),
        ("mail-attachment.eml", &[[a, ""]]),
        ("mail-wbr.html", &[[a, ""]]),
        ("export-escaped.json", &[[a, ""]]),
        ("submissions.zip", &[[a, "submissions.zip/Student A"], [b, "submissions.zip/Student B"]]),
        (
            "export-no-names.csv",
            &["Student A", "Student B", "Student C"].map(|who| [who, "the same link is in 3 rows"]),
        ),
    ] {
        let rows = rows(file);
        assert_eq!(rows.len(), expected.len(), "{file}: {rows:#?}");
        for (row, parts) in rows.iter().zip(expected) {
            assert!(parts.iter().all(|part| row.contains(part)), "{file}: {row} lacks {parts:?}");
        }
    }
}

#[test]
fn equal_links_are_marked_and_have_a_row_for_each_sender() {
    let link = format!("https://example.org/{}", link_of(LESSON, "", |_| ()));
    let twice = "the same link is in 2 rows";
    for gap in ["\n", " ", ", ", "\nBob: ", "</p><p>", ">\n<"] {
        assert_eq!(
            remarks(&book(&[("", &[&format!("{link}{gap}{link}")])])),
            ["the hand-in has this link 2 times"],
            "{gap}"
        );
    }

    let class = book(&[("Ann", &[&link]), ("Bob", &[&link]), ("Cem", &["Sorry, next week."])]);
    let csv = format!(
        r#"{HEADER},"identity"
"","Ann",1,1,2,2,"{twice}, also in that of Bob","Ann"
"","Bob",1,1,2,2,"{twice}, also in that of Ann","Bob"
"","Cem",,,,2,"there is no result link in this hand-in","Cem"
"#
    );
    assert_eq!(class.csv(), csv);

    let quoted = format!("{link}\n\n> {link}");
    assert_eq!(remarks(&book(&[("Ann", &[&quoted])])), ["the hand-in has this link 2 times"]);
}

#[test]
fn copies_of_a_link_are_one_hand_in() {
    let link = format!("https://example.org/{}", link_of(LESSON, "Ann", |_| ()));
    let labelled = [
        format!("<a href=\"{link}\">{link}</a>"),
        format!("[{}…]({link})", &link[..34]),
        format!("{link}<{link}>"),
    ];
    for text in &labelled {
        assert_eq!(remarks(&book(&[("", &[text])])), [""], "{text}");
    }
    // The two forms of a mail, of which the first is damaged or shortened.
    for first in [&link[..90], &format!("{}…", &link[..34]), &format!("{}...", &link[..34])] {
        assert_eq!(remarks(&book(&[("", &[first, &link])])), [""], "{first}");
    }
    let cut = "the link is cut off: its end is missing";
    assert_eq!(remarks(&book(&[("", &[&format!("{link}\n{}", &link[..34])])])), ["", cut]);
}

#[test]
fn a_hand_in_from_another_revision_of_an_engine_is_marked() {
    let now = interleave::protocols::find("raft").expect("Raft").info.revision;
    let link = link_of(LESSON, "A", |_| ());
    let with = |revision: u32| {
        rewritten(&link, |json| {
            assert_eq!(json["revisions"][1], json!(["raft", now]));
            json["revisions"][1][1] = revision.into();
        })
    };
    let released = |link: &str| {
        rewritten(link, |json| drop(json.as_object_mut().and_then(|it| it.remove("revisions"))))
    };
    let once_right = link_of(LESSON, "A", |results| results.records[0].answer = Some(0));

    let links = [with(now), with(now - 1), with(now + 1), released(&link), released(&once_right)];
    let other = |age, revision| {
        format!(
            r#""A",1,1,2,2,"the link is from {age} revision of Raft: {revision}, graded with {now}""#
        )
    };
    let expected = [
        r#""A",1,1,2,2,"""#,
        &other("an older", now - 1),
        &other("a newer", now + 1),
        r#""A",1,1,2,2,"""#,
        r#""A",0,1,1,2,"in step 1, the link claims the point, but the replay does not confirm it""#,
    ];
    assert_eq!(links.map(|link| rows(&[link]).remove(0)), expected);
}

#[test]
fn the_class_is_divided_by_its_answers() {
    let links = [
        link_of(LESSON, "A", |_| ()),
        link_of(LESSON, "B", |results| results.records[1].shown = true),
        link_of(LESSON, "C", |it| (it.records[0].answer, it.records[1].solution) = (Some(0), None)),
        link_of(LESSON, "D", |results| results.records[0].answer = None),
        link_of(&LESSON.replace("seed 1", "seed 2"), "not graded", |_| ()),
    ];
    let book = book(&[("", &[&links.join("\n")])]);
    let shares = |column| {
        let shares = book.shares(column).into_iter();
        Vec::from_iter(shares.map(|it| format!("{} {} {}", it.count, it.text, it.is_right)))
    };
    assert_eq!(shares(0), ["1 Two false", "2 One true", "1 No answer false"]);
    let solved = ["2 Solved true", "1 Solved after seeing the solution true", "1 Not solved false"];
    assert_eq!(shares(1), solved);
}

#[test]
fn the_replay_of_every_solution_reaches_its_goal_in_the_laboratory() {
    for lesson in lessons_without_code() {
        for step in &lesson.steps {
            let Task::Exercise(exercise) = &step.task else { continue };
            let name = format!("{}: {}", lesson.id, step.title);
            let attempt = Attempt::solution(step, exercise).expect("a solution");
            let replay = Replay::of(step, &attempt).unwrap_or_else(|why| panic!("{name}: {why}"));
            let Verdict::Solved(at) = replay.verdict else { panic!("{name}: {replay:?}") };

            let (scenario, _) = open_full(&replay.fragment).expect("a link");
            let mut run = scenario.start(Watch::PROPERTIES).expect("a run");
            let goal = Condition::read(&step.scenario, &exercise.done_when).expect("a goal");
            run.run_to(at.saturating_sub(1), u64::MAX);
            while !goal.holds(&*run) && run.next_at() == Some(at) {
                run.step();
            }
            assert!(goal.holds(&*run), "{name}");
        }
    }
}

#[test]
fn a_replay_takes_nothing_but_actions_from_a_link() {
    let lesson = own::read(LESSON).expect("a lesson");
    for line in ["seed 2", "at 1s heal\nseed 2", "from 1s to 2s drop *\nseed 2"] {
        let attempt = Attempt { actions: vec![line.to_string()], until: 2_000_000 };
        assert!(Replay::of(&lesson.steps[1], &attempt).is_err(), "{line}");
    }
}

/// The text of a course of lessons like [`LESSON`].
fn course_of(lessons: &[&str]) -> String {
    let blocks = lessons.iter().map(|lesson| format!("````lesson\n{lesson}````\n"));
    format!("---\ncourse: Term\n---\n## All\n{}", String::from_iter(blocks))
}

fn course_link(text: &str, name: &str, change: impl FnOnce(&mut [Results])) -> String {
    let course = course::read(text, library::TEXTS).expect("a course");
    let mut results = Vec::from_iter(course.lessons.iter().map(|lesson| perfect(lesson, "")));
    change(&mut results);
    hand_in::of_course(&course, name, &results).expect("a link")
}

#[test]
fn one_link_covers_a_course() {
    let other =
        |title: &str, seed: &str| LESSON.replace("Two leaders", title).replace("seed 1", seed);
    let (again, changed, third) =
        (other("Again", "seed 2"), other("Again", "seed 3"), other("Third", "seed 4"));
    let text = course_of(&[LESSON, &again]);
    let untouched = Results::new(&own::read(&again).expect("a lesson"));
    let links = [
        course_link(&text, "A", |_| ()),
        course_link(&text, "B", |results| results[1] = untouched),
        course_link(&text, "C", |results| results[1].records[1].shown = true),
        course_link(&course_of(&[&again, LESSON]), "D", |it| it[0].records[0].answer = Some(0)),
        course_link(&course_of(&[LESSON, &changed]), "E", |_| ()),
        course_link(&course_of(&[LESSON, &third]), "F", |_| ()),
        course_link(&course_of(&[&third]), "G", |_| ()),
        link_of(&again, "H", |_| ()),
    ];
    let table = grade(&course::link::encode(&text).expect("a link"), "-", &links.join("\n"));
    let expected = [
        r#""file","name","Two leaders: Count (step 1)","Two leaders: Split (step 2)","Again: Count (step 1)","Again: Split (step 2)","score","tasks","remark""#,
        r#""'-","A",1,1,1,1,4,4,"""#,
        r#""'-","B",1,1,,,2,4,"""#,
        r#""'-","C",1,1,1,1,4,4,"in “Again”, in step 2, the solution was shown""#,
        r#""'-","D",1,1,0,1,3,4,"in “Again”, in step 1, the link claims the point, but the replay does not confirm it""#,
        r#""'-","E",1,1,,,2,4,"in “Again”, the link is from another version of this lesson""#,
        r#""'-","F",1,1,,,2,4,"the link’s course lacks “Again”; “Third” is not in this course""#,
        r#""'-","G",,,,,,4,"the link is from another course, “Term”""#,
        r#""'-","H",,,1,1,2,4,"the link covers only “Again”""#,
    ];
    assert_eq!(table, expected);
    assert_eq!(rows(&links[..1]), [r#""A",1,1,2,2,"""#], "one lesson of the course");

    // A lesson of another version is not one without answers.
    let lessons = course::read(&text, library::TEXTS).expect("a course").lessons;
    let mut book = Gradebook::new(&lessons).expect("tasks");
    let mut delivery = Delivery::default();
    delivery.texts = vec![links[1].clone(), links[4].clone()];
    book.receive(delivery);
    while book.step() {}
    let shares = book.shares(2).into_iter().filter(|share| share.count > 0);
    let shares = Vec::from_iter(shares.map(|share| share.text));
    assert_eq!(shares, ["No answer", "Not graded: another version of the lesson"]);
    assert_eq!(
        Vec::from_iter(book.rows().iter().map(|row| row.is_graded_in_part())),
        [false, true]
    );
}

#[test]
fn all_our_lessons_without_code_fit_one_result_link() {
    let lines = lessons_without_code().map(|lesson| format!("lesson: {}\n", lesson.id));
    let text = format!("---\ncourse: All\n---\n## All\n{}", String::from_iter(lines));
    let link = course_link(&text, "Alice", |_| ());
    println!("the link has {} characters", link.len());

    let course = course::read(&text, library::TEXTS).expect("a course");
    let mut book = Gradebook::new(&course.lessons).expect("tasks");
    let mut delivery = Delivery::default();
    delivery.texts.push(link);
    book.receive(delivery);
    while book.step() {}
    assert_eq!((book.rows()[0].score(), &*book.remark(0)), (Some(book.columns().len()), ""));
}
