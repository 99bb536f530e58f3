//! The parts of the manual that are written from the code.
//!
//! A region stands between the lines `<!-- generated: NAME -->` and `<!-- /generated -->`, on any
//! page. `UPDATE_EXPECT=1 cargo test --test native manual::generated` writes all regions.

mod commands;
mod designs;
mod embedding;
mod limits;
mod practice;
mod systems;

use std::collections::BTreeSet;
use std::fs;

use interleave::lesson::language;

use super::page::pages;
use crate::{coordinator_crash, isolation_levels};

/// Returns the Markdown of a region.
type Generator = fn() -> String;

const GENERATORS: &[(&str, Generator)] = &[
    ("commands", commands::all),
    ("commit-protocols", coordinator_crash::table),
    ("design-calls", designs::calls),
    ("design-parts", designs::parts),
    ("design-requests", designs::requests),
    ("embed-parameters", embedding::parameters),
    ("frame-words", frame_words),
    ("isolation-levels", isolation_levels::table),
    ("limits", limits::all),
    ("practice-kinds", practice::kinds),
    ("systems", systems::all),
];

const START: &str = "\n<!-- generated: ";
const END: &str = "<!-- /generated -->";

/// The region and the page that scripts in `tests/browser` write.
const BROWSER_REGION: &str = "keys";
const BROWSER_PAGE: &str = "docs/reference/benchmarks.md";

/// Returns a page with new contents in its regions. A region stays if `content` has none for it.
fn rewrite(page: &str, mut content: impl FnMut(&str) -> Option<String>) -> String {
    let mut parts = page.split(START);
    let mut new = parts.next().unwrap_or_default().to_string();
    for part in parts {
        let (name, rest) = part.split_once(" -->\n").expect("a line with the name of a region");
        let (old, rest) = rest.split_once(END).expect("the end of a region");
        let inside = match content(name) {
            Some(text) => format!("\n{}\n\n", text.trim()),
            None => old.to_string(),
        };
        new += &format!("{START}{name} -->\n{inside}{END}{rest}");
    }
    new
}

fn table_head(columns: &[&str]) -> String {
    format!("{}|{}\n", table_row(columns), "---|".repeat(columns.len()))
}

fn table_row(cells: &[&str]) -> String {
    format!("| {} |\n", cells.join(" | "))
}

fn frame_words() -> String {
    format!("```words\n{}```", language::template("de"))
}

#[test]
fn generated_regions_are_current() {
    let mut unused: BTreeSet<&str> = GENERATORS.iter().map(|(name, _)| *name).collect();
    let mut faults = Vec::new();
    for page in pages().iter().filter(|page| page.path != *BROWSER_PAGE) {
        let path = page.path.display();
        let new = rewrite(&page.text, |name| {
            if name == BROWSER_REGION {
                return None;
            }
            let Some((_, generate)) = GENERATORS.iter().find(|(known, _)| *known == name) else {
                faults.push(format!("{path}: there is no generator `{name}`"));
                return None;
            };
            unused.remove(name);
            Some(generate())
        });
        if new == page.text {
            continue;
        }
        if std::env::var_os("UPDATE_EXPECT").is_some() {
            fs::write(&page.path, new).expect("a writable page");
        } else {
            faults.push(format!("{path}: a region is stale; run this test with UPDATE_EXPECT=1"));
        }
    }
    faults.extend(unused.iter().map(|name| format!("no page has the region `{name}`")));
    assert!(faults.is_empty(), "\n{}", faults.join("\n"));
}

#[test]
fn only_the_inside_of_a_region_is_rewritten() {
    let page =
        |first: &str| format!("A{START}one -->\n{first}{END}\nB{START}two -->\nold\n{END}\n");
    let content = |name: &str| (name == "one").then(|| "new\n".to_string());
    assert_eq!(rewrite(&page(""), content), page("\nnew\n\n"));
    assert_eq!(rewrite(&page("\nnew\n\n"), content), page("\nnew\n\n"));
}
