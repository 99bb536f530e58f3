//! The coordinator: it keeps the members and the saved offsets of each group.

use std::collections::BTreeMap;

use super::info::Note;
use super::message::{Commit, Membership, Msg, Timer};
use super::{EventLog, node_of};
use interleave_model::types::{NodeId, Time};
use interleave_model::view::Value;
use interleave_sim::declare::Unhashed;
use interleave_sim::protocol::Cx;

/// A consumer group. All of it is on stable storage.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct Group {
    pub generation: u64,
    pub phase: Phase,
    pub members: BTreeMap<NodeId, Member>,
    /// The offset of the next record to be read, for each partition.
    pub saved: Vec<u64>,
    pub replays: u64,
    /// The latest request of each consumer. Earlier ones were overtaken, and are ignored.
    requests: BTreeMap<NodeId, u64>,
    /// The true times of the latest message and of each partition's latest commit, by which the
    /// recovery check tells a group that is behind from one that is stuck.
    pub heard_at: Unhashed<Time>,
    pub saved_at: Unhashed<Vec<Time>>,
}

/// What a group waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub enum Phase {
    /// Nothing.
    Stable,
    /// It was empty, and waits a moment for further consumers.
    Gathering,
    /// All members must join again.
    Rebalancing,
}

/// A consumer as the coordinator knows it.
#[derive(Clone, Debug, Default, Hash)]
#[doc(hidden)]
pub struct Member {
    /// The request with which it joined.
    request: u64,
    /// True if it has joined for the next generation.
    is_waiting: bool,
    pub partitions: Vec<u32>,
}

impl Group {
    pub(super) fn new(partitions: u32) -> Group {
        Group {
            generation: 0,
            phase: Phase::Stable,
            members: BTreeMap::new(),
            saved: vec![0; partitions as usize],
            replays: 0,
            requests: BTreeMap::new(),
            heard_at: Unhashed(0),
            saved_at: Unhashed(vec![0; partitions as usize]),
        }
    }

    /// Returns false for a request that a later one has overtaken.
    fn admits(&mut self, from: NodeId, request: u64) -> bool {
        let latest = self.requests.entry(from).or_default();
        *latest = request.max(*latest);
        request == *latest
    }

    fn is_current(&self, consumer: NodeId, generation: u64) -> bool {
        generation == self.generation && self.members.contains_key(&consumer)
    }

    fn assignment(&self, member: &Member) -> Msg {
        let offsets = member.partitions.iter().map(|&it| (it, self.saved[it as usize])).collect();
        let membership = Membership { generation: self.generation, replays: self.replays };
        Msg::Assignment { request: member.request, membership, offsets }
    }
}

impl EventLog {
    pub(super) fn resume_groups(&self, groups: &[Group], cx: &mut Cx<'_, Self>) {
        for (group, index) in groups.iter().zip(0..) {
            for member in group.members.keys() {
                cx.set_timer_for(Timer::Session, member.0.into(), self.session_us);
            }
            if group.phase != Phase::Stable {
                cx.set_timer_for(Timer::Rebalance, index, self.rebalance_us);
            }
        }
    }

    pub(super) fn at_coordinator(
        &self,
        group: &mut Group,
        from: NodeId,
        msg: Msg,
        cx: &mut Cx<'_, Self>,
    ) {
        *group.heard_at = cx.true_time();
        match msg {
            Msg::JoinGroup { request } if group.admits(from, request) => {
                self.on_join_group(group, from, request, cx);
            }
            Msg::Heartbeat { generation } => {
                if group.phase != Phase::Stable || !group.is_current(from, generation) {
                    cx.send(from, Msg::Rejoin { generation });
                }
            }
            Msg::OffsetCommit(commit) if group.admits(from, commit.request) => {
                self.on_offset_commit(group, from, commit, cx);
            }
            Msg::LeaveGroup { generation } => return self.on_leave(group, from, generation, cx),
            _ => return,
        }
        if group.members.contains_key(&from) {
            cx.set_timer_for(Timer::Session, from.0.into(), self.session_us);
        }
    }

    fn on_join_group(&self, group: &mut Group, from: NodeId, request: u64, cx: &mut Cx<'_, Self>) {
        if let Some(member) = group.members.get(&from).filter(|it| it.request == request) {
            if !member.is_waiting {
                cx.send(from, group.assignment(member));
            }
            return;
        }

        let index = self.group_of(from);
        if group.members.is_empty() {
            group.phase = Phase::Gathering;
            cx.set_timer_for(Timer::Rebalance, index as u64, self.heartbeat_us / 2);
        }
        cx.report(Note::Joined, || [from.into()]);
        group.members.insert(from, Member { request, is_waiting: true, partitions: Vec::new() });
        self.rebalance(group, index, cx);
    }

    fn on_offset_commit(
        &self,
        group: &mut Group,
        from: NodeId,
        Commit { request, generation, partition, offset }: Commit,
        cx: &mut Cx<'_, Self>,
    ) {
        let is_saved = group.is_current(from, generation) || self.old_generation_commits;
        if is_saved {
            group.saved[partition as usize] = offset;
            group.saved_at[partition as usize] = cx.true_time();
            cx.report(Note::Saved, || [offset.into(), node_of(partition).into()]);
        } else {
            cx.report(Note::Fenced, || [from.into(), generation.into()]);
        }
        cx.send(from, Msg::OffsetSaved { request, is_saved });
    }

    /// Ignores a request that the member's next `JoinGroup` has overtaken.
    fn on_leave(&self, group: &mut Group, from: NodeId, generation: u64, cx: &mut Cx<'_, Self>) {
        if group.is_current(from, generation) && !group.members[&from].is_waiting {
            group.members.remove(&from);
            cx.cancel_timer_for(Timer::Session, from.0.into());
            cx.report(Note::Left, || [from.into()]);
            self.rebalance(group, self.group_of(from), cx);
        }
    }

    pub(super) fn on_session_over(&self, group: &mut Group, member: NodeId, cx: &mut Cx<'_, Self>) {
        if group.members.remove(&member).is_some() {
            cx.report(Note::Expired, || [member.into()]);
            self.rebalance(group, self.group_of(member), cx);
        }
    }

    /// Moves every saved offset back. Commits that are on their way must not undo that, so the
    /// generation ends at once.
    pub(super) fn replay(&self, groups: &mut [Group], records: u64, cx: &mut Cx<'_, Self>) {
        cx.report(Note::Replayed, || [records.into()]);
        for (index, group) in groups.iter_mut().enumerate() {
            group.saved.iter_mut().for_each(|offset| *offset = offset.saturating_sub(records));
            group.replays += 1;
            group.generation += 1;
            self.rebalance(group, index, cx);
        }
    }

    /// Begins a rebalance unless one is running, and ends it if all members have joined.
    fn rebalance(&self, group: &mut Group, index: usize, cx: &mut Cx<'_, Self>) {
        if group.phase == Phase::Stable {
            group.phase = Phase::Rebalancing;
            cx.set_timer_for(Timer::Rebalance, index as u64, self.rebalance_us);
        }
        if group.phase == Phase::Rebalancing && group.members.values().all(|it| it.is_waiting) {
            self.end_rebalance(group, index, cx);
        }
    }

    pub(super) fn end_rebalance(&self, group: &mut Group, index: usize, cx: &mut Cx<'_, Self>) {
        cx.cancel_timer_for(Timer::Rebalance, index as u64);
        for (late, _) in group.members.extract_if(.., |_, member| !member.is_waiting) {
            cx.report(Note::TooSlow, || [late.into()]);
        }
        group.phase = Phase::Stable;
        group.generation += 1;

        let count = group.members.len() as u32;
        for (member, place) in group.members.values_mut().zip(0..) {
            let is_own = |it: &u32| self.assignor.owner(*it, self.partitions, count) == place;
            member.partitions = self.all_partitions().filter(is_own).collect();
            member.is_waiting = false;
        }
        cx.report(Note::Assigned, || [group.generation.into(), Value::from(count)]);
        for (&consumer, member) in &group.members {
            cx.send(consumer, group.assignment(member));
        }
    }
}
