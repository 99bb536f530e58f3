//! Design challenges: what passes, what fails, and that no edit gets around a task.
//!
//! `lessons.rs` checks for each that its start and its wrong attempts fail, and that its solution passes.

use std::rc::Rc;

use interleave::lesson::attempt::{Attempt, Verdict};
use interleave::lesson::challenge::{Challenge, Design};
use interleave::lesson::grade::grade;
use interleave::lesson::handout::{self, Edition};
use interleave::lesson::language::Language;
use interleave::lesson::progress::Progress;
use interleave::lesson::review::review_step;
use interleave::lesson::suspend::State;
use interleave::lesson::{Exercise, FullLesson, Step, Task, hand_in, library, own};
use interleave::player::command::{Command, Presentation};
use interleave::player::lab::Lab;
use interleave::player::query::Query;
use interleave::player::shell::Shell;
use interleave::player::source::open_text;

/// The example of the manual.
fn example() -> String {
    let manual = include_str!("../../docs/reference/lesson-format.md");
    let section = manual.split_once("## Design challenges").expect("the section").1;
    let body = section.split("````").nth(1).and_then(|it| it.strip_prefix("markdown"));
    body.expect("an example").trim_start().to_string()
}

fn example_with(old: &str, new: &str) -> FullLesson {
    assert!(example().contains(old), "{old}");
    own::read_full(&example().replace(old, new)).expect("a lesson")
}

fn exercise(step: &Step) -> &Exercise {
    let Task::Exercise(exercise) = &step.task else { panic!("{} has no exercise", step.title) };
    exercise
}

fn challenge(step: &Step) -> Challenge {
    Challenge::of(step, &Language::default()).expect("a challenge").expect("valid rules")
}

/// The challenges of the course.
fn course() -> Vec<Step> {
    let steps = library::all().expect("lessons").into_iter().flat_map(|lesson| lesson.steps);
    steps.filter(|step| matches!(&step.task, Task::Exercise(it) if it.is_challenge())).collect()
}

fn titled(title: &str) -> Step {
    course().into_iter().find(|step| step.title == title).expect(title)
}

fn edited(step: &Step, edits: &str) -> Design {
    challenge(step).start().edited(edits.split("; ")).expect(edits)
}

/// Judges a design as grading does. Returns why it fails, or else `solved`.
fn judged(step: &Step, design: &Design) -> String {
    match exercise(step).judge(step, &Attempt::with_design(step, design)) {
        Ok(Verdict::Solved(_)) => "solved".to_string(),
        Ok(Verdict::Failed(why)) | Err(why) => why,
        Ok(Verdict::Open) => panic!("a test always decides"),
    }
}

#[test]
fn no_challenge_of_the_course_depends_on_luck() {
    let steps = course();
    assert_eq!(steps.len(), 7);
    for (mut step, seed) in steps.iter().flat_map(|it| (2..=6).map(move |seed| (it.clone(), seed)))
    {
        assert!(step.scenario.contains("seed 1\n"));
        step.scenario = step.scenario.replace("seed 1\n", &format!("seed {seed}\n"));
        assert_eq!(review_step(&step), [], "{} with seed {seed}", step.title);
    }
}

#[test]
fn each_run_of_a_test_is_short() {
    for step in course() {
        let solution = exercise(&step).solving_design(&step).expect("a solution");
        let events = challenge(&step).test(&solution).expect("a trial").run.step_count();
        assert!(events < 15_000, "{}: {events} events", step.title);
    }
}

/// Each cheat is added to the solution, so the design would pass without the rules.
#[test]
fn no_challenge_of_the_course_can_be_cheated() {
    for step in course() {
        let solution = exercise(&step).solving_design(&step).expect("a solution");
        let start = challenge(&step).start().lines();
        let mut cheats = vec!["users Users patience=30s".to_string(), "service Spare".to_string()];
        for line in &start {
            let words: Vec<&str> = line.split(' ').collect();
            let (head, settings): (_, &[&str]) = match words[0] {
                "service" => (2, &["time=10us", "workers=9999", "queue=9999", "blocking=off"]),
                "database" => (2, &["time=10us", "connections=9999", "lag=0s"]),
                "call" => (4, &["chance=1%", "mode=async", "does=read", "times=2"]),
                _ => continue,
            };
            cheats.extend(settings.iter().map(|it| format!("{} {it}", words[..head].join(" "))));
        }
        for cheat in cheats {
            let verdict = judged(&step, &solution.edited([&*cheat]).expect("an edit"));
            let is_refused = ["you cannot change", "allows no new", "no further call"];
            assert!(is_refused.iter().any(|it| verdict.contains(it)), "{cheat}: {verdict}");
        }

        for line in start.iter().filter(|line| !line.starts_with("users")) {
            let name = line.split(' ').nth(if line.starts_with("call") { 3 } else { 1 }).unwrap();
            let text = challenge(&step).scenario(&solution);
            let renamed = Design::of(&text.replace(name, "Other")).expect("a design");
            assert!(judged(&step, &renamed).contains("cannot remove or rename"), "{name}");

            let is_bypassed =
                |it: &&str| it.starts_with("call") && it.split(' ').nth(3) == Some(name);
            let bypassed = Vec::from_iter(text.lines().filter(|it| !is_bypassed(it))).join("\n");
            let verdict = judged(&step, &Design::of(&bypassed).expect("a design"));
            assert!(
                verdict.contains(" must "),
                "{}, without calls to {name}: {verdict}",
                step.title
            );
        }
    }
}

#[test]
fn a_new_part_stays_within_its_rule() {
    let step = titled("Many readers");
    let cache = "service App replicas=2; cache Cache";
    for (edits, verdict) in [
        ("call App > Articles cache=Cache", "solved"),
        ("cache Cache ttl=off capacity=1000; call App > Articles cache=cache", "solved"),
        ("remove call App > Articles; call App > Cache; call Cache > Articles", "solved"),
        ("cache Cache capacity=9999", "you cannot change “Keys” of Cache"),
        (
            "cache Cache replicas=2; call App > Articles cache=Cache",
            "5 machines, and the limit is 4",
        ),
        ("call App > Articles optional=on", "you cannot change “Optional” of App → Articles"),
        ("remove call App > Articles; call App > Cache", "Cache must pass its requests on"),
        ("remove call App > Articles; call App > Cache; call Cache > Cache", "must pass its"),
        (
            "remove call App > Articles; call App > Cache for=write; call Cache > Articles",
            "“Only for”",
        ),
        (
            "remove call App > Articles; call App > Cache; call Cache > Articles chance=1%",
            "“Chance”",
        ),
        (
            "remove call Users > App; call Users > Cache; call Cache > App",
            "no new cache before App",
        ),
        ("call Users > Articles", "Users may have no further call to Articles"),
        ("queue Later; call App > Later", "allows no new queue"),
    ] {
        let found = judged(&step, &edited(&step, &format!("{cache}; {edits}")));
        assert!(found.contains(verdict), "{edits}: {found}");
    }
}

#[test]
fn a_range_keeps_a_free_setting_from_switching_its_call_off() {
    let step = titled("A slow dependency");
    for (edits, verdict) in [
        ("call App > Tips timeout=0.15s bulkhead=5", "solved"),
        ("call App > Tips timeout=1ms", "“Timeout” of App → Tips must be from 150ms to 2s"),
        ("call App > Tips bulkhead=1", "must be from 5 to 10"),
        ("service App timeout=200ms", "you cannot change “Timeout” of App"),
    ] {
        let found = judged(&step, &edited(&step, edits));
        assert!(found.contains(verdict), "{edits}: {found}");
    }
}

#[test]
fn every_machine_and_region_is_lost_in_turn_wherever_the_reader_puts_it() {
    let step = titled("Lose any machine");
    let solution = exercise(&step).solving_design(&step).expect("a solution");
    let balancer = "balancer Door; call Users > Door; call Door > App; remove call Users > App";
    let verdict = judged(&step, &solution.edited(balancer.split("; ")).expect("edits"));
    assert!(verdict.starts_with("The design fails when Door crashes. The goal"), "{verdict}");

    let step = titled("Lose a region");
    let moved = edited(&step, "service App in=Virginia; database Orders in=Virginia");
    assert!(judged(&step, &moved).starts_with("The design fails when Virginia crashes."));
}

#[test]
fn a_property_of_a_goal_is_checked_although_the_design_does_not_promise_it() {
    let mut step = titled("Fast and correct");
    let Task::Exercise(exercise) = &mut step.task else { panic!("an exercise") };
    let goal = exercise.also.iter_mut().find(|goal| goal.contains("stale_reads")).expect("a goal");
    *goal = "not violated read_your_writes".to_string();
    assert!(judged(&step, challenge(&step).start()).contains("read_your_writes” is missed"));
    assert_eq!(judged(&step, &edited(&step, "database Orders sync=on")), "solved");
}

#[test]
fn a_parallel_call_keeps_its_partner() {
    let calls =
        "service A\nservice B\ncall App > A\ncall App > B mode=parallel\ncall App > Orders\n";
    let step = &example_with("call App > Orders\n", calls).lesson.steps[0];
    let moved = edited(step, "remove call App > B; call App > B mode=parallel");
    assert_eq!(judged(step, &moved), "The calls of App must keep their order.");
}

#[test]
fn users_without_a_line_are_part_of_the_task() {
    let step = &example_with("users Users\n", "").lesson.steps[0];
    assert_eq!(judged(step, &edited(step, "service App replicas=3")), "solved");
    assert_eq!(judged(step, &edited(step, "remove call Users > App")), "Users must call App.");
}

#[test]
fn an_attempt_holds_nothing_but_a_design() {
    let step = &own::read(&example()).expect("a lesson").steps[0];
    let solution = Attempt::solution(step, exercise(step)).expect("a solution");
    for line in [
        "at 1s load 1/s",
        "seed 2",
        "request nothing share=100%",
        "cache A\nat 1s load 1/s",
        "cache A \"ttl=1s capacity=9999\"",
        "cache A capacity=1000 capacity=9999",
        "first cache A",
        "",
    ] {
        let mut attempt = solution.clone();
        attempt.actions.push(line.to_string());
        assert!(exercise(step).judge(step, &attempt).is_err(), "{line}");
    }
    let early = Attempt { actions: Vec::new(), until: 10_000 };
    assert!(matches!(exercise(step).judge(step, &early), Ok(Verdict::Failed(_))));
}

#[test]
fn the_page_refuses_an_edit_with_its_reason_and_allows_the_steps_to_a_valid_design() {
    let step = titled("A spike");
    let mut lab = Lab::new(
        open_text(&step.scenario).expect("a scenario"),
        Shell::new(Query::parse("").0, false),
        || 0.0,
    );
    let mut start = Presentation::of(&step, Default::default());
    start.passage = start.passage.guarded(Rc::new(challenge(&step)));
    lab.apply(Command::Present(start));

    for (old, new, refusal) in [
        ("time=100ms", "time=1ms", Some("you cannot change “Own work” of Mailer")),
        ("load 140/s", "load 14/s", Some("belong to the task")),
        ("seed 1\n", "", Some("belong to the task")),
        ("Mailer", "Post", Some("Mailer belongs to the task")),
        ("call Users > App\n", "", Some("Users must call App")),
        ("call App > Mailer\n", "", None),
        ("call Users", "queue Queue\ncall Users", None),
        ("call Users", "call App > Queue\ncall Users", None),
        ("call Users", "call Queue > Mailer\ncall Users", None),
        ("Queue", "Mails", None),
        ("time=100ms", "time=100ms replicas=9", None),
    ] {
        let before = lab.read().text();
        let text = before.replace(old, new);
        assert_ne!(text, before);
        lab.apply(Command::Revise { text: text.clone(), what: "an edit".to_string() });
        let notice = lab.shell().notice.as_ref().map(|notice| notice.text.to_string());
        assert_eq!(notice.is_some(), refusal.is_some(), "{new}: {notice:?}");
        assert!(notice.unwrap_or_default().contains(refusal.unwrap_or_default()), "{new}");
        assert_eq!(lab.read().text(), if refusal.is_some() { before } else { text });
    }
}

#[test]
fn a_solution_is_counted_stored_and_graded() {
    let lesson = Rc::new(own::read_full(&example()).expect("a lesson"));
    let step = &lesson.steps[0];
    let mut progress = Progress::of(lesson.clone(), 0, None, 1);
    let cached = edited(step, "cache Cache; call App > Orders cache=Cache");
    for _ in 0..2 {
        progress.test(&cached);
    }
    let mistake = progress.failed_design().map(|wrong| wrong.why.as_str());
    assert_eq!(mistake, Some("The database is not the busy part."));
    progress.revise(&[]);
    assert_eq!((&progress.task().verdict, progress.failed_design()), (&Verdict::Open, None));

    progress.test(&edited(step, "service App replicas=3"));
    let record = progress.record().expect("a record");
    assert_eq!((record.right, record.attempts), (true, 2));
    assert_eq!(record.words, ["service App replicas=3"]);

    let mut state = State::new(std::slice::from_ref(&lesson));
    state.lessons[0].results = progress.results().clone();
    let suspended = state.suspend().expect("room").0;
    assert_eq!(State::resume(std::slice::from_ref(&lesson), &suspended), Some((state, 0)));

    let link = hand_in::of_lesson(&lesson, progress.results()).expect("a link");
    let mut results = hand_in::find_all(&link).remove(0).expect("results");
    assert_eq!(grade(&lesson, &results).expect("a grade").marks, [Some(true)]);
    let cheat = Attempt::with_design(step, &edited(step, "service App time=1ms"));
    results.records[0].solution = Some(cheat);
    let graded = grade(&lesson, &results).expect("a grade");
    assert_eq!(graded.marks, [Some(false)]);
    assert!(graded.remarks[0].contains("cannot change “Own work” of App"), "{graded:?}");
}

#[test]
fn the_rules_are_part_of_the_fingerprint_and_of_the_page() {
    let lesson = own::read_full(&example()).expect("a lesson");
    for (old, new) in [("machines: 4", "machines: 5"), ("App replicas\n", "App replicas workers\n")]
    {
        assert_ne!(example_with(old, new).fingerprint(), lesson.fingerprint(), "{new}");
    }
    assert_eq!(FullLesson::from_json(&lesson.to_json()).expect("a lesson").steps, lesson.steps);
}

#[test]
fn a_handout_has_the_rules_and_draws_the_solved_design() {
    let lesson = own::read_full(&example()).expect("a lesson");
    let [tasks, solutions] = [Edition::Tasks, Edition::Solutions]
        .map(|edition| handout::lesson(&lesson, 0, edition).expect("a handout"));
    for rule in
        ["Use at most 4 machines.", "You may change App → Orders: Timeout (50ms–1s), Retries."]
    {
        assert!(tasks.contains(rule), "{rule}");
    }
    assert_eq!([tasks, solutions].map(|it| it.matches("<figure").count()), [1, 2]);
}

#[test]
fn the_review_names_the_line_of_each_mistake() {
    assert_eq!(own::read_full(&example()).expect("a lesson").review(), []);
    for (old, new, problem) in [
        ("machines: 4", "machines: four", "needs a whole number"),
        ("may change: App replicas", "may change: Ap replicas", "the design has no part `ap`"),
        ("may change: App replicas", "may change: App replica", "unknown setting `replica`"),
        ("may change: App replicas", "may change: App", "expected a part or a call"),
        ("App > Orders timeout", "Users > Orders timeout", "has no `call Users > Orders`"),
        ("50ms..1s", "1s..50ms", "expected a range"),
        ("cache before Orders", "database before Orders", "cannot add `database`"),
        ("cache before Orders", "cache at Orders", "expected a form such as"),
        ("machines: 4", "survive: all at 1s", "expected `any machine at TIME`"),
        ("machines: 4", "faults: 1", "this line is not used"),
        ("| service App replicas=+1", "| crash App", "expected a part or a call"),
        ("replicas=+1", "time=+1", "`time` is no number"),
        ("moves: One more App; One more App", "moves: Add a cache", "the solution fails: The goal"),
        ("moves: One more App; One more App", "solution: service App time=1ms", "cannot change"),
        ("wrong: Add a cache", "wrong: One more App; One more App", "meets the goals"),
    ] {
        let text = example().replace(old, new);
        let line = 1 + example().lines().position(|line| line.contains(old)).expect(old);
        let found = own::read_full(&text).expect(new).review();
        let is_it = |it: &&_| format!("{it}").contains(problem);
        assert_eq!(found.iter().find(is_it).map(|it| it.line), Some(line), "{new}: {found:?}");
    }
    for (old, new, problem) in [
        ("at: 4s", "at: 0s", "a design is judged where its step waits"),
        ("load 250/s", "load 25/s", "meets the goals before the reader changes anything"),
        ("machines: 4", "survive: any region at 1s", "none of these to lose"),
    ] {
        let found = example_with(old, new).review();
        assert!(found.iter().any(|it| it.message.contains(problem)), "{new}: {found:?}");
    }
}
