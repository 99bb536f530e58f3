//! The common parts of all static pages.

use std::collections::BTreeMap;

use maud::{Markup, PreEscaped, html};

use crate::draw::{Drawing, Theme, svg};
use crate::protocols::Entry;

/// A static page.
pub struct Page {
    /// Its folder below the root, with a slash at the end; empty for the home page.
    pub path: String,
    /// The title of the document.
    pub title: String,
    /// One sentence for search engines and link previews.
    pub description: String,
    /// True if the program runs on it.
    pub live: bool,
    /// The content before the stage, or all of it if the page has no stage.
    pub before: Markup,
    /// The content after the stage.
    pub after: Markup,
    /// The picture for link previews.
    pub picture: Option<Preview>,
    /// Drawings that it shows by [`image`], by name.
    pub thumbnails: BTreeMap<String, Drawing>,
}

/// Draws the picture for link previews. Most builds have no address, and never call it.
pub type Preview = Box<dyn Fn() -> Option<Drawing> + Send + Sync>;

impl Page {
    /// The relative path to the root: `../../`.
    pub fn root(&self) -> String {
        "../".repeat(self.path.matches('/').count())
    }
}

/// The header of every static page, with the page's own content at its end.
pub fn header(root: &str, own: Markup) -> Markup {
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
                a href={ (home) "course/" } { "Course" }
                a href={ (home) "systems/" } { "Systems" }
                a href={ (home) "glossary/" } { "Glossary" }
                a href={ (home) "#/" } { "Laboratory" }
            }
            (own)
        }
    }
}

/// The footer of the pages that lead into the site.
pub fn footer(root: &str) -> Markup {
    html! {
        footer.site-foot {
            p { "Open source, without cookies and without trackers. " a href={ (root) "licences.txt" } { "Licences" } }
        }
    }
}

/// Returns the address of the page of a system, from the root of the site.
pub fn system_address(entry: &Entry) -> String {
    format!("systems/{}/", entry.info.id)
}

/// Returns a drawing as an element of a page, in the colours of the page.
pub fn picture(drawing: &Drawing) -> Markup {
    PreEscaped(svg::write(drawing, Theme::Page))
}

/// Returns an image that is loaded when it comes into view, from the files of [`thumbnail_files`].
/// The style sheet hides the one of the other theme, which is then never loaded.
pub fn image(root: &str, name: &str) -> Markup {
    html! {
        @for (theme, end) in [("light", ""), ("dark", "-dark")] {
            img.thumbnail.(theme) src={ (root) "thumbnails/" (name) (end) ".svg" } loading="lazy" alt="";
        }
    }
}

/// Returns the files of a drawing, each with its path and its text.
pub fn thumbnail_files(name: &str, drawing: &Drawing) -> [(String, String); 2] {
    [("", Theme::Light), ("-dark", Theme::Dark)]
        .map(|(end, theme)| (format!("thumbnails/{name}{end}.svg"), svg::write(drawing, theme)))
}

/// The addresses of all pages, for search engines.
pub fn site_map(pages: &[Page], url: &str) -> String {
    let urls = pages.iter().map(|page| format!("<url><loc>{url}/{}</loc></url>\n", page.path));
    let head = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n";
    let set = "<urlset xmlns=\"http://www.sitemaps.org/schemas/sitemap/0.9\">\n";
    format!("{head}{set}{}</urlset>\n", urls.collect::<String>())
}
