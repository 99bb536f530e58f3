//! Communication: messages, answers and timeouts.

pub mod ping;
pub mod reliable_link;
pub mod two_generals;
pub mod rpc;
pub mod work_queue;
pub mod pub_sub;
pub mod event_log;
pub mod in_sync_replicas;
pub mod map_reduce;

// The order of the catalog.
interleave_entry::family!(
    Communication:
    ping::Ping,
    reliable_link::ReliableLink,
    two_generals::TwoGenerals,
    rpc::Rpc,
    work_queue::WorkQueue,
    pub_sub::PubSub,
    event_log::EventLog,
    in_sync_replicas::InSyncReplicas,
    map_reduce::MapReduce,
);

mod display;
mod log_producer;
