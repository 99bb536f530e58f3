//! Every published version of the tasks of our lessons, so that results and courses outlast updates.
//!
//! The file `editions/N.txt` has the lessons whose tasks are new in edition N. A line is an id, a
//! fingerprint, and the whole lesson as a link, which `interleave open` prints. A test writes the next
//! file; a published one never changes.

use super::read::read_full;
use super::{FullLesson, link};

/// The edition of a course that names none. Courses could not name one while it was the latest.
pub const UNNAMED: u32 = 2;

/// All versions, the oldest first.
pub const ALL: &[Kept] = include!(concat!(env!("OUT_DIR"), "/editions.rs"));

/// Their links, in the same order.
const LINKS: &[&str] = include!(concat!(env!("OUT_DIR"), "/edition_links.rs"));

#[cfg(all(target_arch = "wasm32", feature = "page"))]
static PART: interleave_model::on_demand::Part<&[&str]> =
    interleave_model::part!(editions, &'static [&'static str], LINKS);

/// A version of one of our lessons.
#[derive(Debug, PartialEq, Eq)]
pub struct Kept {
    /// The first edition that has it.
    pub edition: u32,
    /// The id of the lesson.
    pub id: &'static str,
    /// The fingerprint of its tasks.
    pub fingerprint: &'static str,
    place: usize,
}

impl Kept {
    /// Returns its file. The page must [`load`] the editions first.
    pub fn text(&self) -> Result<String, String> {
        let links = links().ok_or("the earlier lessons did not load; load the page again")?;
        link::decode(links[self.place]).ok_or("an earlier lesson is damaged")?
    }

    /// Reads that file.
    pub fn lesson(&self) -> Result<FullLesson, String> {
        read_full(self.id, &self.text()?)
    }
}

/// The number of the latest edition.
pub fn latest() -> u32 {
    ALL.last().map_or(0, |kept| kept.edition)
}

/// Returns the version with a fingerprint.
pub fn find(fingerprint: &str) -> Option<&'static Kept> {
    ALL.iter().rfind(|kept| kept.fingerprint == fingerprint)
}

/// Returns a lesson as an edition has it. A lesson that was added later has its first version.
pub fn in_edition(id: &str, edition: u32) -> Option<&'static Kept> {
    let mut versions = ALL.iter().filter(|kept| kept.id == id);
    let first = versions.next()?;
    Some(versions.rfind(|kept| kept.edition <= edition).unwrap_or(first))
}

/// Returns the edition that has the tasks of one of today's lessons: the latest, or else the next.
pub fn of_today(lesson: &FullLesson) -> u32 {
    match in_edition(&lesson.id, latest()) {
        Some(kept) if kept.fingerprint == lesson.fingerprint() => latest(),
        _ => latest() + 1,
    }
}

/// Loads the texts of all editions. Returns false if that has failed.
pub async fn load() -> bool {
    #[cfg(all(target_arch = "wasm32", feature = "page"))]
    PART.load().await;
    links().is_some()
}

#[cfg(all(target_arch = "wasm32", feature = "page"))]
fn links() -> Option<&'static [&'static str]> {
    PART.get()
}

#[cfg(not(all(target_arch = "wasm32", feature = "page")))]
fn links() -> Option<&'static [&'static str]> {
    Some(LINKS)
}
