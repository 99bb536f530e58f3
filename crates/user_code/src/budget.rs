//! The limits of a node over many events. The sandbox limits each single one.

use interleave_model::types::{SECOND, Time};
use interleave_sandbox::{FUEL_PER_EVENT, Turn};

/// A node may send this many more messages in a second for each node.
pub const MESSAGES_PER_PEER: u64 = 200;
/// The most timers of a node that fire in one second.
pub const TIMERS: u64 = 5_000;
/// What it takes to keep an event or an effect, besides its texts.
const OVERHEAD: u64 = 128;

/// This much fuel takes about as long as an ordinary event of the kernel.
const FUEL_PER_EFFORT: u64 = 200;
/// The effort of getting an event into the sandbox, or an effect out of it.
pub const CROSSING: u64 = 20;
/// The effort of giving a node its interpreter.
pub const START: u64 = 1_000;

/// The effort of a turn of JavaScript.
pub fn effort_of(turn: &Turn) -> u64 {
    turn.fuel / FUEL_PER_EFFORT + CROSSING * (1 + turn.effects.len() as u64)
}

/// What a node may use in one second, and all nodes together in a run. Rewinding needs all these bytes.
pub struct Limits {
    pub messages: u64,
    pub logs: u64,
    pub fuel: u64,
    pub run_bytes: u64,
}

impl Limits {
    pub const OF_CODE: Limits =
        Limits { messages: 1_000, logs: 2_000, fuel: 20 * FUEL_PER_EVENT, run_bytes: 128 << 20 };
    /// Programs get a thousand requests a second, and their libraries log every message.
    pub const OF_PROGRAMS: Limits =
        Limits { messages: 30_000, logs: 100_000, fuel: 2_000_000_000, run_bytes: 2 << 30 };
}

/// Something that counts against a limit.
#[derive(Clone, Copy)]
pub enum Expense {
    Message(usize),
    Log(usize),
    Stored(usize),
    Timer,
    Fuel(u64),
}

/// What a node has used.
#[derive(Clone, Default)]
pub struct Budget {
    /// The second that the next four fields count.
    second: Time,
    messages: u64,
    timers: u64,
    logs: u64,
    fuel: u64,
    bytes: u64,
}

impl Budget {
    /// Counts an expense of one of so many nodes. The error names the limit that it exceeds.
    pub fn charge(
        &mut self,
        expense: Expense,
        now: Time,
        nodes: u32,
        limits: &Limits,
    ) -> Result<(), String> {
        if now / SECOND != self.second {
            *self = Budget { second: now / SECOND, bytes: self.bytes, ..Budget::default() };
        }
        match expense {
            Expense::Message(_) => self.messages += 1,
            Expense::Log(_) => self.logs += 1,
            Expense::Timer => self.timers += 1,
            Expense::Fuel(fuel) => self.fuel += fuel,
            Expense::Stored(_) => {}
        }
        self.bytes += OVERHEAD;
        if let Expense::Message(bytes) | Expense::Log(bytes) | Expense::Stored(bytes) = expense {
            self.bytes += bytes as u64;
        }

        let messages = limits.messages + MESSAGES_PER_PEER * u64::from(nodes);
        let bytes = limits.run_bytes / u64::from(nodes);
        Err(if self.messages > messages {
            format!("it sent more than {messages} messages in one second, which is a message storm")
        } else if self.timers > TIMERS {
            format!("more than {TIMERS} of its timers fired in one second")
        } else if self.logs > limits.logs {
            format!("it logged more than {} lines in one second", limits.logs)
        } else if self.fuel > limits.fuel {
            "it computed more than the fuel of one second allows".to_string()
        } else if self.bytes > bytes {
            format!("its events and their output take more than {} MiB in this run", bytes >> 20)
        } else {
            return Ok(());
        })
    }
}
