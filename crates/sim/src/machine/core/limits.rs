//! The limits that make messages wait for each other. A run has none until an action sets one.

use super::Core;
use crate::description::load::USUAL_SIZE;
use crate::machine::mailbox::Mailbox;
use crate::machine::wire::Wire;
use interleave_model::types::Time;

/// The limits of all links and nodes.
#[derive(Clone, Debug)]
pub(super) struct Limits {
    /// One for each pair of sender and receiver.
    pub wires: Box<[Wire]>,
    pub mailboxes: Box<[Mailbox]>,
}

impl Core {
    /// Returns true once an action has set a limit.
    #[inline(always)]
    pub(crate) fn has_limits(&self) -> bool {
        self.limits.is_some()
    }

    /// Returns true if no limit delays a usual message by more than `within`.
    pub(crate) fn is_prompt(&self, within: Time) -> bool {
        self.limits.as_ref().is_none_or(|limits| {
            limits.wires.iter().all(|wire| wire.time_for(USUAL_SIZE) <= within)
                && limits.mailboxes.iter().all(|mailbox| mailbox.inbox.time <= within)
        })
    }

    pub(super) fn limits(&mut self) -> &mut Limits {
        self.limits.get_or_insert_with(|| {
            let mut mailboxes = vec![Mailbox::default(); self.nodes.len()];
            for (mailbox, node) in mailboxes.iter_mut().zip(&self.nodes) {
                mailbox.set_paused(node.paused, self.now);
            }
            let wires = vec![Wire::default(); self.nodes.len().pow(2)].into();
            Box::new(Limits { wires, mailboxes: mailboxes.into() })
        })
    }
}
