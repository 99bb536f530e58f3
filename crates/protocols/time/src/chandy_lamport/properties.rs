//! The properties: the cut is consistent, and a complete snapshot has all the money.

use super::ChandyLamport;
use super::info::Property;
use interleave_model::types::NodeId;
use interleave_sim::protocol::Servers;
use interleave_sim::verdict::Verdicts;

/// The number of the last complete snapshot that has been checked.
#[derive(Clone, Default, Hash)]
pub struct Judged(u64);

/// The money that a snapshot has recorded so far, and what it should find.
pub(super) struct Audit {
    pub balances: u64,
    pub in_flight: u64,
    pub bank: u64,
    pub is_complete: bool,
}

impl Audit {
    pub fn of(servers: &Servers<'_, ChandyLamport>, number: u64) -> Audit {
        let parts = || servers.states.iter().filter_map(|state| state.recording(number));
        Audit {
            balances: parts().map(|part| part.balance).sum(),
            in_flight: parts().map(|part| part.money_in_flight()).sum(),
            bank: servers.states.iter().map(|state| state.opening).sum(),
            is_complete: servers.states.iter().all(|state| state.finished() >= number),
        }
    }

    pub fn total(&self) -> u64 {
        self.balances + self.in_flight
    }
}

impl Judged {
    pub(super) fn observe(
        &mut self,
        servers: &Servers<'_, ChandyLamport>,
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        let state = &servers.states[node.index()];
        let crossed =
            state.overtaker.filter(|(_, transfer)| transfer.sent_after <= state.recorded());
        if let Some((from, transfer)) = crossed {
            verdicts.report(Property::ConsistentCut, &[node, from], || {
                let (from, to) = (servers.names.name(from), servers.names.name(node));
                let (number, amount) = (transfer.sent_after, transfer.amount);
                format!(
                    "in snapshot {number}, {to} has received ${amount} that {from} has not sent yet"
                )
            });
        }

        while servers.states.iter().all(|state| state.finished() > self.0) {
            self.0 += 1;
            let (number, audit) = (self.0, Audit::of(servers, self.0));
            let all: Vec<NodeId> = servers.names.servers().collect();
            if audit.total() != audit.bank {
                verdicts.report(Property::MoneyConserved, &all, || {
                    format!(
                        "snapshot {number} has ${}, but the bank has ${}",
                        audit.total(),
                        audit.bank
                    )
                });
            } else if audit.in_flight > 0 {
                verdicts.report(Property::MoneyInFlight, &all, || {
                    format!("snapshot {number} has ${} on its channels", audit.in_flight)
                });
            }
        }
    }
}
