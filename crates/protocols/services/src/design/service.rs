//! A replica of a service as autoscaling sees it: whether it runs, and how busy it is.

use super::directory::Report;
use super::env::{Engine, Env};
use super::info::Note;
use super::messages::Timer;
use interleave_design::WHOLE;
use interleave_model::types::Time;

/// Whether a replica takes requests.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Duty {
    Absent,
    Starting,
    Ready,
}

/// A replica. One that is stopped still finishes its requests.
#[derive(Clone, Debug, Hash)]
pub struct Replica {
    pub duty: Duty,
    /// The time of its workers that was used since the last report.
    used: u64,
    reported_at: Time,
    /// The number of busy workers, and since when it is that.
    busy: (u32, Time),
}

impl Replica {
    pub fn new(duty: Duty) -> Replica {
        Replica { duty, used: 0, reported_at: 0, busy: (0, 0) }
    }

    /// Starts or stops as the directory says.
    pub fn on_orders<P: Engine>(&mut self, env: &mut Env<'_, '_, P>) {
        let Some(scaling) = env.part.scaling() else { return };
        if env.directory.absent.has(env.cx.me()) {
            self.duty = Duty::Absent;
            env.cx.cancel_timer(Timer::Startup);
        } else if self.duty == Duty::Absent {
            self.duty = Duty::Starting;
            env.cx.set_timer(Timer::Startup, scaling.startup, scaling.startup);
        }
    }

    pub fn on_started<P: Engine>(&mut self, env: &mut Env<'_, '_, P>) {
        self.duty = Duty::Ready;
        env.cx.report(Note::Ready, || []);
    }

    /// Notes how many workers are busy from now on.
    pub fn count(&mut self, workers: u32, now: Time) {
        let (before, since) = std::mem::replace(&mut self.busy, (workers, now));
        self.used += u64::from(before) * now.saturating_sub(since);
    }

    /// Fills in its part of a report to the control.
    pub fn report(&mut self, report: &mut Report, workers: u32, now: Time) {
        self.count(self.busy.0, now);
        let offered =
            u64::from(workers) * now.saturating_sub(std::mem::replace(&mut self.reported_at, now));
        let share = u128::from(std::mem::take(&mut self.used)) * u128::from(WHOLE)
            / u128::from(offered.max(1));
        report.busy = (self.duty == Duty::Ready).then_some(share as u32);
    }
}
