//! How large the input may be.

/// The bytes of a pasted text.
pub const MAX_TEXT: usize = 48 * 1024;

pub const MAX_SESSIONS: usize = 4;

/// The statements of the set-up and all sessions together.
pub const MAX_STATEMENTS: usize = 200;

/// The rows in all `VALUES` lists together. The engines assume that a table fits on one page.
pub const MAX_ROWS: usize = 100;

/// The changes of rows after which further writes fail.
pub const MAX_CHANGES: usize = 1_000;

pub const MAX_TABLES: usize = 8;

/// The columns of a table, and also its indexes.
pub const MAX_COLUMNS: usize = 32;

/// The words and signs of a statement.
pub const MAX_TOKENS: usize = 2_000;

/// The nesting of parentheses and operators.
pub const MAX_DEPTH: usize = 32;

/// The characters of a text value.
pub const MAX_LENGTH: usize = 1_000;

/// The digits after the point of a decimal column.
pub const MAX_SCALE: u32 = 12;

/// The digits of a number. The type `Decimal` has no room for more.
pub const MAX_DIGITS: u32 = 28;
