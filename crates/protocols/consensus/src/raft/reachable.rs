//! Whether Raft can reach a state without a flaw or a lost disk.
//!
//! Each check is an invariant, so a refusal is certain. Together they are inductive: a state that
//! passes may still need a past that no run has, but every run from it is safe.

use std::rc::Rc;

use super::log::{Index, Log, Term};
use super::winners::{InFlight, Winners, is_majority};
use super::{Raft, State};
use interleave_blocks::outlook::those;
use interleave_blocks::quorum::{bit, majority};
use interleave_model::sort::SortShort;
use interleave_model::types::{NodeId, NodeNames};

/// Says why no run leads to a state.
pub(super) fn check(
    raft: &Raft,
    states: &[Rc<State>],
    in_flight: &InFlight<'_>,
    names: NodeNames,
) -> Result<(), String> {
    for (place, state) in states.iter().enumerate() {
        for other in &states[place + 1..] {
            check_logs(state, other, names)?;
        }
        if state.is_leader() {
            check_leader(states, state, names)?;
        }
        check_vote(states, state, names)?;
    }
    // After a change, the majorities of the past are unknown.
    if states.iter().any(|state| state.log.configuration_at(Index::MAX).is_some()) {
        return Ok(());
    }
    let past = Past::of(raft, states);
    past.elections.iter().try_for_each(|election| past.check_election(election, states, names))?;
    let winners = Winners::new(raft, states, in_flight);
    states.iter().try_for_each(|state| past.check_commit(state, &winners, names))
}

/// The elections of which a state has kept a trace.
pub(super) struct Past<'a> {
    raft: &'a Raft,
    /// By rising term.
    pub elections: Vec<Election>,
}

/// An election that must have had a winner, because its term has an entry or a leader.
pub(super) struct Election {
    pub term: Term,
    /// The winner, if it still leads.
    pub leader: Option<NodeId>,
    /// That leader, or else a server with the most entries of the term. Its log has the entries with
    /// which the winner was elected.
    witness: Rc<State>,
    /// The term and index of the last of those entries.
    base: (Term, Index),
    /// The last index that the winner is known to have had.
    end: Index,
}

impl Election {
    /// Returns true unless the server's log is more up to date than the winner's was, and not because
    /// of entries that came with this term or later.
    pub fn suits(&self, voter: &State) -> bool {
        voter.last_entry() <= self.base || voter.log.last_term() >= self.term
    }

    /// Returns true if a server has all that the winner is known to have had.
    pub fn is_kept_by(&self, server: &State) -> bool {
        server.log.has(self.end, if self.end > self.base.1 { self.term } else { self.base.0 })
    }
}

impl Past<'_> {
    pub fn of<'a>(raft: &'a Raft, states: &[Rc<State>]) -> Past<'a> {
        let mut elections = Vec::new();
        for state in states {
            let log = &state.log;
            let terms = terms_after(log, log.snapshot_index()).into_iter().map(|(term, _)| term);
            for term in terms.chain(state.is_leader().then_some(state.current_term)) {
                // A snapshot may hide where the term begins.
                let Some(base) = last_entry_before(log, term) else { continue };
                let leads = state.is_leader() && state.current_term == term;
                let end = log.last_index_within_term(Index::MAX, term);
                let (leader, witness) = (leads.then_some(state.me), state.clone());
                elections.push(Election { term, leader, witness, base, end });
            }
        }
        elections.sort_short_by_key(|it| (it.term, it.leader.is_none(), Index::MAX - it.end));
        elections.dedup_by_key(|it| it.term);
        Past { raft, elections }
    }

    /// Returns true if a server can have won an election.
    pub fn can_have_won(&self, election: &Election, states: &[Rc<State>], winner: NodeId) -> bool {
        let (votes, state) = (self.votes(election, states, winner), &states[winner.index()]);
        // Only a later leader can have taken its entries, and has then left others in their place.
        let was_repaired = || state.log.last_index() > 0 && self.is_repaired(election, state);
        election.leader.is_none_or(|leader| leader == winner)
            && votes & bit(winner) != 0
            && is_majority(self.raft.first_configuration, votes)
            && (election.is_kept_by(state) || was_repaired())
    }

    /// The servers that can have voted for the winner of an election.
    pub fn votes(&self, election: &Election, states: &[Rc<State>], winner: NodeId) -> u64 {
        let willing = those(states, |voter| {
            let has_voted = voter.current_term > election.term
                || voter.current_term == election.term && voter.voted_for == Some(winner);
            has_voted && (election.suits(voter) || self.is_repaired(election, voter))
        });
        willing & self.raft.first_configuration.voters
    }

    /// Returns true if a server can have got its log from the leader of a term after the election.
    fn is_repaired(&self, election: &Election, server: &State) -> bool {
        let (last_term, last_index) = server.last_entry();
        let later =
            &self.elections[self.elections.partition_point(|it| it.term <= election.term)..];
        let known = &later[..later.partition_point(|it| it.term <= server.current_term)];
        // A term without a trace may have had any leader.
        election.term + (known.len() as Term) < server.current_term
            || known.iter().any(|it| it.witness.log.has(last_index, last_term))
    }

    /// A winner had the votes of a majority (§5.2), whose logs were not more up to date (§5.4.1).
    fn check_election(
        &self,
        election: &Election,
        states: &[Rc<State>],
        names: NodeNames,
    ) -> Result<(), String> {
        let arrived = states.iter().filter(|it| it.current_term >= election.term).count();
        let needed = majority(self.raft.first_configuration.voters.count_ones()) as usize;
        if arrived >= needed + rival_branches(election, states)
            && states.iter().any(|it| self.can_have_won(election, states, it.me))
        {
            return Ok(());
        }
        let (name, term) = (names.name(election.witness.me), election.term);
        let trace = if election.leader.is_some() { "leads" } else { "has an entry of" };
        Err(format!(
            "{name} {trace} term {term}, but no majority can have elected that term's leader: too \
             many servers have an earlier term, another vote, or a more up-to-date log"
        ))
    }

    /// A committed entry is in the logs of all later leaders, past and future (§5.4.3).
    fn check_commit(
        &self,
        state: &State,
        winners: &Winners,
        names: NodeNames,
    ) -> Result<(), String> {
        let (index, term) = (state.commit_index, state.log.term(state.commit_index).unwrap_or(0));
        let lacks_it = |it: &&Election| {
            it.term >= state.current_term && it.term > term && !it.witness.log.has(index, term)
        };
        let Some(why) = winners.threat(names, index, term).or_else(|| {
            let (later, own) = (self.elections.iter().find(lacks_it)?.term, state.current_term);
            Some(format!(
                "it is only in term {own}, and the leader of term {later} lacks that entry"
            ))
        }) else {
            return Ok(());
        };
        Err(format!("{} has committed index {index}, but {why}", names.name(state.me)))
    }
}

/// Counts the diverging logs that were more up to date than the winner's, and that no server of an
/// earlier term has kept. Each has outlasted the election at another server, which gave no vote.
fn rival_branches(election: &Election, states: &[Rc<State>]) -> usize {
    let mut ends = Vec::new();
    for state in states {
        if let Some(end) = last_entry_before(&state.log, election.term)
            && end > election.base
        {
            ends.push((end, state));
        }
    }
    let is_needed = |&&((term, index), own): &&((Term, Index), &Rc<State>)| {
        ends.iter().all(|((_, last), other)| {
            let is_keeper =
                other.current_term < election.term || (*last, other.me) > (index, own.me);
            !(is_keeper && other.log.has(index, term))
        })
    };
    ends.iter().filter(is_needed).count()
}

/// The entries of a term come from one log. So two logs share no term after they have diverged.
fn check_logs(one: &State, other: &State, names: NodeNames) -> Result<(), String> {
    let common = one.log.common_prefix(&other.log);
    for (term, first) in terms_after(&one.log, common) {
        let last = other.log.last_index_within_term(Index::MAX, term);
        if last <= common || other.log.term(last) != Some(term) {
            continue;
        }
        let shared = last.min(one.log.end_of_term_at(first));
        let why = if shared >= first && other.log.has(shared, term) {
            "That breaks Log Matching"
        } else {
            "No single leader can have written them"
        };
        let (a, b, index) = (names.name(one.me), names.name(other.me), common + 1);
        return Err(format!(
            "{a} and {b} differ at index {index}, but from there on both have entries of term \
             {term}. {why}"
        ));
    }
    Ok(())
}

/// A term has one leader, which has all entries of that term.
fn check_leader(states: &[Rc<State>], leader: &State, names: NodeNames) -> Result<(), String> {
    let (name, term) = (names.name(leader.me), leader.current_term);
    for state in states.iter().filter(|it| it.me != leader.me) {
        let other = names.name(state.me);
        if state.is_leader() && state.current_term == term {
            return Err(format!("{name} and {other} both lead term {term}"));
        }
        let index = state.log.last_index_within_term(Index::MAX, term);
        if state.log.term(index) == Some(term) && !leader.log.has(index, term) {
            return Err(format!(
                "{other} has entry {index} of term {term}, which its leader {name} lacks"
            ));
        }
    }
    Ok(())
}

/// A vote goes to a server that has campaigned in that term.
fn check_vote(states: &[Rc<State>], voter: &State, names: NodeNames) -> Result<(), String> {
    let Some(node) = voter.voted_for else { return Ok(()) };
    let (candidate, term) = (&states[node.index()], voter.current_term);
    let why = if term == 0 {
        "elections begin with term 1"
    } else if candidate.current_term < term {
        "that candidate has not reached this term"
    } else if candidate.current_term == term && candidate.voted_for.is_some_and(|it| it != node) {
        "a candidate votes for itself"
    } else {
        return Ok(());
    };
    Err(format!(
        "{} has voted for {} in term {term}, but {why}",
        names.name(voter.me),
        names.name(node)
    ))
}

/// The term and index of the last entry before a term, unless the snapshot has replaced it.
fn last_entry_before(log: &Log, term: Term) -> Option<(Term, Index)> {
    let index = log.last_index_within_term(Index::MAX, term.checked_sub(1)?);
    Some((log.term(index).filter(|it| *it < term)?, index))
}

/// The terms of the entries after an index, each with its first index there.
fn terms_after(log: &Log, mut index: Index) -> Vec<(Term, Index)> {
    let mut terms = Vec::new();
    while let Some(term) = log.term(index + 1) {
        terms.push((term, index + 1));
        index = log.end_of_term_at(index + 1);
    }
    terms
}
