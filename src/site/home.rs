//! The home page: one sentence, a live cluster, the search, and three ways in.

use std::collections::BTreeMap;

use maud::{Markup, PreEscaped, html};

use super::layout::{footer, header, search_field};
use super::pages::{Page, family_anchor};
use super::scenario::preview;
use super::{catalog, course, lesson, manual, systems};
use crate::lesson::FullLesson;
use crate::lesson::library::PATHS;
use crate::lesson::practice;
use crate::protocols::Family;
use crate::scenario::free_play::SUBJECTS;
use crate::scenario::{design, library, link, parse_full};

/// Returns the home page. `source` is the address of the project's files.
pub fn page(lessons: &[FullLesson], source: Option<&str>) -> Page {
    Page {
        path: String::new(),
        title: "Interleave: see how distributed systems work".to_string(),
        description: format!(
            "{SUBJECTS} run in your browser. Crash a server, split the network, and find out why each rule exists."
        ),
        live: true,
        before: before(lessons),
        after: after(lessons, source),
        picture: library::all().first().map(preview),
        thumbnails: BTreeMap::new(),
        file: None,
    }
}

fn before(lessons: &[FullLesson]) -> Markup {
    html! {
        (header("", "", search_field()))
        section.hero-text aria-label="About" {
            h1 { "See how distributed systems work. Then break them." }
            p { (SUBJECTS) " run here. Crash a server, split the network, and step back in time." }
            @if let Some(first) = lessons.first() {
                p {
                    a.begin href=(lesson::address(first)) { "Start the course" }
                    @if let Some(address) = new_design() {
                        " · " a.begin href=(address) { "Design your own system" }
                    }
                    a.begin.optional href={ (systems::PATH) "#" (systems::OWN_CODE) } { "Write your own protocol" }
                }
            }
        }
    }
}

/// The address of an empty design in the laboratory.
fn new_design() -> Option<String> {
    link::encode_full(&parse_full(design::EMPTY).ok()?, None).ok()
}

/// The lessons of each of the five subjects, and its practice.
fn paths(lessons: &[FullLesson]) -> Markup {
    html! {
        @for subject in practice::SUBJECTS {
            section {
                h3 { (subject.title) }
                ol {
                    @for known in lessons.iter().filter(|it| PATHS.contains(&(subject.id, &it.id))) {
                        li { a href=(lesson::address(known)) { (known.topic) } }
                    }
                    li {
                        a href={ (practice::PREFIX) (subject.id) } aria-label={ "Practice: " (subject.title) } {
                            "Practice"
                        }
                    }
                }
            }
        }
    }
}

fn after(lessons: &[FullLesson], source: Option<&str>) -> Markup {
    html! {
        div.site-more {
            div.ways {
                section.paths aria-labelledby="learn" {
                    h2 #learn { "Learn" }
                    p { "Five short paths lead from the first idea to the depth of an exam. You predict, watch the run decide, and then break it." }
                    div { (paths(lessons)) }
                    a.onward href=(course::PATH) { "The course: " (lessons.len()) " lessons" }
                }
                section aria-labelledby="explore" {
                    h2 #explore { "Explore a system" }
                    p { "Each has its rules, scenarios, and flaws to switch on. A " a href="docs/#get-started" { "tutorial" } " shows how." }
                    ul {
                        @for family in Family::ALL {
                            li { a href={ (systems::PATH) "#" (family_anchor(family)) } { (family.title()) } }
                        }
                        li { a href={ (systems::PATH) "#" (systems::OWN_CODE) } { "Your own code" } }
                    }
                    a.onward href=(systems::PATH) { "All " (catalog().len()) " systems" }
                }
                section aria-labelledby="teach" {
                    h2 #teach { "Teach" }
                    p { "A scenario is a short text and a link. A lesson is a Markdown file that the engine checks." }
                    ul {
                        li { a href="docs/lecturers/" { "For lecturers: a whole semester" } }
                        li { a href="#/course" { "Make your own course" } }
                        li { a href="#/grade" { "Grade hand-ins" } }
                        li { a href="docs/embedding/" { "Embed a run in slides or a blog" } }
                        li { a href="docs/first-scenario/" { "Write a scenario" } }
                        li { a href="systems/sql/" { "Type SQL into two consoles" } }
                        li { a href="docs/misconceptions/" { "Common misconceptions" } }
                        li { a href=(manual::PATH) { "The manual" } }
                    }
                    a.onward href="#/write" { "Write your own lesson" }
                }
            }
            (footer("", source, None))
            script { (PreEscaped(include_str!("home.js"))) }
        }
    }
}
