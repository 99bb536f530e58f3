//! The logs that can win a future election. The entries that they share are safe.
//!
//! Crashed servers may restart, and an AppendEntries may carry a single entry. No disk is lost.
//!
//! A log can win if its last entry reaches a *bar*, at first the lowest last entry that a majority
//! accepts. Two winners whose logs diverge can lower that bar. One spreads its log. Then the other
//! replaces that branch by only the first entry of its own, so that a majority ends with this entry.
//! More logs can win now, and so on. The safe entries are those that all these logs share.

use std::rc::Rc;

use super::configuration::Configuration;
use super::log::{Entry, Index, Log, Term};
use super::state::Role;
use super::{Msg, Raft, RequestVoteReply, State};
use interleave_blocks::outlook::those;
use interleave_blocks::quorum::{Tally, bit, majority};
use interleave_model::sort::SortShort;
use interleave_model::types::{NodeId, NodeNames};

/// The messages that may still arrive, each with its sender and its receiver.
pub(super) type InFlight<'a> = [(NodeId, NodeId, &'a Msg)];

/// The logs that can win some future election.
pub(super) struct Winners {
    pub logs: Vec<(NodeId, Log)>,
    /// The last index up to which they agree.
    pub safe: Index,
}

impl Winners {
    pub fn new(raft: &Raft, states: &[Rc<State>], in_flight: &InFlight<'_>) -> Winners {
        let versions = versions(states, in_flight);
        let mut bar = (Term::MAX, 0);
        for candidate in versions.iter().filter(|it| raft.may_campaign(it)) {
            let last = candidate.last_entry();
            let voters = versions.iter().filter(|it| it.last_entry() <= last);
            if last < bar
                && is_majority(
                    raft.configuration(candidate),
                    voters.fold(0, |set, it| set | bit(it.me)),
                )
            {
                bar = last;
            }
        }
        loop {
            let mut logs = Vec::new();
            for state in versions.iter().filter(|it| raft.may_campaign(it)) {
                if state.last_entry() >= bar {
                    logs.push((state.me, state.log.clone()));
                } else if state.current_term >= bar.0
                    && may_lead_its_term(raft, states, in_flight, state)
                {
                    // It reaches the bar with a new entry.
                    let mut log = state.log.clone();
                    log.append(Entry::no_op(state.current_term));
                    logs.push((state.me, log));
                }
            }
            let shared = logs.iter().map(|(_, log)| log.common_prefix(&logs[0].1));
            let safe = shared.min().unwrap_or(0);
            match logs.iter().filter_map(|(_, log)| log.term(safe + 1)).min() {
                Some(term) if (term, safe + 1) < bar => bar = (term, safe + 1),
                _ => return Winners { logs, safe },
            }
        }
    }

    /// Names a future leader without that entry, if there can be one.
    pub fn threat(&self, names: NodeNames, index: Index, term: Term) -> Option<String> {
        let (node, _) = self.logs.iter().find(|(_, log)| !log.has(index, term))?;
        let name = names.name(*node);
        Some(format!("{name} could lead a later term without entry {index} of term {term}"))
    }
}

/// The servers as they are, and as the messages of former leaders can leave them. The messages of a
/// server that still leads bring nothing that it could not send later.
fn versions(states: &[Rc<State>], in_flight: &InFlight<'_>) -> Vec<State> {
    let mut late = Vec::new();
    for &(from, to, msg) in in_flight {
        let sender = &states[from.index()];
        if let Msg::AppendEntries(request) = msg
            && !(sender.is_leader() && sender.current_term == request.term)
        {
            late.push((to, request));
        }
    }
    late.sort_short_by_key(|(_, request)| (request.term, request.prev_log_index));

    let mut versions: Vec<State> = states.iter().map(|state| State::clone(state)).collect();
    for (to, request) in late {
        let Some(entries) = &request.entries else { continue };
        let accepts = |it: &&State| {
            it.me == to
                && it.current_term <= request.term
                && it.log.has(request.prev_log_index, request.prev_log_term)
        };
        let Some(receiver) = versions.iter().rfind(accepts) else { continue };
        let mut log = receiver.log.clone();
        for (entry, index) in entries.iter().zip(request.prev_log_index + 1..) {
            if !log.has(index, entry.term) {
                log.truncate_from(index);
                log.append(entry.clone());
            }
        }
        versions.push(State::restored(to, request.term, None, log));
    }
    versions
}

/// Returns true for a leader, and for a candidate that can still get enough votes in its term.
fn may_lead_its_term(
    raft: &Raft,
    states: &[Rc<State>],
    in_flight: &InFlight<'_>,
    state: &State,
) -> bool {
    if state.role != Role::Candidate {
        return state.is_leader();
    }
    let term = state.current_term;
    let willing = those(states, |it| {
        let is_free = it.current_term == term && it.voted_for.is_none_or(|vote| vote == state.me);
        (it.current_term < term || is_free) && it.last_entry() <= state.last_entry()
    });
    let mut votes = state.votes_granted;
    for &(from, to, msg) in in_flight.iter().filter(|(_, _, msg)| msg.term() == term) {
        match msg {
            Msg::RequestVote(_) if from == state.me => votes |= bit(to) & willing,
            Msg::RequestVoteReply(RequestVoteReply { vote_granted: true, .. })
                if to == state.me =>
            {
                votes |= bit(from)
            }
            _ => {}
        }
    }
    is_majority(raft.configuration(state), votes)
}

/// Returns true for a true majority, even if a flaw changes the size of a quorum.
pub(super) fn is_majority(configuration: Configuration, servers: u64) -> bool {
    configuration.tally(servers, 0, majority) == Tally::Won
}
