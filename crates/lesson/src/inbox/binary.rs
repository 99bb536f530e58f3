//! Recognizes the files that cannot be read, and says what to do about each.

use super::delivery::Delivery;
use super::text::{has_link, is_utf16};
use crate::hand_in;

const PICTURE: &str = "this is a picture; ask for the link as text";
const ARCHIVE: &str = "only zip archives are read; unpack this one first";
const UNKNOWN: &str = "this is not a text file; ask for the link as text";

/// The offset and the bytes by which a format is known, and why it is not read.
const FORMATS: [(usize, &[u8], &str); 15] = [
    (0, b"%PDF-", "this is a PDF file; copy its link into a text file"),
    (
        0,
        b"\xd0\xcf\x11\xe0",
        "this is an old or encrypted Office file, or a mail of Outlook; save it as text",
    ),
    (0, b"\x89PNG", PICTURE),
    (0, b"\xff\xd8\xff", PICTURE),
    (0, b"GIF8", PICTURE),
    (0, b"II*\0", PICTURE),
    (8, b"WEBP", PICTURE),
    (4, b"ftyphei", PICTURE),
    (0, b"\x1f\x8b", ARCHIVE),
    (0, b"7z\xbc\xaf", ARCHIVE),
    (0, b"Rar!\x1a", ARCHIVE),
    (0, b"\xfd7zXZ", ARCHIVE),
    (0, b"\x28\xb5\x2f\xfd", ARCHIVE),
    (4, b"1AY&SY", ARCHIVE),
    (257, b"ustar", ARCHIVE),
];

/// Returns `None` for text. Other files may hold a link in plain bytes, as a PDF file does for one
/// that can be clicked.
pub fn read(file: &str, bytes: &[u8]) -> Option<Delivery> {
    let is_at = |at: usize, mark| bytes.get(at..).is_some_and(|rest| rest.starts_with(mark));
    let known = FORMATS.iter().find(|(at, mark, _)| is_at(*at, mark)).map(|(.., why)| *why);
    let why = known.or(is_binary(bytes).then_some(UNKNOWN))?;

    let mut delivery = Delivery::unread(file, why);
    // Without its zero bytes, a link in UTF-16 is ASCII.
    let letter = |byte: &u8| if byte.is_ascii() { char::from(*byte) } else { '.' };
    let text: String = bytes.iter().filter(|byte| **byte != 0).map(letter).collect();
    if has_link(&text) {
        // An archive may hold further students, in files that are packed.
        if why != ARCHIVE && hand_in::read_all(&text).iter().any(Result::is_ok) {
            delivery.problems.clear();
        }
        delivery.texts.push(text);
    }
    Some(delivery)
}

/// Text has hardly any control characters but line ends, and the zeros of UTF-16.
fn is_binary(bytes: &[u8]) -> bool {
    let start = &bytes[..bytes.len().min(1024)];
    let controls = start.iter().filter(|byte| matches!(byte, 1..=8 | 14..=26 | 28..=31)).count();
    controls * 20 > start.len() && !is_utf16(bytes)
}
