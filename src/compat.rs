//! The paths that releases gave to the modules of `fuzz` and `narration`.

#[doc(hidden)]
pub use crate::fuzz::{self, anomalies, bench, shrink};
#[doc(hidden)]
pub use crate::narration::{captions, commentary, glossary, pacing as narration};
