//! The properties, judged against the ring that the running members should form.

use super::info::Property;
use super::state::{Standing, State};
use super::{Chord, INDEX};
use interleave_blocks::quorum::bit;
use interleave_model::types::NodeId;
use interleave_sim::protocol::Servers;
use interleave_sim::verdict::Verdicts;

/// The history for the properties. Sets of peers have a bit for each.
#[derive(Clone, Default, Hash)]
pub struct Past {
    /// The running members after the last event.
    members: u64,
    /// The members that do not know their true successor.
    misled: u64,
    /// While the ring is right: the number of each peer's last lookup from before.
    right_since: Option<Vec<u64>>,
    /// The peers that have crashed, were taken for crashed, or had to join again.
    failed: u64,
    /// For each peer, its guesses and its last resolved lookup as of its last event.
    seen: Vec<(u64, u64)>,
    /// True once the faults have exceeded what successor lists promise to survive.
    is_excused: bool,
}

impl Past {
    pub(super) fn observe(
        &mut self,
        chord: &Chord,
        servers: &Servers<'_, Chord>,
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        self.seen.resize(servers.states.len(), (0, 0));
        self.follow_ring(chord, servers, node);
        self.judge_lookup(chord, servers, node, verdicts);
        if !chord.is_central {
            self.judge_list(chord, servers, node, verdicts);
        }
    }

    fn follow_ring(&mut self, chord: &Chord, servers: &Servers<'_, Chord>, node: NodeId) {
        let members = members(servers);
        let changed = if members == self.members { bit(node) & members } else { members };
        if members != self.members {
            self.failed |= (self.members | chord.founders) & !members;
            (self.members, self.misled, self.right_since) = (members, 0, None);
        }
        for peer in chord.circle.among(changed) {
            self.misled &= !bit(peer);
            if !chord.is_informed(&servers.states[peer.index()], members) {
                self.misled |= bit(peer);
            }
        }

        if self.misled != 0 {
            self.right_since = None;
        } else if self.right_since.is_none() {
            self.right_since = Some(servers.states.iter().map(|it| it.record.begun).collect());
        }
    }

    fn judge_lookup(
        &mut self,
        chord: &Chord,
        servers: &Servers<'_, Chord>,
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        let Some((number, key, said)) = servers.states[node.index()].record.resolved else {
            return;
        };
        if std::mem::replace(&mut self.seen[node.index()].1, number) == number {
            return;
        }
        let Some(owner) = chord.circle.successor(key, self.members) else { return };
        let was_right = self.right_since.as_ref().is_some_and(|since| number > since[node.index()]);
        let [said_name, owner_name] = [said, owner].map(|peer| servers.names.name(peer));
        let property = match (said == owner, was_right) {
            (true, _) => return,
            (false, true) => Property::LookupsCorrect,
            (false, false) => Property::OutdatedAnswer,
        };
        verdicts.report(property, &[node], || {
            format!(
                "a lookup says that key {key} is at {said_name}, but it belongs to {owner_name}"
            )
        });
    }

    fn judge_list(
        &mut self,
        chord: &Chord,
        servers: &Servers<'_, Chord>,
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        let state = &servers.states[node.index()];
        let guesses = std::mem::replace(&mut self.seen[node.index()].0, state.record.guesses);
        self.failed |= state.record.suspected;
        let has_guessed = guesses != state.record.guesses;
        if has_guessed && state.successors.is_empty() {
            self.failed |= bit(node);
        }
        let is_overwhelmed = self.failed.count_ones() >= chord.successors;
        self.is_excused |= state.record.has_created;
        self.is_excused |= has_guessed && is_overwhelmed;
        let excuse = "a new ring was created, or as many peers have failed as a list holds";
        verdicts.waive(Property::NoPeerSkipped, self.is_excused.then_some(excuse));
        if !state.is_member() {
            return;
        }

        let circle = &chord.circle;
        let last = circle.id(state.successors.last().copied().unwrap_or(node));
        let mut steady = circle.among(chord.founders & !self.failed);
        let is_skipped = |peer: &NodeId| {
            circle.is_between(node, *peer, last) && !state.successors.contains(peer)
        };
        if let Some(skipped) = steady.find(is_skipped) {
            let [name, other] = [node, skipped].map(|peer| servers.names.name(peer));
            verdicts.report(Property::NoPeerSkipped, &[node, skipped], || {
                format!("the successors of {name} skip {other}, which has never failed")
            });
        }
    }
}

/// A bit for each running member.
pub fn members(servers: &Servers<'_, Chord>) -> u64 {
    let running = servers.states.iter().zip(servers.up).filter(|(it, up)| **up && it.is_member());
    running.fold(0, |bits, (state, _)| bits | bit(state.me))
}

impl Chord {
    /// Returns true if a member knows its successor or, as the central index, all members.
    pub(super) fn is_informed(&self, state: &State, members: u64) -> bool {
        if self.is_central {
            return members & bit(INDEX) != 0 && (state.me != INDEX || state.listed() == members);
        }
        let next = self.circle.successor(self.circle.finger_start(state.me, 0), members);
        next == Some(state.successor())
    }

    /// Returns the first thing that differs from the ideal ring.
    pub(super) fn imperfection(&self, servers: &Servers<'_, Chord>) -> Option<String> {
        let members = members(servers);
        let mut running = servers.states.iter().filter(|state| servers.up[state.me.index()]);
        running.find_map(|state| {
            let is_table_right = || {
                let ideal = self.settled(state.me, members);
                (&state.successors, state.predecessor, &state.fingers)
                    == (&ideal.successors, ideal.predecessor, &ideal.fingers)
            };
            let what = match state.standing {
                Standing::Outside => return None,
                Standing::Joining => "has not found the ring",
                _ if !self.is_informed(state, members) => "does not know the next peer",
                _ if state.user_lookups().next().is_some() => "has a lookup without an answer",
                _ if !is_table_right() => "has an outdated table",
                Standing::Member => return None,
            };
            Some(format!("{} {what}", servers.names.name(state.me)))
        })
    }

    /// How often the cycles of successors go round the circle, all together. Stabilization repairs
    /// a ring only if that is once (2001, §5.1).
    pub(super) fn windings(&self, servers: &Servers<'_, Chord>) -> usize {
        let members = members(servers);
        let next = |peer: &NodeId| {
            let successor = servers.states[peer.index()].successor();
            (members & bit(successor) != 0).then_some(successor)
        };
        let is_on_cycle = |peer: &NodeId| {
            std::iter::successors(next(peer), next).take(servers.states.len()).any(|it| it == *peer)
        };
        let wraps = |peer: &NodeId| {
            next(peer).is_some_and(|it| self.circle.id(it) <= self.circle.id(*peer))
        };
        self.circle.among(members).filter(wraps).filter(is_on_cycle).count()
    }
}
