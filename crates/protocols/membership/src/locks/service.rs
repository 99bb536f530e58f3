//! The lock service: one lease at a time, each with a higher token.

use std::collections::VecDeque;

use super::info::Note;
use super::{Locks, Msg, Timer};
use interleave_blocks::sessions::{Sessions, Status};
use interleave_model::types::{NodeId, Time};
use interleave_sim::declare::Unhashed;
use interleave_sim::protocol::Cx;

/// The state of the lock service.
#[derive(Clone, Debug, Default, Hash)]
#[doc(hidden)]
pub struct LockService {
    /// The last token that was handed out: on stable storage.
    pub token: u64,
    /// The current lease: on stable storage.
    pub lease: Option<Lease>,
    /// The waiting workers, each with the number of its update.
    pub queue: VecDeque<(NodeId, u64)>,
    /// The updates that no longer need the lock. If a crash erases them, a late request costs a
    /// lease that its worker gives back.
    ended: Sessions<()>,
    /// Its clock at its latest event, for the properties.
    pub now: Unhashed<Time>,
}

/// A lease.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Lease {
    /// The worker that has the lock.
    pub holder: NodeId,
    /// The number of the holder's update.
    pub update: u64,
    /// The fencing token.
    pub token: u64,
    /// When the lease ends, by the clock of the service.
    pub until: Time,
}

impl Locks {
    /// After a crash, the service extends the stored lease to its full length.
    pub(super) fn service_starts(&self, service: &mut LockService, cx: &mut Cx<'_, Self>) {
        if service.token > 0 {
            cx.report(Note::TokensResumed, || [service.token.into()]);
        }
        if let Some(lease) = &mut service.lease {
            lease.until = cx.clock() + self.lease_us;
            cx.report(Note::LeaseResumed, || [lease.holder.into(), lease.token.into()]);
            cx.set_timer(Timer::Lease, self.lease_us, self.lease_us);
        }
    }

    pub(super) fn service_crashes(&self, old: &LockService) -> LockService {
        LockService {
            token: if self.tokens_repeat { 0 } else { old.token },
            lease: old.lease.filter(|_| !self.lease_forgotten),
            ..LockService::default()
        }
    }

    pub(super) fn on_acquire(
        &self,
        service: &mut LockService,
        from: NodeId,
        update: u64,
        cx: &mut Cx<'_, Self>,
    ) {
        if service.ended.status(from, update) != Status::New {
            return;
        }
        // A worker makes one update at a time.
        service.ended.finish(from, update.saturating_sub(1), ());

        if let Some(lease) = service.lease.filter(|it| (it.holder, it.update) == (from, update)) {
            // The grant was lost.
            let left = self.left_of(lease, cx.clock());
            return cx.send(from, Msg::Granted(update, lease.token, left));
        }
        if !service.queue.contains(&(from, update)) {
            service.queue.retain(|(worker, _)| *worker != from);
            service.queue.push_back((from, update));
            if let Some(lease) = service.lease {
                cx.report(Note::Queued, || [from.into(), lease.holder.into()]);
            }
        }
        self.grant(service, cx);
    }

    /// Returns how long a lease still runs: no longer than a new one, even if the clock was set back.
    fn left_of(&self, lease: Lease, now: Time) -> Time {
        lease.until.saturating_sub(now).min(self.lease_us)
    }

    /// Grants the lock to the next worker, if it is free.
    fn grant(&self, service: &mut LockService, cx: &mut Cx<'_, Self>) {
        if service.lease.is_some() {
            return;
        }
        let Some((holder, update)) = service.queue.pop_front() else { return };
        service.token += 1;
        *service.now = cx.clock();
        let (token, until) = (service.token, cx.clock() + self.lease_us);
        service.lease = Some(Lease { holder, update, token, until });
        cx.report(Note::Granted, || [holder.into(), token.into()]);
        cx.send(holder, Msg::Granted(update, token, self.lease_us));
        cx.set_timer(Timer::Lease, self.lease_us, self.lease_us);
    }

    pub(super) fn on_release(&self, service: &mut LockService, token: u64, cx: &mut Cx<'_, Self>) {
        if let Some(lease) = service.lease.take_if(|lease| lease.token == token) {
            service.ended.finish(lease.holder, lease.update, ());
            cx.report(Note::Freed, || [lease.holder.into(), token.into()]);
            cx.cancel_timer(Timer::Lease);
            self.grant(service, cx);
        }
    }

    pub(super) fn on_lease_over(&self, service: &mut LockService, cx: &mut Cx<'_, Self>) {
        let Some(lease) = service.lease else { return };
        let now = cx.clock();
        *service.now = now;
        let left = self.left_of(lease, now);
        if left > 0 {
            service.lease = Some(Lease { until: now + left, ..lease });
            return cx.set_timer(Timer::Lease, left, left);
        }
        service.lease = None;
        cx.report(Note::LeaseOver, || [lease.holder.into(), lease.token.into()]);
        self.grant(service, cx);
    }
}
