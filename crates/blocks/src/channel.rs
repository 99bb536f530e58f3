//! Reliable channels, which many papers assume, over a network that loses, duplicates and reorders
//! messages.
//!
//! A process numbers its messages to each other process, keeps them until they are acknowledged,
//! and resends them after a while. The receiver handles each number once. Acknowledgements travel
//! with every message; a separate receipt is needed only if the receiver has nothing to send.

use std::collections::{BTreeMap, VecDeque};

use interleave_model::types::{NodeId, Time};
use interleave_sim::protocol::{Cx, Protocol, TimerTag};

/// How many messages are resent at a time to a process that acknowledges nothing.
const WINDOW: usize = 16;
/// How many further messages of a backlog are resent for each one that is acknowledged. A process
/// that was away catches up in a few rounds, and a slow link carries at most this multiple of its load.
const GROWTH: usize = 8;

/// A message with its number and an acknowledgement.
#[derive(Clone, Debug, Hash)]
pub struct Packet<M> {
    /// Its number on the channel, from 1.
    pub number: u64,
    /// The sender has received every message up to this number from the other direction.
    pub heard: u64,
    /// The contents.
    pub body: M,
}

/// The channels between a process and all others.
#[derive(Clone, Debug, Hash)]
pub struct Channels<M> {
    ends: Vec<End<M>>,
    /// True while the resend timer is running.
    timed: bool,
}

/// The local state of the channels to and from one other process.
#[derive(Clone, Debug, Hash)]
struct End<M> {
    sent: u64,
    /// The last messages that were sent, with their numbers.
    unacknowledged: VecDeque<(u64, M)>,
    /// How many of them were sent after the last resending: they may still be in flight.
    fresh: usize,
    /// How many messages of a backlog beyond the window were acknowledged since then.
    progress: usize,
    heard: u64,
    /// Messages that arrived before one with a smaller number; `None` if the message was delivered
    /// nevertheless.
    early: BTreeMap<u64, Option<M>>,
}

/// The result of receiving a packet.
#[derive(Clone, Debug)]
pub struct Arrival<M> {
    /// The messages to deliver, in this order.
    pub bodies: Vec<M>,
    /// True if the packet is a duplicate. The sender has probably missed the acknowledgement and
    /// needs another.
    pub repeated: bool,
}

impl<M: Clone> Channels<M> {
    /// Returns the channels between `processes` processes.
    pub fn new(processes: u32) -> Channels<M> {
        let end = End {
            sent: 0,
            unacknowledged: VecDeque::new(),
            fresh: 0,
            progress: 0,
            heard: 0,
            early: BTreeMap::new(),
        };
        Channels { ends: vec![end; processes as usize], timed: false }
    }

    /// Returns the next packet to a process.
    pub fn send(&mut self, to: NodeId, body: M) -> Packet<M> {
        let end = &mut self.ends[to.index()];
        end.sent += 1;
        end.unacknowledged.push_back((end.sent, body.clone()));
        end.fresh += 1;
        Packet { number: end.sent, heard: end.heard, body }
    }

    /// Handles a packet. With `in_order`, early packets wait here for the missing ones.
    pub fn receive(&mut self, from: NodeId, packet: Packet<M>, in_order: bool) -> Arrival<M> {
        self.acknowledged(from, packet.heard);
        let end = &mut self.ends[from.index()];
        let mut bodies = Vec::new();
        if packet.number <= end.heard || end.early.contains_key(&packet.number) {
            return Arrival { bodies, repeated: true };
        }
        let waits = if in_order {
            Some(packet.body)
        } else {
            bodies.push(packet.body);
            None
        };
        end.early.insert(packet.number, waits);
        while let Some(next) = end.early.remove(&(end.heard + 1)) {
            end.heard += 1;
            bodies.extend(next);
        }
        Arrival { bodies, repeated: false }
    }

    /// Handles an acknowledgement of all messages up to that number.
    pub fn acknowledged(&mut self, by: NodeId, heard: u64) {
        let end = &mut self.ends[by.index()];
        let count = end.unacknowledged.partition_point(|(number, _)| *number <= heard);
        end.unacknowledged.drain(..count);
        end.fresh = end.fresh.min(end.unacknowledged.len());
        end.progress = if end.unacknowledged.len() > WINDOW { end.progress + count } else { 0 };
    }

    /// The number up to which every message of a process has arrived, for acknowledgements.
    pub fn heard(&self, from: NodeId) -> u64 {
        self.ends[from.index()].heard
    }

    /// The number of messages sent to a process.
    pub fn sent(&self, to: NodeId) -> u64 {
        self.ends[to.index()].sent
    }

    /// The number of messages that are not acknowledged.
    pub fn open(&self) -> u64 {
        self.ends.iter().map(|end| end.unacknowledged.len() as u64).sum()
    }

    /// Returns what to do with the resend timer: start it (`true`) if some messages are not
    /// acknowledged, stop it (`false`) if there are none, or leave it as it is (`None`).
    pub fn timer(&mut self) -> Option<bool> {
        let runs = self.open() > 0;
        (std::mem::replace(&mut self.timed, runs) != runs).then_some(runs)
    }

    /// Runs the resend timer, of length `again`, as long as a message is not acknowledged.
    #[doc(hidden)]
    pub fn keep_sending<P: Protocol>(
        &mut self,
        timer: impl Into<TimerTag>,
        again: Time,
        cx: &mut Cx<'_, P>,
    ) {
        match self.timer() {
            Some(true) => cx.set_timer(timer, again, again),
            Some(false) => cx.cancel_timer(timer),
            None => {}
        }
    }

    /// Returns the state after a crash, which stops all timers.
    pub fn crashed(self) -> Channels<M> {
        Channels { timed: false, ..self }
    }

    /// Returns the packets to resend when the timer fires: those that have not been acknowledged
    /// since it last fired. A congested link gets only the oldest one, because the others probably
    /// wait in its queue.
    pub fn again(&mut self, is_congested: impl Fn(NodeId) -> bool) -> Vec<(NodeId, Packet<M>)> {
        self.timed = false;
        let mut packets = Vec::new();
        for (place, end) in self.ends.iter_mut().enumerate() {
            let overdue = end.unacknowledged.len() - std::mem::take(&mut end.fresh);
            let window = WINDOW + GROWTH * std::mem::take(&mut end.progress);
            let to = NodeId(place as u32);
            let window = if is_congested(to) { 1 } else { window };
            for (number, body) in end.unacknowledged.iter().take(overdue.min(window)) {
                let packet = Packet { number: *number, heard: end.heard, body: body.clone() };
                packets.push((to, packet));
            }
        }
        packets
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use interleave_sim::rng::Rng;

    const A: NodeId = NodeId(0);
    const B: NodeId = NodeId(1);

    /// Sends 1 to 200 over a link that loses, duplicates and reorders messages, and returns what is
    /// delivered.
    fn carried(seed: u64, in_order: bool) -> Vec<u64> {
        let mut rng = Rng::new(seed);
        let (mut a, mut b) = (Channels::new(2), Channels::<u64>::new(2));
        let (mut wire, mut out, mut next) = (Vec::new(), Vec::new(), 1);
        while next <= 200 || a.open() > 0 {
            match rng.below(4) {
                0 if next <= 200 => {
                    wire.push(a.send(B, next));
                    next += 1;
                }
                1 => wire.extend(a.again(|_| false).into_iter().map(|(_, packet)| packet)),
                2 if rng.chance(500_000) => a.acknowledged(B, b.heard(A)),
                _ if !wire.is_empty() => {
                    let at = rng.below(wire.len() as u64) as usize;
                    let packet = match rng.below(3) {
                        0 => wire[at].clone(),
                        _ => wire.swap_remove(at),
                    };
                    if !rng.chance(300_000) {
                        out.extend(b.receive(A, packet, in_order).bodies);
                    }
                }
                _ => {}
            }
        }
        out
    }

    #[test]
    fn a_backlog_is_probed_while_the_receiver_is_away_and_sent_in_few_rounds_when_it_is_back() {
        let (mut a, mut b) = (Channels::new(2), Channels::new(2));
        for body in 0..10_000 {
            a.send(B, body);
        }
        assert_eq!(
            [a.again(|_| false).len(), a.again(|_| false).len(), a.again(|_| false).len()],
            [0, WINDOW, WINDOW]
        );
        for _ in 0..4 {
            a.again(|_| false).into_iter().for_each(|(_, packet)| drop(b.receive(A, packet, true)));
            a.acknowledged(B, b.heard(A));
        }
        assert_eq!((a.open(), b.heard(A)), (0, 10_000));
    }

    #[test]
    fn everything_arrives_once_and_if_asked_for_in_order() {
        for seed in 0..50 {
            let sent: Vec<u64> = (1..=200).collect();
            assert_eq!(carried(seed, true), sent);
            let mut mixed = carried(seed, false);
            assert_ne!(mixed, sent, "something overtakes something");
            mixed.sort_unstable();
            assert_eq!(mixed, sent);
        }
    }
}
