//! What a run has done by its goals over time, which its present state does not tell.

use super::goal::Goal;
use super::words::show_time;
use interleave_model::types::{SECOND, Time};
use interleave_sim::session::Session;

/// The past of a run. Goals are known by their places among those of the run.
pub struct Record {
    /// For each goal with a period: the first moment that has broken it, and what the run had instead.
    breaches: Vec<Option<(Time, String)>>,
    /// Each whole second so far.
    seconds: Vec<Second>,
    is_watching: bool,
}

struct Second {
    /// The events up to its end.
    events: u64,
    /// The goals about the load that it breaks.
    broken: Vec<usize>,
}

impl Record {
    pub fn new(goals: &[Goal]) -> Record {
        let is_watching = goals.iter().any(|it| matches!(it, Goal::Bound(it) if it.from.is_some()));
        Record { breaches: vec![None; goals.len()], seconds: Vec::new(), is_watching }
    }

    /// Returns true if a goal must hold at every moment of a period.
    pub fn is_watching(&self) -> bool {
        self.is_watching
    }

    /// Looks at a run. It `is_complete` if no further event has the present time.
    pub fn look(&mut self, run: &dyn Session, goals: &[Goal], is_complete: bool) {
        let now = run.now();
        for (goal, breach) in goals.iter().zip(&mut self.breaches) {
            let Goal::Bound(bound) = goal else { continue };
            if breach.is_none() && bound.is_due(run) {
                *breach = bound.breach(run).map(|why| (now, why));
            }
        }
        if is_complete && now / SECOND > self.seconds.len() as u64 {
            let is_broken = |place: &usize| {
                goals[*place].at_last().is_some_and(|goal| goal.standing(run).is_broken())
            };
            let broken = (0..goals.len()).filter(is_broken).collect();
            self.seconds.push(Second { events: run.step_count(), broken });
        }
    }

    /// The events of the last second.
    pub fn pace(&self) -> u64 {
        let events = |back| self.seconds.iter().nth_back(back).map_or(0, |it| it.events);
        events(0) - events(1)
    }

    /// Says when and how the period of a goal was broken, if it was.
    pub fn breach(&self, goal: usize) -> Option<String> {
        let (at, why) = self.breaches[goal].as_ref()?;
        Some(format!("at {}, {why}", show_time(*at)))
    }

    /// The first moment that has broken the period of any goal.
    pub fn first_breach(&self) -> Option<Time> {
        self.breaches.iter().flatten().map(|(at, _)| *at).min()
    }

    /// The end of the first second that has broken a goal about the load.
    pub fn first_bad_second(&self) -> Option<Time> {
        self.seconds(0).find(|(_, broken)| !broken.is_empty()).map(|(end, _)| end)
    }

    /// The end of each second after a time, with the goals that this second breaks.
    pub fn seconds(&self, from: Time) -> impl Iterator<Item = (Time, &[usize])> {
        let all = (1..).zip(&self.seconds).map(|(nth, it)| (nth * SECOND, &it.broken[..]));
        all.skip(from.div_ceil(SECOND) as usize)
    }

    /// The time at which a goal begins to fail: its breach, or else the first of its longest streaks of
    /// bad seconds.
    pub fn onset(&self, goal: usize) -> Option<Time> {
        if let Some((at, _)) = self.breaches[goal] {
            return Some(at);
        }
        let (mut streak, mut longest, mut onset) = (0, 0, None);
        for (end, broken) in self.seconds(0) {
            streak = if broken.contains(&goal) { streak + SECOND } else { 0 };
            if streak > longest {
                (longest, onset) = (streak, Some(end - streak));
            }
        }
        onset
    }
}
