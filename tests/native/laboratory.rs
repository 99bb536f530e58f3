//! The laboratory without a browser, and random faults to try in it.

use interleave::draw::Point;
use interleave::player::command::Command;
use interleave::player::lab::Lab;
use interleave::player::query::Query;
use interleave::player::shell::Shell;
use interleave::player::source::{Opened, open_fragment, open_text};
use interleave::sim::rng::Rng;
use interleave::view::{NodeId, NodeNames};

/// The sizes of the stage on a phone, in an embed and on a laptop.
pub const STAGES: [(f64, f64); 3] = [(390.0, 390.0), (720.0, 300.0), (1_366.0, 490.0)];

pub fn show(opened: Opened) -> Lab {
    Lab::new(opened, Shell::new(Query::parse("").0, false), || 0.0)
}

pub fn open(text: &str) -> Lab {
    show(open_text(text).unwrap_or_else(|error| panic!("{text}: {:?}", error.problems)))
}

/// Opens a link to the present moment, as its receiver does.
pub fn receive(sender: &mut Lab) -> Lab {
    let link = sender.read().share(true).expect("a link").fragment;
    show(open_fragment(&link).expect("the link opens"))
}

pub fn take(lab: &mut Lab, line: &str) {
    let action = lab.read().action(line).expect(line);
    lab.apply(Command::Act(action));
}

pub fn caption(lab: &Lab) -> String {
    lab.scene().caption.as_ref().map(|caption| caption.text.to_string()).unwrap_or_default()
}

/// A fault that lasts until it is repaired, or a repair.
pub fn random_fault(names: NodeNames, rng: &mut Rng) -> String {
    let mut order: Vec<NodeId> = names.all().collect();
    order.sort_by_cached_key(|_| rng.below(1_000));
    let server = names.name(NodeId(rng.below(names.servers.into()) as u32));
    let nodes: Vec<String> = order.iter().map(|node| names.name(*node)).collect();
    match rng.below(if nodes.len() > 1 { 12 } else { 6 }) {
        0..=2 => format!("crash {server}"),
        3 => format!("pause {server}"),
        4 => "restart all".to_string(),
        5 => "heal".to_string(),
        6 => format!("isolate {}", nodes[0]),
        7 => format!("cut {} > {}", nodes[0], nodes[1]),
        8 => format!("hold {} <> {}", nodes[0], nodes[1]),
        _ => {
            let (one, other) = nodes.split_at(1 + rng.below(nodes.len() as u64 - 1) as usize);
            format!("partition {} | {}", one.join(" "), other.join(" "))
        }
    }
}

/// Returns true if the line between some two nodes has turned by a right angle or more.
pub fn changes_sides(old: &[Point], new: &[Point]) -> bool {
    let along = |a: usize, b: usize| {
        (old[a].x - old[b].x) * (new[a].x - new[b].x)
            + (old[a].y - old[b].y) * (new[a].y - new[b].y)
    };
    (0..old.len().min(new.len())).any(|a| (0..a).any(|b| along(a, b) < 1.0))
}
