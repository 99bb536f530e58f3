//! The checker against the textbook's examples, their repairs, and every serial order.

use std::rc::Rc;

use super::{History, Kind, Report, Status, Transaction, explain, judge};
use crate::{Judgement, Limits};
use interleave_model::spec::Consistency::{
    MonotonicAtomicView, ReadCommitted, ReadUncommitted, RepeatableRead, Serializable,
    SnapshotIsolation, StrictSerializable,
};
use interleave_model::spec::{Access, Consistency, Found, Predicate, Statement};

/// How the checker learns which write a read returned.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Evidence {
    /// The store numbers its versions.
    Versions,
    /// From the values.
    Values,
}

/// Reads a history in the notation of the papers: `r1:x=10 w2:x=11 c2 c1`. Initially, x = 10 and y
/// = 20. `r1:x` finds nothing, `d1:x` deletes, `s1:=30[z=30]` is a scan with the rows that it
/// selected, `a1` is a rollback. Each word is a call that is answered at once.
fn history(text: &str, evidence: Evidence) -> History {
    let mut history = History::new();
    let mut made: Vec<(&str, Option<&str>)> = Vec::new();
    for (key, value) in [("x", "10"), ("y", "20")] {
        history.given(key, value);
    }
    let found = |made: &[(&str, Option<&str>)], key: &str, value: Option<&str>| match evidence {
        Evidence::Values => Found::Value(value.map(Rc::from)),
        Evidence::Versions => {
            let number = made.iter().rposition(|known| *known == (key, value));
            Found::Version(number.map_or(0, |number| 1 + number as u64))
        }
    };
    for (at, word) in text.split_whitespace().enumerate() {
        let (head, what) = word.split_once(':').unwrap_or((word, ""));
        let (kind, session) = head.split_at(1);
        let (key, value) = match what.split_once('=') {
            Some((key, value)) => (key, Some(value)),
            None => (what, None),
        };
        let statement = match kind {
            "b" => Statement::Begin,
            "c" => Statement::Commit,
            "a" => Statement::Abort,
            "r" => {
                let found = found(&made, key, value);
                Statement::Access(Access::Read { key: key.into(), found })
            }
            "w" | "d" => {
                made.push((key, value));
                let version = (evidence == Evidence::Versions).then_some(made.len() as u64);
                let value = value.map(Rc::from);
                Statement::Access(Access::Write { key: key.into(), value, version })
            }
            _ => {
                let (predicate, rows) = what.strip_suffix(']').unwrap().split_once('[').unwrap();
                let rows = rows.split(',').filter_map(|row| row.split_once('='));
                let rows = rows.map(|(key, value)| (key.into(), found(&made, key, Some(value))));
                let predicate = Predicate::parse(predicate).unwrap();
                Statement::Access(Access::Scan { predicate, rows: rows.collect() })
            }
        };
        let at = 2 * at as u64;
        history.call(&format!("c{session}"), [Statement::Begin, statement], at, Some(at + 1));
    }
    history
}

fn report(text: &str, evidence: Evidence) -> Report {
    let report = judge(&history(text, evidence), &Limits::default());
    assert_eq!(report.undecided, [], "{text}");
    report
}

/// Checks that the history shows this anomaly, however the checker learns of it, that these are the
/// strongest levels that explain it, and that the repaired history is serializable.
fn shows(kind: Kind, text: &str, levels: &[Consistency], repaired: &str) {
    for evidence in [Evidence::Versions, Evidence::Values] {
        let found = report(text, evidence);
        let anomaly = found.anomalies.iter().find(|anomaly| anomaly.kind == kind);
        let anomaly =
            anomaly.unwrap_or_else(|| panic!("{evidence:?} {text}: {:?}", found.anomalies));
        assert!(!anomaly.explanation.is_empty() && !anomaly.transactions.is_empty());
        assert_eq!(found.levels(), levels, "{evidence:?} {text}: {:?}", found.anomalies);
        assert_eq!(found.order, None);
        let repaired = report(repaired, evidence);
        assert_eq!(repaired.anomalies, [], "{evidence:?}");
        assert_eq!(repaired.levels(), [StrictSerializable]);
        assert!(repaired.order.is_some());
    }
}

#[test]
fn nothing_is_serializable() {
    assert_eq!(report("", Evidence::Values).levels(), [StrictSerializable]);
}

#[test]
fn dirty_writes_make_a_mix_of_two() {
    let text = "w1:x=11 w2:x=12 w2:y=22 c2 w1:y=21 c1 r3:x=12 r3:y=21 c3";
    let found = report(text, Evidence::Versions);
    assert_eq!(found.anomalies[0].kind, Kind::G0);
    assert_eq!(found.levels(), []);
    // Values alone show only that no order explains them.
    let found = report(text, Evidence::Values);
    assert_eq!(found.allows(Serializable), Some(false));
    let text = "w1:x=11 w1:y=21 c1 w2:x=12 w2:y=22 c2 r3:x=12 r3:y=22 c3";
    assert_eq!(report(text, Evidence::Versions).levels(), [StrictSerializable]);
    assert_eq!(report(text, Evidence::Values).levels(), [StrictSerializable]);
}

#[test]
fn an_aborted_read_is_an_anomaly() {
    let text = "w1:x=101 r2:x=101 a1 c2";
    shows(Kind::G1a, text, &[ReadUncommitted], "w1:x=101 r2:x=10 a1 c2");
}

#[test]
fn an_intermediate_read_is_an_anomaly() {
    let text = "w1:x=101 r2:x=101 w1:x=11 c1 c2";
    shows(Kind::G1b, text, &[ReadUncommitted], "w1:x=101 w1:x=11 c1 r2:x=11 c2");
}

#[test]
fn information_does_not_flow_in_a_circle() {
    let text = "w1:x=11 w2:y=22 r1:y=22 r2:x=11 c1 c2";
    shows(Kind::G1c, text, &[ReadUncommitted], "w1:x=11 w2:y=22 r1:y=20 c1 r2:x=11 c2");
}

#[test]
fn an_observed_transaction_must_not_vanish() {
    let text = "w1:x=11 w1:y=19 r3:x=11 r3:y=20 c1 c3";
    shows(Kind::Otv, text, &[ReadCommitted], "w1:x=11 w1:y=19 c1 r3:x=11 r3:y=19 c3");
}

#[test]
fn two_scans_see_one_moment() {
    let text = "s1:=30[] w2:z=30 c2 s1:%3[z=30] c1";
    shows(Kind::Pmp, text, &[RepeatableRead], "s1:=30[] w2:z=30 c2 s1:%3[] c1 s3:%3[z=30] c3");
}

#[test]
fn an_update_is_not_lost() {
    let text = "r1:x=10 r2:x=10 w1:x=11 c1 w2:x=12 c2";
    shows(Kind::P4, text, &[MonotonicAtomicView], "r1:x=10 w1:x=11 c1 r2:x=11 w2:x=12 c2");
}

#[test]
fn a_snapshot_is_not_skewed() {
    let text = "r1:x=10 w2:x=12 w2:y=18 c2 r1:y=18 c1";
    shows(Kind::GSingle, text, &[MonotonicAtomicView], "r1:x=10 w2:x=12 w2:y=18 c2 r1:y=20 c1");
}

#[test]
fn a_snapshot_allows_write_skew() {
    let text = "r1:x=10 r1:y=20 r2:x=10 r2:y=20 w1:x=11 w2:y=21 c1 c2";
    let repaired = "r1:x=10 r1:y=20 w1:x=11 c1 r2:x=11 r2:y=20 w2:y=21 c2";
    shows(Kind::G2Item, text, &[SnapshotIsolation], repaired);
}

#[test]
fn a_predicate_allows_write_skew_where_rows_are_locked() {
    let text = "s1:%3[] s2:%3[] w1:z=30 w2:v=42 c1 c2";
    let repaired = "s1:%3[] w1:z=30 c1 s2:%3[z=30] w2:v=42 c2";
    shows(Kind::G2, text, &[RepeatableRead, SnapshotIsolation], repaired);
}

#[test]
fn an_observer_shows_what_two_writers_alone_do_not() {
    // Fekete, O'Neil & O'Neil, *A read-only transaction anomaly under snapshot isolation*, 2004.
    let text = "r2:x=10 r2:y=20 r1:y=20 w1:y=40 c1 r3:x=10 r3:y=40 c3 w2:x=-1 c2";
    for evidence in [Evidence::Versions, Evidence::Values] {
        let found = report(text, evidence);
        assert_eq!(found.levels(), [SnapshotIsolation]);
        assert_eq!(found.anomalies[0].transactions.len(), 3);
        let without = report("r2:x=10 r2:y=20 r1:y=20 w1:y=40 c1 w2:x=-1 c2", evidence);
        assert_eq!(without.levels(), [StrictSerializable]);
    }
}

fn explanation(text: &str, level: Consistency) -> Vec<String> {
    explain(&history(text, Evidence::Versions), &report(text, Evidence::Versions), level)
}

#[test]
fn an_anomaly_is_reported_with_its_reasons() {
    let text = "r1:x=10 r2:x=10 w1:x=11 c1 w2:x=12 c2";
    assert_eq!(
        explanation(text, SnapshotIsolation),
        [
            "Not snapshot isolation: lost update (P4) of T1 and T2.",
            "  T2 read x = 10 and did not see that T1 wrote x = 11.",
            "  T1 wrote x = 11, and then T2 wrote x = 12.",
            "So each of the two would have to come before the other.",
            "  T1 of c1 read x = 10, wrote x = 11, committed",
            "  T2 of c2 read x = 10, wrote x = 12, committed",
        ]
    );
    assert_eq!(
        explanation(text, ReadCommitted),
        [
            "Read committed, which allows this: lost update (P4) of T1 and T2.",
            "  T2 read x = 10 and did not see that T1 wrote x = 11.",
            "  T1 wrote x = 11, and then T2 wrote x = 12.",
            "So each of the two would have to come before the other.",
            "  T1 of c1 read x = 10, wrote x = 11, committed",
            "  T2 of c2 read x = 10, wrote x = 12, committed",
        ]
    );
}

#[test]
fn an_order_lists_the_accesses_of_each_transaction() {
    assert_eq!(
        explanation("s1:=30[] w2:z=30 d2:x c2 r1:y=20 c1 r3:x a3", Serializable),
        [
            "Serializable: as if 2 transactions ran in this order.",
            "  T1 of c1 looked for =30, read y = 20, committed",
            "  T2 of c2 wrote z = 30, deleted x, committed",
        ]
    );
}

#[test]
fn transactions_may_have_names() {
    let mut history = history("r1:x=10 r2:x=10 w1:x=11 c1 w2:x=12 c2", Evidence::Versions);
    history.rename(1, "T7");
    let report = judge(&history, &Limits::default());
    let lines = explain(&history, &report, SnapshotIsolation);
    assert_eq!(lines[0], "Not snapshot isolation: lost update (P4) of T1 and T7.");
    assert!(lines[1].starts_with("  T7 read x = 10"));
}

#[test]
fn calls_that_contradict_each_other_are_known() {
    let text = "b1 r1:x=10 r1:y=20 b2 r2:x=10 r2:y=20 w1:x=11 w2:y=21 c1 c2";
    let history = history(text, Evidence::Versions);
    let report = judge(&history, &Limits::default());
    let judgement = Judgement::of_transactions(&history, &report, Serializable);
    assert!(judgement.because().contains("wrote x = 11, committed. T2 of c2"));
    assert_eq!((judgement.kept, judgement.shown), (Some(false), vec![Kind::G2Item]));
    let words: Vec<&str> = text.split(' ').collect();
    let against: Vec<&str> = judgement.against.iter().map(|&call| words[call]).collect();
    assert_eq!(against, ["r1:x=10", "r1:y=20", "w1:x=11", "r2:x=10", "r2:y=20", "w2:y=21"]);
}

#[test]
fn a_transaction_without_an_end_counts_if_it_was_seen() {
    let found = report("r1:x=10 w1:x=11 w1:y=21", Evidence::Versions);
    assert_eq!(found.committed, [false]);
    let found = report("w1:x=11 w1:y=21 r2:x=11 r2:y=20 c2", Evidence::Versions);
    assert_eq!(found.committed, [true, true]);
    assert_eq!(found.levels(), [ReadCommitted]);
}

#[test]
fn a_write_without_an_answer_may_be_the_one_that_was_read() {
    let read = |number| Access::Read { key: "x".into(), found: Found::Version(number) };
    let write = |version| Access::Write { key: "x".into(), value: Some("1".into()), version };
    for (answered, levels) in [(false, vec![StrictSerializable]), (true, Vec::new())] {
        let mut history = History::new();
        let answer = answered.then_some(2);
        history.call("c1", [Statement::Access(write(answer))], 0, answer);
        history.call("c2", [Statement::Access(write(Some(3)))], 3, Some(4));
        history.call("c3", [Statement::Access(read(1))], 5, Some(6));
        assert_eq!(judge(&history, &Limits::default()).levels(), levels);
    }
}

#[test]
fn too_much_work_is_undecided() {
    // Nothing says which of the two writes came first.
    let text = "w1:x=11 c1 w2:x=12 c2 r3:x=11 c3";
    let report = judge(&history(text, Evidence::Values), &Limits { states: 0 });
    assert_eq!(report.allows(Serializable), None);
    assert!(explain(&History::new(), &report, Serializable)[0].starts_with("Undecided"));
}

#[test]
fn a_value_that_was_written_twice_says_less_but_not_nothing() {
    let text = "w1:x=1 c1 w2:x=1 c2 w3:x=2 c3 r4:x=1 r4:x=2 c4";
    let found = judge(&history(text, Evidence::Values), &Limits::default());
    for level in [RepeatableRead, SnapshotIsolation, Serializable, StrictSerializable] {
        assert_eq!(found.allows(level), Some(false), "{:?}", found.anomalies);
    }
    // A weaker level may allow it, but nothing shows which write was read.
    assert_eq!(found.allows(ReadCommitted), None);
    assert_eq!(found.levels(), []);
    let text = "w1:x=1 c1 w2:x=1 c2 w3:x=2 c3 r4:x=2 r4:x=2 c4 w4:x=1 c4 r5:x=1 c5";
    assert_eq!(report(text, Evidence::Values).levels(), [StrictSerializable]);
}

/// A key and what was appended to it or, if it was read, the whole list.
type Step<'a> = (&'a str, Result<&'a str, &'a [&'a str]>);

/// Transactions that run at the same time.
fn at_once(transactions: &[&[Step<'_>]]) -> Report {
    let mut history = History::new();
    for (place, steps) in transactions.iter().enumerate() {
        let accesses = steps.iter().map(|(key, step)| match step {
            Ok(element) => Access::Append { key: (*key).into(), element: (*element).into() },
            Err(list) => {
                let list = list.iter().map(|element| Rc::from(*element)).collect();
                Access::Read { key: (*key).into(), found: Found::List(list) }
            }
        });
        let accesses: Vec<Access> = accesses.collect();
        history.add(Transaction {
            session: format!("c{place}").into(),
            began_at: 0,
            ended_at: Some(1),
            status: Status::Committed,
            calls: vec![place; accesses.len()],
            accesses,
            last_call: place,
        });
    }
    judge(&history, &Limits::default())
}

#[test]
fn snapshots_have_to_fit_whatever_order_unread_elements_have() {
    // Two transactions append to `x` and find `y` empty, two the other way round. The two that
    // append to the same list cannot overlap, so the second would have seen the other list filled.
    let [none, one, two] = [Err(&[][..]), Ok("1"), Ok("2")];
    let found = at_once(&[
        &[("x", one), ("y", none)],
        &[("x", two), ("y", none)],
        &[("y", one), ("x", none)],
        &[("y", two), ("x", none)],
    ]);
    assert_eq!(found.allows(SnapshotIsolation), Some(false), "{:?}", found.anomalies);
    let found = at_once(&[&[("x", one), ("y", none)], &[("y", one), ("x", none)]]);
    assert_eq!(found.levels(), [SnapshotIsolation]);
}

#[test]
fn a_cycle_of_thousands_is_a_violation() {
    const COUNT: usize = 3_000;
    let keys: Vec<String> = (0..=COUNT).map(|key| format!("k{}", key % COUNT)).collect();
    let seen: &[&str] = &["1"];
    for (list, forbidding) in [(&[][..], Serializable), (seen, ReadCommitted)] {
        let steps = keys.windows(2).map(|pair| [(&*pair[0], Ok("1")), (&*pair[1], Err(list))]);
        let steps: Vec<_> = steps.collect();
        let transactions: Vec<&[_]> = steps.iter().map(|steps| &steps[..]).collect();
        let found = at_once(&transactions);
        assert_eq!(found.allows(forbidding), Some(false));
        assert_eq!(found.allows(StrictSerializable), Some(false));
        assert!(found.anomalies.iter().any(|anomaly| anomaly.transactions.len() == COUNT));
    }
}
