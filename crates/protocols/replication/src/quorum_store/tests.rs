//! Tests of quorums with and without overlap.

use super::{Copy, Msg, QuorumStore, Timer, Written};
use interleave_blocks::faults::{at, broken, request, setup};
use interleave_blocks::siblings::Seen;
use interleave_model::types::{MILLISECOND, NodeId, SECOND, Time};
use interleave_sim::action::{Action, Target};
use interleave_sim::info::{ParamValue, Params};
use interleave_sim::protocol::Protocol;
use interleave_sim::run::Run;
use interleave_sim::session::{Outcome, Session, Setup, Watch};
use interleave_sim::testing::Lab;

fn set(params: &mut Params, name: &str, value: ParamValue) {
    let place = QuorumStore::INFO.params.iter().position(|param| param.name == name);
    params.values[place.expect("declared")] = value;
}

fn run(setup: Setup, until: Time) -> Run {
    let mut run = Run::new::<QuorumStore>(setup, Watch::PROPERTIES).expect("a good setup");
    run.run_to(until, u64::MAX);
    run
}

fn answers(run: &Run) -> Vec<String> {
    let answer = |outcome| match outcome {
        Outcome::Done { out, .. } => out,
        _ => "?".to_string(),
    };
    run.calls().into_iter().map(|call| answer(call.outcome)).collect()
}

#[test]
fn a_sloppy_quorum_takes_writes_that_a_strict_one_cannot() {
    for sloppy in [false, true] {
        let mut setup = setup(QuorumStore::INFO, 5, 1, &[]);
        set(&mut setup.params, "sloppy", ParamValue::Flag(sloppy));
        let engine = QuorumStore::new(&setup.params);
        let homes = engine.homes("x");
        for home in &homes[1..] {
            setup.script.push(at(0, Action::Crash(Target::Node(*home))));
        }
        setup.script.push(at(100 * MILLISECOND, request(5, "put x 1")));
        let mut run = run(setup, SECOND);
        assert_eq!(answers(&run), [if sloppy { "ok" } else { "?" }]);
        run.act(Action::Restart(Target::All)).expect("servers can start");
        run.run_to(4 * SECOND, u64::MAX);
        assert_eq!(broken(&run), [""; 0]);
        for node in 0..5 {
            let state = &run.states::<QuorumStore>().expect("its states")[node];
            let value =
                state.copy("x").values.first().and_then(|(_, written)| written.value.clone());
            let expected = homes.contains(&NodeId(node as u32)).then_some("1");
            assert_eq!(value.as_deref(), expected, "n{}, sloppy: {sloppy}", node + 1);
            assert!(state.hints.is_empty());
        }
    }
}

#[test]
fn concurrent_writes_are_read_together_and_replaced_by_the_next() {
    let mut setup = setup(QuorumStore::INFO, 3, 2, &[]);
    for client in [3, 4] {
        setup.script.push(at(100 * MILLISECOND, request(client, &format!("put x {client}"))));
    }
    for (second, op) in ["get x", "put x 5", "get x"].into_iter().enumerate() {
        setup.script.push(at((1 + second as u64) * SECOND, request(3, op)));
    }
    let run = run(setup, 5 * SECOND);
    assert_eq!(answers(&run), ["ok", "ok", "3 | 4", "ok", "5"]);
    assert_eq!(broken(&run), [""; 0]);
}

#[test]
fn a_stand_in_keeps_its_copy_until_each_server_has_confirmed_the_latest_one() {
    let engine = QuorumStore::new(&Params::defaults(QuorumStore::INFO));
    let [coordinator, first, second, outsider, _] = engine.preferred("x")[..] else {
        panic!("5 servers")
    };
    let write = |number, home| {
        let mut copy = Copy::default();
        let written = Written { value: Some("1".into()), at: 0, by: NodeId(5) };
        copy.write((coordinator, number), written, &Seen::default());
        Msg::Store(number, "x".into(), copy, Some(home))
    };
    let receive = |lab: &mut Lab<QuorumStore>, from, msg| {
        lab.receive(from, msg);
        (lab.state.hints.len(), lab.state.copies.contains_key("x"))
    };
    let hand_over = |lab: &mut Lab<QuorumStore>| match lab.timer(Timer::Sync).sent[0] {
        (_, Msg::Store(id, ..)) => id,
        ref other => panic!("{other:?}"),
    };

    // A server that the key belongs to keeps its copy in any case.
    for (me, keeps) in [(outsider, false), (coordinator, true)] {
        let lab = &mut Lab::new(&Params::defaults(QuorumStore::INFO), me);
        receive(lab, coordinator, write(1, first));
        let outdated = hand_over(lab);
        receive(lab, coordinator, write(2, second));
        assert_eq!(receive(lab, first, Msg::Stored(outdated)), (2, true));

        let latest = hand_over(lab);
        assert_eq!(receive(lab, second, Msg::Stored(latest)), (1, true));
        assert_eq!(lab.state.hints[0].0, first);
        assert_eq!(receive(lab, first, Msg::Stored(latest)), (0, keeps));
    }
}

#[test]
fn the_stage_says_whether_a_read_has_met_the_last_write() {
    for (size, expected) in [(1, "no overlap"), (3, "overlap: n1 n2 n3")] {
        let mut setup = setup(QuorumStore::INFO, 3, 2, &[]);
        set(&mut setup.params, "write", ParamValue::Count(size));
        set(&mut setup.params, "read", ParamValue::Count(size));
        setup.script.push(at(100 * MILLISECOND, request(3, "put x 1")));
        setup.script.push(at(500 * MILLISECOND, request(4, "get x")));
        assert_eq!(run(setup, SECOND).board().remark.expect("always one").text, expected);
    }
}

#[test]
fn only_a_sloppy_quorum_on_a_slow_network_gets_a_warning() {
    let mut params = Params::defaults(QuorumStore::INFO);
    assert_eq!(QuorumStore::warnings(&params, SECOND), [""; 0]);
    set(&mut params, "sloppy", ParamValue::Flag(true));
    assert_eq!(QuorumStore::warnings(&params, 99 * MILLISECOND), [""; 0]);
    let warnings = QuorumStore::warnings(&params, 100 * MILLISECOND);
    assert!(matches!(&warnings[..], [it] if it.contains("after 100ms")), "{warnings:?}");
}

#[test]
fn recovery_allows_each_server_to_compare_with_every_other_one_twice() {
    let mut params = Params::defaults(QuorumStore::INFO);
    set(&mut params, "anti_entropy", ParamValue::Duration(60 * SECOND));
    assert!(QuorumStore::recovery_time(&params) >= 2 * 5 * 60 * SECOND);
}
