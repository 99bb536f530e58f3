//! Brackets that are missing, or one too many.

use std::cmp::Ordering;

use super::Slip;
use super::tokens::{Kind, Source, Token};

const PAIRS: [[&str; 2]; 3] = [["(", ")"], ["[", "]"], ["{", "}"]];

pub fn slip(source: &Source) -> Option<Slip> {
    let tokens = &source.tokens;
    let count = |text| tokens.iter().filter(|token| token.text == text).count();
    let is_misfit = |token: &&Token| {
        let opening = token.parent.map_or("", |parent| source.text(parent));
        token.kind == Kind::Close && !PAIRS.contains(&[opening, token.text])
    };
    let Some(misfit) = tokens.iter().find(is_misfit) else {
        let open = tokens.iter().rfind(|it| it.kind == Kind::Open && it.end.is_none())?;
        return Some(missing(source, open, None));
    };
    let [opening, closing] = pair_of(misfit.text);
    match misfit.parent.map(|parent| &tokens[parent]) {
        Some(open) if count(closing) <= count(opening) => Some(missing(source, open, Some(misfit))),
        open => {
            let mut message = format!("the {closing} in line {} has no {opening}", misfit.line);
            let early = misplaced(source, Ordering::Greater).find(|(_, it)| it.at < misfit.at);
            if let Some((_, Token { line, .. })) = early.filter(|_| closing == "}") {
                message += &format!("; by the indentation, the one in line {line} closes too much");
            } else if let Some(end) = end_of_callback(source, misfit) {
                message += &format!("; the function has already ended in line {}", end.line);
            }
            let from_line = open.or(early.map(|(_, it)| it)).unwrap_or(misfit).line;
            Some(Slip { from_line, at: misfit.at, message })
        }
    }
}

/// The end of the first function among the arguments in which a surplus `}` stands.
fn end_of_callback<'a>(source: &'a Source, misfit: &Token) -> Option<&'a Token<'a>> {
    let call = misfit.parent.filter(|_| misfit.text == "}")?;
    let is_body = |place: &usize| {
        source.tokens[*place].parent == Some(call)
            && source.text(*place) == "{"
            && ["=>", ")"].contains(&source.before(*place))
    };
    let end = source.tokens[(call..source.tokens.len()).find(is_body)?].end?;
    Some(&source.tokens[end]).filter(|end| end.at < misfit.at)
}

/// A bracket is still open at the end of the code, or at a bracket of another kind.
fn missing(source: &Source, open: &Token, misfit: Option<&Token>) -> Slip {
    let [opening, closing] = pair_of(open.text);
    let mut message = format!("a {closing} is missing for the {opening} in line {}", open.line);
    if let Some(Token { text, line, .. }) = misfit {
        message += &format!(", before the {text} in line {line}");
    }
    let is_inside = |it: &Token| it.at > open.at && misfit.is_none_or(|misfit| it.at < misfit.at);
    let inner = misplaced(source, Ordering::Less).find(|(it, _)| is_inside(it));
    if let Some((Token { line, .. }, _)) = inner.filter(|_| opening == "{") {
        message += &format!("; by the indentation, the {{ in line {line} lacks it");
    }
    Slip { from_line: open.line, at: open.at, message }
}

/// A part of a template opens like a brace.
fn pair_of(text: &str) -> [&'static str; 2] {
    PAIRS.into_iter().find(|pair| pair.contains(&text)).unwrap_or(["${", "}"])
}

/// The pairs of braces whose `}` begins a line, with less or more indentation than their head has.
fn misplaced<'a>(
    source: &'a Source,
    side: Ordering,
) -> impl Iterator<Item = (&'a Token<'a>, &'a Token<'a>)> {
    let tokens = &source.tokens;
    let indents = source.code.lines().map(|line| line.len() - line.trim_start().len());
    let indents = Vec::from_iter(indents);
    tokens.iter().enumerate().filter_map(move |(place, open)| {
        let end = open.end.filter(|end| open.text == "{" && source.text(*end) == "}")?;
        // A condition or the parameters before the brace may take several lines.
        let head = if source.before(place) == ")" { tokens[place - 1].parent? } else { place };
        let indent = |place: usize| indents.get(tokens[place].line as usize - 1);
        let begins_line = tokens[end - 1].line < tokens[end].line;
        (begins_line && indent(end).cmp(&indent(head)) == side).then_some((open, &tokens[end]))
    })
}
