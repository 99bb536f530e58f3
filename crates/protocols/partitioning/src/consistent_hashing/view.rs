//! The view of a server, and the panels of the ring.
//!
//! A server's number is its colour everywhere: on its badge, its arcs of the ring, its keys, its
//! bars.

use super::keys::{Entry, Key};
use super::membership::{Membership, has};
use super::state::{Lookup, State};
use super::{ConsistentHashing, MANAGER, Servers};
use interleave_blocks::placement::ring::position;
use interleave_blocks::placement::{Scheme, Server};
use interleave_blocks::quorum::bit;
use interleave_model::view::*;

/// If there are more keys, they have no descriptions.
const DESCRIBED_MAX: usize = 400;
/// The largest number of parts of the ring. If a part has several tokens or keys, only the last one
/// is drawn.
const PARTS: u32 = 1 << 11;
/// The largest number of written keys that have a row with their copies.
const WRITTEN_MAX: usize = 12;
/// If there are more servers, a plot has no colours for them.
const COLOURED_MAX: usize = 12;

/// What a server is on the ring, by its own membership: as a role, a letter and a tone.
pub(super) fn standing(state: &State) -> (&'static str, char, Tone) {
    let membership = &state.layout.membership;
    match (membership.has(state.me.0), has(&membership.next, state.me.0)) {
        (true, true) => ("owner", 'O', Tone::Following),
        (false, true) => ("joining", 'J', Tone::Trying),
        (true, false) => ("leaving", 'L', Tone::Suspect),
        (false, false) => ("spare", 'S', Tone::Neutral),
    }
}

/// A server.
pub(super) fn node(state: &State, names: NodeNames) -> NodeView {
    let (mut role, mut letter, mut tone) = standing(state);
    let ring = role;
    if state.me == MANAGER {
        (role, letter, tone) = ("manager", 'M', Tone::Leading);
    }
    let stable = |name, paper, value| Field { name, paper, value, durable: true };
    let volatile = |name, paper, value| Field { name, paper, value, durable: false };
    let count = |number: u64| Value::Int(number as i64);
    let moved: u64 = state.journal.moved.iter().map(|(_, count)| count).sum();
    let keys = state.keys.len();
    NodeView {
        role,
        letter,
        tone,
        generation: Some(owner(state.me)),
        headline: format!("{keys} keys"),
        fields: vec![
            stable("membership", "configuration", count(state.number())),
            stable("ring", "state on the ring", Value::text(ring)),
            stable("weight", "weight", count(u64::from(state.intent.weight))),
            stable("keys", "keys held, copies included", count(keys)),
            volatile("to_hand_over", "keys to be handed over", count(state.to_hand_over())),
            volatile("handed_over", "keys handed over so far", count(moved)),
            volatile(
                "waiting",
                "requests that wait for holders",
                count(state.pending.len() as u64),
            ),
            volatile("served", "requests answered", count(state.journal.acknowledged.len())),
        ],
        panels: panels(state, names),
        quorums: quorums(state),
    }
}

/// The number that stands for a server in colours.
pub(super) fn owner(node: NodeId) -> u64 {
    u64::from(node.0) + 1
}

fn panels(state: &State, names: NodeNames) -> Vec<Panel> {
    let valued = |(key, entry): &(Key, Entry)| {
        Some((key.name.to_string(), entry.value.as_ref()?.to_string()))
    };
    let mut rows: Vec<(String, String)> = state.keys.iter().filter_map(valued).collect();
    rows.sort_unstable();
    let mut panels = vec![Panel::Table { title: "values", rows, durable: true }];
    let rows = state.outboxes.iter().map(|outbox| {
        let (count, to) = (outbox.keys.len(), names.name(outbox.to));
        (format!("to {to}"), format!("{} of {count} keys", outbox.arrived))
    });
    let rows: Vec<(String, String)> = rows.collect();
    if !rows.is_empty() {
        panels.push(Panel::Table { title: "handing over", rows, durable: false });
    }
    panels
}

/// The holders that have stored the result of the oldest waiting request. All holders must.
fn quorums(state: &State) -> Vec<Quorum> {
    let Some(pending) = state.pending.first() else { return Vec::new() };
    let holders = state.layout.holders(pending.key.hash);
    let needed = holders.len() as u32;
    let members = holders.into_iter().filter(|node| pending.missing & bit(*node) == 0).collect();
    let what = format!("copies of {}", pending.key.name);
    vec![Quorum { what, entry: None, members, needed, of: needed }]
}

/// The ring with all keys, how many moved at the last change, and what each server has to do.
pub(super) fn picture(
    protocol: &ConsistentHashing,
    servers: &Servers<'_, ConsistentHashing>,
) -> Vec<Panel> {
    // The ring as the server with the latest membership sees it.
    let latest = servers.states.iter().max_by_key(|state| state.number());
    let Some(latest) = latest else { return Vec::new() };
    let keys = keys(latest, servers);
    let change = servers.states[MANAGER.index()].journal.changes.last();
    let mut panels = vec![ring(protocol, latest, servers, &keys, change)];
    // Before the first change, nothing has moved.
    panels.push(cost(protocol, change.unwrap_or(&latest.layout.membership), servers, &keys));
    panels.extend(lookup(latest, servers));
    let mut owned = vec![0; servers.states.len()];
    keys.iter().for_each(|(_, owner)| owned[owner.index()] += 1);
    panels.push(bars("keys owned", "keys", &owned, latest, servers.names));
    let served = servers.states.iter().map(|state| state.journal.acknowledged.len() as i64);
    let served: Vec<i64> = served.collect();
    panels.push(bars("requests answered", "requests", &served, latest, servers.names));
    panels.extend(copies(servers));
    // A single change has its numbers above.
    if servers.states[MANAGER.index()].journal.changes.len() > 1 {
        panels.push(moved(protocol, servers, keys.len() as u64));
    }
    panels
}

/// Every key with the server that serves it, in order of the place.
fn keys<'a>(latest: &State, servers: &'a Servers<'_, ConsistentHashing>) -> Vec<(&'a Key, NodeId)> {
    let mut keys = Vec::new();
    for (state, node) in servers.states.iter().zip(servers.names.servers()) {
        let held = state.keys.iter().map(|(key, _)| key);
        let own = held.filter(|key| latest.layout.primary(key.hash) == Some(node));
        keys.extend(own.map(|key| (key, node)));
    }
    keys.sort_by_key(|(key, _)| key.hash);
    keys
}

/// Whether the next item on a crowded ring hides this one.
fn hidden(count: usize, at: u32, next: Option<u32>) -> bool {
    let part = |at: u32| at / (u32::MAX / PARTS);
    count > PARTS as usize && next.is_some_and(|next| part(next) == part(at))
}

/// The remainder of a key whose name is a number. If all keys are placed by it, the picture shows it.
fn remainder(key: &Key, divisor: u64) -> Option<u64> {
    key.name.parse::<u64>().ok()?.checked_rem(divisor)
}

fn ring(
    protocol: &ConsistentHashing,
    latest: &State,
    servers: &Servers<'_, ConsistentHashing>,
    keys: &[(&Key, NodeId)],
    change: Option<&Membership>,
) -> Panel {
    let names = servers.names;
    let before = change.map(|change| protocol.ring.place(protocol.scheme, &change.owners));
    let membership = &latest.layout.membership;
    let divisor = membership.owners.len() as u64;
    let has_remainders = protocol.scheme == Scheme::Modulo
        && change.is_none()
        && keys.iter().all(|(key, node)| remainder(key, divisor) == Some(u64::from(node.0)));
    let mut places = Vec::new();
    // Only two of the schemes have a ring. With the others, the place of a key has no meaning.
    if matches!(protocol.scheme, Scheme::Ring | Scheme::Bounded) {
        let ring = protocol.ring.of(&membership.owners);
        let tokens = ring.tokens();
        for (token, id) in tokens.iter().zip(0..) {
            if hidden(tokens.len(), token.at, tokens.get(id as usize + 1).map(|next| next.at)) {
                continue;
            }
            let node = NodeId(token.server);
            let up = servers.up[node.index()];
            let joined = change
                .is_some_and(|it| has(&it.next, token.server) && !has(&it.owners, token.server));
            let name = names.name(node);
            let label = match (up, joined) {
                (false, _) => format!("{name} crashed"),
                (true, true) => format!("{name} new"),
                (true, false) => name,
            };
            let spot = Spot::new(id, label).generation(owner(node));
            let spot = match !up || membership.gone.contains(&token.server) {
                true => spot.tone(Tone::Down),
                false => spot,
            };
            places.push(RingPlace {
                at: token.at,
                token: true,
                spot: spot.of(Pointer::Node(node)),
            });
        }
    }
    for (place, (key, node)) in keys.iter().enumerate() {
        let next = keys.get(place + 1).map(|(next, _)| position(next.hash));
        if hidden(keys.len(), position(key.hash), next) {
            continue;
        }
        let heir = latest.layout.first_heir(key.hash);
        let mut spot = Spot::new(key.hash | 1 << 63, &*key.name).generation(owner(*node));
        if keys.len() <= DESCRIBED_MAX {
            spot = spot.detail(described(key, (*node, heir), servers));
        }
        if heir != *node {
            spot = spot.tone(Tone::Trying);
        }
        let former = before.as_ref().map(|it| NodeId(it.owner(key.hash))).filter(|it| it != node);
        spot = spot.strong(former.is_some());
        if let Some(former) = former.filter(|_| keys.len() <= DESCRIBED_MAX) {
            spot = spot.tag(format!("from {}", names.name(former)));
        }
        if has_remainders {
            spot = spot.tag(format!("mod {divisor} = {}", node.0));
        }
        let at = position(key.hash);
        places.push(RingPlace { at, token: false, spot: spot.of(Pointer::Node(*node)) });
    }
    places.sort_by_key(|place| (place.at, !place.token, place.spot.id));
    protocol.ring.label(&mut places, names, &|key| latest.layout.authorities(key));
    // The path of the latest request: from its key to the next token of the server that performed
    // it.
    let served =
        |place: &RingPlace, node| place.token && place.spot.of == Some(Pointer::Node(node));
    let way = last_lookup(servers).and_then(|(lookup, node)| {
        let from = position(lookup.key.hash);
        let tokens = places.iter().filter(|place| served(place, node));
        let to = tokens.min_by_key(|place| place.at.wrapping_sub(from))?;
        Some((from, to.at))
    });
    let title = match protocol.scheme {
        Scheme::Ring => "ring",
        Scheme::Bounded => "ring with bounded loads",
        Scheme::Modulo => "keys by hash mod n",
        Scheme::Rendezvous => "keys by rendezvous hashing",
        Scheme::Jump => "keys by jump hash",
        Scheme::Maglev => "keys by Maglev's table",
    };
    Panel::Ring { title, places, way }
}

/// How many keys moved at the last change of the membership, next to the number for the simplest
/// alternative: `hash mod N`, or the ring if that is the scheme in use.
fn cost(
    protocol: &ConsistentHashing,
    change: &Membership,
    servers: &Servers<'_, ConsistentHashing>,
    keys: &[(&Key, NodeId)],
) -> Panel {
    let copies = u64::from(protocol.copies);
    let what = if copies > 1 { "copies of keys" } else { "keys" };
    let ring = protocol.scheme != Scheme::Modulo;
    let rival = if ring { Scheme::Modulo } else { Scheme::Ring };
    let name = |scheme| match scheme {
        Scheme::Ring => "on the ring",
        Scheme::Modulo => "with hash mod N",
        Scheme::Rendezvous => "with rendezvous hashing",
        Scheme::Jump => "with jump hash",
        Scheme::Maglev => "with Maglev's table",
        Scheme::Bounded => "on the ring with bounded loads",
    };
    let total = keys.len() as u64 * copies;
    let fair = match least(change, copies, keys.len() as u64) {
        0 if change.next == change.owners => "no server has joined or left yet".to_string(),
        0 => "a fair share is less than one".to_string(),
        fair => format!("a fair share is {fair}"),
    };
    let count = |number, label, detail: String, tone| Count { number, label, detail, total, tone };
    Panel::Counts {
        title: "keys that moved",
        counts: vec![
            count(
                sent(change, servers),
                format!("{what} moved {}", name(protocol.scheme)),
                fair,
                if ring { Tone::Leading } else { Tone::Violated },
            ),
            count(
                would_move(protocol, rival, change, keys),
                format!("{what} would move {}", name(rival)),
                match ring {
                    true => "server = hash(key) mod number of servers".to_string(),
                    false => "server = next one on the ring".to_string(),
                },
                if ring { Tone::Violated } else { Tone::Leading },
            ),
        ],
    }
}

/// Returns how many copies of keys a change would move under a scheme.
fn would_move(
    protocol: &ConsistentHashing,
    scheme: Scheme,
    change: &Membership,
    keys: &[(&Key, NodeId)],
) -> u64 {
    if change.quiet() {
        return 0;
    }
    let [before, after] = [&change.owners, &change.next].map(|it| protocol.ring.place(scheme, it));
    let moves = |key: &Key| {
        let old = before.owners(key.hash, protocol.copies);
        let new = after.owners(key.hash, protocol.copies);
        new.iter().filter(|server| !old.contains(server) || change.gone.contains(server)).count()
    };
    keys.iter().map(|(key, _)| moves(key) as u64).sum()
}

/// Returns how many copies of keys were handed over under a membership.
fn sent(change: &Membership, servers: &Servers<'_, ConsistentHashing>) -> u64 {
    let all = servers.states.iter().flat_map(|state| state.journal.moved.iter());
    all.filter(|(number, _)| *number == change.number).map(|(_, count)| count).sum()
}

/// A key with its value, and where it is or goes.
fn described(
    key: &Key,
    (node, heir): (NodeId, NodeId),
    servers: &Servers<'_, ConsistentHashing>,
) -> String {
    let value = servers.states[node.index()].keys.get(key).and_then(|entry| entry.value.as_ref());
    let value = value.map_or(String::new(), |value| format!(" = {value}"));
    let (name, node, to) = (&key.name, servers.names.name(node), servers.names.name(heir));
    match node == to {
        true => format!("{name}{value}, on {node}"),
        false => format!("{name}{value}, from {node} to {to}"),
    }
}

/// The latest request that found its server, and that server.
fn last_lookup<'a>(servers: &'a Servers<'_, ConsistentHashing>) -> Option<(&'a Lookup, NodeId)> {
    let lookups = servers.states.iter().zip(servers.names.servers());
    let lookups = lookups.filter_map(|(state, node)| Some((state.journal.lookup.as_ref()?, node)));
    lookups.max_by_key(|(lookup, _)| lookup.at)
}

/// The path of the latest request: from the client to the key's owner, and to the other holders.
fn lookup(latest: &State, servers: &Servers<'_, ConsistentHashing>) -> Option<Panel> {
    let names = servers.names;
    let (lookup, node) = last_lookup(servers)?;
    let holders = latest.layout.holders(lookup.key.hash);
    let of = |id: u64, node: NodeId, role: &str, what: &str| {
        let name = names.name(node);
        Spot::new(id, format!("{role} {name}"))
            .detail(format!("{what} {name}"))
            .of(Pointer::Node(node))
    };
    let mut spots = vec![
        of(0, lookup.client, "client", "asked by"),
        of(1, node, "server", "done by").generation(owner(node)).tone(Tone::Settled),
    ];
    let others = holders.iter().filter(|holder| **holder != node);
    spots.extend(others.map(|other| {
        of(owner(*other) + 1, *other, "copy on", "copied to").generation(owner(*other))
    }));
    let row =
        ChainRow { head: Head::new(format!("key {}", lookup.key.name)), spots, joint: "then" };
    Some(Panel::Chain { title: "latest request", rows: vec![row], durable: false })
}

/// The values that clients have written, and every server that stores a copy.
fn copies(servers: &Servers<'_, ConsistentHashing>) -> Option<Panel> {
    let mut written: Vec<&Key> = Vec::new();
    for state in servers.states {
        for (key, _) in state.keys.iter().filter(|(_, entry)| entry.value.is_some()) {
            if let Err(place) = written.binary_search_by(|known| known.name.cmp(&key.name)) {
                written.insert(place, key);
                written.truncate(WRITTEN_MAX);
            }
        }
    }
    if written.is_empty() {
        return None;
    }
    let names = servers.names;
    let spot = |key: &Key, node: NodeId| {
        let value = servers.states[node.index()].keys.get(key)?.value.as_ref()?;
        let id = key.hash.wrapping_mul(64) | u64::from(node.0);
        let detail = format!("{} = {value}, on {}", key.name, names.name(node));
        let spot = Spot::new(id, value.to_string()).detail(detail).generation(owner(node));
        let tone = if servers.up[node.index()] { Tone::Settled } else { Tone::Down };
        Some(spot.tone(tone).of(Pointer::Node(node)))
    };
    let row = |key: &&Key| MatrixRow {
        head: Head::new(&*key.name),
        spots: names.servers().map(|node| spot(key, node)).collect(),
        marks: Vec::new(),
    };
    let head = |node: NodeId| match servers.up[node.index()] {
        true => Head::node(names.name(node), node),
        false => Head::node(format!("{} crashed", names.name(node)), node),
    };
    Some(Panel::Matrix {
        title: "copies of each key",
        columns: names.servers().map(head).collect(),
        rows: written.iter().map(row).collect(),
        durable: true,
    })
}

/// A bar for each server that is on the ring or has something, and the mean.
fn bars(
    title: &'static str,
    what: &'static str,
    counts: &[i64],
    latest: &State,
    names: NodeNames,
) -> Panel {
    let on_ring = latest.layout.membership.all_servers();
    let shown = |node: &NodeId| counts[node.index()] > 0 || on_ring.contains(&node.0);
    let shown: Vec<NodeId> = names.servers().filter(shown).collect();
    // The mean is rarely a whole number, so all values are in thousandths.
    let bar = |node: &NodeId| (i64::from(node.0) + 1, counts[node.index()] * 1_000);
    let series = |label, generation, points| Series {
        label,
        form: Form::Bars,
        generation,
        tone: Tone::Neutral,
        points,
    };
    let each = |node: &NodeId| series(names.name(*node), Some(owner(*node)), vec![bar(node)]);
    let series = match shown.len() <= COLOURED_MAX {
        true => shown.iter().map(each).collect(),
        false => vec![series("each server".to_string(), None, shown.iter().map(bar).collect())],
    };
    let mean = counts.iter().sum::<i64>() * 1_000 / on_ring.len().max(1) as i64;
    Panel::Plot {
        title,
        x: Axis::from("server", Unit::Number, 0, i64::from(names.servers) + 1),
        y: Axis::from(what, Unit::Thousandths, 0, 1_000),
        series,
        levels: vec![Level { label: "mean".to_string(), at: mean, tone: Tone::Neutral }],
    }
}

/// How many copies of keys moved under each membership, and the minimum for even shares. On a ring,
/// shares are random, so a server may get fewer.
fn moved(
    protocol: &ConsistentHashing,
    servers: &Servers<'_, ConsistentHashing>,
    keys: u64,
) -> Panel {
    let changes = &servers.states[MANAGER.index()].journal.changes;
    let points = |count: &dyn Fn(&Membership) -> u64| {
        let points = changes.iter().map(|change| (change.number as i64, count(change) as i64));
        points.collect::<Vec<(i64, i64)>>()
    };
    let sent = |change: &Membership| sent(change, servers);
    let least = |change: &Membership| least(change, u64::from(protocol.copies), keys);
    let series = |label: &str, form, tone, points| Series {
        label: label.to_string(),
        form,
        generation: None,
        tone,
        points,
    };
    Panel::Plot {
        title: "keys moved",
        x: Axis::from("membership", Unit::Number, 1, 4),
        y: Axis::from("copies", Unit::Number, 0, 1),
        series: vec![
            series("moved", Form::Bars, Tone::Neutral, points(&sent)),
            series("least for even shares", Form::Points, Tone::Settled, points(&least)),
        ],
        levels: Vec::new(),
    }
}

/// The fewest copies that move from even shares to even shares.
fn least(change: &Membership, copies: u64, keys: u64) -> u64 {
    let share = |servers: &[Server], id: u32| {
        let total: u64 = servers.iter().map(|server| u64::from(server.weight)).sum();
        let weight = servers.iter().find(|server| server.id == id).map_or(0, |it| it.weight);
        (keys * copies * u64::from(weight) / total.max(1)).min(keys)
    };
    let before = |id| if change.gone.contains(&id) { 0 } else { share(&change.owners, id) };
    let more =
        change.next.iter().map(|to| share(&change.next, to.id).saturating_sub(before(to.id)));
    more.sum()
}
