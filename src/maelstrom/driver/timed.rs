//! `--nemesis timed`: stretches of ordinary requests take turns with the stories of the fuzzer's adversary.

use super::{BEAT, Driver, Stop};
use crate::check::turns::finish;
use crate::fuzz::first_violation;
use crate::fuzz::user_code::{Arena, Means, Mind};
use crate::maelstrom::nemesis::Episode;
use crate::maelstrom::plan::Fault;
use crate::sim::action::{Action, Target};
use crate::sim::run::Run;
use crate::sim::session::Session;
use crate::types::{SECOND, Time};
use interleave_entry::{Aim, Terms};

/// A stretch of ordinary requests takes up to this part of `--nemesis-interval`.
const STRETCHES: u64 = 10;

impl Driver<'_> {
    pub(super) fn timed_load(&mut self) -> Result<(), Stop> {
        let mut mind = Mind::new(self.rng.next_u64(), means(&self.plan.faults));
        // The first turn has no faults, and does not count.
        self.harass(&mut mind, Time::MAX)?;
        let end = self.now() + self.plan.time_limit;
        while self.now() < end {
            let mut due = self.now();
            let stretch = self.rng.between(1, self.plan.fault_interval / STRETCHES);
            self.request_until(end.min(due + stretch), &mut due)?;
            self.wait_while(Self::is_starting)?;
            self.harass(&mut mind, end)?;
        }
        Ok(())
    }

    fn harass(&mut self, mind: &mut Mind, end: Time) -> Result<(), Stop> {
        let (workload, terms) = (self.plan.workload, self.tested.terms());
        // The adversary waits a part of `settle` for a leader. Nodes that need not agree seldom have one.
        let settle = if terms.ready_at > 0 { terms.settle } else { terms.settle.min(SECOND) };
        // Where nodes have to agree, a further update would repair what a story is about to expose.
        let due = (terms.ready_at == 0 && end < Time::MAX).then_some(self.now());
        let mut arena = Harassed { judged_at: self.now(), driver: self, end, due, stop: None };
        finish(mind.harass(&mut arena, (workload, Terms { settle, ..terms })));
        arena.stop.map_or(Ok(()), Err)
    }
}

/// Messages are always lost and delayed. The other kinds come only if they are asked for too.
fn means(faults: &[Fault]) -> Vec<Means> {
    let asked = faults.iter().filter_map(|fault| match fault {
        Fault::Crash => Some(Means::Crash),
        Fault::Pause => Some(Means::Pause),
        Fault::Duplicate => Some(Means::Duplicate),
        Fault::Partition | Fault::Loss | Fault::Timed => None,
    });
    [Means::Cut, Means::Delay].into_iter().chain(asked).collect()
}

struct Harassed<'a, 'b> {
    driver: &'a mut Driver<'b>,
    /// The time limit.
    end: Time,
    /// When the next ordinary request is due, if they go on during the story.
    due: Option<Time>,
    judged_at: Time,
    stop: Option<Stop>,
}

impl Harassed<'_, '_> {
    fn step_among_requests(&mut self, end: Time) -> Result<bool, Stop> {
        let Some((due, gap)) = self.due.filter(|due| *due < end).zip(self.driver.plan.gap) else {
            return self.step(end);
        };
        if self.driver.now() >= due || !self.step(due)? {
            self.due = Some(due + self.driver.next_request(gap)?);
        }
        Ok(true)
    }

    fn step(&mut self, end: Time) -> Result<bool, Stop> {
        let Driver { clock, tested, progress, .. } = self.driver;
        let has_event = clock.step(&mut tested.run, end)?;
        let now = tested.run.now();
        if !has_event || now >= self.judged_at + BEAT {
            self.judged_at = now;
            progress(now);
            tested.violation = first_violation(&tested.run);
        }
        if tested.violation.is_some() { Err(Stop::Violation) } else { Ok(has_event) }
    }

    /// Keeps the faults for the verdict, which excuses a node that does not run.
    fn record(&mut self, action: &Action) {
        let (now, peers) = (self.driver.now(), self.driver.plan.peers());
        let episodes = &mut self.driver.tested.episodes;
        match action {
            Action::Crash(Target::Node(node))
            | Action::Pause { target: Target::Node(node), .. } => {
                episodes.push(Episode::timed(now, Some(*node)));
            }
            Action::Crash(_) => episodes.extend(peers.map(|it| Episode::timed(now, Some(it)))),
            Action::Resume(Target::Node(node)) | Action::Restart(Target::Node(node)) => {
                let stop = episodes.iter_mut().rfind(|it| it.stopped == Some(*node));
                stop.into_iter().for_each(|stop| stop.during.end = now);
            }
            Action::Request { .. } | Action::Restart(_) | Action::Heal | Action::Deliver(_) => {}
            _ => episodes.push(Episode::timed(now, None)),
        }
    }
}

impl Arena for Harassed<'_, '_> {
    fn run(&self) -> &Run {
        &self.driver.tested.run
    }

    fn advance(&mut self, end: Time) -> bool {
        if self.is_over() {
            return false;
        }
        self.step_among_requests(end.min(self.end)).unwrap_or_else(|stop| {
            self.stop = Some(stop);
            false
        })
    }

    fn act(&mut self, action: Action) {
        let mends = matches!(action, Action::Heal | Action::Resume(_) | Action::Restart(_));
        if self.stop.is_some() || self.is_over() && !mends {
            return;
        }
        self.record(&action);
        let Driver { clock, tested, .. } = self.driver;
        match tested.run.act(action) {
            Ok(()) => clock.after_fault(&tested.run),
            Err(why) => {
                tested.violation = first_violation(&tested.run);
                self.stop = Some(if tested.violation.is_some() {
                    Stop::Violation
                } else {
                    Stop::Error(why)
                });
            }
        }
    }

    fn is_over(&self) -> bool {
        self.stop.is_some() || self.driver.now() >= self.end
    }

    fn count(&mut self, aim: Aim) -> u64 {
        self.driver.requests += u64::from(aim != Aim::Read);
        self.driver.requests
    }
}
