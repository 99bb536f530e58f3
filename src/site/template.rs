//! Uses the page that the build has made as a template for all others.

use maud::{Markup, html};

use super::pages::Page;
use super::{hero, layout};

/// Markers in `index.html` that each page replaces by its own parts.
const HEAD: &str = "<!-- site: head -->";
const BEFORE: &str = "<!-- site: before the stage -->";
const AFTER: &str = "<!-- site: after the stage -->";
/// The marker for the picture of the home page's cluster.
const HOME: &str = "<!-- site: home -->";
/// The start of the address of the project's files, which the build adds if it knows them.
const SOURCE: &str = "<meta name=\"source\" content=\"";
/// The start of the name of the style sheet that only pages without the program need.
const TEXT_STYLES: &str = "pages-";

/// Applies the theme that the reader has chosen, as `boot.js` does on pages with the program.
const THEME: &str = "<script>try { document.documentElement.dataset.theme = \
    localStorage['interleave-theme'] ?? 'auto' } catch {}</script>";

/// `index.html`, as Trunk has written it.
pub struct Template {
    /// The text with inlined style sheets, so that a page with the program is painted after one
    /// round trip.
    text: String,
    /// The links to the style sheets, which all pages without the program share.
    styles: String,
}

impl Template {
    /// Loads the template, and its style sheets with `read`. Returns an error for a page that has
    /// already been filled.
    pub fn read(
        text: &str,
        read: impl Fn(&str) -> Result<String, String>,
    ) -> Result<Template, String> {
        for mark in [HEAD, BEFORE, AFTER] {
            if text.matches(mark).count() != 1 {
                return Err(format!("index.html has no `{mark}`; rebuild the page"));
            }
        }
        let is_style = |line: &&str| line.contains("rel=\"stylesheet\"");
        let styles: Vec<&str> = text.lines().filter(is_style).map(str::trim).collect();
        let mut inlined = text.to_string();
        for link in &styles {
            let file = link.split_once("href=\"./").and_then(|(_, rest)| rest.split_once('"'));
            let (file, _) = file.ok_or_else(|| format!("index.html: no file in `{link}`"))?;
            inlined = inlined.replace(link, "");
            if !file.starts_with(TEXT_STYLES) {
                // After the preloads, so that the browser requests the program as early as possible.
                let style = format!("<style>\n{}</style>\n</head>", read(file)?);
                inlined = inlined.replacen("</head>", &style, 1);
            }
        }
        Ok(Template { text: inlined, styles: styles.join("\n") })
    }

    /// Returns the address of the project's files.
    pub fn source(&self) -> Option<&str> {
        Some(self.text.split_once(SOURCE)?.1.split_once('"')?.0)
    }

    /// Returns the document of a page.
    pub fn fill(&self, page: &Page, url: Option<&str>) -> String {
        let head = head(page, url).into_string();
        if !page.live {
            let styles = self.styles.replace("href=\"./", &format!("href=\"{}", page.root()));
            return document(page, &head, &styles, self.source());
        }
        let text = self.text.replace(HEAD, &head);
        let text = text.replace(BEFORE, &page.before.0).replace(AFTER, &page.after.0);
        match page.root() {
            root if root.is_empty() => text.replace(HOME, &hero::stand_in().unwrap_or_default().0),
            // All files of the program are in the folder of the home page.
            root => {
                let text = text.replacen(
                    "<html lang=\"en\"",
                    "<html lang=\"en\" data-place=\"lesson\"",
                    1,
                );
                text.replacen("<head>", &format!("<head>\n<base href=\"{root}\">"), 1)
            }
        }
    }
}

fn head(page: &Page, url: Option<&str>) -> Markup {
    html! {
        title { (page.title) }
        meta name="description" content=(page.description);
        meta property="og:type" content="website";
        meta property="og:title" content=(page.title);
        meta property="og:description" content=(page.description);
        @if let Some(url) = url {
            meta property="og:url" content={ (url) "/" (page.path) };
            link rel="canonical" href={ (url) "/" (page.path) };
            @if page.picture.is_some() {
                meta property="og:image" content={ (url) "/" (page.path) "picture.png" };
                meta property="og:image:width" content="1200";
                meta property="og:image:height" content="630";
                meta name="twitter:card" content="summary_large_image";
            }
        }
    }
}

/// A page without the program.
fn document(page: &Page, head: &str, styles: &str, source: Option<&str>) -> String {
    let root = page.root();
    let body = html! {
        (layout::header(&root, &page.path, layout::search_field()))
        (page.before)
        (layout::footer(&root, source, page.file.as_deref()))
        script type="module" src={ (root) "pages.js" } {}
        script defer src={ (root) "search.js" } {}
    };
    let body = body.into_string();
    format!(
        "<!doctype html>\n<html lang=\"en\" data-place=\"text\">\n<head>\n<meta charset=\"utf-8\">\n\
         <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n\
         <link rel=\"icon\" href=\"data:,\">\n{head}\n{THEME}\n{styles}\n</head>\n<body>\n{body}\n</body>\n</html>\n"
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::site::manual;

    #[test]
    fn a_page_links_to_its_source_only_if_the_build_knows_the_address() {
        let filled = |meta: &str| {
            let template = Template::read(&[HEAD, BEFORE, AFTER, meta].concat(), |_| Ok("".into()));
            template.unwrap().fill(&manual::pages(None).unwrap()[0], None)
        };
        let known = filled("<meta name=\"source\" content=\"https://example.org/main\">");
        assert!(known.contains("href=\"https://example.org/main\""), "{known}");
        assert!(known.contains("href=\"https://example.org/main/docs/README.md\""), "{known}");
        assert!(!filled("").contains("Source code"));
    }
}
