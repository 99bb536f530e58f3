//! Homework outlasts updates: the program keeps every published version of its tasks.
//!
//! `UPDATE_EXPECT=1 cargo test --test native compatibility::editions` writes a new edition.

use std::rc::Rc;

use interleave::check::turns::finish;
use interleave::lesson::course::{self, Course, Texts};
use interleave::lesson::gradebook::Gradebook;
use interleave::lesson::inbox::Delivery;
use interleave::lesson::read::read_full;
use interleave::lesson::results::Results;
use interleave::lesson::saved::Saved;
use interleave::lesson::suspend::State;
use interleave::lesson::{FullLesson, Step, editions, hand_in, library, link};
use serde_json::json;

use super::lessons::files;
use super::{RELEASES, Release, read};
use crate::{expected, homework};

/// The releases that have written result links.
const WITH_RESULTS: &[Release] = RELEASES.as_slice().split_at(2).1;

/// A result link that a release has written.
struct Released {
    id: String,
    /// A character for each task: `1`, `0`, or `-` without an answer.
    marks: String,
    link: String,
    results: Results,
}

impl Released {
    fn score(&self) -> usize {
        self.marks.matches('1').count()
    }
}

/// The links of a release for the lessons with code tasks, which take long to grade, or for the others.
fn released(release: &Release, with_code: bool) -> Vec<Released> {
    let mut links = Vec::new();
    for line in read(&format!("tests/links/results/{}.txt", release.commit)).lines() {
        let [id, _, marks, link] = Vec::from_iter(line.split(' '))[..] else { panic!("{line}") };
        if lesson(id, library::TEXTS).steps.iter().any(Step::has_code_task) == with_code {
            let results = hand_in::find_all(link).remove(0).expect(id);
            links.push(Released { id: id.into(), marks: marks.into(), link: link.into(), results });
        }
    }
    links
}

fn lesson(id: &str, texts: Texts) -> Rc<FullLesson> {
    let (_, text) = texts.iter().find(|(known, _)| *known == id).expect(id);
    Rc::new(read_full(id, text).expect(id))
}

/// Our lessons after an update that has changed every title, question and goal.
fn rewritten() -> Texts {
    let change = |text: &str| {
        let starts = ["\ntitle: ", "\n## ", "\nquestion: ", "\ngoal: "];
        starts.iter().fold(text.to_string(), |text, it| text.replace(it, &format!("{it}Anew, ")))
    };
    Vec::from_iter(library::TEXTS.iter().map(|(id, text)| (*id, &*change(text).leak()))).leak()
}

fn course_of<'a>(ids: impl IntoIterator<Item = &'a str>, head: &str, texts: Texts) -> Course {
    let lines = String::from_iter(ids.into_iter().flat_map(|id| ["lesson: ", id, "\n"]));
    course::read(&format!("---\ncourse: Term\n{head}\n---\n{lines}"), texts).expect("a course")
}

fn graded(lessons: &[Rc<FullLesson>], links: &[&str]) -> Gradebook {
    let mut book = Gradebook::new(lessons).expect("tasks");
    links.iter().for_each(|link| book.receive(Delivery::of_link(link.to_string())));
    while book.step() {}
    book
}

fn marks(book: &Gradebook, row: usize) -> String {
    let marks = book.rows()[row].marks.iter();
    marks.map(|mark| mark.as_ref().map_or('-', |it| if it.is_right { '1' } else { '0' })).collect()
}

#[test]
fn todays_tasks_are_kept() {
    let (next, mut lines) = (editions::latest() + 1, String::new());
    for (id, text) in library::TEXTS {
        let lesson = read_full(id, text).expect(id);
        if editions::of_today(&lesson) == next {
            lines += &format!("{id} {} {}\n", lesson.fingerprint(), link::encode(text).expect(id));
        }
    }
    expected::file(&format!("../crates/lesson/editions/{next}.txt")).assert_eq(&lines);
}

#[test]
fn the_tasks_of_every_release_are_kept() {
    for kept in editions::ALL {
        assert_eq!(kept.lesson().expect(kept.id).fingerprint(), kept.fingerprint, "{}", kept.id);
    }
    for release in WITH_RESULTS {
        for (id, text) in files(release.commit) {
            let kept = editions::find(&read_full(&id, &text).expect(&id).fingerprint());
            assert_eq!(kept.map(|kept| kept.id), Some(&*id), "{}", release.commit);
        }
    }
}

#[test]
fn released_results_get_their_marks_by_id_and_in_a_course() {
    assert!(check_marks(false) >= 77 + 81);
}

#[test]
fn released_results_with_code_get_their_marks_and_agree_with_the_page() {
    assert!(check_marks(true) >= 5);
    check_storage(true);
}

/// Grades with today's lessons and with rewritten ones. Returns the number of links.
fn check_marks(with_code: bool) -> usize {
    let all = Vec::from_iter(WITH_RESULTS.iter().map(|release| released(release, with_code)));
    let newest = format!("edition: {}", editions::latest() + 1);
    for texts in [library::TEXTS, rewritten()] {
        for it in all.iter().flatten() {
            let book = graded(&[lesson(&it.id, texts)], &[&it.link]);
            assert_eq!(marks(&book, 0), it.marks, "{}: {}", it.id, book.remark(0));
        }
        // One class with the links of all releases.
        let course = course_of(texts.iter().map(|(id, _)| *id), &newest, texts);
        let book =
            graded(&course.lessons, &Vec::from_iter(all.iter().flatten().map(|it| &*it.link)));
        let scores = Vec::from_iter(all.iter().flatten().map(|it| Some(it.score())));
        assert_eq!(Vec::from_iter(book.rows().iter().map(|row| row.score())), scores);
    }
    all.iter().flatten().count()
}

#[test]
fn the_score_in_the_page_is_the_grade_of_its_link() {
    assert!(check_storage(false) > 0, "no task has opened again");
}

/// A release stored the results that its link holds. Returns the number of tasks that open again.
fn check_storage(with_code: bool) -> usize {
    let mut reopened = 0;
    for old in WITH_RESULTS.iter().flat_map(|release| released(release, with_code)) {
        let (id, today) = (&old.id, lesson(&old.id, library::TEXTS));
        let grade = |results: &Results| {
            let link = hand_in::of_lesson(&today, results).expect(id);
            graded(std::slice::from_ref(&today), &[&link]).rows()[0].score()
        };
        // Release b95dad8b stored results that it had carried over without a replay.
        for stored in [old.results.clone(), old.results.clone().carried_over(&today)] {
            let mut saved = Saved::from_json(&serde_json::to_string(&stored).expect(id)).expect(id);
            if saved.needs_replay(&today) {
                finish(saved.replay(&today));
            }
            let results = saved.results(&today);
            assert_eq!(Some(results.score()), grade(&results), "{id}");
            assert!(results.score() + saved.reopened().len() >= stored.score(), "{id}: no notice");
            reopened += saved.reopened().len();
        }

        let seen = editions::find(&old.results.fingerprint).expect(id).lesson().expect(id);
        let mut attempt = State::new(&[Rc::new(seen)]);
        attempt.lessons[0].results = old.results.clone();
        let (data, _) = attempt.suspend().expect(id);
        let (mut resumed, _) = State::resume(std::slice::from_ref(&today), &data).expect(id);
        finish(resumed.lessons[0].replay());
        let results = &resumed.lessons[0].results;
        assert_eq!(Some(results.score()), grade(results), "{id} on a platform");
    }
    reopened
}

#[test]
fn a_claim_in_a_released_link_earns_nothing() {
    for release in WITH_RESULTS {
        let mut claims = 0;
        for old in released(release, false) {
            // The link keeps the revisions of its release, or its lack of them.
            let link = homework::rewritten(&old.link, |json| {
                for record in json["records"].as_array_mut().expect("records") {
                    record["right"] = true.into();
                    if record["solution"].is_object() {
                        record["solution"]["actions"] = json!(["no such move"]);
                        claims += 1;
                    }
                }
            });
            let expected = old.results.records.iter().zip(old.marks.chars());
            let expected =
                expected.map(|(it, mark)| if it.solution.is_some() { '0' } else { mark });
            let book = graded(&[lesson(&old.id, library::TEXTS)], &[&link]);
            assert_eq!(marks(&book, 0), String::from_iter(expected), "{}", old.id);
        }
        assert!(claims > 0, "{}", release.commit);
    }
}

#[test]
fn a_class_may_mix_versions_whose_tasks_differ() {
    const ID: &str = "who-is-in-charge";
    let old = released(&WITH_RESULTS[0], false).into_iter().find(|it| it.id == ID).expect(ID);
    let today = lesson(ID, rewritten());
    let blank = hand_in::of_lesson(&today, &Results::new(&today)).expect("a link");
    for (links, row) in [([&*old.link, &*blank], 0), ([&*blank, &*old.link], 1)] {
        let book = graded(std::slice::from_ref(&today), &links);
        assert!(book.task(0).title.starts_with("Anew"));
        let (line, remark) = (&book.rows()[row], book.remark(row));
        assert_eq!((line.score(), line.tasks()), (Some(old.score()), old.marks.len()));
        assert_eq!(remark.matches("has no column, and counts as right").count(), old.score());
    }
    let other = graded(&[lesson("slow-or-crashed", library::TEXTS)], &[&old.link]);
    assert_eq!(other.rows()[0].score(), None);
}

#[test]
fn a_course_keeps_its_tasks_until_it_is_updated() {
    let (set, texts) = (files("b95dad8b"), rewritten());
    let ids = || set.iter().map(|(id, _)| &**id);
    let course = course_of(ids(), "", texts);
    for (shown, (id, text)) in course.lessons.iter().zip(&set) {
        assert_eq!(shown.fingerprint(), read_full(id, text).expect(id).fingerprint(), "{id}");
    }

    let line = format!("edition: {}", course.edition.update.expect("an update"));
    assert!(course.advice.iter().any(|advice| advice.message.contains(&line)));
    let updated = course_of(ids(), &line, texts);
    assert!(updated.lessons.iter().all(|lesson| lesson.title.starts_with("Anew")));
    assert_eq!(updated.edition.update, None);

    let new = course::read(&course::edition::template(), library::TEXTS).expect("a course");
    assert_eq!(new.advice, []);
    for wrong in ["0", "latest", "-1"] {
        let text = format!("course: A\nedition: {wrong}\nlesson: slow-or-crashed");
        let problems = course::read(&text, texts).expect_err(wrong);
        assert!(problems.iter().any(|it| it.is_error && it.line == 2), "{problems:?}");
    }
}
