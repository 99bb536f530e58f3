//! A broker: its disk, its heartbeats, and its work as a follower.

use std::rc::Rc;

use super::info::Note;
use super::leadership::Leader;
use super::log::{End, Log};
use super::message::{Fetch, Metadata, Msg, Timer};
use super::{CONTROLLER, InSyncReplicas};
use interleave_model::types::NodeId;
use interleave_sim::protocol::Cx;

/// A broker with one replica of the partition.
#[derive(Clone, Debug, Default, Hash)]
#[doc(hidden)]
pub struct Broker {
    pub log: Log,
    /// How many records have reached the disk, if `flush` delays that.
    pub flushed: u64,
    /// How many records it knows to be committed.
    pub watermark: u64,
    /// The number of its restarts.
    pub epoch: u64,
    /// True from a possible loss of records until the controller knows of it.
    pub is_damaged: bool,
    /// True if it was ever damaged. Only the inspector reads it.
    pub was_damaged: bool,
    /// `None` from a restart until the controller knows of it.
    pub metadata: Option<Rc<Metadata>>,
    pub leader: Option<Leader>,
    /// Only with a flaw: it has stopped comparing epochs with its leader.
    trusts_log: bool,
}

impl Broker {
    pub(super) fn new(metadata: Rc<Metadata>) -> Broker {
        Broker { metadata: Some(metadata), ..Broker::default() }
    }

    pub(super) fn restarted(&self) -> Broker {
        Broker { epoch: self.epoch + 1, metadata: None, leader: None, ..self.clone() }
    }

    /// The broker after a crash that only the first records have survived.
    pub(super) fn damaged(&self, survivors: u64) -> Broker {
        let mut broker = Broker { is_damaged: true, was_damaged: true, ..self.restarted() };
        broker.cut(survivors);
        broker
    }

    fn cut(&mut self, len: u64) -> u64 {
        self.flushed = self.flushed.min(len);
        self.watermark = self.watermark.min(len);
        self.log.truncate(len)
    }

    fn truncate(&mut self, len: u64, cx: &mut Cx<'_, InSyncReplicas>) {
        let removed = self.cut(len);
        if removed > 0 {
            cx.report(Note::Truncated, || [(len + removed).into(), len.into()]);
        }
    }

    /// Its next fetch and the leader to send it to, if it follows one.
    fn next_fetch(&self) -> Option<(NodeId, Fetch)> {
        let metadata = self.metadata.as_ref().filter(|_| self.leader.is_none())?;
        let End { offset, epoch } = self.log.end();
        let fetch = Fetch {
            leader_epoch: metadata.leader_epoch,
            end: End { offset, epoch: epoch.filter(|_| !self.trusts_log) },
            watermark: self.watermark,
            broker_epoch: self.epoch,
        };
        Some((metadata.leader?, fetch))
    }

    /// Returns true if an answer to that fetch still fits its log.
    fn awaits(&self, fetch: &Fetch) -> bool {
        let essence = |it: &Fetch| (it.leader_epoch, it.end, it.broker_epoch);
        self.next_fetch().is_some_and(|(_, next)| essence(&next) == essence(fetch))
    }
}

impl InSyncReplicas {
    pub(super) fn start_broker(&self, broker: &mut Broker, cx: &mut Cx<'_, Self>) {
        if broker.metadata.is_some() {
            self.take_role(broker, cx);
            cx.set_timer(Timer::Heartbeat, self.heartbeat_us, self.heartbeat_us);
        } else {
            self.on_heartbeat_due(broker, cx);
        }
        if self.flush_us > 0 {
            cx.set_timer(Timer::Flush, self.flush_us, self.flush_us);
        }
    }

    pub(super) fn on_heartbeat_due(&self, broker: &Broker, cx: &mut Cx<'_, Self>) {
        let version = broker.metadata.as_ref().map(|metadata| metadata.version);
        let (broker_epoch, is_damaged) = (broker.epoch, broker.is_damaged);
        cx.send(CONTROLLER, Msg::Heartbeat { broker_epoch, is_damaged, version });
        let proposal = broker.leader.as_ref().and_then(|leader| leader.proposal.clone());
        if let Some((version, in_sync)) = version.zip(proposal) {
            cx.send(CONTROLLER, Msg::AlterPartition { version, in_sync });
        }
        cx.set_timer(Timer::Heartbeat, self.heartbeat_us, self.heartbeat_us);
    }

    pub(super) fn on_flush_due(&self, broker: &mut Broker, cx: &mut Cx<'_, Self>) {
        broker.flushed = broker.log.len();
        cx.set_timer(Timer::Flush, self.flush_us, self.flush_us);
    }

    pub(super) fn at_broker(
        &self,
        broker: &mut Broker,
        from: NodeId,
        msg: Msg,
        cx: &mut Cx<'_, Self>,
    ) {
        match msg {
            Msg::Metadata(metadata) => self.on_metadata(broker, metadata, cx),
            Msg::Produce { epoch, attempt } => self.on_produce(broker, epoch, attempt, cx),
            Msg::Fetch(fetch) => self.on_fetch(broker, from, fetch, cx),
            Msg::Records { fetch, entries, watermark } if broker.awaits(&fetch) => {
                // A second answer to one fetch must not start a second chain of fetches.
                let before = (broker.log.len(), broker.watermark);
                entries.into_iter().for_each(|entry| broker.log.push(entry));
                broker.watermark = broker.watermark.max(watermark.min(broker.log.len()));
                if before != (broker.log.len(), broker.watermark) {
                    self.fetch(broker, cx);
                }
            }
            Msg::Diverging { fetch, end } if broker.awaits(&fetch) => {
                broker.trusts_log |= self.truncate_once;
                let len = if broker.trusts_log { end.offset } else { broker.log.shared_with(end) };
                broker.truncate(len, cx);
                self.fetch(broker, cx);
            }
            _ => {}
        }
        self.lead(broker, cx);
    }

    fn on_metadata(&self, broker: &mut Broker, new: Rc<Metadata>, cx: &mut Cx<'_, Self>) {
        let is_known = broker.metadata.as_ref().is_some_and(|old| old.version >= new.version);
        if is_known || new.broker_epochs[&cx.me()] != broker.epoch {
            return;
        }
        broker.is_damaged = false;
        let old = broker.metadata.replace(new.clone());
        match old.filter(|old| (old.leader_epoch, old.leader) == (new.leader_epoch, new.leader)) {
            Some(old) => broker.leader.iter_mut().for_each(|leader| leader.update(&old, &new)),
            None => self.take_role(broker, cx),
        }
    }

    fn take_role(&self, broker: &mut Broker, cx: &mut Cx<'_, Self>) {
        let Some(metadata) = &broker.metadata else { return };
        cx.cancel_timer(Timer::Lag);
        cx.cancel_timer(Timer::Poll);
        if broker.leader.take().is_some() {
            cx.report(Note::Deposed, || []);
        }

        if metadata.leader == Some(cx.me()) {
            cx.report(Note::Leads, || [metadata.leader_epoch.into()]);
            let followers = self.brokers().filter(|it| *it != cx.me());
            broker.leader = Some(Leader::new(broker.log.len(), followers));
        } else if metadata.leader.is_some() {
            broker.trusts_log = self.truncate_to_watermark;
            if self.truncate_to_watermark {
                broker.truncate(broker.watermark, cx);
            }
            self.fetch(broker, cx);
        }
    }

    pub(super) fn fetch(&self, broker: &Broker, cx: &mut Cx<'_, Self>) {
        if let Some((leader, fetch)) = broker.next_fetch() {
            cx.send(leader, Msg::Fetch(fetch));
            cx.set_timer(Timer::Poll, self.retry_us, self.retry_us);
        }
    }
}
