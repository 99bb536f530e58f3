//! The handlers one by one, and whole clusters that settle after every kind of fault.

mod cluster;
mod handlers;
