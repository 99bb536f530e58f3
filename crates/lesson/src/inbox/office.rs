//! Reads the documents and spreadsheets of Microsoft Office and LibreOffice, which are zip files.

use super::archive::Archive;
use super::delivery::{Deliveries, Delivery, one};
use super::document::{self, Page};
use super::limits::{Budget, check_values};
use super::markup::{Content, Token, tokens, unescape};
use super::table::{self, Row};

/// Returns the deliveries of an office file, and `None` for any other archive.
pub fn read<'a>(
    file: &str,
    archive: &Archive<'_>,
    budget: &Budget,
) -> Option<Result<Deliveries<'a>, String>> {
    let paths = archive.paths();
    let has = |path: &str| paths.contains(&path);
    let texts = |starts: &[&str]| -> Result<Vec<String>, String> {
        let is_wanted = |index: &usize| starts.iter().any(|it| paths[*index].starts_with(it));
        let text = |index| Ok(String::from_utf8_lossy(&archive.unpack(index)?).into_owned());
        (0..paths.len()).filter(is_wanted).map(text).collect()
    };
    let document = |starts: &[&str]| Ok(document::read(file, &texts(starts)?.concat(), budget));

    let excel = || {
        let strings = shared_strings(&texts(&["xl/sharedStrings.xml"])?.concat())?;
        let mut cell_count = 0;
        let read = |xml: &String| excel_rows(xml, &strings, budget, &mut cell_count);
        let tables = texts(&["xl/worksheets/sheet"])?.iter().map(read).collect::<Result<_, _>>()?;
        Ok(sheets(file, tables, budget))
    };
    let open_document = || {
        if texts(&["META-INF/manifest.xml"])?.concat().contains("encryption-data") {
            return Err("the document is encrypted; save it without its password".to_string());
        }
        match texts(&["mimetype"])?.concat().contains("spreadsheet") {
            true => {
                Ok(sheets(file, Page::read(&texts(&["content.xml"])?.concat())?.tables, budget))
            }
            false => document(&["content.xml"]),
        }
    };

    if has("mimetype") && has("content.xml") {
        Some(open_document())
    } else if has("Index/Document.iwa") {
        Some(Err("this is a file of Pages or Numbers; export it for Word or as CSV".to_string()))
    } else if !has("[Content_Types].xml") {
        None
    } else if has("xl/workbook.xml") {
        Some(excel())
    } else {
        let word = ["word/document", "word/_rels/", "word/header", "word/foot", "word/comments"];
        Some(document(&[&word[..], &["ppt/slides/"]].concat()))
    }
}

/// Returns the rows of the sheets that have a link. A file without any is taken to be an export
/// unless it is inside another, where platforms put a list of the class beside the hand-ins.
fn sheets<'a>(file: &str, mut sheets: Vec<Vec<Row>>, budget: &Budget) -> Deliveries<'a> {
    sheets.retain(|rows| !rows.is_empty());
    let has_link = |rows: &Vec<Row>| rows.iter().any(Row::has_link);
    let are_all_wanted = !budget.is_inside() && !sheets.iter().any(has_link);
    let place = |at: usize| match sheets.len() {
        1 => file.to_string(),
        _ => format!("{file}, sheet {}", at + 1),
    };
    let places: Vec<String> = (0..sheets.len()).map(place).collect();
    let mut sheets: Vec<_> = places.into_iter().zip(sheets).collect();
    sheets.retain(|(_, rows)| are_all_wanted || has_link(rows));
    if sheets.is_empty() {
        return one(Delivery::at(file));
    }
    Box::new(sheets.into_iter().flat_map(|(file, rows)| table::deliveries(&file, rows.into_iter())))
}

/// Returns the texts that the cells of an Excel file refer to by their index.
fn shared_strings(xml: &str) -> Result<Vec<String>, String> {
    let mut strings: Vec<String> = Vec::new();
    for token in tokens(xml) {
        match (token, strings.last_mut()) {
            (Token::Tag(tag), _) if tag.name == "si" && !tag.is_end => strings.push(String::new()),
            (Token::Text(text), Some(last)) => unescape(text, last),
            _ => {}
        }
        check_values(strings.len())?;
    }
    Ok(strings)
}

fn excel_rows(
    xml: &str,
    strings: &[String],
    budget: &Budget,
    cell_count: &mut usize,
) -> Result<Vec<Row>, String> {
    let mut rows: Vec<Row> = Vec::new();
    let (mut value, mut is_shared, mut is_in_value) = (String::new(), false, false);
    for token in tokens(xml) {
        let tag = match token {
            Token::Tag(tag) => tag,
            Token::Text(text) if is_in_value => {
                unescape(text, &mut value);
                continue;
            }
            _ => continue,
        };
        is_in_value = matches!(&*tag.name, "v" | "t") && !tag.is_end;
        match (&*tag.name, tag.is_end, rows.last_mut()) {
            ("row", false, _) => {
                let number = tag.attribute("r").and_then(|number| number.parse().ok());
                rows.push(Row::at(format!("row {}", number.unwrap_or(rows.len() + 1))));
            }
            ("c", false, Some(row)) => {
                row.width = tag.attribute("r").map_or(0, column).max(row.width);
                is_shared = tag.attribute("t") == Some("s");
                value.clear();
            }
            ("c", true, Some(row)) => {
                let index = value.trim().parse::<usize>().ok().filter(|_| is_shared);
                let text = index.and_then(|index| strings.get(index)).unwrap_or(&value);
                // Any number of cells may refer to one long text.
                budget.spend(text.len() as u64, 0)?;
                row.push(Content::of(&text.replace("_x000D_", "")));
            }
            _ => continue,
        }
        *cell_count += usize::from(tag.is_end || tag.name == "row");
        check_values(*cell_count)?;
    }
    rows.retain(|row| !row.is_empty());
    Ok(rows)
}

/// Returns the column of a cell such as `AB12`, from 0.
fn column(cell: &str) -> usize {
    let letters = cell.bytes().take_while(u8::is_ascii_uppercase).take(3);
    letters.fold(0, |sum, letter| sum * 26 + usize::from(letter - b'A') + 1).saturating_sub(1)
}
