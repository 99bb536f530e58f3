//! A consumer: it joins its group, and handles one batch after the other.

use std::collections::{BTreeMap, VecDeque};

use super::super::log_producer::Record;
use super::info::Note;
use super::message::{Commit, Membership, Msg, Timer};
use super::{COORDINATOR, EventLog, node_of, partition_at};
use interleave_blocks::deliveries::Consumed;
use interleave_model::types::{NodeId, Time};
use interleave_model::view::Value;
use interleave_sim::Jobs;
use interleave_sim::chunks::Chunks;
use interleave_sim::declare::Unhashed;
use interleave_sim::protocol::Cx;
use interleave_sim::rng::mix;

/// A consumer. It has no stable storage.
#[derive(Clone, Debug, Default, Hash)]
#[doc(hidden)]
pub struct Consumer {
    /// The number of its latest request to the coordinator.
    request: u64,
    /// `None` while it joins.
    pub membership: Option<Membership>,
    pub partitions: BTreeMap<u32, Reader>,
    pub batch: Option<Batch>,
    /// The first partition to look at for the next batch, so that all get their turn.
    turn: u32,
    must_rejoin: bool,
    /// True if it has left its group in the middle of the batch.
    pub has_left: bool,
    /// What it has handled, for properties and pictures.
    pub consumed: Consumed,
    pub journal: Chunks<Handled>,
}

/// How far a consumer has read one of its partitions.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct Reader {
    /// The offset after the latest batch.
    pub position: u64,
    /// The records from there on that have arrived.
    fetched: Vec<Record>,
    /// The end of the log, as far as the consumer knows.
    pub end: u64,
}

/// The records that a consumer handles with one commit.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct Batch {
    pub partition: u32,
    /// The offset of the first record that is left.
    pub offset: u64,
    pub left: VecDeque<Record>,
    /// The commit for whose answer the consumer waits.
    pub commit: Option<Commit>,
    /// The true time at which the consumer took it.
    taken_at: Unhashed<Time>,
}

/// The effect of a record on the outside world, such as a mail.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct Handled {
    pub record: Record,
    pub partition: u32,
    pub offset: u64,
    pub replays: u64,
    pub at: Unhashed<Time>,
    /// A digest of the journal up to this entry.
    digest: Unhashed<u64>,
}

/// A record in the memory of a consumer.
pub struct Held {
    pub partition: u32,
    pub offset: u64,
    pub number: u64,
}

impl Held {
    fn all<'a>(
        partition: u32,
        first: u64,
        records: impl IntoIterator<Item = &'a Record>,
    ) -> impl Iterator<Item = Held> {
        let records = records.into_iter().zip(first..);
        records.map(move |(record, offset)| Held { partition, offset, number: record.number })
    }
}

impl Consumer {
    pub(super) fn restarted(&self) -> Consumer {
        let (consumed, journal) = (self.consumed.clone(), self.journal.clone());
        Consumer { request: self.request, consumed, journal, ..Consumer::default() }
    }

    /// The records that it has fetched and not yet handled.
    pub(super) fn held(&self) -> impl Iterator<Item = Held> {
        let left = self.batch.iter().flat_map(|it| Held::all(it.partition, it.offset, &it.left));
        let readers = self.partitions.iter();
        left.chain(readers.flat_map(|(&index, it)| Held::all(index, it.position, &it.fetched)))
    }

    /// A digest of the first entries of its journal; 0 if it has fewer, or for none.
    pub(super) fn digest_of(&self, len: u64) -> u64 {
        len.checked_sub(1).and_then(|last| self.journal.get(last)).map_or(0, |it| *it.digest)
    }

    fn join(&mut self, cx: &mut Cx<'_, EventLog>) {
        (self.membership, self.must_rejoin, self.has_left) = (None, false, false);
        self.partitions.clear();
        cx.cancel_timer(Timer::Poll);
        self.request += 1;
        cx.send(COORDINATOR, Msg::JoinGroup { request: self.request });
    }
}

impl EventLog {
    pub(super) fn start_consumer(&self, consumer: &mut Consumer, cx: &mut Cx<'_, Self>) {
        consumer.join(cx);
        cx.set_timer(Timer::Heartbeat, self.heartbeat_us, self.heartbeat_us);
    }

    pub(super) fn on_heartbeat_due(&self, consumer: &Consumer, cx: &mut Cx<'_, Self>) {
        let sign = match consumer.membership {
            Some(Membership { generation, .. }) => Msg::Heartbeat { generation },
            None => Msg::JoinGroup { request: consumer.request },
        };
        if !consumer.has_left {
            cx.send(COORDINATOR, sign);
        }
        if let Some(commit) = consumer.batch.as_ref().and_then(|batch| batch.commit) {
            cx.send(COORDINATOR, Msg::OffsetCommit(commit));
        }
        cx.set_timer(Timer::Heartbeat, self.heartbeat_us, self.heartbeat_us);
    }

    /// The thread that sends the heartbeats leaves the group. The program notices nothing, and
    /// continues with its batch.
    pub(super) fn on_poll_overdue(&self, consumer: &mut Consumer, cx: &mut Cx<'_, Self>) {
        let Some(Membership { generation, .. }) = consumer.membership else { return };
        (consumer.has_left, consumer.must_rejoin) = (true, true);
        cx.report(Note::PollOverdue, || [Value::Duration(self.rebalance_us)]);
        cx.send(COORDINATOR, Msg::LeaveGroup { generation });
    }

    pub(super) fn at_consumer(
        &self,
        consumer: &mut Consumer,
        from: NodeId,
        msg: Msg,
        cx: &mut Cx<'_, Self>,
    ) {
        match msg {
            Msg::Assignment { request, membership, offsets } if request == consumer.request => {
                self.on_assignment(consumer, membership, &offsets, cx);
            }
            Msg::Records { offset, records, end } => {
                let partition = partition_at(from);
                let Some(reader) = consumer.partitions.get_mut(&partition) else { return };
                if reader.position == offset && reader.fetched.is_empty() {
                    (reader.fetched, reader.end) = (records, reader.end.max(end));
                    cx.cancel_timer_for(Timer::Poll, partition.into());
                }
            }
            Msg::Rejoin { generation } => {
                let is_own = consumer.membership.is_some_and(|it| it.generation == generation);
                consumer.must_rejoin |= is_own;
            }
            Msg::OffsetSaved { request, is_saved } if request == consumer.request => {
                self.on_offset_saved(consumer, is_saved, cx);
            }
            _ => {}
        }
        if consumer.batch.is_none() {
            self.poll(consumer, cx);
        }
    }

    fn on_assignment(
        &self,
        consumer: &mut Consumer,
        membership: Membership,
        offsets: &[(u32, u64)],
        cx: &mut Cx<'_, Self>,
    ) {
        if consumer.membership.is_some() {
            return;
        }
        consumer.membership = Some(membership);
        for &(partition, position) in offsets {
            cx.report(Note::Resumed, || [node_of(partition).into(), position.into()]);
            let reader = Reader { position, fetched: Vec::new(), end: position };
            consumer.partitions.insert(partition, reader);
            self.fetch(consumer, partition, cx);
        }
    }

    pub(super) fn fetch(&self, consumer: &Consumer, partition: u32, cx: &mut Cx<'_, Self>) {
        if let Some(reader) = consumer.partitions.get(&partition) {
            cx.send(node_of(partition), Msg::Fetch { offset: reader.position });
            cx.set_timer_for(Timer::Poll, partition.into(), self.retry_us);
        }
    }

    /// Between two batches: joins again if it has to, or else begins the next batch.
    fn poll(&self, consumer: &mut Consumer, cx: &mut Cx<'_, Self>) {
        cx.cancel_timer(Timer::PollInterval);
        if consumer.must_rejoin {
            cx.report(Note::Rejoined, || []);
            return consumer.join(cx);
        }
        let ready = consumer.partitions.iter_mut().filter(|(_, reader)| !reader.fetched.is_empty());
        let next = ready.min_by_key(|(partition, _)| (**partition < consumer.turn, **partition));
        let Some((&partition, reader)) = next else { return };

        let (offset, left) = (reader.position, VecDeque::from(std::mem::take(&mut reader.fetched)));
        reader.position += left.len() as u64;
        let taken_at = Unhashed(cx.true_time());
        consumer.batch = Some(Batch { partition, offset, left, commit: None, taken_at });
        consumer.turn = partition + 1;
        cx.set_timer(Timer::PollInterval, self.rebalance_us, self.rebalance_us);

        // The next batch travels while the consumer works on this one.
        self.fetch(consumer, partition, cx);
        match self.commits_first {
            true => self.commit(consumer, cx),
            false => self.work_on(consumer, cx),
        }
    }

    /// Begins the work on the first record that is left.
    fn work_on(&self, consumer: &Consumer, cx: &mut Cx<'_, Self>) {
        cx.work(Timer::Work, 0, self.work_us);
        cx.count_jobs(Jobs::at_one_worker(consumer.batch.as_ref().map_or(0, |it| it.left.len())));
    }

    pub(super) fn on_work_done(&self, consumer: &mut Consumer, cx: &mut Cx<'_, Self>) {
        let Consumer { batch: Some(batch), membership: Some(membership), .. } = consumer else {
            return;
        };
        let Some(record) = batch.left.pop_front() else { return };
        let (partition, offset, replays) = (batch.partition, batch.offset, membership.replays);
        batch.offset += 1;
        cx.count_finished(*batch.taken_at);
        cx.count_jobs(Jobs::default());
        cx.report(Note::Handled, || [offset.into(), node_of(partition).into()]);
        consumer.consumed.record(record.stream, record.number);
        let at = Unhashed(cx.true_time());
        let before = consumer.journal.last().map_or(0, |it| *it.digest);
        let parts = [record.number, record.stream, partition.into(), offset, *at];
        let digest = Unhashed(parts.into_iter().fold(before, |digest, part| mix(digest ^ part)));
        consumer.journal.push(Handled { record, partition, offset, replays, at, digest });

        if !batch.left.is_empty() {
            self.work_on(consumer, cx);
        } else if self.commits_first {
            consumer.batch = None;
            self.poll(consumer, cx);
        } else {
            self.commit(consumer, cx);
        }
    }

    fn commit(&self, consumer: &mut Consumer, cx: &mut Cx<'_, Self>) {
        let Consumer { batch: Some(batch), membership: Some(membership), .. } = consumer else {
            return;
        };
        let (partition, generation) = (batch.partition, membership.generation);
        let mut offset = batch.offset + batch.left.len() as u64;
        if self.commit_fetched {
            offset += consumer.partitions.get(&partition).map_or(0, |it| it.fetched.len() as u64);
        }

        consumer.request += 1;
        let commit = Commit { request: consumer.request, generation, partition, offset };
        batch.commit = Some(commit);
        cx.report(Note::Committing, || [offset.into(), node_of(partition).into()]);
        cx.send(COORDINATOR, Msg::OffsetCommit(commit));
    }

    fn on_offset_saved(&self, consumer: &mut Consumer, is_saved: bool, cx: &mut Cx<'_, Self>) {
        let Some(batch) = consumer.batch.as_mut().filter(|it| it.commit.is_some()) else { return };
        batch.commit = None;
        consumer.must_rejoin |= !is_saved;
        match is_saved && !batch.left.is_empty() {
            true => self.work_on(consumer, cx),
            false => consumer.batch = None,
        }
    }
}
