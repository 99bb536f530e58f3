//! The space-time diagram (Lamport 1978, figure 1): a lane for each process, events as dots on it,
//! messages as arrows, and at every event the timestamps that the protocol's clocks gave it.
//!
//! [`spacetime`] draws one moment of a trace. The page keeps a [`Diagram`] from frame to frame, so
//! that readers can move along the time axis, and paints the same elements on a canvas.
//!
//! Labels are placed one by one where they cover nothing, those of the most important events first.

mod background;
mod chart;
mod events;
mod frame;
mod labels;
mod lanes;
mod messages;
mod staged;
mod words;

pub use lanes::{LEAST_PITCH, Lanes, MARGIN};
#[doc(hidden)]
pub use staged::Staged;
pub use words::{explain, intervention};

use self::frame::Frame;
use super::{Anchor, Area, Colour, Drawing, Element, Point, Subject, between, text};
use interleave_diagram::camera::{Camera, Columns};
use interleave_diagram::cone::{Focus, Relation};
use interleave_diagram::picture::Picture;
use interleave_diagram::trace::{InFlight, Trace};
use interleave_diagram::window::Window;
use interleave_model::types::{NodeNames, Time};
use interleave_scenario::staging::Staging;
use interleave_scenario::thing::Part;
use interleave_sim::info::{Info, StagePart};
use interleave_sim::trace::{Event, EventKind};

/// The hit radius of a click or tap, in pixels.
const REACH: f64 = 14.0;
/// The font size of the names of lanes.
const NAME: f64 = 13.0;
/// The font size of the roles below them.
const ROLE: f64 = 12.0;
/// The height of a line below the diagram.
const FOOT_LINE: f64 = 16.0;

/// The visible part of a trace.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct View {
    /// The number of the last event that has happened. Later ones are pale.
    pub position: u64,
    /// The virtual time, which determines how far messages in flight have come. `None` for logs.
    pub now: Option<Time>,
    /// The event whose past and future are highlighted.
    pub selected: Option<u64>,
    /// The event that it is compared with.
    pub compared: Option<u64>,
}

/// A space-time diagram whose reader moves along the time axis.
#[derive(Clone, Debug, Default)]
pub struct Diagram {
    /// The part of the time axis in view.
    pub camera: Camera,
    /// The places of the events.
    pub columns: Columns,
    window: Window,
    picture: Picture,
    flight_labels: Vec<(InFlight, Area)>,
}

impl Diagram {
    /// Switches to a trace and shows all of it, or the events around `position` if there are too
    /// many.
    pub fn fit(&mut self, trace: &mut dyn Trace, position: u64, lanes: &Lanes) {
        let hosts = trace.hosts().len();
        self.window.clear(hosts);
        self.camera.fit(&mut self.window, trace, position, lanes.length());
        // The view may have been fitted to a longer trace, to leave room for future events.
        self.window.clear(hosts);
        self.columns = Columns { length: lanes.length(), ..Columns::default() };
    }

    /// Draws what is in view.
    pub fn draw(&mut self, trace: &mut dyn Trace, lanes: &Lanes, view: &View) -> Vec<Element> {
        self.columns.length = lanes.length();
        self.camera.place(&mut self.window, trace, &mut self.columns);
        let latest = || latest_stamped(trace, view);
        let focus = view.selected.or_else(latest).and_then(|number| Focus::new(trace, number));
        self.picture.update(&self.window, &self.columns, focus.as_ref());
        let Frame { out, flight_labels, .. } =
            Frame::new(self, lanes, view, focus.as_ref(), trace).draw(trace);
        self.flight_labels = flight_labels;
        out
    }

    /// Returns the message in flight whose label is at a point of a sequence chart.
    #[doc(hidden)]
    pub fn labelled_at(&self, at: Point) -> Option<&InFlight> {
        let point = Area::around(at, 1.0, 1.0);
        self.flight_labels.iter().find(|(_, area)| area.meets(point)).map(|(flight, _)| flight)
    }

    /// Returns the event at a point of the diagram. In the margin it is the nearest in time.
    pub fn event_at(&self, lanes: &Lanes, at: Point) -> Option<u64> {
        let (along, across) = lanes.split(at);
        if across < lanes.margin() {
            return self.columns.nearest(along);
        }
        let hosts = lanes.hosts_at(across);
        let near = hosts.filter_map(|host| self.columns.hit(&self.window, host, along, REACH));
        near.min_by(|one, other| one.1.total_cmp(&other.1)).map(|(number, _)| number)
    }

    /// Returns the distances of a point from the head of a message in flight and from its line, or
    /// `None` if the message is not drawn.
    pub fn distance(
        &self,
        lanes: &Lanes,
        view: &View,
        flight: &InFlight,
        at: Point,
    ) -> Option<(f64, f64)> {
        let (now, sent) = (view.now?, self.columns.at(flight.sent)?);
        let (from, to) = messages::way(lanes, flight, sent, (now, self.moment(view.position, now)));
        let along = (at.x - from.x) * (to.x - from.x) + (at.y - from.y) * (to.y - from.y);
        let length = from.distance(to).max(1.0);
        let nearest = from.towards(to, between(along / (length * length), 0.0, 1.0));
        Some((at.distance(to), at.distance(nearest)))
    }

    /// Returns the place of the present moment along the time axis.
    pub fn moment(&self, position: u64, now: Time) -> f64 {
        let moment = self.columns.moment(&self.window, &self.camera, now);
        self.columns.at(position).map_or(moment, |last| last.max(moment))
    }

    /// Draws a ring around an event, or nothing if the event is out of view.
    #[doc(hidden)]
    pub fn ring(&self, lanes: &Lanes, number: u64) -> Option<Element> {
        let (x, event) = (self.columns.at(number)?, self.window.event(number)?);
        Some(Element::circle(lanes.at(x, event.host), 7.5).stroke(Colour::Ink, 2.0))
    }

    /// Draws a text above an event, or nothing if the event is out of view.
    pub fn tooltip(&self, lanes: &Lanes, number: u64, text: &str) -> Option<Element> {
        let (x, event) = (self.columns.at(number)?, self.window.event(number)?);
        let (at, width) = (lanes.at(x, event.host), text::width(text, NAME, false) + 16.0);
        let left = between(at.x - width / 2.0, 2.0, (lanes.width - width - 2.0).max(2.0));
        let top = if at.y < 44.0 { at.y + 16.0 } else { at.y - 40.0 };
        let ground = Element::rect(Point::default(), width, 24.0).corner(4.0).fill(Colour::Ink);
        let text = Element::text(Point::new(8.0, 16.5), NAME, text).fill(Colour::Paper);
        Some(Element::group(Point::new(left, top)).child(ground).child(text))
    }
}

/// The latest event, if the protocol stamps every event: such a run is about event order.
fn latest_stamped(trace: &mut dyn Trace, view: &View) -> Option<u64> {
    view.now?;
    (view.position.saturating_sub(8).max(1)..=view.position)
        .rev()
        .find(|&number| trace.stamps(number).iter().any(|stamp| stamp.complete))
}

/// Draws a moment of a trace: all of it if it is short, or else the events around the position.
pub fn spacetime(trace: &mut dyn Trace, view: &View, (width, height): (f64, f64)) -> Drawing {
    let words = words::explain(trace, view);
    with_words(trace, (view, None), &words, (width, height))
}

/// The same under an author's directions. A diagram that the author has named has no legend.
pub(super) fn staged(
    trace: &mut dyn Trace,
    staging: &Staging,
    info: &'static Info,
    view: &View,
    size: (f64, f64),
) -> Drawing {
    let trace = &mut Staged { trace, staging, info };
    let words = if staging.insists() { Vec::new() } else { words::explain(trace, view) };
    with_words(trace, (view, None), &words, size)
}

/// Draws what a camera sees of a finished trace.
#[cfg(not(target_arch = "wasm32"))]
#[doc(hidden)]
pub fn sheet(trace: &mut dyn Trace, camera: Camera, size: (f64, f64)) -> Drawing {
    let view = View { position: trace.count(), ..View::default() };
    with_words(trace, (&view, Some(camera)), &[], size)
}

fn with_words(
    trace: &mut dyn Trace,
    (view, camera): (&View, Option<Camera>),
    words: &[String],
    (width, height): (f64, f64),
) -> Drawing {
    let hosts = trace.hosts();
    let down = height > width;
    let widths = hosts.iter().flat_map(|host| {
        [text::width(&host.name, NAME, true), text::width(host.role, ROLE, false)]
    });
    let widest = widths.fold(0.0, f64::max);
    let wraps = widest > (width - 42.0) / hosts.len().max(1) as f64 - 6.0;
    let roles = wraps || hosts.iter().any(|host| !host.role.is_empty());
    let gutter = match down {
        true if roles => 38.0,
        true => 24.0,
        false => (widest + 20.0).min(width / 4.0),
    };
    let lines = words.iter().flat_map(|line| text::wrap(line, labels::SIZE, false, width - 24.0));
    let lines: Vec<String> = lines.collect();
    let foot = FOOT_LINE * lines.len() as f64 + 8.0;
    let (corner, size) = match down {
        true => (Point::new(0.0, gutter), (width, height - gutter - foot)),
        false => (Point::new(gutter, 0.0), (width - gutter, height - foot)),
    };
    let mut lanes = Lanes::new(hosts.len(), &[], size);
    lanes.down = down;
    let mut diagram = Diagram::default();
    diagram.fit(trace, view.position, &lanes);
    diagram.camera = camera.unwrap_or(diagram.camera);
    let elements = diagram.draw(trace, &lanes, view);

    let label = format!("Space-time diagram of {} lanes and {} events", hosts.len(), trace.count());
    let mut drawing = Drawing::new(width, height, label);
    for (host, lane) in hosts.iter().zip(0..) {
        let colour = if host.client { Colour::Client } else { Colour::Ink };
        let at = lanes.at(0.0, lane);
        let (at, anchor, room) = match down {
            true if roles => (Point::new(at.x, gutter - 20.0), Anchor::Middle, lanes.pitch() - 6.0),
            true => (Point::new(at.x, gutter - 6.0), Anchor::Middle, lanes.pitch() - 6.0),
            false if !host.role.is_empty() => {
                (Point::new(12.0, at.y - 2.0), Anchor::Start, gutter - 16.0)
            }
            false => (Point::new(12.0, at.y + NAME * 0.35), Anchor::Start, gutter - 16.0),
        };
        // A long name takes the line of the role.
        let mut rows = text::wrap_anywhere(&host.name, NAME, true, room).into_iter();
        let (name, rest) = (rows.next().unwrap_or_default(), rows.collect::<Vec<_>>().join(" "));
        drawing.push(Element::text(at, NAME, name).bold().anchor(anchor).fill(colour));
        let below =
            |size: f64, line: String| Element::text(at.moved(0.0, 14.0), size, line).anchor(anchor);
        if !rest.is_empty() {
            drawing.push(below(NAME, text::clip(&rest, NAME, true, room)).bold().fill(colour));
        } else if !host.role.is_empty() && text::width(host.role, ROLE, false) <= room {
            drawing.push(below(ROLE, host.role.to_string()).fill(Colour::Ink2));
        }
    }
    let mut group = Element::group(corner).of(Part::Picture(StagePart::SpaceTime).word());
    for mut element in elements {
        if let Some(Subject::Step(number)) = element.subject {
            let stamps = trace.stamps(number);
            let stamps = stamps.iter().map(|stamp| format!(", {}", stamp.form.show(&stamp.value)));
            element.label = trace.describe(number)[0].clone() + &stamps.collect::<String>();
        }
        group.push(element);
    }
    drawing.push(group);
    let first = height - foot + 12.0;
    for (place, line) in lines.into_iter().enumerate() {
        let at = Point::new(12.0, first + FOOT_LINE * place as f64);
        drawing.push(Element::text(at, labels::SIZE, line).fill(Colour::Ink2));
    }
    drawing
}

/// Describes an event of a run without its details, as the lines of `run --trace` do.
pub fn describe(event: &Event, _: &Info, names: NodeNames) -> [String; 2] {
    let plain = match &event.kind {
        EventKind::Action { action, no_effect: None } => words::intervention(action, names),
        _ => None,
    };
    let what =
        || interleave_scenario::trace::what(event, names).trim_start_matches("! ").to_string();
    [plain.unwrap_or_else(what), String::new()]
}

/// Returns how the compared event is related to the selected one.
fn relation(trace: &mut dyn Trace, view: &View) -> Option<(Focus, Focus, Relation)> {
    let (selected, compared) = (view.selected?, view.compared?);
    let focus = Focus::new(trace, selected)?;
    let other = Focus::new(trace, compared)?;
    let entry = trace.entry(compared)?;
    let relation = focus.relation_to(&entry, compared);
    Some((focus, other, relation))
}
