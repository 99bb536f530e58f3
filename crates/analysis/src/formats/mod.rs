//! Import and export in the formats of other tools. Imports logs with vector clocks (ShiViz,
//! GoVector) and client histories (Jepsen, Porcupine). Exports logs, JSON lines, Mermaid sequence
//! diagrams, the metrics of a load, and pictures that contain a link to their run.
//!
//! `docs/reference/trace-formats.md` describes the formats. In reading order: from a log's text to
//! its events, by an expression; from its events to a trace that can be drawn, or to errors; the
//! events of a run for export; the formats.
//!
//! Logs and exports rest on vector time, which every run has, so protocols do nothing for them.
//! Known formats of logs are read line by line. Any other expression is matched by a linear engine
//! on the command line, and in the page by the browser, in a worker that can be stopped.
//!
//! Imported data is only drawn or judged. It never becomes a run, and no run is saved as a trace.

pub mod clock;
pub mod expression;
pub mod join;
mod layout;
#[cfg(not(target_arch = "wasm32"))]
pub mod matcher;

pub mod jepsen;
pub mod picture;
pub mod read;
pub mod recorded;

pub mod walk;

#[doc(hidden)]
pub mod csv;
pub mod json_lines;
pub mod mermaid;
#[doc(hidden)]
pub mod metrics;
#[doc(hidden)]
pub mod request;
pub mod shiviz;

/// The maximum size of a client history in the page, in bytes.
pub const MAX_HISTORY: usize = 16 * 1024 * 1024;

/// The maximum size of a log in the page, in bytes.
pub const MAX_LOG: usize = 4 * 1024 * 1024;

/// The maximum number of events of a log in the page.
pub const MAX_LOG_EVENTS: usize = 20_000;

/// The maximum number of hosts of a log in the page.
pub const MAX_LOG_HOSTS: usize = 64;

/// The maximum number of errors that are reported for a log.
pub const MAX_FAULTS: usize = 20;

/// The maximum size of an execution.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LogLimits {
    /// The number of events.
    pub events: usize,
    /// The number of hosts.
    pub hosts: usize,
    /// The number of events times the number of hosts.
    pub clock_entries: usize,
}

impl LogLimits {
    /// What the page can draw.
    pub const PAGE: LogLimits = LogLimits {
        events: MAX_LOG_EVENTS,
        hosts: MAX_LOG_HOSTS,
        clock_entries: MAX_LOG_EVENTS * MAX_LOG_HOSTS,
    };
}
