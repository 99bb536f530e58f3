//! The cluster: nodes, the links between them, and what travels on them.
//!
//! [`Layout`] says where everything stands. [`Node`] and [`Link`] are plain values that can be
//! compared, so that the page draws again only what has changed, and [`elements`] is the whole
//! picture at once, for files. No protocol is named here: roles, generations and quorums come from
//! views.

pub mod badge;
pub mod layout;
pub mod link;
pub mod logs;
pub mod message;
pub mod node;
pub mod partition;
pub mod quorum;
pub mod roles;

use std::rc::Rc;

pub use layout::{Arrangement, Layout, Places, Plan};
pub use link::Link;
pub use logs::Logs;
pub use node::Node;

use super::scene::Scene;
use super::{Element, Point, fixed};
use crate::sim::info::LogWords;

/// How long a lost message shows its cross, in microseconds.
const RECENT: u64 = 40_000;

/// The whole network, from back to front. `words` are the protocol's for its log.
pub fn elements(scene: &Scene, layout: &Layout, words: LogWords) -> Vec<Element> {
    let logs = Logs::new(scene, layout).map(Rc::new);
    let mut out = Vec::new();
    if let Some(sides) = partition::sides(scene) {
        out.push(partition::elements(layout, &sides, 0.0));
    }
    let (outlines, counts) = match logs {
        Some(_) => Default::default(),
        None => quorum::outlines(scene, layout),
    };
    out.extend(outlines);
    for link in Link::all(scene, layout) {
        out.extend(link.elements());
    }
    if let Some(logs) = &logs {
        out.extend(rows(scene, layout, logs, words));
    }
    for node in scene.names.all() {
        let node = Node::new(scene, node, layout, logs.as_ref());
        let mut group = Element::group(layout.at(node.snapshot.id)).class(node.class());
        group.children = timers(&node, scene.now as f64);
        group.children.extend(node.elements());
        out.push(group);
    }
    out.extend(counts);
    out.extend(roles::key(scene, layout));
    out.push(message::key(scene, layout));
    out.extend(message::all(scene, layout, RECENT));
    out
}

/// The annotations around the logs in rows: indexes, notes and the legend.
pub fn rows(scene: &Scene, layout: &Layout, logs: &Logs, words: LogWords) -> Vec<Element> {
    let mut out = quorum::notes(scene, layout, logs);
    // On a phone, a note at the foot takes the place of the legend.
    let taken = layout.narrow() && out.iter().any(|note| note.class.ends_with("foot"));
    if logs.last > 0 && !taken {
        out.push(logs::legend(layout, words.settled));
    }
    out.push(logs::head(layout, logs, words.place));
    out
}

/// The timers of a node as arcs around it. The page paints them on its canvas instead.
fn timers(node: &Node, now: f64) -> Vec<Element> {
    let mut arcs = Vec::new();
    let running = node.snapshot.timers.iter().take(node.layout.timers());
    let running = running.enumerate().filter(|_| node.snapshot.up);
    for (place, timer) in running {
        let (radius, left, colour) = node::timer(&node.layout, node.snapshot.id, place, timer, now);
        let track = Element::circle(Point::default(), radius);
        arcs.push(track.stroke(super::Colour::Line, 2.5));
        if left <= 0.0 {
            continue;
        }
        // An SVG arc cannot end where it begins, so it cannot draw a full circle.
        let turn = left.min(0.999) * std::f64::consts::TAU;
        let angle = turn - std::f64::consts::FRAC_PI_2;
        let (start, end) = (Point::new(0.0, -radius), Point::default().at_angle(angle, radius));
        let (r, large) = (fixed(radius), u8::from(left > 0.5));
        let arc = Element::path(format!("M{start}A{r} {r} 0 {large} 1 {end}"));
        arcs.push(arc.stroke(colour, 2.5));
    }
    arcs
}
