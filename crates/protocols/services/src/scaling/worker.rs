//! A server: it computes its share of a job, and takes in the updates of the others.

use std::collections::BTreeSet;

use super::{COORDINATOR, FIRST_WORKER, Job, Msg, Scaling, TERMS, Timer};
use crate::server::Server;
use interleave_model::types::{NodeId, Time};
use interleave_sim::protocol::Cx;

#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct Worker {
    pub server: Server<(Job, Task)>,
    /// The latest job of which it has heard.
    job: Option<Job>,
    /// The servers whose updates for that job have arrived.
    heard: BTreeSet<NodeId>,
    /// How many tasks of that job are finished.
    finished: u32,
    own_sum: u64,
    /// Its own sum plus the updates that it has taken in.
    pub known_sum: u64,
}

#[derive(Clone, Copy, Debug, Hash)]
#[doc(hidden)]
pub enum Task {
    Compute,
    Merge { sum: u64 },
}

impl Worker {
    pub fn new(protocol: &Scaling) -> Worker {
        let server = Server::new(protocol.workers, Timer::Work);
        Worker { server, job: None, heard: BTreeSet::new(), finished: 0, own_sum: 0, known_sum: 0 }
    }

    pub fn on_message(
        &mut self,
        protocol: &Scaling,
        from: NodeId,
        msg: &Msg,
        cx: &mut Cx<'_, Scaling>,
    ) {
        // An update can overtake the share, so either of them begins a job.
        let (Msg::Share(job) | Msg::Update { job, .. }) = *msg else { return };
        if self.job.is_none_or(|current| current.number < job.number) {
            self.server.clear_queue();
            self.heard.clear();
            (self.job, self.finished, self.known_sum) = (Some(job), 0, 0);
            let length = protocol.parallel_us / u64::from(job.workers);
            self.enqueue((job, Task::Compute), length / protocol.speed, cx);
        }

        if let Msg::Update { sum, .. } = *msg
            && self.job == Some(job)
            && self.heard.insert(from)
        {
            self.enqueue((job, Task::Merge { sum }), protocol.coordination_us / protocol.speed, cx);
        }
    }

    pub fn on_work(&mut self, protocol: &Scaling, key: u64, cx: &mut Cx<'_, Scaling>) {
        let ended = self.server.finish(key, cx);
        let Some((job, task)) = ended.filter(|(job, _)| self.job == Some(*job)) else { return };
        let (me, coordinates) = (cx.me(), protocol.coordination_us > 0);
        match task {
            Task::Merge { sum } => self.known_sum += sum,
            Task::Compute => {
                let sum = partial_sum(job, me);
                (self.own_sum, self.known_sum) = (sum, sum);
                for other in job.nodes().filter(|&other| coordinates && other != me) {
                    cx.send(other, Msg::Update { job, sum });
                }
            }
        }

        self.finished += 1;
        if !coordinates || self.finished == job.workers {
            cx.send(COORDINATOR, Msg::Done { job, sum: self.own_sum });
        }
    }

    fn enqueue(&mut self, task: (Job, Task), length: Time, cx: &mut Cx<'_, Scaling>) {
        let taken = self.server.offer(task, length, cx);
        assert!(taken.is_ok(), "the queue has room for a task of each server");
    }
}

/// The sum of a server's share of the terms.
fn partial_sum(job: Job, worker: NodeId) -> u64 {
    let terms =
        (1..=TERMS).skip(worker.index() - FIRST_WORKER.index()).step_by(job.workers as usize);
    terms.map(|term| job.request + term).sum()
}
