//! Runs an untrusted WebAssembly module within budgets. Nothing here knows JavaScript.
//!
//! Browsers offer no fuel, and every runtime has a stack of another size. So `meter` rewrites the
//! module to keep its own accounts, and it stops at the same instruction everywhere. `native` and
//! `browser` only run it, and have the same interface.

mod abi;
mod body;
mod meter;
#[cfg(target_arch = "wasm32")]
mod browser;
#[cfg(not(target_arch = "wasm32"))]
mod native;

pub use abi::{FUEL, PAGE_BYTES, PAGES, SPARE_PAGES, STACK, STACK_POINTER, Sandbox, Trap};
#[cfg(target_arch = "wasm32")]
pub use browser::{Instance, Module};
pub use meter::{Metered, THREADS, meter};
#[cfg(not(target_arch = "wasm32"))]
pub use native::{Instance, Module};
