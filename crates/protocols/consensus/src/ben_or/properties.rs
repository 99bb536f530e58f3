//! The properties of consensus.

use super::BenOr;
use super::info::Property;
use super::round::{Bit, sign};
use interleave_model::types::NodeId;
use interleave_sim::protocol::Servers;
use interleave_sim::verdict::Verdicts;

/// The first decision of a run, and its process.
#[derive(Clone, Default, Hash)]
pub struct FirstDecision(Option<(NodeId, Bit)>);

impl FirstDecision {
    pub(super) fn observe(
        &mut self,
        servers: &Servers<'_, BenOr>,
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        let Some(value) = servers.states[node.index()].process().and_then(|it| it.decision) else {
            return;
        };
        let decides =
            |node, value| format!("{} decides {}", servers.names.name(node), sign(Some(value)));
        verdicts.report(Property::Decision, &[node], || decides(node, value));

        let (first, first_value) = *self.0.get_or_insert((node, value));
        if value != first_value {
            verdicts.report(Property::Agreement, &[first, node], || {
                format!("{}, and {}", decides(first, first_value), decides(node, value))
            });
        }
        if servers.states.iter().filter_map(|state| state.process()).all(|it| it.input != value) {
            verdicts.report(Property::Validity, &[node], || {
                format!("{}, which is the input of no process", decides(node, value))
            });
        }
    }
}
