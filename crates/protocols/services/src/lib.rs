//! Services under load: how requests find a server, and what happens when there are too many.

mod cures;
mod overdue;
mod picking;
mod rpc;
mod server;
mod users;

pub mod discovery;
pub mod balancing;
pub mod scaling;
pub mod overload;
pub mod microservices;
pub mod caching;
pub mod design;

// The order of the catalog.
interleave_entry::family!(
    Services:
    discovery::Discovery,
    balancing::Balancing,
    scaling::Scaling,
    overload::Overload,
    microservices::Microservices,
    caching::Caching,
    design::Design,
);
