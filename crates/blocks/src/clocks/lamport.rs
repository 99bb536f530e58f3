//! Lamport's logical clock and the total order that it gives (Lamport, *Time, Clocks, and the
//! Ordering of Events in a Distributed System*, 1978).

use interleave_model::types::NodeId;

/// A process's clock: a counter.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Lamport(pub u64);

impl Lamport {
    /// IR1: the clock is incremented between any two events of the process.
    pub fn tick(&mut self) -> u64 {
        self.0 += 1;
        self.0
    }

    /// IR2 (b): a receive happens later than the timestamp of the message.
    pub fn receive(&mut self, timestamp: u64) -> u64 {
        self.0 = self.0.max(timestamp);
        self.tick()
    }
}

/// A timestamp with its process. These order all events totally, the paper's ⇒; equal times are
/// ordered by process.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Timestamp {
    /// C⟨a⟩.
    pub time: u64,
    /// The process of the event.
    pub process: NodeId,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_receive_is_later_than_its_message_and_the_previous_event() {
        let mut clock = Lamport::default();
        assert_eq!(clock.tick(), 1);
        assert_eq!(clock.receive(5), 6);
        assert_eq!(clock.receive(2), 7);
    }

    #[test]
    fn of_equal_times_the_smaller_process_comes_first() {
        let at = |time, process| Timestamp { time, process: NodeId(process) };
        assert!(at(1, 2) < at(2, 0));
        assert!(at(2, 0) < at(2, 1));
    }
}
