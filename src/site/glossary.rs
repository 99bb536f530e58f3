//! The page of the glossary: every term in alphabetical order, each with an anchor.

use std::collections::BTreeMap;

use maud::{Markup, html};

use super::lesson;
use super::pages::Page;
use crate::lesson::{FullLesson, Task};
use crate::narration::glossary::{self, Definition};

const PATH: &str = "glossary/";

/// The meanings of each word, by its anchor.
type Words = BTreeMap<String, Vec<&'static Definition>>;

/// Returns the address of a term, from the root of the site.
pub fn address(meaning: &Definition) -> String {
    format!("{PATH}#{}", anchor(meaning))
}

/// Returns the page.
pub fn page(lessons: &[FullLesson]) -> Page {
    let mut letters: BTreeMap<String, Words> = BTreeMap::new();
    for meaning in glossary::all() {
        let letter = meaning.name.chars().take(1).flat_map(char::to_uppercase).collect();
        letters.entry(letter).or_default().entry(anchor(meaning)).or_default().push(meaning);
    }

    let description =
        "The vocabulary of distributed systems, each word in one or two plain sentences.";
    let before = html! {
        main.prose.glossary {
            h1 { "Glossary" }
            p { (description) }
            nav aria-label="Letters" {
                @for letter in letters.keys() { a href={ "#" (letter) } { (letter) } }
            }
            @for (letter, words) in &letters {
                h2 id=(letter) { (letter) }
                dl { @for (anchor, meanings) in words { (word(anchor, meanings, lessons)) } }
            }
        }
    };
    Page {
        path: PATH.to_string(),
        title: "Glossary of distributed systems · Interleave".to_string(),
        description: description.to_string(),
        live: false,
        before,
        after: html! {},
        picture: None,
        thumbnails: BTreeMap::new(),
        file: None,
    }
}

/// Returns a word with its meanings. If there are several, each names the families that use it.
fn word(anchor: &str, meanings: &[&Definition], lessons: &[FullLesson]) -> Markup {
    html! {
        div id=(anchor) {
            dt { a href={ "#" (anchor) } { (meanings[0].name) } }
            @for meaning in meanings {
                dd {
                    @if meanings.len() > 1 && !meaning.families.is_empty() {
                        @let families = Vec::from_iter(meaning.families.iter().map(|it| it.title()));
                        small { (families.join(" · ")) }
                    }
                    (meaning.definition)
                    @if let Some(known) = lessons.iter().find(|it| introduces(it, meaning)) {
                        small {
                            "Lesson: " a href={ "../" (lesson::address(known)) } { (known.title) }
                        }
                    }
                }
            }
        }
    }
}

/// Returns true if a lesson writes the term in italics.
fn introduces(lesson: &FullLesson, meaning: &Definition) -> bool {
    let definition = html! { (meaning.definition) }.into_string();
    let texts = lesson.steps.iter().flat_map(|step| match &step.task {
        Task::Predict(prediction) => vec![&step.html, &prediction.why],
        Task::Exercise(exercise) => vec![&step.html, &exercise.why],
        Task::Read | Task::Explore(_) => vec![&step.html],
    });
    let mut marked =
        texts.flat_map(|text| text.split("<em>").filter_map(|part| part.split_once("</em>")));
    marked.any(|(inside, _)| inside.contains(&definition))
}

fn anchor(meaning: &Definition) -> String {
    meaning.name.to_lowercase().replace(' ', "-")
}
