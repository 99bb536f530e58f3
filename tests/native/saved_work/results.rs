//! A reader's results and step, and *Delete my results*.

use interleave::lesson::hand_in;
use interleave::lesson::progress::Progress;
use interleave::lesson::results::Results;
use interleave::player::code::origin::Origin;
use interleave::player::storage::{Document, Kind, Place};

use super::{Browser, LESSON, WITH_CODE, edited, lesson};
use crate::homework::perfect;

#[test]
fn a_tab_that_only_reaches_the_last_step_keeps_the_marks_of_another() {
    let (browser, lesson) = (Browser::default(), lesson(LESSON));
    let idle = Results::new(&lesson);
    browser.solve(&lesson);
    let seen =
        browser.tab().save_results(&lesson, &idle, &Results { finished: true, ..idle.clone() });
    assert_eq!((seen.score(), &*seen.name), (2, "Ada"));
    assert_eq!(browser.visit(&lesson).0.score(), 2);
}

#[test]
fn the_first_answer_counts_whichever_tab_gave_it() {
    let (browser, lesson) = (Browser::default(), lesson(LESSON));
    for answer in [1, 0] {
        let mut progress = Progress::of(lesson.clone(), 0, None, 1);
        progress.answer(answer);
        browser.tab().save_results(&lesson, &Results::new(&lesson), progress.results());
    }
    let results = browser.visit(&lesson).0;
    assert_eq!((results.records[0].answer, results.score()), (Some(1), 0));
}

#[test]
fn a_refused_answer_is_offered_as_a_result_link() {
    let (browser, lesson) = (Browser::default(), lesson(LESSON));
    let mut tab = browser.tab();
    browser.fill(true);
    tab.save_results(&lesson, &Results::new(&lesson), &perfect(&lesson, "Ada"));
    let [file] = &tab.unsaved()[..] else { panic!("{:?}", tab.unsaved()) };
    assert_eq!(hand_in::find_all(&file.text).remove(0).expect("a link").score(), 2);
    assert_eq!(tab.saved(&lesson).results(&lesson).score(), 2);
}

#[test]
fn a_look_at_the_last_step_does_not_finish_a_lesson() {
    let browser = Browser::default();
    let lesson = lesson(&format!("{LESSON}\n## More\nText.\n\n## Recap\nText.\n"));
    let (mut tab, mut progress) = (browser.tab(), Progress::of(lesson.clone(), 0, None, 1));
    for step in [3, 2] {
        progress.go(step);
        tab.save_step(&progress);
        assert_eq!(browser.tab().step(&lesson), Some(step));
    }

    progress.set_results(perfect(&lesson, ""));
    tab.save_step(&progress);
    assert!(browser.dump().contains(r#""done""#) && browser.tab().step(&lesson).is_none());
}

#[test]
fn deleting_results_removes_all_work_in_any_version_and_nothing_else() {
    let (browser, code) = (Browser::default(), Kind::Code("own_echo".into()));
    let mut tab = browser.tab();
    browser.solve(&lesson(LESSON));
    let own = Document::new(code.clone(), "Echo", "// from the laboratory");
    tab.save(&Document { place: Place::Run(0, 0), ..own }, None);
    tab.save(&Document::opened(WITH_CODE, 1), None);
    let before = browser.dump();

    let versions = [WITH_CODE, &edited(WITH_CODE, "Answer each", "Answer every")].map(lesson);
    for version in &versions {
        browser.solve(version);
        tab.save_step(&Progress::of(version.clone(), 1, None, 1));
        for (kind, place) in [
            (code.clone(), Place::in_lesson(version, 0)),
            (code.clone(), Place::None),
            (Kind::Attempt, Place::in_lesson(version, 1)),
        ] {
            let lesson = version.id.clone();
            tab.save(&Document { place, lesson, ..Document::new(kind, "Echo", "// mine") }, None);
        }
        let (tried, failure) = ("| // mine".to_string(), String::new());
        tab.save_origin("own_echo", &Origin { tried, failure, lesson: Some(version.id.clone()) });
    }
    assert_eq!(tab.documents_at(&code, &versions[1], 0).len(), 2);
    tab.delete_work(&versions[1]);
    assert_eq!(browser.dump(), before);
}

#[test]
fn the_titles_of_all_versions_with_results_are_known_before_a_deletion() {
    let with_id = edited(LESSON, "minutes:", "id: sheet\nminutes:");
    let renamed = |text: &str| edited(text, "Two leaders", "Friday");
    let changed = edited(&renamed(&with_id), "wait 1s", "wait 2s");
    for (first, second) in [(LESSON, renamed(LESSON)), (&with_id, changed)] {
        let (browser, first, second) = (Browser::default(), lesson(first), lesson(&second));
        browser.solve(&first);
        assert!(browser.tab().other_titles(&first).is_empty());
        browser.visit(&second);
        assert_eq!(browser.tab().other_titles(&second), ["Two leaders"]);
    }
}

#[test]
fn a_stale_tab_does_not_bring_deleted_results_back() {
    let (browser, lesson) = (Browser::default(), lesson(LESSON));
    let stale = browser.solve(&lesson);
    browser.tab().delete_work(&lesson);
    let mut later = stale.clone();
    later.name.push('!');
    assert_eq!(browser.tab().save_results(&lesson, &stale, &later).answered(), 0);
}
