//! Rules that a run as a whole does not show: who waits, what a checkpoint holds, and where recovery
//! begins.

use std::rc::Rc;

use super::disk::{Disk, Persisted, Record, Sector};
use super::state::Mode;
use super::{Timer, WriteAheadLog};
use interleave_model::spec::{Account, BankOut};
use interleave_model::types::{MILLISECOND, NodeId, SECOND};
use interleave_sim::info::{ParamValue, Params};
use interleave_sim::protocol::{Answer, Protocol, Servers};
use interleave_sim::testing::Lab;

const C1: NodeId = NodeId(1);
const C2: NodeId = NodeId(2);
const BOB: Account = Account(1);

/// The answers to clients, with their serial numbers.
type Answers = Vec<(NodeId, u64, Answer<BankOut>)>;

trait Helpers {
    fn database() -> Self;
    fn fire(&mut self, timers: &[Timer]) -> Answers;
    /// Runs a transfer until it is answered.
    fn transfer(&mut self, number: u64, op: &str) -> Answers;
    fn queue(&self) -> Vec<(u32, u64)>;
    fn is_recovered(&self) -> bool;
}

impl Helpers for Lab<WriteAheadLog> {
    fn database() -> Self {
        Lab::new(&Params::defaults(WriteAheadLog::INFO), NodeId(0))
    }

    fn fire(&mut self, timers: &[Timer]) -> Answers {
        timers.iter().flat_map(|timer| self.timer(*timer).answers).collect()
    }

    fn transfer(&mut self, number: u64, op: &str) -> Answers {
        self.request(C1, number, op);
        self.fire(&[Timer::Work, Timer::Work, Timer::Work, Timer::Log])
    }

    fn queue(&self) -> Vec<(u32, u64)> {
        self.state.queue.iter().map(|queued| (queued.request.0.0, queued.request.1)).collect()
    }

    fn is_recovered(&self) -> bool {
        let states = [Rc::new(self.state.clone())];
        self.protocol
            .unrecovered(&Servers { states: &states, up: &[true], names: self.names })
            .is_none()
    }
}

#[test]
fn a_transfer_locks_only_its_accounts() {
    let mut lab = Lab::database();
    lab.request(C1, 1, "transfer alice bob 30");
    let answers = lab.request(C2, 1, "balance carol").answers;
    assert_eq!(answers, [(C2, 1, Answer::Done(BankOut::Amount(100)))]);
    assert_eq!(lab.request(C2, 2, "balance bob").answers, []);
}

#[test]
fn the_queue_holds_the_latest_request_of_each_client() {
    let mut lab = Lab::database();
    lab.crash();
    lab.request(C1, 2, "audit");
    lab.request(C2, 1, "audit");
    lab.request(C1, 2, "audit");
    lab.request(C1, 1, "audit");
    assert_eq!(lab.queue(), [(1, 2), (2, 1)]);
    lab.request(C1, 3, "audit");
    assert_eq!(lab.queue(), [(2, 1), (1, 3)]);
}

#[test]
fn a_declined_transfer_is_no_longer_open() {
    let mut lab = Lab::database();
    let answers = lab.transfer(1, "transfer alice bob 130");
    assert_eq!(answers, [(C1, 1, Answer::Done(BankOut::Declined))]);
    assert!(lab.state.promises.open.is_empty());
}

#[test]
fn a_page_that_changes_during_its_write_lacks_only_later_records() {
    let mut lab = Lab::database();
    lab.transfer(1, "transfer alice bob 30");
    lab.act(WriteAheadLog::write_pages);
    lab.fire(&[Timer::Page]);
    // Bob's page is on its way with record 1.
    lab.transfer(2, "transfer alice bob 30");
    lab.fire(&[Timer::Page]);
    assert_eq!((lab.state.disk.pages[1].balance, lab.state.frame(BOB).dirty), (130, 2));
}

#[test]
fn a_checkpoint_omits_a_transaction_without_records() {
    let mut lab = Lab::database();
    lab.request(C1, 1, "transfer alice bob 30");
    lab.act(WriteAheadLog::take_checkpoint);
    assert_eq!(lab.state.tail, [Record::Checkpoint(Rc::default())]);
}

#[test]
fn nothing_is_redone_after_a_checkpoint_without_changed_pages() {
    let mut lab = Lab::database();
    lab.act(WriteAheadLog::take_checkpoint);
    lab.fire(&[Timer::Log]);
    lab.crash();
    lab.fire(&[Timer::Work]);
    assert_eq!(lab.state.mode, Mode::Redo(lab.state.disk.end() + 1));
}

/// ARIES, §6.3: a compensation record points past the change that it undoes.
#[test]
fn recovery_continues_a_rollback_where_it_stopped() {
    let mut lab = Lab::database();
    let (txn, alice) = (1, Account(0));
    let records = [
        Record::Change { txn, account: BOB, change: 30, before: 0 },
        Record::Change { txn, account: alice, change: -30, before: 1 },
        Record::Undo { txn, account: alice, change: 30, next: 1 },
    ];
    lab.state.disk.log = records.map(Sector::Whole).into();
    lab.crash();
    lab.protocol.recover(&mut lab.state);
    assert_eq!((lab.state.balance(alice), lab.state.balance(BOB)), (100, 100));
    assert_eq!(lab.state.tail[0], Record::Undo { txn, account: BOB, change: -30, next: 0 });
}

#[test]
fn a_crash_leaves_each_record_whole_torn_or_unwritten_by_itself() {
    let record = Record::Commit { txn: 1, request: (NodeId(1), 1) };
    let mut disk = Disk::new();
    disk.interrupt(&vec![record.clone(); 4], Persisted::Some(0b11_00_01_10));
    let (whole, torn) = (Sector::Whole(record.clone()), Sector::Torn(record));
    assert_eq!(disk.log, [whole.clone(), torn, Sector::Old, whole]);
}

#[test]
fn recovery_or_a_running_transaction_is_not_recovered() {
    let mut lab = Lab::database();
    assert!(lab.is_recovered());
    lab.request(C1, 1, "transfer alice bob 30");
    assert!(!lab.is_recovered());
    lab.crash();
    assert!(!lab.is_recovered());
}

#[test]
fn the_time_for_recovery_grows_with_work_disk_and_writer() {
    let mut params = Params::defaults(WriteAheadLog::INFO);
    assert_eq!(WriteAheadLog::recovery_time(&params), 2 * SECOND);
    params.values[0] = ParamValue::Duration(MILLISECOND);
    assert_eq!(WriteAheadLog::recovery_time(&params), 2 * SECOND);
    let slow = [100 * MILLISECOND, SECOND, 10 * SECOND].map(ParamValue::Duration);
    params.values[..3].copy_from_slice(&slow);
    assert_eq!(WriteAheadLog::recovery_time(&params), (8 + 30 + 20) * SECOND);
}
