//! What clients were promised. Only the properties and the pictures read it, so it survives every
//! crash.

use super::disk::{Lsn, Txn};
use interleave_blocks::payments::{CallId, Payments};
use interleave_model::spec::{ACCOUNTS, BankOp};

/// A transaction that changes balances.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct Transfer {
    pub txn: Txn,
    pub call: CallId,
    pub op: BankOp,
}

/// The transfers, and what they leave in the accounts.
#[derive(Clone, Debug, Default, Hash)]
#[doc(hidden)]
pub struct Promises {
    /// What the accounts must hold, apart from the open transfers.
    pub settled: [i64; ACCOUNTS.len()],
    /// Transfers that have not been acknowledged.
    pub open: Vec<Transfer>,
    /// Transfers that have been acknowledged and whose commit record may not be on disk.
    pub acknowledged: Vec<(Transfer, Lsn)>,
    /// The transfers whose commit record is on disk.
    pub payments: Payments,
    /// A transfer that was acknowledged and is lost.
    pub lost: Option<Txn>,
    /// True once a crash has interrupted recovery.
    pub interrupted: bool,
}

impl Promises {
    /// Records that the database has confirmed a transfer to its client.
    pub fn acknowledge(&mut self, txn: Txn, lsn: Lsn) {
        if let Some(place) = self.open.iter().position(|open| open.txn == txn) {
            let transfer = self.open.remove(place);
            self.add(&transfer.op, 1);
            self.acknowledged.push((transfer, lsn));
        }
    }

    /// A transfer has been rolled back.
    pub fn take_back(&mut self, txn: Txn) {
        self.open.retain(|open| open.txn != txn);
    }

    /// The log is on disk up to a record.
    pub fn reached(&mut self, end: Lsn) {
        for (transfer, _) in self.acknowledged.extract_if(.., |(_, lsn)| *lsn <= end) {
            self.payments.record(transfer.call, transfer.txn);
        }
    }

    /// After a crash the log says which transfers have happened.
    pub fn compare(&mut self, committed: &dyn Fn(Txn) -> bool) {
        for Transfer { txn, call, op } in std::mem::take(&mut self.open) {
            if committed(txn) {
                self.add(&op, 1);
                self.payments.record(call, txn);
            }
        }
        for (Transfer { txn, call, op }, _) in std::mem::take(&mut self.acknowledged) {
            if committed(txn) {
                self.payments.record(call, txn);
            } else {
                self.lost.get_or_insert(txn);
                self.add(&op, -1);
            }
        }
    }

    fn add(&mut self, op: &BankOp, sign: i64) {
        for (account, change) in op.changes() {
            self.settled[usize::from(account.0)] += sign * change;
        }
    }
}
