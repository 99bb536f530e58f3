//! The `given` lines: roles, promises and accepted proposals.

use super::ballot::Ballot;
use super::state::{Given, State};
use super::{Paxos, reachable, roles};
use interleave_model::types::NodeId;
use interleave_sim::session::Setup;

const USAGE: &str = "expected `roles proposer acceptor learner` or some of these, `promised 4` or \
                     `accepted 2 x`; each also takes `none`";

enum Line<'a> {
    Roles([bool; 3]),
    Promised(Ballot),
    Accepted(Ballot, &'a str),
}

impl Paxos {
    /// Collects the valid lines of all nodes. [`Paxos::check_line`] reports the others.
    pub(super) fn read_given(&mut self, setup: &Setup) {
        for (node, words) in &setup.given {
            let words: Vec<&str> = words.iter().map(String::as_str).collect();
            let Ok(line) = parse(&words) else { continue };
            self.given.resize(self.servers as usize, Given::default());
            let Some(given) = self.given.get_mut(node.index()) else { continue };
            given.topics.push(words[0].to_string());
            match line {
                Line::Roles(has) => self.roles.give(*node, has),
                Line::Promised(ballot) => given.promised = Some(ballot),
                Line::Accepted(ballot, value) => {
                    (given.accepted, given.value) = (ballot, value.to_string());
                }
            }
        }
    }

    /// A ballot has a value only after a quorum has promised it. If the lines do not show that quorum,
    /// the acceptors without a `promised` line have promised the ballot. Otherwise a lower ballot could
    /// still get another value chosen.
    pub(super) fn imply_promises(&mut self) {
        let votes = self.given_acceptors().filter(|it| !it.accepted.is_none());
        let unsupported = votes.filter(|vote| reachable::check(self, vote).is_err());
        let Some(ballot) = unsupported.map(|vote| vote.accepted).max() else { return };
        for (node, given) in (0..).map(NodeId).zip(&mut self.given) {
            if self.roles.accepts(node) {
                given.promised.get_or_insert(ballot.max(given.accepted));
            }
        }
    }

    /// The state with which a node starts the run.
    pub(super) fn given_state(&self, me: NodeId) -> State {
        let mut state = State::new(me, self.servers);
        let Some(given) = self.given.get(me.index()) else { return state };
        if let Some(proposal) = given.proposal() {
            state.accept(proposal);
        }
        state.promised = given.promise();
        if !state.promised.is_none() {
            state.promise(state.promised);
        }
        state
    }

    /// Checks a line against all others.
    pub(super) fn check_line(&self, me: NodeId, words: &[&str]) -> Result<(), String> {
        let line = parse(words)?;
        let given = self.given.get(me.index()).ok_or(USAGE)?;
        if given.topics.iter().filter(|topic| *topic == words[0]).count() > 1 {
            return Err(format!("this server has more than one `{}` line", words[0]));
        }
        match line {
            Line::Roles(_) if self.roles.acceptors == 0 => {
                Err("at least one server must be an acceptor".to_string())
            }
            Line::Roles(_) => Ok(()),
            _ if !self.roles.accepts(me) => {
                Err("this server is no acceptor, so it cannot promise or accept".to_string())
            }
            Line::Accepted(ballot, _) if !ballot.is_none() => self.check_accepted(given),
            Line::Accepted(..) | Line::Promised(_) => Ok(()),
        }
    }

    /// The given states of the acceptors.
    pub(super) fn given_acceptors(&self) -> impl Iterator<Item = &Given> {
        let nodes = (0..).map(NodeId).zip(&self.given);
        nodes.filter(|(node, _)| self.roles.accepts(*node)).map(|(_, given)| given)
    }

    /// The highest ballot of any line.
    pub(super) fn highest_given(&self) -> Ballot {
        self.given.iter().map(|it| it.promise().max(it.accepted)).max().unwrap_or_default()
    }

    /// Refuses an accepted proposal that no run leads to. A flaw lifts the checks that it can break.
    fn check_accepted(&self, given: &Given) -> Result<(), String> {
        let (flaws, Given { accepted: ballot, value, .. }) = (&self.flaws, given);
        if given.promise() < *ballot && !flaws.promise_forgotten && !flaws.promise_not_raised {
            return Err(format!(
                "accepting raises the promise, so this server has promised at least {ballot}"
            ));
        }
        let rival = self.given.iter().find(|it| it.accepted == *ballot && it.value != *value);
        if let Some(Given { value: other, .. }) = rival.filter(|_| !flaws.ballot_reused) {
            return Err(format!("ballot {ballot} cannot have two values, {value} and {other}"));
        }
        if flaws.break_agreement() {
            return Ok(());
        }
        reachable::check(self, given)
    }
}

fn parse<'a>(words: &[&'a str]) -> Result<Line<'a>, &'static str> {
    Ok(match words {
        ["roles", "none"] => Line::Roles([false; 3]),
        ["roles", list @ ..]
            if !list.is_empty() && list.iter().all(|word| roles::WORDS.contains(word)) =>
        {
            Line::Roles(roles::WORDS.map(|role| list.contains(&role)))
        }
        ["promised", "none" | "0"] => Line::Promised(Ballot::default()),
        ["promised", ballot] => Line::Promised(Ballot::parse(ballot)?),
        ["accepted", "none"] => Line::Accepted(Ballot::default(), ""),
        ["accepted", ballot, value] => Line::Accepted(Ballot::parse(ballot)?, parse_value(value)?),
        _ => return Err(USAGE),
    })
}

/// Refuses a value that the answer to a question could not name.
pub(super) fn parse_value(word: &str) -> Result<&str, &'static str> {
    let is_word = (1..=32).contains(&word.chars().count()) && !word.contains(' ');
    if !is_word || matches!(word, "any" | "none") {
        return Err("a value is one word of up to 32 characters, other than “any” and “none”");
    }
    Ok(word)
}
