//! Reads CSV, with any of the usual delimiters.

use std::borrow::Cow;
use std::io::Cursor;

use csv::{ByteRecord, ReaderBuilder};

use super::delivery::{Deliveries, Delivery, one};
use super::limits::{Budget, check_values};
use super::markup::Content;
use super::table::{self, Row, SAMPLE};
use super::text::{has_link, mend};

/// Returns the delimiter if a file is a table: by its name, or by its first rows.
pub fn dialect(file: &str, text: &str) -> Option<u8> {
    /// The number of bytes in which the first rows are looked for.
    const START: usize = 256 << 10;

    let is_named = [".csv", ".tsv"].iter().any(|end| file.to_ascii_lowercase().ends_with(end));
    let start = &text.as_bytes()[..text.len().min(START)];
    let scores = b"|,;\t".iter().copied().filter(|it| start.contains(it)).map(|it| {
        let sample: Vec<Row> = rows(start, it).take(SAMPLE).collect();
        let split = sample.iter().filter(|row| row.width > 1).count();
        ((table::likeness(&sample), split), it)
    });
    match scores.max() {
        Some(((0, _), _)) | None if !is_named => None,
        Some((_, delimiter)) => Some(delimiter),
        None => Some(b','),
    }
}

/// Returns a delivery for each row.
pub fn read<'a>(file: &str, text: Cow<'a, str>, delimiter: u8, budget: &Budget) -> Deliveries<'a> {
    // Platforms put a list of the class beside the hand-ins, and students add tables of their own.
    if budget.is_inside() && !has_link(&mend(text.to_string())) {
        return one(Delivery::of_text(file, &text));
    }
    let ends = text.bytes().filter(|byte| [delimiter, b'\n', b'\r'].contains(byte)).count();
    if let Err(why) = check_values(ends) {
        return one(Delivery::unread(file, why));
    }
    let bytes = match text {
        Cow::Borrowed(text) => Cow::Borrowed(text.as_bytes()),
        Cow::Owned(text) => Cow::Owned(text.into_bytes()),
    };
    table::deliveries(file, rows(bytes, delimiter))
}

/// Returns the rows that are not empty.
fn rows(bytes: impl AsRef<[u8]>, delimiter: u8) -> impl Iterator<Item = Row> {
    let mut options = ReaderBuilder::new();
    options.has_headers(false).flexible(true).delimiter(delimiter);
    let mut reader = options.from_reader(Cursor::new(bytes));
    let (mut record, mut line) = (ByteRecord::new(), 1);

    let rows = std::iter::from_fn(move || {
        let start = reader.position().byte() as usize;
        // A flexible reader of bytes in memory has no errors.
        reader.read_byte_record(&mut record).ok().filter(|is_there| *is_there)?;
        let source = &reader.get_ref().get_ref().as_ref()[start..reader.position().byte() as usize];
        let count = |bytes: &[u8], sign: u8| bytes.iter().filter(|byte| **byte == sign).count();
        let first_line = line + count(source, b'\n') - count(source.trim_ascii_start(), b'\n');
        line += count(source, b'\n');

        // Excel names the delimiter in a first line of its own.
        if start == 0 && source.starts_with(b"sep=") {
            return Some(Vec::new());
        }
        let source = source.trim_ascii_start();
        if count(source, b'"') % 2 == 0 || !source.trim_ascii_end().contains(&b'\n') {
            return Some(vec![row_of(first_line, record.iter())]);
        }
        // The open quotation has swallowed the rows of other students.
        let lines = (first_line..).zip(source.split(|byte| *byte == b'\n'));
        let split = |(at, line): (usize, &[u8])| row_of(at, line.split(|byte| *byte == delimiter));
        let mut rows: Vec<Row> = lines.map(split).filter(|row| !row.is_empty()).collect();
        if let Some(first) = rows.first_mut() {
            let why = "a quotation mark is not closed, so the next lines are read without quotes";
            first.problem = Some(why.to_string());
        }
        Some(rows)
    });
    rows.flatten().filter(|row| !row.is_empty())
}

fn row_of<'a>(line: usize, cells: impl Iterator<Item = &'a [u8]>) -> Row {
    let mut row = Row::at(format!("line {line}"));
    cells.for_each(|cell| row.push(Content::of(&String::from_utf8_lossy(cell))));
    row
}
