//! Seeks another position of a run in slices of time. So the page stays responsive, shows the
//! progress, and can stop the seek.

use std::rc::Rc;
use std::task::Poll;

use super::describe;
use interleave_model::types::Time;
use interleave_scenario::link::Position;
use interleave_sim::memory;
use interleave_sim::navigate::{self, Search};
use interleave_sim::session::Session;

/// How long a slice takes, in milliseconds. A frame has 16.
pub const SLICE_MS: f64 = 8.0;
/// A seek that takes longer than this shows its progress.
const PROGRESS_DELAY_MS: f64 = 300.0;
/// The number of events between two readings of the clock: the slowest events take some milliseconds.
pub const BATCH_SIZE: u64 = 1;

/// A slice of time, measured by the host's clock.
#[derive(Clone, Copy)]
pub struct Slice {
    clock: fn() -> f64,
    begin: f64,
}

impl Slice {
    /// Starts a slice.
    pub fn begin(clock: fn() -> f64) -> Slice {
        Slice { clock, begin: clock() }
    }

    /// The time of its start.
    pub fn begun_at(&self) -> f64 {
        self.begin
    }

    /// Returns true if a seek that started at `begun_at` takes so long that the page should show
    /// its progress.
    pub fn is_long_after(&self, begun_at: f64) -> bool {
        self.begin - begun_at >= PROGRESS_DELAY_MS
    }

    /// Returns true if work that began with this slice takes so long that the page should show its
    /// progress.
    pub(super) fn is_long(&self) -> bool {
        self.is_longer_than(PROGRESS_DELAY_MS)
    }

    /// Returns true if the slice is over.
    pub fn over(&self) -> bool {
        self.is_longer_than(SLICE_MS)
    }

    /// Returns true if the slice has taken more than `ms` milliseconds.
    pub fn is_longer_than(&self, ms: f64) -> bool {
        (self.clock)() - self.begin >= ms
    }
}

/// A stage of a seek.
pub enum Stage {
    /// Seek a known step.
    Step(u64),
    /// Run until everything up to that time has happened.
    Time(Time),
    /// Go that many events forward, but not beyond that time.
    Events(u64, Time),
    /// Go that many events back.
    Back(u64),
    /// Seek the event that the search finds. If there is none, the text says so.
    Find(Search<'static>, String),
}

/// A seek to another position.
pub struct Seek {
    /// The remaining stages, the last one first.
    stages: Vec<Stage>,
    begun_at: f64,
    from: Time,
}

/// The progress of a long seek.
#[derive(Clone, PartialEq)]
pub struct Progress {
    /// The description.
    pub text: Rc<str>,
    /// The percentage, if it is known.
    pub percent: Option<u64>,
}

impl Seek {
    /// Starts a seek from the current position of a run.
    pub fn new(stages: Vec<Stage>, run: &dyn Session, slice: &Slice) -> Seek {
        Seek { stages, begun_at: slice.begin, from: run.now() }
    }

    /// The stages to a step, which may be after the last known one.
    pub fn to_step(step: u64, head: u64) -> Vec<Stage> {
        match step.checked_sub(head) {
            None | Some(0) => vec![Stage::Step(step)],
            Some(more) => vec![Stage::Events(more, Time::MAX), Stage::Step(head)],
        }
    }

    /// The stages to a position in a link.
    pub fn to_position(position: Position) -> Vec<Stage> {
        let Some(events) = position.events else { return vec![Stage::Time(position.at)] };
        let mut stages = vec![Stage::Events(u64::from(events), position.at)];
        stages.extend(position.at.checked_sub(1).map(Stage::Time));
        stages
    }

    /// The time at which it ends, if that is its target.
    pub(super) fn time(&self) -> Option<Time> {
        match self.stages.first()? {
            Stage::Time(at) => Some(*at),
            _ => None,
        }
    }

    /// Continues until the slice is over. Ready at the end of the seek; the error says why it ended
    /// at another position.
    pub fn advance(&mut self, run: &mut dyn Session, slice: &Slice) -> Poll<Result<(), String>> {
        while let Some(stage) = self.stages.last_mut() {
            let mut limit = BATCH_SIZE;
            match stage {
                Stage::Find(search, not_found) => match search.advance(run, &mut limit) {
                    Poll::Ready(Some(step)) => self.stages = Seek::to_step(step, run.head()),
                    Poll::Ready(None) => return Poll::Ready(Err(std::mem::take(not_found))),
                    Poll::Pending => {}
                },
                stage => {
                    if stage.advance(run, &mut limit) {
                        self.stages.pop();
                    }
                }
            }
            // Otherwise the events that are being computed again would be forgotten to make room
            // for themselves.
            let again = run.step_count() < run.head();
            if again && memory::used() > memory::BUDGET || !again && !memory::has_room(run) {
                return Poll::Ready(Err(out_of_memory(run.now())));
            }
            if slice.over() && !self.stages.is_empty() {
                return Poll::Pending;
            }
        }
        Poll::Ready(Ok(()))
    }

    /// The progress, if the seek takes long.
    pub fn progress(&self, run: &dyn Session, slice: &Slice) -> Option<Progress> {
        if !slice.is_long_after(self.begun_at) {
            return None;
        }
        let (now, steps) = (run.now(), run.step_count());
        let (text, percent) = match self.stages.last()? {
            Stage::Time(at) if (self.from..*at).contains(&now) => {
                let percent = (now - self.from) * 100 / (*at - self.from).max(1);
                let text =
                    format!("Running to {}: at {}", describe::clock(*at), describe::clock(now));
                (text, Some(percent))
            }
            Stage::Events(left, _) => (format!("At event {steps}, {left} more to go"), None),
            Stage::Find(search, _) => (format!("Searching: at event {}", search.next()), None),
            Stage::Step(_) | Stage::Time(_) | Stage::Back(_) => {
                ("Computing earlier events again".to_string(), None)
            }
        };
        Some(Progress { text: text.into(), percent })
    }
}

impl Stage {
    /// Does at most `limit` events. Returns true at the end of the stage.
    fn advance(&mut self, run: &mut dyn Session, limit: &mut u64) -> bool {
        let back = match self {
            Stage::Step(step) => *step < run.step_count(),
            Stage::Time(at) => *at < run.now(),
            _ => false,
        };
        if back && run.step_count() > 0 && memory::used() >= memory::BUDGET / 2 {
            if run.forget_one() {
                return false;
            }
            // There is no memory for a second copy of the run, so the first one is discarded.
            run.seek(0);
        }
        match self {
            Stage::Step(step) => {
                let there = prepare(run, *step, limit);
                if there {
                    run.seek(*step);
                }
                there
            }
            Stage::Back(count) => {
                let step = run.step_count().saturating_sub(*count);
                let there = prepare(run, step, limit);
                if there {
                    run.back(*count);
                }
                there
            }
            Stage::Time(at) => {
                // Known events need not be computed again.
                if *at < run.now() || run.step_count() < run.head() {
                    let Some(step) = navigate::step_at(run, *at, limit) else { return false };
                    // Seeking the same step again would take back what a run beside it has done since.
                    if *at < run.now() || step != run.step_count() {
                        if !run.approach(step, limit) {
                            return false;
                        }
                        run.seek(step);
                    }
                }
                run.run_to(*at, BATCH_SIZE) < BATCH_SIZE
            }
            Stage::Events(left, until) => {
                while *left > 0 && *limit > 0 {
                    if run.next_at().is_none_or(|at| at > *until) || !run.step() {
                        return true;
                    }
                    *left -= 1;
                    *limit -= 1;
                }
                *left == 0
            }
            Stage::Find(..) => false,
        }
    }
}

/// Prepares a seek to a step and the reading of the events around it. Returns true when both are
/// quick.
pub fn prepare(run: &mut dyn Session, step: u64, limit: &mut u64) -> bool {
    run.approach(step, limit) && run.recall(step, limit)
}

/// The message for a run that has used up the memory.
pub fn out_of_memory(now: Time) -> String {
    let budget = memory::BUDGET >> 20;
    format!(
        "The run ends here, at {}: it needs more than {budget} MB of memory.",
        describe::clock(now)
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::source::open_text;

    #[test]
    fn a_seek_ends_where_only_the_run_beside_is_busy() {
        let text = "interleave 1\nping interval=1s\nbeside ping interval=1ms\n";
        let mut tree = open_text(text).expect("a valid scenario").tree;
        let run = tree.session_mut();
        for at in [3_000_000, 1_900_000, 900_000] {
            let is_there = |_| Stage::Time(at).advance(run, &mut { BATCH_SIZE });
            assert!((0..10_000).any(is_there), "the seek to {at} never ends");
            assert_eq!((run.now(), run.beside().map(|other| other.now())), (at, Some(at)));
        }
    }
}
