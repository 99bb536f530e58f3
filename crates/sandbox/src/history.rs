//! The events of a process, as a list whose beginning its copies share.

use std::cell::RefCell;
use std::rc::{Rc, Weak};

use xxhash_rust::xxh64::xxh64;

use super::program::Program;
use super::turn::{Effect, Turn};

/// What stays the same throughout a process.
#[derive(Clone)]
pub struct Life {
    pub program: Program,
    /// The size of the cluster, or 1 for an observer.
    pub nodes: usize,
}

/// An event that was handled. It also stands for the state after it.
pub struct Step {
    pub previous: Option<Rc<Step>>,
    pub event: Box<str>,
    pub turn: Rc<Turn>,
    /// The fuel of all steps up to here.
    pub fuel: u64,
    /// Covers the events and effects up to here, without lines and fuel, which a comment changes.
    pub hash: u64,
    /// The latest continuation, for as long as some process has it in its past.
    next: RefCell<Weak<Step>>,
}

impl Step {
    pub fn new(previous: Option<&Rc<Step>>, event: &str, turn: Turn) -> Rc<Step> {
        let (fuel, hash) = previous.map_or((0, 0), |step| (step.fuel, step.hash));
        let hash = turn.effects.iter().fold(xxh64(event.as_bytes(), hash), hash_effect);
        let step = Rc::new(Step {
            previous: previous.cloned(),
            event: event.into(),
            fuel: fuel + turn.fuel,
            hash: hash ^ u64::from(turn.fault.is_some()),
            turn: Rc::new(turn),
            next: RefCell::default(),
        });
        if let Some(previous) = previous {
            previous.next.replace(Rc::downgrade(&step));
        }
        step
    }

    /// Returns the step that this event has led to before. So a rewound run repeats no work.
    pub fn remembered(&self, event: &str) -> Option<Rc<Step>> {
        self.next.borrow().upgrade().filter(|next| *next.event == *event)
    }
}

/// Drops a long list in a loop, where recursion would overflow the stack.
impl Drop for Step {
    fn drop(&mut self) {
        while let Some(mut previous) = self.previous.take().and_then(Rc::into_inner) {
            self.previous = previous.previous.take();
        }
    }
}

fn hash_effect(hash: u64, effect: &Effect) -> u64 {
    let mix = |kind: u64, first: &[u8], second: &[u8]| xxh64(second, xxh64(first, hash ^ kind));
    match effect {
        Effect::Send { dest, body, .. } => mix(1, dest.as_bytes(), body.as_bytes()),
        Effect::SetTimer { id, after } => mix(2, &id.to_le_bytes(), &after.to_le_bytes()),
        Effect::ClearTimer(id) => mix(3, &id.to_le_bytes(), &[]),
        Effect::Store { key, value } => {
            mix(4, key.as_bytes(), value.as_deref().unwrap_or_default().as_bytes())
        }
        Effect::Log { text, .. } => mix(5, text.as_bytes(), &[]),
        Effect::Output { text, .. } => mix(6, text.as_bytes(), &[]),
        Effect::Observed(_) => hash,
    }
}
