//! Linearizable key-value store: after each answer that tells a value, the calls on its key have an order.

use std::collections::BTreeMap;
use std::rc::Rc;

use super::register::Register;
use super::shared_map::SharedMap;
use super::{Anomaly, Call, Checker};
use crate::history::{History, Interval, Outcome};
use crate::linearizability::{Conflict, Verdict};
use interleave_model::spec::{KeyValue, KeyValueOp, KeyValueOut, Service};

const TOO_MANY_ORDERS: &str = "the calls on a key have too many possible orders to try";

#[derive(Clone, Default)]
pub struct KeyValueChecker {
    /// `None` for a key whose calls are known to have no order, or too many to try.
    keys: SharedMap<Rc<str>, Option<Register>>,
    /// The index of each client's last call in the history of its key.
    last: BTreeMap<String, usize>,
    /// Orders beginnings and answers, of which several may share a microsecond.
    position: u64,
}

impl KeyValueChecker {
    /// Searches for an order of the calls on a key. `finding` words a conflict, which ends the judging.
    fn search(
        &mut self,
        key: Rc<str>,
        finding: impl FnOnce(&History<KeyValue>, &Conflict) -> String,
    ) -> Result<(), Anomaly> {
        let Some(register) = &mut self.keys[key.clone()] else { return Ok(()) };
        let anomaly = match register.search(&key) {
            Verdict::Linearizable(_) => return Ok(()),
            Verdict::Undecided(_) => Anomaly::Undecided(TOO_MANY_ORDERS),
            Verdict::NotLinearizable(it) => Anomaly::Wrong(finding(&register.history(), &it)),
        };
        self.keys.insert(key, None);
        Err(anomaly)
    }
}

impl Checker for KeyValueChecker {
    type Op = KeyValueOp;
    type Out = KeyValueOut;

    fn begin(&mut self, call: &Call<'_, KeyValueOp>) {
        self.position += 1;
        if let Some(register) = self.keys.or_insert_with(key(call), || Some(Register::default())) {
            let (client, op, called_at) = (call.client.into(), call.op.clone(), self.position);
            let place =
                register.call(Interval { client, op, called_at, outcome: Outcome::Unknown });
            self.last.insert(call.client.to_string(), place);
        }
    }

    fn refuse(&mut self, call: &Call<'_, KeyValueOp>) -> Result<(), Anomaly> {
        if let Some(register) = &mut self.keys[key(call)] {
            register.close(self.last[call.client], Outcome::Refused);
        }
        // An update may have been all that explained an answer.
        if matches!(call.op, KeyValueOp::Get(_)) {
            return Ok(());
        }
        let Call { client, server, op, .. } = *call;
        self.search(key(call), |history, conflict| {
            let wrong = &history.calls()[conflict.wrong];
            let told = match &wrong.outcome {
                Outcome::Done { out, .. } => told(&wrong.op, out),
                _ => None,
            };
            let told = told.unwrap_or_else(|| "gets its answer".to_string());
            let (op, other) = (KeyValue::print_op(op), &wrong.client);
            format!(
                "{server} refuses {client}'s {op}, but nothing else explains that {other} {told}"
            )
        })
    }

    fn answer(&mut self, call: &Call<'_, KeyValueOp>, out: &KeyValueOut) -> Result<(), Anomaly> {
        self.position += 1;
        let Some(register) = &mut self.keys[key(call)] else { return Ok(()) };
        let place = self.last[call.client];
        register.close(place, Outcome::Done { out: out.clone(), at: self.position });

        let Call { client, server, op, .. } = *call;
        if let (KeyValueOp::Put(..), KeyValueOut::Ok) = (op, out) {
            return Ok(());
        }
        let what = told(op, out).ok_or(Anomaly::Misfit)?;
        self.search(key(call), |history, conflict| {
            let why = contradiction(history, &conflict.answers, place);
            format!("{client} {what} at {server}, {why}")
        })
    }
}

/// What an answer tells its client about the value, if anything.
fn told(op: &KeyValueOp, out: &KeyValueOut) -> Option<String> {
    Some(match (op, out) {
        (KeyValueOp::Get(key), KeyValueOut::Value(Some(it))) => format!("reads {key} = {it}"),
        (KeyValueOp::Get(key), KeyValueOut::Value(None)) => format!("finds no {key}"),
        (KeyValueOp::Cas(key, old, _), KeyValueOut::Ok) => format!("replaces {key} = {old}"),
        (KeyValueOp::Cas(key, old, _), KeyValueOut::Mismatch) => {
            format!("hears that {key} is not {old}")
        }
        _ => return None,
    })
}

fn key(call: &Call<'_, KeyValueOp>) -> Rc<str> {
    KeyValue::part(call.op).unwrap_or_default().into()
}

/// Names the latest answer of a conflict that the answer to the call `own` contradicts.
fn contradiction(history: &History<KeyValue>, conflict: &[usize], own: usize) -> String {
    let others = conflict.iter().filter(|place| **place != own).map(|it| &history.calls()[*it]);
    let answers = others.filter_map(|call| match &call.outcome {
        Outcome::Done { out, at } => Some((*at, call, out)),
        _ => None,
    });
    let latest = answers.max_by_key(|(at, ..)| *at);
    match latest.map(|(_, call, out)| (&call.client, &call.op, out)) {
        Some((client, KeyValueOp::Get(key), KeyValueOut::Value(Some(value)))) => {
            format!("although {client} has already read {key} = {value}")
        }
        Some((
            client,
            KeyValueOp::Put(key, value) | KeyValueOp::Cas(key, _, value),
            KeyValueOut::Ok,
        )) => {
            let is_newer = latest
                .zip(written_by(history, own))
                .is_some_and(|((_, call, _), at)| at < call.called_at);
            let newer = if is_newer { "newer " } else { "" };
            format!("although {client}'s {newer}{key} = {value} was already acknowledged")
        }
        _ => "which no order of the calls explains".to_string(),
    }
}

/// Returns when the last write of the value that a read has returned was acknowledged.
fn written_by(history: &History<KeyValue>, read: usize) -> Option<u64> {
    let calls = history.calls();
    let Outcome::Done { out: KeyValueOut::Value(Some(value)), .. } = &calls[read].outcome else {
        return None;
    };
    calls.iter().rev().find_map(|call| match (&call.op, &call.outcome) {
        (
            KeyValueOp::Put(_, written) | KeyValueOp::Cas(.., written),
            Outcome::Done { out: KeyValueOut::Ok, at },
        ) if written == value => Some(*at),
        _ => None,
    })
}
