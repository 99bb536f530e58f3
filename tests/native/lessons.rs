//! Every lesson, played with right answers: predictions have one, exercises can be done, and the
//! texts keep to the rules for texts.
//!
//! # Rules for the lessons of the course
//!
//! A lesson begins with the smallest working case and the usual names of things. Then come a
//! prediction that follows from what was shown, the failure, an exercise that needs a decision,
//! free play and a recap.
//!
//! - Facts must hold. In each exercise, doing nothing must fail, the `wrong` attempts must fail,
//!   and the `moves` must succeed.
//! - Every step without a design or a code task has beats.
//! - A step has at most 130 words, in sentences of at most 30. It has at most three terms in
//!   italics, and each is in the glossary.
//! - Every step, including the recap, says what its picture shows. `interleave check` must have no
//!   advice on that picture, and a slider must change it. The module `evidence` checks this.
//! - Every lesson is in one chapter of `crates/lesson/course.txt`. A chapter ends with a lesson
//!   with `topic: Challenge`, which teaches nothing new and needs at least three moves.
//!
//! No test knows whether the marks are the right ones. So draw each beat at a width of 390 px, and
//! check that the picture shows what the sentence says.
//!
//! When you change a lesson, keep the titles of its tasks, because readers' stored results refer to
//! them.

use std::ops::Range;

use interleave::lesson::attempt::{Attempt, Verdict};
use interleave::lesson::read::{read, read_full};
use interleave::lesson::review::{Problem, review, review_step};
use interleave::lesson::{Answers, Lesson, Step, Task, library};
use interleave::scenario::narration::{Narrator, Progress};
use interleave::scenario::{Scenario, parse};
use interleave::sim::session::{Session, Watch};

use crate::language::{count_words, vague};

/// The maximum number of words in a step, and in a sentence.
const STEP_WORDS: usize = 130;
const SENTENCE_WORDS: usize = 30;

fn lessons() -> Vec<Lesson> {
    library::all().expect("every lesson can be read")
}

/// Runs `check` over every step and fails with all complaints at once.
fn each_step(check: impl Fn(&Step) -> Result<(), String>) {
    let mut wrong = Vec::new();
    for lesson in lessons() {
        for step in &lesson.steps {
            if let Err(error) = check(step) {
                wrong.push(format!("{}: {}: {error}", lesson.id, step.title));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

fn scenario(text: &str) -> Result<Scenario, String> {
    let parsed = parse(text);
    match parsed.diagnostics.first() {
        Some(diagnostic) => Err(diagnostic.to_string()),
        None => parsed.scenario.ok_or_else(|| "no scenario".to_string()),
    }
}

fn started(text: &str, at: u64) -> Result<Box<dyn Session>, String> {
    let mut session = scenario(text)?.start(Watch::ALL)?;
    session.run_to(at, u64::MAX);
    Ok(session)
}

#[test]
fn lessons_are_complete() {
    let lessons = lessons();
    for lesson in &lessons {
        let known = interleave::protocols::find(&lesson.about).is_some();
        assert!(known, "{}: `{}` is not a protocol", lesson.id, lesson.about);
        let longest = if lesson.steps.iter().any(Step::has_code_task) { 90 } else { 15 };
        assert!(
            (3..=longest).contains(&lesson.minutes),
            "{}: {} minutes",
            lesson.id,
            lesson.minutes
        );
        assert!(lesson.question.ends_with('?') && lesson.search.len() >= 3, "{}", lesson.id);
        assert!((40..=160).contains(&lesson.description.len()), "{}: description", lesson.id);
        let asks = |step: &&Step| matches!(step.task, Task::Predict(_) | Task::Exercise(_));
        assert!(lesson.steps.iter().filter(asks).count() >= 2, "{}: asks too little", lesson.id);
    }
}

/// Facts hold, one answer fits and each other has its explanation. In every exercise doing nothing
/// fails, the listed wrong attempts fail, and the buttons of the last hint succeed. `code_tasks`
/// reviews the steps with code.
#[test]
fn no_lesson_gets_an_error_or_advice_from_its_review() {
    each_step(|step| {
        if step.has_code_task() {
            return Ok(());
        }
        let problems: Vec<String> = review_step(step).iter().map(Problem::to_string).collect();
        if problems.is_empty() { Ok(()) } else { Err(problems.join("; ")) }
    });
}

#[test]
fn no_lesson_gets_advice_on_its_file() {
    for (id, text) in library::TEXTS {
        assert_eq!(read_full(id, text).expect(id).advice, [], "{id}");
    }
}

/// The review of a small lesson with one line replaced.
fn review_with(line: &str, replacement: &str) -> String {
    const LESSON: &str = "---\ntitle: T\nquestion: Q?\ntopic: T\nabout: raft\ndescription: D.\n---\n\
        ```scenario\ninterleave 1\nraft nodes=3\nuntil 2s\n```\n\
        ## One\n```stage\nat: 1s\nfact: count leader = 1\n```\n\
        ```predict\nquestion: Q?\nrun to: 1s\nchoice: Two | count follower = 2\n\
        choice: None | count follower = 0\nwhy not: N.\nwhy: W.\n```\n\
        ## Two\n```exercise\ngoal: G.\ndone when: count leader = 2\n\
        try: Cut | isolate leader\ntry: Crash | crash leader\ntry: Wait | wait 1s\n\
        moves: Cut; Wait\nwrong: Crash; Wait | W.\nhint: H.\nwhy: W.\n```\n";
    assert!(LESSON.contains(line), "{line}");
    let lesson = read("x", &LESSON.replace(line, replacement)).expect("a lesson");
    review(&lesson).iter().map(Problem::to_string).collect::<Vec<_>>().join("\n")
}

#[test]
fn the_review_finds_each_kind_of_mistake() {
    assert_eq!(review_with("Q?", "Q?"), "");
    for (line, replacement, problem) in [
        ("nodes=3", "nodez=3", "line 10: column 6"),
        (
            "fact: count leader = 1",
            "fact: count leader = 2",
            "line 13: `count leader = 2` does not",
        ),
        ("count follower = 0", "count leader = 1", "2 choices are right"),
        ("why not: N.\n", "", "has no `why not`"),
        ("done when: count leader = 2", "done when: count leader = 1", "done before"),
        ("until 2s", "at 3s isolate leader\nuntil 4s", "solves itself"),
        ("moves: Cut; Wait", "moves: Cut", "does not reach the goal"),
        ("wrong: Crash; Wait", "wrong: Cut", "the wrong attempt “Cut” reaches"),
        ("crash leader", "crash n7", "no node"),
    ] {
        let found = review_with(line, replacement);
        assert!(found.contains(problem), "{replacement}: {found}");
    }
}

#[test]
fn steps_state_their_claims_as_facts() {
    for lesson in library::all_full().expect("every lesson can be read") {
        let (_recap, steps) = lesson.steps.split_last().expect("a step");
        for (step, direction) in steps.iter().zip(&lesson.directions) {
            let has_facts = !step.facts.is_empty()
                || direction.beats().iter().any(|beat| !beat.facts.is_empty());
            let claims_nothing = matches!(step.task, Task::Explore(_)) || step.blank().is_some();
            assert!(has_facts || claims_nothing, "{}: {}", lesson.id, step.title);
        }
    }
}

/// Only such steps are reviewed for a phone.
#[test]
fn every_step_without_a_design_or_code_is_told_in_beats() {
    let mut plain = Vec::new();
    for lesson in library::all_full().expect("every lesson can be read") {
        for (step, direction) in lesson.steps.iter().zip(&lesson.directions) {
            let may_scroll =
                matches!(&step.task, Task::Exercise(it) if it.is_challenge() || it.is_code_task());
            if !may_scroll && !direction.is_told() {
                plain.push(format!("{}: {}", lesson.id, step.title));
            }
        }
    }
    assert_eq!(plain, [""; 0]);
}

#[test]
fn at_least_half_of_the_exercises_need_two_different_actions() {
    let (mut all, mut several) = (0, 0);
    for step in lessons().iter().flat_map(|lesson| &lesson.steps).filter(|it| !it.has_code_task()) {
        let Task::Exercise(exercise) = &step.task else { continue };
        let solution = Attempt::solution(step, exercise).expect("a solution");
        let action = |line: &str| line.splitn(3, ' ').last().map(str::to_string);
        // No single action of the solution is enough, however often the solution takes it.
        let is_enough = |one: &String| {
            let mut attempt = solution.clone();
            attempt.actions.retain(|line| action(line) == action(one));
            matches!(exercise.judge(step, &attempt), Ok(Verdict::Solved(_)))
        };
        all += 1;
        several += usize::from(!solution.actions.iter().any(is_enough));
    }
    assert!(2 * several >= all, "{several} of {all}");
}

/// How long the run may play before the reader can go on, in milliseconds.
const LONGEST_WAIT_MS: f64 = 10_000.0;

#[test]
fn no_run_keeps_the_reader_waiting() {
    let mut long = Vec::new();
    for lesson in library::all_full().expect("every lesson can be read") {
        for (step, direction) in lesson.steps.iter().zip(&lesson.directions) {
            let beats = (0..direction.beats().len()).map(|beat| direction.span(step, beat));
            let start = if direction.is_told() { step.rests_at() } else { step.at };
            for span in beats.chain(std::iter::once(start..step.ends_at())) {
                let waited = if span.is_empty() { 0.0 } else { playing_ms(step, span) };
                if waited > LONGEST_WAIT_MS {
                    long.push(format!("{}: {}: {waited} ms", lesson.id, step.title));
                }
            }
        }
    }
    assert_eq!(long, [""; 0]);
}

fn playing_ms(step: &Step, span: Range<u64>) -> f64 {
    let mut session = started(&step.scenario, span.start).expect("a run");
    let (mut narrator, mut waited) = (Narrator::default(), 0.0);
    while narrator.advance(&mut *session, &[], span.end, (50.0, u64::MAX), &|| false)
        != Progress::Ended
    {
        waited += 50.0;
    }
    waited
}

/// A text without its tags. Items of a list are sentences.
fn plain(html: &str) -> String {
    let html = html.replace("</li>", ". ").replace("</p>", " ").replace("&amp;", "&");
    let parts = html.split('<').map(|part| part.split_once('>').map_or(part, |(_, text)| text));
    parts.collect()
}

/// Every text of a step: what it is, and the words.
fn texts(step: &Step) -> Vec<(&'static str, String)> {
    let mut texts = vec![("title", step.title.clone()), ("text", plain(&step.html))];
    match &step.task {
        Task::Read => {}
        Task::Predict(prediction) => {
            texts.push(("question", plain(&prediction.question)));
            texts.push(("why", plain(&prediction.why)));
            if let Answers::Choices(choices) = &prediction.answers {
                texts.extend(choices.iter().map(|choice| ("choice", choice.text.clone())));
                texts.extend(choices.iter().map(|choice| ("why not", plain(&choice.why_not))));
            }
        }
        Task::Exercise(exercise) => {
            texts.push(("goal", plain(&exercise.goal)));
            texts.push(("why", plain(&exercise.why)));
            texts.extend(exercise.hints.iter().map(|hint| ("hint", plain(hint))));
            texts.extend(exercise.wrong.iter().map(|wrong| ("wrong", plain(&wrong.why))));
        }
        Task::Explore(suggestions) => {
            texts.extend(suggestions.iter().map(|suggestion| ("try", suggestion.text.clone())));
        }
    }
    texts
}

#[test]
fn texts_are_short_and_plain() {
    each_step(|step| {
        for (what, text) in texts(step) {
            let words = count_words(&text);
            if words > STEP_WORDS {
                return Err(format!("{what}: {words} words, and {STEP_WORDS} are enough"));
            }
            let sentences = text.split(['.', '?', '!', ':']).map(count_words);
            if let Some(most) = sentences.max().filter(|most| *most > SENTENCE_WORDS) {
                return Err(format!("{what}: a sentence of {most} words"));
            }
            if let Some(word) = vague(&text) {
                return Err(format!("{what}: `{word}` hides who does what: {text}"));
            }
        }
        Ok(())
    });
}

/// A lesson marks a term in italics where it introduces it, and readers can ask what it means.
#[test]
fn marked_terms_are_in_the_glossary() {
    each_step(|step| {
        let texts = match &step.task {
            Task::Predict(prediction) => vec![&step.html, &prediction.question, &prediction.why],
            Task::Exercise(exercise) => vec![&step.html, &exercise.goal, &exercise.why],
            Task::Read | Task::Explore(_) => vec![&step.html],
        };
        let marked = texts.into_iter().flat_map(|text| text.split("<em>").skip(1));
        let mut unknown = marked.filter(|text| !text.starts_with("<dfn"));
        match unknown.next() {
            Some(text) => Err(format!("not in the glossary: {}", plain(text))),
            None => Ok(()),
        }
    });
}
