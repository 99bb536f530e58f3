//! Parses a text into a [`FullScenario`] or a list of errors.
//!
//! Any text gives either a scenario or at least one error. Time and memory are
//! proportional to the length of the text.

mod keywords;
mod reader;

pub use self::keywords::{KEYWORDS, OF_ONE};
use self::keywords::{is_of_design, protocol_of};
#[doc(hidden)]
pub use self::reader::last_time;
pub(crate) use self::reader::unknown_types;
use super::diagnostic::Diagnostic;
use super::document::Document;
use super::encoding;
use super::full::FullScenario;
use super::lex::{Lexed, as_written, lex};
use super::unsupported::Unsupported;
use crate::Scenario;
use crate::limits::MAX_TEXT;
use interleave_catalog::{Entry, Listing};

/// The result of parsing.
#[doc(hidden)]
pub struct Parsed {
    /// All lines, including invalid ones.
    pub document: Document,
    /// The scenario, if the text has no errors.
    pub scenario: Option<Scenario>,
    /// The errors, in line order; at most [`MAX_DIAGNOSTICS`](crate::limits::MAX_DIAGNOSTICS).
    pub diagnostics: Vec<Diagnostic>,
}

impl Parsed {
    fn of(text: &str, result: Result<Result<Scenario, Unsupported>, Vec<Diagnostic>>) -> Parsed {
        let document = Document::parse(if text.len() > MAX_TEXT { "" } else { text });
        let (scenario, diagnostics) = match result {
            Ok(Ok(scenario)) => (Some(scenario), Vec::new()),
            Ok(Err(unsupported)) => (None, vec![unsupported.refusal("parse_full")]),
            Err(diagnostics) => (None, diagnostics),
        };
        Parsed { document, scenario, diagnostics }
    }
}

/// Parses the bytes of a file, in UTF-8 or UTF-16.
#[doc(hidden)]
pub fn parse_bytes(bytes: &[u8]) -> Parsed {
    match encoding::decode(bytes) {
        Ok(text) => parse(&text),
        Err(error) => {
            let fault = Diagnostic::new(error.line, error.column, 1, error.message);
            Parsed { document: Document::default(), scenario: None, diagnostics: vec![*fault] }
        }
    }
}

/// Like [`parse_full`], for the part that a [`Scenario`] holds. It refuses a text if that part
/// would give another run.
#[doc(hidden)]
pub fn parse(text: &str) -> Parsed {
    parse_with(text, &[])
}

/// Like [`parse`], for a text whose protocol line may also name one of the caller's `own` protocols.
#[doc(hidden)]
pub fn parse_with(text: &str, own: &'static [Entry]) -> Parsed {
    Parsed::of(text, parse_full_with(text, own).map(FullScenario::into_released))
}

/// Reads a text, or returns its errors in line order.
///
/// In the page, a text that names a protocol which is not loaded gives an empty list of errors. The
/// page loads the protocol and parses the text again.
pub fn parse_full(text: &str) -> Result<FullScenario, Vec<Diagnostic>> {
    parse_full_with(text, &[])
}

/// Reads a text whose protocol line may also name one of the caller's `own` protocols.
pub fn parse_full_with(text: &str, own: &'static [Entry]) -> Result<FullScenario, Vec<Diagnostic>> {
    if text.len() > MAX_TEXT {
        let message = format_args!(
            "this text has {} bytes; a scenario has at most {} KiB",
            text.len(),
            MAX_TEXT / 1024
        );
        return Err(vec![*Diagnostic::new(1, 1, 0, message)]);
    }
    let document = Document::parse(text);
    let mut lexed: Vec<Lexed<'_>> = document.lines().iter().map(|line| lex(line)).collect();
    if lexed.iter().filter_map(protocol_of).any(|listing| listing.entry().is_none()) {
        return Err(Vec::new());
    }
    if lexed.iter().filter_map(protocol_of).any(|listing| listing.is_composed) {
        let lines = lexed.iter_mut().zip(document.lines());
        lines
            .filter(|(lexed, _)| is_of_design(lexed))
            .for_each(|(it, line)| *it = as_written(line));
    }
    let full = reader::read(&lexed, own)?;
    Ok(FullScenario { document, ..full })
}

/// Returns the protocols that a text names, even if the text has errors.
pub fn protocols_in(text: &str) -> Vec<&'static Listing> {
    if text.len() > MAX_TEXT {
        return Vec::new();
    }
    Document::parse(text).lines().iter().filter_map(|line| protocol_of(&lex(line))).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_refusal_has_a_position_and_a_cause_and_names_the_new_function() {
        let unsupported = Unsupported { line: 3, column: 2, cause: "regions" };
        let parsed = Parsed::of("a\nb\n c\n", Ok(Err(unsupported)));
        assert_eq!((parsed.scenario.is_none(), parsed.document.lines().len()), (true, 3));
        assert_eq!(
            Vec::from_iter(parsed.diagnostics.iter().map(Diagnostic::to_string)),
            ["line 3, column 2: this function cannot represent regions; call `parse_full`"]
        );
    }
}
