//! Compares the verdicts with those of the checker of whole histories, on stores that go wrong at random.

use super::*;
use crate::rng::Rng;
use crate::{Limits, isolation};
use interleave_model::spec::workloads::Table;
use interleave_model::spec::{Access, Found, Service};

const CASES: u64 = 1_500;
const TRANSACTIONS: usize = 5;

struct Played {
    steps: Rc<[Step]>,
    out: Vec<(Step, Vec<i64>)>,
    span: [u64; 2],
    status: isolation::Status,
}

/// Runs transactions that are sometimes interrupted, read an old state, or are refused too late.
fn play<const HAS_LISTS: bool>(rng: &mut Rng) -> Vec<Played> {
    use isolation::Status::{Aborted, Committed, Unknown};
    let mut values = 1..;
    let mut all = Vec::from_iter((0..TRANSACTIONS).map(|_| {
        let steps = (0..=rng.below(3)).map(|_| Step {
            key: rng.below(2) as i64,
            written: values.next().filter(|_| rng.below(2) == 0),
        });
        let steps = steps.collect();
        let status = *[Aborted, Unknown].get(rng.below(16)).unwrap_or(&Committed);
        Played { steps, out: Vec::new(), span: [0; 2], status }
    }));
    let (mut states, mut running, mut now) = (vec![Table::<HAS_LISTS>::default()], 0, 0);
    while all.iter().any(|it| it.span[1] == 0) {
        now += 1;
        running = if rng.below(3) == 0 { rng.below(TRANSACTIONS) } else { running };
        let one = &mut all[running];
        match one.steps.get(one.out.len()) {
            _ if one.span[0] == 0 => one.span[0] = now,
            None if one.span[1] == 0 => one.span[1] = now,
            None => {}
            Some(&step) => {
                let age = if rng.below(8) == 0 { rng.below(states.len()) } else { 0 };
                let mut state = states[states.len() - 1 - age].clone();
                one.out.extend_from_slice(&state.apply(&[step].into()));
                states.extend(step.written.map(|_| state));
            }
        }
    }
    all
}

fn online(all: &[Played], mut checker: TransactionChecker) -> Result<(), Anomaly> {
    let events = (0..all.len()).flat_map(|place| all[place].span.map(|at| (at, place)));
    for (now, place) in BTreeSet::from_iter(events) {
        let (Played { steps, out, span, status }, client) = (&all[place], &format!("c{place}"));
        let call =
            &Call { client, server: "n1", op: steps, called_at: span[0], now, settled: None };
        match status {
            _ if now == span[0] => checker.begin(call),
            isolation::Status::Committed => checker.answer(call, &out[..].into())?,
            isolation::Status::Aborted => checker.refuse(call)?,
            isolation::Status::Unknown => {}
        }
    }
    Ok(())
}

fn offline(all: &[Played], has_lists: bool) -> isolation::Report {
    let text = |number: &i64| Rc::<str>::from(number.to_string());
    let mut history = isolation::History::new();
    history.given_all(None);
    for (place, Played { out, span, status, .. }) in all.iter().enumerate() {
        let is_answered = *status == isolation::Status::Committed;
        let access = |(step, found): &(Step, Vec<i64>)| {
            let key = text(&step.key);
            match step.written.as_ref().map(text) {
                Some(element) if has_lists => Access::Append { key, element },
                value @ Some(_) => Access::Write { key, value, version: None },
                None if !is_answered => Access::Read { key, found: Found::Unknown },
                None if has_lists => {
                    Access::Read { key, found: Found::List(found.iter().map(text).collect()) }
                }
                None => Access::Read { key, found: Found::Value(found.first().map(text)) },
            }
        };
        history.add(isolation::Transaction {
            session: format!("c{place}").into(),
            began_at: span[0],
            ended_at: is_answered.then_some(span[1]),
            status: *status,
            accesses: out.iter().map(access).collect(),
            calls: vec![place; out.len()],
            last_call: place,
        });
    }
    isolation::judge(&history, &Limits::default())
}

#[test]
fn it_finds_no_other_violations_than_a_search_and_nearly_all_of_those() {
    let mut counts = BTreeMap::<_, [u64; 2]>::new();
    for (seed, has_lists) in (0..CASES).flat_map(|seed| [(seed, true), (seed, false)]) {
        let all = if has_lists { play::<true> } else { play::<false> }(&mut Rng(seed));
        let report = offline(&all, has_lists);
        for level in Consistency::ALL.iter().filter(|it| it.transactions) {
            let verdict = online(&all, TransactionChecker::new(level.what, has_lists));
            let is_violated = report.allows(level.what) == Some(false);
            assert!(verdict.is_ok() || is_violated, "{seed} {has_lists} {}: {verdict:?}", level.id);
            let [found, violated] = counts.entry((has_lists, level.id)).or_default();
            *found += u64::from(verdict.is_err());
            *violated += u64::from(is_violated);
        }
    }
    for ((has_lists, level), [found, violated]) in counts {
        // Where dirty reads are allowed, an element that a list lacks proves nothing here.
        if level != "read_uncommitted" {
            assert!((CASES / 20..CASES * 3 / 4).contains(&violated), "{level}: {violated}");
            assert!(100 * found >= 98 * violated, "{has_lists} {level}: {found} of {violated}");
        }
    }
}
