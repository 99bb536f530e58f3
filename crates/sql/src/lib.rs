//! Concurrent SQL sessions, answered as PostgreSQL and MySQL answer them.
//!
//! ```text
//! text ─syntax─▶ Script ─▶ Database ─query─▶ postgres | innodb
//!                   │          └─▶ report: consoles, transcript, JSON
//!                   └─▶ answers: other databases, other orders
//! ```
//!
//! The crate knows neither the kernel nor scenarios. The protocol `sql` makes a [`Database`] the state
//! of a node. `docs/reference/sql-reference.md` states the subset, and how closely real servers
//! agree.
//!
//! In a scenario, a line such as `Alice> COMMIT;` is a command to that node, and so one event.
//! Generic code recognizes only the prompt, and asks `Entry::statements` to check the rest.
//! `Session::consoles` returns the consoles as data for drawing.
//!
//! A statement that waits is plain data. So keyframes and the search through all orders can copy a
//! database at any moment.

#![doc(hidden)]

pub mod limits;
mod dialect;
mod value;
mod error;
mod syntax;
mod schema;
mod query;
mod transactions;
mod engine;
mod postgres;
mod innodb;
mod database;
mod script;
mod report;
pub mod answers;

pub use database::{Database, Event, Outcome, Step};
pub use dialect::{Dialect, Level};
pub use error::Error;
pub use report::{News, brief_rows};
pub use script::{Line, Pasted, Script};
pub use syntax::{Position, Refusal, Statement};
pub use value::{Row, Value};
