//! Services under load: how requests find a server, and what happens when there are too many.

mod cures;
mod picking;
mod rpc;
mod server;
mod users;

// Each line adds a protocol to the catalog, in this order.
pub mod discovery;
pub mod balancing;
pub mod scaling;
pub mod overload;
pub mod microservices;
pub mod caching;
pub mod design;
