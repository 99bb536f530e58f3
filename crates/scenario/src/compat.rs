//! A method of release 62808117 that has another name.

use interleave_model::types::Time;

use crate::{Say, Scenario};

impl Scenario {
    #[doc(hidden)]
    #[deprecated = "use `caption_at`"]
    pub fn said_at(&self, time: Time) -> Option<&Say> {
        self.caption_at(time)
    }
}
