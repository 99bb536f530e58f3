//! The parts of an index in which a condition can be true.

use std::cmp::Ordering;

use super::term::Term;
use crate::dialect::Dialect;
use crate::schema::Table;
use crate::syntax::tree::{Comparison, Operator};
use crate::value::Value;

/// A search has at most so many ranges for combinations of several columns.
const MAX_COMBINATIONS: usize = 256;

/// A place between two keys of an index: before or after all keys with a prefix.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Edge {
    pub prefix: Vec<Value>,
    pub is_after: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Range {
    pub low: Edge,
    pub high: Edge,
}

impl Edge {
    pub fn precedes(&self, key: &[Value]) -> bool {
        match self.prefix[..].cmp(&key[..self.prefix.len()]) {
            Ordering::Equal => !self.is_after,
            order => order.is_lt(),
        }
    }

    fn below(&self, outer: &[Value]) -> Edge {
        Edge { prefix: [outer, &self.prefix].concat(), is_after: self.is_after }
    }
}

impl Ord for Edge {
    fn cmp(&self, other: &Edge) -> Ordering {
        let common = self.prefix.len().min(other.prefix.len());
        // A longer prefix lies between the two edges of a shorter one.
        let side =
            |edge: &Edge| if edge.prefix.len() > common { 1 } else { 2 * u8::from(edge.is_after) };
        (&self.prefix[..common], side(self)).cmp(&(&other.prefix[..common], side(other)))
    }
}

impl PartialOrd for Edge {
    fn partial_cmp(&self, other: &Edge) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Range {
    pub fn all() -> Range {
        Range::with_prefix(&[])
    }

    pub fn with_prefix(prefix: &[Value]) -> Range {
        let [low, high] = [false, true].map(|is_after| Edge { prefix: prefix.to_vec(), is_after });
        Range { low, high }
    }

    pub fn contains(&self, key: &[Value]) -> bool {
        self.low.precedes(key) && !self.high.precedes(key)
    }

    /// Returns true if it is a search for equal values.
    pub fn is_point(&self) -> bool {
        !self.low.prefix.is_empty() && self.low.prefix == self.high.prefix
    }

    /// Returns true if a unique index on so many columns has at most one live key in it.
    pub fn is_single(&self, columns: usize) -> bool {
        self.is_point()
            && self.low.prefix.len() >= columns
            && !self.low.prefix.contains(&Value::Null)
    }

    /// Returns true if values limit it on both sides.
    pub fn is_closed(&self) -> bool {
        self.is_point()
            || [&self.low, &self.high].iter().all(|it| it.prefix.iter().any(|it| !it.is_null()))
    }
}

/// Returns the ranges of an index on these columns, in order. `None`: the index does not help.
pub fn ranges(condition: &Term, table: &Table, columns: &[usize]) -> Option<Vec<Range>> {
    let branches = condition.split(Operator::Or).into_iter();
    let ranges = union(branches.flat_map(|branch| combinations(branch, table, columns)).collect());
    (ranges != [Range::all()]).then_some(ranges)
}

/// Returns true if the condition allows only one value in a column.
pub fn is_fixed(condition: &Term, table: &Table, column: usize) -> bool {
    matches!(&of_column(condition, false, table, column)[..], [range] if range.is_point())
}

/// Narrows each single value of a column by the next column.
fn combinations(condition: &Term, table: &Table, columns: &[usize]) -> Vec<Range> {
    let mut ranges = of_column(condition, false, table, columns[0]);
    for (depth, &column) in columns.iter().enumerate().skip(1) {
        let inner = of_column(condition, false, table, column);
        if ranges.len() * inner.len() > MAX_COMBINATIONS {
            break;
        }
        for range in std::mem::take(&mut ranges) {
            let outer = &range.low.prefix;
            if range.is_point() && outer.len() == depth {
                let narrow =
                    |it: &Range| Range { low: it.low.below(outer), high: it.high.below(outer) };
                ranges.extend(inner.iter().map(narrow));
            } else {
                ranges.push(range);
            }
        }
    }
    ranges
}

/// The values of one column for which a condition can be true, or else false.
fn of_column(condition: &Term, is_negated: bool, table: &Table, column: usize) -> Vec<Range> {
    let anything = vec![Range::all()];
    let Some(definition) = table.columns.get(column) else { return anything };
    let (operator, operands) = match condition {
        Term::Constant(value) if value.truth() != Some(!is_negated) => return Vec::new(),
        Term::Apply(operator, operands, _) => (*operator, &operands[..]),
        _ => return anything,
    };
    let null = Range::with_prefix(&[Value::Null]);
    let first = if definition.is_nullable { null.high.clone() } else { Range::all().low };
    let is_mysql = table.dialect == Dialect::MySql;
    let compared = |other: &Term, wanted: [bool; 3]| {
        let wanted = wanted.map(|it| it != is_negated);
        match other {
            Term::Constant(Value::Null) => Vec::new(),
            // A text that is compared with a number is converted, so its index is of no use.
            Term::Constant(value) if definition.of.is_text() != matches!(value, Value::Text(_)) => {
                anything.clone()
            }
            Term::Constant(value) if is_mysql || wanted != [true, false, true] => {
                let equal = Range::with_prefix(&[value.collated(table.dialect)]);
                let less = Range { low: first.clone(), high: equal.low.clone() };
                let greater = Range { low: equal.high.clone(), high: Range::all().high };
                let parts = [less, equal, greater].into_iter().zip(wanted);
                union(parts.filter_map(|(part, is_wanted)| is_wanted.then_some(part)).collect())
            }
            _ => anything.clone(),
        }
    };
    let combine = |is_or: bool, parts: Vec<Vec<Range>>| match is_or != is_negated {
        true => union(parts.concat()),
        false => parts.iter().fold(anything.clone(), |common, part| intersection(&common, part)),
    };
    let field = Term::Field(column);
    match (operator, operands) {
        (Operator::Not, [inner]) => of_column(inner, !is_negated, table, column),
        (Operator::And | Operator::Or, _) => {
            let parts = operands.iter().map(|it| of_column(it, is_negated, table, column));
            combine(operator == Operator::Or, parts.collect())
        }
        (Operator::Compare(Comparison { less, equal, greater }), [left, right])
            if *right == field =>
        {
            compared(left, [greater, equal, less])
        }
        _ if operands[0] != field => anything,
        (Operator::Compare(it), [_, right]) => compared(right, [it.less, it.equal, it.greater]),
        (Operator::In, [_, list @ ..]) => {
            combine(true, list.iter().map(|it| compared(it, [false, true, false])).collect())
        }
        (Operator::Between, [_, low, high]) => combine(
            false,
            vec![compared(low, [false, true, true]), compared(high, [true, true, false])],
        ),
        (Operator::IsNull, _) if !is_negated => {
            Vec::from_iter(definition.is_nullable.then_some(null))
        }
        (Operator::IsNull, _) if is_mysql => vec![Range { low: first, high: Range::all().high }],
        (Operator::Like, [_, Term::Constant(Value::Text(pattern))])
            if is_mysql && !is_negated && definition.of.is_text() =>
        {
            vec![of_pattern(pattern)]
        }
        _ => anything,
    }
}

fn of_pattern(pattern: &str) -> Range {
    let around =
        |text: &str| Range::with_prefix(&[Value::Text(text.into()).collated(Dialect::MySql)]);
    match pattern.split_once(['%', '_', '\\']) {
        None => around(pattern),
        Some(("", _)) => Range::all(),
        Some((start, _)) => {
            Range { low: around(start).low, high: around(&format!("{start}{}", char::MAX)).high }
        }
    }
}

fn union(mut ranges: Vec<Range>) -> Vec<Range> {
    ranges.sort_by(|one, other| one.low.cmp(&other.low));
    ranges.dedup_by(|next, kept| {
        let touches = next.low <= kept.high;
        if touches && next.high > kept.high {
            kept.high = next.high.clone();
        }
        touches
    });
    ranges
}

fn intersection(some: &[Range], others: &[Range]) -> Vec<Range> {
    let mut common = Vec::new();
    for one in some {
        for other in others {
            let (low, high) = ((&one.low).max(&other.low), (&one.high).min(&other.high));
            if low < high {
                common.push(Range { low: low.clone(), high: high.clone() });
            }
        }
    }
    common
}
