//! WASI modules (`wasip1`) on the virtual clock.
//!
//! A module runs until it waits for input or for a time, and that takes next to no virtual time. It gets
//! its clocks and its random bytes from the run, and has no files, sockets or environment.

mod memory;
mod system;
mod runtime;
mod machines;

use std::sync::Arc;

use sha2::{Digest, Sha256};

use super::executable::{find, provide};
use crate::limits::MIB;
use crate::wasm::meter;
use machines::Wasi;
pub use machines::memory_bytes;
pub use runtime::FUEL_PER_TURN;
use runtime::Module;

/// The largest file.
pub const MODULE_BYTES: usize = 64 * MIB;
/// Every Go program has the names of its functions in its data, also a stripped one.
const MARK_OF_GO: &[u8] = b"runtime.goexit";

/// Returns true if a file begins like WebAssembly.
pub fn is_module(bytes: &[u8]) -> bool {
    bytes.starts_with(b"\0asm")
}

/// Provides a module under its hash, which it returns. The error says why it cannot be a node.
pub fn load(bytes: &[u8]) -> Result<String, String> {
    let digits = String::from_iter(Sha256::digest(bytes).iter().map(|byte| format!("{byte:02x}")));
    let hash = format!("sha256:{digits}");
    if find(&hash).is_none() {
        let module = match bytes {
            _ if !is_module(bytes) => Err("it is no WebAssembly".to_string()),
            [_, _, _, _, _, _, 1, ..] => Err("it is a component; build it for wasip1".to_string()),
            _ => meter(bytes).and_then(|metered| Module::new(&metered)),
        };
        let module = module.map_err(|why| format!("this module cannot be a node: {why}"))?;
        let is_go = bytes.windows(MARK_OF_GO.len()).any(|window| window == MARK_OF_GO);
        provide(&hash, Arc::new(Wasi { module, is_go }));
    }
    Ok(hash)
}
