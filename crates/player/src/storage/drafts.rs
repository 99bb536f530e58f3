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

    /// The same opened draft, as a possible correction that was made outside the editor: of the latest
    /// of some `drafts` that has its title, or else its tasks, or else of the `present` one.
    pub fn after(&self, present: &Document, drafts: &[Document]) -> Document {
        let may_be_shared = |it: &&Document| it.kind == self.kind && !it.earlier.is_empty();
        // A lesson that was begun in the editor has its id in the files that come from there.
        let may_be_renamed = |it: &&Document| {
            let ids = sharing::ids_in(&self.text);
            let is_new = |id: &String| !id::is_derived(id) && !ids.contains(id);
            !sharing::ids_in(&it.identified()).iter().any(is_new)
        };
        let namesakes = drafts.iter().filter(|it| it.title == self.title);
        let has_its_lessons = |it: &&Document| {
            let [own, theirs] =
                [&self.continuing(it), it].map(|it| sharing::ids_in(&it.identified()));
            !own.is_empty() && own.iter().all(|id| theirs.contains(id))
        };
        let renamed = drafts.iter().filter(may_be_shared).filter(has_its_lessons).chain([present]);
        let last = namesakes.chain(renamed.filter(may_be_renamed)).find(may_be_shared);
        last.map_or_else(|| self.clone(), |last| self.continuing(last))
    }

    fn continuing(&self, last: &Document) -> Document {
        let earlier = [last.offered().earlier, self.earlier.clone()].concat();
        Document { earlier, ..self.clone() }
    }

    /// The lesson that this one corrects, if that had another title.
    pub fn former(&self) -> Option<Document> {
        let earlier = self.earlier.first().filter(|_| !self.is_course())?;
        let is_same = sharing::ids_in(earlier) == sharing::ids_in(&self.identified());
        Some(Document::opened(earlier, self.begun)).filter(|it| is_same && it.title != self.title)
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
        let (begun, earlier) = (self.begun, self.earlier.clone());
        Document { begun, earlier, ..Document::new(kind, &title, text) }
    }

    /// The same draft after all of its text was pasted. That text may be a correction of the last one,
    /// or another that students already have.
    pub fn with_pasted_text(mut self) -> Document {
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

/// Returns the title in the front matter of a course or a lesson, even if the text has errors.
pub fn title_of(text: &str) -> Option<String> {
    let title = |line| value_of(line, course::TITLE).or_else(|| value_of(line, "title"));
    text.lines().find_map(title).map(scalar).filter(|title| !title.is_empty())
}
