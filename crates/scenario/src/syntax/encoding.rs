//! Decodes the bytes of a text file: UTF-8 or UTF-16, with or without a byte order mark.

use std::borrow::Cow;
use std::fmt;

const UTF8_MARK: &[u8] = b"\xef\xbb\xbf";
/// The first bytes of gzip, zip, zstd, xz and bzip2.
const PACKED: [&[u8]; 5] = [b"\x1f\x8b", b"PK\x03", b"\x28\xb5", b"\xfd7z", b"BZh"];

/// Stands for bytes that are not text. U+FFFD cannot, because a valid file may have it. This one is a
/// noncharacter, which Unicode sets aside for such internal use.
#[doc(hidden)]
pub const UNDECODED: char = char::MAX;

/// The position of the first bytes that are not text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DecodeError {
    /// The line, from 1.
    pub line: u32,
    /// The column, from 1.
    pub column: u32,
    /// What is wrong and what to do, without the position.
    pub message: &'static str,
}

impl fmt::Display for DecodeError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {}, column {}: {}", self.line, self.column, self.message)
    }
}

impl std::error::Error for DecodeError {}

/// Returns the text of a file without its byte order mark. Line ends stay as they are.
///
/// Other encodings are refused, because the bytes do not say which code page they use.
pub fn decode(bytes: &[u8]) -> Result<Cow<'_, str>, DecodeError> {
    let Some(letters) = utf16(bytes) else {
        let bytes = bytes.strip_prefix(UTF8_MARK).unwrap_or(bytes);
        return std::str::from_utf8(bytes).map(Cow::Borrowed).map_err(|error| {
            let good = String::from_utf8_lossy(&bytes[..error.valid_up_to()]);
            let message = match PACKED.iter().any(|mark| bytes.starts_with(mark)) {
                true => "this file is compressed; unpack it first",
                false => "this is not UTF-8 text; save the file as UTF-8",
            };
            error_after(&good, message)
        });
    };

    let mut text = String::with_capacity(bytes.len() / 2);
    for letter in letters {
        match letter {
            Some(letter) => text.push(letter),
            None => return Err(error_after(&text, "this UTF-16 text has half of a character")),
        }
    }
    Ok(Cow::Owned(text))
}

/// Like [`decode`], but replaces invalid bytes with U+FFFD.
pub fn decode_lossy(bytes: &[u8]) -> Cow<'_, str> {
    decode_with(bytes, char::REPLACEMENT_CHARACTER)
}

/// Like [`decode`], but replaces invalid bytes with a mark.
#[doc(hidden)]
pub fn decode_with(bytes: &[u8], mark: char) -> Cow<'_, str> {
    if let Some(letters) = utf16(bytes) {
        return letters.map(|letter| letter.unwrap_or(mark)).collect();
    }
    let bytes = bytes.strip_prefix(UTF8_MARK).unwrap_or(bytes);
    if let Ok(text) = std::str::from_utf8(bytes) {
        return text.into();
    }
    let mut text = String::with_capacity(bytes.len());
    for chunk in bytes.utf8_chunks() {
        text.push_str(chunk.valid());
        if !chunk.invalid().is_empty() {
            text.push(mark);
        }
    }
    text.into()
}

/// Returns the characters if the bytes are UTF-16, with `None` for each invalid one.
fn utf16(bytes: &[u8]) -> Option<impl Iterator<Item = Option<char>>> {
    let (big_endian, bytes) = match bytes {
        [0xfe, 0xff, rest @ ..] => (true, rest),
        [0xff, 0xfe, rest @ ..] => (false, rest),
        _ => (is_big_endian(bytes)?, bytes),
    };
    let read = if big_endian { u16::from_be_bytes } else { u16::from_le_bytes };
    let (pairs, odd) = bytes.as_chunks::<2>();
    let letters = char::decode_utf16(pairs.iter().map(move |pair| read(*pair)));
    Some(letters.map(Result::ok).chain(odd.iter().map(|_| None)))
}

/// Recognizes UTF-16 without a mark by its ASCII characters, whose high byte is zero. Returns
/// `None` for other bytes: UTF-8 text has no zeros, and binary data has them on both sides.
fn is_big_endian(bytes: &[u8]) -> Option<bool> {
    /// At least one character in this many is ASCII, and zeros are this much rarer on the other side.
    const RATIO: usize = 8;

    let zeros = |side: usize| bytes.iter().skip(side).step_by(2).filter(|byte| **byte == 0).count();
    let (first, second) = (zeros(0), zeros(1));
    let (many, few) = (first.max(second), first.min(second));
    (many > 1 + bytes.len() / 2 / RATIO && many / RATIO >= few).then_some(first > second)
}

fn error_after(good: &str, message: &'static str) -> DecodeError {
    let good = good.replace("\r\n", "\n");
    let line = good.matches(['\n', '\r']).count() as u32 + 1;
    let last = good.rsplit(['\n', '\r']).next().unwrap_or_default();
    DecodeError { line, column: last.chars().count() as u32 + 1, message }
}
