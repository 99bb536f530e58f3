//! Draws a moment of a stage with groups.

use super::delays::Delays;
use super::frames::Framed;
use super::graph::{Bond, Graph};
use super::route::Route;
use super::stacks;
use crate::faults::{self, Trouble};
use crate::network::card::{Condition, Face, role_in_full};
#[cfg(target_arch = "wasm32")]
use crate::network::layout::Head;
use crate::network::layout::{Grouping, Places};
use crate::network::space::Space;
use crate::network::way::arrowhead;
use crate::scene::{LinkPair, Scene};
use crate::{Colour, Element, Point, client, sides};
use interleave_model::types::NodeId;
use interleave_model::view::CardLine;
use interleave_sim::region::Region;

/// The groups of a layout.
#[derive(Debug)]
pub struct Picture {
    graph: Graph,
    routes: Vec<Route>,
    frames: Vec<Framed>,
    delays: Delays,
    /// The index of each node's card.
    cards: Vec<Option<usize>>,
    /// For each pair of cards, the index of the route between them.
    joined: Vec<Option<u16>>,
}

/// The links that a route stands for.
#[derive(Clone, Copy, Default)]
struct Bundle<'a> {
    all: usize,
    troubled: usize,
    /// The first link without any trouble, and the first with some.
    sound: Option<&'a LinkPair>,
    worst: Option<(&'a LinkPair, Trouble)>,
}

impl Picture {
    pub fn new(graph: Graph, routes: Vec<Route>, frames: Vec<Framed>, delays: Delays) -> Picture {
        let count = graph.vertices.len();
        let (mut cards, mut joined) = (Vec::new(), vec![None; count * count]);
        for (card, vertex) in graph.vertices.iter().enumerate() {
            for node in &vertex.nodes {
                cards.resize(cards.len().max(node.index() + 1), None);
                cards[node.index()] = Some(card);
            }
        }
        for (nth, Route { edge, .. }) in routes.iter().enumerate() {
            joined[edge.from * count + edge.to] = Some(nth as u16);
            joined[edge.to * count + edge.from] = Some(nth as u16);
        }
        Picture { graph, routes, frames, delays, cards, joined }
    }

    fn card(&self, node: NodeId) -> Option<usize> {
        *self.cards.get(node.index())?
    }

    /// The index of the route between the cards of two nodes.
    fn route(&self, a: NodeId, b: NodeId) -> Option<usize> {
        self.joined[self.card(a)? * self.graph.vertices.len() + self.card(b)?].map(usize::from)
    }

    /// Each route that is always drawn, with its links.
    fn bundles<'a>(&self, scene: &'a Scene) -> impl Iterator<Item = (&Route, Bundle<'a>)> {
        let mut bundles = vec![Bundle::default(); self.routes.len()];
        let common = faults::everywhere(scene);
        for link in scene.links.iter() {
            let Some(bundle) = self.route(link.a, link.b).map(|nth| &mut bundles[nth]) else {
                continue;
            };
            bundle.all += 1;
            match Trouble::of_pair(link, scene).filter(|it| Some(*it) != common) {
                Some(trouble) => {
                    bundle.troubled += 1;
                    bundle.worst.get_or_insert((link, trouble));
                }
                None => _ = bundle.sound.get_or_insert(link),
            }
        }
        self.routes.iter().zip(bundles).filter(|(route, _)| route.edge.bond != Bond::Standby)
    }

    /// The arrows. A link with a fault draws its own line, and one that has it only for some replicas
    /// says so.
    fn arrows(&self, scene: &Scene, space: &mut Space, over: &mut Vec<Element>) -> [Element; 3] {
        let [mut calls, mut copies, mut heads] = [const { String::new() }; 3];
        for (route, Bundle { all, troubled, sound, worst }) in self.bundles(scene) {
            let is_call = route.edge.bond == Bond::Call;
            if sound.is_some() {
                (if is_call { &mut calls } else { &mut copies }).push_str(&route.path);
            }
            if is_call {
                heads += &arrowhead(&route.leg(false, 1.0).0);
            }
            if let Some((_, trouble)) = worst.filter(|_| troubled < all) {
                let words = format!("{troubled} of {all} {}", trouble.words());
                let label = space.label(&words, false, route.leg(false, 0.5).0[1], (150.0, 50.0));
                over.extend(label.map(|label| label.fill(Colour::Violated)));
            }
        }
        [
            Element::path(calls).stroke(Colour::Link, 1.25).class("calls"),
            Element::path(copies).stroke(Colour::Link, 1.25).dashed(5.0, 3.0),
            Element::path(heads).fill(Colour::Edge),
        ]
    }

    /// Whether each region is wholly on one side of a partition, and all but one side are regions that
    /// are cut off.
    fn explains_partition(&self, scene: &Scene) -> bool {
        let Some(sides) = sides::islands(scene) else { return true };
        let is_region = |members: &&Vec<NodeId>| {
            let is_it = |region: &Region| {
                scene.is_cut_off(region) && members.iter().all(|it| region.nodes.contains(it))
            };
            self.frames.iter().any(|frame| is_it(&frame.region))
        };
        let members = sides::members(&sides);
        members.len() - members.iter().filter(is_region).count() <= 1
    }
}

impl Grouping for Picture {
    fn leg(&self, from: NodeId, to: NodeId, part: f64) -> Option<([Point; 3], f64)> {
        let route = &self.routes[self.route(from, to)?];
        Some(route.leg(self.card(from) != Some(route.edge.from), part))
    }

    fn track(&self, a: NodeId, b: NodeId) -> Option<&str> {
        Some(&self.routes[self.route(a, b)?].path)
    }

    fn links(&self, scene: &Scene) -> Option<Vec<LinkPair>> {
        let link = |(_, it): (_, Bundle<'_>)| it.sound.or(it.worst.map(|it| it.0)).copied();
        self.graph.is_composed.then(|| self.bundles(scene).filter_map(link).collect())
    }

    fn link_name(&self, a: NodeId, b: NodeId) -> Option<String> {
        let edge = self.routes[self.route(a, b)?].edge;
        let [from, to] = [edge.from, edge.to].map(|card| &self.graph.vertices[card].name);
        Some(match edge.bond {
            Bond::Copy => format!("{from} copies its data to another region"),
            Bond::Call | Bond::Standby => format!("{from} calls {to}"),
        })
    }

    fn dress(&self, scene: &Scene, node: NodeId, face: &mut Face) {
        match scene.board.stack_of(node) {
            Some(stack) if scene.board.is_open(stack) => stacks::replica(scene, node, face),
            Some(stack) => *face = stacks::face(scene, stack),
            None if let Some(call) = scene.last_call(node) => {
                face.card = client::card_with_latency(call);
            }
            None => {}
        }
    }

    fn describe(&self, node: NodeId, face: &Face, usual: String) -> String {
        let Face { name, card, condition, .. } = face;
        let role = match condition {
            Condition::Crashed => "crashed".to_string(),
            Condition::Paused => "paused".to_string(),
            Condition::Absent => "not started".to_string(),
            Condition::Running | Condition::Violating => role_in_full(&card.role, &card.detail),
        };
        let mut parts = match self.graph.is_composed {
            true => vec![name.clone(), role.replace("× ", "replicas: ")],
            false => vec![usual],
        };
        if self.graph.is_composed {
            parts.extend(card.lines.iter().map(CardLine::words));
            parts.extend((*condition == Condition::Violating).then(|| "breaks a property".into()));
        }
        let home = self.frames.iter().find(|frame| frame.region.nodes.contains(&node));
        parts.extend(home.map(|frame| format!("in {}", frame.region.name)));
        parts.retain(|part| !part.is_empty());
        parts.join(", ")
    }

    fn annotate(&self, scene: &Scene, places: &Places, space: &mut Space) -> [Vec<Element>; 2] {
        let (mut under, mut over): (Vec<_>, Vec<_>) =
            self.frames.iter().map(|frame| frame.elements(scene)).unzip();
        over.extend(self.delays.elements.iter().cloned());
        over.iter().for_each(|words| space.take_texts(words));
        if !self.graph.is_composed {
            return [under, over];
        }
        let (mut sheets, mut tags) = (Vec::new(), Vec::new());
        for vertex in &self.graph.vertices {
            let card = places.rect(vertex.nodes[0]);
            sheets.extend(stacks::sheets(scene, card, &vertex.nodes));
            tags.extend(stacks::tag(scene, card, &vertex.nodes, places.brief));
        }
        tags.iter().for_each(|tag| space.take_texts(tag));
        over.extend(tags);
        under.extend(self.arrows(scene, space, &mut over));
        under.extend(sheets);
        [under, over]
    }

    fn shows_partition(&self, scene: &Scene) -> bool {
        self.graph.is_composed || self.explains_partition(scene)
    }

    #[cfg(target_arch = "wasm32")]
    fn heads(&self, scene: &Scene) -> Vec<Head> {
        let head = |frame: &Framed| {
            let trouble = frame.trouble(scene).map(|it| format!(", {it}")).unwrap_or_default();
            let label = format!("Region {}{trouble}", frame.region.name);
            Head { area: frame.head, label, switches: frame.switches() }
        };
        self.frames.iter().map(head).collect()
    }
}
