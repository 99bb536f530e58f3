//! The lines of a card: values, texts, rows of chips and queues.

use super::{queue, token};
use crate::scale::SMALLEST;
use crate::{Area, Colour, Element, Point, Shape, text};
use interleave_model::view::{CardLine, Chip, Tone};

/// The font size of values, from that of a single one in a roomy card down.
const VALUE_SIZES: [f64; 4] = [16.0, 14.0, 13.0, SMALLEST];
/// The height of a further row of small text.
pub const ROW: f64 = 14.0;
/// The height of a line of values.
pub const LINE: f64 = 24.0;
/// The height that the body has besides its lines, so that one of them can wrap.
pub const SLACK: f64 = 8.0;
/// The width that the box of a chip adds to its text.
const CHIP: f64 = 10.0;
/// The gap between chips.
const GAP: f64 = 3.0;
/// The width of the bar between chips, with the gap after it.
const BAR: f64 = 6.0;
/// Stands for a row without chips.
const EMPTY: &str = "empty";

/// How much of something is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Fit {
    Missing,
    /// Some of its chips are left out.
    Cut,
    Whole,
}

/// A line that has been drawn.
pub struct Drawn {
    pub elements: Vec<Element>,
    pub height: f64,
    pub fit: Fit,
}

impl Drawn {
    fn new(elements: Vec<Element>, height: f64, is_whole: bool) -> Option<Drawn> {
        Some(Drawn { elements, height, fit: if is_whole { Fit::Whole } else { Fit::Cut } })
    }
}

/// The width of a line that does not wrap, with at most so many of its chips.
#[deny(clippy::wildcard_enum_match_arm)]
pub fn width(line: &CardLine, most: usize) -> f64 {
    let chip = |chip: &Chip| chip_width(chip, VALUE_SIZES[2]) + GAP;
    match line {
        CardLine::Value(value) => chip(value),
        CardLine::Text(words, _) => text::width(words, VALUE_SIZES[2], true),
        CardLine::Sequence(chips) | CardLine::Set(chips) => chips.iter().take(most).map(chip).sum(),
        CardLine::Marked { chips, .. } => chips.iter().take(most.saturating_mul(2)).map(chip).sum(),
        CardLine::Queue { .. } => queue::WIDTH,
        CardLine::Named(name, chips) => {
            let values: f64 = chips.iter().take(most).map(chip).sum();
            name_width(name) + values.max(name_width(EMPTY))
        }
        _ => 0.0,
    }
}

/// The width of a chip with its box.
pub(super) fn chip_width(chip: &Chip, size: f64) -> f64 {
    let padding = if chip.stamp.is_some() { CHIP / 2.0 } else { CHIP };
    token::stamp_width(chip) + text::width(&chip.text, size, true) + padding
}

fn name_width(name: &str) -> f64 {
    text::width(name, SMALLEST, false) + 2.0 * GAP
}

/// Draws the lines of one card.
#[derive(Clone, Copy)]
pub struct Pen {
    pub width: f64,
    /// True if there is room for larger values.
    pub roomy: bool,
    /// True if the values are those of a crashed node.
    pub pale: bool,
    /// True if chips go on in further rows while there is room.
    pub wraps: bool,
}

impl Pen {
    /// Draws a line. `room` is the height that is left.
    #[deny(clippy::wildcard_enum_match_arm)]
    pub fn line(&self, line: &CardLine, room: f64) -> Option<Drawn> {
        match line {
            CardLine::Value(chip) => self.value(chip, room),
            CardLine::Text(words, tone) => {
                let bold = !matches!(tone, Tone::Neutral | Tone::Following | Tone::Down);
                let (rows, size, height) = self.set(words, &VALUE_SIZES[1..], bold, self.width)?;
                Drawn::new(
                    self.rows(rows, (size, bold), *tone, Area::new(self.width, height)),
                    height,
                    true,
                )
            }
            CardLine::Sequence(chips) => self.wrapped(chips, true, room),
            CardLine::Set(chips) => self.wrapped(chips, false, room),
            CardLine::Marked { chips, after, mark } => self.marked(chips, *after, mark, room),
            CardLine::Named(name, chips) => self.named(name, chips, room),
            CardLine::Queue { waiting, late } => Drawn::new(
                queue::elements(*waiting, *late, Area::new(self.width, LINE)),
                LINE,
                true,
            ),
            _ => None,
        }
    }

    fn value(&self, chip: &Chip, room: f64) -> Option<Drawn> {
        let sizes = &VALUE_SIZES[usize::from(!self.roomy || room < LINE + SLACK)..];
        let (rows, size, height) =
            self.set(&chip.text, sizes, true, self.width - CHIP / 2.0 - token::stamp_width(chip))?;
        Drawn::new(self.chip(chip, rows, size, Area::new(self.width, height)), height, true)
    }

    /// Sets a text in the largest size in which it fits one row, or else in several rows. Returns
    /// the rows, their size and their height.
    fn set(
        &self,
        words: &str,
        sizes: &[f64],
        bold: bool,
        room: f64,
    ) -> Option<(Vec<String>, f64, f64)> {
        if let Some(&size) = sizes.iter().find(|size| text::width(words, **size, bold) <= room) {
            let height = if size > VALUE_SIZES[1] { LINE + SLACK } else { LINE };
            return Some((vec![words.to_string()], size, height));
        }
        let rows = text::wrap(words, SMALLEST, bold, room);
        let height = rows.len() as f64 * ROW + 4.0;
        let fits = rows.iter().all(|row| text::width(row, SMALLEST, bold) <= room);
        fits.then_some((rows, SMALLEST, height))
    }

    /// Chips in as many rows as they need and may have. One row leaves out what is too much.
    fn wrapped(&self, chips: &[Chip], keep_last: bool, room: f64) -> Option<Drawn> {
        let (mut starts, mut x) = (vec![0], 0.0);
        for (nth, chip) in chips.iter().enumerate() {
            let width = chip_width(chip, SMALLEST);
            if x > 0.0 && x + width > self.width {
                starts.push(nth);
                x = 0.0;
            }
            x += width + GAP;
        }
        let most = if self.wraps { ((room / LINE) as usize).max(1) } else { 1 };
        let surplus = starts.len().saturating_sub(most);
        starts.drain(if keep_last { 1..1 + surplus } else { starts.len() - surplus..starts.len() });
        let ends = starts.iter().copied().skip(1).chain([chips.len()]);
        let mut all = Drawn::new(Vec::new(), 0.0, true)?;
        for (start, end) in starts.iter().zip(ends) {
            let mut row = self.chips(&chips[*start..end], keep_last, room - all.height)?;
            row.elements.iter_mut().for_each(|element| shift(element, 0.0, all.height));
            all.elements.append(&mut row.elements);
            (all.height, all.fit) = (all.height + row.height, all.fit.min(row.fit));
        }
        Some(all)
    }

    /// Chips beside each other, and a sign for those that are left out.
    fn chips(&self, chips: &[Chip], keep_last: bool, room: f64) -> Option<Drawn> {
        if chips.is_empty() {
            let area = Area::new(self.width, LINE);
            let empty = self.rows(vec![EMPTY.into()], (SMALLEST, false), Tone::Down, area);
            return Drawn::new(empty, LINE, true);
        }
        let width = |chip: &Chip, size: f64| chip_width(chip, size) + GAP;
        let total =
            |chips: &[Chip], size| chips.iter().map(|it| width(it, size)).sum::<f64>() - GAP;
        let kept =
            |count: usize| if keep_last { &chips[chips.len() - count..] } else { &chips[..count] };
        // The engine may already have left out the beginning of a sequence.
        let more = |count: usize| match keep_last {
            true => "…".to_string(),
            false => format!("+{}", chips.len() - count),
        };
        let more_width = |count: usize| match count < chips.len() {
            true => text::width(&more(count), SMALLEST, false) + GAP,
            false => 0.0,
        };
        let fits = |count: &usize| total(kept(*count), SMALLEST) + more_width(*count) <= self.width;
        let most = chips.len().min((self.width / CHIP) as usize);
        let Some(count) = (1..=most).rev().find(fits) else {
            let only = self.value(&kept(1)[0], room)?;
            return Drawn::new(only.elements, only.height, chips.len() == 1);
        };

        let spare = self.width - more_width(count);
        let larger = VALUE_SIZES[1..].iter().find(|size| total(kept(count), **size) <= spare);
        let size = larger.copied().unwrap_or(SMALLEST);
        let centred = (spare - total(kept(count), size)) / 2.0;
        let mut x = if keep_last { more_width(count) } else { centred };
        let mut out = Vec::new();
        for chip in kept(count) {
            let area =
                Area { at: Point::new(x, 0.0), width: width(chip, size) - GAP, height: LINE };
            out.extend(self.chip(chip, vec![chip.text.clone()], size, area));
            x += width(chip, size);
        }
        if count < chips.len() {
            let at = Point::new(if keep_last { 0.0 } else { x }, LINE / 2.0 + SMALLEST * 0.36);
            out.push(Element::text(at, SMALLEST, more(count)).fill(Colour::Ink3));
        }
        Drawn::new(out, LINE, count == chips.len())
    }

    /// A row of chips after its name. The name gives way if no chip fits beside it.
    fn named(&self, name: &str, chips: &[Chip], room: f64) -> Option<Drawn> {
        let (indent, last) = (name_width(name), chips.last().map_or(EMPTY, |chip| &chip.text));
        let pen = Pen { width: self.width - indent, roomy: false, ..*self };
        if name_width(last) + chips.last().map_or(0.0, token::stamp_width) > pen.width {
            return self.chips(chips, true, room).map(|row| Drawn { fit: Fit::Cut, ..row });
        }
        let mut row = pen.chips(chips, true, room)?;
        row.elements.iter_mut().for_each(|element| shift(element, indent, 0.0));
        let at = Point::new(0.0, LINE / 2.0 + SMALLEST * 0.36);
        row.elements.insert(0, Element::text(at, SMALLEST, name).fill(Colour::Ink2));
        Some(row)
    }

    /// The chips around a bar, and below them its meaning if there is room.
    fn marked(&self, chips: &[Chip], after: usize, mark: &str, room: f64) -> Option<Drawn> {
        let width = |chip: &Chip| chip_width(chip, SMALLEST) + GAP;
        let (mut from, mut to) = (0, chips.len());
        while chips[from..to].iter().map(width).sum::<f64>() + BAR > self.width && from < to {
            // What follows the bar is the work that is left, so more of it stays.
            if 2 * (after - from) > to - after { from += 1 } else { to -= 1 }
        }
        if from == to {
            return self.chips(chips, true, room);
        }

        let bar = chips[from..after].iter().map(width).sum::<f64>();
        let (mut out, mut x) = (Vec::new(), 0.0);
        for (place, chip) in chips.iter().enumerate().take(to).skip(from) {
            x += if place == after { BAR } else { 0.0 };
            let area = Area { at: Point::new(x, 0.0), width: width(chip) - GAP, height: LINE };
            out.extend(self.chip(chip, vec![chip.text.clone()], SMALLEST, area));
            x += width(chip);
        }

        let length = text::width(mark, SMALLEST, true);
        let named = room >= LINE + ROW && length <= self.width;
        let area = Area { at: Point::new(bar, -1.0), width: BAR - GAP, height: LINE + 2.0 };
        out.push(Element::area(area).fill(Colour::Ink));
        if named {
            let x = (bar - length / 2.0).min(self.width - length).max(0.0);
            out.push(Element::text(Point::new(x, LINE + ROW - 2.0), SMALLEST, mark).bold());
        }
        Drawn::new(out, if named { LINE + ROW } else { LINE }, named && to - from == chips.len())
    }

    fn chip(&self, chip: &Chip, rows: Vec<String>, size: f64, area: Area) -> Vec<Element> {
        let colour = if self.pale { Colour::Edge } else { chip.tone.colour() };
        let inset = if rows.len() > 1 { 0.5 } else { 1.5 };
        if chip.hue.is_some() {
            return token::elements(chip, rows, (size, ROW), area.inset([0.0, inset, 0.0, inset]));
        }
        let ground = Element::area(area.inset([0.0, inset, 0.0, inset])).corner(5.0);
        let outline = ground.clone().stroke(colour, 1.0);
        let mut out = match chip.tentative {
            true => vec![outline.dashed(3.0, 2.5)],
            false => vec![ground.fill(colour).opacity(0.1), outline],
        };
        out.extend(self.rows(rows, (size, true), chip.tone, area));
        out
    }

    /// Rows of text in the middle of an area.
    fn rows(
        &self,
        rows: Vec<String>,
        (size, bold): (f64, bool),
        tone: Tone,
        area: Area,
    ) -> Vec<Element> {
        let colour = if self.pale { Colour::Ink2 } else { tone.ink() };
        let mut rows = Element::rows(rows, area.middle(), (size, ROW), bold);
        rows.iter_mut().for_each(|row| row.fill = Some(colour));
        rows
    }
}

fn shift(element: &mut Element, right: f64, down: f64) {
    if let Shape::Rect { at, .. } | Shape::Text { at, .. } = &mut element.shape {
        *at = Point::new(at.x + right, at.y + down);
    }
}
