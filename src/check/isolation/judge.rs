//! The judgement: which anomalies a history shows, and which levels can explain it.

use super::anomaly::{Anomaly, Dependency, Edge, Kind};
use super::explain::{explain_arrow, explain_fault};
use super::graph::{Arrow, Graph};
use super::history::History;
use super::reads::{Read, Reads, draw};
use super::report::Report;
use super::serial::{Rule, Serial};
use super::versions::{Seen, Versions};
use crate::check::Limits;
use crate::check::turns::finish;
use crate::order::sort_by_key;
use crate::service::{Access, Consistency};

/// The kinds of cycles, in the order of the search.
const CYCLES: [Kind; 8] = [
    Kind::G0,
    Kind::G1c,
    Kind::P4,
    Kind::GSingle,
    Kind::GNonadjacent,
    Kind::G2Item,
    Kind::G2,
    Kind::RealTime,
];

/// Levels for which the checker searches an order of the transactions, with the rule for the order,
/// and the anomaly and its explanation if there is none.
const SEARCHES: [(Consistency, Rule, Kind, &str); 3] = [
    (
        Consistency::StrictSerializable,
        Rule::StrictSerializable,
        Kind::RealTime,
        "No order that explains their reads agrees with real time.",
    ),
    (
        Consistency::Serializable,
        Rule::Serializable,
        Kind::Unserializable,
        "Their reads contradict each other in every possible order.",
    ),
    (
        Consistency::SnapshotIsolation,
        Rule::Snapshots,
        Kind::NoSnapshots,
        "No snapshots explain their reads, in any order.",
    ),
];

/// The isolation levels, from weak to strong.
fn levels() -> impl Iterator<Item = Consistency> {
    Consistency::ALL.iter().filter(|info| info.transactions).map(|info| info.what)
}

/// Judges a history.
pub fn judge(history: &History, limits: &Limits) -> Report {
    finish(judge_in_turns(history, limits))
}

/// The same, done in turns.
pub async fn judge_in_turns(history: &History, limits: &Limits) -> Report {
    let versions = Versions::new(history);
    let reads = Reads::new(&versions);
    let mut graph = Graph::new(history.transactions().len());
    draw(&versions, &reads, &mut graph);
    draw_time(&versions, &mut graph);
    let (steady, anomalies, budget) = (Vec::new(), Vec::new(), limits.states);
    let mut judge = Judge { versions, reads, graph, steady, anomalies, budget };
    judge.faults();
    judge.vanishings();
    judge.scans();
    judge.cycles().await;
    let (order, undecided) = judge.settle().await;
    let mut anomalies = judge.anomalies;
    sort_by_key(&mut anomalies, |anomaly| {
        [anomaly.transactions.len() as u64, anomaly.edges.len() as u64, anomaly.kind as u64]
    });
    let explained = anomalies.iter().all(|anomaly| anomaly.kind == Kind::RealTime);
    let committed = judge.versions.committed;
    let mut order = order.filter(|_| explained);
    order.iter_mut().for_each(|order| order.retain(|&transaction| committed[transaction]));
    Report { anomalies, order, committed, undecided }
}

struct Judge<'a> {
    versions: Versions<'a>,
    reads: Reads,
    graph: Graph,
    /// Write dependencies that follow unless a transaction was seen and then vanished.
    steady: Vec<Arrow>,
    anomalies: Vec<Anomaly>,
    budget: u64,
}

impl Judge<'_> {
    fn has(&self, kind: Kind) -> bool {
        self.anomalies.iter().any(|anomaly| anomaly.kind == kind)
    }

    /// Finds single reads that are wrong.
    fn faults(&mut self) {
        for fault in &self.reads.faults {
            if self.has(fault.kind) {
                continue;
            }
            let writer = fault.version.and_then(|version| self.versions.writer(version));
            let mut transactions: Vec<usize> = writer.into_iter().collect();
            let edges = writer.map(|from| Edge {
                from,
                to: fault.reader,
                dependency: Dependency::Read,
                key: Some(self.versions.keys[fault.key].name.clone()),
            });
            transactions.retain(|&writer| writer != fault.reader);
            transactions.push(fault.reader);
            let explanation = vec![explain_fault(&self.versions, fault)];
            let edges = edges.into_iter().collect();
            self.anomalies.push(Anomaly { kind: fault.kind, transactions, edges, explanation });
        }
    }

    /// Finds a reader that saw one write of a transaction, and later a version older than another
    /// write of that transaction.
    fn vanishings(&mut self) {
        let reads = &self.reads.all;
        for (at, first) in reads.iter().enumerate() {
            let Some(writer) = self.versions.writer(first.version) else { continue };
            let later = reads[at + 1..].iter();
            let later = later.take_while(|read| read.transaction == first.transaction);
            for read in later.filter(|read| read.access > first.access) {
                let Some(made) = self.versions.made_by(writer, read.key) else { continue };
                if !self.versions.before(read.version, made) {
                    if let Some(to) = self.versions.writer(read.version) {
                        let (dependency, key) = (Dependency::Write, read.key);
                        let versions = (made, read.version);
                        let from = writer;
                        self.steady.push(Arrow { from, to, dependency, key, versions, access: 0 });
                    }
                    continue;
                }
                let there = arrow(Dependency::Read, writer, first, first.version);
                let gone = arrow(Dependency::Anti, writer, read, made);
                return self.push(Kind::Otv, &[there, gone]);
            }
        }
    }

    /// Finds two scans of one transaction that saw different moments of what both select.
    fn scans(&mut self) {
        let versions = &self.versions;
        let scans =
            versions.accesses().filter(|(_, _, access)| matches!(access, Access::Scan { .. }));
        let scans: Vec<_> = scans.collect();
        for (at, &(transaction, first, one)) in scans.iter().enumerate() {
            let later = scans[at + 1..].iter().take_while(|(other, ..)| *other == transaction);
            for &(_, second, two) in later {
                for key in 0..versions.keys.len() {
                    let accesses = [(first, one), (second, two)];
                    if let Some(arrows) = torn(versions, key, transaction, accesses) {
                        return self.push(Kind::Pmp, &arrows);
                    }
                }
            }
        }
    }

    /// Finds cycles: of each kind the smallest within the budget, and one for each level that
    /// forbids some cycle but has no anomaly yet.
    async fn cycles(&mut self) {
        if self.graph.order(true).is_some() {
            return;
        }
        let share = self.budget / CYCLES.len() as u64;
        for kind in CYCLES {
            let needless = match kind {
                // Smaller cycles have already shown this.
                Kind::GNonadjacent => self.has(Kind::GSingle) || self.has(Kind::P4),
                Kind::RealTime => self.graph.order(false).is_none(),
                _ => false,
            };
            if !needless && let Some(cycle) = self.graph.cycle(kind, share).await {
                self.push_cycle(kind, &cycle);
            }
        }
        for level in levels() {
            if !self.violates(level)
                && let Some(cycle) = self.graph.forbidden(level)
            {
                self.push_cycle(self.kind(level, &cycle), &cycle);
            }
        }
    }

    /// The kind of a cycle that a level forbids.
    fn kind(&self, level: Consistency, cycle: &[usize]) -> Kind {
        let dependencies = cycle.iter().map(|&arrow| self.graph.arrows[arrow].dependency);
        let has = |wanted| dependencies.clone().any(|dependency| dependency == wanted);
        match dependencies.clone().filter(|dependency| dependency.is_anti()).count() {
            _ if has(Dependency::RealTime) => Kind::RealTime,
            0 if dependencies.clone().all(|dependency| dependency == Dependency::Write) => Kind::G0,
            0 => Kind::G1c,
            1 => Kind::GSingle,
            _ if level == Consistency::SnapshotIsolation => Kind::GNonadjacent,
            _ if has(Dependency::PredicateAnti) => Kind::G2,
            _ => Kind::G2Item,
        }
    }

    fn violates(&self, level: Consistency) -> bool {
        self.anomalies.iter().any(|anomaly| anomaly.forbidden_by(level))
    }

    fn push_cycle(&mut self, kind: Kind, cycle: &[usize]) {
        let arrows: Vec<Arrow> = cycle.iter().map(|&arrow| self.graph.arrows[arrow]).collect();
        self.push(kind, &arrows);
    }

    fn push(&mut self, kind: Kind, arrows: &[Arrow]) {
        let edges = arrows.iter().map(|arrow| Edge {
            from: arrow.from,
            to: arrow.to,
            dependency: arrow.dependency,
            key: match arrow.dependency {
                Dependency::RealTime => None,
                _ => Some(self.versions.keys[arrow.key].name.clone()),
            },
        });
        let edges = edges.collect();
        let transactions = arrows.iter().map(|arrow| arrow.from).collect();
        let explanation = arrows.iter().map(|arrow| explain_arrow(&self.versions, arrow)).collect();
        self.anomalies.push(Anomaly { kind, transactions, edges, explanation });
    }

    /// Returns an order of the transactions, and the undecided levels.
    ///
    /// If the version order of some key is unknown, or the writer of a value that was read, the
    /// graph is incomplete. Then the checker searches for an order that explains all reads.
    async fn settle(&mut self) -> (Option<Vec<usize>>, Vec<Consistency>) {
        let timely = self.graph.order(true);
        let level = match timely {
            Some(_) => Consistency::StrictSerializable,
            None => Consistency::Serializable,
        };
        let mut order = timely.or_else(|| self.graph.order(false));
        let clear = self.reads.unclear.is_empty();
        let keys = &self.versions.keys;
        if clear && keys.iter().all(|key| key.order.is_some()) {
            return (order, Vec::new());
        }
        let registers = keys.iter().any(|key| !key.list && key.order.is_none());
        let lists = self.reads.unclear.iter().any(|read| keys[read.key].list);
        let mut allowed = Vec::new();
        if clear {
            // Some order of the transactions explains every version, and no read is ahead of it.
            allowed.push(Consistency::ReadCommitted);
            if self.is_steady() {
                allowed.push(Consistency::MonotonicAtomicView);
            }
        }
        if !clear || registers {
            order = None;
        } else if order.is_some() {
            // Elements that were never read are placed in the order of their transactions.
            allowed.push(level);
        }
        let scan = |access: &Access| matches!(access, Access::Scan { .. });
        if !lists && !self.versions.accesses().any(|(_, _, access)| scan(access)) {
            order = self.search(&mut allowed).await.or(order);
        }
        let known = |level: Consistency| allowed.iter().any(|allowed| allowed.includes(level));
        let undecided = levels().filter(|&level| !known(level) && !self.violates(level));
        (order, undecided.collect())
    }

    /// Whether some order of the versions has no transaction that was seen and then vanished.
    fn is_steady(&mut self) -> bool {
        let mut graph = Graph::new(self.versions.committed.len());
        self.graph.arrows.iter().chain(&self.steady).for_each(|&arrow| graph.add(arrow));
        let Some(cycle) = graph.forbidden(Consistency::ReadCommitted) else { return true };
        if !self.violates(Consistency::MonotonicAtomicView) {
            let arrows: Vec<Arrow> = cycle.iter().map(|&arrow| graph.arrows[arrow]).collect();
            self.push(Kind::Otv, &arrows);
        }
        false
    }

    /// Searches for an order for each level, from the strongest on, until one explains the history
    /// or the work runs out. Returns the order if it is serial.
    async fn search(&mut self, allowed: &mut Vec<Consistency>) -> Option<Vec<usize>> {
        let moments = moments(self.versions.history);
        for (level, rule, kind, explanation) in SEARCHES {
            if allowed.iter().any(|allowed| allowed.includes(level)) {
                return None;
            }
            if self.violates(level) {
                continue;
            }
            let mut serial = Serial::new(&self.versions, &self.reads, &moments, rule);
            match serial.order(&self.graph, &mut self.budget).await {
                Err(()) => return None,
                Ok(Some(order)) => {
                    allowed.push(level);
                    if rule == Rule::Snapshots {
                        return None;
                    }
                    order
                        .iter()
                        .for_each(|&transaction| self.versions.committed[transaction] = true);
                    return Some(order);
                }
                Ok(None) => {
                    let transactions = serial.contradicting(self.budget / 8).await;
                    let (edges, explanation) = (Vec::new(), vec![explanation.to_string()]);
                    self.anomalies.push(Anomaly { kind, transactions, edges, explanation });
                }
            }
        }
        None
    }
}

fn arrow(dependency: Dependency, writer: usize, read: &Read, made: usize) -> Arrow {
    let (from, to) = match dependency.is_anti() {
        true => (read.transaction, writer),
        false => (writer, read.transaction),
    };
    let versions = (read.version, made);
    Arrow { from, to, dependency, key: read.key, versions, access: read.access }
}

/// Returns the dependencies that show that two scans saw a key at different moments, if a change
/// between them concerned what both select.
fn torn(
    versions: &Versions<'_>,
    key: usize,
    scanner: usize,
    [(first, one), (second, two)]: [(usize, &Access); 2],
) -> Option<[Arrow; 2]> {
    let (
        Access::Scan { predicate: one, rows: before },
        Access::Scan { predicate: two, rows: after },
    ) = (one, two)
    else {
        return None;
    };
    let seen = [
        versions.scanned((scanner, first), key, one, before)?,
        versions.scanned((scanner, second), key, two, after)?,
    ];
    let both = |version: usize| {
        let seen = Seen::Version(version);
        versions.selects(one, seen) && versions.selects(two, seen)
    };
    let order = versions.keys[key].order.as_ref()?;
    let place = |version: usize| order.iter().position(|known| *known == version);
    let (before, after) = (place(seen[0])?, place(seen[1])?);
    let changed = (before.min(after) + 1..=before.max(after))
        .find(|&at| both(order[at - 1]) != both(order[at]))?;
    let writer = versions.writer(order[changed]).filter(|writer| *writer != scanner)?;
    let arrow = |dependency, access, seen| {
        let read = Read { transaction: scanner, access, key, version: seen };
        arrow(dependency, writer, &read, order[changed])
    };
    let (old, new) = if before < after { (first, second) } else { (second, first) };
    let seen = order[before.min(after)];
    Some([
        arrow(Dependency::PredicateAnti, old, seen),
        arrow(Dependency::PredicateRead, new, order[changed]),
    ])
}

/// When each transaction began and ended, as ranks without ties. At the same position, an end comes
/// before a beginning.
fn moments(history: &History) -> Vec<(usize, usize)> {
    let transactions = history.transactions();
    let mut events = Vec::with_capacity(2 * transactions.len());
    for (place, transaction) in transactions.iter().enumerate() {
        let began = transaction.began_at;
        let ended = transaction.ended_at.unwrap_or(u64::MAX);
        // At one position: ends, then transactions that begin and end there, then other beginnings.
        let instant = ended <= began;
        events.push(([began, if instant { 1 } else { 2 }, 2 * place as u64], place, false));
        let end = if instant { [began, 1] } else { [ended, 0] };
        events.push(([end[0], end[1], 2 * place as u64 + 1], place, true));
    }
    sort_by_key(&mut events, |(key, _, _)| *key);
    let mut moments = vec![(0, 0); transactions.len()];
    for (rank, (_, place, end)) in events.into_iter().enumerate() {
        match end {
            true => moments[place].1 = rank,
            false => moments[place].0 = rank,
        }
    }
    moments
}

/// Adds an arrow from each transaction to those that began after its end, without arrows that
/// follow from others.
fn draw_time(versions: &Versions<'_>, graph: &mut Graph) {
    let moments = moments(versions.history);
    let committed = &versions.committed;
    let mut begun: Vec<usize> = (0..moments.len()).filter(|&t| committed[t]).collect();
    sort_by_key(&mut begun, |&transaction| [moments[transaction].0 as u64, 0, 0]);
    for &from in &begun {
        if versions.history.transactions()[from].ended_at.is_none() {
            continue;
        }
        let end = moments[from].1;
        let later = begun.partition_point(|&other| moments[other].0 < end);
        let mut until = usize::MAX;
        for &to in &begun[later..] {
            if moments[to].0 > until {
                break;
            }
            until = until.min(moments[to].1);
            let dependency = Dependency::RealTime;
            graph.add(Arrow { from, to, dependency, key: 0, versions: (0, 0), access: 0 });
        }
    }
}
