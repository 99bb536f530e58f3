//! The serving side: it runs the procedure, and recognizes repeated calls.

use std::collections::BTreeMap;

use super::info::Note;
use super::{CallId, Msg, Rpc, Timer};
use interleave_blocks::deliveries::{Consumed, Numbers};
use interleave_model::types::{NodeId, Time};
use interleave_sim::Jobs;
use interleave_sim::declare::Unhashed;
use interleave_sim::protocol::Cx;

#[derive(Clone, Debug, Default, Hash)]
#[doc(hidden)]
pub struct Callee {
    /// How often the server has crashed. It stands for the paper's unique identifier of an export.
    pub restarts: u64,
    /// The calls that have begun since the last crash, and the replies that they got.
    pub begun: Numbers,
    succeeded: Numbers,
    failed: Numbers,
    /// The call of each job that is being worked on, and the true time of its arrival.
    pub working: BTreeMap<u64, (CallId, Unhashed<Time>)>,
    jobs: u64,
    /// Every run of the procedure. Its effects outlast a crash.
    pub ran: Consumed,
}

impl Callee {
    /// The server after a crash, which remembers no call.
    pub fn crashed(&self) -> Callee {
        Callee { restarts: self.restarts + 1, ran: self.ran.clone(), ..Callee::default() }
    }

    pub fn on_call(&mut self, rpc: &Rpc, call: CallId, binding: u64, cx: &mut Cx<'_, Rpc>) {
        let number = call.number;
        if rpc.at_most_once {
            if binding != self.restarts && !rpc.restart_unnoticed {
                cx.report(Note::BindingStale, || [number.into()]);
                return cx.send(caller(cx), Msg::Restarted { call, binding: self.restarts });
            }
            if self.succeeded.contains(number) || self.failed.contains(number) {
                cx.report(Note::ReplyRepeated, || [number.into()]);
                return self.reply(call, self.succeeded.contains(number), cx);
            }
            if !self.begun.insert(number) && !rpc.remembered_when_done {
                return cx.report(Note::StillRunning, || [number.into()]);
            }
        }

        self.ran.record(0, number);
        cx.report(Note::Ran, || [number.into()]);
        self.jobs += 1;
        self.working.insert(self.jobs, (call, Unhashed(cx.true_time())));
        cx.work(Timer::Work, self.jobs, rpc.work_us);
        self.count_jobs(cx);
    }

    /// Returns the call of a job whose work is done.
    pub fn finish(&mut self, job: u64, cx: &mut Cx<'_, Rpc>) -> Option<CallId> {
        let (call, arrived_at) = self.working.remove(&job)?;
        cx.count_finished(*arrived_at);
        self.count_jobs(cx);
        Some(call)
    }

    /// Every call has a worker, so the server counts as busy while it has any.
    fn count_jobs(&self, cx: &mut Cx<'_, Rpc>) {
        let running = self.working.len() as u32;
        cx.count_jobs(Jobs::new(0, running, running));
    }

    /// Sends the reply to a call, and remembers it.
    pub fn reply(&mut self, call: CallId, is_success: bool, cx: &mut Cx<'_, Rpc>) {
        let (replies, msg) = match is_success {
            true => (&mut self.succeeded, Msg::Return { call }),
            false => (&mut self.failed, Msg::Failure { call }),
        };
        replies.insert(call.number);
        cx.send(caller(cx), msg);
    }
}

/// The node that calls this one.
fn caller(cx: &Cx<'_, Rpc>) -> NodeId {
    NodeId(cx.me().0.saturating_sub(1))
}
