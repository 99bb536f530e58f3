//! Changes of membership: one voter at a time (dissertation §4.1), or by joint consensus (§6).
//!
//! A configuration is an entry of the log. Each server uses the latest one in its log, committed or
//! not, and returns to the one before if that entry is deleted.

use std::rc::Rc;

use super::Raft;
use super::configuration::Configuration;
use super::log::{Entry, Index};
use super::notes::Note;
use super::state::{Peer, State};
use interleave_blocks::quorum::nodes;
use interleave_sim::protocol::Cx;

/// How the set of voters may change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Changes {
    Off,
    /// By one voter at a time. Then any majorities of the old and the new voters share a server.
    Single,
    /// By any number of voters, through a joint configuration.
    Joint,
}

impl Raft {
    /// The configuration that a server uses.
    #[inline]
    pub(super) fn configuration(&self, state: &State) -> Configuration {
        self.configuration_at(state, Index::MAX)
    }

    /// The latest configuration up to an index of a server's log.
    #[inline]
    pub(super) fn configuration_at(&self, state: &State, index: Index) -> Configuration {
        if self.changes == Changes::Off {
            return self.first_configuration;
        }
        state.log.configuration_at(index).unwrap_or(self.first_configuration)
    }

    /// The configuration before the latest one, while that is not known to be committed.
    fn outgoing_configuration(&self, state: &State) -> Configuration {
        match state.log.last_change() {
            index if index > state.commit_index => self.configuration_at(state, index - 1),
            _ => Configuration::default(),
        }
    }

    /// The servers to which a leader sends its log. A removed server is among them until its
    /// removal is committed, so that it usually learns of it.
    #[inline]
    pub(super) fn recipients(&self, state: &State) -> u64 {
        if self.changes == Changes::Off {
            return self.first_configuration.voters;
        }
        self.configuration(state).members() | self.outgoing_configuration(state).members()
    }

    /// Returns true for a voter, and for a server whose removal may not be committed: it may be
    /// the only one whose log can win (dissertation §4.2.2).
    pub(super) fn may_campaign(&self, state: &State) -> bool {
        self.configuration(state).has_voter(state.me)
            || self.outgoing_configuration(state).has_voter(state.me)
    }

    /// Leaders: begins a change to these voters and learners. The error says why it cannot.
    pub(super) fn begin_change(
        &self,
        state: &mut State,
        (voters, learners): (u64, u64),
        cx: &mut Cx<'_, Raft>,
    ) -> Result<(), &'static str> {
        let old = self.configuration(state);
        let new = Configuration { voters, old_voters: 0, learners: learners & !voters };
        let changed = (old.voters ^ voters).count_ones();
        let is_direct = self.flaws.direct_switch;
        if old.is_joint() || state.log.last_change() > state.commit_index {
            return Err("the last change is not finished");
        }
        // An earlier leader may have begun another change, which this log lacks. A committed entry
        // of this term keeps every server with that change from being elected.
        if !state.has_committed_in_term() && !self.flaws.change_before_commit {
            return Err("it has not committed an entry of its term yet");
        }
        if voters == 0 {
            return Err("no voter would be left");
        }
        if new == old {
            return Err("nothing would change");
        }
        if changed > 1 && self.changes == Changes::Single && !is_direct {
            return Err("only one voter may change at a time");
        }

        for node in nodes(new.members() & !old.members()) {
            state.peers[node.index()] = Peer::unknown(state.log.last_index() + 1);
        }
        // A new voter has had no chance to answer in this period of CheckQuorum.
        state.extras.answered |= voters & !old.voters;
        let is_joint = changed > 0 && self.changes == Changes::Joint && !is_direct;
        let old_voters = if is_joint { old.voters } else { 0 };
        self.append_configuration(state, Configuration { old_voters, ..new }, cx);
        Ok(())
    }

    /// Leaders: takes the next step of a change whose entry is committed.
    pub(super) fn continue_change(&self, state: &mut State, cx: &mut Cx<'_, Raft>) {
        if self.changes == Changes::Off || state.log.last_change() > state.commit_index {
            return;
        }
        let configuration = self.configuration(state);
        if !configuration.has_voter(state.me) {
            cx.report(Note::LeaderRemoved, || []);
            self.resign(state, "is no longer a voter", cx);
        } else if configuration.is_joint() && state.extras.successor.is_none() {
            cx.report(Note::JointCommitted, || [self.quorum_word().into()]);
            self.append_configuration(state, Configuration { old_voters: 0, ..configuration }, cx);
        }
    }

    fn append_configuration(&self, state: &mut State, new: Configuration, cx: &mut Cx<'_, Raft>) {
        let configuration = Some(Rc::new(new));
        state.append(Entry { configuration, ..Entry::no_op(state.current_term) });
        let (index, names) = (state.log.last_index(), cx.names());
        cx.report(Note::ConfigurationAppended, || [new.text(names).into(), index.into()]);
        self.send_heartbeats(state, cx);

        // The new quorum may be complete already.
        self.answer_confirmed_reads(state, cx);
        self.advance_commit_index(state, cx);
    }
}
