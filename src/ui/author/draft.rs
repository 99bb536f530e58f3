//! The editor's draft: how it changes, and how it is saved.
//!
//! It is the state of the tab's entry in the history, so a reload restores it even where the browser
//! stores nothing. The storage has the drafts of all tabs.

use super::files;
use super::text_area::Input;
use crate::lesson::course::is_course;
use crate::lesson::course::outline::{Item, Kind, Outline};
use crate::lesson::read::{is_lesson, normalized};
use crate::player::storage::{Document, is_rewrite};
use crate::ui::hooks::{browser, history, storage};
use crate::ui::state::store::lessons::{COURSE_EDITOR, EDITOR};

/// What the author does.
pub enum Change {
    /// Opens another draft. The present one stays among the earlier ones.
    Open(Document),
    /// The same for the text of a file.
    Load(String),
    /// Types, and so gets this text.
    Type(String, Input),
    /// Edits a course in its form, and so gets this text.
    Arrange(String),
    /// Adds a lesson to a course.
    Add(String),
    /// Shares the draft, which the function notes in it.
    Share(fn(&Document) -> Document),
    /// Makes a renamed lesson a new one. The given lesson, which it was, becomes an earlier draft.
    Separate(Document),
}

impl Change {
    /// Opens the text of a file. With `joins`, a lesson is added to the present course instead.
    pub fn of_file(text: String, joins: bool) -> Result<Change, String> {
        match () {
            () if !joins || is_course(&text) => Ok(Change::Load(text)),
            () if is_lesson(&text) => Ok(Change::Add(normalized(&text))),
            () => Err("this is neither a lesson nor a course".to_string()),
        }
    }

    /// Saves and returns the next draft. The flag is true if the list of earlier drafts has changed.
    pub fn apply(self, old: &Document) -> (Document, bool) {
        let new = match self {
            Change::Open(new) => return (open(new), true),
            Change::Load(text) => {
                let new = Document::opened(&text, storage::now());
                return (open(new.after(&drafts_like(&new))), true);
            }
            // A link in place of the whole text opens what it carries.
            Change::Type(text, _) if let Some(Ok(markdown)) = files::unpack(&text) => {
                return Change::Load(markdown).apply(old);
            }
            Change::Type(text, Input::Replacement) if text != old.text => {
                return (paste(&text, old), true);
            }
            // Undoing a paste returns to the draft that was pasted over.
            Change::Type(text, Input::History) if let Some(known) = known(&old.edited(&text)) => {
                return (open(known), true);
            }
            Change::Type(text, _) if is_rewrite(&old.text, &text) => {
                let new = Document { begun: storage::now(), ..old.edited(&text) };
                return (open(new), true);
            }
            Change::Type(text, _) | Change::Arrange(text) => old.edited(&text),
            Change::Add(lesson) => {
                let mut outline = Outline::read(&old.text, &mut Vec::new());
                outline.items.push(Item::new(Kind::Own, &lesson));
                old.edited(&outline.write())
            }
            Change::Share(note) => note(&synced(old)),
            Change::Separate(former) => {
                storage::write(|keeper| keeper.save(&former, None));
                let new = old.separated();
                save(&new, Some(old));
                return (new, true);
            }
        };
        save(&new, Some(old));
        (new, false)
    }
}

/// The draft that this tab had before a reload, or a text that another page has left for the editor.
pub fn of_tab() -> Option<Document> {
    let state = history::state().as_string()?;
    let Some(draft) = Document::of_entry(&state) else {
        return Some(open(Document::opened(&state, storage::now())));
    };
    if !draft.is_blank() {
        storage::write(|keeper| keeper.restore(&draft));
    }
    Some(draft)
}

/// Returns a draft with all versions of its lessons that were shared from this browser.
pub fn synced(draft: &Document) -> Document {
    draft.synced(&drafts_like(draft), storage::now())
}

fn drafts_like(draft: &Document) -> Vec<Document> {
    storage::read(|keeper| keeper.documents(&draft.kind))
}

/// Opens a text that has replaced all of a draft's. That draft stays, as it does beside an opened file.
fn paste(text: &str, old: &Document) -> Document {
    let drafts = drafts_like(&old.edited(text));
    let new = open(old.pasted(text, &drafts, storage::now()));
    if old.text.trim().is_empty() {
        storage::write(|keeper| keeper.delete(old));
    }
    new
}

/// Makes a text the draft of this tab. If an earlier draft has that text, it continues.
fn open(new: Document) -> Document {
    if new.is_blank() {
        show_in_tab(&new);
        return new;
    }
    let draft = known(&new).unwrap_or(new);
    save(&draft, None);
    draft
}

/// Returns the saved draft that is the same, or else the latest with the same text.
fn known(draft: &Document) -> Option<Document> {
    let drafts = drafts_like(draft);
    let same = drafts.iter().find(|it| it.is(draft));
    same.or_else(|| drafts.iter().find(|it| it.text == draft.text)).cloned()
}

/// Saves a draft in the tab's history and in the storage, in place of the one that it continues.
fn save(draft: &Document, continued: Option<&Document>) {
    show_in_tab(&Document { saved_at: storage::now(), ..draft.clone() });
    storage::write(|keeper| keeper.save(draft, continued));
}

/// Makes a reload of this tab return to a draft.
pub fn show_in_tab(draft: &Document) {
    let address = if draft.is_course() { COURSE_EDITOR } else { EDITOR };
    browser::replace_entry(address, &serde_json::to_string(draft).unwrap_or_default().into());
}
