//! Watches long work: shows its progress on a terminal, and ends it at a limit of time or memory.

#![expect(clippy::disallowed_types, reason = "a time limit needs the host's clock")]

use std::io::{IsTerminal, Write, stderr};
use std::pin::pin;
use std::sync::atomic::{AtomicUsize, Ordering::Relaxed};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::task::Poll;
use std::time::{Duration, Instant};

use crate::check::turns::turn;
use crate::sim::memory;

/// Work that ends sooner shows no progress.
const QUIET: Duration = Duration::from_millis(500);
/// The time between two updates of the progress.
const UPDATE: Duration = Duration::from_millis(200);
/// Moves to the start of a terminal's line and erases it.
const ERASE: &str = "\r\x1b[K";

/// The limits and the progress of a command. Threads can share it.
pub struct Watch {
    start: Instant,
    timeout: Option<Duration>,
    /// The number of bytes that the program may have in use.
    memory: AtomicUsize,
    /// The last limit that has ended some work.
    reached: Mutex<Option<String>>,
    /// `None` if standard error is not a terminal.
    line: Option<Mutex<Line>>,
}

/// The line that shows the progress.
struct Line {
    text: String,
    due: Instant,
    is_shown: bool,
}

impl Watch {
    /// Starts the clock.
    pub fn new(timeout: Option<Duration>) -> Watch {
        let start = Instant::now();
        let line = Line { text: String::new(), due: start + QUIET, is_shown: false };
        let line = stderr().is_terminal().then(|| Mutex::new(line));
        Watch { start, timeout, memory: usize::MAX.into(), reached: Mutex::default(), line }
    }

    /// Sets the number of bytes that the program may have in use.
    pub fn limit_memory(&self, bytes: usize) {
        self.memory.store(bytes, Relaxed);
    }

    /// Says what the work is doing.
    pub fn describe(&self, text: impl FnOnce() -> String) {
        if let Some(mut line) = self.line() {
            line.text = text();
        }
    }

    /// Removes the progress from the terminal, before other output.
    pub fn erase(&self) {
        if self.line().is_some_and(|mut line| std::mem::take(&mut line.is_shown)) {
            let _ = write!(stderr(), "{ERASE}");
        }
    }

    /// Does work to its end. The error says which limit has ended it earlier.
    pub fn finish<T>(&self, work: impl Future<Output = T>) -> Result<T, String> {
        let mut work = pin!(work);
        loop {
            if let Some(limit) = self.limit() {
                *lock(&self.reached) = Some(limit.clone());
                return Err(limit);
            }
            self.show();
            if let Poll::Ready(done) = turn(work.as_mut()) {
                return Ok(done);
            }
        }
    }

    /// Returns the limit that has ended some work since the last call.
    pub fn take_limit(&self) -> Option<String> {
        lock(&self.reached).take()
    }

    fn limit(&self) -> Option<String> {
        let bytes = self.memory.load(Relaxed);
        match self.timeout {
            Some(timeout) if self.start.elapsed() >= timeout => {
                Some(format!("the time limit of {timeout:?} is reached"))
            }
            _ if memory::used() > bytes => {
                Some(format!("it needs more than {} MiB of memory", bytes >> 20))
            }
            _ => None,
        }
    }

    fn show(&self) {
        let now = Instant::now();
        if let Some(mut line) = self.line().filter(|line| now >= line.due) {
            let seconds = (now - self.start).as_secs();
            let _ = write!(stderr(), "{ERASE}{} ({seconds} s)", line.text);
            (line.due, line.is_shown) = (now + UPDATE, true);
        }
    }

    fn line(&self) -> Option<MutexGuard<'_, Line>> {
        self.line.as_ref().map(lock)
    }
}

fn lock<T>(shared: &Mutex<T>) -> MutexGuard<'_, T> {
    shared.lock().unwrap_or_else(PoisonError::into_inner)
}

impl Drop for Watch {
    fn drop(&mut self) {
        self.erase();
    }
}
