//! The two interfaces of the kernel: [`protocol::Protocol`] below it, [`session::Session`] above it.

pub mod declare;
pub mod protocol;
pub mod rules;
pub mod linked;
pub mod session;
pub mod testing;
