//! Atomic commit: a crash at every step, and the costs that were published.
//!
//! The costs are unconfirmed: their sources were not available for comparison.

use std::io::{self, Write};

use interleave::check::Limits;
use interleave::scenario::{Scenario, parse};
use interleave::sim::action::{Action, Target};
use interleave::sim::session::{Outcome, Session, Watch};
use interleave::sim::trace::EventKind;
use interleave::view::{MILLISECOND, NodeId, SECOND, Time, Value};

const PROTOCOLS: [&str; 4] = ["two_phase", "presumed_abort", "three_phase", "consensus"];

fn scenario(protocol: &str, servers: u32, lines: &str) -> Scenario {
    let text = format!(
        "interleave 1\natomic_commit nodes={servers} protocol={protocol}\nseed 1\n\
         network delay=10ms\n{lines}\nuntil 60s\n"
    );
    let parsed = parse(&text);
    parsed.scenario.unwrap_or_else(|| panic!("{:?}\n{text}", parsed.diagnostics))
}

fn crash(session: &mut dyn Session, node: NodeId) {
    session.act(Action::Crash(Target::Node(node))).expect("servers can crash");
}

fn number(session: &dyn Session, node: NodeId, field: &str) -> i64 {
    match session.node(node).view.field(field).expect("a field").value {
        Value::Int(number) => number,
        ref other => panic!("{field} is {other:?}"),
    }
}

/// All crashed servers come back. Then the transfer has happened once or not at all, as the client was
/// told, nothing is locked, and no property has been broken.
fn recovers(session: &mut dyn Session, what: &dyn Fn() -> String) {
    session.act(Action::Restart(Target::All)).expect("servers can restart");
    session.run_to(session.now() + 10 * SECOND, 100_000);
    let broken = session.verdicts().into_iter().find(|verdict| verdict.broken());
    assert!(broken.is_none(), "{}: {broken:?}", what());
    for node in session.names().servers() {
        let open = number(session, node, "open");
        assert_eq!(open, 0, "{}: {open} open at {node:?}", what());
    }
    let calls = session.calls();
    let expected = match &calls[0].outcome {
        Outcome::Done { out, .. } if out == "ok" => "alice: 70",
        Outcome::Done { out, .. } if out == "declined" => "alice: 100",
        Outcome::Refused { .. } => "alice: 100",
        other => panic!("{}: {other:?}", what()),
    };
    let balance = session.node(NodeId(2)).view.panels[1].text()[0].clone();
    assert_eq!(balance, expected, "{}", what());
    let kept = session.judge(session.promise(), &Limits::default()).kept;
    let is_answered = matches!(calls[0].outcome, Outcome::Done { .. });
    assert_eq!(kept, is_answered.then_some(true), "{}", what());
}

/// Stops here and after every further step until that time.
fn steps(session: &mut dyn Session, until: Time, visit: &mut dyn FnMut(&mut dyn Session)) {
    visit(session);
    while session.next_at().is_some_and(|at| at <= until) {
        session.step();
        visit(session);
    }
}

#[test]
fn every_crash_and_every_pair_of_crashes_is_recovered_from() {
    for protocol in PROTOCOLS {
        let scenario = scenario(protocol, 3, "at 100ms c1 transfer alice bob 30");
        let mut session = scenario.start(Watch::PROPERTIES).expect("it starts");
        let (mut single, mut pairs) = (0, 0);
        steps(&mut *session, 250 * MILLISECOND, &mut |session| {
            let first = session.step_count();
            for node in session.names().servers() {
                let mut one = session.fork();
                crash(&mut *one, node);
                single += 1;
                recovers(&mut *one.fork(), &|| format!("{protocol}: {node:?} at {first}"));
                // The second crash comes at the same time, while the others go on, or after a quick
                // restart. It also hits a server that takes over, which can take 820 ms.
                for quick in [false, true] {
                    let mut one = one.fork();
                    if quick {
                        one.act(Action::Restart(Target::All)).expect("servers can restart");
                    }
                    let until = one.now() + 1_200 * MILLISECOND;
                    steps(&mut *one, until, &mut |one| {
                        let second = one.step_count();
                        for other in one.names().servers().filter(|it| one.node(*it).up) {
                            let mut two = one.fork();
                            crash(&mut *two, other);
                            pairs += 1;
                            recovers(&mut *two, &|| {
                                format!(
                                    "{protocol}: {node:?} at {first}, then {other:?} at {second}, \
                                     quick restart: {quick}"
                                )
                            });
                        }
                    });
                }
            }
        });
        assert!(single >= 30 && pairs >= 500, "{protocol}: {single} and {pairs} cases");
        let _ = writeln!(io::stdout(), "{protocol}: {single} crashes, {pairs} pairs of crashes");
    }
}

#[test]
fn every_crash_during_a_declined_transfer_is_recovered_from() {
    for protocol in PROTOCOLS {
        let scenario = scenario(protocol, 3, "at 100ms c1 transfer alice bob 130");
        let mut session = scenario.start(Watch::PROPERTIES).expect("it starts");
        let mut cases = 0;
        steps(&mut *session, 250 * MILLISECOND, &mut |session| {
            for node in session.names().servers() {
                let mut one = session.fork();
                crash(&mut *one, node);
                cases += 1;
                let step = session.step_count();
                recovers(&mut *one, &|| format!("{protocol}: {node:?} at {step}"));
            }
        });
        assert!(cases >= 20, "{protocol}: {cases} cases");
        let _ = writeln!(io::stdout(), "{protocol}: {cases} crashes during a declined transfer");
    }
}

/// What a transaction costs: messages of the commit protocol, and for each server the log records
/// and how many of them were forced.
#[derive(Debug, PartialEq, Eq)]
struct Cost {
    messages: usize,
    records: Vec<(i64, i64)>,
}

fn cost(protocol: &str, lines: &str) -> Cost {
    let scenario = scenario(protocol, 3, lines);
    let mut session = scenario.start(Watch::ALL).expect("it starts");
    session.run_to(350 * MILLISECOND, 10_000);
    let outside = ["Work", "Worked", "Request", "Reply"];
    let mut messages = 0;
    for step in 1..=session.head() {
        let event = session.event(step).expect("a trace is kept");
        if let EventKind::Receive { kind, .. } = &event.kind {
            messages += usize::from(!outside.contains(kind));
        }
    }
    let records = session
        .names()
        .servers()
        .map(|node| (number(&*session, node, "written"), number(&*session, node, "forced")));
    Cost { messages, records: records.collect() }
}

const TRANSFER: &str = "at 100ms c1 transfer alice bob 30";
/// n3 loses its work between doing it and being asked to vote. The client does not try again.
const ABORT: &str = "clients backoff=10s\nat 100ms c1 transfer alice bob 30\n\
                     at 125ms crash n3\nat 126ms restart n3";
const AUDIT: &str = "at 100ms c1 audit";

/// Mohan, Lindsay & Obermarck 1986, for transactions with two subordinates: log
/// records, forced ones and messages. Lampson & Lomet 1993, *A New Presumed
/// Commit Optimization for Two Phase Commit*, count the same: the coordinator writes two records
/// and forces one, each participant forces two, and each side sends two messages to the other.
#[test]
fn two_phase_commit_and_presumed_abort_cost_what_was_published() {
    // The coordinator sends 2 messages to each subordinate, which sends 2 as well.
    let commit = Cost { messages: 8, records: vec![(2, 1), (2, 2), (2, 2)] };
    assert_eq!(cost("two_phase", TRANSFER), commit);
    assert_eq!(cost("presumed_abort", TRANSFER), commit);
    // Two-phase commit treats a transaction that only reads like any other.
    assert_eq!(cost("two_phase", AUDIT), commit);
    // One message to each subordinate, one from each, and no log record.
    let read = Cost { messages: 4, records: vec![(0, 0), (0, 0), (0, 0)] };
    assert_eq!(cost("presumed_abort", AUDIT), read);
    // n3 votes no, so only n2 is told.
    let abort = Cost { messages: 6, records: vec![(2, 1), (2, 2), (1, 1)] };
    assert_eq!(cost("two_phase", ABORT), abort);
    let presumed = Cost { messages: 5, records: vec![(1, 0), (2, 1), (1, 0)] };
    assert_eq!(cost("presumed_abort", ABORT), presumed);
}

/// Bernstein, Hadzilacos & Goodman 1987: with n participants, two-phase commit takes
/// 3n messages in 3 rounds, three-phase commit 5n in 5. The book does not count acknowledgements by
/// which the coordinator may forget. Both protocols write the same records: the start and the decision at
/// the coordinator, the vote and the decision at each participant.
#[test]
fn three_phase_commit_takes_five_rounds() {
    assert_eq!(cost("two_phase", TRANSFER).messages - 2, 3 * 2);
    let commit = Cost { messages: 5 * 2, records: vec![(2, 2), (2, 2), (2, 2)] };
    assert_eq!(cost("three_phase", TRANSFER), commit);
    // The book has no shorter way for transactions that only read.
    assert_eq!(cost("three_phase", AUDIT), commit);
    // A vote of no ends it after the first phase. n3 knows that it has aborted, so only n2 is told.
    let abort = Cost { messages: 3 * 2 - 1, records: vec![(2, 2), (2, 2), (1, 1)] };
    assert_eq!(cost("three_phase", ABORT), abort);
    for (protocol, rounds) in [("two_phase", 3), ("three_phase", 5)] {
        let mut session = scenario(protocol, 3, TRANSFER).start(Watch::ALL).expect("it starts");
        session.run_to(SECOND, 10_000);
        let mut times = |wanted: &str| {
            let steps = 1..=session.head();
            let events = steps.map(|step| session.event(step).expect("a trace is kept"));
            let received = events.filter(
                |event| matches!(&event.kind, EventKind::Receive { kind, .. } if *kind == wanted),
            );
            received.map(|event| event.at).max().expect("such a message")
        };
        // Each message takes 10 ms.
        let taken = times("Commit") - times("Prepare") + 10 * MILLISECOND;
        assert_eq!(taken, rounds * 10 * MILLISECOND, "{protocol}");
    }
}
