//! CSV for spreadsheets, in which text stays text.
//!
//! Quotes do not stop a spreadsheet from running `"=1+1"` or from reading `"May 5"` as a date. An
//! apostrophe before the text does.

/// The first characters of a formula.
const FORMULA: [char; 4] = ['=', '+', '-', '@'];

/// Words that are truth values, in English and in common languages of spreadsheets.
const TRUTH_VALUES: [&str; 10] =
    ["true", "false", "wahr", "falsch", "vrai", "faux", "verdadero", "falso", "vero", "verdadeiro"];

/// Months and days in those languages, and in Dutch. A spreadsheet also reads their abbreviations.
const CALENDAR: &str = "january february march april may june july august september october \
    november december monday tuesday wednesday thursday friday saturday sunday januar jänner februar \
    märz mrz mai juni juli oktober dezember janvier février mars avril juin juillet août septembre \
    octobre novembre décembre enero febrero marzo abril mayo junio julio agosto septiembre octubre \
    noviembre diciembre gennaio febbraio aprile maggio giugno luglio settembre ottobre dicembre \
    janeiro fevereiro março maio junho julho setembro outubro novembro dezembro januari februari \
    maart mrt mei augustus";

/// Currencies that may stand before an amount.
const CURRENCIES: [&str; 12] =
    ["eur", "usd", "gbp", "chf", "sek", "nok", "dkk", "kr", "fr", "rs", "rm", "rp"];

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
        && !lower.contains(['(', '_', '@'])
        && !is_name_with_id(&lower)
        && !is_identifier(&lower);
    !text.starts_with(char::is_alphabetic) || is_dated || TRUTH_VALUES.contains(&lower.as_str())
}

/// Returns true for a text in lower case such as `jan li, 2106`, and false for `may, 2026`.
fn is_name_with_id(text: &str) -> bool {
    let Some((name, id)) = text.rsplit_once(", ") else { return false };
    // East Asian months have a sign of their own, and any other month is one word.
    let is_east_asian = name.chars().all(|letter| letter >= '\u{3040}' && !"月월".contains(letter));
    let is_no_date = id.len() > 4 || is_east_asian || (name.contains(' ') && !name.contains(','));
    is_no_date
        && !name.contains(char::is_numeric)
        && id.bytes().all(|it| it.is_ascii_alphanumeric())
}

/// Returns true for a text in lower case such as `s1234567` or `group 7`, in Latin letters, whose
/// first word is no month, day or currency.
fn is_identifier(text: &str) -> bool {
    let is_latin = |letter: char| letter.is_alphanumeric() && letter < '\u{250}';
    let (word, rest) = text.split_at(text.find(|it: char| !it.is_alphabetic()).unwrap_or(0));
    let is_calendar = word.len() >= 3 && CALENDAR.split(' ').any(|name| name.starts_with(word));
    // No day or year is that long.
    let is_long_number = rest.len() > 4 && rest.bytes().all(|byte| byte.is_ascii_digit());
    let is_accent = |letter: char| ('\u{300}'..'\u{370}').contains(&letter);
    text.chars().all(|letter| is_latin(letter) || is_accent(letter) || " ,._-/@'’".contains(letter))
        && !CURRENCIES.contains(&word)
        && (!is_calendar || is_long_number)
}
