//! The stage: the pictures that show the idea of a protocol, composed in one area.

mod named;
pub mod still;

use self::still::Still;
use super::incidents::Incident;
use super::network::Cluster;
use super::network::layout::{Arrangement, Frame, Layout, Places, Plan};
use super::notices::Notices;
use super::scene::Scene;
use super::{Area, Colour, Drawing, Element, Point, between, faults, groups, notices, panels};
use interleave_model::sort::SortShort;
use interleave_model::types::{NodeId, NodeNames};
use interleave_model::view::Panel;
use interleave_scenario::Scenario;
use interleave_scenario::staging::Staging;
use interleave_sim::info::{LogWords, StagePart};
use interleave_sim::session::Session;

/// The distance between two pictures.
const GAP: f64 = 16.0;

/// The part of the stage that the first of two pictures has.
const SHARE: f64 = 0.58;

/// The same if that picture is the network, whose cards need the width.
const NETWORK_SHARE: f64 = 0.62;

/// The same if it is a picture with the network around it.
const AROUND_SHARE: f64 = 0.68;

/// The greatest part of a stage's height that notices have.
const NOTICES: f64 = 0.45;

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
        if !run.setup().regions().is_empty() {
            parts = beside_frames(parts);
        }
        if pair {
            // Numbers are the easiest to compare.
            parts
                .sort_short_by_key(|part| [u64::from(!matches!(part, StagePart::Counts(_))), 0, 0]);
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

/// Nodes in the frames of regions cannot stand around a picture or above it, so it stands beside them.
fn beside_frames(parts: Vec<StagePart>) -> Vec<StagePart> {
    let apart = |part| match part {
        StagePart::Around(title) | StagePart::Under(title) => {
            vec![StagePart::Graph, StagePart::Picture(title)]
        }
        part => vec![part],
    };
    parts.into_iter().flat_map(apart).collect()
}

impl Lane {
    /// Returns the run with the pictures that an author has named.
    #[doc(hidden)]
    pub fn staged(&self, staging: &Staging, names: NodeNames) -> Lane {
        Lane { name: self.name.clone(), parts: staging.parts(&self.parts, NodeId(names.servers)) }
    }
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
    size: (f64, f64),
) -> Layout {
    arrange(&Cluster::plain(names), parts, arrangement, size, 1.0)
}

/// Lays out the stage of a cluster. `size` is in units of which each is `scale` pixels.
pub fn arrange(
    cluster: &Cluster,
    parts: &[StagePart],
    arrangement: &Arrangement,
    size: (f64, f64),
    scale: f64,
) -> Layout {
    if cluster.is_composed() && (parts.is_empty() || plan(parts).is_some()) {
        let foot = foot_area(cluster, cluster.troubled, size);
        let frame =
            Frame { size, scale, area: Area::new(size.0, foot.at.y), pictures: vec![], foot };
        return groups::composed(cluster, frame, arrangement, parts);
    }
    if cluster.needs.insists && parts.len() > 1 {
        let has_network = plan(parts).is_some();
        let foot = foot_area(cluster, cluster.troubled || !has_network, size);
        let frame = |area, pictures| Frame { size, scale, area, pictures, foot };
        return named::arrange(cluster, parts, arrangement, Area::new(size.0, foot.at.y), &frame);
    }
    let divided = |faults: bool| {
        let foot = foot_area(cluster, faults, size);
        let (area, pictures) = divide(cluster, parts, Area::new(size.0, foot.at.y));
        (area.is_some(), Frame { size, scale, area: area.unwrap_or_default(), pictures, foot })
    };
    match divided(cluster.troubled) {
        (true, frame) => groups::network(cluster, frame, arrangement),
        // Without a network, the faults have a line of their own.
        (false, _) => {
            let empty = Cluster::plain(NodeNames { servers: 0, clients: 0 });
            Layout::of(&empty, divided(true).1, arrangement)
        }
    }
}

/// Returns the area for notices at the foot of a stage, with or without a line for faults.
fn foot_area(cluster: &Cluster, faults: bool, (width, height): (f64, f64)) -> Area {
    let line = if faults || cluster.needs.changes_network { notices::FAULTS } else { 0.0 };
    let foot = (cluster.needs.notices.height(width) + line).min(height * NOTICES);
    Area { at: Point::new(0.0, height - foot), width, height: foot }
}

/// Returns the notices of a scene in their area, with the faults that no network shows.
pub fn foot(scene: &Scene, area: Area, has_network: bool) -> Vec<Element> {
    let faults = match has_network {
        true => Vec::from_iter(faults::of_network(scene)),
        false => faults::all(scene),
    };
    let room = area.height - if faults.is_empty() { 0.0 } else { notices::FAULTS };
    let mut said = Notices::of(scene);
    if said.height(area.width) > room + 0.5 {
        said.remark = None;
    }
    if said.height(area.width) > room + 0.5 {
        said = said.essential();
    }
    [notices::faults(&faults, area), said.element(area)]
        .into_iter()
        .filter(|it| !it.children.is_empty())
        .collect()
}

/// Returns the area of the network, if there is one, and those of the other pictures.
fn divide(
    cluster: &Cluster,
    parts: &[StagePart],
    whole: Area,
) -> (Option<Area>, Vec<(StagePart, Area)>) {
    let names = cluster.names;
    let drawn = parts.iter().map(|part| match *part {
        // The graph stands in for the space-time diagram, which is not part of a scene.
        StagePart::SpaceTime => StagePart::Graph,
        StagePart::Under(title) if !Places::columns_fit(names, whole) => StagePart::Picture(title),
        part => part,
    });
    let mut parts: Vec<StagePart> = drawn.collect();
    // The graph, the rows and the columns are forms of the same network.
    let mut networks = 0;
    parts.retain(|part| {
        let is_network =
            matches!(part, StagePart::Graph | StagePart::Rows(_) | StagePart::Under(_));
        networks += usize::from(is_network);
        !is_network || networks == 1
    });
    parts.dedup();
    // Servers above their columns need no second picture of themselves.
    parts.truncate(if let Some(StagePart::Under(_)) = parts.first() { 1 } else { 2 });
    let mut pictures: Vec<(StagePart, Area)> =
        parts.iter().copied().zip(areas(&parts, names, whole)).collect();
    let fits = |(part, area): &(StagePart, Area)| match part {
        StagePart::Around(_) => {
            Places::around_fits(names, *area) || Places::ends_fit(cluster, *area)
        }
        part => plan(&[*part]).is_some(),
    };
    let area = match pictures.iter().position(fits) {
        Some(place) if pictures[place].0.panel().is_some() => pictures[place].1,
        Some(place) => pictures.remove(place).1,
        None if pictures.is_empty() => whole,
        None => return (None, pictures),
    };
    (Some(area), pictures)
}

/// Returns the areas of the first pictures, as many as fit.
fn areas(parts: &[StagePart], names: NodeNames, whole: Area) -> Vec<Area> {
    let Area { width, height, .. } = whole;
    let below = |top: f64| Area { at: Point::new(0.0, top), width, height: height - top };
    let strip = |height: f64| Area { height, ..whole };
    // A network that is squeezed says less than the picture beside it adds.
    let (share, least) = match plan(parts.get(..1).unwrap_or_default()) {
        Some(Plan::Around) => (AROUND_SHARE, 440.0),
        // With a single server, the second picture is what happens inside it.
        Some(_) if names.servers == 1 => (if width < 640.0 { 1.0 - SHARE } else { 0.5 }, BOTH),
        None if names.servers == 1 || names.all().count() == 2 => (SHARE, BOTH),
        Some(_) => (NETWORK_SHARE, 520.0),
        None => (SHARE, 440.0),
    };
    match parts {
        [] | [_] => vec![whole],
        [StagePart::Counts(_), ..] if height >= BOTH => {
            let first = between(height.min(width) * 0.3, HEADLINE.0, HEADLINE.1);
            vec![strip(first), below(first)]
        }
        _ if width >= 640.0 => {
            let first =
                (width * if let [_, StagePart::Graph] = parts { 0.5 } else { share }).round();
            let right =
                Area { at: Point::new(first + GAP, 0.0), width: width - first - GAP, height };
            vec![Area { width: first, ..whole }, right]
        }
        // A ring with its servers needs the whole height of a phone.
        [StagePart::Around(_), ..] if height < least => vec![whole],
        [_, StagePart::Counts(_), ..] if height >= BOTH => vec![below(STRIP), strip(STRIP)],
        _ if height >= least => {
            let first = (height * share).round();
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
    marked_picture(shown, part, names, layout, area, &[])
}

/// The same with incidents, which a plot over time marks.
#[doc(hidden)]
pub fn marked_picture(
    shown: Option<&Panel>,
    part: StagePart,
    names: NodeNames,
    layout: &Layout,
    area: Area,
    incidents: &[Incident],
) -> Element {
    let group = Element::group(Point::default()).class("picture");
    let (Some(title), Some(shown)) = (part.panel(), shown) else { return group };
    let group = group.of(title);
    if let Some(columns) = &layout.columns {
        let drawing = panels::under(shown, names, columns);
        return group.child(drawing.placed(columns.area.at));
    }
    let middle = layout.surrounds(area);
    if layout.insists && !middle {
        return Element { children: named::picture(shown, names, area, incidents), ..group };
    }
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
        _ => panels::marked(shown, names, area, incidents),
    };
    let (x, y) = (area.width - drawing.width, area.height - drawing.height);
    let at = area.at.moved(x.max(0.0) / 2.0, y.max(0.0) * 0.4);
    let head = titled.then(|| {
        let title = Element::text(at.moved(0.0, -12.0), 13.0, title).bold();
        title.fill(Colour::Ink2)
    });
    let mut group = group.child(bounds(at, &drawing)).child(drawing.placed(at));
    group.children.extend(head);
    group
}

/// A rectangle without paint, which gives the light of a marked picture its size.
fn bounds(at: Point, picture: &Drawing) -> Element {
    Element::rect(at, picture.width, picture.height)
}

/// Returns the stage of a run, or of two side by side, at the present moment and without anything
/// around it.
pub fn stage(session: &mut dyn Session, title: &str, lanes: &[Lane], size: (f64, f64)) -> Drawing {
    Still::new(session, title, lanes).stage(session, size)
}

/// Returns the stage as a figure for a page or a slide: with its title, the time and a caption.
pub fn figure(
    session: &mut dyn Session,
    title: &str,
    lanes: &[Lane],
    caption: &str,
    size: (f64, f64),
) -> Drawing {
    Still::new(session, title, lanes).figure(session, caption, size)
}
