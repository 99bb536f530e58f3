//! Which shard has which keys, and which part of the index: as pictures, and as lines of cards.

use super::Sharding;
use super::map::{Map, Place, Span};
use super::state::{Shard, shards};
use super::words::letter;
use interleave_blocks::phrases::counted;
use interleave_model::types::NodeId;
use interleave_model::view::{Head, MatrixRow, Panel, Pointer, Spot, Tone};
use interleave_sim::protocol::Servers;

/// The title of the picture of the keys.
pub(super) const KEYS: &str = "keys of each range";
/// The title of the picture of the index.
pub(super) const INDEX: &str = "keys of each value";

/// The most rows of a picture.
const ROWS_MAX: usize = 12;
/// A list names up to this many keys, and counts them beyond it.
const NAMED_MAX: usize = 6;

/// Names some keys, or counts them if they are many.
pub(super) fn listed(keys: &[&str]) -> String {
    match keys.len() {
        0 => "no keys".to_string(),
        1..=NAMED_MAX => keys.join(" "),
        count => counted(count as u64, "key"),
    }
}

/// The keys in a range that a shard stores, whether it serves them or not.
fn stored<'a>(shard: &'a Shard, span: &'a Span) -> Vec<&'a Place> {
    let live = shard.rows_in(span).filter(|(_, row)| row.value.is_some());
    live.map(|(place, _)| place).collect()
}

fn cell(row: usize, node: NodeId, keys: &[&str], tone: Tone) -> Spot {
    let spot = Spot::new((row as u64) << 32 | u64::from(node.0), listed(keys));
    spot.tone(tone).of(Pointer::Node(node))
}

fn matrix(title: &'static str, rows: Vec<MatrixRow>, servers: &Servers<'_, Sharding>) -> Panel {
    let head = |node: NodeId| match servers.up[node.index()] {
        true => Head::node(letter(node).to_string(), node),
        false => Head::node(format!("{} crashed", letter(node)), node),
    };
    let columns = shards(servers.states).map(|(node, _)| head(node)).collect();
    Panel::Matrix { title, columns, rows, durable: true }
}

impl Sharding {
    /// A shard's part of the index: each value with its keys, in order.
    pub(super) fn lists<'a>(&self, shard: &'a Shard) -> Vec<(&'a str, Vec<&'a str>)> {
        let mut pairs: Vec<(&str, &str)> = match self.global_index {
            true => shard.indexed().map(|(value, key)| (&**value, &**key)).collect(),
            false => shard.values().map(|(place, value)| (&**value, &*place.key)).collect(),
        };
        pairs.sort_unstable();
        let groups = pairs.chunk_by(|one, other| one.0 == other.0);
        groups.map(|group| (group[0].0, group.iter().map(|(_, key)| *key).collect())).collect()
    }

    /// A row for each range of a map. Keys that a shard stores but does not serve are dashed.
    pub(super) fn keys_picture(&self, map: &Map, servers: &Servers<'_, Self>) -> Panel {
        let mut rows = Vec::new();
        for (row, (span, owner)) in map.ranges().take(ROWS_MAX).enumerate() {
            let mut spots = Vec::new();
            for (node, shard) in shards(servers.states) {
                let places = stored(shard, &span);
                let keys: Vec<&str> = places.iter().map(|place| &*place.key).collect();
                let is_served = places.iter().all(|place| shard.owned.contains(place));
                let tone = if is_served { Tone::Leading } else { Tone::Trying };
                let is_shown = node == owner || !keys.is_empty();
                spots.push(is_shown.then(|| cell(row, node, &keys, tone)));
            }
            rows.push(MatrixRow { head: Head::new(self.label(&span)), spots, marks: Vec::new() });
        }
        matrix(KEYS, rows, servers)
    }

    /// A row for each value, with the keys that each shard lists under it.
    pub(super) fn index_picture(&self, servers: &Servers<'_, Self>) -> Panel {
        let mut all = Vec::new();
        let mut values: Vec<&str> = Vec::new();
        for (node, shard) in shards(servers.states) {
            let lists = self.lists(shard);
            values.extend(lists.iter().map(|(value, _)| *value));
            all.push((node, lists));
        }
        values.sort_unstable();
        values.dedup();
        let mut rows = Vec::new();
        for (row, value) in values.into_iter().take(ROWS_MAX).enumerate() {
            let mut spots = Vec::new();
            for (node, lists) in &all {
                let list = lists.iter().find(|(other, _)| *other == value);
                spots.push(list.map(|(_, keys)| cell(row, *node, keys, Tone::Leading)));
            }
            rows.push(MatrixRow { head: Head::new(value), spots, marks: Vec::new() });
        }
        matrix(INDEX, rows, servers)
    }
}
