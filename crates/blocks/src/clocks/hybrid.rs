//! Hybrid logical clocks (Kulkarni, Demirbas, Madappa, Avva and Leone, *Logical Physical Clocks and
//! Consistent Snapshots in Globally Distributed Databases*, 2014).

use interleave_model::types::{Span, Time};

/// A hybrid clock: `l` is the greatest known physical time, and `c` counts events while `l` stays
/// the same. Timestamps are compared by `l`, then by `c`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Hybrid {
    /// The physical part, in microseconds.
    pub l: Time,
    /// The logical part.
    pub c: u64,
}

impl Hybrid {
    /// Advances the clock for a send or a local event at physical time `pt`.
    pub fn tick(&mut self, pt: Time) {
        let was = self.l;
        self.l = was.max(pt);
        self.c = if self.l == was { self.c + 1 } else { 0 };
    }

    /// Advances the clock for a receive of a message with that timestamp at physical time `pt`.
    pub fn receive(&mut self, message: Hybrid, pt: Time) {
        let was = self.l;
        self.l = was.max(message.l).max(pt);
        self.c = match (self.l == was, self.l == message.l) {
            (true, true) => self.c.max(message.c) + 1,
            (true, false) => self.c + 1,
            (false, true) => message.c + 1,
            (false, false) => 0,
        };
    }

    /// `1.25s+2`: the physical part, then the logical one.
    pub fn show(self) -> String {
        format!("{}+{}", Span(self.l), self.c)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn it_counts_while_the_physical_clock_is_behind() {
        let mut clock = Hybrid::default();
        clock.tick(10);
        assert_eq!(clock, Hybrid { l: 10, c: 0 });
        clock.tick(7);
        assert_eq!(clock, Hybrid { l: 10, c: 1 });
        clock.receive(Hybrid { l: 12, c: 4 }, 8);
        assert_eq!(clock, Hybrid { l: 12, c: 5 });
        clock.tick(13);
        assert_eq!(clock, Hybrid { l: 13, c: 0 });
        assert_eq!(clock.show(), "13us+0");
    }
}
