//! Kinds of messages that get their names during a run: the types in the user's code.
//!
//! Traces have only static names. There, all of these are the protocol's first kind, [`NAMED`], and the
//! summary of a message begins with its type. Actions select by either name.

use std::ops::Range;
use std::rc::Rc;

/// The only declared kind of a protocol that names its messages in this way.
pub const NAMED: &str = "message";

/// The numbers of such kinds: after those that a protocol can declare, and before those of clients.
pub const NUMBERS: Range<u8> = 128..254;

/// The names so far, in the order of their numbers.
#[derive(Clone, Default)]
pub struct NamedKinds(Vec<Rc<str>>);

impl NamedKinds {
    pub fn find(&self, name: &str) -> Option<u8> {
        NUMBERS.zip(&self.0).find(|(_, known)| ***known == *name).map(|(number, _)| number)
    }

    /// Returns the number of a name, unless it is new and no number is left.
    pub fn add(&mut self, name: &str) -> Option<u8> {
        self.find(name).or_else(|| {
            let number = { NUMBERS }.nth(self.0.len())?;
            self.0.push(name.into());
            Some(number)
        })
    }
}

/// Returns the name of a message's kind for readers, and the rest of its summary.
pub fn named<'a>(kind: &'a str, summary: &'a str) -> (&'a str, &'a str) {
    match kind {
        NAMED if !summary.is_empty() => summary.split_once(", ").unwrap_or((summary, "")),
        _ => (kind, summary),
    }
}

/// Returns true if an action that names the kind `wanted` applies to a message of some kind.
pub fn selects(wanted: u8, kind: u8) -> bool {
    wanted == kind || wanted == 0 && NUMBERS.contains(&kind)
}
