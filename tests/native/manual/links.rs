//! The links of the manual lead to files and headings, and the paths that it names exist.

use std::path::{Path, PathBuf};

use super::page::{Page, below};
use super::{check_all, demand};

/// The folders whose files the manual names.
const SOURCES: [&str; 10] =
    [".cargo", ".ci", ".github", "benches", "crates", "docs", "src", "static", "tests", "xtask"];

#[test]
fn relative_links_lead_to_files_and_headings() {
    check_all(
        80,
        |page| page.targets.iter().map(String::as_str).filter(|it| !it.contains("://")).collect(),
        |page, target| {
            let (file, heading) = target.split_once('#').unwrap_or((target, ""));
            let path =
                if file.is_empty() { page.path.clone() } else { page.path.with_file_name(file) };
            demand(path.exists(), "no such file")?;
            let has_heading = || Page::read(path).anchors.iter().any(|it| it == heading);
            demand(heading.is_empty() || has_heading(), "no such heading")
        },
    );
}

/// A path may leave out its first folders: `ui/keys.rs`.
#[test]
fn named_source_paths_exist() {
    let mut sources: Vec<PathBuf> = SOURCES.iter().flat_map(|it| below(Path::new(it))).collect();
    sources.push("build.rs".into());
    let is_path = |span: &&str| {
        let is_source = |(first, _): (&str, &str)| {
            SOURCES.contains(&first) || Path::new("src").join(first).is_dir()
        };
        let is_named = span.ends_with(".rs") || span.split_once('/').is_some_and(is_source);
        is_named && !span.contains([' ', '*']) && !span.starts_with('/')
    };
    check_all(
        40,
        |page| page.spans.iter().map(String::as_str).filter(is_path).collect(),
        |_, path| {
            let fixed = path.split('<').next().unwrap_or_default();
            demand(sources.iter().any(|source| source.ends_with(fixed)), "no such file")
        },
    );
}
