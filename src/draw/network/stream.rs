//! Load as flow: a band on each link, as wide as its traffic, and a sample of its requests as dots.
//!
//! A request that takes 2 ms would never be seen at the speed at which queues grow. So each dot is a real
//! request that has left at its real time, and takes longer for its way.

use super::layout::Places;
use super::node::circle;
use super::way::{self, beside, point_on};
use crate::draw::scene::FullScene;
use crate::draw::{Colour, Element, Point, between};
use crate::sim::stream::{KEPT, Sampled};
use crate::types::{NodeId, SECOND};

/// The radius of a dot.
const DOT: f64 = 3.5;
/// The least and the greatest width of a band.
const BAND: (f64, f64) = (3.0, 30.0);

/// Draws the stream of a scene at a time.
pub(crate) fn elements(scene: &FullScene, places: &Places, now: f64) -> Vec<Element> {
    let mut links: Vec<(NodeId, NodeId)> = Vec::new();
    for sent in scene.stream.iter().filter(|sent| sent.from != sent.to) {
        if !links.contains(&(sent.from, sent.to)) {
            links.push((sent.from, sent.to));
        }
    }
    let on_link = |(from, to): (NodeId, NodeId)| {
        let own = || scene.stream.iter().filter(move |it| (it.from, it.to) == (from, to));
        let rate = own().map(|it| f64::from(it.stride)).sum::<f64>() * SECOND as f64 / KEPT as f64;
        // The users' own rate is a third of the widest band, so there is room for retries.
        let width = between(rate / f64::from(scene.rate.max(1)) * BAND.1 / 3.0, BAND.0, BAND.1);
        let line = places.line(from, to);
        let dots: String = own().filter_map(|sent| dot(sent, &line, width, now)).collect();
        let band = Element::path(way::path(&line)).stroke(Colour::Leading, width).opacity(0.15);
        let dots = Element::path(dots).fill(Colour::Leading);
        Element::group(Point::default()).class("stream").child(band).child(dots)
    };
    links.into_iter().map(on_link).collect()
}

/// The path of a request's dot, while it is on its way. In a wide band, dots keep apart.
fn dot(sent: &Sampled, line: &[Point; 3], band: f64, now: f64) -> Option<String> {
    let part = (now - sent.at as f64) / KEPT as f64;
    let lane = (sent.at % 97) as f64 / 96.0 - 0.5;
    let at = beside(line[0], line[2], point_on(line, part), lane * (band - 3.0 * DOT).max(0.0));
    (0.0..1.0).contains(&part).then(|| circle(at, DOT))
}
