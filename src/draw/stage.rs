//! The stage: the pictures that show the idea of a protocol, composed in one area.

use super::network::layout::{Arrangement, Layout, Places, Plan};
use super::scene::Scene;
use super::{Area, Colour, Drawing, Element, Point, between, network, panels, spacetime, text};
use crate::diagram::run::Recorded;
use crate::scenario::Scenario;
use crate::sim::info::{LogWords, StagePart};
use crate::sim::session::Session;
use crate::types::NodeNames;
use crate::view::{Panel, writing};

/// The distance between two pictures.
const GAP: f64 = 16.0;

/// The part of the stage that the first of two pictures has.
const SHARE: f64 = 0.58;

/// The height of the name of a run that stands beside another.
const NAME: f64 = 28.0;

/// The height of large numbers above a more important picture.
const STRIP: f64 = 76.0;

/// The least and the greatest height of large numbers that are the most important picture.
const HEADLINE: (f64, f64) = (76.0, 140.0);

/// The least height for large numbers and another picture.
const BOTH: f64 = 260.0;

/// A run on the stage: the only one, or one of two side by side.
#[derive(Clone, Debug, PartialEq)]
pub struct Lane {
    /// The text that distinguishes it from the other run.
    pub name: String,
    /// Its pictures, the most important first.
    pub parts: Vec<StagePart>,
}

/// Returns what the stage shows of each run of a scenario.
pub fn lanes(scenario: &Scenario, session: &dyn Session) -> Vec<Lane> {
    let mut runs: Vec<&dyn Session> = session.beside().into_iter().collect();
    runs.insert(if session.lane() == 0 { 0 } else { runs.len() }, session);
    let pair = runs.len() > 1;
    let lane = |((scenario, name), run): ((&Scenario, String), &dyn Session)| {
        let mut parts = parts(scenario, run);
        if pair {
            // Numbers are the easiest to compare.
            parts.sort_by_key(|part| [u64::from(!matches!(part, StagePart::Counts(_))), 0, 0]);
        }
        Lane { name, parts }
    };
    scenario.lanes().zip(scenario.lane_titles()).zip(runs).map(lane).collect()
}

/// Returns the pictures of a run: those that its scenario names, or else those of the protocol. Of
/// several pictures that servers can stand around, it is the one that the run has.
fn parts(scenario: &Scenario, session: &dyn Session) -> Vec<StagePart> {
    if !scenario.stage.is_empty() {
        return scenario.stage.clone();
    }
    let pictures = session.picture();
    let exists = |part: &&StagePart| match part {
        StagePart::Around(title) => pictures.iter().any(|panel| panel.title() == *title),
        _ => true,
    };
    scenario.entry.info.stage.iter().filter(exists).copied().collect()
}

/// Returns the plan of the network that some pictures contain, if they do.
pub fn plan(parts: &[StagePart]) -> Option<Plan> {
    parts.iter().find_map(|part| match part {
        StagePart::Rows(_) => Some(Plan::Rows),
        StagePart::Around(_) => Some(Plan::Around),
        StagePart::Under(_) => Some(Plan::Columns),
        StagePart::Graph => Some(Plan::Ring),
        StagePart::Picture(_) | StagePart::Counts(_) | StagePart::SpaceTime => None,
    })
}

/// Returns the protocol's words for its log.
pub fn log_words(parts: &[StagePart]) -> LogWords {
    let words = parts.iter().find_map(|part| match part {
        StagePart::Rows(words) => Some(*words),
        _ => None,
    });
    words.unwrap_or(LogWords { place: "index", settled: "committed" })
}

/// Lays out a stage. Two pictures stand beside each other or, on a narrow stage, below each other; if
/// there is no room for that, only the first is shown.
pub fn lay_out(
    names: NodeNames,
    parts: &[StagePart],
    arrangement: &Arrangement,
    (width, height): (f64, f64),
) -> Layout {
    let whole = Area::new(width, height);
    let drawn = parts.iter().map(|part| match *part {
        // The graph stands in for the space-time diagram, which is not part of a scene.
        StagePart::SpaceTime => StagePart::Graph,
        StagePart::Under(title) if !Places::columns_fit(names, whole) => StagePart::Picture(title),
        part => part,
    });
    let mut parts: Vec<StagePart> = drawn.collect();
    parts.dedup();
    // Servers above their columns need no second picture of themselves.
    parts.truncate(if let Some(StagePart::Under(_)) = parts.first() { 1 } else { 2 });
    let mut pictures: Vec<(StagePart, Area)> =
        parts.iter().copied().zip(areas(&parts, whole)).collect();
    let fits = |(part, area): &(StagePart, Area)| match part {
        StagePart::Around(_) => area.width >= 480.0 && area.height >= 400.0,
        part => plan(&[*part]).is_some(),
    };
    let area = match pictures.iter().position(fits) {
        Some(place) if pictures[place].0.panel().is_some() => pictures[place].1,
        Some(place) => pictures.remove(place).1,
        None if pictures.is_empty() => whole,
        None => {
            let none = NodeNames { servers: 0, clients: 0 };
            return Layout::new(none, (width, height), whole, arrangement, pictures);
        }
    };
    Layout::new(names, (width, height), area, arrangement, pictures)
}

/// Returns the areas of the first pictures, as many as fit.
fn areas(parts: &[StagePart], whole: Area) -> Vec<Area> {
    let Area { width, height, .. } = whole;
    let below = |top: f64| Area { at: Point::new(0.0, top), width, height: height - top };
    let strip = |height: f64| Area { height, ..whole };
    match parts {
        [] | [_] => vec![whole],
        [StagePart::Counts(_), ..] if height >= BOTH => {
            let first = between(height.min(width) * 0.3, HEADLINE.0, HEADLINE.1);
            vec![strip(first), below(first)]
        }
        _ if width >= 640.0 => {
            let first = (width * SHARE).round();
            let right =
                Area { at: Point::new(first + GAP, 0.0), width: width - first - GAP, height };
            vec![Area { width: first, ..whole }, right]
        }
        [_, StagePart::Counts(_), ..] if height >= BOTH => vec![below(STRIP), strip(STRIP)],
        _ if height >= 440.0 => {
            let first = (height * SHARE).round();
            vec![Area { height: first, ..whole }, below(first + GAP)]
        }
        _ => vec![whole],
    }
}

/// Returns a picture of a scene in its area. A title stands above the second of two.
pub fn picture(
    shown: Option<&Panel>,
    part: StagePart,
    names: NodeNames,
    layout: &Layout,
    area: Area,
) -> Element {
    let group = Element::group(Point::default()).class("picture");
    let (Some(title), Some(shown)) = (part.panel(), shown) else { return group };
    if let Some(columns) = &layout.columns {
        let drawing = panels::under(shown, names, columns);
        return group.child(drawing.placed(columns.area.at));
    }
    let middle = layout.surrounds(area);
    let is_counts = |part: &StagePart| matches!(part, StagePart::Counts(_));
    let numbers = is_counts(&part);
    // The first picture, and the one below large numbers, need no title.
    let counted = layout.pictures.iter().any(|(part, _)| is_counts(part));
    let second = area.at.x > 0.0 || area.at.y > 0.0 && !counted;
    let titled = second && !middle && !numbers;
    let leads = numbers && layout.pictures.first().is_some_and(|(part, _)| is_counts(part));
    let strip = numbers && area.height <= STRIP;
    let margins = match () {
        () if middle => [0.0; 4],
        () if titled => [GAP, 34.0, GAP, 8.0],
        () => [GAP, 8.0, GAP, 8.0],
    };
    let area = area.inset(margins);
    let drawing = match shown {
        // One number is enough. Side by side, each run shows its own for comparison.
        Panel::Counts { counts, .. } if leads || strip => {
            let counts = if leads { counts.get(..1).unwrap_or_default() } else { &counts[..] };
            panels::headline(counts, names, area.width, area.height)
        }
        _ => panels::large(shown, names, area.width, area.height),
    };
    let (x, y) = (area.width - drawing.width, area.height - drawing.height);
    let at = area.at.moved(x.max(0.0) / 2.0, if middle { 6.0 } else { y.max(0.0) * 0.4 });
    let head = titled.then(|| {
        let title = Element::text(at.moved(0.0, -12.0), 13.0, title).bold();
        title.fill(Colour::Ink2)
    });
    let mut group = group.child(drawing.placed(at));
    group.children.extend(head);
    group
}

/// Returns the stage of a run, or of two side by side, at the present moment and without anything
/// around it.
pub fn stage(session: &mut dyn Session, title: &str, lanes: &[Lane], size: (f64, f64)) -> Drawing {
    let (width, height) = size;
    if lanes.len() < 2 {
        let parts = lanes.first().map_or(&[StagePart::Graph][..], |lane| &lane.parts);
        return alone(session, title, parts, size);
    }
    let beside = width >= 560.0 || width > height * 1.2;
    let size = match beside {
        true => ((width - GAP) / 2.0, height - NAME),
        false => (width, (height - GAP) / 2.0 - NAME),
    };
    let mut drawing = Drawing::new(width, height, format!("{title}: two runs side by side"));
    let active = session.lane();
    for (number, lane) in lanes.iter().enumerate() {
        let at = match beside {
            true => Point::new((size.0 + GAP) * number as f64, 0.0),
            false => Point::new(0.0, (size.1 + NAME + GAP) * number as f64),
        };
        let stage = match session.beside_mut() {
            Some(other) if number != active => alone(other, title, &lane.parts, size),
            _ => alone(session, title, &lane.parts, size),
        };
        drawing.push(stage.placed(at.moved(0.0, NAME)).label(&*lane.name));
        let name = text::clip(&lane.name, 14.0, true, size.0 - 2.0 * GAP);
        drawing.push(Element::text(at.moved(GAP, 18.0), 14.0, name).bold());
    }
    let (from, to) = match beside {
        true => (Point::new(width / 2.0, 4.0), Point::new(width / 2.0, height - 4.0)),
        false => (Point::new(0.0, height / 2.0), Point::new(width, height / 2.0)),
    };
    drawing.push(Element::line(from, to).stroke(Colour::Line, 1.0));
    drawing
}

/// Returns the stage of one run.
fn alone(
    session: &mut dyn Session,
    title: &str,
    parts: &[StagePart],
    (width, height): (f64, f64),
) -> Drawing {
    if parts.first() == Some(&StagePart::SpaceTime) {
        let (position, now) = (session.step_count(), Some(session.now()));
        let view = spacetime::View { position, now, ..spacetime::View::default() };
        let mut trace = Recorded { run: session, describe: spacetime::describe };
        return spacetime::spacetime(&mut trace, &view, (width, height));
    }
    let scene = &Scene::of(session, title);
    let label = format!("{}: {} nodes", scene.title, scene.nodes.len());
    let mut drawing = Drawing::new(width, height, label);
    let plan = plan(parts).unwrap_or_default();
    let arrangement = Arrangement { plan, ..Arrangement::default() };
    let layout = lay_out(scene.names, parts, &arrangement, (width, height));
    for (part, area) in &layout.pictures {
        drawing.push(picture(scene.part(*part), *part, scene.names, &layout, *area));
    }
    if layout.names.servers > 0 {
        drawing.elements.extend(network::elements(scene, &layout, log_words(parts)));
    }
    drawing
}

/// Returns the stage as a figure for a page or a slide: with its title, the time and a caption.
pub fn figure(
    session: &mut dyn Session,
    title: &str,
    lanes: &[Lane],
    caption: &str,
    (width, height): (f64, f64),
) -> Drawing {
    let margin = 16.0;
    let size = if width < 600.0 { 14.0 } else { 16.0 };
    let lines = text::wrap_anywhere(caption, size, false, width - 2.0 * margin);
    let foot = if lines.is_empty() { 0.0 } else { lines.len() as f64 * size * 1.35 + 20.0 };
    let time = text::seconds(session.now());
    let room = width - 3.0 * margin - text::width(&time, 14.0, false);
    let mut titles = text::wrap_anywhere(title, size, true, room);
    if titles.len() > 2 {
        let rest = titles.split_off(1).join(" ");
        titles.push(text::clip(&rest, size, true, room));
    }
    let head = 16.0 + 20.0 * titles.len().max(1) as f64;
    let stage = stage(session, title, lanes, (width, height - head - foot));
    let mut figure = Drawing::new(width, height, format!("{title}, at {time}"));
    figure.push(stage.placed(Point::new(0.0, head)));
    // Clips everything to the stage.
    figure.push(Element::rect(Point::default(), width, head).fill(Colour::Paper));
    for (nth, line) in titles.into_iter().enumerate() {
        let at = Point::new(margin, 24.0 + 20.0 * nth as f64);
        figure.push(line_of(title, line, at, size, room).bold());
    }
    let time = Element::text(Point::new(width - margin, 24.0), 14.0, time).end();
    figure.push(time.fill(Colour::Ink2));
    if !lines.is_empty() {
        let top = height - foot;
        figure.push(Element::rect(Point::new(0.0, top), width, foot).fill(Colour::Ground));
        figure.push(
            Element::line(Point::new(0.0, top), Point::new(width, top)).stroke(Colour::Line, 1.0),
        );
        for (nth, line) in lines.into_iter().enumerate() {
            let y = top + 10.0 + size * (1.0 + 1.35 * nth as f64);
            figure.push(line_of(caption, line, Point::new(margin, y), size, width - 2.0 * margin));
        }
    }
    figure
}

/// Returns a line of a paragraph that is `room` wide, aligned as the paragraph's script requires.
fn line_of(paragraph: &str, line: String, at: Point, size: f64, room: f64) -> Element {
    match writing::is_right_to_left(paragraph) {
        true => Element::text(at.moved(room, 0.0), size, text::right_to_left(&line)).end(),
        false => Element::text(at, size, line),
    }
}
