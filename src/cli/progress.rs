//! Progress bars for long work. They appear on standard error, if that is a terminal. Elsewhere, work that
//! may take minutes writes a plain line now and then.

use std::io::{self, Write};
use std::sync::{LazyLock, Once};
use std::thread;
use std::time::Duration;

use indicatif::{MultiProgress, ProgressBar, ProgressDrawTarget, ProgressStyle, WeakProgressBar};

/// Work that ends sooner shows no progress.
const QUIET: Duration = Duration::from_millis(500);
/// The time between two updates while the work reports nothing.
const TICK: Duration = Duration::from_millis(200);
/// The time until the first plain line. It doubles after each, up to the second value.
const LINE_GAPS: [Duration; 2] = [Duration::from_secs(3), Duration::from_secs(30)];

const BAR: &str = "{msg} {wide_bar} {human_pos}/{human_len} {prefix}, {elapsed}";
const SPINNER: &str = "{spinner} {elapsed} {wide_msg}";

/// The bars on the terminal.
static SHOWN: LazyLock<MultiProgress> = LazyLock::new(MultiProgress::new);

/// Takes the bars off the terminal while something else is written.
pub fn hidden<T>(write: impl FnOnce() -> T) -> T {
    SHOWN.suspend(write)
}

/// The progress of some work. Threads can share it, and it leaves the terminal when it is dropped.
pub struct Progress {
    bar: ProgressBar,
    /// Completed once it writes plain lines.
    log: Once,
}

impl Progress {
    /// A bar for a known number of things, such as 3,000 `seeds`.
    pub fn bar(title: &str, total: u64, things: &'static str) -> Progress {
        let progress = Progress::start(Some(total), BAR);
        progress.bar.set_prefix(things);
        progress.bar.set_message(title.to_string());
        progress
    }

    /// A line for work of unknown length.
    pub fn spinner() -> Progress {
        Progress::start(None, SPINNER)
    }

    /// From now on, it also shows where standard error is no terminal.
    pub fn log_without_terminal(&self) {
        if SHOWN.is_hidden() {
            let bar = self.bar.downgrade();
            self.log.call_once(|| _ = thread::spawn(move || log(&bar)));
        }
    }

    /// Says what the work is doing.
    pub fn describe(&self, text: impl FnOnce() -> String) {
        if !SHOWN.is_hidden() || self.log.is_completed() {
            self.bar.set_message(text());
        }
    }

    /// Counts one thing as done.
    pub fn advance(&self) {
        self.bar.inc(1);
    }

    /// Sets the number of things that are done.
    pub fn reach(&self, done: u64) {
        self.bar.set_position(done);
    }

    fn start(total: Option<u64>, template: &str) -> Progress {
        let style = ProgressStyle::with_template(template).expect("a valid template");
        let bar = ProgressBar::with_draw_target(total, ProgressDrawTarget::hidden());
        bar.set_style(style);
        if !SHOWN.is_hidden() {
            let later = bar.downgrade();
            thread::spawn(move || {
                thread::sleep(QUIET);
                if let Some(bar) = later.upgrade() {
                    SHOWN.add(bar).enable_steady_tick(TICK);
                }
            });
        }
        Progress { bar, log: Once::new() }
    }
}

impl Drop for Progress {
    fn drop(&mut self) {
        self.bar.finish_and_clear();
    }
}

/// Writes a line now and then, until the work has ended.
fn log(bar: &WeakProgressBar) {
    let [mut gap, longest] = LINE_GAPS;
    loop {
        thread::sleep(gap);
        gap = longest.min(2 * gap);
        let Some(bar) = bar.upgrade() else { return };
        let count = match bar.length() {
            Some(all) => format!("{} of {all} {}, ", bar.position(), bar.prefix()),
            None => String::new(),
        };
        let line = format!("{} ({count}{} s)", bar.message(), bar.elapsed().as_secs());
        _ = writeln!(io::stderr(), "interleave: {line}");
    }
}
