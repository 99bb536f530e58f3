//! What no node knows: the true time, every clock and speed, and what users experience.

use super::core::Core;
use super::gauge::{Gauge, Usage};
use super::journal::Journal;
use super::meter::{Meter, Metric, SLICE, Sample};
use super::stream::Sampled;
use super::world::{Traffic, World};
use crate::description::load::Slowdown;
use interleave_model::types::{NodeId, NodeNames, SECOND, Time};

/// The kernel's knowledge at one moment. Pictures and properties may read it, and handlers may not.
#[derive(Clone, Copy)]
pub struct Truth<'a> {
    core: &'a Core,
    traffic: Option<&'a Traffic>,
}

impl<'a> Truth<'a> {
    pub(crate) fn of(world: &'a World) -> Truth<'a> {
        Truth::new(&world.core, world.traffic.as_deref())
    }

    pub(crate) fn new(core: &'a Core, traffic: Option<&'a Traffic>) -> Truth<'a> {
        Truth { core, traffic }
    }

    pub(crate) fn core(self) -> &'a Core {
        self.core
    }

    pub(crate) fn journal(self) -> Option<&'a Journal> {
        self.traffic?.journal.as_deref()
    }

    #[doc(hidden)]
    pub fn names(self) -> NodeNames {
        self.core.names
    }

    /// The true time.
    pub fn now(self) -> Time {
        self.core.now
    }

    /// What a node's clock reads. It is before 0 if it was set back that far.
    pub fn clock(self, node: NodeId) -> i64 {
        self.core.nodes[node.index()].clock.exact(self.now())
    }

    /// What a node's monotonic clock reads.
    pub fn monotonic(self, node: NodeId) -> Time {
        self.core.nodes[node.index()].clock.monotonic(self.now())
    }

    /// How much too fast a node's clock runs, in parts per million.
    pub fn drift_ppm(self, node: NodeId) -> i32 {
        self.core.nodes[node.index()].clock.drift_ppm()
    }

    /// How slow a node is.
    pub fn slowdown(self, node: NodeId) -> Slowdown {
        self.core.nodes[node.index()].slowdown
    }

    /// Returns true for a server that has never started.
    pub fn is_absent(self, node: NodeId) -> bool {
        !self.core.up[node.index()] && self.core.nodes[node.index()].crashes == 0
    }

    /// The work of computing the run so far. An ordinary event counts 1, and one in the user's code up to
    /// thousands.
    #[doc(hidden)]
    pub fn effort(self) -> u64 {
        self.core.steps + self.core.effort
    }

    /// The number of messages that servers have sent to servers.
    #[doc(hidden)]
    pub fn server_messages(self) -> u64 {
        let names = self.core.names;
        let from = |from| names.servers().map(move |to| self.core.network.link(from, to).sent);
        names.servers().flat_map(from).sum()
    }

    /// The number of messages on a directed link.
    pub fn in_flight(self, from: NodeId, to: NodeId) -> u32 {
        self.core.network.link(from, to).in_flight
    }

    /// The rate at which requests arrive, in requests a second.
    pub fn rate(self) -> u32 {
        self.traffic.map_or(0, |traffic| traffic.arrivals.curve().at(self.now()))
    }

    /// A sample of the messages that were sent lately under load, the oldest first.
    #[doc(hidden)]
    pub fn stream(self) -> impl Iterator<Item = &'a Sampled> {
        self.core.stream.iter().flat_map(move |stream| stream.recent(self.now()))
    }

    /// The measurements, if the protocol has an entrance or the run has had load.
    pub fn meter(self) -> Option<&'a Meter> {
        self.traffic.map(|traffic| &traffic.meter)
    }

    /// A metric of the whole run; 0 if there is none.
    pub fn total(self, metric: Metric) -> u64 {
        self.meter().and_then(|meter| meter.total(metric)).unwrap_or(0)
    }

    /// The last second.
    pub fn recent(self) -> Sample {
        self.meter().map(|meter| meter.sample(self.now())).unwrap_or_default()
    }

    /// The link that needs longest to send what waits for it, and that time, if anything waits.
    pub fn longest_backlog(self) -> Option<([NodeId; 2], Time)> {
        self.core.longest_backlog()
    }

    /// How much a server was used in the whole run. `None` if no work has taken it any time.
    pub fn usage(self, server: NodeId) -> Option<Usage> {
        self.usages(server, &[(0, self.now())])?.pop()
    }

    /// The same for the last second that ends with a whole [`SLICE`], but with the present queue.
    pub fn recent_usage(self, server: NodeId) -> Option<Usage> {
        let end = self.now() / SLICE * SLICE;
        let usages = self.usages(server, &[(end.saturating_sub(SECOND), end), (0, self.now())])?;
        Some(Usage { queue: usages[1].queue, ..usages[0] })
    }

    /// The same for some periods. Each bound is the end of a [`SLICE`], or the present.
    #[doc(hidden)]
    pub fn usages(self, server: NodeId, periods: &[(Time, Time)]) -> Option<Vec<Usage>> {
        let messages = self.core.gauge(server).filter(Gauge::is_used);
        let jobs = self.traffic.and_then(|it| it.gauges.get(server.index()));
        let gauges = [messages.as_ref(), jobs.filter(|it| it.is_used())];
        let usage = |&(from, to): &(Time, Time)| {
            gauges.iter().flatten().map(|gauge| gauge.between(from, to)).reduce(Usage::then)
        };
        periods.iter().map(usage).collect()
    }
}
