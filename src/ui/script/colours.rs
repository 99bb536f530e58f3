//! A line of the text in colours, with its error underlined.

use std::ops::Range;

use yew::prelude::*;

use crate::scenario::lex::{Token, lex};
use crate::scenario::{Diagnostic, LANES, action};
use interleave_design::KEYWORDS;

/// Properties of [`Line`].
#[derive(Properties, PartialEq)]
pub struct LineProps {
    /// The text.
    pub text: String,
    /// Classes of the element.
    pub class: Classes,
    /// Whether words have colours.
    pub coloured: bool,
    /// The error in it.
    pub error: Option<Diagnostic>,
    /// A remark after the text.
    pub remark: Option<String>,
}

/// A line. It is rendered again only when it has changed.
#[component]
pub fn Line(props: &LineProps) -> Html {
    let LineProps { text, class, coloured, error, remark } = props;
    let letters: Vec<char> = text.chars().collect();
    let mut styles = vec![Style::default(); letters.len()];
    if *coloured {
        colour(text, &mut styles);
    }
    // An error after the last character means that something is missing.
    let mut missing = false;
    if let Some(error) = error {
        let place = span(error.column, error.column.saturating_add(error.length), letters.len());
        styles[place].iter_mut().for_each(|style| style.wrong = true);
        missing = error.length == 0 && error.column as usize > letters.len();
    }
    let mut at = 0;
    let pieces = styles.chunk_by(|one, next| one == next).map(|piece| {
        let from = at;
        at += piece.len();
        (piece[0], letters[from..at].iter().collect::<String>())
    });
    html! {
        <div class={class.clone()}>
            for (style, piece) in pieces {
                <span class={style.class()}>{piece}</span>
            }
            if missing {
                <span class="tk-wrong">{"\u{a0}"}</span>
            }
            if let Some(remark) = remark {
                <em>{remark}</em>
            }
        </div>
    }
}

/// How a letter is shown.
#[derive(Clone, Copy, Default, PartialEq)]
struct Style {
    colour: Option<&'static str>,
    wrong: bool,
}

impl Style {
    fn class(self) -> Classes {
        classes!(self.colour, self.wrong.then_some("tk-wrong"))
    }
}

fn colour(text: &str, styles: &mut [Style]) {
    let lexed = lex(text);
    let mut mark = |from: u32, to: u32, colour: &'static str| {
        let place = span(from, to, styles.len());
        styles[place].iter_mut().for_each(|style| style.colour = Some(colour));
    };
    let start = usize::from(lexed.tokens.first().is_some_and(|it| LANES.contains(&&*it.text)));
    let keyword = lexed.tokens.get(start).map_or("", |token| &token.text);
    if let Some(code) = lexed.code().or(lexed.invariant()).and(lexed.tokens.last()) {
        mark(1, code.column, "tk-keyword");
        return mark(code.column, code.column + 1, "tk-comment");
    }
    for (nth, token) in lexed.tokens.iter().enumerate() {
        // A line of a design has its keyword and then names.
        let of_design = match nth.checked_sub(start).filter(|_| KEYWORDS.contains(&keyword)) {
            Some(0) => Some("tk-keyword"),
            Some(1) => Some("tk-who"),
            Some(3) if keyword == "call" => Some("tk-who"),
            _ => None,
        };
        if let Some(colour) = of_design.or(colour_of(token)) {
            mark(token.column, token.column + token.length, colour);
        }
    }
    mark(lexed.end, u32::MAX, "tk-comment");
}

fn colour_of(token: &Token) -> Option<&'static str> {
    let word = &*token.text;
    let is_node = word
        .strip_prefix(['n', 'c'])
        .is_some_and(|rest| !rest.is_empty() && rest.bytes().all(|byte| byte.is_ascii_digit()));
    match word {
        _ if token.quoted => Some("tk-quote"),
        _ if word.starts_with(|first: char| first.is_ascii_digit()) => Some("tk-number"),
        _ if is_node => Some("tk-who"),
        _ if token.column == 1 || action::VERBS.contains(&word) => Some("tk-keyword"),
        _ => None,
    }
}

/// Columns, which count from 1, as a range of at most `length` letters.
fn span(from: u32, to: u32, length: usize) -> Range<usize> {
    let to = (to as usize - 1).min(length);
    (from as usize - 1).min(to)..to
}
