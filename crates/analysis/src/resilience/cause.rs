//! Names what limits a run.
//!
//! The busiest node need not be the cause: a worker that waits for a call counts as busy. So the search
//! follows the calls from the busiest part for as long as a callee explains its caller's load.

use serde::{Deserialize, Serialize};

use super::hidden;
use super::trial::Trial;
use super::words::{show_busy, show_rate, show_share, show_time};
use interleave_design::{Blueprint, Details, Kind, Part};
use interleave_model::types::{NodeId, SECOND, Time};
use interleave_sim::meter::{Metric, SLICE};
use interleave_sim::session::Setup;

/// From this busy share on, a node is saturated, in tenths of a per cent.
const SATURATED: u32 = 900;
/// From this one on, requests wait for it noticeably.
const CROWDED: u32 = 500;
/// Below this one, its load explains nothing.
const IDLE: u32 = 100;
/// The kind of a cause that more replicas would cure, if autoscaling started them.
pub const AUTOSCALING: &str = "autoscaling";

/// What limits a run.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Cause {
    /// `workers`, `hot_node`, `autoscaling`, `consumers`, `rate_limit`, `bulkhead`, `link`, or `none` if
    /// nothing is full.
    pub kind: String,
    /// The name of the part, or outside of a design that of the node.
    pub part: Option<String>,
    /// The explanation.
    pub words: String,
}

/// How the nodes of a trial were used.
pub struct Usage<'a> {
    trial: &'a Trial,
    nodes: Vec<NodeUsage>,
}

#[derive(Clone, Copy)]
struct NodeUsage {
    node: NodeId,
    /// In tenths of a per cent.
    busy: u32,
    /// The mean length of its queue.
    waiting: u32,
    /// The requests and calls that it has refused in the whole run.
    refused: u64,
}

impl<'a> Usage<'a> {
    /// The usage under a steady load, or else in the second with the longest queues.
    pub fn of(trial: &'a Trial) -> Usage<'a> {
        Usage::since(trial, trial.steady_from)
    }

    /// The usage in the second with the longest queues, which may be one of the warm-up.
    pub fn at_worst(trial: &'a Trial) -> Usage<'a> {
        Usage::since(trial, None)
    }

    fn since(trial: &'a Trial, steady_from: Option<Time>) -> Usage<'a> {
        let (run, end) = (&*trial.run, trial.run.now() / SLICE);
        let first = steady_from.map_or(0, |from| from.div_ceil(SLICE));
        let periods: Vec<_> = (first..end).map(|nth| (nth * SLICE, (nth + 1) * SLICE)).collect();
        let usages =
            |node| run.truth().and_then(|it| it.usages(node, &periods)).unwrap_or_default();
        let all: Vec<_> = run.names().servers().map(usages).collect();

        let length = match steady_from {
            Some(_) => periods.len(),
            None => periods.len().min((SECOND / SLICE) as usize),
        };
        let sum = |node: usize, from: usize, of: fn(&interleave_sim::Usage) -> u32| {
            all[node].iter().skip(from).take(length).map(of).sum::<u32>()
        };
        let total = |from, of| (0..all.len()).map(|node| sum(node, from, of)).sum::<u32>();
        let weight = |from: &usize| total(*from, |it| it.queue * 100 + it.busy_permille);
        let from = (0..=periods.len() - length).max_by_key(weight).unwrap_or(0);

        let nodes = run.names().servers().map(|node| {
            let mean = |of| sum(node.index(), from, of) / length.max(1) as u32;
            let refused = hidden::count(run, node, "refused");
            let (busy, waiting) = (mean(|it| it.busy_permille), mean(|it| it.queue));
            NodeUsage { node, busy, waiting, refused }
        });
        Usage { trial, nodes: nodes.collect() }
    }

    /// The rate at which the busiest node would be full, by the utilization law.
    pub fn limit(&self, rate: u32) -> Option<u32> {
        (rate * 1_000).checked_div(self.nodes.iter().map(|it| it.busy).max()?)
    }

    /// Returns true if a lower rate would change nothing. Only in a design is every limit measured.
    pub fn is_idle(&self) -> bool {
        self.trial.design.is_some()
            && self.trial.backlog().is_none()
            && self.nodes.iter().all(|it| it.busy < IDLE && it.refused == 0)
    }

    /// Returns true if a node has no room for more work.
    pub fn is_saturated(&self) -> bool {
        self.nodes.iter().any(|it| it.busy >= SATURATED)
    }

    /// What limits the run.
    pub fn cause(&self) -> Cause {
        self.trial.design.as_ref().map_or_else(|| self.of_servers(), |it| self.of_design(it))
    }

    /// Says which node is busiest, if any is.
    pub fn busiest(&self) -> Option<String> {
        let top = self.nodes.iter().filter(|it| it.busy > 0).max_by_key(|it| it.busy)?;
        Some(format!("The busiest node is {}, at {}.", self.name(top.node), show_busy(top.busy)))
    }

    fn of_servers(&self) -> Cause {
        let Trial { run, scenario, .. } = self.trial;
        let backlog = run.truth().and_then(|truth| truth.longest_backlog());
        if let Some((ends, wait)) = backlog.filter(|(_, wait)| *wait > SLICE / 4) {
            let ([from, to], wait) =
                (ends.map(|it| run.cast().name(it).to_string()), show_time(wait));
            let words =
                format!("The link from {from} to {to} is full, with {wait} of data to send.");
            return cause("link", Some(&from), words);
        }
        match self.nodes.iter().max_by_key(|it| it.busy).filter(|it| it.busy >= CROWDED) {
            Some(top) => {
                let (state, busy) = (state(top.busy), show_busy(top.busy));
                let words = format!("{} {state}: it is {busy} busy.", self.name(top.node));
                cause("workers", Some(run.cast().name(top.node)), words)
            }
            None => {
                let limit = scenario.entry.bottleneck(&scenario.setup);
                let limit = limit.map(|it| format!("Its limit: {}.", it.trim_end_matches('.')));
                self.nothing(Vec::from_iter(limit.or_else(|| farthest(&scenario.setup))))
            }
        }
    }

    fn of_design(&self, design: &Blueprint) -> Cause {
        let part_of = |node| design.parts.iter().position(|part| part.nodes.contains(&node));
        let backlog = self.trial.backlog().and_then(|(node, _)| part_of(node));
        let backed_up = backlog.map(|it| &design.parts[it]).filter(|it| it.kind == Kind::Queue);
        let giving_up = || Some(hidden::dead_letters(&*self.trial.run, design, &[])?.0);
        if let Some(queue) = backed_up.or_else(giving_up) {
            return self.behind(design, queue);
        }
        if let Some(cause) = self.lagging(design) {
            return cause;
        }
        let awaited = design.awaited_by(0);
        let busiest = self.busiest_of(design, &awaited).or(backlog);
        let last = busiest.map(|part| self.follow(design, part));
        let busy = last.map_or(0, |part| self.top(&design.parts[part]).busy);
        let is_refusing = last.is_some_and(|part| self.refused(&design.parts[part]) > 0);
        let guard = awaited.iter().find_map(|part| self.guard(design, &design.parts[*part]));
        match (guard, last) {
            (Some(it), _) if busy < SATURATED || it.kind == "rate_limit" && !is_refusing => it,
            (_, Some(part)) if busy >= CROWDED || is_refusing => self.saturated(design, part),
            _ => self.nothing(other_reasons(design, &awaited, &self.trial.scenario.setup)),
        }
    }

    /// Names a replica that has free connections, and yet falls further and further behind.
    fn lagging(&self, design: &Blueprint) -> Option<Cause> {
        let (node, length) = self.trial.backlog()?;
        let part = design.parts.iter().find(|part| part.nodes.contains(&node))?;
        let Details::Database(rules) = part.details else { return None };
        let unapplied = hidden::count(&*self.trial.run, node, "unapplied");
        (2 * unapplied > length.into() && self.top(part).busy < SATURATED).then(|| {
            let (name, time) = (self.name(node), show_time(rules.apply));
            let words = format!("{name} falls behind: it applies one write at a time, in {time}.");
            cause("hot_node", Some(&part.name), words)
        })
    }

    /// The cause of a queue's backlog, or of its dead letters.
    fn behind(&self, design: &Blueprint, queue: &Part) -> Cause {
        let consumers: Vec<usize> = queue.calls.iter().map(|call| call.callee).collect();
        let Some(consumer) = self.busiest_of(design, &consumers) else {
            let words = format!("No consumer takes the messages of {}.", queue.name);
            return cause("consumers", Some(&queue.name), words);
        };
        let behind = Vec::from_iter(consumers.iter().flat_map(|it| design.awaited_by(*it)));
        let last = self.follow(design, self.busiest_of(design, &behind).unwrap_or(consumer));
        let (last_part, name) = (&design.parts[last], &design.parts[consumer].name);
        let inner = if self.top(last_part).busy >= CROWDED || self.refused(last_part) > 0 {
            self.saturated(design, last)
        } else {
            let why = format!("Each worker of {name} gets one message for each round trip to it.");
            let words = [why].into_iter().chain(farthest(&self.trial.scenario.setup));
            cause("none", Some(name), Vec::from_iter(words).join(" "))
        };
        let words = format!("The consumers of {} fall behind. {}", queue.name, inner.words);
        let kind = if inner.kind == AUTOSCALING { AUTOSCALING } else { "consumers" };
        cause(kind, inner.part.as_deref(), words)
    }

    /// Follows the calls of a part to the callee that keeps it busy, if one does.
    fn follow(&self, design: &Blueprint, mut index: usize) -> usize {
        while let Details::Service(rules) = design.parts[index].details
            && rules.is_blocking
        {
            let part = &design.parts[index];
            let workers = part.workers.map_or(0, |it| it.count);
            let running = self.of_part(part).map(|it| it.busy * workers).sum::<u32>() / 1_000;
            let mut callees = design.awaited_by(index);
            callees.retain(|callee| {
                let (other, busy) = (&design.parts[*callee], self.top(&design.parts[*callee]).busy);
                let waiting = self.of_part(other).map(|it| it.waiting).sum::<u32>();
                // It is as busy, or a good part of the caller's workers waits in its queues.
                let holds_up = busy + 20 >= self.top(part).busy || waiting * 4 >= running;
                *callee != index && other.kind != Kind::Queue && busy >= CROWDED && holds_up
            });
            let Some(callee) = self.busiest_of(design, &callees) else { break };
            index = callee;
        }
        index
    }

    /// Describes a part that no callee keeps busy.
    fn saturated(&self, design: &Blueprint, index: usize) -> Cause {
        let part = &design.parts[index];
        let (name, top) = (&part.name, self.top(part));
        let (state, busy) = (state(top.busy), show_busy(top.busy));
        let others = self.mean(part, |node| node != top.node).filter(|it| has_room(*it, top.busy));

        let (kind, mut words) = match (self.hot_region(part), others) {
            (Some(place), _) => ("hot_node", format!("{name} {state} {place}.")),
            (None, Some(others)) => {
                let (node, others) = (self.name(top.node), show_busy(others));
                let rest = format!("and its other nodes are {others} busy on average");
                ("hot_node", format!("{name} {state} at one node: {node} is {busy} busy, {rest}."))
            }
            (None, None) => {
                let what = match part.kind {
                    Kind::Database => "its connections are",
                    Kind::Service => "its workers are",
                    _ => "it is",
                };
                ("workers", format!("{name} {state}: {what} {busy} busy."))
            }
        };
        if self.mostly_waits(part) {
            words += " Its workers mostly wait for calls, so more of them would help.";
        }
        let waiting = design.parts.iter().enumerate().find(|(other, caller)| {
            let is_stuck = self.top(caller).busy >= CROWDED && self.mostly_waits(caller);
            *other != index && is_stuck && self.follow(design, *other) == index
        });
        if let Some((_, Part { name: caller, .. })) = waiting {
            words += &format!(" {caller} is busy because its workers wait for {name}.");
        }
        match self.idle_autoscaler(part) {
            Some(why) => cause(AUTOSCALING, Some(name), format!("{words} {why}")),
            None => cause(kind, Some(name), words),
        }
    }

    /// Says where a service is busy, if all its nodes of one region are and the others have room.
    fn hot_region(&self, part: &Part) -> Option<String> {
        let (regions, top) = (self.trial.scenario.setup.regions(), self.top(part));
        let home = regions.iter().find(|it| it.nodes.contains(&top.node))?;
        let here = self.mean(part, |node| home.nodes.contains(&node))?;
        let away = self.mean(part, |node| !home.nodes.contains(&node))?;
        let is_hot =
            part.kind == Kind::Service && !has_room(here, top.busy) && has_room(away, here);
        let [here, away] = [here, away].map(show_busy);
        is_hot.then(|| format!("in {}: it is {here} busy there, and {away} elsewhere", home.name))
    }

    /// Says why autoscaling has started no replica of a part, if more time would not change that.
    fn idle_autoscaler(&self, part: &Part) -> Option<String> {
        let size = self.existing(part).count() as u32;
        let rules = part.scaling().filter(|it| it.least == size && size < part.copies)?;
        let busy = self.mean(part, |_| true)?;
        (rules.need(size, u64::from(busy) * 1_000) <= size).then(|| {
            let (busy, target) = (show_busy(busy), show_share(rules.target.into()));
            format!(
                "Autoscaling starts no replica, because the mean of {busy} is not well above its \
                 target of {target}."
            )
        })
    }

    /// The mean busy share of some existing nodes of a part.
    fn mean(&self, part: &Part, is_chosen: impl Fn(NodeId) -> bool) -> Option<u32> {
        let chosen = Vec::from_iter(self.existing(part).filter(|it| is_chosen(it.node)));
        chosen.iter().map(|it| it.busy).sum::<u32>().checked_div(chosen.len() as u32)
    }

    /// Returns true if the workers of a service hold a request for much longer than its own work.
    fn mostly_waits(&self, part: &Part) -> bool {
        let (Details::Service(rules), Some(workers)) = (part.details, part.workers) else {
            return false;
        };
        let usage = self.trial.run.truth().and_then(|truth| truth.usage(self.top(part).node));
        let top = self.top(part);
        // By Little's law, the time with a worker is to the latency as those requests are to all.
        let running = u64::from(top.busy * workers.count);
        let all = running + u64::from(top.waiting) * 1_000;
        let held = usage.and_then(|it| (it.latency? * running).checked_div(all));
        rules.is_blocking && !part.calls.is_empty() && held > Some(3 * workers.time.mean())
    }

    /// The rate limit or the bulkhead of a part, if it has caused a good share of the errors.
    fn guard(&self, design: &Blueprint, part: &Part) -> Option<Cause> {
        let (name, refused) = (&part.name, self.refused(part));
        if refused == 0 || refused * 4 < self.trial.total(Metric::Errors) {
            return None;
        }
        if let Details::Balancer(rules) = part.details
            && let Some(limit) = rules.limit
        {
            let each = if part.nodes.len() > 1 { " at each replica" } else { "" };
            let words = format!("{name} is at its rate limit of {}{each}.", show_rate(limit));
            return Some(cause("rate_limit", Some(name), words));
        }
        let guarded = part.calls.iter().filter_map(|it| Some((it.guards.bulkhead?, it.callee)));
        let (most, callee) = guarded.min().filter(|_| self.top(part).busy < SATURATED)?;
        let callee = &design.parts[callee].name;
        let words = format!("The bulkhead of {name} is full: {most} open calls to {callee}.");
        Some(cause("bulkhead", Some(name), words))
    }

    fn nothing(&self, reasons: Vec<String>) -> Cause {
        let words = ["Nothing is saturated.".to_string()].into_iter().chain(self.busiest());
        cause("none", None, Vec::from_iter(words.chain(reasons)).join(" "))
    }

    fn of_part(&self, part: &Part) -> impl Iterator<Item = NodeUsage> {
        part.nodes.iter().map(|node| self.nodes[node.index()])
    }

    /// The nodes of a part without those that autoscaling has not started.
    fn existing(&self, part: &Part) -> impl Iterator<Item = NodeUsage> {
        let stacks = self.trial.run.board().stacks;
        self.of_part(part)
            .filter(move |it| stacks.iter().any(|stack| stack.nodes.contains(&it.node)))
    }

    fn top(&self, part: &Part) -> NodeUsage {
        self.of_part(part).max_by_key(|it| it.busy).unwrap_or(self.nodes[0])
    }

    fn refused(&self, part: &Part) -> u64 {
        self.of_part(part).map(|it| it.refused).sum()
    }

    fn busiest_of(&self, design: &Blueprint, parts: &[usize]) -> Option<usize> {
        let working = parts.iter().copied().filter(|it| design.parts[*it].workers.is_some());
        working.max_by_key(|it| self.top(&design.parts[*it]).busy)
    }

    /// The name of a node, with its role if its peers have others: `n1 (leader)`.
    fn name(&self, node: NodeId) -> String {
        let run = &*self.trial.run;
        let part =
            self.trial.design.iter().flat_map(|it| &it.parts).find(|it| it.nodes.contains(&node));
        let peers: Vec<NodeId> = match part {
            Some(part) => self.existing(part).map(|it| it.node).collect(),
            None => run.names().servers().collect(),
        };
        let (name, role) = (run.cast().name(node).to_string(), run.node(node).view.role);
        let is_plain = name.eq_ignore_ascii_case(role)
            || peers.iter().all(|it| run.node(*it).view.role == role);
        if is_plain { name } else { format!("{name} ({role})") }
    }
}

fn cause(kind: &str, part: Option<&str>, words: String) -> Cause {
    Cause { kind: kind.to_string(), part: part.map(str::to_string), words }
}

/// Returns true if a busy share is well below another.
fn has_room(busy: u32, beside: u32) -> bool {
    busy * 4 < beside * 3
}

fn state(busy: u32) -> &'static str {
    if busy >= SATURATED { "saturates" } else { "makes requests wait" }
}

/// What can break a goal of a design without any load.
fn other_reasons(design: &Blueprint, awaited: &[usize], setup: &Setup) -> Vec<String> {
    let parts = || awaited.iter().map(|part| &design.parts[*part]);
    let mut reasons = Vec::new();
    for part in parts() {
        let name = &part.name;
        reasons.extend(match part.details {
            Details::Service(rules) if rules.errors > 0 => {
                Some(format!("{name} fails {} of its requests.", show_share(rules.errors.into())))
            }
            _ => None,
        });
    }
    let times = parts().filter_map(|part| Some((part.workers?.time.mean(), &part.name)));
    reasons.extend(times.max().map(|(mean, name)| {
        format!("The longest work is that of {name}, with {} on average.", show_time(mean))
    }));
    reasons.extend(farthest(setup));
    reasons
}

/// Names the longest round trip between two regions.
fn farthest(setup: &Setup) -> Option<String> {
    let mut regions = setup.regions();
    regions.retain(|region| !region.nodes.is_empty());
    let pairs =
        regions.iter().enumerate().flat_map(|(at, b)| regions[..at].iter().map(move |a| (a, b)));
    let trips = pairs.map(|(a, b)| (2 * a.delay_to(b).longest(), &a.name, &b.name));
    let (trip, a, b): (Time, _, _) = trips.max()?;
    Some(format!("A round trip between {a} and {b} takes up to {}.", show_time(trip)))
}
