//! Problems on Paxos: the value to propose, and the values that can still be chosen.

use super::{Blank, Dice, Form, Item, Kind, Problem, Proof, Trial, listed};
use interleave_model::types::MILLISECOND as MS;

pub const KINDS: &[Kind] = &[
    Kind { id: "paxos-value", title: "Which value is proposed?", attempt: value },
    Kind { id: "paxos-open", title: "Which values can still be chosen?", attempt: open },
];

const NAMES: [&str; 5] = ["A", "B", "C", "D", "E"];
const VALUES: [&str; 3] = ["x", "y", "z"];
/// The value that the new proposer wants.
const OWN: &str = "w";

/// A ballot, and the index of its value.
type Proposal = (usize, usize);

/// The acceptors after some ballots.
struct Acceptors {
    accepted: Vec<Option<Proposal>>,
    /// The next ballot.
    ballot: usize,
}

impl Acceptors {
    /// Plays ballots whose Accept reaches only a few acceptors, so that Paxos can reach the result.
    fn of_level(level: u8, dice: &mut Dice) -> Option<Acceptors> {
        let count = if level == 1 { 3 } else { 5 };
        let mut all = Acceptors { accepted: vec![None; count], ballot: 1 + dice.below(2) };
        let mut used = dice.draw(VALUES.len(), VALUES.len()).into_iter();
        for _ in 0..=level {
            let quorum = dice.draw(all.majority(), count);
            let value = all.highest(&quorum).or_else(|| used.next())?;
            let reached = 1 + dice.below(2);
            for acceptor in dice.draw(reached, count) {
                all.accepted[acceptor] = Some((all.ballot, value));
            }
            all.ballot += 1 + dice.below(2);
        }
        (level == 1 || all.values().len() > 1).then_some(all)
    }

    fn majority(&self) -> usize {
        self.accepted.len() / 2 + 1
    }

    /// The value with the highest ballot among some acceptors.
    fn highest(&self, quorum: &[usize]) -> Option<usize> {
        quorum.iter().filter_map(|acceptor| self.accepted[*acceptor]).max().map(|(_, value)| value)
    }

    fn holders(&self, value: usize, among: &[usize]) -> usize {
        among.iter().filter(|it| self.accepted[**it].is_some_and(|(_, own)| own == value)).count()
    }

    /// The values that some acceptor has.
    fn values(&self) -> Vec<usize> {
        let has = |value: &usize| self.accepted.iter().flatten().any(|(_, own)| own == value);
        (0..VALUES.len()).filter(has).collect()
    }

    fn quorums(&self) -> impl Iterator<Item = Vec<usize>> {
        let count = self.accepted.len();
        let members = move |set: usize| Vec::from_iter((0..count).filter(|it| set >> it & 1 == 1));
        (0..1 << count).map(members).filter(|quorum| quorum.len() == self.majority())
    }

    /// The acceptors that have the highest ballot of some majority.
    fn deciders(&self) -> Vec<usize> {
        let decides = |acceptor: &usize| {
            let is_no_higher = |other: &usize| self.accepted[*other] <= self.accepted[*acceptor];
            self.quorums().any(|it| it.contains(acceptor) && it.iter().all(is_no_higher))
        };
        (0..self.accepted.len()).filter(decides).collect()
    }

    fn scenario(&self) -> String {
        let mut text = format!(
            "interleave 1\npaxos nodes={} clients=0\nnetwork delay=10ms\nstage graph\n\
             given n1 name P\ngiven n1 roles proposer\n",
            self.accepted.len() + 1
        );
        for ((node, name), accepted) in (2..).zip(NAMES).zip(&self.accepted) {
            text += &format!("given n{node} name {name}\ngiven n{node} roles acceptor\n");
            text += &format!("given n{node} promised {}\n", self.ballot - 1);
            if let Some((ballot, value)) = accepted {
                text += &format!("given n{node} accepted {ballot} {}\n", VALUES[*value]);
            }
        }
        text
    }

    /// The lines of a ballot in which only a quorum answers.
    fn round(&self, quorum: &[usize]) -> String {
        let others = (0..self.accepted.len()).filter(|acceptor| !quorum.contains(acceptor));
        let drops = others.map(|it| format!("from 0s to 1s drop n1 > n{} Prepare\n", it + 2));
        String::from_iter(drops) + &format!("at 5ms n1 propose {} {OWN}\n", self.ballot)
    }

    fn problem(&self, lines: &str, question: String, why: &str, blank: Blank) -> Problem {
        Problem {
            scenario: self.scenario() + lines,
            shown: "accepted n1.value Prepare Promise",
            hidden: "remark timer quorum promise Accept Accepted",
            withheld: "",
            question,
            why: why.to_string(),
            asked_at: 0,
            until: 30 * MS,
            blank,
            proof: Proof::default(),
        }
    }
}

fn names(quorum: &[usize]) -> Vec<&'static str> {
    quorum.iter().map(|acceptor| NAMES[*acceptor]).collect()
}

/// The things of a mark on what some acceptors have accepted, and on what P proposes.
fn evidence(acceptors: &[usize]) -> String {
    let lines = acceptors.iter().map(|acceptor| format!("n{}.accepted,", acceptor + 2));
    String::from_iter(lines) + "n1.value"
}

fn value(dice: &mut Dice, level: u8) -> Option<Problem> {
    let all = Acceptors::of_level(level, dice)?;
    let quorums = Vec::from_iter(all.quorums());
    let quorum = &quorums[dice.below(quorums.len())];
    let (everyone, right) = (Vec::from_iter(0..all.accepted.len()), all.highest(quorum));
    let reported = all.values().into_iter().filter(|value| all.holders(*value, quorum) > 0);
    let is_fitting = match (level, right) {
        (1, _) => true,
        (2, _) => reported.count() > 1,
        // Either the most frequent value misleads, or an acceptor that does not answer.
        (_, Some(right)) => {
            reported.into_iter().any(|it| all.holders(it, quorum) > all.holders(right, quorum))
                || all.highest(&everyone) != Some(right)
        }
        (_, None) => true,
    };
    if !is_fitting {
        return None;
    }
    let mut items = Vec::from_iter(all.values().into_iter().map(|it| Item::plain(VALUES[it])));
    items.push(Item::new(OWN, "any"));
    let nodes = Vec::from_iter(quorum.iter().map(|acceptor| format!("n{}", acceptor + 2)));
    let question = format!(
        "P wants {OWN}, and starts ballot {}. Only [{}](see:{}) will answer its Prepare. Which \
         value does P propose?",
        all.ballot,
        listed(&names(quorum)),
        nodes.join(",")
    );
    let winner = quorum.iter().max_by_key(|acceptor| all.accepted[**acceptor])?;
    let heard = listed(&names(quorum));
    let why = match all.accepted[*winner] {
        Some((ballot, value)) => format!(
            "Among {heard}, [{} reports the highest ballot, {ballot}](see:{}), so P must propose \
             {}, the value of that ballot.",
            NAMES[*winner],
            evidence(&[*winner]),
            VALUES[value]
        ),
        None => format!(
            "[{heard} have no value to report](see:{}), so P may propose its own value, {OWN}.",
            evidence(quorum)
        ),
    };
    let blank = Blank::new(0, format!("must_propose {}", nodes.join(" ")), Form::One(items));
    Some(all.problem(&all.round(quorum), question, &why, blank))
}

fn open(dice: &mut Dice, level: u8) -> Option<Problem> {
    let all = Acceptors::of_level(level, dice)?;
    let values = all.values();
    if values.len() < 2 || all.quorums().any(|quorum| all.highest(&quorum).is_none()) {
        return None;
    }
    // The majority that is most favourable to a value has it, and otherwise the lowest ballots.
    let trial = |value: &usize| {
        let own = all.quorums().filter(|quorum| all.holders(*value, quorum) > 0);
        let quorum = own.max_by_key(|quorum| all.highest(quorum) == Some(*value))?;
        let (heard, proposed) = (listed(&names(&quorum)), all.highest(&quorum)?);
        let outcome = format!("If {heard} answer, P proposes {}.", VALUES[proposed]);
        let story = match proposed == *value {
            true => outcome,
            false => format!(
                "Every majority that reports {} also reports another value with a higher ballot. \
                 {outcome}",
                VALUES[*value]
            ),
        };
        Some(Trial { lines: all.round(&quorum), story })
    };
    let proof = Proof { from: 0, trials: values.iter().map(trial).collect::<Option<_>>()? };
    let form = Form::Some(values.iter().map(|value| Item::plain(VALUES[*value])).collect());
    let question = "No message is on its way, and P may hear from any majority. Tap every value \
                    that can still be chosen.";
    let why = why_open(&all);
    let blank = Blank::new(0, "can_be_chosen", form);
    Some(Problem { proof, ..all.problem("", question.to_string(), &why, blank) })
}

/// Names the values that can be chosen, and marks the acceptors from which P can take them.
fn why_open(all: &Acceptors) -> String {
    let deciders = all.deciders();
    let open = all.values().into_iter().filter(|value| all.holders(*value, &deciders) > 0);
    let open = Vec::from_iter(open.map(|value| VALUES[value]));
    let claim = match open.len() {
        1 => "has the highest ballot in every majority",
        _ => "each have the highest ballot in some majority",
    };
    format!(
        "P proposes the value with the highest ballot that it hears of. Here [{}](see:{}) {claim}.",
        listed(&open),
        evidence(&deciders)
    )
}
