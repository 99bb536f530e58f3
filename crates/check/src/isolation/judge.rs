//! The judgement: which anomalies a history shows, and which levels can explain it.

use super::anomaly::{Anomaly, Dependency, Edge, Kind};
use super::explain::{explain_arrow, explain_fault};
use super::graph::{Arrow, Graph};
use super::history::History;
use super::ordering::{Outcome, Rule};
use super::polygraph;
use super::reads::{Read, Reads, draw};
use super::real_time::{draw_time, moments};
use super::report::Report;
use super::serial::Serial;
use super::versions::{Seen, Versions};
use crate::Limits;
use crate::turns::{end_turn, finish};
use interleave_model::spec::{Access, Consistency};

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

/// A level for which the checker searches an order of the transactions.
struct Search {
    level: Consistency,
    rule: Rule,
    /// The anomaly if there is no order, and its explanation.
    kind: Kind,
    explanation: &'static str,
}

/// The searches, from the strongest level to the weakest.
const SEARCHES: [Search; 3] = [
    Search {
        level: Consistency::StrictSerializable,
        rule: Rule::StrictSerializable,
        kind: Kind::RealTime,
        explanation: "No order that explains their reads agrees with real time.",
    },
    Search {
        level: Consistency::Serializable,
        rule: Rule::Serializable,
        kind: Kind::Unserializable,
        explanation: "Their reads contradict each other in every possible order.",
    },
    Search {
        level: Consistency::SnapshotIsolation,
        rule: Rule::Snapshots,
        kind: Kind::NoSnapshots,
        explanation: "No snapshots explain their reads, in any order.",
    },
];

/// A search for a stronger level than the one in question gets this fraction of the budget.
const STRONGER_DIVISOR: u64 = 4;

/// The graph has room for this many arrows, and some more for each transaction and access. Only
/// histories with hundreds of clients, or thousands of unordered writes of one key, need more.
const ARROWS_MIN: usize = 1 << 20;
const ARROWS_PER_ACCESS: usize = 16;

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
    let mut checker = Checker::new(history, limits).await;
    let mut budget = limits.states;
    for search in &SEARCHES {
        checker.search(search, &mut budget).await;
        if budget == 0 {
            break;
        }
    }
    checker.report()
}

/// The check of a history, for callers that need one level before the others.
pub struct Checker<'a> {
    versions: Versions<'a>,
    reads: Reads,
    moments: Vec<(usize, usize)>,
    graph: Graph,
    /// Whether the graph had room for all dependencies, and for the arrows of real time as well.
    has_dependencies: bool,
    has_real_time: bool,
    /// Write dependencies that follow unless a transaction was seen and then vanished.
    steady: Vec<Arrow>,
    anomalies: Vec<Anomaly>,
    /// Levels that allow the history, unless they forbid one of the anomalies.
    allowed: Vec<Consistency>,
    /// A serial order that explains all reads.
    order: Option<Vec<usize>>,
    /// For each search, the largest budget that it has had.
    tried: [u64; SEARCHES.len()],
}

impl<'a> Checker<'a> {
    /// Finds the anomalies that single reads and the known dependencies show. If the history
    /// determines the order of all versions, that decides every level.
    pub async fn new(history: &'a History, limits: &Limits) -> Checker<'a> {
        let versions = Versions::new(history);
        end_turn().await;
        let (reads, moments) = (Reads::new(&versions), moments(history));
        end_turn().await;

        let size: usize = history.transactions().iter().map(|t| 1 + t.accesses.len()).sum();
        let mut graph = Graph::with_room(moments.len(), ARROWS_MIN + ARROWS_PER_ACCESS * size);
        draw(&versions, &reads, &mut graph);
        let has_dependencies = !graph.is_full();
        draw_time(&versions, &moments, &mut graph);
        end_turn().await;

        let mut checker = Checker {
            versions,
            reads,
            moments,
            has_dependencies,
            has_real_time: !graph.is_full(),
            graph,
            steady: Vec::new(),
            anomalies: Vec::new(),
            allowed: Vec::new(),
            order: None,
            tried: [0; SEARCHES.len()],
        };
        checker.faults();
        checker.vanishings();
        checker.scans();
        checker.cycles(limits.states).await;
        checker.settle();
        checker
    }

    /// Searches for an order of the transactions, if that is needed to decide a level. Stronger
    /// levels are tried briefly first, because they leave fewer orders.
    pub async fn decide(&mut self, level: Consistency, limits: &Limits) {
        let stronger = SEARCHES.iter().take_while(|search| search.level.includes(level)).count();
        for (place, search) in SEARCHES.iter().enumerate().take(stronger) {
            let mut budget =
                limits.states / if place + 1 < stronger { STRONGER_DIVISOR } else { 1 };
            if !self.is_decided(level) && budget > self.tried[place] {
                self.tried[place] = budget;
                self.search(search, &mut budget).await;
            }
        }
    }

    /// Tries to decide the remaining levels, each within the limits.
    pub async fn decide_all(&mut self, limits: &Limits) {
        for search in &SEARCHES {
            self.decide(search.level, limits).await;
        }
    }

    /// Returns what is known so far.
    pub fn report(&self) -> Report {
        let mut anomalies = self.anomalies.clone();
        anomalies.sort_by_key(|anomaly| {
            (anomaly.transactions.len(), anomaly.edges.len(), anomaly.kind as u8)
        });
        let explained = anomalies.iter().all(|anomaly| anomaly.kind == Kind::RealTime);
        let committed = self.versions.committed.clone();
        let mut order = self.order.clone().filter(|_| explained);
        order.iter_mut().for_each(|order| order.retain(|&transaction| committed[transaction]));
        let undecided = levels().filter(|&level| !self.is_decided(level)).collect();
        Report { anomalies, order, committed, undecided }
    }

    fn is_decided(&self, level: Consistency) -> bool {
        self.violates(level) || self.allowed.iter().any(|allowed| allowed.includes(level))
    }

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
    async fn cycles(&mut self, budget: u64) {
        if self.graph.order(true).is_some() {
            return;
        }
        let share = budget / CYCLES.len() as u64;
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

    /// Records the levels that the graph alone allows.
    ///
    /// If the version order of some key is unknown, or the writer of a value that was read, the
    /// graph is incomplete, and the strong levels need a search.
    fn settle(&mut self) {
        if !self.reads.unclear.is_empty() || !self.has_dependencies {
            return;
        }
        let timely = self.graph.order(true).filter(|_| self.has_real_time);
        let level = match timely {
            Some(_) => Consistency::StrictSerializable,
            None => Consistency::Serializable,
        };
        let order = timely.or_else(|| self.graph.order(false));

        let unordered = || self.versions.keys.iter().filter(|key| key.order.is_none());
        if unordered().next().is_none() {
            self.allowed.push(level);
            self.order = order;
            return;
        }
        // Elements of lists that were never read are placed in the order of their transactions.
        if order.is_some() && unordered().all(|key| key.list) {
            self.allowed.push(level);
            self.order = order;
        }
        // Some order of the transactions explains every version, and no read is ahead of it.
        self.allowed.push(Consistency::ReadCommitted);
        if self.is_steady() {
            self.allowed.push(Consistency::MonotonicAtomicView);
        }
    }

    /// Whether some order of the versions has no transaction that was seen and then vanished.
    fn is_steady(&mut self) -> bool {
        let mut graph = Graph::new(self.versions.committed.len());
        let counts = |arrow: &&Arrow| arrow.dependency != Dependency::RealTime;
        let known = self.graph.arrows.iter().filter(counts);
        known.chain(&self.steady).for_each(|&arrow| graph.add(arrow));
        let Some(cycle) = graph.forbidden(Consistency::ReadCommitted) else { return true };
        if !self.violates(Consistency::MonotonicAtomicView) {
            let arrows: Vec<Arrow> = cycle.iter().map(|&arrow| graph.arrows[arrow]).collect();
            self.push(Kind::Otv, &arrows);
        }
        false
    }

    /// Searches for an order that explains all reads at a level that is still undecided.
    async fn search(&mut self, search: &Search, budget: &mut u64) {
        let Checker { versions, reads, graph, moments, .. } = &*self;
        let is_scan = |(_, _, access)| matches!(access, &Access::Scan { .. });
        let unclear_list = reads.unclear.iter().any(|read| versions.keys[read.key].list);
        if self.is_decided(search.level) || unclear_list || versions.accesses().any(is_scan) {
            return;
        }

        let has_arrows = match search.rule {
            Rule::StrictSerializable => self.has_real_time,
            Rule::Serializable | Rule::Snapshots => self.has_dependencies,
        };
        let outcome = match reads.unclear.is_empty() && has_arrows {
            true => polygraph::search((versions, reads, graph), moments, search.rule, budget).await,
            false => Serial::new(versions, reads, moments, search.rule).decide(graph, budget).await,
        };
        match outcome {
            Outcome::Stopped => {}
            Outcome::Order(order) => {
                self.allowed.push(search.level);
                if search.rule != Rule::Snapshots {
                    order
                        .iter()
                        .for_each(|&transaction| self.versions.committed[transaction] = true);
                    self.order = Some(order);
                }
            }
            Outcome::Contradiction(transactions) => {
                let (edges, explanation) = (Vec::new(), vec![search.explanation.to_string()]);
                self.anomalies.push(Anomaly {
                    kind: search.kind,
                    transactions,
                    edges,
                    explanation,
                });
            }
        }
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
