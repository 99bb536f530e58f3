//! A cache: real keys with LRU and a time to live, and leases for coalescing.
//!
//! Leases are those of Nishtala et al., "Scaling Memcache at Facebook" (2013), §3.2.1: only the
//! first request that misses a key may fill it in, and a write ends its lease. Without them, a slow
//! reader can fill in a value that a write has replaced meanwhile.

use std::collections::BTreeMap;
use std::rc::Rc;

use super::caller::longest_call;
use super::env::{Engine, Env};
use super::info::Note;
use super::jobs::Jobs;
use super::lru::Lru;
use super::messages::{Ask, Failure, Msg, Outcome, Receipt, Timer};
use super::trace;
use interleave_design::{Access, CacheRules};
use interleave_model::types::{SECOND, Time};
use interleave_sim::declare::Unhashed;
use interleave_sim::load::MAX_KEYS;
use interleave_sim::request::{Wait, Waypoint};

/// A node of a cache. A crash empties it.
#[derive(Clone, Debug, Hash)]
pub struct Cache {
    rules: Unhashed<CacheRules>,
    entries: Lru<Entry>,
    /// The keys that are being fetched, if it coalesces.
    leases: BTreeMap<u32, Lease>,
    last_lease: u64,
    pub hits: u64,
    pub misses: u64,
    /// The misses that have waited for the fetch of another.
    pub coalesced: u64,
    pub evictions: u64,
    /// The greatest age of a value at a hit.
    pub oldest_hit: Time,
    pub recent: Unhashed<Recent>,
}

#[derive(Clone, Debug, Hash)]
struct Entry {
    value: Rc<[Receipt]>,
    stored_at: Time,
    /// The time from which its time to live counts.
    renewed_at: Time,
}

#[derive(Clone, Debug, Hash)]
struct Lease {
    id: u64,
    /// The jobs that wait for the value.
    waiting: Vec<u64>,
}

/// The hits and lookups of the present second and of the one before it, for the card.
#[derive(Clone, Copy, Debug, Default)]
pub struct Recent {
    second: u64,
    counts: [(u64, u64); 2],
}

impl Recent {
    /// The hits and lookups of the last one to two seconds.
    pub fn at(mut self, now: Time) -> (u64, u64) {
        self.roll(now);
        let [earlier, later] = self.counts;
        (earlier.0 + later.0, earlier.1 + later.1)
    }

    fn count(&mut self, is_hit: bool, now: Time) {
        self.roll(now);
        self.counts[1] = (self.counts[1].0 + u64::from(is_hit), self.counts[1].1 + 1);
    }

    fn roll(&mut self, now: Time) {
        for _ in 0..(now / SECOND).saturating_sub(self.second).min(2) {
            self.counts = [self.counts[1], (0, 0)];
        }
        self.second = now / SECOND;
    }
}

/// The key of an entry. The keys of different callees do not collide.
fn entry_key(ask: Ask) -> u32 {
    u32::from(ask.beside) * MAX_KEYS + ask.key
}

/// How long a caller has to fill in the key that it has missed: as long as its call can take.
fn lease_time<P: Engine>(env: &Env<'_, '_, P>) -> Time {
    let calls = env.plan.blueprint.parts.iter().flat_map(|part| &part.calls);
    calls.filter(|call| call.cache == Some(env.index)).map(longest_call).max().unwrap_or(0)
}

impl Cache {
    pub fn new(rules: CacheRules) -> Cache {
        Cache {
            rules: Unhashed(rules),
            entries: Lru::new(rules.capacity),
            leases: BTreeMap::new(),
            last_lease: 0,
            hits: 0,
            misses: 0,
            coalesced: 0,
            evictions: 0,
            oldest_hit: 0,
            recent: Unhashed::default(),
        }
    }

    /// A crash keeps only the number of leases, so that no old fill fits a new one.
    pub fn crashed(&self) -> Cache {
        Cache { last_lease: self.last_lease, ..Cache::new(*self.rules) }
    }

    pub fn keys(&self) -> u64 {
        self.entries.len()
    }

    /// Handles a job after its lookup time. Returns true if it goes on to the cache's own calls.
    pub fn serve<P: Engine>(
        &mut self,
        id: u64,
        ask: Ask,
        jobs: &mut Jobs,
        env: &mut Env<'_, '_, P>,
    ) -> bool {
        if ask.access == Access::Write {
            return true;
        }
        let (key, now) = (entry_key(ask), env.cx.monotonic());
        let is_fresh =
            |entry: &&Entry| self.rules.ttl.is_none_or(|ttl| now < entry.renewed_at + ttl);
        let entry = self.entries.touch(key).filter(is_fresh).cloned();
        self.recent.count(entry.is_some(), env.cx.true_time());
        if let Some(entry) = entry {
            self.hits += 1;
            self.oldest_hit = self.oldest_hit.max(now.saturating_sub(entry.stored_at));
            env.cx.report(Note::Hit, || [ask.key.into()]);
            jobs.trace(id, env.cx, |visit| trace::hit(visit, &entry.value));
            jobs.answer(id, Ok(entry.value.to_vec()), env);
            if env.flaws.hit_renews_ttl {
                self.entries.insert(key, Entry { renewed_at: now, ..entry });
            }
            return false;
        }

        self.misses += 1;
        jobs.trace(id, env.cx, |visit| trace::warning(visit, "miss"));
        self.entries.remove(key);
        if let Some(lease) = self.leases.get_mut(&key) {
            self.coalesced += 1;
            env.cx.report(Note::Coalesced, || [ask.key.into()]);
            jobs.trace(id, env.cx, |visit| Waypoint::Waits(visit, Wait::Fetch));
            lease.waiting.push(id);
            return false;
        }
        env.cx.report(Note::Missed, || [ask.key.into()]);
        self.fetch(id, ask, Vec::new(), jobs, env)
    }

    /// Handles the end of the cache's own calls for a job. Returns a job that is to fetch next.
    pub fn on_fetched<P: Engine>(
        &mut self,
        id: u64,
        outcome: Outcome,
        jobs: &mut Jobs,
        env: &mut Env<'_, '_, P>,
    ) -> Option<u64> {
        let (ask, lease) = jobs.get_mut(id).map(|job| (job.ask, job.lease))?;
        jobs.answer(id, outcome.clone(), env);
        if ask.access == Access::Read {
            self.on_fill(ask, lease, outcome.ok(), jobs, env);
            return None;
        }

        // The value that is being fetched may be older than this write, so a waiting job starts again.
        let key = entry_key(ask);
        self.entries.remove(key);
        let mut waiting = self.leases.remove(&key)?.waiting;
        let next = waiting.pop()?;
        let ask = jobs.get_mut(next)?.ask;
        self.fetch(next, ask, waiting, jobs, env).then_some(next)
    }

    /// Stores a fetched value and gives it to the jobs that wait for it, unless its lease has ended.
    pub fn on_fill<P: Engine>(
        &mut self,
        ask: Ask,
        lease: u64,
        mut value: Option<Vec<Receipt>>,
        jobs: &mut Jobs,
        env: &mut Env<'_, '_, P>,
    ) {
        let key = entry_key(ask);
        if self.rules.coalesces && self.leases.get(&key).is_none_or(|it| it.id != lease) {
            return;
        }
        if let Some(value) = &mut value {
            value.retain(|receipt| matches!(receipt, Receipt::Read { .. }));
            let now = env.cx.monotonic();
            let entry = Entry { value: value[..].into(), stored_at: now, renewed_at: now };
            self.evictions += u64::from(self.entries.insert(key, entry).is_some());
        }
        self.end_lease(key, &value.ok_or(Failure::Fetch), jobs, env);
    }

    /// Gives up a fetch that has taken too long. The key of the timer is that of the entry.
    pub fn on_lease_over<P: Engine>(
        &mut self,
        key: u64,
        jobs: &mut Jobs,
        env: &mut Env<'_, '_, P>,
    ) {
        self.end_lease(key as u32, &Err(Failure::Fetch), jobs, env);
    }

    fn end_lease<P: Engine>(
        &mut self,
        key: u32,
        outcome: &Outcome,
        jobs: &mut Jobs,
        env: &mut Env<'_, '_, P>,
    ) {
        let Some(lease) = self.leases.remove(&key) else { return };
        env.cx.cancel_timer_for(Timer::Lease, key.into());
        for job in lease.waiting {
            jobs.answer(job, outcome.clone(), env);
        }
    }

    /// Lets a job fetch its key, while others may wait. Returns true if the cache itself calls for it.
    fn fetch<P: Engine>(
        &mut self,
        id: u64,
        ask: Ask,
        waiting: Vec<u64>,
        jobs: &mut Jobs,
        env: &mut Env<'_, '_, P>,
    ) -> bool {
        self.last_lease += 1;
        let (key, lease, is_beside) = (entry_key(ask), self.last_lease, ask.beside > 0);
        if self.rules.coalesces {
            self.leases.insert(key, Lease { id: lease, waiting });
        }
        // The cache's own calls have timeouts, but a caller may crash.
        if self.rules.coalesces && is_beside {
            env.cx.set_timer_for(Timer::Lease, key.into(), lease_time(env));
        }
        match jobs.get_mut(id) {
            Some(job) if !is_beside => job.lease = lease,
            _ => jobs.end(id, env, |id| Msg::Miss { id, lease }),
        }
        !is_beside
    }
}
