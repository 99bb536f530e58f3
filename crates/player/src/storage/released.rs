//! Reads the documents that releases up to 0.1.2 have stored, in lists and in a few fixed keys.
//!
//! Each stays where it is until it is edited or deleted, so that a full storage opens too.

use serde::Deserialize;
use serde_json::Value;

use super::laboratory::LAST_NUMBER;
use super::{Document, Keeper, Kind, Place};

/// A list of [`Draft`]s, the latest first.
const DRAFTS: &str = "interleave-lesson-drafts";
/// With a workload and any learner, a list of [`Code`].
const CODE: &str = "interleave.code.";
const DESIGN: &str = "interleave-design";
/// A fragment, a line break and a script.
const SCRIPT: &str = "interleave-draft";

#[derive(Deserialize)]
struct Draft {
    begun: u64,
    text: String,
    #[serde(default)]
    is_course: bool,
}

#[derive(Deserialize)]
struct Code {
    /// That of a task is the id of its lesson, a space and its title.
    place: Option<Place>,
    title: String,
    /// Since 1970.
    minute: u64,
    code: String,
}

impl Document {
    /// Reads the draft in the editor's entry of the browser's history, as any release writes it.
    pub fn of_entry(json: &str) -> Option<Document> {
        let value: Value = serde_json::from_str(json).ok()?;
        match value.get("kind") {
            Some(_) => Document::deserialize(value).ok(),
            None => Draft::deserialize(value).ok().map(Document::from),
        }
    }
}

impl From<Draft> for Document {
    fn from(Draft { begun, text, is_course }: Draft) -> Document {
        let kind = if is_course { Kind::Course } else { Kind::Lesson };
        let draft = Document { kind, begun, ..Document::default() }.edited(&text);
        Document { saved_at: begun, ..draft.with_pasted_text() }
    }
}

impl Keeper {
    /// The documents of one kind, or of all, under some keys.
    pub(super) fn released_documents(&self, keys: &[String], kind: Option<&Kind>) -> Vec<Document> {
        let mut all = Vec::from_iter(keys.iter().flat_map(|key| self.released_in(key, kind)));
        all.retain(|document| kind.is_none_or(|kind| document.kind == *kind));
        all
    }

    /// Removes a document from its list, or else its key.
    pub(super) fn remove_released(&self, document: &Document) {
        for key in self.backend.keys() {
            let all = self.released_in(&key, Some(&document.kind));
            let Some(place) = all.iter().position(|it| it.is(document)) else { continue };
            match self.backend.get(&key).map(|json| serde_json::from_str::<Vec<Value>>(&json)) {
                Some(Ok(mut list)) if all.len() > 1 => {
                    list.remove(place);
                    self.backend.set(&key, &Value::Array(list).to_string());
                }
                _ => self.backend.remove(&key),
            }
        }
    }

    /// The documents under a key, in their order there. A key without the wanted kind is not read.
    fn released_in(&self, key: &str, wanted: Option<&Kind>) -> Vec<Document> {
        let value = |kinds: &[Kind]| {
            wanted.is_none_or(|it| kinds.contains(it)).then(|| self.backend.get(key)).flatten()
        };
        let single = |kind: Kind, title: &str, place: fn(&str) -> Option<Place>| {
            let value = value(std::slice::from_ref(&kind))?;
            let (first, text) = value.split_once('\n')?;
            Some(vec![Document { place: place(first)?, ..Document::new(kind, title, text) }])
        };
        let workload = key.strip_prefix(CODE).and_then(|rest| rest.strip_suffix(&self.suffix()));
        let documents = match key {
            DRAFTS => value(&[Kind::Lesson, Kind::Course]).and_then(|json| drafts(&json)),
            DESIGN => {
                value(&[Kind::Design]).map(|it| vec![Document::new(Kind::Design, "Design", &it)])
            }
            SCRIPT => single(Kind::Script, "Script", |it| Some(Place::Address(it.to_string()))),
            // One of eight slots: a number, a line break and a scenario.
            _ if key.strip_prefix(LAST_NUMBER).is_some_and(|slot| slot.starts_with('-')) => {
                single(Kind::Scenario, "Scenario", |it| it.parse().ok().map(Place::Number))
            }
            _ => workload.filter(|it| !it.contains('.')).and_then(|workload| {
                let kind = Kind::Code(workload.to_string());
                code(&value(std::slice::from_ref(&kind))?, &kind)
            }),
        };
        documents.unwrap_or_default()
    }
}

fn drafts(json: &str) -> Option<Vec<Document>> {
    let drafts: Vec<Draft> = serde_json::from_str(json).ok()?;
    let mut documents = Vec::from_iter(drafts.into_iter().map(Document::from));
    // Each was edited after the next one was begun.
    let mut time = 0;
    for document in documents.iter_mut().rev() {
        time = document.saved_at.max(time + 1);
        document.saved_at = time;
    }
    Some(documents)
}

fn code(json: &str, kind: &Kind) -> Option<Vec<Document>> {
    let document = |Code { place, title, minute, code }| {
        let lesson = match &place {
            Some(Place::Task(key)) => key.split(' ').next().unwrap_or_default().to_string(),
            _ => String::new(),
        };
        let (place, saved_at) = (place.unwrap_or_default(), minute.saturating_mul(60_000));
        Document { place, lesson, saved_at, ..Document::new(kind.clone(), &title, &code) }
    };
    Some(serde_json::from_str::<Vec<Code>>(json).ok()?.into_iter().map(document).collect())
}
