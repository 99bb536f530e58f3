//! Rules that a run as a whole does not show: who waits, what a checkpoint holds, and where recovery
//! begins.

use std::rc::Rc;

use super::disk::{Disk, Persisted, Record, Sector};
use super::state::{Mode, State};
use super::{LOG, PAGE, WORK, WriteAheadLog};
use crate::service::{Account, Bank, BankOut, Service};
use crate::sim::info::{ParamValue, Params};
use crate::sim::protocol::{Answer, Cx, Effect, Protocol, Request, Servers, TimerTag};
use crate::sim::rng::{Rng, Stream};
use crate::types::{MILLISECOND, NodeId, NodeNames, SECOND};

const ME: NodeId = NodeId(0);
const NAMES: NodeNames = NodeNames { servers: 1, clients: 2 };
const BOB: Account = Account(1);

/// A database whose events the test chooses.
struct Lab {
    protocol: WriteAheadLog,
    state: State,
    /// The answers so far: client, serial number and result.
    answers: Vec<(u32, u64, BankOut)>,
}

impl Lab {
    fn new() -> Lab {
        let protocol = WriteAheadLog::new(&Params::defaults(WriteAheadLog::INFO));
        Lab { state: protocol.init(ME), protocol, answers: Vec::new() }
    }

    fn event(
        &mut self,
        handle: impl FnOnce(&WriteAheadLog, &mut State, &mut Cx<'_, WriteAheadLog>),
    ) {
        let (mut rng, mut effects) = (Rng::stream(1, Stream::Workload), Vec::new());
        let mut cx = Cx::new(ME, NAMES, 0, &mut rng, false, &mut effects);
        handle(&self.protocol, &mut self.state, &mut cx);
        for effect in effects {
            if let Effect::Reply(client, number, Answer::Done(out)) = effect {
                self.answers.push((client.0, number, out));
            }
        }
    }

    fn request(&mut self, client: u32, number: u64, op: &str) {
        let op = Bank::parse(&op.split(' ').collect::<Vec<_>>()).expect("an operation");
        let request = Request { client: NodeId(client), number, op };
        self.event(|protocol, state, cx| protocol.on_request(state, request, cx));
    }

    fn fire(&mut self, timers: &[TimerTag]) {
        for &timer in timers {
            self.event(|protocol, state, cx| protocol.on_timer(state, timer, cx));
        }
    }

    /// Runs a transfer until it is answered.
    fn transfer(&mut self, number: u64, op: &str) {
        self.request(1, number, op);
        self.fire(&[WORK, WORK, WORK, LOG]);
    }

    fn crash(&mut self) {
        self.state = self.protocol.on_crash(&self.state, ME);
    }

    fn queue(&self) -> Vec<(u32, u64)> {
        self.state.queue.iter().map(|queued| (queued.request.0.0, queued.request.1)).collect()
    }

    fn is_recovered(&self) -> bool {
        let states = [Rc::new(self.state.clone())];
        self.protocol.unrecovered(&Servers { states: &states, up: &[true], names: NAMES }).is_none()
    }
}

#[test]
fn a_transfer_locks_only_its_accounts() {
    let mut lab = Lab::new();
    lab.request(1, 1, "transfer alice bob 30");
    lab.request(2, 1, "balance carol");
    lab.request(2, 2, "balance bob");
    assert_eq!(lab.answers, [(2, 1, BankOut::Amount(100))]);
}

#[test]
fn the_queue_holds_the_latest_request_of_each_client() {
    let mut lab = Lab::new();
    lab.crash();
    lab.request(1, 2, "audit");
    lab.request(2, 1, "audit");
    lab.request(1, 2, "audit");
    lab.request(1, 1, "audit");
    assert_eq!(lab.queue(), [(1, 2), (2, 1)]);
    lab.request(1, 3, "audit");
    assert_eq!(lab.queue(), [(2, 1), (1, 3)]);
}

#[test]
fn a_declined_transfer_is_no_longer_open() {
    let mut lab = Lab::new();
    lab.transfer(1, "transfer alice bob 130");
    assert_eq!(lab.answers, [(1, 1, BankOut::Declined)]);
    assert!(lab.state.promises.open.is_empty());
}

#[test]
fn a_page_that_changes_during_its_write_lacks_only_later_records() {
    let mut lab = Lab::new();
    lab.transfer(1, "transfer alice bob 30");
    lab.event(WriteAheadLog::write_pages);
    lab.fire(&[PAGE]);
    // Bob's page is on its way with record 1.
    lab.transfer(2, "transfer alice bob 30");
    lab.fire(&[PAGE]);
    assert_eq!((lab.state.disk.pages[1].balance, lab.state.frame(BOB).dirty), (130, 2));
}

#[test]
fn a_checkpoint_omits_a_transaction_without_records() {
    let mut lab = Lab::new();
    lab.request(1, 1, "transfer alice bob 30");
    lab.event(WriteAheadLog::take_checkpoint);
    assert_eq!(lab.state.tail, [Record::Checkpoint(Rc::default())]);
}

#[test]
fn nothing_is_redone_after_a_checkpoint_without_changed_pages() {
    let mut lab = Lab::new();
    lab.event(WriteAheadLog::take_checkpoint);
    lab.fire(&[LOG]);
    lab.crash();
    lab.fire(&[WORK]);
    assert_eq!(lab.state.mode, Mode::Redo(lab.state.disk.end() + 1));
}

/// ARIES, §6.3: a compensation record points past the change that it undoes.
#[test]
fn recovery_continues_a_rollback_where_it_stopped() {
    let mut lab = Lab::new();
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
    let mut lab = Lab::new();
    assert!(lab.is_recovered());
    lab.request(1, 1, "transfer alice bob 30");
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
