//! The interpreter: QuickJS-NG, as the npm package `quickjs-wasi` builds it.
//!
//! All that depends on this very build is here. Another version needs new constants in `binary` and
//! `frames`, and uses other amounts of fuel.

mod binary;
mod api;
mod frames;

pub use api::{Eval, Image, QuickJs, Value};
pub use binary::{availability, module};
pub use frames::Frames;
