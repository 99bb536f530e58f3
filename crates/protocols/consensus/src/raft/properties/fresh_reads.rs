//! The property `fresh_reads`, for reads that bypass the log.

use super::{Applied, Monitor};
use crate::raft::info::Property;
use crate::raft::log::{Command, Entry, Index, Term};
use crate::raft::state::State;
use interleave_model::spec::KeyValueOp;
use interleave_model::types::NodeNames;
use interleave_sim::chunks::Chunks;
use interleave_sim::verdict::Verdicts;

/// What the check remembers of one server's reads.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct ReadWatch {
    term: Term,
    taken: u64,
    /// The waiting reads that arrived after a write to their key which this server still has not
    /// applied: the number of the read, and the index of the last such write.
    overtaken: Vec<(u64, Index)>,
}

impl Monitor {
    /// A read that bypasses the log misses no write that was applied before it arrived.
    pub(super) fn fresh_reads(&mut self, state: &State, names: NodeNames, verdicts: &mut Verdicts) {
        self.reads.resize(names.servers as usize, ReadWatch::default());
        let missed = self.reads[state.me.index()].missed_write(state, &self.applied);
        if let Some(Applied { entry, by }) = missed.and_then(|index| self.applied.get(index - 1)) {
            verdicts.report(Property::FreshReads, &[state.me, *by], || {
                let (reader, writer) = (names.name(state.me), names.name(*by));
                let write = entry.command.text(names);
                format!("{reader} answered a read without {write}, which {writer} had applied")
            });
        }
    }
}

impl ReadWatch {
    /// Returns the index of a write that the server has missed in an answer of this event.
    fn missed_write(&mut self, state: &State, applied: &Chunks<Applied>) -> Option<Index> {
        let reads = &state.extras.reads;
        let key = reads.last_key.as_deref()?;
        if self.term != state.current_term {
            *self = ReadWatch { term: state.current_term, ..ReadWatch::default() };
        }
        if self.taken < reads.taken() {
            self.taken = reads.taken();
            let is_write =
                |index: &Index| applied.get(index - 1).is_some_and(|it| writes(&it.entry, key));
            let write = (state.last_applied + 1..=applied.len()).rfind(is_write);
            self.overtaken.extend(write.map(|write| (self.taken, write)));
        }

        // A reply first confirms reads and then commits entries, so what this event has applied
        // comes too late for its answers.
        let missed = self.overtaken.first().copied().filter(|&(read, _)| read <= reads.answered);
        self.overtaken.retain(|&(read, write)| read > reads.answered && write > state.last_applied);
        missed.map(|(_, write)| write)
    }
}

fn writes(entry: &Entry, key: &str) -> bool {
    use KeyValueOp::{Append, Cas, Delete, Get, Put};
    let Command::Client(request) = &entry.command else { return false };
    match &request.op {
        Get(_) => false,
        Put(other, _) | Append(other, _) | Cas(other, ..) | Delete(other) => **other == *key,
    }
}
