//! Ends the program when its output pipe closes, as in `interleave fuzz all | head -1`.

use std::sync::{Once, OnceLock};
use std::time::Duration;
use std::{process, thread};

use super::progress;

/// The exit code that a shell reports for a program which SIGPIPE has ended.
pub const CUT_SHORT: i32 = 141;

/// A command that is done within this time still exits with its own result.
const GRACE: Duration = Duration::from_millis(250);

/// The exit code for a closed pipe. Without one, the program goes on.
static CODE: OnceLock<i32> = OnceLock::new();

/// Makes the program exit with this code soon after its standard output is closed.
pub fn end_when_closed(code: i32) {
    let _ = CODE.set(code);
    // A long search writes nothing for minutes, so a failed write would come too late.
    #[cfg(unix)]
    thread::spawn(|| {
        use rustix::event::{PollFd, PollFlags, poll};

        let stdout = std::io::stdout();
        let mut watched = [PollFd::new(&stdout, PollFlags::empty())];
        let closed = PollFlags::ERR | PollFlags::HUP;
        let polled = rustix::io::retry_on_intr(|| poll(&mut watched, None));
        if polled.is_ok() && watched[0].revents().intersects(closed) {
            has_closed();
        }
    });
}

/// Reports that standard output is closed.
pub fn has_closed() {
    static ENDING: Once = Once::new();
    let Some(&code) = CODE.get() else { return };
    ENDING.call_once(|| {
        thread::spawn(move || {
            thread::sleep(GRACE);
            progress::hidden(|| process::exit(code))
        });
    });
}
