//! The control: it hears from the nodes, replaces silent primaries, and starts and stops replicas.
//!
//! For a synchronous database it keeps Kafka's rule of in-sync replicas. A replica is removed here
//! before the primary stops waiting for it, and it counts again only when a primary that waits for it
//! has seen it catch up. So whichever of them is promoted has every acknowledged write.

use std::collections::BTreeMap;
use std::rc::Rc;

use super::autoscaler::{Autoscaler, ticks};
use super::directory::{Directory, REPORT_PERIOD, Report, Roles};
use super::env::Engine;
use super::info::{Flaws, Note};
use super::messages::{Msg, Timer};
use super::nodes::Nodes;
use super::plan::Plan;
use interleave_design::{DatabaseRules, Details};
use interleave_model::types::{NodeId, SECOND, Time};
use interleave_model::view::Value;
use interleave_sim::protocol::Cx;

/// After this long without a report, autoscaling replaces a replica.
const REPLACE_AFTER: Time = 2 * SECOND;
/// A node that has reported within this time can be given a task.
const FRESH: Time = 3 * REPORT_PERIOD;

/// The control. All of it is on stable storage.
#[derive(Clone, Debug, Hash)]
pub struct Control {
    pub directory: Rc<Directory>,
    /// The latest report of each node, and the tick at which it came.
    reports: BTreeMap<NodeId, (Report, u64)>,
    /// By the index of the part.
    autoscalers: BTreeMap<u8, Autoscaler>,
    /// Only periods with a report count, so that a control which is cut off suspects no node.
    tick: u64,
    has_heard: bool,
    pub failovers: u64,
}

impl Control {
    pub fn new(plan: &Plan, directory: Rc<Directory>) -> Control {
        let parts = (0..).zip(&plan.blueprint.parts);
        let autoscalers =
            parts.filter_map(|(index, part)| Some((index, Autoscaler::new(part.scaling()?.least))));
        let first = Report { progress: Some((1, 0)), busy: Some(0), ..Report::default() };
        let reports = plan.reporters.iter().map(|node| (node, (first, 0))).collect();
        Control {
            directory,
            reports,
            autoscalers: autoscalers.collect(),
            tick: 0,
            has_heard: false,
            failovers: 0,
        }
    }

    pub fn on_report<P: Engine>(
        &mut self,
        from: NodeId,
        report: Report,
        plan: &Plan,
        cx: &mut Cx<'_, P>,
    ) {
        self.reports.insert(from, (report, self.tick));
        self.has_heard = true;
        let autoscaler =
            plan.part_of(from).and_then(|part| self.autoscalers.get_mut(&(part as u8)));
        if let Some((autoscaler, busy)) = autoscaler.zip(report.busy)
            && !self.directory.ready(Nodes::one(from)).is_empty()
        {
            autoscaler.on_report(busy);
        }
        if report.version < self.directory.version {
            cx.send(from, Msg::Orders(self.directory.clone()));
        }
    }

    /// Decides on all parts, and tells all nodes if anything has changed.
    pub fn on_tick<P: Engine>(&mut self, plan: &Plan, flaws: Flaws, cx: &mut Cx<'_, P>) {
        cx.set_timer(Timer::Report, REPORT_PERIOD, REPORT_PERIOD);
        if !std::mem::take(&mut self.has_heard) {
            return;
        }
        self.tick += 1;
        let mut next = Directory::clone(&self.directory);
        for (shard, roles) in plan.shards.iter().zip(&mut next.shards) {
            if let Details::Database(rules) = plan.part(shard.part).details {
                self.direct(shard.nodes, roles, rules, flaws, cx);
            }
        }
        for part in 0..plan.blueprint.parts.len() {
            self.scale(part, plan, &mut next, cx);
        }
        if next != *self.directory {
            self.directory = Rc::new(Directory { version: next.version + 1, ..next });
            plan.reporters
                .iter()
                .for_each(|node| cx.send(node, Msg::Orders(self.directory.clone())));
        }
    }

    fn report(&self, node: NodeId) -> Report {
        self.reports.get(&node).map(|(report, _)| *report).unwrap_or_default()
    }

    /// Those of some nodes that have reported within a time.
    fn heard(&self, nodes: Nodes, within: Time) -> Nodes {
        nodes.filter(|node| {
            self.reports.get(&node).is_some_and(|(_, at)| self.tick - at <= ticks(within))
        })
    }

    /// Replaces the primary of a shard if it is gone, or else updates the in-sync replicas.
    fn direct<P: Engine>(
        &mut self,
        nodes: Nodes,
        roles: &mut Roles,
        rules: DatabaseRules,
        flaws: Flaws,
        cx: &mut Cx<'_, P>,
    ) {
        let Some(patience) = rules.failover else { return };
        let has_data = |node| self.report(node).progress.is_some();
        let (present, fresh) = (self.heard(nodes, patience), self.heard(nodes, FRESH));
        let (old, replicas) = (roles.primary, nodes - Nodes::one(roles.primary));
        let report = self.report(old);
        let is_informed = report.version == self.directory.version;

        if present.has(old) && (has_data(old) || !is_informed) {
            if rules.is_sync && fresh.has(old) {
                let awaited = (roles.awaited & present | replicas & fresh).filter(has_data)
                    - report.unreachable;
                let joined =
                    if is_informed { report.caught_up & roles.awaited } else { Nodes::NONE };
                for node in (roles.in_sync - awaited).iter() {
                    cx.report(Note::OutOfSync, || [node.into()]);
                }
                (roles.awaited, roles.in_sync) = (awaited, (roles.in_sync | joined) & awaited);
            }
            return;
        }

        let is_strict = rules.is_sync && !flaws.promotes_any_replica;
        let fit = (fresh & if is_strict { roles.in_sync } else { replicas }).filter(has_data);
        let best =
            fit.iter().max_by_key(|node| (self.report(*node).progress, std::cmp::Reverse(*node)));
        // A primary that has lost its disk goes on without data if no replica can take over.
        let Some(primary) = best.or(fresh.has(old).then_some(old)) else { return };
        let others = roles.in_sync - Nodes::one(primary);
        *roles = Roles { epoch: roles.epoch + 1, primary, awaited: others, in_sync: others };
        self.failovers += 1;
        cx.report(Note::Failover, || [old.into(), primary.into()]);
    }

    /// Gives a service the number of replicas that its autoscaler wants, and replaces silent ones.
    fn scale<P: Engine>(
        &mut self,
        index: usize,
        plan: &Plan,
        next: &mut Directory,
        cx: &mut Cx<'_, P>,
    ) {
        let (part, nodes) = (plan.part(index), plan.nodes(index));
        let Some((rules, autoscaler)) =
            part.scaling().zip(self.autoscalers.get_mut(&(index as u8)))
        else {
            return;
        };
        let changed = autoscaler.on_tick(self.tick, next.ready(nodes).len(), rules, part.copies);
        let size = autoscaler.size;
        if let Some(busy) = changed {
            cx.report(Note::Scaled, || {
                [Value::text(&part.name), size.into(), (busy / 10_000).into()]
            });
        }

        let (running, spare) =
            (self.heard(nodes - next.absent, REPLACE_AFTER), nodes & next.absent);
        let in_order = [running - next.starting, running & next.starting, self.heard(spare, FRESH)];
        let wanted: Nodes =
            in_order.into_iter().flat_map(Nodes::iter).take(size as usize).collect();
        let ready = (wanted - spare).filter(|node| self.report(node).busy.is_some());
        next.absent = (next.absent - nodes) | (nodes - wanted);
        next.starting = (next.starting - nodes) | (wanted - ready);
    }
}
