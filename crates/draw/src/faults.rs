//! The faults that are in force at one moment, in words.

use super::Subject;
use super::scene::{LinkPair, Scene};
use super::sides::{islands, members, separates};
use interleave_model::types::{NodeId, Span, Time};
use interleave_sim::session::LinkSnapshot;

/// A crashed, paused or slow node, a partition, or links that do not work as usual.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Fault {
    /// What is wrong: `Alice is cut off`.
    pub text: String,
    /// The node or link at which it can be mended. `None` if it concerns the whole network.
    pub subject: Option<Subject>,
}

/// What is wrong with one direction of a link. Of several troubles, it is the worst.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Trouble {
    /// It loses everything.
    Cut,
    /// It keeps its messages back.
    Held,
    /// It loses so many of a million messages.
    Lossy(u32),
    /// Its messages take this long on average, much longer than in the rest of the network.
    Slow(Time),
    /// It delivers so many of a million messages twice.
    Doubling(u32),
}

impl Trouble {
    /// Returns the trouble of one direction of a link, if it has any.
    pub fn of(link: &LinkSnapshot, scene: &Scene) -> Option<Trouble> {
        Trouble::beyond(link, scene.usual_delay.mean())
    }

    /// Returns the troubles there and back. The delay between two regions is none.
    pub(crate) fn of_ways(link: &LinkPair, scene: &Scene) -> [Option<Trouble>; 2] {
        let usual = || scene.usual_delay.mean().max(scene.board.distance(link.a, link.b));
        [&link.there, &link.back].map(|way| match Trouble::of(way, scene) {
            Some(Trouble::Slow(_)) => Trouble::beyond(way, usual()),
            other => other,
        })
    }

    fn beyond(link: &LinkSnapshot, usual: Time) -> Option<Trouble> {
        let conditions = link.conditions;
        let takes = conditions.delay.mean();
        Some(match () {
            () if link.cut => Trouble::Cut,
            () if link.held => Trouble::Held,
            () if conditions.loss_ppm > 0 => Trouble::Lossy(conditions.loss_ppm),
            () if takes / 3 > usual / 2 => Trouble::Slow(takes),
            () if conditions.duplicate_ppm > 0 => Trouble::Doubling(conditions.duplicate_ppm),
            () => return None,
        })
    }

    /// Returns the trouble of either direction of a link.
    pub fn of_pair(link: &LinkPair, scene: &Scene) -> Option<Trouble> {
        let [there, back] = Trouble::of_ways(link, scene);
        if back == Some(Trouble::Cut) { back } else { there.or(back) }
    }

    /// A few words for it: `slow: 60ms`.
    pub fn words(self) -> String {
        let share = |ppm: u32| match ppm / 10_000 {
            0 => "under 1 %".to_string(),
            percent => format!("{percent} %"),
        };
        match self {
            Trouble::Cut => "cut".to_string(),
            Trouble::Held => "held".to_string(),
            Trouble::Lossy(ppm) => format!("{} lost", share(ppm)),
            Trouble::Slow(takes @ 1_000..) => format!("slow, {} ms", takes / 1_000),
            Trouble::Slow(takes) => format!("slow, {}", Span(takes)),
            Trouble::Doubling(ppm) => format!("{} doubled", share(ppm)),
        }
    }
}

/// Returns the trouble that all links have, unless they are cut. Cut links do not count.
pub fn everywhere(scene: &Scene) -> Option<Trouble> {
    let ways = scene.links.iter().flat_map(|link| Trouble::of_ways(link, scene));
    let mut troubles = ways.filter(|trouble| *trouble != Some(Trouble::Cut));
    // The only link of a pair says itself that it is held.
    let first = troubles.next()?.filter(|it| *it != Trouble::Held || scene.links.len() > 1)?;
    troubles.all(|other| other == Some(first)).then_some(first)
}

/// Returns the fault of the whole network, if there is one.
pub fn of_network(scene: &Scene) -> Option<Fault> {
    let text = format!("all links: {}", everywhere(scene)?.words());
    Some(Fault { text, subject: None })
}

/// Returns every fault: those of nodes first, then partitions, then those of links.
pub fn all(scene: &Scene) -> Vec<Fault> {
    let name = |node: NodeId| scene.cast.name(node);
    let of_node = |node: NodeId, what: &str| Fault {
        text: format!("{} {what}", name(node)),
        subject: Some(Subject::Node(node)),
    };
    let stopped = scene.nodes.iter().filter(|node| !node.up && !node.is_absent() || node.paused);
    let stopped = stopped.map(|it| of_node(it.id, if it.up { "is paused" } else { "has crashed" }));
    let slow = scene.slow.iter().map(|(node, by)| of_node(*node, &format!("is {by}× slower")));
    let mut faults: Vec<Fault> = stopped.chain(slow).collect();

    let sides = islands(scene).unwrap_or_default();
    let mut islands = members(&sides);
    // The largest island is what the others are cut off from.
    if let Some(largest) = (0..islands.len()).rev().max_by_key(|&side| islands[side].len()) {
        islands.remove(largest);
    }
    for members in islands.iter().filter(|members| !members.is_empty()) {
        let others: String = members[1..].iter().map(|node| format!("{}, ", name(*node))).collect();
        faults.push(match others.strip_suffix(", ") {
            None => of_node(members[0], "is cut off"),
            Some(others) => of_node(members[0], &format!("and {others} are cut off")),
        });
    }

    faults.extend(of_network(scene));
    let common = everywhere(scene);
    for link in scene.links.iter().filter(|link| !separates(&sides, link)) {
        let Some(trouble) = Trouble::of_pair(link, scene).filter(|it| Some(*it) != common) else {
            continue;
        };
        let [there, back] = Trouble::of_ways(link, scene).map(|it| it == Some(trouble));
        let arrow = match (there, back) {
            (true, true) => '↔',
            (true, false) => '→',
            (false, _) => '←',
        };
        let text = format!("{} {arrow} {}: {}", name(link.a), name(link.b), trouble.words());
        faults.push(Fault { text, subject: Some(Subject::Link(link.a, link.b)) });
    }
    faults
}
