//! Communication: messages, answers and timeouts.

// Each line adds a protocol to the catalog, in this order.
pub mod ping;
pub mod reliable_link;
pub mod two_generals;
pub mod rpc;
pub mod work_queue;
pub mod pub_sub;
pub mod event_log;
pub mod in_sync_replicas;
pub mod map_reduce;

mod display;
mod log_producer;
