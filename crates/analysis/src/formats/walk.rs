//! The events of a run in a time window, for export: each with the nodes to which it happened and
//! their vector times.
//!
//! Most events happen at one node. Some happen at several nodes (`crash all`), others at none in
//! the sense of Lamport's order: a partition, a message to a crashed node, an action without
//! effect.

use std::rc::Rc;

use interleave_model::types::{NodeId, Time};
use interleave_sim::session::Session;
use interleave_sim::trace::{Event, EventKind};

/// A time window that includes both ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Window {
    /// The first time.
    pub from: Time,
    /// The last time.
    pub until: Time,
}

impl Window {
    /// The whole run.
    pub const ALL: Window = Window { from: 0, until: Time::MAX };
}

/// Returns a run, or two side by side in their order, with their titles.
pub fn lanes(run: &dyn Session) -> Vec<(String, &dyn Session)> {
    let Some(beside) = run.beside() else { return vec![(run.info().title.to_string(), run)] };
    let (first, second) = if run.lane() == 0 { (run, beside) } else { (beside, run) };
    let twins = first.info().id == second.info().id;
    let named = [(first, "first"), (second, "second")].map(|(run, place)| match twins {
        true => (format!("{}, {place}", run.info().title), run),
        false => (run.info().title.to_string(), run),
    });
    named.into()
}

/// An event and where it happened.
#[derive(Clone, Debug, PartialEq)]
pub struct Step {
    /// The event.
    pub event: Rc<Event>,
    /// The nodes at which the event happened, with their vector times after it. Events before the
    /// window are not counted, so that each node's own entry begins at 1.
    pub nodes: Vec<(NodeId, Box<[u32]>)>,
}

/// An iterator over the events of a run up to its current position.
pub struct Walk {
    run: Box<dyn Session>,
    next: u64,
    last: u64,
    until: Time,
    /// The number of events of each node before the window.
    skipped: Vec<u32>,
    /// The number of events of each node so far.
    own: Vec<u32>,
}

impl Walk {
    /// Creates an iterator on a copy of the run, which stays at its position.
    pub fn new(run: &dyn Session, window: Window) -> Walk {
        let mut run = run.fork();
        let (last, now) = (run.step_count(), run.now());
        run.seek(0);
        if window.from > 0 {
            run.run_to(now.min(window.from - 1), last);
        }
        let nodes = run.names().all();
        let own: Vec<u32> = nodes
            .map(|node| run.node(node).vector.get(node.index()).copied().unwrap_or(0))
            .collect();
        let next = run.step_count() + 1;
        Walk { run, next, last, until: window.until, skipped: own.clone(), own }
    }

    /// The copy of the run, which has a position of its own.
    pub fn run(&mut self) -> &mut dyn Session {
        &mut *self.run
    }

    fn shown(&self, vector: &[u32]) -> Box<[u32]> {
        vector
            .iter()
            .zip(&self.skipped)
            .map(|(all, skipped)| all.saturating_sub(*skipped))
            .collect()
    }
}

impl Iterator for Walk {
    type Item = Step;

    fn next(&mut self) -> Option<Step> {
        if self.next > self.last {
            return None;
        }
        self.run.recall(self.next, &mut { u64::MAX });
        let event = self.run.event(self.next).filter(|event| event.at <= self.until)?;
        self.next += 1;
        let mut nodes = Vec::new();
        if let Some(node) = event.node {
            if event.vector[node.index()] > self.own[node.index()] {
                nodes.push((node, self.shown(&event.vector)));
            }
        } else if matches!(&event.kind, EventKind::Action { no_effect: None, .. }) {
            // The event does not record which nodes `all` selected, but their clocks have advanced.
            self.run.seek(event.step);
            for node in self.run.names().all() {
                let vector = self.run.node(node).vector;
                if vector[node.index()] > self.own[node.index()] {
                    nodes.push((node, self.shown(&vector)));
                }
            }
        }
        for (node, vector) in &nodes {
            self.own[node.index()] = vector[node.index()] + self.skipped[node.index()];
        }
        Some(Step { event, nodes })
    }
}
