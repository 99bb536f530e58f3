//! The leader: it appends records, answers fetches and moves the high watermark.

use super::super::log_producer::{Attempt, Fit};
use super::broker::Broker;
use super::info::Note;
use super::leadership::{Follower, Leader};
use super::log::Entry;
use super::message::{Fetch, Metadata, Msg};
use super::{Acks, CONSUMER, InSyncReplicas, PRODUCER};
use interleave_blocks::pacing;
use interleave_model::types::NodeId;
use interleave_model::view::Value;
use interleave_sim::protocol::Cx;

/// The most records in the answer to a fetch.
pub(super) const FETCH_MAX: u64 = 32;

impl InSyncReplicas {
    pub(super) fn on_produce(
        &self,
        broker: &mut Broker,
        epoch: u64,
        attempt: Attempt,
        cx: &mut Cx<'_, Self>,
    ) {
        broker.leader.iter_mut().for_each(|leader| leader.overtakers.on_arrival(&attempt));
        self.append(broker, epoch, attempt, cx);
        while let Some(leader) = &mut broker.leader
            && let Some(next) = leader.overtakers.take_next(broker.log.last_stamp())
        {
            self.append(broker, epoch, next, cx);
        }
    }

    fn append(&self, broker: &mut Broker, epoch: u64, attempt: Attempt, cx: &mut Cx<'_, Self>) {
        let Broker { leader: Some(leader), metadata: Some(metadata), log, .. } = broker else {
            return;
        };
        if epoch != metadata.leader_epoch {
            return;
        }
        if self.acks == Acks::All && metadata.in_sync.len() < self.min_in_sync {
            cx.report(Note::TooFew, || [metadata.in_sync.len(), self.min_in_sync].map(count));
            return cx.send(PRODUCER, Msg::TooFewReplicas(attempt));
        }

        let fit = match self.idempotent && !self.sequence_unchecked {
            true => attempt.fit(log.last_stamp()),
            false => Fit::Next,
        };
        let number = attempt.record.number;
        let offset = match fit {
            Fit::Early => return leader.overtakers.keep(attempt),
            Fit::OutOfOrder => return cx.send(PRODUCER, Msg::OutOfOrder(attempt)),
            Fit::Repeated(places) => {
                cx.report(Note::Recognized, || [number.into()]);
                log.len() - 1 - places
            }
            Fit::Next => {
                cx.report(Note::Appended, || [number.into(), log.len().into()]);
                cx.count_served();
                log.push(Entry { record: attempt.record.clone(), stamp: attempt.stamp, epoch });
                log.len() - 1
            }
        };
        match self.acks {
            Acks::None => {}
            Acks::Leader => cx.send(PRODUCER, Msg::Produced(attempt)),
            Acks::All => _ = leader.unacknowledged.insert(offset, attempt),
        }
    }

    pub(super) fn on_fetch(
        &self,
        broker: &mut Broker,
        from: NodeId,
        fetch: Fetch,
        cx: &mut Cx<'_, Self>,
    ) {
        let Broker { leader: Some(leader), metadata: Some(metadata), log, .. } = broker else {
            return;
        };
        let is_stale =
            metadata.broker_epochs.get(&from).is_some_and(|it| *it != fetch.broker_epoch);
        if is_stale || fetch.leader_epoch != metadata.leader_epoch {
            return;
        }
        if let Some(end) = log.diverging(fetch.end) {
            return cx.send(from, Msg::Diverging { fetch, end });
        }

        if let Some(follower) = leader.followers.get_mut(&from) {
            follower.on_fetch(fetch.end.offset, log.len());
        }
        // A late copy of an old fetch must not replace the one that waits.
        let progress = |it: &Fetch| (it.end.offset, it.watermark);
        if leader.fetches.get(&from).is_none_or(|it| progress(it) <= progress(&fetch)) {
            leader.fetches.insert(from, fetch);
        }
    }

    pub(super) fn on_lag_over(&self, broker: &mut Broker, node: NodeId, cx: &mut Cx<'_, Self>) {
        if let Some(follower) = broker.leader.as_mut().and_then(|it| it.followers.get_mut(&node)) {
            (follower.is_lagging, follower.keeps_up) = (true, false);
            cx.report(Note::Lagging, || [node.into()]);
        }
        self.lead(broker, cx);
    }

    /// What a leader does after every change.
    pub(super) fn lead(&self, broker: &mut Broker, cx: &mut Cx<'_, Self>) {
        let Broker { leader: Some(leader), metadata: Some(metadata), log, watermark, .. } = broker
        else {
            return;
        };
        leader.watch_followers(log.len(), self.lag_us, cx);
        leader.propose(metadata, *watermark, cx);

        let committed = self.committed(leader, metadata, log.len());
        if committed > *watermark {
            *watermark = committed;
            cx.report(Note::Committed, || [committed.into()]);
        }
        for (_, attempt) in leader.unacknowledged.extract_if(..*watermark, |_, _| true) {
            cx.send(PRODUCER, Msg::Produced(attempt));
        }

        let watermark = *watermark;
        leader.fetches.retain(|&node, &mut fetch| {
            let is_limited = node == CONSUMER && !self.read_above_watermark;
            let end = if is_limited { watermark } else { log.len() };
            let from = fetch.end.offset;
            let has_news = from < end || node != CONSUMER && fetch.watermark < watermark;
            if has_news {
                // An answer that outlasts `retry` would be asked for and sent again.
                let most = FETCH_MAX.min(pacing::fitting(node, self.retry_us / 2, cx));
                let entries = log.entries().range(from, end.min(from + most));
                cx.send(
                    node,
                    Msg::Records { fetch, entries: entries.cloned().collect(), watermark },
                );
            }
            !has_news
        });
    }

    /// The length of the shortest log among the brokers that the controller could elect, and those
    /// that keep up. Without the latter, a follower would never reach a watermark that keeps moving.
    fn committed(&self, leader: &Leader, metadata: &Metadata, end: u64) -> u64 {
        if metadata.in_sync.len() < self.min_in_sync {
            return 0;
        }
        let counts = |(node, follower): &(&NodeId, &Follower)| {
            let is_proposed = leader.proposal.as_ref().is_some_and(|it| it.contains(node));
            let is_given_up = self.shrink_alone && follower.is_lagging;
            let is_joining = follower.keeps_up && metadata.alive.contains(node);
            (metadata.in_sync.contains(node) || is_proposed || is_joining) && !is_given_up
        };
        let offsets = leader.followers.iter().filter(counts).map(|(_, it)| it.offset.unwrap_or(0));
        offsets.fold(end, u64::min)
    }
}

fn count(number: usize) -> Value {
    (number as u64).into()
}
