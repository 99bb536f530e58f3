//! Joins, stabilization and successor lists (2001, §5.1 and §5.2), and the central index's list.

use super::info::Note;
use super::state::{Msg, Purpose, Standing, State, Timer};
use super::{Chord, Cx, INDEX};
use interleave_blocks::quorum::bit;
use interleave_model::types::{NodeId, Time};

/// A predecessor, or a peer of the central index, is forgotten after this many silent rounds.
pub const SILENT_ROUNDS: u32 = 3;

impl Chord {
    pub(super) fn join(&self, state: &mut State, cx: &mut Cx<'_>) {
        if self.is_central {
            state.standing = Standing::Member;
            return self.stabilize(state, cx);
        }
        state.standing = Standing::Joining;
        self.look_up(state, self.circle.id(state.me), Purpose::Join, cx);
    }

    /// Ends a join with the successors that `informant` has named.
    pub(super) fn enter(
        &self,
        state: &mut State,
        peers: &[NodeId],
        informant: Option<NodeId>,
        cx: &mut Cx<'_>,
    ) {
        // After a restart, the ring may still list the peer itself.
        let me = state.me;
        self.set_successors(state, peers.iter().copied().skip_while(|peer| *peer == me));
        if state.successors.is_empty() {
            state.record.guesses += 1;
            state.successors.extend(informant);
        }
        state.standing = Standing::Member;
        cx.report(Note::Joined, || [state.successor().into()]);
        self.schedule_round(cx);
    }

    pub(super) fn create(&self, state: &mut State, cx: &mut Cx<'_>) {
        state.lookups.clear();
        cx.cancel_timer(Timer::Lookup);
        (state.standing, state.record.has_created) = (Standing::Member, true);
        cx.report(Note::Created, || []);
        self.schedule_round(cx);
    }

    /// The first round comes after a random time, so that peers do not all act at once.
    pub(super) fn schedule_round(&self, cx: &mut Cx<'_>) {
        cx.set_timer(Timer::Stabilize, self.stabilize_us / 2, self.stabilize_us);
    }

    /// One round: `stabilize` and `fix_fingers`.
    pub(super) fn stabilize(&self, state: &mut State, cx: &mut Cx<'_>) {
        cx.set_timer(Timer::Stabilize, self.stabilize_us, self.stabilize_us);
        if self.is_central {
            state.registered.values_mut().for_each(|rounds| *rounds += 1);
            state.registered.retain(|_, rounds| *rounds <= SILENT_ROUNDS);
            if state.me != INDEX {
                cx.send(INDEX, Msg::Register);
            }
            return;
        }
        if state.awaited.is_none() {
            self.ask_successor(state, cx);
        }

        let nth = state.next_finger;
        state.next_finger = (nth + 1) % self.circle.bits;
        if state.lookups.values().all(|lookup| lookup.purpose != Purpose::Finger(nth)) {
            self.look_up(state, self.circle.finger_start(state.me, nth), Purpose::Finger(nth), cx);
        }
    }

    fn ask_successor(&self, state: &mut State, cx: &mut Cx<'_>) {
        state.awaited = state.successors.first().copied();
        if let Some(successor) = state.awaited {
            cx.send(successor, Msg::GetNeighbours);
            cx.set_timer(Timer::Successor, self.timeout_us, self.timeout_us);
        }
    }

    /// Handles the answer of the successor, or of a peer that may replace it.
    pub(super) fn on_neighbours(
        &self,
        state: &mut State,
        from: NodeId,
        predecessor: Option<NodeId>,
        successors: Vec<NodeId>,
        cx: &mut Cx<'_>,
    ) {
        let old = state.successor();
        if from != old && !self.is_better(state, from) {
            return;
        }
        state.awaited = None;
        cx.cancel_timer(Timer::Successor);
        self.set_successors(state, [from].into_iter().chain(successors));
        if from != old {
            cx.report(Note::SuccessorChanged, || [from.into()]);
        }

        // The candidate must answer before it counts: it may have crashed long ago.
        if let Some(candidate) = predecessor.filter(|peer| self.is_better(state, *peer)) {
            cx.send(candidate, Msg::GetNeighbours);
        }
        cx.send(from, Msg::Notify);
    }

    /// Returns true if a peer should replace the successor.
    fn is_better(&self, state: &State, peer: NodeId) -> bool {
        if self.any_successor {
            return peer != state.me;
        }
        self.circle.is_between(state.me, peer, self.circle.id(state.successor()))
    }

    pub(super) fn on_notify(&self, state: &mut State, from: NodeId, cx: &mut Cx<'_>) {
        let own = self.circle.id(state.me);
        if state.predecessor.is_none_or(|old| self.circle.is_between(old, from, own)) {
            state.predecessor = Some(from);
            cx.report(Note::PredecessorChanged, || [from.into()]);
        }
        if state.predecessor == Some(from) {
            self.await_predecessor(cx);
        }
        if state.successors.is_empty() {
            state.successors.push(from);
        }
    }

    pub(super) fn await_predecessor(&self, cx: &mut Cx<'_>) {
        let patience = Time::from(SILENT_ROUNDS) * self.stabilize_us + self.timeout_us;
        cx.set_timer(Timer::Predecessor, patience, patience);
    }

    pub(super) fn on_successor_timeout(&self, state: &mut State, cx: &mut Cx<'_>) {
        let Some(silent) = state.awaited.take() else { return };
        state.record.suspected |= bit(silent);
        state.successors.retain(|peer| *peer != silent);
        state.forget_finger(silent);

        if state.successors.is_empty() {
            let me = state.me;
            let known = state.fingers.iter().chain([&state.predecessor]).flatten().copied();
            let others = known.filter(|peer| ![me, silent].contains(peer));
            let nearest = others.min_by_key(|peer| self.circle.distance(me, self.circle.id(*peer)));
            state.predecessor.take_if(|peer| *peer == silent);
            state.successors.extend(nearest);
            state.record.guesses += 1;
            match nearest {
                Some(guess) => cx.report(Note::ListUsedUp, || [silent.into(), guess.into()]),
                None => self.search_ring(state, cx),
            }
        } else {
            cx.report(Note::SuccessorFailed, || [silent.into(), state.successor().into()]);
        }
        self.ask_successor(state, cx);
    }

    /// A peer that has lost all others may be the last one, or only cut off. So it stays a member,
    /// through which others can join, and also tries to join them.
    fn search_ring(&self, state: &mut State, cx: &mut Cx<'_>) {
        cx.report(Note::LeftAlone, || []);
        if state.lookups.values().all(|lookup| lookup.purpose != Purpose::Join) {
            self.look_up(state, self.circle.id(state.me), Purpose::Join, cx);
        }
    }

    /// Keeps the first peers of a list, as long as they advance clockwise and do not pass the peer.
    pub(super) fn set_successors(&self, state: &mut State, peers: impl Iterator<Item = NodeId>) {
        let length = if self.no_successor_list { 1 } else { self.successors as usize };
        let (mut last, own) = (state.me, self.circle.id(state.me));
        (state.successors, state.wraps) = (Vec::new(), false);
        for peer in peers.take(length) {
            state.wraps = !self.circle.is_between(last, peer, own);
            if state.wraps {
                break;
            }
            state.successors.push(peer);
            last = peer;
        }
    }
}
