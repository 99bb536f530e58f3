//! What holds for leaders: election safety, and leader completeness with its record of committed
//! entries.

use std::rc::Rc;

use super::{Committed, Election, Monitor, Scene};
use crate::raft::info::Property;
use crate::raft::log::{Index, Term};
use crate::raft::state::Role;
use interleave_blocks::quorum::{Tally, majority};
use interleave_model::types::{NodeId, NodeNames};
use interleave_sim::verdict::Verdicts;

/// At most this many conflicting committed entries are kept. A single one is already a violation.
const BESIDES_MAX: usize = 1_000;

impl Monitor {
    /// Checks that a term has at most one leader, and that a new leader has all entries committed
    /// in lower terms.
    pub(super) fn election(&mut self, scene: &Scene<'_>, verdicts: &mut Verdicts) {
        let Scene { node, state, names, servers, .. } = *scene;
        let term = state.current_term;
        if !self.reached.elected {
            self.reached.elected = true;
            verdicts.report(Property::LeaderElected, &[node], || {
                format!("{} leads term {term}", names.name(node))
            });
        }
        if let Some(other) = self.elections.get(&term) {
            let first = other.leader;
            verdicts.report(Property::ElectionSafety, &[first, node], || {
                let both = servers.states[first.index()].role == Role::Leader
                    && servers.states[first.index()].current_term == term;
                let (a, b) = (names.name(first), names.name(node));
                match both {
                    true => format!("{a} and {b} both lead term {term}"),
                    false => format!("{a} was elected in term {term}, and now {b} leads it"),
                }
            });
        } else if !self.reached.replaced && !self.elections.is_empty() {
            self.reached.replaced = true;
            verdicts.report(Property::LeaderReplaced, &[node], || {
                format!("{} leads term {term}, after others", names.name(node))
            });
        }
        let besides = self.committed_besides.iter().map(|(index, other)| (other, *index));
        for (committed, index) in self.committed.iter().zip(1..).chain(besides) {
            if committed.in_term < term && !state.log.has(index, committed.term) {
                report_incomplete(verdicts, names, node, term, index, *committed);
                break;
            }
        }
        let oldest = servers.states.iter().map(|state| state.current_term).min().unwrap_or(0);
        let elections = Rc::make_mut(&mut self.elections);
        for (_, election) in elections.range_mut(..=oldest).rev() {
            if election.log.take().is_none() {
                break;
            }
        }
        let election = Election { leader: node, log: Some(state.log.clone()) };
        elections.entry(term).or_insert(election);
    }

    /// An entry that a majority has stored in its own term is committed, even if its leader does
    /// not know yet (§5.4.2).
    pub(super) fn commit_what_a_majority_stored(
        &mut self,
        scene: &Scene<'_>,
        verdicts: &mut Verdicts,
    ) {
        let Scene { raft, state, .. } = *scene;
        let term = state.current_term;
        if state.log.last_term() != term {
            return;
        }
        let mut index = state.log.last_index();
        while index >= scene.changed_from && state.log.term(index) == Some(term) {
            let slot = self.all_logs.get(index - 1).expect("registered before");
            let mut written = std::iter::once(&slot.first).chain(&slot.others);
            let stored = written.find(|written| written.entry.term == term);
            let stored = stored.map_or(0, |written| written.stored_in_term);
            if raft.configuration_at(state, index).tally(stored, 0, majority) == Tally::Won {
                self.commit(scene, (index, index), term, verdicts);
                return;
            }
            index -= 1;
        }
    }

    /// Records that the entry at `index` and all before it are committed in `term`. All leaders of
    /// higher terms, past and future, must have them. Compares the entries that are not yet
    /// recorded, and those from `first` on.
    pub(super) fn commit(
        &mut self,
        scene: &Scene<'_>,
        (first, index): (Index, Index),
        term: Term,
        verdicts: &mut Verdicts,
    ) {
        let Scene { node, state, names, .. } = *scene;
        let Some(mut entry_term) = state.log.term(index) else { return };
        if !self.reached.committed {
            self.reached.committed = true;
            verdicts.report(Property::EntryCommitted, &[node], || {
                format!("index {index}, term {term}")
            });
        }
        let known = self.committed.len();
        let later = self.elections.last_key_value().is_some_and(|(last, _)| *last > term);
        let first = if later { 1 } else { first.min(known).max(1) };
        let mut fresh = Vec::new();
        let mut at = index;
        while at >= first {
            match self.committed.get(at - 1) {
                None => fresh.push(Committed { term: entry_term, in_term: term }),
                Some(other) if other.term == entry_term => {}
                Some(other) => {
                    let (here, other) = (Committed { term: entry_term, in_term: term }, *other);
                    if other.in_term != term {
                        report_two_committed(verdicts, scene, at, here, other);
                    }
                    if self.committed_besides.len() < BESIDES_MAX {
                        Rc::make_mut(&mut self.committed_besides).insert((at, here));
                    }
                }
            }
            if later {
                self.leaders_gone_by(
                    names,
                    at,
                    Committed { term: entry_term, in_term: term },
                    verdicts,
                );
            }
            entry_term = self.prev_term(at, entry_term);
            at -= 1;
        }
        fresh.into_iter().rev().for_each(|committed| self.committed.push(committed));
    }

    /// The term of the previous entry in the log in which an entry first appeared, which is that of
    /// the leader that created it. If a flaw puts the entry after others elsewhere, the committed
    /// entries do not change.
    fn prev_term(&self, index: Index, term: Term) -> Term {
        let Some(slot) = self.all_logs.get(index - 1) else { return 0 };
        let mut written = std::iter::once(&slot.first).chain(&slot.others);
        written.find(|written| written.entry.term == term).map_or(0, |written| written.prev_term)
    }

    /// Checks an entry committed in `term` against the leaders of higher terms that were already
    /// elected.
    fn leaders_gone_by(
        &self,
        names: NodeNames,
        index: Index,
        committed: Committed,
        verdicts: &mut Verdicts,
    ) {
        for (&higher, election) in self.elections.range(committed.in_term + 1..) {
            let Some(log) = &election.log else { continue };
            if !log.has(index, committed.term) {
                let leader = election.leader;
                report_incomplete(verdicts, names, leader, higher, index, committed);
            }
        }
    }
}

fn report_two_committed(
    verdicts: &mut Verdicts,
    scene: &Scene<'_>,
    index: Index,
    here: Committed,
    other: Committed,
) {
    verdicts.report(Property::LeaderCompleteness, &[scene.node], || {
        format!(
            "two different entries were committed at index {index}, in terms {} and {}",
            other.in_term, here.in_term
        )
    });
}

fn report_incomplete(
    verdicts: &mut Verdicts,
    names: NodeNames,
    leader: NodeId,
    term: Term,
    index: Index,
    committed: Committed,
) {
    verdicts.report(Property::LeaderCompleteness, &[leader], || {
        let Committed { term: entry_term, in_term } = committed;
        format!(
            "{} leads term {term} without entry {index} of term {entry_term}, which was committed in \
             term {in_term}",
            names.name(leader)
        )
    });
}
