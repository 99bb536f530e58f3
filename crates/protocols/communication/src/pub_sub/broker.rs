//! The broker: a session for each subscriber, and the routing of messages into them.

use super::connection::{Connection, Phase};
use super::hop::Hop;
use super::info::Note;
use super::publication::Publication;
use super::topics::matches;
use super::{FIRST_SUBSCRIBER, Msg, PUBLISHER, Packet, PubSub, Subscription, Timer};
use interleave_blocks::deliveries::Numbers;
use interleave_model::types::{NodeId, Time};
use interleave_sim::protocol::Cx;

#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct Broker {
    /// The hop from the publisher.
    pub intake: Hop,
    pub sessions: Vec<Session>,
    /// For the properties: the messages that have arrived, the latest of them, and the number of
    /// crashes.
    pub arrived: Numbers,
    pub latest: Option<Publication>,
    pub crashes: u64,
}

/// What the broker keeps for one subscriber.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct Session {
    pub hop: Hop,
    pub subscription: Subscription,
    /// For the properties: the messages that have matched, and those of them that the subscriber
    /// misses because the queue was full or the session was clean.
    pub matched: Numbers,
    pub dropped: Numbers,
}

impl Broker {
    /// Creates a broker with an empty session for each subscriber among that many nodes.
    pub fn new(servers: u32, keep_alive: Time) -> Broker {
        let hop = |peer| Hop::new(Connection::new(peer, keep_alive));
        let session = |place| Session {
            hop: hop(NodeId(place)),
            subscription: Subscription::default(),
            matched: Numbers::default(),
            dropped: Numbers::default(),
        };
        let sessions = (FIRST_SUBSCRIBER as u32..servers).map(session).collect();
        Broker {
            intake: hop(PUBLISHER),
            sessions,
            arrived: Numbers::default(),
            latest: None,
            crashes: 0,
        }
    }

    pub fn crash(&mut self, loses_sessions: bool) {
        self.crashes += 1;
        self.connections().for_each(Connection::forget);
        if loses_sessions {
            self.intake.clear();
            for session in &mut self.sessions {
                session.hop.clear();
                session.subscription = Subscription::default();
            }
        }
    }

    /// Tells the clients that a crash has ended their connections.
    pub fn on_start(&mut self, cx: &mut Cx<'_, PubSub>) {
        for connection in self.connections().filter(|it| it.number > 0) {
            connection.reset(cx);
            connection.watch(cx);
        }
    }

    pub fn on_message(&mut self, config: &PubSub, from: NodeId, msg: Msg, cx: &mut Cx<'_, PubSub>) {
        for packet in self.hop(from).connection.accept(msg, cx) {
            self.on_packet(config, from, packet, cx);
        }
    }

    pub fn on_timer(
        &mut self,
        config: &PubSub,
        timer: Timer,
        peer: NodeId,
        cx: &mut Cx<'_, PubSub>,
    ) {
        let connection = &mut self.hop(peer).connection;
        match timer {
            Timer::Resend => {
                if connection.on_silence(cx) {
                    connection.reset(cx);
                }
            }
            Timer::Gap => {
                for packet in connection.on_gap(cx) {
                    self.on_packet(config, peer, packet, cx);
                }
            }
            Timer::KeepAlive => connection.expire(cx),
        }
    }

    fn on_packet(
        &mut self,
        config: &PubSub,
        from: NodeId,
        packet: Packet,
        cx: &mut Cx<'_, PubSub>,
    ) {
        let hop = self.hop(from);
        match packet {
            Packet::Connect { last_got } => match self.session(from) {
                Some(session) => session.on_connect(config, last_got, cx),
                None => {
                    self.intake.connection.send(Packet::ConnAck { has_session: true }, cx);
                    self.intake.resume(config, cx);
                }
            },
            // The `Connect` before it was lost.
            _ if hop.connection.phase == Phase::Opening => {}
            Packet::PingReq => hop.connection.send(Packet::PingResp, cx),
            Packet::Subscribe(wanted) => {
                hop.connection.send(Packet::SubAck { version: wanted.version }, cx);
                if let Some(session) = self.session(from) {
                    session.subscription = wanted;
                }
            }
            packet => {
                if let Some(message) = hop.on_packet(config, packet, cx) {
                    self.route(config, message, cx);
                }
            }
        }
    }

    fn connections(&mut self) -> impl Iterator<Item = &mut Connection> {
        let outlets = self.sessions.iter_mut().map(|session| &mut session.hop.connection);
        std::iter::once(&mut self.intake.connection).chain(outlets)
    }

    fn hop(&mut self, peer: NodeId) -> &mut Hop {
        match peer.index().checked_sub(FIRST_SUBSCRIBER) {
            Some(place) => &mut self.sessions[place].hop,
            None => &mut self.intake,
        }
    }

    fn session(&mut self, peer: NodeId) -> Option<&mut Session> {
        self.sessions.get_mut(peer.index().checked_sub(FIRST_SUBSCRIBER)?)
    }

    fn route(&mut self, config: &PubSub, message: Publication, cx: &mut Cx<'_, PubSub>) {
        let (id, level) = (message.id, message.level.min(config.subscriber_level));
        if self.arrived.insert(id) {
            self.latest = Some(message.clone());
        }
        cx.count_served();

        let mut count = 0u64;
        for session in &mut self.sessions {
            if !session.subscription.filters.iter().any(|it| matches(it, &message.topic)) {
                continue;
            }
            count += 1;
            let is_new = session.matched.insert(id);
            if (session.hop.queue.len() as u64) < config.queue {
                // A second copy makes up for a first one that was dropped.
                session.dropped.remove(id);
                session.hop.publish(Publication { level, ..message.clone() }, None, cx);
            } else if is_new {
                session.dropped.insert(id);
                cx.report(Note::QueueFull, || [id.into(), session.hop.peer().into()]);
            }
        }
        cx.report(Note::Routed, || [id.into(), count.into()]);
    }
}

impl Session {
    fn on_connect(&mut self, config: &PubSub, last_got: Option<u64>, cx: &mut Cx<'_, PubSub>) {
        let has_session = self.subscription.version != Subscription::default().version;
        self.hop.connection.send(Packet::ConnAck { has_session }, cx);
        if config.is_clean && !self.hop.queue.is_empty() {
            cx.report(Note::SessionCleaned, || {
                [self.hop.peer().into(), (self.hop.queue.len() as u64).into()]
            });
            for id in self.hop.queued().filter(|id| Some(*id) != last_got) {
                self.dropped.insert(id);
            }
            self.hop.clear();
        }
        if config.requeued_at_back {
            self.hop.postpone_first();
        }
        self.hop.resume(config, cx);
    }
}
