//! The result of a check, in the same form for all checkers.

use super::isolation::{History, Kind, Report, explain};
use super::linearizability::{Effect, Verdict};
use interleave_model::spec::Consistency;

/// Whether a service that keeps its promise could give these answers, and why.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Judgement {
    /// The promise.
    pub promise: Consistency,
    /// Whether it was kept; `None` if that is undecided.
    pub kept: Option<bool>,
    /// True if it is undecided because these calls cannot decide it, and not because the work ran out.
    pub needs_calls: bool,
    /// An order that explains every answer, if one is known. It contains the last call of each
    /// transaction.
    pub order: Vec<Effect>,
    /// The calls whose answers contradict each other.
    pub against: Vec<usize>,
    /// The kinds of all anomalies between transactions, forbidden or not.
    pub shown: Vec<Kind>,
    /// The reasons: a headline, then details.
    pub explanation: Vec<String>,
}

impl Judgement {
    /// The judgement of an empty history: the promise is kept.
    pub fn of_nothing(promise: Consistency) -> Judgement {
        let (order, against) = (Vec::new(), Vec::new());
        Judgement {
            promise,
            kept: Some(true),
            needs_calls: false,
            order,
            against,
            shown: Vec::new(),
            explanation: Vec::new(),
        }
    }

    /// The judgement of a history in which no call succeeded. Any service could produce it.
    #[doc(hidden)]
    pub fn without_answers(promise: Consistency) -> Judgement {
        let explanation =
            vec!["Undecided: no call succeeded, so there is nothing to check.".into()];
        Judgement { kept: None, needs_calls: true, explanation, ..Judgement::of_nothing(promise) }
    }

    /// The judgement that follows from a verdict on single operations, with its explanation.
    pub fn of_operations(verdict: Verdict, explanation: Vec<String>) -> Judgement {
        let mut judgement = Judgement::of_nothing(Consistency::Linearizable);
        judgement.explanation = explanation;
        match verdict {
            Verdict::Linearizable(order) => judgement.order = order,
            Verdict::NotLinearizable(conflict) => {
                (judgement.kept, judgement.against) = (Some(false), conflict.answers);
            }
            Verdict::Undecided(_) => judgement.kept = None,
        }
        judgement
    }

    /// The judgement that follows from a report on transactions.
    pub fn of_transactions(history: &History, report: &Report, promise: Consistency) -> Judgement {
        let effect = |&transaction: &usize| {
            let transaction = &history.transactions()[transaction];
            Effect { call: transaction.last_call, at: transaction.began_at }
        };
        let kept = report.allows(promise);
        let order = report.order.iter().filter(|_| kept == Some(true)).flatten();
        Judgement {
            promise,
            kept,
            needs_calls: false,
            order: order.map(effect).collect(),
            against: report.against(promise).map_or(Vec::new(), |found| history.calls_of(found)),
            shown: report.anomalies.iter().map(|anomaly| anomaly.kind).collect(),
            explanation: explain(history, report, promise),
        }
    }

    /// The reasons as one text.
    pub fn because(&self) -> String {
        let mut text = String::new();
        for line in &self.explanation {
            text.push_str(line.trim_start());
            text.push_str(if line.ends_with(['.', ':']) { " " } else { ". " });
        }
        text.truncate(text.trim_end().len());
        text
    }

    /// The judgement in two or three words: `linearizable`, `not serializable`, `undecided`.
    pub fn title(&self) -> String {
        let title = self.promise.info().title;
        match self.kept {
            Some(true) => title.to_string(),
            Some(false) => format!("not {title}"),
            None => "undecided".to_string(),
        }
    }
}
