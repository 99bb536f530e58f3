//! The users: what they ask, and what they know of their own writes.

use std::collections::BTreeMap;

use super::env::{Engine, Env};
use super::ledger::Ledger;
use super::messages::{Ask, Failure, Outcome, Receipt};
use super::plan::Plan;
use super::stale::StaleRead;
use super::table::Table;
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
    /// The writes for which they have waited.
    pub ledger: Ledger,
    /// A bit for each request that was answered.
    answered: Table<u64>,
    /// The requests that have not ended.
    open: BTreeMap<u64, Waiting>,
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
        Ask {
            number,
            key,
            request: request as u8,
            access: requests[request].access,
            beside: 0,
            wrote: 0,
            is_promised: true,
            is_last: true,
        }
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

        *self.answered.get_mut(ask.number / 64) |= 1 << (ask.number % 64);
        self.ledger.record(ask.number, receipts);
        env.cx.count_served();
        for receipt in receipts {
            let parts = match *receipt {
                Receipt::Wrote { shard, .. } => 1 << env.plan.shards[usize::from(shard)].part,
                Receipt::Queued { parts } => parts,
                Receipt::Read { .. } | Receipt::Missed { .. } => continue,
            };
            for part in (0..self.written.len()).filter(|part| parts & 1 << part != 0) {
                self.remember(part, ask);
            }
        }
        if let Some(read) = StaleRead::find(ask, receipts, &waiting.known) {
            read.report(Visit::User, env);
            self.last_stale = Some(read);
        }
    }

    /// Returns true if the user of a request has got the answer.
    pub fn has_answer(&self, request: u64) -> bool {
        self.answered.get(request / 64) & 1 << (request % 64) != 0
    }

    fn remember(&mut self, part: usize, ask: Ask) {
        let version = self.written[part].get_mut(ask.key.into());
        *version = ask.number.max(*version);
    }
}
