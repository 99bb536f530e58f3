//! The gradebook as CSV.

use super::{Column, Gradebook, Mark};
use interleave_analysis::formats::csv;

impl Gradebook {
    /// Returns the finished rows as CSV. If an export has named a student, the last column is
    /// `identity`; the others never move.
    pub fn csv(&self) -> String {
        let has_identity = self.rows.iter().any(|row| !row.identity.is_empty());
        let tasks = self.columns.iter().map(|column| self.heading(*column));
        let head = ["file", "name"].map(String::from).into_iter().chain(tasks);
        let head = head.chain(["score", "tasks", "remark"].map(String::from));
        let head = head.chain(has_identity.then(|| "identity".to_string()));

        let mut table: Vec<Vec<String>> = vec![head.map(|name| csv::text(&name)).collect()];
        for (place, row) in self.rows.iter().enumerate() {
            let name = if row.name.trim().is_empty() { &row.identity } else { &row.name };
            let point = |mark: &Option<Mark>| number(mark.as_ref().map(|it| it.is_right.into()));
            let mut cells = vec![csv::text(&row.file), csv::text(name)];
            cells.extend(row.marks.iter().map(point));
            cells.extend([row.score(), Some(self.columns.len())].map(number));
            cells.push(csv::text(&self.remark(place)));
            cells.extend(has_identity.then(|| csv::text(&row.identity)));
            table.push(cells);
        }
        csv::table(&table)
    }

    fn heading(&self, Column { lesson, step }: Column) -> String {
        let lesson = &self.parts[lesson].lesson;
        let task = format!("{} (step {})", lesson.steps[step].title, step + 1);
        if self.parts.len() > 1 { format!("{}: {task}", lesson.title) } else { task }
    }
}

fn number(number: Option<usize>) -> String {
    number.map(|number| number.to_string()).unwrap_or_default()
}
