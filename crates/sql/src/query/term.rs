//! Expressions whose names and types are resolved, and their values.

use std::cmp::Ordering;

use rust_decimal::Decimal;

use crate::dialect::Dialect;
use crate::error::Error;
use crate::limits::MAX_LENGTH;
use crate::syntax::tree::{Aggregate, Arithmetic, Operator};
use crate::value::{Type, Value, join, parse_number, with_scale};

#[derive(Clone, Debug, PartialEq)]
pub enum Term {
    Constant(Value),
    /// A value of the row, by its index.
    Field(usize),
    /// With the type of the result.
    Apply(Operator, Vec<Term>, Type),
}

/// What the value of a term depends on, besides the row.
#[derive(Clone, Copy, Debug)]
pub struct Rules {
    pub dialect: Dialect,
    /// False if a division by zero gives NULL and any text passes as a number, as in a `SELECT` of MySQL.
    pub is_strict: bool,
}

impl Rules {
    /// Refuses a text that is used as a number but is none, if the rules are strict.
    pub fn check_number(self, value: &Value) -> Result<(), Error> {
        match value {
            Value::Text(text)
                if self.is_strict && !text.is_empty() && parse_number(text).is_none() =>
            {
                Err(Error::Truncated(text.to_string()))
            }
            _ => Ok(()),
        }
    }
}

impl Term {
    pub fn value(&self, row: &[Value], rules: Rules) -> Result<Value, Error> {
        let (operator, operands, of) = match self {
            Term::Constant(value) => return Ok(value.clone()),
            Term::Field(place) => return Ok(row.get(*place).cloned().unwrap_or(Value::Null)),
            Term::Apply(operator, operands, of) => (*operator, operands, *of),
        };
        let value = |place: usize| operands[place].value(row, rules);
        let mut values = (0..operands.len()).map(value);
        let order = |left: &Value, place| {
            let right = value(place)?;
            if let (Value::Number(_), text) | (text, Value::Number(_)) = (left, &right) {
                rules.check_number(text)?;
            }
            Ok(compare(left, &right, rules.dialect))
        };
        let truth = match operator {
            Operator::And => any(false, values.map(|value| Ok(value?.truth())))?,
            Operator::Or => any(true, values.map(|value| Ok(value?.truth())))?,
            Operator::Not => value(0)?.truth().map(|truth| !truth),
            Operator::IsNull => Some(value(0)?.is_null()),
            Operator::Is(truth) => Some(value(0)?.truth() == Some(truth)),
            Operator::Compare(wanted) => order(&value(0)?, 1)?.map(|order| match order {
                Ordering::Less => wanted.less,
                Ordering::Equal => wanted.equal,
                Ordering::Greater => wanted.greater,
            }),
            Operator::In => {
                let left = value(0)?;
                any(true, (1..operands.len()).map(|it| Ok(order(&left, it)?.map(Ordering::is_eq))))?
            }
            Operator::Between => {
                let left = value(0)?;
                let tests =
                    [order(&left, 1)?.map(Ordering::is_ge), order(&left, 2)?.map(Ordering::is_le)];
                any(false, tests.into_iter().map(Ok))?
            }
            Operator::Like => match [value(0)?, value(1)?].map(|it| it.folded(rules.dialect)) {
                [Value::Null, _] | [_, Value::Null] => None,
                [text, pattern] => Some(is_like(&text.to_string(), &pattern.to_string())),
            },
            Operator::Arithmetic(sign) => {
                return calculate(sign, [value(0)?, value(1)?], of, rules);
            }
            Operator::Concat => return concatenate(&values.collect::<Result<Vec<_>, _>>()?),
            Operator::Coalesce => {
                return values.find(|it| *it != Ok(Value::Null)).unwrap_or(Ok(Value::Null));
            }
            Operator::Case => {
                let mut place = 0;
                while place + 1 < operands.len() && value(place)?.truth() != Some(true) {
                    place += 2;
                }
                return value((place + 1).min(operands.len() - 1));
            }
        };
        Ok(Value::boolean(truth, rules.dialect))
    }

    /// Returns true if it reads a field that passes the test.
    pub fn reads(&self, test: &dyn Fn(usize) -> bool) -> bool {
        match self {
            Term::Constant(_) => false,
            Term::Field(place) => test(*place),
            Term::Apply(_, operands, _) => operands.iter().any(|operand| operand.reads(test)),
        }
    }

    /// Returns the operands of `AND` or `OR`, or else the term itself.
    pub fn split(&self, by: Operator) -> Vec<&Term> {
        match self {
            Term::Apply(operator, operands, _) if *operator == by => {
                operands.iter().flat_map(|operand| operand.split(by)).collect()
            }
            _ => vec![self],
        }
    }
}

/// Combines values that are not NULL.
pub fn aggregate(function: Aggregate, values: Vec<Value>, rules: Rules) -> Result<Value, Error> {
    let (count, values) = (Value::number(values.len()), values.into_iter());
    let decimal = |sign, operands| calculate(sign, operands, Type::Decimal(None), rules);
    let sum =
        || values.clone().try_fold(Value::number(0), |sum, it| decimal(Arithmetic::Add, [sum, it]));
    let key = |value: &Value| value.collated(rules.dialect);
    match function {
        Aggregate::Count => Ok(count),
        Aggregate::Min => Ok(values.min_by_key(key).unwrap_or(Value::Null)),
        Aggregate::Max => Ok(values.max_by_key(key).unwrap_or(Value::Null)),
        _ if values.len() == 0 => Ok(Value::Null),
        Aggregate::Sum => sum(),
        Aggregate::Avg => decimal(Arithmetic::Divide, [sum()?, count]),
    }
}

/// Returns `None` if one of the values is NULL.
pub fn compare(left: &Value, right: &Value, dialect: Dialect) -> Option<Ordering> {
    if let (Value::Text(_), Value::Text(_)) = (left, right) {
        return Some(left.collated(dialect).cmp(&right.collated(dialect)));
    }
    Some(left.as_number()?.cmp(&right.as_number()?))
}

/// Three-valued `OR` if `decisive` is true, and `AND` otherwise.
fn any(
    decisive: bool,
    truths: impl Iterator<Item = Result<Option<bool>, Error>>,
) -> Result<Option<bool>, Error> {
    let mut result = Some(!decisive);
    for truth in truths {
        match truth? {
            Some(truth) if truth == decisive => return Ok(Some(decisive)),
            Some(_) => {}
            None => result = None,
        }
    }
    Ok(result)
}

fn calculate(
    sign: Arithmetic,
    operands: [Value; 2],
    of: Type,
    rules: Rules,
) -> Result<Value, Error> {
    operands.iter().try_for_each(|operand| rules.check_number(operand))?;
    let [Some(left), Some(right)] = operands.map(|it| it.as_number()) else {
        return Ok(Value::Null);
    };
    if right.is_zero() && matches!(sign, Arithmetic::Divide | Arithmetic::Remainder) {
        return if rules.is_strict { Err(Error::DivisionByZero) } else { Ok(Value::Null) };
    }
    let wider = left.scale().max(right.scale());
    let (result, scale) = match sign {
        Arithmetic::Add => (left.checked_add(right), wider),
        Arithmetic::Subtract => (left.checked_sub(right), wider),
        Arithmetic::Multiply => (left.checked_mul(right), left.scale() + right.scale()),
        Arithmetic::Remainder => (left.checked_rem(right), wider),
        Arithmetic::Divide if matches!(of, Type::Integer { .. }) => {
            (left.checked_div(right).map(|quotient| quotient.trunc()), 0)
        }
        Arithmetic::Divide => {
            let scale =
                rules.dialect.pick(quotient_scale(left, right).max(wider), left.scale() + 4);
            (left.checked_div(right), scale)
        }
    };
    let result = with_scale(result.ok_or(Error::TooLarge)?, scale);
    of.fit(result).map(Value::Number).ok_or(Error::OutOfRange(of.name(), None))
}

/// PostgreSQL gives a quotient at least 16 significant digits, and estimates its size in base 10,000.
fn quotient_scale(left: Decimal, right: Decimal) -> u32 {
    let [(left_weight, left_digit), (right_weight, right_digit)] = [left, right].map(|number| {
        let groups = number.scale().div_ceil(4);
        let digits = number.mantissa().unsigned_abs() * 10_u128.pow(4 * groups - number.scale());
        match digits.checked_ilog(10_000) {
            Some(length) => (length as i32 - groups as i32, digits / 10_000_u128.pow(length)),
            None => (0, 0),
        }
    });
    let weight = left_weight - right_weight - i32::from(left_digit <= right_digit);
    (16 - 4 * weight).max(0) as u32
}

fn concatenate(values: &[Value]) -> Result<Value, Error> {
    if values.contains(&Value::Null) {
        return Ok(Value::Null);
    }
    let text = join(values, "");
    if text.chars().count() > MAX_LENGTH {
        Err(Error::TooLarge)
    } else {
        Ok(Value::Text(text.into()))
    }
}

fn is_like(text: &str, pattern: &str) -> bool {
    let (mut text, mut pattern) = (text.chars(), pattern.chars());
    // Where to try again if the latest `%` has taken too little.
    let mut retry = None;
    loop {
        let fits = match pattern.next() {
            None if text.as_str().is_empty() => return true,
            None => false,
            Some('%') => {
                retry = Some((text.clone(), pattern.clone()));
                true
            }
            Some('_') => text.next().is_some(),
            Some('\\') => text.next() == pattern.next().or(Some('\\')),
            letter => text.next() == letter,
        };
        if !fits {
            let Some((rest, after_sign)) = &mut retry else { return false };
            if rest.next().is_none() {
                return false;
            }
            (text, pattern) = (rest.clone(), after_sign.clone());
        }
    }
}
