//! Breadth-first search.
//!
//! A state takes twenty bytes: its fingerprint, its predecessor, and the action that led to it. The
//! state itself is computed again when it is expanded. Neighbours in the order of the search share
//! most of their path, so this takes little more than one action each.
//!
//! Expanding a state changes nothing, and the results are combined in order. So any number of
//! threads, or the page in slices, finds the same counterexample.
//!
//! If a model names a goal, the search keeps all transitions, and [`Search::stuck`] finds a state
//! from which the goal can no longer be reached, such as a deadlock.

use std::ops::Range;

use super::model::{Model, Progress};
use super::seen::Seen;

/// The parent of an initial state.
const NO_PARENT: u32 = u32::MAX;

/// The limits of a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Limits {
    /// The maximum number of actions from an initial state.
    pub depth: u32,
    /// The search ends when it has found this many different states.
    pub states: u32,
    /// Look for states from which the goal cannot be reached. This stores every transition, in
    /// eight bytes.
    pub progress: bool,
}

impl Default for Limits {
    fn default() -> Limits {
        Limits { depth: u32::MAX, states: u32::MAX - 1, progress: false }
    }
}

/// Why a search has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum End {
    /// The model has no other states.
    Exhausted,
    /// All states up to the limit were expanded, and there are others beyond.
    Depth,
    /// The search has found as many states as the limit allows.
    States,
    /// A state violates an invariant: the number of the state, and the place of the invariant.
    Violated(u32, usize),
}

/// A search.
pub struct Search<M: Model> {
    model: M,
    limits: Limits,
    seen: Seen,
    /// The origin of each state, in the order in which they were found.
    origins: Vec<Origin>,
    /// For each level, the number of the first state after it. States of one level are equally far
    /// from the initial states.
    levels: Vec<u32>,
    /// How many states have been expanded.
    expanded: u32,
    generated: u64,
    violated: Option<(u32, usize)>,
    /// The progress of each state and all transitions, if the search checks progress.
    progress: Vec<Progress>,
    transitions: Vec<(u32, u32)>,
}

#[derive(Clone, Copy)]
struct Origin {
    parent: u32,
    /// The index of the action among those of the parent; for an initial state, its own index.
    action: u32,
}

/// The successors of some states.
pub struct Expansion {
    range: Range<u32>,
    generated: u64,
    successors: Vec<Successor>,
}

struct Successor {
    print: u64,
    origin: Origin,
    violated: Option<usize>,
    progress: Progress,
}

impl<M: Model> Search<M> {
    /// A search that knows the initial states.
    pub fn new(model: M, limits: Limits) -> Search<M> {
        let mut search = Search {
            model,
            limits,
            seen: Seen::new(),
            origins: Vec::new(),
            levels: Vec::new(),
            expanded: 0,
            generated: 0,
            violated: None,
            progress: Vec::new(),
            transitions: Vec::new(),
        };
        let initial = search.model.initial();
        search.generated = initial.len() as u64;
        for (place, state) in initial.iter().enumerate() {
            if search.model.is_within(state) {
                let origin = Origin { parent: NO_PARENT, action: place as u32 };
                let successor = search.successor(state, origin, search.model.fingerprint(state));
                search.add(&successor);
            }
        }
        search.levels.push(search.origins.len() as u32);
        search
    }

    /// The model.
    pub fn model(&self) -> &M {
        &self.model
    }

    /// Returns why the search has ended; `None` if it has not.
    pub fn end(&self) -> Option<End> {
        if let Some((state, invariant)) = self.violated {
            return Some(End::Violated(state, invariant));
        }
        let found = self.origins.len() as u32;
        if self.expanded == found {
            Some(End::Exhausted)
        } else if self.levels.len() as u64 > u64::from(self.limits.depth) {
            Some(End::Depth)
        } else if found >= self.limits.states {
            Some(End::States)
        } else {
            None
        }
    }

    /// Returns the states to expand next, in at most `count` ranges of at most `size` states. There
    /// are none if the search has ended.
    pub fn ranges(&self, count: usize, size: u32) -> Vec<Range<u32>> {
        let last = match self.end() {
            None => self.levels.last().copied().unwrap_or(0),
            Some(_) => self.expanded,
        };
        let firsts = (self.expanded..last).step_by(size.max(1) as usize).take(count);
        firsts.map(|first| first..first.saturating_add(size.max(1)).min(last)).collect()
    }

    /// Computes the successors of a range of states from [`Search::ranges`].
    pub fn expand(&self, range: Range<u32>) -> Expansion {
        let mut walk = Walk { search: self, path: Vec::new(), missing: Vec::new() };
        let mut expansion =
            Expansion { range: range.clone(), generated: 0, successors: Vec::new() };
        // Neighbours share many successors, and checking a state can be expensive.
        let mut found = Seen::new();
        for state in range {
            let here = walk.go(state);
            for (place, action) in here.actions.iter().enumerate() {
                let Some(next) = self.model.next(&here.state, action) else { continue };
                expansion.generated += 1;
                if !self.model.is_within(&next) {
                    continue;
                }
                let print = self.model.fingerprint(&next);
                let is_known = self.seen.get(print).is_some() || found.insert(print, 0).is_err();
                if is_known && !self.limits.progress {
                    continue;
                }
                let origin = Origin { parent: state, action: place as u32 };
                let successor = self.successor(&next, origin, print);
                let violated = successor.violated.is_some();
                expansion.successors.push(successor);
                if violated {
                    return expansion;
                }
            }
        }
        expansion
    }

    /// Adds the successors of the next states. Expansions must come in the order of their ranges;
    /// those after a violation are ignored.
    pub fn absorb(&mut self, expansion: Expansion) {
        if self.violated.is_some() || expansion.range.start != self.expanded {
            return;
        }
        self.generated += expansion.generated;
        for successor in &expansion.successors {
            let state = self.add(successor);
            if self.limits.progress {
                self.transitions.push((successor.origin.parent, state));
            }
            if self.violated.is_some() {
                return;
            }
        }
        self.expanded = expansion.range.end;
        let found = self.origins.len() as u32;
        if self.levels.last() == Some(&self.expanded) && found > self.expanded {
            self.levels.push(found);
        }
    }

    /// Expands at most `states` further states. Returns false if the search has ended.
    pub fn advance(&mut self, states: u32) -> bool {
        for range in self.ranges(1, states) {
            let expansion = self.expand(range);
            self.absorb(expansion);
        }
        self.end().is_none()
    }

    /// Searches to the end, on this thread.
    pub fn run(&mut self) -> End {
        loop {
            self.advance(1_024);
            if let Some(end) = self.end() {
                return end;
            }
        }
    }

    /// Returns how many states were generated, including initial ones and duplicates.
    pub fn generated(&self) -> u64 {
        self.generated
    }

    /// Returns how many different states were found.
    pub fn distinct(&self) -> u32 {
        self.origins.len() as u32
    }

    /// Returns the depth up to which the search is complete.
    pub fn depth(&self) -> u32 {
        self.levels.len() as u32 - 1
    }

    /// Returns how many different states there are at each distance from the initial ones.
    pub fn levels(&self) -> Vec<u32> {
        let found = self.origins.len() as u32;
        let unfinished = Some(found).filter(|found| self.levels.last() != Some(found));
        let ends: Vec<u32> = self.levels.iter().copied().chain(unfinished).collect();
        let starts = std::iter::once(0).chain(ends.iter().copied());
        ends.iter().zip(starts).map(|(end, start)| end - start).collect()
    }

    /// Returns how much memory the search takes.
    pub fn bytes(&self) -> usize {
        self.seen.bytes()
            + self.origins.capacity() * size_of::<Origin>()
            + self.progress.capacity() * size_of::<Progress>()
            + self.transitions.capacity() * size_of::<(u32, u32)>()
    }

    /// Returns the actions that lead to a state, and the states on the way, the initial one first.
    pub fn path(&self, state: u32) -> (Vec<M::Action>, Vec<M::State>) {
        let mut walk = Walk { search: self, path: Vec::new(), missing: Vec::new() };
        walk.go(state);
        let steps = walk.path.windows(2).map(|pair| {
            let place = self.origins[pair[1].number as usize].action;
            pair[0].actions[place as usize].clone()
        });
        let actions = steps.collect();
        (actions, walk.path.into_iter().map(|place| place.state).collect())
    }

    /// Returns the first state from which the goal is unreachable. States that were not expanded
    /// count as if they could reach it.
    pub fn stuck(&self) -> Option<u32> {
        let mut hopeful: Vec<bool> = self
            .progress
            .iter()
            .zip(0..)
            .map(|(progress, state)| *progress != Progress::Pending || state >= self.expanded)
            .collect();
        // Transitions mostly lead to later states, so going backwards needs few rounds.
        loop {
            let mut changed = false;
            for &(from, to) in self.transitions.iter().rev() {
                if hopeful[to as usize] && !hopeful[from as usize] {
                    hopeful[from as usize] = true;
                    changed = true;
                }
            }
            if !changed {
                return hopeful.iter().position(|hopeful| !hopeful).map(|state| state as u32);
            }
        }
    }

    fn successor(&self, state: &M::State, origin: Origin, print: u64) -> Successor {
        let progress = match self.limits.progress {
            true => self.model.progress(state),
            false => Progress::Unknown,
        };
        Successor { print, origin, violated: self.model.violated(state), progress }
    }

    /// Adds a state unless it is known. Returns its number.
    fn add(&mut self, successor: &Successor) -> u32 {
        let number = self.origins.len() as u32;
        if let Err(known) = self.seen.insert(successor.print, number) {
            return known;
        }
        self.origins.push(successor.origin);
        if self.limits.progress {
            self.progress.push(successor.progress);
        }
        if let Some(invariant) = successor.violated {
            self.violated.get_or_insert((number, invariant));
        }
        number
    }
}

/// A path from an initial state, which moves from one state to the next.
struct Walk<'a, M: Model> {
    search: &'a Search<M>,
    path: Vec<Place<M>>,
    missing: Vec<u32>,
}

/// A state of the path, with the actions that are possible there.
struct Place<M: Model> {
    number: u32,
    state: M::State,
    actions: Vec<M::Action>,
}

impl<M: Model> Walk<'_, M> {
    /// Goes to a state, along as much of the present path as possible.
    fn go(&mut self, state: u32) -> &Place<M> {
        let level = self.search.levels.partition_point(|&end| end <= state);
        let (mut number, mut depth) = (state, level);
        while self.path.get(depth).is_none_or(|place| place.number != number) {
            self.missing.push(number);
            if depth == 0 {
                break;
            }
            number = self.search.origins[number as usize].parent;
            depth -= 1;
        }
        self.path.truncate(level + 1 - self.missing.len());
        while let Some(number) = self.missing.pop() {
            self.enter(number);
        }
        &self.path[level]
    }

    /// Computes the next state of the path.
    ///
    /// # Panics
    /// If the model is not pure.
    fn enter(&mut self, number: u32) {
        let model = &self.search.model;
        let action = self.search.origins[number as usize].action as usize;
        let state = match self.path.last() {
            Some(parent) => model.next(&parent.state, &parent.actions[action]),
            None => model.initial().into_iter().nth(action),
        };
        let state = state.expect("a pure model leads to the same state again");
        let mut actions = Vec::new();
        model.actions(&state, &mut actions);
        self.path.push(Place { number, state, actions });
    }
}
