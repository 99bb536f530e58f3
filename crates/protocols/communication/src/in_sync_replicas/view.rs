//! Names, cards, fields and panels.

use super::super::log_producer::{durable, field};
use super::broker::Broker;
use super::info::LOGS;
use super::log::Entry;
use super::message::{Metadata, listed};
use super::properties::{broker, metadata};
use super::{Acks, CONSUMER, CONTROLLER, FIRST_BROKER, InSyncReplicas, PRODUCER, State};
use interleave_model::types::{NodeId, NodeNames};
use interleave_model::view::{
    Card, CardLine, Cell, Chip, Field, Head, Icon, MatrixRow, NodeView, Panel, PanelMark, Remark,
    Spot, Tone, Value,
};
use interleave_sim::protocol::Servers;
use interleave_sim::truth::Truth;

const WATERMARK: &str = "watermark";
/// How many records a card shows.
const CHIPS_MAX: u64 = 6;
/// How many records a panel shows.
const CELLS_MAX: u64 = 32;

/// Brokers have letters, as in the KIPs.
pub(super) fn name_of(node: NodeId) -> String {
    match node {
        PRODUCER => "Producer".to_string(),
        CONTROLLER => "Controller".to_string(),
        CONSUMER => "Consumer".to_string(),
        _ => char::from(b'A' + (node.0 - FIRST_BROKER.0) as u8).to_string(),
    }
}

pub(super) fn node(state: &State) -> NodeView {
    match state {
        State::Producer(writer) => plain("writer", 'W', Tone::Client, writer.producer.fields()),
        State::Controller(controller) => {
            let mut fields = controller.metadata.fields();
            fields.iter_mut().for_each(|field| field.durable = true);
            fields.push(durable("eligible", "elr", listed(&controller.eligible)));
            plain("manager", 'M', Tone::Neutral, fields)
        }
        State::Consumer(reader) => {
            let mut fields = vec![durable("offset", "position", reader.log.len())];
            fields.extend(reader.consumed.fields());
            plain("reader", 'R', Tone::Client, fields)
        }
        State::Broker(broker) => broker_view(broker),
    }
}

fn plain(role: &'static str, letter: char, tone: Tone, fields: Vec<Field>) -> NodeView {
    let (headline, panels, quorums) = Default::default();
    NodeView { role, letter, tone, generation: None, headline, fields, panels, quorums }
}

fn broker_view(broker: &Broker) -> NodeView {
    let epoch = broker.metadata.as_ref().map(|metadata| metadata.leader_epoch);
    let mut fields = vec![
        field("epoch", "leaderEpoch", epoch.map_or(Value::None, Value::from)),
        durable("end", "log end offset", broker.log.len()),
        durable(WATERMARK, "high watermark", broker.watermark),
        durable("damaged", "has had an unclean shutdown", Value::Bool(broker.was_damaged)),
    ];
    let followers = broker.leader.iter().flat_map(|leader| &leader.followers);
    let offsets = followers.filter_map(|(node, it)| Some((*node, it.offset? as i64)));
    fields.push(field("fetched", "replica log end offsets", Value::PerNode(offsets.collect())));

    let first = broker.log.len().saturating_sub(CELLS_MAX);
    let cells =
        broker.log.entries().range(first, u64::MAX).zip(first..).map(|(entry, offset)| Cell {
            index: offset + 1,
            label: entry.record.number.to_string(),
            detail: describe(entry, offset),
            generation: entry.epoch,
            tone: tone_at(broker, offset),
        });
    let marks = vec![PanelMark { index: broker.watermark, name: WATERMARK }];
    let log = Panel::Log { title: "log", cells: cells.collect(), marks, durable: true };

    let view = match broker.leader {
        Some(_) => plain("leader", 'L', Tone::Leading, fields),
        None => plain("follower", 'F', Tone::Following, fields),
    };
    let headline = epoch.map(|epoch| format!("epoch {epoch}")).unwrap_or_default();
    NodeView { generation: epoch, headline, panels: vec![log], ..view }
}

fn describe(entry: &Entry, offset: u64) -> String {
    format!("record {} at offset {offset}, from epoch {}", entry.record.number, entry.epoch)
}

fn tone_at(broker: &Broker, offset: u64) -> Tone {
    if offset < broker.watermark { Tone::Settled } else { Tone::Neutral }
}

impl InSyncReplicas {
    pub(super) fn card_of(&self, node: NodeId, servers: &Servers<'_, Self>) -> Card {
        match &*servers.states[node.index()] {
            State::Producer(writer) => writer.producer.card(match self.acks {
                Acks::None => "acks=0",
                Acks::Leader => "acks=1",
                Acks::All => "acks=all",
            }),
            State::Controller(it) => self.controller_card(&it.metadata, servers.names),
            State::Consumer(reader) => {
                let card = Card::new(Icon::Person, "", Tone::Client).about("read");
                match reader.consumed.last() {
                    None => card.text("nothing read", Tone::Neutral),
                    Some(_) => card.sequence(reader.consumed.chips()),
                }
            }
            State::Broker(it) => {
                let card = broker_card(it, metadata(servers).in_sync.contains(&node));
                // With `flush`, the damage may also come from a power cut.
                let loss = if self.flush_us == 0 { "lost its disk" } else { "was damaged" };
                let loss = CardLine::Text(loss.to_string(), Tone::Suspect);
                if it.was_damaged { card.on_request("disk", loss) } else { card }
            }
        }
    }

    fn controller_card(&self, metadata: &Metadata, names: NodeNames) -> Card {
        let in_sync: Vec<String> = metadata.in_sync.iter().map(|&it| names.name(it)).collect();
        let tone = if in_sync.len() < self.min_in_sync { Tone::Suspect } else { Tone::Neutral };
        let text = match metadata.leader {
            Some(_) => format!("in sync: {}", in_sync.join(" ")),
            None => "no leader".to_string(),
        };
        let minimum = format!("minimum: {}", self.min_in_sync);
        let elections = if self.unclean { "unclean: on" } else { "unclean: off" };
        let card = Card::new(Icon::Hub, "", Tone::Neutral).about("in_sync").text(text, tone);
        card.about("minimum")
            .text(minimum, Tone::Neutral)
            .on_request("elections", CardLine::Text(elections.to_string(), Tone::Neutral))
    }

    /// The lost and repeated records. If nothing is promised, it names the reason.
    pub(super) fn deliveries_remark(
        &self,
        servers: &Servers<'_, Self>,
        truth: Truth<'_>,
    ) -> Remark {
        let promise = self.delivery_promise(servers);
        let remark = self.tally(servers, truth).remark(promise);
        if promise.at_least_once {
            return remark;
        }
        let reason = match self.acks {
            Acks::None => "acks=0",
            Acks::Leader => "acks=1",
            Acks::All if self.unclean => "unclean elections",
            Acks::All => "damaged disks",
        };
        let verdict = if remark.tone == Tone::Neutral { "no promise" } else { "can happen" };
        Remark::new(remark.text, format!("{verdict} with {reason}"), remark.tone)
    }

    /// Every node is linked to the broker that it takes for the leader, and every broker to the
    /// controller.
    pub(super) fn links(&self, servers: &Servers<'_, Self>) -> Vec<(NodeId, NodeId)> {
        let to_leader =
            servers.states.iter().zip(servers.names.servers()).filter_map(|(it, node)| {
                let leader = match &**it {
                    State::Producer(writer) => writer.route.leader,
                    State::Consumer(reader) => reader.route.leader,
                    State::Broker(broker) => broker.metadata.as_ref()?.leader?,
                    State::Controller(_) => return None,
                };
                (leader != node).then_some((node, leader))
            });
        self.brokers().map(|broker| (CONTROLLER, broker)).chain(to_leader).collect()
    }

    /// The latest offsets of all logs, each record with its epoch.
    pub(super) fn logs_panel(&self, servers: &Servers<'_, Self>) -> Panel {
        let end = self.brokers().map(|node| broker(servers, node).log.len()).fold(1, u64::max);
        let first = end.saturating_sub(CELLS_MAX);
        let rows = self.brokers().map(|node| {
            let broker = broker(servers, node);
            let spots = (first..end).map(|offset| {
                let entry = broker.log.entries().get(offset)?;
                let spot =
                    Spot::new(offset << 8 | u64::from(node.0), entry.record.number.to_string());
                let spot = spot.tag(format!("e{}", entry.epoch)).generation(entry.epoch);
                Some(spot.detail(describe(entry, offset)).tone(tone_at(broker, offset)))
            });
            let mark = PanelMark { index: broker.watermark.saturating_sub(first), name: WATERMARK };
            let head = Head::node(servers.names.name(node), node);
            MatrixRow { head, spots: spots.collect(), marks: vec![mark] }
        });
        let columns = (first..end).map(|offset| Head::new(offset.to_string())).collect();
        Panel::Matrix { title: LOGS, columns, rows: rows.collect(), durable: true }
    }
}

fn broker_card(broker: &Broker, is_in_sync: bool) -> Card {
    let card = match (&broker.leader, &broker.metadata) {
        (Some(_), Some(metadata)) => Card::new(Icon::Store, "leader", Tone::Leading)
            .detail(format!("epoch {}", metadata.leader_epoch)),
        _ if is_in_sync => Card::new(Icon::Store, "in sync", Tone::Following),
        _ => Card::new(Icon::Store, "out of sync", Tone::Suspect),
    };
    let Broker { log, watermark, .. } = broker;
    let first = watermark.saturating_sub(CHIPS_MAX / 2).min(log.len().saturating_sub(CHIPS_MAX));
    let chips =
        log.entries().range(first, first + CHIPS_MAX).zip(first..).map(|(entry, offset)| {
            let number = entry.record.number.to_string();
            if offset < *watermark {
                Chip::new(number, Tone::Settled)
            } else {
                Chip::tentative(number)
            }
        });
    let card = card.about("log").marked(chips, (watermark - first) as usize, WATERMARK);
    card.on_request("records", records(broker))
}

/// What a broker stores, without its watermark.
fn records(broker: &Broker) -> CardLine {
    let text = match (broker.log.entries().last(), broker.log.len()) {
        (None, _) => return CardLine::Text("no record".to_string(), Tone::Neutral),
        (Some(only), 1) => format!("record {}", only.record.number),
        (_, count) => format!("{count} records"),
    };
    CardLine::Value(Chip::new(text, Tone::Neutral))
}
