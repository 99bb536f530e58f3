//! Values, and the types of columns and expressions.

use std::fmt;
use std::rc::Rc;

use rust_decimal::{Decimal, RoundingStrategy};

use crate::dialect::Dialect;

/// The other characters of ASCII, in the order of MySQL's `utf8mb4_0900_ai_ci`.
const BEFORE_LETTERS: &str = " _-,;:!?.'\"()[]{}@*/\\&#%`^+<=>|~$0123456789";

/// NULL comes first in the order of values, as it does in an index of InnoDB.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Value {
    Null,
    /// Only in PostgreSQL. MySQL's booleans are the numbers 0 and 1.
    Boolean(bool),
    /// An integer or a decimal, with as many digits after the point as the database prints.
    Number(Decimal),
    Text(Rc<str>),
}

pub type Row = Rc<[Value]>;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Type {
    Boolean,
    Integer {
        bits: u32,
        is_unsigned: bool,
    },
    /// With the number of all digits and of those after the point, if they are limited.
    Decimal(Option<(u32, u32)>),
    /// With the largest number of characters.
    Text(Option<usize>),
    /// NULL or a quoted literal, which takes its type from its context.
    Unknown,
}

impl Value {
    pub(crate) fn number(number: impl Into<Decimal>) -> Value {
        Value::Number(number.into())
    }

    pub(crate) fn boolean(truth: Option<bool>, dialect: Dialect) -> Value {
        let Some(truth) = truth else { return Value::Null };
        dialect.pick(Value::Boolean(truth), Value::number(u8::from(truth)))
    }

    pub(crate) fn is_null(&self) -> bool {
        *self == Value::Null
    }

    pub(crate) fn truth(&self) -> Option<bool> {
        self.as_number().map(|number| !number.is_zero())
    }

    /// Returns the number, or what MySQL makes of a text: the number at its start, or else 0.
    pub(crate) fn as_number(&self) -> Option<Decimal> {
        match self {
            Value::Null => None,
            Value::Boolean(truth) => Some(u8::from(*truth).into()),
            Value::Number(number) => Some(*number),
            Value::Text(text) => {
                let text = text.trim_start();
                let mut starts = (1..=text.len().min(30)).rev().filter_map(|end| text.get(..end));
                Some(starts.find_map(parse_number).unwrap_or_default())
            }
        }
    }

    /// Compares values across the databases, of which only one has booleans.
    pub(crate) fn is_same(&self, other: &Value) -> bool {
        self == other || !matches!(self, Value::Text(_)) && self.as_number() == other.as_number()
    }

    /// Returns the generated id that follows this one.
    pub(crate) fn next_id(&self) -> u64 {
        self.as_number().and_then(|id| u64::try_from(id).ok()).unwrap_or(0).saturating_add(1)
    }

    /// Returns a value that sorts as this one does in the database's default collation.
    pub(crate) fn collated(&self, dialect: Dialect) -> Value {
        let (Value::Text(text), Dialect::MySql) = (self, dialect) else { return self.clone() };
        let weight = |letter| BEFORE_LETTERS.find(letter).map_or(letter, |it| char::from(it as u8));
        Value::Text(String::from_iter(text.to_lowercase().chars().map(weight)).into())
    }

    /// Returns the value as `LIKE` sees it. MySQL ignores case.
    pub(crate) fn folded(&self, dialect: Dialect) -> Value {
        match self {
            Value::Text(text) if dialect == Dialect::MySql => {
                Value::Text(text.to_lowercase().into())
            }
            _ => self.clone(),
        }
    }

    /// Writes it as in a statement.
    pub(crate) fn literal(&self, dialect: Dialect) -> String {
        let Value::Text(text) = self else { return self.to_string() };
        format!("'{}'", text.replace('\'', "''").replace('\\', dialect.pick("\\", "\\\\")))
    }
}

impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Value::Null => f.write_str("NULL"),
            Value::Boolean(truth) => truth.fmt(f),
            Value::Number(number) if number.is_zero() => number.abs().fmt(f),
            Value::Number(number) => number.fmt(f),
            Value::Text(text) => f.write_str(text),
        }
    }
}

impl Type {
    pub const INT: Type = Type::integer(32);
    pub const BIGINT: Type = Type::integer(64);

    pub const fn integer(bits: u32) -> Type {
        Type::Integer { bits, is_unsigned: false }
    }

    pub fn is_number(self) -> bool {
        matches!(self, Type::Integer { .. } | Type::Decimal(_))
    }

    pub fn is_text(self) -> bool {
        matches!(self, Type::Text(_) | Type::Unknown)
    }

    /// Rounds a number to this type. Returns `None` if it is out of range.
    pub fn fit(self, number: Decimal) -> Option<Decimal> {
        let (scale, range) = match self {
            Type::Integer { bits, is_unsigned: true } => (0, 0..1 << bits),
            Type::Integer { bits, .. } => (0, -(1 << (bits - 1))..1 << (bits - 1)),
            Type::Decimal(Some((digits, scale))) => {
                let end = 10_i128.saturating_pow(digits);
                (scale, 1 - end..end)
            }
            _ => return Some(number),
        };
        Some(with_scale(number, scale)).filter(|rounded| range.contains(&rounded.mantissa()))
    }

    /// PostgreSQL's name for it.
    pub fn name(self) -> &'static str {
        match self {
            Type::Boolean => "boolean",
            Type::Integer { bits: 64, .. } => "bigint",
            Type::Integer { bits: 16, .. } => "smallint",
            Type::Integer { .. } => "integer",
            Type::Decimal(_) => "numeric",
            Type::Text(_) | Type::Unknown => "text",
        }
    }
}

pub fn parse_number(text: &str) -> Option<Decimal> {
    Decimal::from_str_exact(text.trim()).ok().filter(|_| !text.contains('_'))
}

/// Rounds or pads a number to so many digits after the point.
pub fn with_scale(number: Decimal, scale: u32) -> Decimal {
    let mut rounded = number.round_dp_with_strategy(scale, RoundingStrategy::MidpointAwayFromZero);
    rounded.rescale(scale.min(Decimal::MAX_SCALE));
    rounded
}

/// `1 row`, `2 rows`.
pub fn count_rows(count: usize) -> String {
    format!("{count} {}", if count == 1 { "row" } else { "rows" })
}

/// Joins items with a separator.
pub fn join<T: fmt::Display>(items: impl IntoIterator<Item = T>, separator: &str) -> String {
    items.into_iter().map(|item| item.to_string()).collect::<Vec<_>>().join(separator)
}
