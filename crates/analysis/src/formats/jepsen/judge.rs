//! Checks whether a recorded history satisfies a consistency model: first the promised one, and then
//! the others, with a small budget of their own.

use std::cell::RefCell;
use std::rc::Rc;

use super::keys::{self, Finding, event};
pub use super::keys::{KeyCheck, KeyVerdict, Runner};
use super::operations::Function;
use super::recording::{Counts, Operations, Recording};
use super::workloads;
use interleave_check::isolation::{self, Kind, Report};
use interleave_check::turns::{Work, end_turn, turn};
use interleave_check::{
    self as check, Decision, History, Judgement, Limits, UntypedHistory, Verdict, explain,
    headline, listed, registers,
};
use interleave_model::spec::{Consensus, Consistency, KeyValue, Service, ServiceInfo};
use interleave_scenario::diagnostic::words_of;

/// The most states for each of the models that were not promised, apart from those for each call.
const OTHERS_STATES: u64 = 250_000;
/// A search through all transactions gets this many states for each of them, beyond the limits.
const STATES_PER_TRANSACTION: u64 = 256;
/// A model of reads and writes takes more memory for each state, so it gets this fraction of them.
const WEAK_DIVISOR: u64 = 4;
/// The maximum number of calls that [`Promised::calls`] contains.
const SHOWN_MAX: usize = 12;

/// A service whose histories can be checked.
#[derive(Debug)]
pub struct Judge {
    /// The service.
    pub info: &'static ServiceInfo,
}

/// All such services, the most common first.
pub const SERVICES: &[Judge] = &[Judge { info: &KeyValue::INFO }, Judge { info: &Consensus::INFO }];

/// What to check, and how.
#[derive(Clone)]
pub struct Question {
    /// The model; by default serializable for transactions, linearizable for single operations, and
    /// eventual for the workloads with rules of their own, such as sets.
    pub promise: Option<Consistency>,
    /// The service of single operations; by default the one that has these operations.
    pub service: Option<&'static ServiceInfo>,
    /// The work for the promise, for each key if the keys are independent.
    pub limits: Limits,
    /// Checks independent keys. Without it, they take turns in the work of [`decide`].
    pub runner: Option<Rc<Runner>>,
}

impl Question {
    /// Returns the model that a recording is checked against. The error says why it does not apply.
    pub fn promise_for(&self, recording: &Recording) -> Result<Consistency, String> {
        if let Some(workload) = recording.workload().filter(|_| self.service.is_none()) {
            return workload.promise(self.promise);
        }
        let transactions = self.service.is_none() && recording.of_transactions();
        let usual = match transactions {
            true => Consistency::Serializable,
            false => Consistency::Linearizable,
        };
        let promise = self.promise.unwrap_or(usual);
        if promise.info().transactions != transactions {
            let (title, other) = (promise.info().title, if transactions { "" } else { " no" });
            return Err(format!(
                "{title} does not apply to this history, which has{other} transactions; the default \
             is {}",
                usual.info().title
            ));
        }
        Ok(promise)
    }
}

/// The verdict on the promise.
#[derive(Clone, Debug, PartialEq)]
pub struct Promised {
    /// Whether it was kept, and why.
    pub judgement: Judgement,
    /// The calls that contradict each other, or the last ones of them if they are many.
    pub calls: Vec<ShownCall>,
    /// What is known about the isolation levels, if the calls are transactions.
    pub report: Option<Report>,
}

/// A call as a timeline shows it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ShownCall {
    /// The name of its process.
    pub client: String,
    /// What it asked and what it was answered.
    pub text: String,
    /// The number of its event; 0 if only its answer was recorded.
    pub called_at: u64,
    /// The number of the event that ends it, unless its outcome is unknown.
    pub ended_at: Option<u64>,
}

/// The verdicts on the models that were not promised.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Others {
    /// Which of them hold, in sentences.
    pub remarks: Vec<String>,
    /// The report on all isolation levels, if the calls are transactions.
    pub report: Option<Report>,
}

/// Checks transactions against an isolation level, and other calls against a model of single
/// operations. The work ends as soon as the verdict on the promise is explained, and returns the work
/// for the other models with it. The error names the line that cannot be read.
pub fn decide(
    recording: &Recording,
    question: &Question,
) -> Result<Work<(Promised, Work<Others>)>, String> {
    let work = decide_first(recording, question)?;
    Ok(Box::pin(async move { work.await.1.await }))
}

/// The work for the explanation of a verdict, which returns the work for the other models.
#[doc(hidden)]
pub type Explaining = Work<(Promised, Work<Others>)>;

/// Like [`decide`], but the work ends as soon as the verdict is known. Its explanation may have only
/// the first line then.
#[doc(hidden)]
pub fn decide_first(
    recording: &Recording,
    question: &Question,
) -> Result<Work<(Promised, Explaining)>, String> {
    // The checkers borrow their history, so all parts are one piece of work that is interrupted.
    let announced = Rc::new(RefCell::new(Announced::default()));
    let mut work = examine(recording, question, announced.clone())?;
    Ok(Box::pin(async move {
        let verdict = until(&mut work, || announced.borrow_mut().verdict.take()).await;
        let explaining: Explaining = Box::pin(async move {
            (until(&mut work, || announced.borrow_mut().explained.take()).await, work)
        });
        (verdict, explaining)
    }))
}

/// Does turns of some work until it has announced something.
async fn until(work: &mut Work<Others>, announced: impl Fn() -> Option<Promised>) -> Promised {
    loop {
        if let Some(promised) = announced() {
            return promised;
        }
        end_turn().await;
        let _ = turn(work.as_mut());
    }
}

/// Like [`decide`], with all results at the end. The explanation of single operations includes the
/// remarks on the other models.
pub fn judge(
    recording: &Recording,
    promise: Option<Consistency>,
    service: Option<&Judge>,
    limits: Limits,
) -> Result<Work<(Judgement, Option<Report>)>, String> {
    let question = Question { promise, service: service.map(|it| it.info), limits, runner: None };
    let work = decide(recording, &question)?;
    Ok(Box::pin(async move {
        let (Promised { mut judgement, .. }, rest) = work.await;
        let Others { remarks, report } = rest.await;
        if report.is_none() {
            judgement.explanation.extend(remarks);
        }
        (judgement, report)
    }))
}

/// Returns the work for all models. It puts the verdict on the promise into `announced` and ends a
/// turn before it goes on with the others.
fn examine(
    recording: &Recording,
    question: &Question,
    announced: Rc<RefCell<Announced>>,
) -> Result<Work<Others>, String> {
    let promise = question.promise_for(recording)?;
    recording.check_reading()?;
    let limits = question.limits;
    let examination = Examination { recording: recording.clone(), promise, limits, announced };
    if let Some(workload) = recording.workload().filter(|_| question.service.is_none()) {
        if recording.reading().initial.is_some() || !recording.reading().initial_by_key.is_empty() {
            return Err(format!("the workload `{}` takes no initial values", workload.name()));
        }
        let work = workload.judge(recording.calls.clone(), promise)?;
        return Ok(Box::pin(examination.workload(work)));
    }
    if promise.info().transactions {
        let history = recording.transactions()?;
        return Ok(examination.start(|it| Box::pin(it.transactions(history))));
    }
    let operations = recording.operations()?;
    let proposes = operations.all.first().is_some_and(|first| first.function == Function::Propose);
    if question.service.map_or(proposes, |service| service.id == Consensus::INFO.id) {
        let history = recording.calls::<Consensus>()?;
        return Ok(examination.start(|it| Box::pin(it.single_object(history))));
    }
    let history = operations.registers(0..operations.all.len())?;
    let runner = question.runner.clone();
    Ok(examination.start(|it| Box::pin(it.key_value(operations, history, runner))))
}

struct Examination {
    recording: Recording,
    promise: Consistency,
    limits: Limits,
    announced: Rc<RefCell<Announced>>,
}

/// What an examination has found out about the promise, until the caller takes it.
#[derive(Default)]
struct Announced {
    verdict: Option<Promised>,
    explained: Option<Promised>,
}

impl Examination {
    /// Returns the work of a check, unless the history has nothing to check.
    fn start(self, check: impl FnOnce(Examination) -> Work<Others>) -> Work<Others> {
        if self.recording.has_success() {
            return check(self);
        }
        let judgement = Judgement::without_answers(self.promise);
        Box::pin(async move {
            self.announce(Promised { judgement, calls: Vec::new(), report: None }).await;
            Others::default()
        })
    }

    async fn transactions(self, history: isolation::History) -> Others {
        let more = STATES_PER_TRANSACTION * history.transactions().len() as u64;
        let limits = Limits { states: self.limits.states + more };
        let others = Limits { states: self.limits.states.min(OTHERS_STATES) + more };

        let mut checker = isolation::Checker::new(&history, &limits).await;
        checker.decide(self.promise, &limits).await;
        let report = checker.report();
        let judgement = Judgement::of_transactions(&history, &report, self.promise);
        let involved = report.against(self.promise).map_or(&[][..], |found| &found.transactions);
        let texts = isolation::describe(&history, last_few(involved));
        let calls = self.shown(last_few(involved), texts);
        self.announce(Promised { judgement, calls, report: Some(report) }).await;

        checker.decide_all(&others).await;
        let report = checker.report();
        Others { remarks: vec![strongest(&report)], report: Some(report) }
    }

    async fn workload(self, work: Work<Judgement>) -> Others {
        let judgement = work.await;
        let texts =
            judgement.against.iter().map(|it| workloads::describe(&self.recording.calls, *it));
        let calls = self.shown(&judgement.against, texts);
        self.announce(Promised { judgement, calls, report: None }).await;
        Others::default()
    }

    async fn single_object(self, history: History<Consensus>) -> Others {
        let verdict = match check::decide(&history, &self.limits).await {
            Decision::Linearizable(order) => Verdict::Linearizable(order),
            _ if self.promise != Consistency::Linearizable => {
                let judgement = registers::inapplicable(self.promise);
                self.announce_operations(&history, judgement).await;
                return Others::default();
            }
            Decision::Refuted(refutation) => {
                self.announce_violation(headline(None, refutation.calls.len())).await;
                Verdict::NotLinearizable(refutation.conflict(&history, &self.limits).await)
            }
            Decision::Undecided(undecided) => Verdict::Undecided(undecided),
        };
        self.announce_verdict(&history, verdict).await;
        Others::default()
    }

    async fn key_value(
        self,
        operations: Operations,
        history: History<impl Service>,
        runner: Option<Rc<Runner>>,
    ) -> Others {
        let is_strongest = self.promise == Consistency::Linearizable;
        let others = Limits { states: self.limits.states.min(OTHERS_STATES) };
        // Linearizability implies every other model, and is often the quickest to prove.
        let limits = if is_strongest { self.limits } else { others };
        let finding = keys::judge(&operations, limits, runner.as_deref()).await;
        let is_refuted = matches!(finding, Finding::Violated(_));
        let linearizable = match finding {
            Finding::Linearizable(order) => {
                self.announce_verdict(&history, Verdict::Linearizable(order)).await;
                return Others::default();
            }
            _ if !is_strongest => None,
            Finding::Violated(violation) => {
                self.announce_violation(violation.headline(&operations)).await;
                Some(violation.explain(&operations, limits).await)
            }
            Finding::Undecided(explanation) => {
                Some(Judgement { kept: None, explanation, ..Judgement::of_nothing(self.promise) })
            }
        };
        if let Some(linearizable) = linearizable {
            let kept = linearizable.kept;
            self.announce_operations(&history, linearizable).await;
            let accesses = registers::History::of(&history);
            let checker = registers::Checker::new(&history, &accesses, &others).await;
            let Some(mut checker) = checker else { return Others::default() };
            return Others {
                remarks: checker.remarks(is_refuted, kept, &others).await,
                report: None,
            };
        }

        let limits = Limits { states: self.limits.states / WEAK_DIVISOR };
        let accesses = registers::History::of(&history);
        let Some(mut checker) = registers::Checker::new(&history, &accesses, &limits).await else {
            let judgement = registers::inapplicable(self.promise);
            self.announce_operations(&history, judgement).await;
            return Others::default();
        };
        let judgement = checker.decide(self.promise, &limits).await;
        let kept = judgement.kept;
        self.announce_operations(&history, judgement).await;
        Others { remarks: checker.remarks(is_refuted, kept, &others).await, report: None }
    }

    /// Passes on that the promise is broken, before the reasons are known.
    async fn announce_violation(&self, headline: String) {
        let empty = Judgement::of_nothing(self.promise);
        let judgement = Judgement { kept: Some(false), explanation: vec![headline], ..empty };
        let verdict = Promised { judgement, calls: Vec::new(), report: None };
        self.announced.borrow_mut().verdict = Some(verdict);
        end_turn().await;
    }

    async fn announce_verdict(self, history: &dyn UntypedHistory, verdict: Verdict) {
        let explanation = explain(history, &verdict, event);
        self.announce_operations(history, Judgement::of_operations(verdict, explanation)).await;
    }

    async fn announce_operations(self, history: &dyn UntypedHistory, judgement: Judgement) {
        let against = match self.promise {
            Consistency::Linearizable => &listed(history, &judgement.against).answers,
            _ => &judgement.against,
        };
        let against = last_few(against);
        let texts = against.iter().map(|&call| {
            let client = self.recording.interval(call).0;
            history.line(call)[client.len()..].trim_start().to_string()
        });
        let calls = self.shown(against, texts);
        let judgement = Judgement { promise: self.promise, ..judgement };
        self.announce(Promised { judgement, calls, report: None }).await;
    }

    /// Passes on the explained verdict, and ends the turn so that the caller can show it.
    async fn announce(self, promised: Promised) {
        self.announced
            .replace(Announced { verdict: Some(promised.clone()), explained: Some(promised) });
        end_turn().await;
    }

    fn shown(&self, calls: &[usize], texts: impl IntoIterator<Item = String>) -> Vec<ShownCall> {
        let shown = |(&call, text)| {
            let (client, called_at, ended_at) = self.recording.interval(call);
            ShownCall { client: client.to_string(), text, called_at, ended_at }
        };
        calls.iter().zip(texts).map(shown).collect()
    }
}

fn last_few(calls: &[usize]) -> &[usize] {
    &calls[calls.len().saturating_sub(SHOWN_MAX)..]
}

/// The strongest levels that the history satisfies, in a sentence. They are called the strongest only
/// if all others are refuted.
pub fn strongest(report: &Report) -> String {
    let levels = report.levels();
    let allowed = words_of(&levels, |level| level.info().title).join(", and ");
    let undecided = words_of(&report.undecided, |level| level.info().title).join(", ");
    match (allowed.is_empty(), undecided.is_empty()) {
        (true, true) => "No isolation level allows this.".to_string(),
        (true, false) => format!("No level is known to allow this. Undecided: {undecided}."),
        (false, true) => format!("The strongest level that allows this: {allowed}."),
        (false, false) => format!("Known to allow this: {allowed}. Undecided: {undecided}."),
    }
}

/// Returns true if a violation may only be due to a value that a key had before the test.
#[doc(hidden)]
pub fn may_lack_initial(recording: &Recording, promised: &Promised) -> bool {
    let Promised { judgement, report, .. } = promised;
    let reading = recording.reading();
    if let Some(report) = report {
        let against = report.against(judgement.promise);
        return against.is_some_and(|it| it.kind == Kind::Unwritten) && reading.initial.is_none();
    }
    let [wrong] = *judgement.against else { return false };
    let Ok(operations) = recording.operations() else { return false };
    let (all, called_at) = (&operations.all, recording.interval(wrong).1);
    let is_replaced = (0..all.len()).any(|call| {
        all[call].key == all[wrong].key
            && matches!(all[call].function, Function::Put | Function::Delete)
            && recording.succeeded_at(call).is_some_and(|end| end <= called_at)
    });
    all[wrong].function != Function::Propose
        && !is_replaced
        && reading.initial_of(&operations.key(wrong)).is_none()
}

/// Says how many events were read and how many ignored.
pub fn summary(counts: Counts) -> String {
    let counted = |count: usize, what: &str| match count {
        1 => format!("1 {what}"),
        _ => format!("{count} {what}s"),
    };
    let mut text = format!("Read {}, ignored {}", counted(counts.read, "event"), counts.ignored);
    if counts.ignored > 0 {
        text.push_str(" of the nemesis or other processes that are no clients");
    }
    if counts.ignored_lines > 0 {
        text.push_str(&format!(", and skipped {}", counted(counts.ignored_lines, "other line")));
    }
    text.push('.');
    if let Some(line) = counts.out_of_order {
        text.push_str(&format!(
            " The file is not in order of time (line {line}), so its events are judged and \
             numbered by their times."
        ));
    }
    text
}

#[cfg(test)]
mod tests {
    use super::super::recording::read;
    use super::*;
    use interleave_check::turns::finish;

    #[test]
    fn a_violation_is_announced_before_it_is_explained() {
        for text in [
            "0 :invoke :write 1\n0 :ok :write 1\n1 :invoke :read nil\n1 :ok :read nil\n",
            "0 :invoke :propose 1\n0 :ok :propose 1\n1 :invoke :propose 2\n1 :ok :propose 2\n",
        ] {
            let question =
                Question { promise: None, service: None, limits: Limits::default(), runner: None };
            let work = decide_first(&read(text).unwrap()[0], &question).unwrap();
            let (verdict, explaining) = finish(work);
            assert_eq!(verdict.judgement.kept, Some(false));

            let (explained, _) = finish(explaining);
            assert!(!explained.calls.is_empty());
            assert_eq!(verdict.judgement.explanation, explained.judgement.explanation[..1]);
        }
    }
}
