//! Links: a scenario in the fragment of a URL, which browsers do not send to a server.
//!
//! `#/g/<id>` names a scenario of the library, `#/lesson/<id>` a lesson, and `#/s/1.<payload>`
//! carries a whole text. `#/text/<text>` carries one as it was written, with `%0A` for the end of a
//! line, so that any program can make such a link. `&t=1.2s` says where to stand: after everything
//! up to that time, or with `&t=1.2s/3` after three events of that microsecond. `&run=` is a
//! fingerprint, which shows whether a later revision of the protocol has changed the run.
//! `&free=0.4s` says that the sender had left the author's story by that time.
//!
//! The reader takes a link as mail programs and chats deliver it; `extract.rs` has the details.
//!
//! The payload of version 1 is base64url (no padding) over, in this order:
//!
//! | bytes | what |
//! |---|---|
//! | 1 to 3 | how many bytes the last part has, as a variable-length number (LEB128) |
//! | 4 | CRC-32 (IEEE, little endian) over the revision as four bytes and the text |
//! | 1 to 5 | the revision of the protocol that the link was made with (LEB128) |
//! | rest | the text, as raw deflate that may refer back into [`DICTIONARY`] |
//!
//! For two runs side by side, the revision is that of the first plus 2¹⁶ times that of the second.
//!
//! The length distinguishes a truncated link from a corrupted one. Published links must stay
//! readable: a change of this format needs a new version next to this one.

mod extract;
mod fingerprint;
#[doc(hidden)]
pub mod packed;

use std::fmt;

use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use base64::{DecodeError, Engine};
use miniz_oxide::deflate::CompressionLevel;
use miniz_oxide::deflate::core as deflate;
use miniz_oxide::inflate::TINFLStatus;
use miniz_oxide::inflate::core as inflate;

use crate::limits::MAX_TEXT;
use crate::syntax::diagnostic::{Diagnostic, nearest, quote, words_of};
use crate::syntax::lex::{Token, lex};
use crate::syntax::units;
use crate::{Document, FullScenario, Scenario, library, parse_full};
use extract::{BREAK, Kind, Route};
pub use fingerprint::{Comparison, Fingerprint};
use interleave_catalog as catalog;
use interleave_model::types::{Span, Time};

/// The maximum length of a link, in characters.
pub const MAX_LINK: usize = 16 * 1024;

/// The maximum length of a link with its escapes, its line breaks and the text around it.
const MAX_DELIVERED: usize = 4 * MAX_LINK;

/// Phrases that scenarios are made of. Part of version 1 for ever: a changed byte breaks every
/// link that was ever shared.
pub const DICTIONARY: &str = include_str!("dictionary.txt");

/// The maximum length of the id of a scenario or a lesson.
const MAX_ID: usize = 100;

const VERSION: &str = "1";

/// Earlier releases ignore this parameter, because its name has more than one letter.
const FREE: &str = "&free=";

/// A parsed link.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Link {
    /// The link's target.
    pub target: Target,
    /// The position at which the run opens; `None` for the start.
    pub position: Option<Position>,
}

/// The target of a link.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Target {
    /// A scenario of the library, by its id.
    Library(String),
    /// A lesson, by its id.
    Lesson(String),
    /// A text, and the revision of its protocol that it was made with.
    Text {
        /// The scenario.
        text: String,
        /// The protocol's `Info::revision` at that time, if the link was made by a run.
        revision: Option<u32>,
    },
}

/// A position in a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Position {
    /// After everything up to that time.
    pub at: Time,
    /// If set, only this many events of that microsecond have happened.
    pub events: Option<u32>,
}

/// A link with its scenario, ready to run.
#[doc(hidden)]
pub struct Opened {
    /// The text.
    pub document: Document,
    /// The scenario; it is there, because a text with faults is a [`LinkError::Invalid`].
    pub scenario: Scenario,
    /// The position at which the run opens.
    pub position: Option<Position>,
    /// The protocol's revision that the link was made with, if it is not the current one. The run
    /// may then differ from the one that was shared.
    pub made_with: Option<u32>,
    /// The scenario's name if it is one of the library.
    pub library: Option<&'static str>,
}

/// What a link says about the run that it was made from. It takes longer to get than the rest.
#[derive(Clone, Copy)]
#[doc(hidden)]
pub struct Origin {
    revision: u32,
    fingerprint: Option<Fingerprint>,
}

impl Origin {
    /// Plays the beginning of a scenario.
    pub fn of(scenario: &FullScenario) -> Origin {
        Origin { revision: scenario.revision(), fingerprint: Fingerprint::of(scenario) }
    }

    /// Writes a link to the text of that scenario. A link at the size limit has no fingerprint.
    pub fn encode(self, text: &str, at: Option<Position>) -> Result<String, LinkError> {
        let link = encode_text(text, self.revision, at)?;
        let whole = self.fingerprint.map(|fingerprint| format!("{link}{fingerprint}"));
        Ok(whole.filter(|whole| whole.len() <= MAX_LINK).unwrap_or(link))
    }
}

/// The doubt whether a link of another revision shows the run that was shared.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Warning {
    /// What is known; never [`Comparison::Same`].
    pub comparison: Comparison,
    /// The same in sentences, with both revisions.
    pub text: String,
}

/// Why a link does not open. Each reason has its own message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LinkError {
    /// It does not look like a link of this program.
    NoLink,
    /// A part of it is unknown here.
    UnknownPart(String),
    /// The library has no such scenario.
    UnknownScenario(String),
    /// It leads to a lesson, which has no scenario of its own.
    Lesson(String),
    /// Its end is missing.
    CutOff,
    /// It is corrupted.
    Garbled(&'static str),
    /// It was made by a later version of the program.
    NewerVersion(String),
    /// The link or its text exceeds the size limit.
    TooLarge,
    /// The position is invalid.
    BadPosition(String),
    /// The text in it is not a scenario. The user keeps the text.
    Invalid {
        /// The text from the link.
        text: String,
        /// The errors in the text; never empty.
        diagnostics: Vec<Diagnostic>,
    },
}

impl fmt::Display for LinkError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            LinkError::NoLink => f.write_str(
                "this is not a link to a scenario; expected `#/s/…`, `#/g/…` or `#/lesson/…` in it",
            ),
            LinkError::UnknownPart(part) => {
                write!(f, "the link has a part {} that is unknown here", quote(part))
            }
            LinkError::UnknownScenario(id) => {
                write!(f, "the library has no scenario {}", quote(id))?;
                let known = words_of(library::all(), |entry| entry.id);
                nearest(id, &known).map_or(Ok(()), |id| write!(f, "; did you mean `{id}`?"))
            }
            LinkError::Lesson(id) => {
                write!(f, "the link leads to the built-in lesson {}, not to a scenario", quote(id))
            }
            LinkError::CutOff => f.write_str("the link is cut off: its end is missing"),
            LinkError::Garbled(what) => write!(f, "the link is garbled: {what}"),
            LinkError::NewerVersion(version) => write!(
                f,
                "the link was made by a newer version of Interleave (format {}); \
                 this one reads format {VERSION}",
                quote(version)
            ),
            LinkError::TooLarge => write!(
                f,
                "the link is too large: a link has at most {} KiB, its scenario {} KiB",
                MAX_LINK / 1024,
                MAX_TEXT / 1024
            ),
            LinkError::BadPosition(why) => write!(f, "the position in the link is wrong: {why}"),
            LinkError::Invalid { diagnostics, .. } => match diagnostics.as_slice() {
                [] => f.write_str("the scenario in the link is invalid"),
                [first, ..] => {
                    let Diagnostic { line, column, .. } = first;
                    let text = first.text();
                    write!(f, "the link is invalid at line {line}, column {column}: {text}")
                }
            },
        }
    }
}

/// Writes a link to a scenario, with the fingerprint of its run: the fragment from its `#`.
pub fn encode_full(scenario: &FullScenario, at: Option<Position>) -> Result<String, LinkError> {
    Origin::of(scenario).encode(&scenario.document.to_string(), at)
}

/// Writes a link to a text, without a fingerprint.
#[doc(hidden)]
pub fn encode(scenario: &Scenario, text: &str, at: Option<Position>) -> Result<String, LinkError> {
    encode_text(text, scenario.revision(), at)
}

/// The same with an explicit revision.
pub fn encode_text(text: &str, revision: u32, at: Option<Position>) -> Result<String, LinkError> {
    if text.len() > MAX_TEXT {
        return Err(LinkError::TooLarge);
    }
    let packed = pack(text.as_bytes());
    let mut payload = Vec::with_capacity(packed.len() + 12);
    put_number(&mut payload, packed.len() as u32);
    payload.extend(checksum(revision, text).to_le_bytes());
    put_number(&mut payload, revision);
    payload.extend(packed);
    let mut link = format!("#/s/{VERSION}.{}", URL_SAFE_NO_PAD.encode(&payload));
    put_position(&mut link, at);
    if link.len() > MAX_LINK { Err(LinkError::TooLarge) } else { Ok(link) }
}

/// Writes a link to a scenario of the library.
pub fn encode_library(id: &str, at: Option<Position>) -> String {
    let mut link = format!("#/g/{id}");
    put_position(&mut link, at);
    link
}

/// Adds to a link the time from which the author's captions no longer apply, unless it is at the size
/// limit.
#[doc(hidden)]
pub fn with_free_time(link: String, at: Time) -> String {
    // The fingerprint stays last, because a link opens even if that is cut.
    let (head, fingerprint) = link.split_at(link.find("&run=").unwrap_or(link.len()));
    let whole = format!("{head}{FREE}{}{fingerprint}", Span(at));
    if whole.len() <= MAX_LINK { whole } else { link }
}

/// Reads that time.
#[doc(hidden)]
pub fn free_time(link: &str) -> Result<Option<Time>, LinkError> {
    let Route { kind, rest, .. } = extract::route(link).ok_or(LinkError::NoLink)?;
    let (_, parameters) = read_target(kind, &rest)?;
    let Some((_, value)) = parameters.split_once(FREE) else { return Ok(None) };
    Ok(Some(read_wrapped_position(value)?.at))
}

fn put_position(link: &mut String, at: Option<Position>) {
    if let Some(Position { at, events }) = at {
        link.push_str(&format!("&t={}", Span(at)));
        if let Some(events) = events {
            link.push_str(&format!("/{events}"));
        }
    }
}

/// Parses the first link or fragment in a text, without parsing the scenario that it carries.
pub fn decode(link: &str) -> Result<Link, LinkError> {
    Ok(read(link)?.0)
}

/// Reads the target of a link, and returns it with the rest.
type ReadTarget = fn(Kind, &str) -> Result<(Target, &str), LinkError>;

fn read(link: &str) -> Result<(Link, Option<Fingerprint>), LinkError> {
    read_with(link, read_target)
}

fn read_with(
    link: &str,
    read_target: ReadTarget,
) -> Result<(Link, Option<Fingerprint>), LinkError> {
    if link.len() > MAX_DELIVERED {
        return Err(LinkError::TooLarge);
    }
    let Route { kind, rest, nested } = extract::route(link).ok_or(LinkError::NoLink)?;
    if rest.split(BREAK).map(str::len).sum::<usize>() > MAX_LINK {
        return Err(LinkError::TooLarge);
    }
    let (target, rest) = read_target(kind, &rest)?;
    let (position, fingerprint) = read_parameters(rest, nested)?;
    Ok((Link { target, position }, fingerprint))
}

/// Returns true if a pasted text or a file holds a link instead of a scenario. The comments and
/// captions of a scenario may mention links.
pub fn is_link(text: &str) -> bool {
    let is_of_scenario = |line: &str| {
        let words = lex(line).tokens;
        let Some((first, rest)) = words.split_first() else { return false };
        let is_setting = |word: &Token<'_>| word.text.contains('=') && !word.text.contains('/');
        let is_version = first.text == "interleave"
            && matches!(rest, [number] if number.text.parse::<u64>().is_ok());
        is_version || (catalog::listing(&first.text).is_some() && rest.iter().all(is_setting))
    };
    // A `#/text/` link may itself contain lines of a scenario.
    let is_text_link = text.split_whitespace().next().is_some_and(|word| word.contains("#/text/"));
    text.len() <= MAX_DELIVERED
        && extract::route(text).is_some()
        && (is_text_link || !text.split(['\n', '\r']).any(is_of_scenario))
}

/// Returns the id of the library's scenario that a link names.
pub fn library_id(link: &str) -> Option<String> {
    match read_with(link, read_name).ok()?.0.target {
        Target::Library(id) => Some(id),
        _ => None,
    }
}

/// Returns the id of the lesson that a link names.
pub fn lesson_id(link: &str) -> Option<String> {
    match read_with(link, read_name).ok()?.0.target {
        Target::Lesson(id) => Some(id),
        _ => None,
    }
}

/// Returns the text that a link leads to, even if it is not a scenario.
pub fn text_of(link: &str) -> Option<String> {
    match decode(link).ok()?.target {
        Target::Library(id) => library::find(&id).map(|entry| entry.text.to_string()),
        Target::Text { text, .. } => Some(text),
        Target::Lesson(_) => None,
    }
}

/// Like [`open_full`], for the part that a [`Scenario`] holds.
#[doc(hidden)]
pub fn open(link: &str) -> Result<Opened, LinkError> {
    let (full, position) = open_full(link)?;
    let (document, library, made_with) = (full.document.clone(), full.library, full.link_revision);
    let scenario = full.into_released().map_err(|unsupported| LinkError::Invalid {
        text: document.to_string(),
        diagnostics: vec![unsupported.refusal("open_full")],
    })?;
    Ok(Opened { document, scenario, position, made_with, library })
}

/// Parses a link and its scenario. A position after the end of the run becomes the end.
pub fn open_full(link: &str) -> Result<(FullScenario, Option<Position>), LinkError> {
    let Link { target, position } = decode(link)?;
    let mut library = None;
    let (text, revision) = match target {
        Target::Lesson(id) => return Err(LinkError::Lesson(id)),
        Target::Library(id) => match library::find(&id) {
            Some(entry) => {
                library = Some(entry.id);
                (entry.text.to_string(), None)
            }
            None => return Err(LinkError::UnknownScenario(id)),
        },
        Target::Text { text, revision } => (text, revision),
    };
    let scenario =
        parse_full(&text).map_err(|diagnostics| LinkError::Invalid { text, diagnostics })?;
    let end = Position { at: scenario.until, events: None };
    let position = position.map(|position| if position.at > end.at { end } else { position });
    let link_revision = revision.filter(|&revision| revision != scenario.revision());
    Ok((FullScenario { library, link_revision, ..scenario }, position))
}

/// Returns a warning if the run of a link is not known to be the one that was shared. `scenario`
/// is the result of [`open_full`]. It is played only if the link is of another revision.
pub fn warning(link: &str, scenario: &FullScenario) -> Option<Warning> {
    let old = scenario.link_revision.filter(|old| !scenario.runs_as_in(*old))?;
    let fingerprint = read(link).ok().and_then(|(_, fingerprint)| fingerprint);
    let comparison = fingerprint.map_or(Comparison::Unknown, |it| it.compare(scenario));
    let revisions = scenario.revisions_since(old);
    let text = match comparison {
        Comparison::Same => return None,
        Comparison::SameUntil(at) => format!(
            "{revisions} The run is the same as the original up to {}, and may differ after that.",
            Span(at)
        ),
        Comparison::Differs => format!("{revisions} The run differs from the original."),
        Comparison::Unknown => scenario.made_with(old),
    };
    Some(Warning { comparison, text })
}

/// Reads the target, and returns the text after it.
fn read_target(kind: Kind, rest: &str) -> Result<(Target, &str), LinkError> {
    match kind {
        Kind::Library | Kind::Lesson => read_name(kind, rest),
        Kind::Text => {
            let (text, rest) = extract::split_text(rest);
            let mut text = unescape(&text)?;
            if !rest.starts_with('&') {
                text.truncate(extract::trim_punctuation(&text).len());
            }
            Ok((Target::Text { text, revision: None }, rest))
        }
        Kind::Packed => {
            let (version, rest) = rest.split_once('.').ok_or(LinkError::CutOff)?;
            let version = version.trim_matches(is_gap);
            let number = !version.is_empty() && version.bytes().all(|b| b.is_ascii_digit());
            match version {
                VERSION => {
                    let (payload, rest) = split_payload(rest)?;
                    Ok((read_payload(&payload)?, rest))
                }
                _ if number && !version.starts_with('0') => {
                    Err(LinkError::NewerVersion(version.to_string()))
                }
                _ => Err(LinkError::Garbled("its version is not a number")),
            }
        }
    }
}

/// Reads a target that is an id. It needs no decompression, which the page loads on demand.
fn read_name(kind: Kind, rest: &str) -> Result<(Target, &str), LinkError> {
    match kind {
        Kind::Library => {
            let (id, rest) = read_id(rest, |id| library::find(id).is_some())?;
            Ok((Target::Library(id), rest))
        }
        Kind::Lesson => read_id(rest, |_| false).map(|(id, rest)| (Target::Lesson(id), rest)),
        _ => Err(LinkError::NoLink),
    }
}

fn read_id(text: &str, is_known: fn(&str) -> bool) -> Result<(String, &str), LinkError> {
    let (id, rest) = extract::split_id(text, is_known);
    if id.is_empty() || id.len() > MAX_ID || rest.starts_with(is_in_word) {
        return Err(LinkError::Garbled("its name contains invalid characters"));
    }
    Ok((id, rest))
}

/// Returns true for a character that continues a word. Chinese and Japanese text follows a link
/// without a space.
fn is_in_word(letter: char) -> bool {
    letter.is_ascii_alphanumeric() || matches!(letter, '\u{b5}' | '\u{3bc}')
}

/// Returns true for what a wrapped line leaves inside a link.
fn is_gap(letter: char) -> bool {
    letter.is_whitespace() || letter == '>'
}

/// Reads the parameters after the target.
///
/// `run` and names of one letter belong to this format, and an unknown letter is an error. Other
/// names are added by trackers and are ignored. So is everything unknown that belongs to another
/// address: after a `?`, or behind a `nested` link.
fn read_parameters(
    rest: &str,
    nested: bool,
) -> Result<(Option<Position>, Option<Fingerprint>), LinkError> {
    let rest = rest.trim_start_matches(is_gap).trim_start_matches('/');
    if !rest.starts_with(['&', '?']) {
        return Ok((None, None));
    }
    let parameters = rest.split([' ', '#', '<', '|']).next().unwrap_or_default();

    let (mut position, mut fingerprint, mut is_foreign) = (None, None, nested);
    for (at, sign) in parameters.match_indices(['&', '?']) {
        is_foreign |= sign == "?";
        let part = parameters[at + 1..].split(['&', '?']).next().unwrap_or_default();
        if Fingerprint::is_parameter(part) {
            fingerprint = fingerprint.or(Fingerprint::read(part));
            continue;
        }
        let mut letters = part.trim_start_matches(BREAK).chars();
        let name = letters.next().filter(char::is_ascii_alphabetic);
        // A line that is wrapped right after the `=` loses it, like a soft line break.
        let value = letters.as_str().trim_start_matches(BREAK);
        let is_time = name == Some('t') && value.starts_with(|first: char| first.is_ascii_digit());
        let Some(value) = value.strip_prefix('=').or(is_time.then_some(value)) else { continue };

        let read = match name {
            Some('t') if position.is_none() => read_wrapped_position(value),
            Some('t') => Err(LinkError::BadPosition("it is given twice".to_string())),
            _ => Err(LinkError::UnknownPart(part.replace(BREAK, ""))),
        };
        match read {
            Ok(read) => position = Some(read),
            Err(_) if is_foreign => {}
            Err(error) => return Err(error),
        }
    }
    Ok((position, fingerprint))
}

/// Reads a position that may continue on the next line, and that other text may follow.
fn read_wrapped_position(value: &str) -> Result<Position, LinkError> {
    let in_position = |letter: char| is_in_word(letter) || ".,/-".contains(letter);
    let read = |text: &str| {
        let word = text.split(|letter| !in_position(letter)).next().unwrap_or_default();
        let word = word.split("..").next().unwrap_or_default();
        read_position(word.trim_end_matches(|last| !is_in_word(last)))
    };
    let mut lines = value.trim_start_matches(BREAK).split(BREAK);
    let (first, second) = (lines.next().unwrap_or_default(), lines.next().unwrap_or_default());
    read(&format!("{first}{second}")).or_else(|_| read(first))
}

fn read_position(word: &str) -> Result<Position, LinkError> {
    let (time, events) = match word.split_once('/') {
        Some((time, events)) => {
            let events = units::read_slot(events).map_err(LinkError::BadPosition)?;
            (time, Some(events))
        }
        None => (word, None),
    };
    let at = units::read_time_unbounded(time)
        .map_err(|why| LinkError::BadPosition(format!("{}: {why}", quote(time))))?;
    Ok(Position { at, events })
}

/// Splits off the payload, without the gaps in it. Its header says where it ends.
fn split_payload(text: &str) -> Result<(String, &str), LinkError> {
    /// The number of characters that hold the longest header.
    const HEADER: usize = 16;

    let in_payload = |letter: char| letter.is_ascii_alphanumeric() || matches!(letter, '-' | '_');
    let letters = text.char_indices().filter(|(_, letter)| !is_gap(*letter));
    let letters: Vec<(usize, char)> = letters.take_while(|(_, it)| in_payload(*it)).collect();
    let mut payload: String = letters.iter().map(|(_, letter)| letter).collect();

    let header = &payload[..HEADER.min(payload.len() / 4 * 4)];
    let length = URL_SAFE_NO_PAD.decode(header).ok().and_then(|header| declared_length(&header));
    payload.truncate(length.unwrap_or(payload.len()));
    let end = payload.len().checked_sub(1).map_or(0, |last| letters[last].0 + 1);
    let rest = &text[end..];

    if length == Some(payload.len()) {
        return match rest.starts_with(|next: char| next.is_ascii_alphanumeric()) {
            true => Err(LinkError::Garbled("it is longer than its declared length")),
            false => Ok((payload, rest)),
        };
    }
    let mut after = rest.chars();
    if after.next().is_some_and(|next| next != '&') && after.next().is_some_and(in_payload) {
        return Err(LinkError::Garbled("it contains an invalid character"));
    }
    Ok((payload, rest))
}

/// Returns the number of characters of a payload that begins with these bytes.
fn declared_length(header: &[u8]) -> Option<usize> {
    let mut rest = header;
    let packed = take_number(&mut rest).ok()? as usize;
    rest = rest.get(size_of::<u32>()..)?;
    take_number(&mut rest).ok()?;
    let bytes = packed.checked_add(header.len() - rest.len())?;
    Some(bytes.checked_mul(4)?.div_ceil(3))
}

fn read_payload(payload: &str) -> Result<Target, LinkError> {
    let bytes = URL_SAFE_NO_PAD.decode(payload).map_err(|error| match error {
        DecodeError::InvalidByte(..) | DecodeError::InvalidPadding => {
            LinkError::Garbled("it contains an invalid character")
        }
        DecodeError::InvalidLength(_) | DecodeError::InvalidLastSymbol { .. } => LinkError::CutOff,
    })?;
    if bytes.is_empty() {
        return Err(LinkError::CutOff);
    }
    let mut rest = bytes.as_slice();
    let length = take_number(&mut rest)? as usize;
    let (sum, mut rest) = rest.split_first_chunk::<4>().ok_or(LinkError::CutOff)?;
    let revision = take_number(&mut rest)?;
    if rest.len() < length {
        return Err(LinkError::CutOff);
    }
    if rest.len() > length {
        return Err(LinkError::Garbled("it is longer than its declared length"));
    }
    let text = String::from_utf8(unpack(rest)?)
        .map_err(|_| LinkError::Garbled("its content is not text"))?;
    if checksum(revision, &text) != u32::from_le_bytes(*sum) {
        return Err(LinkError::Garbled("its checksum is wrong"));
    }
    Ok(Target::Text { text, revision: Some(revision) })
}

/// Decodes escapes such as `%0A`. Everything else stays as it is.
fn unescape(text: &str) -> Result<String, LinkError> {
    let mut parts = text.split('%');
    let mut bytes = parts.next().unwrap_or_default().as_bytes().to_vec();
    for part in parts {
        let code = part.get(..2).ok_or(LinkError::CutOff)?;
        // The standard library reads `+1` as a number too.
        let byte = u8::from_str_radix(code, 16).ok().filter(|_| !code.starts_with('+'));
        bytes.push(byte.ok_or(LinkError::Garbled("it contains an invalid `%` escape"))?);
        bytes.extend_from_slice(&part.as_bytes()[2..]);
    }
    String::from_utf8(bytes).map_err(|_| LinkError::Garbled("its content is not text"))
}

fn put_number(out: &mut Vec<u8>, mut number: u32) {
    while number >= 0x80 {
        out.push(number as u8 | 0x80);
        number >>= 7;
    }
    out.push(number as u8);
}

fn take_number(rest: &mut &[u8]) -> Result<u32, LinkError> {
    let mut number: u64 = 0;
    for shift in 0..5 {
        let (&byte, tail) = rest.split_first().ok_or(LinkError::CutOff)?;
        *rest = tail;
        number |= u64::from(byte & 0x7f) << (7 * shift);
        if byte < 0x80 {
            let wide = LinkError::Garbled("a number in it is too large");
            return u32::try_from(number).map_err(|_| wide);
        }
    }
    Err(LinkError::Garbled("a number in it is too large"))
}

/// CRC-32 as in Ethernet and zip files, over the revision and the text.
fn checksum(revision: u32, text: &str) -> u32 {
    interleave_model::checksum::crc32(&[&revision.to_le_bytes(), text.as_bytes()])
}

/// Deflates a text that may refer back into [`DICTIONARY`].
fn pack(text: &[u8]) -> Vec<u8> {
    let level = CompressionLevel::BestCompression as i32;
    let flags = deflate::create_comp_flags_from_zip_params(level, 0, 0);
    let mut compressor = deflate::CompressorOxide::new(flags);
    // The compressor remembers the dictionary. The reader has its own copy, so these bytes are dropped.
    let dictionary = DICTIONARY.as_bytes();
    deflate::compress_to_output(&mut compressor, dictionary, deflate::TDEFLFlush::Sync, |_| true);
    let mut packed = Vec::new();
    deflate::compress_to_output(&mut compressor, text, deflate::TDEFLFlush::Finish, |bytes| {
        packed.extend_from_slice(bytes);
        true
    });
    packed
}

/// Inflates at most [`MAX_TEXT`] bytes.
fn unpack(packed: &[u8]) -> Result<Vec<u8>, LinkError> {
    let start = DICTIONARY.len();
    // Deflate expands a byte to at most 1,032: a short link never needs the whole buffer.
    let most = MAX_TEXT.min(packed.len().saturating_mul(1_032));
    let mut out = vec![0; start + most];
    out[..start].copy_from_slice(DICTIONARY.as_bytes());
    let mut state = inflate::DecompressorOxide::new();
    let flags = inflate::inflate_flags::TINFL_FLAG_USING_NON_WRAPPING_OUTPUT_BUF;
    let (status, read, written) = inflate::decompress(&mut state, packed, &mut out, start, flags);
    match status {
        TINFLStatus::Done if read == packed.len() => {
            out.truncate(start + written);
            out.drain(..start);
            Ok(out)
        }
        TINFLStatus::Done => Err(LinkError::Garbled("it has extra data at the end")),
        TINFLStatus::HasMoreOutput => Err(LinkError::TooLarge),
        TINFLStatus::FailedCannotMakeProgress => Err(LinkError::Garbled("its end is incomplete")),
        _ => Err(LinkError::Garbled("its content cannot be decompressed")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str = "interleave 1\nping nodes=3\nseed 42\nuntil 5s\n";

    fn link() -> String {
        encode_text(TEXT, 7, Some(Position { at: 1_200_000, events: None })).expect("short")
    }

    #[test]
    fn a_link_can_be_written_by_hand() {
        let escaped = TEXT.replace(' ', "%20").replace('\n', "%0A").replace('=', "%3d");
        let opened = open(&format!("https://host/#/text/{escaped}&t=1s")).expect("a link");
        assert_eq!(opened.document.to_string(), TEXT);
        assert_eq!(opened.position, Some(Position { at: 1_000_000, events: None }));
        assert_eq!(opened.made_with, None);
        assert_eq!(decode("#/text/a%2"), Err(LinkError::CutOff));
        for garbled in ["#/text/a%zz", "#/text/%ff", "#/text/%+1", "#/text/%é"] {
            assert!(
                matches!(decode(garbled), Err(LinkError::Garbled(_) | LinkError::CutOff)),
                "{garbled}"
            );
        }
    }

    #[test]
    fn a_link_opens_as_it_was_made() {
        let link = decode(&link()).expect("a link");
        assert_eq!(link.target, Target::Text { text: TEXT.to_string(), revision: Some(7) });
        assert_eq!(link.position, Some(Position { at: 1_200_000, events: None }));
        let whole = format!(" https://host/path/?embed=1{} \n", self::link());
        assert_eq!(decode(&whole), Ok(link));
    }

    #[test]
    fn each_way_to_be_broken_has_its_message() {
        let link = encode_text(TEXT, 7, None).expect("short");
        for length in "#/s/1.".len()..link.len() {
            assert_eq!(decode(&link[..length]), Err(LinkError::CutOff), "{length}");
        }
        let newer = link.replace("/s/1.", "/s/2.");
        assert_eq!(decode(&newer), Err(LinkError::NewerVersion("2".to_string())));
        let (start, end) = link.split_at(link.len() - 8);
        assert!(matches!(decode(&format!("{start}*{end}")), Err(LinkError::Garbled(_))));
        assert!(matches!(decode(&format!("{link}AAAA")), Err(LinkError::Garbled(_))));
        assert_eq!(decode(&"#/s/1.A".repeat(4_000)), Err(LinkError::TooLarge));
        assert_eq!(decode("https://host/"), Err(LinkError::NoLink));
        assert!(matches!(decode("#/g/a&b=1"), Err(LinkError::UnknownPart(_))));
        assert!(matches!(decode("#/g/a&t=1"), Err(LinkError::BadPosition(_))));
        assert!(matches!(open("#/g/no-such"), Err(LinkError::UnknownScenario(_))));
        let bad = encode_text("interleave 1\npong\n", 1, None).expect("short");
        let Err(LinkError::Invalid { text, diagnostics }) = open(&bad) else { panic!("{bad}") };
        assert_eq!((text.as_str(), diagnostics[0].line), ("interleave 1\npong\n", 2));
    }

    #[test]
    fn a_changed_character_is_noticed() {
        let link = encode_text(TEXT, 7, None).expect("short");
        let start = "#/s/1.".len();
        for place in start..link.len() {
            let mut other = link.clone().into_bytes();
            other[place] = if other[place] == b'A' { b'B' } else { b'A' };
            let other = String::from_utf8(other).expect("ASCII");
            assert!(other == link || decode(&other).is_err(), "{place}");
        }
    }

    #[test]
    fn a_decompression_bomb_is_rejected() {
        let packed = pack(&vec![b'a'; MAX_TEXT]);
        assert_eq!(unpack(&packed).map(|text| text.len()), Ok(MAX_TEXT));
        let packed = pack(&vec![b'a'; MAX_TEXT + 1]);
        assert_eq!(unpack(&packed), Err(LinkError::TooLarge));
        let text = "x".repeat(MAX_TEXT + 1);
        assert_eq!(encode_text(&text, 1, None), Err(LinkError::TooLarge));
    }

    #[test]
    fn the_checksum_is_the_published_one() {
        // The check value of CRC-32/ISO-HDLC is that of the digits 1 to 9; the first four of them
        // stand in the place of the revision.
        let revision = u32::from_le_bytes(*b"1234");
        assert_eq!(checksum(revision, "56789"), 0xcbf4_3926);
    }

    /// Changing the dictionary breaks every link that was ever shared.
    #[test]
    fn the_dictionary_stays() {
        assert_eq!(checksum(DICTIONARY.len() as u32, DICTIONARY), 3_204_767_493);
    }
}
