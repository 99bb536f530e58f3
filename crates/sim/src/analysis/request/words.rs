//! A trace in words, for the command line and for screen readers.

use super::trace::{RequestTrace, Row, Share};
use crate::description::load::{Fate, decimal};
use crate::machine::journal::Wait;
use interleave_model::types::{MILLISECOND, SECOND, Time};

/// Writes a length of time with at most three significant digits: `0.05 ms`, `840 ms`, `1.42 s`.
#[doc(hidden)]
pub fn duration(time: Time) -> String {
    let step = 10u64.pow(time.checked_ilog10().unwrap_or(0).saturating_sub(2));
    match (time + step / 2) / step * step {
        time if time < SECOND => format!("{} ms", decimal(time, MILLISECOND)),
        time => format!("{} s", decimal(time, SECOND)),
    }
}

impl Wait {
    /// Its name in JSON.
    pub fn id(self) -> &'static str {
        self.names().0
    }

    /// Its name for readers.
    pub fn words(self) -> &'static str {
        self.names().1
    }

    fn names(self) -> (&'static str, &'static str) {
        match self {
            Wait::Network => ("network", "on the network"),
            Wait::Queue => ("queue", "waits in the queue"),
            Wait::Work => ("work", "own work"),
            Wait::Call => ("call", "waits for a call"),
            Wait::Backoff => ("backoff", "waits before a retry"),
            Wait::Replicas => ("replicas", "waits for replicas"),
            Wait::Fetch => ("fetch", "waits for another request's fetch"),
            Wait::Stored => ("stored", "waits for a consumer"),
            Wait::Silence => ("silence", "gives no answer"),
        }
    }
}

impl Share {
    /// Where the time went: `Orders: waits in the queue`.
    pub fn words(&self) -> String {
        match &*self.name {
            "" => self.wait.words().to_string(),
            name => format!("{name}: {}", self.wait.words()),
        }
    }

    /// Its part of a latency, in whole per cent.
    pub fn percent(&self, latency: Time) -> u64 {
        (100 * self.time + latency / 2) / latency.max(1)
    }
}

impl RequestTrace {
    /// What it asked, when it arrived and how it ended, in one sentence.
    pub fn headline(&self) -> String {
        let asked = Some(&self.rows[0].purpose).filter(|it| !it.is_empty());
        let asked = asked.map(|it| format!(" ({it})")).unwrap_or_default();
        let end = match self.fate {
            Some(Fate::Answered) => "was answered",
            Some(Fate::Refused) => "failed",
            Some(Fate::TimedOut) => "timed out",
            None => "is still open",
        };
        let at = decimal(self.arrived_at / MILLISECOND, SECOND / MILLISECOND);
        let (number, latency) = (self.number, duration(self.latency()));
        format!("Request {number}{asked} arrived at {at} s and {end} after {latency}.")
    }

    /// A row in one line: its beginning after the arrival, and then its phases and remarks in their order.
    pub fn row_words(&self, place: usize) -> String {
        let row @ Row { name, purpose, .. } = &self.rows[place];
        let mut head = name.clone();
        if row.parent.is_some() {
            head += &format!(" ({purpose}) from {}", duration(row.from - self.arrived_at));
        }
        if row.awaited_until.is_none() {
            head += ", not awaited";
        }
        let (mut remarks, mut story) = (row.remarks.iter().peekable(), Vec::new());
        for phase in &row.phases {
            while let Some(remark) = remarks.next_if(|it| it.at <= phase.from) {
                story.push(remark.text.clone());
            }
            story.push(format!("{} {}", phase.wait.words(), duration(phase.to - phase.from)));
        }
        story.extend(remarks.map(|it| it.text.clone()));
        story.extend(
            self.abandoned_at(place).map(|at| {
                format!("the last {} were wasted", duration(row.to() - at.max(row.from)))
            }),
        );
        format!("{head}: {}", story.join("; "))
    }

    /// The whole trace, with the rows indented by their depth.
    pub fn text(&self) -> Vec<String> {
        let mut lines = vec![self.headline()];
        for (place, row) in self.rows.iter().enumerate() {
            lines.push(format!("{}{}", "  ".repeat(row.depth + 1), self.row_words(place)));
        }
        let shares = self.shares();
        lines.extend((!shares.is_empty()).then(|| "Where the user's time went:".to_string()));
        lines.extend(shares.iter().map(|share| {
            let (time, percent) = (duration(share.time), share.percent(self.latency()));
            format!("{time:>10} {percent:>3} %  {}", share.words())
        }));
        lines
    }
}
