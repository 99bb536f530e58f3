//! Lookups in the iterative style: the origin asks one peer after the other (2001, §4.3 and §6.1).

use super::info::Note;
use super::state::{Hop, Lookup, Msg, Purpose, State, Timer};
use super::{Chord, Cx, INDEX};
use interleave_blocks::phrases::counted;
use interleave_blocks::quorum::bit;
use interleave_model::types::NodeId;
use interleave_sim::declare::Unhashed;

impl Chord {
    pub(super) fn look_up(&self, state: &mut State, key: u32, purpose: Purpose, cx: &mut Cx<'_>) {
        state.record.begun += 1;
        let (number, began_at) = (state.record.begun, Unhashed(cx.true_time()));
        let lookup = Lookup { key, purpose, path: Vec::new(), asked: None, avoid: 0, began_at };
        state.lookups.insert(number, lookup);
        self.begin(state, number, cx);
    }

    /// Takes the first step of a lookup, for the first time or again.
    fn begin(&self, state: &mut State, number: u64, cx: &mut Cx<'_>) {
        let Some(lookup) = state.lookups.get_mut(&number) else { return };
        lookup.path.clear();
        let Lookup { key, purpose, avoid, .. } = *lookup;
        let hop = match purpose {
            _ if self.is_central && state.me != INDEX => Hop::Closer(INDEX),
            // A peer that joins knows some addresses, and tries them in turn.
            Purpose::Join => {
                cx.others().find(|peer| avoid & bit(*peer) == 0).map_or(Hop::Stuck, Hop::Closer)
            }
            Purpose::User | Purpose::Finger(_) => self.next_hop(state, key, avoid),
        };
        self.follow(state, number, hop, cx);
    }

    /// One step of `find_successor`, with `closest_preceding_node`.
    pub(super) fn next_hop(&self, state: &State, key: u32, avoid: u64) -> Hop {
        let (circle, me) = (&self.circle, state.me);
        if self.is_central {
            return Hop::Found(vec![circle.successor(key, state.listed()).unwrap_or(me)]);
        }
        let key = if self.open_interval { circle.wrap(key + 1) } else { key };
        if !circle.is_between(me, state.successor(), key) {
            return Hop::Found(state.shared_list());
        }

        let closest = |peers: &mut dyn Iterator<Item = NodeId>| {
            let usable =
                peers.filter(|it| avoid & bit(*it) == 0 && circle.is_between(me, *it, key));
            usable.max_by_key(|peer| circle.distance(me, circle.id(*peer)))
        };
        let finger = closest(&mut state.fingers.iter().flatten().copied());
        finger
            .or_else(|| closest(&mut state.successors.iter().copied()))
            .map_or(Hop::Stuck, Hop::Closer)
    }

    pub(super) fn on_next_hop(
        &self,
        state: &mut State,
        from: NodeId,
        number: u64,
        hop: Hop,
        cx: &mut Cx<'_>,
    ) {
        if state.lookups.get(&number).is_some_and(|lookup| lookup.asked == Some(from)) {
            self.follow(state, number, hop, cx);
        }
    }

    fn follow(&self, state: &mut State, number: u64, hop: Hop, cx: &mut Cx<'_>) {
        let Some(lookup) = state.lookups.get_mut(&number) else { return };
        lookup.asked = None;
        match hop {
            Hop::Found(peers) => return self.resolve(state, number, &peers, cx),
            Hop::Closer(peer) => {
                let Lookup { key, avoid, .. } = *lookup;
                if lookup.purpose == Purpose::User {
                    cx.report(Note::Hop, || [key.into(), peer.into()]);
                }
                lookup.asked = Some(peer);
                lookup.path.push(peer);
                cx.send(peer, Msg::FindSuccessor { number, key, avoid });
            }
            Hop::Stuck => {}
        }
        cx.set_timer_for(Timer::Lookup, number, self.timeout_us);
    }

    /// Goes around a peer that does not answer. After a dead end, all peers get another chance.
    pub(super) fn on_lookup_timeout(&self, state: &mut State, number: u64, cx: &mut Cx<'_>) {
        let Some(lookup) = state.lookups.get_mut(&number) else { return };
        match lookup.asked.take() {
            Some(silent) => {
                lookup.avoid |= bit(silent);
                if lookup.purpose == Purpose::User {
                    cx.report(Note::HopFailed, || [silent.into()]);
                }
                state.forget_finger(silent);
            }
            None => lookup.avoid = 0,
        }
        self.begin(state, number, cx);
    }

    fn resolve(&self, state: &mut State, number: u64, peers: &[NodeId], cx: &mut Cx<'_>) {
        let Some((lookup, &owner)) = state.lookups.remove(&number).zip(peers.first()) else {
            return;
        };
        cx.cancel_timer_for(Timer::Lookup, number);
        match lookup.purpose {
            // Another peer has found this one in the meantime.
            Purpose::Join if !state.successors.is_empty() => return,
            Purpose::Join => return self.enter(state, peers, lookup.path.last().copied(), cx),
            Purpose::Finger(nth) => {
                if state.fingers[nth as usize].replace(owner) != Some(owner) {
                    cx.report(Note::FingerFixed, || [lookup.key.into(), owner.into()]);
                }
            }
            Purpose::User => {
                let hops = lookup.path.len() as u64;
                cx.report(Note::Found, || {
                    [lookup.key.into(), owner.into(), counted(hops, "hop").into()]
                });
                state.record.answered += 1;
                *state.record.shown = Some((lookup.clone(), owner));
            }
        }
        state.record.resolved = Some((number, lookup.key, owner));
    }
}

impl State {
    pub(super) fn forget_finger(&mut self, peer: NodeId) {
        self.fingers.iter_mut().filter(|finger| **finger == Some(peer)).for_each(|it| *it = None);
    }

    /// A bit for each peer that the central index lists, with itself.
    pub(super) fn listed(&self) -> u64 {
        self.registered.keys().fold(bit(self.me), |bits, peer| bits | bit(*peer))
    }
}
