//! Names, cards, fields and panels.

use super::super::display::verbatim;
use super::super::log_producer::{durable, field};
use super::consumer::Consumer;
use super::coordinator::{Group, Phase};
use super::info::LAG;
use super::properties::{groups, partition};
use super::{COORDINATOR, EventLog, PRODUCER, State, node_of, partition_at};
use interleave_blocks::phrases::counted;
use interleave_model::types::NodeId;
use interleave_model::view::{
    Card, CardLine, Cell, Chip, Count, Field, Icon, NodeView, Panel, Tone, Value,
};
use interleave_sim::protocol::Servers;

const TOPICS: [&str; 2] = ["orders", "returns"];
/// How many records a partition's card shows.
const CHIPS_MAX: u64 = 7;
/// How many keys, or handled records, a line names.
const NAMED_MAX: usize = 3;
/// How many records the inspector shows.
const CELLS_MAX: u64 = 64;

pub(super) fn node(state: &State) -> NodeView {
    let view = |role, letter, tone, fields| NodeView {
        role,
        letter,
        tone,
        generation: None,
        headline: String::new(),
        fields,
        panels: Vec::new(),
        quorums: Vec::new(),
    };
    match state {
        State::Producer(producer) => view("writer", 'W', Tone::Client, producer.fields()),
        State::Coordinator(groups) => view("manager", 'M', Tone::Neutral, group_fields(groups)),
        State::Consumer(it) => view("consumer", 'C', Tone::Following, consumer_fields(it)),
        State::Partition(partition) => {
            let (log, end) = (&partition.log, partition.log.len());
            let first = end.saturating_sub(CELLS_MAX);
            let cells = log.range(first, end).zip(first..).map(|(record, offset)| Cell {
                index: offset + 1,
                label: verbatim(&record.key),
                detail: format!("offset {offset}, key {}", verbatim(&record.key)),
                generation: record.stream + 1,
                tone: Tone::Settled,
            });
            let (cells, marks) = (cells.collect(), Vec::new());
            NodeView {
                panels: vec![Panel::Log { title: "log", cells, marks, durable: true }],
                ..view("broker", 'B', Tone::Neutral, vec![durable("end", "log end offset", end)])
            }
        }
    }
}

fn group_fields(groups: &[Group]) -> Vec<Field> {
    let names = [
        ["generation", "members", "saved"],
        ["second_generation", "second_members", "second_saved"],
    ];
    let fields = groups.iter().zip(names).flat_map(|(group, [generation, members, saved])| {
        let offsets = group.saved.iter().zip(0..).map(|(&offset, it)| (node_of(it), offset as i64));
        [
            durable(generation, "generation_id", group.generation),
            durable(members, "members", Value::Nodes(group.members.keys().copied().collect())),
            durable(saved, "committed offsets", Value::PerNode(offsets.collect())),
        ]
    });
    fields.collect()
}

fn consumer_fields(consumer: &Consumer) -> Vec<Field> {
    let generation = consumer.membership.map_or(Value::None, |it| it.generation.into());
    let partitions = consumer.partitions.keys().copied().map(node_of).collect();
    let lag: u64 = consumer.partitions.values().map(|it| it.end - it.position).sum();
    let mut fields = vec![
        field("generation", "generation_id", generation),
        field("partitions", "assignment", Value::Nodes(partitions)),
        field("lag", "records-lag", lag),
        durable("handled", "records consumed", consumer.journal.len()),
    ];
    fields.extend(consumer.consumed.fields());
    fields
}

impl EventLog {
    pub(super) fn name_of(&self, node: NodeId) -> String {
        match node {
            PRODUCER => "Producer".to_string(),
            COORDINATOR => "Coordinator".to_string(),
            _ if node.0 >= self.first_consumer() => {
                format!("Consumer {}", node.0 - self.first_consumer() + 1)
            }
            _ if self.topics == 1 => format!("Partition {}", partition_at(node)),
            _ => self.short_name(partition_at(node)),
        }
    }

    fn short_name(&self, partition: u32) -> String {
        let (topic, place) = (partition / self.partitions, partition % self.partitions);
        if self.topics == 1 {
            format!("P{place}")
        } else {
            format!("{}-{place}", TOPICS[topic as usize])
        }
    }

    /// A consumer is linked only to the partitions that it reads.
    pub(super) fn links(&self, servers: &Servers<'_, Self>) -> Vec<(NodeId, NodeId)> {
        let mut links: Vec<_> = self.all_partitions().map(|it| (PRODUCER, node_of(it))).collect();
        for (state, node) in servers.states.iter().zip(servers.names.servers()) {
            if let State::Consumer(consumer) = &**state {
                links.push((COORDINATOR, node));
                links.extend(consumer.partitions.keys().map(|&it| (node_of(it), node)));
            }
        }
        links
    }

    pub(super) fn card_of(&self, node: NodeId, servers: &Servers<'_, Self>) -> Card {
        match &*servers.states[node.index()] {
            State::Producer(producer) => self.with_routes(producer.card(""), servers),
            State::Coordinator(groups) => self.coordinator_card(groups, servers),
            State::Partition(_) => self.partition_card(partition_at(node), servers),
            State::Consumer(consumer) => {
                self.consumer_card(consumer, node, servers.up[node.index()])
            }
        }
    }

    /// Offers the latest key of each partition, with the partition that it has selected.
    fn with_routes(&self, card: Card, servers: &Servers<'_, Self>) -> Card {
        self.all_partitions().fold(card, |card, index| {
            let Some(record) = partition(servers, index).log.last() else { return card };
            let route = format!("{} → {}", verbatim(&record.key), self.short_name(index));
            card.on_request("routes", CardLine::Text(route, Tone::Neutral))
        })
    }

    /// The offsets around the saved one, in the colours of what the first group has done with them.
    fn partition_card(&self, index: u32, servers: &Servers<'_, Self>) -> Card {
        let log = &partition(servers, index).log;
        let saved = groups(servers)[0].saved[index as usize];
        let first = saved.saturating_sub(CHIPS_MAX / 2).min(log.len().saturating_sub(CHIPS_MAX));

        let team = || self.team(servers, 0);
        let chips = log.range(first, first + CHIPS_MAX).zip(first..).map(|(record, offset)| {
            let is_handled = team().any(|it| it.consumed.seen().contains(record.number));
            let is_held = team().flat_map(Consumer::held).any(|it| it.number == record.number);
            match (offset < saved, is_handled) {
                (true, true) => Chip::new(offset.to_string(), Tone::Settled),
                (true, false) if is_held => Chip::tentative(offset.to_string()),
                (true, false) => Chip::new(format!("#{offset} lost"), Tone::Violated),
                (false, true) => Chip::new(offset.to_string(), Tone::Trying),
                (false, false) => Chip::new(offset.to_string(), Tone::Neutral),
            }
        });
        let lag = log.len() - saved;
        let card = Card::new(Icon::Store, format!("lag {lag}"), Tone::Neutral);
        let card = card.about("offsets").marked(chips, (saved - first) as usize, "saved offset");
        let latest = log.range(log.len().saturating_sub(CHIPS_MAX), log.len());
        with_keys(card, latest.map(|record| verbatim(&record.key)).collect())
    }

    fn consumer_card(&self, consumer: &Consumer, node: NodeId, is_up: bool) -> Card {
        let names: Vec<String> =
            consumer.partitions.keys().map(|&it| self.short_name(it)).collect();
        let (reads, tone) = match consumer.membership {
            None if is_up => ("joins the group".to_string(), Tone::Trying),
            _ if consumer.has_left => ("left: too slow".to_string(), Tone::Suspect),
            _ if names.is_empty() => ("no partition".to_string(), Tone::Neutral),
            _ if names.len() > 2 => {
                (format!("reads {}", counted(names.len() as u64, "partition")), Tone::Neutral)
            }
            _ => (format!("reads {}", names.join(", ")), Tone::Neutral),
        };
        let last = consumer.journal.last().map_or("nothing handled".to_string(), |it| {
            format!("last: record {} in {}", it.offset, self.short_name(it.partition))
        });
        let group = match self.groups {
            1 => String::new(),
            _ => format!("group {}", self.group_of(node) + 1),
        };
        let card = Card::new(Icon::Server, group, Tone::Following).about("reads").text(reads, tone);
        card.about("last").text(last, Tone::Neutral).on_request("work", work(consumer))
    }

    /// The partitions show only the first group's offsets, so two groups get their lags here.
    fn coordinator_card(&self, groups: &[Group], servers: &Servers<'_, Self>) -> Card {
        let members: usize = groups.iter().map(|group| group.members.len()).sum();
        let size = CardLine::Text(counted(members as u64, "member"), Tone::Neutral);
        let card = Card::new(Icon::Hub, "", Tone::Neutral).on_request("size", size).about("group");
        groups.iter().zip(1..).fold(card, |card, (group, nth)| {
            let text = match group.phase {
                Phase::Stable if self.groups == 1 => format!("generation {}", group.generation),
                Phase::Stable => format!("group {nth}: lag {}", self.lag(group, servers)),
                Phase::Gathering | Phase::Rebalancing => {
                    return card.text("rebalancing", Tone::Trying);
                }
            };
            card.text(text, Tone::Neutral)
        })
    }

    fn lag(&self, group: &Group, servers: &Servers<'_, Self>) -> u64 {
        group
            .saved
            .iter()
            .zip(0..)
            .map(|(saved, it)| partition(servers, it).log.len() - saved)
            .sum()
    }

    pub(super) fn lag_panel(&self, servers: &Servers<'_, Self>) -> Panel {
        let total: u64 = self.all_partitions().map(|it| partition(servers, it).log.len()).sum();
        let counts = groups(servers).iter().zip(1..).map(|(group, nth)| {
            let number = self.lag(group, servers);
            let label = match self.groups {
                1 => "records behind".to_string(),
                _ => format!("behind in group {nth}"),
            };
            let tone = if number == 0 { Tone::Settled } else { Tone::Trying };
            Count { number, label, detail: String::new(), total, tone }
        });
        Panel::Counts { title: LAG, counts: counts.collect() }
    }
}

/// Offers the keys of a partition's latest records: one for each record, and each key once.
fn with_keys(card: Card, keys: Vec<String>) -> Card {
    let mut distinct: Vec<&str> = Vec::new();
    for key in keys.iter().rev() {
        if distinct.len() < NAMED_MAX && !distinct.contains(&key.as_str()) {
            distinct.insert(0, key);
        }
    }
    let text = match distinct.len() {
        0 => "no key yet".to_string(),
        1 => format!("key {}", distinct[0]),
        _ => format!("keys {}", distinct.join(", ")),
    };
    let chips = keys.iter().map(|key| Chip::new(key.as_str(), Tone::Neutral)).collect();
    card.on_request("records", CardLine::Sequence(chips))
        .on_request("keys", CardLine::Text(text, Tone::Neutral))
}

/// The offsets of the latest records that a consumer has handled.
fn work(consumer: &Consumer) -> CardLine {
    let end = consumer.journal.len();
    let first = end.saturating_sub(NAMED_MAX as u64);
    let offsets: Vec<String> =
        consumer.journal.range(first, end).map(|it| format!("#{}", it.offset)).collect();
    let text = match (end, first) {
        (0, _) => "did nothing".to_string(),
        (_, 0) => format!("did {}", offsets.join(" ")),
        _ => format!("did … {}", offsets.join(" ")),
    };
    CardLine::Text(text, Tone::Neutral)
}
