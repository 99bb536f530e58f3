//! Vector clocks (Mattern, *Virtual Time and Global States of Distributed Systems*, 1989; Fidge,
//! 1988).

use std::cmp::Ordering;

use interleave_model::types::NodeId;

/// A vector of counters: the number of known events of each process. A missing entry counts as 0.
#[derive(Clone, Debug, Default, Hash)]
pub struct Vector(pub Vec<u64>);

impl Vector {
    /// Returns a vector of zeros for that many processes.
    pub fn new(processes: u32) -> Vector {
        Vector(vec![0; processes as usize])
    }

    /// The entry of a process.
    pub fn get(&self, process: NodeId) -> u64 {
        self.0.get(process.index()).copied().unwrap_or(0)
    }

    /// Counts an event of that process.
    pub fn tick(&mut self, process: NodeId) {
        self.raise(process, self.get(process) + 1);
    }

    /// Raises an entry to `count`, if it is lower.
    pub fn raise(&mut self, process: NodeId, count: u64) {
        if self.0.len() <= process.index() {
            self.0.resize(process.index() + 1, 0);
        }
        let own = &mut self.0[process.index()];
        *own = (*own).max(count);
    }

    /// The greater of the two, entry by entry.
    pub fn merge(&mut self, other: &Vector) {
        if self.0.len() < other.0.len() {
            self.0.resize(other.0.len(), 0);
        }
        for (own, their) in self.0.iter_mut().zip(&other.0) {
            *own = (*own).max(*their);
        }
    }

    /// Compares two vectors: before, equal, after, or (`None`) concurrent.
    pub fn compare(&self, other: &Vector) -> Option<Ordering> {
        let (mut less, mut greater) = (false, false);
        for place in 0..self.0.len().max(other.0.len()) {
            let process = NodeId(place as u32);
            match self.get(process).cmp(&other.get(process)) {
                Ordering::Less => less = true,
                Ordering::Greater => greater = true,
                Ordering::Equal => {}
            }
        }
        match (less, greater) {
            (false, false) => Some(Ordering::Equal),
            (true, false) => Some(Ordering::Less),
            (false, true) => Some(Ordering::Greater),
            (true, true) => None,
        }
    }

    /// `[3,2,0]`.
    pub fn show(&self) -> String {
        let entries: Vec<String> = self.0.iter().map(u64::to_string).collect();
        format!("[{}]", entries.join(","))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A receive ticks: A [2,0,0] that receives [0,2,0] gives [3,2,0].
    #[test]
    fn a_receive_merges_and_ticks() {
        let mut clock = Vector(vec![2, 0, 0]);
        clock.merge(&Vector(vec![0, 2, 0]));
        clock.tick(NodeId(0));
        assert_eq!(clock.show(), "[3,2,0]");
    }

    #[test]
    fn a_process_that_was_not_known_gets_an_entry() {
        let mut clock = Vector::default();
        clock.tick(NodeId(2));
        assert_eq!(clock.0, [0, 0, 1]);
    }
}
