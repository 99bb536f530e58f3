//! Events: dots on the lanes, with their Lamport time inside, and the line that joins two of them.

use std::fmt::Write;

use super::frame::{Frame, MAX_DOTS, Stamps, Strokes};
use super::labels::{Line, SIZE};
use crate::{Area, Colour, Element, Point, Subject, between, fixed, text};
use interleave_diagram::cone::{Focus, Relation};
use interleave_diagram::picture::EventMark;
use interleave_diagram::window::NO_HOST;
use interleave_sim::info::MarkKind;

impl Frame<'_> {
    /// Joins two events: by a dashed curve if they are concurrent, or else along the messages that
    /// lead from one to the other.
    pub fn comparison(&mut self) {
        let (Some(focus), Some((other, relation))) = (self.focus, self.compared) else { return };
        let Some(x) = self.columns.at(focus.number) else { return };
        let (one, two) = (self.lanes.at(x, focus.host), self.lanes.at(other.x, other.host));
        match relation {
            Relation::Concurrent => {
                let length = one.distance(two).max(1.0);
                let bend =
                    Point::new((two.y - one.y) / length * 18.0, (one.x - two.x) / length * 18.0);
                let middle = one.towards(two, 0.5).moved(bend.x, bend.y);
                let (from, to) = (
                    one.towards(middle, (self.radius + 4.0) / length * 2.0),
                    two.towards(middle, (self.radius + 4.0) / length * 2.0),
                );
                let curve = Element::path(format!("M{from}Q{middle} {to}"));
                self.out.push(curve.stroke(Colour::Violated, 1.75).dashed(5.0, 4.0));
                let top = one.towards(two, 0.5).moved(bend.x / 2.0, bend.y / 2.0);
                self.labels.avoid(from, top);
                self.labels.avoid(top, to);
                let line =
                    Line { text: "concurrent".to_string(), bold: true, colour: Colour::Violated };
                self.out.extend(
                    self.labels.beside(top, 2.0, &[line], usize::MAX).into_iter().flatten(),
                );
            }
            Relation::Before | Relation::After => {
                let (early, late) = match relation {
                    Relation::After => (focus.number, other.number),
                    _ => (other.number, focus.number),
                };
                let chain = self.chain(early, late);
                let mut path = String::new();
                for (place, point) in chain.iter().enumerate() {
                    let _ = write!(path, "{}{point}", if place == 0 { 'M' } else { 'L' });
                }
                self.out.push(Element::path(path).stroke(Colour::Focus, 7.0).opacity(0.3));
            }
            Relation::Same | Relation::Outside => {}
        }
    }

    /// The points of the events that lead from one to another.
    fn chain(&self, early: u64, late: u64) -> Vec<Point> {
        let clock = (0..self.window.hosts() as u32).map(|host| self.window.knows(early, host));
        let Some(event) = self.window.event(early) else { return Vec::new() };
        let from = Focus { number: early, host: event.host, at: event.at, clock: clock.collect() };
        let chain = from.chain_to(self.window, late);
        let point = |number: &u64| {
            let (x, event) = (self.columns.at(*number)?, self.window.event(*number)?);
            Some(self.lanes.at(x, event.host))
        };
        chain.iter().filter_map(point).collect()
    }

    pub fn events(&mut self) {
        let events = &self.picture.events;
        if events.len() > MAX_DOTS {
            return self.tick_marks();
        }
        let none = Stamps::default();
        // Events in the past of the one in focus are in front of the others.
        let ranks: [fn(Option<Relation>) -> bool; 2] = [
            |relation| !matches!(relation, Some(Relation::Before | Relation::Same)),
            |relation| matches!(relation, Some(Relation::Before | Relation::Same)),
        ];
        for rank in ranks {
            for (place, event) in events.iter().enumerate() {
                if event.host == NO_HOST || !rank(event.relation) {
                    continue;
                }
                let stamps = self.stamps.get(place).unwrap_or(&none);
                let element = self.event(event, stamps);
                self.out.push(element);
            }
        }
    }

    fn event(&self, event: &EventMark, stamps: &Stamps) -> Element {
        let at = Point::default();
        let size = self.size(event.is_minor());
        let lit = self.view.selected.is_some();
        let (fill, stroke, ink) = match event.relation {
            Some(Relation::Before) => (Colour::Focus, None, Colour::Paper),
            Some(Relation::After) if lit => (Colour::Paper, Some(Colour::Trying), Colour::Ink),
            Some(Relation::Concurrent) => (Colour::Paper, Some(Colour::Edge), Colour::Ink2),
            _ if event.is_minor() => (Colour::Edge, None, Colour::Paper),
            _ => (Colour::Ink, None, Colour::Paper),
        };
        let mut group = Element::group(self.lanes.at(event.x, event.host));
        group = group.subject(Subject::Step(event.number)).key(event.number).class("event");
        if self.is_compared(event) {
            group.push(Element::circle(at, size + 4.0).stroke(Colour::Focus, 2.0));
        }
        let (shape, ink) = match event.mark {
            Some(MarkKind::Fault) => {
                let arm = between(size, 4.0, 6.0);
                let arms = format!("M{0} {0}L{1} {1}M{0} {1}L{1} {0}", fixed(-arm), fixed(arm));
                group.push(Element::path(arms).stroke(Colour::Violated, 2.0));
                return group;
            }
            Some(MarkKind::Leadership) => {
                let arm = fixed(size + 3.0).to_string();
                let path = format!("M0 -{arm}L{arm} 0L0 {arm}L-{arm} 0Z");
                (Element::path(path).fill(Colour::LeadingFill), Colour::LeadingInk)
            }
            Some(MarkKind::Decision) => {
                let side = 2.0 * size;
                let square = Element::rect(Point::new(-size, -size), side, side);
                (square.fill(Colour::Settled), Colour::Paper)
            }
            Some(MarkKind::Violation) => {
                (Element::circle(at, size).fill(Colour::Violated), Colour::Paper)
            }
            Some(MarkKind::Client) | None => {
                let circle = Element::circle(at, size).fill(fill);
                (stroke.map_or(circle.clone(), |colour| circle.stroke(colour, 1.75)), ink)
            }
        };
        group.push(shape);
        if let Some(count) = stamps.count.as_ref().filter(|_| size > 8.0) {
            let wide = text::width(count, SIZE, true) + 6.0;
            if wide > size * 2.0 {
                let ground = Element::area(Area::around(at, wide, size * 2.0)).corner(size);
                group
                    .children
                    .iter_mut()
                    .rev()
                    .take(1)
                    .for_each(|it| it.shape = ground.shape.clone());
            }
            let number = Element::text(Point::new(0.0, SIZE * 0.36), SIZE, count.as_str());
            group.push(number.bold().middle().fill(ink));
        }
        group
    }

    /// Where events cannot be told apart, each is a tick.
    fn tick_marks(&mut self) {
        let mut strokes = Strokes::default();
        for event in &self.picture.events {
            let colour = match (event.mark, event.relation) {
                (Some(MarkKind::Fault | MarkKind::Violation), _) => Colour::Violated,
                (_, Some(Relation::Before | Relation::Same)) => Colour::Focus,
                (_, Some(Relation::After)) => Colour::Trying,
                _ => Colour::Ink3,
            };
            let marked = event.mark.is_some() || event.relation == Some(Relation::Same);
            let (width, half) = if marked { (2.5, 8.0) } else { (1.0, 5.0) };
            let at = self.lanes.at(event.x, event.host);
            let (from, to) = match self.lanes.down {
                true => (at.moved(-half, 0.0), at.moved(half, 0.0)),
                false => (at.moved(0.0, -half), at.moved(0.0, half)),
            };
            strokes.line((colour, width, None), from, to);
        }
        self.out.extend(strokes.elements());
    }
}
