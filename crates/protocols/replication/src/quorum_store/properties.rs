//! Checks the copies against the requests of clients and the answers that they got.

use std::collections::BTreeMap;
use std::rc::Rc;

use super::info::Property;
use super::{Copy, Event, QuorumStore, State};
use interleave_blocks::clocks::vector::Vector;
use interleave_blocks::siblings::{Dot, Seen};
use interleave_model::types::NodeId;
use interleave_sim::declare::Unhashed;
use interleave_sim::protocol::Servers;
use interleave_sim::verdict::Verdicts;

/// The history of requests.
#[derive(Clone, Default, Hash)]
pub struct Monitor {
    keys: BTreeMap<Rc<str>, Key>,
    /// The answers that are not known to have arrived, by client and request: the key, and the writes
    /// that the answer shows.
    answers: BTreeMap<(NodeId, u64), (Rc<str>, Vec<Dot>)>,
    servers: Vec<Checked>,
}

/// The history of a key.
#[derive(Clone, Default, Hash)]
struct Key {
    /// The writes that no later writer had seen.
    unseen: Vec<Dot>,
    /// The last acknowledged write of each server. Its copy includes the server's earlier ones.
    acknowledged: Vector,
    clients: BTreeMap<NodeId, Writer>,
}

/// What a client has done with a key.
#[derive(Clone, Default, Hash)]
struct Writer {
    /// The number of its last request that became a write.
    written: u64,
    /// The writes in the last answer that it is known to have received.
    shown: Vec<Dot>,
}

/// The checked state of a server.
#[derive(Clone, Default, Hash)]
struct Checked {
    events: u64,
    stored: Unhashed<u64>,
    /// The reads in progress, by client and request: what was acknowledged when each began.
    reads: BTreeMap<(NodeId, u64), Vector>,
    /// Each hint with the writes that it keeps.
    hints: Vec<(NodeId, Rc<str>, Vec<Dot>)>,
}

/// A server after an event.
struct Check<'a> {
    engine: &'a QuorumStore,
    servers: &'a Servers<'a, QuorumStore>,
    state: &'a State,
    verdicts: &'a mut Verdicts,
}

impl Check<'_> {
    fn name(&self, node: NodeId) -> String {
        self.servers.names.name(node)
    }

    /// Reports a finding in a sentence whose subject is the server.
    fn found(&mut self, property: Property, rest: String) {
        let (me, names) = (self.state.me, self.servers.names);
        self.verdicts.report(property, &[me], || format!("{} {rest}", names.name(me)));
    }
}

/// Returns true if a copy knows a write and no longer has its value.
fn has_replaced(copy: &Copy, dot: Dot) -> bool {
    copy.seen.has(dot) && copy.values.iter().all(|(other, _)| *other != dot)
}

impl Monitor {
    pub(super) fn observe(
        &mut self,
        engine: &QuorumStore,
        servers: &Servers<'_, QuorumStore>,
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        let state = &*servers.states[node.index()];
        let check = &mut Check { engine, servers, state, verdicts };
        self.servers.resize(servers.states.len(), Checked::default());
        let events = &state.journal.events;
        let seen = std::mem::replace(&mut self.servers[node.index()].events, events.len());
        for event in events.range(seen, events.len()) {
            self.follow(event, check);
        }
        let runs = |request| state.running.iter().any(|it| (it.client, it.number) == request);
        self.servers[node.index()].reads.retain(|request, _| runs(*request));

        self.check_hints(check);
        self.check_copies(check);
    }

    fn follow(&mut self, event: &Event, check: &mut Check<'_>) {
        match event {
            Event::Received { client, number } => {
                if let Some((key, shown)) = self.answers.remove(&(*client, *number)) {
                    self.key(&key).clients.entry(*client).or_default().shown = shown;
                }
                self.answers.retain(|&(other, earlier), _| other != *client || earlier > *number);
            }
            Event::ReadBegun { client, number, key } => {
                let acknowledged = self.key(key).acknowledged.clone();
                self.servers[check.state.me.index()]
                    .reads
                    .entry((*client, *number))
                    .or_insert(acknowledged);
            }
            Event::Read { client, number, key, copy } => {
                self.check_read((*client, *number), key, copy, check);
                let shown = copy.values.iter().map(|(dot, _)| *dot).collect();
                self.answers.insert((*client, *number), (key.clone(), shown));
            }
            Event::Written { client, number, key, dot, past } => {
                self.check_write((*client, *number), key, (*dot, past), check);
            }
            Event::Acknowledged { client, number, key, dot } => {
                self.key(key).acknowledged.raise(dot.0, dot.1);
                self.answers.insert((*client, *number), (key.clone(), vec![*dot]));
            }
        }
    }

    fn key(&mut self, key: &Rc<str>) -> &mut Key {
        self.keys.entry(key.clone()).or_default()
    }

    /// Checks that a read knows every write that was acknowledged before it.
    fn check_read(
        &mut self,
        (client, number): (NodeId, u64),
        key: &str,
        copy: &Copy,
        check: &mut Check<'_>,
    ) {
        let reads = &mut self.servers[check.state.me.index()].reads;
        let acknowledged = reads.remove(&(client, number)).unwrap_or_default();
        let mut writes = (0..).map(NodeId).zip(acknowledged.0);
        if writes.any(|dot| !copy.seen.has(dot)) {
            let client = check.name(client);
            check.found(
                Property::LatestWriteRead,
                format!("answers {client} without an acknowledged write of {key}"),
            );
        }
    }

    /// Checks that a request is a new write, and replaces the values that its client was shown.
    fn check_write(
        &mut self,
        (client, number): (NodeId, u64),
        key: &Rc<str>,
        (dot, past): (Dot, &Seen),
        check: &mut Check<'_>,
    ) {
        let history = self.key(key);
        history.unseen.retain(|earlier| !past.has(*earlier));
        history.unseen.push(dot);

        let writer = history.clients.entry(client).or_default();
        if number <= writer.written {
            let (client, last) = (check.name(client), writer.written);
            let what = format!(
                "writes {key} for request {number} of {client}, after it has done so for request {last}"
            );
            return check.found(Property::WrittenOnce, what);
        }
        writer.written = number;

        let copy = check.state.copy(key);
        if !writer.shown.iter().all(|dot| has_replaced(&copy, *dot)) {
            let client = check.name(client);
            let what = format!("keeps a value of {key} that {client} had seen before its write");
            check.found(Property::NoFalseConflict, what);
        }
    }

    /// Checks that the writes of each hint that is gone have reached their server.
    fn check_hints(&mut self, check: &mut Check<'_>) {
        let state = check.state;
        let with_writes = |(home, key): &(NodeId, Rc<str>)| {
            let values = state.copies.get(key).into_iter().flat_map(|copy| &copy.values);
            (*home, key.clone(), values.map(|(dot, _)| *dot).collect())
        };
        let hints = state.hints.iter().map(with_writes).collect();
        let before = std::mem::replace(&mut self.servers[state.me.index()].hints, hints);
        for (home, key, writes) in before {
            if state.hints.contains(&(home, key.clone())) {
                continue;
            }
            let there = check.servers.states[home.index()].copy(&key);
            if writes.iter().any(|dot| !there.seen.has(*dot)) {
                let home = check.name(home);
                check.found(
                    Property::HintKept,
                    format!("drops its hint for {home}, which lacks the write of {key}"),
                );
            }
            check
                .verdicts
                .report(Property::HintHandedOver, &[state.me], || format!("a hint for {key}"));
        }
    }

    /// Checks that only writes that a later writer had seen are gone from the copies that have changed.
    fn check_copies(&mut self, check: &mut Check<'_>) {
        let (State { me, copies, journal, .. }, names) = (check.state, check.servers.names);
        let (me, stored) = (*me, &journal.stored);
        let checked = std::mem::replace(&mut *self.servers[me.index()].stored, stored.len());
        let changed = stored.range(checked, stored.len());
        for (key, copy) in changed.filter_map(|key| copies.get_key_value(key)) {
            if copy.values.len() > 1 {
                check.verdicts.report(Property::SiblingsSeen, &[me], || {
                    format!("{} values", copy.values.len())
                });
            }
            let mut unseen = self.keys.get(key).into_iter().flat_map(|key| &key.unseen);
            if let Some((by, _)) = unseen.find(|dot| has_replaced(copy, **dot)) {
                let because = || {
                    let (name, by) = (names.name(me), names.name(*by));
                    format!("{name} has lost a value of {key} from {by}, which no client had read")
                };
                check.verdicts.report(Property::NoLostUpdate, &[me], because);
                if !check.engine.siblings {
                    check.verdicts.report(Property::WriteDropped, &[me], because);
                }
            }
        }
    }
}
