//! The names that releases gave to modules. `docs/reference/compatibility.md` lists them.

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
