//! Follows an author's directions: takes what is hidden out of a scene, and pins what must be seen to
//! its cards. Drawings then know nothing of directions.

use std::rc::Rc;

use super::scene::{FullScene, LinkPair, SharedNode};
use interleave_model::sort::SortShort;
use interleave_model::types::{NodeId, NodeNames};
use interleave_model::view::writing::caseless;
use interleave_model::view::{Card, CardLine, Cast, Field, Pins, Quorum, Stack, Tone, stack};
use interleave_scenario::staging::Staging;
use interleave_scenario::thing::{Part, Thing};
use interleave_sim::session::{Flight, Loss, NodeSnapshot};

impl FullScene {
    /// Returns the scene as the stage shows it. Background messages lose their words, unless the author
    /// shows them or the `caption` speaks of them. In a stream, all messages are background.
    pub fn staged(&self, staging: &Staging, caption: &str) -> FullScene {
        let mut staged = self.clone();
        staged.stage_stacks(staging);
        staged.stage_messages(staging, caption);
        staged.stage_quorums(staging);
        if staging.hides_flaws {
            staged.scene.flaws.clear();
        }
        if staging.orders.is_empty() {
            return staged;
        }
        let scene = &mut staged.scene;
        let board = Rc::make_mut(&mut scene.board);
        for (card, node) in board.cards.iter_mut().zip(&self.nodes) {
            direct_card(staging, card, node.id, (self.names, &self.cast), &|| {
                node.view.fields.clone()
            });
        }
        for Stack { nodes, card, .. } in &mut board.stacks {
            let Some(&node) = nodes.first() else { continue };
            let fields = || self.nodes[node.index()].view.fields.clone();
            direct_card(staging, card, node, (self.names, &self.cast), &fields);
        }
        board.remark.take_if(|_| staging.hides(None, Part::Remark));
        if staging.hides(None, Part::Violation) {
            scene.verdicts = Rc::default();
        }
        let is_hidden = |node: &&mut SharedNode| {
            !node.view.quorums.is_empty() && staging.hides(Some(node.id), Part::Quorum)
        };
        for node in scene.nodes.iter_mut().filter(is_hidden) {
            Rc::<NodeSnapshot>::make_mut(&mut node.0).view.quorums.clear();
        }
        staged
    }

    /// Removes each complete quorum that a fault has since broken up, unless the author shows it. Its
    /// tally would say “enough” beside a status that counts too few servers.
    fn stage_quorums(&mut self, staging: &Staging) {
        for place in 0..self.nodes.len() {
            let node = self.nodes[place].clone();
            let is_reached = |member: &&NodeId| {
                let is_cut = |link: &LinkPair| link.there.cut || link.back.cut;
                self.node(**member).is_some_and(|it| it.up && !it.paused)
                    && !self.link(node.id, **member).is_some_and(is_cut)
            };
            let stands = |quorum: &&Quorum| {
                !quorum.reached()
                    || quorum.members.iter().filter(is_reached).count() >= quorum.needed as usize
            };
            let kept = Vec::from_iter(node.view.quorums.iter().filter(stands).cloned());
            if kept.len() < node.view.quorums.len()
                && staging.wants(Some(node.id), Part::Quorum).is_none()
            {
                Rc::make_mut(&mut self.scene.nodes[place].0).view.quorums = kept;
            }
        }
    }

    /// Opens the stacks of which the author shows a replica behind the first, unless the reader has
    /// closed them.
    fn stage_stacks(&mut self, staging: &Staging) {
        let board = self.board.clone();
        let mut shown: Vec<&str> = Vec::new();
        for node in staging.shown().filter_map(|thing| thing.node) {
            let stack = board.stack_of(node).filter(|stack| stack.nodes[0] != node);
            if let Some(stack) = stack.filter(|stack| !shown.contains(&&*stack.name)) {
                stack::toggle(&mut Rc::make_mut(&mut self.scene.board).opened, &stack.name);
                shown.push(&stack.name);
            }
        }
    }

    /// Returns true if the stage has a way for a message. Between parts, a stream stands for all
    /// messages that move, and probes are left out.
    #[doc(hidden)]
    pub fn has_way(&self, flight: &Flight) -> bool {
        let is_news = || self.stream.is_empty() && !self.background.contains(&flight.name);
        self.board.stacks.is_empty()
            || (flight.held || is_news()) && self.board.carries(flight.name.from, flight.to)
    }

    fn stage_messages(&mut self, staging: &Staging, caption: &str) {
        let whole = self.clone();
        let wants = |it: &Flight| staging.wants(Some(it.name.from), Part::Messages(Some(it.kind)));
        let is_seen = |flight: &Flight| wants(flight) != Some(false) && whole.has_way(flight);
        let told = |(flight, words): (&Flight, &str)| {
            let is_subject = || {
                let first = words.split([' ', ',', ':']).next().unwrap_or_default();
                wants(flight) == Some(true) || caseless(caption).contains(first)
            };
            let recedes = match self.stream.is_empty() {
                true => self.background.contains(&flight.name) && !is_subject(),
                false => wants(flight) != Some(true),
            };
            if recedes { String::new() } else { words.to_string() }
        };
        let words = self.worded().filter(|(flight, _)| is_seen(flight)).map(told).collect();
        let scene = &mut self.scene;
        scene.words = Rc::new(words);
        let hides = |(shown, it): &(bool, Thing)| !shown && matches!(it.part, Part::Messages(_));
        if staging.orders.iter().any(hides) || !whole.board.stacks.is_empty() {
            // A crowd stays without words, however many of it are hidden.
            Rc::make_mut(&mut scene.flights).retain(is_seen);
            Rc::make_mut(&mut scene.words).resize(scene.flights.len(), String::new());
            Rc::make_mut(&mut scene.losses).retain(|Loss { flight, .. }| {
                wants(flight) != Some(false) && whole.board.carries(flight.name.from, flight.to)
            });
        }
    }
}

/// Directs the card of a server. `fields` returns those of its view.
pub(super) fn direct_card(
    staging: &Staging,
    card: &mut Card,
    node: NodeId,
    (names, cast): (NodeNames, &Cast),
    fields: &dyn Fn() -> Vec<Field>,
) {
    if staging.orders.is_empty() {
        return;
    }
    let wants = |part| staging.wants(Some(node), part);
    let is_own = |thing: &&Thing| thing.node.is_none_or(|other| other == node);
    let quoted = staging.shown().filter(is_own).filter(|it| it.part == Part::Whole);
    let quoted: Vec<String> = quoted.map(|thing| caseless(&thing.text)).collect();
    let is_quoted = |words: &str| {
        let words = caseless(&cast.retell(words));
        quoted.iter().any(|text| !text.is_empty() && words.contains(text))
    };
    let is_named = |topic| staging.shown().any(|thing| thing.part == Part::Topic(topic));

    // Each line with its rank: pinned, pinned on another card, or neither.
    let (essential, insists) = (card.pins, staging.insists());
    let mut lines: Vec<(u8, &'static str, CardLine)> = Vec::new();
    let extras = std::mem::take(&mut card.extras).into_iter().filter(|it| is_named(it.0));
    for (nth, (topic, line)) in card.take_lines().into_iter().chain(extras).enumerate() {
        let rank = match wants(Part::Topic(topic)) {
            Some(false) => continue,
            Some(true) => 0,
            None if is_quoted(&line.words()) || !insists && nth < essential.lines => 0,
            None => 2 - u8::from(is_named(topic)),
        };
        lines.push((rank, topic, line));
    }
    for thing in staging.shown().filter(|it| is_own(it) && wants(it.part) == Some(true)) {
        let Part::Field(name) = thing.part else { continue };
        let field = fields().into_iter().find(|field| field.name == name);
        if let Some(field) = field.filter(|_| lines.iter().all(|line| line.1 != name)) {
            let words = format!("{}: {}", name.replace('_', " "), field.value.show(names));
            lines.push((0, name, CardLine::Text(words, Tone::Neutral)));
        }
    }
    let place = |topic: &str| card.order.iter().take_while(|it| **it != topic).count() as u64;
    lines.sort_short_by_key(|&(rank, topic, _)| match rank {
        0 => [0, place(topic), 0],
        _ => [u64::from(rank), 0, 0],
    });

    let is_kept = |pin: bool| wants(Part::Role).unwrap_or(pin);
    card.pins = Pins {
        lines: lines.iter().filter(|(rank, ..)| *rank == 0).count(),
        role: is_kept(essential.role || quoted.contains(&String::new()) || is_quoted(&card.role)),
        detail: is_kept(essential.detail || is_quoted(&card.detail)),
        timer: wants(Part::Timer) == Some(true),
    };
    lines.into_iter().for_each(|(_, topic, line)| card.push(topic, line));
    if wants(Part::Role) == Some(false) {
        (card.role, card.detail, card.tone) = (String::new(), String::new(), Tone::Neutral);
    }
    card.timer.take_if(|_| wants(Part::Timer) == Some(false));
}
