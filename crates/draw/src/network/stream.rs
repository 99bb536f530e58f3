//! Load as flow: a band on each link, as wide as its traffic, and a sample of its requests as dots.
//!
//! A request that takes 2 ms would never be seen at the speed at which queues grow. So each dot is a real
//! request that has left at its real time, and takes longer for its way.

use super::layout::Places;
use super::node::circle;
use super::way::{beside, point_on};
use crate::scene::FullScene;
use crate::{Colour, Element, Point, between};
use interleave_model::types::{NodeId, SECOND, Time};
use interleave_sim::stream::{KEPT, Sampled};

/// The radius of a dot.
const DOT: f64 = 3.5;
/// The length of an arrow that has room for all its dots.
const ROOMY: Time = 113;
/// The least and the greatest width of a band.
const BAND: (f64, f64) = (3.0, 30.0);

/// Draws the stream of a scene at a time.
#[doc(hidden)]
pub fn elements(scene: &FullScene, places: &Places, now: f64) -> Vec<Element> {
    // The requests between each two cards, so those of a stack's replicas count together.
    let mut links: Vec<((NodeId, NodeId), Vec<&Sampled>)> = Vec::new();
    for sent in scene.stream.iter() {
        let Some(ends) = places.shown(sent.from).zip(places.shown(sent.to)) else { continue };
        match links.iter_mut().find(|(other, _)| *other == ends) {
            Some((_, all)) => all.push(sent),
            None => links.push((ends, vec![sent])),
        }
    }
    links.retain(|&((from, to), _)| from != to && scene.board.carries(from, to));
    let widest = if places.has_stacks() { places.radius.min(BAND.1) } else { BAND.1 };
    let on_link = |((from, to), all): ((NodeId, NodeId), Vec<&Sampled>)| {
        let rate =
            all.iter().map(|it| f64::from(it.stride)).sum::<f64>() * SECOND as f64 / KEPT as f64;
        // The users' own rate is a third of the widest band, so there is room for retries.
        let width = between(rate / f64::from(scene.rate.max(1)) * BAND.1 / 3.0, BAND.0, widest);
        let line = places.line(from, to);
        let leg = |part| places.routed(from, to, part).unwrap_or((line, part));
        // On the short arrows of a composed system, all dots would merge into a bar.
        let length = leg(0.0).0[0].distance(leg(1.0).0[2]);
        let has_room =
            |sent: &&&Sampled| !places.has_stacks() || ((sent.at % ROOMY) as f64) < length;
        let dots: String =
            all.iter().filter(has_room).filter_map(|sent| dot(sent, &leg, width, now)).collect();
        let band = Element::path(places.track(from, to)).stroke(Colour::Leading, width);
        let dots = Element::path(dots).fill(Colour::Leading);
        Element::group(Point::default()).class("stream").child(band.opacity(0.15)).child(dots)
    };
    links.into_iter().map(on_link).collect()
}

/// The path of a request's dot, while it is on its way. In a wide band, dots keep apart.
fn dot(
    sent: &Sampled,
    leg: &dyn Fn(f64) -> ([Point; 3], f64),
    band: f64,
    now: f64,
) -> Option<String> {
    let part = (now - sent.at as f64) / KEPT as f64;
    let (line, part) = (0.0..1.0).contains(&part).then(|| leg(part))?;
    let lane = (sent.at % 97) as f64 / 96.0 - 0.5;
    let at = beside(line[0], line[2], point_on(&line, part), lane * (band - 3.0 * DOT).max(0.0));
    Some(circle(at, DOT))
}
