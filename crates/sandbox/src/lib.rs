//! Runs a stranger's code as a node: confined, limited, and the same on every machine.
//!
//! A [`Process`] takes an [`Input`] and returns a [`Turn`] of effects. It is a value that holds
//! only its past. Any copy can be continued, because the same inputs rebuild the same heap,
//! with its variables and pending `await`s. From the bottom up:
//!
//! | part | job |
//! |---|---|
//! | `wasm` | makes any WebAssembly module count its own work, and runs it |
//! | `quickjs` | the interpreter, which is such a module |
//! | `prelude` | the JavaScript that gives the code `node`, timers and `console`, and checks invariants |
//! | `wire` | the texts that go to the prelude, and the checks of those that come back |
//! | `host`, `machine` | one interpreter with the prelude, which handles one event at a time |
//! | `causes` | reads the code of a fault, to say more than the interpreter does |
//! | `history`, `snapshots`, `pool` | bring a machine into the state after any list of inputs |
//! | [`programs`] | in place of JavaScript, a whole program that reads and writes lines |
//!
//! *Invariant:* effects, fuel and faults depend only on the code and its inputs: not on the
//! runtime, on what was cached, or on who has looked at the node.
//!
//! `docs/reference/node-interface.md` describes what the code sees.

mod turn;
mod program;
#[doc(hidden)]
pub mod limits;
mod wasm;
mod quickjs;
mod wire;
mod host;
mod machine;
mod causes;
mod history;
mod snapshots;
mod pool;
mod process;
pub mod programs;
#[cfg(test)]
mod tests;

pub use limits::FUEL_PER_EVENT;
pub use process::Process;
pub use program::Program;
pub use quickjs::availability;
pub use turn::{
    Boot, Clocks, Effect, Evidence, Fault, Input, News, Observation, Shown, Slip, Turn,
};
