//! The data types. Each can apply a single update or merge a whole copy.

use std::rc::Rc;

use interleave_blocks::siblings::{Dot, Seen, Siblings};
use interleave_model::types::NodeId;

/// The name of a letter, and the timestamp of a title: a number above all that the replica has seen, then
/// the replica.
#[doc(hidden)]
pub type Stamp = (u64, u32);

/// The maximum number of letters, including erased ones.
pub(super) const LETTERS_MAX: usize = 400;

/// A document that every replica can change at any time.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Document {
    /// A PN-counter: for each replica, the sums of its increments and decrements.
    pub likes: Vec<(u64, u64)>,
    /// A last-writer-wins register.
    pub title: (Stamp, Rc<str>),
    /// A multi-value register: the same title, with all concurrent values.
    pub titles: Siblings<Rc<str>>,
    /// An observed-remove set.
    pub tags: Siblings<Rc<str>>,
    /// A replicated growable array (RGA).
    pub text: Vec<Letter>,
    /// The largest known number of a stamp.
    pub clock: u64,
    /// The number of applied updates of each replica.
    pub updates: Vec<u64>,
}

/// A letter of the text. An erased one stays as a tombstone, because later letters may refer to it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Letter {
    pub id: Stamp,
    /// The letter after which it was typed; `None` at the start of the text.
    pub after: Option<Stamp>,
    pub letter: Rc<str>,
    pub erased: bool,
}

/// A change to the document, as replicas exchange it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub enum Update {
    /// Adds (`true`) or removes a like.
    Like(bool),
    /// A new title. It replaces the titles that its writer has seen.
    Title(Stamp, Dot, Seen, Rc<str>),
    /// Adds a tag.
    Tag(Dot, Rc<str>),
    /// Removes a tag: the additions of it that the replica has seen.
    Untag(Seen, Rc<str>),
    /// Inserts a letter.
    Type(Letter),
    /// Erases a letter.
    Erase(Stamp),
}

impl Document {
    /// Returns an empty document for the given number of replicas.
    pub fn new(replicas: u32) -> Document {
        let count = replicas as usize;
        Document { likes: vec![(0, 0); count], updates: vec![0; count], ..Document::default() }
    }

    /// The number of likes.
    pub fn likes(&self) -> i64 {
        let likes = self.likes.iter().map(|(more, less)| i128::from(*more) - i128::from(*less));
        likes.sum::<i128>().clamp(i64::MIN.into(), i64::MAX.into()) as i64
    }

    /// The tags in order, without duplicates.
    pub fn tags(&self) -> Vec<Rc<str>> {
        let mut tags: Vec<Rc<str>> = self.tags.values.iter().map(|(_, tag)| tag.clone()).collect();
        tags.sort_unstable();
        tags.dedup();
        tags
    }

    /// The letters that are not erased.
    pub fn letters(&self) -> impl Iterator<Item = &Letter> {
        self.text.iter().filter(|letter| !letter.erased)
    }

    /// Returns true if the text has room for another letter.
    pub fn has_room(&self) -> bool {
        self.text.len() < LETTERS_MAX
    }

    /// The letter that an update erases or types after.
    pub(super) fn neighbour(&self, update: &Update) -> Option<Rc<str>> {
        let id = match update {
            Update::Type(letter) => letter.after?,
            Update::Erase(id) => *id,
            _ => return None,
        };
        self.text.iter().find(|letter| letter.id == id).map(|letter| letter.letter.clone())
    }

    /// The next stamp of a replica.
    pub fn stamp(&self, me: NodeId) -> Stamp {
        (self.clock + 1, me.0)
    }

    /// The known additions of a tag.
    pub fn additions(&self, tag: &str) -> Seen {
        let mut seen = Seen::default();
        for (dot, _) in self.tags.values.iter().filter(|(_, known)| **known == *tag) {
            seen.add(*dot);
        }
        seen
    }

    /// Applies an update of a replica. With `unseen`, a removal also removes additions that it has
    /// not seen.
    pub fn apply(&mut self, from: NodeId, update: &Update, unseen: bool) {
        self.updates[from.index()] += 1;
        match update {
            Update::Like(more) => {
                let (up, down) = &mut self.likes[from.index()];
                *(if *more { up } else { down }) += 1;
            }
            Update::Title(stamp, dot, past, title) => {
                self.titles.write(*dot, title.clone(), past);
                self.retitle((*stamp, title.clone()));
            }
            Update::Tag(dot, tag) => self.tags.write(*dot, tag.clone(), &Seen::default()),
            Update::Untag(additions, tag) => {
                self.tags.values.retain(|(dot, known)| {
                    let removed = additions.has(*dot) || unseen && known == tag;
                    !removed
                });
                self.tags.seen.join(additions);
            }
            Update::Type(letter) => self.insert(letter.clone()),
            Update::Erase(id) => self.erase(*id),
        }
    }

    fn retitle(&mut self, title: (Stamp, Rc<str>)) {
        self.clock = self.clock.max(title.0.0);
        if title.0 > self.title.0 {
            self.title = title;
        }
    }

    /// Inserts a letter after its predecessor. If several letters have the same predecessor, the
    /// latest one comes first.
    fn insert(&mut self, letter: Letter) {
        self.clock = self.clock.max(letter.id.0);
        let place = |id: Stamp| self.text.iter().position(|known| known.id == id);
        let mut at = letter.after.and_then(place).map_or(0, |before| before + 1);
        while self.text.get(at).is_some_and(|next| next.id > letter.id) {
            at += 1;
        }
        self.text.insert(at, letter);
    }

    fn erase(&mut self, id: Stamp) {
        if let Some(letter) = self.text.iter_mut().find(|letter| letter.id == id) {
            letter.erased = true;
        }
    }

    /// Merges another text in one pass. Where the texts differ, the letter with the greater stamp
    /// comes first: it is the later one of two siblings, or follows a letter that is.
    fn merge_text(&mut self, other: &[Letter]) {
        let mut at = 0;
        for letter in other {
            loop {
                match self.text.get_mut(at) {
                    Some(own) if own.id == letter.id => break own.erased |= letter.erased,
                    Some(own) if own.id > letter.id => at += 1,
                    _ => break self.text.insert(at, letter.clone()),
                }
            }
            at += 1;
        }
    }

    /// Merges another copy. Merging is associative, commutative and idempotent, so copies may
    /// arrive several times and in any order. With `twice`, duplicate copies count again.
    pub fn merge(&mut self, other: &Document, twice: bool) {
        for (own, their) in self.likes.iter_mut().zip(&other.likes) {
            *own = match twice {
                true => (own.0.saturating_add(their.0), own.1.saturating_add(their.1)),
                false => (own.0.max(their.0), own.1.max(their.1)),
            };
        }
        self.retitle(other.title.clone());
        self.titles.merge(&other.titles);
        self.tags.merge(&other.tags);
        self.merge_text(&other.text);
        self.clock = self.clock.max(other.clock);
        for (own, their) in self.updates.iter_mut().zip(&other.updates) {
            *own = (*own).max(*their);
        }
    }
}
