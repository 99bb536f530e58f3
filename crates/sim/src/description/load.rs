//! Load, and the limits that make it matter: rates, service times, slow nodes and bandwidth.

use std::fmt;

use interleave_model::types::{MILLISECOND, SECOND, Time};

/// The highest rate of arrivals, in requests a second.
pub const MAX_RATE: u32 = 10_000;
/// The most keys that arrivals choose from.
pub const MAX_KEYS: u32 = 10_000;
/// The strongest skew, in hundredths.
pub const MAX_SKEW: u32 = 300;
/// The longest queue of a node.
pub const MAX_QUEUE: u32 = 10_000;
/// The most requests that can be open at once. Further arrivals are refused.
pub const MAX_OPEN: usize = 20_000;
/// The highest limit of a link, in bytes a second.
pub const MAX_BANDWIDTH: u64 = 100_000_000_000;
/// The size of a message whose protocol names none, in bytes.
pub const USUAL_SIZE: u64 = 100;
/// The number of keys until an action sets it.
#[doc(hidden)]
pub const USUAL_KEYS: u32 = 100;
/// How many bytes each entry, record or row adds to a message.
pub(crate) const ITEM_SIZE: u64 = 50;
/// How long the users of clients wait at least, unless the scenario says it.
pub(crate) const USUAL_PATIENCE: Time = 2 * SECOND;
/// The stops of the slider for a protocol that serves many users at once.
pub const HIGH_RATES: &[u32] = &[0, 1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000];
/// The longest patience.
#[doc(hidden)]
pub const MAX_PATIENCE: Time = 3_600 * SECOND;
/// The longest ramp or spike.
pub(crate) const MAX_PHASE: Time = 4 * 3_600 * SECOND;

/// How often runs with `load`, `serve`, `slow` or `bandwidth` have changed, while others stayed as they
/// were. For such a run, it adds to the revision of the protocol.
pub const LOAD_REVISION: u32 = 1;

/// The size of a message that carries so many entries, records or rows.
pub fn size_with(items: usize) -> u64 {
    USUAL_SIZE + ITEM_SIZE * items as u64
}

/// A change of the arrivals. `None` leaves a setting as it is.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Load {
    /// Requests a second; 0 ends the arrivals.
    pub rate: u32,
    /// The number of keys; at first 100.
    pub keys: Option<u32>,
    /// The exponent of Zipf's law, in hundredths. At first it is 0: all keys are equally likely.
    pub skew: Option<u32>,
    /// True for equal gaps between arrivals. At first they are random, as in a Poisson process.
    pub even: Option<bool>,
    /// How long a user of the clients waits for an answer, with all retries.
    pub patience: Option<Time>,
    /// True for requests that a reader can follow: the clients send them, and only the basic ones.
    #[doc(hidden)]
    pub simple: Option<bool>,
    /// The rate moves linearly from the present one to `rate` in this time. It holds for this change only.
    pub ramp: Option<Time>,
    /// The rate stays for this long after its ramp. Then it returns, with a ramp of the same length, to
    /// what it would be without this change. It holds for this change only.
    pub hold: Option<Time>,
}

impl Load {
    /// Changes only the rate.
    pub fn at(rate: u32) -> Load {
        Load { rate, ..Load::default() }
    }
}

/// A request that a user wants to send now, whether or not earlier ones have their answers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub struct Arrival {
    /// Its number, from 1.
    pub number: u64,
    /// Its key, from 1. With a skew, lower keys are more popular.
    pub key: u32,
}

impl Arrival {
    /// Creates an arrival.
    pub fn new(number: u64, key: u32) -> Arrival {
        Arrival { number, key }
    }
}

/// How a request has ended for its user.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Fate {
    /// The answer came in time.
    Answered,
    /// An error came.
    Refused,
    /// The user stopped waiting.
    TimedOut,
}

/// How a node takes its messages: one at a time, from a bounded queue.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Inbox {
    /// The service time of a message; 0 if handlers take no time.
    pub time: Time,
    /// How many messages can wait. Further ones are lost.
    pub queue: u32,
}

impl Inbox {
    /// The service time that [`Slowdown`] multiplies if neither protocol nor scenario names one.
    pub const ASSUMED_TIME: Time = 2 * MILLISECOND;
}

impl Default for Inbox {
    fn default() -> Inbox {
        Inbox { time: 0, queue: 100 }
    }
}

/// How many times as long a node needs for its work, in hundredths.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Slowdown(pub u32);

impl Slowdown {
    /// The usual speed.
    pub const NONE: Slowdown = Slowdown(100);
    /// The lowest speed.
    pub const MAX: Slowdown = Slowdown::times(1_000);

    /// A whole factor.
    pub const fn times(factor: u32) -> Slowdown {
        Slowdown(factor * Slowdown::NONE.0)
    }

    /// How long work takes that takes `time` at the `other` speed.
    pub fn stretch(self, time: Time, other: Slowdown) -> Time {
        time.saturating_mul(self.0.into()) / u64::from(other.0)
    }
}

/// Writes the factor: `4`, `1.5`.
impl fmt::Display for Slowdown {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&decimal(self.0.into(), 100))
    }
}

/// The units of a bandwidth with their sizes in bytes, the largest first.
pub const BYTE_UNITS: [(&str, u64); 4] =
    [("GB", 1_000_000_000), ("MB", 1_000_000), ("kB", 1_000), ("B", 1)];

/// Writes a bandwidth: `1.5MB/s`.
pub fn show_bandwidth(bytes_per_second: u64) -> String {
    let fitting = BYTE_UNITS.into_iter().find(|(_, size)| *size <= bytes_per_second);
    let (unit, size) = fitting.unwrap_or(("B", 1));
    format!("{}{unit}/s", decimal(bytes_per_second, size))
}

/// Writes `number / scale` exactly and without trailing zeros. `scale` is a power of ten.
pub fn decimal(number: u64, scale: u64) -> String {
    let digits = scale.ilog10() as usize;
    let text = format!("{}.{:0digits$}", number / scale, number % scale);
    text.trim_end_matches('0').trim_end_matches('.').to_string()
}
