//! A method of release 62808117, whose page had entries without their engines.

use crate::entry::Entry;

impl Entry {
    #[doc(hidden)]
    #[deprecated = "an entry always has its engine; use `Listing::entry`"]
    pub fn here(&self) -> bool {
        true
    }
}
