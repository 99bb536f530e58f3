//! The way of a record from the producer into its partition, and out to the consumers that ask.

use std::collections::BTreeMap;

use super::super::display::verbatim;
use super::super::log_producer::{Attempt, Fit, Order, Overtakers, Producer, Record, Stamp};
use super::info::Note;
use super::message::{Msg, Timer};
use super::{EventLog, node_of, partition_at};
use interleave_blocks::murmur::partition_of;
use interleave_model::types::NodeId;
use interleave_sim::chunks::Chunks;
use interleave_sim::load::Fate;
use interleave_sim::protocol::Cx;

/// A partition. It does not know which consumer owns it, or how far a group has come.
#[derive(Clone, Debug, Default, Hash)]
#[doc(hidden)]
pub struct Partition {
    pub log: Chunks<Record>,
    last_stamp: Option<Stamp>,
    overtakers: Overtakers,
    /// The offsets of the fetches that wait for a record.
    fetches: BTreeMap<NodeId, u64>,
}

impl Partition {
    pub(super) fn restarted(&self) -> Partition {
        Partition { fetches: BTreeMap::new(), overtakers: Overtakers::default(), ..self.clone() }
    }
}

impl EventLog {
    pub(super) fn produce(&self, producer: &mut Producer, order: &Order, cx: &mut Cx<'_, Self>) {
        let topic = (producer.produced % u64::from(self.topics)) as u32;
        let place = match self.key_ignored {
            true => (producer.produced / u64::from(self.topics)) as u32 % self.partitions,
            false => partition_of(&order.key, self.partitions),
        };
        let partition = topic * self.partitions + place;

        if producer.accept(order, topic, partition) {
            cx.report(Note::Routed, || [verbatim(&order.key).into(), node_of(partition).into()]);
            return self.send_due(producer, partition, cx);
        }
        cx.report(Note::BufferFull, || [node_of(partition).into()]);
        if let Some(arrival) = order.arrival {
            cx.finish(arrival, Fate::Refused);
        }
    }

    pub(super) fn at_producer(
        &self,
        producer: &mut Producer,
        from: NodeId,
        msg: Msg,
        cx: &mut Cx<'_, Self>,
    ) {
        let partition = partition_at(from);
        match msg {
            Msg::Produced(attempt) => {
                let Some(order) = producer.settle(partition, &attempt) else { return };
                producer.confirmed.insert(attempt.record.number);
                cx.cancel_timer_for(Timer::Resend, attempt.record.number);
                if let Some(arrival) = order.arrival {
                    cx.finish(arrival, Fate::Answered);
                }
            }
            Msg::OutOfOrder(attempt) => _ = producer.on_out_of_order(partition, &attempt),
            _ => {}
        }
        self.send_due(producer, partition, cx);
    }

    pub(super) fn on_resend_due(
        &self,
        producer: &mut Producer,
        record: u64,
        cx: &mut Cx<'_, Self>,
    ) {
        if let Some(partition) = producer.retry(record) {
            cx.report(Note::Resent, || [record.into()]);
            self.send_due(producer, partition, cx);
        }
    }

    fn send_due(&self, producer: &mut Producer, partition: u32, cx: &mut Cx<'_, Self>) {
        for attempt in producer.take_due(partition) {
            cx.count_attempt();
            cx.set_timer_for(Timer::Resend, attempt.record.number, self.retry_us);
            cx.send(node_of(partition), Msg::Produce(attempt));
        }
    }

    pub(super) fn at_partition(
        &self,
        partition: &mut Partition,
        from: NodeId,
        msg: Msg,
        cx: &mut Cx<'_, Self>,
    ) {
        match msg {
            Msg::Produce(attempt) => {
                partition.overtakers.on_arrival(&attempt);
                on_produce(partition, from, attempt, cx);
                while let Some(next) = partition.overtakers.take_next(partition.last_stamp) {
                    on_produce(partition, from, next, cx);
                }
            }
            Msg::Fetch { offset } => _ = partition.fetches.insert(from, offset),
            _ => {}
        }

        let Partition { log, fetches, .. } = partition;
        for (consumer, offset) in fetches.extract_if(.., |_, offset| *offset < log.len()) {
            let records = log.range(offset, offset + self.batch).cloned().collect();
            cx.send(consumer, Msg::Records { offset, records, end: log.len() });
        }
    }
}

fn on_produce(
    partition: &mut Partition,
    from: NodeId,
    attempt: Attempt,
    cx: &mut Cx<'_, EventLog>,
) {
    match attempt.fit(partition.last_stamp) {
        Fit::Next => {
            cx.report(Note::Appended, || {
                [verbatim(&attempt.record.key).into(), partition.log.len().into()]
            });
            cx.count_served();
            partition.log.push(attempt.record.clone());
            partition.last_stamp = Some(attempt.stamp);
        }
        Fit::Repeated(_) => {}
        Fit::Early => return partition.overtakers.keep(attempt),
        Fit::OutOfOrder => return cx.send(from, Msg::OutOfOrder(attempt)),
    }
    cx.send(from, Msg::Produced(attempt));
}
