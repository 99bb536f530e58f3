//! What the stage shows: a card for each server, and the words on messages.

use super::state::{Role, State};
use super::{AppendEntries, AppendOutcome, Msg, Raft, Timer};
use crate::protocols::blocks::logs::{rivals, with_tail};
use crate::sim::protocol::Servers;
use crate::types::NodeNames;
use crate::view::{Card, Icon, Remark, Tone};

/// A server's role, term and log. Until a voter hears from a leader, its vote stands for its role.
pub(super) fn card(state: &State, names: NodeNames) -> Card {
    let (role, tone) = match (state.role, state.leader, state.voted_for) {
        (Role::Leader, ..) => ("leader".to_string(), Tone::Leading),
        (Role::Candidate, ..) => ("candidate".to_string(), Tone::Trying),
        (Role::Follower, None, Some(candidate)) if candidate != state.me => {
            (format!("voted for {}", names.name(candidate)), Tone::Following)
        }
        (Role::Follower, ..) => ("follower".to_string(), Tone::Following),
    };
    let mut card =
        Card::new(Icon::Store, role, tone).detail(format!("term {}", state.current_term));
    if !state.is_leader() {
        card = card.timer(Timer::Election.id());
    }

    with_tail(card, state.log.last_index(), &|index| {
        let command = state.log.get(index).map(|entry| entry.command.short());
        (command.unwrap_or_default(), state.knows_committed(index))
    })
}

/// Points out that several servers believe that they lead.
pub(super) fn remark(servers: &Servers<'_, Raft>) -> Option<Remark> {
    let leaders = servers.states.iter().filter(|state| state.is_leader());
    let terms: Vec<u64> = leaders.map(|state| state.current_term).collect();
    rivals("leaders", "term", &terms)
}

/// What a message says.
pub(super) fn words(msg: &Msg) -> String {
    let term = msg.term();
    match msg {
        Msg::RequestVote(_) => format!("vote for me? term {term}"),
        Msg::RequestVoteReply(reply) if reply.vote_granted => format!("yes, term {term}"),
        Msg::RequestVoteReply(_) => format!("no, term {term}"),
        Msg::AppendEntries(AppendEntries { entries, .. }) => match entries.as_deref() {
            None => "heartbeat".to_string(),
            Some([entry]) => format!("append {}", entry.command.short()),
            Some(entries) => format!("append {} entries", entries.len()),
        },
        Msg::AppendEntriesReply(reply) => match reply.outcome {
            AppendOutcome::Success { match_index } if match_index > reply.prev_log_index => {
                format!("stored entry {match_index}")
            }
            AppendOutcome::Success { .. } => "ok".to_string(),
            AppendOutcome::Conflict { .. } => format!("I lack entry {}", reply.prev_log_index),
            AppendOutcome::OldTerm => format!("term {term} has begun"),
        },
    }
}
