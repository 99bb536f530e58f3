//! The index for the search field of the home page.

use serde::Serialize;

use super::pages::system_address;
use super::{lesson, scenario};
use crate::lesson::{Lesson, Task};
use crate::narration::glossary;
use crate::protocols::CATALOG;
use crate::scenario::library;

/// An entry of the index. `home.js` ranks matches: the title counts most, then the words that
/// people type, then the text.
#[derive(Serialize)]
struct Item {
    kind: &'static str,
    title: String,
    /// Shown below the title.
    about: String,
    /// The address, from the root of the site; empty for a definition, which has no page.
    url: String,
    /// Further search terms.
    words: String,
    /// The text, which is searched as well.
    text: String,
}

/// Returns the index as JSON.
pub fn index(lessons: &[Lesson]) -> Result<String, String> {
    let mut items: Vec<Item> = lessons.iter().map(of_lesson).collect();
    items.extend(CATALOG.iter().map(|entry| Item {
        kind: "System",
        title: entry.info.title.to_string(),
        about: entry.info.summary.to_string(),
        url: system_address(entry),
        words: entry.family.title().to_string(),
        text: String::new(),
    }));
    for entry in library::all() {
        let known = entry.scenario().map_err(|error| format!("{}: {error}", entry.id))?;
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
        url: String::new(),
        words: entry.forms.join(" "),
        text: String::new(),
    }));
    serde_json::to_string(&items).map_err(|error| error.to_string())
}

fn of_lesson(lesson: &Lesson) -> Item {
    let text = lesson.steps.iter().map(|step| match &step.task {
        Task::Predict(prediction) => format!("{} {} {}", step.title, step.html, prediction.why),
        Task::Exercise(exercise) => format!("{} {} {}", step.title, step.html, exercise.why),
        Task::Read | Task::Explore(_) => format!("{} {}", step.title, step.html),
    });
    Item {
        kind: "Lesson",
        title: lesson.question.clone(),
        about: lesson.description.clone(),
        url: lesson::address(lesson),
        words: format!("{} {}", lesson.topic, lesson.search.join(" ")),
        text: without_tags(&text.collect::<Vec<_>>().join(" ")),
    }
}

fn without_tags(html: &str) -> String {
    let parts = html.split('<').map(|part| part.split_once('>').map_or(part, |(_, text)| text));
    parts.collect()
}
