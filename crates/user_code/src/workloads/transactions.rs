//! The workloads `txn-list-append` and `txn-rw-register`.

use std::rc::Rc;

use serde_json::{Value as Json, json};

use super::key_pool::KeyPool;
use super::{SHARED, Workload, list};
use crate::body::{Body, CONFLICT};
use crate::tables::{INFO, Param, params_with, properties};
use interleave_check::workloads::{IsolationModel, TransactionChecker};
use interleave_entry::Terms;
use interleave_model::spec::Consistency;
use interleave_model::spec::workloads::{Performed, Step, Table};
use interleave_sim::info::{Info, ParamInfo, Params};
use interleave_sim::keys::{Choice, Count};
use interleave_sim::rng::Rng;

const LENGTH_MAX: Count = Count::new("max_txn_length", SHARED + 2);
const MODEL: Choice<IsolationModel> =
    Choice::new("consistency", SHARED + 3, &MODEL_WORDS, &IsolationModel::ALL);
const MODEL_WORDS: [&str; IsolationModel::ALL.len()] = {
    let (mut words, mut place) = ([""; IsolationModel::ALL.len()], 0);
    while place < words.len() {
        words[place] = IsolationModel::ALL[place].id;
        place += 1;
    }
    words
};

const LISTS: Info = Info {
    id: "own_list_append",
    title: "Your own transactions on lists",
    summary: "Your code runs transactions that read lists and append to them.",
    params: &params_with::<{ SHARED + 4 }>(&[
        KeyPool::KEY_COUNT,
        KeyPool::WRITES_MAX,
        ParamInfo::count(LENGTH_MAX.name, 4, 1..=32, "The most steps in a random transaction."),
        ParamInfo::choice(MODEL.name, MODEL.words, "The isolation level that the code promises."),
    ]),
    properties: &properties::<5>(
        "Isolated",
        "The transactions meet the isolation level in the setting `consistency`.",
    ),
    ..INFO
};

const REGISTERS: Info = Info {
    id: "own_rw_register",
    title: "Your own transactions on registers",
    summary: "Your code runs transactions that read and write keys.",
    ..LISTS
};

impl<const HAS_LISTS: bool> Workload for Table<HAS_LISTS> {
    const NAME: &'static str = if HAS_LISTS { "txn-list-append" } else { "txn-rw-register" };
    const PROTOCOL: &'static Info = if HAS_LISTS { &LISTS } else { &REGISTERS };
    const EXAMPLE: &'static str = match HAS_LISTS {
        true => include_str!("../examples/list_append.scenario"),
        false => include_str!("../examples/rw_register.scenario"),
    };
    const BODIES: &'static [[&'static str; 2]] = &[[
        "txn { txn }",
        match HAS_LISTS {
            true => "txn_ok { txn }, with each ['append', key, value] and ['r', key, list]",
            false => "txn_ok { txn }, with each ['w', key, value] and ['r', key, value]",
        },
    ]];
    const EXCUSES: &'static [i64] = &[CONFLICT];
    type Checker = TransactionChecker;

    fn checker(params: &Params) -> TransactionChecker {
        TransactionChecker::new(MODEL.get(params), HAS_LISTS)
    }

    /// Stored tasks were solved without the search through the whole history.
    fn promise(params: &Params) -> Consistency {
        let level = MODEL.get(params).level().filter(|_| Param::STRICT.get(params));
        level.unwrap_or(Consistency::Eventual)
    }

    fn request(steps: &Rc<[Step]>) -> Option<Json> {
        let triple =
            |it: &Step| json!([it.written.map_or("r", |_| Self::WRITE), it.key, it.written]);
        Some(json!({ "type": "txn", "txn": Json::from_iter(steps.iter().map(triple)) }))
    }

    fn answer(body: &Body) -> Result<Performed, String> {
        match HAS_LISTS {
            true => performed(body, Self::WRITE, |found| list(found, Json::as_i64)),
            false => performed(body, Self::WRITE, |found| Some(vec![found.as_i64()?])),
        }
    }

    /// Elle ignores what a register cannot hold, so programs get away with 0 or -1 for a missing key.
    fn answer_of_program(body: &Body) -> Result<Performed, String> {
        match HAS_LISTS {
            true => Self::answer(body),
            false => performed(body, Self::WRITE, |found| {
                Some(Vec::from_iter(found.as_i64().filter(|value| *value > 0)))
            }),
        }
    }

    fn operation(params: &Params, number: u64, rng: &mut Rng) -> Rc<[Step]> {
        random_steps(params, number, rng)
    }

    fn reads(op: &Rc<[Step]>) -> bool {
        op.iter().any(|step| step.written.is_none())
    }

    fn updates(op: &Rc<[Step]>) -> bool {
        op.iter().any(|step| step.written.is_some())
    }

    fn probe(params: &Params, calls: u64) -> Rc<[Step]> {
        let most = LENGTH_MAX.get(params);
        let keys = KeyPool::new(params).recent_keys(writes_among(calls, most), most as usize);
        keys.into_iter().map(|key| Step { key, written: None }).collect()
    }

    fn is_like_probe(_: &Params, steps: &Rc<[Step]>) -> bool {
        steps.iter().all(|step| step.written.is_none())
    }

    /// The nodes may first have to elect a leader.
    fn terms(params: &Params) -> Terms {
        let terms = crate::tables::terms(params);
        Terms { ready_at: terms.settle, ..terms }
    }
}

/// Reads an answer. `found` reads what a read has found, unless that is null.
fn performed(
    body: &Body,
    write: &str,
    found: fn(&Json) -> Option<Vec<i64>>,
) -> Result<Performed, String> {
    let step = |triple: &Json| {
        let [name, key, value] = &triple.as_array()?[..] else { return None };
        let (written, found) = match name.as_str()? {
            "r" if value.is_null() => (None, Vec::new()),
            "r" => (None, found(value)?),
            name if name == write => (Some(value.as_i64()?), Vec::new()),
            _ => return None,
        };
        Some((Step { key: key.as_i64()?, written }, found))
    };
    let wanted = "the steps of the request, with what each read has found";
    match body.kind() {
        "txn_ok" => body.read("txn", wanted, |steps| list(steps, step)).map(Rc::from),
        _ => Err(body.unexpected("`txn_ok`")),
    }
}

/// Most of the writes that are set aside for a transaction, with reads between them.
fn random_steps(params: &Params, number: u64, rng: &mut Rng) -> Rc<[Step]> {
    let (pool, most) = (KeyPool::new(params), LENGTH_MAX.get(params));
    let [before, after] = [number.saturating_sub(1), number].map(|it| writes_among(it, most));
    let writes = (before + 1..=after).filter(|_| rng.below(3) > 0).map(|it| pool.write(it));
    let mut steps = Vec::from_iter(writes.map(|(key, value)| Step { key, written: Some(value) }));
    let count = steps.len() as u64;
    for length in count..rng.between(count.max(1), most) {
        let read = Step { key: pool.random_key(after, rng), written: None };
        steps.insert(rng.between(0, length) as usize, read);
    }
    steps.into()
}

/// The number of writes that are set aside for the first transactions: 1, 2, …, `most`, 0, and so on.
fn writes_among(calls: u64, most: u64) -> u64 {
    let sum_to = |last: u64| last * (last + 1) / 2;
    calls / (most + 1) * sum_to(most) + sum_to(calls % (most + 1))
}
