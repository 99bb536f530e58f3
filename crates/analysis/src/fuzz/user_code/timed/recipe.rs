//! What varies from run to run.
//!
//! A run has one story and few twists. With all faults at once the code makes no progress, and there is
//! nothing to lose (Groce et al., *Swarm Testing*, ISSTA 2012).

use std::collections::BTreeSet;

use super::dice::Dice;
use super::means::Means;

/// How often a recipe is made from one whose run has shown new behaviour, in percent.
const BRED: u64 = 20;

/// Each is a function of `stories`.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Story {
    Acknowledged,
    HalfDone,
    Outnumbered,
    Rivals,
    Overwritten,
    Echo,
    LateRound,
    Retry,
    Contest,
    Duel,
    Scramble,
    Ramble,
}

const WITH_LEADER: &[Story] = {
    use Story::*;
    &[
        Acknowledged,
        Acknowledged,
        Outnumbered,
        Rivals,
        Overwritten,
        Overwritten,
        Echo,
        LateRound,
        Retry,
        Contest,
        Duel,
        Scramble,
        Ramble,
    ]
};

const WITHOUT_LEADER: &[Story] = {
    use Story::*;
    &[
        Acknowledged,
        HalfDone,
        HalfDone,
        Outnumbered,
        Echo,
        LateRound,
        LateRound,
        Retry,
        Contest,
        Duel,
        Scramble,
        Scramble,
        Ramble,
    ]
};

/// A further fault that a run has now and then.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Twist {
    /// Nodes restart as the partition changes.
    Reboots,
    /// A node restarts just after it has written or replied.
    Amnesia,
    /// A node that is cut off also stands still.
    Pauses,
    /// One node that is cut off loses its disk.
    Wipe,
    Duplicates,
    /// Copies of messages arrive much later.
    Copies,
    Delays,
    /// The clocks differ, and that of a node which is cut off jumps back.
    Clocks,
    /// One node reaches both sides of a partition.
    Bridges,
    /// A partition lasts for seconds.
    Outages,
    /// Dozens of updates take the place of one.
    History,
}

/// The twists, each with the means that it needs.
const TWISTS: &[(Twist, &[Means])] = &[
    (Twist::Reboots, &[Means::Crash]),
    (Twist::Reboots, &[Means::Crash]),
    (Twist::Amnesia, &[Means::Crash]),
    (Twist::Pauses, &[Means::Pause]),
    (Twist::Wipe, &[Means::Wipe]),
    (Twist::Duplicates, &[Means::Duplicate]),
    (Twist::Copies, &[Means::Duplicate, Means::Delay]),
    (Twist::Delays, &[Means::Delay]),
    (Twist::Clocks, &[Means::Clock]),
    (Twist::Bridges, &[Means::Cut]),
    (Twist::Outages, &[Means::Cut]),
    (Twist::History, &[]),
];

#[derive(Clone)]
pub struct Recipe {
    pub story: Story,
    /// How often the run repeats the story.
    pub times: u64,
    pub twists: Vec<Twist>,
    /// The percentage of partitions that hold their messages back, and do not lose them.
    pub holds: u64,
    /// The most requests that pile up at a leader which is cut off.
    pub pile: u64,
    /// The percentage of updates that are conditional.
    pub conditional: u64,
}

impl Recipe {
    /// Returns one that may do with less.
    pub fn simpler(&self, dice: &mut Dice) -> Recipe {
        Recipe {
            times: dice.between(1, self.times),
            twists: self.twists.iter().copied().filter(|_| dice.chance(60)).collect(),
            holds: dice.pick(&[0, self.holds]),
            pile: dice.pick(&[1, self.pile]),
            ..*self
        }
    }
}

/// Makes recipes, and prefers those like the ones that have led somewhere new.
#[derive(Default)]
pub struct Cookbook {
    /// Digests of what a node has done in three events in a row.
    seen: BTreeSet<u64>,
    fruitful: Vec<Recipe>,
}

impl Cookbook {
    pub fn next(&self, means: &[Means], has_leader: bool, dice: &mut Dice) -> Recipe {
        let allowed =
            TWISTS.iter().filter(|(_, needed)| needed.iter().all(|it| means.contains(it)));
        let twists = Vec::from_iter(allowed.map(|(twist, _)| *twist));
        let fresh = Recipe {
            story: dice.pick(if has_leader { WITH_LEADER } else { WITHOUT_LEADER }),
            times: dice.between(1, 3),
            twists: (0..dice.pick(&[0, 1, 1, 1, 2])).map(|_| dice.pick(&twists)).collect(),
            holds: dice.pick(&[0, 50, 100]),
            pile: dice.pick(&[1, 1, 3, 8]),
            conditional: dice.pick(&[0, 30, 60]),
        };
        if self.fruitful.is_empty() || !dice.chance(BRED) {
            return fresh;
        }
        // At first everything is new, so the later finds mean more.
        let count = self.fruitful.len() as u64;
        let parent = self.fruitful[dice.between(count / 2, count - 1) as usize].clone();
        match dice.chance(50) {
            true => Recipe { story: fresh.story, ..parent },
            false => Recipe { story: parent.story, twists: parent.twists, ..fresh },
        }
    }

    /// Takes the behaviour of a run.
    pub fn learn(&mut self, recipe: Recipe, behaviour: BTreeSet<u64>) {
        let known = self.seen.len();
        self.seen.extend(behaviour);
        if self.seen.len() > known {
            self.fruitful.push(recipe);
        }
    }
}
