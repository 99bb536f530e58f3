//! The three outcomes of a check.

use super::trace::with_names;
use interleave_check::Judgement;
use interleave_model::types::Span;
use interleave_sim::full_verdict::FullVerdict;
use interleave_sim::session::{Recovery, Session};
use interleave_sim::verdict::Finding;

use crate::syntax::expect::HistoryFact;

/// What a run shows about a claim. The texts say why it does not hold.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Conclusion {
    /// The run confirms it.
    Holds,
    /// The run neither confirms nor refutes it.
    Undecided(String),
    /// The run refutes it.
    Fails(String),
}

impl Conclusion {
    /// Why the claim does not hold, unless it does.
    pub fn reason(&self) -> Option<&str> {
        match self {
            Conclusion::Holds => None,
            Conclusion::Undecided(why) | Conclusion::Fails(why) => Some(why),
        }
    }

    /// The conclusion on `expect always`. A property without a promise can hold only by luck.
    pub(super) fn on_property(verdict: &FullVerdict, run: &dyn Session) -> Conclusion {
        if let Some(finding) = verdict.failure() {
            return Conclusion::Fails(violation(finding, run));
        }
        let doubt = verdict.doubts.remaining().next().map(ToString::to_string);
        let waiver = verdict.waiver.map(|why| format!("it is not promised, because {why}"));
        let why = waiver.or(doubt).map(|why| format!("this run has no violation, but {why}"));
        why.map_or(Conclusion::Holds, Conclusion::Undecided)
    }

    /// The conclusion on `expect recovered`, or else on `expect not recovered`.
    pub(super) fn on_recovery(recovery: Recovery, is_wanted: bool) -> Conclusion {
        match (recovery, is_wanted) {
            (Recovery::Complete, true) | (Recovery::Failed(_), false) => Conclusion::Holds,
            (Recovery::Failed(why), true) => Conclusion::Fails(why),
            (Recovery::Complete, false) => Conclusion::Fails("everything has recovered".into()),
            (Recovery::Pending, _) => Conclusion::Undecided(
                "faults are still active, or the recovery time has not passed".into(),
            ),
        }
    }

    /// The conclusion on `expect history`.
    pub(super) fn on_history(fact: HistoryFact, judgement: &Judgement) -> Conclusion {
        let holds = match fact {
            HistoryFact::Is(_) => judgement.kept == Some(true),
            HistoryFact::IsNot(_) => judgement.kept == Some(false),
            HistoryFact::Shows(kind) => judgement.shown.contains(&kind),
        };
        match judgement.kept {
            _ if holds => Conclusion::Holds,
            Some(_) => Conclusion::Fails(judgement.because()),
            None => Conclusion::Undecided(judgement.because()),
        }
    }
}

/// Says when and why a property was violated.
pub(super) fn violation(finding: &Finding, run: &dyn Session) -> String {
    let (step, at) = (finding.step, Span(finding.at));
    format!("it broke at step {step}, {at}: {}", with_names(run, &finding.because))
}
