//! Installs an allocator that counts the bytes in use, in every program that names this crate.
//!
//! An allocator is compiled with the crate that installs it. The tests do not optimize the command
//! line's own crate, and an allocator there would take a quarter of their time.

use std::alloc::System;

use cap::Cap;

#[global_allocator]
static ALLOCATOR: Cap<System> = Cap::new(System, usize::MAX);

/// Returns how many bytes are in use.
pub fn allocated() -> usize {
    ALLOCATOR.allocated()
}
