//! Tests of the protocol around the store: statements that arrive twice, late or not at all, and
//! crashes.

use super::Mvcc;
use interleave_model::spec::{Service, Transactions};
use interleave_model::types::NodeId;
use interleave_sim::info::Params;
use interleave_sim::protocol::{Answer, Protocol};
use interleave_sim::testing::Lab;

trait Helpers {
    fn store() -> Self;
    /// Sends a statement of client `c1`, `c2` or `c3`, and returns all answers.
    fn ask(&mut self, client: u32, number: u64, text: &str) -> Vec<String>;
}

impl Helpers for Lab<Mvcc> {
    fn store() -> Self {
        Lab::new(&Params { clients: 3, ..Params::defaults(Mvcc::INFO) }, NodeId(0))
    }

    fn ask(&mut self, client: u32, number: u64, text: &str) -> Vec<String> {
        let answers = self.request(NodeId(client), number, text).answers.into_iter();
        let show = |(client, number, answer)| match answer {
            Answer::Done(out) => {
                format!("{} {number}: {}", self.names.name(client), Transactions::print_out(&out))
            }
            other => panic!("the store answers {other:?}"),
        };
        answers.map(show).collect()
    }
}

#[test]
fn a_statement_that_comes_twice_is_performed_once() {
    let mut lab = Lab::store();
    assert_eq!(lab.ask(1, 1, "add x 1"), ["c1 1: 1 row"]);
    assert_eq!(lab.ask(1, 1, "add x 1"), ["c1 1: 1 row"]);
    assert_eq!(lab.ask(1, 2, "read x"), ["c1 2: 1"]);
    assert_eq!(lab.ask(1, 1, "add x 1"), [""; 0], "this one is from long ago");
}

#[test]
fn a_statement_that_waits_is_answered_when_its_time_has_come() {
    let mut lab = Lab::store();
    assert_eq!(lab.ask(1, 1, "write x 1"), ["c1 1: 1 row"]);
    assert_eq!(lab.ask(2, 1, "add x 1"), [""; 0]);
    assert_eq!(lab.ask(2, 1, "add x 1"), [""; 0], "sent again, it still waits");
    assert_eq!(lab.ask(1, 2, "commit"), ["c1 2: ok", "c2 1: 1 row"]);
    assert_eq!(lab.ask(2, 2, "read x"), ["c2 2: 2"]);
}

#[test]
fn a_commit_is_reported_before_the_statement_it_unblocks() {
    let mut lab = Lab::store();
    assert_eq!(lab.ask(1, 1, "write x 1"), ["c1 1: 1 row"]);
    assert_eq!(lab.ask(2, 1, "write x 2"), [""; 0]);
    assert_eq!(
        lab.request(NodeId(1), 2, "commit").notes,
        ["committed", "statement_goes_on", "row_looked_at_again", "version_added", "write_locked"]
    );
}

#[test]
fn an_insert_waits_for_a_writer_but_not_for_a_lock_holder() {
    let mut lab = Lab::store();
    assert_eq!(lab.ask(1, 1, "lock x"), ["c1 1: 0"]);
    assert_eq!(lab.ask(2, 1, "insert x 1"), ["c2 1: failed: duplicate key"]);
    assert_eq!(lab.ask(2, 2, "abort"), ["c2 2: ok"]);
    assert_eq!(lab.ask(1, 2, "delete x"), ["c1 2: 1 row"]);
    assert_eq!(lab.ask(2, 3, "insert x 1"), [""; 0]);
    assert_eq!(lab.ask(1, 3, "commit"), ["c1 3: ok", "c2 3: 1 row"]);
}

#[test]
fn deleting_a_row_resumes_all_waiters() {
    let mut lab = Lab::store();
    assert_eq!(lab.ask(1, 1, "delete x"), ["c1 1: 1 row"]);
    assert_eq!(lab.ask(2, 1, "write x 1"), [""; 0]);
    assert_eq!(lab.ask(3, 1, "add x 1"), [""; 0]);
    assert_eq!(lab.ask(1, 2, "commit"), ["c1 2: ok", "c2 1: 0 rows", "c3 1: 0 rows"]);
}

#[test]
fn a_transaction_of_which_a_statement_is_missing_fails() {
    let mut lab = Lab::store();
    assert_eq!(lab.ask(1, 1, "write x 1"), ["c1 1: 1 row"]);
    assert_eq!(lab.ask(1, 3, "commit"), ["c1 3: failed: the transaction has failed"]);
    assert_eq!(lab.ask(1, 4, "read x"), ["c1 4: 0"]);
}

#[test]
fn abandoning_a_waiting_statement_fails_the_transaction() {
    let mut lab = Lab::store();
    assert_eq!(lab.ask(1, 1, "write x 1"), ["c1 1: 1 row"]);
    assert_eq!(lab.ask(2, 1, "write x 2"), [""; 0]);
    assert_eq!(lab.ask(2, 2, "commit"), ["c2 2: failed: the transaction has failed"]);
    assert_eq!(lab.ask(1, 2, "commit"), ["c1 2: ok"]);
}

#[test]
fn a_crash_leaves_what_was_committed_and_what_the_sessions_were_told() {
    let mut lab = Lab::store();
    assert_eq!(lab.ask(1, 1, "write x 1"), ["c1 1: 1 row"]);
    assert_eq!(lab.ask(1, 2, "commit"), ["c1 2: ok"]);
    assert_eq!(lab.ask(1, 3, "write y 1"), ["c1 3: 1 row"]);
    assert_eq!(lab.ask(2, 1, "write y 2"), [""; 0]);
    lab.crash();
    assert!(lab.state.store.running.is_empty() && lab.state.store.locks.held.is_empty());
    assert_eq!(lab.ask(2, 1, "write y 2"), ["c2 1: failed: the store has crashed"]);
    assert_eq!(lab.ask(2, 2, "abort"), ["c2 2: ok"]);
    assert_eq!(lab.ask(1, 4, "write y 3"), ["c1 4: failed: the transaction has failed"]);
    assert_eq!(lab.ask(1, 5, "commit"), ["c1 5: failed: the transaction has failed"]);
    assert_eq!(lab.ask(1, 6, "read all"), ["c1 6: x=1 y=0"]);
}
