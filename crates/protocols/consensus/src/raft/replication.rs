//! Log replication (§5.3) and when an entry counts as committed (§5.4.2).

use super::log::{Entries, Index, Term};
use super::notes::Note;
use super::snapshot::GRACE;
use super::state::{Denial, Peer, Role, State};
use super::{AppendEntries, AppendEntriesReply, AppendOutcome, Msg, Raft, Timer};
use interleave_blocks::pacing::{self, FEW, PIECE};
use interleave_blocks::quorum::bit;
use interleave_model::types::NodeId;
use interleave_sim::protocol::Cx;

/// The entries of a backlog that can be on their way to a follower.
const WINDOW: u64 = 2 * PIECE;

/// How far a leader lowers nextIndex after a refusal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum BackUp {
    /// Past all entries that cannot agree (§5.3).
    Term,
    /// By one entry (Figure 2).
    Entry,
}

impl Raft {
    /// Leaders: sends a heartbeat.
    pub(super) fn on_heartbeat_timeout(&self, state: &mut State, cx: &mut Cx<'_, Raft>) {
        if state.is_leader() {
            for peer in &mut state.peers {
                peer.grace = peer.grace.saturating_sub(1);
                if peer.denial == Denial::Recent {
                    peer.denial = Denial::Lasting;
                }
            }
            self.send_heartbeats(state, cx);
        }
    }

    /// Sends AppendEntries to all other servers, with or without entries. This keeps followers from
    /// starting an election, and repeats lost messages.
    pub(super) fn send_heartbeats(&self, state: &mut State, cx: &mut Cx<'_, Raft>) {
        let (mut slice, recipients) = (None, self.recipients(state));
        for to in cx.others().filter(|&to| recipients & bit(to) != 0) {
            let Peer { next_index, probing, .. } = state.peers[to.index()];
            if pacing::is_jammed(to, cx) {
                continue;
            }
            if next_index <= state.log.snapshot_index() {
                self.repeat_snapshot(state, to, cx);
            } else if probing
                && self.batch.min((state.log.last_index() + 1).saturating_sub(next_index)) > FEW
            {
                // The last probe may still be on its way, and an empty one asks the same.
                self.send_append_entries(state, to, &mut Some((next_index, None)), cx);
            } else {
                self.send_append_entries(state, to, &mut slice, cx);
            }
        }
        cx.set_timer(Timer::Heartbeat, self.heartbeat_us, self.heartbeat_us);
    }

    /// Sends new entries at once to the followers whose logs are known to agree with the leader's.
    pub(super) fn replicate(&self, state: &mut State, recipients: u64, cx: &mut Cx<'_, Raft>) {
        let mut slice = None;
        for to in cx.others().filter(|&to| recipients & bit(to) != 0) {
            if !state.peers[to.index()].probing && has_room(state, to) {
                self.send_append_entries(state, to, &mut slice, cx);
            }
        }
    }

    /// The most entries or rows that a follower can receive between two heartbeats without timing out.
    pub(super) fn fitting(&self, to: NodeId, cx: &Cx<'_, Raft>) -> u64 {
        pacing::fitting(to, self.election.0.saturating_sub(self.heartbeat_us), cx)
    }

    /// Sends one AppendEntries. Followers that need the same entries share them through `slice`.
    fn send_append_entries(
        &self,
        state: &mut State,
        to: NodeId,
        slice: &mut Option<(Index, Entries)>,
        cx: &mut Cx<'_, Raft>,
    ) {
        if state.peers[to.index()].next_index <= state.log.snapshot_index() {
            return self.send_snapshot(state, to, 0, cx);
        }
        let (log, round) = (&state.log, self.round(state, cx));
        let next_index = state.peers[to.index()].next_index;
        let entries = match slice {
            _ if next_index > log.last_index() || !has_room(state, to) => None,
            Some((first, None)) if *first == next_index => None,
            _ if self.fitting(to, cx) < self.batch => log.slice(next_index, self.fitting(to, cx)),
            Some((first, entries)) if *first == next_index => entries.clone(),
            _ => slice.insert((next_index, log.slice(next_index, self.batch))).1.clone(),
        };
        let peer = &mut state.peers[to.index()];
        if !peer.probing {
            peer.next_index += entries.as_ref().map_or(0, |entries| entries.len() as u64);
        }
        peer.sent_commit = state.commit_index;
        let prev_log_index = next_index - 1;
        let request = AppendEntries {
            term: state.current_term,
            leader_id: state.me,
            prev_log_index,
            prev_log_term: log.term(prev_log_index).unwrap_or(0),
            entries,
            leader_commit: state.commit_index,
            round,
        };
        cx.send(to, Msg::AppendEntries(request));
    }

    /// AppendEntries RPC, receiver implementation.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    pub(super) fn on_append_entries(
        &self,
        state: &mut State,
        from: NodeId,
        request: AppendEntries,
        cx: &mut Cx<'_, Raft>,
    ) {
        // 1. Reply false if term < currentTerm.
        if !self.accept_leader(state, from, request.term, cx) {
            if request.term < state.current_term {
                self.reply_append(state, from, &request, AppendOutcome::OldTerm, cx);
            }
            return;
        }
        // 2. Reply false if log doesn't contain an entry at prevLogIndex whose term matches
        //    prevLogTerm.
        let previous = request.prev_log_index;
        let ignored = self.flaws.previous_term_ignored && state.log.term(previous).is_some();
        if !state.log.has(previous, request.prev_log_term) && !ignored {
            let outcome = self.refuse(state, &request, cx);
            self.reply_append(state, from, &request, outcome, cx);
            return;
        }
        let last_new_index = self.store_entries(state, &request, cx);
        if self.flaws.late_append_truncates && last_new_index < state.log.last_index() {
            cx.report(Note::TailDropped, || [last_new_index.into()]);
            state.log.truncate_from(last_new_index + 1);
        }
        // 5. If leaderCommit > commitIndex, set commitIndex = min(leaderCommit, index of last
        //    new entry).
        let limit =
            if self.flaws.commit_without_minimum { state.log.last_index() } else { last_new_index };
        let commit_index = request.leader_commit.min(limit);
        if commit_index > state.commit_index {
            state.commit_index = commit_index;
            cx.report(Note::CommitLearned, || [commit_index.into()]);
            self.apply_committed(state, cx);
        }
        let outcome = AppendOutcome::Success { match_index: last_new_index };
        self.reply_append(state, from, &request, outcome, cx);
    }

    /// Follows the sender of an AppendEntries or InstallSnapshot. Returns false if it does not lead
    /// this server.
    pub(super) fn accept_leader(
        &self,
        state: &mut State,
        from: NodeId,
        term: Term,
        cx: &mut Cx<'_, Raft>,
    ) -> bool {
        let current_term = state.current_term;
        if term < current_term {
            cx.report(Note::StaleRequestRefused, || {
                [from.into(), "leads".into(), term.into(), current_term.into()]
            });
            return false;
        }
        if state.is_leader() {
            // Two leaders in one term are possible only with a flaw, and this does not repair it.
            return false;
        }
        if state.role == Role::Candidate || state.leader != Some(from) {
            self.recognize_leader(state, from, term, cx);
        }
        self.reset_election_timer(cx);
        self.hear_leader(state, cx);
        true
    }

    fn reply_append(
        &self,
        state: &State,
        to: NodeId,
        request: &AppendEntries,
        outcome: AppendOutcome,
        cx: &mut Cx<'_, Raft>,
    ) {
        let (term, prev_log_index) = (state.current_term, request.prev_log_index);
        let reply = AppendEntriesReply { term, prev_log_index, outcome, round: request.round };
        cx.send(to, Msg::AppendEntriesReply(reply));
    }

    /// Refuses an AppendEntries. Tells the leader where to continue: the term of this log's entry
    /// at prevLogIndex, or of the last entry if the log is shorter, and the first index of that
    /// term.
    fn refuse(
        &self,
        state: &State,
        request: &AppendEntries,
        cx: &mut Cx<'_, Raft>,
    ) -> AppendOutcome {
        let last_log_index = state.log.last_index();
        let at = request.prev_log_index.min(last_log_index);
        let conflict_term = state.log.term(at).unwrap_or(0);
        let (prev_log_index, prev_log_term) = (request.prev_log_index, request.prev_log_term);
        cx.report(Note::AppendRefused, || {
            let why = match at {
                at if at < prev_log_index => {
                    format!("the log ends at {last_log_index}, before {prev_log_index}")
                }
                _ => format!("index {at} holds term {conflict_term}, not {prev_log_term}"),
            };
            [why.into(), prev_log_index.into()]
        });
        let conflict_index = state.log.first_index_of_term_at(at);
        AppendOutcome::Conflict { conflict_term, conflict_index, last_log_index }
    }

    /// Stores the entries in the log, and returns the index of the last one.
    fn store_entries(
        &self,
        state: &mut State,
        request: &AppendEntries,
        cx: &mut Cx<'_, Raft>,
    ) -> Index {
        let mut index = request.prev_log_index;
        let Some(entries) = &request.entries else { return index };
        let (mut appended, first) = (0u32, index + 1);
        for entry in entries.iter() {
            index += 1;
            // 3. If an existing entry conflicts with a new one (same index but different terms),
            //    delete the existing entry and all that follow it.
            match state.log.term(index) {
                Some(term) if term == entry.term => continue,
                Some(term) if !self.flaws.no_truncation => {
                    let last = state.log.last_index();
                    state.log.truncate_from(index);
                    state.recalled.0 = state.recalled.0.min(index - 1);
                    let new_term = entry.term;
                    cx.report(Note::LogConflictTruncated, || {
                        [index.into(), last.into(), term.into(), new_term.into()]
                    });
                }
                Some(_) => continue,
                None if index < state.log.snapshot_index() => continue,
                None => {}
            }
            // 4. Append any new entries not already in the log.
            state.append(entry.clone());
            appended += 1;
        }
        match appended {
            0 => cx.report(Note::EntriesKnown, || [first.into(), index.into()]),
            _ => cx.report(Note::EntriesAppended, || [appended.into(), index.into()]),
        }
        index
    }

    /// AppendEntries RPC, results.
    pub(super) fn on_append_entries_reply(
        &self,
        state: &mut State,
        from: NodeId,
        reply: &AppendEntriesReply,
        cx: &mut Cx<'_, Raft>,
    ) {
        if !self.awaits_reply(state, from, reply.term, cx) {
            return;
        }
        // The refusal of an old term repeats a round of that term, which confirms nothing now.
        if reply.outcome != AppendOutcome::OldTerm {
            self.count_answer(state, from);
            self.confirm_round(state, from, reply.round, cx);
        }
        match reply.outcome {
            AppendOutcome::Success { match_index } => {
                self.on_append_success(state, from, match_index, cx);
            }
            AppendOutcome::Conflict { conflict_term, conflict_index, last_log_index } => {
                let at = reply.prev_log_index;
                let limit = self.next_probe(
                    state,
                    &state.peers[from.index()],
                    at,
                    (conflict_term, conflict_index, last_log_index),
                );
                self.on_append_conflict(state, from, at, limit, cx);
            }
            AppendOutcome::OldTerm => {}
        }
    }

    /// Returns true if the server leads the term of a reply, and its sender is still a member.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    pub(super) fn awaits_reply(
        &self,
        state: &State,
        from: NodeId,
        term: Term,
        cx: &mut Cx<'_, Raft>,
    ) -> bool {
        let leads = term == state.current_term && state.is_leader();
        if leads && self.recipients(state) & bit(from) != 0 {
            return true;
        }
        let names = cx.names();
        cx.report(Note::StaleReplyIgnored, || {
            let what = format!("{} answers the leader of term {term}", names.name(from));
            [what.into(), from.into()]
        });
        false
    }

    /// If successful: update nextIndex and matchIndex for the follower.
    pub(super) fn on_append_success(
        &self,
        state: &mut State,
        from: NodeId,
        match_index: Index,
        cx: &mut Cx<'_, Raft>,
    ) {
        let peer = &mut state.peers[from.index()];
        peer.denial = Denial::None;
        if peer.grace > 0 {
            peer.grace = if peer.next_index > state.last_applied { 0 } else { GRACE };
        }
        let news = match_index > peer.match_index;
        if news {
            peer.match_index = match_index;
        }
        if peer.probing && match_index + 1 >= peer.next_index {
            peer.probing = false;
            let last = state.log.last_index();
            peer.backlog_end = if last > match_index + WINDOW { last } else { 0 };
            cx.report(Note::FollowerMatched, || [from.into(), match_index.into()]);
        }
        peer.next_index = peer.next_index.max(peer.match_index + 1);
        let peer = *peer;
        self.continue_transfer(state, from, cx);
        if news && match_index > state.commit_index && self.advance_commit_index(state, cx) {
            return;
        }
        let last_known = peer.next_index - 1;
        let commit_due = state.commit_index > peer.sent_commit && peer.sent_commit < last_known;
        let has_news = peer.next_index <= state.log.last_index() || commit_due;
        if !peer.probing && has_news && has_room(state, from) {
            self.send_append_entries(state, from, &mut None, cx);
        }
    }

    /// Returns the prevLogIndex to try after a follower has refused one.
    pub(super) fn next_probe(
        &self,
        state: &State,
        peer: &Peer,
        refused: Index,
        (conflict_term, conflict_index, last_log_index): (Term, Index, Index),
    ) -> Index {
        match self.back_up {
            BackUp::Term => {
                self.skip_back(state, refused, conflict_term, conflict_index, last_log_index)
            }
            BackUp::Entry if peer.probing => refused.saturating_sub(1),
            // Figure 2 would not have raised nextIndex for entries that were only sent.
            BackUp::Entry => peer.match_index,
        }
    }

    /// The fast back-up of §5.3: returns the last index at which the logs can agree, given the
    /// follower's answer.
    ///
    /// Terms never decrease along a log. So the logs cannot agree after the last entry of this log
    /// whose term is at most the conflicting one. If this log has no entry of the conflicting term,
    /// they do not agree in that term at all.
    fn skip_back(
        &self,
        state: &State,
        prev_log_index: Index,
        conflict_term: u64,
        conflict_index: Index,
        last_log_index: Index,
    ) -> Index {
        let limit = prev_log_index.saturating_sub(1).min(last_log_index);
        let agreed = state.log.last_index_within_term(limit, conflict_term);
        match state.log.term(agreed) {
            Some(term) if term == conflict_term => agreed,
            _ => agreed.min(conflict_index.saturating_sub(1)),
        }
    }

    /// If AppendEntries fails because of log inconsistency: decrement nextIndex and retry.
    fn on_append_conflict(
        &self,
        state: &mut State,
        from: NodeId,
        prev_log_index: Index,
        limit: Index,
        cx: &mut Cx<'_, Raft>,
    ) {
        let peer = &mut state.peers[from.index()];
        let answered = peer.probing && prev_log_index + 1 != peer.next_index;
        if prev_log_index <= peer.match_index && !answered {
            match peer.denial {
                Denial::Lasting => (peer.match_index, peer.denial) = (0, Denial::None),
                _ => peer.denial = Denial::Recent,
            }
        }
        if prev_log_index <= peer.match_index || answered {
            cx.report(Note::StaleRefusalIgnored, || [from.into(), prev_log_index.into()]);
            return;
        }
        let old = peer.next_index;
        peer.next_index = limit.max(peer.match_index) + 1;
        peer.probing = true;
        let new = peer.next_index;
        cx.report(Note::BackedUp, || [from.into(), old.into(), new.into()]);
        self.send_append_entries(state, from, &mut None, cx);
    }

    /// If there exists an N such that N > commitIndex, a majority of matchIndex[i] ≥ N, and
    /// log[N].term == currentTerm: set commitIndex = N. Returns true if there is.
    pub(super) fn advance_commit_index(&self, state: &mut State, cx: &mut Cx<'_, Raft>) -> bool {
        let stored = |node: NodeId| match node == state.me {
            true => state.log.last_index(),
            false => state.peers[node.index()].match_index,
        };
        let index = self.configuration(state).reached(stored, self.quorum);
        if index <= state.commit_index {
            return false;
        }
        let term = state.log.term(index);
        if term != Some(state.current_term) && !self.flaws.commit_old_term {
            let term = term.unwrap_or(0);
            cx.report(Note::CommitWithheld, || {
                [index.into(), term.into(), self.quorum_word().into()]
            });
            return false;
        }
        // A server whose removal this commits gets that news as its last message.
        let recipients = self.recipients(state);
        state.commit_index = index;
        cx.report(Note::Committed, || [index.into(), self.quorum_word().into()]);
        self.apply_committed(state, cx);
        self.replicate(state, recipients, cx);
        self.continue_change(state, cx);
        true
    }
}

/// Returns false while a follower that catches up has a whole window on its way. Each new entry widens
/// that window, so the follower gains on the leader however far away it is.
fn has_room(state: &State, to: NodeId) -> bool {
    let Peer { next_index, match_index, backlog_end, probing, .. } = state.peers[to.index()];
    let newer = state.log.last_index().saturating_sub(backlog_end);
    probing || match_index >= backlog_end || next_index <= match_index + WINDOW + newer
}
