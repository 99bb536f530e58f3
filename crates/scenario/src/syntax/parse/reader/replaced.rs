//! Finds the `given` lines that replace a setting of an earlier one. Any other setting that stands
//! twice is an error.

use super::Reader;
use crate::limits::MAX_DIAGNOSTICS;
use crate::syntax::lex::Lexed;
use crate::syntax::parse::keywords::lane_of;
use interleave_catalog::Entry;

/// Two lines that set the same thing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Replacement {
    pub earlier: u32,
    pub later: u32,
    pub setting: String,
}

impl Replacement {
    pub fn warning(&self) -> String {
        let Replacement { earlier, later, setting } = self;
        format!("line {later} replaces the `{setting}` that line {earlier} sets.")
    }
}

impl Reader {
    pub(super) fn replacements(&self, entry: &Entry, lines: &[Lexed<'_>]) -> Vec<Replacement> {
        let given = self.given.iter().enumerate().filter_map(|(place, (later, node, words))| {
            let mut own = self.given[..place].iter().rev().filter(|(_, other, _)| other == node);
            own.find_map(|(earlier, _, old)| {
                Some((*earlier, *later, entry.kind.given.replaced_setting(old, words)?))
            })
        });
        // A line for both runs still counts in one of them if only the other replaces it.
        let is_shared = |line: u32| lane_of(&lines[line as usize - 1]).is_none();
        given
            .filter(|(earlier, later, _)| !is_shared(*earlier) || is_shared(*later))
            .take(MAX_DIAGNOSTICS)
            .map(|(earlier, later, setting)| Replacement {
                earlier,
                later,
                setting: setting.into(),
            })
            .collect()
    }
}
