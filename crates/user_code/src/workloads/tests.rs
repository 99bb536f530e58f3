//! Requests and answers as Maelstrom has them, and runs as long as those of its tutorials.

use std::collections::{BTreeMap, BTreeSet};

use super::*;
use interleave_check::workloads::Call;
use interleave_model::spec::KeyValue;
use interleave_model::spec::workloads::*;
use interleave_sim::info::ParamValue;

fn params<W: Workload>(settings: &[(&str, ParamValue)]) -> Params {
    let mut params = Params::defaults(W::PROTOCOL);
    for (name, value) in settings {
        params.values[W::PROTOCOL.params.iter().position(|it| it.name == *name).unwrap()] = *value;
    }
    params
}

/// Lets 60 clients at once use the specification. Some calls never get their answer.
fn pass_long_run<W: Workload>(settings: &[(&str, ParamValue)], calls: u64) {
    let (params, mut rng) = (Params { clients: 60, ..params::<W>(settings) }, Rng::new(1));
    let (mut checker, mut service, mut begun) = (W::checker(&params), W::default(), 0);
    let mut open: Vec<Option<(W::Op, u64)>> = vec![None; params.clients as usize];
    let mut outs = vec![None; open.len()];
    for now in 0..3 * calls {
        let place = rng.below(open.len() as u64) as usize;
        let (op, called_at) = open[place].get_or_insert_with(|| {
            begun += 1;
            (W::operation(&params, begun, &mut rng), now)
        });
        let (client, settled) = (&format!("c{place}"), called_at.checked_sub(calls));
        let call = &Call { client, server: "n1", op, called_at: *called_at, now, settled };
        match outs[place].take() {
            None if *called_at == now => checker.begin(call),
            _ if rng.below(100) == 0 => open[place] = None,
            None => outs[place] = Some(service.apply(op)),
            Some(out) => {
                assert_eq!(checker.answer(call, &out), Ok(()), "{} after {begun} calls", W::NAME);
                open[place] = None;
            }
        }
    }
}

#[test]
fn a_right_service_passes_a_long_run_with_many_clients() {
    pass_long_run::<UniqueIds>(&[], 30_000);
    pass_long_run::<GrowSet>(&[], 3_000);
    pass_long_run::<PnCounter>(&[], 30_000);
    pass_long_run::<Kafka>(&[], 30_000);
    for level in ["strict_serializable", "snapshot_isolation", "read_uncommitted"] {
        let level = [("consistency", ParamValue::Choice(level))];
        pass_long_run::<ListAppend>(&level, 30_000);
        pass_long_run::<RwRegister>(&level, 30_000);
    }
    pass_long_run::<KeyValue>(&[("keys", ParamValue::Choice("numbers"))], 30_000);
}

#[test]
fn random_transactions_keep_to_their_settings() {
    for [keys, length, writes] in [[1, 1, 1], [3, 4, 5], [2, 9, 2]] {
        let settings =
            [("key_count", keys), ("max_txn_length", length), ("max_writes_per_key", writes)];
        let params =
            params::<ListAppend>(&settings.map(|(name, it)| (name, ParamValue::Count(it))));
        let (mut rng, mut lengths) = (Rng::new(1), BTreeSet::new());
        let mut written = BTreeMap::<i64, BTreeMap<i64, u64>>::new();
        for number in 1..=500 {
            let steps = ListAppend::operation(&params, number, &mut rng);
            let text = ListAppend::print_op(&steps);
            assert_eq!(ListAppend::parse(&Vec::from_iter(text.split(' '))).as_ref(), Ok(&steps));
            lengths.insert(steps.len() as u64);
            for (key, value) in steps.iter().filter_map(|it| Some((it.key, it.written?))) {
                assert_eq!(written.entry(key).or_default().insert(value, number), None);
            }
        }
        assert!(lengths.into_iter().eq(1..=length));
        assert_eq!(written.values().map(|it| it.len() as u64).max(), Some(writes));
        for now in (1..=500).map(Some) {
            let spans =
                written.values().map(|it| it.values().copied().min()..it.values().copied().max());
            assert!(spans.filter(|span| span.contains(&now)).count() as u64 <= keys);
        }
    }
}

#[test]
fn the_last_polls_reach_the_end_of_every_log_one_message_at_a_time() {
    let (params, mut rng, mut left) = (params::<Kafka>(&[]), Rng::new(1), BTreeMap::new());
    for number in 1..=1_001 {
        if let KafkaOp::Send(key, _) = Kafka::operation(&params, number, &mut rng) {
            *left.entry(key).or_insert(0) += 1;
        }
    }
    assert_eq!(left.values().max(), Some(&16));
    for op in Kafka::last_requests(&params, 1_001) {
        let KafkaOp::Poll(offsets) = op else { panic!("{op:?}") };
        offsets.iter().for_each(|(key, _)| *left.get_mut(key).unwrap() -= 1);
    }
    assert!(left.values().all(|left| *left < 0), "{left:?}");
}

#[test]
fn numbered_keys_reach_the_node_as_numbers() {
    let params = params::<KeyValue>(&[("keys", ParamValue::Choice("numbers"))]);
    let random = (1..300).map(|number| KeyValue::operation(&params, number, &mut Rng::new(number)));
    for op in random.chain([KeyValue::probe(&params, 0)]) {
        assert!(KeyValue::request(&op).unwrap()["key"].is_u64(), "{op:?}");
    }
}

#[test]
fn a_program_may_answer_what_maelstrom_lets_pass() {
    fn read<W: Workload>(fields: &str) -> [String; 2] {
        let body = Body::parse(&format!(r#"{{"type": {fields}}}"#));
        [W::answer(&body), W::answer_of_program(&body)]
            .map(|it| it.map_or("error".into(), |out| W::print_out(&out)))
    }
    assert_eq!(read::<Broadcast>(r#""read_ok", "messages": null"#), ["error", "nothing"]);
    assert_eq!(read::<Broadcast>(r#""read_ok""#), ["error", "error"]);
    assert_eq!(read::<GrowSet>(r#""read_ok", "value": [2, 1, 2]"#), ["1 2 2", "1 2"]);
    assert_eq!(read::<Kafka>(r#""poll_ok", "msgs": null"#), ["error", "nothing"]);
    assert_eq!(read::<Kafka>(r#""poll_ok", "msgs": {"a": null, "b": [[2, 9]]}"#), ["b:2=9"; 2]);
    assert_eq!(read::<RwRegister>(r#""txn_ok", "txn": [["r", 1, 0]]"#), ["1=0", "1=null"]);
    assert_eq!(read::<ListAppend>(r#""txn_ok", "txn": [["r", 1, null]]"#), ["1=[]"; 2]);
}

const MAELSTROM: (&str, ParamValue) = ("inputs", ParamValue::Choice("maelstrom"));

/// The words of so many random operations with Maelstrom's inputs.
fn drawn<W: Workload>(count: u64) -> Vec<String> {
    let (params, mut rng) = (params::<W>(&[MAELSTROM]), Rng::new(1));
    let draw = |number| {
        let op = W::operation(&params, number, &mut rng);
        let text = W::print_op(&op);
        assert_eq!(W::parse(&Vec::from_iter(text.split(' '))), Ok(op));
        text
    };
    (1..=count).map(draw).collect()
}

/// The share of the operations with some beginning, in sixths, and the last words that they have.
fn mix(ops: &[String], start: &str) -> (usize, Vec<i64>) {
    let all = Vec::from_iter(ops.iter().filter(|op| op.starts_with(start)));
    let last = BTreeSet::from_iter(all.iter().filter_map(|op| op.rsplit(' ').next()?.parse().ok()));
    ((12 * all.len() / ops.len()).div_ceil(2), Vec::from_iter(last))
}

/// As the generators in Maelstrom's `workload` folder, and that of Jepsen's `linearizable_register.clj`.
#[test]
fn random_operations_can_be_those_of_maelstrom() {
    let additions = drawn::<GrowSet>(640).into_iter().filter(|op| op != "read");
    assert!(additions.eq((0..320).map(|number| format!("add {number}"))));
    assert_eq!(mix(&drawn::<Broadcast>(8), "broadcast").1[..2], [0, 1]);
    assert_eq!(mix(&drawn::<PnCounter>(3_000), "add"), (3, Vec::from_iter(-5..=4)));
    assert_eq!(mix(&drawn::<Counter>(3_000), "add"), (2, Vec::from_iter(0..=4)));
    assert_eq!(mix(&drawn::<Echo>(3_000), "echo Please echo "), (6, Vec::from_iter(0..128)));
    let store = drawn::<KeyValue>(3_000);
    assert_eq!(mix(&store, "put"), (1, Vec::from_iter(0..=4)));
    assert_eq!(mix(&store, "cas"), (2, Vec::from_iter(0..=4)));
}

#[test]
fn an_exact_answer_tells_a_number_from_its_text() {
    let read = |value: &str| {
        let body = Body::parse(&format!(r#"{{"type": "read_ok", "value": {value}}}"#));
        [KeyValue::answer(&body), KeyValue::exact_answer(&body)]
            .map(|out| KeyValue::print_out(&out.unwrap()))
    };
    assert_eq!(read("4"), ["4", "4"]);
    assert_eq!(read(r#""four""#), ["four", "four"]);
    assert_eq!(read(r#""4""#), ["4", r#"the text "4""#]);
    assert_eq!(read("4.0"), ["4.0", "the JSON 4.0"]);
}

/// Ten clients for each key, at a store that refuses what misses. A third of them are cut off for half of
/// the time, and their calls take effect or not.
#[test]
fn a_right_store_is_decided_although_its_values_repeat() {
    use interleave_model::spec::KeyValueOut::{Mismatch, Value};
    for clients in [10, 60] {
        let settings = [MAELSTROM, ("keys", ParamValue::Choice("numbers"))];
        let (params, mut rng) = (Params { clients, ..params::<KeyValue>(&settings) }, Rng::new(1));
        let (mut checker, mut store) = (KeyValue::checker(&params), KeyValue::default());
        let (mut open, mut begun) = (vec![None; clients as usize], 0);
        for now in 0..6_000 {
            let place = rng.below(clients.into()) as usize;
            let (op, called_at, out) = open[place].take().unwrap_or_else(|| {
                begun += 1;
                (KeyValue::operation(&params, begun, &mut rng), now, None)
            });
            let client = &format!("c{place}");
            let call = &Call { client, server: "n1", op: &op, called_at, now, settled: None };
            let is_cut_off = place.is_multiple_of(3) && now / 1_000 % 2 == 1;
            match out {
                None if called_at == now => {
                    checker.begin(call);
                    open[place] = Some((op, called_at, None));
                }
                None if is_cut_off && rng.below(2) == 0 => {}
                None => open[place] = Some((op.clone(), called_at, Some(store.apply(&op)))),
                Some(_) if is_cut_off => {}
                Some(Mismatch | Value(None)) => assert_eq!(checker.refuse(call), Ok(())),
                Some(out) => assert_eq!(checker.answer(call, &out), Ok(()), "after {begun} calls"),
            }
        }
    }
}
