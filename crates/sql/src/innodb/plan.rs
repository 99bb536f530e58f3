//! Chooses the index as MySQL does for a table of one page. The choice decides what gets locked.

use std::rc::Rc;

use super::index::Index;
use crate::engine::Variation;
use crate::query::ranges::{Range, is_fixed, ranges};
use crate::query::{Action, Query, Term};
use crate::syntax::tree::Operator;

// MySQL's default costs, in hundredths.
const PAGE: usize = 25;
const ROW: usize = 10;
const TABLE_SCAN: usize = PAGE + 210;

/// An index merge is cheaper than a scan for up to so many rows.
const MAX_MERGED: usize = 3;

#[derive(Clone, Debug, Default)]
pub struct Plan {
    pub index: usize,
    /// In the order in which they are read.
    pub ranges: Vec<Range>,
    pub is_backward: bool,
    /// True if the rows come in the order that the query wants.
    pub is_sorted: bool,
    /// True if the index has all columns that the query needs.
    pub is_covering: bool,
    /// True if the optimizer itself fetches the only possible row.
    pub is_const: bool,
    /// For an index merge, the search in a further index.
    pub then: Option<Rc<Plan>>,
}

struct Planner<'a> {
    query: &'a Query,
    indexes: &'a [Index],
}

pub fn choose(query: &Query, indexes: &[Index], variation: Option<Variation>) -> Plan {
    let is_empty = query.limit == 0 || is_impossible(query);
    if is_empty || matches!(query.action, Action::Insert { .. }) {
        return Plan::default();
    }
    let planner = Planner { query, indexes };
    if let Some(index) = query.forced_index {
        let scan = Some(planner.scan(index))
            .filter(|it| it.is_covering || it.is_sorted && !query.order.is_empty());
        return planner.search(index).or(scan).unwrap_or_else(|| planner.scan(0));
    }
    let mut searches = Vec::from_iter((0..indexes.len()).filter_map(|index| planner.search(index)));
    if variation == Some(Variation::Scans) {
        searches.retain(|plan| plan.index == 0 || plan.ranges.iter().all(Range::is_point));
    }
    let certain = searches.iter().filter(|plan| plan.is_const || plan.ranges.is_empty());
    if let Some(plan) = certain.min_by_key(|plan| planner.is_searched_by_list(plan.index)) {
        return plan.clone();
    }
    let narrowest = (1..indexes.len())
        .filter(|&it| planner.covers(it))
        .min_by_key(|&it| indexes[it].columns.len());
    let scan = planner.scan(narrowest.unwrap_or(0));
    let best = searches.into_iter().min_by_key(|plan| planner.cost(plan));
    match best {
        Some(plan) if variation == Some(Variation::Indexes) => plan,
        Some(plan) if planner.is_lookup(&plan) || planner.cost(&plan) < planner.cost(&scan) => {
            planner.avoid_sort(plan)
        }
        None if !scan.is_covering && variation != Some(Variation::Scans) => planner
            .merge(variation == Some(Variation::Indexes))
            .unwrap_or_else(|| planner.avoid_sort(scan)),
        _ => planner.avoid_sort(scan),
    }
}

/// The optimizer puts the value of `k = 4` into the other conditions on `k`.
fn is_impossible(query: &Query) -> bool {
    let (table, parts) = (query.definition(), query.filter.split(Operator::And));
    let is_excluded = |column: usize| {
        !table.columns[column].of.is_text()
            && ranges(&query.filter, table, &[column]) == Some(Vec::new())
            && parts
                .iter()
                .filter_map(|part| ranges(part, table, &[column]))
                .any(|it| it.len() <= 1 && it.iter().all(|one| one.is_single(1)))
    };
    (0..table.columns.len()).any(is_excluded)
}

impl Plan {
    pub fn is_scan(&self) -> bool {
        self.ranges == [Range::all()]
    }
}

impl Planner<'_> {
    fn scan(&self, index: usize) -> Plan {
        self.plan(index, vec![Range::all()])
    }

    fn search(&self, index: usize) -> Option<Plan> {
        let ranges = ranges(&self.query.filter, self.query.definition(), self.columns(index))?;
        Some(self.plan(index, ranges))
    }

    /// Searches another index for each side of an `OR`.
    fn merge(&self, is_forced: bool) -> Option<Plan> {
        let (mut merged, mut rows) = (None, 0);
        for branch in self.query.filter.split(Operator::Or).into_iter().rev() {
            let search =
                |it| Some((it, ranges(branch, self.query.definition(), self.columns(it))?));
            let (index, ranges) = (0..self.indexes.len()).find_map(search)?;
            rows += self.rows(index, &ranges);
            merged = Some(Plan { index, ranges, then: merged.map(Rc::new), ..Plan::default() });
        }
        let stops_early =
            self.query.limit < usize::MAX && !self.query.order.is_empty() && self.scan(0).is_sorted;
        merged.filter(|_| is_forced || rows <= MAX_MERGED && !stops_early)
    }

    fn plan(&self, index: usize, mut ranges: Vec<Range>) -> Plan {
        let definition = &self.query.definition().indexes[index];
        let is_single = matches!(&ranges[..], [one] if definition.is_unique() && one.is_single(definition.columns.len()));
        let direction = if is_single { Some(false) } else { self.direction(index) };
        let is_backward = direction == Some(true);
        if is_backward {
            ranges.reverse();
        }
        let (is_covering, is_const) = (self.covers(index), is_single && self.query.is_select());
        Plan {
            index,
            ranges,
            is_backward,
            is_sorted: direction.is_some(),
            is_covering,
            is_const,
            then: None,
        }
    }

    /// The optimizer knows that the primary key extends an index, unless that is unique.
    fn columns(&self, index: usize) -> &[usize] {
        let definition = &self.query.definition().indexes[index];
        if definition.is_unique() { &definition.columns } else { &self.indexes[index].columns }
    }

    fn covers(&self, index: usize) -> bool {
        self.query.is_select()
            && !self.query.reads(&|column| !self.indexes[index].columns.contains(&column))
    }

    /// Returns whether an index must be read backwards for the query's order, if it has that order.
    fn direction(&self, index: usize) -> Option<bool> {
        let query = self.query;
        let is_free = |column: usize| !is_fixed(&query.filter, query.definition(), column);
        let mut columns = self.indexes[index].columns.iter().filter(|&&column| is_free(column));
        if let Some((column, is_max)) = query.extreme() {
            return (columns.next() == Some(&column) && self.covers(index)).then_some(is_max);
        }
        let mut keys = query.order.iter().filter(|(key, _)| key.reads(&is_free)).peekable();
        let is_backward = keys.peek().is_some_and(|(_, direction)| direction.is_descending);
        let fits = keys.all(|(key, direction)| {
            direction.is_descending == is_backward
                && columns.next().is_some_and(|&it| *key == Term::Field(it))
        });
        fits.then_some(is_backward)
    }

    /// The optimizer looks up `k = 4` before it sees that a list such as `id IN (4, 4)` has one value.
    fn is_searched_by_list(&self, index: usize) -> bool {
        let field = Term::Field(self.columns(index)[0]);
        self.query.filter.split(Operator::And).iter().any(|part| {
            matches!(part, Term::Apply(Operator::In, operands, _) if operands.len() > 2 && operands[0] == field)
        })
    }

    /// Returns true for what `EXPLAIN` calls `ref`.
    fn is_lookup(&self, plan: &Plan) -> bool {
        self.query.is_select() && matches!(&plan.ranges[..], [one] if one.is_point())
    }

    /// The optimizer counts the records in each range, and expects at least one.
    fn rows(&self, index: usize, ranges: &[Range]) -> usize {
        let keys = || self.indexes[index].records.keys();
        ranges.iter().map(|range| keys().filter(|key| range.contains(key)).count().max(1)).sum()
    }

    fn cost(&self, plan: &Plan) -> usize {
        if plan.is_scan() {
            let rows = self.indexes[0].records.values().filter(|it| !it.is_deleted).count().max(1);
            return rows * ROW + if plan.is_covering { PAGE } else { TABLE_SCAN };
        }
        let rows = self.rows(plan.index, &plan.ranges);
        let pages = match plan.index {
            0 if rows <= 2 => rows,
            0 => plan.ranges.len(),
            _ if plan.is_covering => 1,
            _ if self.is_lookup(plan) => rows.min(2),
            _ => plan.ranges.len() + rows,
        };
        pages * PAGE + rows * ROW + 1
    }

    /// Changes to an index that has the wanted order, if that needs no further lookups.
    fn avoid_sort(&self, plan: Plan) -> Plan {
        let query = self.query;
        let has_limit = query.limit < usize::MAX;
        if plan.is_sorted || !query.is_select() && !plan.is_scan() {
            return plan;
        }
        // Without statistics, a lookup of several rows looks dearer than a scan in the right order.
        let is_lookup = self.is_lookup(&plan);
        let least = if plan.is_covering { query.wanted() } else { 1 };
        if is_lookup && self.rows(plan.index, &plan.ranges) <= least {
            return plan;
        }
        let mut others =
            (0..self.indexes.len()).map(|it| self.search(it).unwrap_or_else(|| self.scan(it)));
        let is_cheap = |other: &Plan| {
            other.index == 0 || other.is_covering || has_limit && (is_lookup || query.limit == 1)
        };
        others.find(|other| other.is_sorted && is_cheap(other)).unwrap_or(plan)
    }
}
