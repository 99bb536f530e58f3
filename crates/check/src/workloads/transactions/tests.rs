//! Compares the verdicts with those of the checker of whole histories, on stores that go wrong at random.

use super::*;
use crate::rng::Rng;
use crate::{Limits, isolation};
use interleave_model::spec::workloads::Table;
use interleave_model::spec::{Access, Consistency, Found, Service};

const CASES: u64 = 1_500;
const TRANSACTIONS: usize = 5;

#[derive(Clone)]
struct Played {
    client: usize,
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
        Played { client: 0, steps, out: Vec::new(), span: [0; 2], status }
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
    // Each transaction goes to the first client that is free.
    all.sort_by_key(|it| it.span);
    for place in 0..all.len() {
        let is_free = |client: &usize| {
            all[..place].iter().all(|it| it.client != *client || it.span[1] < all[place].span[0])
        };
        all[place].client = (0..TRANSACTIONS).find(is_free).unwrap();
    }
    all
}

fn online(all: &[Played], mut checker: TransactionChecker) -> Result<(), Anomaly> {
    let events = (0..all.len()).flat_map(|place| all[place].span.map(|at| (at, place)));
    for (now, place) in BTreeSet::from_iter(events) {
        let Played { client, steps, out, span, status } = &all[place];
        let client = &format!("c{client}");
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
                // The reads of `with_order_as_reads` need no answer.
                None if !is_answered && step.key >= 0 => {
                    Access::Read { key, found: Found::Unknown }
                }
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
            let verdict = online(&all, TransactionChecker::new(level.what.into(), has_lists));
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

/// Lets each transaction read a key of those that a model puts before it. Then the level of that model
/// sees their order as it sees any other dependency.
fn with_order_as_reads(all: &[Played], succession: Succession) -> Vec<Played> {
    let step = |place: usize, written| Step { key: -1 - place as i64, written };
    let mut changed = all.to_vec();
    for (place, later) in changed.iter_mut().enumerate() {
        later.out.push((step(place, Some(1)), Vec::new()));
        for (other, earlier) in all.iter().enumerate() {
            let is_done =
                earlier.status == isolation::Status::Committed && earlier.span[1] < later.span[0];
            if is_done && (succession == Succession::RealTime || earlier.client == later.client) {
                later.out.push((step(other, None), vec![1]));
            }
        }
    }
    changed
}

#[test]
fn the_same_holds_with_sessions_and_real_time() {
    let ids = [
        "strong_session_serializable",
        "strong_snapshot_isolation",
        "strong_session_snapshot_isolation",
        "strong_read_committed",
        "strong_session_read_committed",
    ];
    for (id, has_lists) in ids.into_iter().flat_map(|id| [(id, true), (id, false)]) {
        let model = IsolationModel::find(id).unwrap();
        let (mut found, mut violated) = (0, 0);
        for seed in 0..CASES / 3 {
            let all = if has_lists { play::<true> } else { play::<false> }(&mut Rng(seed));
            let report = offline(&with_order_as_reads(&all, model.succession), has_lists);
            let is_violated = report.allows(model.level().unwrap()) == Some(false);
            let verdict = online(&all, TransactionChecker::new(model, has_lists));
            assert!(verdict.is_ok() || is_violated, "{seed} {has_lists} {id}: {verdict:?}");
            found += u64::from(verdict.is_err());
            violated += u64::from(is_violated);
        }
        assert!(
            found > 0 && 100 * found >= 97 * violated,
            "{has_lists} {id}: {found} of {violated}"
        );
    }
}

#[test]
fn a_consistent_view_of_lists_has_no_cycle_with_one_antidependency() {
    use isolation::Kind::{GSingle, Internal, P4};
    let (model, mut skews) = (IsolationModel::find("consistent_view").unwrap(), 0);
    for seed in 0..CASES {
        let all = play::<true>(&mut Rng(seed));
        let report = offline(&all, true);
        let has = |kind| report.anomalies.iter().any(|it| it.kind == kind);
        if report.allows(Consistency::ReadCommitted) == Some(true) && !has(Internal) {
            let verdict = online(&all, TransactionChecker::new(model, true));
            let has_skew = has(GSingle) || has(P4);
            assert!(verdict.is_err() || !has_skew, "{seed}");
            // Of two appends that no transaction has read, each order may close such a cycle.
            let has_snapshots = report.allows(Consistency::SnapshotIsolation) == Some(true);
            assert!(verdict.is_ok() || !has_snapshots, "{seed}: {verdict:?}");
            skews += u64::from(has_skew);
        }
    }
    assert!(skews > CASES / 50, "{skews}");
}

#[test]
fn each_model_comes_before_those_that_it_implies() {
    for (place, model) in IsolationModel::ALL.into_iter().enumerate() {
        let earlier = &IsolationModel::ALL[..place];
        assert!(earlier.iter().all(|it| it.implies(model) || !model.implies(*it)), "{}", model.id);
    }
}
