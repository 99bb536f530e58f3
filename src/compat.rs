//! The names that releases gave to modules. `docs/reference/compatibility.md` lists them.
//!
//! A crate with renamed items has a module like this one.
//!
//! # Internal items
//!
//! An item that only other crates of the workspace need is `#[doc(hidden)] pub`, and is not
//! promised. Put the attribute on the definition, because rustdoc ignores it on a re-export in
//! another crate.
//!
//! A `match` on a `#[non_exhaustive]` enum of another crate needs a `_` arm. Add
//! `#[deny(clippy::wildcard_enum_match_arm)]`, so that this arm cannot hide a new variant.
//!
//! # Companions
//!
//! Five released structs cannot gain a field, because programs build them with literals. Each has a
//! `#[non_exhaustive]` companion that contains it and dereferences to it. The front ends pass the
//! companion around, and the released functions return its released part.
//!
//! | released type | companion | made by |
//! |---|---|---|
//! | `Scenario` | `FullScenario` | `parse_full`, `link::open_full`, `LibraryEntry::full_scenario` |
//! | `Lesson` | `FullLesson` | `read::read_full`, `own::read_full`, `library::all_full` |
//! | `draw::Scene` | `FullScene` | `FullScene::of`, `FullScene::new` |
//! | `Verdict` | `FullVerdict` | `Session::full_verdicts` |
//! | `run::Report` | `FullReport` | `Runner::finish_full`, `run::run_lanes` |
//!
//! To add information, add a field to the companion:
//!
//! - A field about single runs or steps is a list in their order.
//! - `into_released` names every field. So a new field compiles only after that function ignores or
//!   refuses it.
//! - A field that changes a run takes effect in `FullScenario::start_lane`, and `into_released`
//!   refuses it with an `Unsupported`. The exhaustive search and the fuzzer work on a `Scenario`,
//!   so they do not accept such a text.
//! - A field of a lesson that readers need also goes into `to_json` and `from_json`.
//!
//! A released function either gives the same run as its successor, or refuses the text and names
//! the successor. `tests/native/companions.rs` checks this.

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
