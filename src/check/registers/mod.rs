//! Consistency models of reads and writes that are weaker than linearizability.
//!
//! The strong models ask for *views*: orders of operations in which every read finds what was last
//! written to its key.
//!
//! | model | a view contains | and keeps |
//! |---|---|---|
//! | sequential | everything; there is one view | the order of each client |
//! | causal | one client's operations, the others' writes | and each write before what follows a read of it |
//! | PRAM | the same | the order of each client |
//!
//! The *session guarantees* allow each read to come from another replica, which has some of the
//! writes and returns the newest one. A guarantee says which writes that replica must have.
//!
//! | guarantee | the replica that answers a client has |
//! |---|---|
//! | read your writes | the client's own writes |
//! | monotonic reads | the writes that the client has read |
//! | monotonic writes | with each write that the client has read, the earlier writes of its writer |
//! | writes follow reads | with each write that the client has read, what its writer had read before |
//!
//! A history shows neither the replicas nor their order of writes. Two rules stand in for them:
//!
//! - A write is *newer* than the earlier writes of its client, and than what the reading client had
//!   read before it wrote (for writes follow reads: what any client had). Other writes may have
//!   any order, even another one for each reader, as in causal memory.
//! - Monotonic writes and writes follow reads are promises about every replica. They are judged by
//!   what a client observes: once it has read a write, it neither misses the writes that must come
//!   before that one, nor reads them in its place.
//!
//! So PRAM implies the first three guarantees, and causal consistency all four. No model here uses
//! real time between clients.
//!
//! *Eventual* consistency says nothing about an order: after a quiet phase all clients read the same.
//! It is undecided until two clients have read a key after its last write.
//!
//! Lamport, *How to Make a Multiprocessor Computer*, 1979. Ahamad et al., *Causal Memory*, 1995. Lipton
//! & Sandberg, *PRAM*, 1988. Terry et al., *Session Guarantees for Weakly Consistent Replicated Data*,
//! 1994. Vogels, *Eventually Consistent*, 2009.

#[cfg(test)]
mod brute;
mod budget;
mod chains;
mod eventual;
mod finding;
mod graph;
mod history;
mod models;
#[cfg(test)]
mod replicas;
mod sequential;
mod sessions;
mod sources;
#[cfg(test)]
mod tests;
mod views;

pub use history::History;

use super::history::UntypedHistory;
use super::judgement::Judgement;
use super::linearizability::Limits;
use crate::service::Consistency;
use budget::Budget;
use finding::{Conflict, Finding};
use models::Models;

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
    let report = Report::new(history, promise, limits).await;
    let mut judgement = match linearizable {
        true => linearizability,
        false => report.judgement(untyped, history, promise),
    };
    judgement.explanation.push(report.strongest());
    if let Some((model, conflict)) = report.next().filter(|_| judgement.kept != Some(false)) {
        judgement.explanation.extend(explain(untyped, history, model, conflict));
    }
    judgement
}

impl Report {
    /// Judges the promise with all the work that the limits allow, and the other models with a part.
    async fn new(history: &History, promise: Consistency, limits: &Limits) -> Report {
        let all = Consistency::ALL.iter().filter(|info| !info.transactions).skip(1);
        let mut report = Report(all.map(|info| (info.what, Finding::Undecided)).collect());
        let models = Models::new(history, &mut Budget::for_promise(limits)).await;

        // A sequential order settles all weaker models at once, and a violation of a weak model all
        // stronger ones.
        let mut order: Vec<usize> = (0..report.0.len()).rev().collect();
        order.rotate_right(1);
        for place in order {
            let model = report.0[place].0;
            let finding = match report.implied(model) {
                Some(Finding::Satisfied) => Finding::Satisfied,
                _ if model == promise => {
                    models.judge(model, &mut Budget::for_promise(limits)).await
                }
                Some(finding) => finding,
                None => models.judge(model, &mut Budget::for_remark(limits)).await,
            };
            report.0[place].1 = finding;
        }

        for place in 0..report.0.len() {
            if let (model, Finding::Undecided) = report.0[place]
                && let Some(finding) = report.implied(model)
            {
                report.0[place].1 = finding;
            }
        }
        report
    }

    /// Returns what the findings for other models prove about this one.
    fn implied(&self, model: Consistency) -> Option<Finding> {
        let proves = |(other, finding): &&(Consistency, Finding)| match finding {
            Finding::Satisfied => other.includes(model),
            Finding::Violated(_) => model.includes(*other),
            Finding::Undecided | Finding::Open(_) => false,
        };
        self.0.iter().rev().find(proves).map(|(_, finding)| finding.clone())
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
            Some((_, Finding::Violated(conflict))) => {
                judgement.kept = Some(false);
                judgement.against = conflict.calls.iter().copied().collect();
                judgement.explanation = explain(untyped, history, promise, conflict);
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
    fn next(&self) -> Option<(Consistency, &Conflict)> {
        self.0.iter().rev().find_map(|(model, finding)| match finding {
            Finding::Violated(conflict) => Some((*model, conflict)),
            _ => None,
        })
    }
}

/// Says why a history violates a model: a headline, then the calls.
fn explain(
    untyped: &dyn UntypedHistory,
    history: &History,
    model: Consistency,
    Conflict { read, calls }: &Conflict,
) -> Vec<String> {
    let call = &history.calls[*read];
    let (client, key) = (history.client(call.client), history.key(*read));
    let why = match model {
        Consistency::Sequential if !call.siblings.is_empty() => {
            format!("{client} read several values of {key} at once.")
        }
        _ if eventual::Written::new(history).lacks(call) => {
            format!("{client} read a value of {key} that was never written.")
        }
        _ if calls.len() == 1 => {
            format!("{client} read a value of {key} that no earlier writes explain.")
        }
        Consistency::Sequential => "no single order explains these answers.".to_string(),
        Consistency::Causal => format!("{client} sees an effect without its cause."),
        Consistency::Pram => format!("{client} sees writes of one client in the wrong order."),
        Consistency::ReadYourWrites => format!("{client} does not see its own write."),
        Consistency::MonotonicReads => format!("{client} no longer sees what it had read before."),
        Consistency::MonotonicWrites => {
            format!("{client} sees a write, but not after the earlier writes of the same client.")
        }
        Consistency::WritesFollowReads => {
            format!("{client} sees a write, but not after the writes that its writer had read.")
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
