//! The way of a student's code: from the lesson through links and SCORM into the table.

use std::rc::Rc;

use interleave::check::turns::finish;
use interleave::lesson::attempt::{Attempt, Verdict};
use interleave::lesson::code::CodeTask;
use interleave::lesson::gradebook::Gradebook;
use interleave::lesson::inbox::Delivery;
use interleave::lesson::progress::Progress;
use interleave::lesson::results::Results;
use interleave::lesson::suspend::{Detail, State};
use interleave::lesson::{FullLesson, course, grade, hand_in, library, link};
use interleave::scenario::link::open_full;
use interleave::sim::rng::Rng;

use super::{edited, example, read, solution, task};
use crate::scenario_cli::{interleave_with, out, remarks};

fn visit(text: &str, stored: Option<Results>) -> Progress {
    Progress::of(Rc::new(read(text)), 0, stored, 0)
}

/// Results that claim that some code is a solution.
fn claim(text: &str, code: &str) -> Results {
    let mut progress = visit(text, None);
    progress.conclude_code(code, None);
    progress.results().clone()
}

fn link_of(text: &str, code: &str) -> String {
    hand_in::of_lesson(&read(text), &claim(text, code)).expect("a link")
}

/// Returns the row that `interleave grade` prints for each code, from its mark on.
fn rows(text: &str, codes: &[&str], flags: &[&str]) -> Vec<String> {
    let links = String::from_iter(codes.iter().map(|code| link_of(text, code) + "\n"));
    let lesson = link::encode(text).expect("a link");
    let output = interleave_with(&[&["grade", &lesson, "-"], flags].concat(), links.as_bytes());
    assert_eq!((output.status.code(), &*remarks(&output)), (Some(0), ""));
    out(&output)
        .lines()
        .skip(1)
        .filter_map(|row| Some(row.splitn(3, ',').last()?.to_string()))
        .collect()
}

#[test]
fn a_solution_is_carried_into_a_task_that_starts_from_the_authors() {
    let task = "```exercise\ngoal: Do more.\nruns: 1\n```\n";
    let steps =
        format!("## Read\nText.\n\n## Go on\n{task}\n## Anew\n```js start\n// new\n```\n\n{task}");
    let text = format!("{}\n{steps}", example());
    let carried = |results: Option<Results>, step| {
        let progress = Progress::of(Rc::new(read(&text)), step, results, 0);
        progress.carried_code().map(String::from)
    };
    let solved = || Some(claim(&text, "mine"));
    assert_eq!(
        [0, 1, 2, 3].map(|step| carried(solved(), step)),
        [None, None, Some("mine".into()), None]
    );
    assert_eq!(carried(None, 2), None);
}

#[test]
fn the_latest_solution_is_kept_unless_it_was_shown() {
    let mut progress = visit(example(), None);
    for (code, is_right) in [("a", false), ("a", false), ("b", true), ("c", true), ("d", false)] {
        progress.conclude_code(code, (!is_right).then(|| "It fails.".to_string()));
        assert_eq!(progress.outcome().is_some(), is_right);
    }
    progress.demonstrate();
    progress.conclude_code(&solution(), None);

    let later = visit(example(), Some(progress.results().clone()));
    assert_eq!((later.solved_code(), later.results().records[0].attempts), (Some("c"), 2));
}

#[test]
fn links_and_learning_platforms_keep_code_unchanged() {
    let code = format!("\n\t// “Zoë” # | \\ </script>  \r\n\n{}// 李", solution());
    let (lessons, results) = ([Rc::new(read(example()))], claim(example(), &code));
    assert_eq!(visit(example(), Some(results.clone())).solved_code(), Some(&*code));
    let identified = results.clone().identified(&lessons[0]);
    assert_eq!(hand_in::find_all(&link_of(example(), &code)), [Ok(identified)]);
    assert_eq!(grade::grade(&lessons[0], &results).map(|it| it.score()), Ok(1));

    let mut state = State::new(&lessons);
    assert_eq!(state.update(0, &claim(example(), &solution()))[0].response, "5 lines of code");
    assert_eq!(state.update(0, &results), []);
    let (text, detail) = state.suspend().expect("room");
    let (back, _) = State::resume(&lessons, &text).expect("an attempt");
    assert_eq!((detail, &back.lessons[0].results), (Detail::All, &results));
}

#[test]
fn code_that_a_platform_has_no_room_for_keeps_its_score_and_is_reported() {
    let (lessons, mut rng) = ([Rc::new(read(example()))], Rng::new(1));
    let code = String::from_iter((0..1_000).map(|_| format!("// {}\n", rng.below(1 << 40))));
    let mut state = State::new(&lessons);
    state.update(0, &claim(example(), &code));

    let (text, detail) = state.suspend().expect("room for the marks");
    let (back, _) = State::resume(&lessons, &text).expect("an attempt");
    assert_eq!((detail, back.score()), (Detail::SomeMoves, Some(100)));
    let grade = grade::grade(&lessons[0], &back.lessons[0].results).expect("a grade");
    let remark =
        "in step 1, the link claims the point, but the learning platform had no room for the code";
    assert_eq!((grade.score(), grade.remarks), (0, vec![remark.to_string()]));
}

#[test]
fn the_solutions_of_our_chapter_fit_one_result_link() {
    let (chapter, _) = library::place("build-a-server").expect("a chapter");
    let lines = String::from_iter(chapter.lessons.iter().map(|id| format!("lesson: {id}\n")));
    let course = course::read(&format!("course: C\n{lines}"), library::TEXTS).expect("a course");
    let solve = |lesson: &Rc<FullLesson>| {
        let mut results = Results::new(lesson);
        for record in &mut results.records {
            let code = CodeTask::of(&lesson.steps[record.step]).and_then(|task| task.solution);
            record.solution = code.as_deref().map(Attempt::with_code);
        }
        results
    };
    let results = Vec::from_iter(course.lessons.iter().map(solve));
    let link = hand_in::of_course(&course, "Alice", &results).expect("a link");
    assert!(link.len() < 8_000, "{} characters leave no room for longer code", link.len());
}

#[test]
fn other_seeds_catch_code_that_was_lucky() {
    let text = edited(example(), "none, crashes\nruns: 10", "crashes\nruns: 1\nfirst seed: 0");
    let with_seed = |seed: u64| edited(&text, "seed: 0", &format!("seed: {seed}"));
    let start = task(&text).start;
    // Some runs only pause the node.
    let survives = |seed| finish(task(&with_seed(seed)).refute(&start)) == Ok(None);
    let [lucky, other] =
        [true, false].map(|it| (0..100).find(|seed| survives(*seed) == it).expect("a seed"));

    let marks = |flags: &[&str]| {
        let rows = rows(&with_seed(lucky), &[&start, &solution()], flags);
        String::from_iter(rows.iter().map(|row| &row[..1]))
    };
    assert_eq!([marks(&[]), marks(&["--first", &other.to_string()])], ["11", "01"]);
}

#[test]
fn hostile_code_fails_with_its_cause_and_the_next_student_is_graded() {
    let busy = solution() + "setInterval(() => { for (let i = 0; i < 200000; i++); }, 1);";
    let cases = [
        ("for (;;);", "n1 stopped"),
        ("const all = []; for (;;) all.push(new ArrayBuffer(1e6));", "memory"),
        ("const f = () => 1 + f(); f();", "n1 stopped"),
        ("require('fs');", "there is no module"),
        ("//\runtil 0s\nown_echo nodes=1", "SyntaxError"),
        (&";\n".repeat(20_000), "The test has stopped"),
        (&busy, "the fuel of one second"),
        ("", "has no node.on"),
    ];
    let rows = rows(example(), &[&cases.map(|(code, _)| code)[..], &[&solution()]].concat(), &[]);
    for (row, (_, cause)) in rows.iter().zip(cases) {
        assert!(
            row.starts_with("0,0,1,\"in step 1, the link claims the point, but the code fails")
                && row.contains(cause),
            "{row}"
        );
    }
    assert_eq!(rows[cases.len()..], ["1,1,1,\"\""]);
}

#[test]
fn the_gradebook_works_in_turns_and_keeps_the_counterexample() {
    let mut book = Gradebook::new(&[Rc::new(read(example()))]).expect("a task");
    let codes = [task(example()).start, solution()];
    let mut delivery = Delivery::default();
    delivery.texts.extend(codes.iter().map(|code| link_of(example(), code)));
    book.receive(delivery);
    assert!((0..).take_while(|_| book.step()).count() > 30, "each run ends a turn");

    for (row, fails) in [(0, true), (1, false)] {
        let replay = book.replay(row, 0).expect("a run");
        let (scenario, _) = open_full(&replay.fragment).expect("a link");
        assert_eq!(scenario.setup.code(), Some(&*codes[row]));
        assert_eq!(matches!(replay.verdict, Verdict::Failed(_)), fails);
        assert_eq!(scenario.to_text().contains(" crash "), fails);
    }
}
