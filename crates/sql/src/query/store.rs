//! Makes values fit their columns, and checks the constraints of a row.

use rust_decimal::Decimal;

use super::typing::Scope;
use crate::error::Error;
use crate::limits::MAX_DIGITS;
use crate::schema::Table;
use crate::syntax::tree::Column;
use crate::value::{Type, Value, parse_number};

/// Converts a value to the type of a column.
pub fn fit(value: Value, column: &Column) -> Result<Value, Error> {
    let number = match (value, column.of) {
        (Value::Null, _) => return Ok(Value::Null),
        (value, Type::Text(length)) => {
            let mut text = value.to_string();
            if let Some(length) = length
                && let Some((end, _)) = text.char_indices().nth(length)
                && !text.split_off(end).trim_matches(' ').is_empty()
            {
                return Err(Error::TooLong(length, column.name.clone()));
            }
            return Ok(Value::Text(text.into()));
        }
        (Value::Number(number), _) => number,
        (Value::Text(text), of) => {
            parse_number(&text).ok_or_else(|| Error::Malformed(of.name(), text.to_string()))?
        }
        (value, _) => return Ok(value),
    };
    let error = || Error::OutOfRange(column.of.name(), Some(column.name.clone()));
    column.of.fit(number).map(Value::Number).ok_or_else(error)
}

/// Returns the nearest value that a column takes, as `INSERT IGNORE` does.
pub fn force(value: Value, column: &Column) -> Value {
    let (lowest, highest, scale) = match column.of {
        _ if value.is_null() && column.is_nullable => return value,
        Type::Text(_) if value.is_null() => return Value::Text("".into()),
        Type::Text(Some(length)) => {
            return Value::Text(String::from_iter(value.to_string().chars().take(length)).into());
        }
        Type::Integer { bits, is_unsigned: true } => (0, (1 << bits) - 1, 0),
        Type::Integer { bits, .. } => (-(1 << (bits - 1)), (1 << (bits - 1)) - 1, 0),
        Type::Decimal(Some((digits, scale))) => {
            let highest = 10_i128.pow(digits.min(MAX_DIGITS)) - 1;
            (-highest, highest, scale)
        }
        _ => return value,
    };
    let [lowest, highest] = [lowest, highest].map(|it| Decimal::from_i128_with_scale(it, scale));
    Value::Number(value.as_number().unwrap_or_default().clamp(lowest, highest))
}

/// Checks `NOT NULL` and `CHECK`.
pub fn check(table: &Table, row: &[Value]) -> Result<(), Error> {
    for (column, value) in table.columns.iter().zip(row) {
        if value.is_null() && !column.is_nullable {
            return Err(Error::NotNull { table: table.name.clone(), column: column.name.clone() });
        }
    }
    let mut scope = Scope::of(table);
    for (name, condition) in &table.checks {
        if scope.condition(condition)?.value(row, scope.rules)?.truth() == Some(false) {
            return Err(Error::Check { table: table.name.clone(), name: name.clone() });
        }
    }
    Ok(())
}
