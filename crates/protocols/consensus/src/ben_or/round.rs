//! The rules of a round as pure functions. Processes follow them, and the search plays them ahead.

/// An input, an estimate or a decision.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[doc(hidden)]
pub enum Bit {
    /// The value 0.
    Zero,
    /// The value 1.
    One,
}

/// What a message says: a value or, in a proposal, `?`.
pub(super) type Vote = Option<Bit>;

/// How many of some votes are 0, 1 and `?`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Tally([u32; 3]);

/// What a process does if it has heard no proposal of a value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Fallback {
    Coin,
    Keep,
    Zero,
    /// 0 after odd rounds, and 1 after even ones.
    Alternate,
}

/// How a round ends for a process.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Conclusion {
    Decide(Bit),
    Adopt(Bit),
    /// No proposal was heard, and the fallback gives this value.
    FallBack(Bit),
    Toss,
}

/// The parameters of the rules.
#[derive(Clone, Copy, Debug)]
pub(super) struct Round {
    pub processes: u32,
    pub fallback: Fallback,
    pub majority_of_heard: bool,
    pub decide_on_one: bool,
    pub proposal_ignored: bool,
}

/// All votes, in the order of a [`Tally`].
const VOTES: [Vote; 3] = [Some(Bit::Zero), Some(Bit::One), None];

/// Writes a vote.
pub(super) fn sign(vote: Vote) -> &'static str {
    ["0", "1", "?"][Tally::place(vote)]
}

impl Tally {
    fn place(vote: Vote) -> usize {
        vote.map_or(2, |bit| bit as usize)
    }

    /// Reads a word such as `01?`.
    pub fn read(word: &str) -> Option<Tally> {
        word.chars()
            .map(|letter| VOTES.into_iter().find(|vote| sign(*vote).starts_with(letter)))
            .collect()
    }

    pub fn count(self, vote: Vote) -> u32 {
        self.0[Tally::place(vote)]
    }

    pub fn total(self) -> u32 {
        self.0.iter().sum()
    }

    /// The tally with one more vote.
    pub fn with(mut self, vote: Vote) -> Tally {
        self.0[Tally::place(vote)] += 1;
        self
    }

    /// The votes, sorted.
    pub fn votes(self) -> impl Iterator<Item = Vote> {
        VOTES.into_iter().flat_map(move |vote| std::iter::repeat_n(vote, self.count(vote) as usize))
    }

    /// Every way to take `size` of the votes.
    pub fn hands(self, size: u32) -> Vec<Tally> {
        let Tally([zeros, ones, blanks]) = self;
        let pairs = (0..=zeros).flat_map(|zero| (0..=ones).map(move |one| (zero, one)));
        let hands = pairs.filter_map(|(zero, one)| {
            let blank = size.checked_sub(zero + one).filter(|blank| *blank <= blanks)?;
            Some(Tally([zero, one, blank]))
        });
        hands.collect()
    }

    /// The value with the most votes, and their number.
    fn leading(self) -> (Bit, u32) {
        let Tally([zeros, ones, _]) = self;
        if ones > zeros { (Bit::One, ones) } else { (Bit::Zero, zeros) }
    }
}

impl FromIterator<Vote> for Tally {
    fn from_iter<I: IntoIterator<Item = Vote>>(votes: I) -> Tally {
        votes.into_iter().fold(Tally::default(), Tally::with)
    }
}

impl Round {
    /// f: how many processes may crash.
    fn faults(self) -> u32 {
        (self.processes - 1) / 2
    }

    /// n − f: for how many messages a process waits.
    pub fn awaited(self) -> u32 {
        self.processes - self.faults()
    }

    /// Proposing. Two majorities overlap, so a round has proposals of only one value.
    pub fn propose(self, reports: Tally) -> Vote {
        let (value, count) = reports.leading();
        let among = if self.majority_of_heard { reports.total() } else { self.processes };
        (2 * count > among).then_some(value)
    }

    /// Deciding. Of f + 1 proposals every process hears at least one, so after a decision all adopt
    /// its value.
    pub fn conclude(self, round: u64, estimate: Bit, proposals: Tally) -> Conclusion {
        let (value, count) = proposals.leading();
        let enough = if self.decide_on_one { 1 } else { self.faults() + 1 };
        match self.fallback {
            _ if count >= enough => Conclusion::Decide(value),
            _ if count > 0 && !self.proposal_ignored => Conclusion::Adopt(value),
            Fallback::Coin => Conclusion::Toss,
            Fallback::Keep => Conclusion::FallBack(estimate),
            Fallback::Alternate if round.is_multiple_of(2) => Conclusion::FallBack(Bit::One),
            Fallback::Zero | Fallback::Alternate => Conclusion::FallBack(Bit::Zero),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Ben-Or 1983, Protocol A, for N = 5 and t = 2: wait for N − t messages, propose on more than
    /// N/2 equal reports, adopt on one proposal, and decide on more than t.
    #[test]
    fn five_processes_have_the_thresholds_of_the_paper() {
        let round = Round {
            processes: 5,
            fallback: Fallback::Coin,
            majority_of_heard: false,
            decide_on_one: false,
            proposal_ignored: false,
        };
        let tally = |word| Tally::read(word).expect(word);
        assert_eq!(round.awaited(), 3);
        let proposals = ["000", "001", "011", "111"].map(|word| sign(round.propose(tally(word))));
        assert_eq!(proposals, ["0", "?", "?", "1"]);

        let ends =
            ["???", "1??", "11?", "111"].map(|word| round.conclude(1, Bit::Zero, tally(word)));
        let (adopt, decide) = (Conclusion::Adopt(Bit::One), Conclusion::Decide(Bit::One));
        assert_eq!(ends, [Conclusion::Toss, adopt, adopt, decide]);
    }

    #[test]
    fn hands_are_all_selections_of_a_size() {
        let tally = |word| Tally::read(word).expect(word);
        assert_eq!(tally("011?").hands(2), ["1?", "11", "0?", "01"].map(tally));
        assert_eq!(Tally::read("0x"), None);
    }
}
