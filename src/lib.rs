//! Interleave: a laboratory for distributed systems that runs in a browser tab.
//!
//! The modules in reading order; each uses only those above it.

#[doc(hidden)]
pub mod order;

mod checksum;

pub mod types;

#[cfg(target_arch = "wasm32")]
pub mod on_demand;

mod guest;

pub mod view;

pub mod service;

pub mod check;

pub mod sim;

pub mod diagram;

mod blueprint;

pub mod protocols;

pub mod scenario;

pub mod fuzz;

pub mod gauntlet;

pub mod narration;

pub mod explore;

pub mod exchange;

pub mod draw;

mod sweep;

mod answers;

pub mod lesson;

#[doc(hidden)]
pub mod player;

mod aliases;

mod parallel;

#[cfg(not(target_arch = "wasm32"))]
mod raster;

#[cfg(not(target_arch = "wasm32"))]
mod maelstrom;

mod reference;

mod site;

#[cfg(not(target_arch = "wasm32"))]
pub mod cli;

#[cfg(target_arch = "wasm32")]
#[doc(hidden)]
pub mod ui;
