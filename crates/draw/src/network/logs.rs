//! Logs in rows, aligned by index.
//!
//! Index, generation and value never look alike: the index is a grey number above its column, the
//! generation a coloured badge, and the value plain text.

use super::badge::{badge, badge_width};
use super::layout::{Layout, Rows, Side};
use crate::scale::SMALLEST;
use crate::scene::{Scene, SharedNode};
use crate::{Anchor, Colour, Element, Point, between, text};
use interleave_model::sort::SortShort;
use interleave_model::types::NodeId;
use interleave_model::view::{Cell, Panel, Pointer, Tone, show_generation};

/// What the logs of all rows have in common.
#[derive(Clone, Debug, PartialEq)]
pub struct Logs {
    /// The index of the first column.
    pub first: u64,
    /// The index of the last column; 0 if all logs are empty.
    pub last: u64,
    /// Where each column begins, from the left end of the logs, and where the last one ends.
    starts: Vec<f64>,
    /// Index and generation of every entry that some server knows to be settled. Such an entry is
    /// safe on every server, even on one that does not know it yet, or that has crashed.
    settled: Vec<(u64, u64)>,
    cursors: Vec<Cursor>,
}

/// A named place in a server's log, such as where another server will continue to send.
#[derive(Clone, Debug, PartialEq)]
struct Cursor {
    node: NodeId,
    /// It stands before this entry.
    index: u64,
    name: &'static str,
}

/// The size of a cell of a strip beside a node.
const CELL: f64 = 17.0;
/// The least number of columns that are wide enough for values.
const WIDE: u64 = 2;

impl Logs {
    /// The columns that fit: the end of the longest log. The newest are wide enough for values, and
    /// if not all fit, the older ones show their generations alone. `None` if no server has a log.
    pub fn new(scene: &Scene, layout: &Layout) -> Option<Logs> {
        let rows = layout.rows.as_ref()?;
        let logs: Vec<&[Cell]> = scene.nodes.iter().filter_map(SharedNode::log).collect();
        if logs.is_empty() {
            return None;
        }
        let last = logs.iter().filter_map(|cells| cells.last()).map(|cell| cell.index).max();
        let (last, room, size) = (last.unwrap_or(0), rows.right - rows.logs, size(rows));
        // Only cells that can be seen decide how wide a column is.
        let near = last.saturating_sub((room / 40.0) as u64);
        let seen = || logs.iter().flat_map(|cells| cells.iter()).filter(|cell| cell.index > near);
        let badges = seen().map(|cell| badge_width(cell.generation, size + 3.0));
        let badge = badges.fold(size + 3.0, f64::max);
        let labels = seen().map(|cell| text::width(&cell.label, size, true));
        // In steps, so that columns keep their places while a run grows; wide if there is room.
        let widest = labels
            .map(|label| badge + label + 16.0)
            .fold(between(room / 6.0, 52.0, 108.0), f64::max);
        let wide = ((widest / 12.0).ceil() * 12.0).min(between(room, 40.0, 144.0));
        let slim = badge + 10.0;
        let all = last as f64;
        // Columns that are only as wide as their values need.
        let needs = |index: u64| {
            let own = seen().filter(|cell| cell.index == index);
            let widest = own.map(|cell| text::width(&cell.label, size, true)).fold(0.0, f64::max);
            badge + widest + 18.0
        };
        let fitted = all * slim <= room && (1..=last).map(needs).sum::<f64>() <= room;
        // If all entries have the same value, a clipped value is as useless as none.
        let first_label = seen().map(|cell| &cell.label).next();
        let alike = last > 2 && seen().all(|cell| Some(&cell.label) == first_label);
        let (slims, wides) = match () {
            () if all * wide <= room || fitted => (0, last),
            () if alike && all * slim <= room => (last, 0),
            () if all * slim <= room => {
                let wides = ((room - all * slim) / (wide - slim)) as u64;
                (last - wides, wides)
            }
            () => (((room - WIDE as f64 * wide).max(0.0) / slim) as u64, WIDE),
        };
        let first = last - (slims + wides).min(last) + 1;
        let mut starts = vec![0.0];
        for index in first..=last {
            let width = match () {
                () if fitted && all * wide > room => needs(index),
                () if index + wides > last => wide,
                () => slim,
            };
            starts.push(starts[starts.len() - 1] + width);
        }
        let mut settled: Vec<(u64, u64)> = seen()
            .filter(|cell| cell.tone == Tone::Settled)
            .map(|cell| (cell.index, cell.generation))
            .collect();
        settled.sort_short_by_key(|cell| *cell);
        settled.dedup();
        Some(Logs { first, last, starts, settled, cursors: cursors(scene) })
    }

    /// Where the column of an index begins and ends, from the left end of the logs.
    pub fn column(&self, index: u64) -> (f64, f64) {
        let place = index.saturating_sub(self.first) as usize;
        let place = place.min(self.starts.len().saturating_sub(2));
        (self.starts[place], self.starts[(place + 1).min(self.starts.len() - 1)])
    }

    /// Where the log of a server ends whose last entry has that index.
    pub fn end(&self, index: u64) -> f64 {
        if index < self.first { 0.0 } else { self.column(index).1 }
    }

    /// Whether an entry is settled, as far as any server knows.
    pub fn is_settled(&self, cell: &Cell) -> bool {
        let entry = (cell.index, cell.generation);
        cell.tone == Tone::Settled || self.settled.binary_search(&entry).is_ok()
    }
}

/// The marks in the protocol's own picture of all logs, except the first of each row, which ends
/// the settled entries.
fn cursors(scene: &Scene) -> Vec<Cursor> {
    let mut cursors = Vec::new();
    let Some(Panel::Matrix { title: "all logs", columns, rows, .. }) = scene.pictures.first()
    else {
        return cursors;
    };
    let Some(first) = columns.first().and_then(|head| head.label.parse::<u64>().ok()) else {
        return cursors;
    };
    for row in rows {
        if let (Some(Pointer::Node(node)), Some(mark)) = (row.head.of, row.marks.get(1)) {
            cursors.push(Cursor { node, index: first + mark.index, name: mark.name });
        }
    }
    cursors
}

/// A bar before an entry, with its name below the row if the rows leave room.
fn cursor(cursor: &Cursor, rows: &Rows, logs: &Logs, height: f64) -> Element {
    let (x, words) =
        (logs.end(cursor.index - 1) - 2.0, format!("{} {}", cursor.name, cursor.index));
    let bar = Element::line(Point::new(x, -2.0), Point::new(x, height + 2.0));
    let mut group = Element::group(Point::default()).class("next").label(words.clone());
    group.push(bar.stroke(Colour::Ink, 2.0));
    if rows.pitch - height >= SMALLEST + 4.0 {
        let left = x.min(rows.right - rows.logs - text::width(&words, SMALLEST, true));
        group
            .push(Element::text(Point::new(left, height + SMALLEST + 2.0), SMALLEST, words).bold());
    }
    group
}

/// The font size of values.
fn size(rows: &Rows) -> f64 {
    // In narrow columns, a smaller font is better than omitting the values.
    let most = if rows.right - rows.logs < 240.0 { 13.0 } else { 16.0 };
    between(rows.pitch * 0.25, SMALLEST, most)
}

/// The indexes above the columns, and how many come before them. `place` is the protocol's word for
/// an index.
pub fn head(layout: &Layout, logs: &Logs, place: &str) -> Element {
    let mut head = Element::group(Point::default()).class("indexes");
    let Some(rows) = &layout.rows else { return head };
    let at = |x: f64| Point::new(x, rows.head);
    for index in logs.first..=logs.last {
        let (start, end) = logs.column(index);
        let x = rows.logs + (start + end) / 2.0 - 2.0;
        let number = Element::text(at(x), 12.0, index.to_string()).middle().fill(Colour::Ink3);
        head.push(number.key(index));
    }
    let before = match logs.first {
        1 if logs.last == 0 => "",
        1 => place,
        2 => "1 before",
        first => &format!("{} before", first - 1),
    };
    head.push(Element::text(at(rows.logs - 6.0), 12.0, before).end().fill(Colour::Ink3));
    head
}

/// A server's log, relative to the server.
pub fn row(node: &SharedNode, cells: &[Cell], rows: &Rows, logs: &Logs, own: Point) -> Element {
    let height = between(rows.pitch * 0.56, 20.0, 42.0);
    let mut row = Element::group(Point::new(rows.logs - own.x, -height / 2.0)).class("log");
    let mut end = None;
    for cell in cells.iter().filter(|cell| cell.index >= logs.first) {
        // A row shows what its server knows, as the server's own panel does.
        let settled = cell.tone == Tone::Settled;
        let (start, right) = logs.column(cell.index);
        row.push(entry(cell, start, right - start - 4.0, height, size(rows), settled));
        if settled && end.is_none_or(|(last, _)| last + 1 == cell.index) {
            end = Some((cell.index, right - 2.0));
        }
    }
    if let Some((_, x)) = end {
        let line = Element::line(Point::new(x, -4.0), Point::new(x, height + 4.0));
        row.push(line.stroke(Colour::Settled, 3.0).class("committed"));
    }
    let own = logs.cursors.iter().find(|it| it.node == node.id && it.index >= logs.first);
    row.children.extend(own.map(|own| cursor(own, rows, logs, height)));
    let last = cells.last().map_or(0, |cell| cell.index);
    let rest = match last {
        1.. if last < logs.first => format!("ends at {last}"),
        _ => String::new(),
    };
    if !rest.is_empty() {
        let at = Point::new(2.0, height / 2.0 + 4.0);
        row.push(Element::text(at, 12.0, rest).fill(Colour::Ink3));
    }
    row.attribute("data-log", &node.name)
}

/// An entry: solid if it is settled, else pale and dashed.
fn entry(cell: &Cell, x: f64, width: f64, height: f64, size: f64, settled: bool) -> Element {
    let mut group = Element::group(Point::new(x, 0.0)).key(cell.index);
    group = group.class(if settled { "cell settled" } else { "cell" });
    group = group.label(format!("{}: {}", cell.index, cell.detail));
    let ground = Element::rect(Point::new(0.5, 0.5), width, height).corner(4.0);
    if cell.label.is_empty() {
        group.push(ground.stroke(Colour::Line, 1.0));
        if text::width("empty", size, false) + 8.0 > width {
            return group;
        }
        let at = Point::new(width / 2.0, height / 2.0 + size * 0.36);
        return group.child(Element::text(at, size, "empty").middle().fill(Colour::Ink3));
    }
    let colour = Colour::generation(cell.generation);
    if settled {
        group.push(ground.fill(colour).opacity(0.75));
        let line = Element::rect(Point::new(0.5, 0.5), width, height).corner(4.0);
        group.push(line.stroke(Colour::OnGen, 1.25));
    } else {
        group.push(ground.fill(colour).opacity(0.2));
        let line = Element::rect(Point::new(0.5, 0.5), width, height).corner(4.0);
        group.push(line.stroke(Colour::Ink3, 1.25).dashed(4.0, 3.0));
    }
    let number = badge_width(cell.generation, size + 3.0);
    let (room, middle) = (width - number - 12.0, height / 2.0 + 0.5);
    if text::width(&cell.label, size, settled) > room || cell.label == cell.generation.to_string() {
        return group.child(badge(
            Point::new(width / 2.0 + 0.5, middle),
            cell.generation,
            size + 3.0,
        ));
    }
    let label = cell.label.clone();
    let all = number + 5.0 + text::width(&label, size, settled);
    let start = ((width - all) / 2.0).max(4.0);
    group.push(badge(Point::new(start + number / 2.0, middle), cell.generation, size + 3.0));
    let at = Point::new(start + number + 5.0, middle + size * 0.36);
    let label = Element::text(at, size, label);
    group.child(if settled { label.bold().fill(Colour::OnGen) } else { label })
}

/// The legend of entry styles. `settled` is the protocol's word for an entry that will stay, with
/// the reason after a colon.
pub fn legend(layout: &Layout, settled: &str) -> Element {
    let mut legend = Element::group(Point::default()).class("legend");
    let Some(rows) = &layout.rows else { return legend };
    let narrow = layout.narrow();
    let y = rows.foot;
    let wide = text::width(settled, 12.0, false) + 92.0;
    let left = if narrow { layout.area.at.x + 12.0 } else { rows.logs.min(rows.right - wide) };
    let mut x = left;
    let mut item = |sample: Element, width: f64, words: String| {
        legend.push(sample);
        legend.push(Element::text(Point::new(x + width, y), 12.0, &*words).fill(Colour::Ink2));
        x += width + text::width(&words, 12.0, false) + 18.0;
        x
    };
    let line = Element::line(Point::new(left + 1.5, y - 11.0), Point::new(left + 1.5, y + 2.0));
    let next = item(line.stroke(Colour::Settled, 3.0), 9.0, settled.to_string());
    let sample = Element::rect(Point::new(next, y - 10.0), 16.0, 11.0).corner(2.0);
    let sample = sample.stroke(Colour::Ink3, 1.25).dashed(4.0, 3.0);
    item(sample, 22.0, "not yet".to_string());
    legend
}

/// The last cells of a log beside a node of a graph, each with its generation; settled cells are
/// solid and underlined, the others dashed.
pub fn strip(node: &SharedNode, cells: &[Cell], room: usize, side: Side) -> Element {
    let hidden = cells.len().saturating_sub(room);
    let shown = &cells[hidden..];
    let more = if hidden > 0 { 14.0 } else { 0.0 };
    let width = shown.len().max(1) as f64 * CELL;
    let start = match side {
        Side::Left => -width,
        Side::Right => more,
        _ => -width / 2.0,
    };
    let mut strip = Element::group(Point::new(start, 36.0)).class("strip");
    strip = strip.attribute("data-log", &node.name);
    let square = |x: f64| Element::rect(Point::new(x + 0.5, 0.5), CELL - 1.0, 16.0);
    if shown.is_empty() {
        strip.push(square(0.0).stroke(Colour::Edge, 1.0).dashed(2.0, 3.0));
    }
    if hidden > 0 {
        strip.push(Element::text(Point::new(-4.0, 13.0), 12.0, "…").end());
    }
    let mut settled = 0.0;
    for (place, cell) in shown.iter().enumerate() {
        let x = place as f64 * CELL;
        let whole = cell.tone == Tone::Settled;
        let mut group = Element::group(Point::default()).key(cell.index).class("cell");
        group = group.label(format!("{}: {}", cell.index, cell.detail));
        let ground = square(x).fill(Colour::generation(cell.generation));
        if whole {
            settled = x + CELL;
            group.push(ground.stroke(Colour::Ink, 1.0));
        } else {
            group.push(ground.opacity(0.45));
            group.push(square(x).stroke(Colour::Edge, 1.0).dashed(2.0, 2.0));
        }
        let number = show_generation(cell.generation);
        let size = if number.len() > 2 { 9.0 } else { 11.0 };
        let number = Element::text(Point::new(x + CELL / 2.0, 12.5), size, number);
        let number = number.anchor(Anchor::Middle);
        group.push(if whole { number.bold().fill(Colour::OnGen) } else { number });
        strip.push(group);
    }
    if settled > 0.0 {
        let line = Element::line(Point::new(0.0, 20.0), Point::new(settled, 20.0));
        strip.push(line.stroke(Colour::Settled, 2.5).class("committed"));
    }
    strip
}
