//! The publisher and the subscribers.

use std::rc::Rc;

use super::connection::{Connection, Request};
use super::hop::Hop;
use super::info::Note;
use super::publication::Publication;
use super::topics::{USUAL_TOPICS, is_filter, is_topic};
use super::{BROKER, Msg, Packet, PubSub, Subscription, Timer};
use interleave_blocks::deliveries::{Consumed, Numbers};
use interleave_model::types::Time;
use interleave_sim::load::Fate;
use interleave_sim::protocol::Cx;

/// How many unacknowledged messages the publisher holds. It refuses further ones.
pub const BUFFER_MAX: u64 = 100;
/// How many filters a subscriber can have.
pub const FILTERS_MAX: usize = 8;

const BAD_FILTER: &str = "a wildcard must be a whole level, and # must be the last";
const TOO_MANY_FILTERS: &str = "a subscriber has at most 8 filters";

#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct Publisher {
    pub hop: Hop,
    /// All messages that were published: the numbers from 1 to its length.
    pub published: Numbers,
}

#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct Subscriber {
    pub hop: Hop,
    pub subscription: Subscription,
    /// The version of the subscription that the broker has confirmed last.
    pub confirmed: (u64, u64),
    pub consumed: Consumed,
}

/// How a client keeps up its connection to the broker.
pub(super) trait Client {
    fn hop(&mut self) -> &mut Hop;

    /// Sends the first packets of a new connection.
    fn introduce(&mut self, config: &PubSub, cx: &mut Cx<'_, PubSub>);

    /// Handles what concerns its role.
    fn on_packet(&mut self, config: &PubSub, packet: Packet, cx: &mut Cx<'_, PubSub>);

    fn connect(&mut self, config: &PubSub, cx: &mut Cx<'_, PubSub>) {
        let connection = &mut self.hop().connection;
        connection.begin(connection.number + 1, cx);
        if connection.number > 1 {
            cx.report(Note::Reconnected, || [connection.number.into()]);
        }
        self.introduce(config, cx);
    }

    fn on_message(&mut self, config: &PubSub, msg: Msg, cx: &mut Cx<'_, PubSub>) {
        let connection = &mut self.hop().connection;
        match msg.packet {
            _ if msg.connection != connection.number => {}
            Packet::Reset => self.connect(config, cx),
            _ => {
                let packets = connection.receive(msg, cx);
                self.handle(config, packets, cx);
            }
        }
    }

    fn on_timer(&mut self, config: &PubSub, timer: Timer, cx: &mut Cx<'_, PubSub>) {
        let connection = &mut self.hop().connection;
        match timer {
            Timer::Resend => {
                if connection.on_silence(cx) {
                    self.connect(config, cx);
                }
            }
            Timer::Gap => {
                let packets = connection.on_gap(cx);
                self.handle(config, packets, cx);
            }
            Timer::KeepAlive if connection.is_open() && !connection.awaits(Request::Ping) => {
                connection.request(Request::Ping, Packet::PingReq, cx);
            }
            Timer::KeepAlive => {
                cx.report(Note::Expired, || [BROKER.into()]);
                self.connect(config, cx);
            }
        }
    }

    fn handle(&mut self, config: &PubSub, packets: Vec<Packet>, cx: &mut Cx<'_, PubSub>) {
        for packet in packets {
            let hop = self.hop();
            match packet {
                Packet::ConnAck { .. } => {
                    hop.connection.on_answer(Request::Connect, cx);
                    hop.resume(config, cx);
                }
                // The `ConnAck` before it was lost.
                _ if !hop.connection.is_open() => continue,
                Packet::PingResp => hop.connection.on_answer(Request::Ping, cx),
                _ => {}
            }
            self.on_packet(config, packet, cx);
        }
    }
}

impl Publisher {
    pub fn new(keep_alive: Time) -> Publisher {
        let hop = Hop::new(Connection::new(BROKER, keep_alive));
        Publisher { hop, published: Numbers::default() }
    }

    pub fn publish(
        &mut self,
        config: &PubSub,
        topic: Rc<str>,
        arrival: Option<u64>,
        cx: &mut Cx<'_, PubSub>,
    ) {
        if !is_topic(&topic) {
            return cx
                .report(Note::Refused, || [topic.into(), "only filters have wildcards".into()]);
        }
        if self.hop.queue.len() as u64 == BUFFER_MAX {
            if let Some(arrival) = arrival {
                cx.finish(arrival, Fate::Refused);
            }
            return cx.report(Note::Refused, || [topic.into(), "its buffer is full".into()]);
        }
        let id = self.published.len() + 1;
        self.published.insert(id);
        cx.count_attempt();
        self.hop.publish(Publication { id, topic, level: config.level }, arrival, cx);
    }
}

impl Client for Publisher {
    fn hop(&mut self) -> &mut Hop {
        &mut self.hop
    }

    fn introduce(&mut self, _config: &PubSub, cx: &mut Cx<'_, PubSub>) {
        self.hop.connection.request(Request::Connect, Packet::Connect { last_got: None }, cx);
    }

    fn on_packet(&mut self, config: &PubSub, packet: Packet, cx: &mut Cx<'_, PubSub>) {
        self.hop.on_packet(config, packet, cx);
    }
}

impl Subscriber {
    pub fn new(keep_alive: Time) -> Subscriber {
        let subscription = Subscription { version: (0, 0), filters: vec![USUAL_TOPICS[0].into()] };
        let (hop, consumed) = (Hop::new(Connection::new(BROKER, keep_alive)), Consumed::default());
        Subscriber { hop, subscription, confirmed: (0, 0), consumed }
    }

    /// Replaces the filters before the first start.
    pub fn set_filters(&mut self, filters: &[&str]) -> Result<(), String> {
        self.subscription.filters.clear();
        filters.iter().try_for_each(|&filter| {
            self.add(filter.into()).map_err(|why| format!("cannot subscribe to `{filter}`: {why}"))
        })
    }

    /// Returns true if the broker has confirmed the current subscription.
    pub fn is_subscribed(&self) -> bool {
        self.confirmed == self.subscription.version
    }

    pub fn on_start(&mut self, config: &PubSub, cx: &mut Cx<'_, PubSub>) {
        self.subscription.version.0 += 1;
        self.connect(config, cx);
    }

    pub fn subscribe(&mut self, filter: Rc<str>, cx: &mut Cx<'_, PubSub>) {
        match self.add(filter.clone()) {
            Ok(()) => self.announce_change(cx),
            Err(why) => cx.report(Note::Refused, || [filter.into(), why.into()]),
        }
    }

    pub fn unsubscribe(&mut self, filter: &str, cx: &mut Cx<'_, PubSub>) {
        self.subscription.filters.retain(|other| **other != *filter);
        self.announce_change(cx);
    }

    fn ask(&mut self, cx: &mut Cx<'_, PubSub>) {
        let packet = Packet::Subscribe(self.subscription.clone());
        self.hop.connection.request(Request::Subscribe, packet, cx);
    }

    fn add(&mut self, filter: Rc<str>) -> Result<(), &'static str> {
        let filters = &mut self.subscription.filters;
        if !is_filter(&filter) {
            return Err(BAD_FILTER);
        }
        if !filters.contains(&filter) {
            if filters.len() == FILTERS_MAX {
                return Err(TOO_MANY_FILTERS);
            }
            filters.push(filter);
        }
        Ok(())
    }

    fn announce_change(&mut self, cx: &mut Cx<'_, PubSub>) {
        self.subscription.version.1 += 1;
        self.ask(cx);
    }
}

impl Client for Subscriber {
    fn hop(&mut self) -> &mut Hop {
        &mut self.hop
    }

    /// A client need not wait for `ConnAck` (MQTT 5, §3.1.4).
    fn introduce(&mut self, config: &PubSub, cx: &mut Cx<'_, PubSub>) {
        if config.is_clean {
            self.hop.clear();
        }
        let last_got = self.consumed.last().map(|(id, _)| id);
        self.hop.connection.request(Request::Connect, Packet::Connect { last_got }, cx);
        if !self.is_subscribed() {
            self.ask(cx);
        }
    }

    fn on_packet(&mut self, config: &PubSub, packet: Packet, cx: &mut Cx<'_, PubSub>) {
        match packet {
            Packet::ConnAck { has_session: false } if self.is_subscribed() => {
                self.announce_change(cx)
            }
            Packet::SubAck { version } => {
                self.confirmed = version;
                if self.is_subscribed() {
                    self.hop.connection.on_answer(Request::Subscribe, cx);
                }
            }
            packet => {
                if let Some(Publication { id, topic, .. }) = self.hop.on_packet(config, packet, cx)
                {
                    self.consumed.record(0, id);
                    cx.report(Note::MessageDelivered, || [id.into(), topic.into()]);
                }
            }
        }
    }
}
