//! Captions teach: they are short, plain, and true of the picture that stands still below them.
//!
//! The convention that makes them checkable: directly below `say 1.2s "…"` stand lines
//! `expect at 1.2s …` with what the caption claims. Only the first caption, which introduces the
//! scenario, needs none. Everything else that a run is expected to show stands in paragraphs of
//! its own.
//!
//! When a reader changes the run, captions no longer fit, and the notes of the engines replace
//! them. So these notes obey the same rules.

use std::collections::BTreeSet;

use interleave::lesson;
use interleave::scenario::glossary::{TERMS, terms_in};
use interleave::scenario::library::{self, LibraryEntry};
use interleave::scenario::narration::{self, Narrator, Progress};
use interleave::scenario::{LANES, Scenario};
use interleave::sim::explain;
use interleave::sim::session::Watch;
use interleave::view::MILLISECOND;

use crate::language::{count_sentences, count_words, vague};

/// The maximum number of words in a caption or a definition.
const WORDS: usize = 32;

/// How many captions a scenario has.
const CAPTIONS: std::ops::RangeInclusive<usize> = 4..=9;

fn library() -> impl Iterator<Item = (&'static LibraryEntry, Scenario)> {
    library::all().iter().map(|entry| {
        let scenario = entry.scenario().unwrap_or_else(|fault| panic!("{}: {fault}", entry.id));
        (entry, scenario)
    })
}

fn none(what: &str, found: &[String]) {
    assert!(found.is_empty(), "{what}:\n  {}", found.join("\n  "));
}

/// How long a frame of narrated play takes here, in milliseconds.
const FRAME_MS: f64 = 100.0;

#[test]
fn every_caption_can_be_read_in_narrated_play() {
    let mut wrong = Vec::new();
    for (entry, scenario) in library() {
        let captions = narration::captions(&scenario.says);
        let mut run = scenario.start(Watch::ALL).expect("it starts");
        let mut narrator = Narrator::default();
        narrator.read(&captions[0].1);
        let mut held = vec![0.0; captions.len()];
        loop {
            match narrator.advance(
                &mut *run,
                &captions,
                scenario.until,
                (FRAME_MS, u64::MAX),
                &|| false,
            ) {
                Progress::Holds => {
                    let told = captions.partition_point(|(at, _)| *at <= run.now());
                    held[told - 1] += FRAME_MS;
                }
                Progress::Passes(_) => {}
                Progress::Ended => break,
            }
        }
        // The frame in which a caption appears counts for it, the one in which it is read does not.
        let read = |text| f64::from(narration::reading_time(text)) - FRAME_MS;
        let short = captions.iter().zip(&held).filter(|((_, text), held)| **held < read(text));
        wrong.extend(short.map(|((_, text), ms)| format!("{}: {ms} ms: {text}", entry.id)));
    }
    none("captions that vanish before they are read", &wrong);
}

#[test]
fn captions_are_short_and_plain() {
    let mut wrong = Vec::new();
    for (entry, scenario) in library() {
        for say in &scenario.says {
            let (words, sentences) = (count_words(&say.text), count_sentences(&say.text));
            if words > WORDS {
                wrong.push(format!("{}: {words} words: {}", entry.id, say.text));
            }
            if !(1..=3).contains(&sentences) {
                wrong.push(format!("{}: {sentences} sentences: {}", entry.id, say.text));
            }
        }
        let texts = scenario.says.iter().map(|say| &say.text).chain([&scenario.title]);
        let found =
            texts.filter_map(|text| Some(format!("{}: {}: {text}", entry.id, vague(text)?)));
        wrong.extend(found);
    }
    none("captions to be rewritten", &wrong);
}

#[test]
fn captions_tell_a_story_from_the_start_to_the_end() {
    let mut wrong = Vec::new();
    for (entry, scenario) in library() {
        let times: Vec<_> = scenario.says.iter().map(|say| say.at).collect();
        if !CAPTIONS.contains(&times.len()) {
            wrong.push(format!("{}: {} captions", entry.id, times.len()));
        }
        if times.first() != Some(&0) {
            wrong.push(format!("{}: no caption introduces it at 0s", entry.id));
        }
        if times.last().is_some_and(|last| *last >= scenario.until) {
            wrong.push(format!("{}: it ends with its last caption", entry.id));
        }
        if times.windows(2).any(|pair| pair[1] < pair[0] + MILLISECOND) {
            wrong.push(format!("{}: a caption replaces another at once", entry.id));
        }
    }
    none("scenarios whose captions are badly placed", &wrong);
}

/// The lines that belong to each `say` line: it, and the `expect` lines directly below it.
fn paragraphs(text: &str) -> Vec<(&str, Vec<&str>)> {
    let lines: Vec<&str> = text.lines().collect();
    let says = lines.iter().enumerate().filter(|(_, line)| line.starts_with("say "));
    let below = |place: usize| {
        let lines = lines[place + 1..].iter().map(|line| {
            LANES.iter().find_map(|lane| line.strip_prefix(lane)).unwrap_or(line).trim_start()
        });
        lines.take_while(|line| line.starts_with("expect ")).collect()
    };
    says.map(|(place, line)| (*line, below(place))).collect()
}

/// `laws.rs` checks that these expectations hold, as for all others.
#[test]
fn captions_have_expectations_at_their_time() {
    let mut wrong = Vec::new();
    for (entry, _) in library() {
        for (place, (say, expects)) in paragraphs(entry.text).into_iter().enumerate() {
            let time = say.split(' ').nth(1).unwrap_or_default();
            let now = format!("expect at {time} ");
            if expects.is_empty() && place > 0 {
                wrong.push(format!("{}: no `{now}…` below: {say}", entry.id));
            }
            let others = expects.iter().filter(|expect| !expect.starts_with(&now));
            wrong.extend(others.map(|other| format!("{}: {say}\n    {other}", entry.id)));
        }
    }
    none("captions whose claims are not checked when they appear", &wrong);
}

#[test]
fn every_term_is_short_plain_and_used() {
    let used = library().flat_map(|(_, scenario)| {
        let family = scenario.entry.family;
        scenario.says.into_iter().flat_map(move |say| terms_in(&say.text, family))
    });
    let mut used: BTreeSet<&str> = used.map(|(_, term)| term.definition).collect();
    let lessons = lesson::library::all().expect("every lesson can be read");
    let lessons = serde_json::to_string(&lessons).expect("JSON");
    used.extend(TERMS.iter().map(|term| term.definition).filter(|text| lessons.contains(text)));
    let mut wrong = Vec::new();
    for term in TERMS {
        if count_words(term.definition) > WORDS || count_sentences(term.definition) > 2 {
            wrong.push(format!("{}: too long: {}", term.name, term.definition));
        }
        if let Some(word) = vague(term.definition) {
            wrong.push(format!("{}: {word}: {}", term.name, term.definition));
        }
        if !used.contains(term.definition) {
            wrong.push(format!("{}: no caption and no lesson uses it", term.name));
        }
    }
    none("terms of the glossary", &wrong);
}

/// Roles are words of the field, and a newcomer meets them in the picture as well.
#[test]
fn roles_in_captions_are_in_the_glossary() {
    let mut wrong = Vec::new();
    for (entry, scenario) in library() {
        let roles = scenario.entry.info.roles.iter().flat_map(|role| [role.id, role.plural]);
        let roles: Vec<&str> = roles.collect();
        for say in &scenario.says {
            let words = say.text.split(|c: char| !c.is_alphanumeric());
            let known = |word: &&str| !terms_in(word, scenario.entry.family).is_empty();
            let unknown = words.filter(|word| roles.contains(word) && !known(word));
            wrong.extend(unknown.map(|word| format!("{}: {word}: {}", entry.id, say.text)));
        }
    }
    none("roles that glossary.txt does not explain", &wrong);
}

#[test]
fn reports_of_engines_are_plain_sentences_with_all_their_values() {
    let mut wrong = BTreeSet::new();
    for (_, scenario) in library() {
        let mut session = scenario.start_alone(Watch::ALL).expect("it starts");
        session.run_to(scenario.until, 1_000_000);
        for step in 1..=session.head() {
            let event = session.event(step).expect("a trace is kept");
            let wrong_one = |text: &&str| {
                let long = count_words(text) > WORDS || !(1..=2).contains(&count_sentences(text));
                long || vague(text).is_some() || text.contains('?') && !text.contains('“')
            };
            let notes = event.notes.iter().filter(|note| wrong_one(&note.plain.as_str()));
            wrong.extend(notes.map(|note| format!("{}: {}", note.id, note.plain)));
        }
    }
    none("reports to be rewritten", &Vec::from_iter(wrong));
}

#[test]
fn of_a_burst_of_events_the_most_important_one_is_explained() {
    let scenario = library::find("raft-first-election").expect("it").scenario().expect("a text");
    let mut session = scenario.start(Watch::ALL).expect("it starts");
    let mut explained = |until| {
        session.run_to(until * MILLISECOND, 1_000_000);
        let event = explain::latest(&mut *session)?;
        explain::sentence(&event, scenario.entry.info)
    };
    // Nothing important has happened yet, so an ordinary step is described.
    assert_eq!(explained(190).as_deref(), Some("n2 votes for n1 in term 1."));
    let leads = "n1 has votes from a majority, so it leads term 1.";
    assert_eq!(explained(210).as_deref(), Some(leads));
    // Messages about the leader and the new entry go on, but this matters more.
    let committed = "A majority has stored entry 1, so n1 commits it.";
    assert_eq!(explained(400).as_deref(), Some(committed));
}
