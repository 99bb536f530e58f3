//! The page of the course, and a lesson's place in it. `course.js` adds the reader's progress.

use std::collections::BTreeMap;

use maud::{Markup, PreEscaped, html};

use super::lesson;
use super::pages::{Page, image};
use crate::draw::Drawing;
use crate::lesson::FullLesson;
use crate::lesson::library::{self, CHAPTERS, Chapter};

/// The address of the page, from the root of the site.
pub const PATH: &str = "course/";
const ROOT: &str = "../";

/// Returns the page.
pub fn page(lessons: &[FullLesson]) -> Page {
    let thumbnails = thumbnails(lessons).collect();
    let before = html! {
        main.site-more { (section(lessons, &thumbnails)) }
        script { (PreEscaped(include_str!("course.js"))) }
    };
    Page {
        path: PATH.to_string(),
        title: "A course in distributed systems · Interleave".to_string(),
        description: "Short lessons beside live runs, from crashes and clocks to consensus, transactions and overload."
            .to_string(),
        live: false,
        before,
        after: html! {},
        picture: None,
        thumbnails,
        file: None,
    }
}

/// Returns the drawing of each chapter, by the id of its first lesson.
fn thumbnails(lessons: &[FullLesson]) -> impl Iterator<Item = (String, Drawing)> {
    let first = CHAPTERS.iter().filter_map(|chapter| lessons_of(chapter, lessons).next());
    first.filter_map(|lesson| Some((lesson.id.clone(), lesson::thumbnail(lesson)?)))
}

fn section(lessons: &[FullLesson], thumbnails: &BTreeMap<String, Drawing>) -> Markup {
    let minutes: u32 = lessons.iter().map(|lesson| lesson.minutes).sum();
    html! {
        section #course aria-label="Course" {
            header #lessons.section-head {
                div {
                    h1 { "The course" }
                    p {
                        (lessons.len()) " short lessons in " (CHAPTERS.len()) " chapters, about "
                        (minutes.div_ceil(60)) " hours in all. Your progress stays in this browser."
                    }
                }
                @if let Some(first) = lessons.first() {
                    a #continue href={ (ROOT) (lesson::address(first)) } {
                        strong { "Start with lesson 1.1" } " " span { (first.question) }
                    }
                }
            }
            @for chapter in CHAPTERS { (self::chapter(chapter, lessons, thumbnails)) }
            p.teach {
                "Do you teach? " a href={ (ROOT) "#/write" } { "Write your own lesson" }
                ", edit a copy of any lesson here, or see "
                a href={ (ROOT) "docs/lecturers/" } { "how to teach a semester" } "."
            }
        }
    }
}

fn chapter(
    chapter: &Chapter,
    lessons: &[FullLesson],
    thumbnails: &BTreeMap<String, Drawing>,
) -> Markup {
    let pictured = chapter.lessons.first().filter(|id| thumbnails.contains_key(**id));
    html! {
        section.chapter id=(anchor(chapter)) {
            header {
                p.overline { "Chapter " (chapter.number) (prerequisites(chapter, "")) }
                h2 { (chapter.title) }
                p { (chapter.about) }
                p.chapter-progress {
                    progress max=(chapter.lessons.len()) value="0" aria-hidden="true" {}
                    span { (chapter.lessons.len()) " lessons" }
                }
            }
            ol {
                @for (number, lesson) in (1..).zip(lessons_of(chapter, lessons)) {
                    li data-lesson=(lesson.id) data-steps=(lesson.steps.len()) {
                        a href={ (ROOT) (lesson::address(lesson)) } {
                            b { (chapter.number) "." (number) } " "
                            span { (lesson.question) } " "
                            small { (lesson.topic) " · " (lesson.minutes) " min" }
                        }
                    }
                }
            }
            @if let Some(id) = pictured { (image(ROOT, id)) }
        }
    }
}

/// Returns a lesson's chapter, number and prerequisites, for the header of its page.
pub fn place(lesson: &FullLesson) -> Markup {
    // The page's `<base>` is the root of the site.
    let (home, course) = ("./", format!("./{PATH}"));
    html! {
        @if let Some((chapter, number)) = library::place(&lesson.id) {
            nav.lesson-place aria-label="Place in the course" {
                p {
                    a href={ (course) "#" (anchor(chapter)) } {
                        "Chapter " (chapter.number) ": " (chapter.title)
                    }
                }
                p {
                    "Lesson " (chapter.number) "." (number) (prerequisites(chapter, &course)) " · "
                    a href={ (home) "#/write/" (lesson.id) } { "Edit a copy" }
                }
            }
        }
    }
}

/// Returns the end of a line, such as “ · after chapters 3 and 5”.
fn prerequisites(chapter: &Chapter, course: &str) -> Markup {
    let count = chapter.needs.len();
    html! {
        @for (index, needed) in chapter.prerequisites().enumerate() {
            (match index {
                0 if count == 1 => " · after chapter ",
                0 => " · after chapters ",
                _ if index + 1 == count => " and ",
                _ => ", ",
            })
            a href={ (course) "#" (anchor(needed)) } title=(needed.title) { (needed.number) }
        }
    }
}

fn anchor(chapter: &Chapter) -> String {
    format!("course-{}", chapter.number)
}

/// Returns the lessons of a chapter.
pub fn lessons_of<'a>(
    chapter: &Chapter,
    lessons: &'a [FullLesson],
) -> impl Iterator<Item = &'a FullLesson> {
    lessons.iter().filter(|lesson| chapter.lessons.contains(&lesson.id.as_str()))
}
