//! The parts that the pages share: header, sidebar, live figure and footer.

use maud::{Markup, html};

use super::pages::system_address;
use crate::protocols::Entry;

/// The parts of the site, each with its address.
const PARTS: [(&str, &str); 5] = [
    ("Course", "course/"),
    ("Systems", "systems/"),
    ("Manual", "docs/"),
    ("Glossary", "glossary/"),
    ("Laboratory", "#/"),
];

/// Returns the header of the page at `path`, with `end` behind the links.
pub fn header(root: &str, path: &str, end: Markup) -> Markup {
    let home = if root.is_empty() { "./" } else { root };
    html! {
        header.site-top {
            a.brand href=(home) {
                svg viewBox="0 0 24 24" width="24" height="24" aria-hidden="true" {
                    path d="M3 6c7 0 11 12 18 12M3 12h18M3 18c7 0 11-12 18-12";
                }
                "Interleave"
            }
            nav aria-label="Site" {
                @for (name, address) in PARTS {
                    a href={ (home) (address) } aria-current=[path.starts_with(address).then_some("true")] {
                        (name)
                    }
                }
            }
            (end)
        }
    }
}

/// Returns the field that `search.js` brings to life.
pub fn search_field() -> Markup {
    html! {
        form.site-search role="search" {
            input #search type="search" autocomplete="off" maxlength="200" aria-label="Search"
                placeholder="Search: split brain, Kafka, 2PC …";
            div #search-results hidden {
                p role="status" {}
                ul {}
            }
        }
    }
}

/// A heading of a sidebar with its links.
pub struct Group {
    pub title: &'static str,
    /// Texts, each with its address from the root of the site.
    pub links: Vec<(&'static str, String)>,
}

/// Returns the links to a page's neighbours. Only the group with the `current` address is open.
pub fn sidebar(
    label: &str,
    groups: impl Iterator<Item = Group>,
    root: &str,
    current: &str,
) -> Markup {
    html! {
        nav.sidebar aria-label=(label) {
            @for group in groups {
                details open[group.links.iter().any(|(_, address)| address == current)] {
                    summary { (group.title) }
                    @for (text, address) in &group.links {
                        a href={ (root) (address) } aria-current=[(address == current).then_some("page")] {
                            (text)
                        }
                    }
                }
            }
        }
    }
}

/// Returns the links to all systems, for the page of one system or of its scenarios.
pub fn systems_sidebar(root: &str, current: &Entry) -> Markup {
    let catalog = super::catalog();
    let families = catalog.chunk_by(|one, other| one.family == other.family).map(|family| Group {
        title: family[0].family.title(),
        links: family.iter().map(|entry| (entry.info.title, system_address(entry))).collect(),
    });
    sidebar("Systems", families, root, &system_address(current))
}

/// Returns a link to a run, which `pages.js` replaces by the live run. `poster` stands in for the
/// run until then, and without scripts.
pub fn figure(address: &str, poster: Markup) -> Markup {
    html! { span.figure { a href=(address) { (poster) } } }
}

/// Returns the footer. `source` is the address of the project's files, and `file` the one among
/// them that the page is about.
pub fn footer(root: &str, source: Option<&str>, file: Option<&str>) -> Markup {
    html! {
        footer.site-foot {
            p { "Open source, without cookies and without trackers." }
            a href={ (root) "glossary/" } { "Glossary" }
            a href={ (root) "licences.txt" } { "Licences" }
            @if let Some(source) = source {
                a href=(source) { "Source code" }
                @if let Some(file) = file { a href={ (source) "/" (file) } { "Source of this page" } }
            }
        }
    }
}
