//! The users: what they ask, and what they know of their own writes.

use std::collections::BTreeMap;

use super::env::{Engine, Env};
use super::info::Note;
use super::messages::{Ask, Failure, Outcome, Receipt};
use super::plan::Plan;
use super::store::Store;
use super::table::Table;
use super::trace;
use interleave_design::WHOLE;
use interleave_model::types::Time;
use interleave_sim::load::{Arrival, Fate};
use interleave_sim::request::{Visit, Waypoint};
use interleave_sim::rng::mix;

/// The users' memory. No crash erases it, since they are people and not a machine.
#[derive(Clone, Debug, Default, Hash)]
pub struct Users {
    /// For each part, the newest version of each key whose write was acknowledged.
    written: Vec<Table<u64>>,
    /// The acknowledged writes of each shard and epoch.
    acknowledged: BTreeMap<(u8, u64), Positions>,
    /// The requests that have not ended.
    open: BTreeMap<u64, Waiting>,
    pub writes: u64,
    pub stale_reads: u64,
    pub last_stale: Option<StaleRead>,
    /// The number of the latest request that failed.
    pub last_failed: Option<u64>,
    /// The longest time to an answer, and the number of that request.
    pub slowest: Option<(Time, u64)>,
}

#[derive(Clone, Debug, Hash)]
struct Waiting {
    since: Time,
    /// The parts in which its key had been written when it began, each with that version.
    known: Vec<(u8, u64)>,
}

/// A set of positions in the history of a shard.
#[derive(Clone, Debug, Default, Hash)]
struct Positions {
    last: u64,
    bits: Table<u64>,
}

/// A read that has missed a write of its own user.
#[derive(Clone, Copy, Debug, Hash)]
pub struct StaleRead {
    pub number: u64,
    pub key: u32,
    pub part: u8,
    /// The number of the request that wrote.
    pub missed: u64,
}

impl Users {
    pub fn new(plan: &Plan) -> Users {
        Users { written: vec![Table::default(); plan.blueprint.parts.len()], ..Users::default() }
    }

    pub fn crashed(&self) -> Users {
        Users { open: BTreeMap::new(), ..self.clone() }
    }

    /// Returns what an arrival asks. Its kind depends only on the seed and its number, so that two
    /// designs side by side get the same requests.
    pub fn on_arrival<P: Engine>(
        &mut self,
        arrival: Arrival,
        seed: u64,
        env: &mut Env<'_, '_, P>,
    ) -> Ask {
        let (Arrival { number, key, .. }, requests) = (arrival, &env.plan.blueprint.requests);
        let mut left = (mix(mix(seed) ^ number) % u64::from(WHOLE)) as u32;
        let request = requests.iter().position(|kind| {
            let is_it = left < kind.share;
            left = left.saturating_sub(kind.share);
            is_it
        });
        let request = request.unwrap_or(0);

        let known =
            (0..).zip(&self.written).map(|(part, versions)| (part, versions.get(key.into())));
        let known = known.filter(|(_, version)| *version > 0).collect();
        self.open.insert(number, Waiting { since: env.cx.true_time(), known });
        env.cx.count_attempt();
        env.cx.trace(number, || Waypoint::Begin(format!("{}, key {key}", requests[request].name)));
        Ask { number, key, request: request as u8, access: requests[request].access, beside: 0 }
    }

    /// Ends a request for its user.
    pub fn on_end<P: Engine>(&mut self, ask: Ask, outcome: &Outcome, env: &mut Env<'_, '_, P>) {
        let Some(waiting) = self.open.remove(&ask.number) else { return };
        let fate = match outcome {
            Ok(_) => Fate::Answered,
            Err(Failure::Timeout) => Fate::TimedOut,
            Err(_) => Fate::Refused,
        };
        env.cx.finish(ask.number, fate);
        let Ok(receipts) = outcome else { return self.last_failed = Some(ask.number) };
        self.slowest = self.slowest.max(Some((env.cx.true_time() - waiting.since, ask.number)));

        let mut stale = None;
        for receipt in receipts {
            match *receipt {
                Receipt::Read { part, version } => {
                    let newer = waiting.known.iter().find(|it| it.0 == part && it.1 > version);
                    stale = stale.or(newer.map(|newer| (newer, version)));
                }
                Receipt::Wrote { shard, epoch, position } => {
                    self.remember(env.plan.shards[usize::from(shard)].part, ask);
                    let positions = self.acknowledged.entry((shard, epoch)).or_default();
                    positions.last = positions.last.max(position);
                    *positions.bits.get_mut(position / 64) |= 1 << (position % 64);
                    self.writes += 1;
                }
                Receipt::Queued { parts } => {
                    for part in (0..self.written.len()).filter(|part| parts & 1 << part != 0) {
                        self.remember(part, ask);
                    }
                }
            }
        }
        if let Some((&(part, missed), read)) = stale {
            env.cx.trace(ask.number, || {
                let (read, part) = (trace::version(read), &env.plan.part(part.into()).name);
                let text = format!(
                    "stale read: {read} of {part}, after version {missed} was acknowledged"
                );
                trace::bad(Visit::User, text)
            });
            self.stale_reads += 1;
            self.last_stale = Some(StaleRead { number: ask.number, key: ask.key, part, missed });
            env.cx.report(Note::StaleRead, || [ask.number.into(), ask.key.into(), missed.into()]);
        }
    }

    /// The number of acknowledged writes to a shard that are not in the history of a store.
    pub fn missing_from(&self, store: &Store, shard: usize) -> u64 {
        let epochs = self.acknowledged.range((shard as u8, 0)..=(shard as u8, u64::MAX));
        let missing = epochs.map(|((_, epoch), positions)| {
            let beyond = store.end_of(*epoch) + 1..=positions.last;
            beyond.filter(|it| positions.bits.get(it / 64) & 1 << (it % 64) != 0).count() as u64
        });
        missing.sum()
    }

    /// Returns true if that number is not 0, and takes no time for a long history.
    pub fn misses_any(&self, store: &Store, shard: usize) -> bool {
        let mut epochs = self.acknowledged.range((shard as u8, 0)..=(shard as u8, u64::MAX));
        epochs.any(|((_, epoch), positions)| positions.last > store.end_of(*epoch))
    }

    fn remember(&mut self, part: usize, ask: Ask) {
        let version = self.written[part].get_mut(ask.key.into());
        *version = ask.number.max(*version);
    }
}
