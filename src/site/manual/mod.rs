//! The manual: a page for each Markdown file that `docs/README.md` lists.
//!
//! The folders of `docs` are its shelves. An address has only the name of the file, so a page keeps
//! its address when it moves to another shelf.

mod links;
mod markdown;
mod redirects;

use std::collections::BTreeMap;

use maud::{Markup, PreEscaped, html};

use super::layout::{self, Group};
use super::pages::Page;
pub use links::engine_file;
pub use markdown::Section;

/// The address of the index, from the root of the site.
pub const PATH: &str = "docs/";
const INDEX: &str = "docs/README.md";

/// The Markdown files of `docs`, each with its path in the project.
const FILES: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/manual.rs"));

/// A page of the manual, as the index lists it.
pub struct Part {
    /// Its path in the project.
    file: &'static str,
    text: &'static str,
    /// The heading of the index under which it stands.
    shelf: &'static str,
    /// Its name in the index.
    label: &'static str,
    /// What it covers.
    pub about: &'static str,
}

impl Part {
    /// Returns its first heading.
    pub fn title(&self) -> &'static str {
        self.text.lines().next().unwrap_or_default().trim_start_matches("# ")
    }

    /// Returns the address of its page, from the root of the site.
    pub fn address(&self) -> String {
        format!("{PATH}{}/", links::stem(self.file))
    }

    /// Returns the words of its comment `<!-- search: … -->`.
    pub fn search_words(&self) -> &'static str {
        let comment = self.text.lines().find_map(|line| line.strip_prefix("<!-- search:"));
        comment.unwrap_or_default().trim_end_matches("-->").trim()
    }

    /// Returns its introduction, and then its sections.
    pub fn sections(&self) -> Vec<Section> {
        markdown::sections(self.text)
    }
}

fn file(path: &str) -> Result<(&'static str, &'static str), String> {
    let found = FILES.iter().find(|(known, _)| *known == path);
    found.copied().ok_or_else(|| format!("there is no {path}"))
}

/// Returns the pages of the index, whose lines have the form `- [Label](file.md): what it covers`.
pub fn parts() -> Result<Vec<Part>, String> {
    let mut parts = Vec::new();
    let mut shelf = "";
    for line in file(INDEX)?.1.lines() {
        if let Some(heading) = line.strip_prefix("## ") {
            shelf = heading;
        }
        let Some(item) = line.strip_prefix("- [") else { continue };
        let malformed = || format!("{INDEX}: expected `- [Label](file.md): text`, not `{line}`");
        let (label, rest) = item.split_once("](").ok_or_else(malformed)?;
        let (path, about) = rest.split_once("): ").ok_or_else(malformed)?;
        let (file, text) = file(&format!("docs/{path}"))?;
        parts.push(Part { file, text, shelf, label, about });
    }
    Ok(parts)
}

/// Returns the index, and a page for each part. `source` is the address of the project's files.
pub fn pages(source: Option<&str>) -> Result<Vec<Page>, String> {
    let parts = parts()?;
    let mut pages = vec![index(source)?];
    for place in 0..parts.len() {
        let page = page(&parts, place, source);
        pages.push(page.map_err(|error| format!("{}: {error}", parts[place].file))?);
    }
    Ok(pages)
}

fn index(source: Option<&str>) -> Result<Page, String> {
    let (file, text) = file(INDEX)?;
    let body = markdown::render(text, &links::Base { file, root: "../", source })?;
    // A description stands below its link here.
    let body = PreEscaped(body.0.replace("</a>: ", "</a> "));
    Ok(Page {
        path: PATH.to_string(),
        title: "The manual · Interleave".to_string(),
        description: markdown::first_sentence(text),
        live: false,
        before: html! { main.prose.manual-index { (body) } },
        after: html! {},
        picture: None,
        thumbnails: BTreeMap::new(),
        file: Some(file.to_string()),
    })
}

fn page(parts: &[Part], place: usize, source: Option<&str>) -> Result<Page, String> {
    const ROOT: &str = "../../";
    let part = &parts[place];
    let body = markdown::render(part.text, &links::Base { file: part.file, root: ROOT, source })?;
    let shelves = parts.chunk_by(|one, other| one.shelf == other.shelf).map(|shelf| Group {
        title: shelf[0].shelf,
        links: shelf.iter().map(|part| (part.label, part.address())).collect(),
    });
    let before = html! {
        div.with-sidebar {
            main.prose.manual data-moved=[redirects::of(links::stem(part.file))?] {
                p.crumbs {
                    a href="../" { "The manual" } " / "
                    a href={ "../#" (markdown::anchor(part.shelf)) } { (part.shelf) }
                }
                (body)
            }
            (layout::sidebar("Manual", shelves, ROOT, &part.address()))
            (contents(part))
        }
    };
    Ok(Page {
        path: part.address(),
        title: format!("{} · Interleave", part.title()),
        description: markdown::first_sentence(part.text),
        live: false,
        before,
        after: html! {},
        picture: None,
        thumbnails: BTreeMap::new(),
        file: Some(part.file.to_string()),
    })
}

/// Returns the links to the sections of a page.
fn contents(part: &Part) -> Markup {
    let sections = part.sections();
    html! {
        @if sections.len() > 2 {
            nav.toc aria-label="On this page" {
                p { "On this page" }
                @for section in &sections[1..] { a href={ "#" (section.anchor) } { (section.title) } }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SOURCE: &str = "https://example.org/lab/tree/main";

    fn html_of<'a>(pages: &'a [Page], name: &str) -> &'a str {
        let page = pages.iter().find(|page| page.path == format!("docs/{name}/"));
        &page.unwrap_or_else(|| panic!("there is no page {name}")).before.0
    }

    #[test]
    fn every_file_has_an_address_of_its_own() {
        let mut paths: Vec<String> = pages(None).unwrap().into_iter().map(|it| it.path).collect();
        paths.sort();
        paths.dedup();
        assert_eq!(paths.len(), FILES.len());
    }

    #[test]
    fn released_headings_are_there_or_lead_to_another() {
        let pages = pages(None).unwrap();
        let exists = |address: &str| {
            let (name, anchor) = address.split_once('#').unwrap_or((address, ""));
            let html = html_of(&pages, name);
            anchor.is_empty() || html.contains(&format!(" id=\"{anchor}\""))
        };
        let moved = redirects::all().unwrap();
        for (old, new) in &moved {
            assert!(!exists(old), "{old} is still there");
            assert!(exists(new), "{old} leads to {new}, which is missing");
        }
        let released = include_str!("../../../tests/releases/headings.txt").lines();
        let is_lost = |old: &&str| !exists(old) && !moved.iter().any(|(known, _)| known == old);
        assert_eq!(released.filter(is_lost).collect::<Vec<_>>(), [""; 0]);
    }

    #[test]
    fn files_of_the_project_are_linked_only_if_their_address_is_known() {
        let link = format!("href=\"{SOURCE}/tests/data/README.md#files-of-other-projects\"");
        assert!(html_of(&pages(Some(SOURCE)).unwrap(), "contributing").contains(&link));
        assert!(!html_of(&pages(None).unwrap(), "contributing").contains("README.md"));
    }
}
