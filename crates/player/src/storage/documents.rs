//! The texts that people make: drafts, code, designs, long scenarios and unfinished attempts.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use xxhash_rust::xxh64::xxh64;

use super::{File, Keeper};
use crate::played::Played;
use interleave_model::view::writing::file_stem;

/// What the keys of documents begin with. The kind, a hash and any learner follow.
const PREFIX: &str = "interleave.work.";

/// One version of a text.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct Document {
    pub kind: Kind,
    pub place: Place,
    /// The id of the lesson in which a student has made it, or nothing.
    pub lesson: String,
    pub title: String,
    pub text: String,
    /// For an attempt, and for the draft of a lesson or a course, the time at which it was begun.
    pub begun: u64,
    /// For a draft, the texts that students may have got: see
    /// [`identified`](interleave_lesson::sharing::identified).
    pub earlier: Vec<String>,
    /// For a draft, the time at which it was last [`synced`](Document::synced).
    pub synced_at: u64,
    /// The time of its last edit, in milliseconds since 1970; 0 if that is not known.
    pub saved_at: u64,
}

/// What a document holds.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Kind {
    #[default]
    Lesson,
    Course,
    Design,
    /// A scenario that is too long for a link.
    Scenario,
    /// A scenario in the script editor that does not run.
    Script,
    /// Statements in the dialog for SQL that have not run.
    Sql,
    /// Code for the workload with this id.
    Code(String),
    /// What a reader has [`Played`] in a step of a lesson, as JSON.
    Attempt,
}

/// Where the page opens a document. Of several there, it opens the latest.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Place {
    /// Only from a list.
    #[default]
    None,
    /// At the task with this key in its lesson.
    Task(String),
    /// Beside the run of this index, if its code has this checksum.
    Run(usize, u32),
    /// At the address with this fragment.
    Address(String),
    /// At the address `#/kept/NUMBER`.
    Number(u32),
}

impl Kind {
    /// What lists and keys call it.
    pub fn name(&self) -> &'static str {
        match self {
            Kind::Lesson => "lesson",
            Kind::Course => "course",
            Kind::Design => "design",
            Kind::Scenario => "scenario",
            Kind::Script => "script",
            Kind::Sql => "SQL",
            Kind::Code(_) => "code",
            Kind::Attempt => "attempt",
        }
    }

    fn prefix(&self) -> String {
        match self {
            Kind::Code(workload) => format!("{PREFIX}code-{workload}."),
            _ => format!("{PREFIX}{}.", self.name()),
        }
    }
}

impl Document {
    pub fn new(kind: Kind, title: &str, text: &str) -> Document {
        Document { kind, title: title.to_string(), text: text.to_string(), ..Document::default() }
    }

    /// Returns true if only the times of saving and syncing may differ.
    pub fn is(&self, other: &Document) -> bool {
        self.kind == other.kind && self.hash() == other.hash()
    }

    /// Returns it as a file that the page opens again.
    pub fn file(&self) -> File {
        let (extension, text) = match self.kind {
            // Not `identified`, which would put the reader of lessons into every page's first download.
            Kind::Lesson | Kind::Course => ("md", self.text.clone()),
            Kind::Sql => ("sql", self.text.clone()),
            Kind::Code(_) => ("js", self.text.clone()),
            Kind::Design | Kind::Scenario | Kind::Script => ("scenario", self.text.clone()),
            Kind::Attempt => {
                ("scenario", Played::from_json(&self.text).map(|it| it.text).unwrap_or_default())
            }
        };
        File::new(&self.title, extension, text)
    }

    fn hash(&self) -> u64 {
        let Document { place, lesson, title, text, begun, earlier, .. } = self;
        let labels = serde_json::to_string(&(place, lesson, title, begun)).unwrap_or_default();
        let parts = [&labels, text].into_iter().chain(earlier);
        parts.fold(0, |hash, part| xxh64(part.as_bytes(), hash))
    }
}

impl File {
    pub(super) fn new(title: &str, extension: &str, text: String) -> File {
        let stem = Some(file_stem(title)).filter(|stem| !stem.is_empty());
        File { name: format!("{}.{extension}", stem.as_deref().unwrap_or("work")), text }
    }
}

/// Returns true if most lines of a text are gone in the next, so that it is worth keeping beside that.
pub fn is_rewrite(old: &str, new: &str) -> bool {
    let kept = BTreeSet::from_iter(new.lines().map(str::trim));
    let lines = Vec::from_iter(old.lines().map(str::trim).filter(|line| !line.is_empty()));
    let gone = lines.iter().filter(|line| !kept.contains(*line)).count();
    // Typing changes one line, and deleting a line break two.
    gone > 2 && 2 * gone > lines.len()
}

impl Keeper {
    /// The documents of a kind, the latest first.
    pub fn documents(&self, kind: &Kind) -> Vec<Document> {
        self.listed(Some(kind))
    }

    /// The documents of all kinds, the latest first.
    pub fn all_documents(&self) -> Vec<Document> {
        self.listed(None)
    }

    /// The same without those that the browser has refused, which take no room.
    pub fn stored_documents(&self) -> Vec<Document> {
        let is_stored = |it: &Document| !self.refused.contains_key(&self.key_of(it));
        self.all_documents().into_iter().filter(is_stored).collect()
    }

    /// Returns true if the storage has some document that could be deleted.
    pub fn can_make_room(&self) -> bool {
        let keys = self.backend.keys();
        keys.iter().any(|key| key.starts_with(PREFIX))
            || !self.released_documents(&keys, None).is_empty()
    }

    /// Saves a document as the latest. If it continues the one that this tab had, that goes.
    pub fn save(&mut self, document: &Document, continued: Option<&Document>) {
        self.store(&Document { saved_at: self.backend.now(), ..document.clone() }, continued);
    }

    /// Saves the document that a tab shows after a reload, if another tab has replaced it since.
    pub fn restore(&mut self, document: &Document) {
        if !self.documents(&document.kind).iter().any(|known| known.is(document)) {
            self.store(document, None);
        }
    }

    /// Deletes a document, as its owner has asked.
    pub fn delete(&mut self, document: &Document) {
        let write = self.refused.remove(&self.key_of(document)).unwrap_or_default();
        write.replaces.iter().chain([document]).for_each(|it| self.remove_stored(it));
        self.flush();
    }

    fn store(&mut self, document: &Document, continued: Option<&Document>) {
        let mut replaces = Vec::new();
        if let Some(old) = continued {
            // A version that was never saved leaves its predecessors to this one.
            match self.refused.remove(&self.key_of(old)) {
                Some(write) => replaces = write.replaces,
                None => replaces.push(old.clone()),
            }
        }
        let key = self.key_of(document);
        self.refused.entry(key.clone()).or_default().replaces.extend(replaces);
        for write in self.refused.values_mut() {
            write.replaces.retain(|old| !old.is(document));
        }
        self.put(&key, serde_json::to_string(document).unwrap_or_default());
        self.note_work(&key, || document.file());
    }

    pub(super) fn remove_stored(&mut self, document: &Document) {
        let key = self.key_of(document);
        match self.backend.get(&key) {
            Some(_) => self.backend.remove(&key),
            None => self.remove_released(document),
        }
    }

    fn listed(&self, kind: Option<&Kind>) -> Vec<Document> {
        let prefix = kind.map_or(PREFIX.to_string(), Kind::prefix);
        let is_ours = |key: &&String| {
            let learner = key.strip_prefix(PREFIX).and_then(|rest| rest.splitn(3, '.').nth(2));
            key.starts_with(&prefix) && learner == self.learner.as_deref()
        };
        let keys = self.keys();
        let stored = keys.iter().filter(is_ours).filter_map(|key| self.read(key));
        let mut all: Vec<Document> =
            stored.filter_map(|it| serde_json::from_str(&it).ok()).collect();
        all.extend(self.released_documents(&keys, kind));

        let replaced = Vec::from_iter(self.refused.values().flat_map(|write| &write.replaces));
        all.retain(|document| !replaced.iter().any(|old| old.is(document)));
        all.sort_by_key(|document| Reverse(document.saved_at));
        all
    }

    fn key_of(&self, document: &Document) -> String {
        format!("{}{:016x}{}", document.kind.prefix(), document.hash(), self.suffix())
    }

    /// What the keys of a learner end with.
    pub(super) fn suffix(&self) -> String {
        self.learner.as_ref().map_or(String::new(), |learner| format!(".{learner}"))
    }
}
