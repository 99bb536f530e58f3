//! The properties of the paper, checked on what the servers deliver.

use std::rc::Rc;

use super::Zab;
use super::history::{Transaction, Zxid};
use super::info::Property;
use super::state::State;
use interleave_model::types::{NodeId, NodeNames};
use interleave_sim::chunks::Chunks;
use interleave_sim::protocol::Servers;
use interleave_sim::verdict::Verdicts;

/// The history variables of the properties. Copies share their common parts.
#[derive(Clone, Debug, Default, Hash)]
pub struct Monitor {
    seen: Vec<Seen>,
    /// The first delivery at each position.
    deliveries: Chunks<Delivery>,
    /// The established leader of each epoch, by its number.
    primaries: Chunks<Option<Primary>>,
}

/// The state of a server when it was last observed.
#[derive(Clone, Copy, Debug, Default, Hash)]
struct Seen {
    is_established: bool,
    delivered: u64,
    last_delivered: Zxid,
}

#[derive(Clone, Debug, Hash)]
struct Delivery {
    transaction: Rc<Transaction>,
    by: NodeId,
    /// The current epoch of that server.
    epoch: u64,
}

#[derive(Clone, Copy, Debug, Hash)]
struct Primary {
    node: NodeId,
    /// The last transaction that it had delivered when it began to broadcast.
    basis: Zxid,
}

impl Monitor {
    pub(super) fn observe(
        &mut self,
        servers: &Servers<'_, Zab>,
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        self.seen.resize(servers.states.len(), Seen::default());
        let (state, names) = (&*servers.states[node.index()], servers.names);
        let mut seen = self.seen[node.index()];
        if state.delivered < seen.delivered {
            // After a crash, a server delivers everything again.
            seen = Seen::default();
        }

        for transaction in state.history.0.range(seen.delivered, state.delivered) {
            self.total_order(state, seen.delivered, transaction, names, verdicts);
            self.primary_order(node, seen.last_delivered, transaction, names, verdicts);
            seen.delivered += 1;
            seen.last_delivered = transaction.zxid;
        }
        if state.is_established() && !seen.is_established {
            self.completeness(state, names, verdicts);
            self.establishment(state, seen.last_delivered, names, verdicts);
        }
        seen.is_established = state.is_established();
        self.seen[node.index()] = seen;
    }

    fn total_order(
        &mut self,
        state: &State,
        position: u64,
        transaction: &Rc<Transaction>,
        names: NodeNames,
        verdicts: &mut Verdicts,
    ) {
        let (node, epoch) = (state.me, state.current_epoch);
        match self.deliveries.get(position) {
            Some(first) if first.transaction == *transaction => {}
            Some(Delivery { transaction: other, by, .. }) => {
                verdicts.report(Property::TotalOrder, &[*by, node], || {
                    let (one, two, place) = (names.name(*by), names.name(node), position + 1);
                    format!(
                        "{one} delivered {other} at position {place}, but {two} delivered \
                         {transaction}"
                    )
                });
            }
            None => {
                self.deliveries.push(Delivery {
                    transaction: transaction.clone(),
                    by: node,
                    epoch,
                });
                verdicts
                    .report(Property::TransactionDelivered, &[node], || transaction.to_string());
                if transaction.zxid.epoch < epoch {
                    verdicts.report(Property::ProposalCarriedOver, &[node], || {
                        format!("{transaction} is first delivered in epoch {epoch}")
                    });
                }
            }
        }
    }

    /// A transaction directly follows its primary's previous one (local primary order). The first of
    /// an epoch follows what its primary had delivered (global primary order, primary integrity).
    fn primary_order(
        &self,
        node: NodeId,
        previous: Zxid,
        transaction: &Transaction,
        names: NodeNames,
        verdicts: &mut Verdicts,
    ) {
        let Zxid { epoch, counter } = transaction.zxid;
        let primary = self.primaries.get(epoch).copied().flatten();
        let basis = match counter {
            1 => primary.map(|primary| primary.basis),
            _ => Some(Zxid { epoch, counter: counter - 1 }),
        };
        if basis != Some(previous) {
            verdicts.report(Property::PrimaryOrder, &[node], || {
                let (name, basis) = (names.name(node), basis.unwrap_or_default());
                format!(
                    "{name} delivered {transaction} after {previous}, but its leader computed it \
                     after {basis}"
                )
            });
        }
    }

    /// Checks the last transaction that an earlier epoch delivered. Total order covers those before.
    fn completeness(&self, state: &State, names: NodeNames, verdicts: &mut Verdicts) {
        let (node, epoch) = (state.me, state.current_epoch);
        let positions = (0..self.deliveries.len()).rev();
        let mut deliveries = positions.filter_map(|at| Some((at, self.deliveries.get(at)?)));
        if let Some((at, Delivery { transaction, .. })) =
            deliveries.find(|(_, it)| it.epoch < epoch)
            && state.history.0.get(at) != Some(transaction)
        {
            verdicts.report(Property::LeaderCompleteness, &[node], || {
                let name = names.name(node);
                format!("{name} leads epoch {epoch} without the committed {transaction}")
            });
        }
    }

    fn establishment(
        &mut self,
        state: &State,
        basis: Zxid,
        names: NodeNames,
        verdicts: &mut Verdicts,
    ) {
        let (node, epoch) = (state.me, state.current_epoch);
        let property = if self.primaries.is_empty() {
            Property::LeaderEstablished
        } else {
            Property::LeaderReplaced
        };
        verdicts.report(property, &[node], || format!("{} leads epoch {epoch}", names.name(node)));

        while self.primaries.len() <= epoch {
            self.primaries.push(None);
        }
        let earlier =
            self.primaries.get_mut(epoch).and_then(|it| it.replace(Primary { node, basis }));
        if let Some(earlier) = earlier {
            verdicts.report(Property::OneLeaderPerEpoch, &[earlier.node, node], || {
                let (first, second) = (names.name(earlier.node), names.name(node));
                format!("{second} begins epoch {epoch}, which {first} has led before")
            });
        }
    }
}
