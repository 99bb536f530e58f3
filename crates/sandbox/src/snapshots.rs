//! The saved states from which replays start, within a budget of memory.
//!
//! A *checkpoint* is taken whenever a process has used another interval of fuel. A state is also
//! *parked* here while another process uses its machine.
//!
//! When room runs out, the snapshot of the least worth goes. Every second checkpoint is worth two,
//! every fourth four, and so on. So a long past thins out evenly, and does not lose its beginning.
//! New snapshots get the worth of the last one that went on top, so that none stays forever.

use std::rc::{Rc, Weak};

use super::history::Step;
use super::limits::{FUEL_PER_EVENT, MIB};
use super::machine::{Machine, Snapshot};

const BYTES_MAX: usize = 48 * MIB;
const INTERVAL_FUEL: u64 = FUEL_PER_EVENT / 2;

#[derive(Default)]
pub struct Snapshots {
    entries: Vec<Entry>,
    evicted_worth: u64,
}

struct Entry {
    step: Weak<Step>,
    snapshot: Rc<Snapshot>,
    worth: u64,
}

impl Snapshots {
    /// Saves the state of a machine that has just reached `step`, if a checkpoint is due.
    pub fn pass(&mut self, step: &Rc<Step>, machine: &mut Machine) {
        if let Some(worth) = checkpoint_worth(step) {
            self.insert(step, machine, worth);
        }
    }

    /// Saves the state of a machine that is needed elsewhere. Its process is likely to go on, so it
    /// is worth more than the checkpoints before it.
    pub fn park(&mut self, step: &Rc<Step>, machine: &mut Machine) {
        self.insert(step, machine, step.fuel / INTERVAL_FUEL + 2);
    }

    /// Returns the state after a step for a machine to continue. Only a checkpoint stays here.
    pub fn resume(&mut self, step: &Rc<Step>) -> Option<Rc<Snapshot>> {
        let entry = self.remove(step)?;
        if let Some(worth) = checkpoint_worth(step) {
            let (snapshot, worth) = (entry.snapshot.clone(), self.evicted_worth + worth);
            self.entries.push(Entry { step: entry.step, snapshot, worth });
        }
        Some(entry.snapshot)
    }

    fn remove(&mut self, step: &Rc<Step>) -> Option<Entry> {
        let place =
            self.entries.iter().position(|entry| entry.step.as_ptr() == Rc::as_ptr(step))?;
        Some(self.entries.remove(place))
    }

    fn insert(&mut self, step: &Rc<Step>, machine: &mut Machine, worth: u64) {
        let snapshot = self.remove(step).map_or_else(|| machine.save().into(), |it| it.snapshot);
        let worth = self.evicted_worth + worth;
        self.entries.push(Entry { step: Rc::downgrade(step), snapshot, worth });
        self.trim();
    }

    /// Drops the states that no process can reach, and those that exceed the budget.
    pub fn trim(&mut self) {
        self.entries.retain(|entry| entry.step.strong_count() > 0);
        while self.entries.iter().map(|entry| entry.snapshot.bytes()).sum::<usize>() > BYTES_MAX {
            let least = (0..self.entries.len()).min_by_key(|place| self.entries[*place].worth);
            self.evicted_worth = self.entries.remove(least.expect("they take room")).worth;
        }
    }
}

/// Returns the largest power of two that divides the number of an interval which ends in this step.
fn checkpoint_worth(step: &Step) -> Option<u64> {
    let (before, after) = ((step.fuel - step.turn.fuel) / INTERVAL_FUEL, step.fuel / INTERVAL_FUEL);
    (before ^ after).checked_ilog2().map(|bit| 1 << bit)
}
