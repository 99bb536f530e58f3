//! The page of a system: its live figure, its lessons, its rules, its scenarios and their words.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use maud::html;

use super::pages::{Page, family_anchor, system_address};
use super::{description, layout, lesson, manual, scenario};
use crate::draw::Drawing;
use crate::lesson::FullLesson;
use crate::protocols::Entry;
use crate::scenario::library::{self, LibraryEntry};
use crate::scenario::parse::protocols_in;

/// Returns the page of a system.
pub fn page(entry: &Entry, lessons: &[FullLesson]) -> Result<Page, String> {
    let info = entry.info;
    let lessons: Vec<&FullLesson> =
        lessons.iter().filter(|lesson| lesson.about == info.id).collect();
    let mut scenarios = Vec::new();
    for known in scenarios_of(entry) {
        scenarios.push((
            known,
            known.full_scenario().map_err(|error| format!("{}: {error}", known.id))?,
        ));
    }
    let first = scenarios.first().map(|(known, _)| *known);
    let main = html! {
        main.prose.system {
            p.crumbs {
                a href="../" { "All systems" } " / "
                a href={ "../#" (family_anchor(entry.family)) } { (entry.family.title()) }
            }
            h1 { (info.title) }
            p { (info.summary) }
            @if let Some(first) = first { div.playing { (scenario::figure(first)) } }
            @if !lessons.is_empty() {
                h2 { "Lessons" }
                ul.linked {
                    @for known in lessons {
                        li {
                            a href={ "../../" (lesson::address(known)) } { (known.question) }
                            p { (known.description) }
                        }
                    }
                }
            }
            (description::rules(entry, &scenarios))
            h2 { "Scenarios" }
            ul.linked {
                @for (known, scenario) in &scenarios {
                    li {
                        a href={ "../../" (scenario::address(known)) } { (scenario.title) }
                        @if let Some(say) = scenario.says.first() { p { (say.text) } }
                    }
                }
            }
            (description::tables(entry))
            h2 { "References" }
            p { cite { (info.reference) } }
        }
    };
    Ok(Page {
        path: system_address(entry),
        title: format!("{} · Interleave", info.title),
        description: info.summary.to_string(),
        live: false,
        before: html! { div.with-sidebar { (main) (layout::systems_sidebar("../../", entry)) } },
        after: html! {},
        picture: first.map(scenario::preview),
        thumbnails: BTreeMap::new(),
        file: manual::engine_file(info.id),
    })
}

/// Returns the picture of a system without words around it.
pub fn thumbnail(entry: &Entry) -> Option<Drawing> {
    let scenario = scenarios_of(entry).next()?.full_scenario().ok()?;
    scenario::thumbnail(&scenario, scenario::calm_moment(&scenario, scenario.highlight().0)?)
}

fn scenarios_of(entry: &Entry) -> impl Iterator<Item = &'static LibraryEntry> {
    static BY_PROTOCOL: LazyLock<Vec<(&str, &LibraryEntry)>> = LazyLock::new(|| {
        let protocol = |known: &LibraryEntry| Some(protocols_in(known.text).first()?.id);
        library::all().iter().filter_map(|known| Some((protocol(known)?, known))).collect()
    });
    BY_PROTOCOL.iter().filter(|(id, _)| *id == entry.info.id).map(|(_, known)| *known)
}
