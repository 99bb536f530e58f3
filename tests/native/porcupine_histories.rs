//! Recorded client histories with known verdicts, from the test data of Porcupine
//! (github.com/anishathalye/porcupine, MIT): Jepsen's runs against etcd, and a key-value store.
//! A naive search does not finish them.

use std::collections::BTreeMap;

use interleave::check::turns::finish;
use interleave::check::{Limits, Outcome, Verdict, explain, linearizability};
use interleave::formats::jepsen::judge::judge;
use interleave::formats::jepsen::recording::{self, Reading};
use interleave::spec::KeyValue;

use crate::published;

/// The limits of the page.
const LIMITS: Limits = Limits { states: 1_000_000 };

#[test]
fn etcd_histories_have_their_published_verdicts() {
    judge_all("porcupine_etcd");
}

#[test]
fn key_value_histories_have_their_published_verdicts() {
    judge_all("porcupine_kv");
}

#[test]
fn histories_of_fifty_clients_are_decided_within_the_limits_of_the_page() {
    let Some(folder) = published::outside("porcupine_large") else { return };
    for (file, kept, answers) in [("c50-ok.txt", true, 0), ("c50-bad.txt", false, 2)] {
        let text = std::fs::read_to_string(folder.join(file)).expect(file);
        let work = judge(&recording::read(&text).expect(file)[0], None, None, Limits::default());
        let (judgement, _) = finish(work.expect(file));
        assert_eq!((judgement.kept, judgement.against.len()), (Some(kept), answers), "{file}");
    }
}

/// Judges every file of the folder, and demands that every file has a verdict.
fn judge_all(folder: &str) {
    let Some(folder) = published::outside(folder) else { return };
    let verdicts = std::fs::read_to_string(folder.join("verdicts.json")).expect("verdicts.json");
    let verdicts: serde_json::Value = serde_json::from_str(&verdicts).expect("JSON");
    let mut wanted = BTreeMap::new();
    for case in verdicts["cases"].as_array().expect("cases") {
        wanted.insert(case["file"].as_str().expect("file").to_string(), case);
    }
    let mut files: Vec<String> = std::fs::read_dir(&folder)
        .expect("a folder")
        .map(|entry| entry.expect("an entry").file_name().into_string().expect("UTF-8"))
        .filter(|name| name != "verdicts.json")
        .collect();
    files.sort();
    assert_eq!(files, wanted.keys().cloned().collect::<Vec<_>>(), "a verdict for every file");
    for (file, case) in wanted {
        let text = std::fs::read_to_string(folder.join(&file)).expect("a file");
        let recordings = recording::read(&text).expect(&file);
        let linearizable = case["linearizable"].as_bool().expect("a verdict");
        // Jepsen's reading of a failed `cas` demands less, but gives the same verdicts on these.
        let (judgement, _) = finish(judge(&recordings[0], None, None, LIMITS).expect(&file));
        assert_eq!(judgement.kept, Some(linearizable), "{file}: {:?}", judgement.explanation);

        let porcupine = Reading { failed_cas_mismatches: true, ..Reading::default() };
        let history =
            recordings[0].clone().with_reading(porcupine).calls::<KeyValue>().expect(&file);
        if let Some(ops) = case["ops"].as_u64() {
            let calls = history.calls();
            assert_eq!(calls.len() as u64, ops, "{file}: operations");
            let done = |outcome: &Outcome<_>| matches!(outcome, Outcome::Done { .. });
            let unknown = calls.iter().filter(|call| !done(&call.outcome)).count();
            assert_eq!(Some(unknown as u64), case["unknown"].as_u64(), "{file}: unknown");
        }
        let verdict = linearizability(&history, &LIMITS);
        let text = explain(&history, &verdict, |line| format!("line {line}")).join("\n");
        match &verdict {
            Verdict::Linearizable(_) => assert!(linearizable, "{file}: {text}"),
            Verdict::NotLinearizable(conflict) => {
                println!("{file}: {text}\n");
                assert!(!linearizable, "{file}: {text}");
                assert!(conflict.minimal, "{file}: {text}");
            }
            Verdict::Undecided(_) => panic!("{file}: {text}"),
        }
    }
}
