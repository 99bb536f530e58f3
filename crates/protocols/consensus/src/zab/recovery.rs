//! Discovery and synchronization: a majority leaves all earlier epochs, and
//! stores the history with which the new one begins.
//!
//! A follower repeats its last message until the leader's next one arrives. A follower that joins an
//! established leader takes the same steps, and gets each answer at once.

use std::collections::BTreeMap;
use std::rc::Rc;

use super::history::{History, Zxid};
use super::info::Note;
use super::state::{Leader, Link, Phase, Role, State, Step};
use super::{AckEpoch, Msg, Timer, Zab};
use interleave_blocks::pacing::{self, FEW, is_jammed};
use interleave_blocks::quorum::{bit, nodes};
use interleave_blocks::sessions::Requests;
use interleave_model::types::NodeId;
use interleave_sim::protocol::Cx;

/// The leader's steps.
impl Zab {
    /// Becomes the prospective leader. `infos` are from followers that have connected already.
    pub(super) fn lead(
        &self,
        state: &mut State,
        infos: BTreeMap<NodeId, u64>,
        cx: &mut Cx<'_, Zab>,
    ) {
        cx.report(Note::Elected, || []);
        state.role = Role::Leading(Leader {
            phase: Phase::Discovery,
            infos,
            epoch: None,
            promises: bit(state.me),
            waiting: BTreeMap::new(),
            latest: (self.own_rank(state), state.history.clone()),
            links: BTreeMap::new(),
            heard: 0,
            committed: 0,
            overdue: 0,
            store: Rc::default(),
            requests: Requests::default(),
        });
        cx.cancel_timer(Timer::Heartbeat);
        self.reset_timeout(cx);
        self.propose_epoch(state, cx);
    }

    pub(super) fn on_follower_info(
        &self,
        state: &mut State,
        from: NodeId,
        accepted_epoch: u64,
        cx: &mut Cx<'_, Zab>,
    ) {
        match &mut state.role {
            Role::Following(_) => {}
            Role::Looking(election) => {
                election.infos.insert(from, accepted_epoch);
            }
            Role::Leading(leader) => match leader.epoch {
                Some(epoch) if accepted_epoch > epoch => self.look(state, cx),
                Some(_) if is_jammed(from, cx) => {}
                Some(epoch) => cx.send(from, Msg::NewEpoch { epoch, last: state.history.last() }),
                None => {
                    leader.infos.insert(from, accepted_epoch);
                    self.propose_epoch(state, cx);
                }
            },
        }
    }

    /// Proposes an epoch later than any that a majority has promised.
    fn propose_epoch(&self, state: &mut State, cx: &mut Cx<'_, Zab>) {
        let Role::Leading(leader) = &mut state.role else { return };
        let connected = leader.infos.keys().fold(bit(state.me), |all, &node| all | bit(node));
        if !self.is_quorum(connected) {
            return;
        }
        let epoch = leader.infos.values().copied().fold(state.accepted_epoch, u64::max) + 1;
        leader.epoch = Some(epoch);
        state.accepted_epoch = epoch;
        cx.report(Note::EpochProposed, || [epoch.into()]);
        for &follower in leader.infos.keys() {
            cx.send(follower, Msg::NewEpoch { epoch, last: state.history.last() });
        }
        self.reset_timeout(cx);
        self.select_history(state, cx);
    }

    pub(super) fn on_ack_epoch(
        &self,
        state: &mut State,
        from: NodeId,
        ack: AckEpoch,
        cx: &mut Cx<'_, Zab>,
    ) {
        let AckEpoch { epoch, is_promise, current_epoch, history, known, received } = ack;
        let Role::Leading(leader) = &mut state.role else { return };
        if leader.epoch != Some(epoch) {
            return;
        }
        if leader.phase > Phase::Discovery {
            let link = leader.links.entry(from).or_default();
            let is_next = link.piece.is_some_and(|(sent, _)| received >= sent);
            if is_next {
                link.pieces.confirm(cx.monotonic());
            }
            self.send_history((from, link), (epoch, &state.history), received, cx);
            if is_next && leader.phase == Phase::Synchronization {
                self.reset_timeout(cx);
            }
            return;
        }

        leader.waiting.insert(from, received);
        if is_promise {
            leader.promises |= bit(from);
            let (rank, best) = (self.rank(from, current_epoch, &history), leader.latest.0);
            if (rank.epoch, rank.zxid) > (best.epoch, best.zxid) {
                // As in ZooKeeper, the next election is left to find a history that has not travelled.
                if known > state.history.last() {
                    return self.look(state, cx);
                }
                leader.latest = (rank, history);
            }
            self.select_history(state, cx);
        }
    }

    /// Takes the latest history of a majority, and proposes it.
    fn select_history(&self, state: &mut State, cx: &mut Cx<'_, Zab>) {
        let Role::Leading(leader) = &mut state.role else { return };
        if !self.is_quorum(leader.promises) {
            return;
        }
        let (epoch, owner) = (state.accepted_epoch, leader.latest.0);
        let history = std::mem::take(&mut leader.latest.1);
        cx.report(Note::HistorySelected, || [owner.id.into(), owner.zxid.into()]);
        leader.phase = Phase::Synchronization;
        for (&follower, &received) in &leader.waiting {
            let link = leader.links.entry(follower).or_default();
            self.send_history((follower, link), (epoch, &history), received, cx);
        }

        (state.current_epoch, state.history, state.on_disk) = (epoch, history, None);
        self.reset_timeout(cx);
        self.establish(state, cx);
    }

    pub(super) fn on_ack_leader(
        &self,
        state: &mut State,
        from: NodeId,
        stored: Zxid,
        cx: &mut Cx<'_, Zab>,
    ) {
        let Role::Leading(leader) = &mut state.role else { return };
        if !leader.acknowledge(from, stored) {
            return;
        }
        // A follower with a new disk has less than it has once confirmed.
        leader.links.entry(from).or_default().stored = Some(stored.counter);
        if leader.phase == Phase::Synchronization {
            return self.establish(state, cx);
        }
        let committed = Zxid { epoch: stored.epoch, counter: leader.committed };
        cx.send(from, Msg::UpToDate { committed });
        self.commit(state, cx);
    }

    /// Once a majority has stored the history, it is committed and broadcast begins.
    fn establish(&self, state: &mut State, cx: &mut Cx<'_, Zab>) {
        let Role::Leading(leader) = &mut state.role else { return };
        let holders = leader.holders(state.me, 0);
        if !self.is_quorum(holders) {
            return;
        }
        let committed = Zxid { epoch: state.current_epoch, counter: 0 };
        leader.phase = Phase::Broadcast;
        cx.report(Note::BecameLeader, || [committed.epoch.into()]);
        for follower in nodes(holders & !bit(state.me)) {
            cx.send(follower, Msg::UpToDate { committed });
        }

        self.deliver(state, committed, cx);
        if let Role::Leading(leader) = &mut state.role {
            leader.store = Rc::new(state.machine.store.clone());
        }
        self.reset_timeout(cx);
        self.reset_heartbeat(cx);
    }

    /// Sends a follower what it lacks of a history, or the next piece of that. The last piece needs to reach only
    /// the beginning of the epoch, because the follower gets the rest as proposals.
    fn send_history(
        &self,
        (follower, link): (NodeId, &mut Link),
        (epoch, whole): (u64, &History),
        known: Zxid,
        cx: &mut Cx<'_, Zab>,
    ) {
        let (shared, fitting) = (whole.count_to(known), self.fitting(follower, cx));
        // Unlike proposals, this is a single message, and the follower's timeout runs until all of it has come.
        let history = whole.prefix(shared + fitting.min(link.pieces.size() / 2));
        let is_cheap = history.len() - shared <= FEW.min(fitting / 2);
        if is_cheap || link.takes_piece(known, history.last()) {
            let is_partial = history.len() < whole.count_to(Zxid { epoch, counter: 0 });
            cx.send(follower, Msg::NewLeader { epoch, history, known, is_partial });
        }
    }

    /// The most transactions in a message. Its receiver's timeout must also cover the question for it.
    fn fitting(&self, to: NodeId, cx: &Cx<'_, Zab>) -> u64 {
        pacing::fitting(to, self.timeout_us / 2, cx)
    }
}

/// The follower's steps.
impl Zab {
    /// Sends the message of the present step, and again after a heartbeat.
    pub(super) fn answer_leader(&self, state: &State, cx: &mut Cx<'_, Zab>) {
        let Role::Following(follower) = &state.role else { return };
        let State { accepted_epoch: epoch, current_epoch, ref history, .. } = *state;
        let msg = match follower.step {
            Step::Connected => Msg::FollowerInfo { accepted_epoch: epoch },
            Step::Promised { is_promise, known, received } => Msg::AckEpoch(AckEpoch {
                epoch,
                is_promise,
                current_epoch,
                history: history.clone(),
                known,
                received,
            }),
            Step::Stored => Msg::AckLeader { stored: history.end_of(epoch) },
            Step::Writing(_) | Step::Active => return,
        };
        cx.send(follower.leader, msg);
        self.reset_heartbeat(cx);
    }

    /// Only the first answer to an epoch is a promise, so at most one leader gets a
    /// majority of promises for it.
    pub(super) fn on_new_epoch(
        &self,
        state: &mut State,
        from: NodeId,
        (epoch, last): (u64, Zxid),
        cx: &mut Cx<'_, Zab>,
    ) {
        let Role::Following(follower) = &mut state.role else { return };
        let is_awaited = from == follower.leader && matches!(follower.step, Step::Connected);
        if !is_awaited || epoch < state.accepted_epoch {
            return;
        }
        let is_promise = epoch > state.accepted_epoch;
        if is_promise {
            cx.report(Note::EpochPromised, || [epoch.into(), from.into()]);
        }
        state.accepted_epoch = epoch;
        let own = state.history.last();
        let fits = state.history.len() - state.history.count_to(last) <= self.fitting(from, cx);
        let fetched = state.fetched.filter(|(of, _)| *of == epoch).map(|(_, end)| end);
        let (known, received) = (if fits { last } else { own }, fetched.unwrap_or(own));
        follower.step = Step::Promised { is_promise, known, received };
        self.reset_timeout(cx);
        self.answer_leader(state, cx);
    }

    /// Begins to write the leader's history to disk, or asks for its next piece.
    pub(super) fn on_new_leader(
        &self,
        state: &mut State,
        from: NodeId,
        epoch: u64,
        (mut history, is_partial): (History, bool),
        cx: &mut Cx<'_, Zab>,
    ) {
        let Role::Following(follower) = &mut state.role else { return };
        let is_awaited = from == follower.leader && matches!(follower.step, Step::Promised { .. });
        if !is_awaited || epoch != state.accepted_epoch {
            return;
        }
        if is_partial {
            if let Step::Promised { received, .. } = &mut follower.step
                && history.last() > *received
            {
                *received = history.last();
                state.fetched = Some((epoch, *received));
                self.reset_timeout(cx);
                self.answer_leader(state, cx);
            }
            return;
        }
        // A message from an earlier connection must not undo proposals of the same leader.
        let is_outdated = state.history.end_of(epoch) > history.end_of(epoch);
        if is_outdated || self.flaws.no_truncation {
            let mut own = state.history.clone();
            history.after(own.last()).for_each(|transaction| own.0.push(transaction.clone()));
            history = own;
        }
        (follower.step, state.fetched) = (Step::Writing(history), None);
        self.reset_timeout(cx);

        if self.flaws.epoch_before_history {
            state.current_epoch = epoch;
        }
        if self.flaws.ack_before_disk {
            state.on_disk.get_or_insert_with(|| (state.current_epoch, state.history.clone()));
            return self.on_history_written(state, cx);
        }
        cx.set_timer(Timer::Disk, self.disk_us, self.disk_us);
    }

    /// Epoch and history change in one atomic step. Only then does the follower acknowledge them.
    pub(super) fn on_history_written(&self, state: &mut State, cx: &mut Cx<'_, Zab>) {
        let Role::Following(follower) = &mut state.role else { return };
        let Step::Writing(history) = &mut follower.step else { return };
        let (epoch, history) = (state.accepted_epoch, std::mem::take(history));
        let shared = state.history.shared_with(&history);
        let dropped = state.history.len() - shared;
        state.discarded.0 = state.history.0.range(shared, u64::MAX).cloned().collect();
        if dropped > 0 {
            cx.report(Note::HistoryTruncated, || [dropped.into()]);
        }
        cx.report(Note::HistoryStored, || [epoch.into(), history.last().into()]);
        (state.current_epoch, state.history) = (epoch, history);
        follower.step = Step::Stored;
        self.answer_leader(state, cx);
    }

    /// Delivers the history, and joins the broadcast.
    pub(super) fn on_up_to_date(
        &self,
        state: &mut State,
        from: NodeId,
        committed: Zxid,
        cx: &mut Cx<'_, Zab>,
    ) {
        let Role::Following(follower) = &mut state.role else { return };
        let is_awaited = from == follower.leader && matches!(follower.step, Step::Stored);
        if !is_awaited || committed.epoch != state.accepted_epoch {
            return;
        }
        follower.step = Step::Active;
        state.on_disk = None;
        cx.cancel_timer(Timer::Heartbeat);
        self.accept_in_order(state, cx);
        self.on_commit(state, from, committed, cx);
    }
}
