//! The storage: a file that counts the updates, and the highest token that it has seen.

use super::info::Note;
use super::{Locks, Msg};
use interleave_blocks::sessions::{Sessions, Status};
use interleave_model::types::NodeId;
use interleave_sim::declare::Unhashed;
use interleave_sim::protocol::Cx;

/// How many requests are kept for display.
const SHOWN_MAX: usize = 64;

/// The state of the storage, all of it on disk.
#[derive(Clone, Debug, Default, Hash)]
#[doc(hidden)]
pub struct Storage {
    /// The content of the file: a worker reads it, adds one and writes it back.
    pub value: u64,
    /// The number of writes that were accepted. If no update is lost, the value is the same.
    pub writes: u64,
    /// The highest token that it has seen.
    pub seen: u64,
    /// The token of the last write.
    pub written: u64,
    /// The token of each worker's last write, which must not be refused after it was accepted.
    accepted: Sessions<()>,
    /// The latest writes, for pictures.
    pub journal: Unhashed<Vec<Entry>>,
}

/// A write that was accepted or refused.
#[derive(Clone, Copy, Debug)]
#[doc(hidden)]
pub struct Entry {
    pub number: u64,
    pub worker: NodeId,
    pub token: u64,
    pub value: u64,
    pub accepted: bool,
    /// True if the file had changed since the worker read it.
    pub lost: bool,
}

impl Storage {
    /// Returns true if the worker's last write had this token.
    fn has_accepted(&self, worker: NodeId, token: u64) -> bool {
        self.accepted.status(worker, token) == Status::Repeated(())
    }
}

impl Locks {
    pub(super) fn on_read(
        &self,
        storage: &mut Storage,
        from: NodeId,
        token: u64,
        cx: &mut Cx<'_, Self>,
    ) {
        if token < storage.seen && !self.tokens_ignored {
            if storage.has_accepted(from, token) {
                // A late copy. The worker would take a refusal for the answer to its write.
                return;
            }
            return self.refuse(storage, from, token, cx);
        }
        if token > storage.seen && !self.reads_unfenced {
            storage.seen = token;
            cx.report(Note::TokenSeen, || [from.into(), token.into()]);
        }
        cx.send(from, Msg::Content(token, storage.value));
    }

    pub(super) fn on_write(
        &self,
        storage: &mut Storage,
        from: NodeId,
        token: u64,
        value: u64,
        cx: &mut Cx<'_, Self>,
    ) {
        if token == storage.written || storage.has_accepted(from, token) {
            // The answer was lost.
            return cx.send(from, Msg::Written(token));
        }
        let accepted = token >= storage.seen || self.tokens_ignored;
        let number = storage.journal.last().map_or(1, |last| last.number + 1);
        let lost = accepted && value != storage.value + 1;
        if storage.journal.len() == SHOWN_MAX {
            storage.journal.remove(0);
        }
        storage.journal.push(Entry { number, worker: from, token, value, accepted, lost });
        if !accepted {
            return self.refuse(storage, from, token, cx);
        }
        storage.seen = storage.seen.max(token);
        storage.written = token;
        storage.accepted.finish(from, token, ());
        storage.value = value;
        storage.writes += 1;
        cx.report(Note::Written, || [from.into(), value.into(), token.into()]);
        cx.send(from, Msg::Written(token));
    }

    fn refuse(&self, storage: &Storage, from: NodeId, token: u64, cx: &mut Cx<'_, Self>) {
        cx.report(Note::Refused, || [from.into(), token.into(), storage.seen.into()]);
        cx.send(from, Msg::Refused(token, storage.seen));
    }
}
