//! The questions of exercises: what is chosen, what can still be, and what a proposer must propose.

use super::Paxos;
use super::ballot::Ballot;
use super::prospects::{ANY, Votes, prospects};
use super::state::Proposal;
use interleave_blocks::phrases::named;
use interleave_blocks::quorum::{bit, nodes};
use interleave_model::view::Value;
use interleave_sim::Solution;
use interleave_sim::protocol::{Question, Situation};

pub(super) const QUESTIONS: &[Question<Paxos>] = &[
    Question::new("chosen", &[], "Is a value chosen?", chosen),
    Question::new("can_be_chosen", &[], "Which values can still be chosen?", can_be_chosen),
    Question::new(
        "must_propose",
        &["ACCEPTOR…"],
        "What must be proposed after promises from {0}?",
        must_propose,
    ),
];

fn chosen(paxos: &Paxos, now: &Situation<'_, Paxos>, _: &[&str]) -> Result<Solution, String> {
    let past = acceptances(now);
    let (mut values, mut text) = (Vec::new(), "Yes.".to_string());
    for (Proposal { ballot, value }, by) in choices(paxos, &past) {
        let (quorum, names) = (paxos.quorums.word(), named(&nodes(*by), now.servers.names));
        text +=
            &format!(" {value} is chosen: a {quorum} ({names}) accepted it in ballot {ballot}.");
        values.push(&**value);
    }
    if !values.is_empty() {
        return Ok(Solution::set(Value::text(values.join(" ")), text));
    }

    let most = past.0.iter().map(|(_, by)| by.count_ones()).max().unwrap_or(0);
    let mut text = format!(
        "No. That takes {} of {} acceptors in the same ballot, and the most so far is {most}.",
        paxos.quorums.phase2, paxos.quorums.acceptors
    );
    if paxos.given.iter().any(|given| !given.accepted.is_none()) {
        text += " From before the start, only the given acceptances count.";
    }
    Ok(Solution::new(Value::None, text))
}

fn can_be_chosen(
    paxos: &Paxos,
    now: &Situation<'_, Paxos>,
    _: &[&str],
) -> Result<Solution, String> {
    let (past, quorum) = (acceptances(now), paxos.quorums.word());
    let prospects = prospects(paxos, now, &past);
    if prospects.iter().any(|it| &*it.value == ANY) {
        let text = format!(
            "Any value. A proposer can still hear from a {quorum} that reports no accepted value."
        );
        return Ok(by_the_rules(paxos, ANY, text));
    }

    let (mut values, mut reasons) = (Vec::new(), String::new());
    for (Proposal { value, .. }, _) in choices(paxos, &past) {
        reasons += &format!(" {value} is already chosen.");
        values.push(&**value);
    }
    for Proposal { ballot, value } in &prospects {
        if !values.contains(&&**value) {
            reasons += &format!(" {value}, the value of ballot {ballot}, can still win.");
            values.push(&**value);
        }
    }
    let text = format!(
        "Only {}.{reasons} Every {quorum} reports a value, and a new proposer must adopt the one \
         with the highest ballot.",
        values.join(" or ")
    );
    Ok(by_the_rules(paxos, &values.join(" "), text))
}

fn must_propose(
    paxos: &Paxos,
    now: &Situation<'_, Paxos>,
    args: &[&str],
) -> Result<Solution, String> {
    let (mut promises, mut highest) = (0, &None);
    for word in args {
        let node = now.server(word)?;
        if !paxos.roles.accepts(node) {
            return Err(format!("`{word}` is no acceptor"));
        }
        promises |= bit(node);
        let accepted = &now.servers.states[node.index()].accepted;
        if Ballot::of(accepted) > Ballot::of(highest) {
            highest = accepted;
        }
    }

    let (needed, names) =
        (paxos.quorum(paxos.quorums.phase1), named(&nodes(promises), now.servers.names));
    let (value, text) = match highest {
        _ if promises.count_ones() < needed => {
            ("none", format!("None yet. A proposer needs promises from {needed} acceptors."))
        }
        Some(Proposal { ballot, value }) => (
            &**value,
            format!(
                "It must propose {value}, whose ballot {ballot} is the highest reported by {names}."
            ),
        ),
        None => (ANY, format!("Any value. No accepted value is reported by {names}.")),
    };
    Ok(by_the_rules(paxos, value, text))
}

/// An answer about the future, which a flaw can prove wrong.
fn by_the_rules(paxos: &Paxos, words: &str, mut explanation: String) -> Solution {
    if paxos.flaws.break_agreement() || paxos.flaws.value_invented {
        explanation += " This assumes that no flaw has any further effect.";
    }
    Solution::set(Value::text(words), explanation)
}

/// Every acceptance so far. A run that checks no properties has only the acceptors' journals.
fn acceptances(now: &Situation<'_, Paxos>) -> Votes {
    let mut votes = now.monitor.votes();
    if !votes.0.is_empty() {
        return votes;
    }
    for state in now.servers.states {
        for (ballot, value) in state.journal.0.iter().cloned() {
            if let Some(value) = value {
                votes.add(&Proposal { ballot, value }, bit(state.me));
            }
        }
    }
    votes
}

/// The first choice of each chosen value.
fn choices<'a>(paxos: &Paxos, past: &'a Votes) -> Vec<&'a (Proposal, u64)> {
    let mut choices: Vec<&(Proposal, u64)> = Vec::new();
    for vote in past.0.iter().filter(|(_, by)| by.count_ones() >= paxos.quorums.phase2) {
        if choices.iter().all(|(known, _)| known.value != vote.0.value) {
            choices.push(vote);
        }
    }
    choices
}
