//! The cache: copies with a time to live, and leases.

use std::collections::BTreeMap;

use super::Caching;
use super::info::Note;
use super::messages::{Key, Msg, Timer, Version};
use interleave_model::types::{NodeId, Time};
use interleave_sim::declare::Unhashed;
use interleave_sim::protocol::Cx;

/// The cache. All of it is in memory.
#[derive(Clone, Debug, Default, Hash)]
#[doc(hidden)]
pub struct Cache {
    entries: BTreeMap<Key, Entry>,
    leases: BTreeMap<Key, Lease>,
    /// The last token. It survives a crash, because real tokens are 64 bits that never repeat.
    last_token: u64,
    pub(super) hits: u64,
    pub(super) misses: u64,
    /// The key and the age of the last copy that was served, for the properties.
    pub(super) served: Option<(Key, Time)>,
    /// The last copy that came without a valid lease.
    pub(super) refused: Unhashed<Option<(Key, Version)>>,
}

#[derive(Clone, Copy, Debug, Hash)]
struct Entry {
    version: Version,
    stored_at: Time,
    expires_at: Time,
}

#[derive(Clone, Copy, Debug, Hash)]
struct Lease {
    token: u64,
    /// From this time on, another reader can get a lease in its place.
    ends_at: Time,
}

impl Cache {
    pub(super) fn crashed(&self) -> Cache {
        Cache { last_token: self.last_token, ..Cache::default() }
    }

    /// The copies, by their keys.
    pub(super) fn copies(&self) -> impl Iterator<Item = (Key, Version)> {
        self.entries.iter().map(|(key, entry)| (*key, entry.version))
    }

    /// When the first copy expires, by the cache's monotonic clock; `Time::MAX` means never.
    pub(super) fn next_expiry(&self) -> Option<Time> {
        self.entries.values().map(|entry| entry.expires_at).min()
    }

    /// The valid tokens, by their keys.
    pub(super) fn tokens(&self) -> impl ExactSizeIterator<Item = (Key, u64)> {
        self.leases.iter().map(|(key, lease)| (*key, lease.token))
    }

    pub(super) fn on_message(
        &mut self,
        config: &Caching,
        app: NodeId,
        msg: Msg,
        cx: &mut Cx<'_, Caching>,
    ) {
        let reply = match msg {
            Msg::Get { task, key } => self.on_get(config, task, key, cx),
            Msg::Claim { task, key } => {
                Msg::Miss { task, lease: Some(self.grant(config, key, cx)) }
            }
            Msg::Fill { key, version, lease } if self.permits(config, key, lease) => {
                return self.store(config, key, version, cx);
            }
            Msg::Fill { key, version, .. } => {
                self.refused = Unhashed(Some((key, version)));
                return cx.report(Note::FillRefused, || [key.into(), version.into()]);
            }
            Msg::Put { task, key, version, lease } if self.permits(config, key, lease) => {
                self.store(config, key, version, cx);
                Msg::Changed { task }
            }
            Msg::Put { task, key, .. } | Msg::Delete { task, key } => {
                self.delete(config, key, cx);
                Msg::Changed { task }
            }
            _ => return,
        };
        cx.send(app, reply);
    }

    pub(super) fn expire(&mut self, key: Key, cx: &mut Cx<'_, Caching>) {
        if self.entries.remove(&key).is_some() {
            cx.report(Note::Expired, || [key.into()]);
        }
    }

    fn on_get(&mut self, config: &Caching, task: u64, key: Key, cx: &mut Cx<'_, Caching>) -> Msg {
        let now = cx.monotonic();
        match self.entries.get_mut(&key) {
            // After a pause, a message can come before a timer that is overdue.
            Some(entry) if entry.expires_at <= now => self.expire(key, cx),
            Some(entry) => {
                self.hits += 1;
                self.served = Some((key, now - entry.stored_at));
                if config.ttl_renewed {
                    entry.expires_at = start_ttl(config, key, cx);
                }
                return Msg::Hit { task, version: entry.version };
            }
            None => {}
        }

        if let Some(lease) = self.leases.get(&key).filter(|lease| now < lease.ends_at) {
            return Msg::Wait { task, holder: lease.token };
        }
        self.misses += 1;
        Msg::Miss { task, lease: config.leases.then(|| self.grant(config, key, cx)) }
    }

    fn grant(&mut self, config: &Caching, key: Key, cx: &mut Cx<'_, Caching>) -> u64 {
        self.last_token += 1;
        let token = self.last_token;
        self.leases.insert(key, Lease { token, ends_at: cx.monotonic() + config.timeout });
        cx.report(Note::LeaseGranted, || [token.into(), key.into()]);
        token
    }

    fn permits(&self, config: &Caching, key: Key, token: Option<u64>) -> bool {
        !config.leases || self.leases.get(&key).is_some_and(|lease| Some(lease.token) == token)
    }

    fn store(&mut self, config: &Caching, key: Key, version: Version, cx: &mut Cx<'_, Caching>) {
        self.leases.remove(&key);
        let (stored_at, expires_at) = (cx.monotonic(), start_ttl(config, key, cx));
        self.entries.insert(key, Entry { version, stored_at, expires_at });
        cx.report(Note::Stored, || [key.into(), version.into()]);
    }

    fn delete(&mut self, config: &Caching, key: Key, cx: &mut Cx<'_, Caching>) {
        self.entries.remove(&key);
        cx.cancel_timer_for(Timer::Expiry, key.0.into());
        cx.report(Note::Deleted, || [key.into()]);
        if !config.lease_survives_write
            && let Some(lease) = self.leases.remove(&key)
        {
            cx.report(Note::LeaseCancelled, || [lease.token.into(), key.into()]);
        }
    }
}

/// Begins the time to live of a copy, and returns its end.
fn start_ttl(config: &Caching, key: Key, cx: &mut Cx<'_, Caching>) -> Time {
    let Some(ttl) = config.ttl else { return Time::MAX };
    cx.set_timer_for(Timer::Expiry, key.0.into(), ttl);
    cx.monotonic() + ttl
}
