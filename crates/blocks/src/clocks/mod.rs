//! Logical clocks that respect the happened-before relation: Lamport's, vector and hybrid.
//!
//! Each consists of a few numbers and the rules of its paper, without network or protocol. All
//! three follow one convention: a local event ticks, a send ticks, and a receive ticks after it has
//! taken the maximum.

pub mod hybrid;
pub mod lamport;
pub mod vector;
