//! The history of a server. Its size grows with the number of epochs, not with that of writes.

use std::rc::Rc;

use interleave_model::types::NodeId;

/// A write: its epoch and the server that made it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Write {
    pub epoch: u32,
    pub by: NodeId,
}

/// A sequence of writes, whose copies share their memory. Places start at 0.
#[derive(Clone, Debug, Default, Hash)]
#[doc(hidden)]
pub struct Log {
    /// Each series of equal writes, with the place of its first one.
    series: Rc<Vec<(u64, Write)>>,
    len: u64,
}

impl Log {
    /// The number of writes.
    pub fn len(&self) -> u64 {
        self.len
    }

    /// The write at a place.
    pub fn get(&self, place: u64) -> Option<Write> {
        let after = self.series.partition_point(|(first, _)| *first <= place);
        (place < self.len).then(|| self.series[after - 1].1)
    }

    /// Adds a write at the end.
    pub fn push(&mut self, write: Write) {
        if self.series.last().is_none_or(|(_, last)| *last != write) {
            Rc::make_mut(&mut self.series).push((self.len, write));
        }
        self.len += 1;
    }

    /// Returns the first place at which both logs have a write, but not the same one.
    pub fn first_difference(&self, other: &Log) -> Option<u64> {
        if Rc::ptr_eq(&self.series, &other.series) {
            return None;
        }
        let same = self.series.iter().zip(other.series.iter()).take_while(|(a, b)| a == b).count();
        let next = [self, other].into_iter().filter_map(|log| log.series.get(same));
        next.map(|(first, _)| *first).min().filter(|place| *place < self.len.min(other.len))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Every sequence of up to five writes by two servers, as a vector and as a log.
    fn histories() -> impl Iterator<Item = (Vec<Write>, Log)> {
        let patterns = (0..=5).flat_map(|len| (0..1 << len).map(move |bits| (len, bits)));
        patterns.map(|(len, bits): (u32, u32)| {
            let write = |place| Write { epoch: 1, by: NodeId(bits >> place & 1) };
            let writes: Vec<Write> = (0..len).map(write).collect();
            let mut log = Log::default();
            writes.iter().for_each(|write| log.push(*write));
            (writes, log)
        })
    }

    #[test]
    fn a_log_behaves_like_a_vector() {
        for (writes, log) in histories() {
            assert_eq!(Vec::from_iter((0..7).filter_map(|place| log.get(place))), writes);
            for (others, other) in histories() {
                let expected = writes.iter().zip(&others).position(|(a, b)| a != b);
                assert_eq!(log.first_difference(&other), expected.map(|place| place as u64));
            }
        }
    }
}
