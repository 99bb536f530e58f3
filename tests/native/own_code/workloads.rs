//! Sets, signed counters, logs and transactions: a right solution of each, and what a planted bug leads to.

use std::cell::Cell;

use interleave::check::turns::finish;
use interleave::fuzz::user_code::{self, Plan};

use super::{files, play, read, violations};

fn solution(name: &str) -> String {
    files("runs").into_iter().find(|(known, _)| known == name).expect(name).1
}

fn failure(text: &str, runs: u32) -> Option<String> {
    let mut plan = Plan::default();
    plan.runs = runs;
    let outcome = finish(user_code::run(&read(text), &plan, &Cell::default())).unwrap();
    outcome.failure.map(|failure| failure.sentence)
}

#[test]
fn right_solutions_survive() {
    for name in ["set", "pn-counter", "kafka", "list-append", "rw-register"] {
        assert_eq!(failure(&solution(name), 4), None, "{name}");
    }
}

#[test]
fn a_planted_bug_is_found_and_named() {
    for (name, right, wrong, expected) in [
        ("set", "node.disk.keys()", "", "lacks it long afterwards"),
        (
            "pn-counter",
            "body.version > (others[src]?.version",
            "body.sum > (others[src]?.sum",
            "was acknowledged",
        ),
        ("kafka", "at >= offsets[key]", "true", "goes back to offset"),
        ("kafka", "slice(0, 2)", "slice(0, -1)", "lacks it long afterwards"),
        ("list-append", "'lin-kv'", "'seq-kv'", "which is not strict serializable"),
        (
            "list-append",
            "node.reply(req,",
            "if (txn.length === 2) throw { code: 30 }; node.reply(req,",
            "that is refused",
        ),
        ("rw-register", "txn.forEach(apply)", "txn.reverse().forEach(apply)", "from the middle of"),
        ("rw-register", "read_committed", "serializable", "Not serializable: no serial order"),
    ] {
        let sentence = failure(&solution(name).replace(right, wrong), 10).unwrap_or_default();
        assert!(sentence.contains(expected), "{name} with `{wrong}`: {sentence}");
    }
}

#[test]
fn a_client_polls_on_from_its_last_poll_and_commits_only_what_it_has_polled() {
    let code = "node.on('poll', (req) => {
          node.reply(req, { type: 'poll_ok', msgs: { a: [[req.body.offsets.a + 4 || 0, 1]] } });
        });
        node.on('commit_offsets', (req) => node.reply(req, { type: 'commit_offsets_ok' }));";
    let asked = ["commit a", "poll a,b", "commit a,b", "poll a:1", "poll a"].join("; at 0s c1 ");
    let run = play(&format!("own_kafka; at 0s c1 {asked}; at 1s c2 poll a"), code);
    let sent = Vec::from_iter(run.calls().into_iter().map(|call| call.op));
    assert_eq!(
        sent,
        ["poll a:0", "poll a:5,b:0", "commit a:9", "poll a:1", "poll a:6", "poll a:0"]
    );
}

#[test]
fn a_conflict_is_an_excuse_unless_availability_is_total() {
    let refuse = |available, code| {
        let lines = format!("own_rw_register available={available}; at 3s c1 txn w:1:1");
        violations(&lines, &format!("node.on('txn', () => {{ throw {{ code: {code} }}; }});"))
    };
    assert_eq!(refuse("calm", 30), "");
    assert!(refuse("calm", 11).starts_with("n1 refuses c1's txn w:1:1"));
    assert!(refuse("total", 30).starts_with("n1 refuses c1's txn w:1:1 (conflict)"));
}
