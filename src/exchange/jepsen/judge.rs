//! Checks whether a recorded history satisfies a consistency model.

use super::recording::Recording;
use super::service::Answers;
use crate::check::isolation::{self, Report};
use crate::check::turns::Work;
use crate::check::{Judgement, Limits, explain, linearizability_in_turns, registers};
use crate::scenario::diagnostic::words_of;
use crate::service::{Consensus, Consistency, KeyValue, ServiceInfo};

/// A service whose histories can be checked.
#[derive(Debug)]
pub struct Judge {
    /// The service.
    pub info: &'static ServiceInfo,
    judge: fn(&Recording, Consistency, Limits) -> Result<Work<Judgement>, String>,
}

/// All such services, the most common first.
pub const SERVICES: &[Judge] = &[judge_of::<KeyValue>(), judge_of::<Consensus>()];

const fn judge_of<S: Answers>() -> Judge {
    Judge { info: &S::INFO, judge: judge_calls::<S> }
}

/// Checks transactions against an isolation level, and other calls against a model of single
/// operations. The default service is the first one that has these operations; the default model is
/// the strongest common one. The error names the line that cannot be parsed.
pub fn judge(
    recording: &Recording,
    promise: Option<Consistency>,
    service: Option<&Judge>,
    limits: Limits,
) -> Result<Work<(Judgement, Option<Report>)>, String> {
    let transactions = service.is_none() && recording.of_transactions();
    let usual = match transactions {
        true => Consistency::Serializable,
        false => Consistency::Linearizable,
    };
    let promise = promise.unwrap_or(usual);
    if promise.info().transactions != transactions {
        let (title, other) = (promise.info().title, if transactions { "" } else { " no" });
        return Err(format!(
            "{title} does not apply to this history, which has{other} transactions; the default \
             is {}",
            usual.info().title
        ));
    }
    if transactions {
        let history = recording.transactions()?;
        return Ok(Box::pin(async move {
            let report = isolation::judge_in_turns(&history, &limits).await;
            (Judgement::of_transactions(&history, &report, promise), Some(report))
        }));
    }
    let judge = |service: &Judge| (service.judge)(recording, promise, limits);
    let judgement = match service {
        Some(service) => judge(service),
        None => {
            let mut judgements = SERVICES.iter().map(judge);
            let first = judgements.next().unwrap_or_else(|| Err("there is no service".to_string()));
            first.or_else(|why| judgements.find(Result::is_ok).unwrap_or(Err(why)))
        }
    };
    let judgement = judgement?;
    Ok(Box::pin(async move { (judgement.await, None) }))
}

fn judge_calls<S: Answers>(
    recording: &Recording,
    promise: Consistency,
    limits: Limits,
) -> Result<Work<Judgement>, String> {
    let history = recording.calls::<S>()?;
    Ok(Box::pin(async move {
        let verdict = linearizability_in_turns(&history, &limits).await;
        let told = explain(&history, &verdict, |event| format!("event {event}"));
        let judgement = Judgement::of_operations(verdict, told);
        let registers = registers::History::of(&history);
        registers::judge(&history, &registers, promise, judgement, &limits).await
    }))
}

/// The strongest levels that the history satisfies, in a sentence.
pub fn strongest(report: &Report) -> String {
    let levels = report.levels();
    let titles = words_of(&levels, |level| level.info().title);
    match (&*titles, report.undecided.first()) {
        ([], Some(weakest)) => {
            let title = weakest.info().title;
            format!("No level is known to allow this; whether {title} does is undecided.")
        }
        ([], None) => "No isolation level allows this.".to_string(),
        (titles, _) => format!("The strongest level that allows this: {}.", titles.join(", and ")),
    }
}
