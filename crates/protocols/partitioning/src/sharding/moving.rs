//! A move between two shards: copy, catch up, hand over.
//!
//! Each step can be repeated, because a row with a version replaces only an older one. So a source
//! that restarts before the handover simply begins again.

use std::collections::{BTreeSet, VecDeque};
use std::mem::take;

use super::info::Note;
use super::map::Place;
use super::messages::{Batch, Move, Msg, Receipt, Timer};
use super::state::{Outgoing, Phase, Shard, receipt};
use super::{Cx, DIRECTORY, Sharding};
use interleave_blocks::phrases::counted;

/// The source.
impl Sharding {
    pub(super) fn on_migrate(&self, shard: &mut Shard, job: Move, cx: &mut Cx<'_>) {
        if job.number <= shard.finished {
            return cx.send(DIRECTORY, Msg::Migrated { number: job.number });
        }
        if shard.outgoing.is_none() && shard.owned.covers(&job.span) {
            self.begin_copy(shard, job, cx);
        }
    }

    /// Continues a move after a restart.
    pub(super) fn resume_move(&self, shard: &mut Shard, cx: &mut Cx<'_>) {
        match shard.outgoing.take_if(|outgoing| outgoing.phase != Phase::HandOver) {
            Some(outgoing) => self.begin_copy(shard, outgoing.job, cx),
            None => self.send_rows(shard, cx),
        }
    }

    fn begin_copy(&self, shard: &mut Shard, job: Move, cx: &mut Cx<'_>) {
        let queue = shard.rows_in(&job.span).map(|(place, _)| place.clone()).collect();
        cx.report(Note::CopyBegun, || [self.label(&job.span).into(), job.to.into()]);
        shard.outgoing = Some(Outgoing::new(job, queue));
        // Even an empty chunk is sent, so that no range is handed to a shard that does not answer.
        self.send_next(shard, self.chunk, cx);
    }

    /// Notes a write to a row that may have been copied already.
    pub(super) fn remember_write(&self, shard: &mut Shard, place: &Place, cx: &mut Cx<'_>) {
        if self.no_catch_up {
            return;
        }
        if let Some(outgoing) = shard.outgoing.as_mut().filter(|it| it.job.span.contains(place)) {
            outgoing.changed.insert(place.clone());
            cx.report(Note::WriteRemembered, || [place.key.clone().into()]);
        }
    }

    pub(super) fn on_copied(&self, shard: &mut Shard, number: u64, got: &Receipt, cx: &mut Cx<'_>) {
        let Some(outgoing) = shard.outgoing.as_mut().filter(|it| it.awaits(number, got)) else {
            return;
        };
        if !outgoing.queue.is_empty() {
            return self.send_next(shard, self.chunk, cx);
        }

        outgoing.queue = take(&mut outgoing.changed).into_iter().collect();
        let left = outgoing.queue.len();
        if outgoing.phase == Phase::Copy && left > 0 {
            outgoing.phase = Phase::CatchUp;
            cx.report(Note::CatchingUp, || [counted(left as u64, "key").into()]);
            return self.send_next(shard, self.chunk, cx);
        }

        // Writes may never stop, so the last changes travel with the ownership itself.
        outgoing.phase = Phase::HandOver;
        if !self.two_owners {
            shard.owned.remove(&outgoing.job.span);
            cx.report(Note::HandedOver, || {
                [self.label(&outgoing.job.span).into(), outgoing.job.to.into()]
            });
        }
        self.send_next(shard, left, cx);
    }

    pub(super) fn on_took_over(&self, shard: &mut Shard, number: u64, cx: &mut Cx<'_>) {
        let Some(Outgoing { job, .. }) = shard.outgoing.take_if(|it| it.job.number == number)
        else {
            return;
        };
        if self.two_owners {
            shard.owned.remove(&job.span);
        }
        shard.rows.retain(|place| !job.span.contains(place));
        shard.lagging.retain(|place| !job.span.contains(place));
        shard.finished = number;
        cx.cancel_timer(Timer::Move);
        cx.report(Note::RowsDropped, || [self.label(&job.span).into()]);
        cx.send(DIRECTORY, Msg::Migrated { number });
    }

    /// Sends the next rows of the queue, as they are now.
    fn send_next(&self, shard: &mut Shard, most: usize, cx: &mut Cx<'_>) {
        let Some(outgoing) = &mut shard.outgoing else { return };
        let places = outgoing.queue.drain(..most.min(outgoing.queue.len()));
        let rows =
            places.filter_map(|place| Some((place.clone(), shard.rows.get(&place)?.clone())));
        outgoing.in_flight = rows.collect();
        self.send_rows(shard, cx);
    }

    /// Sends the rows that the target has not confirmed, for the first time or again.
    pub(super) fn send_rows(&self, shard: &Shard, cx: &mut Cx<'_>) {
        let Some(outgoing) = &shard.outgoing else { return };
        let (job, rows) = (outgoing.job.clone(), outgoing.in_flight.clone());
        let msg = match outgoing.phase {
            Phase::Copy | Phase::CatchUp => Msg::Copy { job, rows },
            Phase::HandOver => Msg::HandOver { job, rows },
        };
        cx.send(outgoing.job.to, msg);
        cx.set_timer(Timer::Move, self.retry_us, self.retry_us);
    }
}

/// The target.
impl Sharding {
    pub(super) fn on_copy(&self, shard: &mut Shard, job: Move, rows: &Batch, cx: &mut Cx<'_>) {
        if job.number > shard.finished {
            shard.store_newer(rows);
            cx.send(job.from, Msg::Copied { number: job.number, receipt: receipt(rows) });
            shard.incoming = Some(job);
        }
    }

    pub(super) fn on_hand_over(
        &self,
        shard: &mut Shard,
        job: &Move,
        rows: &Batch,
        cx: &mut Cx<'_>,
    ) {
        // A late duplicate must not bring back a range that has moved on.
        if job.number > shard.finished {
            shard.store_newer(rows);
            shard.owned.add(job.span.clone());
            (shard.finished, shard.incoming) = (job.number, None);
            cx.report(Note::TookOver, || [self.label(&job.span).into()]);
            self.adopt_changes(shard, &job.span, cx);
        }
        cx.send(job.from, Msg::TookOver { number: job.number });
    }
}

impl Outgoing {
    fn new(job: Move, queue: VecDeque<Place>) -> Outgoing {
        Outgoing { job, phase: Phase::Copy, queue, changed: BTreeSet::new(), in_flight: [].into() }
    }

    /// What is left after a crash: the move and, once it has begun, the handover with its rows.
    pub(super) fn durable(self) -> Outgoing {
        if self.phase == Phase::HandOver { self } else { Outgoing::new(self.job, VecDeque::new()) }
    }

    fn awaits(&self, number: u64, got: &Receipt) -> bool {
        let is_copying = self.job.number == number && self.phase != Phase::HandOver;
        is_copying && *got == receipt(&self.in_flight)
    }
}

impl Shard {
    fn store_newer(&mut self, rows: &Batch) {
        for (place, row) in rows.iter() {
            if self.rows.get(place).is_none_or(|own| own.version < row.version) {
                self.rows.insert(place.clone(), row.clone());
            }
        }
    }
}
