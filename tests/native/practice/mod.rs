//! Generated problems: the engine's answer is the one that the textbook's rule gives for the scenario's
//! text, the run after an answer proves it, and every problem fits a phone.

use std::collections::{BTreeMap, BTreeSet};

use interleave::lesson::moment::Moment;
use interleave::lesson::practice::{self, Form, LEVELS, Recipe, Round, SUBJECTS, kinds};
use interleave::lesson::progress::Progress;
use interleave::lesson::read::read_full;
use interleave::lesson::{FullLesson, Task, grade, hand_in, judge::Condition};
use interleave::scenario::parse_full;
use interleave::sim::session::Watch;

use crate::expected;

mod textbook;

const SEEDS: u64 = 1_000;
const HEAD: &str = "---\ntitle: T\nquestion: Q?\ntopic: T\nabout: raft\ndescription: D.\n---\n";

/// The problems of a kind for the first seeds, at each level in turn.
fn recipes(id: &str, seeds: u64) -> impl Iterator<Item = Recipe> {
    let kind = kinds().find(|kind| kind.id == id).expect(id);
    (0..seeds).map(move |seed| Recipe { kind, level: 1 + (seed % u64::from(LEVELS)) as u8, seed })
}

fn step_of(recipe: Recipe) -> String {
    format!("## One\n```predict\nproblem: {recipe}\n```\n")
}

fn lesson_of(recipe: Recipe) -> FullLesson {
    read_full("x", &format!("{HEAD}{}", step_of(recipe))).expect("a lesson")
}

/// Returns true if a condition holds in a scenario at a time.
fn holds(text: &str, at: u64, condition: &str) -> bool {
    let mut run = parse_full(text).expect(text).start(Watch::ALL).expect(text);
    run.run_to(at, u64::MAX);
    Condition::read(text, condition).expect(condition).holds(&*run)
}

/// Each problem has exactly one right answer. It equals the result of the textbook's rule, which
/// the test computes without the engine. No answer is right in more than 70 % of the problems of
/// a level.
#[test]
fn the_engine_agrees_with_the_textbook_and_no_answer_is_usually_right() {
    for kind in kinds() {
        let mut counts: BTreeMap<(u8, String), u64> = BTreeMap::new();
        let mut scenarios = BTreeSet::new();
        for recipe in recipes(kind.id, SEEDS) {
            let problem = recipe.problem();
            let (blank, text) = (&problem.blank, &problem.scenario);
            let right =
                practice::solve(blank, text).unwrap_or_else(|why| panic!("{recipe}: {why}"));
            let words = blank.form.words(right);
            assert_eq!(
                words,
                textbook::answer(kind.id, text, &blank.questions),
                "{recipe}\n{text}"
            );

            assert!(right > 0 || matches!(blank.form, Form::One(_)), "{recipe}: an empty answer");
            let alike = (0..blank.form.count()).filter(|it| blank.form.words(*it) == words);
            assert_eq!(alike.count(), 1, "{recipe}");
            *counts.entry((recipe.level, words)).or_default() += 1;
            scenarios.insert((problem.scenario, problem.question));
        }
        let most = counts.iter().max_by_key(|(_, count)| **count).expect("answers");
        assert!(*most.1 * u64::from(LEVELS) <= SEEDS * 7 / 10, "{}: {most:?}", kind.id);
        assert!(scenarios.len() as u64 > SEEDS / 2, "{}: {} problems", kind.id, scenarios.len());
    }
}

#[test]
fn the_explanation_of_an_update_is_that_of_its_outcome() {
    for recipe in recipes("mvcc-update", SEEDS) {
        let problem = recipe.problem();
        let (blank, scenario, why) = (problem.blank, problem.scenario, problem.why);
        let words = blank.form.words(practice::solve(&blank, &scenario).expect("an answer"));
        let told = (why.contains("refuses"), why.contains("waits"));
        assert_eq!(told, (words == "It fails", words == "It waits"), "{recipe}");
    }
}

#[test]
fn raft_can_reach_the_logs_of_every_problem() {
    for recipe in SUBJECTS[0].kinds.iter().flat_map(|kind| recipes(kind.id, SEEDS)) {
        assert!(holds(&recipe.problem().scenario, 0, "answer possible = yes"), "{recipe}");
    }
}

#[test]
fn the_run_after_a_wrong_answer_refutes_it() {
    for recipe in ["raft-winners", "paxos-open"].into_iter().flat_map(|id| recipes(id, 100)) {
        let lesson = lesson_of(recipe);
        let (step, direction) = (&lesson.steps[0], lesson.direction(0));
        let blank = step.blank().expect("a blank");
        let (right, Form::Some(items)) = (practice::solve(&blank, &step.scenario), &blank.form)
        else {
            panic!("{recipe} has no set");
        };
        let right = right.expect("an answer");
        for (nth, item) in items.iter().enumerate() {
            let trial = direction.trial(step, Some(right ^ 1 << nth)).expect("a trial");
            let claim = match recipe.kind.id {
                "raft-winners" => format!("{} role leader", item.words),
                _ => format!("n1.proposed = {}", item.words),
            };
            let is_so = holds(&(step.scenario.clone() + &trial.lines), step.ends_at(), &claim);
            assert_eq!(is_so, right >> nth & 1 == 1, "{recipe}: {claim}");
            assert!(trial.story.contains(&item.label), "{recipe}: {}", trial.story);
        }
    }
}

#[test]
fn the_run_of_a_problem_does_what_its_answer_says() {
    for id in ["raft-votes", "raft-repair", "paxos-value", "hashing-moves"] {
        for recipe in recipes(id, 100) {
            let problem = recipe.problem();
            let (blank, text) = (&problem.blank, &problem.scenario);
            let right = practice::solve(blank, text).expect("an answer");
            let subject = blank.questions[0].split(' ').nth(1).expect("an argument");
            let claims = match &blank.form {
                Form::Some(items) => Vec::from_iter(items.iter().enumerate().map(|(nth, item)| {
                    let not = if right >> nth & 1 == 1 { "" } else { "not " };
                    match id {
                        "raft-votes" => format!("{not}{}.voted_for = {subject}", item.words),
                        _ => format!("{not}answer owner {} = {subject}", item.words),
                    }
                })),
                form if id == "paxos-value" => vec![format!("n1.proposed = {}", form.words(right))],
                _ => vec![format!("{subject} log {}", textbook::log_of_leader(text))],
            };
            for claim in claims {
                assert!(holds(text, problem.until, &claim), "{recipe}: {claim}");
            }
        }
    }
}

#[test]
fn every_problem_passes_the_review_and_shows_all_that_it_gives() {
    let mut wrong = Vec::new();
    for recipe in kinds().flat_map(|kind| recipes(kind.id, 30)) {
        let lesson = lesson_of(recipe);
        wrong.extend(lesson.review().iter().map(|it| format!("{recipe}: {}", it.message)));
        let picture = Moment::of(&lesson, 0, false).expect("a moment").stage((390.0, 340.0), false);
        let drawn = crate::evidence::texts(&picture).join(" ");
        let given = textbook::words_to_see(&lesson.steps[0].scenario);
        let missing = given.iter().filter(|words| !drawn.contains(&**words));
        wrong.extend(missing.map(|words| format!("{recipe}: “{words}” is not drawn")));
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// Lessons and their result links name a problem only by its recipe.
#[test]
fn no_problem_ever_changes() {
    let line = |id: &str| {
        let steps = String::from_iter(recipes(id, 60).map(step_of));
        format!("{id} {}\n", read_full("x", &format!("{HEAD}{steps}")).expect(id).fingerprint())
    };
    expected::file("golden/practice.txt")
        .assert_eq(&String::from_iter(kinds().map(|it| line(it.id))));
}

#[test]
fn a_round_rises_in_difficulty_and_is_graded_like_any_lesson() {
    for subject in SUBJECTS {
        let round = Round::at(&format!("#/practice/{}", subject.id), 7).expect("a round");
        assert_eq!(round.next().address(), format!("#/practice/{}/8", subject.id));
        let lesson =
            std::rc::Rc::new(read_full(&round.lesson_id(), &round.markdown()).expect("it"));
        assert_eq!(lesson.round().map(|it| it.address()), Some(round.address()));
        assert!(subject.kinds.len() >= 2 && lesson.steps.len() == 3 * subject.kinds.len());
        assert!(lesson.steps.is_sorted_by_key(|step| step.title.rsplit(' ').next()));

        let mut progress = Progress::of(lesson.clone(), 0, None, 1);
        for (place, step) in lesson.steps.iter().enumerate() {
            let blank = step.blank().expect("a blank");
            let right = practice::solve(&blank, &step.scenario).expect("an answer");
            progress.go(place);
            assert!(progress.answer((right + place % 2) % blank.form.count()));
        }
        let link = hand_in::of_lesson(&lesson, progress.results()).expect("a link");
        let results = hand_in::find_all(&link).remove(0).expect("results");
        let marks = grade::grade(&lesson, &results).expect("a grade").marks;
        assert_eq!(marks, Vec::from_iter((0..lesson.steps.len()).map(|it| Some(it % 2 == 0))));
    }
}

#[test]
fn a_lesson_goes_on_with_its_own_run_after_a_problem() {
    let text = format!(
        "{HEAD}```scenario\ninterleave 1\nraft\n```\n## One\n```stage\nplay to: 1s\n```\n\
         ## Two\nYour turn.\n```predict\nproblem: Clocks-Cut seed=4, level=2\n```\n## Three\nOn.\n"
    );
    let lesson = read_full("x", &text).expect("a lesson");
    assert_eq!(lesson.review(), []);
    let same = lesson_of(Recipe::read("clocks-cut level 2 seed 4").expect("a recipe"));
    assert_eq!(lesson.steps[1].task, same.steps[0].task);
    assert_eq!(lesson.direction(1).beats()[0].words(), "Your turn.");
    let (first, last) = (&lesson.steps[0], &lesson.steps[2]);
    assert_eq!((&last.scenario, last.at, &last.task), (&first.scenario, 1_000_000, &Task::Read));
    assert_eq!(FullLesson::from_json(&lesson.to_json()), Some(lesson));
}

#[test]
fn a_wrong_problem_gets_its_line_and_cause() {
    for (body, error) in [
        (
            "problem: raft-winner",
            "line 10: there is no kind of problem `raft-winner`; did you mean",
        ),
        ("problem: raft-votes level 4", "line 10: `level` needs 1 to 3"),
        ("problem: raft-votes seed -1", "line 10: `seed` needs a whole number"),
        ("problem: raft-votes 3", "line 10: expected `level` or `seed`, found `3`"),
        ("problem: raft-votes\nwhy: So.", "line 11: a `problem` has its own question"),
        ("problem: raft-votes\n```\n```stage\nat: 1s", "line 12: a `problem` has its own picture"),
    ] {
        let found =
            read_full("x", &format!("{HEAD}## One\n```predict\n{body}\n```\n")).unwrap_err();
        assert!(found.starts_with(error), "{body}: {found}");
    }
    for address in ["#/practice/zab", "#/practice/raft/x", "#/practice/"] {
        assert!(Round::at(address, 1).is_err(), "{address}");
    }
}
