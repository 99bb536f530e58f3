//! Turns the links of the manual, which lead to files of the project, into addresses of the site.

use super::INDEX;
use crate::{lesson, scenario};

/// The site of `cargo xtask serve`. A link to it leads to the site that shows the manual.
pub const LOCAL_SITE: &str = "http://127.0.0.1:8080/";

/// The page on which a link stands.
pub struct Base<'a> {
    /// The path of its file in the project.
    pub file: &'a str,
    /// The relative path from its address to the root of the site.
    pub root: &'a str,
    /// The address of the project's files, if the build knows it.
    pub source: Option<&'a str>,
}

impl Base<'_> {
    /// Returns the target of a link; `None` for a file that has no address.
    pub fn address(&self, link: &str) -> Option<String> {
        if let Some(route) = link.strip_prefix(LOCAL_SITE) {
            return Some(format!("{}{route}", self.root));
        }
        if link.starts_with('#') || link.contains("://") {
            return Some(link.to_string());
        }
        let (relative, fragment) = link.split_at(link.find('#').unwrap_or(link.len()));
        let path = join(self.file, relative);
        match on_site(&path) {
            Some(page) => Some(format!("{}{page}{fragment}", self.root)),
            None => Some(format!("{}/{path}{fragment}", self.source?)),
        }
    }
}

/// Returns the path in the project to which a link in `file` leads.
fn join(file: &str, link: &str) -> String {
    let mut path: Vec<&str> = file.split('/').collect();
    path.pop();
    for name in link.split('/') {
        if name == ".." {
            path.pop();
        } else {
            path.push(name);
        }
    }
    path.join("/")
}

/// Returns the address at which the site shows a file of the project.
fn on_site(path: &str) -> Option<String> {
    if path == INDEX {
        return Some(super::PATH.to_string());
    }
    if path.starts_with("docs/pictures/") {
        return Some(path.to_string());
    }
    if let Some(id) = system_of(path) {
        return Some(format!("systems/{id}/"));
    }
    let kinds = [
        ("docs/", ".md", "docs"),
        ("crates/lesson/lessons/", ".md", "lessons"),
        ("crates/scenario/library/", ".scenario", "scenarios"),
    ];
    let kind =
        kinds.iter().find(|(folder, end, _)| path.starts_with(folder) && path.ends_with(end));
    kind.map(|(_, _, pages)| format!("{pages}/{}/", stem(path)))
}

/// Returns the name of a file without its folders and its extension.
pub fn stem(path: &str) -> &str {
    let name = path.rsplit('/').next().unwrap_or(path);
    name.split('.').next().unwrap_or(name)
}

/// Returns the title of the lesson or the scenario in a file.
pub fn title(path: &str) -> Option<String> {
    if path.ends_with(".scenario") {
        return Some(scenario::library::find(stem(path))?.summary()?.title.to_string());
    }
    let (_, text) = lesson::library::TEXTS.iter().find(|(id, _)| *id == stem(path))?;
    text.lines().find_map(|line| line.strip_prefix("title: ")).map(String::from)
}

/// Returns the id of the system whose engine begins in this file.
fn system_of(path: &str) -> Option<&str> {
    let (_, module) = path.strip_prefix("crates/protocols/")?.split_once("/src/")?;
    let id = module.strip_suffix("/mod.rs").or(module.strip_suffix(".rs"))?;
    crate::protocols::LISTINGS.iter().any(|listing| listing.id == id).then_some(id)
}

/// Returns the file in which the engine of a system begins, from the manual's list of systems.
pub fn engine_file(id: &str) -> Option<String> {
    let (file, text) = super::file("docs/reference/systems.md").ok()?;
    let links = text.split("](").filter_map(|rest| Some(rest.split_once(')')?.0));
    links.map(|link| join(file, link)).find(|path| system_of(path) == Some(id))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn links_lead_to_the_pages_of_their_files() {
        let base = Base { file: "docs/guides/sql.md", root: "../../", source: None };
        for (link, address) in [
            ("#answers", "#answers"),
            ("../reference/limits.md#browsers", "../../docs/limits/#browsers"),
            ("../README.md", "../../docs/"),
            ("../pictures/a.svg", "../../docs/pictures/a.svg"),
            ("../../crates/lesson/lessons/time/a-b.md", "../../lessons/a-b/"),
            ("../../crates/scenario/library/time/x/a-b.scenario", "../../scenarios/a-b/"),
            ("../../crates/protocols/consensus/src/raft/mod.rs", "../../systems/raft/"),
            ("http://127.0.0.1:8080/#/grade", "../../#/grade"),
            ("https://example.org/a.md", "https://example.org/a.md"),
        ] {
            assert_eq!(base.address(link).as_deref(), Some(address));
        }
        assert_eq!(base.address("../../crates/protocols/consensus/src/lib.rs"), None);
    }

    #[test]
    fn every_system_has_a_source_file() {
        for listing in crate::protocols::LISTINGS.iter() {
            let file = engine_file(listing.id).expect(listing.id);
            assert!(std::path::Path::new(&file).is_file(), "{file}");
        }
    }
}
