//! What holds for every protocol of the catalog and every scenario of the library.
//!
//! `INTERLEAVE_SEEDS` sets how many faulty seeds each law tries (300 by default).
//! `UPDATE_EXPECT=1` rewrites the golden traces.
//!
//! # Before a new protocol is done
//!
//! The laws and their neighbours, such as `tidy` and `captions`, check these points:
//!
//! - Two runs of a seed have the same digest, seeking equals replaying, and a fork leaves the
//!   original alone.
//! - Random faults cause no panic and violate no `Always` property.
//! - If it takes `given` lines, `given_states` draws random ones, and no run from them violates anything.
//! - A scenario or a fuzzed run reaches every `Sometimes` property and every note.
//! - The fuzzer catches each flaw by a property that the flaw names. A scenario of the library
//!   shows the same; call it `ID-flaw-NAME.scenario`, with hyphens for underscores.
//! - Each `Always` property, and `unrecovered`, fails in a scenario of the library or of
//!   `tests/regressions`.
//! - Each flaw belongs to one rule, and every rule fires in a scenario.
//! - Every server has a card whose lines have topics, and every message has words.
//! - A protocol with parameters offers one to three of them as `KNOBS`.
//! - Every action that the page offers runs.
//! - Captions are short, and the glossary explains each role that they name.
//!
//! Check the following yourself:
//!
//! - The module comment names the paper and its sections, and all that is left out.
//! - `on_crash` keeps exactly what the paper persists, and a test checks this.
//! - `interleave fuzz ID --long`, `interleave fuzz ID --progress` and `interleave bench ID
//!   --growth` pass.
//! - Nothing that is hashed has the width of a pointer.
//! - The stage reads well with the fewest and with the most nodes.
//! - The first scenario in the family's `order.txt` is a good introduction, because the protocol's
//!   page opens it.
//! - If others have published vectors or traces for the protocol, a test uses them and names its
//!   source in `tests/data/README.md`. They find mistakes that our own tests share with the engine.
//! - If a panel looks like none before, `GOLDEN` in `tests/native/panels.rs` has a line for it.

mod acting;
mod checks_can_fail;
mod designs;
mod explaining;
mod fuzzing;
mod given_states;
mod golden;
mod idle_lines;
mod lost_disks;
mod offers;
mod progress;
mod settings;

use std::collections::BTreeSet;

use interleave::protocols::{CATALOG, Entry, Family};
use interleave::scenario::library::{self, LibraryEntry};
use interleave::scenario::limits::MAX_TIME;
use interleave::scenario::{Scenario, fuzz, link, parse, run};
use interleave::sim::action::{Action, MessageRef, Target};
use interleave::sim::command;
use interleave::sim::info::PropertyKind;
use interleave::sim::rng::Rng;
use interleave::sim::session::{Session, Watch};
use interleave::view::NodeId;

use crate::expected;

fn seeds() -> u64 {
    crate::seeds(300)
}

fn library() -> impl Iterator<Item = (&'static LibraryEntry, Scenario)> {
    library::all().iter().map(|entry| {
        let scenario = entry.scenario().unwrap_or_else(|fault| panic!("{}: {fault}", entry.id));
        (entry, scenario)
    })
}

fn digest(scenario: &Scenario, watch: Watch) -> (u64, u64) {
    let mut session = scenario.start(watch).expect("it starts");
    session.run_to(scenario.until, 1_000_000);
    (session.step_count(), session.digest())
}

#[test]
fn every_scenario_shows_what_it_expects() {
    for (entry, scenario) in library() {
        let report = run::run(&scenario).expect("it starts");
        assert!(report.passed(), "{}:\n  {}", entry.id, report.failures().join("\n  "));
        assert!(!report.outcomes.is_empty(), "{} expects nothing", entry.id);
        assert!(!scenario.title.is_empty() && !scenario.says.is_empty(), "{}", entry.id);
    }
}

#[test]
fn every_panel_fits_together_at_every_step_and_has_a_name_of_its_own() {
    for (entry, scenario) in library() {
        let mut session = scenario.start(Watch::RAW).expect("it starts");
        let mut seen = 0;
        while session.next_at().is_some_and(|at| at <= scenario.until) && seen < 400 {
            seen += 1;
            session.step();
            let names = session.names();
            let nodes = names.servers().map(|node| session.node(node).view.panels);
            for panels in nodes.chain([session.picture()]) {
                let mut titles: Vec<&str> = panels.iter().map(|panel| panel.title()).collect();
                titles.sort_unstable();
                titles.dedup();
                assert_eq!(titles.len(), panels.len(), "{}: two panels of one title", entry.id);
                for panel in &panels {
                    assert_eq!(panel.errors(), [""; 0], "{}: {panel:?}", entry.id);
                    assert!(panel.text().iter().all(|line| !line.is_empty()), "{panel:?}");
                }
            }
        }
    }
}

#[test]
fn ids_of_scenarios_and_of_lessons_are_unique() {
    let scenarios: Vec<&str> = library::all().iter().map(|entry| entry.id).collect();
    let lessons = interleave::lesson::library::TEXTS.iter().map(|(id, _)| *id).collect();
    for ids in [scenarios, lessons] {
        let mut seen = BTreeSet::new();
        for id in ids {
            assert!(seen.insert(id), "two families have a file named {id}");
        }
    }
}

#[test]
fn the_catalog_goes_by_family_and_the_library_begins_with_an_election() {
    let mut families: Vec<Family> = CATALOG.iter().map(|entry| entry.family).collect();
    families.dedup();
    assert_eq!(families, Family::ALL);
    // The page contains only this scenario and its protocol.
    assert_eq!(library::all()[0].id, "raft-first-election");
}

#[test]
fn observation_does_not_change_a_run() {
    for (entry, scenario) in library() {
        let first = digest(&scenario, Watch::PROPERTIES);
        for watch in [Watch::PROPERTIES, Watch::RAW, Watch::ALL] {
            assert_eq!(digest(&scenario, watch), first, "{} with {watch:?}", entry.id);
        }
    }
}

#[test]
fn seeking_is_replaying() {
    let mut rng = Rng::new(1);
    for (entry, scenario) in library() {
        let mut session = scenario.start(Watch::ALL).expect("it starts");
        session.run_to(scenario.until, 1_000_000);
        for _ in 0..12 {
            let step = rng.between(0, session.head());
            session.seek(step);
            let mut other = scenario.start(Watch::PROPERTIES).expect("it starts");
            while other.step_count() < step {
                assert!(other.step(), "{} ends before step {step}", entry.id);
            }
            assert_eq!(session.digest(), other.digest(), "{} at step {step}", entry.id);
            assert_eq!(session.now(), other.now(), "{} at step {step}", entry.id);
            for node in session.names().all() {
                let (one, other) = (session.node(node).view, other.node(node).view);
                assert_eq!(one, other, "{} at step {step}", entry.id);
            }
        }
    }
}

#[test]
fn a_fork_leaves_the_original_alone() {
    for (entry, scenario) in library() {
        let whole = digest(&scenario, Watch::ALL);
        let mut session = scenario.start(Watch::ALL).expect("it starts");
        session.run_to(scenario.until / 2, 1_000_000);
        let mut fork = session.fork();
        fork.act(Action::Crash(Target::All)).expect("servers can crash");
        fork.run_to(scenario.until, 1_000_000);
        session.run_to(scenario.until, 1_000_000);
        assert_eq!((session.step_count(), session.digest()), whole, "{}", entry.id);
        assert_ne!(fork.digest(), session.digest(), "{}", entry.id);
    }
}

#[test]
fn faulty_seeds_break_nothing_and_reach_everything() {
    for entry in CATALOG {
        let info = entry.info;
        let (mut notes, mut reached) = (0, 0);
        for seed in 0..seeds() {
            let scenario = fuzz::scenario(entry, seed, None);
            let found = fuzz::judge(&scenario).expect("it starts");
            assert_eq!(found.violation, None, "{} seed {seed}:\n{}", info.id, scenario.to_text());
            if seed < 100 {
                let again = fuzz::judge(&scenario).expect("it starts");
                assert_eq!(found, again, "{} seed {seed} ran two ways", info.id);
            }
            notes |= found.notes_reached;
            reached |= found.reached;
        }
        for (_, scenario) in library().filter(|(_, scenario)| scenario.entry.info.id == info.id) {
            notes |= run::run(&scenario).expect("it starts").notes_reached;
        }
        for (place, note) in info.notes.iter().enumerate() {
            assert!(notes >> place & 1 == 1, "{}: nothing tells {}", info.id, note.id);
        }
        for (place, property) in info.properties.iter().enumerate() {
            let sometimes = property.kind == PropertyKind::Sometimes;
            let seen = reached >> place & 1 == 1;
            assert!(!sometimes || seen, "{}: {} is never seen", info.id, property.id);
        }
    }
}

#[test]
fn every_flaw_is_caught_by_fuzzing() {
    for entry in CATALOG {
        for (place, flaw) in entry.info.flaws.iter().enumerate() {
            let caught = (0..fuzz::SEEDS).find_map(|seed| {
                let scenario = fuzz::scenario(entry, seed, Some(place));
                let violation = fuzz::judge(&scenario).expect("it starts").violation?;
                Some((
                    violation.kind.name(entry.info),
                    fuzz::as_counterexample(&scenario, &violation),
                ))
            });
            let (caught, counterexample) =
                caught.unwrap_or_else(|| panic!("nothing catches {}", flaw.id));
            let report = interleave::scenario::run::run(&counterexample).expect("it starts");
            assert_eq!(report.failures(), Vec::<String>::new(), "it says all that it breaks");
            assert!(flaw.caught_by.contains(&caught.as_str()), "{} is caught by {caught}", flaw.id);
        }
    }
}

#[test]
fn every_flaw_has_a_scenario_that_shows_what_it_breaks() {
    for entry in CATALOG {
        for (place, flaw) in entry.info.flaws.iter().enumerate() {
            let mut flawed = library().filter(|(_, scenario)| {
                scenario.entry.info.id == entry.info.id && scenario.setup.params.flaws[place]
            });
            let shown = flawed.any(|(_, scenario)| {
                let report = run::run(&scenario).expect("it starts");
                let mut broken = report.verdicts.iter().filter(|verdict| verdict.broken());
                broken.any(|verdict| flaw.caught_by.contains(&verdict.property.id))
            });
            assert!(shown, "no scenario shows what {} breaks", flaw.id);
        }
    }
}

#[test]
fn links_lead_to_the_run_that_was_shared() {
    for (entry, scenario) in library() {
        let link = link::encode(&scenario, entry.text, None).expect("it fits");
        let opened = link::open(&link).expect("it opens");
        assert_eq!(opened.document.to_string(), entry.text, "{}", entry.id);
        let one = digest(&opened.scenario, Watch::PROPERTIES);
        assert_eq!(one, digest(&scenario, Watch::PROPERTIES), "{}", entry.id);
    }
}

#[test]
fn fuzzed_scenarios_are_ordinary_texts() {
    for entry in CATALOG {
        for seed in 0..seeds().min(200) {
            let scenario = fuzz::scenario(entry, seed, None);
            let text = scenario.to_text();
            let parsed = parse(&text);
            let Some(read) = parsed.scenario else {
                panic!("seed {seed}: {:?}\n{text}", parsed.diagnostics);
            };
            assert_eq!(read.setup, scenario.setup, "seed {seed}\n{text}");
            assert_eq!(read.until, scenario.until, "seed {seed}\n{text}");
        }
    }
}

/// Acts on a run as the page does, at random positions, and writes the actions into the document.
fn act_at_random(entry: &'static Entry, seed: u64) {
    const MOST_EVENTS: u64 = 10_000;
    let mut rng = Rng::new(seed);
    let mut scenario = fuzz::scenario(entry, seed, None);
    scenario.until = MAX_TIME.min(scenario.until + scenario.until / 2);
    let text = scenario.to_text();
    let parsed = parse(&text);
    let scenario = parsed.scenario.expect("a scenario");
    let mut session = scenario.start(Watch::ALL).expect("it starts");
    let actions = fuzz::scenario(entry, seed ^ 0x5eed, None).setup.script;
    for other in actions.into_iter().take(8) {
        match rng.below(3) {
            0 => drop(session.run_to(rng.between(0, scenario.until), 1_000)),
            1 => {
                let step = rng.between(0, session.head());
                session.seek(step);
            }
            _ => drop(session.step()),
        }
        let late = match &other.action {
            Action::Rule(rule) => rule.until <= session.now(),
            _ => session.now() >= scenario.until,
        };
        // Clusters differ in size, so some actions do not fit and are refused.
        if !late {
            drop(session.act(other.action));
        }
    }
    let end = scenario.until.max(session.now());
    // With fast timers, an action can cause very many events. Then both runs stop early.
    let stopped = session.run_to(end, MOST_EVENTS) == MOST_EVENTS;
    let limit = session.step_count() + u64::from(!stopped);
    let document = parsed.document.with_script(&scenario, &session.setup().script);
    let replayed = parse(&document.to_string());
    let Some(replayed) = replayed.scenario else {
        panic!("seed {seed}: {:?}\n{document}", replayed.diagnostics);
    };
    let mut other = replayed.start(Watch::PROPERTIES).expect("it starts");
    other.run_to(end, limit);
    assert_eq!(
        (other.step_count(), other.digest()),
        (session.step_count(), session.digest()),
        "seed {seed}\n{document}"
    );
}

#[test]
fn actions_on_a_run_replay_from_its_text() {
    for entry in CATALOG {
        for seed in 0..seeds().min(100) {
            act_at_random(entry, seed);
        }
    }
}

/// Returns an action that a user may take by hand at the present position.
fn something_by_hand(rng: &mut Rng, entry: &Entry, session: &dyn Session) -> Option<Action> {
    let info = entry.info;
    let names = session.names();
    let target = Target::Node(NodeId(rng.below(u64::from(names.servers)) as u32));
    let flights = session.flights();
    let flight = match flights.len() as u64 {
        0 => None,
        count => Some(MessageRef::Named(flights[rng.below(count) as usize].name)),
    };
    Some(match rng.below(10) {
        0..=4 => Action::Deliver(flight?),
        5 => Action::Drop(flight?),
        6 => Action::Duplicate(flight?),
        7 => Action::Crash(target),
        8 => Action::Restart(target),
        _ if !info.commands.is_empty() && (info.timers.is_empty() || rng.chance(500_000)) => {
            let node = NodeId(rng.below(u64::from(names.servers)) as u32);
            let words = command::random(info, names, node, rng)?;
            Action::Command { target: Target::Node(node), words }
        }
        _ if info.timers.is_empty() => return None,
        _ => {
            let timer = info.timers[rng.below(info.timers.len() as u64) as usize].id.to_string();
            Action::Fire { target, timer }
        }
    })
}

#[test]
fn a_run_without_a_clock_replays_from_its_text() {
    for entry in CATALOG {
        for seed in 0..seeds().min(100) {
            let mut rng = Rng::new(seed);
            let text = format!("interleave 1\n{} # by hand\nclock off\n", entry.info.id);
            let parsed = parse(&text);
            let scenario = parsed.scenario.expect("a scenario");
            let mut session = scenario.start(Watch::ALL).expect("it starts");
            for _ in 0..60 {
                match rng.below(12) {
                    0 => {
                        let step = rng.between(0, session.head());
                        session.seek(step);
                    }
                    1..=3 => drop(session.run_to(session.now() + 10_000, 1_000)),
                    _ => {}
                }
                if let Some(action) = something_by_hand(&mut rng, entry, &*session) {
                    session.act(action).expect("it makes sense");
                }
            }
            session.run_to(scenario.until, 100_000);
            let document = parsed.document.with_script(&scenario, &session.setup().script);
            let replayed = parse(&document.to_string());
            let Some(replayed) = replayed.scenario else {
                panic!("seed {seed}: {:?}\n{document}", replayed.diagnostics);
            };
            let other = digest(&replayed, Watch::PROPERTIES);
            assert_eq!(other, (session.step_count(), session.digest()), "{seed}\n{document}");
        }
    }
}

#[test]
fn golden_traces_are_unchanged() {
    for (entry, scenario) in library() {
        let file = format!("golden/{}/{}.txt", scenario.entry.info.id, entry.id);
        expected::file(&file).assert_eq(&golden::text(&scenario));
    }
}
