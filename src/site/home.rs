//! The home page: one sentence, a live cluster, questions, and the map of everything.

use std::collections::BTreeMap;

use maud::{Markup, PreEscaped, html};

use super::lesson;
use super::pages::{Page, header, image, system_address};
use super::scenario::poster;
use super::system;
use crate::draw::Drawing;
use crate::lesson::Lesson;
use crate::protocols::{self, CATALOG, Entry, Family};
use crate::scenario::library;

/// This many questions have a picture. The others follow as a list.
const QUESTIONS: usize = 8;

/// Returns the home page.
pub fn page(lessons: &[Lesson]) -> Page {
    let mixed = mixed(lessons);
    let thumbnails = thumbnails(&mixed);
    Page {
        path: String::new(),
        title: "Interleave: see how distributed systems work".to_string(),
        description: "Real protocols run in your browser. Crash a server, cut the network, step back in time, and find out why each rule exists."
            .to_string(),
        live: true,
        before: before(lessons),
        after: after(&mixed, &thumbnails),
        picture: library::all().first().and_then(|entry| poster(entry, 1200.0, 630.0)),
        thumbnails,
    }
}

/// Returns the drawings of the first lessons and of all protocols, by their ids.
fn thumbnails(lessons: &[&Lesson]) -> BTreeMap<String, Drawing> {
    let first = lessons.iter().take(QUESTIONS);
    let of_lessons = first.map(|lesson| (lesson.id.to_string(), lesson::thumbnail(lesson)));
    let of_protocols =
        CATALOG.iter().map(|entry| (entry.info.id.to_string(), system::thumbnail(entry)));
    of_lessons.chain(of_protocols).filter_map(|(id, drawing)| Some((id, drawing?))).collect()
}

fn before(lessons: &[Lesson]) -> Markup {
    html! {
        (header("", true))
        (super::hero::data())
        section.hero-text aria-label="About" {
            h1 { "See how distributed systems work. Then break them." }
            p { "Real protocols run here, in your browser. Crash a server, cut the network, step back in time, and find out why each rule exists." }
            @if let Some(first) = lessons.first() {
                p { a.begin href=(lesson::address(first)) { "Start: " (first.title.to_lowercase()) } }
            }
        }
    }
}

fn after(lessons: &[&Lesson], thumbnails: &BTreeMap<String, Drawing>) -> Markup {
    let (first, more) = lessons.split_at(lessons.len().min(QUESTIONS));
    html! {
        div.site-more {
            section #lessons aria-label="Lessons" {
                h2 { "Start with a question" }
                ul.questions {
                    @for lesson in first {
                        li data-lesson=(lesson.id) {
                            a href=(lesson::address(lesson)) {
                                @if thumbnails.contains_key(&lesson.id) { (image(&lesson.id)) }
                                strong { (lesson.question) }
                                small { (lesson.topic) " · " (lesson.minutes) " min" }
                            }
                        }
                    }
                }
                @if !more.is_empty() {
                    h3 { "More questions" }
                    ul.more-questions {
                        @for lesson in more {
                            li data-lesson=(lesson.id) {
                                a href=(lesson::address(lesson)) { (lesson.question) }
                                small { (lesson.topic) " · " (lesson.minutes) " min" }
                            }
                        }
                    }
                }
            }
            section #systems aria-label="Systems" {
                h2 { "All systems" }
                div.families {
                    @for family in Family::ALL {
                        @let systems: Vec<&Entry> = CATALOG.iter().filter(|entry| entry.family == family).collect();
                        @if !systems.is_empty() {
                            section {
                                h3 { (family.title()) }
                                ul { @for entry in systems { (system(entry, thumbnails)) } }
                            }
                        }
                    }
                }
            }
            footer.site-foot {
                p { "Open source, without cookies and without trackers. " a href="licences.txt" { "Licences" } }
            }
            script { (PreEscaped(include_str!("home.js"))) }
        }
    }
}

/// Sorts lessons so that the first one of each family comes first, then the second ones, and so on.
/// So the questions with pictures cover all families.
fn mixed(lessons: &[Lesson]) -> Vec<&Lesson> {
    let family = |lesson: &Lesson| protocols::find(&lesson.about).map(|entry| entry.family);
    let mut places: Vec<(usize, &Lesson)> = Vec::new();
    for lesson in lessons {
        let before = places.iter().filter(|(_, known)| family(known) == family(lesson)).count();
        places.push((before, lesson));
    }
    places.sort_by_key(|(before, _)| *before);
    places.into_iter().map(|(_, lesson)| lesson).collect()
}

/// A system on the map.
fn system(entry: &Entry, thumbnails: &BTreeMap<String, Drawing>) -> Markup {
    html! {
        li {
            a href=(system_address(entry)) {
                @if thumbnails.contains_key(entry.info.id) { (image(entry.info.id)) }
                strong { (entry.info.title) }
                span { (entry.info.summary) }
            }
        }
    }
}
