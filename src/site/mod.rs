//! The static pages around the laboratory.
//!
//! The build runs `interleave site` on the finished folder. That fills the home page into
//! `index.html` and writes the glossary and a page for every lesson, every system, every scenario of the library and
//! every part of the documentation for authors. Each has a title, a description, a picture for link
//! previews and text that is readable without WebAssembly.
//!
//! A lesson's steps travel in its page as JSON, and the program shows them one at a time.

mod course;
mod description;
mod glossary;
mod hero;
mod home;
mod lesson;
mod manual;
mod pages;
mod scenario;
mod search;
mod system;
mod template;

use std::fs;
use std::path::Path;

use crate::draw::Theme;
use crate::lesson::library;
use crate::protocols::CATALOG;
use crate::{parallel, raster};
use template::Template;

/// Writes the static pages into a folder that the build has made, and returns their number.
/// `url` is the address at which the folder will be served.
pub fn generate(folder: &Path, url: Option<&str>) -> Result<usize, String> {
    let lessons = library::all()?;
    let index = folder.join("index.html");
    let template = Template::read(&read(&index)?, |file| read(&folder.join(file)))?;
    let url = url.map(|url| url.trim_end_matches('/'));

    let mut pages = vec![home::page(&lessons), glossary::page(&lessons)];
    pages.extend(parallel::map(&lessons, |lesson| lesson::page(lesson, course::place(lesson))));
    let systems = parallel::map(CATALOG, |entry| system::page(entry, &lessons));
    let scenarios = parallel::map(crate::scenario::library::all(), scenario::page);
    for page in systems.into_iter().chain(scenarios) {
        pages.push(page?);
    }
    pages.extend(manual::pages());
    for page in &pages {
        let path = folder.join(&page.path);
        write(&path.join("index.html"), template.fill(page, url).as_bytes())?;
        for (name, drawing) in &page.thumbnails {
            for (file, text) in pages::thumbnail_files(name, drawing) {
                write(&folder.join(file), text.as_bytes())?;
            }
        }
        // Link previews need absolute addresses, so pictures are useless without one.
        if let (Some(picture), Some(_)) = (&page.picture, url) {
            write(&path.join("picture.png"), &raster::png(picture, Theme::Light, 1.0)?)?;
        }
    }
    for (lesson, (_, source)) in lessons.iter().zip(library::TEXTS) {
        write(&folder.join(lesson::address(lesson)).join("lesson.md"), source.as_bytes())?;
    }
    write(&folder.join("search.json"), search::index(&lessons, &pages)?.as_bytes())?;
    if let Some(url) = url {
        write(&folder.join("sitemap.xml"), pages::site_map(&pages, url).as_bytes())?;
    }
    Ok(pages.len())
}

fn read(path: &Path) -> Result<String, String> {
    fs::read_to_string(path).map_err(|error| format!("{}: {error}", path.display()))
}

fn write(path: &Path, bytes: &[u8]) -> Result<(), String> {
    let folder = path.parent().unwrap_or(path);
    let written = fs::create_dir_all(folder).and_then(|()| fs::write(path, bytes));
    written.map_err(|error| format!("{}: {error}", path.display()))
}
