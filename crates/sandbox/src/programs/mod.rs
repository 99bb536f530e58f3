//! Programs that read messages from standard input, and write them to standard output.
//!
//! A scenario only names its program. A front end [`provide`]s it under that name, from a file that
//! the user has chosen. So no text can make anything run that the user has not handed over.

mod streams;
mod executable;
mod wasi;
#[cfg(not(target_arch = "wasm32"))]
mod tape;

#[cfg(target_arch = "wasm32")]
pub use executable::is_named_in;
pub use executable::{Launch, Running, find};
pub use wasi::{MODULE_BYTES, load, memory_bytes};
#[cfg(not(target_arch = "wasm32"))]
pub use {
    executable::provide,
    streams::{Stream, Streams},
    tape::{Order, Tape},
    wasi::is_module,
};

#[doc(hidden)]
pub use {streams::LINE_BYTES, wasi::FUEL_PER_TURN};
