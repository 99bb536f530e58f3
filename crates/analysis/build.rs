//! Embeds the terms of the glossary.

use std::path::Path;

use interleave_embed::{content, fail, read, slice, write};

fn main() {
    write("glossary.rs", &glossary(Path::new("src/narration/glossary.txt")));
}

/// Returns a slice of `Term`s. The head of the file describes its format.
fn glossary(file: &Path) -> String {
    let text = read(file);
    let mut lines = content(&text).peekable();
    let mut terms = Vec::new();
    while let Some((line, head)) = lines.next() {
        let mut definition = Vec::new();
        while let Some((_, part)) = lines.next_if(|(_, part)| part.starts_with(' ')) {
            definition.push(part.trim());
        }
        if head.starts_with(' ') || definition.is_empty() {
            fail(file, line, "expected a term, and its definition on indented lines below it");
        }

        let (words, only) = head.split_once('|').unwrap_or((head, ""));
        let words: Vec<&str> = words.split(',').map(str::trim).collect();
        let only = slice(only.split_whitespace().map(variant));
        let (name, forms, definition) = (words[0], &words[1..], definition.join(" "));
        terms.push(format!(
            "Term {{ name: {name:?}, forms: &{forms:?}, definition: {definition:?}, families: {only} }}"
        ));
    }
    slice(terms.into_iter())
}

/// Returns the variant of `Family` for the id of a family. The compiler rejects an unknown one.
fn variant(family: &str) -> String {
    let (first, rest) = family.split_at_checked(1).unwrap_or(("", family));
    format!("Family::{}{rest}", first.to_uppercase())
}
