//! Histories of transactions that others recorded or published, with their verdicts.

use std::collections::BTreeMap;

use interleave::check::Limits;
use interleave::check::isolation::{Anomaly, Kind, judge};
use interleave::formats::jepsen::recording;
use interleave::spec::Consistency;
use serde_json::{Value, json};

use crate::published;

/// The levels by the names that Elle has for them.
const ELLE: [(&str, Consistency); 7] = [
    ("read-uncommitted", Consistency::ReadUncommitted),
    ("read-committed", Consistency::ReadCommitted),
    ("monotonic-atomic-view", Consistency::MonotonicAtomicView),
    ("repeatable-read", Consistency::RepeatableRead),
    ("snapshot-isolation", Consistency::SnapshotIsolation),
    ("serializable", Consistency::Serializable),
    ("strong-serializable", Consistency::StrictSerializable),
];

#[test]
fn generated_histories_have_the_verdicts_of_elle() {
    let text = published::text("elle_list_append.jsonl");
    let recordings = recording::read(&text).expect("histories");
    let lines = text.lines().map(|line| serde_json::from_str::<Value>(line).expect("JSON"));
    let cases: Vec<Value> = lines.filter(|line| line.get("history").is_some()).collect();
    assert_eq!(cases.len(), recordings.len());
    let mut broken = 0;
    for (case, recording) in cases.iter().zip(recordings) {
        let id = &case["id"];
        let report = judge(&recording.transactions().expect("transactions"), &Limits::default());
        let not = ["not_", "also_not"].map(|field| case[field].as_array().expect(field));
        let not: Vec<&str> = not.into_iter().flatten().filter_map(Value::as_str).collect();
        for (name, level) in ELLE {
            let allowed = report.allows(level);
            // Elle does not look for transactions that vanish.
            let vanished = level == Consistency::MonotonicAtomicView
                && report.against(level).is_some_and(|found| found.kind == Kind::Otv);
            let expected = !not.contains(&name) && !vanished;
            assert_eq!(allowed, Some(expected), "{id} {name}: {:#?}", report.anomalies);
        }
        broken += usize::from(!not.is_empty());
    }
    assert_eq!(cases.len(), 60);
    assert!(broken > 0 && broken < cases.len());
}

/// `ok ax1 ry[1,2]`, `p0 fail a253:1,3`, as events. Operations of a process such as `p0` end at
/// once; all others are concurrent.
fn published(ops: &[Value]) -> String {
    let mut events: Vec<(bool, Value)> = Vec::new();
    let mut ends = Vec::new();
    for (place, op) in ops.iter().enumerate() {
        let words: Vec<&str> = op.as_str().expect("a text").split(' ').collect();
        let sequential = words[0].strip_prefix('p').is_some_and(|rest| rest.parse::<u32>().is_ok());
        let words = &words[usize::from(sequential)..];
        let process = format!("t{place}");
        let kind = words[0];
        if !["ok", "fail", "info", "invoke"].contains(&kind) {
            continue;
        }
        let steps = words[1..].iter().take_while(|word| !word.starts_with('('));
        let value: Vec<Value> = steps.flat_map(|word| published_steps(word)).collect();
        events.push((true, json!({"type": "invoke", "process": process, "value": value})));
        if kind != "invoke" {
            let end = json!({"type": kind, "process": process, "value": value});
            if sequential { events.push((true, end)) } else { ends.push((false, end)) }
        }
    }
    let events = events.into_iter().chain(ends);
    events.map(|(_, event)| event.to_string() + "\n").collect()
}

/// `ax1`, `a253:1,3,4`, `rx[1,2]`, `ry?`, `ry`.
fn published_steps(word: &str) -> Vec<Value> {
    let (kind, rest) = word.split_at(1);
    let list = |text: &str| -> Vec<Value> {
        text.split(',').filter(|item| !item.is_empty()).map(|item| item.into()).collect()
    };
    match (kind, rest.split_once('[')) {
        ("r", Some((key, found))) => vec![json!(["r", key, list(found.trim_end_matches(']'))])],
        ("r", None) => vec![json!(["r", rest.trim_end_matches('?'), null])],
        _ => {
            let (key, elements) = rest.split_once(':').unwrap_or_else(|| rest.split_at(1));
            list(elements).into_iter().map(|element| json!(["append", key, element])).collect()
        }
    }
}

/// Our level that is broken if Elle's model is: the model itself, or the weakest that includes it.
fn broken_with(model: &str) -> Consistency {
    match model {
        "consistent-view" | "read-atomic" => Consistency::SnapshotIsolation,
        "strict-serializable"
        | "strong-snapshot-isolation"
        | "strong-session-snapshot-isolation" => Consistency::StrictSerializable,
        _ => ELLE.iter().find(|(name, _)| *name == model).expect(model).1,
    }
}

#[test]
fn published_cases_are_judged_as_published() {
    let whole = published::json("elle_cases.json");
    let cases = whole["cases"].as_array().expect("cases");
    assert_eq!(cases.len(), 21);
    for case in cases {
        let name = &case["name"];
        let text = published(case["ops"].as_array().expect("ops"));
        let recordings = recording::read(&text).expect("events");
        let history = recordings[0].transactions();
        if case["anomaly"].as_str().is_some_and(|anomaly| anomaly.contains("(error")) {
            assert!(history.expect_err("an error").contains("a second time"), "{name}");
            continue;
        }
        let report = judge(&history.expect("transactions"), &Limits::default());
        let models = |field: &str| -> Vec<String> {
            let models = case[field].as_array().expect("models").iter();
            models.map(|model| model.as_str().expect("a name").to_string()).collect()
        };
        for model in models("violates") {
            let level = broken_with(&model);
            assert_eq!(report.allows(level), Some(false), "{name}: {model}; {report:#?}");
        }
        for model in models("does_not_violate") {
            let model = model.split(' ').next().unwrap_or_default();
            let level = broken_with(model);
            assert_eq!(report.allows(level), Some(true), "{name}: {model}; {report:#?}");
        }
    }
}

#[test]
fn levels_forbid_what_databases_of_that_level_prevent() {
    // After Hermitage by Martin Kleppmann (github.com/ept/hermitage, CC BY 4.0).
    let whole = published::json("hermitage_matrix.json");
    let mut seen: BTreeMap<(String, String), bool> = BTreeMap::new();
    for row in whole["rows"].as_array().expect("rows") {
        let actual = row["actual"].as_str().expect("a level").replace(' ', "-");
        let (_, level) = ELLE.iter().find(|(name, _)| *name == actual).expect(&actual);
        for (id, prevented) in row["prevents"].as_object().expect("anomalies") {
            let kind = Kind::ALL.into_iter().find(|kind| kind.id() == id).expect(id);
            let (transactions, edges, explanation) = (Vec::new(), Vec::new(), Vec::new());
            let forbidden = Anomaly { kind, transactions, edges, explanation }.forbidden_by(*level);
            assert!(!forbidden || *prevented != json!(false), "{row}: {id}");
            let here = seen.entry((actual.clone(), id.clone())).or_insert(forbidden);
            *here |= *prevented != json!(true);
        }
    }
    // If a level does not forbid an anomaly, some database of that level shows it. Read
    // committed is the exception: the only database with exactly this level prevents more than
    // it has to.
    for ((level, id), reason) in seen {
        assert!(reason || level == "read-committed", "{level} {id}");
    }
}
