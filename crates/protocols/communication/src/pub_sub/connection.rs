//! One end of a connection between a client and the broker: what stands for TCP, and the keep-alive.
//!
//! The simulated network can lose a packet, and a connection does not survive that. Silence cannot
//! tell a loss from a slow peer, so a node that misses an answer sends a probe. The peer takes its
//! packets in order: if it answers the probe but not the request before it, a packet was lost.
//!
//! `serve` and `slow` also apply to pings and probes. A slow node keeps up if it has time for these
//! too, and handles each packet in less than 5 s and less than half of `keep_alive`.

use super::inbox::Inbox;
use super::info::Note;
use super::{BROKER, Msg, Packet, PubSub, Timer};
use interleave_model::types::{MILLISECOND, NodeId, SECOND, Time};
use interleave_sim::protocol::Cx;

/// How long a node waits for an answer before the first probe of a connection.
pub const FIRST_WAIT: Time = 200 * MILLISECOND;
/// Each probe multiplies that time, so that a slow peer gets only a few.
const BACKOFF: Time = 3;
/// The longest time between two probes. So a connection is back this soon after an outage.
pub const WAIT_MAX: Time = 5 * SECOND;
/// How much later than the answer to a probe an earlier answer may arrive.
const GRACE: Time = 100 * MILLISECOND;

/// How far a connection has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub enum Phase {
    Closed,
    /// The client waits for `ConnAck`, or the broker for `Connect`.
    Opening,
    Open,
}

/// The kinds of packets that need an answer. At most one of each is unanswered.
#[derive(Clone, Copy)]
pub enum Request {
    Connect,
    Subscribe,
    Ping,
    /// `Publish` or `PubRel`.
    Message,
}

/// The latest connection with one peer.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct Connection {
    pub peer: NodeId,
    keep_alive: Time,
    /// Counts the client's connections. It stands for TCP's ports, so no crash resets it.
    pub number: u64,
    pub phase: Phase,
    /// The serial number of the last packet to the peer.
    sent: u64,
    inbox: Inbox,
    /// The serial number of the unanswered packet of each [`Request`].
    unanswered: [Option<u64>; 4],
    /// The peer has answered a probe that followed the packet with this serial number.
    probed: u64,
    /// The time until the next probe.
    wait: Time,
}

impl Connection {
    /// Creates a closed connection.
    pub fn new(peer: NodeId, keep_alive: Time) -> Connection {
        Connection {
            peer,
            keep_alive,
            number: 0,
            phase: Phase::Closed,
            sent: 0,
            inbox: Inbox::default(),
            unanswered: [None; 4],
            probed: 0,
            wait: FIRST_WAIT,
        }
    }

    pub fn is_open(&self) -> bool {
        self.phase == Phase::Open
    }

    pub fn awaits(&self, request: Request) -> bool {
        self.unanswered[request as usize].is_some()
    }

    /// Forgets all but the number, as a crash does.
    pub fn forget(&mut self) {
        *self = Connection { number: self.number, ..Connection::new(self.peer, self.keep_alive) };
    }

    /// Replaces the connection by a new one.
    pub fn begin(&mut self, number: u64, cx: &mut Cx<'_, PubSub>) {
        self.close(cx);
        (self.number, self.phase) = (number, Phase::Opening);
    }

    /// The broker closes the connection. It says so until the client returns or counts as absent.
    pub fn reset(&mut self, cx: &mut Cx<'_, PubSub>) {
        self.close(cx);
        self.signal(Packet::Reset, 0, cx);
        self.set_timer(Timer::Resend, self.wait, cx);
    }

    /// The broker gives up a client that has been silent for too long.
    pub fn expire(&mut self, cx: &mut Cx<'_, PubSub>) {
        if self.phase != Phase::Closed {
            cx.report(Note::Expired, || [self.peer.into()]);
            self.signal(Packet::Reset, 0, cx);
        }
        self.close(cx);
    }

    /// The broker allows a client one and a half times its keep-alive for the next packet.
    pub fn watch(&self, cx: &mut Cx<'_, PubSub>) {
        self.set_timer(Timer::KeepAlive, self.keep_alive + self.keep_alive / 2, cx);
    }

    pub fn send(&mut self, packet: Packet, cx: &mut Cx<'_, PubSub>) {
        self.sent += 1;
        self.signal(packet, self.sent, cx);
        if self.peer == BROKER {
            self.set_timer(Timer::KeepAlive, self.keep_alive, cx);
        }
    }

    /// Sends a packet that needs an answer.
    pub fn request(&mut self, request: Request, packet: Packet, cx: &mut Cx<'_, PubSub>) {
        self.send(packet, cx);
        self.set_unanswered(request, Some(self.sent), cx);
    }

    pub fn on_answer(&mut self, request: Request, cx: &mut Cx<'_, PubSub>) {
        self.set_unanswered(request, None, cx);
    }

    /// Takes a packet of a client at the broker. Returns the packets that can now be handled.
    pub fn accept(&mut self, msg: Msg, cx: &mut Cx<'_, PubSub>) -> Vec<Packet> {
        if msg.connection > self.number {
            self.begin(msg.connection, cx);
        }
        if msg.connection < self.number {
            return Vec::new();
        }
        if self.phase == Phase::Closed {
            self.signal(Packet::Reset, 0, cx);
            return Vec::new();
        }
        self.watch(cx);
        self.receive(msg, cx)
    }

    /// Takes a packet of this connection. Returns the packets that can now be handled.
    pub fn receive(&mut self, msg: Msg, cx: &mut Cx<'_, PubSub>) -> Vec<Packet> {
        match msg.packet {
            Packet::Probe => self.signal(Packet::ProbeAck, msg.serial, cx),
            Packet::ProbeAck => {
                self.probed = self.probed.max(msg.serial);
                if self.oldest_unanswered().is_some() {
                    let wait = if self.has_lost() { GRACE } else { self.wait };
                    self.set_timer(Timer::Resend, wait, cx);
                }
            }
            _ => return self.inbox.accept(self.peer, msg, cx),
        }
        Vec::new()
    }

    /// Returns the packets that have waited long enough behind a gap.
    pub fn on_gap(&mut self, cx: &mut Cx<'_, PubSub>) -> Vec<Packet> {
        self.inbox.on_timeout(self.peer, cx)
    }

    /// Probes for a missing answer, or repeats the broker's reset. Returns true if the connection is broken.
    pub fn on_silence(&mut self, cx: &mut Cx<'_, PubSub>) -> bool {
        if self.has_lost() {
            cx.report(Note::Broken, || [self.peer.into()]);
            return true;
        }
        match self.oldest_unanswered() {
            Some(serial) => self.signal(Packet::Probe, serial, cx),
            None => self.signal(Packet::Reset, 0, cx),
        }
        self.wait = (BACKOFF * self.wait).min(WAIT_MAX);
        self.set_timer(Timer::Resend, self.wait, cx);
        false
    }

    fn close(&mut self, cx: &mut Cx<'_, PubSub>) {
        self.forget();
        cx.cancel_timer_for(Timer::Resend, self.peer.0.into());
        cx.cancel_timer_for(Timer::Gap, self.peer.0.into());
    }

    /// The timer belongs to the oldest unanswered packet, so later ones cannot put off its probe.
    fn set_unanswered(&mut self, request: Request, serial: Option<u64>, cx: &mut Cx<'_, PubSub>) {
        let before = self.oldest_unanswered();
        self.unanswered[request as usize] = serial;
        match self.oldest_unanswered() {
            oldest if oldest == before => {}
            Some(_) => self.set_timer(Timer::Resend, self.wait, cx),
            None => cx.cancel_timer_for(Timer::Resend, self.peer.0.into()),
        }
    }

    fn oldest_unanswered(&self) -> Option<u64> {
        self.unanswered.into_iter().flatten().min()
    }

    fn has_lost(&self) -> bool {
        self.oldest_unanswered().is_some_and(|serial| serial <= self.probed)
    }

    fn signal(&self, packet: Packet, serial: u64, cx: &mut Cx<'_, PubSub>) {
        cx.send(self.peer, Msg { connection: self.number, serial, packet });
    }

    fn set_timer(&self, timer: Timer, after: Time, cx: &mut Cx<'_, PubSub>) {
        cx.set_timer_for(timer, self.peer.0.into(), after);
    }
}
