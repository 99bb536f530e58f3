//! What the stage shows: a card for each server, and the words on messages.

use super::history::History;
use super::state::{Follower, Phase, Role, Stance, State, Step};
use super::{AckEpoch, Msg, Timer, Vote, Zab};
use interleave_blocks::logs::{rivals, with_tail};
use interleave_model::types::NodeNames;
use interleave_model::view::{Card, CardLine, Icon, Remark, Tone};
use interleave_sim::protocol::Servers;

/// A server's role, epoch and history, and what it does until broadcast begins.
pub(super) fn card(state: &State, is_up: bool, names: NodeNames) -> Card {
    let (role, _, tone) = super::view::role(state);
    let mut card = Card::new(Icon::Store, role, tone);
    if state.current_epoch > 0 {
        card = card.detail(format!("epoch {}", state.current_epoch));
    }
    if !state.is_established() {
        card = card.timer(Timer::Election.id());
    }
    let card = with_tail(card.about("log"), state.history.len(), &|index| {
        let text = state.history.0.get(index - 1).map(|transaction| transaction.short());
        (text.unwrap_or_default(), index <= state.settled())
    });
    let card = with_extras(card.essential(), state);

    let activity = match (&state.role, state.phase()) {
        _ if !is_up => return card,
        _ if state.on_disk.is_some() => "not on disk yet".to_string(),
        (_, None) => format!("votes for {}", names.name(state.vote.id)),
        (_, Some(Phase::Discovery)) => "discovery".to_string(),
        (Role::Following(Follower { step: Step::Writing(_), .. }), _) => {
            "writing to disk".to_string()
        }
        (_, Some(Phase::Synchronization)) => "synchronization".to_string(),
        (_, Some(Phase::Broadcast)) => return card,
    };
    card.about("activity").text(activity, Tone::Trying)
}

/// Offers the zxid at which the history ends, the changes that the server has discarded, and the first
/// proposal that a follower holds back.
fn with_extras(mut card: Card, state: &State) -> Card {
    let zxid = format!("zxid {}", state.history.last());
    card = card.on_request("zxid", CardLine::Text(zxid, Tone::Neutral));
    let discarded = match &state.discarded.0[..] {
        [] => None,
        [only] => Some(format!("discarded {}", only.short())),
        [first, second] => Some(format!("discarded {}, {}", first.short(), second.short())),
        all => Some(format!("discarded {} changes", all.len())),
    };
    if let Some(text) = discarded {
        card = card.on_request("discarded", CardLine::Text(text, Tone::Suspect));
    }
    let Role::Following(follower) = &state.role else { return card };
    let Some(early) = follower.early.values().next() else { return card };
    card.on_request("held", CardLine::Text(format!("holds back {}", early.short()), Tone::Trying))
}

/// Points out several established leaders.
pub(super) fn remark(servers: &Servers<'_, Zab>) -> Option<Remark> {
    let leaders = servers.states.iter().filter(|state| state.is_established());
    rivals("leaders", "epoch", &leaders.map(|state| state.current_epoch).collect::<Vec<_>>())
}

/// What a message says.
pub(super) fn words(msg: &Msg, names: NodeNames) -> String {
    match msg {
        Msg::Vote(Vote { stance: Stance::Leading, .. }) => "I was elected".to_string(),
        Msg::Vote(Vote { candidate, .. }) => format!("I vote {}", names.name(candidate.id)),
        Msg::FollowerInfo { accepted_epoch } => format!("my last epoch: {accepted_epoch}"),
        Msg::NewEpoch { epoch, .. } => format!("promise epoch {epoch}?"),
        Msg::AckEpoch(AckEpoch { history, .. }) => format!("yes, I have {}", extent(history)),
        Msg::NewLeader { history, .. } => format!("my history: {}", extent(history)),
        Msg::AckLeader { .. } => "history stored".to_string(),
        Msg::UpToDate { .. } => "history committed".to_string(),
        Msg::Propose(transaction) => format!("store {transaction}"),
        Msg::Ack { stored, .. } => format!("stored {stored}"),
        Msg::Commit { committed } => format!("commit {committed}"),
        Msg::Ping { .. } => "heartbeat".to_string(),
        Msg::Pong { .. } => "still here".to_string(),
    }
}

fn extent(history: &History) -> String {
    match history.len() {
        0 => "nothing".to_string(),
        _ => format!("up to {}", history.last()),
    }
}
