//! Cards of servers that keep copies of keys, and the quorums of their last write and read.

use std::rc::Rc;

use super::quorum::{bit, nodes};
use interleave_model::types::{NodeId, NodeNames, Time};
use interleave_model::view::{Chip, Remark, Tone, Value};

/// The maximum number of keys on a card.
pub const KEYS_MAX: usize = 2;

/// A server's copy of a key: `x = 1`, `no x`.
pub fn chip(key: &str, value: Option<&str>, is_current: bool) -> Chip {
    let text = value.map_or_else(|| format!("no {key}"), |value| format!("{key} = {value}"));
    match (is_current, value) {
        (false, _) => Chip::new(text, Tone::Suspect),
        (true, Some(_)) => Chip::new(text, Tone::Settled),
        (true, None) => Chip::new(text, Tone::Neutral),
    }
}

/// The first keys for a card, each once.
pub fn first_keys<'a>(keys: impl Iterator<Item = &'a str>) -> Vec<&'a str> {
    let mut first = Vec::new();
    for key in keys {
        if !first.contains(&key) {
            first.push(key);
        }
        if first.len() == KEYS_MAX {
            break;
        }
    }
    first
}

/// The last write and the last read that a server has coordinated, for pictures. Times are those of
/// its own clock.
#[derive(Clone, Debug, Default)]
pub struct Recent {
    write: Option<Round>,
    read: Option<Round>,
}

/// An operation and the servers that have answered for it.
#[derive(Clone, Debug)]
struct Round {
    key: Rc<str>,
    /// When it began or, once a write has its quorum, when it ended.
    at: Time,
    /// A bit for each server; none while a write is in progress.
    quorum: u64,
}

impl Recent {
    /// Records that a write begins.
    pub fn writing(&mut self, key: &Rc<str>, now: Time) {
        self.written(key, now, 0);
    }

    /// Records that a quorum has stored a write.
    pub fn written(&mut self, key: &Rc<str>, now: Time, quorum: u64) {
        self.write = Some(Round { key: key.clone(), at: now, quorum });
    }

    /// Records that a quorum has answered a read.
    pub fn read(&mut self, key: &Rc<str>, began: Time, quorum: u64) {
        self.read = Some(Round { key: key.clone(), at: began, quorum });
    }
}

/// The quorums of the cluster's last write, and of the last read of its key that began after it.
#[derive(Default)]
pub struct Overlap<'a> {
    /// The key that was written last.
    pub key: Option<&'a str>,
    write: u64,
    read: u64,
}

impl<'a> Overlap<'a> {
    /// Finds the last write and read among those of all servers.
    pub fn of(servers: impl Iterator<Item = &'a Recent> + Clone) -> Overlap<'a> {
        let writes = servers.clone().filter_map(|recent| recent.write.as_ref());
        let Some(write) = writes.max_by_key(|write| write.at) else { return Overlap::default() };

        let reads = servers.filter_map(|recent| recent.read.as_ref());
        let later = reads.filter(|read| read.key == write.key && read.at >= write.at);
        let read = later.max_by_key(|read| read.at).map_or(0, |read| read.quorum);
        Overlap { key: Some(&write.key), write: write.quorum, read }
    }

    /// The words for the quorums that a server belongs to.
    pub fn membership(&self, server: NodeId) -> Option<&'static str> {
        match (self.write & bit(server) != 0, self.read & bit(server) != 0) {
            (true, true) => Some("in both quorums"),
            (true, false) => Some("in write quorum"),
            (false, true) => Some("in read quorum"),
            (false, false) => None,
        }
    }

    /// Says whether the two quorums share a server, once there are both.
    pub fn remark(&self, names: NodeNames) -> Option<Remark> {
        if self.write == 0 || self.read == 0 {
            return None;
        }
        let show = |servers| Value::Nodes(nodes(servers)).show(names);
        let detail = format!("wrote {}, read {}", show(self.write), show(self.read));
        Some(match self.write & self.read {
            0 => Remark::new("no overlap", detail, Tone::Suspect),
            both => Remark::new(format!("overlap: {}", show(both)), detail, Tone::Settled),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_write_is_compared_only_with_a_later_read_of_its_key() {
        let remark = |key: &str, began, quorum| {
            let (mut writer, mut reader) = (Recent::default(), Recent::default());
            writer.written(&"x".into(), 10, 0b011);
            reader.read(&key.into(), began, quorum);
            let overlap = Overlap::of([&writer, &reader].into_iter());
            let remark = overlap.remark(NodeNames { servers: 3, clients: 0 })?;
            Some(format!("{}; {}", remark.text, remark.detail))
        };
        assert_eq!(remark("x", 11, 0b110).as_deref(), Some("overlap: n2; wrote n1 n2, read n2 n3"));
        assert_eq!(remark("x", 11, 0b100).as_deref(), Some("no overlap; wrote n1 n2, read n3"));
        assert_eq!((remark("x", 9, 0b110), remark("y", 11, 0b110)), (None, None));
    }
}
