//! The verdict on each workload, as Jepsen and Maelstrom reach it.

use std::sync::Arc;

use super::convergent::{self, Object};
use super::kafka::Logs;
use super::replay::{Exchange, Finding, Verdict, replay};
use crate::formats::jepsen::events::{Call, Calls};
use interleave_check::turns::end_turn;
use interleave_check::workloads::{
    Checker, CounterChecker, EchoChecker, KafkaChecker, SetChecker, UniqueIdsChecker,
};
use interleave_model::spec::workloads::{GrowOp, KafkaOut};

const NO_READ: &str = "no read succeeded";
const NO_LATER_READ: &str = "no read began after an addition had succeeded";

impl Verdict {
    fn violation(self) -> Option<Finding> {
        if let Verdict::Invalid(finding) = self { Some(finding) } else { None }
    }

    fn badness(&self) -> u8 {
        match self {
            Verdict::Valid(None) => 0,
            Verdict::Valid(Some(_)) => 1,
            Verdict::Undecided(_) => 2,
            Verdict::Invalid(_) => 3,
        }
    }

    fn reason(&mut self) -> Option<&mut String> {
        match self {
            Verdict::Valid(None) => None,
            Verdict::Valid(Some(finding)) | Verdict::Invalid(finding) => Some(&mut finding.why),
            Verdict::Undecided(why) => Some(why),
        }
    }
}

/// For Maelstrom, an echo that fails or times out is wrong too.
pub async fn echoes(calls: Arc<Calls>, all: Vec<Exchange<EchoChecker>>) -> Verdict {
    if calls.all.iter().all(|call| call.end.is_none()) {
        return Verdict::Undecided("no call has ended".into());
    }
    let finding =
        replay(&calls, &all, &mut EchoChecker, &|_| false).await.violation().or_else(|| {
            let call =
                calls.all.iter().position(|call| call.end.is_some() && call.ok().is_none())?;
            Some(Finding { call, why: format!("“{}” does not come back", all[call].op) })
        });
    finding.map_or(Verdict::Valid(None), Verdict::Invalid)
}

pub async fn ids(calls: Arc<Calls>, all: Vec<Exchange<UniqueIdsChecker>>) -> Verdict {
    if all.iter().all(|exchange| exchange.out.is_none()) {
        return Verdict::Undecided("no call succeeded".into());
    }
    replay(&calls, &all, &mut UniqueIdsChecker::default(), &|_| false).await
}

/// The verdict on linearizability, given the first read that is wrong or stale.
fn strictly(finding: Option<Finding>) -> Verdict {
    let why =
        "no read is stale, which is all that Jepsen asks; an order of the calls is not searched";
    finding.map_or(Verdict::Undecided(why.into()), Verdict::Invalid)
}

pub async fn sets(
    calls: Arc<Calls>,
    all: Vec<Object<SetChecker>>,
    checker: SetChecker,
    is_strict: bool,
) -> Verdict {
    each_key(&all, async |object| set(&calls, object, checker.clone(), is_strict).await).await
}

/// As for Jepsen's `counter`, a key without a read has nothing to judge.
pub async fn counters(
    calls: Arc<Calls>,
    mut all: Vec<Object<CounterChecker>>,
    is_strict: bool,
) -> Verdict {
    all.retain(|object| object.last_read().is_some());
    match each_key(&all, async |object| counter(&calls, object, is_strict).await).await {
        Verdict::Valid(_) if !all.iter().any(|object| object.tests_additions(&calls)) => {
            Verdict::Undecided(NO_LATER_READ.into())
        }
        verdict => verdict,
    }
}

/// The worst verdict on a key, and of equally bad ones the first.
async fn each_key<C: Checker<Op = GrowOp>>(
    all: &[Object<C>],
    judge: impl AsyncFn(&Object<C>) -> Verdict,
) -> Verdict {
    if all.is_empty() {
        return Verdict::Undecided(NO_READ.into());
    }
    let mut worst = Verdict::Valid(None);
    for object in all {
        let mut verdict = judge(object).await;
        if let (Some(key), Some(why)) = (&object.key, verdict.reason()) {
            why.insert_str(0, &format!("in key {key}, "));
        }
        if verdict.badness() > worst.badness() {
            worst = verdict;
        }
        end_turn().await;
    }
    worst
}

/// For `set-full`, an element is lost only if the very last read lacks it.
async fn set(
    calls: &Calls,
    object: &Object<SetChecker>,
    mut checker: SetChecker,
    is_strict: bool,
) -> Verdict {
    let Some(last) = object.last_read() else { return Verdict::Undecided(NO_READ.into()) };
    let all = &object.exchanges;
    if let Some(finding) = all.iter().find_map(|it| convergent::foreign_element(calls, it)) {
        return Verdict::Invalid(finding);
    }
    match replay(calls, all, &mut checker.clone(), &|it| is_strict || it == last.call)
        .await
        .violation()
    {
        finding if is_strict => strictly(finding),
        Some(finding) => Verdict::Invalid(finding),
        None if last.out.iter().flatten().all(|found| found.is_empty()) => {
            Verdict::Undecided(NO_LATER_READ.into())
        }
        None => {
            let last = object.last_answered_reads(calls);
            match replay(calls, all, &mut checker, &|it| last.contains(&it)).await.violation() {
                Some(Finding { why, .. }) => {
                    Verdict::Undecided(format!("{why}, and no later read of that process succeeds"))
                }
                None => Verdict::Valid(None),
            }
        }
    }
}

/// Maelstrom needs the final reads to be complete, and Jepsen all of them.
async fn counter(calls: &Calls, object: &Object<CounterChecker>, is_strict: bool) -> Verdict {
    let all = &object.exchanges;
    let stale = match replay(calls, all, &mut CounterChecker::default(), &|_| true).await {
        verdict if is_strict => return strictly(verdict.violation()),
        Verdict::Invalid(finding) => finding,
        verdict => return verdict,
    };
    let finals = object.final_reads(calls);
    match replay(calls, all, &mut CounterChecker::default(), &|it| finals.contains(&it)).await {
        Verdict::Valid(_) if finals.is_empty() => Verdict::Undecided(
            "a read is stale, which is not linearizable, and no final read shows the sum in the end".into(),
        ),
        Verdict::Valid(_) => {
            let last = object.last_answered_reads(calls);
            if last == finals {
                return Verdict::Valid(Some(stale));
            }
            match replay(calls, all, &mut CounterChecker::default(), &|it| last.contains(&it)).await {
                Verdict::Valid(_) => Verdict::Valid(Some(stale)),
                _ => Verdict::Undecided(
                    "a process reads a stale sum after all additions, and no later read of it succeeds".into(),
                ),
            }
        }
        verdict => verdict,
    }
}

pub async fn logs(calls: Arc<Calls>, Logs { exchanges, foreign, unrecorded }: Logs) -> Verdict {
    let mut checker = KafkaChecker::new(calls.processes.len());
    if let Some(finding) = foreign {
        return Verdict::Invalid(finding);
    } else if let wrong @ Verdict::Invalid(_) =
        replay(&calls, &exchanges, &mut checker, &|_| false).await
    {
        return wrong;
    } else if !exchanges.iter().any(|exchange| matches!(exchange.out, Some(KafkaOut::Sent(_)))) {
        return Verdict::Undecided("no send succeeded".into());
    }
    let unpolled = checker.unpolled().and_then(|(at, why)| {
        let is_send = |call: &Call| call.ok().is_some_and(|end| u64::from(end.at) == at);
        Some(Finding { call: calls.all.iter().position(is_send)?, why })
    });
    match (unpolled, unrecorded) {
        (None, _) => Verdict::Valid(None),
        (Some(Finding { call, why }), Some(line)) if calls.all[call].line < line => {
            Verdict::Undecided(format!(
                "{why} in this file, which leaves out the answer of the poll on line {line}. Maelstrom \
             writes such answers only to history.txt, so check that file"
            ))
        }
        (Some(finding), _) => Verdict::Invalid(finding),
    }
}
