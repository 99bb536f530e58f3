//! The fonts of PNG and GIF files: the included typeface, and system fonts for letters that it lacks.
//!
//! resvg falls back to one other font for a whole line, and loses letters if no single font has them
//! all. So a line with such letters is first split into runs that one font covers each.

use std::collections::BTreeMap;
use std::sync::{Arc, LazyLock, Mutex};

use harfrust::font::glyph::{GlyphSource, GlyphSourceOrder};
use harfrust::{Buffer, Font, ShapeOptions, ShaperFont};
use resvg::usvg::fontdb::{Database, FaceInfo, ID, Stretch, Style};
use resvg::usvg::{self, FontData, FontKey, FontResolver};
use skrifa::FontRef;
use skrifa::charmap::Charmap;
use unicode_bidi::{Level, ParagraphBidiInfo};

use crate::draw::{Anchor, Drawing, Element, Point, Shape, text};
use crate::view::writing;
use interleave_model::sort::SortShort;

const REGULAR_WEIGHT: u16 = 400;
const BOLD_WEIGHT: u16 = 600;

/// The regular and the bold face of the included typeface. A picture in its letters is the same on
/// every machine.
const INCLUDED: [&[u8]; 2] = [
    include_bytes!("../../crates/draw/fonts/inter-400.otf"),
    include_bytes!("../../crates/draw/fonts/inter-600.otf"),
];

/// The system's fonts. Few pictures need them, and loading takes time.
static SYSTEM: LazyLock<Database> = LazyLock::new(|| {
    let mut fonts = Database::new();
    fonts.load_system_fonts();
    fonts
});

/// Gives resvg its fonts. Their keys count the included faces, and then those of the system.
pub struct Fonts;

impl FontResolver for Fonts {
    fn select_font(&self, font: &usvg::Font) -> Option<FontKey> {
        Some(FontKey((font.weight() >= BOLD_WEIGHT).into()))
    }

    fn select_fallback(
        &self,
        letter: char,
        font: &usvg::Font,
        tried: &[FontKey],
    ) -> Option<FontKey> {
        let id = fallback(letter, font.weight() >= BOLD_WEIGHT)?;
        let place = INCLUDED.len() + SYSTEM.faces().position(|face| face.id == id)?;
        Some(FontKey(place as u64)).filter(|key| !tried.contains(key))
    }

    fn load(&self, FontKey(place): FontKey) -> Option<FontData> {
        match INCLUDED.get(place as usize) {
            Some(face) => Some(FontData { data: Arc::new(*face), index: 0 }),
            None => data_of(SYSTEM.faces().nth(place as usize - INCLUDED.len())?.id),
        }
    }
}

/// Returns a drawing in which one font covers each text.
pub fn prepare(drawing: &Drawing) -> Drawing {
    let mut drawing = drawing.clone();
    drawing.elements.iter_mut().for_each(split_texts);
    drawing
}

/// Returns the letters of a drawing that no font has.
pub fn missing_letters(drawing: &Drawing) -> impl Iterator<Item = char> {
    let mut texts = Vec::new();
    let mut open: Vec<&Element> = drawing.elements.iter().collect();
    while let Some(element) = open.pop() {
        open.extend(&element.children);
        if let Shape::Text { text, .. } = &element.shape {
            texts.push(text);
        }
    }
    let is_visible = |letter: char| !letter.is_whitespace() && !writing::is_zero_width(letter);
    texts.into_iter().flat_map(|text| text.chars()).filter(move |&letter| {
        is_visible(letter) && !text::has_glyph(letter) && fallback(letter, false).is_none()
    })
}

/// Returns the font that has a letter and looks most like the included typeface.
fn fallback(letter: char, bold: bool) -> Option<ID> {
    static FOUND: Mutex<BTreeMap<(char, bool), Option<ID>>> = Mutex::new(BTreeMap::new());
    let search = || {
        let mut faces: Vec<&FaceInfo> = SYSTEM.faces().collect();
        faces.sort_short_by_key(|face| (difference(face, bold), &face.post_script_name));
        faces.into_iter().map(|face| face.id).find(|&font| can_draw(font, letter))
    };
    *FOUND.lock().ok()?.entry((letter, bold)).or_insert_with(search)
}

/// Returns how a font differs from the included typeface, the most visible difference first.
fn difference(face: &FaceInfo, bold: bool) -> (bool, bool, bool, bool, u16) {
    let name = &face.post_script_name;
    let is_sans = ["Sans", "Arial", "Helvetica", "Segoe"].iter().any(|part| name.contains(part));
    let is_mono = face.monospaced || name.contains("Mono");
    let weight = face.weight.0.abs_diff(if bold { BOLD_WEIGHT } else { REGULAR_WEIGHT });
    (face.style != Style::Normal, is_mono, face.stretch != Stretch::Normal, !is_sans, weight)
}

/// Returns true if a font has a letter as shapes. Some emoji fonts have only bitmaps.
fn can_draw(id: ID, letter: char) -> bool {
    use GlyphSource::{Cff, Cff2, Colr, Glyf, Varc};
    const SHAPES: GlyphSourceOrder = GlyphSourceOrder::new(&[Colr, Varc, Glyf, Cff2, Cff]);

    // This looks into the file without a copy of it.
    let find =
        |data: &[u8], index| Charmap::new(&FontRef::from_index(data, index).ok()?).map(letter);
    let Some(glyph) = SYSTEM.with_face_data(id, find).flatten() else { return false };
    let has_shape = |font: Font| {
        let ink = font.glyph_metrics().with_extents_source_order(SHAPES).extents(glyph);
        ink.is_some_and(|ink| ink.width != 0.0)
    };
    letter.is_whitespace() || font_of(id).is_some_and(has_shape)
}

/// Returns a font of the system. Each is read once.
fn data_of(id: ID) -> Option<FontData> {
    static READ: Mutex<BTreeMap<ID, Option<FontData>>> = Mutex::new(BTreeMap::new());
    let copy = |data: &[u8], index| FontData { data: Arc::new(data.to_vec()), index };
    READ.lock().ok()?.entry(id).or_insert_with(|| SYSTEM.with_face_data(id, copy)).clone()
}

fn font_of(id: ID) -> Option<Font> {
    let FontData { data, index } = data_of(id)?;
    Font::new(data, index)
}

/// A part of a line in one font and one direction.
struct Run {
    text: String,
    /// `None` for the included typeface.
    font: Option<ID>,
    right_to_left: bool,
}

impl Run {
    /// Returns the width at font size 1.
    fn width(&self, bold: bool) -> f64 {
        let measured = self.font.and_then(font_of).and_then(|font| {
            let mut buffer = Buffer::new();
            buffer.push_str(&self.text);
            buffer.guess_segment_properties();
            harfrust::shape(&ShaperFont::new(&font), &mut buffer, ShapeOptions::new()).ok()?;
            let advance: i32 = buffer.glyph_positions().iter().map(|glyph| glyph.x_advance).sum();
            Some(f64::from(advance) / f64::from(font.units_per_em()))
        });
        measured.unwrap_or_else(|| text::width(&self.text, 1.0, bold))
    }
}

/// Returns the runs of a line from left to right.
fn runs(line: &str, bold: bool) -> Vec<Run> {
    let bidi = ParagraphBidiInfo::new(line, Some(Level::ltr()));
    let (levels, ranges) = bidi.visual_runs(0..line.len());

    let mut all = Vec::new();
    for range in ranges {
        let right_to_left = levels[range.start].is_rtl();
        let mut runs: Vec<Run> = Vec::new();
        for letter in line[range].chars().filter(|letter| !text::is_direction_mark(*letter)) {
            let font = if text::has_glyph(letter) { None } else { fallback(letter, bold) };
            // SVG drops the spaces at the ends of a text.
            let letter = if letter == ' ' { '\u{a0}' } else { letter };
            match runs.last_mut() {
                Some(run) if run.font == font || writing::is_zero_width(letter) => {
                    run.text.push(letter);
                }
                _ => runs.push(Run { text: letter.to_string(), font, right_to_left }),
            }
        }
        if right_to_left {
            runs.reverse();
        }
        all.append(&mut runs);
    }
    all
}

/// Replaces each text with unknown letters by a group of its runs.
fn split_texts(element: &mut Element) {
    element.children.iter_mut().for_each(split_texts);
    let Shape::Text { at, text: ref line, size, bold, anchor } = element.shape else { return };
    if text::is_exact(line) {
        return;
    }

    // The layout has left room for an estimated width. A wider font is made smaller.
    let runs = runs(line, bold);
    let widths: Vec<f64> = runs.iter().map(|run| run.width(bold)).collect();
    let width: f64 = widths.iter().sum();
    let size = size.min(text::width(line, size, bold) / width);
    let mut x = match anchor {
        Anchor::Start => at.x,
        Anchor::Middle => at.x - width * size / 2.0,
        Anchor::End => at.x - width * size,
    };

    let mut group = Element::group(Point::default());
    for (run, width) in runs.into_iter().zip(widths) {
        let text = if run.right_to_left { text::right_to_left(&run.text) } else { run.text };
        let at = Point::new(x, at.y);
        let shape = Shape::Text { at, text, size, bold, anchor: Anchor::Start };
        group.children.push(Element { shape, ..element.clone() });
        x += width * size;
    }
    *element = group;
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn runs_of_a_right_to_left_line_start_with_its_end() {
        let runs = runs(&text::right_to_left("n1 אב n2"), false);
        let line: String = runs.iter().map(|run| run.text.as_str()).collect();
        assert!(line.starts_with("n2") && line.ends_with("n1"), "{line}");
    }
}
