//! A Markdown file of the manual, taken apart.

use std::fs;
use std::path::{Path, PathBuf};

use pulldown_cmark::{CodeBlockKind, Event, Options, Parser, Tag, TagEnd};

#[derive(Default)]
pub struct Page {
    /// Its path in the project.
    pub path: PathBuf,
    pub text: String,
    /// The code blocks, each with the words after its opening fence. A comment that is a command
    /// counts as a block with the fence [`DRAWING`].
    pub blocks: Vec<(String, String)>,
    /// The code within sentences.
    pub spans: Vec<String>,
    /// The targets of links and pictures.
    pub targets: Vec<String>,
    /// The file names of its pictures.
    pub pictures: Vec<String>,
    /// The anchors of the headings.
    pub anchors: Vec<String>,
}

/// Marks the command that draws a picture: `<!-- interleave draw … --output NAME -->`.
pub const DRAWING: &str = "drawing";

impl Page {
    pub fn read(path: PathBuf) -> Page {
        let text = fs::read_to_string(&path).expect("a page");
        let mut page = Page { path, ..Page::default() };
        // The text of the heading or block that began last, and the words after a block's fence.
        let (mut inner, mut fence) = (String::new(), String::new());
        for event in Parser::new_ext(&text, Options::ENABLE_TABLES) {
            match event {
                Event::Start(Tag::Heading { .. }) => inner.clear(),
                Event::End(TagEnd::Heading(_)) => page.anchors.push(anchor(&inner)),
                Event::Start(Tag::CodeBlock(kind)) => {
                    inner.clear();
                    fence = match kind {
                        CodeBlockKind::Fenced(words) => words.to_string(),
                        CodeBlockKind::Indented => String::new(),
                    };
                }
                Event::End(TagEnd::CodeBlock) => page.blocks.push((fence.clone(), inner.clone())),
                Event::Start(Tag::Link { dest_url, .. }) => page.targets.push(dest_url.to_string()),
                Event::Start(Tag::Image { dest_url, .. }) => {
                    page.pictures.extend(dest_url.rsplit('/').next().map(String::from));
                    page.targets.push(dest_url.to_string());
                }
                Event::Html(line) if line.starts_with("<!-- interleave ") => {
                    let command = line.trim().trim_start_matches("<!--").trim_end_matches("-->");
                    page.blocks.push((DRAWING.to_string(), command.trim().to_string()));
                }
                Event::Text(words) => inner += &words,
                Event::Code(code) => {
                    inner += &code;
                    page.spans.push(code.to_string());
                }
                _ => {}
            }
        }
        Page { text, ..page }
    }

    /// Returns the commands in the order of the page, each with the output that the page shows.
    pub fn commands(&self) -> Vec<(&str, Option<&str>)> {
        let mut commands = Vec::new();
        for (fence, text) in &self.blocks {
            if ["", "sh", DRAWING].contains(&fence.as_str()) {
                commands.extend(text.lines().map(|line| (line, None)));
            } else if fence == "console" {
                for session in text.trim_start_matches("$ ").split("\n$ ") {
                    let (line, output) = session.split_once('\n').unwrap_or((session, ""));
                    commands.push((line, Some(output)));
                }
            }
        }
        commands
    }

    /// The blocks with `title="NAME"`: names and texts of files.
    pub fn files(&self) -> impl Iterator<Item = (&str, &str)> {
        self.blocks.iter().filter_map(|(fence, text)| {
            Some((fence.split_once("title=\"")?.1.split_once('"')?.0, text.as_str()))
        })
    }

    /// Returns true for a page of one of these folders of `docs`.
    pub fn is_on(&self, shelves: &[&str]) -> bool {
        shelves.iter().any(|shelf| self.path.starts_with(Path::new("docs").join(shelf)))
    }
}

/// Returns the anchor that GitHub gives a heading.
fn anchor(heading: &str) -> String {
    let kept = heading.chars().filter(|letter| letter.is_alphanumeric() || " -_".contains(*letter));
    kept.collect::<String>().to_lowercase().replace(' ', "-")
}

/// Returns the files and folders below a folder, as paths in the project.
pub fn below(folder: &Path) -> Vec<PathBuf> {
    let mut found = Vec::new();
    for entry in fs::read_dir(folder).into_iter().flatten() {
        let path = folder.join(entry.expect("a readable entry").file_name());
        if !path.ends_with("target") {
            found.extend(below(&path));
            found.push(path);
        }
    }
    found.sort();
    found
}

pub fn pages() -> Vec<Page> {
    let docs = below(Path::new("docs")).into_iter();
    let docs = docs.filter(|path| path.extension().is_some_and(|extension| extension == "md"));
    let others = ["README.md", "CHANGELOG.md", "examples/README.md", "tests/data/README.md"];
    others.into_iter().map(PathBuf::from).chain(docs).map(Page::read).collect()
}
