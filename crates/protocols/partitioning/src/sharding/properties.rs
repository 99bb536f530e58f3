//! The properties, judged against a copy of the store that is never sharded.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use super::info::Property;
use super::map::{Place, Spans};
use super::messages::Ticket;
use super::state::{Performed, Router, Shard, State, shards};
use super::table::Table;
use super::{DIRECTORY, ROUTER, Sharding};
use interleave_model::spec::{Listing, Query, Records, RecordsOp, Service};
use interleave_model::types::NodeId;
use interleave_sim::chunks::Chunks;
use interleave_sim::protocol::Servers;
use interleave_sim::verdict::Verdicts;

/// The value of a key; `None` if it is absent.
type Value = Option<Rc<str>>;

/// The history for the properties.
#[derive(Clone, Hash)]
pub struct Past {
    /// The value of each key after all writes so far.
    values: Table<Rc<str>, Value>,
    /// Each write's key, and the value that it replaced.
    replaced: Chunks<(Rc<str>, Value)>,
    /// What each shard owned and how much it had served after its last event.
    seen: BTreeMap<NodeId, (Spans, u64)>,
    /// The latest query of each client.
    queries: BTreeMap<NodeId, Reading>,
}

/// A query, from the moment at which it first reached the router.
#[derive(Clone, Hash)]
struct Reading {
    number: u64,
    /// The length of [`Past::replaced`] at that moment.
    since: u64,
    /// The keys whose change to or from the wanted value the global index had not confirmed then.
    unindexed: BTreeSet<Rc<str>>,
    judged: bool,
}

impl Default for Past {
    fn default() -> Past {
        let mut values = Table::default();
        for (key, value) in Records::default().rows() {
            values.insert(key.into(), Some(value.into()));
        }
        Past { values, replaced: Chunks::new(), seen: BTreeMap::new(), queries: BTreeMap::new() }
    }
}

impl Past {
    pub(super) fn observe(
        &mut self,
        store: &Sharding,
        servers: &Servers<'_, Sharding>,
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        match &*servers.states[node.index()] {
            State::Router(router) => self.observe_queries(router, servers, verdicts),
            State::Directory(directory) if directory.moves > 0 && directory.running.is_none() => {
                verdicts
                    .report(Property::RangeMoved, &[node], || "the map has the new owner".into());
            }
            State::Directory(_) => {}
            State::Shard(shard) => {
                let (owned, served) = self.seen.entry(node).or_default();
                let is_new = |performed: &&Performed| performed.serial > *served;
                let performed = shard.performed.as_ref().filter(is_new);
                *served = shard.served;
                if *owned != shard.owned {
                    owned.clone_from(&shard.owned);
                    one_owner(store, servers, (node, shard), verdicts);
                    self.all_writes_kept(store, servers, verdicts);
                }
                if let Some(performed) = performed {
                    self.record(performed, servers, node, verdicts);
                }
            }
        }
    }

    fn value(&self, key: &Rc<str>) -> Option<&Rc<str>> {
        self.values.get(key)?.as_ref()
    }

    fn record(
        &mut self,
        Performed { place: Place { key, .. }, before, after, .. }: &Performed,
        servers: &Servers<'_, Sharding>,
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        let latest = self.value(key).cloned();
        if latest != *before {
            let name = servers.names.name(node);
            verdicts.report(Property::WritesKept, &[node], || lost(&name, key, before, &latest));
        }
        if before != after {
            self.replaced.push((key.clone(), latest));
            self.values.insert(key.clone(), after.clone());
        }
    }

    /// Checks that the shard responsible for each key has its latest value.
    fn all_writes_kept(
        &self,
        store: &Sharding,
        servers: &Servers<'_, Sharding>,
        verdicts: &mut Verdicts,
    ) {
        for (key, latest) in self.values.iter() {
            let Some(place) = store.known_place(servers, key) else { continue };
            let holds =
                |shard: &Shard| shard.handing_over().is_some_and(|it| it.span.contains(&place));
            let owner = shards(servers.states).find(|(_, shard)| shard.owned.contains(&place));
            match owner.or_else(|| shards(servers.states).find(|(_, shard)| holds(shard))) {
                Some((node, shard)) if shard.value(&place) != latest.as_ref() => {
                    let (name, held) = (servers.names.name(node), shard.value(&place).cloned());
                    verdicts
                        .report(Property::WritesKept, &[node], || lost(&name, key, &held, latest));
                }
                None if latest.is_some() => {
                    verdicts.report(Property::WritesKept, &[], || {
                        format!("no shard has “{key}” any more")
                    });
                }
                _ => {}
            }
        }
    }

    fn observe_queries(
        &mut self,
        router: &Router,
        servers: &Servers<'_, Sharding>,
        verdicts: &mut Verdicts,
    ) {
        for (client, pending) in &router.pending {
            let RecordsOp::Query(query) = &pending.op else { continue };
            if self.queries.get(client).is_none_or(|known| known.number < pending.number) {
                let (number, since) = (pending.number, self.replaced.len());
                let unindexed = unindexed(servers, query);
                self.queries.insert(*client, Reading { number, since, unindexed, judged: false });
            }
        }

        let Some((Ticket { client, number }, query, rows)) = &router.answered else { return };
        // A client ignores the answer to a request that a later one has overtaken.
        let Some(reading) = self.queries.get_mut(client).filter(|it| it.number == *number) else {
            return;
        };
        // The client may repeat the query, and any of the answers may be the one that reaches it.
        let is_open = router.pending.get(client).is_some_and(|it| it.number == *number);
        let was_judged = std::mem::replace(&mut reading.judged, !is_open);
        if !is_open && !was_judged {
            self.judge(&self.queries[client], query, rows, verdicts);
        }
    }

    /// Checks that each key is listed, or left out, as one of its values during the query demands.
    fn judge(&self, reading: &Reading, query: &Query, rows: &Listing, verdicts: &mut Verdicts) {
        let mut earlier: BTreeMap<&str, Vec<Option<&str>>> = BTreeMap::new();
        for (key, value) in self.replaced.range(reading.since, self.replaced.len()) {
            earlier.entry(key).or_default().push(value.as_deref());
        }
        let listed: BTreeMap<&str, &str> = rows.0.iter().map(|(k, v)| (&**k, &**v)).collect();
        if listed.len() < rows.0.len() {
            verdicts
                .report(Property::QueriesCurrent, &[ROUTER], || "a query lists a key twice".into());
        }

        let known = self.values.iter().map(|(key, _)| key);
        for key in known.chain(rows.0.iter().map(|(key, _)| key)) {
            let said = listed.get(&**key).copied();
            let explains = |value: Option<&str>| value.filter(|it| query.matches(key, it)) == said;
            let mut during = earlier.get(&**key).into_iter().flatten().copied();
            if explains(self.value(key).map(|it| &**it)) || during.any(explains) {
                continue;
            }
            let because = || match said {
                Some(value) => format!("a query lists “{key}” as {value}, which it is not"),
                None => format!("a query misses “{key}”"),
            };
            let is_excused = reading.unindexed.contains(key);
            verdicts.report(
                if is_excused { Property::IndexLags } else { Property::QueriesCurrent },
                &[ROUTER],
                because,
            );
        }
    }
}

impl Sharding {
    /// The place of a key, if it has one yet.
    fn known_place(&self, servers: &Servers<'_, Sharding>, key: &Rc<str>) -> Option<Place> {
        self.scheme.place(key).or_else(|| {
            let bucket = *servers.states[DIRECTORY.index()].directory()?.buckets.get(key)?;
            Some(Place { bucket, key: key.clone() })
        })
    }

    /// Returns a move that has not ended, or a difference between the global index and the rows.
    pub(super) fn unfinished(&self, servers: &Servers<'_, Sharding>) -> Option<String> {
        let directory = servers.states[DIRECTORY.index()].directory()?;
        if let Some(job) = &directory.running {
            return Some(format!("the move of {} has not ended", self.label(&job.span)));
        }
        let all = || shards(servers.states);
        if let Some((node, _)) = all().find(|(node, it)| it.owned != directory.map.spans_of(*node))
        {
            return Some(format!("the map is wrong about {}", servers.names.name(node)));
        }
        if !self.global_index {
            return None;
        }

        let rows = all().flat_map(|(_, shard)| shard.values());
        let rows: BTreeSet<_> = rows.map(|(place, value)| (value, &place.key)).collect();
        let indexed = all().flat_map(|(_, shard)| shard.indexed());
        let indexed: BTreeSet<_> = indexed.map(|(value, key)| (value, key)).collect();
        let (value, key) = rows.symmetric_difference(&indexed).next()?;
        Some(format!("the index for {value} is wrong about “{key}”"))
    }
}

fn one_owner(
    store: &Sharding,
    servers: &Servers<'_, Sharding>,
    (node, shard): (NodeId, &Shard),
    verdicts: &mut Verdicts,
) {
    for (other, rival) in shards(servers.states).filter(|(other, _)| *other != node) {
        let mut shared =
            shard.owned.iter().flat_map(|own| rival.owned.iter().map(|it| it.meet(own)));
        if let Some(span) = shared.find_map(|span| span) {
            let [first, second] = [other, node].map(|it| servers.names.name(it));
            verdicts.report(Property::OneOwner, &[other, node], || {
                format!("{first} and {second} both serve {}", store.label(&span))
            });
        }
    }
}

/// The keys for which the global index may still give an old answer to a query.
fn unindexed(servers: &Servers<'_, Sharding>, query: &Query) -> BTreeSet<Rc<str>> {
    let Query::Find(value) = query else { return BTreeSet::new() };
    let lagging = shards(servers.states).flat_map(|(_, shard)| {
        let rows = shard.lagging.iter().filter_map(|place| Some((place, shard.rows.get(place)?)));
        rows.filter(|(_, row)| row.unindexed.iter().any(|change| change.value == *value))
    });
    lagging.map(|(place, _)| place.key.clone()).collect()
}

fn lost(shard: &str, key: &str, held: &Value, latest: &Value) -> String {
    let [held, latest] = [held, latest].map(|value| value.as_deref().unwrap_or("absent"));
    format!("“{key}” is {held} on {shard}, but its last write made it {latest}")
}
