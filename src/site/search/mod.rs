//! The index for the search field of the site.
//!
//! `rank.js` ranks its items in the browser, and `field.js` shows them.

use serde::Serialize;

use super::pages::{Page, system_address};
use super::{lesson, manual, scenario};
use crate::lesson::{FullLesson, Task};
use crate::narration::glossary;
use crate::scenario::library;

const PRODUCTS: &str = include_str!("products.txt");

/// An entry of the index.
#[derive(Serialize)]
struct Item {
    kind: &'static str,
    title: String,
    /// Shown below the title.
    about: String,
    /// The address, from the root of the site.
    url: String,
    /// Further search terms, with commas between them.
    words: String,
    /// The text, which is searched as well.
    text: String,
}

/// Returns the index as JSON.
pub fn index(lessons: &[FullLesson], pages: &[Page]) -> Result<String, String> {
    let mut items: Vec<Item> = lessons.iter().map(of_lesson).collect();
    items.extend(super::catalog().into_iter().map(|entry| Item {
        kind: "System",
        title: entry.info.title.to_string(),
        about: entry.info.summary.to_string(),
        url: system_address(entry),
        words: format!("{}, {}", entry.info.title, entry.family.title()),
        text: String::new(),
    }));
    for entry in library::all() {
        let known = entry.full_scenario().map_err(|error| format!("{}: {error}", entry.id))?;
        let says: Vec<&str> = known.says.iter().map(|say| say.text.as_str()).collect();
        items.push(Item {
            kind: "Scenario",
            title: known.title.clone(),
            about: known.entry.info.title.to_string(),
            url: scenario::address(entry),
            words: String::new(),
            text: says.join(" "),
        });
    }
    items.extend(glossary::all().iter().map(|entry| Item {
        kind: "Definition",
        title: entry.name.to_string(),
        about: entry.definition.to_string(),
        url: super::glossary::address(entry),
        words: [&[entry.name], entry.forms].concat().join(", "),
        text: String::new(),
    }));
    items.extend(manual::parts()?.iter().flat_map(of_manual));
    items.extend(pages.iter().filter(|page| page.path.matches('/').count() == 1).map(of_index));
    for (number, line) in (1..).zip(PRODUCTS.lines()) {
        if !line.is_empty() && !line.starts_with('#') {
            let item = of_product(line, pages);
            items.push(item.map_err(|error| format!("products.txt:{number}: {error}"))?);
        }
    }
    serde_json::to_string(&items).map_err(|error| error.to_string())
}

fn of_lesson(lesson: &FullLesson) -> Item {
    let text = lesson.steps.iter().map(|step| match &step.task {
        Task::Predict(prediction) => format!("{} {} {}", step.title, step.html, prediction.why),
        Task::Exercise(exercise) => format!("{} {} {}", step.title, step.html, exercise.why),
        Task::Read | Task::Explore(_) => format!("{} {}", step.title, step.html),
    });
    Item {
        kind: if lesson.topic == "Challenge" { "Challenge" } else { "Lesson" },
        title: lesson.question.clone(),
        about: lesson.description.clone(),
        url: lesson::address(lesson),
        words: format!("{}, {}, {}", lesson.title, lesson.topic, lesson.search.join(", ")),
        text: without_tags(&text.collect::<Vec<_>>().join(" ")),
    }
}

/// Returns the item for the course, the systems, the manual or the glossary as a whole.
fn of_index(page: &Page) -> Item {
    Item {
        kind: "Index",
        title: page.title.trim_end_matches(" · Interleave").to_string(),
        about: page.description.clone(),
        url: page.path.clone(),
        words: page.path.trim_end_matches('/').to_string(),
        text: String::new(),
    }
}

/// Returns an item for a page of the manual, and one for each of its sections.
fn of_manual(part: &manual::Part) -> impl Iterator<Item = Item> {
    // The section `Next` only names other pages.
    part.sections().into_iter().filter(|section| section.title != "Next").map(|section| {
        if section.anchor.is_empty() {
            return Item {
                kind: "Manual",
                title: part.title().to_string(),
                about: part.about.to_string(),
                url: part.address(),
                words: part.search_words().to_string(),
                text: section.text,
            };
        }
        Item {
            kind: "Section",
            title: section.title,
            about: part.title().to_string(),
            url: format!("{}#{}", part.address(), section.anchor),
            words: String::new(),
            text: section.text,
        }
    })
}

fn of_product(line: &str, pages: &[Page]) -> Result<Item, String> {
    let [names, mechanism, url, about] = Vec::from_iter(line.split(" | "))[..] else {
        return Err("expected `product | mechanism | page | sentence`".to_string());
    };
    if !pages.iter().any(|page| page.path == url) {
        return Err(format!("there is no page `{url}`"));
    }
    Ok(Item {
        kind: "Product",
        title: format!("{names}: {mechanism}"),
        about: about.to_string(),
        url: url.to_string(),
        words: names.to_string(),
        text: String::new(),
    })
}

fn without_tags(html: &str) -> String {
    let parts = html.split('<').map(|part| part.split_once('>').map_or(part, |(_, text)| text));
    parts.collect()
}
