//! The trace of a request: a bar for each row, and below them the waits that make up its latency.

use super::{Colour, Drawing, Element, Point, text};
use interleave_model::types::Time;
use interleave_model::view::Tone;
use interleave_sim::load::Fate;
use interleave_sim::request::{Phase, RequestTrace, Row, Share, Wait, duration};

const SIZE: f64 = 12.0;
const TITLE_SIZE: f64 = 13.0;
/// The distance between two lines of text.
const LINE: f64 = 16.0;
/// The distance between two rows, and the height of a bar.
const ROW: f64 = 22.0;
const BAR: f64 = 16.0;
const GAP: f64 = 6.0;
const INDENT: f64 = 8.0;
/// Deeper rows are indented no further.
const DEEPEST: usize = 6;
/// The width of the column with the lengths of time.
const TIMES: f64 = 58.0;
/// A phase is at least this wide, however short it is.
const THINNEST: f64 = 2.0;
/// The user's wait gets at least this part of the axis, however long the work after it goes on.
const WAIT_PART: f64 = 0.7;
#[doc(hidden)]
pub const MOST_ROWS: usize = 48;
const MOST_SHARES: usize = 6;
/// The opacity of work that is in vain.
const FADED: f64 = 0.4;

/// Draws traces below each other with a margin, each under its title, for a file.
pub fn figure(traces: &[(String, RequestTrace)], width: f64) -> Drawing {
    const MARGIN: f64 = 16.0;
    let headlines: Vec<String> = traces.iter().map(|(_, it)| it.headline()).collect();
    let mut figure = Drawing::new(width, MARGIN, headlines.join(" "));
    for (title, trace) in traces {
        let drawing = request(trace, title, width - 2.0 * MARGIN);
        let at = Point::new(MARGIN, figure.height);
        figure.height += drawing.height + MARGIN;
        figure.push(drawing.placed(at));
    }
    figure
}

/// Draws a trace at a width. It is as high as it needs. The title, if there is one, names its run.
pub fn request(trace: &RequestTrace, title: &str, width: f64) -> Drawing {
    let headline = match title {
        "" => trace.headline(),
        title => format!("{title}: {}", trace.headline()),
    };
    let shown = shown_rows(trace);
    let names = shown.iter().map(|place| &trace.rows[*place]);
    let names = names.map(|row| indent(row) + text::width(&row.name, SIZE, false));
    let left = names.fold(0.0, f64::max).min(width * 0.4) + 2.0 * GAP;
    let mut sheet = Sheet {
        trace,
        axis: Axis::new(trace, left, width - TIMES),
        drawing: Drawing::new(width, 0.0, &headline),
    };

    let has_failed = matches!(trace.fate, Some(Fate::Refused | Fate::TimedOut));
    for line in text::wrap_anywhere(&headline, TITLE_SIZE, true, width) {
        let line = Element::text(sheet.next_line(0.0), TITLE_SIZE, line).bold();
        sheet.drawing.push(line.fill(if has_failed { Colour::Violated } else { Colour::Ink }));
    }
    sheet.drawing.height += GAP;
    sheet.ticks();
    shown.iter().for_each(|place| sheet.row(*place));
    if shown.len() < trace.rows.len() {
        sheet.hint(&format!("{} of {} rows are drawn.", shown.len(), trace.rows.len()));
    }
    if shown.iter().any(|place| trace.abandoned_at(*place).is_some()) {
        sheet.hint("Pale bars show wasted work: a caller gave up.");
    }
    sheet.shares();
    sheet.drawing.height += GAP;
    sheet.drawing
}

/// The rows that are drawn. If there are too many, those on the critical path come first.
fn shown_rows(trace: &RequestTrace) -> Vec<usize> {
    let mut is_needed = vec![false; trace.rows.len()];
    for (row, _) in trace.critical_path() {
        let callers = std::iter::successors(Some(row), |it| trace.rows[*it].parent);
        callers.for_each(|it| is_needed[it] = true);
    }
    let mut spare = MOST_ROWS.saturating_sub(is_needed.iter().filter(|it| **it).count());
    let is_shown = |place: &usize| {
        let is_extra = !is_needed[*place] && spare > 0;
        spare -= usize::from(is_extra);
        is_needed[*place] || is_extra
    };
    (0..trace.rows.len()).filter(is_shown).take(MOST_ROWS).collect()
}

fn indent(row: &Row) -> f64 {
    INDENT * row.depth.min(DEEPEST) as f64
}

/// The time axis. It has one scale up to the end of the user's wait, and a smaller one after it if need be.
struct Axis {
    /// The arrival, the end of the user's wait and the end of the last row, each with its place.
    stops: [(Time, f64); 3],
}

impl Axis {
    fn new(trace: &RequestTrace, left: f64, right: f64) -> Axis {
        let (first, end, last) = (trace.arrived_at, trace.ended_at, trace.last_at());
        let part = match trace.latency() {
            0 => 0.0,
            latency => (latency as f64 / (last - first) as f64).max(WAIT_PART),
        };
        Axis { stops: [(first, left), (end, left + (right - left) * part), (last, right)] }
    }

    fn x(&self, at: Time) -> f64 {
        let after = usize::from(at > self.stops[1].0);
        let [(from, left), (to, right)] = [self.stops[after], self.stops[after + 1]];
        left + (right - left) * (at.clamp(from, to) - from) as f64 / (to - from).max(1) as f64
    }
}

/// A drawing that grows downwards.
struct Sheet<'a> {
    trace: &'a RequestTrace,
    axis: Axis,
    drawing: Drawing,
}

impl Sheet<'_> {
    /// Makes room for a line of text, and returns a point of its baseline.
    fn next_line(&mut self, x: f64) -> Point {
        self.drawing.height += LINE;
        Point::new(x, self.drawing.height - 4.0)
    }

    fn hint(&mut self, words: &str) {
        self.drawing.height += GAP;
        for line in text::wrap(words, SIZE, false, self.drawing.width) {
            let at = self.next_line(0.0);
            self.drawing.push(Element::text(at, SIZE, line).fill(Colour::Ink3));
        }
    }

    /// The times at the stops of the axis.
    fn ticks(&mut self) {
        let [(first, left), (end, middle), (last, right)] = self.axis.stops;
        let y = self.next_line(0.0).y;
        let label = |x, words| Element::text(Point::new(x, y), SIZE, words).fill(Colour::Ink3);
        self.drawing.push(label(left, "0".to_string()));
        if end > first {
            self.drawing.push(label(middle, duration(end - first)).end());
        }
        let total = duration(last - first);
        if last > end && right - middle > text::width(&total, SIZE, false) + GAP {
            self.drawing.push(label(right, total).end());
        }
        self.drawing.height += GAP;
        let y = self.drawing.height - 2.0;
        let line = |from, to| Element::line(Point::new(from, y), Point::new(to, y));
        let ticks = format!("M{}v-4M{}v-4", Point::new(left, y), Point::new(middle, y));
        self.drawing.push(Element::path(ticks).stroke(Colour::Edge, 1.0));
        self.drawing.push(line(left, middle).stroke(Colour::Edge, 1.0));
        if last > end {
            self.drawing.push(line(middle, right).stroke(Colour::Edge, 1.0).dashed(2.0, 3.0));
        }
    }

    fn row(&mut self, place: usize) {
        let (trace, width) = (self.trace, self.drawing.width);
        let row = &trace.rows[place];
        let (top, middle) = (self.drawing.height, self.drawing.height + ROW / 2.0);
        let baseline = |x| Point::new(x, middle + SIZE * 0.36);
        let mut group = Element::group(Point::default()).label(trace.row_words(place));
        group = group.attribute("role", "img").attribute("data-row", &row.name);
        self.drawing.height = top + ROW;

        let name = text::clip(&row.name, SIZE, false, self.axis.stops[0].1 - indent(row) - GAP);
        group.push(Element::text(baseline(indent(row)), SIZE, name));
        let length = Element::text(baseline(width), SIZE, duration(row.to() - row.from));
        group.push(length.end().fill(Colour::Ink2));

        // Thin bars come last, so that no neighbour covers them.
        let abandoned_at = trace.abandoned_at(place).unwrap_or(Time::MAX);
        let (mut wide, mut thin) = (Vec::new(), Vec::new());
        for &Phase { wait, from, to, .. } in &row.phases {
            let split = abandoned_at.clamp(from, to);
            for (from, to, opacity) in [(from, split, 1.0), (split, to, FADED)] {
                let (left, length) = (self.axis.x(from), self.axis.x(to) - self.axis.x(from));
                let shape = bar(wait, Point::new(left, middle), length.max(THINNEST));
                let layer =
                    if length < THINNEST && wait != Wait::Network { &mut thin } else { &mut wide };
                layer.extend((from < to).then(|| shape.opacity(opacity)));
                let ink = if opacity < 1.0 { Some(Colour::Ink) } else { None };
                layer.extend(bar_words(wait, baseline(left + GAP), length - 2.0 * GAP, ink));
            }
        }
        group.children.extend(wide.into_iter().chain(thin));
        for remark in row.remarks.iter().filter(|it| it.tone == Tone::Violated) {
            let at = Point::new(self.axis.x(remark.at), top + 1.0);
            group.push(Element::line(at, at.moved(0.0, ROW - 2.0)).stroke(Colour::Ink, 1.5));
        }
        group.children.extend(self.remarks(place, baseline(0.0).y));
        self.drawing.push(group);
    }

    /// The purpose and the remarks of a row: beside its bar if they fit there, or else below it.
    fn remarks(&mut self, place: usize, y: f64) -> Vec<Element> {
        let row = &self.trace.rows[place];
        let mut words: Vec<&str> = Vec::new();
        words.extend(row.parent.map(|_| &*row.purpose));
        words.extend(row.awaited_until.is_none().then_some("not awaited"));
        words.extend(row.remarks.iter().map(|it| &*it.text));
        let words = words.join(" · ");
        let has = |tone: &Tone| row.remarks.iter().any(|it| it.tone == *tone);
        let tone = [Tone::Violated, Tone::Trying].into_iter().find(has);
        let ink = tone.map_or(Colour::Ink2, Tone::ink);
        let line = |at, words| Element::text(at, SIZE, words).fill(ink);

        let ([(_, left), _, (_, right)], needed) =
            (self.axis.stops, text::width(&words, SIZE, false));
        let (before, after) = (self.axis.x(row.from) - GAP, self.axis.x(row.to()) + THINNEST + GAP);
        if words.is_empty() {
            Vec::new()
        } else if after + needed <= right {
            vec![line(Point::new(after, y), words)]
        } else if before - needed >= left {
            vec![line(Point::new(before, y), words).end()]
        } else {
            let x = (before + GAP).min(self.drawing.width - needed).max(left);
            self.drawing.height -= 2.0;
            let lines = text::wrap_anywhere(&words, SIZE, false, self.drawing.width - left);
            let lines = lines.into_iter().map(|words| line(self.next_line(x), words)).collect();
            self.drawing.height += 2.0;
            lines
        }
    }

    /// The parts of the latency, each with a sample of its bars.
    fn shares(&mut self) {
        const SAMPLE: f64 = 18.0;
        const PERCENT: f64 = 42.0;
        let (shares, latency) = (self.trace.shares(), self.trace.latency());
        if shares.is_empty() {
            return;
        }
        self.drawing.height += 2.0 * GAP;
        let title = Element::text(self.next_line(0.0), SIZE, "Where the user's time went");
        self.drawing.push(title.bold());
        let (shown, rest) = shares.split_at(shares.len().min(MOST_SHARES));
        let left = SAMPLE + TIMES + PERCENT + 2.0 * GAP;
        for share in shown {
            self.drawing.height += ROW - LINE - 2.0;
            let y = self.drawing.height + LINE - 4.0;
            let figure = |x, words| Element::text(Point::new(x, y), SIZE, words).end();
            let percent = format!("{} %", share.percent(latency));
            self.drawing.push(bar(share.wait, Point::new(0.0, y - SIZE * 0.36), SAMPLE));
            self.drawing.push(figure(SAMPLE + TIMES, duration(share.time)));
            self.drawing.push(figure(SAMPLE + TIMES + PERCENT, percent).fill(Colour::Ink2));
            for line in text::wrap_anywhere(&share.words(), SIZE, false, self.drawing.width - left)
            {
                let at = self.next_line(left);
                self.drawing.push(Element::text(at, SIZE, line));
            }
        }
        if !rest.is_empty() {
            let time = duration(rest.iter().map(|Share { time, .. }| time).sum());
            self.hint(&format!("and {time} in shorter waits"));
        }
    }
}

/// The bar of a phase, by the middle of its left edge.
#[deny(clippy::wildcard_enum_match_arm)]
fn bar(wait: Wait, at: Point, length: f64) -> Element {
    let block = |height: f64| Element::rect(at.moved(0.0, -height / 2.0), length, height);
    let outline = |colour| block(BAR - 1.0).corner(2.0).stroke(colour, 1.0).dashed(3.0, 2.0);
    let colour = match wait {
        Wait::Network => return block(3.0).fill(Colour::Edge),
        Wait::Silence => return outline(Colour::Violated),
        Wait::Stored => return outline(Colour::Trying),
        Wait::Call => Colour::Line,
        Wait::Work => Colour::Leading,
        Wait::Queue => Colour::Violated,
        Wait::Backoff => Colour::Trying,
        Wait::Replicas => Colour::Client,
        Wait::Fetch => Colour::Suspect,
        _ => Colour::Line,
    };
    block(BAR).corner(2.0).fill(colour)
}

/// The words on a bar, if they fit.
fn bar_words(wait: Wait, at: Point, room: f64, ink: Option<Colour>) -> Option<Element> {
    let usual = match wait {
        Wait::Network => return None,
        Wait::Silence => Colour::Violated,
        Wait::Stored => Colour::Trying,
        Wait::Call => Colour::Ink2,
        _ => Colour::Paper,
    };
    let words =
        [wait.words(), wait.id()].into_iter().find(|it| text::width(it, SIZE, false) <= room);
    Some(Element::text(at, SIZE, words?).fill(ink.unwrap_or(usual)))
}
