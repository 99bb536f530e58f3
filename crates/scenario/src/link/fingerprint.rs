//! The fingerprint of a run: `&run=` and twelve digits at the end of a link.
//!
//! It covers what a reader sees happen, and neither the layout of an engine's state nor the wording
//! of its texts. So it stays the same in a new revision that does not affect this run.
//!
//! Of each event it covers the time, the node, the kind, the protocol's timestamps and the violated
//! properties. Of each message it covers the kind, the receiver, and the arrival or loss. At its
//! end it adds the clients' calls and answers, and each server's role and term or ballot.
//!
//! Published links hold fingerprints: one that covers other things needs another parameter.

use std::fmt;
use std::hash::Hasher;

use crate::FullScenario;
use interleave_model::checksum::crc32;
use interleave_model::types::{MessageName, Time};
use interleave_sim::digest::Digest;
use interleave_sim::session::{LossReason, Outcome, Session, Watch};
use interleave_sim::trace::{Event, EventKind};

/// The name of the parameter.
const NAME: &str = "run";

/// The number of its hexadecimal digits: 3 for the events, 7 for the digest, 2 for a checksum.
const DIGITS: usize = 12;

/// The maximum number of events in a fingerprint.
const EVENTS_MAX: u32 = 4_000;

/// The work after which a fingerprint ends, because the page takes one after each action. An event
/// and each of its messages count once for each node, and the user's code adds its effort.
const WORK_MAX: usize = 50_000;

/// That effort counts several times, because a browser has not yet optimized the interpreter when a run
/// opens.
const CODE_WEIGHT: usize = 4;

/// So do the events of transactions, because the check of their isolation grows with the history.
const TRANSACTION_WEIGHT: usize = 2;

/// The work that a comparison may take. A changed run may need more for as many events.
const COMPARISON_WORK_MAX: usize = 4 * WORK_MAX;

/// The digest of the first events of a run.
#[doc(hidden)]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Fingerprint {
    events: u32,
    digest: u32,
}

/// How the run of a link relates to the one that was shared, if their revisions differ.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Comparison {
    /// It is the same, up to the end of the scenario.
    Same,
    /// It is the same as far as the fingerprint reaches, which is this time. The scenario goes on.
    SameUntil(Time),
    /// It differs.
    Differs,
    /// The link has no fingerprint that can be compared.
    Unknown,
}

impl Fingerprint {
    /// Plays the beginning of a scenario. Returns `None` if it does not start.
    pub fn of(scenario: &FullScenario) -> Option<Fingerprint> {
        Some(play(scenario, EVENTS_MAX, WORK_MAX)?.fingerprint)
    }

    /// Plays as many events of a scenario as this fingerprint covers, and compares them.
    pub fn compare(self, scenario: &FullScenario) -> Comparison {
        match play(scenario, self.events, COMPARISON_WORK_MAX) {
            Some(Played { fingerprint, next_at }) if fingerprint == self => {
                next_at.map_or(Comparison::Same, Comparison::SameUntil)
            }
            Some(Played { fingerprint, next_at })
                if next_at.is_none() || fingerprint.events == self.events =>
            {
                Comparison::Differs
            }
            _ => Comparison::Unknown,
        }
    }

    /// Returns true if a parameter of a link is a fingerprint, or what a mail has left of one.
    pub fn is_parameter(part: &str) -> bool {
        let part = unwrapped(part);
        part.starts_with(NAME) || NAME.starts_with(&part)
    }

    /// Reads a parameter that other text may follow. Returns `None` if it is cut off or damaged.
    pub fn read(part: &str) -> Option<Fingerprint> {
        let part = unwrapped(part);
        let value = part.strip_prefix(NAME)?;
        // That is the `=` of quoted-printable; the digits are in lower case.
        let digits = value.strip_prefix("3D").unwrap_or(value).get(..DIGITS)?;
        let number = u64::from_str_radix(digits, 16).ok()?;
        let (events, digest) = ((number >> 36) as u32, (number >> 8) as u32 & 0xfff_ffff);
        Some(Fingerprint { events, digest }).filter(|read| read.number() == number)
    }

    /// The value of the digits. The checksum keeps a damaged link from passing for a changed run.
    fn number(self) -> u64 {
        let content = u64::from(self.events) << 28 | u64::from(self.digest);
        content << 8 | u64::from(crc32(&[&content.to_le_bytes()]) & 0xff)
    }
}

impl fmt::Display for Fingerprint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "&{NAME}={:0DIGITS$x}", self.number())
    }
}

/// Removes line breaks and `=`, which may belong to the parameter or to a soft line break.
fn unwrapped(part: &str) -> String {
    part.chars().filter(|letter| *letter != '=' && !letter.is_whitespace()).collect()
}

/// The beginning of a scenario.
struct Played {
    fingerprint: Fingerprint,
    /// The time of the first event that it leaves out, if there is one.
    next_at: Option<Time>,
}

/// Plays a scenario up to its end or a limit. The events of two runs are taken in order of time.
fn play(scenario: &FullScenario, events_max: u32, work_max: usize) -> Option<Played> {
    let mut runs = scenario.start_lanes(Watch::ALL).ok()?;
    let nodes = scenario.names().all().count();
    let (mut seen, mut events, mut work) = (Seen::default(), 0, 0);
    let next_at = loop {
        let due =
            runs.iter_mut().enumerate().filter_map(|(lane, run)| Some((run.next_at()?, lane)));
        let Some((at, lane)) = due.min().filter(|(at, _)| *at <= scenario.until) else {
            break None;
        };
        if events == events_max || work >= work_max {
            break Some(at);
        }
        let run = &mut *runs[lane];
        let effort = run.effort_of_code();
        run.step();
        work += CODE_WEIGHT * (run.effort_of_code() - effort) as usize;
        let event = run.event(run.step_count())?;
        seen.number(lane as u64);
        seen.event(&event, run);
        events += 1;
        let weight = if run.promise().info().transactions { TRANSACTION_WEIGHT } else { 1 };
        work += weight * nodes * (1 + event.sent.len());
    };
    runs.iter().for_each(|run| seen.results(&**run));
    seen.optional(next_at);
    let digest = (seen.0.value() >> 36) as u32;
    Some(Played { fingerprint: Fingerprint { events, digest }, next_at })
}

/// The digest of what a reader has seen. Its only words are those that a scenario can name.
#[derive(Default)]
struct Seen(Digest);

impl Seen {
    fn event(&mut self, event: &Event, run: &dyn Session) {
        self.number(event.at);
        self.optional(event.node.map(|node| node.0.into()));
        match &event.kind {
            EventKind::Receive { message, .. } => self.message("receive", *message),
            EventKind::Missed { message, .. } => self.message("miss", *message),
            EventKind::Timer(timer) => self.word(timer),
            EventKind::Wake => self.word("wake"),
            EventKind::Action { no_effect: None, .. } => self.word("action"),
            EventKind::Action { .. } => self.word("action without effect"),
        }
        for sent in &event.sent {
            self.message(sent.kind, sent.message);
            self.number(sent.to.0.into());
            self.optional(sent.due_at);
            self.optional(sent.lost.map(loss_number));
        }
        for stamp in &event.stamps {
            stamp.value.iter().for_each(|part| self.number(*part));
        }
        for property in &event.broke {
            self.word(run.info().properties[*property as usize].id);
        }
    }

    /// Adds the roles of the servers and the answers that clients have received.
    fn results(&mut self, run: &dyn Session) {
        for server in run.names().servers() {
            let view = run.node(server).view;
            self.word(view.role);
            self.optional(view.generation);
        }
        for call in run.calls() {
            self.word(&call.op);
            match &call.outcome {
                Outcome::Open => self.number(0),
                Outcome::Refused { .. } => self.number(1),
                Outcome::Unknown { .. } => self.number(2),
                Outcome::Done { out, .. } => self.word(out),
            }
        }
    }

    fn message(&mut self, word: &str, name: MessageName) {
        self.word(word);
        for number in [name.from.0, name.number, name.copy] {
            self.number(number.into());
        }
    }

    fn word(&mut self, word: &str) {
        self.0.write(word.as_bytes());
    }

    fn optional(&mut self, number: Option<u64>) {
        self.number(number.unwrap_or(u64::MAX));
    }

    fn number(&mut self, number: u64) {
        self.0.word(number);
    }
}

/// A number that does not depend on the order of the variants.
fn loss_number(reason: LossReason) -> u64 {
    match reason {
        LossReason::Chance => 0,
        LossReason::Cut => 1,
        LossReason::Dropped => 2,
        LossReason::Down => 3,
        LossReason::Full => 4,
        LossReason::Overflow => 5,
    }
}
