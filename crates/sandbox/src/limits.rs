//! What one node may use. A change here can change runs.
//! `docs/reference/limits.md` lists the values.
//!
//! The prelude limits pending timers, because only it knows them.

pub const KIB: usize = 1 << 10;
pub const MIB: usize = 1 << 20;

/// A unit of fuel is a call or a turn of a loop inside the interpreter.
pub const FUEL_PER_EVENT: u64 = 5_000_000;
pub const FUEL_TO_COMPILE: u64 = FUEL_PER_EVENT * 2;

/// The depth of calls, in the meter's slots. It must run out before the real stack does, which is
/// smallest in the workers of browsers.
pub const STACK_SLOTS: i32 = 24_000;

/// The JSON of a message's body, or of a key or a value on the disk.
pub const JSON_BYTES: usize = 64 * KIB;
/// Their total size needs no limit of its own, because each byte costs fuel.
pub const EFFECTS_PER_EVENT: usize = 2_000;
pub const LOGS_PER_EVENT: usize = 200;

/// Longer logs and messages of faults are cut.
pub const TEXT_CHARS: usize = 500;
/// Longer destinations and shown texts are cut.
pub const LABEL_CHARS: usize = 80;
/// The values of `node.show`, and the items of each.
pub const SHOWN_ITEMS: usize = 32;

/// The memory of a node with JavaScript, and of all such nodes together, in MiB.
pub const NODE_MIB: usize = 8;
pub const CLUSTER_MIB: usize = 64;

/// The memory of a node that is a WASI module, and of all such nodes together, in MiB.
pub const MODULE_MIB: usize = 256;
pub const MODULES_MIB: usize = 1_024;

/// Returns the fuel for the values of `node.show`. A picture looks at all nodes at once.
pub fn fuel_per_look(nodes: usize) -> u64 {
    FUEL_PER_EVENT / nodes.max(10) as u64
}

/// Returns the memory of each node in a cluster. All its heaps must fit into the pool together, or
/// every event would have to rebuild one.
pub fn memory_bytes(nodes: usize) -> usize {
    (CLUSTER_MIB / nodes.max(1)).clamp(1, NODE_MIB) * MIB
}
