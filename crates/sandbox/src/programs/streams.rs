//! Splits what a program writes into lines, and words its end.

use std::mem;

use crate::limits::{MIB, TEXT_CHARS};
use crate::turn::{Effect, Turn};
use crate::wasm::THREADS;

/// The longest line.
pub const LINE_BYTES: usize = 8 * MIB;
/// The most that a program may write without waiting in between.
const BATCH_LINES: usize = 100_000;
const BATCH_BYTES: usize = 4 * LINE_BYTES;
/// How much of a line an error quotes.
const QUOTED_CHARS: usize = 160;
/// How the standard library of Rust and Tokio say that there are no threads.
const NO_THREADS: [&str; 2] = ["failed to spawn thread", "can't spawn worker thread"];

#[derive(Clone, Copy, PartialEq)]
pub enum Stream {
    Output,
    Log,
}

/// Both streams of one life of a program.
#[derive(Default)]
pub struct Streams {
    /// For each stream, the number of its finished lines, and the bytes after them.
    counts: [u32; 2],
    rests: [Vec<u8>; 2],
    /// The line of the log that would best explain an end.
    last_words: LastWords,
    batch: Batch,
}

/// The lines that a program has written at one moment.
#[derive(Default)]
pub struct Batch {
    lines: Vec<(Stream, u32, String)>,
    bytes: usize,
    /// Why it has stopped for good.
    end: Option<String>,
}

#[derive(Default)]
struct LastWords {
    line: u32,
    text: String,
    /// The stack trace after a panic says less than its message.
    is_panic: bool,
}

impl Streams {
    pub fn write(&mut self, stream: Stream, bytes: &[u8]) {
        for piece in bytes.split_inclusive(|byte| *byte == b'\n') {
            if self.has_ended() {
                return;
            }
            self.batch.bytes += piece.len();
            let rest = &mut self.rests[stream as usize];
            rest.extend_from_slice(piece);
            if rest.len() > LINE_BYTES {
                self.overflow(stream, &format!("a line of more than {} MiB", LINE_BYTES / MIB));
            } else if self.batch.lines.len() >= BATCH_LINES || self.batch.bytes > BATCH_BYTES {
                self.overflow(stream, "without end");
            } else if piece.ends_with(b"\n") {
                self.finish_line(stream);
            }
        }
    }

    /// Ends the life. The reason gets the last words of the log.
    pub fn end(&mut self, reason: &str) {
        if !self.rests[Stream::Log as usize].is_empty() {
            self.finish_line(Stream::Log);
        }
        let LastWords { line, text, .. } = &self.last_words;
        let reason = if NO_THREADS.iter().any(|it| text.contains(it)) { THREADS } else { reason };
        self.batch.end.get_or_insert(match text.is_empty() {
            true => reason.to_string(),
            false => format!("{reason}; line {line} of its log: {}", start(text, QUOTED_CHARS)),
        });
    }

    pub fn has_ended(&self) -> bool {
        self.batch.end.is_some()
    }

    /// Takes what was written since the last call, if anything was.
    pub fn take(&mut self) -> Option<Batch> {
        Some(mem::take(&mut self.batch)).filter(|it| it.end.is_some() || !it.lines.is_empty())
    }

    fn finish_line(&mut self, stream: Stream) {
        let bytes = mem::take(&mut self.rests[stream as usize]);
        let text = String::from_utf8_lossy(bytes.trim_ascii_end());
        self.counts[stream as usize] += 1;
        let line = self.counts[stream as usize];
        let text = match stream {
            Stream::Output => text.into_owned(),
            Stream::Log => self.last_words.note(line, start(&text, TEXT_CHARS)),
        };
        self.batch.lines.push((stream, line, text));
    }

    fn overflow(&mut self, stream: Stream, what: &str) {
        let (line, rest) = (self.counts[stream as usize] + 1, &self.rests[stream as usize]);
        let name = if stream == Stream::Log { "log" } else { "output" };
        let text = start(&String::from_utf8_lossy(rest.trim_ascii_end()), QUOTED_CHARS);
        self.batch.lines.clear();
        self.batch.end = Some(format!("it writes {what}; line {line} of its {name}: {text}"));
    }
}

impl LastWords {
    /// Returns the line again.
    fn note(&mut self, line: u32, text: String) -> String {
        let is_panic = ["panic: ", "fatal error: "].iter().any(|it| text.starts_with(it))
            || text.starts_with("thread '") && text.contains(" panicked at ");
        // Rust has the place of a panic on one line, and its message on the next.
        if self.is_panic && self.text.ends_with(':') && line == self.line + 1 {
            let place = self.text.split_once(" panicked at ").map_or(&*self.text, |it| it.1);
            self.text = format!("{text} ({})", place.trim_end_matches(':'));
        } else if !self.is_panic && (self.text.is_empty() || !follows_an_error(&text)) {
            *self = LastWords { line, text: text.clone(), is_panic };
        }
        text
    }
}

impl Batch {
    pub(super) fn turn(&self) -> Turn {
        let effects = self.lines.iter().map(|(stream, line, text)| match stream {
            Stream::Output => Effect::Output { text: text[..].into(), line: *line },
            Stream::Log => Effect::Log { text: text[..].into(), line: Some(*line) },
        });
        Turn { effects: effects.collect(), fuel: 0, fault: self.end.clone().map(Into::into) }
    }
}

/// Returns true for a line that runtimes print after the message of an error: mostly its stack trace.
fn follows_an_error(line: &str) -> bool {
    let is_indented = line.starts_with([' ', '\t']);
    line.is_empty() || is_indented || line == "}" || line.starts_with("Node.js v")
}

fn start(text: &str, most: usize) -> String {
    match text.char_indices().nth(most) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_string(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_reason_of_an_exit_quotes_the_error_and_not_its_stack_trace() {
        for (log, quoted) in [
            (
                "a.js:3\n  ^\n\nError: why\n    at f {\n  code: 1\n}\n\nNode.js v20.1.0\n",
                "4 of its log: Error: why",
            ),
            (
                "a.rb:2:in `f': why (RuntimeError)\n\tfrom a.rb:4\n",
                "1 of its log: a.rb:2:in `f': why (RuntimeError)",
            ),
            ("Traceback:\n  File \"a.py\"\nKeyError: 'why'\n", "3 of its log: KeyError: 'why'"),
            ("\n  why", "2 of its log:   why"),
        ] {
            let mut streams = Streams::default();
            streams.write(Stream::Log, log.as_bytes());
            streams.end("it exited");
            assert_eq!(streams.take().unwrap().end, Some(format!("it exited; line {quoted}")));
        }
    }
}
