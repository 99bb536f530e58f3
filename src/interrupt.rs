//! Ctrl-C, and other signals to end the program. It ends at once, unless some work has to clean up or
//! has something to show.

use std::pin::pin;
use std::process;
use std::sync::atomic::{AtomicBool, Ordering::SeqCst};
use std::task::Poll;

use crate::check::turns::turn;

/// The exit code after such a signal.
pub const EXIT_CODE: u8 = 130;

static IS_DEFERRED: AtomicBool = AtomicBool::new(false);
static HAS_COME: AtomicBool = AtomicBool::new(false);

/// Until [`end_deferral`], a signal does not end the program, and only sets [`has_come`].
pub fn defer() {
    IS_DEFERRED.store(true, SeqCst);
    // This fails only if an earlier call has set the handler.
    _ = ctrlc::set_handler(|| {
        HAS_COME.store(true, SeqCst);
        if !IS_DEFERRED.load(SeqCst) {
            process::exit(EXIT_CODE.into());
        }
    });
}

pub fn end_deferral() {
    IS_DEFERRED.store(false, SeqCst);
}

pub fn has_come() -> bool {
    HAS_COME.load(SeqCst)
}

/// Does some work, and calls `between` after each turn. Returns `None` if a signal comes first.
pub fn finish_or_stop<T>(work: impl Future<Output = T>, between: impl Fn()) -> Option<T> {
    let mut work = pin!(work);
    defer();
    let result = loop {
        match turn(work.as_mut()) {
            Poll::Ready(result) => break Some(result),
            Poll::Pending if has_come() => break None,
            Poll::Pending => between(),
        }
    };
    end_deferral();
    result
}
