//! Chooses the scan as PostgreSQL does for a table without statistics, which it takes for ten pages.
//!
//! The plan decides the order in which rows are locked, and what a serializable transaction is taken
//! to have read. These rules stand in for the planner's costs.

use crate::engine::Variation;
use crate::query::ranges::{Range, is_fixed, ranges};
use crate::query::{Query, Term};
use crate::schema::Table;
use crate::syntax::tree::{Comparison, Operator};
use crate::value::Type;

/// Ten pages hold so few rows of more bytes than this that an index does not pay for a third of them.
const WIDE: usize = 80;

pub struct Search {
    pub index: usize,
    pub ranges: Vec<Range>,
}

pub enum Plan {
    /// Reads the whole table in the order of its page.
    Sequential,
    /// Reads what any of the searches finds, in the order of the page.
    Bitmap(Vec<Search>),
    /// Reads one row after another in the order of the index, or with `true` backwards.
    Index(Search, bool),
}

pub fn choose(query: &Query, variation: Option<Variation>) -> Plan {
    let prefers_index = variation == Some(Variation::Indexes);
    let table = query.definition();
    if variation == Some(Variation::Scans) || table.has_statistics && !prefers_index {
        return Plan::Sequential;
    }
    let branches = query.filter.split(Operator::Or);
    let has_or = branches.iter().any(|branch| *branch != branches[0]);
    let best = if has_or { None } else { best_search(query, &query.filter) };
    let size = best.as_ref().map(|search| size(query, search));

    // An index saves the sort, which pays off if the scan can stop early or reads everything anyway.
    if let Some((index, is_backward)) =
        (0..table.indexes.len()).find_map(|it| Some((it, direction(query, it)?)))
    {
        let own = search(query, &query.filter, index).filter(|_| !has_or);
        let stops_early = query.limit < usize::MAX || query.extreme().is_some();
        let is_unfiltered = matches!(query.filter, Term::Constant(_));
        let is_best = best.as_ref().is_some_and(|search| search.index == index);
        if is_unfiltered || stops_early && (is_best || size.is_none_or(|size| size == Size::Many)) {
            return Plan::Index(
                own.unwrap_or(Search { index, ranges: vec![Range::all()] }),
                is_backward,
            );
        }
    }
    match best {
        Some(search) if size == Some(Size::One) || prefers_index => {
            let is_backward = direction(query, search.index) == Some(true);
            Plan::Index(search, is_backward)
        }
        Some(_) if size == Some(Size::Many) && width(table) > WIDE => Plan::Sequential,
        Some(search) => Plan::Bitmap(vec![search]),
        None => {
            let narrow =
                |it| best_search(query, it).filter(|it| self::size(query, it) < Size::Many);
            branches
                .into_iter()
                .map(narrow)
                .collect::<Option<_>>()
                .map_or(Plan::Sequential, Plan::Bitmap)
        }
    }
}

/// Returns whether an index must be read backwards for the order of a query, if it has that order.
pub fn direction(query: &Query, index: usize) -> Option<bool> {
    let table = query.definition();
    let columns = table.indexes[index].columns.iter();
    let mut columns = columns.filter(|&&column| !is_fixed(&query.filter, table, column));
    if let Some((column, is_max)) = query.extreme() {
        return (columns.next() == Some(&column)).then_some(is_max);
    }
    let is_backward = query.order.first()?.1.is_descending;
    let fits = query.order.iter().all(|(key, direction)| {
        columns.next().is_some_and(|&column| *key == Term::Field(column))
            && [direction.is_descending, direction.has_nulls_first] == [is_backward; 2]
    });
    fits.then_some(is_backward)
}

/// Returns true if the condition is false as it stands, or demands two different values of one
/// expression. The table is then not read.
///
/// Only such plain cases are detected, as in `v = 1 AND v = 2`. For another condition that no row can
/// satisfy, the model may take different predicate locks than PostgreSQL.
pub fn is_contradiction(query: &Query) -> bool {
    let mut demands = Vec::new();
    for part in query.filter.split(Operator::And) {
        match part {
            Term::Constant(value) if value.truth() != Some(true) => return true,
            Term::Apply(Operator::Compare(Comparison::EQUAL), operands, _) => match &operands[..] {
                [_, Term::Constant(value)] if value.is_null() => return true,
                [term, Term::Constant(value)] => demands.push((term, value)),
                _ => {}
            },
            _ => {}
        }
    }
    demands.iter().any(|one| demands.iter().any(|other| one.0 == other.0 && one.1 != other.1))
}

/// How many rows the planner expects of a search.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Size {
    One,
    Listed,
    Few,
    Many,
}

fn size(query: &Query, Search { index, ranges }: &Search) -> Size {
    let index = &query.definition().indexes[*index];
    let is_single = |range: &Range| {
        index.is_unique() && range.is_single(index.columns.len()) || range.is_single(2)
    };
    match ranges.len() {
        0 | 1 if ranges.iter().all(is_single) => Size::One,
        _ if ranges.iter().all(is_single) => Size::Listed,
        _ if ranges.iter().all(Range::is_closed) => Size::Few,
        _ => Size::Many,
    }
}

/// The planner's guess of the bytes in a row.
fn width(table: &Table) -> usize {
    let widths = table.columns.iter().map(|column| match column.of {
        Type::Boolean => 1,
        Type::Integer { bits, .. } => bits as usize / 8,
        Type::Decimal(Some((digits, _))) => 11 + digits as usize / 2,
        Type::Text(Some(length)) => (4 * length + 4).min(2 * length + 18),
        _ => 32,
    });
    widths.sum()
}

/// Of equally good indexes, the planner takes the newest.
fn best_search(query: &Query, condition: &Term) -> Option<Search> {
    let indexes = (0..query.definition().indexes.len()).rev();
    indexes.filter_map(|index| search(query, condition, index)).min_by_key(|it| size(query, it))
}

fn search(query: &Query, condition: &Term, index: usize) -> Option<Search> {
    let table = query.definition();
    Some(Search { index, ranges: ranges(condition, table, &table.indexes[index].columns)? })
}
