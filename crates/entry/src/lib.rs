//! A protocol as the parser and the front ends know it: a [`Listing`] until it is loaded, and then an
//! [`Entry`], which has erased its types.
//!
//! Each family lists its engines with [`family!`], so their code is compiled in its crate.
//!
//! A run starts only through an [`Entry`], which exists only for a loaded protocol. So the page
//! loads what a text needs before it opens the text.

mod family;
mod deed;
mod workload;
mod entry;
mod listing;

mod compat;

pub use deed::{Cause, Deed, Dispatch, Shape};
pub use entry::{Entry, Fuzzing, GivenError};
pub use family::Family;
pub use listing::{Listing, Location};
pub use workload::{Aim, Available, CLIENT_TIMEOUT, Terms, WorkloadInfo};

#[cfg(target_arch = "wasm32")]
#[doc(hidden)]
pub use interleave_model::on_demand;
