//! Cures for overload, each a small state machine that knows no messages.
//!
//! Deadlines, load shedding and hedging have no state of their own. They are rules of
//! [`super::rpc`], which also applies the cures of this module.

mod backoff;
mod breaker;
mod budget;
mod bulkhead;
mod rate_limit;

pub use backoff::Backoff;
pub use breaker::{Breaker, BreakerRule, Phase};
pub use budget::RetryBudget;
pub use bulkhead::Bulkhead;
pub use rate_limit::RateLimit;
