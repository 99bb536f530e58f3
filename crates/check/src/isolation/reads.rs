//! Single reads: what is wrong with them, and which dependencies they show.

use std::collections::BTreeMap;
use std::rc::Rc;

use super::anomaly::{Dependency, Kind};
use super::graph::{Arrow, Graph};
use super::versions::{Seen, Versions};
use interleave_model::spec::{Access, Found, Predicate};

/// A read of an initial version, or of a version that another transaction wrote.
#[derive(Clone, Copy)]
pub(super) struct Read {
    pub transaction: usize,
    /// The index of the access within the transaction.
    pub access: usize,
    pub key: usize,
    pub version: usize,
}

/// An error in a single read.
pub(super) struct Fault {
    pub kind: Kind,
    /// The transaction that read.
    pub reader: usize,
    /// The key, by its place.
    pub key: usize,
    /// The version that is wrong, if it is one.
    pub version: Option<usize>,
}

/// All reads of committed transactions, in their order.
#[derive(Default)]
pub(super) struct Reads {
    pub all: Vec<Read>,
    pub faults: Vec<Fault>,
    /// Reads of a value that several writes have, each with the first version of that value.
    pub unclear: Vec<Read>,
}

impl Reads {
    /// Examines every read.
    pub fn new(versions: &Versions<'_>) -> Reads {
        let mut reads = Reads::default();
        let mut own: BTreeMap<usize, Vec<usize>> = BTreeMap::default();
        let mut reader = usize::MAX;
        for (transaction, access, what) in versions.accesses() {
            if transaction != reader {
                (reader, own) = (transaction, BTreeMap::default());
            }
            let at = (transaction, access);
            if let Some(version) = versions.made(at) {
                own.entry(versions.all[version].key).or_default().push(version);
            }
            let mut one = |name: &Rc<str>, found: &Found| {
                let key = versions.key(name);
                let own = own.get(&key).map_or(&[][..], |own| own);
                reads.read(versions, at, key, found, own);
            };
            match what {
                Access::Read { key, found } => one(key, found),
                Access::Scan { predicate, rows } => {
                    // Only selected rows were read. The others concern the predicate.
                    let selected = rows.iter().filter(|(key, found)| {
                        versions.selects(predicate, versions.seen(versions.key(key), found))
                    });
                    selected.for_each(|(key, found)| one(key, found));
                    reads.passed_over(versions, at, (predicate, rows), &own);
                }
                _ => {}
            }
        }
        reads
    }

    /// Finds what a scan should have selected but did not: an own write, or a row that only an
    /// unfinished write had hidden.
    fn passed_over(
        &mut self,
        versions: &Versions<'_>,
        at: (usize, usize),
        (predicate, rows): (&Predicate, &[(Rc<str>, Found)]),
        own: &BTreeMap<usize, Vec<usize>>,
    ) {
        let selects = |version: usize| versions.selects(predicate, Seen::Version(version));
        for key in 0..versions.keys.len() {
            let Some(seen) = versions.scanned(at, key, predicate, rows) else { continue };
            let named = rows.iter().any(|(name, _)| *name == versions.keys[key].name);
            let own = own.get(&key).and_then(|own| own.last().copied());
            let (kind, version) = match own {
                Some(own) if named && seen != own && !selects(seen) => (Kind::Internal, own),
                Some(own) if !named && selects(own) => (Kind::Internal, own),
                None if !selects(seen)
                    && !versions.all[seen].kept
                    && selects(versions.kept_before(seen)) =>
                {
                    let writer = versions.writer(seen);
                    let committed = writer.is_some_and(|writer| versions.committed[writer]);
                    (if committed { Kind::G1b } else { Kind::G1a }, seen)
                }
                _ => continue,
            };
            self.faults.push(Fault { kind, reader: at.0, key, version: Some(version) });
        }
    }

    /// Examines a read. `own` contains the transaction's earlier writes of the key.
    fn read(
        &mut self,
        versions: &Versions<'_>,
        (reader, access): (usize, usize),
        key: usize,
        found: &Found,
        own: &[usize],
    ) {
        let mut fault = |kind, version| {
            self.faults.push(Fault { kind, reader, key, version });
        };
        let mut unclear = |version| {
            self.unclear.push(Read { transaction: reader, access, key, version });
        };
        let seen = match found {
            Found::Value(value)
                if versions.seen(key, found) == Seen::Unknown && !versions.numbered(key) =>
            {
                match own.last() {
                    Some(&own) if versions.all[own].value == *value => {}
                    Some(&own) => fault(Kind::Internal, Some(own)),
                    None => {
                        versions.first_valued(key, value.as_ref()).into_iter().for_each(unclear)
                    }
                }
                return;
            }
            Found::List(list) => {
                let elements: Vec<Seen> =
                    list.iter().map(|element| versions.element(key, element)).collect();
                check_list(versions, key, &elements, &mut fault);
                if elements.contains(&Seen::Unknown) {
                    unclear(versions.keys[key].first);
                }
                if own.iter().any(|own| !elements.contains(&Seen::Version(*own))) {
                    fault(Kind::Internal, own.last().copied());
                }
                // The last element by another transaction tells which version the read found.
                let others = elements.iter().rev().find(|seen| match seen {
                    Seen::Version(version) => !own.contains(version),
                    _ => true,
                });
                others.copied().unwrap_or(Seen::Version(versions.keys[key].first))
            }
            _ => {
                let seen = versions.seen(key, found);
                match (own.last(), seen) {
                    (Some(own), Seen::Version(version)) if *own == version => return,
                    (Some(own), Seen::Version(_)) => fault(Kind::Internal, Some(*own)),
                    _ => {}
                }
                seen
            }
        };
        let version = match seen {
            Seen::Version(version) => version,
            Seen::Unwritten => return fault(Kind::Unwritten, None),
            Seen::Unknown => return,
        };
        match versions.writer(version) {
            Some(writer) if writer == reader => fault(Kind::G1c, Some(version)),
            Some(writer) if !versions.committed[writer] => fault(Kind::G1a, Some(version)),
            writer => {
                if writer.is_some() && versions.last_of(version) != version {
                    fault(Kind::G1b, Some(version));
                }
                self.all.push(Read { transaction: reader, access, key, version });
            }
        }
    }
}

/// Checks all elements of a list that was read.
fn check_list(
    versions: &Versions<'_>,
    key: usize,
    elements: &[Seen],
    fault: &mut dyn FnMut(Kind, Option<usize>),
) {
    let version = |seen: &Seen| match seen {
        Seen::Version(version) => Some(*version),
        _ => None,
    };
    let mut rank = versions.all[versions.keys[key].first].rank;
    for (place, seen) in elements.iter().enumerate() {
        let Some(version) = version(seen) else {
            if place + 1 < elements.len() {
                fault(Kind::Unwritten, None);
            }
            continue;
        };
        let expected = rank.map(|rank| rank + 1);
        rank = versions.all[version].rank;
        if rank != expected {
            let twice = elements[..place].contains(seen);
            let kind = if twice { Kind::Duplicate } else { Kind::IncompatibleOrder };
            return fault(kind, Some(version));
        }
        let aborted = versions.writer(version).is_some_and(|writer| !versions.committed[writer]);
        if aborted && place + 1 < elements.len() {
            fault(Kind::G1a, Some(version));
        }
    }
}

/// Adds the dependencies that follow from reads, writes and scans.
pub(super) fn draw(versions: &Versions<'_>, reads: &Reads, graph: &mut Graph) {
    let made = versions.all.iter().enumerate().filter(|(_, version)| version.kept);
    for (at, version) in made {
        let Some(from) = versions.writer(at) else { continue };
        for &next in &version.next {
            let (Some(to), key) = (versions.writer(next), version.key) else { continue };
            let dependency = Dependency::Write;
            graph.add(Arrow { from, to, dependency, key, versions: (at, next), access: 0 });
        }
    }
    for &Read { transaction, access, key, version } in &reads.all {
        if graph.is_full() {
            return;
        }
        if let Some(from) = versions.writer(version) {
            let (to, dependency) = (transaction, Dependency::Read);
            graph.add(Arrow { from, to, dependency, key, versions: (version, version), access });
        }
        for &next in &versions.all[version].next {
            let Some(to) = versions.writer(next) else { continue };
            let (from, dependency) = (transaction, Dependency::Anti);
            graph.add(Arrow { from, to, dependency, key, versions: (version, next), access });
        }
    }
    for (transaction, access, what) in versions.accesses() {
        if let Access::Scan { predicate, rows } = what {
            for key in 0..versions.keys.len() {
                let at = (transaction, access);
                let Some(version) = versions.scanned(at, key, predicate, rows) else { continue };
                if versions.writer(version) != Some(transaction) {
                    draw_scan(versions, graph, at, predicate, (key, version));
                }
            }
        }
    }
}

/// Adds the dependencies of a scan on changes of what its predicate selects: the last one before
/// the version that it saw, and the first one after.
fn draw_scan(
    versions: &Versions<'_>,
    graph: &mut Graph,
    (scanner, access): (usize, usize),
    predicate: &Predicate,
    (key, seen): (usize, usize),
) {
    let Some(order) = &versions.keys[key].order else { return };
    let selects = |version: usize| versions.selects(predicate, Seen::Version(version));
    let changes = |pair: &&[usize]| selects(pair[0]) != selects(pair[1]);
    let behind = order.partition_point(|&version| !versions.before(seen, version));
    let earlier = order[..behind].windows(2).rev().find(changes);
    if let Some(&[_, version]) = earlier
        && let Some(from) = versions.writer(version)
    {
        let (to, dependency) = (scanner, Dependency::PredicateRead);
        graph.add(Arrow { from, to, dependency, key, versions: (version, version), access });
    }
    let later = order[behind.saturating_sub(1)..].windows(2).find(changes);
    if let Some(&[_, version]) = later
        && let Some(to) = versions.writer(version)
    {
        let (from, dependency) = (scanner, Dependency::PredicateAnti);
        graph.add(Arrow { from, to, dependency, key, versions: (seen, version), access });
    }
}
