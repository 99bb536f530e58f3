//! Makes text of bytes, and undoes what editors and mail filters have done to the links in it.

use std::borrow::Cow;

use mail_parser::decoders::charsets;

use interleave_scenario::encoding;

/// The encoding of bytes that are neither UTF-8 nor UTF-16. It extends Latin-1.
pub const GUESS: &str = "Windows-1252";

/// The byte order mark in UTF-8.
const MARK: &[u8] = "\u{feff}".as_bytes();

/// Turns UTF-16 into UTF-8 and old line ends into new ones, and removes byte order marks. Bytes in
/// other encodings stay, because the mails of one mailbox may differ in that.
pub fn normalize(bytes: Cow<'_, [u8]>) -> Cow<'_, [u8]> {
    let mut bytes = match bytes {
        Cow::Borrowed(bytes) => without_utf16(bytes),
        Cow::Owned(bytes) => Cow::Owned(without_utf16(&bytes).into_owned()),
    };
    // A link is ASCII, so without its zero bytes, UTF-16 that is not recognized will do.
    if bytes.contains(&0) {
        bytes.to_mut().retain(|byte| *byte != 0);
    }
    if bytes.contains(&b'\r') && !bytes.contains(&b'\n') {
        bytes.to_mut().iter_mut().filter(|byte| **byte == b'\r').for_each(|byte| *byte = b'\n');
    }
    // Each of several joined files may begin with a mark.
    let lines = || bytes.split_inclusive(|byte| *byte == b'\n');
    if lines().any(|line| line.starts_with(MARK)) {
        let lines = lines().map(|line| line.strip_prefix(MARK).unwrap_or(line));
        return lines.flatten().copied().collect();
    }
    bytes
}

fn without_utf16(bytes: &[u8]) -> Cow<'_, [u8]> {
    match encoding::decode(bytes) {
        Ok(Cow::Owned(text)) => Cow::Owned(text.into_bytes()),
        Err(_) if is_utf16(bytes) => Cow::Owned(encoding::decode_lossy(bytes).into_owned().into()),
        _ => Cow::Borrowed(bytes),
    }
}

/// Decodes UTF-8, and takes other bytes as [`GUESS`].
pub fn decode<'a>(bytes: impl Into<Cow<'a, [u8]>>) -> Cow<'a, str> {
    match bytes.into() {
        Cow::Borrowed(bytes) if let Ok(text) = str::from_utf8(bytes) => Cow::Borrowed(text),
        bytes => Cow::Owned(utf8_or(GUESS, &bytes)),
    }
}

/// Returns true if [`decode`] has to guess the encoding.
pub fn is_guessed(bytes: &[u8]) -> bool {
    str::from_utf8(bytes).is_err()
}

/// Returns true if bytes begin with the mark of UTF-16.
pub fn is_utf16(bytes: &[u8]) -> bool {
    matches!(bytes, [0xff, 0xfe, ..] | [0xfe, 0xff, ..])
}

/// Decodes UTF-8, and takes the bytes that are not from a code page.
pub fn utf8_or(code_page: &str, bytes: &[u8]) -> String {
    let mut text = String::with_capacity(bytes.len());
    for chunk in bytes.utf8_chunks() {
        text.push_str(chunk.valid().trim_start_matches('\u{feff}'));
        charsets::decode_append(code_page.as_bytes(), chunk.invalid(), &mut text);
    }
    text
}

/// Returns true if a text seems to have a result link, whole or damaged. Nothing is unpacked, so
/// this is cheap enough for every cell.
pub fn has_link(text: &str) -> bool {
    if !text.contains(['#', '%']) {
        return false;
    }
    let is_gap = |letter: char| letter.is_whitespace() || matches!(letter, '>' | '=' | '\\');
    let mut joined = text.replace(is_gap, "");
    joined.make_ascii_lowercase();
    ["#/result/", "%23/result/", "%2523/result/", "2fresult%2"].iter().any(|it| joined.contains(it))
}

/// Undoes the changes to links that [`crate::hand_in::read_all`] does not know.
pub fn mend(mut text: String) -> String {
    const CHANGES: [(&str, &str); 10] = [
        // Hyphens of word processors, and places to break a line.
        ("\u{2010}", "-"),
        ("\u{2011}", "-"),
        ("\u{ad}", ""),
        ("\u{200b}", ""),
        // JSON inside another text.
        ("\\/", "/"),
        // A field of Word: `HYPERLINK "address" \l "fragment"`.
        ("\" \\l \"", "#"),
        // A redirect inside two others.
        ("%252523", "%2523"),
        // Version 3 of Proofpoint's URL Defense moves the `#` behind the link.
        ("*/result/", "#/result/"),
        ("*2Fresult*2F", "/result/"),
        ("*23/result/", "#/result/"),
    ];
    for (changed, original) in CHANGES {
        if text.contains(changed) {
            text = text.replace(changed, original);
        }
    }
    undo_url_defense(text)
}

/// Version 2 of Proofpoint's URL Defense writes `_` for `/`, and `-` for the `%` of an escape.
fn undo_url_defense(text: String) -> String {
    let mut pieces = text.split("-23_result_");
    let start = pieces.next().unwrap_or_default();
    if start.len() == text.len() {
        return text;
    }
    pieces.fold(start.to_string(), |mended, piece| {
        let (payload, rest) = piece.split_at(piece.find('&').unwrap_or(piece.len()));
        mended + "#/result/" + &payload.replace("-5F", "_").replace("-2D", "-") + rest
    })
}
