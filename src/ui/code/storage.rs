//! Keeps the drafts and the origin of the last failure in the browser, for each workload.

use js_sys::Reflect;
use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::player::code::drafts::Drafts;
use crate::player::code::origin::Origin;
use crate::protocols::Entry;
use crate::ui::hooks::storage;

/// A value that is stored as JSON.
pub trait Stored: Serialize + DeserializeOwned {
    /// Its part of the key.
    const KIND: &str;

    fn load(workload: &Entry) -> Option<Self> {
        serde_json::from_str(&storage::read(&key(Self::KIND, workload))?).ok()
    }

    fn save(&self, workload: &Entry) {
        storage::write(
            &key(Self::KIND, workload),
            &serde_json::to_string(self).unwrap_or_default(),
        );
    }
}

impl Stored for Drafts {
    const KIND: &str = "code";
}

impl Stored for Origin {
    const KIND: &str = "origin";
}

/// The present time, as drafts count it.
pub fn minute() -> u32 {
    (js_sys::Date::now() / 60_000.0) as u32
}

/// On a learning platform, students who share a computer do not see each other's work.
fn key(kind: &str, workload: &Entry) -> String {
    let owner = learner().map_or(String::new(), |learner| format!(".{learner}"));
    format!("interleave.{kind}.{}{owner}", workload.info.id)
}

/// The id of the student, which the `scorm.js` of a package has got from its platform.
fn learner() -> Option<String> {
    let platform = Reflect::get(&js_sys::global(), &"interleavePlatform".into()).ok()?;
    Reflect::get(&platform, &"learner".into()).ok()?.as_string()
}
