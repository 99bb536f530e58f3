//! Configurations: the servers whose votes and copies count (§6).

use std::num::NonZero;

use interleave_blocks::quorum::{Tally, bit, nodes, replicated_index, tally};
use interleave_model::types::{NodeId, NodeNames};

/// The size of a quorum among so many voters: `quorum::majority`, unless a flaw changes it.
pub type QuorumSize = fn(u32) -> u32;

/// The members of a cluster. Each set has a bit for each server.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Configuration {
    /// The servers that elect the leader and commit entries.
    pub voters: u64,
    /// In a joint configuration, the voters before the change. Otherwise it is empty.
    pub old_voters: u64,
    /// The servers that receive the log, but count in no quorum (dissertation §4.2.1).
    pub learners: u64,
}

impl Configuration {
    /// The state of a vote. A joint configuration needs a quorum of the old voters and one of the
    /// new.
    pub fn tally(&self, granted: u64, refused: u64, quorum: QuorumSize) -> Tally {
        let mut result = Tally::Won;
        for voters in self.electorates() {
            let size = voters.count_ones();
            match tally(granted & voters, refused & voters, size, quorum(size)) {
                Tally::Lost => return Tally::Lost,
                Tally::Open => result = Tally::Open,
                Tally::Won => {}
            }
        }
        result
    }

    /// The highest number that a quorum has reached, such as an index of the log.
    pub fn reached(&self, by: impl Fn(NodeId) -> u64, quorum: QuorumSize) -> u64 {
        let among = |voters: u64| {
            let mut left = voters;
            let numbers = std::iter::from_fn(|| {
                let node = NodeId(NonZero::new(left)?.trailing_zeros());
                left &= !bit(node);
                Some(by(node))
            });
            match voters {
                0 => u64::MAX,
                _ => replicated_index(numbers, quorum(voters.count_ones())),
            }
        };
        among(self.voters).min(among(self.old_voters))
    }

    /// The sets in each of which a decision needs a quorum.
    pub(super) fn electorates(&self) -> impl Iterator<Item = u64> {
        [self.old_voters, self.voters].into_iter().filter(|&voters| voters != 0)
    }

    pub(super) fn is_joint(&self) -> bool {
        self.old_voters != 0
    }

    /// The old and the new voters.
    pub(super) fn all_voters(&self) -> u64 {
        self.voters | self.old_voters
    }

    pub(super) fn has_voter(&self, node: NodeId) -> bool {
        self.all_voters() & bit(node) != 0
    }

    /// The voters and the learners.
    pub(super) fn members(&self) -> u64 {
        self.all_voters() | self.learners
    }

    /// The configuration in a few letters.
    pub(super) fn short(&self) -> String {
        match (self.voters.count_ones(), self.learners.count_ones()) {
            _ if self.is_joint() => "old+new".to_string(),
            (1, 0) => "1 voter".to_string(),
            (voters, 0) => format!("{voters} voters"),
            (voters, learners) => format!("{voters}+{learners} servers"),
        }
    }

    /// The configuration in full: `voters n1 n2, learners n3`.
    pub(super) fn text(&self, names: NodeNames) -> String {
        let mut text = listed("voters", self.voters, names);
        for (label, set) in [(", old voters", self.old_voters), (", learners", self.learners)] {
            if set != 0 {
                text += &listed(label, set, names);
            }
        }
        text
    }
}

/// A label and the names of a set of servers: `voters n1 n2`.
pub(super) fn listed(label: &str, set: u64, names: NodeNames) -> String {
    nodes(set).into_iter().fold(label.to_string(), |text, node| text + " " + &names.name(node))
}
