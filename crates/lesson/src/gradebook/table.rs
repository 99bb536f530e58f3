//! The gradebook as CSV.

use super::{Column, Gradebook, Mark};
use interleave_analysis::formats::csv;

/// The columns after `remark`.
#[doc(hidden)]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Columns {
    /// None. `name` is only what the student has entered, and `file` only a path.
    Plain,
    /// `identity`, if some row has one.
    Standard,
    /// Always `identity` and `platform_id`.
    Ids,
}

impl Gradebook {
    /// Returns the finished rows as CSV. If an export has named a student, the last column is
    /// `identity`; the others never move.
    pub fn csv(&self) -> String {
        self.csv_with(Columns::Standard)
    }

    /// Returns true if an export has given a student's id on its platform.
    #[doc(hidden)]
    pub fn has_platform_ids(&self) -> bool {
        self.rows.iter().any(|row| !row.platform_id.is_empty())
    }

    /// Like [`Gradebook::csv`], with other last columns.
    #[doc(hidden)]
    pub fn csv_with(&self, columns: Columns) -> String {
        let (is_plain, has_ids) = (columns == Columns::Plain, columns == Columns::Ids);
        let has_identity =
            has_ids || (!is_plain && self.rows.iter().any(|it| !it.identity.is_empty()));
        let tasks = self.columns.iter().map(|column| self.heading(*column));
        let head = ["file", "name"].map(String::from).into_iter().chain(tasks);
        let head = head.chain(["score", "tasks", "remark"].map(String::from));
        let head = head.chain(has_identity.then(|| "identity".to_string()));
        let head = head.chain(has_ids.then(|| "platform_id".to_string()));

        let mut table: Vec<Vec<String>> = vec![head.map(|name| csv::text(&name)).collect()];
        for (place, row) in self.rows.iter().enumerate() {
            let name =
                if row.name.trim().is_empty() && !is_plain { &row.identity } else { &row.name };
            let file = if is_plain { path_in(&row.file) } else { &row.file };
            let point = |mark: &Option<Mark>| number(mark.as_ref().map(|it| it.is_right.into()));
            let mut cells = vec![csv::text(file), csv::text(name)];
            cells.extend(row.marks.iter().map(point));
            cells.extend([row.score(), Some(row.tasks)].map(number));
            cells.push(csv::text(&self.remark(place)));
            cells.extend(has_identity.then(|| csv::text(&row.identity)));
            cells.extend(has_ids.then(|| id(&row.platform_id)));
            table.push(cells);
        }
        csv::table(&table)
    }

    fn heading(&self, Column { lesson, step }: Column) -> String {
        let lesson = &self.parts[lesson].shown().lesson;
        let task = format!("{} (step {})", lesson.steps[step].title, step + 1);
        if self.parts.len() > 1 { format!("{}: {task}", lesson.title) } else { task }
    }
}

/// Returns a place without its part within a file, such as `, mail 2`.
fn path_in(place: &str) -> &str {
    let is_within = |at: &usize| {
        let part = place[at + 2..].split(['/', ',']).next().unwrap_or_default();
        let (word, number) = part.split_once(' ').unwrap_or_default();
        ["mail", "line", "row", "record"].contains(&word) && number.parse::<usize>().is_ok()
    };
    let end = place.match_indices(", ").map(|(at, _)| at).find(is_within);
    &place[..end.unwrap_or(place.len())]
}

/// A platform imports its ids only without an apostrophe. So a number gets none, unless a spreadsheet
/// would drop its leading zeros or show it with an exponent.
fn id(id: &str) -> String {
    const DIGITS_MAX: usize = 11;

    let is_number = id.parse::<u64>().is_ok_and(|number| number.to_string() == id);
    if is_number && id.len() <= DIGITS_MAX { format!("\"{id}\"") } else { csv::text(id) }
}

fn number(number: Option<usize>) -> String {
    number.map(|number| number.to_string()).unwrap_or_default()
}
