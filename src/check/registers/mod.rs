//! Consistency models of reads and writes that are weaker than linearizability.
//!
//! Each model asks for *views*: orders of operations in which every read finds what was last written
//! to its key. The models differ in whose operations a view contains and in the order that it keeps.
//!
//! | model | a view contains | and keeps |
//! |---|---|---|
//! | sequential | everything; there is one view | the order of each client |
//! | causal | one client's operations, the others' writes | and each write before what follows a read of it |
//! | PRAM | the same | the order of each client |
//! | read your writes | the same | a client's writes before its later reads |
//! | monotonic reads | the same | the order of a client's reads |
//! | monotonic writes | the same | the order of each client's writes |
//! | writes follow reads | the same | what a client has read before what it writes later |
//!
//! *Eventual* consistency says nothing about an order: after a quiet phase all clients read the same.
//! It is undecided until two clients have read a key after its last write.
//!
//! Lamport, *How to Make a Multiprocessor Computer*, 1979. Ahamad et al., *Causal Memory*, 1995. Lipton
//! & Sandberg, *PRAM*, 1988. Terry et al., *Session Guarantees for Weakly Consistent Replicated Data*,
//! 1994, as orders by Brzeziński et al., *From Session Causality to Causal Consistency*, 2004. Vogels,
//! *Eventually Consistent*, 2009.

#[cfg(test)]
mod brute;
mod history;
mod models;
mod order;
#[cfg(test)]
mod tests;
mod view;

pub use history::History;

use super::history::UntypedHistory;
use super::judgement::Judgement;
use super::linearizability::Limits;
use crate::service::Consistency;
use models::Finding;

/// The maximum number of calls listed for a contradiction.
const LINES_MAX: usize = 12;

/// The verdict of each model on a history.
#[derive(Debug)]
struct Report(Vec<(Consistency, Finding)>);

/// Judges a history by a model, after `linearizability` has been judged. `untyped` names its calls.
pub async fn judge(
    untyped: &dyn UntypedHistory,
    history: &History,
    promise: Consistency,
    linearizability: Judgement,
    limits: &Limits,
) -> Judgement {
    if linearizability.kept == Some(true) {
        // Linearizability includes all other models.
        return Judgement { promise, ..linearizability };
    }
    let linearizable = promise == Consistency::Linearizable;
    if history.foreign {
        if linearizable {
            return linearizability;
        }
        let explanation =
            vec![format!("Undecided: {} applies only to reads and writes.", promise.info().title)];
        return Judgement { kept: None, explanation, ..Judgement::of_nothing(promise) };
    }
    let report = Report::new(history, limits).await;
    let mut judgement = match linearizable {
        true => linearizability,
        false => report.judgement(untyped, history, promise),
    };
    judgement.explanation.push(report.strongest());
    if let Some((model, calls)) = report.next().filter(|_| judgement.kept != Some(false)) {
        judgement.explanation.extend(explain(untyped, history, model, calls));
    }
    judgement
}

impl Report {
    async fn new(history: &History, limits: &Limits) -> Report {
        let mut report = Report(Vec::new());
        for info in Consistency::ALL.iter().filter(|info| !info.transactions).skip(1) {
            let mut budget = limits.states / 8;
            let finding = match report.satisfied().any(|model| model.includes(info.what)) {
                true => Finding::Satisfied,
                false => models::judge(history, info.what, &mut budget).await,
            };
            report.0.push((info.what, finding));
        }
        report
    }

    fn satisfied(&self) -> impl Iterator<Item = Consistency> {
        let satisfied = self.0.iter().filter(|(_, finding)| *finding == Finding::Satisfied);
        satisfied.map(|(model, _)| *model)
    }

    fn judgement(
        &self,
        untyped: &dyn UntypedHistory,
        history: &History,
        promise: Consistency,
    ) -> Judgement {
        let title = promise.info().title;
        let mut judgement = Judgement::of_nothing(promise);
        match self.0.iter().find(|(model, _)| *model == promise) {
            Some((_, Finding::Satisfied)) => {
                judgement.explanation = vec![format!("As promised: {title}.")];
            }
            Some((_, Finding::Violated(calls))) => {
                judgement.kept = Some(false);
                judgement.against = calls.clone();
                judgement.explanation = explain(untyped, history, promise, calls);
            }
            Some((_, Finding::Open(why))) => {
                (judgement.kept, judgement.needs_calls) = (None, true);
                judgement.explanation = vec![format!("Undecided whether this is {title}: {why}.")];
            }
            _ => {
                judgement.kept = None;
                judgement.explanation = vec![format!("Undecided: too much work to check {title}.")];
            }
        }
        judgement
    }

    /// The strongest models that the history satisfies, in a sentence. There may be no single view that keeps
    /// the orders of them all.
    fn strongest(&self) -> String {
        let strongest = |model: &Consistency| {
            !self.satisfied().any(|other| other != *model && other.includes(*model))
        };
        let strongest: Vec<Consistency> = self.satisfied().filter(strongest).collect();
        let titles: Vec<&str> = strongest.iter().map(|model| model.info().title).collect();
        let orders = strongest.iter().filter(|model| **model != Consistency::Eventual).count();
        let each = if orders > 1 { ", each by itself" } else { "" };
        match titles.split_last() {
            None => "None of the weaker models is known to hold.".to_string(),
            Some((only, [])) => format!("The strongest model that the answers satisfy: {only}."),
            Some((last, others)) => {
                let others = others.join(", ");
                format!("The strongest models that the answers satisfy{each}: {others} and {last}.")
            }
        }
    }

    /// The weakest model that the history violates, and the calls that show it.
    fn next(&self) -> Option<(Consistency, &[usize])> {
        self.0.iter().rev().find_map(|(model, finding)| match finding {
            Finding::Violated(calls) => Some((*model, calls.as_slice())),
            _ => None,
        })
    }
}

/// Says why a history violates a model: a headline, then the calls.
fn explain(
    untyped: &dyn UntypedHistory,
    history: &History,
    model: Consistency,
    calls: &[usize],
) -> Vec<String> {
    let reads = |call: &&usize| history.calls[**call].read.is_some();
    let last = calls.iter().rev().find(reads).or(calls.last()).copied().unwrap_or(0);
    let (client, key) = (history.client(history.calls[last].client), history.key(last));
    let why = match model {
        Consistency::Sequential if !history.calls[last].siblings.is_empty() => {
            format!("{client} read several values of {key} at once.")
        }
        _ if reads(&&last) && history.sources(last).is_empty() => {
            format!("{client} read a value of {key} that was never written.")
        }
        Consistency::Sequential => "no single order explains these answers.".to_string(),
        Consistency::Causal => format!("{client} sees an effect without its cause."),
        Consistency::Pram => format!("{client} sees writes of one client in the wrong order."),
        Consistency::ReadYourWrites => format!("{client} does not see its own write."),
        Consistency::MonotonicReads => format!("{client} no longer sees what it had read before."),
        Consistency::MonotonicWrites => {
            format!("{client} sees the earlier write of a client after the later one.")
        }
        Consistency::WritesFollowReads => {
            format!("{client} sees a write without the one that it followed.")
        }
        _ => format!("the clients still read different values of {key} after a quiet phase."),
    };
    let mut lines = vec![format!("Not {}: {why}", model.info().title)];
    lines.extend(calls.iter().take(LINES_MAX).map(|&call| format!("  {}", untyped.line(call))));
    if calls.len() > LINES_MAX {
        lines.push(format!("  … and {} more", calls.len() - LINES_MAX));
    }
    lines
}
