//! Prepares the clients' calls for the consistency checkers.

use std::any::Any;
use std::collections::BTreeSet;
use std::rc::Rc;
use std::sync::OnceLock;

use super::client::{CallRecord, Client, Ending};
use crate::basics::chunks::Chunks;
use crate::contract::linked::HistoryChecker;
use crate::contract::protocol::Token;
use interleave_check::isolation::{Status, Transaction};
use interleave_check::turns::Work;
use interleave_check::{
    self as check, History, Judgement, Limits, Outcome, explain, isolation, registers,
};
use interleave_model::spec::{Access, Consensus, Consistency, KeyValue, Service, Statement};
use interleave_model::types::{NodeNames, Span, Time};

/// A search through whole transactions gets this many states for each of them, beyond its limits.
const STATES_PER_TRANSACTION: u64 = 256;

/// The end of the faults of a cluster that has none now.
#[derive(Clone, Copy)]
pub struct FaultFree {
    /// The time of the last fault.
    pub since: Time,
    /// After this time without a write or a fault, the protocol's copies should agree.
    pub recovery_time: Time,
}

/// What a checker needs to know about a run besides its calls.
pub struct Circumstances {
    pub fault_free: Option<FaultFree>,
    /// The rows that the scenario gives in place of the service's own initial rows, if any.
    pub given_rows: Vec<(String, String)>,
}

/// A client with its operations and answers in the service's types.
#[derive(Clone)]
pub struct Caller<S: Service> {
    /// The client's state machine.
    pub client: Client,
    /// The operation of each call.
    pub ops: Chunks<S::Op>,
    /// The answer to each call, if there is one.
    pub outs: Chunks<Option<S::Out>>,
    /// The token of the last answer that had one. The client sends it with every request.
    pub token: Option<Token>,
}

/// The checker of a service.
type Checker<S> =
    fn(Box<[Rc<Caller<S>>]>, Consistency, NodeNames, Circumstances, Limits) -> Work<Judgement>;

static KEY_VALUE_CHECKER: OnceLock<Checker<KeyValue>> = OnceLock::new();
static CONSENSUS_CHECKER: OnceLock<Checker<Consensus>> = OnceLock::new();

impl HistoryChecker {
    /// Links the checkers of the two services that the home page and most figures run without judging.
    /// The checker of any other service comes with its engines.
    pub fn link() -> HistoryChecker {
        KEY_VALUE_CHECKER.get_or_init(|| check::<KeyValue>);
        CONSENSUS_CHECKER.get_or_init(|| check::<Consensus>);
        HistoryChecker(())
    }
}

/// Returns the function that checks the calls of all clients, and gives the reason.
pub fn checker<S: Service>(_: HistoryChecker) -> Checker<S> {
    if const { cfg!(page) && matches!(S::INFO.id.as_bytes(), b"key_value") } {
        linked(&KEY_VALUE_CHECKER)
    } else if const { cfg!(page) && matches!(S::INFO.id.as_bytes(), b"consensus") } {
        linked(&CONSENSUS_CHECKER)
    } else if const { S::CALLS_ARE_TRANSACTIONS } {
        |clients, promise, names, _, limits| {
            Box::pin(whole_transactions::<S>(clients, promise, names, limits))
        }
    } else if const { !S::UNJUDGED.is_empty() && S::UNJUDGED.len() == S::INFO.ops.len() } {
        |_, promise, _, _, _| Box::pin(async move { left_to_properties(promise) })
    } else {
        check::<S>
    }
}

fn linked<S: Service>(cell: &dyn Any) -> Checker<S> {
    *cell.downcast_ref().and_then(OnceLock::get).expect("only `link` makes a `HistoryChecker`")
}

fn left_to_properties(promise: Consistency) -> Judgement {
    let why = "These calls need no common order. The properties judge their answers.";
    let explanation = vec![why.to_string()];
    Judgement { kept: None, needs_calls: true, explanation, ..Judgement::of_nothing(promise) }
}

fn check<S: Service>(
    clients: Box<[Rc<Caller<S>>]>,
    promise: Consistency,
    names: NodeNames,
    Circumstances { fault_free, given_rows }: Circumstances,
    limits: Limits,
) -> Work<Judgement> {
    // Which checker the service needs is a constant, so the compiler leaves the other one out. It
    // would keep both if this were one `async fn`.
    match S::INFO.promise {
        _ if S::INFO.ops.is_empty() || !has_answer(&clients) => {
            Box::pin(async move { Judgement::without_answers(promise) })
        }
        Consistency::Linearizable => Box::pin(async move {
            let calls = sent(&clients);
            let mut judgement = operations(&calls, promise, names, fault_free, limits).await;
            judgement.explanation.extend(unjudged(&calls));
            judgement
        }),
        _ => Box::pin(async move {
            let rows = if given_rows.is_empty() { S::default().rows() } else { given_rows };
            let history = transactions(&sent(&clients), &rows, names);
            let report = isolation::judge_in_turns(&history, &limits).await;
            Judgement::of_transactions(&history, &report, promise)
        }),
    }
}

fn has_answer<S: Service>(clients: &[Rc<Caller<S>>]) -> bool {
    let mut calls = clients.iter().flat_map(|caller| caller.client.calls().iter());
    calls.any(|call| matches!(call.ending, Ending::Done(..)))
}

/// The calls that were sent: client, index and record.
type Sent<'a, S> = Vec<(&'a Caller<S>, u64, &'a CallRecord)>;

/// The calls that were sent, in order.
///
/// Steps give the order, because several may share a microsecond.
fn sent<S: Service>(clients: &[Rc<Caller<S>>]) -> Sent<'_, S> {
    let mut calls = Vec::new();
    for caller in clients {
        for (place, record) in (0..).zip(caller.client.calls().iter()) {
            if record.attempts > 0 {
                calls.push((&**caller, place, record));
            }
        }
    }
    calls.sort_by_key(|(_, _, record)| record.called_step);
    calls
}

/// Names the operations among the calls that the verdict says nothing about.
fn unjudged<S: Service>(calls: &Sent<'_, S>) -> Option<String> {
    let is_called =
        |name: &&str| calls.iter().any(|(.., call)| call.op.split(' ').next() == Some(name));
    let called: Vec<&str> = S::UNJUDGED.iter().copied().filter(is_called).collect();
    (!called.is_empty()).then(|| {
        format!("This leaves out `{}`, which the properties judge.", called.join("` and `"))
    })
}

/// The result of a call: the answer and the step at which it arrived.
fn outcome<'a, S: Service>(
    (caller, call, record): (&'a Caller<S>, u64, &CallRecord),
) -> Outcome<&'a S::Out> {
    match (&record.ending, caller.outs.get(call)) {
        (Ending::Done(_, _, step), Some(Some(out))) => Outcome::Done { out, at: *step },
        // A server refused the last attempt; an earlier one may have taken effect.
        (Ending::Refused(..), _) if record.attempts == 1 => Outcome::Refused,
        _ => Outcome::Unknown,
    }
}

/// Checks a history of single operations.
async fn operations<S: Service>(
    calls: &Sent<'_, S>,
    promise: Consistency,
    names: NodeNames,
    fault_free: Option<FaultFree>,
    limits: Limits,
) -> Judgement {
    let mut history = History::<S>::new();
    let mut times: Vec<(u64, Time)> = Vec::new();
    for &(caller, call, record) in calls {
        times.push((record.called_step, record.called_at));
        if let Ending::Done(_, at, step) = &record.ending {
            times.push((*step, *at));
        }
        let Some(op) = caller.ops.get(call) else { continue };
        let client = names.name(caller.client.me());
        let place = history.call(&client, op.clone(), record.called_step);
        match outcome((caller, call, record)) {
            Outcome::Done { out, at } => {
                history.close(place, Outcome::Done { out: out.clone(), at });
            }
            Outcome::Refused => history.close(place, Outcome::Refused),
            Outcome::Unknown => {}
        }
    }
    let verdict = check::linearizability_in_turns(&history, &limits).await;
    let when = |step: u64| {
        let known = times.iter().find(|&&(known, _)| known == step);
        known.map_or(String::new(), |&(_, at)| Span(at).to_string())
    };
    let told = explain(&history, &verdict, when);
    let judgement = Judgement::of_operations(verdict, told);
    if judgement.kept == Some(true) && promise == Consistency::Linearizable {
        return judgement;
    }
    let mut registers = registers::History::of(&history);
    // An open write may still take effect at any time.
    let written = registers.writes().map(|place| match calls[place].2.ending {
        Ending::Done(_, at, _) | Ending::Refused(_, at) | Ending::Unknown(at) => at,
        Ending::Open => Time::MAX,
    });
    let written = written.max().unwrap_or(0);
    if let Some(fault_free) = fault_free {
        let quiet_from = fault_free.since.max(written).saturating_add(fault_free.recovery_time);
        registers.settle(|place| calls[place].2.called_at >= quiet_from);
    }
    registers::judge(&history, &registers, promise, judgement, &limits).await
}

/// Combines the calls into transactions that start from these rows. Of two with one key, the later counts.
fn transactions<S: Service>(
    calls: &Sent<'_, S>,
    rows: &[(String, String)],
    names: NodeNames,
) -> isolation::History {
    let mut history = isolation::History::new();
    rows.iter().rev().for_each(|(key, value)| history.given(key, value));
    for &(caller, call, record) in calls {
        let Some(op) = caller.ops.get(call) else { continue };
        let (statements, answered_at) = match outcome((caller, call, record)) {
            Outcome::Done { out, at } => (S::statements(op, Some(out)), Some(at)),
            Outcome::Refused => (Vec::new(), None),
            Outcome::Unknown => (S::statements(op, None), None),
        };
        let client = names.name(caller.client.me());
        history.call(&client, statements, record.called_step, answered_at);
    }
    history
}

/// Checks calls that are a transaction each against an isolation level.
async fn whole_transactions<S: Service>(
    clients: Box<[Rc<Caller<S>>]>,
    promise: Consistency,
    names: NodeNames,
    limits: Limits,
) -> Judgement {
    if !promise.info().transactions {
        return left_to_properties(promise);
    } else if !has_answer(&clients) {
        return Judgement::without_answers(promise);
    }
    let mut history = isolation::History::new();
    history.given_all(None);
    for (place, call) in sent(&clients).into_iter().enumerate() {
        history.add(whole_transaction(call, place, names));
    }
    if appends_twice(&history) {
        let why =
            "Undecided: an element is appended to a key twice, so a read does not tell its writer.";
        return Judgement { explanation: vec![why.into()], ..Judgement::without_answers(promise) };
    }

    let more = STATES_PER_TRANSACTION * history.transactions().len() as u64;
    let limits = Limits { states: limits.states.saturating_add(more) };
    let mut checker = isolation::Checker::new(&history, &limits).await;
    checker.decide(promise, &limits).await;
    Judgement::of_transactions(&history, &checker.report(), promise)
}

fn whole_transaction<S: Service>(
    (caller, call, record): (&Caller<S>, u64, &CallRecord),
    place: usize,
    names: NodeNames,
) -> Transaction {
    let (status, out, ended_at) = match outcome((caller, call, record)) {
        Outcome::Done { out, at } => (Status::Committed, Some(out), Some(at)),
        Outcome::Refused => (Status::Aborted, None, None),
        Outcome::Unknown => (Status::Unknown, None, None),
    };
    let statements = caller.ops.get(call).map_or_else(Vec::new, |op| S::statements(op, out));
    let accesses = Vec::from_iter(statements.into_iter().filter_map(|statement| match statement {
        Statement::Access(access) => Some(access),
        _ => None,
    }));
    Transaction {
        session: names.name(caller.client.me()).into(),
        began_at: record.called_step,
        ended_at,
        status,
        calls: vec![place; accesses.len()],
        accesses,
        last_call: place,
    }
}

fn appends_twice(history: &isolation::History) -> bool {
    let mut appended = BTreeSet::new();
    let mut accesses = history.transactions().iter().flat_map(|it| &it.accesses);
    accesses
        .any(|it| matches!(it, Access::Append { key, element } if !appended.insert((key, element))))
}
