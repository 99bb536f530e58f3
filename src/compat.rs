//! The names that earlier releases gave to modules. They are not promised, and may be removed.
//!
//! A crate with renamed items has a module like this one.
//!
//! # Companions
//!
//! Five structs have a companion that contains the struct and dereferences to it. The front ends
//! pass the companion around, and the older functions return only the contained struct.
//!
//! | struct | companion | made by |
//! |---|---|---|
//! | `Scenario` | `FullScenario` | `parse_full`, `link::open_full`, `LibraryEntry::full_scenario` |
//! | `Lesson` | `FullLesson` | `read::read_full`, `own::read_full`, `library::all_full` |
//! | `draw::Scene` | `FullScene` | `FullScene::of`, `FullScene::new` |
//! | `Verdict` | `FullVerdict` | `Session::full_verdicts` |
//! | `run::Report` | `FullReport` | `Runner::finish_full`, `run::run_lanes` |
//!
//! An older function either gives the same run as its successor, or refuses the text and names the
//! successor.

/// Defines a module with the items of a renamed one.
macro_rules! renamed {
    ($($note:literal: $old:ident = $($new:ident)::+;)*) => {$(
        #[doc(hidden)]
        #[deprecated = $note]
        pub mod $old {
            pub use $($new)::+::*;
        }
    )*};
}

renamed! {
    "renamed to `formats`": exchange = interleave_analysis::formats;
    "renamed to `fuzz::user_code`": gauntlet = interleave_analysis::fuzz::user_code;
    "use the sorts of the standard library": order = interleave_model::sort;
    "renamed to `spec`": service = interleave_model::spec;
}
