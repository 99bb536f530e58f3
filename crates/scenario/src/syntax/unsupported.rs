//! Why a companion cannot be reduced to the released type that it contains.

use super::diagnostic::Diagnostic;

/// A place in a text that changes the run in a way that a released type cannot represent.
#[doc(hidden)]
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Unsupported {
    /// The line, from 1.
    pub line: u32,
    /// The column, from 1.
    pub column: u32,
    /// What the text uses there, as a noun phrase.
    pub cause: &'static str,
}

impl Unsupported {
    /// Returns the error of a released function. It names the `successor` that reads the text.
    #[doc(hidden)]
    pub fn refusal(&self, successor: &str) -> Diagnostic {
        let Unsupported { line, column, cause } = *self;
        let message = format_args!("this function cannot represent {cause}; call `{successor}`");
        *Diagnostic::new(line, column, 0, message)
    }
}
