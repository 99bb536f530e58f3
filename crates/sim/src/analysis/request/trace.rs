//! The trace of a request, and the waits that make up its latency.

use std::cmp::Reverse;

use crate::description::load::Fate;
use crate::machine::journal::Wait;
use interleave_model::sort::SortShort;
use interleave_model::types::{NodeId, Time};
use interleave_model::view::Tone;

/// Everything that one request has caused.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct RequestTrace {
    /// Its number, from 1.
    pub number: u64,
    /// When its user wanted to send it.
    pub arrived_at: Time,
    /// When it ended for its user, or else the end of the trace.
    pub ended_at: Time,
    /// How it ended; `None` if it is still open.
    pub fate: Option<Fate>,
    /// The row of the users, and after each row those that it has caused.
    pub rows: Vec<Row>,
    /// False if something still goes on at the end of the trace.
    pub is_complete: bool,
}

/// An attempt of a call, from its sending to the arrival of its reply; or a wait between such attempts.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Row {
    /// The node that was called.
    pub node: NodeId,
    /// Its name for readers.
    pub name: String,
    /// What it was asked: `read`, `write, retry 1`.
    pub purpose: String,
    /// The row that has caused it.
    pub parent: Option<usize>,
    /// The number of rows that lead to it.
    pub depth: usize,
    /// When it began.
    pub from: Time,
    /// When the parent stopped waiting for it; `None` if it never waited.
    pub awaited_until: Option<Time>,
    /// What it did, without gaps. Phases that took no time are left out.
    pub phases: Vec<Phase>,
    /// What happened on the way.
    pub remarks: Vec<Remark>,
}

/// A period in which a row does one thing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Phase {
    /// What it does.
    pub wait: Wait,
    /// The beginning.
    pub from: Time,
    /// The end.
    pub to: Time,
}

/// An event of a row: a miss, a timeout, a crash.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Remark {
    /// Its time.
    pub at: Time,
    /// Whether it is good or bad news.
    pub tone: Tone,
    /// A few words.
    pub text: String,
}

/// A part of the latency.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Share {
    /// The name of the node; empty for the network.
    pub name: String,
    /// What the request did there.
    pub wait: Wait,
    /// For how long.
    pub time: Time,
}

impl Row {
    /// When it ended.
    pub fn to(&self) -> Time {
        self.phases.last().map_or(self.from, |phase| phase.to)
    }
}

impl RequestTrace {
    /// How long its user has waited.
    pub fn latency(&self) -> Time {
        self.ended_at - self.arrived_at
    }

    /// When the last row ended.
    pub fn last_at(&self) -> Time {
        self.rows.iter().map(Row::to).fold(self.ended_at, Time::max)
    }

    /// The time from which the work of a row is in vain, because a caller above it has stopped waiting.
    /// Work that was never awaited is not.
    pub fn abandoned_at(&self, row: usize) -> Option<Time> {
        let chain = std::iter::successors(Some(&self.rows[row]), |it| Some(&self.rows[it.parent?]));
        let first = chain.map_while(|it| it.awaited_until).min();
        first.filter(|at| *at < self.rows[row].to())
    }

    /// The critical path: the phases that follow each other from the arrival to the end, each with its row.
    /// Of calls that run at once, it takes the one that was awaited longest.
    pub fn critical_path(&self) -> Vec<(usize, Phase)> {
        let mut path = Vec::new();
        self.walk_back(0, (self.arrived_at, self.ended_at), &mut path);
        path.reverse();
        path
    }

    /// The critical path summed by node and kind of wait, the longest first. The times add up to the latency.
    pub fn shares(&self) -> Vec<Share> {
        let mut shares: Vec<Share> = Vec::new();
        for (row, Phase { wait, from, to }) in self.critical_path() {
            let name = if wait == Wait::Network { "" } else { &self.rows[row].name };
            match shares.iter_mut().find(|it| it.wait == wait && it.name == name) {
                Some(share) => share.time += to - from,
                None => shares.push(Share { name: name.to_string(), wait, time: to - from }),
            }
        }
        shares.sort_short_by_key(|share| Reverse(share.time));
        shares
    }

    /// Adds the critical path of a row within a period, the last phase first.
    fn walk_back(&self, row: usize, (from, to): (Time, Time), path: &mut Vec<(usize, Phase)>) {
        for phase in self.rows[row].phases.iter().rev() {
            let (from, mut to) = (phase.from.max(from), phase.to.min(to));
            while from < to {
                let child = self.last_awaited(row, (from, to)).filter(|_| phase.wait == Wait::Call);
                let own_from = child.map_or(from, |(_, until)| until);
                if own_from < to {
                    path.push((row, Phase { wait: phase.wait, from: own_from, to }));
                }
                let Some((child, until)) = child else { break };
                to = self.rows[child].from.max(from);
                self.walk_back(child, (to, until), path);
            }
        }
    }

    /// The child for which a row has waited last in a period, and the end of that wait in the period.
    fn last_awaited(&self, parent: usize, (from, to): (Time, Time)) -> Option<(usize, Time)> {
        let children = self.rows.iter().enumerate().filter(|(_, it)| it.parent == Some(parent));
        let waits = children.filter_map(|(place, it)| {
            let until = it.awaited_until?.min(to);
            (it.from.max(from) < until).then_some((place, until))
        });
        waits.max_by_key(|&(place, until)| (until, self.rows[place].to()))
    }
}
