//! Reads plain text, HTML and the XML of word processors. A document is one hand-in, unless it has
//! a table of students.

use super::delivery::{Deliveries, Delivery, one};
use super::identity;
use super::limits::{Budget, check_values};
use super::markup::{Content, Tag, Token, tokens};
use super::table::{self, Row, SAMPLE};
use crate::hand_in;

/// Returns the document, or the rows of its tables of students and any links outside of them.
pub fn read<'a>(file: &str, text: &str, budget: &Budget) -> Deliveries<'a> {
    let is_class = |rows: &Vec<Row>| {
        let is_wanted = !budget.is_inside() || rows.iter().any(Row::has_link);
        is_wanted && table::likeness(&rows[..rows.len().min(SAMPLE)]) > 0
    };
    let Some(page) = Page::read(text).ok().filter(|page| page.tables.iter().any(is_class)) else {
        return one(whole(file, text));
    };

    let (classes, others): (Vec<_>, Vec<_>) = page.tables.into_iter().partition(is_class);
    let mut rest = page.outside;
    for cell in others.into_iter().flatten().flat_map(Row::into_cells) {
        rest.shown.extend(["\n", &cell.shown]);
        rest.hidden.push_str(&cell.hidden);
    }
    let rest = Delivery { texts: rest.finish().into_texts().collect(), ..Delivery::at(file) };
    let file = file.to_string();
    let rows = classes.into_iter().flat_map(move |rows| table::deliveries(&file, rows.into_iter()));
    Box::new(rows.chain(Some(rest).filter(Delivery::has_link)))
}

/// Returns a document as one hand-in, and says so if it looks like an export of another kind.
fn whole(file: &str, text: &str) -> Delivery {
    const UNREAD: &str = "the file seems to name several students in a layout that is not read, so \
                          its rows lack their identities (CSV and JSON are read)";

    let mut delivery = Delivery::of_text(file, text);
    let links = || hand_in::find(&delivery.texts).iter().map(|link| link.times).sum::<usize>();
    if identity::names_several(text) && links() > 1 {
        delivery.problems.push(UNREAD.to_string());
        delivery.is_list = true;
    }
    delivery
}

/// A document, taken apart into its tables and the rest. A table inside another ends that one.
#[derive(Default)]
pub struct Page {
    /// The rows of each table that are not empty.
    pub tables: Vec<Vec<Row>>,
    outside: Content,
    row: Option<Row>,
    /// The open cell, and the number of columns that it takes.
    cell: Option<(Content, usize)>,
    row_count: usize,
    cell_count: usize,
}

impl Page {
    /// Reads the tables of HTML, Word and OpenDocument.
    pub fn read(text: &str) -> Result<Page, String> {
        let mut page = Page { tables: vec![Vec::new()], ..Page::default() };
        for token in tokens(text) {
            if let Token::Tag(tag) = &token {
                page.follow(tag);
                check_values(page.cell_count + page.row_count)?;
            }
            page.cell.as_mut().map_or(&mut page.outside, |(cell, _)| cell).push(&token);
        }
        page.end_row();
        Ok(page)
    }

    /// Opens and closes tables, rows and cells. HTML may leave out the end tags of the last two.
    fn follow(&mut self, tag: &Tag<'_>) {
        let count = |name: &str| tag.attribute(name).and_then(|it| it.parse::<usize>().ok());
        match &*tag.name {
            "table" | "tbl" => {
                self.end_row();
                if self.tables.last().is_some_and(|rows| !rows.is_empty()) {
                    self.tables.push(Vec::new());
                }
            }
            "tr" | "table-row" if tag.is_end => self.end_row(),
            "tr" | "table-row" => {
                self.end_row();
                self.row_count += 1;
                let mut row = Row::at(format!("row {}", self.row_count));
                let repeats = count("table:number-rows-repeated").filter(|count| *count > 1);
                row.problem = repeats.map(|count| format!("the sheet has this row {count} times"));
                self.row = Some(row);
            }
            "td" | "th" | "tc" | "table-cell" | "covered-table-cell" => {
                self.end_cell();
                if !tag.is_end && self.row.is_some() {
                    let columns = count("colspan").or(count("table:number-columns-repeated"));
                    self.cell = Some((Content::default(), columns.unwrap_or(1)));
                    self.cell_count += 1;
                }
            }
            _ => {}
        }
    }

    fn end_cell(&mut self) {
        if let (Some((cell, columns)), Some(row)) = (self.cell.take(), &mut self.row) {
            row.push(cell.finish());
            row.width = row.width.saturating_add(columns.saturating_sub(1));
        }
    }

    fn end_row(&mut self) {
        self.end_cell();
        if let Some(rows) = self.tables.last_mut() {
            rows.extend(self.row.take().filter(|row| !row.is_empty()));
        }
    }
}
