//! The common parts of all static pages.

use std::collections::BTreeMap;

use maud::{Markup, PreEscaped, html};

use crate::draw::{Drawing, Theme, svg};
use crate::protocols::{Entry, Family};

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
    /// The content before the stage. Without a stage, all between the header and the footer.
    pub before: Markup,
    /// The content after the stage.
    pub after: Markup,
    /// The picture for link previews.
    pub picture: Option<Preview>,
    /// Drawings that it shows by [`image`], by name.
    pub thumbnails: BTreeMap<String, Drawing>,
    /// The file of the project that it shows or describes.
    pub file: Option<String>,
}

/// Draws the picture for link previews. Most builds have no address, and never call it.
pub type Preview = Box<dyn Fn() -> Option<Drawing> + Send + Sync>;

impl Page {
    /// The relative path to the root: `../../`.
    pub fn root(&self) -> String {
        "../".repeat(self.path.matches('/').count())
    }
}

/// Returns the address of the page of a system, from the root of the site.
pub fn system_address(entry: &Entry) -> String {
    format!("systems/{}/", entry.info.id)
}

/// Returns the id of a family's first system on the page of all systems.
pub fn family_anchor(family: Family) -> String {
    format!("systems-{}", family.id())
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
