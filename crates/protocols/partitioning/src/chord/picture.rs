//! The ring: once with the latest lookup and the fingers behind it, and once with all successors.

use super::Chord;
use super::properties::members;
use super::state::{Lookup, Standing, State};
use interleave_model::sort::SortShort;
use interleave_model::types::NodeId;
use interleave_model::view::{Panel, Pointer, RingArrow, RingPlace, Spot, Tone};
use interleave_sim::protocol::Servers;

/// The peer whose fingers are shown before any lookup: peer 8 of the paper's example.
const EXAMPLE: NodeId = NodeId(1);
/// The id of the key's spot, which no peer has.
const KEY_SPOT: u64 = u64::MAX;
/// With more wrong successors than this, their labels would hide the arrows.
const LABELLED_MAX: usize = 4;

impl Chord {
    pub(super) fn pictures(&self, servers: &Servers<'_, Self>) -> Vec<Panel> {
        vec![self.lookup_picture(servers), self.successor_picture(servers)]
    }

    fn lookup_picture(&self, servers: &Servers<'_, Self>) -> Panel {
        let mut places = self.places(servers);
        let lookups = servers.states.iter().flat_map(|state| {
            let done = state.record.shown.iter().map(|(lookup, owner)| (lookup, Some(*owner)));
            done.chain(state.user_lookups().map(|lookup| (lookup, None))).map(|it| (state.me, it))
        });
        let Some((origin, (lookup, owner))) = lookups.max_by_key(|(_, (it, _))| *it.began_at)
        else {
            let arrows = self.finger_arrows(&servers.states[EXAMPLE.index()]);
            return Panel::Overlay { title: "ring", places, arrows };
        };

        let key = Spot::new(KEY_SPOT, format!("key {}", lookup.key));
        places.push(RingPlace { at: self.angle(lookup.key), token: false, spot: key });
        places.sort_short_by_key(|place| (place.at, place.token));
        let mut arrows = Vec::new();
        if let Some(asked) = lookup.asked {
            arrows = self.finger_arrows(&servers.states[asked.index()]);
        }
        arrows.extend(self.hop_arrows(origin, lookup, owner));
        Panel::Overlay { title: "ring", places, arrows }
    }

    /// An arrow to each distinct finger, with the shortest step that leads there.
    fn finger_arrows(&self, state: &State) -> Vec<RingArrow> {
        let mut fingers: Vec<(u32, NodeId)> =
            (0..).zip(&state.fingers).filter_map(|(nth, it)| Some((nth, (*it)?))).collect();
        fingers.dedup_by_key(|(_, finger)| *finger);
        let others = fingers.into_iter().filter(|(_, finger)| *finger != state.me);
        others
            .map(|(nth, to)| self.arrow((state.me, to), format!("+{}", 1 << nth), Tone::Neutral))
            .collect()
    }

    /// The way of a lookup from each peer to the one that it named.
    fn hop_arrows(&self, origin: NodeId, lookup: &Lookup, owner: Option<NodeId>) -> Vec<RingArrow> {
        let (mut arrows, mut from) = (Vec::new(), origin);
        for (nth, &to) in (1..).zip(&lookup.path) {
            arrows.push(self.arrow((from, to), format!("hop {nth}"), Tone::Leading));
            from = to;
        }
        let owner = owner.filter(|owner| *owner != from);
        arrows.extend(owner.map(|to| self.arrow((from, to), "owner".into(), Tone::Settled)));
        arrows
    }

    fn successor_picture(&self, servers: &Servers<'_, Self>) -> Panel {
        let members = members(servers);
        let states = self.circle.among(members).map(|peer| &servers.states[peer.index()]);
        let wrong = states.filter(|state| !self.is_informed(state, members)).count();
        let blame = if wrong <= LABELLED_MAX { "wrong" } else { "" };
        let states = self.circle.among(members).map(|peer| &servers.states[peer.index()]);
        let arrows = states.filter(|state| state.successor() != state.me).map(|state| {
            let (label, tone) = match self.is_informed(state, members) {
                true => ("", Tone::Following),
                false => (blame, Tone::Suspect),
            };
            self.arrow((state.me, state.successor()), label.into(), tone)
        });
        Panel::Overlay {
            title: "successors",
            places: self.places(servers),
            arrows: arrows.collect(),
        }
    }

    /// The peers that are on the ring, were on it, or are joining. Bare identifiers are short enough for
    /// a circle at each peer's place, even on a phone.
    fn places(&self, servers: &Servers<'_, Self>) -> Vec<RingPlace> {
        let known = servers.states.iter().filter(|state| state.standing != Standing::Outside);
        let place = |state: &State| {
            let tone = match (servers.up[state.me.index()], state.is_member()) {
                (false, _) => Tone::Down,
                (true, false) => Tone::Trying,
                (true, true) => Tone::Neutral,
            };
            let spot =
                Spot::new(state.me.0.into(), self.circle.id(state.me).to_string()).tone(tone);
            let spot = spot.generation(state.me.0.into()).of(Pointer::Node(state.me));
            RingPlace { at: self.angle(self.circle.id(state.me)), token: true, spot }
        };
        let mut places: Vec<RingPlace> = known.map(|state| place(state)).collect();
        places.sort_short_by_key(|place| place.at);
        places
    }

    fn arrow(&self, (from, to): (NodeId, NodeId), label: String, tone: Tone) -> RingArrow {
        let [from, to] = [from, to].map(|peer| self.angle(self.circle.id(peer)));
        RingArrow::new(from, to, label, tone)
    }

    fn angle(&self, id: u32) -> u32 {
        id << (u32::BITS - self.circle.bits)
    }
}
