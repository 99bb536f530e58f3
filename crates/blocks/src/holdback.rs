//! The hold-back queue of ordered delivery: messages that have arrived before their turn.

use std::collections::BTreeMap;

use interleave_model::sort::SortShort;
use interleave_model::types::NodeId;

/// Waiting messages, by their sender and their number there.
///
/// Only the first message of each sender can be next, so a long queue costs no more than a short one.
#[derive(Clone, Debug, Hash)]
pub struct HoldBack<M> {
    /// For each sender and number: the position in the order of arrival, and the message.
    senders: Vec<BTreeMap<u64, (u64, M)>>,
    /// The number of arrivals since the queue was last empty.
    arrivals: u64,
}

impl<M> HoldBack<M> {
    /// Returns an empty queue for that many senders.
    pub fn new(senders: u32) -> HoldBack<M> {
        HoldBack { senders: (0..senders).map(|_| BTreeMap::new()).collect(), arrivals: 0 }
    }

    /// The number of waiting messages.
    pub fn len(&self) -> usize {
        self.senders.iter().map(BTreeMap::len).sum()
    }

    /// Returns true if no message waits.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// Returns true if a message of this sender waits.
    #[deprecated = "look for the sender among `firsts`"]
    pub fn has_any_from(&self, sender: NodeId) -> bool {
        !self.senders[sender.index()].is_empty()
    }

    /// Adds a message.
    pub fn hold(&mut self, sender: NodeId, number: u64, message: M) {
        self.senders[sender.index()].insert(number, (self.arrivals, message));
        self.arrivals += 1;
    }

    /// Removes a sender's first message if it is `ready`. Of several, the earliest arrival goes first.
    pub fn release(&mut self, ready: impl Fn(NodeId, &M) -> bool) -> Option<(NodeId, M)> {
        let firsts = (0..).map(NodeId).zip(&self.senders).filter_map(|(sender, messages)| {
            let (_, (arrival, message)) = messages.first_key_value()?;
            ready(sender, message).then_some((*arrival, sender))
        });
        let (_, sender) = firsts.min()?;
        let (_, (_, message)) = self.senders[sender.index()].pop_first()?;
        if self.is_empty() {
            self.arrivals = 0;
        }
        Some((sender, message))
    }

    /// The first waiting message of each sender.
    pub fn firsts(&self) -> impl Iterator<Item = (NodeId, &M)> {
        let senders = (0..).map(NodeId).zip(&self.senders);
        senders.filter_map(|(sender, messages)| Some((sender, &messages.first_key_value()?.1.1)))
    }

    /// The waiting messages in the order of their arrival.
    pub fn by_arrival(&self) -> impl Iterator<Item = (NodeId, &M)> {
        let senders = (0..).map(NodeId).zip(&self.senders);
        let all = senders.flat_map(|(sender, it)| it.values().map(move |held| (sender, held)));
        let mut all: Vec<_> = all.collect();
        all.sort_short_by_key(|(_, (arrival, _))| *arrival);
        all.into_iter().map(|(sender, (_, message))| (sender, message))
    }
}
