//! The inspector's view of the servers, and the pictures of the whole store.

use super::card::step;
use super::map::{Map, Place, Scheme};
use super::state::{Directory, Router, Shard, State, Total, shards};
use super::words::letter;
use super::{DIRECTORY, ROUTER, Sharding};
use interleave_blocks::phrases::counted;
use interleave_model::types::{NodeId, Span};
use interleave_model::view::{
    Axis, ChainRow, Count, Field, Form, Head, NodeView, Panel, Pointer, Series, Spot, Tone, Unit,
    Value,
};
use interleave_sim::protocol::Servers;

/// The most keys that the picture of the map shows, if the directory lists single keys.
const LISTED_MAX: usize = 12;

impl Sharding {
    pub(super) fn node_view(&self, state: &State) -> NodeView {
        let ((role, letter, tone), headline, fields, panels) = match state {
            State::Router(router) => {
                let headline = counted(router.pending.len() as u64, "open request");
                (("front_end", 'R', Tone::Neutral), headline, router_fields(router), Vec::new())
            }
            State::Directory(directory) => {
                let headline = format!("map {}", directory.map.version);
                (
                    ("map_keeper", 'D', Tone::Leading),
                    headline,
                    directory_fields(directory),
                    Vec::new(),
                )
            }
            State::Shard(shard) => {
                let headline = counted(shard.values().count() as u64, "key");
                let role = ("shard", 'S', Tone::Following);
                (role, headline, self.shard_fields(shard), self.shard_panels(shard))
            }
        };
        let (generation, quorums) = (None, Vec::new());
        NodeView { role, letter, tone, generation, headline, fields, panels, quorums }
    }

    fn shard_fields(&self, shard: &Shard) -> Vec<Field> {
        let owned: Vec<String> = shard.owned.iter().map(|span| self.label(span)).collect();
        let keys = shard.values().count() as u64;
        let held = shard.rows.iter().filter(|(_, row)| row.value.is_some()).count() as u64;
        let owns = if owned.is_empty() { Value::None } else { owned.join(" ").into() };
        vec![
            durable("owns", "ranges that it serves", owns),
            durable("keys", "keys that it serves", keys.into()),
            durable("copies", "keys that it holds but does not serve", (held - keys).into()),
            durable("step", "its part in a move", step(shard).map_or(Value::None, Value::from)),
            durable("unindexed", "rows ahead of the index", (shard.lagging.len() as u64).into()),
            durable("served", "requests served", shard.served.into()),
            durable("index_messages", "messages for the index", (*shard.index_messages).into()),
        ]
    }

    fn shard_panels(&self, shard: &Shard) -> Vec<Panel> {
        let rows = shard.values().map(|(place, value)| (place.key.to_string(), value.to_string()));
        let mut panels = vec![Panel::Table { title: "rows", rows: rows.collect(), durable: true }];

        let lists = self.lists(shard).into_iter();
        let entries = lists.map(|(value, keys)| (value.to_string(), keys.join(" ")));
        panels.push(Panel::Table { title: "index", rows: entries.collect(), durable: true });
        panels
    }

    pub(super) fn pictures(&self, servers: &Servers<'_, Self>) -> Vec<Panel> {
        let router = servers.states[ROUTER.index()].router();
        let directory = servers.states[DIRECTORY.index()].directory();
        let Some((router, directory)) = router.zip(directory) else { return Vec::new() };
        vec![
            self.maps(router, directory),
            served(servers),
            costs(router, servers),
            self.keys_picture(&directory.map, servers),
            self.index_picture(servers),
        ]
    }

    /// The directory's map, and below it the router's copy if that differs.
    fn maps(&self, router: &Router, directory: &Directory) -> Panel {
        let row = |name: &str, node: NodeId, entries: Vec<(String, NodeId)>| {
            let spots = (u64::from(node.0) << 32..).zip(entries).map(|(id, (label, shard))| {
                let spot = Spot::new(id, format!("{label}: {}", letter(shard)));
                spot.tone(Tone::Settled).generation(shard.0.into()).of(Pointer::Node(shard))
            });
            ChainRow { head: Head::node(name, node), spots: spots.collect(), joint: "then" }
        };
        let ranges = |map: &Map| map.ranges().map(|(span, it)| (self.label(&span), it)).collect();
        let rows = if self.scheme == Scheme::Directory {
            let keys = directory.buckets.iter().take(LISTED_MAX).map(|(key, bucket)| {
                (key.to_string(), directory.map.owner(&Place::new(*bucket, key)))
            });
            vec![row("Directory", DIRECTORY, keys.collect())]
        } else {
            let stale = router.map.iter().filter(|map| **map != directory.map);
            let stale = stale.map(|map| row("Router", ROUTER, ranges(map)));
            [row("Directory", DIRECTORY, ranges(&directory.map))].into_iter().chain(stale).collect()
        };
        Panel::Chain { title: "map", rows, durable: false }
    }
}

fn durable(name: &'static str, paper: &'static str, value: Value) -> Field {
    Field { name, paper, value, durable: true }
}

fn router_fields(router: &Router) -> Vec<Field> {
    let field = |name, paper, value| Field { name, paper, value, durable: false };
    let version = router.map.as_ref().map_or(Value::None, |map| map.version.into());
    let (writes, queries) = (router.costs.writes, router.costs.queries);
    let mean =
        |total: Total| total.time.checked_div(total.count).map_or(Value::None, Value::Duration);
    vec![
        field("map", "version of its map", version),
        field("open", "open requests", (router.pending.len() as u64).into()),
        field("asked", "shards asked for the last request", router.costs.last_shards.into()),
        field("write_messages", "its messages for writes", writes.messages.into()),
        field("write_time", "mean time of a write", mean(writes)),
        field("query_messages", "its messages for queries", queries.messages.into()),
        field("query_time", "mean time of a query", mean(queries)),
    ]
}

fn directory_fields(directory: &Directory) -> Vec<Field> {
    let is_moving = directory.running.is_some();
    vec![
        durable("map", "version of the map", directory.map.version.into()),
        durable("ranges", "ranges in the map", (directory.map.ranges().count() as u64).into()),
        durable("moving", "a move is running", Value::Bool(is_moving)),
        durable("moved", "moves that have ended", (directory.moves - u64::from(is_moving)).into()),
    ]
}

fn served(servers: &Servers<'_, Sharding>) -> Panel {
    let total: u64 = shards(servers.states).map(|(_, shard)| shard.served).sum();
    let series = (1..).zip(shards(servers.states)).map(|(nth, (node, shard))| Series {
        label: letter(node).to_string(),
        form: Form::Bars,
        generation: Some(node.0.into()),
        tone: Tone::Neutral,
        points: vec![(nth, shard.served as i64)],
    });
    Panel::Plot {
        title: "requests served",
        x: Axis::from("shard", Unit::Number, 0, shards(servers.states).count() as i64 + 1),
        y: Axis::from("requests", Unit::Number, 0, total.max(1) as i64),
        series: series.collect(),
        levels: Vec::new(),
    }
}

/// The messages between servers for queries and for writes, and the time at the router.
fn costs(router: &Router, servers: &Servers<'_, Sharding>) -> Panel {
    let for_index: u64 = shards(servers.states).map(|(_, shard)| *shard.index_messages).sum();
    let count = |total: Total, further: u64, (one, many): (&str, &str)| Count {
        number: total.messages + further,
        label: format!(
            "messages for {} {}",
            total.count,
            if total.count == 1 { one } else { many }
        ),
        detail: match total.time.checked_div(total.count) {
            Some(mean) => format!("mean time: {}", Span(mean / 100 * 100)),
            None => String::new(),
        },
        total: 0,
        tone: Tone::Neutral,
    };
    let mut counts = vec![
        count(router.costs.queries, 0, ("query", "queries")),
        count(router.costs.writes, for_index, ("write", "writes")),
    ];
    // A small stage shows only the first number.
    if router.costs.wrote_last {
        counts.reverse();
    }
    Panel::Counts { title: "cost", counts }
}
