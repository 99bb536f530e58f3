//! What a group is promised, judged by what its consumers have really done.

use super::broker::Partition;
use super::consumer::{Consumer, Handled};
use super::coordinator::{Group, Phase};
use super::info::{Param, Property};
use super::{COORDINATOR, EventLog, FIRST_PARTITION, State, node_of};
use interleave_blocks::deliveries::{Consumed, Delivery, Promise};
use interleave_blocks::numbered::Numbered;
use interleave_model::types::NodeId;
use interleave_sim::info::Params;
use interleave_sim::protocol::Servers;
use interleave_sim::rng::Rng;
use interleave_sim::verdict::Verdicts;

type Cluster<'a> = Servers<'a, EventLog>;

/// The history for the properties.
#[derive(Clone, Default, Hash)]
pub struct History {
    groups: Vec<GroupHistory>,
    /// How much of each node's journal was checked.
    checked: Vec<u64>,
}

#[derive(Clone, Default, Hash)]
struct GroupHistory {
    consumed: Consumed,
    /// For each record, after how many replays it was handled.
    rounds: Numbered<Vec<u64>>,
    saved: Vec<u64>,
    replays: u64,
    /// The records below a saved offset that are not handled yet: partition, offset and number.
    passed: Vec<(u32, u64, u64)>,
}

pub(super) fn groups<'a>(servers: &Cluster<'a>) -> &'a [Group] {
    let State::Coordinator(groups) = &*servers.states[COORDINATOR.index()] else { unreachable!() };
    groups
}

pub(super) fn partition<'a>(servers: &Cluster<'a>, index: u32) -> &'a Partition {
    let State::Partition(it) = &*servers.states[node_of(index).index()] else { unreachable!() };
    it
}

fn consumer<'a>(servers: &Cluster<'a>, node: NodeId) -> &'a Consumer {
    let State::Consumer(consumer) = &*servers.states[node.index()] else { unreachable!() };
    consumer
}

impl EventLog {
    pub(super) fn team<'a>(
        &self,
        servers: &Cluster<'a>,
        group: usize,
    ) -> impl Iterator<Item = &'a Consumer> {
        self.consumers_of(group).map(|node| consumer(servers, node))
    }

    pub(super) fn check(
        &self,
        history: &mut History,
        servers: &Cluster<'_>,
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        history.groups.resize_with(self.groups as usize, GroupHistory::default);
        history.checked.resize(servers.states.len(), 0);
        match &*servers.states[node.index()] {
            State::Consumer(Consumer { journal, .. }) => {
                let past = &mut history.groups[self.group_of(node)];
                let checked = std::mem::replace(&mut history.checked[node.index()], journal.len());
                for handled in journal.range(checked, journal.len()) {
                    self.check_handled(past, handled, (servers, node), verdicts);
                }
            }
            State::Coordinator(groups) => {
                for (past, group) in history.groups.iter_mut().zip(groups) {
                    check_offsets(past, group, servers, verdicts);
                }
            }
            State::Producer(_) | State::Partition(_) => return,
        }
        for (group, past) in history.groups.iter_mut().enumerate() {
            self.check_passed(past, (servers, group), verdicts);
        }
    }

    fn check_handled(
        &self,
        past: &mut GroupHistory,
        Handled { record, partition, offset, replays, .. }: &Handled,
        (servers, node): (&Cluster<'_>, NodeId),
        verdicts: &mut Verdicts,
    ) {
        let tell = |how: &str| {
            let [who, log] = [node, node_of(*partition)].map(|it| servers.names.name(it));
            format!("{who} has handled record {offset} of {log} {how}")
        };
        verdicts.report(Property::RecordHandled, &[node], || tell("for its group"));
        let delivery = past.consumed.record(record.stream, record.number);
        if delivery == Delivery::Reordered {
            verdicts.report(Property::KeyOrder, &[node], || {
                tell("after a later record of the same key")
            });
        }

        let mut rounds = past.rounds.get(record.number).cloned().unwrap_or_default();
        if rounds.contains(replays) {
            let again = || tell("although its group had already done so");
            verdicts.report(Property::RecordRepeated, &[node], again);
            verdicts.report(Property::AtMostOnce, &[node], again);
        }
        rounds.push(*replays);
        past.rounds.insert(record.number, rounds);
    }

    /// A record below the saved offset is lost as soon as no consumer holds it.
    fn check_passed(
        &self,
        past: &mut GroupHistory,
        (servers, group): (&Cluster<'_>, usize),
        verdicts: &mut Verdicts,
    ) {
        past.passed.retain(|&(partition, offset, number)| {
            if past.consumed.seen().contains(number) || offset >= past.saved[partition as usize] {
                return false;
            }
            if self.team(servers, group).flat_map(Consumer::held).any(|it| it.number == number) {
                return true;
            }
            let log = node_of(partition);
            let skipped = || {
                let log = servers.names.name(log);
                format!(
                    "the saved offset has passed record {offset} of {log}, which is not handled"
                )
            };
            verdicts.report(Property::RecordLost, &[log], skipped);
            verdicts.report(Property::AtLeastOnce, &[log], skipped);
            false
        });
    }

    /// A replay repeats records on purpose.
    pub(super) fn delivery_promise(&self, servers: &Cluster<'_>) -> Promise {
        let at_most_once = self.commits_first && groups(servers)[0].replays == 0;
        Promise { at_least_once: !self.commits_first, at_most_once, in_order: !self.commits_first }
    }

    /// A backlog can have any length, so a group has recovered as soon as it works on all of it.
    pub(super) fn stuck(&self, servers: &Cluster<'_>) -> Option<String> {
        let is_waiting = |state: &State| matches!(state, State::Producer(it) if it.waiting() > 0);
        if let Some(leftover) = servers.leftover("records to send", is_waiting) {
            return Some(leftover);
        }
        for (index, group) in groups(servers).iter().enumerate() {
            let is_member = |node: &NodeId| {
                let generation = consumer(servers, *node).membership.map(|it| it.generation);
                generation == Some(group.generation) && group.members.contains_key(node)
            };
            if let Some(node) = self.consumers_of(index).find(|node| !is_member(node)) {
                return Some(format!("{} is not in its group", servers.names.name(node)));
            }
            if group.phase != Phase::Stable {
                return Some("a group is still rebalancing".to_string());
            }

            let is_stuck = |&it: &u32| {
                group.saved[it as usize] < partition(servers, it).log.len()
                    && *group.heard_at > group.saved_at[it as usize] + self.patience()
            };
            if let Some(it) = self.all_partitions().find(is_stuck) {
                let log = servers.names.name(node_of(it));
                return Some(format!("a group has stopped reading {log}"));
            }
        }
        None
    }

    /// In half of the fuzzed runs, consumers pause or crash in the middle of a burst of records.
    pub(super) fn interruptions(&self, rng: &mut Rng) -> Vec<String> {
        let mut lines = Vec::new();
        for _ in 0..rng.below(2) * rng.between(1, 3) {
            let start = rng.between(200, 1_500);
            for nth in 0..rng.between(2, 12) {
                lines.push(format!("at {}ms n1 send k{}", start + 10 * nth, rng.below(3)));
            }
            let node = 1 + rng.between(self.first_consumer().into(), (self.servers - 1).into());
            let (at, length) = (start + rng.below(200), rng.between(50, 1_200));
            match rng.chance(500_000) {
                true => lines.push(format!("at {at}ms pause n{node} for {length}ms")),
                false => lines.extend([
                    format!("at {at}ms crash n{node}"),
                    format!("at {}ms restart n{node}", at + length),
                ]),
            }
        }
        lines
    }
}

fn check_offsets(
    past: &mut GroupHistory,
    group: &Group,
    servers: &Cluster<'_>,
    verdicts: &mut Verdicts,
) {
    past.saved.resize(group.saved.len(), 0);
    for ((old, &new), index) in past.saved.iter_mut().zip(&group.saved).zip(0..) {
        if new < *old && past.replays == group.replays {
            verdicts.report(Property::OffsetsAdvance, &[COORDINATOR], || {
                let log = servers.names.name(node_of(index));
                format!("the saved offset of {log} has gone back from {old} to {new}")
            });
        }
        let records = partition(servers, index).log.range(*old, new).zip(*old..);
        past.passed.extend(records.map(|(record, offset)| (index, offset, record.number)));
        *old = new;
    }
    past.replays = group.replays;
}

/// Gives a fuzzed run the nodes that its partitions and groups need, and at times two of each.
pub(super) fn focus(params: &mut Params, rng: &mut Rng) {
    for param in [Param::TOPICS, Param::GROUPS] {
        if rng.chance(150_000) {
            param.set(params, 2);
        }
    }
    let consumers = Param::GROUPS.get(params) as u32 + rng.below(3) as u32;
    params.servers = FIRST_PARTITION
        + Param::TOPICS.get(params) as u32 * Param::PARTITIONS.get(params) as u32
        + consumers;
}
