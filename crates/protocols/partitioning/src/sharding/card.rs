//! The cards of the servers, and the commands that the directory's card offers.

use super::contents::listed;
use super::map::{Map, Scheme};
use super::router::key_of;
use super::slots::slot;
use super::state::{Directory, Phase, Router, Shard, State, shards};
use super::words::letter;
use super::{DIRECTORY, Sharding};
use interleave_blocks::phrases::counted;
use interleave_model::sort::SortShort;
use interleave_model::spec::{Records, RecordsOp, Service, Shortcut};
use interleave_model::types::{NodeId, NodeNames};
use interleave_model::view::{Card, CardLine, Chip, Icon, Tone};
use interleave_sim::protocol::Servers;

/// A card names the keys of a shard up to this number, and counts them beyond it.
const NAMED_MAX: usize = 6;

/// The topics of the lines. Those from `names` on are drawn only on request.
pub(super) const TOPICS: &[&str] = &[
    "version",
    "ranges",
    "asked",
    "moves",
    "range",
    "keys",
    "activity",
    "names",
    "row",
    "changed",
    "requests",
    "longest_list",
    "slot",
];
/// A card offers its longest list of the index only if the shard has at most this many entries.
const INDEXED_MAX: u64 = 64;

impl Sharding {
    pub(super) fn server_card(&self, node: NodeId, servers: &Servers<'_, Self>) -> Card {
        match &*servers.states[node.index()] {
            State::Router(router) => self.router_card(router, servers),
            State::Directory(directory) => self.directory_card(directory, servers.names),
            State::Shard(shard) => self.shard_card(node, shard, servers),
        }
    }

    fn router_card(&self, router: &Router, servers: &Servers<'_, Self>) -> Card {
        let latest = servers.states[DIRECTORY.index()].directory().map(|it| it.map.version);
        let card = Card::new(Icon::Balancer, "", Tone::Neutral).about("version");
        let card = match &router.map {
            _ if self.scheme == Scheme::Directory => card.text("asks for each key", Tone::Neutral),
            None => card.text("has no map", Tone::Suspect),
            Some(Map { version, .. }) if Some(*version) < latest => {
                card.value(Chip::new(format!("map {version}: stale"), Tone::Suspect))
            }
            Some(map) => card.value(Chip::new(format!("map {}", map.version), Tone::Neutral)),
        };
        let card = match &router.map {
            Some(map) if self.scheme == Scheme::Range => self.with_ranges(card, map),
            _ => card,
        };
        let card = match router.pending.values().next().map(|pending| &pending.op) {
            Some(RecordsOp::Key(op)) if self.scheme == Scheme::Hash => {
                let text = format!("{}: slot {}", key_of(op), slot(key_of(op)));
                card.on_request("slot", CardLine::Value(Chip::new(text, Tone::Neutral)))
            }
            _ => card,
        };
        let card = card.about("asked");
        match (router.pending.len() as u64, router.costs.last_shards) {
            (0, 0) => card,
            (0, asked) => {
                card.text(format!("asked {}", counted(asked.into(), "shard")), Tone::Neutral)
            }
            (open, _) => card.text(counted(open, "open request"), Tone::Trying),
        }
    }

    fn directory_card(&self, directory: &Directory, names: NodeNames) -> Card {
        let holds = match self.scheme {
            Scheme::Directory => format!("lists {}", counted(directory.buckets.len(), "key")),
            _ => format!("map {}", directory.map.version),
        };
        let card = Card::new(Icon::Hub, "", Tone::Leading).about("version");
        let card = card.value(Chip::new(holds, Tone::Neutral));
        let card = match self.scheme {
            Scheme::Range => self.with_ranges(card, &directory.map),
            Scheme::Hash | Scheme::Directory => card,
        };
        let card = card.about("moves");
        match &directory.running {
            Some(job) => {
                let (from, to) = (names.name(job.from), names.name(job.to));
                card.text(format!("moving {from} → {to}"), Tone::Trying)
            }
            None if self.scheme == Scheme::Directory => card,
            None => {
                card.text(counted(directory.map.ranges().count() as u64, "range"), Tone::Neutral)
            }
        }
    }

    fn with_ranges(&self, card: Card, map: &Map) -> Card {
        let text = |(span, shard)| format!("{} {}", self.label(&span), letter(shard));
        card.about("ranges").set(map.ranges().map(|range| Chip::new(text(range), Tone::Neutral)))
    }

    fn shard_card(&self, node: NodeId, shard: &Shard, servers: &Servers<'_, Self>) -> Card {
        let mut card = Card::new(Icon::Store, "shard", Tone::Following).about("range");
        if self.scheme != Scheme::Directory {
            let others = || shards(servers.states).filter(|(other, _)| *other != node);
            let owned = shard.owned.iter().map(|span| {
                let is_shared =
                    others().any(|(_, it)| it.owned.iter().any(|it| it.meet(span).is_some()));
                Chip::new(self.label(span), if is_shared { Tone::Violated } else { Tone::Leading })
            });
            card = match shard.owned.is_empty() {
                true => card.text("owns no range", Tone::Neutral),
                false => card.set(owned),
            };
        }

        let live = || shard.rows.iter().filter(|(_, row)| row.value.is_some());
        card = self.with_offers(card, shard).about("keys");
        card = match live().take(NAMED_MAX + 1).count() {
            0 => card.text("no keys", Tone::Neutral),
            1..=NAMED_MAX => card.set(keys(shard, servers)),
            _ => card.text(counted(live().count() as u64, "key"), Tone::Neutral),
        };
        match self.activity(shard) {
            Some((text, tone)) => card.about("activity").text(text, tone),
            None => card,
        }
    }

    /// Offers the lines of a shard that authors may ask for.
    fn with_offers(&self, mut card: Card, shard: &Shard) -> Card {
        let text = |text: String| CardLine::Text(text, Tone::Neutral);
        let served: Vec<&str> = shard.values().map(|(place, _)| &*place.key).collect();
        card = card.on_request("names", text(listed(&served)));
        card = card.on_request("requests", text(counted(shard.served, "request")));

        // The row with the most writes, or else the first one.
        let live = shard
            .rows
            .iter()
            .filter_map(|(place, row)| Some((place, row.version, row.value.as_ref()?)));
        if let Some((place, _, value)) = live.min_by_key(|(_, version, _)| u64::MAX - *version) {
            let row = format!("{}={value}", place.key);
            let is_owned = shard.owned.contains(place);
            let chip = if is_owned { Chip::new(row, Tone::Neutral) } else { Chip::tentative(row) };
            card = card.on_request("row", CardLine::Value(chip));
        }
        if let Some(place) = shard.outgoing.as_ref().and_then(|it| it.changed.first()) {
            let line = CardLine::Text(format!("resend {}", place.key), Tone::Suspect);
            card = card.on_request("changed", line);
        }
        if shard.rows.len().max(shard.index.len()) <= INDEXED_MAX {
            let longest = self.lists(shard).into_iter().max_by_key(|(_, keys)| keys.len());
            if let Some((value, keys)) = longest {
                card = card.on_request("longest_list", text(format!("{value}: {}", listed(&keys))));
            }
        }
        card
    }

    fn activity(&self, shard: &Shard) -> Option<(String, Tone)> {
        if let Some(step) = step(shard) {
            return Some((step.to_string(), Tone::Trying));
        }
        if !shard.lagging.is_empty() {
            return Some(("index is behind".to_string(), Tone::Suspect));
        }
        let mut values: Vec<&str> = shard.indexed().map(|(value, _)| &**value).collect();
        values.dedup();
        match values.len() {
            0 => None,
            1 | 2 => Some((format!("lists {}", values.join(", ")), Tone::Neutral)),
            count => Some((format!("lists {count} values"), Tone::Neutral)),
        }
    }

    /// A move, a split and a merge, as far as they are possible. They name the first keys.
    pub(super) fn offers(&self, directory: &Directory, names: NodeNames) -> Vec<Shortcut> {
        if directory.running.is_some() {
            return Vec::new();
        }
        let (mut moves, mut splits, mut merges) = (Vec::new(), Vec::new(), Vec::new());
        let mut ranges = Vec::new();
        for (key, _) in Records::default().rows() {
            let place = self.locate(&mut directory.clone(), &key);
            let (range, owner) = directory.map.range_of(&place);
            if ranges.contains(&range) {
                splits.push(Shortcut::new(&format!("Split at {key}"), &format!("split {key}")));
                continue;
            }
            let nodes = self.shard_nodes();
            let next = nodes.iter().find(|node| **node > owner).unwrap_or(&nodes[0]);
            let moved =
                if self.scheme == Scheme::Directory { key.clone() } else { self.label(&range) };
            let label = format!("Move {moved} to {}", letter(*next)).replace('<', "before ");
            moves.push(Shortcut::new(&label, &format!("move {key} {}", names.name(*next))));
            if directory.map.clone().merge(&place).is_ok() {
                merges.push(Shortcut::new(&format!("Merge at {key}"), &format!("merge {key}")));
            }
            ranges.push(range);
        }
        if self.scheme == Scheme::Directory {
            return moves;
        }
        let mut offers: Vec<Shortcut> = merges.into_iter().take(1).collect();
        offers.extend(splits.into_iter().take(1).chain(moves));
        offers
    }
}

/// The keys of a shard. Those that clients have written come first, with their values.
fn keys(shard: &Shard, servers: &Servers<'_, Sharding>) -> Vec<Chip> {
    let mut chips = Vec::new();
    for (place, row) in shard.rows.iter() {
        let Some(value) = &row.value else { continue };
        let mut copies = shards(servers.states).filter_map(|(_, other)| other.rows.get(place));
        let is_written = copies.any(|copy| copy.version > 0);
        let text =
            if is_written { format!("{}={value}", place.key) } else { place.key.to_string() };
        let is_owned = shard.owned.contains(place);
        let chip = if is_owned { Chip::new(text, Tone::Neutral) } else { Chip::tentative(text) };
        chips.push((!is_written, chip));
    }
    chips.sort_short_by_key(|(is_later, _)| *is_later);
    chips.into_iter().map(|(_, chip)| chip).collect()
}

/// What a shard is doing for a move.
pub fn step(shard: &Shard) -> Option<&'static str> {
    match shard.outgoing.as_ref().map(|outgoing| outgoing.phase) {
        Some(Phase::Copy) => Some("copying"),
        Some(Phase::CatchUp) => Some("catching up"),
        Some(Phase::HandOver) => Some("handing over"),
        None => shard.incoming.as_ref().map(|_| "receiving"),
    }
}
