//! What a leader knows about its followers, and which of them it wants in sync.

use std::collections::BTreeMap;

use super::super::log_producer::{Attempt, Overtakers};
use super::message::{Brokers, Fetch, Metadata, Msg, Timer};
use super::{CONTROLLER, InSyncReplicas};
use interleave_model::types::{NodeId, Time};
use interleave_sim::protocol::Cx;

/// What a broker knows while it leads. A crash erases it.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct Leader {
    /// The length of its log when its epoch began.
    start: u64,
    pub followers: BTreeMap<NodeId, Follower>,
    /// The set of in-sync replicas that it has asked for. The controller may already use it.
    pub proposal: Option<Brokers>,
    /// The records that wait for the high watermark, by their offsets.
    pub unacknowledged: BTreeMap<u64, Attempt>,
    pub overtakers: Overtakers,
    /// The fetches that wait for news.
    pub fetches: BTreeMap<NodeId, Fetch>,
}

/// The leader's view of a follower.
#[derive(Clone, Debug, Default, Hash)]
#[doc(hidden)]
pub struct Follower {
    /// The length of its log; `None` until a fetch has shown that the logs match.
    pub offset: Option<u64>,
    /// The length that it must reach before its lag timer fires.
    target: Option<u64>,
    pub is_lagging: bool,
    /// The length of the leader's log at its last fetch.
    end_at_fetch: Option<u64>,
    /// True from a fetch that has reached that length until it lags.
    pub keeps_up: bool,
}

impl Follower {
    /// Records a fetch from an offset, while the leader's log has the length `end`.
    pub(super) fn on_fetch(&mut self, offset: u64, end: u64) {
        self.offset = self.offset.max(Some(offset));
        self.keeps_up |= self.end_at_fetch.replace(end).is_some_and(|before| offset >= before);
    }
}

impl Leader {
    pub(super) fn new(start: u64, followers: impl Iterator<Item = NodeId>) -> Leader {
        Leader {
            start,
            followers: followers.map(|it| (it, Follower::default())).collect(),
            proposal: None,
            unacknowledged: BTreeMap::new(),
            overtakers: Overtakers::default(),
            fetches: BTreeMap::new(),
        }
    }

    /// A newer version decides the proposal. A follower that has restarted must show its log again.
    pub(super) fn update(&mut self, old: &Metadata, new: &Metadata) {
        self.proposal = None;
        for (node, follower) in &mut self.followers {
            if old.broker_epochs[node] != new.broker_epochs[node] {
                (follower.offset, follower.end_at_fetch, follower.keeps_up) = (None, None, false);
                self.fetches.remove(node);
            }
        }
    }

    pub(super) fn watch_followers(
        &mut self,
        end: u64,
        lag_us: Time,
        cx: &mut Cx<'_, InSyncReplicas>,
    ) {
        for (node, follower) in &mut self.followers {
            let offset = follower.offset.unwrap_or(0);
            if follower.target.take_if(|target| offset >= *target).is_some() {
                follower.is_lagging = false;
                cx.cancel_timer_for(Timer::Lag, node.0.into());
            }
            if follower.target.is_none() && offset < end {
                follower.target = Some(end);
                cx.set_timer_for(Timer::Lag, node.0.into(), lag_us);
            }
        }
    }

    /// Asks the controller for the set that should be in sync, one request at a time. The high
    /// watermark of a new leader can be too low, so a follower must also reach the start of the epoch.
    pub(super) fn propose(
        &mut self,
        metadata: &Metadata,
        watermark: u64,
        cx: &mut Cx<'_, InSyncReplicas>,
    ) {
        let has_caught_up = |it: &Follower| it.offset >= Some(watermark.max(self.start));
        let belongs = |(node, it): &(&NodeId, &Follower)| {
            let may_join = metadata.alive.contains(node) && has_caught_up(it);
            !it.is_lagging && (metadata.in_sync.contains(node) || may_join)
        };
        let is_right = |it| belongs(&it) == metadata.in_sync.contains(it.0);
        if self.proposal.is_some() || self.followers.iter().all(is_right) {
            return;
        }
        let followers = self.followers.iter().filter(belongs).map(|(node, _)| *node);
        let in_sync: Brokers = followers.chain([cx.me()]).collect();
        self.proposal = Some(in_sync.clone());
        cx.send(CONTROLLER, Msg::AlterPartition { version: metadata.version, in_sync });
    }
}
