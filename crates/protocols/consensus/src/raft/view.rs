//! Converts states and messages for display.

use std::rc::Rc;

use super::card;
use super::log::{Command, Entry, Index};
use super::membership::Changes;
use super::messages::Round;
use super::read_index::ReadPath;
use super::replication::BackUp;
use super::state::{Role, State, newest_leader};
use super::{
    AppendEntries, AppendEntriesReply, AppendOutcome, Msg, Raft, RequestVote, RequestVoteReply,
};
use interleave_blocks::logs::{LogRow, aligned};
use interleave_blocks::quorum::{bit, nodes};
use interleave_model::spec::{KeyValue, Service};
use interleave_model::types::{NodeId, NodeNames};
use interleave_model::view::{
    Cell, Field, Head, MatrixRow, MessageView, NodeView, Panel, PanelMark, Quorum, Spot, Tone,
    Value,
};
use interleave_sim::protocol::Servers;

/// The maximum number of cells that are shown of a log: its last ones.
const CELLS_MAX: u64 = 200;

/// A server.
pub(super) fn node(raft: &Raft, state: &State, names: NodeNames) -> NodeView {
    let (role, letter, tone) = card::role(raft, state);
    NodeView {
        role,
        letter,
        tone,
        generation: Some(state.current_term),
        headline: format!("term {}", state.current_term),
        fields: fields(raft, state),
        panels: panels(raft, state, names),
        quorums: quorums(raft, state),
    }
}

fn panels(raft: &Raft, state: &State, names: NodeNames) -> Vec<Panel> {
    let mut panels = vec![
        Panel::Log {
            title: "log",
            cells: cells(raft, state, names),
            marks: marks(state).to_vec(),
            durable: true,
        },
        Panel::Table { title: "state machine", rows: state.machine.store.rows(), durable: false },
    ];
    if !state.peers.is_empty() {
        panels.push(peers(state, names));
    }
    panels
}

fn marks(state: &State) -> [PanelMark; 2] {
    [
        PanelMark { index: state.commit_index, name: "commit_index" },
        PanelMark { index: state.last_applied, name: "last_applied" },
    ]
}

/// A leader's nextIndex[] and matchIndex[] (Figure 2).
fn peers(state: &State, names: NodeNames) -> Panel {
    let last = state.log.last_index();
    let row = |place: usize, peer: &super::state::Peer| {
        let node = NodeId(place as u32);
        let number = |column: u64, value: Index, tone: Tone| {
            Some(Spot::new(place as u64 * 2 + column, value.to_string()).tone(tone))
        };
        let caught_up = if peer.match_index == last { Tone::Settled } else { Tone::Neutral };
        let guess = if peer.probing { Tone::Trying } else { Tone::Neutral };
        MatrixRow {
            head: Head::node(names.name(node), node),
            spots: vec![number(0, peer.next_index, guess), number(1, peer.match_index, caught_up)],
            marks: Vec::new(),
        }
    };
    let others = state.peers.iter().enumerate();
    let others = others.filter(|(place, _)| *place != state.me.index());
    Panel::Matrix {
        title: "what it knows of the others",
        columns: vec![Head::new("nextIndex"), Head::new("matchIndex")],
        rows: others.map(|(place, peer)| row(place, peer)).collect(),
        durable: false,
    }
}

/// All logs aligned, as in the paper's Figures 6 to 8.
pub(super) fn logs(raft: &Raft, servers: &Servers<'_, Raft>) -> Panel {
    let names = servers.names;
    let row = |(state, up): (&'_ Rc<State>, &bool)| {
        let (node, last, state) = (state.me, state.log.last_index(), state.clone());
        let cell = move |index| match state.log.get(index) {
            Some(entry) => Some(cell(&state, entry, index, names)),
            None => compacted(&state, index),
        };
        LogRow { node, up: *up, last, cell: Box::new(cell) }
    };
    let rows: Vec<LogRow<'_>> = servers.states.iter().zip(servers.up).map(row).collect();
    let last = rows.iter().map(|row| row.last).max().unwrap_or(0);
    let mut panel = aligned(&rows, "committed", names);
    if raft.back_up == BackUp::Entry
        && let Some(leader) = newest_leader(servers.states)
        && let Panel::Matrix { columns, rows, .. } = &mut panel
    {
        let first = last + 1 - columns.len() as u64;
        for node in nodes(raft.recipients(leader) & !bit(leader.me)) {
            let index = leader.peers[node.index()].next_index.min(last + 1).checked_sub(first);
            rows[node.index()]
                .marks
                .extend(index.map(|index| PanelMark { index, name: "nextIndex" }));
        }
    }
    panel
}

/// Votes, from the first one until a follower has answered the new leader. Then the servers that
/// store the newest entry, until all do. An entry of an earlier term is not committed by counting
/// replicas (§5.4.2), so no quorum is shown for it.
fn quorums(raft: &Raft, state: &State) -> Vec<Quorum> {
    if state.is_polling() {
        return counted(raft, state, ("pre-votes", None), state.extras.pre_votes);
    }
    let mut peers = state.peers.iter().enumerate();
    let elected =
        peers.all(|(node, peer)| node == state.me.index() || peer.probing && peer.match_index == 0);
    let is_given = raft.start.leader(state) == Some(state.me);
    if state.role == Role::Candidate || state.is_leader() && elected && !is_given {
        return counted(raft, state, ("votes", None), state.votes_granted);
    }
    let (term, index) = state.last_entry();
    let counts = term == state.current_term || raft.flaws.commit_old_term;
    if !state.is_leader() || index == 0 || !counts {
        return Vec::new();
    }
    let all = (0..raft.servers).map(NodeId);
    let holds = |node: &NodeId| *node == state.me || state.peers[node.index()].match_index >= index;
    let holders = all.filter(holds).fold(0, |set, node| set | bit(node));
    if raft.configuration(state).all_voters() & !holders == 0 {
        return Vec::new();
    }
    counted(raft, state, (&format!("entry {index}"), Some(index)), holders)
}

/// The voters among some servers. In a joint configuration, the old and the new ones count apart.
fn counted(
    raft: &Raft,
    state: &State,
    (what, entry): (&str, Option<Index>),
    set: u64,
) -> Vec<Quorum> {
    let configuration = raft.configuration(state);
    let labels = if configuration.is_joint() { [" (old)", " (new)"] } else { [""; 2] };
    let count = |(voters, label): (u64, &str)| {
        let (what, of) = (format!("{what}{label}"), voters.count_ones());
        Quorum { what, entry, members: nodes(set & voters), needed: (raft.quorum)(of), of }
    };
    configuration.electorates().zip(labels).map(count).collect()
}

fn fields(raft: &Raft, state: &State) -> Vec<Field> {
    let durable = |name, paper, value| Field { name, paper, value, durable: true };
    let volatile = |name, paper, value| Field { name, paper, value, durable: false };
    let elects = state.role != Role::Follower;
    let votes = |bits| if elects { Value::Nodes(nodes(bits)) } else { Value::None };
    let mut fields = vec![
        durable("current_term", "currentTerm", int(state.current_term)),
        durable("voted_for", "votedFor", state.voted_for.map_or(Value::None, Value::Node)),
        durable("last_log_index", "lastLogIndex", int(state.log.last_index())),
        durable("last_log_term", "lastLogTerm", int(state.log.last_term())),
        volatile("commit_index", "commitIndex", int(state.commit_index)),
        volatile("last_applied", "lastApplied", int(state.last_applied)),
        volatile("leader", "leaderId", state.leader.map_or(Value::None, Value::Node)),
        volatile("votes", "votes received", votes(state.votes_granted)),
        volatile("votes_refused", "votes refused", votes(state.votes_refused)),
        volatile("next_index", "nextIndex[]", per_peer(state, |peer| peer.next_index)),
        volatile("match_index", "matchIndex[]", per_peer(state, |peer| peer.match_index)),
        volatile("waiting", "requests not yet answered", int(state.requests.waiting.len() as u64)),
    ];

    if raft.snapshot_every > 0 {
        let index = int(state.log.snapshot_index());
        fields.push(durable("snapshot_index", "lastIncludedIndex", index));
    }
    if raft.changes != Changes::Off {
        let set = |bits| if bits == 0 { Value::None } else { Value::Nodes(nodes(bits)) };
        let configuration = raft.configuration(state);
        fields.push(durable("voters", "configuration", set(configuration.voters)));
        fields.push(durable("old_voters", "old configuration", set(configuration.old_voters)));
        fields.push(durable("learners", "non-voting members", set(configuration.learners)));
    }
    if raft.reads != ReadPath::Log {
        let waiting = int(state.waiting_reads() as u64);
        fields.push(volatile("reads_waiting", "reads not yet confirmed", waiting));
    }
    fields
}

fn per_peer(state: &State, value: impl Fn(&super::state::Peer) -> Index) -> Value {
    if state.peers.is_empty() {
        return Value::None;
    }
    let all = state.peers.iter().enumerate().map(|(node, peer)| (NodeId(node as u32), peer));
    let others = all.filter(|(node, _)| *node != state.me);
    Value::PerNode(others.map(|(node, peer)| (node, value(peer) as i64)).collect())
}

fn cells(raft: &Raft, state: &State, names: NodeNames) -> Vec<Cell> {
    let last = state.log.last_index();
    let before = last.saturating_sub(CELLS_MAX).max(state.log.snapshot_index());
    let entries = state.log.range(before, last).zip(before + 1..);
    let cells = entries.map(|(entry, index)| {
        let mut cell = cell(state, entry, index, names);
        // An exercise gives only terms.
        if raft.start.has_logs && !raft.no_op && *entry == Entry::no_op(entry.term) {
            cell.label = entry.term.to_string();
        }
        cell
    });
    compacted(state, before).into_iter().chain(cells).collect()
}

/// The cell of an entry that the snapshot has replaced. It has the term of the snapshot.
fn compacted(state: &State, index: Index) -> Option<Cell> {
    let snapshot = state.log.snapshot().filter(|snapshot| index <= snapshot.last_index)?;
    let (last, generation) = (snapshot.last_index, snapshot.last_term);
    let label = if index == last { "snapshot" } else { "…" }.to_string();
    let detail = format!("in the snapshot up to index {last}, term {generation}");
    Some(Cell { index, label, detail, generation, tone: Tone::Settled })
}

fn cell(state: &State, entry: &Entry, index: Index, names: NodeNames) -> Cell {
    let suppressed = state.took_effect(index) == Some(false);
    let (label, mut detail) = match &entry.configuration {
        Some(configuration) => (configuration.short(), configuration.text(names)),
        None => entry.command.cell(suppressed, names),
    };
    detail.push_str(&format!(", term {}", entry.term));
    let tone = if state.knows_committed(index) { Tone::Settled } else { Tone::Neutral };
    Cell { index, label, detail, generation: entry.term, tone }
}

/// A message.
pub(super) fn message(msg: &Msg, names: NodeNames) -> MessageView {
    let (refusal, summary, fields) = match msg {
        Msg::RequestVote(request) | Msg::PreVote(request) => request_vote(request),
        Msg::RequestVoteReply(reply) => request_vote_reply(reply),
        Msg::AppendEntries(request) => append_entries(request, names),
        Msg::AppendEntriesReply(reply) => append_entries_reply(reply),
        Msg::InstallSnapshot { snapshot, .. } => {
            let index = field("last_included_index", "lastIncludedIndex", int(snapshot.last_index));
            let term = field("last_included_term", "lastIncludedTerm", int(snapshot.last_term));
            worded(msg, false, vec![index, term])
        }
        Msg::InstallSnapshotReply { match_index, partial, .. } => {
            let fields = vec![field("match_index", "matchIndex", int(*match_index))];
            worded(msg, *match_index == 0 && partial.is_none(), fields)
        }
        Msg::PreVoteReply { granted, .. } => {
            worded(msg, !granted, vec![field("vote_granted", "voteGranted", Value::Bool(*granted))])
        }
        Msg::ReadIndexReply { read_index, .. } => {
            worded(msg, false, vec![field("read_index", "readIndex", int(*read_index))])
        }
        Msg::TimeoutNow { .. } | Msg::ReadIndex { .. } => worded(msg, false, Vec::new()),
    };
    MessageView { refusal, generation: Some(msg.term()), ..msg.info().view(summary, fields) }
}

type Content = (bool, String, Vec<Field>);

fn field(name: &'static str, paper: &'static str, value: Value) -> Field {
    Field { name, paper, value, durable: false }
}

/// The content of a message whose words on the stage are its summary.
fn worded(msg: &Msg, refusal: bool, mut fields: Vec<Field>) -> Content {
    fields.insert(0, field("term", "term", int(msg.term())));
    (refusal, format!("term {}, {}", msg.term(), card::words(msg)), fields)
}

/// The number of reads that a message confirms, if there are any.
fn round_field(round: Round) -> Option<Field> {
    (round.reads > 0).then(|| field("round", "reads before it", int(round.reads)))
}

fn request_vote(request: &RequestVote) -> Content {
    let RequestVote { term, candidate_id, last_log_index, last_log_term, .. } = *request;
    let summary = format!("term {term}, log ends at {last_log_index} (term {last_log_term})");
    let fields = vec![
        field("term", "term", int(term)),
        field("candidate_id", "candidateId", Value::Node(candidate_id)),
        field("last_log_index", "lastLogIndex", int(last_log_index)),
        field("last_log_term", "lastLogTerm", int(last_log_term)),
    ];
    (false, summary, fields)
}

fn request_vote_reply(reply: &RequestVoteReply) -> Content {
    let RequestVoteReply { term, vote_granted, .. } = *reply;
    let answer = if vote_granted { "vote granted" } else { "vote refused" };
    let fields = vec![
        field("term", "term", int(term)),
        field("vote_granted", "voteGranted", Value::Bool(vote_granted)),
    ];
    (!vote_granted, format!("term {term}, {answer}"), fields)
}

fn append_entries(request: &AppendEntries, names: NodeNames) -> Content {
    let entries = request.entries.as_deref().unwrap_or_default();
    let (term, prev) = (request.term, request.prev_log_index);
    let summary = match entries.len() as u64 {
        0 => format!("term {term}, heartbeat"),
        1 => format!("term {term}, entry {}", prev + 1),
        count => format!("term {term}, entries {} to {}", prev + 1, prev + count),
    };
    let texts: Vec<String> = entries.iter().map(|entry| entry_text(entry, names)).collect();
    let listed = if texts.is_empty() { Value::None } else { Value::text(texts.join(", ")) };
    let mut fields = vec![
        field("term", "term", int(term)),
        field("leader_id", "leaderId", Value::Node(request.leader_id)),
        field("prev_log_index", "prevLogIndex", int(prev)),
        field("prev_log_term", "prevLogTerm", int(request.prev_log_term)),
        field("entries", "entries[]", listed),
        field("leader_commit", "leaderCommit", int(request.leader_commit)),
    ];
    fields.extend(round_field(request.round));
    (false, summary, fields)
}

fn append_entries_reply(reply: &AppendEntriesReply) -> Content {
    let AppendEntriesReply { term, prev_log_index, outcome, round } = *reply;
    let success = matches!(outcome, AppendOutcome::Success { .. });
    let mut fields = vec![
        field("term", "term", int(term)),
        field("success", "success", Value::Bool(success)),
        field("prev_log_index", "prevLogIndex (of the request)", int(prev_log_index)),
    ];
    let summary = match outcome {
        AppendOutcome::Success { match_index } => {
            fields.push(field("match_index", "matchIndex", int(match_index)));
            format!("term {term}, agrees up to {match_index}")
        }
        AppendOutcome::Conflict { conflict_term, conflict_index, last_log_index } => {
            fields.push(field("conflict_term", "conflictTerm", int(conflict_term)));
            fields.push(field("conflict_index", "conflictIndex", int(conflict_index)));
            fields.push(field("last_log_index", "lastLogIndex", int(last_log_index)));
            format!("term {term}, refused at {prev_log_index}")
        }
        AppendOutcome::OldTerm => format!("term {term}, refused: old term"),
    };
    fields.extend(round_field(round));
    (!success, summary, fields)
}

/// A log entry in one line.
pub(super) fn entry_text(entry: &Entry, names: NodeNames) -> String {
    if let Some(configuration) = &entry.configuration {
        return format!("{} (term {})", configuration.text(names), entry.term);
    }
    match &entry.command {
        Command::NoOp => format!("no-op (term {})", entry.term),
        Command::Client(request) => {
            let op = KeyValue::print_op(&request.op);
            format!("{op} ({}, term {})", names.name(request.client), entry.term)
        }
    }
}

fn int(number: u64) -> Value {
    Value::Int(number as i64)
}
