//! Steps that are told in beats: how they are read, reviewed, played and printed.

use interleave::lesson::beat::Phase;
use interleave::lesson::handout::{self, Edition};
use interleave::lesson::moment::Moment;
use interleave::lesson::read::read_full;
use interleave::lesson::{FullLesson, own};
use interleave::player::command::{Command, Presentation};

use crate::laboratory::open;

const LESSON: &str = include_str!("../data/lessons/beats.md");

fn lesson() -> FullLesson {
    read_full("x", LESSON).expect("a lesson")
}

#[test]
fn each_beat_has_its_time_and_its_mark_and_the_step_has_all_sentences() {
    let lesson = lesson();
    let (step, direction) = (&lesson.steps[0], lesson.direction(0));
    let spans = [0, 1, 2].map(|beat| direction.span(step, beat));
    assert_eq!(spans, [99_000..99_000, 99_000..105_000, 105_000..115_000]);
    assert_eq!((step.rests_at(), step.html.matches("<p>").count()), (115_000, 1));
    assert!(step.html.contains("has crashed") && step.html.contains("Y answers"));

    let lit = |phase| {
        let phrases = Moment::at(&lesson, 0, phase).expect("a moment").staging.phrases;
        String::from_iter(phrases.into_iter().map(|phrase| phrase.words))
    };
    let phases = [Phase::Beat(1), Phase::Beat(2), Phase::Open, Phase::Answered];
    assert_eq!(phases.map(lit), ["Prepare", "Promise", "", "Accept carries x"]);
    assert_eq!(FullLesson::from_json(&lesson.to_json()), Some(lesson));
}

#[test]
fn text_outside_the_block_is_the_first_beat() {
    let text = LESSON.replacen("```stage\nat: 0.099s", "Look.\n```stage\nat: 0s\nplay to: 9ms", 1);
    let lesson = read_full("x", &text).expect("a lesson");
    let direction = lesson.direction(0);
    assert_eq!((direction.beats().len(), &*direction.beats()[0].words()), (4, "Look."));
    assert_eq!(direction.span(&lesson.steps[0], 0), 0..9_000);
}

#[test]
fn the_review_names_the_line_of_each_fault() {
    let review = |text: &str| {
        let problems = own::reading(text).lesson.review();
        let told = problems.iter().map(|it| {
            format!("{} <- {}\n", it.message, text.lines().nth(it.line - 1).unwrap_or_default())
        });
        String::from_iter(told)
    };
    assert_eq!(review(LESSON), "");
    let (long, choice) = ("very ".repeat(45), "choice: y, its own value | n2.proposed = y\n");
    let many = format!("{choice}why not: No.\n").repeat(3) + choice;
    for (old, new, problem) in [
        ("crashed, after", "crashed. That was after", "give the next its own <- beat: A has"),
        ("the higher ballot", &long, "too long for a phone <- beat: B wants"),
        ("B wants y", "[B](see:B) wants y", "a beat has one mark"),
        ("[B](see:B) starts", "B starts", "nothing changes with this beat"),
        ("[B](see:B) starts.", "B starts.\nplay to: 0.0995s", "its picture stays the same"),
        ("[B](see:B) starts", "[B](see:B) sends Prepare", "names `Prepare`, but no such message"),
        ("play to: 0.105s", "play to: 0.112s", "what “Prepare” marks is not drawn <- beat: B"),
        ("see:Prepare", "see:Prepar", "did you mean `Prepare`? <- beat: B"),
        ("accepted_value = x", "promised = 4", "does not hold at 99ms"),
        ("play to: 0.115s", "play to: 0.1s", "before that of the one above <- play to: 0.1s"),
        ("play to: 0.105s", "play to: 0.05s", "a time before its step <- beat: B"),
        ("beat: A has", "play to: 0.1s\nbeat: A has", "put `play to` below the beat"),
        (choice, &many, "scroll to see the question and its choices"),
        ("cannot rule out", &long.repeat(2), "scroll to see the verdict"),
        ("why: B cannot", "why: [B](see:B) cannot", "give the `why` only one mark"),
        (
            "until 10s",
            "show n1.promised n1.accepted_value n1.round from 110ms\nuntil 10s",
            "the nodes jump here",
        ),
        ("tap: X Y Z", "tap: X Y Promise", "`Promise` is not a node <- tap:"),
        ("| Crash it |", "| Crash |", "the label needs the word `it`"),
        ("hint: B needs two.", "machines: 3", "has no beats"),
    ] {
        assert!(LESSON.contains(old), "{old}");
        let found = review(&LESSON.replacen(old, new, 1));
        assert!(found.contains(problem), "{new}: {found}");
    }
}

#[test]
fn the_review_finds_taps_on_a_crowd_and_goals_that_hold_during_the_beats() {
    let review = |system: &str, goal: &str| {
        let text = format!(
            "{}```scenario\ninterleave 1\n{system}\n```\n## One\n```stage\n\
             beat: Time passes.\nplay to: 0.9s\n```\n```exercise\ngoal: Do it.\n\
             done when: {goal}\ntap: n1 | Crash it | crash it\nmoves: Crash n1\nhint: Tap.\n```\n",
            LESSON.split("```scenario").next().expect("a head")
        );
        String::from_iter(own::reading(&text).lesson.review().into_iter().map(|it| it.message))
    };
    assert!(!review("gossip nodes=5", "n1 down").contains("too near another node"));
    assert!(
        review("gossip nodes=60", "n1 down")
            .contains("`n1` is not drawn, or too near another node")
    );
    assert!(review("raft", "count leader = 0").contains("the goal holds at 0s"));
}

#[test]
fn a_beat_moves_slowly_and_rests_at_its_end() {
    let lesson = lesson();
    let (step, mut lab) = (&lesson.steps[0], open(&lesson.steps[0].scenario));
    lab.apply(Command::Present(Presentation::of(step, lesson.direction(0)).of_beat(step, 1)));
    for _ in 0..2 {
        let frames = std::iter::from_fn(|| lab.scene().playing.then(|| lab.advance(100.0))).count();
        assert!((25..35).contains(&frames), "{frames} frames");
        assert_eq!(lab.scene().now, 105_000);
        // Play repeats the beat, and not the step.
        lab.apply(Command::Toggle);
        assert_eq!(lab.scene().now, 99_000);
    }
}

#[test]
fn a_handout_has_every_sentence_and_a_picture_of_every_movement() {
    let page = handout::lesson(&lesson(), 0, Edition::Tasks).expect("a handout");
    let first = page.split("Stop it").next().expect("a step");
    assert_eq!(first.matches("<figure").count(), 3);
    assert!(["has crashed", "B wants y", "Y answers"].iter().all(|words| first.contains(words)));
}
