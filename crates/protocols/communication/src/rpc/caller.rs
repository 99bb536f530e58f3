//! The calling side: timeouts, retries and the binding to the next server.

use std::collections::BTreeMap;

use super::info::Note;
use super::{CALLER, CallId, Msg, Rpc, Timer};
use interleave_blocks::deliveries::Numbers;
use interleave_model::types::NodeId;
use interleave_sim::load::Fate;
use interleave_sim::protocol::Cx;

#[derive(Clone, Debug, Default, Hash)]
#[doc(hidden)]
pub struct Caller {
    /// How often the next server is known to have crashed.
    pub(super) binding: u64,
    /// How many calls it has made. It is on stable storage, so that no serial is used twice.
    pub issued: u64,
    /// The calls that wait, by their serials.
    pub open: BTreeMap<u64, OpenCall>,
    /// The call that has ended last.
    pub last: Option<(u64, Fate)>,
    /// The calls of the whole run that have returned, and those that have not.
    pub returned: Numbers,
    pub failed: Numbers,
}

/// A call that waits for its reply.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct OpenCall {
    pub id: CallId,
    /// The binding of its first attempt. With a newer one, a retry would pass for a new call.
    binding: u64,
    pub attempts: u64,
    origin: Origin,
}

/// What waits for the end of a call.
#[derive(Clone, Copy, Debug, Hash)]
#[doc(hidden)]
pub enum Origin {
    /// The program of the first node, with the user's request if it comes from the load.
    User(Option<u64>),
    /// One run of the procedure, for that call of the node before this one.
    Run(CallId),
}

/// The end of a call.
pub struct Ended {
    pub origin: Origin,
    pub fate: Fate,
}

impl Caller {
    /// The caller after a crash. Its open calls have failed.
    pub fn crashed(&self) -> Caller {
        let mut failed = self.failed.clone();
        for call in self.open.values() {
            failed.insert(call.id.number);
        }
        let (binding, returned) = (self.binding, self.returned.clone());
        Caller { binding, issued: self.issued, returned, failed, ..Caller::default() }
    }

    /// Calls the next server.
    pub fn call(&mut self, rpc: &Rpc, origin: Origin, cx: &mut Cx<'_, Rpc>) {
        self.issued += 1;
        let number = match origin {
            Origin::User(_) => self.issued,
            Origin::Run(served) => served.number,
        };
        let id = CallId { number, serial: self.issued };
        let mut call = OpenCall { id, binding: self.binding, attempts: 0, origin };
        call.attempt(rpc, cx);
        self.open.insert(id.serial, call);
    }

    pub fn on_timeout(&mut self, rpc: &Rpc, serial: u64, cx: &mut Cx<'_, Rpc>) -> Option<Ended> {
        let call = self.open.get_mut(&serial)?;
        if call.attempts < rpc.attempts {
            cx.report(Note::Retried, || [call.id.number.into()]);
            call.attempt(rpc, cx);
            return None;
        }
        self.end(serial, Fate::TimedOut, Note::GaveUp, cx)
    }

    pub fn on_return(&mut self, rpc: &Rpc, serial: u64, cx: &mut Cx<'_, Rpc>) -> Option<Ended> {
        let serial = if rpc.reply_unmatched { *self.open.keys().next()? } else { serial };
        self.end(serial, Fate::Answered, Note::Returned, cx)
    }

    pub fn on_failure(&mut self, serial: u64, cx: &mut Cx<'_, Rpc>) -> Option<Ended> {
        self.end(serial, Fate::Refused, Note::Failed, cx)
    }

    pub fn on_restarted(
        &mut self,
        serial: u64,
        binding: u64,
        cx: &mut Cx<'_, Rpc>,
    ) -> Option<Ended> {
        self.binding = self.binding.max(binding);
        self.end(serial, Fate::Refused, Note::Failed, cx)
    }

    fn end(&mut self, serial: u64, fate: Fate, note: Note, cx: &mut Cx<'_, Rpc>) -> Option<Ended> {
        let OpenCall { id: CallId { number, .. }, origin, .. } = self.open.remove(&serial)?;
        cx.cancel_timer_for(Timer::Timeout, serial);
        cx.report(note, || [number.into()]);

        let record = if fate == Fate::Answered { &mut self.returned } else { &mut self.failed };
        record.insert(number);
        self.last = Some((number, fate));
        Some(Ended { origin, fate })
    }
}

impl OpenCall {
    fn attempt(&mut self, rpc: &Rpc, cx: &mut Cx<'_, Rpc>) {
        self.attempts += 1;
        if cx.me() == CALLER {
            cx.count_attempt();
        }
        cx.send(NodeId(cx.me().0 + 1), Msg::Call { call: self.id, binding: self.binding });
        cx.set_timer_for(Timer::Timeout, self.id.serial, rpc.timeout_us);
    }
}
