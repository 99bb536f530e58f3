//! Progress bars for long work. They appear on standard error, and only if that is a terminal.

use std::sync::LazyLock;
use std::thread;
use std::time::Duration;

use indicatif::{MultiProgress, ProgressBar, ProgressDrawTarget, ProgressStyle};

/// Work that ends sooner shows no progress.
const QUIET: Duration = Duration::from_millis(500);
/// The time between two updates while the work reports nothing.
const TICK: Duration = Duration::from_millis(200);

const BAR: &str = "{msg} {wide_bar} {human_pos}/{human_len} {prefix}, {elapsed}";
const SPINNER: &str = "{spinner} {elapsed} {wide_msg}";

/// The bars on the terminal.
static SHOWN: LazyLock<MultiProgress> = LazyLock::new(MultiProgress::new);

/// Takes the bars off the terminal while something else is written.
pub fn hidden<T>(write: impl FnOnce() -> T) -> T {
    SHOWN.suspend(write)
}

/// The progress of some work. Threads can share it, and it leaves the terminal when it is dropped.
pub struct Progress(ProgressBar);

impl Progress {
    /// A bar for a known number of things, such as 3,000 `seeds`.
    pub fn bar(title: &str, total: u64, things: &'static str) -> Progress {
        let progress = Progress::start(Some(total), BAR);
        progress.0.set_prefix(things);
        progress.describe(|| title.to_string());
        progress
    }

    /// A line for work of unknown length.
    pub fn spinner() -> Progress {
        Progress::start(None, SPINNER)
    }

    /// Says what the work is doing.
    pub fn describe(&self, text: impl FnOnce() -> String) {
        if !SHOWN.is_hidden() {
            self.0.set_message(text());
        }
    }

    /// Counts one thing as done.
    pub fn advance(&self) {
        self.0.inc(1);
    }

    /// Sets the number of things that are done.
    pub fn reach(&self, done: u64) {
        self.0.set_position(done);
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
        Progress(bar)
    }
}

impl Drop for Progress {
    fn drop(&mut self) {
        self.0.finish_and_clear();
    }
}
