//! Plots: lines, steps, marks and bars over two axes.

use std::fmt::Write;

use super::notes::Notes;
use super::{Room, SMALLEST, covered};
use crate::incidents::Incident;
use crate::{Area, Colour, Drawing, Element, Point, between, text};
use interleave_model::sort::SortShort;
use interleave_model::view::{Axis, Form, Level, Series, Tone, Unit};

/// Up to this many bars show their numbers above them.
const NUMBERED_MAX: usize = 12;
/// Lines with up to this many points have marks.
const MARKED_MAX: usize = 60;
/// A plot is low below this height.
const LOW: f64 = 200.0;

/// The area that is plotted on, with the range of both axes.
struct Field {
    left: f64,
    right: f64,
    top: f64,
    bottom: f64,
    x: (i64, i64),
    y: (i64, i64),
}

impl Field {
    fn x(&self, number: i64) -> f64 {
        self.left + part(number, self.x) * (self.right - self.left)
    }

    fn y(&self, number: i64) -> f64 {
        self.bottom - part(number, self.y) * (self.bottom - self.top)
    }

    fn at(&self, (x, y): (i64, i64)) -> Point {
        Point::new(self.x(x), self.y(y))
    }
}

fn part(number: i64, (lo, hi): (i64, i64)) -> f64 {
    (number as f64 - lo as f64) / (hi as f64 - lo as f64)
}

/// Draws a plot.
pub(super) fn plot(
    axes: [&Axis; 2],
    series: &[Series],
    levels: &[Level],
    incidents: &[Incident],
    room: &Room,
) -> Drawing {
    let [x, y] = axes;
    // A low plot over time needs no word for that axis, and less room above.
    let is_timed = room.large && x.unit == Unit::Time && x.label == "time";
    let is_low = is_timed && room.height < LOW;
    let size = if is_low { SMALLEST } else { between(room.largest() - 1.0, SMALLEST, 14.0) };
    let (above, below) = if is_low { (1.9, 1.5) } else { (2.8, 3.2) };
    let width_of = |text: &str| text::width(text, size, false);
    let points = || series.iter().flat_map(|series| &series.points);
    let along: Vec<i64> = points().map(|(x, _)| *x).collect();
    let heights = points().map(|(_, y)| *y).chain(levels.iter().map(|level| level.at));
    let ranges = (x.span(&along), y.span(&heights.collect::<Vec<i64>>()));
    let ticks = Axis::ticks(ranges.1);
    let left = ticks.iter().map(|tick| width_of(&y.unit.show(*tick))).fold(0.0, f64::max) + 8.0;
    let right = levels.iter().map(|level| width_of(&level.label)).fold(8.0, f64::max);
    let mut field = Field {
        left: left.min(room.width * 0.5),
        right: room.width - right.min(room.width * 0.25) - 8.0,
        top: size * above,
        bottom: 0.0,
        x: ranges.0,
        y: ranges.1,
    };

    let bars = || series.iter().filter(|series| series.form == Form::Bars);
    let mut columns: Vec<i64> = bars().flat_map(|it| &it.points).map(|(x, _)| *x).collect();
    columns.sort_unstable();
    let pairs = columns.windows(2).map(|pair| field.x(pair[1]) - field.x(pair[0]));
    let apart = pairs.fold((field.right - field.left) / 3.0, f64::min);
    // Bars that stand for one thing each have its name below them, and need no legend.
    let single = |series: &Series| {
        let named = width_of(&series.label) + 4.0 <= apart;
        named && series.form == Form::Bars && series.points.len() < 2
    };
    let named = series.len() > 1 && series.iter().all(single);
    let mut notes = Notes::new(if is_low { size } else { size + 1.0 }, room);
    if !named {
        for (place, series) in series.iter().enumerate() {
            let last = series.points.last().filter(|_| is_timed && series.form == Form::Curve);
            let now = last.map(|(_, it)| format!(": {}", y.unit.show(*it))).unwrap_or_default();
            notes.explain(sample(series, place), format!("{}{now}", series.label));
        }
        notes.shorten((room.height * 0.4).min(room.width * 0.5));
    }
    // On a stage a plot may be as high as it is wide.
    let share = if room.large { 1.0 } else { 0.5 };
    let height = between(room.width * share, 150.0, 420.0).min(room.height - notes.height());
    field.bottom = (height - size * below).max(field.top + 20.0);

    let mut drawing = Drawing::new(room.width, field.bottom + size * below, "");
    lines(y, ticks, &field, size, &mut drawing);
    drawing.push(Element::text(Point::new(0.0, size), size, y.label).fill(Colour::Ink2));
    let names: Vec<(i64, String)> = match named {
        true => {
            series.iter().flat_map(|it| Some((it.points.first()?.0, it.label.clone()))).collect()
        }
        false => Axis::ticks(ranges.0).into_iter().map(|at| (at, x.unit.show(at))).collect(),
    };
    let mut free = 0.0;
    for (at, name) in names {
        let (at, half) = (field.x(at), width_of(&name) / 2.0);
        if at - half >= free && at + half <= room.width {
            let text = Element::text(Point::new(at, field.bottom + size * 1.3), size, name);
            drawing.push(text.middle().fill(Colour::Ink3));
            free = at + half + 6.0;
        }
    }
    let middle = Point::new((field.left + field.right) / 2.0, field.bottom + size * 2.8);
    if !is_low {
        drawing.push(Element::text(middle, size, x.label).middle().fill(Colour::Ink2));
    }

    let bar = between(apart * 0.7, 1.0, 44.0);
    for (place, series) in series.iter().enumerate() {
        drawing.push(one(series, place, &field, bar));
    }
    if is_timed {
        // Above a low plot, the words share their row with the name of the axis.
        let above = match is_low {
            true => Point::new(width_of(y.label) + 8.0, size),
            false => Point::new(field.left, field.top - size * 0.5),
        };
        mark_incidents(incidents, &field, size, above, &mut drawing);
    }
    if columns.len() <= NUMBERED_MAX {
        let points = bars().flat_map(|series| &series.points);
        numbers(y, points, levels, &field, size, &mut drawing);
    }
    thresholds(levels, &field, size, &mut drawing);
    notes.draw(&mut drawing);
    drawing
}

/// Draws a line at each incident. Its words stand in the row that begins at `above`, or else in the
/// top row of the plot, where their outline hides the curves.
fn mark_incidents(all: &[Incident], field: &Field, size: f64, above: Point, drawing: &mut Drawing) {
    let inside = Point::new(field.left + 3.0, field.top + size * 1.1);
    let mut rows = [(above, drawing.width), (inside, field.right)];
    for Incident { at, words } in all.iter().filter(|it| it.at as i64 >= field.x.0) {
        let (x, width) = (field.x(*at as i64).min(field.right), text::width(words, size, false));
        let line = Element::line(Point::new(x, field.top - 3.0), Point::new(x, field.bottom));
        drawing.push(line.stroke(Colour::Ink3, 1.0).dashed(3.0, 3.0).label(&**words));
        let places = [(0, x - width / 2.0), (1, x + 3.0), (1, x - width - 3.0)].into_iter();
        let mut places = places.map(|(row, left)| match rows[row] {
            (start, end) if row == 0 => (row, left.max(start.x).min(end - width)),
            _ => (row, left),
        });
        let fits = |&(row, left): &(usize, f64)| {
            let is_free = left >= rows[row].0.x && left + width <= rows[row].1 + 0.01;
            is_free && (left - 4.0..=left + width + 4.0).contains(&x)
        };
        if let Some((row, left)) = places.find(fits) {
            let text = Element::text(Point::new(left, rows[row].0.y), size, &**words);
            drawing.push(if row == 0 { text } else { text.stroke(Colour::Paper, 5.0) });
            rows[row].1 = left - 8.0;
        }
    }
}

/// Draws a line for each number of the vertical axis, unless they are too close.
fn lines(axis: &Axis, ticks: Vec<i64>, field: &Field, size: f64, drawing: &mut Drawing) {
    let mut free = f64::INFINITY;
    for tick in ticks {
        let at = Point::new(field.left, field.y(tick));
        if at.y > free {
            continue;
        }
        free = at.y - size * 1.2;
        let line = Element::line(at, Point::new(field.right, at.y));
        drawing.push(line.stroke(Colour::Line, 1.0));
        let at = at.moved(-6.0, size * 0.36);
        let number = text::clip(&axis.unit.show(tick), size, false, at.x);
        drawing.push(Element::text(at, size, number).end().fill(Colour::Ink3));
    }
    let [start, end] = [field.left, field.right].map(|x| Point::new(x, field.bottom));
    drawing.push(Element::line(start, end).stroke(Colour::Edge, 1.0));
}

/// Writes the numbers of bars above them, where no line runs through them and no other number is.
fn numbers<'a>(
    axis: &Axis,
    points: impl Iterator<Item = &'a (i64, i64)>,
    levels: &[Level],
    field: &Field,
    size: f64,
    drawing: &mut Drawing,
) {
    let mut taken: Vec<Area> = Vec::new();
    for point in points {
        let mut at = field.at(*point).moved(0.0, -4.0);
        for line in levels.iter().map(|level| field.y(level.at)) {
            if (at.y - size..at.y + 3.0).contains(&line) {
                at.y = line - 4.0;
            }
        }
        let number = axis.unit.show(point.1);
        let area = covered(at, &number, size);
        let inside = area.at.x >= field.left && area.right() <= field.right;
        if inside && !taken.iter().any(|other| other.meets(area)) {
            drawing.push(Element::text(at, size, number).middle().bold());
            taken.push(area);
        }
    }
}

/// Draws levels with their names at the right, moved apart where levels are close.
fn thresholds(levels: &[Level], field: &Field, size: f64, drawing: &mut Drawing) {
    let mut order: Vec<&Level> = levels.iter().collect();
    order.sort_short_by_key(|level| level.at);
    let mut free = f64::INFINITY;
    for level in order {
        let (y, colour) = (field.y(level.at), colour(None, level.tone));
        let line = Element::line(Point::new(field.left, y), Point::new(field.right, y));
        drawing.push(line.stroke(colour, 1.5).dashed(6.0, 3.0).label(&*level.label));
        let at = Point::new(field.right + 4.0, (y + size * 0.36).min(free));
        free = at.y - size * 1.2;
        if at.y >= size * 2.2 {
            let label = text::clip(&level.label, size, false, drawing.width - at.x);
            drawing.push(Element::text(at, size, label).fill(colour));
        }
    }
}

fn colour(generation: Option<u64>, tone: Tone) -> Colour {
    match (generation, tone) {
        (Some(generation), _) => Colour::generation(generation),
        (None, Tone::Neutral) => Colour::Edge,
        (None, tone) => tone.colour(),
    }
}

/// Draws the data of a series.
fn one(series: &Series, place: usize, field: &Field, bar: f64) -> Element {
    let colour = colour(series.generation, series.tone);
    let foot = field.y(0.clamp(field.y.0, field.y.1));
    let mut group = Element::group(Point::default()).label(&*series.label);
    let mut path = String::new();
    let mut before = foot;
    let points = match series.form {
        Form::Line => means(&series.points, field, colour, &mut group),
        _ => series.points.iter().map(|point| field.at(*point)).collect(),
    };
    for (at, &point) in points.iter().enumerate() {
        let _ = match (series.form, at) {
            (Form::Bars, _) => write!(path, "M{}L{point}", Point::new(point.x, foot)),
            (Form::Steps, 0) => write!(path, "M{}L{point}", Point::new(point.x, foot)),
            (_, 0) => write!(path, "M{point}"),
            (Form::Steps, _) => write!(path, "L{}L{point}", Point::new(point.x, before)),
            _ => write!(path, "L{point}"),
        };
        before = point.y;
    }
    match series.form {
        Form::Points => {}
        Form::Bars => group.push(Element::path(path).stroke(colour, bar)),
        _ => group.push(dashed(Element::path(path).stroke(colour, 2.0), place)),
    }
    // A step series always ends at its current value, even with few points.
    if let (Form::Steps, Some(last)) = (series.form, series.points.last()) {
        group.push(mark(field.at(*last), place, colour));
    }
    let marked = series.form == Form::Line && points.len() <= MARKED_MAX;
    if marked || series.form == Form::Points {
        points.into_iter().for_each(|point| group.push(mark(point, place, colour)));
    }
    group
}

/// Returns the mean of the points above each x, and draws their range where they differ.
fn means(points: &[(i64, i64)], field: &Field, colour: Colour, group: &mut Element) -> Vec<Point> {
    let columns = points.chunk_by(|one, other| one.0 == other.0).map(|column| {
        let (x, heights) = (field.x(column[0].0), || column.iter().map(|(_, y)| field.y(*y)));
        let (top, bottom) =
            (heights().fold(f64::MAX, f64::min), heights().fold(f64::MIN, f64::max));
        if top < bottom {
            let [top, bottom] = [top, bottom].map(|y| Point::new(x, y));
            let cap = |at: Point| format!("M{}L{}", at.moved(-5.0, 0.0), at.moved(5.0, 0.0));
            let range = format!("M{top}L{bottom}{}{}", cap(top), cap(bottom));
            group.push(Element::path(range).stroke(colour, 1.5));
        }
        Point::new(x, heights().sum::<f64>() / column.len() as f64)
    });
    columns.collect()
}

/// Gives each series its own dash pattern, so that colour is not the only difference.
fn dashed(line: Element, place: usize) -> Element {
    match place % 4 {
        0 => line,
        1 => line.dashed(6.0, 3.0),
        2 => line.dashed(2.0, 3.0),
        _ => line.dashed(9.0, 3.0),
    }
}

fn mark(at: Point, place: usize, colour: Colour) -> Element {
    let polygon = |corners: &[(f64, f64)]| {
        let mut path = String::new();
        for (x, y) in corners {
            let _ = write!(path, "{}{}", if path.is_empty() { 'M' } else { 'L' }, at.moved(*x, *y));
        }
        Element::path(path + "Z")
    };
    let mark = match place % 4 {
        0 => Element::circle(at, 4.0),
        1 => Element::rect(at.moved(-3.5, -3.5), 7.0, 7.0),
        2 => polygon(&[(0.0, -4.5), (4.5, 3.5), (-4.5, 3.5)]),
        _ => polygon(&[(0.0, -5.0), (5.0, 0.0), (0.0, 5.0), (-5.0, 0.0)]),
    };
    mark.fill(colour).stroke(Colour::Ink, 1.0)
}

/// Draws what a series looks like, for the legend.
fn sample(series: &Series, place: usize) -> Element {
    let colour = colour(series.generation, series.tone);
    let line = Element::line(Point::default(), Point::new(12.0, 0.0));
    let line = dashed(line.stroke(colour, 2.0), place);
    let mark = mark(Point::new(6.0, 0.0), place, colour);
    match series.form {
        Form::Bars => Element::rect(Point::new(1.0, -5.0), 10.0, 10.0).fill(colour),
        Form::Points => mark,
        Form::Steps | Form::Curve => line,
        Form::Line => Element::group(Point::default()).child(line).child(mark),
    }
}
