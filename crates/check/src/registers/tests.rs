//! The models against histories that textbooks and papers use to tell them apart.

use super::{Finding, History, Report, judge};
use crate::turns::finish;
use crate::{Judgement, Limits, Outcome, explain, linearizability};
use Consistency::{
    Causal, Eventual, MonotonicReads, MonotonicWrites, Pram, ReadYourWrites, Sequential,
    WritesFollowReads,
};
use interleave_model::spec::{
    Consistency, KeyValue, KeyValueOp, KeyValueOut, MultiValue, MultiValueOp, MultiValueOut,
};

/// Reads a history in the notation of the textbooks, a line for each process: `P1: W(x)1 R(y)0`. A read
/// of 0 finds nothing, and `A(x)a` appends. The first operations of all processes come first, then the second ones, so that
/// every write is made before or while it is read.
fn history(text: &str) -> crate::History<KeyValue> {
    let mut history = crate::History::new();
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
                "A" => (KeyValueOp::Append(key.into(), value.into()), KeyValueOut::Ok),
                _ => {
                    let found = (value != "0").then(|| value.into());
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
    finish(Report::new(&History::of(&history(text)), Eventual, &Limits::default()))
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

/// The session guarantees that a history violates.
fn violated_guarantees(text: &str) -> Vec<Consistency> {
    let satisfied = models(text);
    ALL[3..].iter().copied().filter(|model| !satisfied.contains(model)).collect()
}

/// Asserts that each history violates this guarantee and no other, and every model that implies it.
fn assert_only_violates(guarantee: Consistency, texts: &[&str]) {
    for text in texts {
        assert_eq!(violated_guarantees(text), [guarantee], "{text}");
        for model in ALL.into_iter().filter(|model| model.includes(guarantee)) {
            assert_eq!(judgement_of(text, model).kept, Some(false), "{model:?}: {text}");
        }
    }
}

#[test]
fn classic_violations_of_read_your_writes() {
    assert_only_violates(
        ReadYourWrites,
        &[
            // Terry et al. 1994: a user changes her password, and the old one is still valid.
            "P1: W(password)old W(password)new R(password)old",
            "P1: W(password)old\n P2: R(password)old W(password)new R(password)old",
            // Kleppmann 2017, figure 5-3: a user does not see her own comment.
            "P1: W(comment)1 R(comment)0",
            "P1: W(x)1 W(y)1 R(z)0 R(x)0",
            "P1: A(x)a A(x)b R(x)a",
        ],
    );
}

#[test]
fn classic_violations_of_monotonic_reads() {
    assert_only_violates(
        MonotonicReads,
        &[
            // Terry et al. 1994: a meeting appears in a calendar and disappears again.
            "P1: W(meeting)1\n P2: R(meeting)1 R(meeting)0",
            "P1: W(x)1\n P2: W(y)1\n P3: R(x)1 R(y)1 R(x)0",
            // One of two concurrent writes is the older one, whichever it is.
            "P1: W(x)1\n P2: W(x)2\n P3: R(x)1 R(x)2 R(x)1",
            "P1: A(x)a A(x)b\n P2: R(x)ab R(x)a",
        ],
    );
}

#[test]
fn classic_violations_of_monotonic_writes() {
    assert_only_violates(
        MonotonicWrites,
        &[
            // Terry et al. 1994: an application arrives without the library that it needs.
            "P1: W(library)2 W(application)2\n P2: R(application)2 R(library)0",
            "P1: W(library)1 W(library)2 W(application)2\n P2: R(application)2 R(library)1",
            "P1: A(x)a A(x)b\n P2: R(x)b",
            "P1: A(x)a A(x)b\n P2: R(x)ba",
        ],
    );
}

#[test]
fn classic_violations_of_writes_follow_reads() {
    assert_only_violates(
        WritesFollowReads,
        &[
            // Terry et al. 1994: a reply on a bulletin board arrives without its article.
            "P1: W(article)1\n P2: R(article)1 W(reply)1\n P3: R(reply)1 R(article)0",
            // The same paper: the correction of an entry is replaced by the faulty entry.
            "P1: W(entry)faulty\n P2: R(entry)faulty W(entry)right\n P3: R(entry)right R(entry)faulty",
            "P1: W(x)1 W(x)2\n P2: R(x)2 W(y)1\n P3: R(y)1 R(x)1",
            "P1: W(x)1\n P2: R(x)1 W(y)1\n P3: R(y)1 W(z)1\n P4: R(z)1 R(x)0",
            "P1: A(x)a\n P2: R(x)a A(x)b\n P3: R(x)ba",
        ],
    );
}

/// The reader goes back in time, and it sees the second version of a file replaced by the first
/// (Terry et al. 1994).
#[test]
fn reading_two_writes_of_a_client_in_reverse_violates_two_guarantees() {
    let text = "P1: W(x)1 W(x)2\n P2: R(x)2 R(x)1";
    assert_eq!(violated_guarantees(text), [MonotonicReads, MonotonicWrites]);
}

#[test]
fn stale_and_concurrent_values_violate_no_guarantee() {
    for text in [
        "P1: W(x)1 W(x)2\n P2: R(x)0 R(x)1 R(x)1",
        "P1: W(x)1 W(y)1\n P2: R(x)0 R(y)1 R(x)1",
        "P1: W(x)1 R(x)2\n P2: W(x)2",
        "P1: W(x)1 W(x)2 W(x)1\n P2: R(x)1 R(x)2 R(x)1",
        "P1: W(x)1 W(y)1\n P2: W(x)2\n P3: R(y)1 R(x)2",
        // This is not causal, but no single guarantee leads from x to z.
        "P1: W(x)1 W(y)1\n P2: R(y)1 W(z)1\n P3: R(z)1 R(x)0",
    ] {
        assert_eq!(violated_guarantees(text), [], "{text}");
    }
}

#[test]
fn a_stale_read_is_sequential_but_not_linearizable() {
    let text = "P1: W(x)1\n P2: R(y)0 R(x)0";
    assert_eq!(judgement_of(text, Consistency::Linearizable).kept, Some(false));
    assert_eq!(judgement_of(text, Sequential).kept, Some(true));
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
            "  P1 put x 1 → ok",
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

#[test]
fn a_missing_cause_is_shown_with_the_reads_that_lead_to_it() {
    let text = "P1: W(x)1 W(z)1\n P2: R(z)0 R(x)1 W(y)1\n P3: R(z)0 R(z)0 R(y)1 R(x)0";
    assert_eq!(
        judgement_of(text, WritesFollowReads).explanation[..6],
        [
            "Not writes follow reads: P3 sees a write, but not after the writes that its writer had read.",
            "  P1 put x 1 → ok",
            "  P2 get x → 1",
            "  P2 put y 1 → ok",
            "  P3 get y → 1",
            "  P3 get x → absent",
        ]
    );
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
    let Report(findings) = finish(Report::new(history, model, &Limits::default()));
    match findings.into_iter().find(|(judged, _)| *judged == model)?.1 {
        Finding::Satisfied => Some(true),
        Finding::Violated(_) => Some(false),
        _ => None,
    }
}

#[test]
fn siblings_are_not_sequential_but_can_converge() {
    let after_reads = |answers: [&[&str]; 2]| {
        let mut calls = crate::History::<MultiValue>::new();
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
    assert_eq!(after_reads([&["1", "3"], &["1", "3"]]), [Some(false), None, Some(false)]);
}
