//! The registry: leases, active checks, and the list for the client.

use std::collections::BTreeMap;
use std::hash::{Hash, Hasher};

use super::info::Note;
use super::{CLIENT, Discovery, Msg, Timer};
use interleave_model::types::{NodeId, Time};
use interleave_model::view::Value;
use interleave_sim::protocol::Cx;

#[derive(Clone, Debug, Default, Hash)]
#[doc(hidden)]
pub struct Registry {
    pub entries: BTreeMap<NodeId, Entry>,
    /// On stable storage: true if an earlier life may have granted leases.
    has_crashed: bool,
    /// It answers no lookup before its clock shows this time.
    pub silent_until: Time,
    /// The number of the last round of probes.
    round: u64,
    /// The number of acts since the start, and the last one.
    pub latest: Option<(u64, Act)>,
}

/// A registered instance.
#[derive(Clone, Debug, Default)]
#[doc(hidden)]
pub struct Entry {
    /// The end of its lease, by the registry's monotonic clock.
    pub expires_at: Time,
    /// How many probes in a row it has failed.
    pub failed: u32,
    is_probed: bool,
    /// True while active checks wait for its first success.
    pub is_new: bool,
}

/// An act that the properties follow.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub enum Act {
    Granted(NodeId),
    Revoked(NodeId),
    Listed(Vec<NodeId>),
}

/// Without active checks no entry is new, and the flag adds nothing to the digest of a run.
impl Hash for Entry {
    fn hash<H: Hasher>(&self, state: &mut H) {
        let Entry { expires_at, failed, is_probed, is_new } = self;
        (expires_at, failed, is_probed).hash(state);
        if *is_new {
            is_new.hash(state);
        }
    }
}

impl Entry {
    pub fn is_healthy(&self, protocol: &Discovery) -> bool {
        !self.is_new && self.failed < protocol.failures
    }

    fn has_expired(&self, protocol: &Discovery, clock: Time) -> bool {
        self.expires_at <= clock && !protocol.lease_never_ends
    }
}

impl Registry {
    pub fn after_crash() -> Registry {
        Registry { has_crashed: true, ..Registry::default() }
    }

    pub fn on_start(&mut self, protocol: &Discovery, cx: &mut Cx<'_, Discovery>) {
        if self.has_crashed && !protocol.lists_at_once {
            self.silent_until = cx.monotonic() + protocol.lease_us;
        }
        if protocol.depth.is_some() {
            cx.set_timer(Timer::Probe, protocol.period_us, protocol.period_us);
        }
    }

    pub fn on_message(
        &mut self,
        protocol: &Discovery,
        from: NodeId,
        msg: &Msg,
        cx: &mut Cx<'_, Discovery>,
    ) {
        match *msg {
            Msg::Register => self.on_register(protocol, from, cx),
            Msg::Deregister => self.on_deregister(from, cx),
            Msg::Lookup { number } => self.on_lookup(protocol, number, cx),
            Msg::Health { round, is_well } if round == self.round => {
                self.end_probe(protocol, from, is_well, cx);
            }
            _ => {}
        }
    }

    /// Removes an instance if its lease has ended. The timer alone does not prove that.
    pub fn on_lease_timer(
        &mut self,
        protocol: &Discovery,
        instance: NodeId,
        cx: &mut Cx<'_, Discovery>,
    ) {
        let (Some(entry), clock) = (self.entries.get(&instance), cx.monotonic()) else { return };
        if entry.has_expired(protocol, clock) {
            self.entries.remove(&instance);
            cx.report(Note::Expired, || [instance.into(), Value::Duration(protocol.lease_us)]);
        } else if clock < entry.expires_at {
            cx.set_timer_for(Timer::Lease, instance.0.into(), entry.expires_at - clock);
        }
    }

    /// Starts a round of probes.
    pub fn probe(&mut self, protocol: &Discovery, cx: &mut Cx<'_, Discovery>) {
        self.end_probes(protocol, cx);
        self.round += 1;
        for (&instance, entry) in &mut self.entries {
            entry.is_probed = true;
            cx.send(instance, Msg::Probe { round: self.round });
        }
        cx.set_timer(Timer::ProbeTimeout, protocol.timeout_us, protocol.timeout_us);
        cx.set_timer(Timer::Probe, protocol.period_us, protocol.period_us);
    }

    /// Counts each probe without an answer as a failure.
    pub fn end_probes(&mut self, protocol: &Discovery, cx: &mut Cx<'_, Discovery>) {
        let instances: Vec<NodeId> = self.entries.keys().copied().collect();
        for instance in instances {
            self.end_probe(protocol, instance, false, cx);
        }
    }

    fn end_probe(
        &mut self,
        protocol: &Discovery,
        instance: NodeId,
        is_well: bool,
        cx: &mut Cx<'_, Discovery>,
    ) {
        let Some(entry) = self.entries.get_mut(&instance).filter(|it| it.is_probed) else { return };
        let was_healthy = entry.is_healthy(protocol);
        entry.is_probed = false;
        entry.is_new &= !is_well;
        entry.failed = if is_well { 0 } else { entry.failed + 1 };
        match (was_healthy, entry.is_healthy(protocol)) {
            (true, false) => cx.report(Note::Unhealthy, || [instance.into(), entry.failed.into()]),
            (false, true) => cx.report(Note::Healthy, || [instance.into()]),
            _ => {}
        }
    }

    fn on_register(&mut self, protocol: &Discovery, instance: NodeId, cx: &mut Cx<'_, Discovery>) {
        let entry = self.entries.entry(instance).or_insert_with(|| {
            cx.report(Note::Registered, || [instance.into()]);
            let has_checks = protocol.depth.is_some();
            if has_checks {
                cx.send(instance, Msg::Probe { round: self.round });
            }
            Entry { is_new: has_checks, is_probed: has_checks, ..Entry::default() }
        });
        entry.expires_at = cx.monotonic() + protocol.lease_us;
        cx.set_timer_for(Timer::Lease, instance.0.into(), protocol.lease_us);
        self.record(Act::Granted(instance));
    }

    fn on_deregister(&mut self, instance: NodeId, cx: &mut Cx<'_, Discovery>) {
        if self.entries.remove(&instance).is_some() {
            cx.cancel_timer_for(Timer::Lease, instance.0.into());
            cx.report(Note::Deregistered, || [instance.into()]);
        }
        self.record(Act::Revoked(instance));
    }

    fn on_lookup(&mut self, protocol: &Discovery, number: u64, cx: &mut Cx<'_, Discovery>) {
        let clock = cx.monotonic();
        if clock < self.silent_until {
            return cx.report(Note::WarmingUp, || []);
        }
        // After a pause, a lease may have ended although its timer has not fired yet.
        let is_listed =
            |entry: &Entry| entry.is_healthy(protocol) && !entry.has_expired(protocol, clock);
        let listed = self.entries.iter().filter(|(_, entry)| is_listed(entry));
        let instances: Vec<NodeId> = listed.map(|(&instance, _)| instance).collect();
        self.record(Act::Listed(instances.clone()));
        cx.send(CLIENT, Msg::List { number, instances });
    }

    fn record(&mut self, act: Act) {
        self.latest = Some((self.latest.as_ref().map_or(1, |(number, _)| number + 1), act));
    }
}
