//! A new membership, and the keys that move because of it.

use std::rc::Rc;

use super::info::Note;
use super::keys::{Entry, Key};
use super::membership::Membership;
use super::state::{Msg, Outbox, State};
use super::{ConsistentHashing, Cx};
use interleave_blocks::quorum::bit;
use interleave_model::types::NodeId;

impl ConsistentHashing {
    /// A membership arrives. The server adopts it if its number is higher than that of its own,
    /// unless it was made for a disk that the server has lost since.
    pub(super) fn on_membership(
        &self,
        state: &mut State,
        membership: Membership,
        cx: &mut Cx<'_, Self>,
    ) {
        if membership.disks.of(state.me) != state.disk {
            return;
        }
        let newer = membership.number > state.number();
        if newer {
            cx.report(Note::Adopted, || [state.number().into(), membership.number.into()]);
        }
        if newer || (self.any_membership && membership.number != state.number()) {
            self.adopt(state, membership, cx);
            self.report(state, cx);
        }
    }

    /// Adopts a membership. From here on, the server takes no part in anything under the old one.
    pub(super) fn adopt(&self, state: &mut State, membership: Membership, cx: &mut Cx<'_, Self>) {
        state.layout = self.layout(state.me, membership);
        let (me, layout) = (state.me, &state.layout);
        let dropped = state.keys.retain(|key| {
            let holders = match self.drop_early {
                false => layout.holder_set(key.hash),
                true => layout.heir_set(key.hash),
            };
            holders & bit(me) != 0
        });
        state.journal.dropped += dropped;
        if dropped > 0 {
            cx.report(Note::Dropped, || [dropped.into()]);
        }
        self.hand_over(state, cx);
        if !state.outboxes.is_empty() && !self.drop_early {
            cx.report(Note::KeysKept, || [state.to_hand_over().into()]);
        }
        // Waiting requests are performed again, or redirected if another server owns the key now.
        for pending in std::mem::take(&mut state.pending) {
            self.on_op(state, pending.request, cx);
        }
    }

    /// Starts to hand over all keys that other servers are to get from this one.
    pub(super) fn hand_over(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        self.pack(state);
        for place in 0..state.outboxes.len() {
            self.transfer(state, place, cx);
        }
    }

    /// Finds the keys that this server has to hand over: those that it serves, for each server that
    /// will hold them but is not an owner yet.
    fn pack(&self, state: &mut State) {
        state.outboxes.clear();
        if state.layout.membership.quiet() {
            return;
        }
        let mut boxes: Vec<(NodeId, Vec<Key>)> = Vec::new();
        for (key, _) in state.keys.iter() {
            let moves = state.layout.holder_set(key.hash) != state.layout.authority_set(key.hash);
            if !moves || state.layout.primary(key.hash) != Some(state.me) {
                continue;
            }
            let holders = state.layout.holders(key.hash);
            let authorities = state.layout.authorities(key.hash).len().max(1);
            for heir in &holders[authorities..] {
                match boxes.iter_mut().find(|(to, _)| to == heir) {
                    Some((_, keys)) => keys.push(key.clone()),
                    None => boxes.push((*heir, vec![key.clone()])),
                }
            }
        }
        let boxed = boxes.into_iter().map(|(to, keys)| Outbox {
            to,
            keys: keys.into(),
            arrived: 0,
            waited: false,
        });
        state.outboxes = boxed.collect();
    }

    /// Sends the next chunk of an outbox.
    fn transfer(&self, state: &mut State, place: usize, cx: &mut Cx<'_, Self>) {
        let outbox = &mut state.outboxes[place];
        outbox.waited = false;
        let (to, first) = (outbox.to, outbox.arrived);
        let chunk = outbox.keys.iter().skip(first as usize).take(self.chunk as usize);
        let entries: Rc<[(Key, Entry)]> =
            chunk.filter_map(|key| Some((key.clone(), state.keys.get(key)?.clone()))).collect();
        cx.send(to, Msg::Transfer { number: state.number(), first, entries });
    }

    /// Stores keys that this server is to hold.
    pub(super) fn on_transfer(
        &self,
        state: &mut State,
        from: NodeId,
        (first, entries): (u64, Rc<[(Key, Entry)]>),
        cx: &mut Cx<'_, Self>,
    ) {
        entries.iter().for_each(|(key, entry)| state.keys.keep(key, entry.clone()));
        let arrived = first + entries.len() as u64;
        cx.send(from, Msg::Transferred { number: state.number(), arrived });
    }

    /// A chunk has arrived, so the next one is sent.
    pub(super) fn on_transferred(
        &self,
        state: &mut State,
        from: NodeId,
        arrived: u64,
        cx: &mut Cx<'_, Self>,
    ) {
        let number = state.number();
        let Some(place) = state.outboxes.iter().position(|outbox| outbox.to == from) else {
            return;
        };
        let outbox = &mut state.outboxes[place];
        if arrived <= outbox.arrived {
            return;
        }
        state.journal.moved(number, arrived - outbox.arrived);
        outbox.arrived = arrived;
        if arrived < outbox.keys.len() as u64 {
            return self.transfer(state, place, cx);
        }
        let count = outbox.keys.len() as u64;
        cx.report(Note::HandedOver, || [from.into(), count.into()]);
        state.outboxes.remove(place);
        if state.outboxes.is_empty() {
            self.report(state, cx);
        }
    }

    /// Sends again the chunks that were not answered since the timer last went off.
    pub(super) fn transfer_again(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        for place in 0..state.outboxes.len() {
            if state.outboxes[place].waited && !cx.is_congested(state.outboxes[place].to) {
                self.transfer(state, place, cx);
            }
            state.outboxes[place].waited = true;
        }
    }
}
