//! The properties: acknowledged transfers survive, others leave no trace, and the log comes first.

use super::state::{Mode, State};
use crate::service::Account;
use crate::sim::verdict::Verdicts;
use crate::view::NodeId;

/// Checks the properties after an event.
pub fn observe(state: &State, verdicts: &mut Verdicts) {
    let node = &[NodeId(0)];
    if let Some(txn) = state.promises.lost {
        verdicts.found("durability", node, || {
            format!("T{txn} was acknowledged, and its commit record is not on disk")
        });
    }
    let end = state.disk.end();
    let pages = Account::all().map(|account| (account, state.disk.pages[usize::from(account.0)]));
    for (account, page) in pages {
        if page.lsn > end {
            verdicts.found("log_first", node, || {
                let name = account.name();
                format!("the page of {name} has record {}, and the log ends at {end}", page.lsn)
            });
        }
    }
    if state.promises.interrupted > 0 && state.mode == Mode::Running {
        verdicts.found("interrupted_recovery", node, || "recovery began again".to_string());
    }
    if state.mode == Mode::Running && state.active.is_empty() {
        if state.commits > 0 {
            verdicts.found("committed", node, || format!("{} transfers", state.commits));
        }
        for account in Account::all() {
            let (is, must) =
                (state.balance(account), state.promises.settled[usize::from(account.0)]);
            if is != must {
                verdicts.found("all_or_nothing", node, || {
                    format!("{} holds {is}, and the transfers leave {must}", account.name())
                });
            }
        }
    }
}
