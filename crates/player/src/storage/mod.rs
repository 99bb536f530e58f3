//! The keeper of all that the page saves in the browser.
//!
//! Several tabs share one storage, and the browser may refuse any write. So:
//!
//! - A text that a person has made is a [`Document`] with a key of its own, which comes from its
//!   content. An edit saves the new text, and then removes the one that this tab had. Two tabs that
//!   edit the same text leave two documents.
//! - Results are saved as changes to whatever the storage has at that moment.
//! - A refused write waits in memory, where reads see it, and is tried again with every later write.
//!   Meanwhile [`Keeper::unsaved`] has the work as a file.
//! - Nothing is removed to make room.

mod documents;
mod drafts;
mod laboratory;
mod lessons;
mod pace;
mod released;

use std::collections::BTreeMap;

pub use self::documents::{Document, Kind, Place, is_rewrite};
pub use self::drafts::title_of;
pub use self::pace::Pace;

/// The browser's storage, and its clock.
pub trait Backend {
    fn get(&self, key: &str) -> Option<String>;

    /// Returns false if the browser refuses.
    fn set(&self, key: &str, value: &str) -> bool;

    fn remove(&self, key: &str);

    fn keys(&self) -> Vec<String>;

    /// Asks the browser not to evict the storage.
    fn persist(&self);

    /// The milliseconds since 1970.
    fn now(&self) -> u64;
}

/// A choice of the reader that is no work. The last tab to change it wins.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Setting {
    /// `static/boot.js` and the static pages read it before the first paint.
    Theme,
    /// Whether *Details* is open.
    Details,
    /// The address with which shared links begin.
    PublicAddress,
    /// The name under which a course is handed in.
    Name,
    /// The lesson of the site that was open last. `src/site/course.js` reads it.
    LastLesson,
}

impl Setting {
    fn key(self) -> &'static str {
        match self {
            Setting::Theme => "interleave-theme",
            Setting::Details => "interleave-details",
            Setting::PublicAddress => "interleave-public-address",
            Setting::Name => "interleave.name.course",
            Setting::LastLesson => "interleave.course.last",
        }
    }
}

/// Some work in a form that a person can keep outside the browser.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct File {
    pub name: String,
    pub text: String,
}

/// One tab's access to the storage.
pub struct Keeper {
    backend: Box<dyn Backend>,
    /// The student's id on a learning platform. Students who share a computer have their own documents.
    learner: Option<String>,
    /// The writes that the browser has refused, by their keys.
    refused: BTreeMap<String, Write>,
    has_asked_to_persist: bool,
}

/// Makes the next value of a key from its present one.
type Change = Box<dyn Fn(Option<String>) -> Option<String>>;

#[derive(Default)]
struct Write {
    changes: Vec<Change>,
    /// The documents that go once it is saved.
    replaces: Vec<Document>,
    /// The work in it, if it has any.
    work: Option<File>,
}

impl Keeper {
    pub fn new(backend: Box<dyn Backend>, learner: Option<String>) -> Keeper {
        Keeper { backend, learner, refused: BTreeMap::new(), has_asked_to_persist: false }
    }

    pub fn setting(&self, setting: Setting) -> Option<String> {
        self.read(setting.key())
    }

    pub fn set(&mut self, setting: Setting, value: &str) {
        self.put(setting.key(), value.to_string());
    }

    /// The work that would be lost if the tab were closed now.
    pub fn unsaved(&self) -> Vec<File> {
        self.refused.values().filter_map(|write| write.work.clone()).collect()
    }

    /// Tries the refused writes again.
    pub fn flush(&mut self) {
        for key in Vec::from_iter(self.refused.keys().cloned()) {
            let is_saved = self.read(&key).is_none_or(|value| self.backend.set(&key, &value));
            if let Some(write) = is_saved.then(|| self.refused.remove(&key)).flatten() {
                write.replaces.iter().for_each(|old| self.remove_stored(old));
            }
        }
    }

    fn read(&self, key: &str) -> Option<String> {
        let changes = self.refused.get(key).into_iter().flat_map(|write| &write.changes);
        changes.fold(self.backend.get(key), |value, change| change(value))
    }

    fn keys(&self) -> Vec<String> {
        let mut keys = self.backend.keys();
        keys.extend(self.refused.keys().cloned());
        keys.sort();
        keys.dedup();
        keys
    }

    /// Sets a key, whatever it had.
    fn put(&mut self, key: &str, value: String) {
        self.refused.entry(key.to_string()).or_default().changes.clear();
        self.change(key, Box::new(move |_| Some(value.clone())));
    }

    fn change(&mut self, key: &str, change: Change) {
        self.refused.entry(key.to_string()).or_default().changes.push(change);
        self.flush();
    }

    /// Notes that the last write to a key was work.
    fn note_work(&mut self, key: &str, file: impl FnOnce() -> File) {
        if let Some(write) = self.refused.get_mut(key) {
            write.work = Some(file());
        } else if !std::mem::replace(&mut self.has_asked_to_persist, true) {
            self.backend.persist();
        }
    }

    fn remove(&mut self, key: &str) {
        self.refused.remove(key);
        self.backend.remove(key);
    }
}
