//! The methods and variants of release 62808117 that have other names.

use interleave_sim::status::Condition;

use crate::camera::{Axis, Camera, Columns};
use crate::cone::{Focus, Relation};
use crate::picture::Picture;
use crate::trace::{Entry, Trace};
use crate::window::{EventInfo, Window};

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
}
