//! The users of a service: their open requests, their card, and what they are promised.
//!
//! A protocol declares a timer for their patience. It calls [`Users::admit`] from `on_arrival`,
//! [`Users::end`] when an answer, an error or that timer comes, and [`Users::check`] from
//! `observe_truth`.

use std::collections::BTreeMap;

use super::server::millis;
use interleave_model::types::{NodeId, Time};
use interleave_model::view::{Card, CardLine, Icon, Tone};
use interleave_sim::info::{FlawInfo, PropertyInfo};
use interleave_sim::load::Fate;
use interleave_sim::meter::Metric;
use interleave_sim::protocol::{Cx, Protocol, TimerTag};
use interleave_sim::truth::Truth;
use interleave_sim::verdict::Verdicts;

/// The node that stands for the users.
pub const USERS: NodeId = NodeId(0);

/// The promise that [`Users::check`] checks.
pub const NO_REQUEST_VANISHES: PropertyInfo = PropertyInfo::always(
    "no_request_vanishes",
    "No request vanishes",
    "Every request is answered, refused, timed out, or still awaited with a timeout.",
    "Nygard, Release It!, the pattern Timeouts",
);

/// The progress that [`Users::check`] reports.
pub const ANSWERED: PropertyInfo = PropertyInfo::sometimes(
    "answered",
    "Answered",
    "Some user gets an answer in time.",
    "The purpose of a service",
);

/// The flaw that calls [`Users::forget`] in place of [`Users::end`].
pub const ERROR_SWALLOWED: FlawInfo = FlawInfo {
    id: "error_swallowed",
    doc: "After an error, the caller drops the request and does not tell its user.",
    source: "Yuan et al., Simple Testing Can Prevent Most Critical Failures (2014): ignored errors",
    caught_by: &[NO_REQUEST_VANISHES.id],
};

/// The requests for which users wait, each with what the protocol remembers about it.
#[derive(Clone, Debug, Hash)]
pub struct Users<R = ()> {
    patience: Time,
    timer: TimerTag,
    open: BTreeMap<u64, R>,
}

impl<R> Users<R> {
    /// Creates users without requests. `timer` fires with the number of a request when its user has
    /// waited for `patience`.
    pub fn new(patience: Time, timer: impl Into<TimerTag>) -> Users<R> {
        Users { patience, timer: timer.into(), open: BTreeMap::new() }
    }

    /// Begins to wait for the arrival of that number.
    pub fn admit<P: Protocol>(&mut self, request: u64, details: R, cx: &mut Cx<'_, P>) {
        self.open.insert(request, details);
        cx.set_timer_for(self.timer, request, self.patience);
    }

    /// Ends a request for its user. Returns `None` if it has ended before.
    pub fn end<P: Protocol>(&mut self, request: u64, fate: Fate, cx: &mut Cx<'_, P>) -> Option<R> {
        let details = self.forget(request, cx)?;
        cx.finish(request, fate);
        Some(details)
    }

    /// Drops a request without telling its user, which only a flaw may do.
    pub fn forget<P: Protocol>(&mut self, request: u64, cx: &mut Cx<'_, P>) -> Option<R> {
        let details = self.open.remove(&request)?;
        cx.cancel_timer_for(self.timer, request);
        Some(details)
    }

    /// What is remembered about a request, if it is open.
    pub fn get_mut(&mut self, request: u64) -> Option<&mut R> {
        self.open.get_mut(&request)
    }

    /// The number of open requests.
    pub fn open(&self) -> u64 {
        self.open.len() as u64
    }

    /// Compares the open requests with those that the meter has seen arrive and not end.
    pub fn check(&self, truth: Truth<'_>, verdicts: &mut Verdicts) {
        check_open(self.open(), truth, verdicts);
    }
}

/// The same as [`Users::check`], for a protocol that keeps the `known` open requests itself.
pub fn check_open(known: u64, truth: Truth<'_>, verdicts: &mut Verdicts) {
    let waiting = truth.total(Metric::Open);
    if waiting != known {
        verdicts.found(NO_REQUEST_VANISHES.id, &[USERS], || {
            format!("users wait for {waiting} of their requests, but the caller knows {known}")
        });
    }
    if truth.total(Metric::Answered) > 0 {
        verdicts.found(ANSWERED.id, &[USERS], || "a request has its answer".to_string());
    }
}

/// The users' card without its lines, which need the truth.
pub fn card() -> Card {
    Card::new(Icon::Person, "", Tone::Client)
}

/// Adds to the users' card how much they ask, and how many of their requests have failed.
pub fn with_load(card: Card, truth: Truth<'_>) -> Card {
    let mut card = with_rate(card, truth).on_request("answered", answered(truth));
    card.push("failed", failed(truth));
    card
}

/// Adds to the users' card how much they ask, and offers how long they wait.
pub fn with_rate(card: Card, truth: Truth<'_>) -> Card {
    let line = |words: &str, time: Option<Time>| {
        let text = time.map_or("no answers".to_string(), |it| format!("{words} {}", millis(it)));
        CardLine::Text(text, Tone::Neutral)
    };
    let median = (truth.total(Metric::Answered) > 0).then(|| truth.total(Metric::Percentile(50)));
    card.about("rate")
        .text(format!("{} a second", truth.rate()), Tone::Neutral)
        .on_request("typical", line("typical", median))
        .on_request("slowest", line("slowest", truth.recent().mean_and_max.map(|(_, max)| max)))
}

/// How many requests have failed in the whole run.
pub fn failed(truth: Truth<'_>) -> CardLine {
    match (truth.total(Metric::Errors), truth.recent().errors) {
        (0, _) => CardLine::Text("none failed".to_string(), Tone::Settled),
        (failed, 0) => CardLine::Text(format!("{failed} failed"), Tone::Neutral),
        (failed, _) => CardLine::Text(format!("{failed} failed"), Tone::Violated),
    }
}

/// How many requests were answered in the last second.
pub fn answered(truth: Truth<'_>) -> CardLine {
    let recent = truth.recent();
    let tone = match (recent.answered, recent.errors) {
        (0, 0) => Tone::Neutral,
        (0, _) => Tone::Violated,
        (_, 0) => Tone::Settled,
        _ => Tone::Suspect,
    };
    CardLine::Text(format!("{}/s answered", recent.answered), tone)
}
