//! Fills in the terms and votes that given states imply.
//!
//! An entry or a leader of a term shows that a majority has voted in it. So each server that can have
//! voted starts in that term and with that vote, unless its own lines say otherwise. Without this, the
//! term could get a second leader. Logs are never filled in, and no term is later than all given ones.

use std::cmp::Ordering;
use std::rc::Rc;

use super::log::Term;
use super::reachable::{Election, Past, check};
use super::{Raft, State};
use interleave_blocks::quorum::{bit, nodes};
use interleave_model::types::{NodeId, NodeNames};

/// The servers whose lines leave no choice, a bit for each.
#[derive(Clone, Copy)]
pub(super) struct Stated {
    pub terms: u64,
    pub votes: u64,
}

/// Completes the states of the `given` lines. The error says why Raft cannot reach them, and then they
/// are completed as far as possible.
pub(super) fn complete(
    raft: &Raft,
    states: &mut Vec<Rc<State>>,
    stated: Stated,
    names: NodeNames,
) -> Result<(), String> {
    let mut caught_up = states.clone();
    stated.cast_votes(raft, states);
    let Err(why) = check(raft, states, &[], names) else { return Ok(()) };

    // A server may have its log or its commit index from the leader of a later term.
    let latest = states.iter().map(|state| state.current_term).max().unwrap_or(0);
    for state in &mut caught_up {
        if (stated.terms | stated.votes) & bit(state.me) == 0 {
            Rc::make_mut(state).current_term = latest;
        }
    }
    stated.cast_votes(raft, &mut caught_up);
    check(raft, &caught_up, &[], names).map_err(|_| why)?;
    *states = caught_up;
    Ok(())
}

impl Stated {
    fn cast_votes(self, raft: &Raft, states: &mut Vec<Rc<State>>) {
        for voter in states.clone() {
            if let Some(candidate) = voter.voted_for {
                self.vote(&mut states[candidate.index()], voter.current_term, candidate);
            }
        }
        let past = Past::of(raft, states);
        for election in past.elections.iter().rev() {
            // A server that has kept the entries of the term is the likeliest winner.
            let (keepers, others): (Vec<_>, Vec<_>) = nodes(raft.first_configuration.voters)
                .into_iter()
                .partition(|node| election.is_kept_by(&states[node.index()]));
            let can_win = |node: &NodeId| {
                past.can_have_won(election, &self.elect(raft, election, states, *node), *node)
            };
            let winner =
                election.leader.or_else(|| keepers.into_iter().chain(others).find(can_win));
            if let Some(winner) = winner {
                *states = self.elect(raft, election, states, winner);
            }
        }
    }

    /// Returns the states after all servers that can do so have voted for the winner.
    fn elect(
        self,
        raft: &Raft,
        election: &Election,
        states: &[Rc<State>],
        winner: NodeId,
    ) -> Vec<Rc<State>> {
        let mut states = states.to_vec();
        for voter in &mut states {
            if raft.first_configuration.has_voter(voter.me) && election.suits(voter) {
                self.vote(voter, election.term, winner);
            }
        }
        states
    }

    /// Casts a vote, unless the server's lines or another vote exclude it.
    fn vote(self, voter: &mut Rc<State>, term: Term, candidate: NodeId) {
        let is_free = |stated: u64| stated & bit(voter.me) == 0;
        let may_vote = match voter.current_term.cmp(&term) {
            Ordering::Less => {
                is_free(self.terms) && (is_free(self.votes) || voter.voted_for == Some(candidate))
            }
            Ordering::Equal => is_free(self.votes) && voter.voted_for.is_none(),
            Ordering::Greater => false,
        };
        if may_vote {
            let voter = Rc::make_mut(voter);
            (voter.current_term, voter.voted_for) = (term, Some(candidate));
        }
    }
}
