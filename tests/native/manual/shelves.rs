//! The form of the manual: its index, and what each shelf demands of its pages.

use std::fs;

use super::page::{Page, pages};
use super::{check_all, demand};
use crate::language;

/// The shelves whose pages show each command with its output.
const GUIDES: [&str; 2] = ["get-started", "guides"];

/// Returns the parts of a text that no test writes.
fn written(text: &str) -> Vec<&str> {
    let mut parts = text.split("<!-- generated");
    let first = parts.next();
    let rest = parts.map(|part| part.split_once("<!-- /generated -->").expect("its end").1);
    first.into_iter().chain(rest).collect()
}

/// Everything between spaces counts, also in code and in the frames of tables.
#[test]
fn the_readme_stays_short() {
    let readme = Page::read("README.md".into());
    let words = written(&readme.text).into_iter().flat_map(str::split_whitespace).count();
    assert!(words <= 800, "the README has {words} words");
}

#[test]
fn the_index_lists_every_page() {
    let index = Page::read("docs/README.md".into());
    for page in pages().iter().filter(|page| page.path != index.path) {
        let Ok(name) = page.path.strip_prefix("docs") else { continue };
        let is_listed = index.targets.iter().any(|target| name == target);
        assert!(is_listed, "docs/README.md lacks {}", name.display());
    }
}

#[test]
fn guides_and_concepts_have_a_picture() {
    check_all(
        25,
        |page| match page.is_on(&GUIDES) || page.is_on(&["concepts"]) {
            true => vec!["the page"],
            false => vec![],
        },
        |page, _| demand(!page.pictures.is_empty(), "no picture"),
    );
}

#[test]
fn every_picture_is_shown_and_has_a_source() {
    let all = pages();
    let scripts = fs::read_dir("tests/browser/pictures").expect("the scripts of screenshots");
    let read = |file: std::io::Result<fs::DirEntry>| fs::read_to_string(file?.path());
    let scripts: String = scripts.map(|file| read(file).expect("a script")).collect();
    for file in fs::read_dir("docs/pictures").expect("the pictures") {
        let name = file.expect("a picture").file_name().into_string().expect("a plain name");
        assert!(all.iter().any(|page| page.pictures.contains(&name)), "no page shows {name}");
        let is_drawn = all.iter().any(|page| page.text.contains(&format!(" {name} -->")));
        assert!(is_drawn || scripts.contains(&format!("'{name}'")), "nothing draws {name}");
    }
}

#[test]
fn guides_show_each_command_with_its_output() {
    check_all(
        25,
        |page| {
            let lines = page.blocks.iter().filter(|_| page.is_on(&GUIDES));
            let is_ours = |text: &str| text.lines().any(|it| it.starts_with("$ interleave "));
            let is_bare = |fence: &str, text: &str| fence == "sh" && text.contains("interleave ");
            let found = lines.filter(|(fence, text)| is_ours(text) || is_bare(fence, text));
            found.map(|(fence, _)| fence.as_str()).collect()
        },
        |_, fence| demand(fence == "console", "a command without its output"),
    );
}

#[test]
fn sentences_say_who_does_what() {
    check_all(
        2_000,
        |page| written(&page.text).into_iter().flat_map(str::lines).collect(),
        |_, line| {
            let prose: String = line.split('`').step_by(2).collect();
            // The target of a link is no prose either.
            let words = prose.split(' ').map(|word| word.split("](").next().unwrap_or(word));
            let prose = words.collect::<Vec<_>>().join(" ");
            language::vague(&prose).map_or(Ok(()), |word| Err(format!("`{word}` is vague")))
        },
    );
}
