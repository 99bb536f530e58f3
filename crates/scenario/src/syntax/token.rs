//! The words of a line.

use std::borrow::Cow;

/// A word or a quoted text, with its place in the line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Token<'a> {
    /// Its contents, in the usual spelling; without the quotes, if it was quoted.
    pub text: Cow<'a, str>,
    /// Whether it was quoted.
    pub quoted: bool,
    /// Its first character, from 1.
    pub column: u32,
    /// How many characters of the line it takes.
    pub length: u32,
}
