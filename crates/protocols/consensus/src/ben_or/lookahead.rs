//! The search for the order of messages that puts off a decision longest.
//!
//! All that an order determines is each process's *hand*: the n − f messages that it hears first.
//! The search knows no strategy. It tries every hand with the rules of `round.rs`, and rates the
//! result by the number of rounds that can follow without a decision; for coins, by the mean.
//!
//! Processes are interchangeable, and no fallback depends on more than the parity of the round. So
//! a position between two rounds is that parity and the number of estimates that are 1. A play that
//! lasts more rounds than there are positions has repeated one, and can go on forever.

use std::cell::OnceCell;
use std::collections::BTreeMap;

use super::round::{Bit, Conclusion, Round, Tally, Vote};

/// A number of rounds, in units of [`ONE_ROUND`].
type Score = u64;
const ONE_ROUND: Score = 1 << 20;
/// How many rounds the search looks ahead. Seven processes have 16 positions.
const HORIZON: u64 = 20;

/// The score of each position: by the parity of the next round, then by the number of ones.
type Scores = [Vec<Score>; 2];

/// The results of all choices, each with one hand for every process that leads to it.
type Choices = BTreeMap<Tally, Vec<Tally>>;

/// The search, with the scores that it has computed so far.
#[derive(Debug)]
pub(super) struct Lookahead {
    round: Round,
    /// The scores for each number of processes that take part.
    scores: Vec<OnceCell<Scores>>,
}

/// The best choice for a phase.
pub(super) struct Plan {
    /// A hand for each process. Empty if some process decides with every hand.
    pub hands: Vec<Tally>,
    score: Score,
}

impl Plan {
    /// Returns true if the decision can be put off forever: for this round and all that the search sees.
    pub fn is_endless(&self) -> bool {
        self.score == (1 + HORIZON) * ONE_ROUND
    }
}

impl Lookahead {
    pub fn new(round: Round) -> Lookahead {
        Lookahead { round, scores: vec![OnceCell::new(); round.processes as usize + 1] }
    }

    /// Chooses the hands of reports for the processes that have reported these estimates.
    pub fn plan_reports(&self, number: u64, estimates: &[Bit]) -> Plan {
        best(self.after_reports(estimates), |proposals| {
            self.plan_proposals(number, estimates, proposals).score
        })
    }

    /// Chooses the hands of proposals for the processes with these estimates.
    pub fn plan_proposals(&self, number: u64, estimates: &[Bit], proposals: Tally) -> Plan {
        let scores = self.scores[estimates.len()].get_or_init(|| self.rate(estimates.len()));
        let later = &scores[(number + 1) as usize % 2];
        best(self.after_proposals(number, estimates, proposals), |next| score(next, later))
    }

    /// The proposals to which the reports can lead.
    fn after_reports(&self, estimates: &[Bit]) -> Choices {
        let reports: Tally = estimates.iter().copied().map(Some).collect();
        self.choices(estimates, reports, |_, hand| Some(self.round.propose(hand)))
    }

    /// The next estimates to which the proposals can lead without a decision. `?` is a coin.
    fn after_proposals(&self, number: u64, estimates: &[Bit], proposals: Tally) -> Choices {
        self.choices(estimates, proposals, |estimate, hand| {
            match self.round.conclude(number, estimate, hand) {
                Conclusion::Decide(_) => None,
                Conclusion::Adopt(value) | Conclusion::FallBack(value) => Some(Some(value)),
                Conclusion::Toss => Some(None),
            }
        })
    }

    /// Deals every hand of `messages` to each process in turn. `result` rules out a hand with `None`.
    fn choices(
        &self,
        estimates: &[Bit],
        messages: Tally,
        result: impl Fn(Bit, Tally) -> Option<Vote>,
    ) -> Choices {
        let hands = messages.hands(self.round.awaited());
        let mut choices = Choices::from([(Tally::default(), Vec::new())]);
        for &estimate in estimates {
            for (results, dealt) in std::mem::take(&mut choices) {
                for &hand in &hands {
                    let Some(vote) = result(estimate, hand) else { continue };
                    choices
                        .entry(results.with(vote))
                        .or_insert_with(|| [&dealt[..], &[hand]].concat());
                }
            }
        }
        choices
    }

    /// Rates all positions of that many processes, looking one round further in each pass.
    fn rate(&self, processes: usize) -> Scores {
        let ends = |number: u64, ones: usize| -> Vec<Tally> {
            let estimates = [vec![Bit::One; ones], vec![Bit::Zero; processes - ones]].concat();
            let proposals = self.after_reports(&estimates).into_keys();
            proposals
                .flat_map(|it| self.after_proposals(number, &estimates, it).into_keys())
                .collect()
        };
        let moves =
            [0, 1].map(|parity| Vec::from_iter((0..=processes).map(|ones| ends(parity, ones))));

        let mut scores: Scores = [vec![0; processes + 1], vec![0; processes + 1]];
        for _ in 0..HORIZON {
            scores = [0, 1].map(|parity| {
                let later = &scores[1 - parity];
                let best = |ends: &Vec<Tally>| ends.iter().map(|next| score(*next, later)).max();
                moves[parity].iter().map(|ends| best(ends).unwrap_or(0)).collect()
            });
        }
        scores
    }
}

fn best(choices: Choices, score: impl Fn(Tally) -> Score) -> Plan {
    let plans = choices.into_iter().map(|(result, hands)| Plan { hands, score: score(result) });
    plans.max_by_key(|plan| plan.score).unwrap_or(Plan { hands: Vec::new(), score: 0 })
}

/// The score of a round that ends undecided with these estimates: the mean over all coins.
fn score(next: Tally, later: &[Score]) -> Score {
    let (ones, coins) = (next.count(Some(Bit::One)), next.count(None));
    let sum: Score =
        (0..1_u32 << coins).map(|toss| later[(ones + toss.count_ones()) as usize]).sum();
    ONE_ROUND + (sum >> coins)
}
