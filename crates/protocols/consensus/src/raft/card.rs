//! What the stage shows: a card for each server, and the words on messages.

use super::configuration::listed;
use super::log::Entry;
use super::membership::Changes;
use super::read_index::ReadPath;
use super::state::{Role, State};
use super::{AppendEntries, AppendOutcome, Msg, Raft, Refusal, Timer};
use interleave_blocks::logs::{rivals, with_chips};
use interleave_blocks::quorum::bit;
use interleave_blocks::sessions::Machine;
use interleave_model::spec::Service;
use interleave_model::types::{MILLISECOND, NodeId, NodeNames, Time};
use interleave_model::view::{Card, CardLine, Chip, Icon, Remark, Tone};
use interleave_sim::protocol::Servers;

/// The most entries that a card shows by their terms alone.
const TERMS_MAX: u64 = 32;

/// A server's role, term and log. Until a voter hears from a leader, its vote stands for its role.
pub(super) fn card(raft: &Raft, state: &State, names: NodeNames) -> Card {
    let (role, _, tone) = role(raft, state);
    let (role, tone) = match (state.role, state.leader, state.voted_for) {
        _ if state.is_polling() => ("polling".to_string(), Tone::Trying),
        _ if role == "spare" => ("not a member".to_string(), tone),
        (Role::Follower, None, Some(candidate))
            if candidate != state.me && !raft.start.is_vote_of_the_past(state) =>
        {
            (format!("voted for {}", names.name(candidate)), tone)
        }
        _ => (role.to_string(), tone),
    };
    let mut card = Card::new(Icon::Store, role, tone)
        .detail(format!("term {}", state.current_term))
        .wearing(state.current_term);
    if !state.is_leader() && raft.may_campaign(state) {
        card = card.timer(Timer::Election.id());
    } else if state.is_leader() && raft.check_quorum {
        card = card.timer(Timer::Quorum.id());
    }
    card = with_log(with_waiting(card.about("waiting"), state, names), raft, state).essential();
    card = with_voters(card.about("voters"), raft, state, names);
    card.lines.truncate(Card::LINES_MAX);
    with_counts(with_machine(card, state, names), raft, state)
}

/// A server's role, with its letter and tone.
pub(super) fn role(raft: &Raft, state: &State) -> (&'static str, char, Tone) {
    let configuration = raft.configuration(state);
    match state.role {
        Role::Leader => ("leader", 'L', Tone::Leading),
        Role::Candidate => ("candidate", 'C', Tone::Trying),
        _ if configuration.has_voter(state.me) => ("follower", 'F', Tone::Following),
        _ if configuration.learners & bit(state.me) != 0 => ("learner", 'R', Tone::Following),
        _ => ("spare", 'S', Tone::Neutral),
    }
}

/// Adds the snapshot, and the entries after it.
fn with_log(mut card: Card, raft: &Raft, state: &State) -> Card {
    let (start, last) = (state.log.snapshot_index(), state.log.last_index());
    if start > 0 {
        card =
            card.about("snapshot").value(Chip::new(format!("snapshot 1–{start}"), Tone::Settled));
    }
    // An exercise gives only terms. Without the word "no-op", its whole log fits.
    let before = last.saturating_sub(TERMS_MAX).max(start);
    let tail = || state.log.range(before, last);
    if raft.start.has_logs && last > start && tail().all(|it| *it == Entry::no_op(it.term)) {
        return card.about("log").sequence(tail().zip(before + 1..).map(|(entry, index)| {
            let mut chip = Chip::tentative(entry.term.to_string()).wearing(entry.term);
            chip.tentative = !state.knows_committed(index);
            chip
        }));
    }
    with_chips(card.about("log"), last - start, &|place| {
        let entry = state.log.get(start + place).expect("the log has this index");
        let mut chip = chip(entry.short(), entry.term);
        chip.tentative = !state.knows_committed(start + place);
        chip
    })
}

/// Entries have the colour and the number of their term, in a log and in a message.
fn chip(text: String, term: u64) -> Chip {
    Chip::tentative(text).wearing(term).stamped("term", term.to_string())
}

/// The entries that a message carries. Several have the term of the last.
pub(super) fn token(msg: &Msg, _to: NodeId) -> Option<Chip> {
    let Msg::AppendEntries(request) = msg else { return None };
    let entries = request.entries.as_deref()?;
    let mut chip = match entries {
        [entry] => chip(entry.short(), entry.term),
        _ => chip(format!("{} entries", entries.len()), entries.last()?.term),
    };
    chip.tentative = request.prev_log_index + entries.len() as u64 > request.leader_commit;
    Some(chip)
}

/// Adds what a server waits for.
fn with_waiting(card: Card, state: &State, names: NodeNames) -> Card {
    let text = match (state.extras.successor, state.waiting_reads()) {
        (Some(successor), _) => format!("hands over to {}", names.name(successor)),
        (None, 0) => return card,
        (None, 1) => "1 read waits".to_string(),
        (None, reads) => format!("{reads} reads wait"),
    };
    card.text(text, Tone::Trying)
}

/// Adds the voters as this server knows them, if they can change.
fn with_voters(card: Card, raft: &Raft, state: &State, names: NodeNames) -> Card {
    let configuration = raft.configuration(state);
    if configuration.is_joint() {
        let old = listed("", configuration.old_voters, names) + " →";
        card.text(listed(old.trim_start(), configuration.voters, names), Tone::Trying)
    } else if raft.changes != Changes::Off {
        card.text(listed("voters:", configuration.voters, names), Tone::Neutral)
    } else {
        card
    }
}

/// Offers the keys and the sessions: those in memory, and those that the snapshot has saved.
fn with_machine(card: Card, state: &State, names: NodeNames) -> Card {
    let line = |text: String| CardLine::Text(text, Tone::Neutral);
    let card = card
        .on_request("data", line(data(&state.machine)))
        .on_request("sessions", line(sessions(&state.machine, names)));
    let Some(snapshot) = state.log.snapshot() else { return card };
    let saved = |text: String| CardLine::Text(format!("saved: {text}"), Tone::Settled);
    let session = match snapshot.machine.sessions.len() {
        0 => "no session".to_string(),
        1 => "1 session".to_string(),
        count => format!("{count} sessions"),
    };
    card.on_request("saved_data", saved(data(&snapshot.machine)))
        .on_request("saved_sessions", saved(session))
}

/// The first key with its value.
fn data(machine: &Machine) -> String {
    match &machine.store.rows()[..] {
        [] => "no data".to_string(),
        [(key, value)] => format!("{key} = {value}"),
        [(key, value), ..] => format!("{key} = {value}, …"),
    }
}

/// The only session, or the number of sessions.
fn sessions(machine: &Machine, names: NodeNames) -> String {
    match &machine.sessions[..] {
        [] => "no session".to_string(),
        [only] => format!("{}: request {}", names.name(only.client), only.number),
        all => format!("{} sessions", all.len()),
    }
}

/// Offers a leader's majority, and how much of it has answered in this period of CheckQuorum.
fn with_counts(card: Card, raft: &Raft, state: &State) -> Card {
    let configuration = raft.configuration(state);
    if !state.is_leader() || configuration.is_joint() {
        return card;
    }
    let voters = configuration.voters.count_ones();
    let needed = (raft.quorum)(voters);
    let size = format!("{}: {needed} of {voters}", raft.quorum_word());
    let card = card.on_request("majority", CardLine::Text(size, Tone::Neutral));
    if !raft.check_quorum {
        return card;
    }
    let reached = (state.extras.answered & configuration.voters).count_ones();
    let tone = if reached >= needed { Tone::Settled } else { Tone::Trying };
    card.on_request("reached", CardLine::Text(format!("reached {reached}, needs {needed}"), tone))
}

/// Offers what is left of a follower's promise to elect no other server, by its own clock.
pub(super) fn offer_promise(card: &mut Card, raft: &Raft, state: &State, clock: Time) {
    if raft.reads != ReadPath::Lease || state.is_leader() {
        return;
    }
    let end = state.extras.heard_at.map_or(0, |at| at + raft.election.0);
    let text = match end.saturating_sub(clock).div_ceil(MILLISECOND) {
        0 => "no promise".to_string(),
        left => format!("promise {left} ms"),
    };
    card.offer("promise", CardLine::Text(text, Tone::Neutral));
}

/// Adds what is left of a leader's lease, by its own clock.
pub(super) fn add_lease(card: &mut Card, end: Time, clock: Time) {
    let (text, tone) = match end.saturating_sub(clock).div_ceil(MILLISECOND) {
        _ if end == Time::MAX => return,
        0 => ("no lease".to_string(), Tone::Neutral),
        left => (format!("lease {left} ms"), Tone::Leading),
    };
    card.lines.truncate(Card::LINES_MAX - 1);
    card.push_front("lease", CardLine::Text(text, tone));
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
        Msg::RequestVoteReply(reply) => match *reply.refusal {
            None => format!("yes, term {term}"),
            Some(Refusal::OldTerm) => format!("no, term {term}"),
            Some(Refusal::Voted) => "no, I have voted".to_string(),
            Some(Refusal::OldLog) => "no, my log is newer".to_string(),
        },
        Msg::AppendEntries(AppendEntries { entries, .. }) => match entries.as_deref() {
            None => "heartbeat".to_string(),
            Some([entry]) => format!("append {}", entry.short()),
            Some(entries) => format!("append {} entries", entries.len()),
        },
        Msg::AppendEntriesReply(reply) => match reply.outcome {
            AppendOutcome::Success { match_index } if match_index > reply.prev_log_index => {
                format!("stored entry {match_index}")
            }
            AppendOutcome::Success { .. } => "ok".to_string(),
            AppendOutcome::Conflict { last_log_index: last, .. }
                if last >= reply.prev_log_index =>
            {
                format!("entry {} differs", reply.prev_log_index)
            }
            AppendOutcome::Conflict { .. } => format!("I lack entry {}", reply.prev_log_index),
            AppendOutcome::OldTerm => format!("term {term} has begun"),
        },
        Msg::InstallSnapshot { snapshot, .. } => format!("snapshot 1–{}", snapshot.last_index),
        Msg::InstallSnapshotReply { partial: Some((_, rows)), .. } => format!("I have {rows} rows"),
        Msg::InstallSnapshotReply { match_index: 0, .. } => "snapshot refused".to_string(),
        Msg::InstallSnapshotReply { .. } => "snapshot stored".to_string(),
        Msg::PreVote(_) => "would you vote for me?".to_string(),
        Msg::PreVoteReply { granted: true, .. } => "I would".to_string(),
        Msg::PreVoteReply { .. } => "I would not".to_string(),
        Msg::TimeoutNow { .. } => "take over now".to_string(),
        Msg::ReadIndex { .. } => "what is committed?".to_string(),
        Msg::ReadIndexReply { read_index, .. } => format!("read at index {read_index}"),
    }
}

/// What an AppendEntries says as a probe: the index and the term of the previous entry. It names
/// its entries by index, or their token would take the place of these words.
pub(super) fn probe_words(request: &AppendEntries) -> String {
    let count = request.entries.as_deref().map_or(0, <[Entry]>::len);
    let (prev, term) = (request.prev_log_index, request.prev_log_term);
    match count as u64 {
        0 => format!("prev {prev}, term {term}"),
        1 => format!("prev {prev}, term {term}; entry {}", prev + 1),
        count => format!("prev {prev}, term {term}; entries {}–{}", prev + 1, prev + count),
    }
}

/// Returns true for a heartbeat, and for its plain answer.
pub(super) fn is_background(msg: &Msg) -> bool {
    match msg {
        Msg::AppendEntries(request) => request.entries.is_none(),
        Msg::AppendEntriesReply(reply) => matches!(
            reply.outcome,
            AppendOutcome::Success { match_index } if match_index <= reply.prev_log_index
        ),
        _ => false,
    }
}
