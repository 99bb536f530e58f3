//! The properties: acknowledged transfers survive, others leave no trace, none happens twice, and the
//! log comes first.

use super::info::Property;
use super::state::{Mode, State};
use crate::bank_words;
use interleave_model::spec::Account;
use interleave_model::types::{NodeId, NodeNames};
use interleave_sim::verdict::Verdicts;

/// Checks the properties after an event.
pub fn observe(state: &State, names: NodeNames, verdicts: &mut Verdicts) {
    let node = &[NodeId(0)];
    if let Some(txn) = state.promises.lost {
        verdicts.report(Property::Durability, node, || {
            format!("transfer T{txn} was confirmed to its client, but the crash has lost it")
        });
    }
    state.promises.payments.judge(NodeId(0), names, verdicts);
    let end = state.disk.end();
    let pages = Account::all().map(|account| (account, state.disk.pages[usize::from(account.0)]));
    for (account, page) in pages {
        if page.lsn > end {
            verdicts.report(Property::LogFirst, node, || {
                let (balance, lsn) = (bank_words::balance(account, page.balance), page.lsn);
                format!("“{balance}” is on disk, but its log record {lsn} is not")
            });
        }
    }
    if state.promises.interrupted && state.mode == Mode::Running {
        verdicts.report(Property::InterruptedRecovery, node, || "recovery began again".to_string());
    }
    if state.mode == Mode::Running && state.active.is_empty() {
        if state.commits > 0 {
            verdicts.report(Property::Committed, node, || format!("{} transfers", state.commits));
        }
        if let Some((account, must)) = state.wrong_balance() {
            verdicts.report(Property::AllOrNothing, node, || {
                let balance = bank_words::balance(account, state.balance(account));
                format!("the database shows “{balance}”, but the complete transfers leave {must}")
            });
        }
    }
}
