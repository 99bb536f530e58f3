//! A program outside the crate, which uses only what the releases made public.
//!
//! The functions of the generated files are never called, so the compiler checks their types and
//! makes no code for them.
//!
//! Each release since 1a277cc6 has such a file, and the page's lints also compile it for
//! WebAssembly. Some public fields, constants and signatures have a type without a public path,
//! such as `Cluster::world`. The files check these items, but not the members of that type.
//!
//! # Adding the module of a release
//!
//! 1. Declare the generated module below.
//! 2. List it in `checksums.rs` with the checksum 0. The test then fails and prints the right
//!    checksum. Replace the 0 with that checksum.
//! 3. The generator cannot check macros, so add a use of each new macro to `by_hand.rs`.

mod by_hand;
mod checksums;
mod own_protocol;

#[rustfmt::skip]
#[allow(warnings, clippy::all, reason = "generated, and never edited")]
mod release_1a277cc6;

#[rustfmt::skip]
#[allow(warnings, clippy::all, reason = "generated, and never edited")]
mod release_b95dad8b;
