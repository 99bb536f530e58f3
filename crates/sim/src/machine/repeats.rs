//! Finds messages that are sent twice, for the fuzzer's check that a calm run repeats nothing.

use std::collections::BTreeSet;

use crate::basics::digest::Digest;
use interleave_model::types::NodeId;

/// The messages of some kinds that have arrived so far.
#[derive(Clone, Debug)]
pub struct Repeats {
    kinds: &'static [&'static str],
    seen: BTreeSet<u64>,
    /// The kind of the first message that has crossed its link twice.
    pub first: Option<&'static str>,
}

impl Repeats {
    /// Begins to watch these kinds.
    pub fn new(kinds: &'static [&'static str]) -> Repeats {
        Repeats { kinds, seen: BTreeSet::new(), first: None }
    }

    /// Records a message by the digest of its contents.
    #[cold]
    pub fn record(&mut self, kind: &'static str, link: [NodeId; 2], contents: &dyn Fn() -> u64) {
        if self.kinds.contains(&kind) && !self.seen.insert(Digest::of(&(link, contents()))) {
            self.first.get_or_insert(kind);
        }
    }
}
