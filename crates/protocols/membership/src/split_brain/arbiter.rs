//! The third server. A witness stores a configuration and changes it once in each epoch. A power
//! switch executes orders.

use super::info::Note;
use super::{Msg, SplitBrain};
use interleave_model::types::NodeId;
use interleave_sim::declare::Unhashed;
use interleave_sim::protocol::Cx;

/// The configuration: which servers must store a write. The witness keeps it on stable storage.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Config {
    /// Incremented by every change.
    pub epoch: u32,
    /// The active server.
    pub active: NodeId,
    /// True if the active server may complete writes alone.
    pub alone: bool,
}

/// A change of the configuration.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub enum Change {
    /// To complete writes without the other server.
    Alone,
    /// To require the other server again.
    Both,
}

impl Default for Config {
    fn default() -> Config {
        Config { epoch: 1, active: NodeId(0), alone: false }
    }
}

impl SplitBrain {
    /// The first request in an epoch changes the configuration. The answer tells the other server
    /// that it is too late.
    pub(super) fn on_ask(
        &self,
        config: &mut Config,
        from: NodeId,
        epoch: u32,
        change: Option<Change>,
        cx: &mut Cx<'_, Self>,
    ) {
        if let Some(change) = change.filter(|_| epoch == config.epoch) {
            *config = Config { epoch: epoch + 1, active: from, alone: change == Change::Alone };
            cx.report(Note::Vote, || [from.into()]);
        }
        cx.send(from, Msg::Config(*config));
    }

    pub(super) fn on_switch_off(&self, from: NodeId, order: u64, cx: &mut Cx<'_, Self>) {
        let other = NodeId(1 - from.0);
        cx.switch_off(other);
        cx.report(Note::SwitchedOff, || [other.into(), from.into()]);
        cx.send(from, Msg::Off(order, Unhashed(other)));
    }
}
