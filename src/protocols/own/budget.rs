//! The limits of a node over many events. The guest limits each single one.

use crate::guest::FUEL_PER_EVENT;
use crate::types::{SECOND, Time};

/// A node may send this many messages in a second, and [`MESSAGES_PER_PEER`] more for each node.
const MESSAGES: u64 = 1_000;
const MESSAGES_PER_PEER: u64 = 200;
/// The limits of one second: timers that fire, lines of the log, and fuel.
const TIMERS: u64 = 5_000;
const LOGS: u64 = 2_000;
const FUEL: u64 = 20 * FUEL_PER_EVENT;
/// What all nodes together may produce in a run. Rewinding needs all of it.
const RUN_BYTES: u64 = 128 << 20;
/// What it takes to keep an event or an effect, besides its texts.
const OVERHEAD: u64 = 128;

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
    pub fn charge(&mut self, expense: Expense, now: Time, nodes: u32) -> Result<(), String> {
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

        let messages = MESSAGES + MESSAGES_PER_PEER * u64::from(nodes);
        let bytes = RUN_BYTES / u64::from(nodes);
        Err(if self.messages > messages {
            format!("it sent more than {messages} messages in one second, which is a message storm")
        } else if self.timers > TIMERS {
            format!("more than {TIMERS} of its timers fired in one second")
        } else if self.logs > LOGS {
            format!("it logged more than {LOGS} lines in one second")
        } else if self.fuel > FUEL {
            "it computed more than the fuel of one second allows".to_string()
        } else if self.bytes > bytes {
            format!("its events and their output take more than {} MiB in this run", bytes >> 20)
        } else {
            return Ok(());
        })
    }
}
