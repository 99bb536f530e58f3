//! A published message and its quality of service.

use std::rc::Rc;

/// A quality of service.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[doc(hidden)]
pub enum Level {
    /// At most once.
    Zero,
    /// At least once.
    One,
    /// Exactly once.
    Two,
}

/// A message. Its number is also its packet identifier.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct Publication {
    pub id: u64,
    pub topic: Rc<str>,
    pub level: Level,
}

impl Level {
    pub fn of(number: u64) -> Level {
        match number {
            0 => Level::Zero,
            1 => Level::One,
            _ => Level::Two,
        }
    }
}
