//! The fonts of PNG and GIF files: the included typeface, and system fonts for letters that it lacks.
//!
//! resvg falls back to one other font for a whole line, and loses letters if no single font has them
//! all. So a line with such letters is first split into runs that one font covers each.

use std::collections::BTreeMap;
use std::sync::{Arc, LazyLock, Mutex};

use resvg::usvg::fontdb::{Database, FaceInfo, ID, Stretch, Style};
use resvg::usvg::{FontResolver, Options};
use unicode_bidi::{Level, ParagraphBidiInfo};

use crate::draw::{Anchor, Drawing, Element, Point, Shape, text};
use crate::view::writing;
use interleave_model::sort::SortShort;

const FAMILY: &str = "Inter";
const REGULAR_WEIGHT: u16 = 400;
const BOLD_WEIGHT: u16 = 600;

/// The included typeface alone, so that a picture in its letters is the same on every machine.
static INCLUDED: LazyLock<Arc<Database>> = LazyLock::new(|| {
    let mut fonts = Database::new();
    fonts.load_font_data(include_bytes!("../../crates/draw/fonts/inter-400.otf").to_vec());
    fonts.load_font_data(include_bytes!("../../crates/draw/fonts/inter-600.otf").to_vec());
    fonts.set_sans_serif_family(FAMILY);
    Arc::new(fonts)
});

/// The included typeface and the system's fonts. Few pictures need them, and loading takes time.
static ALL: LazyLock<Arc<Database>> = LazyLock::new(|| {
    let mut fonts = Database::clone(&INCLUDED);
    fonts.load_system_fonts();
    fonts.set_sans_serif_family(FAMILY);
    Arc::new(fonts)
});

/// Returns a drawing in which one font covers each text, and the options with which resvg finds it.
pub fn prepare(drawing: &Drawing) -> (Drawing, Options<'static>) {
    let needs_system = unknown_letters(drawing).next().is_some();
    let mut drawing = drawing.clone();
    drawing.elements.iter_mut().for_each(split_texts);

    let font_resolver = FontResolver {
        select_fallback: Box::new(|letter, tried, fonts| {
            let bold = fonts.face(*tried.first()?)?.weight.0 >= BOLD_WEIGHT;
            fallback(letter, bold).filter(|font| !tried.contains(font))
        }),
        ..FontResolver::default()
    };
    let fontdb = if needs_system { ALL.clone() } else { INCLUDED.clone() };
    let font_family = FAMILY.to_string();
    (drawing, Options { fontdb, font_family, font_resolver, ..Options::default() })
}

/// Returns the letters of a drawing that no font has.
pub fn missing_letters(drawing: &Drawing) -> impl Iterator<Item = char> {
    let is_visible = |&letter: &char| !letter.is_whitespace() && !writing::is_zero_width(letter);
    unknown_letters(drawing).filter(is_visible).filter(|&letter| fallback(letter, false).is_none())
}

/// Returns the letters of a drawing that the included typeface lacks.
fn unknown_letters(drawing: &Drawing) -> impl Iterator<Item = char> {
    let mut texts = Vec::new();
    let mut open: Vec<&Element> = drawing.elements.iter().collect();
    while let Some(element) = open.pop() {
        open.extend(&element.children);
        if let Shape::Text { text, .. } = &element.shape {
            texts.push(text);
        }
    }
    texts.into_iter().flat_map(|text| text.chars()).filter(|&letter| !text::has_glyph(letter))
}

/// Returns the font that has a letter and looks most like the included typeface.
fn fallback(letter: char, bold: bool) -> Option<ID> {
    static FOUND: Mutex<BTreeMap<(char, bool), Option<ID>>> = Mutex::new(BTreeMap::new());
    let search = || {
        let mut faces: Vec<&FaceInfo> = ALL.faces().collect();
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
fn can_draw(font: ID, letter: char) -> bool {
    let drawable = ALL.with_face_data(font, |data, index| {
        let face = rustybuzz::ttf_parser::Face::parse(data, index).ok()?;
        let glyph = face.glyph_index(letter)?;
        let has_shape = face.glyph_bounding_box(glyph).is_some() || face.is_color_glyph(glyph);
        Some(has_shape || letter.is_whitespace())
    });
    drawable.flatten() == Some(true)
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
        let shaped = |data: &[u8], index| {
            let face = rustybuzz::Face::from_slice(data, index)?;
            let mut letters = rustybuzz::UnicodeBuffer::new();
            letters.push_str(&self.text);
            let glyphs = rustybuzz::shape(&face, &[], letters);
            let advance: i32 = glyphs.glyph_positions().iter().map(|glyph| glyph.x_advance).sum();
            Some(f64::from(advance) / f64::from(face.units_per_em()))
        };
        let measured = self.font.and_then(|font| ALL.with_face_data(font, shaped)?);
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
