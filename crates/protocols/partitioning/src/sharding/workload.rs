//! What clients send under load, and what fuzzing does to the map.

use super::info::{Flaw, Param, Traffic};
use super::{DIRECTORY, FIRST_SHARD};
use interleave_model::spec::{KeyValueOp, Query, RecordsOp};
use interleave_sim::info::Params;
use interleave_sim::load::Arrival;
use interleave_sim::rng::Rng;

/// The values of the load. Its queries ask for one of them.
const COLOURS: [&str; 6] = ["red", "green", "yellow", "blue", "purple", "orange"];
/// The keys at which stories change the map. Random operations use most of them.
const STORY_KEYS: [&str; 6] = ["apple", "corn", "kale", "pea", "plum", "yam"];
const HALF_PPM: u32 = 500_000;

impl Traffic {
    pub fn operation(self, arrival: Arrival, rng: &mut Rng) -> RecordsOp {
        let colour = pick(&COLOURS, rng).into();
        let letter = char::from(b'a' + (arrival.key % 26) as u8);
        let key = format!("{letter}{}", arrival.key).into();
        match (self, rng.chance(HALF_PPM)) {
            (Traffic::Growing, _) => RecordsOp::Key(KeyValueOp::Put(
                format!("order{:08}", arrival.number).into(),
                colour,
            )),
            (_, true) => RecordsOp::Key(KeyValueOp::Put(key, colour)),
            (Traffic::Spread, false) => RecordsOp::Key(KeyValueOp::Get(key)),
            (Traffic::Queries, false) => RecordsOp::Query(Query::Find(colour)),
        }
    }
}

/// Switches on the global index for the flaw that belongs to it.
pub fn focus(params: &mut Params) {
    if Flaw::IndexWithoutVersions.is_on(params) {
        Param::GLOBAL_INDEX.set(params, true);
    }
}

/// Changes of the map in quick succession, under requests, with late messages and with crashes.
pub fn story(params: &Params, rng: &mut Rng) -> Vec<String> {
    let mut lines = Vec::new();
    if rng.chance(250_000) {
        return lines;
    }
    for client in 1..=params.clients.min(3) {
        lines.push(format!("at {}ms c{client} random {}", rng.below(200), rng.between(3, 20)));
    }

    let (directory, servers) = (DIRECTORY.0 + 1, u64::from(params.servers));
    let mut now = 0;
    for _ in 0..rng.between(1, 8) {
        now += rng.between(1, 250);
        let key = pick(&STORY_KEYS, rng);
        let target = rng.between(u64::from(FIRST_SHARD.0) + 1, servers);
        let command = match rng.below(6) {
            0 => format!("split {key}"),
            1 => format!("merge {key}"),
            _ => format!("move {key} n{target}"),
        };
        lines.push(format!("at {now}ms n{directory} {command}"));
        if rng.chance(200_000) {
            let (kind, delay) = (pick(&["Copy", "HandOver"], rng), rng.between(100, 800));
            let end = now + rng.between(20, 120);
            lines.push(format!("from {now}ms to {end}ms delay all > n{target} {kind} {delay}ms"));
        }
        if rng.chance(300_000) {
            let (victim, at) = (rng.between(1, servers), now + rng.below(120));
            lines.push(format!("at {at}ms crash n{victim}"));
            lines.push(format!("at {}ms restart n{victim}", at + rng.between(1, 150)));
        }
    }
    lines
}

fn pick(words: &[&'static str], rng: &mut Rng) -> &'static str {
    words[rng.below(words.len() as u64) as usize]
}
