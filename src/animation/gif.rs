//! Writes pictures as a GIF file that repeats. A frame holds only the pixels that have changed.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use gif::{DisposalMethod, Encoder, EncodingError, Frame, Repeat};

use interleave_model::sort::SortShort;

type Colour = [u8; 3];

/// The index of a pixel that stays as it was. The colours follow it.
const UNCHANGED: u8 = 0;
const COLOURS_MAX: usize = 255;

/// A file that is being written.
pub struct Gif {
    encoder: Encoder<Vec<u8>>,
    size: (u16, u16),
    /// The last picture.
    shown: Vec<u8>,
}

impl Gif {
    pub fn new(width: u16, height: u16) -> Result<Gif, EncodingError> {
        let mut encoder = Encoder::new(Vec::new(), width, height, &[])?;
        encoder.set_repeat(Repeat::Infinite)?;
        Ok(Gif { encoder, size: (width, height), shown: Vec::new() })
    }

    /// Adds a picture in RGBA, which stays for `delay` hundredths of a second.
    pub fn add(&mut self, picture: Vec<u8>, delay: u16) -> Result<(), EncodingError> {
        let (width, height) = self.size;
        let changes = self.changes(&picture);
        let (palette, indices) = palette(&changes);
        let mut buffer = vec![UNCHANGED; picture.len() / 4];
        for (place, colour) in changes {
            buffer[place] = indices[&colour];
        }
        self.shown = picture;

        let palette = [&Colour::default(), palette.as_flattened()].concat();
        let frame = Frame::from_palette_pixels(width, height, buffer, palette, Some(UNCHANGED));
        self.encoder.write_frame(&Frame { delay, dispose: DisposalMethod::Keep, ..frame })
    }

    pub fn finish(self) -> Result<Vec<u8>, EncodingError> {
        self.encoder.into_inner()
    }

    /// Returns the place and the colour of each pixel that differs from the last picture.
    fn changes(&self, picture: &[u8]) -> Vec<(usize, Colour)> {
        let (shown, mut changes) = (self.shown.as_chunks::<4>().0, Vec::new());
        for (place, pixel) in picture.as_chunks::<4>().0.iter().enumerate() {
            if shown.get(place) != Some(pixel) {
                changes.push((place, [pixel[0], pixel[1], pixel[2]]));
            }
        }
        changes
    }
}

/// Returns a palette, and the index of each colour. The frequent colours, those of areas, stay exact:
/// with a quantizer for photographs, whatever moves would leave a trail in a slightly different shade.
fn palette(pixels: &[(usize, Colour)]) -> (Vec<Colour>, BTreeMap<Colour, u8>) {
    const EXACT: usize = 48;
    /// A rarer colour is left out if the palette has one that is this near.
    const NEAR: u32 = 20;

    let mut counts: BTreeMap<Colour, usize> = BTreeMap::new();
    for (_, colour) in pixels {
        *counts.entry(*colour).or_default() += 1;
    }
    let mut colours = Vec::from_iter(counts);
    colours.sort_short_by_key(|(_, count)| Reverse(*count));

    let (mut palette, mut indices) = (Vec::new(), BTreeMap::new());
    for (colour, _) in colours {
        let distances = palette.iter().map(|known| distance(*known, colour));
        let (gap, mut index) = distances.zip(1..=u8::MAX).min().unwrap_or_default();
        if palette.len() < EXACT || (gap > NEAR && palette.len() < COLOURS_MAX) {
            palette.push(colour);
            index = palette.len() as u8;
        }
        indices.insert(colour, index);
    }
    (palette, indices)
}

fn distance(one: Colour, other: Colour) -> u32 {
    one.into_iter().zip(other).map(|(one, other)| u32::from(one.abs_diff(other))).sum()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_moving_picture_of_many_colours_leaves_no_trail() {
        const PAPER: [u8; 4] = [251, 250, 247, 255];
        let picture = |from: usize| {
            let mut pixels = vec![PAPER; 64 * 64];
            for at in 0..1024 {
                pixels[from + at] = [(at / 32 * 4) as u8, (at % 32 * 4) as u8, 0, 255];
            }
            pixels
        };
        let mut gif = Gif::new(64, 64).expect("a file");
        for from in [0, 2000, 2000] {
            gif.add(picture(from).concat(), 8).expect("a frame");
        }

        let file = gif.finish().expect("a file");
        let mut options = gif::DecodeOptions::new();
        options.set_color_output(gif::ColorOutput::RGBA);
        let mut decoder = options.read_info(&file[..]).expect("a GIF");
        let mut screen = vec![[0; 4]; 64 * 64];
        while let Some(frame) = decoder.read_next_frame().expect("a frame") {
            let pixels = screen.iter_mut().zip(frame.buffer.as_chunks::<4>().0);
            pixels.filter(|(_, new)| new[3] > 0).for_each(|(old, new)| *old = *new);
        }
        for (seen, drawn) in screen.into_iter().zip(picture(2000)) {
            let most = if drawn == PAPER { 0 } else { 20 };
            assert!(
                (0..4).all(|at| seen[at].abs_diff(drawn[at]) <= most),
                "{seen:?} for {drawn:?}"
            );
        }
    }
}
