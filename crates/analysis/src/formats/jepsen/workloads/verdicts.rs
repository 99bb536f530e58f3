//! The verdict on each workload, as Jepsen and Maelstrom reach it.

use std::sync::Arc;

use super::convergent;
use super::replay::{Exchange, Finding, replay};
use crate::formats::jepsen::events::{Call, Calls};
use interleave_check::workloads::{
    CounterChecker, EchoChecker, KafkaChecker, SetChecker, UniqueIdsChecker,
};

pub enum Verdict {
    /// With a finding that only a stricter reading of the history would count.
    Valid(Option<Finding>),
    Invalid(Finding),
    Undecided(&'static str),
}

/// For Maelstrom, an echo that fails or times out is wrong too.
pub async fn echoes(calls: Arc<Calls>, all: Vec<Exchange<EchoChecker>>) -> Verdict {
    if calls.all.iter().all(|call| call.end.is_none()) {
        return Verdict::Undecided("no call has ended");
    }
    let finding = replay(&calls, &all, &mut EchoChecker, &|_| false).await.or_else(|| {
        let call = calls.all.iter().position(|call| call.end.is_some() && call.ok().is_none())?;
        Some(Finding { call, why: format!("“{}” does not come back", all[call].op) })
    });
    finding.map_or(Verdict::Valid(None), Verdict::Invalid)
}

pub async fn ids(calls: Arc<Calls>, all: Vec<Exchange<UniqueIdsChecker>>) -> Verdict {
    if all.iter().all(|exchange| exchange.out.is_none()) {
        return Verdict::Undecided("no call succeeded");
    }
    let finding = replay(&calls, &all, &mut UniqueIdsChecker::default(), &|_| false).await;
    finding.map_or(Verdict::Valid(None), Verdict::Invalid)
}

/// The verdict on linearizability, given the first read that is wrong or stale.
fn strictly(finding: Option<Finding>) -> Verdict {
    let why =
        "no read is stale, which is all that Jepsen asks; an order of the calls is not searched";
    finding.map_or(Verdict::Undecided(why), Verdict::Invalid)
}

/// For `set-full`, an element is lost only if the very last read lacks it.
pub async fn set(
    calls: Arc<Calls>,
    all: Vec<Exchange<SetChecker>>,
    mut checker: SetChecker,
    is_strict: bool,
) -> Verdict {
    let Some(last) = convergent::last_read(&calls) else {
        return Verdict::Undecided("no read succeeded");
    };
    match replay(&calls, &all, &mut checker.clone(), &|it| is_strict || it == last).await {
        finding if is_strict => strictly(finding),
        Some(mut finding) => {
            let foreign = convergent::foreign_element(&calls, finding.call);
            finding
                .why
                .extend(foreign.map(|it| format!("; it lists {it}, which is no whole number")));
            Verdict::Invalid(finding)
        }
        None if all[last].out.iter().flatten().all(|found| found.is_empty()) => {
            Verdict::Undecided("no read began after an addition had succeeded")
        }
        None => {
            let finals = convergent::final_reads(&calls);
            Verdict::Valid(replay(&calls, &all, &mut checker, &|it| finals.contains(&it)).await)
        }
    }
}

/// Maelstrom needs the final reads to be complete, and Jepsen all of them.
pub async fn counter(
    calls: Arc<Calls>,
    all: Vec<Exchange<CounterChecker>>,
    is_strict: bool,
) -> Verdict {
    if convergent::last_read(&calls).is_none() {
        return Verdict::Undecided("no read succeeded");
    }
    let stale = replay(&calls, &all, &mut CounterChecker::default(), &|_| true).await;
    if is_strict {
        return strictly(stale);
    }
    let finals = convergent::final_reads(&calls);
    match replay(&calls, &all, &mut CounterChecker::default(), &|it| finals.contains(&it)).await {
        Some(finding) => Verdict::Invalid(finding),
        None if finals.is_empty() && stale.is_some() => Verdict::Undecided(
            "a read is stale, which is not linearizable, and no final read shows the sum in the end",
        ),
        None => Verdict::Valid(stale),
    }
}

pub async fn logs(calls: Arc<Calls>, all: Vec<Exchange<KafkaChecker>>) -> Verdict {
    if all.iter().all(|exchange| exchange.out.is_none()) {
        return Verdict::Undecided("no send or poll succeeded");
    }
    let mut checker = KafkaChecker::new(calls.processes.len());
    let finding = replay(&calls, &all, &mut checker, &|_| false).await.or_else(|| {
        let (at, why) = checker.unpolled()?;
        let is_send = |call: &Call| call.ok().is_some_and(|end| u64::from(end.at) == at);
        Some(Finding { call: calls.all.iter().position(is_send)?, why })
    });
    finding.map_or(Verdict::Valid(None), Verdict::Invalid)
}
