//! The static pages around the laboratory.
//!
//! The build runs this on the finished folder, in the page's own program or, for link previews, as
//! `interleave site`. It fills the home page into `index.html` and writes all other pages. Each has
//! a title, a description, and text that is readable without WebAssembly.
//!
//! | address | content |
//! |---|---|
//! | `course/`, `course/#course-3` | the course with the reader's progress; its third chapter |
//! | `lessons/ID/`, `…/?step=3`, `…/lesson.md` | a lesson, one of its steps, and its file |
//! | `systems/`, `systems/ID/`, `scenarios/ID/` | all systems, one of them, and a scenario |
//! | `docs/`, `docs/NAME/` | the manual |
//! | `glossary/`, `glossary/#write-skew` | the glossary, and one of its terms |
//! | `#course`, `#course-3`, `#systems` | lead from the home page to those pages |
//!
//! A lesson's steps travel in its page as JSON, and the program shows them one at a time.

mod course;
mod description;
mod glossary;
mod hero;
mod home;
mod layout;
mod lesson;
mod manual;
mod pages;
mod scenario;
mod search;
mod system;
mod systems;
mod template;

use crate::lesson::library;
use crate::parallel;
use crate::protocols::{Entry, LISTINGS, Listing};
use pages::Page;
use template::Template;

/// The folder of the built page. Names are relative to it.
pub trait Folder {
    /// Returns the text of a file.
    fn read(&self, name: &str) -> Result<String, String>;

    /// Writes a file, and creates the folders above it.
    fn write(&self, name: &str, bytes: &[u8]) -> Result<(), String>;
}

/// Writes the static pages into a folder that the build has made, and returns their number.
/// `url` is the address at which the folder will be served.
pub fn generate(folder: &dyn Folder, url: Option<&str>) -> Result<usize, String> {
    let lessons = library::all_full()?;
    let template = Template::read(&folder.read("index.html")?, |file| folder.read(file))?;
    let url = url.map(|url| url.trim_end_matches('/'));

    let mut pages = vec![
        home::page(&lessons, template.source()),
        course::page(&lessons),
        systems::page(),
        glossary::page(&lessons),
    ];
    pages.extend(parallel::map(&lessons, |lesson| lesson::page(lesson, course::place(lesson))));
    let systems = parallel::map(&catalog(), |entry| system::page(entry, &lessons));
    let entries: Vec<_> = crate::scenario::library::all().iter().collect();
    let scenarios = parallel::map(&entries, |entry| scenario::page(entry));
    for page in systems.into_iter().chain(scenarios) {
        pages.push(page?);
    }
    pages.extend(manual::pages(template.source())?);
    for page in &pages {
        folder.write(&format!("{}index.html", page.path), template.fill(page, url).as_bytes())?;
        for (name, drawing) in &page.thumbnails {
            for (file, text) in pages::thumbnail_files(name, drawing) {
                folder.write(&file, text.as_bytes())?;
            }
        }
    }
    for (lesson, (_, source)) in lessons.iter().zip(library::TEXTS) {
        folder.write(&format!("{}lesson.md", lesson::address(lesson)), source.as_bytes())?;
    }
    folder.write("search.json", search::index(&lessons, &pages)?.as_bytes())?;
    // Link previews need absolute addresses, so pictures are useless without one.
    if let Some(url) = url {
        for (page, preview) in pages.iter().zip(parallel::map(&pages, preview)) {
            if let Some(png) = preview? {
                folder.write(&format!("{}picture.png", page.path), &png)?;
            }
        }
        folder.write("sitemap.xml", pages::site_map(&pages, url).as_bytes())?;
    }
    Ok(pages.len())
}

/// Returns every protocol. In WebAssembly they must be loaded first.
fn catalog() -> Vec<&'static Entry> {
    LISTINGS.iter().filter_map(Listing::entry).collect()
}

/// Returns the picture for previews of a link to the page, as a PNG file.
fn preview(page: &Page) -> Result<Option<Vec<u8>>, String> {
    let Some(draw) = &page.picture else { return Ok(None) };
    let drawing = draw().ok_or_else(|| format!("/{} has no picture", page.path))?;
    #[cfg(not(target_arch = "wasm32"))]
    return crate::raster::png(&drawing, crate::draw::Theme::Light, 1.0).map(Some);
    #[cfg(target_arch = "wasm32")]
    Err(format!("only the command line draws `{}` as pixels", drawing.label))
}
