//! Repeats the part of a run that one request lives through.
//!
//! A run records nothing for traces. Instead, a copy of the run goes back to before the arrival and
//! plays on, so tracing changes neither the run nor its digest. A call that the network duplicates
//! has one row, with the calls of both copies below it.

use super::rows::Rows;
use super::trace::RequestTrace;
use crate::contract::session::Session;
use crate::description::load::{Fate, MAX_OPEN};
use crate::machine::meter::Metric;
use interleave_model::types::{NodeId, SECOND, Span, Time};

/// A request is followed at least this long, also beyond the end of its scenario.
const LEAST: Time = 10 * SECOND;
/// It is followed for at most so many events of the run. A message can lie in a broker for ever.
pub const MOST_EVENTS: u64 = 5_000_000;
/// The node at which requests arrive.
const USERS: NodeId = NodeId(0);

/// A copy of a run that follows one request. The run itself stays where it is.
pub struct Tracer {
    run: Box<dyn Session>,
    number: u64,
    until: Time,
    /// `None` until the request has arrived.
    followed: Option<Followed>,
}

struct Followed {
    rows: Rows,
    arrived_at: Time,
    arrived_step: u64,
    end: Option<(Time, Fate)>,
    /// How many entries of the journal it has read.
    read: usize,
}

impl Tracer {
    /// Begins shortly before the arrival of a request, which must come by `until`. Of two runs side by
    /// side, it takes the selected one. Only engines that report their waypoints give more than one row.
    pub fn new(run: &dyn Session, number: u64, until: Time) -> Result<Tracer, String> {
        let run = run.following(number).ok_or_else(|| format!("there is no request {number}"))?;
        Ok(Tracer { run, number, until, followed: None })
    }

    /// Executes at most `limit` events. Returns true when the trace will not grow any more.
    pub fn advance(&mut self, limit: u64) -> bool {
        for _ in 0..limit {
            let until = match &self.followed {
                None => self.until,
                Some(it) if it.rows.are_done() => return true,
                Some(it) if self.run.step_count() - it.arrived_step >= MOST_EVENTS => return true,
                Some(it) => self.until.max(it.arrived_at + LEAST),
            };
            if self.run.run_to(until, 1) == 0 {
                return true;
            }
            self.observe();
        }
        false
    }

    /// Executes all events that are needed, and returns the trace.
    pub fn finish(mut self) -> Result<RequestTrace, String> {
        self.advance(u64::MAX);
        self.trace()
    }

    /// The trace so far. The error says that the request has not arrived.
    pub fn trace(&self) -> Result<RequestTrace, String> {
        let (number, now) = (self.number, self.run.now());
        let Some(Followed { rows, arrived_at, end, .. }) = &self.followed else {
            let arrived = self.run.truth().map_or(0, |truth| truth.total(Metric::Arrived));
            return Err(format!(
                "there is no request {number}: {arrived} arrive up to {}",
                Span(now)
            ));
        };
        Ok(RequestTrace {
            number,
            arrived_at: *arrived_at,
            ended_at: end.map_or(now, |(at, _)| at),
            fate: end.map(|(_, fate)| fate),
            rows: rows.nested(now),
            is_complete: rows.are_done(),
        })
    }

    /// Takes in what the last event has done.
    fn observe(&mut self) -> Option<()> {
        let truth = self.run.truth().filter(|it| it.total(Metric::Arrived) >= self.number)?;
        let (core, journal, meter) = (truth.core(), truth.journal()?, truth.meter()?);
        self.followed.iter_mut().for_each(|it| it.rows.watch(core));
        let followed = self.followed.get_or_insert_with(|| Followed {
            rows: Rows::new(USERS, self.run.cast(), core.now),
            arrived_at: core.now,
            arrived_step: core.steps,
            end: None,
            read: 0,
        });
        for entry in &journal.entries[followed.read..] {
            followed.rows.apply(entry, core);
        }
        followed.read = journal.entries.len();

        if followed.end.is_none() && !meter.is_open(self.number) {
            let refusal = match journal.end {
                Some(_) => None,
                None if meter.open() >= MAX_OPEN => Some("not sent: too many requests are open"),
                None => Some("not sent: the users are down or paused"),
            };
            followed.end = journal.end.or(Some((core.now, Fate::Refused)));
            followed.rows.end(core.now, refusal);
        }
        followed.rows.tidy(core);
        Some(())
    }
}
