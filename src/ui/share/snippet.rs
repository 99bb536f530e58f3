//! The markup for a run in another page: a link or a frame.

use crate::player::frame::{Frame, escape};
use crate::types::{MILLISECOND, SECOND, Span, Time};
use crate::ui::components::files::file_name;

/// What can be copied.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Kind {
    /// A link.
    #[default]
    Link,
    /// A frame in HTML.
    Html,
    /// The address of a frame, for tools that make the frame themselves.
    Address,
    /// A link in Markdown.
    Markdown,
    /// A picture with a link in Markdown, which `embed.js` replaces by a frame.
    Picture,
    /// A frame in JSX, which Docusaurus reads in Markdown.
    Mdx,
    /// A frame that reveal.js loads with its slide, and that takes its turn with the keys.
    Reveal,
    /// A cell of a Jupyter notebook.
    Notebook,
    /// The scenario as a code block, which `embed.js` replaces by a frame.
    Block,
    /// A sequence diagram.
    Mermaid,
}

/// Every kind, with its name in the menu.
pub const KINDS: &[(Kind, &str)] = &[
    (Kind::Link, "Link, for a message"),
    (Kind::Html, "Embed in a page or a course (HTML)"),
    (Kind::Address, "Embed by address, for Notion and others"),
    (Kind::Markdown, "Link in Markdown"),
    (Kind::Picture, "Picture in Markdown, live with embed.js"),
    (Kind::Mdx, "Embed in Docusaurus (MDX)"),
    (Kind::Reveal, "Embed in reveal.js"),
    (Kind::Notebook, "Embed in a notebook (HTML)"),
    (Kind::Block, "Embed as a code block, with embed.js"),
    (Kind::Mermaid, "Sequence diagram in Markdown (Mermaid)"),
];
/// The themes of a frame. The first one is the default and needs no parameter.
pub const THEMES: &[&str] = &["auto", "light", "dark"];
/// The controls of a frame. The first one is the default and needs no parameter.
pub const CONTROLS: &[&str] = &["min", "full", "none"];
/// The panels that a frame can show beside its stage, with their names in an address.
pub const PANELS: &[(&str, &str)] = &[
    ("none", ""),
    ("rules", "rules"),
    ("parameters", "knobs"),
    ("state of the nodes", "state"),
    ("events", "log"),
    ("space-time diagram", "diagram"),
    ("properties", "properties"),
    ("clients", "clients"),
    ("script", "script"),
    ("code", "code"),
    ("all", "rules,knobs,state,log,properties,clients,compare,branches,script"),
];
/// The spans of a sequence diagram, each of which ends at the present moment.
pub const SPANS: &[(&str, Option<Time>)] = &[
    ("from the start", None),
    ("the last second", Some(SECOND)),
    ("the last 300 ms", Some(300 * MILLISECOND)),
    ("the last 100 ms", Some(100 * MILLISECOND)),
];
/// The least height of a frame in which two runs can stand below each other.
const PAIR_HEIGHT: u32 = 720;
/// What readers may do in a frame.
pub const READERS: &[&str] = &["may change the run", "only watch"];
/// Sizes at which a frame can be tried, with their widths and heights.
pub const SIZES: &[(&str, u32, u32)] =
    &[("page", 720, 480), ("phone", 360, 560), ("slide", 960, 600)];

/// The chosen format. Numbers are indices into the lists above.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Format {
    /// The kind of text.
    pub kind: Kind,
    /// The theme of a frame.
    pub theme: usize,
    /// The controls of a frame.
    pub controls: usize,
    /// The panels of a frame.
    pub panels: usize,
    /// The span of a sequence diagram.
    pub span: usize,
    /// What readers may do.
    pub readers: usize,
    /// The size of the frame.
    pub size: usize,
    /// True if the frame stays with the present version of the page.
    pub pinned: bool,
    /// The time of the picture before it plays, if the author has chosen one.
    pub poster: Option<Time>,
    /// The action of a button, in the words of a scenario.
    pub action: String,
}

impl Kind {
    /// True if the text contains a frame.
    pub fn is_framed(self) -> bool {
        matches!(self, Kind::Html | Kind::Address | Kind::Mdx | Kind::Reveal | Kind::Notebook)
    }
}

impl Format {
    /// Returns the width and the height of the frame, for one run or for a pair.
    pub fn frame_size(&self, pair: bool) -> (u32, u32) {
        let (name, width, height) = SIZES[self.size];
        (width, if pair && name != "slide" { PAIR_HEIGHT } else { height })
    }

    /// Returns the address of a frame for a link.
    pub fn address(&self, link: &str, escape: fn(&str) -> String) -> String {
        let (base, fragment) = link.split_at(link.find('#').unwrap_or(link.len()));
        let mut framed = format!("{base}?embed=1");
        for (name, words, place) in
            [("theme", THEMES, self.theme), ("controls", CONTROLS, self.controls)]
        {
            if let Some(word) = words.get(place).filter(|_| place > 0) {
                framed.push_str(&format!("&{name}={word}"));
            }
        }
        if self.panels > 0 {
            framed.push_str(&format!("&panels=timeline,narration,{}", PANELS[self.panels].1));
        }
        if self.readers > 0 {
            framed.push_str("&edit=0");
        }
        if self.kind == Kind::Reveal {
            framed.push_str("&present=1");
        }
        if let Some(at) = self.poster {
            framed.push_str(&format!("&poster={}", Span(at)));
        }
        let action = self.action.trim();
        if !action.is_empty() && self.readers == 0 {
            framed.push_str(&format!("&try={}", escape(action)));
        }
        framed + fragment
    }
}

/// Returns the text for a link to a scenario with that title, or for its own text. `frame` is the
/// address of the frame.
pub fn snippet(
    format: &Format,
    link: &str,
    frame: &str,
    height: u32,
    title: &str,
    scenario: &str,
) -> String {
    let frame = Frame { address: frame, title, height, is_lazy: true };
    match format.kind {
        Kind::Html => {
            let frame = frame.html();
            let link = link.replacen('#', if format.readers > 0 { "?edit=0#" } else { "#" }, 1);
            format!("{frame}\n<p><a href=\"{}\">Open in a new tab</a></p>", escape(&link))
        }
        Kind::Address => frame.address.to_string(),
        Kind::Markdown => format!("[{}]({link})", title.replace(['[', ']'], " ")),
        Kind::Picture => {
            format!("[![{}]({})]({link})", title.replace(['[', ']'], " "), file_name(title, "svg"))
        }
        Kind::Mdx => frame.jsx(),
        Kind::Reveal => frame.slide(),
        Kind::Notebook => format!("%%html\n{}", frame.html()),
        Kind::Block => {
            // A pasted text may still have its own fence, which would end this one.
            let is_fence = |line: &&str| line.trim_start().starts_with("```");
            let lines: Vec<&str> = scenario.lines().filter(|line| !is_fence(line)).collect();
            format!("```interleave\n{}\n```", lines.join("\n").trim_end())
        }
        Kind::Link | Kind::Mermaid => link.to_string(),
    }
}
