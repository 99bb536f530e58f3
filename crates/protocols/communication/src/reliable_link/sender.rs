//! The sending end: the buffer, the window and retransmissions.

use std::collections::VecDeque;
use std::ops::Range;

use super::info::Note;
use super::timeout::Estimator;
use super::{Msg, RECEIVER, ReliableLink, Timer};
use crate::display::InTransit;
use interleave_blocks::deliveries::Numbers;
use interleave_model::types::Time;
use interleave_model::view::Value;
use interleave_sim::declare::Unhashed;
use interleave_sim::load::Fate;
use interleave_sim::protocol::Cx;

/// How many messages the buffer holds. Further ones are refused.
const BUFFER_MAX: usize = 256;
/// How many changes of the timeout the plot shows.
const PLOTTED_MAX: usize = 48;

#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct Sender {
    /// The number of the first message of its connection.
    pub connection: u64,
    /// The messages that are not acknowledged, the oldest first.
    pub buffer: VecDeque<Segment>,
    /// How many of them were sent.
    pub in_flight: usize,
    /// The messages before this number were in flight at the last timeout.
    recover: u64,
    pub estimator: Estimator,
    /// All messages that were accepted: the numbers from 1 to its length.
    pub accepted: Numbers,
    /// The messages that the last acknowledgement has newly covered.
    pub last_acked: Range<u64>,
    pub stats: Unhashed<Stats>,
    pub in_transit: InTransit,
}

/// A message in the buffer.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct Segment {
    pub number: u64,
    /// The user's request that it stands for, if it comes from the load.
    arrival: Option<u64>,
    /// When it was sent, if that happened exactly once and it has not been measured yet.
    timed_from: Option<Time>,
}

/// What pictures show of the whole run.
#[derive(Clone, Debug, Default)]
#[doc(hidden)]
pub struct Stats {
    pub acknowledged: u64,
    pub resent: u64,
    /// The messages whose connection ended before they were acknowledged.
    pub abandoned: u64,
    pub changes: VecDeque<Change>,
}

/// The timeout after a measurement, or after an expiry if there is no round trip.
#[derive(Clone, Copy, Debug)]
#[doc(hidden)]
pub struct Change {
    pub at: Time,
    pub round_trip: Option<Time>,
    pub timeout: Time,
}

impl Sender {
    pub fn new(estimator: Estimator) -> Sender {
        Sender {
            connection: 1,
            buffer: VecDeque::new(),
            in_flight: 0,
            recover: 0,
            estimator,
            accepted: Numbers::default(),
            last_acked: 0..0,
            stats: Unhashed::default(),
            in_transit: InTransit::default(),
        }
    }

    /// The sender after a crash, with an empty buffer and a new connection.
    pub fn crashed(&self) -> Sender {
        let mut stats = self.stats.clone();
        stats.abandoned += self.buffer.len() as u64;
        Sender {
            connection: self.accepted.len() + 1,
            accepted: self.accepted.clone(),
            stats,
            in_transit: self.in_transit.clone(),
            ..Sender::new(self.estimator.restarted())
        }
    }

    /// Takes a message from the program.
    pub fn accept(
        &mut self,
        link: &ReliableLink,
        arrival: Option<u64>,
        cx: &mut Cx<'_, ReliableLink>,
    ) {
        if self.buffer.len() == BUFFER_MAX {
            cx.report(Note::BufferFull, || []);
            return finish(arrival, Fate::Refused, cx);
        }
        let number = self.accepted.len() + 1;
        self.accepted.insert(number);

        if link.acks {
            self.buffer.push_back(Segment { number, arrival, timed_from: None });
            self.fill_window(link, cx);
        } else {
            self.transmit(number, cx);
            finish(arrival, Fate::Answered, cx);
        }
    }

    pub fn on_ack(
        &mut self,
        link: &ReliableLink,
        next: u64,
        echo: u64,
        cx: &mut Cx<'_, ReliableLink>,
    ) {
        // Karn's rule: the answer to a resent message may belong to either copy (RFC 6298, §3).
        let echoed = self.buffer.iter_mut().take(self.in_flight).find(|it| it.number == echo);
        if let Some(sent_at) = echoed.and_then(|segment| segment.timed_from.take()) {
            self.measure(link, cx.monotonic().saturating_sub(sent_at), cx);
        }

        let count = self.buffer.partition_point(|it| it.number < next).min(self.in_flight);
        if count == 0 {
            return;
        }
        let acked: Vec<Segment> = self.buffer.drain(..count).collect();
        self.in_flight -= count;
        self.last_acked = acked[0].number..next;
        self.stats.acknowledged += count as u64;
        acked.iter().for_each(|segment| finish(segment.arrival, Fate::Answered, cx));
        cx.report(Note::Acknowledged, || [(next - 1).into()]);

        if self.in_flight == 0 {
            cx.cancel_timer(Timer::Retransmit);
        } else {
            self.restart_timer(cx);
            if next < self.recover {
                cx.report(Note::NextGap, || [next.into()]);
                self.resend_oldest(cx);
            }
        }
        self.fill_window(link, cx);
    }

    pub fn on_timeout(&mut self, link: &ReliableLink, cx: &mut Cx<'_, ReliableLink>) {
        let Some(oldest) = self.buffer.front().map(|segment| segment.number) else { return };
        cx.report(Note::TimedOut, || [oldest.into()]);
        self.recover = oldest + self.in_flight as u64;
        self.resend_oldest(cx);

        if link.adaptive {
            self.estimator.back_off();
        }
        self.plot(None, cx);
        self.restart_timer(cx);
    }

    /// Gives up the messages in flight: sending them on a new connection could repeat them.
    pub fn on_reset(
        &mut self,
        link: &ReliableLink,
        connection: u64,
        cx: &mut Cx<'_, ReliableLink>,
    ) {
        if connection != self.connection {
            return;
        }
        let count = std::mem::take(&mut self.in_flight);
        self.buffer.drain(..count).for_each(|segment| finish(segment.arrival, Fate::Refused, cx));
        self.stats.abandoned += count as u64;
        cx.report(Note::ConnectionLost, || [(count as u64).into()]);

        self.connection =
            self.buffer.front().map_or(self.accepted.len() + 1, |segment| segment.number);
        self.estimator = self.estimator.restarted();
        cx.cancel_timer(Timer::Retransmit);
        self.fill_window(link, cx);
    }

    fn fill_window(&mut self, link: &ReliableLink, cx: &mut Cx<'_, ReliableLink>) {
        while (self.in_flight as u64) < link.window
            && let Some(segment) = self.buffer.get_mut(self.in_flight)
        {
            segment.timed_from = Some(cx.monotonic());
            let number = segment.number;
            self.transmit(number, cx);
            self.in_flight += 1;
            if self.in_flight == 1 {
                self.restart_timer(cx);
            }
        }
    }

    fn resend_oldest(&mut self, cx: &mut Cx<'_, ReliableLink>) {
        let Some(oldest) = self.buffer.front_mut() else { return };
        oldest.timed_from = None;
        let number = oldest.number;
        self.stats.resent += 1;
        self.transmit(number, cx);
    }

    fn transmit(&mut self, number: u64, cx: &mut Cx<'_, ReliableLink>) {
        self.in_transit.push(number, cx.true_time());
        cx.count_attempt();
        cx.send(RECEIVER, Msg::Data { connection: self.connection, number });
    }

    fn restart_timer(&self, cx: &mut Cx<'_, ReliableLink>) {
        cx.set_timer(Timer::Retransmit, self.estimator.timeout, self.estimator.timeout);
    }

    fn measure(&mut self, link: &ReliableLink, round_trip: Time, cx: &mut Cx<'_, ReliableLink>) {
        if link.adaptive {
            self.estimator.sample(round_trip);
            let timeout = self.estimator.timeout;
            cx.report(Note::Measured, || [Value::Duration(round_trip), Value::Duration(timeout)]);
        }
        self.plot(Some(round_trip), cx);
    }

    fn plot(&mut self, round_trip: Option<Time>, cx: &Cx<'_, ReliableLink>) {
        let changes = &mut self.stats.changes;
        if changes.len() == PLOTTED_MAX {
            changes.pop_front();
        }
        let timeout = self.estimator.timeout;
        changes.push_back(Change { at: cx.true_time(), round_trip, timeout });
    }
}

fn finish(arrival: Option<u64>, fate: Fate, cx: &mut Cx<'_, ReliableLink>) {
    if let Some(arrival) = arrival {
        cx.finish(arrival, fate);
    }
}
