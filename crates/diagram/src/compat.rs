//! The methods and variants of release 62808117 that have other names.
//!
//! Aliases of types and functions are in their modules. `docs/compatibility.md` lists what has no
//! alias.

use crate::diagram::camera::{Axis, Camera, Columns};
use crate::diagram::cone::{Focus, Relation};
use crate::diagram::picture::Picture;
use crate::diagram::trace::{Entry, Trace};
use crate::diagram::window::{EventInfo, Window};
use crate::protocols::blocks::sessions::Requests;
use crate::scenario::{Say, Scenario};
use crate::service::KeyValue;
use crate::sim::core::{Core, SendResult};
use crate::sim::protocol::{Cx, Protocol};
use crate::sim::status::Condition;
use crate::sim::tree::Tree;
use crate::types::{NodeId, Time};
use crate::view::Panel;

/// Defines hidden, deprecated items of types.
macro_rules! renamed {
    ($($type:ty { $($note:literal: $item:item)* })*) => {$(
        #[allow(non_upper_case_globals, reason = "a constant stands for a variant")]
        impl $type {$(
            #[doc(hidden)]
            #[deprecated = $note]
            $item
        )*}
    )*};
}

renamed! {
    Axis {
        "use `Events`": pub const Order: Axis = Axis::Events;
    }
    Relation {
        "use `Outside`": pub const Apart: Relation = Relation::Outside;
    }
    Camera {
        "use `place`":
        pub fn look(&mut self, window: &mut Window, trace: &mut dyn Trace, columns: &mut Columns) {
            self.place(window, trace, columns);
        }
    }
    Focus {
        "use `new`":
        pub fn on(trace: &mut dyn Trace, number: u64) -> Option<Focus> {
            Focus::new(trace, number)
        }
        "use `relation_to`":
        pub fn stands(&self, entry: &Entry, number: u64) -> Relation {
            self.relation_to(entry, number)
        }
    }
    Picture {
        "use `update`":
        pub fn take(&mut self, window: &Window, columns: &Columns, focus: Option<&Focus>) {
            self.update(window, columns, focus);
        }
    }
    Window {
        "use `load`":
        pub fn reach(&mut self, trace: &mut dyn Trace, from: u64, to: u64) {
            self.load(trace, from, to);
        }
        "use `trim`":
        pub fn settle(&mut self, trace: &mut dyn Trace, from: u64, to: u64) {
            self.trim(trace, from, to);
        }
        "use `event`":
        pub fn dot(&self, number: u64) -> Option<&EventInfo> {
            self.event(number)
        }
        "use `conditions`":
        pub fn standings(&self) -> impl Iterator<Item = (u64, &[Condition])> {
            self.conditions()
        }
    }
    Requests {
        "use `redirect_all`":
        pub fn send_away<P: Protocol<Service = KeyValue>>(
            &mut self,
            leader: Option<NodeId>,
            cx: &mut Cx<'_, P>,
        ) {
            self.redirect_all(leader, cx);
        }
    }
    crate::protocols::Entry {
        "use `Listing::entry`":
        pub fn here(&self) -> bool {
            crate::protocols::listing(self.info.id).is_none_or(|listing| listing.entry().is_some())
        }
    }
    Scenario {
        "use `caption_at`":
        pub fn said_at(&self, time: Time) -> Option<&Say> {
            self.caption_at(time)
        }
    }
    Core {
        "use `send`":
        pub fn launch(&mut self, from: NodeId, to: NodeId, kind: u8) -> SendResult {
            self.send(from, to, kind)
        }
        "use `remove_flight`":
        pub fn land(&mut self, slot: u32) {
            self.remove_flight(slot);
        }
    }
    Tree {
        "use `switch_lane`":
        pub fn turn(&mut self) {
            self.switch_lane();
        }
    }
    Panel {
        "use `errors`":
        pub fn faults(&self) -> Vec<String> {
            self.errors()
        }
    }
}
