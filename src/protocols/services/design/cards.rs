//! The cards of the nodes, and those of the stacks that they form.

use std::rc::Rc;

use super::super::server::millis;
use super::super::users::{self, USERS};
use super::machine::{Machine, Own};
use super::node::{Node, authority, lost_writes};
use super::nodes::Nodes;
use super::plan::Plan;
use crate::blueprint::{CONTROL, Details, Gap, Kind};
use crate::protocols::blocks::phrases::counted;
use crate::sim::truth::Truth;
use crate::types::{NodeId, SECOND, Span};
use crate::view::{Board, Card, CardLine, Chip, Icon, Stack, Tone};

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
                let (name, room, card) =
                    (part.name.clone(), all.len() as usize, self.card(index, nodes));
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
        board.arrows = self.arrows(&groups);
        let first = |stack: usize| board.stacks[stack].nodes[0];
        board.links =
            Some(board.arrows.iter().map(|(from, to)| (first(*from), first(*to))).collect());
    }

    /// The calls that are made while all is well, and the replication between regions.
    fn arrows(self, groups: &[(usize, Nodes)]) -> Vec<(usize, usize)> {
        let (plan, mut arrows) = (self.plan, Vec::new());
        let stacks_of = |part: usize| (0..groups.len()).filter(move |it| groups[*it].0 == part);
        for (from, (part, nodes)) in groups.iter().enumerate() {
            let near = nodes.iter().next().map_or(Nodes::ALL, |node| plan.near(node));
            for callee in plan.part(*part).calls.iter().flat_map(|call| call.parts()) {
                let primaries =
                    plan.shards.iter().filter(|it| it.part == callee).map(|it| it.first_primary);
                let usual = plan.nodes(callee).preferring(near) | primaries.collect();
                let used = stacks_of(callee).filter(|to| !(groups[*to].1 & usual).is_empty());
                arrows.extend(Vec::from_iter(
                    used.map(|to| (from, to)).filter(|it| !arrows.contains(it)),
                ));
            }
            if plan.part(*part).kind == Kind::Database && stacks_of(*part).next() == Some(from) {
                arrows.extend(stacks_of(*part).skip(1).map(|to| (from, to)));
            }
        }
        arrows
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
            Details::Database(_) => self.database(nodes, running),
            Details::Queue(_) => self.queue(nodes),
        };
        if let Some(call) = self.machines(running).find_map(|(_, it)| it.caller.broken_off().next())
        {
            let callee = &self.plan.part(part.calls[call].callee).name;
            card.push_front(
                "breaker",
                CardLine::Text(format!("{callee}: breaker open"), Tone::Suspect),
            );
        }
        if let Some(gap) = self.plan.gaps[index] {
            let text = match gap {
                Gap::NotCalled => "nothing calls it",
                Gap::CallsNothing => "calls nothing",
            };
            card.push_front("warning", CardLine::Text(text.to_string(), Tone::Suspect));
        }
        for (place, (topic, line)) in card.take_lines().into_iter().enumerate() {
            match place < Card::LINES_MAX {
                true => card.push(topic, line),
                false => card.offer(topic, line),
            }
        }
        card
    }

    fn users(self) -> Card {
        let mut card = users::with_load(users::card(), self.truth);
        let stale = self.states[USERS.index()].users().map_or(0, |users| users.stale_reads);
        let lost = lost_writes(self.plan, self.states);
        for (topic, count, noun) in [("lost", lost, "lost write"), ("stale", stale, "stale read")] {
            match count {
                0 => card.offer(topic, CardLine::Text(format!("no {noun}"), Tone::Settled)),
                _ => card.push(topic, CardLine::Text(counted(count, noun), Tone::Violated)),
            }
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
                .text(format!("avoids {}", counted(down.into(), "server")), Tone::Suspect),
        }
    }

    fn service(self, nodes: Nodes) -> Card {
        let starting = nodes & self.control().map_or(Nodes::NONE, |it| it.directory.starting);
        let card =
            self.with_usage(Card::new(Icon::Server, "", Tone::Following), nodes - starting, false);
        match starting.len() {
            0 => card,
            count => card.about("starting").text(format!("{count} starting"), Tone::Trying),
        }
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
        let card = Card::new(Icon::Store, "", Tone::Following)
            .about("hits")
            .value(Chip::new(rate, Tone::Neutral));
        let card = card.about("keys").text(format!("{keys} of {capacity} keys"), Tone::Neutral);
        match self.waiting(nodes) {
            0..10 => card,
            waiting => card.about("queue").queue(waiting, 0),
        }
    }

    fn database(self, nodes: Nodes, running: Nodes) -> Card {
        let databases =
            || nodes.iter().filter_map(|node| Some((node, self.states[node.index()].database()?)));
        let (role, tone) = match databases().filter(|(_, it)| it.is_primary).count() {
            0 if nodes.len() == 1 => ("replica", Tone::Following),
            0 => ("replicas", Tone::Following),
            _ if nodes.len() == 1 => ("primary", Tone::Leading),
            _ => ("", Tone::Leading),
        };
        let mut card = self.with_usage(Card::new(Icon::Store, role, tone), running, true);
        let behind = databases().filter(|(_, it)| !it.is_primary).filter_map(|(node, it)| {
            let (_, primary) = authority(self.plan, self.plan.shard_of(node)?, self.states)?;
            let shared = it.store.position.min(primary.store.end_of(it.store.epoch));
            Some(primary.store.position.saturating_sub(shared))
        });
        match behind.max() {
            Some(0) => card.push("behind", CardLine::Text("up to date".to_string(), Tone::Settled)),
            Some(writes) => card.push(
                "behind",
                CardLine::Text(counted(writes, "write") + " behind", Tone::Suspect),
            ),
            None => {}
        }
        card
    }

    fn queue(self, nodes: Nodes) -> Card {
        let (mut waiting, mut dead, mut age) = (0, 0, None);
        for (_, machine) in self.machines(nodes) {
            if let Own::Queue(queue) = &machine.own {
                (waiting, dead) = (waiting + queue.waiting(), dead + queue.dead_letters);
                age = age.max(queue.oldest().map(|since| self.truth.now() - since));
            }
        }
        let oldest = match age {
            None => Chip::new("empty", Tone::Neutral),
            Some(age @ ..SECOND) => Chip::new(format!("oldest {}", millis(age)), Tone::Neutral),
            Some(age) => {
                Chip::new(format!("oldest {}", Span(age - age % (SECOND / 10))), Tone::Suspect)
            }
        };
        let mut card = Card::new(Icon::Queue, "", Tone::Following).about("oldest").value(oldest);
        if waiting > 0 {
            card = card.about("queue").queue(waiting, 0);
        }
        if dead > 0 {
            card = card.about("dead").text(counted(dead, "dead letter"), Tone::Violated);
        }
        card
    }

    fn waiting(self, nodes: Nodes) -> u32 {
        self.machines(nodes).map(|(_, it)| it.jobs.station.waiting().len() as u32).sum()
    }

    /// Adds how busy the workers were in the last second, and their queue or their latency. Nodes
    /// with different tasks are represented by the busiest.
    fn with_usage(self, card: Card, nodes: Nodes, shows_busiest: bool) -> Card {
        let usages =
            Vec::from_iter(nodes.iter().map(|it| self.truth.recent_usage(it).unwrap_or_default()));
        let shares = usages.iter().map(|usage| usage.busy_permille / 10);
        let busy =
            if shows_busiest { shares.max() } else { shares.sum::<u32>().checked_div(nodes.len()) };
        let busy = busy.unwrap_or(0);
        let tone = if busy >= CROWDED { Tone::Suspect } else { Tone::Neutral };
        let card = card.about("busy").value(Chip::new(format!("{busy} % busy"), tone));

        let latency = usages.iter().filter_map(|usage| usage.latency).max();
        let latency =
            latency.map_or("no answers".to_string(), |time| format!("takes {}", millis(time)));
        let latency = CardLine::Text(latency, Tone::Neutral);
        match self.waiting(nodes) {
            waiting @ 1.. if busy >= CROWDED || waiting >= 10 => {
                card.about("queue").queue(waiting, 0).on_request("latency", latency)
            }
            waiting => {
                let mut card = card.on_request("queue", CardLine::Queue { waiting, late: 0 });
                card.push("latency", latency);
                card
            }
        }
    }
}
