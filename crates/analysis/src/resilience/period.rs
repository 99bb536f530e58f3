//! Judges the rest of a run by itself, so that a healthy beginning cannot make up for it.

use super::goal::{Goal, Standing, worst};
use super::hidden::{self, Letters};
use super::trial::Trial;
use interleave_model::types::Time;
use interleave_sim::meter::Meter;

/// So many per cent of the seconds may break a goal about the last second by chance.
const BAD_SECONDS: usize = 5;

/// The time from some moment of a trial to its present.
pub struct Period {
    pub from: Time,
    meter: Meter,
    letters: Letters,
    /// The per cent of the seconds that break such a goal anyway.
    usually_bad: usize,
}

impl Period {
    /// Begins now.
    pub fn begin(trial: &Trial, usually_bad: usize) -> Period {
        let letters = trial.design.as_ref().map(|it| hidden::letters(&*trial.run, it));
        let meter = trial.meter().cloned().unwrap_or_default();
        Period { from: trial.run.now(), meter, letters: letters.unwrap_or_default(), usually_bad }
    }

    /// The requests that have ended in it.
    pub fn meter(&self, trial: &Trial) -> Meter {
        trial.meter().map(|it| it.since(&self.meter)).unwrap_or_default()
    }

    /// The goals of a trial by what has happened in it. A violated property stays so.
    pub fn standings(&self, trial: &Trial) -> Vec<Standing> {
        let (run, meter, mut standings) = (&*trial.run, self.meter(trial), trial.standings());
        for (place, goal) in trial.goals.iter().enumerate() {
            if let Some(standing) = goal.standing_by(&meter, run.now()) {
                standings[place] = self.with_bad_seconds(trial, place, standing);
            } else if matches!(goal, Goal::Bound(_)) {
                standings[place] = goal.standing(run);
                standings[place].holds.get_or_insert(true);
            }
        }
        standings.retain(|it| it.expect.is_some());
        let design = trial.design.as_ref();
        standings.extend(hidden::unwritten_goals(run, design, trial.steady_from, &self.letters));
        standings
    }

    /// The goals by the whole run, or by this period if that breaks them. A goal about the last second
    /// is always judged by the period.
    pub fn with_whole_run(&self, trial: &Trial) -> Vec<Standing> {
        let (mut whole, own) = (trial.standings(), self.standings(trial));
        for (place, goal) in trial.goals.iter().enumerate() {
            if goal.is_recent() && own[place].holds.is_some() {
                whole[place] = own[place].clone();
            }
        }
        worst(whole, own)
    }

    /// Any second could be the last one, so a goal about it must hold in nearly all.
    fn with_bad_seconds(&self, trial: &Trial, place: usize, standing: Standing) -> Standing {
        if !trial.goals[place].is_recent() {
            return standing;
        }
        let (bad, all) = self.bad_seconds(trial, place);
        let is_often = bad > 1 && bad * 100 > all * (BAD_SECONDS + 2 * self.usually_bad);
        if is_often && !standing.is_broken() {
            let value = format!("missed in {bad} of {all} seconds");
            return Standing { holds: Some(false), value, tallies: Vec::new(), ..standing };
        }
        if standing.number.is_none() {
            return standing;
        }
        Standing { value: format!("{} on average", standing.value), ..standing }
    }

    /// The seconds that break a goal, and all seconds.
    fn bad_seconds(&self, trial: &Trial, place: usize) -> (usize, usize) {
        let seconds = || trial.record.seconds(self.from);
        (seconds().filter(|(_, broken)| broken.contains(&place)).count(), seconds().count())
    }

    /// The highest per cent of its seconds that break a goal about the last second.
    pub fn bad_percent(&self, trial: &Trial) -> usize {
        let recent = (0..trial.goals.len()).filter(|it| trial.goals[*it].is_recent());
        let counts = recent.map(|place| self.bad_seconds(trial, place));
        counts.map(|(bad, all)| bad * 100 / all.max(1)).max().unwrap_or(0)
    }

    /// The text of a trial, ending with a second that shows how its `goals` about the last second do.
    pub fn text(&self, trial: &Trial, goals: &[Standing], earliest: Time) -> String {
        let recent =
            Vec::from_iter((0..trial.goals.len()).filter(|it| trial.goals[*it].is_recent()));
        let is_broken = recent.iter().any(|place| goals[*place].is_broken());
        let seconds = trial.record.seconds(self.from).filter(|(end, _)| *end >= earliest);
        let typical =
            seconds.filter(|(_, broken)| recent.iter().any(|it| broken.contains(it)) == is_broken);
        match typical.last() {
            Some((end, _)) if !recent.is_empty() => trial.text_until(end),
            _ => trial.text.clone(),
        }
    }
}
