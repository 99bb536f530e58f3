//! Helpers for the browser's and the framework's interfaces.

pub mod browser;
pub mod frames;
pub mod history;
pub mod number;
pub mod presentation;
pub mod sandbox;
pub mod scroll;
pub mod size;
pub mod storage;
pub mod turns;
pub mod worker;
