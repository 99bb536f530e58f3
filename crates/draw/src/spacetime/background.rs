//! What is behind the events: the lanes, the conditions of their hosts, interventions and times.

use super::frame::{Frame, Strokes};
use super::labels::{Line, SIZE};
use crate::text::seconds;
use crate::{Anchor, Colour, Element, Point, Subject, between, text};
use interleave_diagram::camera::Axis;
use interleave_diagram::picture::State;
use interleave_diagram::trace::Trace;
use interleave_diagram::window::NO_HOST;
use interleave_model::sort::SortShort;
use interleave_model::types::{MILLISECOND, SECOND, Time};

/// The smallest distance of two times in the margin.
const TIMES_APART: f64 = 72.0;
/// The same where time runs down.
const TIMES_APART_DOWN: f64 = 28.0;
/// How far behind its event a cut crosses a lane, if the next event leaves room.
const PAST_EVENT: f64 = 14.0;

impl Frame<'_> {
    pub fn spans(&mut self) {
        let pitch = self.lanes.pitch();
        let end = self.present().unwrap_or(self.columns.length);
        for span in &self.picture.spans {
            // Open spans extend to the present.
            let to =
                if span.to < self.columns.length { span.to } else { end.max(span.from + 16.0) };
            let (from, to) = (self.lanes.at(span.from, span.host), self.lanes.at(to, span.host));
            let rect = |half: f64| {
                let (from, to) = match self.lanes.down {
                    true => (from.moved(-half, 0.0), to.moved(half, 0.0)),
                    false => (from.moved(0.0, -half), to.moved(0.0, half)),
                };
                Element::rect(from, to.x - from.x, to.y - from.y)
            };
            let (colour, name, dash) = match span.state {
                State::Side(side) => {
                    let tint = Colour::generation(u64::from(side));
                    self.out.push(rect(pitch / 2.0).fill(tint).opacity(0.2));
                    continue;
                }
                State::Authority => {
                    let half = between(pitch / 2.0 - 6.0, 6.0, 14.0);
                    let bar = rect(half).corner(half).fill(Colour::Leading).opacity(0.25);
                    self.out.push(bar);
                    continue;
                }
                State::Down => (Colour::Violated, "crashed", (2.0, 3.0)),
                State::Paused => (Colour::Suspect, "paused", (7.0, 3.0)),
            };
            let half = between(pitch / 2.0 - 4.0, 8.0, 14.0);
            self.out
                .push(rect(half).fill(Colour::Paper).stroke(colour, 1.25).dashed(dash.0, dash.1));
            let line = Line { text: name.to_string(), bold: false, colour };
            let middle = from.towards(to, 0.5).moved(0.0, SIZE * 0.35);
            if from.distance(to) > text::width(name, SIZE, false) + 24.0 {
                self.out.extend(self.labels.text(middle, Anchor::Middle, &line));
            }
        }
    }

    /// The lanes. Where a host is down or paused there is none; where the event in focus knows
    /// nothing of a host, it is dotted.
    pub fn lane_lines(&mut self) {
        let end = self.columns.length;
        let selected = self.focus.filter(|_| self.view.selected.is_some());
        let here = selected.and_then(|focus| self.columns.at(focus.number));
        let (solid, dotted) = ((Colour::Edge, 1.0, None), (Colour::Edge, 1.25, Some((1.0, 5.0))));
        let mut strokes = Strokes::default();
        for (host, &known) in (0..).zip(&self.picture.known) {
            self.labels.avoid(self.lanes.at(0.0, host), self.lanes.at(end, host));
            let mut x = 0.0;
            let absent = self.picture.spans.iter().filter(|span| {
                span.host == host && matches!(span.state, State::Down | State::Paused)
            });
            let mut parts = Vec::new();
            for span in absent {
                parts.push((x, span.from));
                x = span.to;
            }
            parts.push((x, end));
            for (from, to) in parts.into_iter().filter(|(from, to)| from < to) {
                let (from, to) = (from.max(0.0), to.min(end));
                let gap = match (selected, here) {
                    (Some(focus), Some(here)) if focus.host != host => {
                        (known.max(from), here.min(to))
                    }
                    _ => (to, to),
                };
                let pieces = match gap.0 < gap.1 {
                    true => vec![(from, gap.0, solid), (gap.0, gap.1, dotted), (gap.1, to, solid)],
                    false => vec![(from, to, solid)],
                };
                for (from, to, stroke) in pieces.into_iter().filter(|(from, to, _)| from < to) {
                    strokes.line(stroke, self.lanes.at(from, host), self.lanes.at(to, host));
                }
            }
        }
        self.out.extend(strokes.elements());
    }

    /// A line just after the events of each cut, with a short end across the outer lanes. What lies
    /// inside the latest cut is tinted.
    pub fn cuts(&mut self, trace: &mut dyn Trace) {
        let past = self.picture.events.iter().filter(|event| event.number <= self.view.position);
        let after = |host: u32, x: f64| {
            let later = self.picture.events.iter().filter(|it| it.host == host && it.x > x);
            later.fold(x + PAST_EVENT, |most, next| most.min(x.midpoint(next.x)))
        };
        let mut points: Vec<(u64, u32, f64)> = past
            .filter(|event| !event.is_minor())
            .filter_map(|it| Some((trace.cut(it.number)?, it.host, after(it.host, it.x))))
            .collect();
        points.sort_short_by_key(|(cut, host, _)| (*cut, *host));

        let end = between(self.lanes.pitch() / 3.0, 8.0, 20.0);
        let across = |at: Point, by: f64| {
            if self.lanes.down { at.moved(by, 0.0) } else { at.moved(0.0, by) }
        };
        for cut in points.chunk_by(|one, other| one.0 == other.0) {
            let on_lanes: Vec<Point> =
                cut.iter().map(|(_, host, x)| self.lanes.at(*x, *host)).collect();
            let (first, last) = (across(on_lanes[0], -end), across(on_lanes[cut.len() - 1], end));
            let corners = [&[first], &on_lanes[..], &[last]].concat();
            corners.windows(2).for_each(|pair| self.labels.avoid(pair[0], pair[1]));
            let middle: String = on_lanes.iter().map(|at| format!("L{at}")).collect();
            if cut.last() == points.last() {
                let start = |at: Point| self.lanes.point(0.0, self.lanes.split(at).1);
                let inside = format!("M{}L{first}{middle}L{last}L{}Z", start(first), start(last));
                self.out.push(Element::path(inside).fill(Colour::Settled).opacity(0.1));
            }
            let line = Element::path(format!("M{first}{middle}L{last}"));
            self.out.push(line.stroke(Colour::Settled, 3.0).dashed(9.0, 4.0));
            let name = Line { text: "cut".to_string(), bold: true, colour: Colour::Settled };
            self.out.extend(self.labels.text(last.moved(5.0, 0.0), Anchor::Start, &name));
        }
    }

    /// Interventions that concern the whole system, such as a partition.
    pub fn faults(&mut self, trace: &mut dyn Trace) {
        let whole = self.picture.events.iter().filter(|event| event.host == NO_HOST);
        for event in whole.filter(|event| event.mark.is_some()) {
            let from = self.lanes.at(event.x, NO_HOST);
            let to = self.lanes.point(event.x, self.lanes.breadth());
            let line = Element::line(from, to).stroke(Colour::Edge, 1.0).dashed(3.0, 4.0);
            self.out.push(line.subject(Subject::Step(event.number)).key(event.number));
            if event.number <= self.view.position {
                let words = trace.describe(event.number)[0].clone();
                let at = match self.lanes.down {
                    true => from.moved(-16.0, -5.0),
                    false => from.moved(4.0, SIZE * 0.35),
                };
                let width = text::width(&words, SIZE, false) + 4.0;
                if let Some(text) = self.labels.text(at, Anchor::Start, &Line::quiet(words)) {
                    // Where time runs down, the words lie across the lanes.
                    let ground = Element::rect(at.moved(-2.0, -11.0), width, 14.0);
                    self.out.push(ground.fill(Colour::Paper).opacity(0.9));
                    self.out.push(text);
                }
            }
        }
    }

    /// The times in the margin.
    pub fn times(&mut self, trace: &mut dyn Trace) {
        let mut ticks = Vec::new();
        if self.camera.axis == Axis::Time {
            ticks = self.ticks();
        } else if trace.timed() {
            let apart = if self.lanes.down { TIMES_APART_DOWN } else { TIMES_APART };
            let step =
                if self.camera.pace < 10 * MILLISECOND { MILLISECOND } else { 10 * MILLISECOND };
            for event in self.picture.events.iter().filter(|event| !event.is_minor()) {
                let at = self.window.event(event.number).map_or(0, |event| event.at);
                let text = time(at / step * step, MILLISECOND);
                let last = ticks.last();
                if last.is_none_or(|(x, last)| event.x - x >= apart && *last != text) {
                    ticks.push((event.x, text));
                }
            }
        }
        for (x, text) in ticks {
            let at = self.lanes.at(x, NO_HOST).moved(0.0, SIZE * 0.35);
            let line = Line { text, bold: false, colour: Colour::Ink3 };
            self.out.extend(self.labels.text(at, Anchor::Middle, &line));
        }
    }

    /// Round times at equal distances.
    fn ticks(&self) -> Vec<(f64, String)> {
        let mut ticks = Vec::new();
        let Some(first) = self.window.event(self.columns.first) else { return ticks };
        let start = self.columns.xs.first().copied().unwrap_or(0.0);
        let least = TIMES_APART / self.camera.scale * 1_000.0;
        // 1, 2, 10, 20, 100 …
        let mut step: Time = 1;
        while (step as f64) < least {
            step *= if step.to_string().starts_with('2') { 5 } else { 2 };
        }
        let mut at = first.at.next_multiple_of(step);
        loop {
            let x = start + (at - first.at) as f64 / 1_000.0 * self.camera.scale;
            if x > self.columns.length {
                return ticks;
            }
            if x >= 0.0 {
                ticks.push((x, time(at, step)));
            }
            at += step;
        }
    }
}

/// A time with as many digits as a step needs.
fn time(at: Time, step: Time) -> String {
    match step {
        MILLISECOND.. => seconds(at),
        _ => format!("{}.{:06} s", at / SECOND, at % SECOND),
    }
}
