//! The models against histories that textbooks and papers use to tell them apart.

use super::{History, Report, judge};
use crate::check::turns::finish;
use crate::check::{self, Judgement, Limits, Outcome, explain, linearizability};
use crate::service::{
    Consistency, KeyValue, KeyValueOp, KeyValueOut, MultiValue, MultiValueOp, MultiValueOut,
};
use Consistency::{
    Causal, Eventual, MonotonicReads, MonotonicWrites, Pram, ReadYourWrites, Sequential,
    WritesFollowReads,
};

/// Reads a history in the notation of the textbooks, a line for each process: `P1: W(x)1 R(y)0`. A read
/// of 0 finds nothing. The first operations of all processes come first, then the second ones, so that
/// every write is made before or while it is read.
fn history(text: &str) -> check::History<KeyValue> {
    let mut history = check::History::new();
    let lines: Vec<(&str, Vec<&str>)> = text
        .lines()
        .filter_map(|line| line.trim().split_once(": "))
        .map(|(process, ops)| (process, ops.split_whitespace().collect()))
        .collect();
    let longest = lines.iter().map(|(_, ops)| ops.len()).max().unwrap_or(0) as u64;
    for place in 0..longest {
        for (process, ops) in &lines {
            let Some(op) = ops.get(place as usize) else { continue };
            let (kind, rest) = op.split_once('(').expect(op);
            let (key, value) = rest.split_once(')').expect(op);
            let (op, out) = match kind {
                "W" => (KeyValueOp::Put(key.into(), value.into()), KeyValueOut::Ok),
                _ => {
                    let found = Some(value.into()).filter(|_| value != "0");
                    (KeyValueOp::Get(key.into()), KeyValueOut::Value(found))
                }
            };
            let call = history.call(process, op, 10 * place);
            history.close(call, Outcome::Done { out, at: 10 * place + 5 });
        }
    }
    history
}

fn report(text: &str) -> Report {
    finish(Report::new(&History::of(&history(text)), &Limits::default()))
}

/// The models that a history satisfies, apart from eventual consistency.
fn models(text: &str) -> Vec<Consistency> {
    report(text).satisfied().filter(|model| *model != Eventual).collect()
}

const ALL: [Consistency; 7] =
    [Sequential, Causal, Pram, ReadYourWrites, MonotonicReads, MonotonicWrites, WritesFollowReads];

#[test]
fn published_histories_get_their_published_verdicts() {
    for (source, text, strongest) in [
        (
            "Tanenbaum & van Steen, Distributed Systems, sequentially consistent",
            "P1: W(x)a
             P2: W(x)b
             P3: R(x)b R(x)a
             P4: R(x)b R(x)a",
            Sequential,
        ),
        (
            "the same, two readers that disagree about concurrent writes",
            "P1: W(x)a
             P2: W(x)b
             P3: R(x)b R(x)a
             P4: R(x)a R(x)b",
            Causal,
        ),
        (
            "the same, allowed by a causal store and not by a sequential one",
            "P1: W(x)a W(x)c
             P2: R(x)a W(x)b
             P3: R(x)a R(x)c R(x)b
             P4: R(x)a R(x)b R(x)c",
            Causal,
        ),
        (
            "Tanenbaum, Distributed Operating Systems, valid for PRAM and not for causal memory",
            "P1: W(x)1
             P2: R(x)1 W(x)2
             P3: R(x)1 R(x)2
             P4: R(x)2 R(x)1",
            Pram,
        ),
        (
            "Dekker's algorithm, in which both processes enter",
            "P1: W(x)1 R(y)0
             P2: W(y)1 R(x)0",
            Causal,
        ),
        (
            "Boehm & Adve 2008, independent reads of independent writes",
            "P1: W(x)1
             P2: W(y)1
             P3: R(x)1 R(y)0
             P4: R(y)1 R(x)0",
            Causal,
        ),
        (
            "Boehm & Adve 2008, write-to-read causality",
            "P1: W(x)1
             P2: R(x)1 W(y)1
             P3: R(y)1 R(x)0",
            Pram,
        ),
        (
            "Bouajjani et al. 2017, causal memory that does not converge",
            "P1: W(x)1 R(x)2
             P2: W(x)2 R(x)1",
            Causal,
        ),
        (
            "Bouajjani et al. 2017, causal and not sequential",
            "P1: W(x)1 R(y)0 W(y)1 R(x)1
             P2: W(x)2 R(y)0 W(y)2 R(x)2",
            Causal,
        ),
    ] {
        let expected: Vec<Consistency> =
            ALL.into_iter().filter(|model| strongest.includes(*model)).collect();
        let found = models(text);
        let missing = expected.iter().find(|model| !found.contains(model));
        assert_eq!(missing, None, "{source}");
        let stronger = found.iter().find(|model| model.includes(strongest) && **model != strongest);
        assert_eq!(stronger, None, "{source}");
    }
}

#[test]
fn histories_that_converge_but_are_no_causal_memory_are_refused() {
    for text in [
        // Bouajjani et al. 2017: causal convergence allows the first, weak causal consistency the second,
        // and nothing the third.
        "P1: W(z)1 W(x)1 W(y)1
         P2: W(x)2 R(z)0 R(y)1 R(x)2",
        "P1: W(x)1
         P2: W(x)2 R(x)1 R(x)2",
        "P1: W(x)1 W(y)1
         P2: R(y)1 W(x)2
         P3: R(x)2 R(x)1",
    ] {
        assert!(!models(text).contains(&Causal), "{text}");
    }
}

#[test]
fn each_session_guarantee_can_fail_alone() {
    for (text, broken) in [
        // A user does not see her own comment.
        ("P1: W(x)1 R(x)0", ReadYourWrites),
        // A user saw a comment, which is gone when the page is loaded again.
        ("P1: W(x)1\n P2: R(x)1 R(x)0", MonotonicReads),
    ] {
        let expected: Vec<Consistency> =
            ALL.into_iter().filter(|model| !model.includes(broken)).collect();
        assert_eq!(models(text), expected, "{text}");
    }
}

fn judgement_of(text: &str, promise: Consistency) -> Judgement {
    let history = history(text);
    let verdict = linearizability(&history, &Limits::default());
    let explanation = explain(&history, &verdict, |at| at.to_string());
    let judgement = Judgement::of_operations(verdict, explanation);
    let registers = History::of(&history);
    finish(judge(&history, &registers, promise, judgement, &Limits::default()))
}

#[test]
fn a_violation_lists_the_calls_that_show_it() {
    let text = "P1: W(y)7 W(x)1 W(y)8\n P2: R(y)7 R(x)1 R(x)0";
    let judgement = judgement_of(text, MonotonicReads);
    assert_eq!(judgement.kept, Some(false));
    assert_eq!(
        judgement.explanation,
        [
            "Not monotonic reads: P2 no longer sees what it had read before.",
            "  P2 get x → 1",
            "  P2 get x → absent",
            "The strongest models that the answers satisfy, each by itself: read your writes, monotonic \
             writes and writes follow reads.",
        ]
    );
    assert_eq!(judgement.title(), "not monotonic reads");
}

#[test]
fn a_kept_promise_names_the_next_violated_model() {
    let judgement = judgement_of("P1: W(x)1 W(x)2 R(x)2\n P2: R(y)0 R(x)1 R(x)1 R(x)2", Eventual);
    assert_eq!(judgement.kept, Some(true));
    assert_eq!(judgement.explanation[0], "As promised: eventual.");
    assert_eq!(
        judgement.explanation[1],
        "The strongest models that the answers satisfy: sequential and eventual."
    );
    let judgement = judgement_of("P1: W(x)1 R(y)0\n P2: W(y)1 R(x)0", Causal);
    assert_eq!(judgement.kept, Some(true));
    assert_eq!(judgement.explanation[2], "Not sequential: no single order explains these answers.");
    assert_eq!(judgement.explanation.len(), 7, "{:?}", judgement.explanation);
}

/// Two guarantees can hold one at a time and not together: a reader sees two writes of a client in the wrong
/// order. Reads alone would fit the order 2, 1, and writes alone do not say what was read first.
#[test]
fn guarantees_that_hold_each_by_itself_can_fail_together() {
    let text = "P1: W(x)1 W(x)2\n P2: R(y)0 R(x)2 R(x)1";
    let found = models(text);
    assert!(found.contains(&MonotonicReads) && found.contains(&MonotonicWrites), "{found:?}");
    assert!(!found.contains(&Pram), "{found:?}");
    let explanation = judgement_of(text, Eventual).explanation;
    assert_eq!(explanation[2], "Not PRAM: P2 sees writes of one client in the wrong order.");
}

#[test]
fn reading_an_unwritten_value_satisfies_no_model() {
    let judgement = judgement_of("P1: W(x)1 R(x)3", Eventual);
    assert_eq!(judgement.kept, Some(false));
    assert_eq!(
        judgement.explanation[0],
        "Not eventual: P1 read a value of x that was never written."
    );
    assert!(models("P1: W(x)1 R(x)3").is_empty());
}

#[test]
fn after_a_quiet_phase_all_clients_have_to_read_the_same() {
    let mut history = History::of(&history("P1: W(x)1 W(x)2 R(x)1 R(x)1\n P2: R(x)0 R(x)1 R(x)2"));
    assert_eq!(kept(&history, Eventual), None, "the copies may still be on their way");
    history.settle(|call| call >= 5);
    assert_eq!(kept(&history, Eventual), Some(false));
    history.settle(|call| call >= 6);
    assert_eq!(kept(&history, Eventual), None, "P2 has not read since");
}

fn kept(history: &History, model: Consistency) -> Option<bool> {
    match finish(super::models::judge(history, model, &mut 1_000)) {
        super::Finding::Satisfied => Some(true),
        super::Finding::Violated(_) => Some(false),
        _ => None,
    }
}

#[test]
fn siblings_are_not_sequential_but_can_converge() {
    let after_reads = |answers: [&[&str]; 2]| {
        let mut calls = check::History::<MultiValue>::new();
        let writes =
            ["1", "2"].map(|it| (MultiValueOp::Put("x".into(), it.into()), MultiValueOut::Ok));
        let reads = answers.map(|values| {
            let values = values.iter().map(|&value| value.into()).collect();
            (MultiValueOp::Get("x".into()), MultiValueOut::Values(values))
        });
        for (at, (op, out)) in (0..).zip(writes.into_iter().chain(reads)) {
            let call = calls.call(["c1", "c2"][at as usize % 2], op, 2 * at);
            calls.close(call, Outcome::Done { out, at: 2 * at + 1 });
        }
        let mut history = History::of(&calls);
        history.settle(|call| call >= 2);
        [Sequential, Causal, Eventual].map(|model| kept(&history, model))
    };
    assert_eq!(after_reads([&["1", "2"], &["2", "1"]]), [Some(false), None, Some(true)]);
    assert_eq!(after_reads([&["1", "2"], &["2"]]), [Some(false), None, Some(false)]);
}
