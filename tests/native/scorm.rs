//! An attempt at a SCORM package: what `cmi.suspend_data` keeps of it, and what is reported.

use std::rc::Rc;

use interleave::lesson::attempt::Attempt;
use interleave::lesson::grade::grade;
use interleave::lesson::results::Results;
use interleave::lesson::suspend::{Detail, State, check};
use interleave::lesson::{Answers, FullLesson, Task, library, own};
use interleave::sim::rng::Rng;

const HEAD: &str = "---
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
";

/// Its second choice is right.
const PREDICTION: &str = "
## One leader
```predict
question: How many leaders will there be?
run to: 1s
choice: Two | count leader = 2
choice: One | count leader = 1
why: One wins.
```
";

const EXERCISE: &str = "
## A second one
```exercise
goal: Get two leaders.
done when: count leader = 2
try: Cut off | isolate leader
try: Wait | wait 1s
moves: Cut off; Wait
why: They lead different terms.
```
";

fn lesson(title: &str, steps: &[&str]) -> Rc<FullLesson> {
    let text = HEAD.replace("Two leaders", title) + &steps.concat();
    Rc::new(own::read_full(&text).expect("a lesson"))
}

/// Results in which every exercise is solved. `choose` is given the number of choices, and the
/// second one counts as right.
fn done(lesson: &FullLesson, mut choose: impl FnMut(usize) -> usize) -> Results {
    let mut results = Results { finished: true, ..Results::new(lesson) };
    for record in &mut results.records {
        let step = &lesson.steps[record.step];
        record.attempts = 1;
        match &step.task {
            Task::Predict(prediction) => {
                let (answer, word) = match &prediction.answers {
                    Answers::Choices(choices) => {
                        let answer = choose(choices.len());
                        (answer, choices[answer].text.clone())
                    }
                    Answers::Server(_) if let Some(blank) = step.blank() => {
                        let answer = choose(blank.form.count());
                        (answer, blank.form.words(answer))
                    }
                    Answers::Server(_) => (0, "n1".to_string()),
                };
                (record.answer, record.words, record.right) =
                    (Some(answer), vec![word], answer == 1);
            }
            Task::Exercise(exercise) => {
                record.solution = Some(Attempt::solution(step, exercise).expect("a solution"));
                (record.words, record.right, record.hints) = (exercise.moves.clone(), true, 1);
            }
            _ => unreachable!("a record belongs to a task"),
        }
    }
    results
}

fn finished(lessons: &[Rc<FullLesson>], mut choose: impl FnMut(usize) -> usize) -> State {
    let mut state = State::new(lessons);
    for it in &mut state.lessons {
        (it.step, it.results) = (it.lesson.steps.len() - 1, done(&it.lesson, &mut choose));
    }
    state
}

/// Suspends an attempt, and resumes it with these lessons.
fn resumed(state: &State, lessons: &[Rc<FullLesson>]) -> (State, Detail, usize) {
    let (text, detail) = state.suspend().expect("room for the marks");
    assert!(text.len() <= 4_096, "{} characters", text.len());
    assert!(text.bytes().all(|it| it.is_ascii_alphanumeric() || b".-_".contains(&it)), "{text}");
    let (state, lost) = State::resume(lessons, &text).expect("a readable text");
    (state, detail, lost)
}

/// All that the score and the way on depend on.
fn marks(state: &State) -> Vec<String> {
    let lessons = state.lessons.iter().map(|it| {
        let records = it.results.records.iter();
        let marks: Vec<_> = records.map(|it| (it.answer, it.right, it.is_answered())).collect();
        format!("{} {} {marks:?}", it.step, it.results.finished)
    });
    lessons.collect()
}

#[test]
fn a_term_of_our_lessons_is_kept_whole_and_all_of_them_keep_every_mark() {
    let all: Vec<_> = library::all_full().expect("lessons").into_iter().map(Rc::new).collect();
    let mut rng = Rng::new(1);
    let mut state = finished(&all, |count| rng.below(count as u64) as usize);
    state.name = "Zoë 李".to_string();

    let first = |count: usize| {
        let mut first = state.clone();
        first.lessons.truncate(count);
        first
    };
    for count in [1, 12, 30, 40, 50, all.len()] {
        let (text, detail) = first(count).suspend().expect("room");
        println!("{count} lessons: {} characters, {detail:?}", text.len());
    }
    assert_eq!(resumed(&first(30), &all[..30]), (first(30), Detail::All, 0));

    let (back, detail, lost) = resumed(&state, &all);
    assert_eq!((detail, lost, marks(&back)), (Detail::SomeMoves, 0, marks(&state)));
    let records = |state: &State| -> Vec<_> {
        state.lessons.iter().flat_map(|it| it.results.records.clone()).collect()
    };
    for (before, after) in records(&state).iter().zip(records(&back)) {
        assert!(after.lacks_moves() || after == *before, "{before:?}");
    }
    // A later visit still says that moves are missing, and loses no more of them.
    assert_eq!(resumed(&back, &all), (back.clone(), Detail::SomeMoves, 0));
}

#[test]
fn a_long_solution_loses_its_own_moves_and_grading_says_so() {
    let lessons = [lesson("First", &[EXERCISE]), lesson("Second", &[EXERCISE])];
    let (mut state, mut rng) = (finished(&lessons, |_| 1), Rng::new(2));
    let solution = state.lessons[0].results.records[0].solution.as_mut().expect("a solution");
    solution.actions.extend((0..2_000).map(|_| format!("at {}us heal", rng.below(1 << 30))));

    let (back, detail, _) = resumed(&state, &lessons);
    assert_eq!((detail, back.score()), (Detail::SomeMoves, Some(100)));
    assert_eq!(back.lessons[1], state.lessons[1]);
    let remarks = grade(&lessons[0], &back.lessons[0].results).expect("a grade").remarks;
    assert_eq!(
        remarks,
        [
            "in step 1, the link claims the point, but the learning platform had no room for the moves"
        ]
    );
}

#[test]
fn the_longest_course_that_is_accepted_keeps_every_mark() {
    let choices: String =
        (0..58).map(|it| format!("choice: No. {it} | count leader = 3\n")).collect();
    let question = PREDICTION.replace("why:", &format!("{choices}why:"));
    let course = |tasks: usize| -> Vec<_> {
        let one = |number: usize| {
            let step = |task| question.replace("One leader", &format!("Task {number}.{task}"));
            let steps: String = (0..tasks).map(step).collect();
            lesson(&format!("Lesson {number}"), &[&steps.replace("How", &format!("{number} How"))])
        };
        (0..200).map(one).collect()
    };
    let checked = |lessons: &[Rc<FullLesson>]| check(lessons.iter().map(|it| &it.lesson));
    assert!(checked(&course(8)).is_err_and(|why| why.contains("2 or more courses")));

    let (lessons, mut rng) = (course(7), Rng::new(3));
    assert_eq!(checked(&lessons), Ok(()));
    let state = finished(&lessons, |count| rng.below(count as u64) as usize);
    let (back, detail, lost) = resumed(&state, &lessons);
    assert_eq!((detail, lost), (Detail::Marks, 0));
    assert_eq!(back, state);
}

#[test]
fn hints_and_a_shown_solution_are_kept() {
    let lessons = [lesson("A", &[EXERCISE]), lesson("B", &[EXERCISE]), lesson("C", &[EXERCISE])];
    let mut state = State::new(&lessons);
    state.lessons[0].results.records[0].hints = 1;
    state.lessons[2].results.records[0].shown = true;
    assert_eq!(resumed(&state, &lessons), (state, Detail::All, 0));
}

#[test]
fn answers_follow_their_tasks_into_a_new_package() {
    let (first, second) =
        (lesson("First", &[PREDICTION, EXERCISE]), lesson("Second", &[PREDICTION]));
    let mut answers = [1, 0].into_iter();
    let state = finished(&[first.clone(), second.clone()], |_| answers.next().expect("an answer"));
    let found = |lessons: &[Rc<FullLesson>]| {
        let (back, _, lost) = resumed(&state, lessons);
        let records = back.lessons.iter().flat_map(|it| &it.results.records);
        let marks = records.map(|it| match (it.answer, it.right) {
            (Some(answer), _) => answer.to_string(),
            (None, right) => if right { "solved" } else { "open" }.to_string(),
        });
        (marks.collect::<Vec<_>>().join(" "), lost)
    };
    let changed = |steps: &[&str]| found(&[lesson("First", steps), second.clone()]);

    let new = lesson("New", &[EXERCISE]);
    assert_eq!(found(&[new, second.clone(), first.clone()]), ("open 0 1 solved".into(), 0));
    assert_eq!(found(&[lesson("Renamed", &[PREDICTION, EXERCISE])]), ("1 solved".into(), 1));
    assert_eq!(changed(&["\n## Before\nText.\n", EXERCISE, PREDICTION]), ("solved 1 0".into(), 0));
    let longer = PREDICTION.replace("choice: Two", "choice: Three | count leader = 3\nchoice: Two");
    assert_eq!(changed(&[&longer, EXERCISE]), ("2 solved 0".into(), 0));
    let reworded = PREDICTION.replace("choice: One", "choice: A single one");
    assert_eq!(changed(&[&reworded, EXERCISE]), ("open solved 0".into(), 1));
    // One solution does not count for two tasks of the same title.
    assert_eq!(changed(&[PREDICTION, EXERCISE, EXERCISE]), ("1 solved open 0".into(), 0));
}

#[test]
fn a_damaged_text_is_never_taken_for_another_attempt() {
    let lessons = [lesson("First", &[PREDICTION, EXERCISE])];
    let state = finished(&lessons, |_| 0);
    let (text, _) = state.suspend().expect("room");
    for place in 0..text.len() {
        assert_eq!(State::resume(&lessons, &text[..place]), None, "cut at {place}");
        let changed = format!("{}A{}", &text[..place], &text[place + 1..]);
        assert!(State::resume(&lessons, &changed).is_none_or(|it| it.0 == state), "{changed}");
    }
    assert_eq!(State::resume(&lessons, r#"{"bookmark": 3}"#), None);
}

#[test]
fn a_course_has_one_score_and_is_complete_when_all_its_lessons_are() {
    let text = lesson("Text", &["\n## Read\nText.\n"]);
    let lessons = [lesson("First", &[PREDICTION, EXERCISE]), lesson("Second", &[PREDICTION]), text];
    let mut state = State::new(&lessons);
    assert_eq!((state.score(), state.is_complete()), (None, false));
    for (place, answer, expected) in [(1, 0, (0, false)), (0, 1, (67, false)), (2, 0, (67, true))] {
        state.update(place, &done(&lessons[place], |_| answer));
        assert_eq!((state.score(), state.is_complete()), (Some(expected.0), expected.1));
    }

    let mut answers = (0..300).map(|number| usize::from(number > 0));
    let long = lesson("Long", &[PREDICTION; 300]);
    assert_eq!(finished(&[long], |_| answers.next().expect("an answer")).score(), Some(99));
}

#[test]
fn the_first_result_of_a_task_stays() {
    let lessons = [lesson("First", &[PREDICTION, EXERCISE])];
    let (mut state, mut first) = (State::new(&lessons), done(&lessons[0], |_| 0));
    first.records[1] = Results::new(&lessons[0]).records.remove(1);
    first.records[1].shown = true;
    assert_eq!(state.update(0, &first).len(), 2);
    for later in [Results::new(&lessons[0]), done(&lessons[0], |_| 1)] {
        assert_eq!(state.update(0, &later), []);
        assert_eq!((state.score(), state.is_complete()), (Some(0), true));
    }
}

#[test]
fn each_result_is_one_interaction_in_the_formats_of_scorm() {
    let server = "\n## Wer führt?\n```predict\nquestion: Who?\nrun to: 1s\n\
                  server: it.current_term >= 0\nwhy: All.\n```\n";
    let lessons = [lesson("A", &[EXERCISE]), lesson("B", &[PREDICTION, EXERCISE, server])];
    let (mut state, mut results) = (State::new(&lessons), done(&lessons[1], |_| 0));
    let interactions = state.update(1, &results);
    let lines = interactions.iter().map(|it| {
        format!("{} {} [{}] {:?} {}", it.id, it.kind, it.response, it.patterns, it.right)
    });
    assert_eq!(
        lines.collect::<Vec<_>>(),
        [
            r#"L2_S1_One_leader choice [a] ["b"] false"#,
            "L2_S2_A_second_one performance [Cut off, Wait] [] true",
            r#"L2_S3_Wer_f_hrt fill-in [n1] ["n1", "n2", "n3"] false"#,
        ]
    );
    results.records[0].attempts += 1;
    assert_eq!(state.update(1, &results), []);

    let mut results = done(&lessons[0], |_| 0);
    results.records[0].words = vec!["🙂".repeat(200)];
    assert_eq!(state.update(0, &results)[0].response, "🙂".repeat(127));
}
