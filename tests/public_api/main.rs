//! A program outside the crate, which uses only what the releases made public.
//!
//! The functions of the generated files are never called, so the compiler checks their types and
//! makes no code for them.

mod by_hand;
mod checksums;
mod own_protocol;

#[rustfmt::skip]
#[allow(warnings, clippy::all, reason = "generated, and never edited")]
mod release_1a277cc6;

#[rustfmt::skip]
#[allow(warnings, clippy::all, reason = "generated, and never edited")]
mod release_b95dad8b;
