//! At the end of a run, a search judges all its transactions together.

use interleave::check::Limits;
use interleave::check::turns::finish;
use interleave::fuzz::first_violation;
use interleave::scenario::run;
use interleave::sim::doubt::Doubt;
use interleave::sim::verdict::Finding;

use super::{play, read, text};
use crate::scenario_cli::{interleave_with, out};

/// Gives the reads of all transactions these values, one after the other.
fn reading(values: &str) -> String {
    format!(
        "const values = [{values}];
        node.on('txn', (req) => {{
          const txn = req.body.txn.map(([f, key, it]) => [f, key, f === 'r' ? values.shift() : it]);
          node.reply(req, {{ type: 'txn_ok', txn }});
        }});"
    )
}

fn search(lines: &str, code: &str) -> Result<Option<Finding>, Doubt> {
    finish(run::search_transactions(&*play(lines, code), Limits::default()))
}

/// One transaction after the other, each depending on the one before. The last reads key 1.
const CHAIN: &str = "own_rw_register nodes=1 consistency=serializable; at 1s c1 txn w:1:1,w:2:1; \
    at 2s c1 txn r:2,w:1:2; at 3s c1 txn r:1,w:3:1; at 4s c1 txn r:3,r:1; until 5s";

/// No answer shows which write of key 1 came first, but neither order works.
#[test]
fn only_the_search_refutes_a_read_from_before_a_chain_of_causes() {
    let (stale, fresh) = (reading("1, 2, 1, 1"), reading("1, 2, 1, 2"));
    assert_eq!(search(CHAIN, &fresh), Ok(None));

    assert_eq!(first_violation(&*play(CHAIN, &stale)), None);
    let violation = search(CHAIN, &stale).unwrap().expect("a violation");
    assert!(violation.because.starts_with("Not serializable"), "{}", violation.because);
    assert_eq!(search(&CHAIN.replace("nodes=1", "nodes=1 strict=off"), &stale), Ok(None));
    assert!(run::run_full(&read(&text(CHAIN, &stale))).unwrap().has_failed());

    for (code, expected) in [(stale, "not serializable"), (fresh, "strict_serializable")] {
        let scenario = read(&text(&format!("{CHAIN}; expect history {expected}"), &code));
        assert_eq!(run::run_full(&scenario).unwrap().failures(), [""; 0]);
    }
}

#[test]
fn an_element_that_is_appended_twice_proves_nothing() {
    let lines = "own_list_append nodes=1; at 1s c1 txn append:1:7,append:1:7,append:1:8; at 2s c1 txn r:1; until 3s";
    let report = run::run_full(&read(&text(lines, &reading("[7, 7, 8]")))).unwrap();
    assert!(!report.has_failed() && !report.passed());
}

/// More transactions turn 1 into 2 than back, which only a search through all their orders shows.
#[test]
fn a_search_may_give_up() {
    let flip = |key| format!("at 0s c1 txn r:0,w:0:{},w:{key}:1", if key <= 17 { 2 } else { 1 });
    let flips = Vec::from_iter((1..=30).map(flip)).join("; ");
    let lines = format!(
        "own_rw_register nodes=1 consistency=serializable; at 0s c1 txn w:0:1; {flips}; until 5s"
    );
    assert!(search(&lines, &reading("...Array(17).fill(1), ...Array(13).fill(2)")).is_err());
}

/// The nodes never hear of each other's appends. Where dirty reads are allowed, no single answer proves that.
#[test]
fn the_fuzzer_shrinks_what_only_the_search_finds_and_check_finds_it_again() {
    let code = "const lists = {};
        node.on('txn', (req) => {
          const txn = req.body.txn.map(([f, key, it]) => {
            lists[key] ??= [];
            if (f === 'append') lists[key].push(it);
            return [f, key, f === 'r' ? [...lists[key]] : it];
          });
          node.reply(req, { type: 'txn_ok', txn });
        });";
    let scenario = text("own_list_append nodes=2 key_count=2 consistency=read_uncommitted", code);
    let found = interleave_with(&["fuzz", "-", "--faults", "none"], scenario.as_bytes());
    let printed = out(&found);
    assert_eq!(found.status.code(), Some(1), "{printed}");
    assert!(printed.contains("expect history not read_uncommitted"), "{printed}");
    assert!(printed.matches(" txn ").count() <= 8, "{printed}");
    assert_eq!(interleave_with(&["check", "-"], &found.stdout).status.code(), Some(0));
}
