//! Finds a link in the text that carried it, and undoes what mail programs and chats did to it.
//!
//! A link may stand in brackets, quotes or a sentence. It may be wrapped over several lines, and
//! escaped for HTML, Markdown, quoted-printable mail or another address. Nothing here can make a
//! damaged payload pass: its length and checksum are verified afterwards.

use crate::syntax::lex::{is_zero_width, lex};
use crate::syntax::spelling::ends_in_own_words;

/// Marks the place of a line break, where a link may or may not continue.
pub const BREAK: char = '\n';

/// How often a link may be percent-encoded.
const MAX_ENCODINGS: usize = 4;

/// The word between the first two slashes of a link.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    Library,
    Lesson,
    Packed,
    Text,
}

const PREFIXES: [(&str, Kind); 4] = [
    ("#/g/", Kind::Library),
    ("#/lesson/", Kind::Lesson),
    ("#/s/", Kind::Packed),
    ("#/text/", Kind::Text),
];

/// The part of a link that says what to open.
pub struct Route {
    pub kind: Kind,
    /// Everything after the kind, including any text that follows the link. Only the escapes of a
    /// [`Kind::Text`] are left in it.
    pub rest: String,
    /// True if the link was a parameter of another address, whose further parameters may follow.
    pub nested: bool,
}

/// Returns the first link in a text.
pub fn route(text: &str) -> Option<Route> {
    route_among(text, &PREFIXES)
}

/// Returns the first link in a text that has one of these prefixes.
pub fn route_among(text: &str, prefixes: &[(&str, Kind)]) -> Option<Route> {
    // The label of a Markdown link may be a shortened copy of its address.
    let address = text.split_once("](").and_then(|(_, address)| first_route(address, prefixes));
    address.or_else(|| first_route(text, prefixes))
}

fn first_route(text: &str, prefixes: &[(&str, Kind)]) -> Option<Route> {
    let joined = unwrap_lines(text);
    let (kind, rest, nested) = joined.match_indices(['#', '%']).find_map(|(at, sign)| {
        prefixes.iter().find_map(|(prefix, kind)| {
            Some((*kind, strip_encoded(&joined[at..], prefix)?, sign == "%"))
        })
    })?;

    let mut rest = rest.to_string();
    if kind != Kind::Text {
        for _ in 0..MAX_ENCODINGS {
            rest = percent_decode(&rest);
        }
        // Word processors turn `--` into a dash, and Markdown escapes `_`.
        rest = unwrap_lines(&rest).replace(['–', '—'], "--").replace('\\', "");
    } else if let Some((_, raw)) = text.split_once("#/text/").filter(|_| !has_line_end(&rest)) {
        // Without `%0A`, line breaks belong to the scenario.
        rest = raw.trim_end().to_string();
    } else {
        for _ in 1..MAX_ENCODINGS {
            if !has(&rest, "%0A") {
                rest = percent_decode(&rest);
            }
        }
    }

    if is_quoted_printable(&rest) {
        rest = rest.replace("=3D", "=");
    }
    for _ in 0..MAX_ENCODINGS {
        rest = rest.replace("&amp;", "&").replace("&#38;", "&").replace("&#x26;", "&");
    }
    Some(Route { kind, rest, nested })
}

/// Returns true if a text contains `%0A`, encoded any number of times.
fn has_line_end(text: &str) -> bool {
    text.match_indices('%').any(|(at, _)| strip_escape(&text[at..], b'\n').is_some())
}

/// Returns true if a text contains an escape, in either case and across line breaks.
fn has(text: &str, escape: &str) -> bool {
    text.replace(BREAK, "").to_ascii_uppercase().contains(escape)
}

/// Leaves one [`BREAK`] between two lines, without the quote marks and indentation of a mail. An
/// empty line becomes a line with a space, and the soft line breaks of quoted-printable disappear.
fn unwrap_lines(text: &str) -> String {
    let (mut joined, is_soft) = (String::with_capacity(text.len()), is_quoted_printable(text));
    for line in text.replace("\r\n", "\n").split(['\n', '\r']) {
        let line = line.trim_start_matches(|letter: char| letter.is_whitespace() || letter == '>');
        let line = line.trim_end();
        joined.extend(line.chars().filter(|letter| !is_zero_width(*letter)));
        if line.is_empty() {
            joined.extend([' ', BREAK]);
        } else if is_soft && joined.ends_with('=') {
            joined.pop();
        } else {
            joined.push(BREAK);
        }
    }
    joined.truncate(joined.trim_end().len());
    joined
}

/// Returns true if every `=` of a text can be an escape of quoted-printable or its soft line break.
fn is_quoted_printable(text: &str) -> bool {
    let is_digit = |byte: &u8| matches!(byte, b'0'..=b'9' | b'A'..=b'F');
    text.split('=').skip(1).all(|rest| {
        let code = rest.as_bytes().first_chunk::<2>();
        rest.starts_with(['\r', '\n']) || code.is_some_and(|code| code.iter().all(is_digit))
    })
}

/// Removes a prefix whose signs may be percent-encoded any number of times.
fn strip_encoded<'a>(text: &'a str, prefix: &str) -> Option<&'a str> {
    prefix.bytes().try_fold(text, |text, byte| strip(text, &[byte]).or(strip_escape(text, byte)))
}

fn strip_escape(text: &str, byte: u8) -> Option<&str> {
    let mut rest = strip(text, b"%")?;
    while let Some(shorter) = strip(rest, b"25") {
        rest = shorter;
    }
    strip(rest, format!("{byte:02x}").as_bytes())
}

/// Removes an ASCII prefix, in either case and across line breaks.
fn strip<'a>(text: &'a str, prefix: &[u8]) -> Option<&'a str> {
    prefix.iter().try_fold(text, |text, byte| {
        let same = |letter: char| letter.eq_ignore_ascii_case(&char::from(*byte));
        text.trim_start_matches(BREAK).strip_prefix(same)
    })
}

/// Decodes escapes such as `%2F`, also across line breaks. Invalid escapes stay as they are.
fn percent_decode(text: &str) -> String {
    let mut parts = text.split('%');
    let mut bytes = parts.next().unwrap_or_default().as_bytes().to_vec();
    for part in parts {
        let mut letters = part.char_indices().filter(|(_, letter)| *letter != BREAK);
        let mut digit = || letters.next().and_then(|(at, it)| Some((at, it.to_digit(16)?)));
        let (byte, rest) = match (digit(), digit()) {
            (Some((_, high)), Some((at, low))) => ((high * 16 + low) as u8, &part[at + 1..]),
            _ => (b'%', part),
        };
        bytes.push(byte);
        bytes.extend_from_slice(rest.as_bytes());
    }
    String::from_utf8_lossy(&bytes).into_owned()
}

/// Splits off an id that may be wrapped. The longest id that `is_known` wins. Otherwise a line
/// continues the id unless it looks like the start of a sentence.
pub fn split_id(text: &str, is_known: impl Fn(&str) -> bool) -> (String, &str) {
    /// The number of lines that an id may take.
    const MAX_LINES: usize = 8;

    let in_id = |letter: char| matches!(letter, 'a'..='z' | '0'..='9' | '-' | '_');
    let (mut id, mut rest) = (String::new(), text.trim_start());
    let (mut known, mut likely) = (None, (String::new(), rest));
    for line in 0..MAX_LINES {
        let (piece, after) = rest.split_at(rest.find(|it| !in_id(it)).unwrap_or(rest.len()));
        let is_sentence = after.starts_with(' ') && !id.ends_with('-');
        id.push_str(piece);
        let found = (id.trim_end_matches(['-', '_']).to_string(), after);
        if is_known(&found.0) && !piece.is_empty() {
            known = Some(found.clone());
        }
        if line == 0 || (!piece.is_empty() && !is_sentence && likely.1.len() == rest.len() + 1) {
            likely = found;
        }
        // An address bar shows a pasted line break as a space.
        rest = after.trim_start_matches([BREAK, ' ', '>']);
        if rest.len() == after.len() {
            break;
        }
    }
    known.unwrap_or(likely)
}

/// Splits the rest of a `#/text/` link into the escaped scenario and what follows it.
pub fn split_text(rest: &str) -> (String, &str) {
    let (text, after) = rest.split_at(rest.find('&').unwrap_or(rest.len()));
    if !has(text, "%0A") {
        return (text.to_string(), after);
    }

    // If all spaces are escaped, the link ends at a space or where a sentence begins a line.
    let last_escape = text.rfind('%').unwrap_or_default();
    let is_escaped = has(text, "%20") && !text[..last_escape].contains(' ');
    let ends_link = |(at, gap): &(usize, &str)| {
        let line = text[at + 1..].split(BREAK).next().unwrap_or_default();
        let is_in_escape = *at <= last_escape + 2;
        let is_sentence = line.contains(' ') || line.starts_with(char::is_uppercase);
        !is_in_escape && (*gap == " " || (is_sentence && after.is_empty()))
    };
    let end = text.match_indices([' ', BREAK]).find(ends_link).filter(|_| is_escaped);
    let (text, after) = rest.split_at(end.map_or(text.len(), |(at, _)| at));
    (text.replace(BREAK, ""), after)
}

/// Removes the punctuation that a sentence has left at the end of a scenario. A dot that may be
/// part of a value or a comment stays.
pub fn trim_punctuation(text: &str) -> &str {
    const STOPS: [char; 6] = ['.', ',', ';', ':', '!', '?'];
    const PAIRS: [(char, char); 5] = [('(', ')'), ('[', ']'), ('<', '>'), ('“', '”'), ('‘', '’')];

    let last_line = |text: &'_ str| text.rsplit('\n').next().unwrap_or_default().to_string();
    let bare = text.trim_end_matches(STOPS);
    let line = last_line(bare);
    let count = |letter: char| line.matches(letter).count();
    let is_stray = |last: char| match PAIRS.iter().find(|(_, close)| *close == last) {
        Some((open, close)) => count(*close) > count(*open),
        None => last == '"' && (count('"') - line.matches("\\\"").count()) % 2 == 1,
    };

    let bare = bare.strip_suffix(is_stray).unwrap_or(bare);
    let was_enclosed = bare.len() < text.trim_end_matches(STOPS).len();
    let line = last_line(bare);
    let lexed = lex(&line);
    let is_own = lexed.comment.is_some() || ends_in_own_words(lexed.tokens);
    match (is_own, was_enclosed) {
        (true, true) => bare,
        (true, false) => text,
        (false, _) => bare.trim_end_matches(STOPS),
    }
}
