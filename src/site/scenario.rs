//! The page of a scenario of the library: its live figure and its captions.

use std::collections::BTreeMap;

use maud::{Markup, html};

use super::layout;
use super::pages::{Page, Preview, picture, system_address};
use crate::draw::Drawing;
use crate::draw::scene::FullScene;
use crate::draw::stage::{self, Lane};
use crate::draw::still::Still;
use crate::lesson::definitions::explained;
use crate::scenario::FullScenario;
use crate::scenario::library::LibraryEntry;
use crate::sim::session::{Session, Watch};
use crate::types::{MILLISECOND, Time};

/// The size of a thumbnail. The home page shows it at two thirds of that, or larger.
pub const THUMBNAIL: (f64, f64) = (525.0, 375.0);

/// A thumbnail has room for this many messages.
const CALM_MESSAGES: usize = 4;

/// Returns the address of the page, from the root of the site.
pub fn address(entry: &LibraryEntry) -> String {
    format!("scenarios/{}/", entry.id)
}

/// Returns the address at which the laboratory runs a scenario.
pub fn run_address(root: &str, entry: &LibraryEntry) -> String {
    format!("{root}#/g/{}", entry.id)
}

/// Returns the page of a scenario.
pub fn page(entry: &'static LibraryEntry) -> Result<Page, String> {
    let scenario = entry.full_scenario().map_err(|error| format!("{}: {error}", entry.id))?;
    let info = scenario.entry.info;
    let says = || scenario.says.iter().map(|say| say.text.as_str());
    let system = format!("../../{}", system_address(scenario.entry));
    let main = html! {
        main.prose {
            p.crumbs { a href=(system) { (info.title) } }
            h1 { (scenario.title) }
            (figure(entry))
            ol.captions { @for say in says() { li { (explained(say, scenario.entry.family)) } } }
            h2 { (info.title) }
            p { (info.summary) " " cite { (info.reference) } }
        }
    };
    Ok(Page {
        path: address(entry),
        title: format!("{} · {} · Interleave", scenario.title, info.title),
        description: says().next().unwrap_or(info.summary).to_string(),
        live: false,
        before: html! { div.with-sidebar { (main) (layout::systems_sidebar("../../", scenario.entry)) } },
        after: html! {},
        picture: Some(preview(entry)),
        thumbnails: BTreeMap::new(),
        file: None,
    })
}

/// Returns the live figure of a scenario, for a page two folders below the root.
pub fn figure(entry: &LibraryEntry) -> Markup {
    let poster = poster(entry, 920.0, 480.0).map(|drawing| picture(&drawing));
    layout::figure(&run_address("../../", entry), poster.unwrap_or_default())
}

/// Returns the picture for previews of a link to a scenario.
pub fn preview(entry: &'static LibraryEntry) -> Preview {
    Box::new(|| poster(entry, 1200.0, 630.0))
}

/// Returns a picture of the moment that shows a scenario best.
fn poster(entry: &LibraryEntry, width: f64, height: f64) -> Option<Drawing> {
    let scenario = entry.full_scenario().ok()?;
    let (at, text) = scenario.highlight();
    drawn(&scenario, at, text, width, height)
}

/// Returns a picture of a scenario at a time, with a caption.
pub fn drawn(
    scenario: &FullScenario,
    at: Time,
    caption: &str,
    width: f64,
    height: f64,
) -> Option<Drawing> {
    let (mut session, lanes) = session(scenario, at)?;
    Some(Still::of(scenario, &*session, &lanes).figure(&mut *session, caption, (width, height)))
}

/// Returns the stage of a scenario at a time, without title and caption: a thumbnail.
pub fn thumbnail(scenario: &FullScenario, at: Time) -> Option<Drawing> {
    let (mut session, lanes) = session(scenario, at)?;
    Some(Still::of(scenario, &*session, &lanes).thumbnail(&mut *session, THUMBNAIL))
}

/// Returns the first moment from `from` on with few messages on their way, or `from` if none comes
/// soon.
pub fn calm_moment(scenario: &FullScenario, from: Time) -> Option<Time> {
    let (mut session, _) = session(scenario, from)?;
    let calm = (0..100).map(|ms| from + ms * MILLISECOND).find(|at| {
        session.run_to(*at, 200_000);
        FullScene::of(&*session, "").in_flight <= CALM_MESSAGES
    });
    Some(calm.unwrap_or(from))
}

fn session(scenario: &FullScenario, at: Time) -> Option<(Box<dyn Session>, Vec<Lane>)> {
    let mut session = scenario.start(Watch::ALL).ok()?;
    session.run_to(at, 200_000);
    let lanes = stage::lanes(scenario, &*session);
    Some((session, lanes))
}
