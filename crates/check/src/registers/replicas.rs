//! Long histories from a simulated store that keeps one guarantee as Bayou does (Terry et al.
//! 1994): a session has a read set and a write set, and uses only replicas that have them.

use std::collections::BTreeSet;

use super::{Finding, History, Report};
use crate::rng::Rng;
use crate::turns::finish;
use crate::{Limits, Outcome};
use Consistency::{
    Causal, MonotonicReads, MonotonicWrites, Pram, ReadYourWrites, Sequential, WritesFollowReads,
};
use interleave_model::spec::{Consistency, KeyValue, KeyValueOp, KeyValueOut};

const CLIENTS: usize = 4;
const REPLICAS: usize = 3;
const KEYS: [&str; 3] = ["x", "y", "z"];
/// A replica receives a write at the latest after this many further writes.
const LAG: usize = 12;
const MODELS: [Consistency; 7] =
    [Sequential, Causal, Pram, ReadYourWrites, MonotonicReads, MonotonicWrites, WritesFollowReads];

/// Writes by their numbers. A later write is the newer one.
type Writes = BTreeSet<usize>;

/// A write, with the writes that a replica must have before it.
struct Write {
    key: &'static str,
    value: String,
    needs: Writes,
}

/// Gives a replica some writes, and those that they need.
fn receive(replica: &mut Writes, writes: &[Write], wanted: impl IntoIterator<Item = usize>) {
    let mut wanted: Vec<usize> = wanted.into_iter().collect();
    while let Some(write) = wanted.pop() {
        if replica.insert(write) {
            wanted.extend(&writes[write].needs);
        }
    }
}

/// Returns the history of a store that keeps a model, or none. Writes use `values` different values.
fn simulate(model: Option<Consistency>, calls: u64, values: usize, rng: &mut Rng) -> History {
    let keeps = |guarantee| model.is_some_and(|model| model.includes(guarantee));
    let mut history = crate::History::<KeyValue>::new();
    let mut writes: Vec<Write> = Vec::new();
    let mut replicas = vec![Writes::new(); REPLICAS];
    let mut sessions = vec![(Writes::new(), Writes::new()); CLIENTS];
    for at in 0..calls {
        // The order of writes is a promise about each replica, so it shows to clients that stay.
        let client = rng.below(CLIENTS);
        let stays = keeps(MonotonicWrites) || keeps(WritesFollowReads);
        let replica = &mut replicas[if stays { client % REPLICAS } else { rng.below(REPLICAS) }];
        let overdue = writes.len().saturating_sub(LAG);
        let arrived = (overdue..writes.len()).filter(|_| rng.below(LAG) == 0);
        receive(replica, &writes, (overdue.saturating_sub(4 * LAG)..overdue).chain(arrived));

        let (read_set, write_set) = &mut sessions[client];
        read_set.retain(|write| *write + 4 * LAG >= overdue);
        write_set.retain(|write| *write + 4 * LAG >= overdue);
        let key = KEYS[rng.below(KEYS.len())];
        let (op, out) = if rng.below(2) == 0 {
            let mut needs = Writes::new();
            needs.extend(write_set.iter().filter(|_| keeps(MonotonicWrites)));
            needs.extend(read_set.iter().filter(|_| keeps(WritesFollowReads)));
            needs.extend(writes.len().checked_sub(1).filter(|_| keeps(Sequential)));
            let value = (writes.len() % values).to_string();
            write_set.insert(writes.len());
            writes.push(Write { key, value: value.clone(), needs });
            (KeyValueOp::Put(key.into(), value.into()), KeyValueOut::Ok)
        } else {
            receive(replica, &writes, write_set.iter().copied().filter(|_| keeps(ReadYourWrites)));
            receive(replica, &writes, read_set.iter().copied().filter(|_| keeps(MonotonicReads)));
            let newest = replica.iter().copied().rfind(|&write| writes[write].key == key);
            read_set.extend(newest);
            let value = newest.map(|write| writes[write].value.as_str().into());
            (KeyValueOp::Get(key.into()), KeyValueOut::Value(value))
        };
        let call = history.call(&format!("c{client}"), op, 2 * at);
        history.close(call, Outcome::Done { out, at: 2 * at + 1 });
    }
    History::of(&history)
}

fn judge(history: &History, model: Consistency) -> Finding {
    let Report(findings) = finish(Report::new(history, model, &Limits::default()));
    findings.into_iter().find(|(judged, _)| *judged == model).expect("a model of registers").1
}

#[test]
fn long_histories_of_a_store_that_keeps_a_model_satisfy_it() {
    let mut rng = Rng(3);
    // Causal memory lets a replica apply an older write last. This store keeps the newer one.
    for model in MODELS.into_iter().filter(|model| !matches!(model, Causal | Pram)) {
        for (calls, values) in [(10_000, usize::MAX), (1_000, 100), (1_000, 10)] {
            let history = simulate(Some(model), calls, values, &mut rng);
            let finding = judge(&history, model);
            assert_eq!(finding, Finding::Satisfied, "{model:?}, {calls} calls, {values} values");
        }
    }
}

#[test]
fn long_histories_of_a_store_without_guarantees_violate_every_model() {
    let history = simulate(None, 10_000, usize::MAX, &mut Rng(4));
    for model in MODELS {
        assert!(matches!(judge(&history, model), Finding::Violated(_)), "{model:?}");
    }
}
