//! Two or three tabs edit, answer, reload and close in random order, while the storage fills and empties.

use std::rc::Rc;

use interleave::lesson::FullLesson;
use interleave::lesson::results::Results;
use interleave::player::storage::{Document, Keeper, Kind};
use interleave::sim::rng::Rng;

use super::{Browser, LESSON, edited, lesson};
use crate::homework::perfect;

/// Something that a person has done.
#[derive(Clone, Debug)]
enum Work {
    /// Typed a word that is in no other edit.
    Word(String),
    /// Solved a task in a version of the lesson.
    Task { version: usize, task: usize },
}

struct Tab {
    keeper: Keeper,
    /// The open document of each kind. That of a draft survives a reload in the history.
    documents: Vec<Document>,
    version: usize,
    results: Results,
    /// What was done while a notice was shown.
    at_risk: Vec<Work>,
}

fn kinds() -> [Kind; 3] {
    [Kind::Lesson, Kind::Code("own_echo".into()), Kind::Design]
}

impl Tab {
    fn open(browser: &Browser, versions: &[Rc<FullLesson>], version: usize) -> Tab {
        let keeper = browser.tab();
        let latest = |kind: Kind| {
            keeper.documents(&kind).into_iter().next().unwrap_or(Document::new(kind, "Title", ""))
        };
        let documents = kinds().map(latest).into();
        let results = keeper.saved(&versions[version]).results(&versions[version]);
        Tab { keeper, documents, version, results, at_risk: Vec::new() }
    }
}

#[test]
fn work_that_was_saved_without_a_notice_is_never_lost() {
    // One lesson, a correction of its wording, and one of its exercise.
    let with_id = edited(LESSON, "minutes: 3", "id: week-1");
    let versions = [
        with_id.clone(),
        edited(&with_id, "followers do", "others do"),
        edited(&with_id, "wait 1s", "wait 2s"),
        LESSON.to_string(),
    ];
    let versions = versions.map(|text| lesson(&text));
    let solved = Vec::from_iter(versions.iter().map(|version| perfect(version, "")));

    let (mut refusals, mut checks) = (0, 0);
    for seed in 0..crate::seeds(150) {
        let (mut rng, browser) = (Rng::new(seed), Browser::default());
        let mut pick = move |count: usize| rng.below(count as u64) as usize;
        let mut tabs =
            Vec::from_iter((0..2 + pick(2)).map(|_| Tab::open(&browser, &versions, pick(4))));
        let mut safe = Vec::new();

        for turn in 0..40 {
            let place = pick(tabs.len());
            let tab = &mut tabs[place];
            match pick(10) {
                0..=3 => {
                    let (old, word) = (&mut tab.documents[pick(3)], format!("<{turn}>"));
                    let new = Document { text: old.text.clone() + &word, ..old.clone() };
                    tab.keeper.save(&new, Some(old));
                    *old = new;
                    tab.at_risk.push(Work::Word(word));
                }
                4 | 5 => {
                    let (version, task, mut after) = (tab.version, pick(2), tab.results.clone());
                    if !after.records[task].is_answered() {
                        after.records[task] = solved[version].records[task].clone();
                        tab.results =
                            tab.keeper.save_results(&versions[version], &tab.results, &after);
                        tab.at_risk.push(Work::Task { version, task });
                    }
                }
                6 => {
                    let after = Results { finished: true, ..tab.results.clone() };
                    tab.results =
                        tab.keeper.save_results(&versions[tab.version], &tab.results, &after);
                }
                7 => {
                    let draft = tab.documents.remove(0);
                    *tab = Tab::open(&browser, &versions, tab.version);
                    tab.keeper.restore(&draft);
                    tab.documents[0] = draft;
                }
                8 => *tab = Tab::open(&browser, &versions, pick(4)),
                _ => browser.fill(pick(2) == 0),
            }
            match tab.keeper.unsaved().is_empty() {
                true => safe.append(&mut tab.at_risk),
                false => refusals += 1,
            }

            let fresh = browser.tab();
            let documents = fresh.all_documents();
            let results = Vec::from_iter(versions.iter().map(|it| fresh.saved(it).results(it)));
            for work in &safe {
                let is_there = match work {
                    Work::Word(word) => documents.iter().any(|it| it.text.contains(word)),
                    Work::Task { version, task } => results[*version].records[*task].right,
                };
                assert!(is_there, "seed {seed}, turn {turn}: {work:?} is lost");
                checks += 1;
            }
        }
    }
    assert!(refusals > 100 && checks > 10_000, "{refusals} refusals, {checks} checks");
}
