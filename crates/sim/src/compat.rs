//! The modules and methods of release 62808117 that have other names.

use interleave_model::types::NodeId;

use crate::machine::core::{Core, SendResult};
use crate::timeline::tree::Tree;

#[doc(hidden)]
#[deprecated = "renamed to `status`"]
pub mod standing {
    pub use crate::machine::status::*;

    pub type Standing = ClusterStatus;
    pub type Gone = LostMessage;
}

#[doc(hidden)]
#[deprecated = "renamed to `navigate`"]
pub mod trail {
    use std::task::Poll;

    pub use crate::analysis::navigate::{Kind, causes, effects};
    use crate::analysis::navigate::{Search, step_at};
    use crate::contract::session::Session;
    use crate::machine::trace::Event;
    use interleave_model::types::Time;

    /// Returns the step of the next or previous event that fits, among at most `limit` events.
    pub fn next(
        session: &mut dyn Session,
        fits: &dyn Fn(&Event) -> bool,
        forward: bool,
        limit: u64,
    ) -> Option<u64> {
        match Search::new(session, fits, forward, limit).advance(session, &mut { u64::MAX }) {
            Poll::Ready(step) => step,
            Poll::Pending => None,
        }
    }

    /// Moves to a time, and stops early after `limit` new events.
    pub fn seek_time(session: &mut dyn Session, at: Time, limit: u64) {
        if at < session.now() {
            let step = step_at(session, at, &mut { u64::MAX });
            session.seek(step.unwrap_or(0));
        }
        session.run_to(at, limit);
    }
}

impl Core {
    #[doc(hidden)]
    #[deprecated = "use `send`"]
    pub fn launch(&mut self, from: NodeId, to: NodeId, kind: u8) -> SendResult {
        self.send(from, to, kind)
    }

    #[doc(hidden)]
    #[deprecated = "use `remove_flight`"]
    pub fn land(&mut self, slot: u32) {
        self.remove_flight(slot);
    }
}

impl Tree {
    #[doc(hidden)]
    #[deprecated = "use `switch_lane`"]
    pub fn turn(&mut self) {
        self.switch_lane();
    }
}
