//! Kafka's producer, and the check with which a broker recognizes its retries (KIP-98, KIP-360).
//!
//! The producer is a state machine without effects. The engines send what it returns, and keep a
//! timer for each record that is on its way.
//!
//! Kafka's requests travel over TCP, which puts them back in order. Here a broker does that itself,
//! with [`Overtakers`].

use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

use super::display::verbatim;
use interleave_blocks::deliveries::Numbers;
use interleave_blocks::warnings::unless_passing;
use interleave_model::types::Time;
use interleave_model::view::{Card, Field, Icon, Tone, Value};
use interleave_sim::command::Command;
use interleave_sim::info::{ArgInfo, ArgKind, CommandInfo};
use interleave_sim::load::Arrival;

/// How many records of a partition are on their way at a time: Kafka's default.
pub const IN_FLIGHT_MAX: usize = 5;
/// How many records of a partition can wait for their acknowledgement. Further ones are refused.
pub const BUFFER_MAX: usize = 32;

/// The command that produces a record.
pub const SEND: CommandInfo = CommandInfo {
    id: "send",
    args: &[ArgInfo { name: "key", kind: ArgKind::Word }],
    doc: "The producer sends a new record with this key.",
};

/// Warns if the producer can hold up a partition. `passage` has its rate and the time for an acknowledgement.
pub fn bottleneck(passage: (u32, Time)) -> Option<String> {
    let limit =
        format!("the producer has at most {IN_FLIGHT_MAX} records on their way to a partition");
    unless_passing(IN_FLIGHT_MAX as u64, passage, &limit)
}

/// A record of the application.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Record {
    /// Its place among all records of the producer, from 1. It stands for the value.
    pub number: u64,
    pub key: Rc<str>,
    /// The number of its key in its topic. Order is judged within a stream.
    pub stream: u64,
}

/// A record that the application wants to send, and the user's request behind it.
pub struct Order {
    pub key: Rc<str>,
    pub arrival: Option<u64>,
}

/// The place of a record among those that the producer has sent to a partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Stamp {
    /// Grows whenever the producer begins its sequence numbers anew.
    epoch: u64,
    sequence: u64,
}

/// One attempt to write a record. The broker's answer repeats it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Attempt {
    pub record: Record,
    pub stamp: Stamp,
    /// True if all earlier records were acknowledged when it was sent.
    pub is_oldest: bool,
    /// True if the record was sent before. Kafka would send it over a new connection.
    is_retry: bool,
}

/// How a record relates to the last one of a log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fit {
    /// It is the next one.
    Next,
    /// The log has it, this many places before its last record.
    Repeated(u64),
    /// It has overtaken an earlier record, which the producer is still sending.
    Early,
    /// An acknowledged record is missing, or the producer has begun a new epoch since.
    OutOfOrder,
}

/// The attempts that wait at a broker for an earlier record. A crash erases them.
#[derive(Clone, Debug, Default, Hash)]
pub struct Overtakers(BTreeMap<Stamp, Attempt>);

/// The producer. A crash loses the records that wait.
#[derive(Clone, Debug, Hash)]
pub struct Producer {
    outboxes: Vec<Outbox>,
    streams: Rc<BTreeMap<(u32, Rc<str>), u64>>,
    /// The number of the latest record.
    pub produced: u64,
    /// The records that the application takes for written. Only properties and pictures read it.
    pub confirmed: Numbers,
}

/// The records for one partition that are not acknowledged, the oldest first.
#[derive(Clone, Debug, Default, Hash)]
struct Outbox {
    epoch: u64,
    next_sequence: u64,
    waiting: VecDeque<Waiting>,
}

#[derive(Clone, Debug, Hash)]
struct Waiting {
    record: Record,
    sequence: u64,
    arrival: Option<u64>,
    stage: Stage,
    is_due: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Stage {
    Unsent,
    Sent,
    /// Its connection was closed, because it or another record got no answer.
    Retrying,
}

impl From<&Command> for Order {
    fn from(command: &Command) -> Order {
        Order { key: command.word(0).clone(), arrival: None }
    }
}

impl From<Arrival> for Order {
    fn from(arrival: Arrival) -> Order {
        Order { key: format!("k{}", arrival.key).into(), arrival: Some(arrival.number) }
    }
}

impl Overtakers {
    /// Forgets what came over the old connection, if this attempt comes over a new one.
    pub fn on_arrival(&mut self, attempt: &Attempt) {
        self.0.retain(|_, waiting| waiting.is_retry || !attempt.is_retry);
    }

    /// Keeps an attempt that is [`Fit::Early`].
    pub fn keep(&mut self, attempt: Attempt) {
        self.0.insert(attempt.stamp, attempt);
    }

    /// Returns the attempt whose turn it is after the log's last record, and forgets older ones.
    pub fn take_next(&mut self, last: Option<Stamp>) -> Option<Attempt> {
        self.0.retain(|stamp, _| Some(*stamp) > last);
        let first = self.0.first_entry().filter(|it| it.get().fit(last) == Fit::Next)?;
        Some(first.remove())
    }
}

impl Attempt {
    /// Compares it with the last record of a log. There is only one producer, so that record is all
    /// that a broker has to know, also a new leader.
    pub fn fit(&self, last: Option<Stamp>) -> Fit {
        let expected = match last {
            Some(last) if last.epoch > self.stamp.epoch => return Fit::OutOfOrder,
            Some(last) if last.epoch == self.stamp.epoch => last.sequence + 1,
            _ => 0,
        };
        match expected.checked_sub(self.stamp.sequence) {
            Some(0) => Fit::Next,
            Some(distance) => Fit::Repeated(distance - 1),
            None if self.is_oldest => Fit::OutOfOrder,
            None => Fit::Early,
        }
    }

    /// The attempt's fields in the inspector.
    pub fn fields(&self) -> Vec<Field> {
        vec![
            field("record", "value", self.record.number),
            field("key", "key", verbatim(&self.record.key)),
            field("producer_epoch", "producerEpoch", self.stamp.epoch),
            field("sequence", "baseSequence", self.stamp.sequence),
        ]
    }
}

impl Producer {
    pub fn new(partitions: u32) -> Producer {
        let outboxes = vec![Outbox::default(); partitions as usize];
        Producer { outboxes, streams: Rc::default(), produced: 0, confirmed: Numbers::default() }
    }

    /// The producer after a crash. In Kafka it gets its new epoch from a broker.
    pub fn restarted(&self) -> Producer {
        let fresh = |old: &Outbox| Outbox { epoch: old.epoch + 1, ..Outbox::default() };
        Producer { outboxes: self.outboxes.iter().map(fresh).collect(), ..self.clone() }
    }

    /// Takes a new record for a partition of a topic. Returns false if the buffer is full.
    pub fn accept(&mut self, order: &Order, topic: u32, partition: u32) -> bool {
        let outbox = &mut self.outboxes[partition as usize];
        if outbox.waiting.len() == BUFFER_MAX {
            return false;
        }
        let (name, fresh) = ((topic, order.key.clone()), self.streams.len() as u64);
        let stream = match self.streams.get(&name) {
            Some(stream) => *stream,
            None => *Rc::make_mut(&mut self.streams).entry(name).or_insert(fresh),
        };

        self.produced += 1;
        outbox.waiting.push_back(Waiting {
            record: Record { number: self.produced, key: order.key.clone(), stream },
            sequence: outbox.next_sequence,
            arrival: order.arrival,
            stage: Stage::Unsent,
            is_due: true,
        });
        outbox.next_sequence += 1;
        true
    }

    /// Returns the attempts that are due now, and counts them as sent. As in Kafka, no new record
    /// leaves until the repeated ones are acknowledged.
    pub fn take_due(&mut self, partition: u32) -> Vec<Attempt> {
        let Outbox { epoch, waiting, .. } = &mut self.outboxes[partition as usize];
        let (mut due, mut is_retrying) = (Vec::new(), false);
        for (place, it) in waiting.iter_mut().take(IN_FLIGHT_MAX).enumerate() {
            if is_retrying && it.stage == Stage::Unsent {
                break;
            }
            if std::mem::take(&mut it.is_due) {
                let stamp = Stamp { epoch: *epoch, sequence: it.sequence };
                let (is_oldest, is_retry) = (place == 0, it.stage != Stage::Unsent);
                it.stage = if is_retry { Stage::Retrying } else { Stage::Sent };
                due.push(Attempt { record: it.record.clone(), stamp, is_oldest, is_retry });
            }
            is_retrying |= it.stage == Stage::Retrying;
        }
        due
    }

    /// Closes the connection and makes a record due again. Returns its partition, unless it no
    /// longer waits.
    pub fn retry(&mut self, number: u64) -> Option<u32> {
        self.outboxes.iter_mut().zip(0..).find_map(|(outbox, partition)| {
            let waiting = outbox.waiting.iter_mut().find(|it| it.record.number == number)?;
            waiting.is_due = true;
            let sent = outbox.waiting.iter_mut().filter(|it| it.stage == Stage::Sent);
            sent.for_each(|it| it.stage = Stage::Retrying);
            Some(partition)
        })
    }

    /// Makes all records of a partition due again.
    pub fn retry_all(&mut self, partition: u32) {
        let waiting = &mut self.outboxes[partition as usize].waiting;
        waiting.iter_mut().for_each(|it| it.is_due = true);
    }

    /// Stops waiting for a record. Returns its order, unless the answer is stale.
    pub fn settle(&mut self, partition: u32, attempt: &Attempt) -> Option<Order> {
        let outbox = &mut self.outboxes[partition as usize];
        let Waiting { record, arrival, .. } = outbox.waiting.remove(outbox.place_of(attempt)?)?;
        Some(Order { key: record.key, arrival })
    }

    /// Handles [`Fit::OutOfOrder`]: the log has lost a record that it had acknowledged. The producer
    /// begins a new epoch and this returns true, unless the answer is stale.
    pub fn on_out_of_order(&mut self, partition: u32, attempt: &Attempt) -> bool {
        let outbox = &mut self.outboxes[partition as usize];
        if outbox.place_of(attempt).is_none() {
            return false;
        }
        outbox.epoch += 1;
        outbox.next_sequence = outbox.waiting.len() as u64;
        for (it, sequence) in outbox.waiting.iter_mut().zip(0..) {
            (it.sequence, it.is_due) = (sequence, true);
        }
        true
    }

    /// The number of records that are not acknowledged.
    pub fn waiting(&self) -> u64 {
        self.outboxes.iter().map(|outbox| outbox.waiting.len() as u64).sum()
    }

    /// The producer's fields in the inspector.
    pub fn fields(&self) -> Vec<Field> {
        vec![
            durable("produced", "records sent", self.produced),
            durable("confirmed", "records acknowledged", self.confirmed.len()),
            field("waiting", "records in the buffer", self.waiting()),
        ]
    }

    /// The producer's card, with a setting in place of a role.
    pub fn card(&self, setting: &str) -> Card {
        let text = format!("{} of {} confirmed", self.confirmed.len(), self.produced);
        let tone = if self.waiting() > 0 { Tone::Trying } else { Tone::Neutral };
        Card::new(Icon::Person, setting, Tone::Client).about("confirmed").text(text, tone)
    }
}

impl Outbox {
    fn place_of(&self, attempt: &Attempt) -> Option<usize> {
        let place = self.waiting.iter().position(|it| it.record.number == attempt.record.number);
        place.filter(|_| attempt.stamp.epoch == self.epoch)
    }
}

/// A field that a crash erases, with Kafka's name for it.
pub fn field(name: &'static str, paper: &'static str, value: impl Into<Value>) -> Field {
    Field { name, paper, value: value.into(), durable: false }
}

/// A field that survives a crash.
pub fn durable(name: &'static str, paper: &'static str, value: impl Into<Value>) -> Field {
    Field { durable: true, ..field(name, paper, value) }
}
