//! Histories that can be checked by hand.

use std::rc::Rc;

use super::*;
use crate::rng::Rng;
use crate::{History, Limits, Outcome, Verdict, linearizability};
use interleave_model::spec::KeyValueOp::{Cas, Get, Put};
use interleave_model::spec::workloads::*;
use interleave_model::spec::{KeyValue, KeyValueOut, Service};

/// Judges steps that `;` separates: `c1 add 2 -> ok` is a whole call, `c1 add 2` its beginning, and
/// `c1 -> ok` or `c1 -> refused` its end. At `settle`, all that was acknowledged has settled.
fn judge<S: Service>(
    mut checker: impl Checker<Op = S::Op, Out = S::Out>,
    out: fn(&str) -> S::Out,
    steps: &str,
) -> String {
    let (mut open, mut settled) = (std::collections::BTreeMap::new(), None);
    for (now, step) in (1..).zip(steps.split("; ")) {
        if step == "settle" {
            settled = Some(now);
            continue;
        }
        let (request, answer) = step.split_once(" -> ").unwrap_or((step, ""));
        let words = Vec::from_iter(request.split(' '));
        let (client, begins) = (words[0], words.len() > 1);
        if begins {
            open.insert(client, (S::parse(&words[1..]).unwrap(), now, settled));
        }
        let (server, &(ref op, called_at, settled)) = (&client.replace('c', "n"), &open[client]);
        let call = Call { client, server, op, called_at, now, settled };
        if begins {
            checker.begin(&call);
        }
        let verdict = match answer {
            "" => Ok(()),
            "refused" => checker.refuse(&call),
            _ => checker.answer(&call, &out(answer)),
        };
        match verdict {
            Ok(()) => {}
            Err(Anomaly::Wrong(why)) => return why,
            Err(Anomaly::Lost(why)) => return format!("lost: {why}"),
            Err(Anomaly::Misfit) => return "misfit".to_string(),
            Err(Anomaly::Undecided(_)) => return "undecided".to_string(),
        }
    }
    "right".to_string()
}

/// Checks lines of the form `steps => verdict`.
fn check<S: Service>(
    checker: impl Checker<Op = S::Op, Out = S::Out>,
    out: fn(&str) -> S::Out,
    table: &str,
) {
    for line in table.trim().lines() {
        let (steps, verdict) = line.trim().split_once(" => ").unwrap();
        assert_eq!(judge::<S>(checker.clone(), out, steps), verdict, "{steps}");
    }
}

#[test]
fn echo() {
    let table = "
        c1 echo a -> a; c1 echo b -> b => right
        c1 echo a -> a; c1 echo b -> a => c1 sent “b”, but n1 answers “a”";
    check::<Echo>(EchoChecker, |text| Rc::from(text), table);
}

#[test]
fn unique_ids() {
    let table = r#"
        c1 generate -> 1; c2 generate -> "1"; c1 generate -> [1] => right
        c1 generate -> 1; c2 generate -> 1 => n2 gives c2 the id 1, which c1 already has
        c1 generate -> 1; c1 generate -> 2; c1 generate -> 1 => n1 gives c1 the id 1 a second time"#;
    check::<UniqueIds>(UniqueIdsChecker::default(), |id| Rc::from(id), table);
}

#[test]
fn broadcast() {
    let out = |it: &str| (it != "ok").then(|| it.split(' ').flat_map(str::parse).collect());
    let table = "
        c1 broadcast 7 -> ok; c2 read -> none; settle; c2 read -> 7 => right
        c1 broadcast 7; settle; c2 read -> none; c2 read -> 7 => right
        c1 broadcast 7 -> ok; c2 read; settle; c2 -> none => right
        c1 broadcast 7 -> ok; c2 broadcast 7 -> refused; c2 read -> 7 => right
        c1 broadcast 7 -> ok; settle; c3 read -> none => lost: c1's 7 was acknowledged, but n3 lacks it long afterwards
        c1 broadcast 7; c2 read -> 7; settle; c3 read -> none => lost: c2 has read 7, but n3 lacks it long afterwards
        c1 read -> 7; c1 broadcast 7 -> ok => n1 lists 7, which nobody has broadcast
        c1 broadcast 7 -> refused; c2 read -> 7 => n2 lists 7, whose broadcast was refused
        c1 broadcast 7; c2 read -> 7; c1 -> refused => n1 refuses c1's 7, although c2 has read 7
        c1 broadcast 7 -> ok; c2 read -> 7 7 => n2 lists 7 twice
        c1 read -> ok => misfit";
    check::<Broadcast>(SetChecker::of_broadcasts(), out, table);
}

#[test]
fn counter() {
    let table = "
        c1 add 2 -> ok; c2 add 3 -> ok; c3 read -> 0; c3 read -> 3; settle; c3 read -> 5 => right
        c1 add 2 -> ok; c2 add 3; settle; c3 read -> 2; c3 read -> 5 => right
        c1 add 2 -> ok; c2 add 3; settle; c3 read -> 3 => c3 reads 3 at n3, which the additions cannot add up to
        c1 add 2 -> ok; c2 read -> 4 => c2 reads 4 at n2, but clients have added only 2
        c1 add 2; c2 read -> 2; c1 -> refused => n1 refuses c1's addition of 2, but nothing else explains that c2 reads 2
        c1 add -2; c2 read -> -2; c3 add -2 -> ok; c1 -> refused => n1 refuses c1's addition of -2, but nothing else explains that c2 reads -2
        c1 add 2; c3 add 2; c2 read -> 2; c1 -> refused => right
        c1 add 2; c3 add 2; c2 read -> 2; c1 -> refused; c3 -> refused => n3 refuses c3's addition of 2, but nothing else explains that c2 reads 2
        c1 add 2 -> refused; c2 read -> 2 => c2 reads 2 at n2, but clients have added only 0
        c1 add 2 -> ok; c2 add 3 -> ok; settle; c2 read -> 3 => lost: c2 reads 3 at n2, long after a total of 5 was acknowledged
        c1 read -> -1 => c1 reads -1 at n1, which the additions cannot add up to
        c1 add 5 -> ok; c2 add -2 -> ok; c3 read -> -2; c1 add -4; settle; c3 read -> -1; c3 read -> 3 => right
        c1 add 5 -> ok; c2 add -2 -> ok; settle; c3 read -> 5 => lost: c3 reads 5 at n3, long after a total of 3 was acknowledged
        c1 add 2 -> 2 => misfit";
    check::<PnCounter>(CounterChecker::default(), |it| it.parse().ok(), table);

    let many = ["c1 add 4; c2 add 6 -> ok"; 500].join("; ");
    let table = format!("
        {many}; c3 read -> 0; c3 read -> 2498; c3 read -> 4996 => right
        {many}; c3 read -> 2499 => c3 reads 2499 at n3, which the additions cannot add up to
        {many}; c3 read -> 4998 => c3 reads 4998 at n3, which the additions cannot add up to
        {many}; settle; c3 read -> 3006 => c3 reads 3006 at n3, which the additions cannot add up to");
    check::<PnCounter>(CounterChecker::default(), |it| it.parse().ok(), &table);
}

#[test]
fn key_value() {
    let out = |it: &str| match it {
        "ok" => KeyValueOut::Ok,
        "mismatch" => KeyValueOut::Mismatch,
        value => KeyValueOut::Value((value != "absent").then(|| value.into())),
    };
    let table = "
        c1 put x 1; c2 get x -> absent; c2 get x -> 1; c2 get y -> absent => right
        c1 put x 1 -> ok; c2 get x; c1 put x 2 -> ok; c2 -> 1 => right
        c1 put x 1 -> ok; c2 get x -> absent => c2 finds no x at n2, although c1's x = 1 was already acknowledged
        c1 put x 1 -> ok; c1 put x 2; c2 get x -> 2; c3 get x -> 1 => c3 reads x = 1 at n3, although c2 has already read x = 2
        c1 put x 1 -> ok; c1 cas x 1 2; c2 cas x 1 3 -> ok; c1 -> ok => c1 replaces x = 1 at n1, although c2's x = 3 was already acknowledged
        c1 put x 1 -> ok; c2 cas x 1 2 -> mismatch => c2 hears that x is not 1 at n2, although c1's x = 1 was already acknowledged
        c1 put x 1 -> ok; c2 put x 2 -> ok; c3 get x -> 1 => c3 reads x = 1 at n3, although c2's newer x = 2 was already acknowledged
        c1 put x 1 -> refused; c2 get x -> 1 => c2 reads x = 1 at n2, which no order of the calls explains";
    check::<KeyValue>(KeyValueChecker::default(), out, table);

    let long = ["c1 put x 1 -> ok; c1 get x -> 1"; 500].join("; ");
    let table = format!("
        {long} => right
        {long}; c2 get x -> 7 => c2 reads x = 7 at n2, which no order of the calls explains
        c3 put x 7; {long}; c2 get x -> 7 => right
        c3 put x 7; {long}; c3 -> ok; c2 get x -> 7; c2 get x -> 1 => c2 reads x = 1 at n2, although c2 has already read x = 7");
    check::<KeyValue>(KeyValueChecker::default(), out, &table);
}

/// A correct store takes each call at a random moment, and leaves some calls without an answer. Then
/// one read gets a random value.
#[test]
fn windows_find_exactly_what_a_search_through_all_calls_finds() {
    let (mut rng, mut violations) = (Rng(1), 0);
    for _ in 0..60 {
        let (mut checker, mut history) = (KeyValueChecker::default(), History::<KeyValue>::new());
        let (mut store, mut open) = (KeyValue::default(), [const { None }; 4]);
        let mut verdict = Ok(());
        for now in 1.. {
            let number = rng.below(open.len());
            let (client, mut value) = (&format!("c{number}"), || rng.below(6).to_string().into());
            let call = |op| Call { client, server: "n1", op, called_at: now, now, settled: None };
            match open[number].take() {
                None => {
                    let ops = [
                        Get("x".into()),
                        Put("x".into(), value()),
                        Cas("x".into(), value(), value()),
                    ];
                    let op = ops[rng.below(3)].clone();
                    checker.begin(&call(&op));
                    open[number] = Some((history.call(client, op.clone(), now), op, None));
                }
                Some(_) if now % 97 == 0 => {}
                Some((place, op, None)) => {
                    let out = Some(store.apply(&op));
                    open[number] = Some((place, op, out));
                }
                Some((place, op, Some(out))) => {
                    let is_last = now > 900 && matches!(op, Get(_));
                    let out = if is_last { KeyValueOut::Value(Some(value())) } else { out };
                    verdict = checker.answer(&call(&op), &out);
                    history.close(place, Outcome::Done { out, at: now });
                    if is_last {
                        break;
                    }
                    assert_eq!(verdict, Ok(()));
                }
            }
        }
        let is_wrong =
            matches!(linearizability(&history, &Limits::default()), Verdict::NotLinearizable(_));
        assert_eq!(
            (verdict.is_err(), matches!(verdict, Err(Anomaly::Wrong(_)))),
            (is_wrong, is_wrong)
        );
        violations += usize::from(is_wrong);
    }
    assert!((5..55).contains(&violations), "{violations}");
}

/// The anomalies that Maelstrom's `doc/workloads.md` lists, in a cluster of two nodes.
#[test]
fn kafka() {
    let out = |it: &str| {
        let pair =
            |it: &str| it.split_once('=').map(|(at, it)| [at, it].map(|n| n.parse().unwrap()));
        match it.parse() {
            Ok(offset) => KafkaOut::Sent(offset),
            Err(_) if it == "ok" => KafkaOut::Committed,
            Err(_) => {
                KafkaOut::Polled([("a".into(), it.split(' ').filter_map(pair).collect())].into())
            }
        }
    };
    let table = "
        c1 send a 7 -> 10; c2 send a 8 -> 5; c1 send b 7 -> 10; c1 poll a:0 -> 5=8; c1 poll a:6 -> 10=7 => right
        c1 send a 7; c2 poll a:0 -> 0=7; c1 -> 0; c1 send a 7 -> 1 => right
        c1 send a 7 -> 0; c2 send a 8 -> 0 => n2 has 8 at offset 0 of key a, where c1 has seen 7
        c1 send a 7 -> 0; c2 poll a:0 -> 0=7 1=7 => n2 has 7 at offset 1 of key a, but it is also at offset 0
        c2 poll a:0 -> 0=7 => n2 has 7 at offset 0 of key a, but no client has sent that
        c1 send a 7 -> refused; c2 poll a:0 -> 0=7 => n2 has 7 at offset 0 of key a, although its send was refused
        c1 send a 7; c2 poll a:0 -> 0=7; c1 -> refused => n1 refuses c1's 7 for key a, which a poll has already delivered
        c1 send a 7 -> 4; c1 send a 8 -> 2 => n1 gives c1's 8 offset 2 of key a, although c1's previous message got offset 4
        c1 send a 7 -> 0; c2 poll a:1 -> 0=7 => c2's poll at n2 goes back to offset 0 of key a, although it should go on at 1
        c1 send a 7 -> 1; c1 send a 8 -> 2; c2 poll a:1 -> 2=8 => c1 was told that 7 is at offset 1 of key a, but c2's poll at n2 skips it
        c1 send a 7; c2 send a 6 -> 0; c2 send a 8 -> 2; c2 poll a:0 -> 0=6 2=8; c1 -> 1 => n1 has 7 at offset 1 of key a, which a poll of c2 has skipped
        c1 send a 7 -> 0; c1 poll a:0 -> none; settle; c2 poll a:0 -> none; c2 poll a:0 -> none => right
        c1 send a 7 -> 0; c1 send a 8 -> 1; settle; c1 poll a:0 -> 1=8; c2 poll a:0 -> none => lost: c1 was told that 7 is at offset 0 of key a, but no node delivers it long afterwards
        c1 send a 7 -> 0; c1 send b 8 -> 0; settle; c1 poll a:0,b:0 -> 0=7; c2 poll a:0,b:0 -> 0=7 => right
        c1 send a 7 -> 0; c1 poll a:0 -> 0=7; c1 commit a:0 -> ok; settle; c1 poll a:0 -> none; c2 poll a:0 -> none => right
        c1 poll a:0 -> ok => misfit";
    check::<Kafka>(KafkaChecker::new(2), out, table);
}

#[test]
fn committed_offsets() {
    let out = |it: &str| match it {
        "ok" => KafkaOut::Committed,
        offset => KafkaOut::Listed([("a".into(), offset.parse().ok())].into()),
    };
    let table = "
        c1 list a -> none; c1 list a -> 0; c1 list a -> -1 => right
        c1 commit a:3 -> ok; c2 list a -> none; settle; c2 list a -> 3 => right
        c1 commit a:5 -> ok; c2 commit a:3 -> ok; settle; c2 list a -> 3; c1 list a -> 5 => right
        c1 commit a:3; c2 commit a:5 -> ok; settle; c2 list a -> 3 => right
        c1 commit b:3 -> ok; settle; c1 list a -> none => right
        c1 commit a:3 -> refused; c2 list a -> 3 => n2 lists 3 as the committed offset of key a, which no client has committed
        c1 commit a:3 -> ok; settle; c2 list a -> none => lost: n2 lists no committed offset of key a, long after 3 was committed
        c1 commit a:3 -> ok; c1 commit a:5 -> ok; settle; c2 list a -> 3 => lost: n2 lists 3 as the committed offset of key a, long after 5 was committed";
    check::<Kafka>(KafkaChecker::judging_commits(2), out, table);
}

/// Reads an answer such as `w:1:7,r:2=8+9`.
fn performed(steps: &str) -> Performed {
    let step = |text: &str| {
        let (step, found) = text.split_once('=').unwrap_or((text, ""));
        let found = found.split('+').flat_map(str::parse).collect();
        (RwRegister::parse(&["txn", step]).unwrap()[0], found)
    };
    steps.split(',').map(step).collect()
}

/// Each line has an anomaly, and the weakest models that forbid it in Elle or in their papers. Clients
/// run one transaction after the other.
#[test]
fn an_anomaly_fails_exactly_the_models_that_forbid_it() {
    let both = "
        c1 w:1:7,r:1 => monotonic_atomic_view
        c1 w:1:7,w:2:8; c2 r:1=7,r:2 => monotonic_atomic_view consistent_view
        c1 w:1:7,w:2:8; c2 r:2,r:1=7 => read_atomic consistent_view
        c1 r:1,w:1:7; c2 r:1,w:1:8 => cursor_stability
        c1 w:1:7; c2 r:1=7,w:2:8; c3 r:2=8,r:1 => consistent_view
        c1 w:1:7; c2 w:2:8; c3 r:1=7,r:2; c4 r:1,r:2=8 => snapshot_isolation
        c1 r:2,w:1:7; c2 r:1,w:2:8 => serializable strong_snapshot_isolation
        c1 w:1:7; c1 r:1 => strong_session_snapshot_isolation
        c1 w:1:7; c2 r:1=7; c2 r:1 => strong_session_snapshot_isolation
        c1 w:1:7; c1 w:1:8; c1 r:1=7 => strong_session_snapshot_isolation
        c1 w:1:7; c2 r:1 => strong_snapshot_isolation
        c1 r:1=7 => none";
    let lists = "
        c1 w:1:7; c1 w:1:8; c2 r:1=8+7 => strong_session_read_uncommitted
        c1 w:1:7; c2 w:1:8; c3 r:1=8+7 => strong_read_uncommitted
        c1 w:1:7; c1 w:1:8,w:2:9; c2 r:2=9,w:1:6; c3 r:1=6+7+8 => read_committed strong_read_uncommitted
        c1 w:1:7; c1 w:2:9; c2 r:2=9,w:1:6; c3 r:1=6+7 => strong_session_read_committed strong_read_uncommitted";
    for (table, has_lists) in [(both, true), (both, false), (lists, true)] {
        for (history, weakest) in table.lines().filter_map(|it| it.trim().split_once(" => ")) {
            let call = |text: &str| {
                let (client, answer) = text.split_once(' ').unwrap();
                let asked = Vec::from_iter(answer.split(',').flat_map(|it| it.split('=').next()));
                format!("{client} txn {} -> {answer}", asked.join(","))
            };
            let steps = Vec::from_iter(history.split("; ").map(call)).join("; ");
            for model in IsolationModel::ALL {
                let mut weakest = weakest.split(' ').map(|it| IsolationModel::find(it).unwrap());
                let checker = TransactionChecker::new(model, has_lists);
                let verdict = judge::<RwRegister>(checker, performed, &steps);
                let is_forbidden = weakest.any(|it| model.implies(it));
                assert_eq!(verdict != "right", is_forbidden, "{history}: {}: {verdict}", model.id);
            }
        }
    }
}

/// Each history is allowed by the first level and forbidden by the second, after Adya and Bailis et al.
#[test]
fn transactions() {
    use interleave_model::spec::Consistency::*;
    let out = performed;
    let both = [
        (ReadUncommitted, ReadCommitted, "
            c1 txn w:1:7; c2 txn r:1 -> r:1=7; c1 -> refused => c2 reads 7 in key 1 from a transaction of c1 that is refused
            c1 txn w:1:7,w:1:8; c2 txn r:1 -> r:1=7 => c2 reads 7 in key 1 from the middle of c1's transaction
            c1 txn w:1:7,r:2; c2 txn w:2:8,r:1 -> w:2:8,r:1=7; c1 -> w:1:7,r:2=8 => c1 reads c2's 8 in key 2, although c2 reads c1's 7 in key 1, which is not read committed"),
        (ReadCommitted, MonotonicAtomicView, "
            c1 txn w:1:7,w:2:8; c2 txn r:1,r:2 -> r:1=7,r:2 => c2 reads 7 in key 1, but misses 8 in key 2 of the same transaction
            c1 txn w:1:7,r:1 -> w:1:7,r:1 => c1 writes 7 in key 1, but then reads something else there"),
        (MonotonicAtomicView, SnapshotIsolation, "
            c1 txn r:1,w:1:7 -> r:1,w:1:7; c2 txn r:1,w:1:8 -> r:1,w:1:8 => c2 misses c1's 7 in key 1, although c1 misses c2's 8 in key 1, which is not snapshot isolation"),
        (SnapshotIsolation, Serializable, "
            c1 txn r:2,w:1:7 -> r:2,w:1:7; c2 txn r:1,w:2:8 -> r:1,w:2:8 => c2 misses c1's 7 in key 1, although c1 misses c2's 8 in key 2, which is not serializable"),
        (Serializable, StrictSerializable, "
            c1 txn w:1:7 -> w:1:7; c1 txn w:1:8 -> w:1:8; c2 txn r:1 -> r:1=7 => c2 misses c1's 8 in key 1, although c2 began after c1 had the answer, which is not strict serializable"),
    ];
    for ((weak, strong, table), has_lists) in
        both.into_iter().flat_map(|it| [(it, true), (it, false)])
    {
        check::<RwRegister>(TransactionChecker::new(strong.into(), has_lists), out, table);
        for (steps, _) in table.lines().filter_map(|line| line.trim().split_once(" => ")) {
            assert_eq!(
                judge::<RwRegister>(TransactionChecker::new(weak.into(), has_lists), out, steps),
                "right"
            );
        }
    }
    let never = "
        c1 txn w:1:7,w:2:7; c2 txn w:1:8,w:2:8 -> w:1:8,w:2:8; c3 txn r:1,r:2 -> r:1=7+8,r:2=8+7; c1 -> w:1:7,w:2:7 => c1's 7 in key 2 follows c2's write, although c2's 8 in key 1 follows c1's write, which is not read uncommitted
        c1 txn w:1:7; c2 txn r:1 -> r:1=7+7 => c2 reads 7 in key 1 twice in one list
        c1 txn r:1 -> r:1=7 => c1 reads 7 in key 1, which nobody has written
        c1 txn r:1,r:2 -> r:1 => misfit
        c1 txn w:1:7; c2 txn w:1:7 -> w:1:7 => undecided";
    check::<RwRegister>(TransactionChecker::new(ReadUncommitted.into(), true), out, never);
}

#[test]
fn a_refusal_can_take_away_what_explained_a_read() {
    let out =
        |it: &str| if it == "ok" { KeyValueOut::Ok } else { KeyValueOut::Value(Some(it.into())) };
    let table = "
        c1 put x 1; c2 get x -> 1; c1 -> refused => n1 refuses c1's put x 1, but nothing else explains that c2 reads x = 1
        c3 put x 1 -> ok; c1 put x 1; c2 get x -> 1; c1 -> refused => right";
    check::<KeyValue>(KeyValueChecker::default(), out, table);
}

/// As `set-full-element-results` of Jepsen's `checker.clj`.
#[test]
fn stable_latency_runs_from_the_first_knowledge_to_the_last_read_without() {
    let mut checker = SetChecker::of_broadcasts();
    let mut call = |op, called_at, now, out: Option<&[i64]>| {
        let call = Call { client: "c1", server: "n1", op: &op, called_at, now, settled: None };
        checker.begin(&Call { now: called_at, ..call });
        checker.answer(&call, &out.map(Rc::from)).unwrap();
    };
    call(GrowOp::Add(0), 10, 20, None);
    call(GrowOp::Add(1), 30, 90, None);
    call(GrowOp::Add(2), 30, 40, None);
    call(GrowOp::Read, 70, 95, Some(&[2]));
    call(GrowOp::Read, 100, 105, Some(&[0, 1]));
    // The 1 was missed only before its acknowledgement, and the 2 is not stable yet.
    assert_eq!(checker.stable_latencies(), [50, 0]);
    assert_eq!(checker.lags(), [60, 40, 70]);
}
