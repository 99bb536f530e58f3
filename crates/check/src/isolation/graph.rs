//! The serialization graph and the cycles in it.

use std::cmp::Reverse;
use std::collections::BinaryHeap;

use super::anomaly::{Dependency, Kind};
use crate::turns::end_turn;
use interleave_model::spec::Consistency;

/// One transaction has to come after another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Arrow {
    pub from: usize,
    pub to: usize,
    pub dependency: Dependency,
    /// The key, by its place; meaningless for real time.
    pub key: usize,
    /// What was read or replaced, and what replaced it (or the same), as versions.
    pub versions: (usize, usize),
    /// The access that read, of `from` for an antidependency, of `to` for a dependency.
    pub access: usize,
}

/// Transactions, and the arrows between them.
pub(super) struct Graph {
    pub arrows: Vec<Arrow>,
    /// For each transaction the arrows that leave it.
    out: Vec<Vec<usize>>,
    /// The maximum number of arrows.
    room: usize,
}

/// The number of states of a walk: whether the last arrow was an antidependency, times whether the
/// walk contains what makes the anomaly.
const STATES: usize = 4;
const ANTI: usize = 1;
const MET: usize = 2;

impl Graph {
    /// A graph without arrows.
    pub fn new(transactions: usize) -> Graph {
        Graph::with_room(transactions, usize::MAX)
    }

    /// A graph that is full when it has that many arrows.
    pub fn with_room(transactions: usize, room: usize) -> Graph {
        Graph { arrows: Vec::new(), out: vec![Vec::new(); transactions], room }
    }

    /// Returns true if no more arrows should be added. The graph then proves only violations.
    pub fn is_full(&self) -> bool {
        self.arrows.len() >= self.room
    }

    /// Adds an arrow, unless the same was added lately, as when a transaction reads a key twice.
    pub fn add(&mut self, arrow: Arrow) {
        let same = |&known: &usize| {
            let known = &self.arrows[known];
            (known.to, known.dependency, known.key) == (arrow.to, arrow.dependency, arrow.key)
        };
        if arrow.from != arrow.to && !self.out[arrow.from].iter().rev().take(8).any(same) {
            self.out[arrow.from].push(self.arrows.len());
            self.arrows.push(arrow);
        }
    }

    /// Returns an order that keeps all arrows, or `None` if there is a cycle. Arrows of real time
    /// count only if `real_time` is true.
    pub fn order(&self, real_time: bool) -> Option<Vec<usize>> {
        let counts = |arrow: &Arrow| real_time || arrow.dependency != Dependency::RealTime;
        let mut before = vec![0_u32; self.out.len()];
        self.arrows.iter().filter(|arrow| counts(arrow)).for_each(|arrow| before[arrow.to] += 1);
        // The earliest free transaction comes next, so that unordered transactions stay in the
        // order of the recording as far as possible.
        let mut free: BinaryHeap<_> =
            (0..before.len()).filter(|&t| before[t] == 0).map(Reverse).collect();
        let mut order = Vec::new();
        while let Some(Reverse(next)) = free.pop() {
            order.push(next);
            for &arrow in &self.out[next] {
                let arrow = &self.arrows[arrow];
                if counts(arrow) {
                    before[arrow.to] -= 1;
                    if before[arrow.to] == 0 {
                        free.push(Reverse(arrow.to));
                    }
                }
            }
        }
        (order.len() == before.len()).then_some(order)
    }

    /// Returns the shortest cycle of this kind, as arrows in order; of several, the first recorded.
    /// Each visited arrow costs 1 from the budget. When it runs out, the best cycle so far counts.
    pub async fn cycle(&self, kind: Kind, mut budget: u64) -> Option<Vec<usize>> {
        let core = self.core(kind);
        let mut starts: Vec<usize> = (0..self.arrows.len()).collect();
        starts.retain(|&start| core[start] && begins(kind, &self.arrows[start]));
        // Cycles through rows before those through predicates: more levels forbid them.
        starts.sort_by_key(|&start| self.arrows[start].dependency == Dependency::PredicateAnti);
        let mut best: Option<Vec<usize>> = None;
        let mut walk = Walk::new(self.out.len());
        for start in starts {
            end_turn().await;
            let phantom = self.arrows[start].dependency == Dependency::PredicateAnti;
            if let Some(best) = &best {
                let before = self.arrows[best[0]].dependency;
                if best.len() == 2 || phantom && before != Dependency::PredicateAnti {
                    break;
                }
            }
            let longest = best.as_ref().map_or(usize::MAX, Vec::len);
            match self.close(kind, start, &core, &mut walk, longest, &mut budget) {
                Ok(found) => best = found.or(best),
                Err(()) => break,
            }
        }
        best
    }

    /// Returns a cycle that a level forbids, if there is one. The time depends only on the graph.
    ///
    /// Transactions without predecessors are removed again and again. Every remaining one has a
    /// remaining predecessor, so the way back ends in a cycle.
    pub fn forbidden(&self, level: Consistency) -> Option<Vec<usize>> {
        // Snapshot isolation allows antidependencies that follow each other. So there, a
        // transaction that an antidependency leads to is a separate place.
        let apart = level == Consistency::SnapshotIsolation;
        let anti = |arrow: usize| self.arrows[arrow].dependency.is_anti();
        let forbids = |arrow: usize| forbids(level, self.arrows[arrow].dependency);
        let leaving = |place: usize| {
            let arrows = self.out[place / 2].iter().copied().filter(move |&next| forbids(next));
            let fitting = arrows.filter(move |&next| !(place % 2 == 1 && anti(next)));
            fitting.map(move |next| {
                (next, 2 * self.arrows[next].to + usize::from(apart && anti(next)))
            })
        };
        let places = 2 * self.out.len();
        let mut before = vec![0_u32; places];
        (0..places).flat_map(leaving).for_each(|(_, to)| before[to] += 1);
        let mut free: Vec<usize> = (0..places).filter(|&place| before[place] == 0).collect();
        while let Some(place) = free.pop() {
            for (_, to) in leaving(place) {
                before[to] -= 1;
                if before[to] == 0 {
                    free.push(to);
                }
            }
        }
        let mut back = vec![None; places];
        for place in (0..places).filter(|&place| before[place] > 0) {
            leaving(place).for_each(|(arrow, to)| back[to] = Some((place, arrow)));
        }
        let mut at = (0..places).find(|&place| before[place] > 0)?;
        let mut met = vec![false; places];
        let mut way = Vec::new();
        while let (false, Some((place, arrow))) = (std::mem::replace(&mut met[at], true), back[at])
        {
            way.push((at, arrow));
            at = place;
        }
        let closed = way.iter().position(|&(to, _)| to == at).unwrap_or_default();
        let walk: Vec<usize> = way[closed..].iter().rev().map(|&(_, arrow)| arrow).collect();
        Some(self.shorten(&walk, apart))
    }

    /// Returns the first part of a closed walk that is a cycle by itself.
    fn shorten(&self, walk: &[usize], apart: bool) -> Vec<usize> {
        let mut place = vec![None; self.out.len()];
        let mut cycle: Vec<usize> = Vec::new();
        for &arrow in walk {
            let Arrow { from, to, .. } = self.arrows[arrow];
            place[from] = Some(cycle.len());
            cycle.push(arrow);
            let Some(start) = place[to] else { continue };
            let [first, last] =
                [cycle[start], arrow].map(|at| self.arrows[at].dependency.is_anti());
            if !(apart && first && last) {
                return cycle.split_off(start);
            }
            // Two antidependencies would meet here. The walk without this part is still closed.
            for gone in cycle.drain(start..) {
                place[self.arrows[gone].from] = None;
            }
        }
        cycle
    }

    /// Returns the arrows that are on some cycle that may belong to the kind: both their ends are
    /// in one strongly connected component (algorithm of Kosaraju and Sharir).
    fn core(&self, kind: Kind) -> Vec<bool> {
        let belongs = |arrow: &usize| belongs(kind, &self.arrows[*arrow]);
        let mut into: Vec<Vec<usize>> = vec![Vec::new(); self.out.len()];
        self.arrows.iter().enumerate().for_each(|(at, arrow)| into[arrow.to].push(at));
        let mut left = Vec::new();
        let mut seen = vec![false; self.out.len()];
        for start in 0..self.out.len() {
            // A transaction is finished when all its successors are.
            let mut path = vec![(start, 0)];
            while let Some((node, next)) = path.pop() {
                if next == 0 && std::mem::replace(&mut seen[node], true) {
                    continue;
                }
                match self.out[node].get(next) {
                    None => left.push(node),
                    Some(arrow) => {
                        path.push((node, next + 1));
                        if belongs(arrow) && !seen[self.arrows[*arrow].to] {
                            path.push((self.arrows[*arrow].to, 0));
                        }
                    }
                }
            }
        }
        let mut component = vec![usize::MAX; self.out.len()];
        for &root in left.iter().rev() {
            let mut to_do = vec![root];
            while let Some(node) = to_do.pop() {
                if component[node] == usize::MAX {
                    component[node] = root;
                    let before = into[node].iter().filter(|arrow| belongs(arrow));
                    to_do.extend(before.map(|arrow| self.arrows[*arrow].from));
                }
            }
        }
        let inside = |arrow: &Arrow| component[arrow.from] == component[arrow.to];
        (0..self.arrows.len()).map(|at| belongs(&at) && inside(&self.arrows[at])).collect()
    }

    /// The shortest cycle of the kind that begins with an arrow and is shorter than `longest`.
    fn close(
        &self,
        kind: Kind,
        start: usize,
        core: &[bool],
        walk: &mut Walk,
        longest: usize,
        budget: &mut u64,
    ) -> Result<Option<Vec<usize>>, ()> {
        let first = &self.arrows[start];
        walk.begin(first.to, if first.dependency.is_anti() { ANTI } else { 0 }, start);
        let mut place = 0;
        while let Some(&(node, state, _, length)) = walk.queue.get(place) {
            if length + 1 >= longest {
                return Ok(None);
            }
            for &next in self.out[node].iter().filter(|&&next| core[next]) {
                *budget = budget.checked_sub(1).ok_or(())?;
                let arrow = &self.arrows[next];
                let Some(state) = step(kind, first, state, arrow) else { continue };
                let closed = arrow.to == first.from && state & MET != 0;
                if closed && !(kind == Kind::GNonadjacent && state & ANTI != 0) {
                    let cycle = walk.back(place, next);
                    if self.simple(&cycle) {
                        return Ok(Some(cycle));
                    }
                }
                walk.reach(arrow.to, state, next, place, length + 1);
            }
            place += 1;
        }
        Ok(None)
    }

    /// Whether the cycle contains each transaction only once. Otherwise it consists of shorter
    /// cycles, which at least as many levels forbid.
    fn simple(&self, cycle: &[usize]) -> bool {
        let met = |&arrow: &usize| self.arrows[arrow].from;
        (1..cycle.len()).all(|at| !cycle[..at].iter().any(|before| met(before) == met(&cycle[at])))
    }
}

/// A breadth-first search that starts with one arrow.
struct Walk {
    /// For each transaction and state, the last search that reached it.
    reached: Vec<u32>,
    search: u32,
    /// Transaction, state, how it was reached (the arrow, and the place before), length so far.
    queue: Vec<(usize, usize, (usize, usize), usize)>,
}

impl Walk {
    fn new(transactions: usize) -> Walk {
        Walk { reached: vec![0; transactions * STATES], search: 0, queue: Vec::new() }
    }

    fn begin(&mut self, to: usize, state: usize, arrow: usize) {
        self.search += 1;
        self.queue.clear();
        self.reach(to, state, arrow, usize::MAX, 1);
    }

    fn reach(&mut self, to: usize, state: usize, arrow: usize, before: usize, length: usize) {
        let reached = &mut self.reached[to * STATES + state];
        if *reached != self.search {
            *reached = self.search;
            self.queue.push((to, state, (arrow, before), length));
        }
    }

    /// Returns the arrows that led to a place, and `last`.
    fn back(&self, mut place: usize, last: usize) -> Vec<usize> {
        let mut cycle = vec![last];
        while let Some((_, _, (arrow, before), _)) = self.queue.get(place) {
            cycle.push(*arrow);
            place = *before;
        }
        cycle.reverse();
        cycle
    }
}

/// Whether an arrow may be the first of a cycle of that kind.
fn begins(kind: Kind, arrow: &Arrow) -> bool {
    match kind {
        Kind::G0 => arrow.dependency == Dependency::Write,
        Kind::G1c => matches!(arrow.dependency, Dependency::Read | Dependency::PredicateRead),
        Kind::P4 | Kind::G2Item => arrow.dependency == Dependency::Anti,
        Kind::GSingle | Kind::GNonadjacent => arrow.dependency.is_anti(),
        Kind::G2 => arrow.dependency == Dependency::PredicateAnti,
        _ => arrow.dependency == Dependency::RealTime,
    }
}

/// Whether an arrow may be part of a cycle of that kind.
fn belongs(kind: Kind, arrow: &Arrow) -> bool {
    match (kind, arrow.dependency) {
        (Kind::RealTime, _) => true,
        (_, Dependency::RealTime) => false,
        (Kind::G0, dependency) => dependency == Dependency::Write,
        (Kind::G1c, dependency) => !dependency.is_anti(),
        (Kind::P4, dependency) => matches!(dependency, Dependency::Write | Dependency::Anti),
        (Kind::G2Item, dependency) => dependency != Dependency::PredicateAnti,
        _ => true,
    }
}

/// Whether an arrow may be part of a cycle that a level forbids.
fn forbids(level: Consistency, dependency: Dependency) -> bool {
    match (level, dependency) {
        (Consistency::ReadUncommitted, _) => dependency == Dependency::Write,
        (Consistency::StrictSerializable, _) => true,
        (_, Dependency::RealTime) => false,
        (Consistency::ReadCommitted | Consistency::MonotonicAtomicView, _) => !dependency.is_anti(),
        (Consistency::RepeatableRead, _) => dependency != Dependency::PredicateAnti,
        _ => true,
    }
}

/// The state of a walk after one more arrow; `None` if the cycle would be of another kind.
fn step(kind: Kind, first: &Arrow, state: usize, arrow: &Arrow) -> Option<usize> {
    let anti = arrow.dependency.is_anti();
    let (met, fits) = match kind {
        // A lost update concerns only one key.
        Kind::P4 => (true, arrow.key == first.key),
        Kind::GSingle => {
            let lost = arrow.dependency == Dependency::Write && arrow.key == first.key;
            (!lost || first.dependency == Dependency::PredicateAnti, !anti)
        }
        Kind::GNonadjacent => (anti, !anti || state & ANTI == 0),
        Kind::G2Item | Kind::G2 => (anti, true),
        _ => (true, true),
    };
    let state = state & MET | if met { MET } else { 0 };
    fits.then_some(state | if anti { ANTI } else { 0 })
}
