//! Rules of style are advice: a lesson that breaks one opens, can be shared, and works for its reader.

use std::rc::Rc;

use interleave::lesson::attempt::{Attempt, Move, Verdict};
use interleave::lesson::progress::Progress;
use interleave::lesson::{Exercise, Lesson, Suggestion, Task, own};
use interleave::scenario::parse;
use interleave::sim::session::Watch;

use crate::scenario_cli::{interleave_with, out};

/// A lesson with only the keys of e288a2b7. Its solution acts before its step begins.
const LESSON: &str = "---
title: A chat
question: Can an answer arrive before its question?
topic: Ordered broadcast
about: broadcast
description: One slow link.
next: one-at-a-time
---

```scenario
interleave 1
broadcast nodes=3 order=none spontaneous=off
network delay=20ms
at 1s n1 broadcast lunch?
at 1.2s n2 broadcast yes!
until 5s
```

## Break it
```stage
at: 0.9s
```

```exercise
goal: Reverse the order.
done when: reached causality_missed
try: Slow down | link n1 > n3 delay=500ms
hint: Which link?
why: One is enough.
solution: at 0.5s link n1 > n3 delay=500ms
```

## Count
```predict
question: How many messages does n3 get?
run to: 2s
choice: Two | n3.delivered = 2
choice: None | n3.delivered = 0
why: Both arrive.
```
";

const SOLUTION: &str = "solution: at 0.5s link n1 > n3 delay=500ms\n";

fn changed(line: &str, replacement: &str) -> String {
    assert!(LESSON.contains(line), "{line}");
    LESSON.replace(line, replacement)
}

/// Returns the exit codes of `check` and `link`, and the output of `check`.
fn check_and_link(text: &str) -> ([Option<i32>; 2], String) {
    let [check, link] = ["check", "link"].map(|it| interleave_with(&[it, "-"], text.as_bytes()));
    ([check.status.code(), link.status.code()], out(&check))
}

fn exercise(lesson: &Lesson) -> &Exercise {
    let Task::Exercise(exercise) = &lesson.steps[0].task else { panic!("an exercise") };
    exercise
}

#[test]
fn a_broken_rule_of_style_is_advice() {
    let hints = "hint: Which link?\n".repeat(100);
    let second_task = "```explore\ntry: Heal | heal\n```\n```predict";
    for (line, replacement, advice) in [
        ("next:", "next:", "line 38: advice: “None” has no `why not`"),
        (
            "question: How many messages does n3 get?\n",
            "",
            "advice: give the prediction a `question`",
        ),
        ("why: Both arrive.\n", "", "advice: give the prediction a `why`"),
        ("goal: Reverse the order.\n", "", "advice: give the exercise a `goal`"),
        (SOLUTION, "", "advice: give the exercise `moves`"),
        (SOLUTION, "solution: at 1.1s heal\nsolution: at 0.5s link n1 > n3 delay=1s\n", "passed"),
        (
            SOLUTION,
            "solution: given n3 name Cy\nsolution: at 0.95s link n1 > Cy delay=1s\n",
            "passed",
        ),
        ("hint: Which link?\n", &hints, "passed"),
        ("```predict", second_task, "line 37: advice: a step has only one task"),
        ("A chat", "A\u{c}chat", "line 2: advice: remove the control character U+000C"),
        ("link n1 > n3 delay=500ms\nhint", "n1 broadcast a;b\nhint", "passed"),
    ] {
        let (codes, text) = check_and_link(&changed(line, replacement));
        assert!(codes == [Some(0); 2] && text.contains(advice), "{replacement}: {text}");
        assert!(text.ends_with("passed; a lesson of 2 steps\n"), "{text}");
    }
}

#[test]
fn a_lesson_that_disagrees_with_its_run_opens_and_is_not_shared() {
    for (line, replacement, error) in [
        ("n3.delivered = 2", "n3.delivered = 1", "line 34: 0 choices are right"),
        ("at 0.5s link n1 > n3", "at 0.5s link n3 > n1", "line 30: the solution does not reach"),
        ("hint: Which link?", "without: link", "line 30: the solution fails"),
        ("reached causality_missed", "n3.delivered = 0", "line 26: the exercise is done before"),
        ("done when: reached causality_missed\n", "", "line 24: an exercise needs `done when`"),
        ("hint: Which link?", "try: Wait | wait long", "line 28: `wait long`"),
    ] {
        let text = changed(line, replacement);
        assert_eq!(own::read(&text).map(|lesson| lesson.steps.len()), Ok(2), "{replacement}");
        let (codes, text) = check_and_link(&text);
        assert!(codes == [Some(1), Some(2)] && text.contains(error), "{replacement}: {text}");
    }
}

#[test]
fn a_goal_that_holds_only_on_the_way_to_the_question_is_advice() {
    let text = changed("at: 0.9s", "at: 0.9s\nplay to: 1.1s");
    let (codes, text) =
        check_and_link(&text.replace("reached causality_missed", "n3.delivered = 0"));
    assert!(codes == [Some(0); 2] && text.contains("advice: the exercise solves itself"), "{text}");
}

#[test]
fn the_last_task_of_a_step_counts_and_control_characters_are_spaces() {
    let text = changed("```predict", "```explore\ntry: Heal | heal\n```\n```predict");
    let lesson = own::read(&text.replace("A chat", "A\u{1b}chat")).expect("a lesson");
    assert_eq!((&*lesson.title, lesson.tasks().count()), ("A chat", 2));
}

#[test]
fn a_reader_may_act_as_early_as_the_solution() {
    let lesson = own::read(LESSON).expect("a lesson");
    let judge = |at: &str| {
        let actions = vec![format!("at {at} link n1 > n3 delay=500ms")];
        exercise(&lesson).judge(&lesson.steps[0], &Attempt { actions, until: 2_000_000 })
    };
    assert_eq!([judge("0.5s"), judge("0.9s")], [const { Ok(Verdict::Solved(1_220_000)) }; 2]);
    assert!(matches!(judge("0.4s"), Ok(Verdict::Failed(why)) if why.contains("before")));
}

/// Plays the solution as the page does, and returns the verdict that the reader sees.
fn demonstrate(text: &str) -> Verdict {
    let lesson = Rc::new(own::read(text).expect("a lesson"));
    let solved = parse(&exercise(&lesson).solved_scenario(&lesson.steps[0])).scenario;
    let mut run = solved.expect("a scenario").start(Watch::ALL).expect("a run");
    run.run_to(2_000_000, u64::MAX);
    let mut progress = Progress::new(lesson, 0, None, 1);
    progress.demonstrate();
    progress.observe(&*run, &[]);
    progress.task().verdict.clone()
}

#[test]
fn a_shown_solution_reaches_the_goal_with_any_lines_of_a_scenario() {
    assert_eq!(demonstrate(LESSON), Verdict::Solved(1_220_000));

    let text = changed(
        SOLUTION,
        "solution: flaw causes_not_awaited\nsolution: at 0.95s link n1 > n3 delay=500ms\n",
    );
    let text = text
        .replace("order=none", "order=causal")
        .replace("reached causality_missed", "violated causal_order");
    assert_eq!(demonstrate(&text), Verdict::Solved(1_220_000));
    let (codes, text) = check_and_link(&text);
    assert!(codes == [Some(0); 2] && text.contains("advice: the solution needs more"), "{text}");
}

#[test]
fn a_semicolon_in_a_value_does_not_split_a_button() {
    for (action, parts) in [
        ("n1 broadcast a;b", &["n1 broadcast a;b"][..]),
        (r#"n1 broadcast "a\"; b\\"; heal"#, &[r#"n1 broadcast "a\"; b\\""#, "heal"]),
        (r"A> SELECT 'it\'s; a'; B> END", &[r"A> SELECT 'it\'s; a'", "B> END"]),
        (r"A> SELECT 'c:\'; B> SELECT 'a''; b';", &[r"A> SELECT 'c:\'", "B> SELECT 'a''; b';"]),
        ("crash n1;heal;crash n2", &["crash n1", "heal", "crash n2"]),
    ] {
        let button = Suggestion { text: String::new(), action: action.to_string() };
        assert_eq!(button.moves(), Ok(parts.iter().map(|part| Move::Act(part)).collect()));
    }
}

#[test]
fn spaces_around_keys_and_fences_of_tildes_do_not_hide_a_lesson() {
    let text =
        changed("```", "~~~").replace("about:", "about :").replace("question:", " question:");
    assert_eq!(check_and_link(&text).0, [Some(0); 2]);
}
