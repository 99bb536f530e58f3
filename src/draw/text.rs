//! How wide texts are. Every drawing is set in one typeface that comes with it, so widths are the
//! same on every machine, and a native test can tell whether a text fits.

use super::widths::{REGULAR, SEMIBOLD, SIGNS};
use crate::view::Time;

/// The font family, with fallbacks that are no wider.
pub const FAMILY: &str = "Inter, Arial, Helvetica, sans-serif";

/// The width of a character that the typeface does not have.
const UNKNOWN: u16 = 700;

/// Returns the width of a line of text in pixels.
pub fn width(text: &str, size: f64, bold: bool) -> f64 {
    let sum: u32 = text.chars().map(|letter| u32::from(advance(letter, bold))).sum();
    f64::from(sum) * size / 1_000.0
}

fn advance(letter: char, bold: bool) -> u16 {
    let table = if bold { &SEMIBOLD } else { &REGULAR };
    let known = match (letter as usize).checked_sub(0x20) {
        Some(place) if place < table.len() => table[place],
        _ => match SIGNS.binary_search_by_key(&letter, |sign| sign.0) {
            Ok(place) if bold => SIGNS[place].2,
            Ok(place) => SIGNS[place].1,
            Err(_) => 0,
        },
    };
    if known == 0 { UNKNOWN } else { known }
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

/// Breaks a text at its spaces into lines that are at most `room` wide. A longer word has a line of
/// its own.
pub fn wrap(text: &str, size: f64, bold: bool, room: f64) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for word in text.split_whitespace() {
        match lines.last_mut() {
            Some(line)
                if width(line, size, bold) + width(" ", size, bold) + width(word, size, bold)
                    <= room =>
            {
                line.push(' ');
                line.push_str(word);
            }
            _ => lines.push(word.to_string()),
        }
    }
    lines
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
        assert!(width("日本", 10.0, false) >= 14.0);
        assert!(width("→ ✓", 10.0, false) > 10.0);
    }
}
