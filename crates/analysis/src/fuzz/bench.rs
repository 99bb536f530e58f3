//! Benchmark workloads for the kernel, native and in the browser, and a baseline to compare with.
//!
//! Each workload is a cluster of five servers, or a small design, without faults. The caller measures
//! the time.

use std::cmp::Reverse;
use std::collections::BinaryHeap;

use super::designs::setup_of;
use crate::fuzz;
use interleave_catalog::{self as catalog, Entry};
use interleave_design::SAMPLE;
use interleave_model::types::{MILLISECOND, NodeNames, SECOND, Time};
use interleave_sim::action::{Action, Moment, Scheduled};
use interleave_sim::info::Params;
use interleave_sim::rng::{Rng, Stream};
use interleave_sim::session::{LinkConditions, Session, Setup, Watch};

/// The default protocol.
pub const PROTOCOL: &str = "raft";

/// What is measured: the kernel alone, with all properties checked, or also with the trace.
pub const MODES: &[(&str, Watch)] =
    &[("kernel", Watch::RAW), ("properties", Watch::PROPERTIES), ("everything", Watch::ALL)];

/// The load on the cluster: none, or the requests of two clients.
pub const LOADS: &[(&str, u32)] = &[("quiet", 0), ("clients", 2)];

/// The length of a run. Then the next seed starts, so that logs do not grow for ever.
const LENGTH: Time = 20 * SECOND;

/// The time between two requests of a client.
const BETWEEN_REQUESTS: Time = 20 * MILLISECOND;

/// A workload and its progress.
pub struct Workload {
    entry: &'static Entry,
    watch: Watch,
    setup: Setup,
    session: Box<dyn Session>,
    messages: u64,
}

impl Workload {
    /// The workload at its start.
    pub fn new(entry: &'static Entry, watch: Watch, clients: u32) -> Result<Workload, String> {
        let setup = setup(entry, clients);
        let session = entry.start(setup.clone(), watch).map_err(|error| error.message)?;
        Ok(Workload { entry, watch, setup, session, messages: 0 })
    }

    /// Returns the workload with that load and mode.
    pub fn named(load: &str, mode: &str) -> Option<Workload> {
        let entry = catalog::find(PROTOCOL)?;
        let (_, clients) = LOADS.iter().find(|(name, _)| *name == load)?;
        let (_, watch) = MODES.iter().find(|(name, _)| *name == mode)?;
        Workload::new(entry, *watch, *clients).ok()
    }

    /// Runs that many events and returns how many there were.
    pub fn run(&mut self, events: u64) -> u64 {
        let mut done = 0;
        while done < events {
            done += self.session.run_to(LENGTH, events - done);
            if self.session.now() >= LENGTH && !self.restart() {
                break;
            }
        }
        done
    }

    /// Returns the current run, so that the caller can continue it.
    pub fn session(&mut self) -> &mut dyn Session {
        &mut *self.session
    }

    /// How many messages were sent so far.
    pub fn messages(&self) -> u64 {
        self.messages + sent(&*self.session)
    }

    /// The digest of the current run. It depends only on the number of events, not on the machine.
    pub fn digest(&self) -> u64 {
        self.session.digest()
    }

    fn restart(&mut self) -> bool {
        self.setup.seed += 1;
        self.messages += sent(&*self.session);
        let session = self.entry.start(self.setup.clone(), self.watch);
        session.map(|session| self.session = session).is_ok()
    }
}

fn setup(entry: &'static Entry, clients: u32) -> Setup {
    if entry.is_composed() {
        let rate = u64::from(clients) * SECOND / BETWEEN_REQUESTS;
        return setup_of(entry, &format!("{SAMPLE}seed 1\nat 0s load {rate}/s"));
    }
    let info = entry.info;
    let mut params = Params::defaults(info);
    params.servers = 5u32.clamp(info.servers.min, info.servers.max);
    params.clients = clients.clamp(info.clients.min, info.clients.max);
    let names = NodeNames { servers: params.servers, clients: params.clients };
    let mut rng = Rng::stream(1, Stream::Workload);
    let mut script = Vec::new();
    if !entry.service.ops.is_empty() {
        for at in (1..LENGTH / BETWEEN_REQUESTS).map(|place| place * BETWEEN_REQUESTS) {
            for client in names.clients() {
                let action = Action::Request { client, op: fuzz::operation(entry, &mut rng) };
                let moment = Moment { at, slot: 0 };
                script.push(Scheduled { moment, action, recorded: false });
            }
        }
    }
    Setup {
        params,
        seed: 1,
        network: LinkConditions::default(),
        clients: entry.client_rules(),
        manual: false,
        given: Vec::new(),
        script,
    }
}

fn sent(session: &dyn Session) -> u64 {
    let names = session.names();
    let links = names.all().flat_map(|from| names.all().map(move |to| (from, to)));
    links.map(|(from, to)| session.link(from, to).sent).sum()
}

/// The baseline: a loop with the minimal work that any simulator does for a quiet cluster of five.
/// One node sends to the four others every 50 ms, each replies, and every message passes through a
/// queue ordered by time. The result depends on all of this work, so that the compiler cannot
/// remove it.
pub fn bare_loop(events: u64) -> u64 {
    let mut rng = Rng::stream(1, Stream::Workload);
    let mut queue = BinaryHeap::from([Reverse((0u64, 0u64, 0u32, 0u32))]);
    let mut received = [0u64; 5];
    for order in 1..=events {
        let Some(Reverse((at, _, from, to))) = queue.pop() else { break };
        received[to as usize] = received[to as usize].wrapping_mul(31).wrapping_add(at ^ order);
        let mut send = |order, from, to| {
            queue.push(Reverse((at + rng.between(5_000, 20_000), order, from, to)));
        };
        match (from, to) {
            (0, 0) => {
                (1..5).for_each(|follower| send(order, 0, follower));
                queue.push(Reverse((at + 50_000, order, 0, 0)));
            }
            (0, follower) => send(order, follower, 0),
            _ => {}
        }
    }
    received.iter().fold(0, |sum, word| sum ^ word)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_workload_goes_on_for_as_long_as_it_is_asked_to_and_is_the_same_each_time() {
        for (load, _) in LOADS {
            let run = |mode| {
                let mut workload = Workload::named(load, mode).expect("a workload");
                assert_eq!(workload.run(50_000), 50_000);
                (workload.digest(), workload.messages())
            };
            let (digest, messages) = run("kernel");
            assert_eq!(run("properties"), (digest, messages));
            assert!(messages > 40_000, "{load}: {messages}");
        }
        assert!(Workload::named("quiet", "nothing").is_none());
    }

    #[test]
    fn the_yardstick_does_its_events() {
        assert_ne!(bare_loop(1_000), bare_loop(1_001));
        assert_eq!(bare_loop(1_000), bare_loop(1_000));
    }
}
