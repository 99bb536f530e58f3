//! Splits mailboxes into mails, and mails into their texts and attachments.
//!
//! `mail_parser` reads the headers and undoes the encodings. The walk through the parts is here,
//! because its own has no limit on their number or their nesting. It works on bytes, because each
//! field and each part may have its own encoding.

use std::borrow::Cow;

use mail_parser::{Encoding, HeaderName, Message, MessageParser};

use super::identity::{self, Label};
use super::limits::short;
use super::markup::Content;
use super::text::{decode, has_link, is_guessed, normalize};

/// The maximum number of parts of a mail.
pub const PARTS_MAX: usize = 10_000;

/// The maximum number of parts around a part.
pub const NESTING_MAX: usize = 20;

/// The maximum number of lines of a header. Further ones count as the body.
const HEADER_LINES_MAX: usize = 2_000;

/// Fields that programs write, and that a quoted mail in a reply lacks.
const PROGRAM_FIELDS: [&str; 5] =
    ["message-id", "mime-version", "content-type", "content-transfer-encoding", "received"];

/// Fields that a reader of a mail sees.
const VISIBLE_FIELDS: [&str; 5] = ["subject", "to", "date", "sent", "cc"];

/// A mail, with its encodings undone.
#[derive(Default)]
pub struct Mail {
    pub sender: String,
    pub name_encoding: NameEncoding,
    pub texts: Vec<String>,
    pub attachments: Vec<Attachment>,
    pub problems: Vec<String>,
}

/// How the name of a sender is written.
#[derive(Clone, Copy, Default)]
pub enum NameEncoding {
    /// In UTF-8, or in an encoding that the field declares.
    #[default]
    Known,
    /// In an encoding that the field does not declare.
    Guessed,
    /// The name cannot be read, so the sender is only an address.
    Unknown,
}

pub struct Attachment {
    pub name: String,
    pub bytes: Vec<u8>,
    /// True for a forwarded mail.
    pub is_mail: bool,
    /// True for a picture inside the text, such as a logo.
    is_ornament: bool,
}

impl Mail {
    /// Reads one mail, which may begin with the `From ` line of a mailbox.
    pub fn parse(text: &[u8]) -> Mail {
        let part = Part::of(without_envelope(text));
        let mut mail = Mail::default();
        let header = part.parse_header();
        (mail.sender, mail.name_encoding) = sender(&header, part.raw_header).unwrap_or_default();
        // The link may be the subject, or a line of a note that only looks like a header.
        let values = header.headers().iter().filter_map(|field| field.value().as_text());
        let values = values.map(Content::of).filter(Content::has_link);
        mail.texts.extend(values.flat_map(Content::into_texts));

        if let Err(why) = mail.add(&part, 0, &mut 0) {
            mail.problems.push(why);
        }
        if mail.texts.iter().any(|text| has_link(text)) {
            mail.attachments.retain(|attachment| !attachment.is_ornament);
        }
        mail
    }

    fn add(&mut self, part: &Part<'_>, depth: usize, count: &mut usize) -> Result<(), String> {
        *count += 1;
        if *count > PARTS_MAX || depth > NESTING_MAX {
            let limits = format!("{PARTS_MAX} parts, nested {NESTING_MAX} deep");
            return Err(format!("the mail goes past the limit of {limits}"));
        }
        let header = part.parse_header();
        let content_type = header.content_type();
        let kind = content_type.map_or("text", |it| it.ctype());
        let subtype = content_type.and_then(|it| it.subtype()).unwrap_or("plain");
        let smime = content_type.and_then(|it| it.attribute("smime-type"));
        if subtype == "encrypted" || smime.is_some_and(|it| it.ends_with("nveloped-data")) {
            self.problems
                .push("the mail is encrypted; save its text from your mail program".into());
            return Ok(());
        }
        let is_used = |it: &String| lines(part.body).any(|line| line.1.starts_with(it.as_bytes()));
        if let Some(delimiter) = delimiter(&header).filter(is_used) {
            return parts(part.body, &delimiter)
                .try_for_each(|it| self.add(&Part::of(it), depth + 1, count));
        }
        if subtype.ends_with("-signature") {
            return Ok(());
        }

        let encoding = header.root_part().content_transfer_encoding().unwrap_or_default();
        let bytes = self.decode(part.body, encoding);
        let name = header.attachment_name().map(short);
        // The mails of a digest have no header that says so.
        let is_mail = (kind == "message" && matches!(subtype, "rfc822" | "global"))
            || (depth > 0 && part.header.is_empty() && begins_with_mail(part.body))
            || name.as_ref().is_some_and(|name| name.to_ascii_lowercase().ends_with(".eml"));
        let is_text =
            kind == "multipart" || (kind == "text" && matches!(subtype, "plain" | "html"));
        let is_inline = is_text && name.is_none() && !is_mail;
        if (is_inline || encoding.eq_ignore_ascii_case("base64")) && has_program_header(part.body) {
            let advice = "if mails were joined, grade them as separate files";
            self.problems.push(format!("its text has the header of another mail; {advice}"));
        }
        if is_inline {
            self.texts.extend(Content::of(&decode(normalize(Cow::Owned(bytes)))).into_texts());
        } else {
            let name = name.unwrap_or_else(|| format!("attachment {}", self.attachments.len() + 1));
            let is_ornament = kind == "image" && header.root_part().content_id().is_some();
            self.attachments.push(Attachment { name, bytes, is_mail, is_ornament });
        }
        Ok(())
    }

    fn decode(&mut self, body: &[u8], encoding: &str) -> Vec<u8> {
        match &*encoding.to_ascii_lowercase() {
            "base64" => match Encoding::Base64.decode_checked(body) {
                (bytes, false) => bytes.into_owned(),
                (_, true) => {
                    self.problems.push("the base64 of a part of the mail is damaged".to_string());
                    let decode = |line: &[u8]| match Encoding::Base64.decode_checked(line) {
                        (bytes, false) => bytes.into_owned(),
                        (_, true) => line.to_vec(),
                    };
                    body.split(|byte| *byte == b'\n').flat_map(decode).collect()
                }
            },
            "quoted-printable" => Encoding::QuotedPrintable.decode(body).into_owned(),
            _ => body.to_vec(),
        }
    }
}

/// Reads the sender in a decoded header, and the encoding in the bytes of that header.
fn sender(header: &Message<'_>, raw_header: &[u8]) -> Option<(String, NameEncoding)> {
    const ESCAPE: char = '\u{1b}';

    let field = header.headers().all(HeaderName::From).next()?;
    let raw = String::from_utf8_lossy(field.raw_value());
    let from = field.value().as_address()?.first()?;
    let (name, address) = (from.name().unwrap_or_default(), from.address().unwrap_or_default());
    if raw.contains(ESCAPE) || name.contains(char::REPLACEMENT_CHARACTER) {
        // The bytes of such a name may look like punctuation, which misleads the parser.
        let last = raw.rsplit_once('<').and_then(|(_, rest)| rest.split('>').next());
        let mut addresses = last.into_iter().chain([address]);
        let address = addresses.find(|it| it.contains('@') && !it.contains(ESCAPE));
        return Some((identity::join(address.map(|it| (Label::Mail, it))), NameEncoding::Unknown));
    }
    let undecoded = MessageParser::new().parse_headers(raw_header).unwrap_or_default();
    let encoding = match undecoded.headers().all(HeaderName::From).next() {
        Some(field) if is_guessed(field.raw_value()) => NameEncoding::Guessed,
        _ => NameEncoding::Known,
    };
    Some((identity::join([(Label::Name, name), (Label::Mail, address)]), encoding))
}

/// A mail, or one of its parts.
struct Part<'a> {
    raw_header: &'a [u8],
    header: Cow<'a, str>,
    body: &'a [u8],
}

impl<'a> Part<'a> {
    /// The header ends at the first line that is no field, so an empty line may be missing.
    fn of(text: &'a [u8]) -> Self {
        let lines = lines(text).take(HEADER_LINES_MAX).take_while(|(at, line)| {
            let is_folded =
                *at > 0 && matches!(line, [b' ' | b'\t', ..]) && !line.trim_ascii().is_empty();
            is_folded || field_name(line).is_some()
        });
        let (header, body) = text.split_at(lines.last().map_or(0, |(at, line)| at + line.len()));
        let gap = body.iter().take_while(|byte| matches!(byte, b'\r' | b'\n')).count();
        Part { raw_header: header, header: decode(header), body: &body[gap..] }
    }

    fn parse_header(&self) -> Message<'_> {
        MessageParser::new().parse_headers(&*self.header).unwrap_or_default()
    }

    fn has(&self, names: &[&str]) -> bool {
        let mut found = lines(self.raw_header).filter_map(|(_, line)| field_name(line));
        found.any(|found| names.iter().any(|name| name.eq_ignore_ascii_case(found)))
    }

    fn is_from_program(&self) -> bool {
        self.has(&["from"]) && self.has(&PROGRAM_FIELDS)
    }

    fn is_mail(&self) -> bool {
        self.has(&PROGRAM_FIELDS) || (self.has(&["from"]) && self.has(&VISIBLE_FIELDS))
    }
}

/// Returns true if a text begins with the header of a mail.
pub fn begins_with_mail(text: &[u8]) -> bool {
    has_envelope(text.trim_ascii_start()) || Part::of(text.trim_ascii_start()).is_mail()
}

/// Returns true if a mail follows some other text.
pub fn has_mail(text: &[u8]) -> bool {
    end_of_first(text) < text.len()
}

/// Returns the length of the first mail of a text, or of what comes before it.
///
/// In an mbox file, a mail ends at the next `From ` line. Mails that were only joined end at the next
/// header, which is neither that of an attached mail nor a quoted one.
pub fn end_of_first(text: &[u8]) -> usize {
    let first = Part::of(without_envelope(text));
    let header = first.parse_header();
    let is_forward = header.content_type().is_some_and(|it| it.ctype() == "message");
    let ends_at_header = !has_envelope(text.trim_ascii_start()) && !is_forward;
    let is_saved_as_text = first.is_mail() && !first.is_from_program();
    let mut closing = delimiter(&header).map(|delimiter| delimiter + "--");

    let (mut header_end, mut is_quoted) = (0, false);
    for (at, line) in lines(first.body) {
        let rest = &first.body[at..];
        if has_envelope(rest) {
            return text.len() - rest.len();
        }
        if ends_at_header && closing.is_none() && at >= header_end && may_begin_header(line) {
            let next = Part::of(rest);
            if !is_quoted && (next.is_from_program() || (is_saved_as_text && next.is_mail())) {
                return text.len() - rest.len();
            }
            header_end = at + next.raw_header.len();
        }
        // Such as `-----Original Message-----`.
        is_quoted = closing.is_none() && line.starts_with(b"---") && line.contains(&b' ');
        closing.take_if(|closing| line.trim_ascii_end() == closing.as_bytes());
    }
    text.len()
}

/// Returns true if a text begins with the `From ` line of an mbox file. A sentence of a body may begin
/// like that too, but no header follows it.
fn has_envelope(text: &[u8]) -> bool {
    let header = || Part::of(after_first_line(text));
    text.starts_with(b"From ") && (header().has(&["from"]) || header().is_mail())
}

fn without_envelope(text: &[u8]) -> &[u8] {
    let text = text.trim_ascii_start();
    if has_envelope(text) { after_first_line(text) } else { text }
}

fn after_first_line(text: &[u8]) -> &[u8] {
    text.splitn(2, |byte| *byte == b'\n').nth(1).unwrap_or_default()
}

/// Returns true if some line is a field that a person would not type.
fn has_program_header(text: &[u8]) -> bool {
    let mut names = lines(text).filter_map(|(_, line)| field_name(line));
    names.any(|name| ["message-id", "mime-version"].iter().any(|it| it.eq_ignore_ascii_case(name)))
}

fn may_begin_header(line: &[u8]) -> bool {
    field_name(line).map(str::to_ascii_lowercase).is_some_and(|name| {
        let is_usual = PROGRAM_FIELDS.iter().chain(&VISIBLE_FIELDS).any(|usual| *usual == name);
        is_usual
            || name.starts_with("x-")
            || matches!(&*name, "from" | "return-path" | "delivered-to")
    })
}

/// Returns the name of a field. An address such as `https://…` is none.
fn field_name(line: &[u8]) -> Option<&str> {
    let end = line.iter().position(|it| !it.is_ascii_alphanumeric() && !b"-_.".contains(it))?;
    let (name, rest) = line.split_at(end);
    let is_field = !name.is_empty() && rest.starts_with(b":") && !rest.starts_with(b"://");
    str::from_utf8(name).ok().filter(|_| is_field)
}

/// Returns the line between the parts of a multipart.
fn delimiter(header: &Message<'_>) -> Option<String> {
    let content_type = header.content_type().filter(|it| it.ctype() == "multipart")?;
    Some(format!("--{}", content_type.attribute("boundary")?))
}

/// Returns the parts of a multipart, and the texts around them that have a link or a header. The
/// closing delimiter may be missing.
fn parts<'a>(body: &'a [u8], delimiter: &str) -> impl Iterator<Item = &'a [u8]> {
    let delimiters = lines(body).filter_map(move |(at, line)| {
        let end = line.trim_ascii_end().strip_prefix(delimiter.as_bytes())?;
        matches!(end, b"" | b"--").then_some((at, at + line.len(), end.is_empty()))
    });
    let (mut start, mut is_inside) = (0, false);
    delimiters.chain([(body.len(), body.len(), false)]).filter_map(move |(end, next, opens)| {
        let is_read = |part| is_inside || has_link(&decode(part)) || has_program_header(part);
        let part = Some(&body[start..end]).filter(|part| is_read(*part));
        (start, is_inside) = (next, opens);
        part
    })
}

/// Returns each line with its offset and its line end.
fn lines(text: &[u8]) -> impl Iterator<Item = (usize, &[u8])> {
    text.split_inclusive(|byte| *byte == b'\n')
        .scan(0, |at, line| Some((std::mem::replace(at, *at + line.len()), line)))
}
