//! The drafts of lessons and courses.

use super::{Document, Kind};
use interleave_lesson::course::outline::value_of;
use interleave_lesson::course::{self, is_course};
use interleave_lesson::read::{is_lesson, normalized, scalar};
use interleave_lesson::{id, own, sharing};

impl Document {
    /// Begins a course or a lesson with its template.
    pub fn blank(is_course: bool, now: u64) -> Document {
        let template = if is_course { course::edition::template() } else { own::TEMPLATE.into() };
        Document::copied(&template, now)
    }

    /// Begins a new lesson or course with the text of another.
    pub fn copied(text: &str, now: u64) -> Document {
        Document { begun: now, ..Document::default() }.edited(&normalized(text))
    }

    /// Begins a draft with a text that students may already have.
    pub fn opened(text: &str, now: u64) -> Document {
        Document::copied(text, now).with_pasted_text()
    }

    /// Begins a draft with a text that was pasted over all of this one's. It may correct this draft or
    /// one of the `drafts`.
    pub fn pasted(&self, text: &str, drafts: &[Document], now: u64) -> Document {
        Document { begun: now, synced_at: 0, ..self.edited(text) }.with_pasted_text().after(drafts)
    }

    /// The same opened or pasted draft, as a possible correction that was made outside the editor: of
    /// the latest of some `drafts` that has its title, or else its tasks.
    pub fn after(&self, drafts: &[Document]) -> Document {
        let shared = drafts.iter().filter(|it| it.kind == self.kind && !it.earlier.is_empty());
        let named = sharing::ids_in(&self.text);
        let is_renamed = |it: &&Document| {
            // A lesson that was begun in the editor has its id in the files that come from there.
            let is_new = |id: &String| !id::is_derived(id) && !named.contains(id);
            let (own, theirs) = (self.correcting(Some(it)).ids(), it.ids());
            !theirs.iter().any(is_new) && (includes(&own, &theirs) || includes(&theirs, &own))
        };
        match shared.clone().find(|it| it.title == self.title) {
            // Its title counts for more than the text that it was pasted over.
            Some(namesake) => Document { earlier: vec![self.text.clone()], ..self.clone() }
                .correcting(Some(namesake)),
            None => self.correcting(shared.clone().find(is_renamed)),
        }
    }

    /// Settles which lessons an opened or pasted text corrects, so that edits of it correct the same.
    fn correcting(&self, other: Option<&Document>) -> Document {
        let mut earlier = self.earlier.clone();
        let opened = earlier.pop();
        earlier.extend(other.into_iter().flat_map(|it| it.offered().earlier));
        earlier.dedup();
        if earlier.is_empty() {
            return self.clone();
        }
        let texts = Vec::from_iter(earlier.iter().cloned().chain(opened));
        earlier.push(sharing::identified(&self.text, &texts, self.begun));
        Document { earlier, ..self.clone() }
    }

    fn ids(&self) -> Vec<String> {
        sharing::ids_in(&self.identified())
    }

    /// The same draft with the versions of its lessons that other `drafts` have shared since it was
    /// last synced. The editor does this before it shows a link.
    pub fn synced(&self, drafts: &[Document], now: u64) -> Document {
        let mut later = Vec::from_iter(drafts.iter().filter(|it| it.synced_at > self.synced_at));
        later.sort_by_key(|it| it.synced_at);
        let later = Vec::from_iter(later.iter().filter_map(|it| Some(&**it.earlier.first()?)));
        let own = self.identified();
        let file = sharing::with_versions_of(&own, &later);
        let earlier = if file == own { self.earlier.clone() } else { vec![file] };
        Document { earlier, synced_at: now, ..self.clone() }
    }

    /// The lesson that this one corrects, if that had another title.
    pub fn former(&self) -> Option<Document> {
        let ids = (!self.is_course()).then(|| self.ids())?;
        let earlier = self.earlier.iter().find(|text| sharing::ids_in(text) == ids)?;
        // It has the text as it was typed, so that undoing the new title returns to it.
        let former = Document::copied(&sharing::without_identity(earlier), self.begun);
        (former.title != self.title).then(|| Document { earlier: vec![earlier.clone()], ..former })
    }

    /// The same text as a new lesson, which shares no results with any other.
    pub fn separated(&self) -> Document {
        Document::copied(&sharing::without_identity(&self.text), self.begun + 1).offered()
    }

    /// The same draft with another text. A course stays one while its text looks like neither.
    pub fn edited(&self, text: &str) -> Document {
        let is_course = is_course(text) || (self.is_course() && !is_lesson(text));
        let kind = if is_course { Kind::Course } else { Kind::Lesson };
        let title = title_of(text).unwrap_or_else(|| format!("Untitled {}", kind.name()));
        let (begun, earlier, synced_at) = (self.begun, self.earlier.clone(), self.synced_at);
        Document { begun, earlier, synced_at, ..Document::new(kind, &title, text) }
    }

    /// Notes that students may already have its text.
    pub(super) fn with_pasted_text(mut self) -> Document {
        self.earlier.truncate(1);
        self.earlier.push(self.text.clone());
        self
    }

    /// Returns true for a template that is neither edited nor shared, and so is no work.
    pub fn is_blank(&self) -> bool {
        self.is(&Document::blank(self.is_course(), self.begun))
    }

    pub fn is_course(&self) -> bool {
        self.kind == Kind::Course
    }

    /// The author's file: its text with the ids of its lessons, and their earlier versions.
    pub fn identified(&self) -> String {
        sharing::identified(&self.text, &self.earlier, self.begun)
    }

    /// The same draft once the editor has shown its link, which fixes the ids of its lessons.
    pub fn offered(&self) -> Document {
        match self.earlier.len() {
            0 => self.shared(),
            1 => self.clone(),
            _ => Document { earlier: vec![self.identified()], ..self.clone() },
        }
    }

    /// The same draft once its author has copied that link, or has saved a file.
    pub fn shared(&self) -> Document {
        Document { earlier: vec![sharing::recorded(&self.identified())], ..self.clone() }
    }
}

/// Returns true if there are some `ids`, and `all` has each of them.
fn includes(all: &[String], ids: &[String]) -> bool {
    !ids.is_empty() && ids.iter().all(|id| all.contains(id))
}

/// Returns the title in the front matter of a course or a lesson, even if the text has errors.
pub fn title_of(text: &str) -> Option<String> {
    let title = |line| value_of(line, course::TITLE).or_else(|| value_of(line, "title"));
    text.lines().find_map(title).map(scalar).filter(|title| !title.is_empty())
}
