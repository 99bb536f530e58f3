//! CSV for spreadsheets, in which text stays text.
//!
//! Quotes do not stop a spreadsheet from running `"=1+1"` or from reading `"May 5"` as a date. An
//! apostrophe before the text does.

/// The first characters of a formula.
const FORMULA: [char; 4] = ['=', '+', '-', '@'];

/// Words that are truth values, in English and in common languages of spreadsheets.
const TRUTH_VALUES: [&str; 10] =
    ["true", "false", "wahr", "falsch", "vrai", "faux", "verdadero", "falso", "vero", "verdadeiro"];

/// Joins rows of cells. Excel reads UTF-8 only after a byte order mark, so a table with other
/// characters than ASCII has one.
pub fn table(rows: &[Vec<String>]) -> String {
    let text: String = rows.iter().map(|cells| cells.join(",") + "\n").collect();
    if text.is_ascii() { text } else { format!("\u{feff}{text}") }
}

/// Returns the cell for a text, on one line.
pub fn text(text: &str) -> String {
    let line = text.replace(char::is_control, " ");
    let line = line.trim();

    // Where `;` separates cells, a spreadsheet cuts this one there in spite of its quotes.
    let parts = line.split(';').enumerate().map(|(place, part)| {
        let is_active = match place {
            0 => !line.is_empty() && may_be_value(line),
            _ => part.trim_start_matches([' ', '"']).starts_with(FORMULA),
        };
        format!("{}{}", if is_active { "'" } else { "" }, part.replace('"', "\"\""))
    });
    format!("\"{}\"", parts.collect::<Vec<_>>().join(";"))
}

/// Returns true unless a text is sure to be no formula, number, date or truth value.
fn may_be_value(text: &str) -> bool {
    let lower = text.to_lowercase();
    let words = lower.split(|letter: char| !letter.is_alphabetic());
    let words = words.filter(|word| !matches!(*word, "" | "am" | "pm"));
    let has_extension = lower.rsplit_once('.').is_some_and(|(_, extension)| {
        !extension.is_empty() && extension.chars().all(char::is_alphabetic)
    });
    // A date has at most the names of a day and a month, and an amount that of its currency.
    let is_dated = lower.contains(char::is_numeric)
        && words.count() <= 2
        && !has_extension
        && !lower.contains('(');
    !text.starts_with(char::is_alphabetic) || is_dated || TRUTH_VALUES.contains(&lower.as_str())
}
