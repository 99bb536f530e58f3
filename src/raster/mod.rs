//! Converts drawings to pixels: PNG for a picture, GIF for an animation.

mod fonts;

use std::collections::BTreeSet;

use resvg::tiny_skia::{Pixmap, Transform};
use resvg::usvg::{Options, Resolvers, Tree};

use crate::animation::Gif;
use crate::draw::{Drawing, Theme, svg};

/// The maximum number of letters that a warning names.
const LETTERS_NAMED: usize = 12;

/// Returns a warning if no font has some letters of these drawings.
pub fn missing_letters<'a>(drawings: impl IntoIterator<Item = &'a Drawing>) -> Option<String> {
    let missing: BTreeSet<char> = drawings.into_iter().flat_map(fonts::missing_letters).collect();
    let name = |&letter: &char| format!("{letter} (U+{:04X})", u32::from(letter));
    let mut names: Vec<String> = missing.iter().take(LETTERS_NAMED).map(name).collect();
    if missing.len() > LETTERS_NAMED {
        names.push(format!("and {} more", missing.len() - LETTERS_NAMED));
    }
    (!missing.is_empty()).then(|| {
        format!(
            "the picture lacks letters that no installed font has: {}. Install a font for their \
             script, such as Noto, or write an .svg file",
            names.join(", ")
        )
    })
}

/// Returns a drawing as pixels, `scale` of them for each unit.
fn pixels(drawing: &Drawing, theme: Theme, scale: f32) -> Result<Pixmap, String> {
    let text = svg::write(&fonts::prepare(drawing), theme);
    let resolvers = Resolvers { font: &fonts::Fonts, ..Resolvers::default() };
    let tree = Tree::from_str(&text, &Options::default(), &resolvers);
    let tree = tree.map_err(|error| error.to_string())?;
    let size = tree.size().to_int_size().scale_by(scale).ok_or("the picture is too large")?;
    let mut pixmap = Pixmap::new(size.width(), size.height()).ok_or("the picture is too large")?;
    resvg::render(&tree, Transform::from_scale(scale, scale), &mut pixmap.as_mut());
    Ok(pixmap)
}

/// Returns a drawing as a PNG file.
pub fn png(drawing: &Drawing, theme: Theme, scale: f32) -> Result<Vec<u8>, String> {
    pixels(drawing, theme, scale)?.encode_png().map_err(|error| error.to_string())
}

/// Returns drawings as an animated GIF file that repeats, each shown for `delay` hundredths of a
/// second.
pub fn gif<'a>(
    frames: impl IntoIterator<Item = &'a (Drawing, u16)>,
    theme: Theme,
) -> Result<Vec<u8>, String> {
    let wrong = |error: gif::EncodingError| error.to_string();
    let mut frames = frames.into_iter().peekable();
    let (first, _) = frames.peek().ok_or("an animation needs at least one frame")?;
    let mut file =
        Gif::new(first.width.round() as u16, first.height.round() as u16).map_err(wrong)?;
    for (drawing, delay) in frames {
        file.add(pixels(drawing, theme, 1.0)?.take(), *delay).map_err(wrong)?;
    }
    file.finish().map_err(wrong)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::draw::{Colour, Element, Point};

    fn drawing(x: f64) -> Drawing {
        let mut drawing = Drawing::new(60.0, 40.0, "a test");
        drawing.push(Element::circle(Point::new(x, 20.0), 8.0).fill(Colour::Violated));
        drawing.push(Element::text(Point::new(4.0, 36.0), 12.0, "term 2"));
        drawing
    }

    #[test]
    fn pictures_have_their_size_and_contents() {
        let pixmap = pixels(&drawing(20.0), Theme::Light, 2.0).expect("pixels");
        assert_eq!((pixmap.width(), pixmap.height()), (120, 80));
        let pixel = pixmap.pixel(40, 40).expect("inside");
        assert_eq!((pixel.red(), pixel.green(), pixel.blue()), (0xbb, 0x1f, 0x2e));
        let letters = (0..60).flat_map(|x| (52..76).map(move |y| (x, y)));
        let dark = letters.filter(|(x, y)| pixmap.pixel(*x, *y).is_some_and(|dot| dot.red() < 99));
        assert!(dark.count() > 50, "the typeface draws letters");
        assert!(png(&drawing(20.0), Theme::Dark, 1.0).expect("a file").starts_with(b"\x89PNG"));
    }

    fn line(text: &str) -> Drawing {
        let mut drawing = Drawing::new(400.0, 40.0, "a test");
        drawing.push(Element::text(Point::new(4.0, 28.0), 20.0, text));
        drawing
    }

    fn ink(text: &str) -> usize {
        let pixmap = pixels(&line(text), Theme::Light, 1.0).expect("pixels");
        pixmap.pixels().iter().filter(|dot| dot.red() < 160).count()
    }

    /// The result depends on the machine's fonts, but a letter is never blank without a warning.
    #[test]
    fn each_script_is_drawn_or_named_in_a_warning() {
        // The Arabic word has a ligature, so that it has fewer glyphs than letters.
        let mut drawable = Vec::new();
        for word in ["Запись", "写入成功", "السلام", "ầử", "שלום", "नेता", "\u{10fffd}"]
        {
            match missing_letters([&line(word)]) {
                Some(warning) => assert!(word.chars().any(|c| warning.contains(c)), "{warning}"),
                None => drawable.push(word),
            }
        }
        assert!(!drawable.contains(&"\u{10fffd}"), "no font has this private character");

        let alone: Vec<usize> = drawable.iter().map(|word| ink(word)).collect();
        assert!(alone.iter().all(|&dots| dots > 40), "{drawable:?}: {alone:?}");
        let (together, sum) = (ink(&drawable.join(" ")), alone.iter().sum::<usize>());
        assert!(together.abs_diff(sum) <= sum / 10, "{together} dots in one line, {sum} apart");
    }

    #[test]
    fn an_animation_has_all_frames() {
        let frames = [(drawing(10.0), 5), (drawing(30.0), 5), (drawing(50.0), 50)];
        let file = gif(&frames, Theme::Light).expect("a file");
        let mut decoder = gif::DecodeOptions::new().read_info(&file[..]).expect("a GIF");
        let mut delays = Vec::new();
        while let Some(frame) = decoder.read_next_frame().expect("a frame") {
            delays.push(frame.delay);
        }
        assert_eq!(delays, [5, 5, 50]);
    }
}
