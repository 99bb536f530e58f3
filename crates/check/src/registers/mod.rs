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
//! Views and guarantees both become a graph of calls in which a cycle is a violation. Where a value
//! does not say which write was read, a search tries the candidates. The promised model gets the
//! whole work limit, and each other model a small part. A verdict names the strongest models that
//! hold, those that are undecided, and the calls that violate the next stronger one.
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
use budget::Budget;
use finding::{Conflict, Finding};
use interleave_model::spec::Consistency;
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
    if history.foreign {
        return match promise {
            Consistency::Linearizable => linearizability,
            _ => inapplicable(promise),
        };
    }
    let report = Report::new(history, promise, limits).await;
    let is_refuted = linearizability.kept == Some(false);
    let mut judgement = match promise {
        Consistency::Linearizable => linearizability,
        _ => report.judgement(untyped, history, promise),
    };
    judgement.explanation.extend(report.summary(untyped, history, is_refuted, judgement.kept));
    judgement
}

/// The judgement on a history with calls that are neither reads nor writes.
pub fn inapplicable(promise: Consistency) -> Judgement {
    let explanation =
        vec![format!("Undecided: {} applies only to reads and writes.", promise.info().title)];
    Judgement { kept: None, needs_calls: true, explanation, ..Judgement::of_nothing(promise) }
}

/// The check of a history, for callers that need one model before the others.
pub struct Checker<'a> {
    untyped: &'a dyn UntypedHistory,
    history: &'a History,
    models: Models<'a>,
    report: Report,
}

impl<'a> Checker<'a> {
    /// Prepares the check. Returns `None` if some call is neither a read nor a write.
    pub async fn new(
        untyped: &'a dyn UntypedHistory,
        history: &'a History,
        limits: &Limits,
    ) -> Option<Checker<'a>> {
        if history.foreign {
            return None;
        }
        let models = Models::new(history, &mut Budget::for_promise(limits)).await;
        Some(Checker { untyped, history, models, report: Report::open() })
    }

    /// Judges one model that is weaker than linearizability.
    pub async fn decide(&mut self, promise: Consistency, limits: &Limits) -> Judgement {
        let finding = self.models.judge(promise, &mut Budget::for_promise(limits)).await;
        let is_undecided = finding == Finding::Undecided;
        if let Some(entry) = self.report.0.iter_mut().find(|(model, _)| *model == promise) {
            entry.1 = finding;
        }
        if is_undecided {
            // The verdict on another model may imply this one.
            self.report.complete(&self.models, Consistency::Linearizable, limits).await;
        }
        self.report.judgement(self.untyped, self.history, promise)
    }

    /// Judges the remaining models with a part of the limits, and says which of them hold.
    /// `is_refuted` is true if the history is not linearizable, and `kept` is the verdict on the
    /// promise.
    pub async fn remarks(
        &mut self,
        is_refuted: bool,
        kept: Option<bool>,
        limits: &Limits,
    ) -> Vec<String> {
        self.report.complete(&self.models, Consistency::Linearizable, limits).await;
        self.report.summary(self.untyped, self.history, is_refuted, kept)
    }
}

impl Report {
    /// The report in which every model is undecided.
    fn open() -> Report {
        let all = Consistency::ALL.iter().filter(|info| !info.transactions).skip(1);
        Report(all.map(|info| (info.what, Finding::Undecided)).collect())
    }

    /// Judges all models.
    async fn new(history: &History, promise: Consistency, limits: &Limits) -> Report {
        let models = Models::new(history, &mut Budget::for_promise(limits)).await;
        let mut report = Report::open();
        report.complete(&models, promise, limits).await;
        report
    }

    /// Judges the undecided models: the promise with all the work that the limits allow, and the
    /// others with a part.
    async fn complete(&mut self, models: &Models<'_>, promise: Consistency, limits: &Limits) {
        // A sequential order settles all weaker models at once, and a violation of a weak model all
        // stronger ones.
        let mut order: Vec<usize> = (0..self.0.len()).rev().collect();
        order.rotate_right(1);
        for place in order {
            let (model, Finding::Undecided) = self.0[place] else { continue };
            let finding = match self.implied(model) {
                Some(Finding::Satisfied) => Finding::Satisfied,
                _ if model == promise => {
                    models.judge(model, &mut Budget::for_promise(limits)).await
                }
                Some(finding) => finding,
                None => models.judge(model, &mut Budget::for_remark(limits)).await,
            };
            self.0[place].1 = finding;
        }

        for place in 0..self.0.len() {
            if let (model, Finding::Undecided) = self.0[place]
                && let Some(finding) = self.implied(model)
            {
                self.0[place].1 = finding;
            }
        }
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
    /// the orders of them all. `is_refuted` is true if the history is not linearizable.
    fn strongest(&self, is_refuted: bool) -> String {
        let strongest = |model: &Consistency| {
            !self.satisfied().any(|other| other != *model && other.includes(*model))
        };
        let strongest: Vec<Consistency> = self.satisfied().filter(strongest).collect();
        let titles: Vec<&str> = strongest.iter().map(|model| model.info().title).collect();
        let orders = strongest.iter().filter(|model| **model != Consistency::Eventual).count();
        let each = if orders > 1 { ", each by itself" } else { "" };

        let undecided = self.undecided(is_refuted).join(", ");
        match titles.split_last() {
            None if !undecided.is_empty() => {
                format!("None of the weaker models is known to hold. Undecided: {undecided}.")
            }
            Some(_) if !undecided.is_empty() => {
                format!("The answers satisfy{each}: {}. Undecided: {undecided}.", titles.join(", "))
            }
            None => "None of the weaker models is known to hold.".to_string(),
            Some((only, [])) => format!("The strongest model that the answers satisfy: {only}."),
            Some((last, others)) => {
                let others = others.join(", ");
                format!("The strongest models that the answers satisfy{each}: {others} and {last}.")
            }
        }
    }

    /// Says which models hold and, unless the promise is broken, why the next one does not.
    fn summary(
        &self,
        untyped: &dyn UntypedHistory,
        history: &History,
        is_refuted: bool,
        kept: Option<bool>,
    ) -> Vec<String> {
        let mut lines = vec![self.strongest(is_refuted)];
        if let Some((model, conflict)) = self.next().filter(|_| kept != Some(false)) {
            lines.extend(explain(untyped, history, model, conflict));
        }
        lines
    }

    /// The titles of the models that may hold as well, from strong to weak.
    fn undecided(&self, is_refuted: bool) -> Vec<&'static str> {
        let is_refuted = is_refuted || self.next().is_some();
        let open = self.0.iter().filter(|(model, finding)| match finding {
            Finding::Undecided => true,
            // More work would not decide these, so they matter only as stronger models.
            Finding::Open(_) => self.satisfied().any(|weaker| model.includes(weaker)),
            Finding::Satisfied | Finding::Violated(_) => false,
        });
        let linearizable = (!is_refuted).then_some(Consistency::Linearizable);
        let all = linearizable.into_iter().chain(open.map(|(model, _)| *model));
        all.map(|model| model.info().title).collect()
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
