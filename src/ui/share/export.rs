//! Runs in the formats of other tools, and as pictures.

use crate::draw::{Drawing, Theme, svg};
use crate::formats::mermaid::{self, Diagram};
use crate::formats::walk::{Window, lanes};
use crate::formats::{json_lines, picture, shiviz};
use crate::sim::session::Session;
use crate::types::Time;
use crate::ui::components::canvas::Canvas;
use crate::ui::components::files::file_name;
use crate::ui::components::public_address;
use crate::ui::hooks::browser;
use crate::ui::state::store::Store;

/// Calls `write` with the run up to the current moment, or with both of two runs, and their titles.
fn with_lanes<T>(store: &Store, write: impl FnOnce(&[(&str, &dyn Session)]) -> T) -> T {
    store.read(|player| {
        let lanes = lanes(player.session());
        let named: Vec<_> = lanes.iter().map(|(title, run)| (title.as_str(), *run)).collect();
        write(&named)
    })
}

/// Returns a sequence diagram of the run up to now: of the last `length`, or from the start.
pub fn diagram(store: &Store, title: &str, length: Option<Time>) -> Diagram {
    let (captions, now) = store.read(|player| (player.says().to_vec(), player.session().now()));
    let from = length.map_or(0, |length| now.saturating_sub(length));
    with_lanes(store, |runs| mermaid::draw(title, &captions, runs, Window { from, until: now }))
}

/// Saves the run as a log of ShiViz.
pub fn save_log(store: &Store) {
    let mut text = String::new();
    with_lanes(store, |runs| {
        shiviz::write(runs, Window::ALL, &mut |line| add(&mut text, line));
    });
    save(store, "log", &text);
}

/// Saves the run as JSON lines.
pub fn save_events(store: &Store) {
    let mut text = String::new();
    with_lanes(store, |runs| {
        json_lines::write(runs, Window::ALL, &mut |line| add(&mut text, line));
    });
    save(store, "jsonl", &text);
}

/// The size of a picture, in pixels.
const PICTURE: (f64, f64) = (960.0, 600.0);

/// Saves the current moment as an SVG file that contains a link to the run.
pub fn save_svg(store: &Store) {
    let (drawing, link) = figure(store);
    let file = svg::write(&drawing, Theme::Light);
    save(store, "svg", &picture::into_svg(&file, &link));
}

/// Saves the same as a PNG file.
pub fn save_png(store: &Store) {
    let (drawing, link) = figure(store);
    let Some(file) = Canvas::file(&drawing, Theme::Light, 2.0) else { return };
    let name = file_name(&store.model().scene.title, "png");
    browser::save_bytes(&name, &picture::into_png(&file, &link));
}

/// The stage with title, time and caption, and the link to this moment.
fn figure(store: &Store) -> (Drawing, String) {
    store.read(|run| {
        let link = run.share(true).map(|shared| public_address::site() + &shared.fragment);
        (run.figure(PICTURE), link.unwrap_or_default())
    })
}

fn add(text: &mut String, line: &str) {
    text.push_str(line);
    text.push('\n');
}

fn save(store: &Store, extension: &str, text: &str) {
    let title = store.model().scene.title.clone();
    browser::save(&file_name(&title, extension), text);
}
