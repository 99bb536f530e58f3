//! The cards of the nodes, and those of the stacks that they form.

use std::rc::Rc;

use super::super::server::millis;
use super::super::users;
use super::machine::{Machine, Own};
use super::node::{Node, authority, lost_writes};
use super::nodes::Nodes;
use super::plan::Plan;
use interleave_blocks::phrases::counted;
use interleave_design::{CONTROL, Details, Gap, Kind};
use interleave_model::types::{NodeId, SECOND};
use interleave_model::view::{Board, Card, CardLine, Icon, Stack, Tone};
use interleave_sim::meter::Metric;
use interleave_sim::truth::Truth;

pub const TOPICS: &[&str] = &[
    "rate",
    "failed",
    "answered",
    "typical",
    "slowest",
    "stale",
    "lost",
    "warning",
    "policy",
    "healthy",
    "busy",
    "latency",
    "queue",
    "breaker",
    "hits",
    "keys",
    "behind",
    "oldest",
    "dead",
    "starting",
    "decisions",
];

/// From this busy share on, in per cent, a card warns.
const CROWDED: u32 = 90;
/// From this many waiting requests on, a part is overloaded.
const BACKLOG: u32 = 10;

/// Everything that a picture may know.
#[derive(Clone, Copy)]
pub struct Sight<'a> {
    pub plan: &'a Plan,
    pub states: &'a [Rc<Node>],
    pub up: &'a [bool],
    pub truth: Truth<'a>,
}

impl<'a> Sight<'a> {
    /// Puts the cards, the stacks and the calls between them on the board.
    pub fn fill(self, board: &mut Board) {
        let plan = self.plan;
        let absent = self.control().map_or(Nodes::NONE, |it| it.directory.absent);
        // The part and the nodes of each stack.
        let mut groups: Vec<(usize, Nodes)> = Vec::new();
        for (index, part) in plan.blueprint.parts.iter().enumerate() {
            for node in &part.nodes {
                board.cards[node.index()] = self.card(index, Nodes::one(*node));
            }
            for all in plan.by_region(index) {
                // A stack always has a node, so that it keeps its place.
                let nodes = Some(all - absent).filter(|it| !it.is_empty());
                let nodes = nodes.unwrap_or_else(|| all.iter().take(1).collect());
                let (name, room) = (part.name.clone(), all.len() as usize);
                let card = match nodes.iter().next().filter(|_| nodes.len() == 1) {
                    Some(only) => board.cards[only.index()].clone(),
                    None => self.card(index, nodes),
                };
                board.stacks.push(Stack {
                    name,
                    nodes: nodes.iter().collect(),
                    room,
                    card,
                    is_minor: false,
                });
                groups.push((index, all));
            }
        }
        for node in absent.iter() {
            board.cards[node.index()] = Card::new(Icon::Server, "not started", Tone::Neutral);
        }
        if let Some((node, control)) = plan.blueprint.control.zip(self.control()) {
            let card = Card::new(Icon::Watcher, "", Tone::Neutral).about("decisions");
            let card = card.text(counted(control.failovers, "failover"), Tone::Neutral);
            board.cards[node.index()] = card.clone();
            board.stacks.push(Stack {
                name: CONTROL.to_string(),
                nodes: vec![node],
                room: 1,
                card,
                is_minor: true,
            });
        }
        self.join(board, &groups);
    }

    /// Adds the calls between stacks, and the replication between regions.
    fn join(self, board: &mut Board, groups: &[(usize, Nodes)]) {
        let plan = self.plan;
        let stacks_of = |part: usize| (0..groups.len()).filter(move |it| groups[*it].0 == part);
        for (from, (part, nodes)) in groups.iter().enumerate() {
            let near = nodes.iter().next().map_or(Nodes::ALL, |node| plan.near(node));
            for callee in plan.part(*part).calls.iter().flat_map(|call| call.parts()) {
                let primaries =
                    plan.shards.iter().filter(|it| it.part == callee).map(|it| it.first_primary);
                let usual = plan.nodes(callee).preferring(near) | primaries.collect();
                for to in stacks_of(callee) {
                    let is_usual = !(groups[to].1 & usual).is_empty();
                    let list = if is_usual { &mut board.arrows } else { &mut board.standbys };
                    if !list.contains(&(from, to)) {
                        list.push((from, to));
                    }
                }
            }
            if plan.part(*part).kind == Kind::Database {
                let is_first = stacks_of(*part).next() == Some(from);
                let list = if is_first { &mut board.arrows } else { &mut board.standbys };
                list.extend(stacks_of(*part).filter(|to| *to > from).map(|to| (from, to)));
            }
        }
    }

    fn control(self) -> Option<&'a super::control::Control> {
        match &*self.states[self.plan.blueprint.control?.index()] {
            Node::Control(control) => Some(control),
            _ => None,
        }
    }

    fn machines(self, nodes: Nodes) -> impl Iterator<Item = (NodeId, &'a Machine)> {
        nodes.iter().filter_map(move |node| Some((node, self.states[node.index()].machine()?)))
    }

    /// The card of some nodes of a part.
    fn card(self, index: usize, nodes: Nodes) -> Card {
        let (part, running) = (self.plan.part(index), nodes.filter(|node| self.up[node.index()]));
        let mut card = match part.details {
            Details::Users => self.users(),
            Details::Balancer(rules) => self.balancer(rules.policy, running),
            Details::Service(_) => self.service(running),
            Details::Cache(rules) => self.cache(u64::from(rules.capacity * nodes.len()), running),
            Details::Database(_) => self.database(nodes, running, part.nodes.len() == 1),
            Details::Queue(_) => self.queue(nodes),
        };
        card.order = TOPICS;
        if let Some(call) = self.machines(running).find_map(|(_, it)| it.caller.broken_off().next())
        {
            let callee = &self.plan.part(part.calls[call].callee).name;
            card.push_front(
                "breaker",
                CardLine::Text(format!("{callee}: breaker open"), Tone::Trying),
            );
        }
        if let Some(gap) = self.plan.gaps[index] {
            let text = match gap {
                Gap::NotCalled => "nothing calls it",
                Gap::CallsNothing => "calls nothing",
            };
            card.push_front("warning", CardLine::Text(text.to_string(), Tone::Trying));
            card.tone = Tone::Trying;
        }
        for (place, (topic, line)) in card.take_lines().into_iter().enumerate() {
            match place < Card::LINES_MAX {
                true => card.push(topic, line),
                false => card.offer(topic, line),
            }
        }
        card
    }

    /// The rate in the head, and below it how long users wait and the worst that has happened to them.
    fn users(self) -> Card {
        let (truth, mut card) = (self.truth, users::with_load(users::card(), self.truth));
        let (answered, errors) = (truth.total(Metric::Answered), truth.total(Metric::Errors));
        if answered + errors == 0 {
            return card;
        }
        card.take_lines().into_iter().take(1).for_each(|(topic, line)| card.offer(topic, line));
        card.role = format!("{}/s", truth.rate());

        let p99 = (answered > 0).then(|| millis(truth.total(Metric::Percentile(99))));
        let p99 = p99.map_or("no answers".to_string(), |time| format!("p99 {time}"));
        let (mut card, fails_now) =
            (card.about("latency").text(p99, Tone::Neutral), truth.recent().errors > 0);
        if fails_now {
            card.tone = Tone::Violated;
            card.push_front("failed", users::failed(truth));
        }
        let stale = truth.meter().map_or(0, |meter| meter.stale_reads().0);
        let lost = lost_writes(self.plan, self.states);
        for (topic, count, noun) in [("lost", lost, "lost write"), ("stale", stale, "stale read")] {
            match count {
                0 => card.offer(topic, CardLine::Text(format!("no {noun}"), Tone::Settled)),
                _ => card.push(topic, CardLine::Text(counted(count, noun), Tone::Violated)),
            }
        }
        if !fails_now {
            card.push("failed", users::failed(truth));
        }
        card
    }

    fn balancer(self, policy: &str, nodes: Nodes) -> Card {
        let card = Card::new(Icon::Balancer, "", Tone::Following).about("policy");
        let card = card.text(policy.replace('_', " "), Tone::Neutral);
        let down =
            self.machines(nodes).fold(Nodes::NONE, |all, (_, it)| all | it.caller.routes.down);
        match down.len() {
            0 => {
                card.on_request("healthy", CardLine::Text("all healthy".to_string(), Tone::Settled))
            }
            down => card
                .about("healthy")
                .text(format!("avoids {}", counted(down.into(), "server")), Tone::Trying),
        }
    }

    fn service(self, nodes: Nodes) -> Card {
        let starting = nodes & self.control().map_or(Nodes::NONE, |it| it.directory.starting);
        let line = CardLine::Text(format!("{} starting", starting.len()), Tone::Trying);
        let news = (!starting.is_empty()).then_some(("starting", line));
        self.with_usage(Card::new(Icon::Server, "", Tone::Following), nodes - starting, false, news)
    }

    fn cache(self, capacity: u64, nodes: Nodes) -> Card {
        let (mut hits, mut lookups, mut keys) = (0, 0, 0);
        for (_, machine) in self.machines(nodes) {
            if let Own::Cache(cache) = &machine.own {
                let recent = cache.recent.at(self.truth.now());
                (hits, lookups, keys) = (hits + recent.0, lookups + recent.1, keys + cache.keys());
            }
        }
        let rate = (100 * hits).checked_div(lookups);
        let rate = rate.map_or("no lookups".to_string(), |rate| format!("{rate} % hits"));
        let mut card = Card::new(Icon::Store, "", Tone::Following);
        if let waiting @ BACKLOG.. = self.waiting(nodes) {
            card = Card::new(Icon::Store, "", Tone::Violated).about("queue").queue(waiting, 0);
        }
        let card = card.about("hits").text(rate, Tone::Neutral);
        card.about("keys").text(format!("{keys} of {capacity} keys"), Tone::Neutral)
    }

    fn database(self, nodes: Nodes, running: Nodes, is_alone: bool) -> Card {
        let databases =
            || nodes.iter().filter_map(|node| Some((node, self.states[node.index()].database()?)));
        let (role, tone) = match databases().filter(|(_, it)| it.is_primary).count() {
            _ if is_alone => ("", Tone::Following),
            0 if nodes.len() == 1 => ("replica", Tone::Following),
            0 => ("replicas", Tone::Following),
            _ if nodes.len() == 1 => ("primary", Tone::Leading),
            _ => ("", Tone::Following),
        };
        let behind = databases().filter(|(_, it)| !it.is_primary).filter_map(|(node, it)| {
            let (_, primary) = authority(self.plan, self.plan.shard_of(node)?, self.states)?;
            let shared = it.store.position.min(primary.store.end_of(it.store.epoch));
            Some(primary.store.position.saturating_sub(shared))
        });
        let behind = behind.max().map(|writes| match writes {
            0 => CardLine::Text("up to date".to_string(), Tone::Settled),
            _ => CardLine::Text(counted(writes, "write") + " behind", Tone::Trying),
        });
        self.with_usage(
            Card::new(Icon::Store, role, tone),
            running,
            true,
            behind.map(|it| ("behind", it)),
        )
    }

    fn queue(self, nodes: Nodes) -> Card {
        let (mut waiting, mut dead, mut age) = (0, 0, None);
        for (_, machine) in self.machines(nodes) {
            if let Own::Queue(queue) = &machine.own {
                (waiting, dead) = (waiting + queue.waiting(), dead + queue.dead_letters);
                age = age.max(queue.oldest().map(|since| self.truth.now() - since));
            }
        }
        let (oldest, tone) = match age {
            None => ("empty".to_string(), Tone::Neutral),
            Some(age @ ..SECOND) => (format!("oldest {}", millis(age)), Tone::Neutral),
            Some(age) => (
                format!("oldest {}.{} s", age / SECOND, age % SECOND / (SECOND / 10)),
                Tone::Trying,
            ),
        };
        let border = if tone == Tone::Trying { tone } else { Tone::Following };
        let mut card = Card::new(Icon::Queue, "", border).about("oldest").text(oldest, tone);
        if dead > 0 {
            card = card.about("dead").text(counted(dead, "dead letter"), Tone::Violated);
        }
        card.about("queue").queue(waiting, 0)
    }

    fn waiting(self, nodes: Nodes) -> u32 {
        self.machines(nodes).map(|(_, it)| it.jobs.station.waiting().len() as u32).sum()
    }

    /// Adds how busy the workers were in the last second, some news, and their latency. A queue that
    /// matters comes first. Nodes with different tasks are represented by the busiest.
    fn with_usage(
        self,
        mut card: Card,
        nodes: Nodes,
        shows_busiest: bool,
        news: Option<(&'static str, CardLine)>,
    ) -> Card {
        let usages =
            Vec::from_iter(nodes.iter().map(|it| self.truth.recent_usage(it).unwrap_or_default()));
        let shares = usages.iter().map(|usage| usage.busy_permille / 10);
        let busy =
            if shows_busiest { shares.max() } else { shares.sum::<u32>().checked_div(nodes.len()) };
        let (busy, waiting) = (busy.unwrap_or(0), self.waiting(nodes));
        let queue = CardLine::Queue { waiting, late: 0 };
        match waiting >= BACKLOG || busy >= CROWDED && waiting > 0 {
            true => card.push("queue", queue),
            false => card.offer("queue", queue),
        }
        match (waiting, busy) {
            (BACKLOG.., _) => card.tone = Tone::Violated,
            (_, CROWDED..) => card.tone = Tone::Trying,
            _ => {}
        }

        if nodes.is_empty() {
            news.into_iter().for_each(|(topic, line)| card.push(topic, line));
            return card.on_request("busy", CardLine::Text("0 % busy".to_string(), Tone::Neutral));
        }
        let tone = if busy >= CROWDED { Tone::Trying } else { Tone::Neutral };
        card.push("busy", CardLine::Text(format!("{busy} % busy"), tone));
        news.into_iter().for_each(|(topic, line)| card.push(topic, line));
        let latency = usages.iter().filter_map(|usage| usage.latency).max();
        let otherwise = if busy == 0 { "idle" } else { "no answers" };
        let latency =
            latency.map_or(otherwise.to_string(), |time| format!("takes {}", millis(time)));
        card.about("latency").text(latency, Tone::Neutral)
    }
}
