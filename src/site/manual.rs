//! The parts of the documentation that authors need, as pages.

use std::collections::BTreeMap;

use maud::{PreEscaped, html as markup};
use pulldown_cmark::{CowStr, Event, HeadingLevel, Options, Parser, Tag, TagEnd, html};

use super::pages::{Page, header};

/// The address of the index, from the root of the site.
pub const PATH: &str = "docs/";

/// A file of `docs/` that has a page.
pub struct Part {
    name: &'static str,
    text: &'static str,
    /// What it covers.
    pub about: &'static str,
    /// Further search terms, with commas between them.
    pub words: &'static str,
}

macro_rules! parts {
    ($($name:literal: $about:literal, $words:literal;)*) => {
        &[$(Part {
            name: $name,
            text: include_str!(concat!("../../docs/", $name, ".md")),
            about: $about,
            words: $words,
        }),*]
    };
}

/// The headings of the index, each with its parts.
const INDEX: &[(&str, &[Part])] = &[
    (
        "Teaching",
        parts! {
            "guides/practice": "Generated problems on the five subjects, which the engine judges.", "exam, quiz, drill";
            "guides/exercises": "Enter a problem from a textbook, and let the engine answer it.", "";
            "guides/sql": "Type concurrent sessions, and see what PostgreSQL and MySQL do.", "";
            "guides/lecturers": "A whole semester, from the first lecture to the grades.",
                "teach, teacher, instructor, semester, Moodle, Canvas, ILIAS, LMS, SCORM";
            "guides/lessons": "The Markdown of a lesson, with its questions and exercises.",
                "own lesson, author, editor, quiz";
            "guides/code-tasks": "Exercises in which students write the code of the nodes.", "programming, autograder";
            "guides/courses": "Our lessons and your own in chapters: as a link, a file or a handout.",
                "own course, syllabus, print, PDF, worksheet";
            "guides/translating": "Lessons and courses in another language.",
                "translate, translation, German, Deutsch, right to left, Arabic, Hebrew";
            "guides/homework": "Result links of students, and grading them.",
                "grade, assignment, marks, gradebook, CSV";
            "reference/hand-ins": "The exports of platforms and mail programs that grading reads.",
                "submissions, zip, mailbox, Moodle, Canvas";
            "reference/scorm": "What a learning platform gets and keeps of a lesson or a course.",
                "SCORM, Moodle, LMS, package, attempt, resume, interactions";
            "concepts/misconceptions": "Common wrong statements, each with a run in which it fails.", "myths";
        },
    ),
    (
        "Publishing",
        parts! {
            "guides/embedding": "Runs and lessons in slides, course pages and notebooks.",
                "embed, iframe, Moodle, reveal.js, Quarto, MkDocs, Jupyter, slides, blog, sandbox";
            "guides/hosting": "Serving your own copy of the site.", "install, npm, offline, MkDocs, Jekyll";
        },
    ),
    (
        "Reference",
        parts! {
            "guides/designs": "Composing your own system on the stage.", "system design, architecture, editor";
            "reference/design-text": "Parts, calls and their settings.", "";
            "guides/own-code": "Your own JavaScript on the nodes: workloads, checks and fuzzing.",
                "code, programming";
            "guides/maelstrom": "From a solution in Go to a picture of its failure.",
                "Gossip Glomers, Rust, Python, WASI";
            "reference/maelstrom-reference": "Faults, verdicts, WASI modules and limits.", "nemesis";
            "reference/node-interface": "The functions that your code can call, and its limits.", "API, JavaScript";
            "reference/scenario-format": "The syntax of scenarios, and links.", "script";
            "reference/system-notes": "Details of some systems that their tables leave out.", "";
            "concepts/load": "Arrivals, queues, bandwidth, metrics and sweeps.", "";
            "guides/design-answers": "The breaking point of a design, and the single faults that break it.", "capacity, bottleneck, SLO, single point of failure";
            "guides/request-traces": "Where one request of a design went, and what it waited for.", "";
            "reference/command-line": "Installation, commands and exit codes.", "CLI, terminal";
            "guides/client-histories": "Checking histories of Jepsen, Elle and Porcupine.", "";
            "guides/traces": "Importing logs of other programs, and exporting runs.", "ShiViz, Mermaid";
            "reference/limits": "What is not simulated, sizes and browsers.", "";
        },
    ),
];

impl Part {
    /// Returns its first heading.
    pub fn title(&self) -> String {
        first(self.text, true)
    }

    /// Returns the address of its page, from the root of the site.
    pub fn address(&self) -> String {
        format!("{PATH}{}/", self.name)
    }

    /// Returns the headings of its sections.
    pub fn headings(&self) -> impl Iterator<Item = &'static str> {
        self.text.lines().filter_map(|line| line.strip_prefix("## "))
    }
}

/// Returns every part.
pub fn parts() -> impl Iterator<Item = &'static Part> {
    INDEX.iter().flat_map(|(_, parts)| *parts)
}

/// Returns the index, and a page for each part.
pub fn pages() -> Vec<Page> {
    [index()].into_iter().chain(parts().map(page)).collect()
}

fn index() -> Page {
    Page {
        path: PATH.to_string(),
        title: "The manual · Interleave".to_string(),
        description: "How to teach with Interleave, embed it, and write scenarios.".to_string(),
        live: false,
        before: markup! {
            (header("../", markup! {}))
            main.text-page.manual {
                h1 { "The manual" }
                @for (heading, parts) in INDEX {
                    h2 { (heading) }
                    ul.linked {
                        @for part in *parts {
                            li { a href={ (part.name) "/" } { (part.title()) } p { (part.about) } }
                        }
                    }
                }
            }
        },
        after: markup! {},
        picture: None,
        thumbnails: BTreeMap::new(),
    }
}

fn page(part: &Part) -> Page {
    let text = part.text;
    let events = with_anchors(Parser::new_ext(text, Options::ENABLE_TABLES).collect());
    // Links to other documentation become plain text.
    let mut dead = false;
    let events = events.into_iter().filter_map(|event| match event {
        Event::Start(Tag::Link { link_type, dest_url, title, id }) => {
            let dest_url = address(&dest_url);
            dead = dest_url.is_none();
            Some(Event::Start(Tag::Link { link_type, dest_url: dest_url?, title, id }))
        }
        Event::End(TagEnd::Link) if std::mem::take(&mut dead) => None,
        event => Some(event),
    });
    let mut body = String::new();
    html::push_html(&mut body, events);
    let (title, description) = (first(text, true), first(text, false));
    Page {
        path: part.address(),
        title: format!("{title} · Interleave"),
        description,
        live: false,
        before: markup! {
            (header("../../", markup! {}))
            main.text-page.manual {
                p { a href="../" { "The manual" } }
                (PreEscaped(body))
            }
        },
        after: markup! {},
        picture: None,
        thumbnails: BTreeMap::new(),
    }
}

/// Gives each heading the id that it has on GitHub, so that a link leads to it in both places.
fn with_anchors(mut events: Vec<Event<'_>>) -> Vec<Event<'_>> {
    // Backwards, the text of a heading is complete at its start.
    let mut heading = String::new();
    for event in events.iter_mut().rev() {
        match event {
            Event::End(TagEnd::Heading(_)) => heading.clear(),
            Event::Text(part) | Event::Code(part) => heading.insert_str(0, part),
            Event::Start(Tag::Heading { id, .. }) => {
                heading.retain(|letter| letter.is_alphanumeric() || " -_".contains(letter));
                *id = Some(heading.to_lowercase().replace(' ', "-").into());
            }
            _ => {}
        }
    }
    events
}

/// Returns the target of a link from a page; `None` if there is no page for it.
fn address(link: &str) -> Option<CowStr<'static>> {
    let (file, part) = link.split_once('#').map_or((link, ""), |(file, part)| (file, part));
    let Some(name) = file.strip_suffix(".md") else { return Some(link.to_string().into()) };
    let known = parts().any(|known| known.name == name);
    let end = if part.is_empty() { String::new() } else { format!("#{part}") };
    known.then(|| format!("../{name}/{end}").into())
}

/// Returns the text of the first heading, or of the first sentence.
fn first(text: &str, heading: bool) -> String {
    let mut found = String::new();
    let mut inside = false;
    for event in Parser::new(text) {
        match event {
            Event::Start(Tag::Heading { level: HeadingLevel::H1, .. }) if heading => inside = true,
            Event::Start(Tag::Paragraph) if !heading => inside = true,
            Event::End(TagEnd::Heading(_) | TagEnd::Paragraph) if inside => break,
            Event::Text(part) | Event::Code(part) if inside => found.push_str(&part),
            Event::SoftBreak if inside => found.push(' '),
            _ => {}
        }
    }
    match found.split_once(". ") {
        Some((sentence, _)) => format!("{sentence}."),
        None => found,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_link_of_the_page_for_lecturers_stays_a_link() {
        let part = parts().find(|part| part.name == "lecturers").expect("the page");
        for event in Parser::new_ext(part.text, Options::ENABLE_TABLES) {
            if let Event::Start(Tag::Link { dest_url, .. }) = event {
                assert!(address(&dest_url).is_some(), "{dest_url} has no page");
            }
        }
    }

    #[test]
    fn links_between_pages_lead_to_headings() {
        let pages = pages();
        let mut count = 0;
        for page in &pages {
            for rest in page.before.0.split("href=\"").skip(1) {
                let link = rest.split('"').next().unwrap_or_default();
                let Some((folder, anchor)) = link.split_once('#') else { continue };
                let path = match folder {
                    "" => page.path.clone(),
                    // The index is one folder above the others.
                    _ if page.path == PATH => format!("{PATH}{folder}"),
                    _ => folder.replacen("../", "docs/", 1),
                };
                let Some(target) = pages.iter().find(|it| it.path == path) else { continue };
                let id = format!(" id=\"{anchor}\"");
                assert!(target.before.0.contains(&id), "{}: {link}", page.path);
                count += 1;
            }
        }
        assert!(count >= 10, "only {count} links were found");
    }
}
