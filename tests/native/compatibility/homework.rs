//! The lesson and the course in `tests/releases/4de98575` keep their links, marks and SCORM data.
//!
//! The lesson has beats, buttons on nodes, a generated problem and an SQL exercise. The course has a
//! problem of every kind, a code task with an invariant, and a lesson of edition 6. A student took
//! both in the page of that release, once in a browser and once in a SCORM package.

use std::rc::Rc;

use interleave::lesson::suspend::State;
use interleave::lesson::{FullLesson, course, export, library, own};
use serde_json::Value;

use super::lessons::{LABORATORY, manifest, source};
use super::{printed, read};

fn stored(name: &str) -> String {
    read(&format!("tests/releases/4de98575/{name}"))
}

/// Returns the cells of a table of grades, without the remarks: a corrected engine adds some.
fn cells(table: &str) -> Vec<Vec<String>> {
    let mut reader = csv::ReaderBuilder::new().has_headers(false).from_reader(table.as_bytes());
    let rows = Vec::from_iter(reader.records().map(|row| row.expect("a row")));
    let remark = rows[0].iter().position(|cell| cell == "remark").expect("a column of remarks");
    rows.iter().map(|row| row.iter().take(remark).map(String::from).collect()).collect()
}

fn assert_marks(kind: &str) {
    let (file, result) = (format!("4de98575/{kind}.md"), format!("4de98575/{kind}-result.link"));
    let table = printed(["grade", &file, &result]);
    assert_eq!(cells(&table), cells(&stored(&format!("{kind}-grades.csv"))));
}

/// Returns the score in each lesson of a stored attempt.
fn resumed_scores(kind: &str, lessons: &[Rc<FullLesson>]) -> Vec<usize> {
    let platform = stored(&format!("{kind}-platform.json"));
    let platform: Value = serde_json::from_str(&platform).expect("JSON");
    let data = platform["suspend_data"].as_str().expect("a text");
    let (state, lost) = State::resume(lessons, data).expect("an attempt");
    assert_eq!((&*state.name, lost), ("Zoë Müller", 0));
    state.lessons.iter().map(|lesson| lesson.results.score()).collect()
}

#[test]
fn the_links_hold_their_files() {
    for kind in ["lesson", "course"] {
        let text = printed(["open", stored(&format!("{kind}.link")).trim()]);
        assert_eq!(text, stored(&format!("{kind}.md")));
    }
}

#[test]
fn the_result_link_of_the_lesson_keeps_its_marks() {
    assert_marks("lesson");
}

#[test]
fn the_result_link_of_the_course_keeps_its_marks() {
    assert_marks("course");
}

#[test]
fn a_new_package_of_the_lesson_has_the_same_manifest_and_resumes() {
    let source = source(&stored("lesson-head.html"));
    let lesson = Rc::new(own::read_full(&source.markdown).expect("a lesson"));
    let package = export::scorm(LABORATORY, &lesson, &source).expect("a package");
    assert_eq!(manifest(&package), stored("lesson-imsmanifest.xml"));
    assert_eq!(resumed_scores("lesson", &[lesson]), [3]);
}

#[test]
fn a_new_package_of_the_course_has_the_same_manifest_and_resumes() {
    let source = source(&stored("course-head.html"));
    let course = course::read(&source.markdown, library::TEXTS).expect("a course");
    let package = export::course_scorm(LABORATORY, &course, &source).expect("a package");
    assert_eq!(manifest(&package), stored("course-imsmanifest.xml"));
    assert_eq!(resumed_scores("course", &course.lessons), [13, 1, 1]);
}
