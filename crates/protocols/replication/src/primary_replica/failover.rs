//! Failover: a replica becomes the primary of a new epoch.

use super::info::Note;
use super::log::Position;
use super::state::{Role, State};
use super::{More, Msg, PrimaryReplica, Timer};
use interleave_blocks::quorum::{bit, majority};
use interleave_model::types::NodeId;
use interleave_sim::protocol::Cx;

impl PrimaryReplica {
    /// Starts the timeout after which a replica takes over. With manual failover there is none.
    pub(super) fn be_patient(&self, state: &State, cx: &mut Cx<'_, Self>) {
        if self.automatic || state.role == Role::Candidate {
            cx.set_timer(Timer::Patience, self.patience.0, self.patience.1);
        }
    }

    pub(super) fn on_patience_over(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        match state.role {
            Role::Primary => {}
            Role::Replica if !self.automatic => {}
            Role::Candidate if state.primary == Some(state.me) => self.take_over_alone(state, cx),
            _ => self.take_over(state, false, cx),
        }
    }

    /// Handles the operator's command.
    pub(super) fn promote(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        if state.is_primary() {
            return;
        }
        self.take_over(state, self.is_pair(), cx);
        if self.is_pair() {
            state.primary = Some(state.me);
        }
    }

    /// Makes the promoted replica of a pair the primary without the other server. Here n1 uses only odd
    /// epochs and n2 even ones, so that they never lead the same epoch even if both are promoted.
    fn take_over_alone(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        if state.epoch % 2 == u64::from(state.me.0) {
            state.epoch += 1;
        }
        state.role = Role::Primary;
        cx.report(Note::PromotedAlone, || []);
        cx.report(Note::BecamePrimary, || [state.epoch.into(), 1_u64.into()]);
        self.lead(state, cx);
    }

    /// Asks the other servers to make this replica the primary.
    fn take_over(&self, state: &mut State, may_go_alone: bool, cx: &mut Cx<'_, Self>) {
        state.epoch += 1;
        state.role = Role::Candidate;
        state.primary = None;
        state.agreed = bit(state.me);
        let epoch = state.epoch;
        let until = match may_go_alone {
            true => "the other server agrees or stays silent",
            false => "a majority (more than half of all servers) agrees",
        };
        cx.report(Note::TakesOver, || [epoch.into(), until.into()]);
        cx.broadcast(&Msg::TakeOver { epoch, position: state.log.position() });
        self.be_patient(state, cx);
        self.count(state, cx);
    }

    /// Handles a candidate. A server that agrees rejects all other servers of this epoch and of
    /// earlier ones.
    pub(super) fn on_take_over(
        &self,
        state: &mut State,
        from: NodeId,
        epoch: u64,
        position: Position,
        cx: &mut Cx<'_, Self>,
    ) {
        let again = self.agreed_twice && epoch == state.epoch && state.role == Role::Replica;
        if epoch <= state.epoch && !again {
            return cx.send(from, Msg::Outdated { epoch: state.epoch });
        }
        self.follow(state, epoch, cx);
        let more = (state.log.position() > position).then(|| {
            let known = state.log.common(&[position]);
            let end = known + self.batch(from, cx);
            let is_partial = known == position.1 && end < state.log.len();
            let log = if is_partial { state.log.prefix(end) } else { state.log.clone() };
            More { log, known, is_partial }
        });
        // A log that has diverged cannot travel in pieces, so its owner becomes the candidate instead.
        if more.as_ref().is_some_and(|it| it.log.len() - it.known > self.fitting(from, cx)) {
            return self.take_over(state, false, cx);
        }
        self.be_patient(state, cx);
        cx.report(Note::Agreed, || [from.into(), epoch.into()]);
        cx.send(from, Msg::Agree { epoch, more });
    }

    pub(super) fn on_agree(
        &self,
        state: &mut State,
        from: NodeId,
        epoch: u64,
        more: Option<More>,
        cx: &mut Cx<'_, Self>,
    ) {
        if epoch != state.epoch || state.role != Role::Candidate {
            return;
        }
        let is_partial =
            more.as_ref().is_some_and(|more| more.is_partial) && !self.lagging_promoted;
        let knows_more = |more: &More| more.log.position() > state.log.position();
        if let Some(More { log, .. }) = more.filter(knows_more).filter(|_| !self.lagging_promoted) {
            cx.report(Note::MissingWritesFetched, || [from.into(), log.len().into()]);
            let common = state.log.common(&log.ends());
            self.discard(state, common, cx);
            log.range(common, log.len()).for_each(|entry| state.log.push(entry.clone()));
        }
        if is_partial {
            let primary = state.primary;
            self.take_over(state, primary == Some(state.me), cx);
            state.primary = primary;
            return;
        }
        state.agreed |= bit(from);
        self.count(state, cx);
    }

    /// Makes a candidate the primary once a majority has agreed.
    fn count(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        if state.agreed.count_ones() < majority(self.servers) {
            return;
        }
        state.role = Role::Primary;
        cx.cancel_timer(Timer::Patience);
        cx.report(Note::BecamePrimary, || [state.epoch.into(), state.agreed.count_ones().into()]);
        self.lead(state, cx);
    }

    /// Learns that a later epoch has started.
    pub(super) fn on_outdated(&self, state: &mut State, epoch: u64, cx: &mut Cx<'_, Self>) {
        if epoch > state.epoch {
            self.follow(state, epoch, cx);
            self.be_patient(state, cx);
        }
    }

    /// Makes the server a replica in an epoch. A former primary redirects its waiting clients.
    pub(super) fn follow(&self, state: &mut State, epoch: u64, cx: &mut Cx<'_, Self>) {
        let led = state.is_primary();
        (state.epoch, state.role) = (epoch, Role::Replica);
        (state.primary, state.agreed) = (None, 0);
        if led {
            cx.report(Note::SteppedDown, || [epoch.into()]);
            cx.cancel_timer(Timer::Heartbeat);
            state.peers.clear();
            state.requests.redirect_all(None, cx);
        }
    }
}
