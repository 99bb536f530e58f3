//! Quotes and comments that do not end, and characters that JavaScript lacks.

use super::Slip;
use super::tokens::{Kind, Obstacle, Source};
use interleave_model::view::writing::{is_hidden, is_zero_width};

/// What word processors, slides and keyboards put into code: the characters, their name, and what to write.
const LOOKALIKES: [(&str, &str, &str); 18] = [
    ("‘’‚‛", "a typographic quote", "'"),
    ("“”„‟«»", "a typographic quote", "\""),
    ("´′ʹ", "an accent", "'"),
    ("‐‑‒–—", "a dash", "-"),
    ("−", "a typographic minus", "-"),
    ("…", "an ellipsis", "..."),
    ("×·∗", "a multiplication sign", "*"),
    ("÷", "a division sign", "/"),
    ("≤", "a mathematical sign", "<="),
    ("≥", "a mathematical sign", ">="),
    ("≠", "a mathematical sign", "!=="),
    ("∧", "a mathematical sign", "&&"),
    ("∨", "a mathematical sign", "||"),
    ("¬", "a mathematical sign", "!"),
    ("∞", "a mathematical sign", "Infinity"),
    ("→⇒", "an arrow", "=>"),
    ("←", "an arrow", "="),
    ("\u{37e}", "a Greek question mark", ";"),
];
/// The full-width forms of ASCII are this far behind it.
const FULL_WIDTH: u32 = 0xfee0;

pub fn slip(source: &Source) -> Option<Slip> {
    let (obstacle, mut at) = source.obstacle?;
    let rest = source.code[at..].lines().next().unwrap_or_default();
    let first = rest.chars().next()?;
    if obstacle == Obstacle::Template || obstacle == Obstacle::Quote && has_lost_backtick(source) {
        at = runaway_template(source).unwrap_or(at);
    }
    let (line, _) = source.place(at);
    let message = match obstacle {
        Obstacle::Quote if source.code[at..].starts_with(first) => {
            let curly = rest.chars().find(|it| "‘’“”".contains(*it));
            let hint = curly.map_or(String::new(), |it| format!("; {} does not end it", named(it)));
            format!(
                "the text that begins with {first} in line {line} does not end in that line{hint}"
            )
        }
        Obstacle::Template | Obstacle::Quote => format!("a ` is missing for the ` in line {line}"),
        Obstacle::Comment => format!("a */ is missing for the /* in line {line}"),
        Obstacle::EndOfComment => format!("the */ in line {line} has no /*"),
        Obstacle::Expression => format!(
            "the / in line {line} begins a regular expression that does not end; a comment begins with //"
        ),
        Obstacle::Character => odd(first),
    };
    Some(Slip { from_line: line, at, message })
}

/// A template that lacks its end swallows the code up to the next one, whose text then counts as code.
fn has_lost_backtick(source: &Source) -> bool {
    source.code.matches('`').count() % 2 == 1 && runaway_template(source).is_some()
}

/// The offset of the last template that goes on beyond its line.
fn runaway_template(source: &Source) -> Option<usize> {
    let is_part = |text: &str| text.starts_with(['`', '}']) && text.contains('\n');
    source.tokens.iter().rfind(|it| it.kind == Kind::Text && is_part(it.text)).map(|it| it.at)
}

fn odd(letter: char) -> String {
    let narrow = u32::from(letter).checked_sub(FULL_WIDTH).and_then(char::from_u32);
    let advice = if let Some((_, name, usual)) = LOOKALIKES.iter().find(|it| it.0.contains(letter))
    {
        format!("is {name}; write {usual}")
    } else if let Some(usual) = narrow.filter(char::is_ascii_punctuation) {
        format!("is a full-width sign; write {usual}")
    } else if letter == '#' {
        "begins no comment; write //".to_string()
    } else if is_invisible(letter) {
        "is an invisible character; remove it".to_string()
    } else {
        "can stand only in a text or a comment".to_string()
    };
    format!("{} {advice}", named(letter))
}

fn named(letter: char) -> String {
    let code = format!("U+{:04X}", u32::from(letter));
    if is_invisible(letter) { code } else { format!("{letter} ({code})") }
}

fn is_invisible(letter: char) -> bool {
    is_hidden(letter) || is_zero_width(letter) || letter == '\u{ad}'
}
