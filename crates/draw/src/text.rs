//! How wide texts are. Every drawing is set in one typeface that comes with it, so widths are the
//! same on every machine, and a native test can tell whether a text fits.

use super::widths::{REGULAR, SEMIBOLD, SIGNS};
use interleave_model::types::Time;
use interleave_model::view::writing;

/// The font family, with fallbacks that are no wider.
pub const FAMILY: &str = "Inter, Arial, Helvetica, sans-serif";

/// The estimated width of a character that the typeface does not have.
const UNKNOWN: u16 = 700;
/// The width of a Chinese, Japanese or Korean character, which is the same in every font.
const WIDE: u16 = 1_000;

/// Unicode's marks for the start and the end of a text that runs from right to left.
const RIGHT_TO_LEFT: (char, char) = ('\u{202b}', '\u{202c}');

/// Returns the width of a line of text in pixels.
pub fn width(text: &str, size: f64, bold: bool) -> f64 {
    let sum: u32 = text.chars().map(|letter| u32::from(advance(letter, bold))).sum();
    f64::from(sum) * size / 1_000.0
}

/// Returns true if the typeface has a letter. Viewers draw other letters in a font of their system.
pub fn has_glyph(letter: char) -> bool {
    known_advance(letter, false).is_some()
}

/// Returns true if the [`width`] of a text is exact, and false if it is an estimate.
pub fn is_exact(text: &str) -> bool {
    text.chars().all(has_glyph)
}

/// Marks a line as running from right to left, so that its punctuation, numbers and Latin words
/// appear in the right places.
pub fn right_to_left(line: &str) -> String {
    format!("{}{line}{}", RIGHT_TO_LEFT.0, RIGHT_TO_LEFT.1)
}

/// Returns true for the characters that [`right_to_left`] adds.
pub fn is_direction_mark(letter: char) -> bool {
    letter == RIGHT_TO_LEFT.0 || letter == RIGHT_TO_LEFT.1
}

fn advance(letter: char, bold: bool) -> u16 {
    known_advance(letter, bold).unwrap_or_else(|| match letter {
        _ if writing::is_zero_width(letter) => 0,
        _ if writing::is_wide(letter) => WIDE,
        _ => UNKNOWN,
    })
}

fn known_advance(letter: char, bold: bool) -> Option<u16> {
    let table = if bold { &SEMIBOLD } else { &REGULAR };
    let known = match (letter as usize).checked_sub(0x20) {
        Some(place) if place < table.len() => table[place],
        _ => match SIGNS.binary_search_by_key(&letter, |sign| sign.0) {
            Ok(place) if bold => SIGNS[place].2,
            Ok(place) => SIGNS[place].1,
            Err(_) => 0,
        },
    };
    (known > 0).then_some(known)
}

/// Returns the text, shortened with an ellipsis if it is wider than `room`.
pub fn clip(text: &str, size: f64, bold: bool, room: f64) -> String {
    if width(text, size, bold) <= room {
        return text.to_string();
    }
    let mut left = room - width("…", size, bold);
    let fits = |letter: &char| {
        left -= f64::from(advance(*letter, bold)) * size / 1_000.0;
        left >= 0.0
    };
    let kept: String = text.chars().take_while(fits).collect();
    format!("{}…", kept.trim_end())
}

/// Like [`clip`], but keeps the last two letters, in which numbered names differ.
pub(crate) fn clip_name(name: &str, size: f64, room: f64) -> String {
    let (start, end) = name.split_at(name.char_indices().nth_back(1).map_or(0, |(at, _)| at));
    clip(start, size, true, room - width(end, size, true)) + end
}

/// Breaks a text into lines that are at most `room` wide. A longer word has a line of its own.
pub fn wrap(text: &str, size: f64, bold: bool, room: f64) -> Vec<String> {
    writing::wrap(text, |line| width(line, size, bold) <= room)
}

/// Breaks a text into lines that are at most `room` wide, within a word if necessary.
pub fn wrap_anywhere(text: &str, size: f64, bold: bool, room: f64) -> Vec<String> {
    writing::wrap_anywhere(text, |line| width(line, size, bold) <= room)
}

/// A virtual time in seconds: `0.9 s`.
pub fn seconds(at: Time) -> String {
    let text = format!("{}.{:03}", at / 1_000_000, at % 1_000_000 / 1_000);
    let (whole, rest) = text.trim_end_matches('0').split_once('.').unwrap_or((&text, ""));
    if rest.is_empty() { format!("{whole} s") } else { format!("{whole}.{rest} s") }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn long_texts_are_clipped_or_wrapped_to_their_room() {
        let text = "the leader has not heard from a majority";
        assert_eq!(clip(text, 12.0, false, 1_000.0), text);
        let short = clip(text, 12.0, false, 80.0);
        assert!(short.ends_with('…') && width(&short, 12.0, false) <= 80.0, "{short}");
        let lines = wrap(text, 12.0, true, 120.0);
        assert!(lines.len() > 1 && lines.iter().all(|line| width(line, 12.0, true) <= 120.0));
        assert_eq!(lines.join(" "), text);
    }

    #[test]
    fn bold_is_wider_and_unknown_letters_have_a_width() {
        assert!(width("leader", 14.0, true) > width("leader", 14.0, false));
        assert_eq!(width("日本", 10.0, false), 20.0);
        assert_eq!(width("e\u{301}", 10.0, false), width("e", 10.0, false));
        assert!(width("→ ✓", 10.0, false) > 10.0);
    }
}
