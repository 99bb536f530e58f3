//! Watches long work: shows its progress on a terminal, and ends it at a limit of time or memory.

#![expect(clippy::disallowed_types, reason = "a time limit needs the host's clock")]

use std::pin::pin;
use std::sync::atomic::{AtomicUsize, Ordering::Relaxed};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::task::Poll;
use std::time::{Duration, Instant};

use super::progress::Progress;
use crate::check::turns::turn;
use crate::sim::memory;

/// The limits and the progress of a command. Threads can share it.
pub struct Watch {
    start: Instant,
    timeout: Option<Duration>,
    /// The number of bytes that the program may have in use.
    memory: AtomicUsize,
    /// The last limit that has ended some work.
    reached: Mutex<Option<String>>,
    progress: Progress,
}

impl Watch {
    /// Starts the clock.
    pub fn new(timeout: Option<Duration>) -> Watch {
        let (start, progress) = (Instant::now(), Progress::spinner());
        Watch { start, timeout, memory: usize::MAX.into(), reached: Mutex::default(), progress }
    }

    /// Sets the number of bytes that the program may have in use.
    pub fn limit_memory(&self, bytes: usize) {
        self.memory.store(bytes, Relaxed);
    }

    /// Says what the work is doing.
    pub fn describe(&self, text: impl FnOnce() -> String) {
        self.progress.describe(text);
    }

    /// Does work to its end. The error says which limit has ended it earlier.
    pub fn finish<T>(&self, work: impl Future<Output = T>) -> Result<T, String> {
        let mut work = pin!(work);
        loop {
            if let Some(limit) = self.limit() {
                *lock(&self.reached) = Some(limit.clone());
                return Err(limit);
            }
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
}

fn lock<T>(shared: &Mutex<T>) -> MutexGuard<'_, T> {
    shared.lock().unwrap_or_else(PoisonError::into_inner)
}
