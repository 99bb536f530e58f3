//! The runs of one stage, whether their faults are drawn in advance or timed to the messages.

use super::Stage;
use super::runs::Runs;
use super::timed::{Adversary, Attempt};
use crate::fuzz::code::Played;
use crate::fuzz::play_code;
use interleave_scenario::Scenario;
use interleave_sim::doubt::{Doubt, Doubts};

/// The mean effort of a run at which a plan gives up: about a second.
pub const EFFORT_PER_RUN: u64 = 1_000_000;
/// A counterexample keeps this many nodes with code, so that it still has a majority and a minority.
pub const FEWEST_PEERS: u32 = 3;
/// The adversary's runs are short, and cheap code allows more of them. So as many as have this many events
/// of nodes count as one run of the plan: the second number if the nodes have to agree, which gives bugs more
/// room to hide.
const DEEDS_PER_RUN: [u64; 2] = [1_500, 5_000];
/// A run with five nodes gets this percentage of them. The mistakes that need five nodes show early.
const SHARE_OF_FIVE: u64 = 60;
/// Starting a node takes as long as so many events.
const DEEDS_PER_START: u64 = 20;

pub struct Series<'a> {
    runs: Runs<'a>,
    stage: Stage,
    adversary: Option<Adversary>,
}

/// One run of the plan.
pub struct Tried {
    /// Of several runs the last one, and so the one that has failed.
    pub scenario: Scenario,
    pub played: Played,
    pub events: u64,
    pub effort: u64,
    /// The number of runs in which a checker has given up, and the doubts of all runs.
    pub undecided: u32,
    pub doubts: Doubts,
}

impl<'a> Series<'a> {
    pub fn new(runs: &Runs<'a>, stage: Stage) -> Series<'a> {
        let runs = if stage == Stage::Five { runs.with_at_least(5) } else { runs.clone() };
        let adversary = stage.is_timed().then(|| Adversary::new(runs.plan, stage));
        Series { runs, stage, adversary }
    }

    pub fn is_timed(&self) -> bool {
        self.adversary.is_some()
    }

    /// Plays the run with that number. They must be played in their order.
    pub async fn play(&mut self, number: u32) -> Result<Tried, String> {
        let Some(adversary) = &mut self.adversary else {
            return Tried::of(self.runs.get(self.stage, number)).await;
        };
        let terms = self.runs.terms();
        let starts = DEEDS_PER_START * u64::from(terms.peers);
        let share = if self.stage == Stage::Five { SHARE_OF_FIVE } else { 100 };
        let enough = DEEDS_PER_RUN[usize::from(terms.ready_at > 0)] * share / 100;
        let (mut all_deeds, mut events, mut effort, mut undecided) = (0, 0, 0, 0);
        let mut doubts = Doubts::default();
        loop {
            let Attempt { scenario, played, deeds } = adversary.attempt(&self.runs, true).await?;
            let last = Tried::new(scenario, played);
            all_deeds += starts + deeds;
            events += last.events;
            effort += last.effort;
            undecided += last.undecided;
            doubts.merge(&last.doubts);
            if all_deeds >= enough || last.played.violation.is_some() {
                return Ok(Tried { events, effort, undecided, doubts, ..last });
            }
        }
    }

    /// Plays another run that may fail like the run `failed`, if there is one with that `number`. The
    /// first ones have few nodes, because without one of its nodes a run is another run.
    pub async fn play_like(&mut self, failed: u32, number: u32) -> Result<Option<Tried>, String> {
        let count = self.runs.plan.runs;
        if let Some(adversary) = &mut self.adversary {
            let few = self.runs.with_at_most(FEWEST_PEERS).filter(|_| number < count);
            let runs = few.as_ref().unwrap_or(&self.runs);
            let Attempt { scenario, played, .. } = adversary.attempt(runs, false).await?;
            return Ok(Some(Tried::new(scenario, played)));
        }
        // What a load costs depends on the number of nodes.
        let has_load = self.runs.get(self.stage, failed).setup.has_load();
        let few = self.runs.with_at_most(FEWEST_PEERS).filter(|_| !has_load);
        let of_few = few.iter().flat_map(|few| (0..count).map(move |number| (few, number)));
        let mut all = of_few.chain((failed..count).map(|number| (&self.runs, number)));
        match all.nth(number as usize) {
            Some((runs, number)) => Tried::of(runs.get(self.stage, number)).await.map(Some),
            None => Ok(None),
        }
    }
}

impl Tried {
    async fn of(scenario: Scenario) -> Result<Tried, String> {
        let played = play_code(&scenario).await?;
        Ok(Tried::new(scenario, played))
    }

    fn new(scenario: Scenario, played: Played) -> Tried {
        let (events, effort) = (played.session.step_count(), played.effort());
        let doubts = played.doubts.clone();
        let lasts = |doubt: &Doubt| {
            matches!(doubt, Doubt::Lasting(_) | Doubt::Unfounded(_) | Doubt::Oversight(..))
        };
        let undecided = doubts.remaining().any(lasts).into();
        Tried { events, effort, undecided, doubts, scenario, played }
    }
}
