//! Background repair: handing over hints, and anti-entropy with hash trees.

use std::ops::Bound;
use std::rc::Rc;

use super::info::Note;
use super::{Copy, Hashes, Msg, QuorumStore, State, Timer};
use interleave_blocks::merkle::{Tree, leaf};
use interleave_blocks::pacing::{FEW, PIECE};
use interleave_blocks::placement::hash;
use interleave_model::types::NodeId;
use interleave_sim::protocol::Cx;

/// The levels of the hash trees below their root.
pub const DEPTH: u32 = 4;

/// A sweep counts as lost after so many periods of anti-entropy without an answer.
const IDLE_PERIODS_MAX: u8 = 3;

/// The keys that a piece of an exchange covers: those `after` one key and up to the `last` one.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Stretch {
    after: Option<Rc<str>>,
    last: Option<Rc<str>>,
}

/// An exchange of too many copies for one message. A server leads one at a time, piece by piece.
#[derive(Clone, Debug, Hash)]
pub(super) struct Sweep {
    peer: NodeId,
    ranges: Rc<[u32]>,
    /// Where the piece on its way begins.
    after: Option<Rc<str>>,
    idle_periods: u8,
}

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

/// The number of values in some copies.
pub(super) fn rows(copies: &[(Rc<str>, Copy)]) -> u64 {
    copies.iter().map(|(_, copy)| copy.values.len() as u64).sum()
}

impl QuorumStore {
    /// Periodically hands over hints, and compares copies with another server.
    pub(super) fn sync(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        cx.set_timer(Timer::Sync, self.sync_us, self.sync_us);
        state.sweep.take_if(|sweep| {
            sweep.idle_periods += 1;
            sweep.idle_periods > IDLE_PERIODS_MAX
        });
        let mut sent = vec![0; self.servers as usize];
        for (home, key) in state.hints.clone() {
            sent[home.index()] += 1;
            if sent[home.index()] <= FEW {
                self.hand_over(state, home, &key, cx);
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

    fn hand_over(&self, state: &mut State, home: NodeId, key: &Rc<str>, cx: &mut Cx<'_, Self>) {
        let copy = state.copy(key);
        cx.send(home, Msg::Store(handover(key, &copy), key.clone(), copy, None));
        if self.hint_forgotten {
            self.drop_hint(state, home, key);
        }
    }

    /// Handles the answer of a server that has stored its hinted copy. A few copies are on their way at a
    /// time, so that makes room for the next one.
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
            let next = state.hints.iter().filter(|(of, _)| *of == home).nth(FEW as usize - 1);
            if let Some((_, key)) = next.cloned() {
                self.hand_over(state, home, &key, cx);
            }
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
        state.copies.iter().filter(move |(key, _)| self.is_shared(key, [state.me, peer]))
    }

    fn is_shared(&self, key: &str, servers: [NodeId; 2]) -> bool {
        if self.copies == self.servers {
            return true;
        }
        let homes = self.homes(key);
        servers.iter().all(|server| homes.contains(server))
    }

    /// Compares another server's hashes. Where they differ, the children are compared next, and
    /// finally the copies are exchanged. That waits while this server leads a sweep.
    pub(super) fn on_compare(
        &self,
        state: &mut State,
        from: NodeId,
        level: u32,
        hashes: &Hashes,
        cx: &mut Cx<'_, Self>,
    ) {
        if state.sweep.is_some() {
            return;
        }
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
        let sweep = Sweep { peer: from, ranges: differing.into(), after: None, idle_periods: 0 };
        self.send_piece(state, sweep, cx);
    }

    /// Sends the next copies of an exchange. If they are more than a few, it goes on as a sweep.
    fn send_piece(&self, state: &mut State, sweep: Sweep, cx: &mut Cx<'_, Self>) {
        let rest = Stretch { after: sweep.after.clone(), last: None };
        let (copies, stretch) = self.piece(state, sweep.peer, &sweep.ranges, rest);
        let is_small = rows(&copies) <= FEW && sweep.after.is_none() && stretch.last.is_none();
        cx.send(sweep.peer, Msg::Exchange(copies.into(), sweep.ranges.clone(), stretch));
        state.sweep = (!is_small).then_some(sweep);
    }

    /// Returns the first copies in some ranges and within a stretch, and the part of the stretch that they cover.
    fn piece(
        &self,
        state: &State,
        peer: NodeId,
        ranges: &[u32],
        mut stretch: Stretch,
    ) -> (Vec<(Rc<str>, Copy)>, Stretch) {
        let from = stretch.after.clone().map_or(Bound::Unbounded, Bound::Excluded);
        let to = stretch.last.clone().map_or(Bound::Unbounded, Bound::Included);
        let within = |key: &str| ranges.contains(&leaf(hash(key.as_bytes(), 0), DEPTH));
        let copies = state.copies.range((from, to));
        let copies = copies.filter(|(key, _)| within(key) && self.is_shared(key, [state.me, peer]));
        let (mut piece, mut size) = (Vec::<(Rc<str>, Copy)>::new(), 0);
        for (key, copy) in copies {
            if size >= PIECE {
                stretch.last = piece.last().map(|(key, _)| key.clone());
                break;
            }
            size += copy.values.len().max(1) as u64;
            piece.push((key.clone(), copy.clone()));
        }
        (piece, stretch)
    }

    /// Merges copies of another server, and sends this server's copies if it requests them. An answer
    /// that leaves keys over leads to the next piece.
    pub(super) fn on_exchange(
        &self,
        state: &mut State,
        from: NodeId,
        copies: &[(Rc<str>, Copy)],
        (wanted, stretch): (&[u32], Stretch),
        cx: &mut Cx<'_, Self>,
    ) {
        for (key, copy) in copies {
            self.store(state, key, copy, None, cx);
        }
        if !wanted.is_empty() {
            let (mut own, stretch) = self.piece(state, from, wanted, stretch);
            if rows(&own) > FEW {
                own.retain(|copy| !copies.contains(copy));
            }
            return cx.send(from, Msg::Exchange(own.into(), [].into(), stretch));
        }
        let sweep = state.sweep.take_if(|sweep| sweep.peer == from && sweep.after == stretch.after);
        if stretch.last.is_none() || state.sweep.is_some() {
            return;
        }
        // A server with few copies learns only from the answer that the other one has many.
        let ranges = sweep.map_or_else(|| (0..1 << DEPTH).collect(), |sweep| sweep.ranges);
        self.send_piece(
            state,
            Sweep { peer: from, ranges, after: stretch.last, idle_periods: 0 },
            cx,
        );
    }
}
