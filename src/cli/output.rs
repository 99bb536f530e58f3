//! Standard output and standard error. Control characters, such as an escape sequence in a log, are
//! escaped, so that the terminal does not interpret them.

use std::io::{self, BufWriter, ErrorKind, Write};

use super::{pipe, progress};
use crate::scenario::lex::visible;

/// Standard output. A closed pipe is not an error, but a full disk is.
pub struct Out {
    to: BufWriter<AboveProgress>,
    failure: Option<io::Error>,
    is_used: bool,
}

impl Out {
    pub fn new() -> Out {
        Out { to: BufWriter::new(AboveProgress), failure: None, is_used: false }
    }

    /// Returns true if anything was written.
    pub fn is_used(&self) -> bool {
        self.is_used
    }

    /// Writes a line.
    pub fn line(&mut self, text: impl AsRef<str>) {
        let done = writeln!(self.to, "{}", visible(text.as_ref()));
        self.note(done);
    }

    /// Writes without a line break at the end.
    pub fn text(&mut self, text: &str) {
        let done = write!(self.to, "{}", visible(text));
        self.note(done);
    }

    /// Writes a JSON value.
    pub fn json(&mut self, value: &serde_json::Value) {
        self.line(serde_json::to_string_pretty(value).unwrap_or_default());
    }

    /// Shows what was written so far.
    pub fn flush(&mut self) {
        if self.is_used {
            let done = self.to.flush();
            self.note(done);
        }
    }

    /// Flushes the output. The error says why some of it could not be written.
    pub fn finish(&mut self) -> Result<(), String> {
        self.flush();
        match &self.failure {
            Some(error) => Err(format!("standard output: {error}")),
            None => Ok(()),
        }
    }

    fn note(&mut self, done: io::Result<()>) {
        self.is_used = true;
        match done {
            Ok(()) => {}
            Err(error) if error.kind() == ErrorKind::BrokenPipe => pipe::has_closed(),
            Err(error) => _ = self.failure.get_or_insert(error),
        }
    }
}

/// Standard output, for which a progress bar makes way.
struct AboveProgress;

impl Write for AboveProgress {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        progress::hidden(|| io::stdout().write(bytes))
    }

    fn flush(&mut self) -> io::Result<()> {
        progress::hidden(|| io::stdout().flush())
    }
}

/// Prints a remark to standard error.
pub fn remark(text: &str) {
    let _ = progress::hidden(|| writeln!(io::stderr(), "interleave: {}", visible(text)));
}
