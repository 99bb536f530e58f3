//! The versions of the code that a user has written for one workload.
//!
//! Only an edit replaces a draft. One that has to give up its place stays in the list, so neither a link
//! nor a second tab nor a return to the starting code loses work.

use serde::{Deserialize, Serialize};

use super::StagedCode;
use interleave_model::checksum::crc32;

/// The number of drafts that are kept, besides the current one of each task.
const KEPT: usize = 12;

/// Where the editor opens with a draft.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Place {
    /// At the task with this key.
    Task(String),
    /// Beside the run of this index, if its code has this checksum.
    Run(usize, u32),
}

impl Place {
    /// The place beside some code on the stage.
    pub fn beside(staged: &StagedCode) -> Place {
        Place::Run(staged.lane, crc32(&[staged.code.as_bytes()]))
    }
}

/// A version of the code.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Draft {
    /// `None` once another draft has taken it.
    pub place: Option<Place>,
    /// The title of its task or scenario.
    pub title: String,
    /// The time of its last edit, in minutes since 1970.
    pub minute: u32,
    /// The code.
    pub code: String,
}

/// All drafts, the latest first.
#[derive(Debug, Default, Serialize, Deserialize)]
pub struct Drafts(Vec<Draft>);

impl Drafts {
    /// Returns them, the latest first.
    pub fn all(&self) -> &[Draft] {
        &self.0
    }

    /// Returns the draft at a place.
    pub fn at(&self, place: &Place) -> Option<&Draft> {
        self.0.iter().find(|draft| draft.place.as_ref() == Some(place))
    }

    /// Removes the draft at a place, if it still has that code.
    pub fn remove(&mut self, place: &Place, code: &str) {
        self.0.retain(|draft| draft.place.as_ref() != Some(place) || draft.code != code);
    }

    /// Adds a draft, and forgets the oldest if there are too many.
    pub fn add(&mut self, new: Draft) {
        for old in self.0.iter_mut().filter(|old| old.place == new.place) {
            old.place = None;
        }
        self.0.retain(|old| old.place.is_some() || old.code != new.code);
        self.0.insert(0, new);

        let mut room = 0..KEPT;
        self.0.retain(|draft| matches!(draft.place, Some(Place::Task(_))) || room.next().is_some());
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const HERE: Place = Place::Run(0, 0);

    fn draft(place: Place, code: &str) -> Draft {
        Draft { place: Some(place), title: String::new(), minute: 0, code: code.to_string() }
    }

    #[test]
    fn two_tabs_keep_both_their_edits() {
        let mut drafts = Drafts::default();
        drafts.add(draft(HERE, "a"));
        for edited in ["ab", "ac"] {
            drafts.remove(&HERE, "a");
            drafts.add(draft(HERE, edited));
        }
        assert_eq!(Vec::from_iter(drafts.all().iter().map(|it| &*it.code)), ["ac", "ab"]);
        assert_eq!(drafts.at(&HERE).unwrap().code, "ac");
    }

    #[test]
    fn the_draft_of_a_task_outlasts_all_others() {
        let (mut drafts, task) = (Drafts::default(), Place::Task("task".to_string()));
        drafts.add(draft(task.clone(), "solution"));
        (0..2 * KEPT).for_each(|number| drafts.add(draft(HERE, &number.to_string())));
        assert_eq!(drafts.all().len(), KEPT + 1);
        assert_eq!(drafts.at(&task).unwrap().code, "solution");
    }
}
