//! Names for the rows that have had the same key, for the checker.
//!
//! An insert checks the index and not its snapshot. So a transaction may reuse the key of a row whose
//! deletion it does not see, and may then see both rows. Snapshot isolation holds for rows, not for
//! keys: the checker gets the new row under a name of its own, `x (row 2)`.

use std::collections::BTreeMap;
use std::rc::Rc;

use interleave_model::spec::{Access, Found};

/// For each key, the numbers of the versions with which such a new row begins.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Identities(BTreeMap<Rc<str>, Vec<u64>>);

impl Identities {
    /// Records that a version, and all later ones of its key, belong to a new row.
    pub fn begin(&mut self, key: &Rc<str>, version: u64) {
        self.0.entry(key.clone()).or_default().push(version);
    }

    /// Replaces the keys of an access by the names of their rows.
    pub fn rename(&self, access: &mut Access) {
        match access {
            Access::Read { key, found } => *key = name(key, self.earlier(key, found)),
            Access::Write { key, version: Some(version), .. } => {
                *key = name(key, self.earlier(key, &Found::Version(*version)));
            }
            Access::Scan { rows, .. } => {
                let mut gone = Vec::new();
                for (key, found) in rows.iter_mut() {
                    let earlier = self.earlier(key, found);
                    gone.extend((0..earlier).map(|row| (name(key, row), Found::Unknown)));
                    *key = name(key, earlier);
                }
                // The checker would take a row that the scan does not name for one not yet inserted.
                gone.retain(|(name, _)| rows.iter().all(|(seen, _)| seen != name));
                rows.append(&mut gone);
            }
            Access::Write { .. } | Access::Append { .. } => {}
        }
    }

    /// How many rows had the key before the one that was found.
    fn earlier(&self, key: &str, found: &Found) -> usize {
        match (self.0.get(key), found) {
            (Some(firsts), Found::Version(number)) => firsts.partition_point(|it| it <= number),
            _ => 0,
        }
    }
}

fn name(key: &Rc<str>, earlier: usize) -> Rc<str> {
    if earlier == 0 { key.clone() } else { format!("{key} (row {})", earlier + 1).into() }
}
