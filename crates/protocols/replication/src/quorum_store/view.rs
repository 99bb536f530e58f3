//! Converts servers, messages and copies for display.

use std::rc::Rc;

use super::repair::DEPTH;
use super::{Copy, Msg, QuorumStore, State};
use interleave_blocks::merkle::leaf;
use interleave_blocks::placement::hash;
use interleave_blocks::siblings::Dot;
use interleave_model::types::{NodeId, NodeNames};
use interleave_model::view::{
    Field, Head, MatrixRow, MessageView, NodeView, Panel, Pointer, Quorum, Spot, Tone, TreeNode,
    Value, dotted,
};
use interleave_sim::protocol::Servers;

/// The maximum number of keys in the picture of all copies.
const KEYS_MAX: usize = 6;
/// The maximum number of nodes that are drawn of a hash tree.
const NODES_MAX: usize = 31;

/// The values of a copy in a few words.
pub(super) fn text(copy: &Copy) -> String {
    let values = copy.values.iter().filter_map(|(_, written)| written.value.as_deref());
    let values: Vec<&str> = values.collect();
    if values.is_empty() { "absent".to_string() } else { values.join(" | ") }
}

/// The colour of a write: the same on every server.
fn generation((server, number): Dot) -> u64 {
    dotted(number, u64::from(server.0) + 1)
}

/// A server with its current operation.
pub(super) fn node(engine: &QuorumStore, state: &State) -> NodeView {
    let field = |name, paper, value, durable| Field { name, paper, value, durable };
    let running = || state.running.iter().filter(|operation| operation.is_asking());
    let operation = running().find(|operation| !operation.replied);
    let quorum = operation.map(|operation| Quorum {
        what: format!("{} {}", if operation.reads() { "read" } else { "write" }, operation.key),
        entry: None,
        members: operation.answered.iter().map(|(server, _)| *server).collect(),
        needed: if operation.reads() { engine.read } else { engine.write },
        of: engine.copies,
    });
    let rows = state.copies.iter().map(|(key, copy)| (key.to_string(), text(copy)));
    let hints: Vec<NodeId> = state.hints.iter().map(|(home, _)| *home).collect();
    let siblings = state.copies.values().map(|copy| copy.values.len()).max();
    NodeView {
        role: "replica",
        letter: 'R',
        tone: Tone::Following,
        generation: None,
        headline: match state.hints.len() {
            0 => String::new(),
            1 => "1 hint".to_string(),
            hints => format!("{hints} hints"),
        },
        fields: vec![
            field("keys", "keys", (state.copies.len() as u64).into(), true),
            field("hints", "servers for which it keeps writes", Value::Nodes(hints), true),
            field("siblings", "most values of a key", (siblings.unwrap_or(0) as u64).into(), true),
            field("running", "operations in progress", (running().count() as u64).into(), false),
        ],
        panels: vec![Panel::Table { title: "data", rows: rows.collect(), durable: true }],
        quorums: quorum.into_iter().collect(),
    }
}

/// All copies, and the steps of the last comparison of two servers.
pub(super) fn picture(engine: &QuorumStore, servers: &Servers<'_, QuorumStore>) -> Vec<Panel> {
    let mut panels = vec![copies(engine, servers)];
    let compared = |state: &&Rc<State>| state.journal.compared.len();
    let last = servers.states.iter().max_by_key(compared).filter(|state| compared(state) > 0);
    panels.extend(last.map(|state| tree(engine, state, servers.names)));
    panels
}

/// The value of a key on each server that it belongs to.
pub(super) fn values(
    engine: &QuorumStore,
    servers: &Servers<'_, QuorumStore>,
    key: &Rc<str>,
) -> Vec<(NodeId, String)> {
    let homes = engine.homes(key);
    let states = servers.states.iter().filter(|state| homes.contains(&state.me));
    let value = |state: &Rc<State>| {
        // Siblings are in the order in which a read returns them.
        let text = text(&state.copy(key));
        let mut values: Vec<&str> = text.split(" | ").collect();
        values.sort_unstable();
        (state.me, values.join(" | "))
    };
    states.map(value).collect()
}

/// The copy of a key that all servers would have after merging theirs.
pub(super) fn newest(engine: &QuorumStore, servers: &Servers<'_, QuorumStore>, key: &str) -> Copy {
    let mut all = Copy::default();
    for copy in servers.states.iter().filter_map(|state| state.copies.get(key)) {
        all.merge(copy);
    }
    engine.resolve(&mut all);
    all
}

fn copies(engine: &QuorumStore, servers: &Servers<'_, QuorumStore>) -> Panel {
    let mut keys: Vec<Rc<str>> = Vec::new();
    for state in servers.states {
        for key in state.copies.keys().take(KEYS_MAX) {
            if let Err(place) = keys.binary_search(key) {
                keys.insert(place, key.clone());
            }
        }
    }
    keys.truncate(KEYS_MAX);
    let homes: Vec<Vec<NodeId>> = keys.iter().map(|key| engine.homes(key)).collect();
    let newest: Vec<Copy> = keys.iter().map(|key| newest(engine, servers, key)).collect();
    let spot = |state: &State, place: usize| {
        let key = &keys[place];
        let home = homes[place].contains(&state.me);
        let copy = state.copies.get(key);
        let id = u64::from(state.me.0) << 32 | place as u64;
        let Some(copy) = copy.filter(|copy| !copy.values.is_empty()) else {
            return home.then(|| Spot::new(id, "–").detail(format!("{key}: nothing yet")));
        };
        let mut spot = Spot::new(id, text(copy)).of(Pointer::Node(state.me));
        if let [(dot, _)] = copy.values[..] {
            spot = spot.generation(generation(dot));
        }
        let mut detail = format!("{key} = {}, version {}", text(copy), copy.seen.show());
        let hint = state.hints.iter().find(|(_, other)| other == key);
        if let Some((home, _)) = hint {
            let home = servers.names.name(*home);
            detail.push_str(&format!(", kept for {home}"));
            spot = spot.tag(format!("for {home}"));
        }
        let current = copy.values == newest[place].values;
        let tone = match (current, copy.values.len()) {
            (false, _) => Tone::Suspect,
            (true, 1) => Tone::Neutral,
            (true, _) => Tone::Trying,
        };
        Some(spot.detail(detail).tone(tone))
    };
    let row = |(state, up): (&Rc<State>, &bool)| {
        let name = servers.names.name(state.me);
        MatrixRow {
            head: Head::node(if *up { name } else { format!("{name} crashed") }, state.me),
            spots: (0..keys.len()).map(|place| spot(state, place)).collect(),
            marks: Vec::new(),
        }
    };
    Panel::Matrix {
        title: "copies",
        columns: keys.iter().map(|key| Head::new(&**key)).collect(),
        rows: servers.states.iter().zip(servers.up).map(row).collect(),
        durable: true,
    }
}

/// The nodes of the hash tree that were compared, down to the ranges that differ.
fn tree(engine: &QuorumStore, state: &State, names: NodeNames) -> Panel {
    let (peer, compared) = (state.journal.with.unwrap_or(state.me), &state.journal.compared);
    let both = format!("{} and {}", names.name(state.me), names.name(peer));
    let keys: Vec<&str> = engine.shared(state, peer).map(|(key, _)| &**key).collect();
    let mut nodes: Vec<TreeNode> = Vec::new();
    let mut above: Vec<(u32, u32)> = Vec::new();
    for level in 0..compared.len() as u32 {
        let mut next = Vec::new();
        let places: Vec<(Option<u32>, u32)> = match level {
            0 => vec![(None, 0)],
            _ => above
                .iter()
                .flat_map(|(at, place)| [(Some(*at), 2 * place), (Some(*at), 2 * place + 1)])
                .collect(),
        };
        for (parent, place) in places {
            if nodes.len() == NODES_MAX {
                break;
            }
            // The two servers take turns, so this one knows some levels only from those below them.
            let mut below = compared[level as usize..].iter().enumerate();
            let differs = below.any(|(down, places)| places.iter().any(|it| it >> down == place));
            let within = |key: &&str| leaf(hash(key.as_bytes(), 0), level) == place;
            let keys: Vec<&str> = keys.iter().copied().filter(within).collect();
            let range = match 1 << (DEPTH - level) {
                1 => (place + 1).to_string(),
                leaves => format!("{}–{}", place * leaves + 1, (place + 1) * leaves),
            };
            let label = match keys[..] {
                [key] if differs && level == DEPTH => format!("key {key}"),
                [_, _, ..] if differs && level == DEPTH => format!("{} keys", keys.len()),
                _ => range.clone(),
            };
            let keys = if keys.is_empty() { "no keys".to_string() } else { keys.join(", ") };
            let verdict = if differs { "differs" } else { "is equal" };
            let tone = match differs {
                true if level == DEPTH => Tone::Violated,
                true => Tone::Trying,
                false => Tone::Settled,
            };
            let spot = Spot::new(u64::from(level) << 32 | u64::from(place), label);
            let spot = spot.detail(format!("range {range} ({keys}) {verdict} on {both}"));
            if differs {
                next.push((nodes.len() as u32, place));
            }
            nodes.push(TreeNode { parent, branch: String::new(), spot: spot.tone(tone) });
        }
        above = next;
    }
    Panel::Tree { title: "hash trees", nodes, durable: false }
}

/// A message.
pub(super) fn message(msg: &Msg, names: NodeNames) -> MessageView {
    let field = |name, paper, value| Field { name, paper, value, durable: false };
    let of = |key: &Rc<str>, copy: &Copy| {
        vec![
            field("key", "key", key.clone().into()),
            field("value", "values", text(copy).into()),
            field("version", "version vector", copy.seen.show().into()),
        ]
    };
    let (summary, fields) = match msg {
        Msg::Store(_, key, copy, home) => {
            let mut fields = of(key, copy);
            let mut summary = format!("{key} = {}", text(copy));
            if let Some(home) = home {
                fields.push(field("hint", "hint", Value::Node(*home)));
                summary.push_str(&format!(", for {}", names.name(*home)));
            }
            (summary, fields)
        }
        Msg::Stored(_) => ("stored".to_string(), Vec::new()),
        Msg::Fetch(_, key) => (format!("{key}?"), vec![field("key", "key", key.clone().into())]),
        Msg::Found(_, copy) => {
            let fields = vec![
                field("value", "values", text(copy).into()),
                field("version", "version vector", copy.seen.show().into()),
            ];
            (text(copy), fields)
        }
        Msg::Compare(level, hashes) => {
            let count = hashes.len() as u64;
            let summary = match count {
                1 => format!("1 hash of level {level}"),
                count => format!("{count} hashes of level {level}"),
            };
            let fields = vec![
                field("level", "level of the tree", (*level).into()),
                field("hashes", "hashes", count.into()),
            ];
            (summary, fields)
        }
        Msg::Exchange(copies, wanted, _) => {
            let keys: Vec<&str> = copies.iter().map(|(key, _)| &**key).collect();
            let summary = match keys.is_empty() {
                true => "no copies".to_string(),
                false => format!("copies of {}", keys.join(", ")),
            };
            let fields = vec![
                field("copies", "copies", (copies.len() as u64).into()),
                field("ranges", "requested ranges", (wanted.len() as u64).into()),
            ];
            (summary, fields)
        }
    };
    msg.info().view(summary, fields)
}
