//! Positions on a ring with numbers: a hash ring, or that of Chord.

use std::f64::consts::TAU;
use std::ops::Range;

use crate::subject::{CACHES, CHORD, RING};
use crate::text::{Text, given, items, name};
use interleave_draw::Point;
use interleave_model::types::NodeId;
use interleave_scenario::{FullScenario, fact};
use interleave_sim::session::{Session, Watch};

/// Something that can be dragged along the ring.
#[derive(Clone, Debug, PartialEq)]
pub enum Item {
    /// The token at this position.
    Token(i64),
    /// The key with this name.
    Key(String),
}

/// Returns the number of positions, if the scenario has a ring with numbers.
pub fn size(scenario: &FullScenario) -> Option<i64> {
    let (info, params) = (scenario.entry.info, &scenario.setup.params);
    match info.id {
        RING | CACHES => Some(params.count(info, "size") as i64).filter(|size| *size > 0),
        CHORD => Some(1 << params.count(info, "bits")),
        _ => None,
    }
}

/// Returns the position that lies in the direction of a point. Positions run clockwise from the top.
pub fn position(scenario: &FullScenario, centre: Point, at: Point) -> Option<i64> {
    let (size, turns) = (size(scenario)?, libm::atan2(at.x - centre.x, centre.y - at.y) / TAU);
    Some(wrapped(scenario, size, (turns * size as f64).round() as i64))
}

/// Says which keys an edit has given another owner: `k3 moves from C to D.`
pub fn moved(old: &FullScenario, new: &FullScenario) -> Option<String> {
    let (before, after) = (old.start(Watch::RAW).ok()?, new.start(Watch::RAW).ok()?);
    let owner = |run: &dyn Session, key: &str| {
        Some(fact::answer(run, &["owner", key]).ok()?.value.show(run.names()))
    };
    let mut sentences = Vec::new();
    for (key, _) in items(&keys(new)).filter_map(|key| key.split_once('=')) {
        if let (Some(from), Some(to)) = (owner(&*before, key), owner(&*after, key))
            && from != to
        {
            let (from, to) = (before.cast().retell(&from), after.cast().retell(&to));
            sentences.push(format!("{key} moves from {from} to {to}."));
        }
    }
    (!sentences.is_empty()).then(|| sentences.join(" "))
}

/// Says what a question needs beside the picture: the size of the ring, the copies and the racks.
pub(crate) fn premises(scenario: &FullScenario) -> Option<String> {
    let (info, params) = (scenario.entry.info, &scenario.setup.params);
    let mut text = format!("The ring has {} positions.", size(scenario)?);
    if info.id == RING
        && let copies @ 2.. = params.count(info, "copies")
    {
        let rule = if params.flag(info, "racks") { ", in different racks if possible" } else { "" };
        text += &format!(" Each key has {copies} copies{rule}.");
        for rack in scenario.setup.regions() {
            let servers = Vec::from_iter(rack.nodes.iter().map(|node| name(scenario, *node)));
            text += &format!(" In {}: {}.", rack.name, servers.join(", "));
        }
    }
    Some(text)
}

/// The given keys: `k1=10 k2=77`.
pub(crate) fn keys(scenario: &FullScenario) -> String {
    let lines = scenario.setup.given.iter().filter_map(|(_, words)| words.split_first());
    let keys = lines.filter(|(first, _)| *first == "keys").flat_map(|(_, keys)| keys);
    // A bare number is its own name.
    let keys = keys.map(|key| if key.contains('=') { key.clone() } else { format!("{key}={key}") });
    keys.collect::<Vec<_>>().join(" ")
}

/// Takes `k1=10`, `k1: 10` as it is drawn, or a bare `10` for `k10=10`.
pub(crate) fn set_keys(text: &mut Text<'_>, typed: &str) {
    let typed = typed.split([':', '=']).map(str::trim).collect::<Vec<_>>().join("=");
    let named = |key: &str| match key.parse::<i64>() {
        Ok(position) => format!("k{position}={position}"),
        Err(_) => key.to_string(),
    };
    let new = items(&typed).map(named).collect::<Vec<_>>().join(" ");
    text.rename_in_questions("KEY", &renamed_keys(&keys(text.old), &new));
    text.remove(&|words| matches!(words, ["given", _, "keys", ..]));
    text.set_given(NodeId(0), "keys", &new);
    // Without given keys, the engine would make up some.
    text.set_setting("keys", if typed.is_empty() { "0" } else { "" });
}

/// Returns each name that is gone, with the name that has taken its position.
fn renamed_keys(old: &str, new: &str) -> Vec<(String, String)> {
    let [old, new] =
        [old, new].map(|keys| Vec::from_iter(items(keys).filter_map(|key| key.split_once('='))));
    let gone = old.iter().filter(|(name, _)| new.iter().all(|(other, _)| other != name));
    let renamed = gone.filter_map(|key| {
        let (name, _) = new.iter().find(|other| other.1 == key.1 && !old.contains(other))?;
        Some((key.0.to_string(), name.to_string()))
    });
    renamed.collect()
}

pub(crate) fn add_key(text: &mut Text<'_>) -> Result<(), String> {
    let (size, keys) =
        (size(text.old).ok_or("This text has no ring with numbers.")?, keys(text.old));
    let known = Vec::from_iter(items(&keys).filter_map(|key| key.split_once('=')));
    let taken = Vec::from_iter(known.iter().filter_map(|(_, position)| position.parse().ok()));
    let mut number = known.len() + 1;
    while known.iter().any(|(name, _)| *name == format!("k{number}")) {
        number += 1;
    }
    set_keys(text, &format!("{keys} k{number}={}", in_widest_gap(text.old, size, &taken)));
    Ok(())
}

pub(crate) fn place(text: &mut Text<'_>, item: &Item, position: i64) {
    let old = text.old;
    match item {
        Item::Key(name) => {
            let moved = |key: &str| match key.split_once('=') {
                Some((own, _)) if own == name => format!("{name}={position}"),
                _ => key.to_string(),
            };
            set_keys(text, &items(&keys(old)).map(moved).collect::<Vec<_>>().join(" "));
        }
        Item::Token(from) => {
            for node in old.names().servers().filter(|node| tokens(old, *node).contains(from)) {
                let moved = |token| if token == *from { position } else { token }.to_string();
                let own = Vec::from_iter(tokens(old, node).into_iter().map(moved));
                text.set_given(node, token_word(old), &own.join(" "));
            }
        }
    }
}

/// Scales all positions to a smaller ring, unless they fit it as they are.
pub(crate) fn shrink(text: &mut Text<'_>, new_size: i64) {
    let (old, keys) = (text.old, keys(text.old));
    let Some(size) = size(old) else { return };
    let keys = items(&keys).filter_map(|key| key.split_once('='));
    let keys = Vec::from_iter(keys.filter_map(|(name, at)| Some((name, at.parse::<i64>().ok()?))));
    let scaled = |at: i64| (i128::from(at) * i128::from(new_size) / i128::from(size)).to_string();
    if keys.iter().any(|(_, at)| *at >= new_size) {
        let keys = keys.iter().map(|(name, at)| format!("{name}={}", scaled(*at)));
        set_keys(text, &Vec::from_iter(keys).join(" "));
    }
    if old.names().servers().flat_map(|node| tokens(old, node)).any(|at| at >= new_size) {
        for node in old.names().servers() {
            let own = Vec::from_iter(tokens(old, node).into_iter().map(scaled));
            text.set_given(node, token_word(old), &own.join(" "));
        }
    }
}

/// Gives each new server a token, if the scenario has a ring.
pub(crate) fn place_new(text: &mut Text<'_>, servers: Range<u32>) {
    let old = text.old;
    let Some(size) = size(old) else { return };
    let mut taken = Vec::from_iter(old.names().servers().flat_map(|node| tokens(old, node)));
    for node in servers.map(NodeId) {
        let position = in_widest_gap(text.old, size, &taken);
        text.set_given(node, token_word(old), &position.to_string());
        taken.push(position);
    }
}

fn token_word(scenario: &FullScenario) -> &'static str {
    if scenario.entry.info.id == CHORD { "id" } else { "place" }
}

fn tokens(scenario: &FullScenario, node: NodeId) -> Vec<i64> {
    items(&given(scenario, node, token_word(scenario))).filter_map(|it| it.parse().ok()).collect()
}

/// Brings a position onto the ring. One with a negative position lies on both sides of 0.
fn wrapped(scenario: &FullScenario, size: i64, position: i64) -> i64 {
    let mut words = scenario.setup.given.iter().flat_map(|(_, words)| words);
    let below = if words.any(|it| it.starts_with('-') || it.contains("=-")) { size / 2 } else { 0 };
    (position + below).rem_euclid(size) - below
}

fn in_widest_gap(scenario: &FullScenario, size: i64, taken: &[i64]) -> i64 {
    let gap_after = |from: i64| {
        let others = taken.iter().filter(|to| **to != from);
        others.map(|to| (to + size - from) % size).min().unwrap_or(size)
    };
    let from = taken.iter().copied().max_by_key(|from| gap_after(*from)).unwrap_or(0);
    wrapped(scenario, size, from + gap_after(from) / 2)
}
