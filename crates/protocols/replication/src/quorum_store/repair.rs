//! Background repair: handing over hints, and anti-entropy with hash trees.

use std::rc::Rc;

use super::info::Note;
use super::{Copy, Hashes, Msg, QuorumStore, State, Timer};
use interleave_blocks::merkle::{Tree, leaf};
use interleave_blocks::placement::hash;
use interleave_model::types::NodeId;
use interleave_sim::protocol::Cx;

/// The levels of the hash trees below their root.
pub const DEPTH: u32 = 4;

/// The number of the request that hands over a copy. It changes with the copy, so that the hint
/// stays until the latest copy has been handed over.
fn handover(key: &str, copy: &Copy) -> u64 {
    hash(key.as_bytes(), digest(copy))
}

/// A hash of a copy's values and known writes.
fn digest(copy: &Copy) -> u64 {
    let mut words = copy.seen.to_words();
    words.extend(copy.values.iter().flat_map(|(dot, _)| [dot.0.0.into(), dot.1]));
    hash(&words.iter().flat_map(|word| word.to_le_bytes()).collect::<Vec<u8>>(), 0)
}

impl QuorumStore {
    /// Periodically hands over hints, and compares copies with another server.
    pub(super) fn sync(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        cx.set_timer(Timer::Sync, self.sync_us, self.sync_us);
        for (home, key) in state.hints.clone() {
            let copy = state.copy(&key);
            cx.send(home, Msg::Store(handover(&key, &copy), key.clone(), copy, None));
            if self.hint_forgotten {
                self.drop_hint(state, home, &key);
            }
        }
        let peer = NodeId(state.next_peer % self.servers);
        state.next_peer = state.next_peer % self.servers + 1;
        if peer != state.me {
            let tree = self.tree(state, peer);
            (*state.journal.compared, *state.journal.with) = (Vec::new(), Some(peer));
            cx.send(peer, Msg::Compare(0, [(0, tree.hash(0, 0))].into()));
        }
    }

    /// Handles the answer of a server that has stored its hinted copy.
    pub(super) fn handed_over(
        &self,
        state: &mut State,
        home: NodeId,
        id: u64,
        cx: &mut Cx<'_, Self>,
    ) {
        let fits =
            |(of, key): &&(NodeId, Rc<str>)| *of == home && handover(key, &state.copy(key)) == id;
        if let Some((_, key)) = state.hints.iter().find(fits).cloned() {
            cx.report(Note::HandedOver, || [home.into(), key.clone().into()]);
            self.drop_hint(state, home, &key);
        }
    }

    /// Deletes a copy that this server no longer keeps for any other.
    fn drop_hint(&self, state: &mut State, home: NodeId, key: &Rc<str>) {
        state.hints.retain(|hint| *hint != (home, key.clone()));
        let kept = state.hints.iter().any(|(_, other)| other == key);
        if !kept && !self.homes(key).contains(&state.me) {
            state.copies.remove(key);
        }
    }

    /// The hash tree over the keys that both servers must have.
    fn tree(&self, state: &State, peer: NodeId) -> Tree {
        let shared = self.shared(state, peer);
        let keys = shared.map(|(key, copy)| (hash(key.as_bytes(), 0), digest(copy)));
        Tree::new(DEPTH, keys)
    }

    pub(super) fn shared<'a>(
        &'a self,
        state: &'a State,
        peer: NodeId,
    ) -> impl Iterator<Item = (&'a Rc<str>, &'a Copy)> {
        let both = move |key: &str| {
            let homes = self.homes(key);
            homes.contains(&state.me) && homes.contains(&peer)
        };
        state.copies.iter().filter(move |(key, _)| both(key))
    }

    /// Compares another server's hashes. Where they differ, the children are compared next, and
    /// finally the copies are exchanged.
    pub(super) fn on_compare(
        &self,
        state: &mut State,
        from: NodeId,
        level: u32,
        hashes: &Hashes,
        cx: &mut Cx<'_, Self>,
    ) {
        let tree = self.tree(state, from);
        let differing = tree.differing(level, hashes);
        *state.journal.with = Some(from);
        state.journal.compared.truncate(level as usize);
        state.journal.compared.resize(level as usize, Vec::new());
        state.journal.compared.push(differing.clone());
        if differing.is_empty() {
            return;
        }
        if level < DEPTH {
            let children = tree.children(level, &differing);
            return cx.send(from, Msg::Compare(level + 1, children.into()));
        }
        cx.report(Note::RangesDiffer, || [from.into(), (differing.len() as u64).into()]);
        let copies = self.in_ranges(state, from, &differing);
        cx.send(from, Msg::Exchange(copies, differing.into()));
    }

    fn in_ranges(&self, state: &State, peer: NodeId, ranges: &[u32]) -> Rc<[(Rc<str>, Copy)]> {
        let within = |key: &str| ranges.contains(&leaf(hash(key.as_bytes(), 0), DEPTH));
        let copies = self.shared(state, peer).filter(|(key, _)| within(key));
        copies.map(|(key, copy)| (key.clone(), copy.clone())).collect()
    }

    /// Merges copies of another server, and sends this server's copies if it requests them.
    pub(super) fn on_exchange(
        &self,
        state: &mut State,
        from: NodeId,
        copies: &[(Rc<str>, Copy)],
        wanted: &[u32],
        cx: &mut Cx<'_, Self>,
    ) {
        for (key, copy) in copies {
            self.store(state, key, copy, None, cx);
        }
        if !wanted.is_empty() {
            let copies = self.in_ranges(state, from, wanted);
            cx.send(from, Msg::Exchange(copies, [].into()));
        }
    }
}
