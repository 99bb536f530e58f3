//! The producer and the consumer. Both turn to the leader of the latest epoch that they know.

use super::super::log_producer::{Order, Producer};
use super::info::Note;
use super::log::Log;
use super::message::{Fetch, Metadata, Msg, Timer};
use super::{Acks, CONTROLLER, FIRST_BROKER, InSyncReplicas};
use interleave_blocks::deliveries::{Consumed, Delivery};
use interleave_model::types::NodeId;
use interleave_sim::load::Fate;
use interleave_sim::protocol::Cx;

/// The number of the only topic and of its only partition.
const ONLY: u32 = 0;

/// The leader as a client knows it.
#[derive(Clone, Copy, Debug, Hash)]
#[doc(hidden)]
pub struct Route {
    pub leader: NodeId,
    pub epoch: u64,
}

/// The producer.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct Writer {
    pub producer: Producer,
    pub route: Route,
    /// The record that it has confirmed last. Only properties read it.
    pub latest: Option<u64>,
}

/// The consumer. All of it is on stable storage.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct Reader {
    pub route: Route,
    /// What it has read of the present log.
    pub log: Log,
    /// What it has ever read.
    pub consumed: Consumed,
    /// The highest number of a record that it has read and that was truncated later, or 0.
    pub retracted: u64,
    /// The last record that it has read twice or late.
    pub disorder: Option<(u64, Delivery)>,
}

impl Route {
    fn first(metadata: &Metadata) -> Route {
        Route { leader: FIRST_BROKER, epoch: metadata.leader_epoch }
    }

    /// Returns true if the metadata names a newer leader.
    fn update(&mut self, metadata: &Metadata) -> bool {
        let newer = metadata.leader.filter(|_| metadata.leader_epoch > self.epoch);
        if let Some(leader) = newer {
            *self = Route { leader, epoch: metadata.leader_epoch };
        }
        newer.is_some()
    }
}

impl Writer {
    pub(super) fn new(metadata: &Metadata) -> Writer {
        Writer { producer: Producer::new(1), route: Route::first(metadata), latest: None }
    }

    /// The route stands for the address that a producer looks up when it starts.
    pub(super) fn restarted(&self) -> Writer {
        Writer { producer: self.producer.restarted(), ..*self }
    }

    fn confirm(&mut self, number: u64) {
        self.producer.confirmed.insert(number);
        self.latest = Some(number);
    }
}

impl Reader {
    pub(super) fn new(metadata: &Metadata) -> Reader {
        let (log, consumed) = Default::default();
        Reader { route: Route::first(metadata), log, consumed, retracted: 0, disorder: None }
    }

    fn awaits(&self, fetch: &Fetch) -> bool {
        fetch.leader_epoch == self.route.epoch && fetch.end == self.log.end()
    }
}

impl InSyncReplicas {
    pub(super) fn produce(&self, writer: &mut Writer, order: &Order, cx: &mut Cx<'_, Self>) {
        if writer.producer.accept(order, ONLY, ONLY) {
            return self.send_due(writer, cx);
        }
        cx.report(Note::BufferFull, || []);
        finish(order, Fate::Refused, cx);
    }

    pub(super) fn at_producer(&self, writer: &mut Writer, msg: Msg, cx: &mut Cx<'_, Self>) {
        match msg {
            Msg::Produced(attempt) => {
                let Some(order) = writer.producer.settle(ONLY, &attempt) else { return };
                let number = attempt.record.number;
                writer.confirm(number);
                cx.report(Note::Acknowledged, || [number.into()]);
                cx.cancel_timer_for(Timer::Resend, number);
                finish(&order, Fate::Answered, cx);
            }
            Msg::OutOfOrder(attempt) if writer.producer.on_out_of_order(ONLY, &attempt) => {
                cx.report(Note::NewProducerEpoch, || []);
            }
            Msg::Metadata(it) if writer.route.update(&it) => writer.producer.retry_all(ONLY),
            _ => {}
        }
        self.send_due(writer, cx);
    }

    /// With `acks=0`, the producer only asks whether the leader has changed.
    pub(super) fn on_resend_due(&self, writer: &mut Writer, record: u64, cx: &mut Cx<'_, Self>) {
        cx.send(CONTROLLER, Msg::FindLeader { epoch: writer.route.epoch });
        if writer.producer.retry(record).is_some() {
            cx.report(Note::Resent, || [record.into()]);
            self.send_due(writer, cx);
        }
    }

    fn send_due(&self, writer: &mut Writer, cx: &mut Cx<'_, Self>) {
        for attempt in writer.producer.take_due(ONLY) {
            if self.acks == Acks::None
                && let Some(order) = writer.producer.settle(ONLY, &attempt)
            {
                writer.confirm(attempt.record.number);
                finish(&order, Fate::Answered, cx);
            }
            cx.count_attempt();
            cx.set_timer_for(Timer::Resend, attempt.record.number, self.retry_us);
            cx.send(writer.route.leader, Msg::Produce { epoch: writer.route.epoch, attempt });
        }
    }

    pub(super) fn at_consumer(&self, reader: &mut Reader, msg: Msg, cx: &mut Cx<'_, Self>) {
        match msg {
            Msg::Records { fetch, entries, .. } if reader.awaits(&fetch) => {
                for entry in entries {
                    let number = entry.record.number;
                    match reader.consumed.record(entry.record.stream, number) {
                        Delivery::InOrder => {}
                        other => reader.disorder = Some((number, other)),
                    }
                    reader.log.push(entry);
                }
            }
            Msg::Diverging { fetch, end } if reader.awaits(&fetch) => {
                let shared = reader.log.shared_with(end);
                let gone = reader.log.entries().range(shared, u64::MAX);
                reader.retracted =
                    gone.fold(reader.retracted, |most, it| most.max(it.record.number));
                reader.log.truncate(shared);
                cx.report(Note::Retracted, || [reader.log.len().into()]);
            }
            Msg::Metadata(metadata) if reader.route.update(&metadata) => {}
            _ => return,
        }
        self.read(reader, cx);
    }

    pub(super) fn on_read_overdue(&self, reader: &Reader, cx: &mut Cx<'_, Self>) {
        cx.send(CONTROLLER, Msg::FindLeader { epoch: reader.route.epoch });
        self.read(reader, cx);
    }

    pub(super) fn read(&self, reader: &Reader, cx: &mut Cx<'_, Self>) {
        let (leader_epoch, end) = (reader.route.epoch, reader.log.end());
        let fetch = Fetch { leader_epoch, end, watermark: 0, broker_epoch: 0 };
        cx.send(reader.route.leader, Msg::Fetch(fetch));
        cx.set_timer(Timer::Poll, self.retry_us, self.retry_us);
    }
}

fn finish(order: &Order, fate: Fate, cx: &mut Cx<'_, InSyncReplicas>) {
    if let Some(arrival) = order.arrival {
        cx.finish(arrival, fate);
    }
}
