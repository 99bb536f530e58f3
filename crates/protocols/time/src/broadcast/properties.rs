//! Checks the properties of each order against the deliveries.
//!
//! The history records for each message which messages happened before it: those that its sender
//! had broadcast or delivered, and so on. It does not use the processes' vectors.

use std::collections::BTreeSet;

use super::info::Property;
use super::{Broadcast, Done, Name, Order};
use interleave_blocks::clocks::vector::Vector;
use interleave_model::types::{NodeId, NodeNames};
use interleave_sim::chunks::Chunks;
use interleave_sim::protocol::Servers;
use interleave_sim::verdict::Verdicts;

/// The history of broadcasts and deliveries.
#[derive(Clone, Default, Hash)]
pub struct Record {
    processes: Vec<Process>,
    /// The message that any process delivered first at each position.
    order: Chunks<Name>,
}

/// The history of one process.
#[derive(Clone, Default, Hash)]
struct Process {
    /// The length of its log that was checked.
    seen: u64,
    delivered: u64,
    /// For each sender, its last message that happened before the next event of this process.
    past: Vector,
    /// For each of its own messages, the value of `past` when it was broadcast.
    said: Chunks<Vector>,
    /// The deliveries, by sender.
    from: Vec<Heard>,
}

/// The delivered messages of one sender.
#[derive(Clone, Default, Hash)]
struct Heard {
    /// All messages up to this number.
    upto: u64,
    /// Further messages.
    beyond: BTreeSet<u64>,
}

impl Heard {
    fn has(&self, number: u64) -> bool {
        number <= self.upto || self.beyond.contains(&number)
    }

    /// Returns true if the message is new.
    fn add(&mut self, number: u64) -> bool {
        let new = !self.has(number) && self.beyond.insert(number);
        while self.beyond.remove(&(self.upto + 1)) {
            self.upto += 1;
        }
        new
    }
}

impl Record {
    /// Checks the events of a process since the last call.
    pub(super) fn observe(
        &mut self,
        order: Order,
        servers: &Servers<'_, Broadcast>,
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        let count = servers.states.len();
        if self.processes.is_empty() {
            let process = Process { from: vec![Heard::default(); count], ..Process::default() };
            self.processes = vec![process; count];
        }
        let done = &servers.states[node.index()].log.done;
        let seen = std::mem::replace(&mut self.processes[node.index()].seen, done.len());
        for done in done.range(seen, done.len()) {
            match *done {
                Done::Broadcast(name) => {
                    let process = &mut self.processes[node.index()];
                    process.said.push(process.past.clone());
                    process.past.raise(name.sender, name.number);
                }
                Done::Deliver(name) => {
                    let judge = &mut Judge { order, names: servers.names, node, name, verdicts };
                    self.delivered(judge);
                }
            }
        }
    }

    fn delivered(&mut self, judge: &mut Judge<'_>) {
        let (node, name) = (judge.node.index(), judge.name);
        let Some(before) = self.processes[name.sender.index()].said.get(name.number - 1) else {
            return judge.says(Property::Integrity, "which was never broadcast");
        };
        let before = before.clone();
        let process = &mut self.processes[node];
        let missing = |place: usize| !process.from[place].has(before.0[place]);
        let missing = (0..before.0.len()).find(|&place| missing(place));
        let earlier = process.from[name.sender.index()].upto + 1 < name.number;
        if !process.from[name.sender.index()].add(name.number) {
            return judge.says(Property::Integrity, "for the second time");
        }
        if earlier {
            judge.says(Property::FifoOrder, "before an earlier one of the same sender");
        }
        if let Some(place) = missing {
            let cause = Name { sender: NodeId(place as u32), number: before.0[place] };
            let cause = format!("before {}, which was sent earlier", cause.show(judge.names));
            judge.says(Property::CausalOrder, &cause);
            if judge.order < Order::Causal {
                judge.says(Property::CausalityMissed, &cause);
            }
        }
        process.past.merge(&before);
        process.past.raise(name.sender, name.number);
        let place = process.delivered;
        process.delivered += 1;
        self.compare(place, judge);
    }

    /// Checks whether others delivered another message at that position, and whether all have
    /// delivered this one.
    fn compare(&mut self, place: u64, judge: &mut Judge<'_>) {
        let name = judge.name;
        match self.order.get(place) {
            None => self.order.push(name),
            Some(other) if *other != name => {
                let number = place + 1;
                let other = other.show(judge.names);
                let text = format!("in place {number}, where others have delivered {other}");
                judge.says(Property::TotalOrder, &text);
                if judge.order != Order::Total {
                    judge.says(Property::OrdersDiffer, &text);
                }
            }
            Some(_) => {}
        }
        let heard = |process: &Process| process.from[name.sender.index()].has(name.number);
        if self.processes.iter().all(heard) {
            judge.says(Property::DeliveredByAll, "as the last of all");
        }
    }
}

/// A delivery that is checked.
struct Judge<'a> {
    order: Order,
    names: NodeNames,
    node: NodeId,
    name: Name,
    verdicts: &'a mut Verdicts,
}

impl Judge<'_> {
    fn says(&mut self, property: Property, why: &str) {
        let (names, name) = (self.names, self.name);
        self.verdicts.report(property, &[self.node], || {
            format!("{} delivers {} {why}", names.name(self.node), name.show(names))
        });
    }
}
